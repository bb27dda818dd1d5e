"""Commit wait: a write is done only when its time is surely past, since all clocks are a little wrong (Spanner)."""

assert node_count() >= 2, "The first node stands for the users, so a second one must write."

settings(error = 1)  # How far a clock may be ahead of the true time, or behind it.

disk(clock = 10, log = [], defect = 0)  # A defect makes a clock more wrong than it may be.
show(badge = "clock")

def command_write(node):
    """Lets a node write. Only the first node does it: it stands for the users, and for the true time."""
    if me == 0 and node != me:
        tell_time(node, None, max([0] + [time for (time, writer, before) in my.log]))

def tell_time(node, time, before):
    """Time goes on whenever somebody looks at a clock."""
    my.clock += 1
    send(node, Now(my.clock, time, before, milliseconds()))

def milliseconds():
    """The node's real clock. In on_Now a field hides the name `now`."""
    return now()

def on_Now(sender, now, time, before, asked):
    """The node looks at its clock, which is wrong: every second one is ahead, and the others are behind."""
    my.clock = now + (error if me % 2 == 1 else -error) + my.defect
    if time == None:
        time = my.clock + error
    # A write waits until its time is surely past. Without it a later write can get an earlier time.
    if my.clock - error <= time and rule("wait-out-the-error"):
        send(0, Look(time, before))
    else:
        send(0, Done(time, before, asked, milliseconds()))

def on_Look(sender, time, before):
    tell_time(sender, time, before)

def on_Done(sender, time, before, asked, read):
    """A right clock was read between question and answer. Each second outside shifts the timestamp by 1."""
    skew = max(0, read - milliseconds()) // 1000 - max(0, asked - read) // 1000
    my.log.append((time + skew, sender, before))

def always_later_is_greater(nodes):
    """A write that begins when another is done has a greater time."""
    return all(before < time for a in nodes for (time, writer, before) in a.log)

# The figure. Nothing from here on changes a run.

show(arrange = "lanes", role = "part", main = "is_start_or_end")
show(stamp = "interval")
show(span = "wait")

def part():
    return "user" if me == 0 else "clock ahead" if me % 2 == 1 else "clock behind"

def is_start_or_end(message):
    return message["kind"] == "Done" or message["time"] == None

def reading(message):
    return message["now"] + (error if me % 2 == 1 else -error) + my.defect

def timestamp(message):
    return reading(message) + error if message["time"] == None else message["time"]

def is_waiting(message):
    return reading(message) - error <= timestamp(message) and rule("wait-out-the-error")

def interval(message):
    if message["kind"] != "Now":
        return (("true time {}", my.clock), "") if message["kind"] == "Done" else None
    bounds = ("now is in [{}, {}]", reading(message) - error, reading(message) + error)
    if message["time"] == None:
        return (("timestamp {}", timestamp(message)), bounds, "", me)
    return None if is_waiting(message) else (("{} is past", timestamp(message)), bounds, "locked")

def wait(message):
    if message["kind"] == "Now" and is_waiting(message):
        return ("commit wait", "", "open", me)

show(message = "Now", label = "now_label")
show(message = "Look", label = "{time} past?")
show(message = "Done", label = "commit at {time}")

def now_label(time):
    return "write, true time {now}" if time == None else "time {now}"
