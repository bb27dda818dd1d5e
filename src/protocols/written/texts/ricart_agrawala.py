"""One at a time, without a master: whoever asked first goes in first (Ricart and Agrawala)."""

settings(stay = 60)  # How long a node stays inside, in milliseconds.

disk(clock = 0)
memory(asked = None, allowed = set(), waiting = [], role = "outside")
show(node = "allowed")

def command_enter(node):
    """The node wants to go in, and asks all others."""
    if my.asked == None:
        my.clock += 1
        my.asked = my.clock
        my.allowed = set()
        my.role = "waiting"
        broadcast(Ask(my.asked))

def on_Ask(sender, time):
    my.clock = max(my.clock, time)
    is_first = my.asked != None and (my.asked, me) < (time, sender)
    # Whoever asked later waits. Without it two are inside at the same time.
    if (my.role == "inside" or is_first) and rule("first-come"):
        my.waiting.append((sender, time))
    else:
        send(sender, Allowed(time))

def on_Allowed(sender, time):
    if time == my.asked and my.role == "waiting":
        my.allowed.add(sender)
        if len(my.allowed) == node_count() - 1:
            my.role = "inside"
            set_timer("leave", stay)

def timeout_leave():
    """The node goes out, and lets those in who wait."""
    my.role = "outside"
    my.asked = None
    for node, time in my.waiting:
        send(node, Allowed(time))
    my.waiting = []

def always_one_inside(nodes):
    """No two nodes are inside at the same time."""
    return len([a for a in nodes if a.role == "inside"]) <= 1

# The labels of messages. Nothing from here on changes a run.

show(message = "Ask", label = "request at {time}", colour = 1)
show(message = "Allowed", label = "go ahead", colour = 3)

# The figure.

show(arrange = "lanes", span = "stay_of", stamp = "deferral")
show(table = "progress", rows = 2)
show(tally = "granted", need = "others", name = "replies")

def progress(nodes):
    rows = [("no request", ("clock {}", my.clock), "missing")]
    if my.role == "waiting":
        rows = [(("request at {}", my.asked), "", "open", 1)]
    elif my.role == "inside":
        is_alone = [a.role for a in nodes].count("inside") == 1
        rows = [("critical section", "", "locked" if is_alone else "bad", 3)]
    deferred = ["n%d" % (node + 1) for node, time in my.waiting]
    return rows + [(("defers {}", deferred), "", "", 1) if deferred else ("defers nobody", "", "missing")]

def granted():
    return my.allowed if my.asked != None else []

def others():
    return node_count() - 1

def ticket(time, node):
    return "(%d, n%d)" % (time, node + 1)

def stay_of():
    if my.role == "waiting":
        return ("waiting", ticket(my.asked, me), "open", 1)
    return ("critical section", "", "", 3) if my.role == "inside" else None

def deferral(message):
    if message["kind"] != "Ask" or my.asked == None or not rule("first-come"):
        return None
    time, sender = message["time"], message["sender"]
    words = ("defers {}", "n%d" % (sender + 1))
    if (my.asked, me) < (time, sender):
        return (words, ("{} < {}", ticket(my.asked, me), ticket(time, sender)), "", 2)
    return (words, "", "", 2) if my.role == "inside" else None
