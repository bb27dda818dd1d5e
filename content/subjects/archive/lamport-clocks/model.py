"""Lamport's clocks: a write has a greater time than all that its node has heard of, without any watch."""

tolerates(clock_skew = True)

disk(clock = 0, log = [])
show(badge = "clock")

def client_put(client, key, value):
    """What is written gets the next time of this node's clock. All nodes keep it in the order of these times."""
    read = my.log[-1][0] if my.log else 0
    my.clock += 1
    on_Write(me, my.clock, key, value, read)
    broadcast(Write(my.clock, key, value, read))
    reply(client, True)

def client_get(client, key):
    """The last write wins: the one with the greatest time."""
    found = [value for (time, writer, name, value, read) in my.log if name == key]
    reply(client, found[-1] if found else None)

def on_Write(sender, time, key, value, read):
    # A clock moves on to the time of what it hears. Without it a later write can lose to an earlier one.
    if time > my.clock and rule("clock-follows-messages"):
        my.clock = time
    if (time, sender, key, value, read) not in my.log:
        my.log.append((time, sender, key, value, read))
        my.log.sort()

def always_later_is_greater(nodes):
    """Whoever had read something writes with a greater time."""
    return all(read < time for a in nodes for (time, writer, key, value, read) in a.log)

# The figure. Nothing from here on changes a run.

show(arrange = "lanes", stamp = "start", main = "is_write", role = "winner")
show(stamp = "written")
show(stamp = "received")
show(message = "Write", label = "{key}={value}, time {time}", colour = "time")

def is_write(message):
    return message["kind"] == "Write"

def winner():
    return "%s = %s" % my.log[-1][2:4] if my.log else "no value"

def start():
    return my.clock if my.log == [] else None

def written():
    own = [entry for entry in my.log if entry[1] == me]
    return (own[-1][0], ("{} + 1: writes “{}”", own[-1][0] - 1, own[-1][3]), "", own[-1][0]) if own else None

def received(message):
    if rule("clock-follows-messages"):
        time = max(my.clock, message["time"])
        return (time, "max(%d, %d)" % (my.clock, message["time"]), "", time)
    return my.clock
