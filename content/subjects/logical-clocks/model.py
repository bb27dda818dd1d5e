"""Lamport clocks: if event a happened before event b, then C(a) < C(b), without any physical clock."""

tolerates(clock_skew=True)
KEPT = 12  # The length of the queue.

disk(C=0, events=0, queue=[])  # The queue has the latest requests as (Tm, process), in the total order.
memory(event=None)
ghost(in_process=None, by_message=None)

def tick(kind, Tm=None):
    """Every event gets a timestamp: a local one, a send, or the receipt of a message with timestamp Tm."""
    previous = my.C
    # IR1: the clock advances between any two events. Without it successive events share a timestamp.
    if rule("tick-between-events"):
        my.C += 1
    # IR2: a receipt sets the clock beyond Tm. Without it a message can arrive before it was sent.
    if Tm is not None and my.C <= Tm and rule("advance-on-receipt"):
        my.C = Tm + 1
    my.events += 1
    my.event = (kind, previous, Tm)
    ghost.in_process = (previous, my.C) if my.events > 1 else None
    ghost.by_message = None if Tm is None else (Tm, my.C)

def command_work():
    """A local event."""
    tick("local")

def command_tell(node):
    """Sends a message with its timestamp to a node."""
    tick("send")
    send(node, Message(Tm=my.C))

def on_Message(sender, Tm):
    tick("receive", Tm)

# Ordering the events totally.

def command_request():
    """Sends a request to all nodes, which queue it by its timestamp."""
    tick("request")
    enqueue(my.C, me)
    broadcast(RequestResource(Tm=my.C))

def on_RequestResource(sender, Tm):
    tick("receive", Tm)
    enqueue(Tm, sender)

def enqueue(Tm, process):
    if (Tm, process) in my.queue:
        return
    is_tie = any(time == Tm for time, other in my.queue)
    my.queue.append((Tm, process))
    # Equal timestamps are ordered by process. Without it nodes disagree on which request is first.
    if is_tie and rule("ties-by-process"):
        my.queue.sort()
    else:
        my.queue.sort(key=lambda request: request[0])
    my.queue = my.queue[-KEPT:]

def always_clock_condition():
    """Timestamps grow along each process (C1) and along each message (C2)."""
    return all(edge is None or edge[0] < edge[1] for edge in [ghost.in_process, ghost.by_message])

def always_one_total_order(nodes):
    """Any two nodes have their common requests in the same order."""
    return all(common(a, b) == common(b, a) for a in nodes for b in nodes if a.id < b.id)

def common(a, b):
    return [request for request in a.queue if request in b.queue]

# The figure. Nothing from here on changes a run.

show(arrange="lanes", role="summary", stamp="timestamp", main="is_main")
show(message="Message", label="timestamp {Tm}", colour="Tm")
show(message="RequestResource", label="request at {Tm}", colour="Tm")

def is_main(message):
    return True

def summary():
    """The order of the latest requests matters only if their timestamps tie."""
    tied = [f"n{process + 1}" for Tm, process in my.queue if Tm == my.queue[-1][0]]
    return ("tie: {} first", tied[0]) if len(tied) > 1 else ("clock {}", my.C)

def timestamp():
    if my.event is None:
        return None
    kind, previous, Tm = my.event
    if my.C == previous and my.events > 1:
        return (my.C, ("event {}: no tick", my.events), "bad")
    if kind == "local":
        return my.C
    if Tm is None:
        return (my.C, "", "", my.C)
    if my.C <= Tm:
        return (my.C, ("but sent at {}", Tm), "bad")
    return (my.C, ("max({}, {}) + 1", previous, Tm), "", Tm)

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before):
    kind = event["kind"]
    if kind in ["crash", "start"]:
        return ("still has clock {} on disk", my.C)
    clock = ("advances its clock to {}" if my.C > before.C else "leaves its clock at {}", my.C)
    if kind == "command_work":
        return {"says": ("{node} has a local event and {}", me, clock)}
    if kind == "command_tell":
        return {"says": ("{node} {} and sends this timestamp to {node}", me, clock, event["node"])}
    if kind == "command_request":
        return {"says": ("{node} {} and broadcasts a request with this timestamp", me, clock)}
    if my.C == max(before.C, event["Tm"]) + 1:
        clock = ("sets its clock to max({}, {}) + 1 = {}", before.C, event["Tm"], my.C)
    tied = [f"n{process + 1}" for Tm, process in my.queue if Tm == event["Tm"]]
    if my.queue != before.queue and len(tied) > 1:
        return [clock, ("orders the tie as {}", " ⇒ ".join(tied))]
    return {"does": clock, "rule": "advance-on-receipt"}

def why_clock_condition():
    kind, previous, Tm = my.event
    if Tm is not None and my.C <= Tm:
        return ("a message sent at {} is received at {}", Tm, my.C)
    return ("two successive events have the timestamp {}", my.C)

def why_one_total_order(nodes):
    for other in nodes:
        for ours, theirs in zip([it for it in my.queue if it in other.queue],
                                [it for it in other.queue if it in my.queue]):
            if ours != theirs:
                return ("of the requests at {}, {node} puts {node}’s first, but {node} puts {node}’s first",
                        ours[0], me, ours[1], other.id, theirs[1])
