"""Election in a ring: nodes pass on greater numbers only, so the greatest alone comes round (Chang and Roberts)."""

# The original has no failures. Got and the timer are here to show what skipping a silent node does.

memory(role = "follower", leader = None, skipped = [], passed = None)
show(badge = "leader", node = "number")

def command_elect(node):
    """The node wants a leader, and sends its number round the ring."""
    my.role = "candidate"
    pass_on(me)

def next_node():
    return (me + 1 + len(my.skipped)) % node_count()

def pass_on(number):
    my.passed = me if number in my.skipped else number
    if next_node() == me:
        lead()
    else:
        send(next_node(), Number(my.passed))
        set_timer("silence", 200)

def on_Got(sender):
    stop_timer("silence")

def timeout_silence():
    """The next node has not answered."""
    # A number must pass every node, even a silent one. Without it each side of a partition elects a leader.
    if next_node() != me and not rule("whole-ring"):
        my.skipped.append(next_node())
        pass_on(my.passed)

def on_Number(sender, number):
    send(sender, Got())
    if number == me:
        lead()
    # A number stops at a greater one. Without it every number comes round, and two lead.
    elif number > me or not rule("smaller-stops"):
        pass_on(number)
    elif my.role != "candidate":
        command_elect(me)

def lead():
    my.role = "leader"
    my.leader = me
    if next_node() != me:
        send(next_node(), Leader(me))

def on_Leader(sender, leader):
    """The news goes round the ring once."""
    if leader not in [me] + my.skipped:
        my.role = "follower"
        my.leader = leader
        send(next_node(), Leader(leader))

def always_one_leader(nodes):
    """No two nodes lead at the same time."""
    return len([a for a in nodes if a.role == "leader"]) <= 1

# The labels of messages. Nothing from here on changes a run.

show(message = "Number", label = "elect {number}", colour = "colour")
show(message = "Got", label = "ack")
show(message = "Leader", label = "{leader} leads")

def colour(number):
    return number + 1

# The figure.

show(arrange = "ring", table = ["sent", "fate"], rows = 2, main = "is_main")

def is_main(message):
    return message["kind"] != "Got"

def fate(message):
    """What the node does with a number that has reached it."""
    if message["kind"] != "Number":
        return None
    number = message["number"]
    name, own = "n%d" % (number + 1), "n%d" % (me + 1)
    if number == me:
        return [(("{} came round", name), "", "", colour(number))]
    reason = ("{} > {}" if number > me else "{} < {}", name, own)
    if number < me and rule("smaller-stops"):
        return [(("stopped {}", name), reason, "bad")]
    if number in my.skipped or next_node() == me:
        return []
    return [(("passed {} on", name), reason, "", colour(number))]

def sent():
    onward = ("next: {}", "n%d" % (next_node() + 1))
    if my.leader != None and my.role != "candidate":
        return [(("{} leads", "n%d" % (my.leader + 1)), onward, "", colour(my.leader))]
    if my.passed != None:
        return [(("sent {}", "n%d" % (my.passed + 1)), onward, "open", colour(my.passed))]
    return [(onward, "", "missing")]
