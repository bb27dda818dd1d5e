"""Chang–Roberts ring election: nodes pass on greater ids only, so the greatest alone comes round."""

# The original has no failures. Ack and the timer are here to show what skipping a silent node does.

memory(role = "follower", leader = None, skipped = [], passed = None)
show(badge = "leader", node = "number")
aliases(Number = "Election", Leader = "Elected", Got = "Ack")
tolerates(disk_loss = True, clock_skew = True)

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
        send(next_node(), Election(my.passed))
        set_timer("silence", 200)

def on_Ack(sender):
    stop_timer("silence")

def timeout_silence():
    """The next node has not answered."""
    # A number must pass every node, even a silent one. Without it each side of a partition elects a leader.
    if next_node() != me and not rule("whole-ring"):
        my.skipped.append(next_node())
        pass_on(my.passed)

def on_Election(sender, number):
    send(sender, Ack())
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
        send(next_node(), Elected(me))

def on_Elected(sender, leader):
    """The news goes round the ring once."""
    if leader not in [me] + my.skipped:
        my.role = "follower"
        my.leader = leader
        send(next_node(), Elected(leader))

def always_one_leader(nodes):
    """No two nodes lead at the same time."""
    return len([a for a in nodes if a.role == "leader"]) <= 1

# The labels of messages. Nothing from here on changes a run.

show(message = "Election", label = "election {number}", colour = "colour")
show(message = "Ack", label = "ack")
show(message = "Elected", label = "elected {leader}")

def colour(number):
    return number + 1

# The figure.

show(arrange = "ring", table = ["came_round", "goes_on", "stops"], rows = 2, main = "is_main")
show(role = "duty")

def duty():
    is_beaten = my.role == "candidate" and my.passed > me and rule("smaller-stops")
    return "beaten" if is_beaten else my.role

def is_main(message):
    return message["kind"] != "Ack"

def name(number):
    return "n%d" % (number + 1)

def way(message):
    """An arc has a gap where nodes were skipped."""
    return "" if (message["sender"] + 1) % node_count() == me else "open"

def came_round(message):
    if message["kind"] == "Election" and message["number"] == me:
        return [(("id {} came round", name(me)), "", way(message), colour(me))]

def goes_on(message):
    if message["kind"] == "Election" and message["number"] not in [me] + my.skipped and next_node() != me:
        number = message["number"]
        if stops(message) is None:
            return [(("id {} passed", name(number)), "", way(message), colour(number))]

def stops(message):
    if message["kind"] == "Election" and message["number"] < me and rule("smaller-stops"):
        number = message["number"]
        return [(("id {} stops", name(number)), ("{} < {}", name(number), name(me)), "bad", colour(number))]

# The sentences of steps and violations.

show(sentence = "sentence")

def sentence(event, before):
    kind, number = event["kind"], event.get("number")
    if kind == "crash" and rule("whole-ring") and node_count() > 1:
        return "breaks the ring: no id can pass it"
    if kind in ["crash", "start"]:
        return None
    if kind == "Ack":
        return {"does": ("knows that {node} has got its message", event["sender"]), "routine": True}
    if kind == "Elected" and event["leader"] == me:
        return "ends the announcement, which has gone round the ring"
    if kind == "Elected" and event["leader"] in my.skipped:
        return {"ignores": ("it has taken {node} out of the ring", event["leader"])}
    if kind == "Elected":
        return ("accepts {node} as the leader", my.leader)
    if kind == "timeout_silence" and my.skipped == before.skipped:
        text = "has no ack from {node}, but may not skip it or send the id again"
        return (text, next_node()) if next_node() != me else None
    if next_node() == me:
        return "leads a ring with no other node" if my.role == "leader" else None
    if kind == "timeout_silence":
        return ("skips the silent {node}", my.skipped[-1])
    if kind == "command_elect":
        return "becomes a candidate"
    if number == me:
        return "wins with its own id back"
    if number < me and rule("smaller-stops"):
        return "stops the smaller id" if before.role == "candidate" else "replaces the smaller id by its own"
    if number in my.skipped:
        return "replaces the skipped node’s id by its own"
    return "lets the greater id pass" if number > me else "lets the smaller id pass"

def why_one_leader(nodes):
    others = [a.id for a in nodes if a.role == "leader" and a.id != me]
    return ("{node} becomes the leader while {node} still leads", me, others)
