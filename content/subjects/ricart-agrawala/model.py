"""Ricart–Agrawala: mutual exclusion without a server, in the order of the requests’ sequence numbers."""

settings(stay = 60)  # How long a node stays inside, in milliseconds.

disk(highest_sequence = 0)
memory(our_sequence = None, replies = set(), reply_deferred = [], role = "outside")
show(node = "replies")
tolerates(clock_skew = True)

def command_enter(node):
    """Requests the critical section from all other nodes."""
    if my.our_sequence is None:
        my.highest_sequence += 1
        my.our_sequence = my.highest_sequence
        my.replies = set()
        my.role = "waiting"
        broadcast(REQUEST(my.our_sequence))
        try_to_enter()

def on_REQUEST(sender, sequence):
    my.highest_sequence = max(my.highest_sequence, sequence)
    is_first = my.our_sequence is not None and (my.our_sequence, me) < (sequence, sender)
    # The reply to a later request is deferred. Without it two are inside at the same time.
    if (my.role == "inside" or is_first) and rule("first-come"):
        my.reply_deferred.append((sender, sequence))
    else:
        send(sender, REPLY(sequence))

def on_REPLY(sender, sequence):
    if sequence == my.our_sequence and my.role == "waiting":
        my.replies.add(sender)
        try_to_enter()

def try_to_enter():
    if len(my.replies) == node_count() - 1:
        my.role = "inside"
        set_timer("leave", stay)

def timeout_leave():
    """Leaves the critical section, and sends the deferred replies."""
    my.role = "outside"
    my.our_sequence = None
    for node, sequence in my.reply_deferred:
        send(node, REPLY(sequence))
    my.reply_deferred = []

def always_one_inside(nodes):
    """No two nodes are inside at the same time."""
    return len([a for a in nodes if a.role == "inside"]) <= 1

# Older names, which scenarios may still use.
aliases(
    Ask = "REQUEST", Allowed = "REPLY", clock = "highest_sequence",
    asked = "our_sequence", allowed = "replies", waiting = "reply_deferred",
)

# The labels of messages. Nothing from here on changes a run.

show(message = "REQUEST", label = "REQUEST {sequence}", colour = 1)
show(message = "REPLY", label = "REPLY", colour = 3)

# The figure.

show(arrange = "lanes", span = "stay_of", stamp = "deferral", role = "status")
show(table = "progress", rows = 2)
show(tally = "granted", need = "others", name = "replies")

def progress(nodes):
    rows = [("no request", ("clock {}", my.highest_sequence), "missing")]
    if my.role == "waiting":
        rows = [(("request at {}", my.our_sequence), "", "open", 1)]
    elif my.role == "inside":
        is_alone = [a.role for a in nodes].count("inside") == 1
        rows = [("critical section", "", "locked" if is_alone else "bad", 3)]
    deferred = ["n%d" % (node + 1) for node, sequence in my.reply_deferred]
    return rows + [(("defers {}", deferred), "", "", 1) if deferred else ("defers nobody", "", "missing")]

def awaited():
    return [node for node in range(node_count()) if node != me and node not in my.replies]

def status():
    if my.role == "waiting" and len(awaited()) == 1:
        return ("waits for {}", "n%d" % (awaited()[0] + 1))
    return ("{} of {} replies", len(my.replies), others()) if my.role == "waiting" else my.role

def granted():
    return my.replies if my.our_sequence is not None else []

def others():
    return node_count() - 1

def ticket(sequence, node):
    return "(%d, n%d)" % (sequence, node + 1)

def stay_of():
    if my.role == "waiting":
        return ("waiting", ticket(my.our_sequence, me), "open", 1)
    return ("critical section", "", "", 3) if my.role == "inside" else None

def deferral(message):
    if message["kind"] != "REQUEST" or my.our_sequence is None or not rule("first-come"):
        return None
    sequence, sender = message["sequence"], message["sender"]
    words = ("defers {}", "n%d" % (sender + 1))
    if (my.our_sequence, me) < (sequence, sender):
        return (words, ("{} < {}", ticket(my.our_sequence, me), ticket(sequence, sender)), "", 2)
    return (words, "", "", 2) if my.role == "inside" else None

# The captions of steps, and the reasons for violations.

show(sentence = "sentence")

def sentence(event, before):
    kind = event["kind"]
    if kind == "crash" and before.reply_deferred:
        return ("forgets that it owes {node} a reply", {it[0] for it in before.reply_deferred})
    if kind == "crash":
        return "can no longer reply, although every request needs its reply"
    if kind == "start":
        return None
    if my.role == "inside" and before.role != "inside":
        return ["has all replies", "enters the critical section"]
    if kind == "command_enter":
        if before.role != "outside":
            return {"refuses": "its last request is not finished"}
        return {"says": ("{node} asks all others for the critical section, with sequence number {}",
                         me, my.our_sequence)}
    if kind == "timeout_leave":
        return "leaves the critical section"
    if kind == "REPLY":
        if my.replies == before.replies:
            return {"ignores": "it is not waiting for this reply"}
        if len(awaited()) <= 2:
            return ("still needs a reply from {node}", awaited())
        return ("has {} of {} replies", len(my.replies), others())
    if my.role == "outside":
        return "has no request of its own"
    ours, theirs = ticket(my.our_sequence, me), ticket(event["sequence"], event["sender"])
    if my.reply_deferred != before.reply_deferred:
        if my.role == "inside":
            return "defers its reply until it leaves"
        return ("defers its reply, as {} comes before {}", ours, theirs)
    if my.role == "inside" or (my.our_sequence, me) < (event["sequence"], event["sender"]):
        return "yields although it is first"
    return ("lets {} go before its own {}", theirs, ours)

def why_one_inside(nodes):
    return ("{node} enters while {node} is in the critical section",
            me, [a.id for a in nodes if a.role == "inside" and a.id != me])
