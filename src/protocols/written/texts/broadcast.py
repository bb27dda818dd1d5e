"""Broadcast in order: what a node says is heard by all others in the order in which it was said."""

settings(sayings = 5)  # How often each node says something.

disk(said = 0, log = [])
memory(early = [])

def on_start():
    set_timer("speak", 100, 300)

def timeout_speak():
    """The node says something."""
    my.said += 1
    my.log.append((me, my.said))
    broadcast(Say(my.said))
    if my.said < sayings:
        set_timer("speak", 100, 300)

def on_Say(sender, number):
    if (sender, number) not in my.log + my.early:
        my.early.append((sender, number))
    for said in sorted(my.early):
        # What comes early waits for its turn. Without it things are heard in the order of their arrival.
        if is_next(said) or not rule("in-turn"):
            my.early.remove(said)
            my.log.append(said)

def is_next(said):
    who, number = said
    return number == 1 or (who, number - 1) in my.log

def always_in_order(nodes):
    """Everyone hears what a node says in the order in which it was said."""
    for a in nodes:
        for place, (who, number) in enumerate(a.log):
            if number > 1 and (who, number - 1) not in a.log[:place]:
                return False
    return True

# The labels of messages. Nothing from here on changes a run.

show(message = "Say", label = "#{number}", colour = "number")

# The figure.

show(arrange = "lanes", stamp = "own")
show(stamp = "delivery")
show(stamp = "released")
show(span = "wait")
show(table = ["said"], log = "delivered")

def own():
    return ("#%d" % my.said, "", "", my.said) if my.said > 0 else None

def wait():
    return ("held back", "", "open", my.early[0][1]) if my.early else None

def delivery(message):
    who, number = message["sender"], message["number"]
    if (who, number) in my.log + my.early or (rule("in-turn") and not is_next((who, number))):
        return None
    return ("#%d" % number, "delivers", "", number)

def released(message):
    """Those that have waited for the message."""
    who, number = message["sender"], message["number"]
    last = number
    for said in sorted(my.early):
        last += said == (who, last + 1)
    if last == number or delivery(message) == None:
        return None
    return (" ".join(["#%d" % it for it in range(number + 1, last + 1)]), "delivers", "", number + 1)

def delivered():
    return [("n%d #%d" % (node + 1, number), "", "", node + 1) for node, number in my.log]
