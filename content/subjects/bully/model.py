"""The bully algorithm: the highest id that answers leads, without a majority (Garcia-Molina)."""

# The algorithm assumes that a node which does not answer in time has crashed. A partition, a pause or a fast
# clock breaks that, and then two nodes lead.

memory(role = "follower", leader = None)
aliases(Wait = "Answer", Leader = "Coordinator")
tolerates(disk_loss = True)

def on_start():
    set_timer("silence", 200, 300)

def timeout_silence():
    """The node has heard of no leader for too long, and asks those above it."""
    my.role = "candidate"
    my.leader = None
    for node in range(me + 1, node_count()):
        send(node, Election())
    set_timer("answer", 100)

def on_Election(sender):
    send(sender, Answer())
    if my.role == "follower":
        timeout_silence()

def on_Answer(sender):
    if my.role == "candidate":
        my.role = "follower"
        stop_timer("answer")
        set_timer("silence", 200, 300)

def timeout_answer():
    """Nobody above it has answered: the node says that it will lead."""
    broadcast(Coordinator())
    set_timer("heartbeat", 50)

def timeout_heartbeat():
    """The node leads, and tells the others that it is there."""
    my.role = "leader"
    my.leader = me
    stop_timer("silence")
    broadcast(Coordinator())
    set_timer("heartbeat", 50)

def on_Coordinator(sender):
    # A leader gives way to a higher number. Without it two lead for ever.
    if sender > me and (my.role != "leader" or rule("give-way")):
        my.role = "follower"
        my.leader = sender
        stop_timer("heartbeat")
        stop_timer("answer")
        set_timer("silence", 200, 300)
    elif my.role == "follower":
        # Nobody below it leads it.
        timeout_silence()

def always_one_leader(nodes):
    """No two nodes lead at the same time."""
    return len([a for a in nodes if a.role == "leader"]) <= 1

def eventually_one_leader(nodes):
    """All nodes know one leader."""
    leaders = {a.leader for a in nodes}
    return len(leaders) == 1 and None not in leaders

# The labels of messages. Nothing from here on changes a run.

show(message = "Election", label = "election", colour = 1)
show(message = "Answer", label = "answer", colour = 3)
show(message = "Coordinator", label = "coordinator", colour = 2)

# The figure.

show(arrange = "lanes", order = "by_id", main = "is_news", stamp = "withdrawal", role = "standing")
show(span = "office", during = "heartbeat")
show(table = "belief", rows = 1)

def by_id():
    return [node_count() - 1 - node for node in range(node_count())]

def standing():
    return my.role if my.leader in [None, me] else ("follows {}", "n%d" % (my.leader + 1))

def is_news(message):
    """A leader's heartbeats only repeat its announcement."""
    return message["kind"] != "Coordinator" or my.role != "leader"

def withdrawal(message):
    return ("gives up", "", "", 0) if message["kind"] == "Answer" and my.role == "candidate" else None

def office():
    """The winner announces itself one heartbeat before it takes the role."""
    return {"candidate": ("claims the lead", "", "open", 2), "leader": ("leader", "", "", 2)}.get(my.role)

def belief():
    above = ["n%d" % (node + 1) for node in range(me + 1, node_count())]
    if my.role == "candidate":
        asked = above if len(above) < 4 else "%s–%s" % (above[0], above[-1])
        return [(("asks {}", asked) if above else "has the highest id", "", "open", 1)]
    if my.leader is None:
        return [("knows no leader", "", "missing")]
    return [(("{} leads", "n%d" % (my.leader + 1)), "", "", my.leader + 1)]

# The sentences of steps and violations.

show(sentence = "sentence")

def sentence(event, before):
    kind = event["kind"]
    if kind == "timeout_silence" and before.role == "candidate":
        return "still knows no leader"
    if kind == "timeout_silence":
        return "starts an election" if me + 1 < node_count() else "starts an election as the highest id"
    if kind == "timeout_answer":
        return ["has no answer from a higher id" if me + 1 < node_count() else "has the highest id",
                "claims the lead"]
    if kind == "timeout_heartbeat":
        if before.role == "leader":
            return {"routine": True, "does": "shows that it is still alive"}
        return "turns its claim into leadership"
    if kind == "Election":
        return "starts its own election" if before.role == "follower" else "overrules the lower id"
    if kind == "Answer" and before.role == "candidate":
        return "leaves the election to the higher id"
    if kind == "Answer":
        return {"ignores": "it is no longer a candidate"}
    if kind != "Coordinator":
        return None
    if my.leader == event["sender"]:
        steps = ["steps down"] * (before.role == "leader") + [("accepts {node}’s claim to lead", my.leader)]
        if before.leader == my.leader:
            return {"routine": True, "does": ("keeps following {node}", my.leader)}
        return steps
    if before.role == "follower":
        return "challenges the lower id with an election"
    return {"ignores": "its own id is higher" if event["sender"] < me else "it leads, and does not give way"}

def why_one_leader(nodes):
    others = [a.id for a in nodes if a.role == "leader" and a.id != me]
    return ("{node} leads beside {node}. The bully algorithm assumes no partitions and no late messages",
            me, others)
