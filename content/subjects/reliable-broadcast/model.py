"""Bracha's reliable broadcast: all honest nodes deliver the same value from the sender, or none does."""

disk(role = "honest", echoed = None, ready = None, delivered = None, echoes = set(), readies = set())
aliases(Say = "Initial", said = "echoed", taken = "delivered")
tolerates(clock_skew = True)

def on_start():
    set_timer("again", 200)

def command_say(node):
    """The first node says “attack” to all."""
    if me == 0 and my.echoed is None:
        broadcast(Initial("attack"))
        on_Initial(me, "attack")

def lies(nodes):
    values = ["attack", "retreat"]
    return [Initial(v) for v in values if me == 0] + [Echo(v) for v in values] + [Ready(v) for v in values]

def liars():
    """The number of liars to survive: fewer than a third, but at least one."""
    return max(1, (node_count() - 1) // 3)

def enough():
    # Two groups that are enough share an honest node.
    # Without it a liar is in both, and tells each something else.
    return max(1, node_count() - liars()) if rule("share-an-honest-node") else liars() + 1

def on_Initial(sender, value):
    if sender == 0 and my.echoed is None:
        my.echoed = value
        broadcast(Echo(value))
        on_Echo(me, value)

def on_Echo(sender, value):
    if my.ready is None and is_first(my.echoes, sender):
        my.echoes.add((value, sender))
        if count(my.echoes, value) >= enough():
            get_ready(value)

def on_Ready(sender, value):
    if is_first(my.readies, sender):
        my.readies.add((value, sender))
    # Amplification: of f + 1 ready nodes one is honest, so it is safe to join them.
    if count(my.readies, value) > liars():
        get_ready(value)
    if count(my.readies, value) >= enough() and my.delivered is None:
        my.delivered = value
        my.readies = set()

def get_ready(value):
    if my.ready is None:
        my.ready = value
        my.echoes = set()
        broadcast(Ready(value))
        on_Ready(me, value)

def is_first(said, sender):
    return all(other != sender for (heard, other) in said)

def count(said, value):
    return len([sender for (heard, sender) in said if heard == value])

def obsolete_Initial(value):
    return my.echoed is not None

def obsolete_Echo(value):
    return my.ready is not None

def obsolete_Ready(value):
    return my.delivered is not None

def timeout_again():
    """Says everything again, since a message may be lost."""
    if me == 0 and my.echoed is not None:
        broadcast(Initial(my.echoed))
    if my.echoed is not None:
        broadcast(Echo(my.echoed))
    if my.ready is not None:
        broadcast(Ready(my.ready))
    set_timer("again", 200)

def always_one_value(nodes):
    """No two honest nodes deliver different values."""
    return len({a.delivered for a in nodes if a.delivered is not None}) <= 1

def eventually_all_or_none(nodes):
    """Totality: all honest nodes deliver a value, or none does."""
    return len({a.delivered for a in nodes}) <= 1

def honest_sender(nodes):
    """The sender in a list, if it is honest and fewer than a third of the nodes are faulty."""
    return [a for a in nodes if a.id == 0 and 3 * (node_count() - len(nodes)) < node_count()]

def always_validity(nodes):
    """If the sender and more than two thirds are honest, only the sender's value is delivered."""
    values = [a.echoed for a in honest_sender(nodes) if a.echoed is not None]
    return all(a.delivered in [None, value] for a in nodes for value in values)

def eventually_delivered(nodes):
    """The value of an honest sender is delivered."""
    return all(a.echoed is None or a.delivered is not None for a in honest_sender(nodes))

# The labels of messages. Nothing from here on changes a run.

show(message = "Initial", label = "initial: {value}", colour = "colour")
show(message = "Echo", label = "echo: {value}", colour = "colour")
show(message = "Ready", label = "ready: {value}", colour = "colour")

def colour(value):
    return 1 + (value == "attack")

# The figure.

show(arrange = "lanes", phase = "phase_of", quorums = "quorums", need = "enough")
show(stamp = "cause")
show(stamp = "delivery", name = "delivers")
show(table = "progress", rows = 1)
show(tally = "echo_attack", need = "enough", name = "echo: attack")
show(tally = "echo_retreat", need = "enough", name = "echo: retreat")
show(tally = "ready_attack", need = "enough", name = "ready: attack")
show(tally = "ready_retreat", need = "enough", name = "ready: retreat")

def progress():
    for words, value in [("delivered {}", my.delivered), ("ready for {}", my.ready), ("echoed {}", my.echoed)]:
        if value is not None:
            return [((words, value), "", "open" if my.delivered is None else "", colour(value))]
    return [("no echo yet", "", "missing")]

def ahead(said, value):
    """Those who have said a value, unless more have said another."""
    is_ahead = my.delivered is None and 2 * count(said, value) >= len(said)
    return [sender for heard, sender in said if heard == value and is_ahead]

def echo_attack():
    return ahead(my.echoes, "attack")

def echo_retreat():
    return ahead(my.echoes, "retreat")

def ready_attack():
    return ahead(my.readies, "attack")

def ready_retreat():
    return ahead(my.readies, "retreat")

def phase_of(message):
    place = ["Initial", "Echo", "Ready"].index(message["kind"])
    remark = ("needs {} of {}", enough(), node_count()) if place > 0 else ""
    return (place, ["initial", "echo", "ready"][place], remark)

def quorums():
    # A node that joins f + 1 ready ones has not had its quorum of echoes.
    others = [sender for heard, sender in my.readies if heard == my.ready and sender != me]
    by_echoes = my.ready is not None and my.delivered is None and len(others) <= liars()
    found = tallies(1, my.echoes) + tallies(2, my.readies)
    if my.echoed is not None or my.echoes:
        found.append((2, [], "", "", "ready"))
    return found + [(1, [], "ready", my.ready)] * by_echoes + [(2, [], "delivered", my.delivered)] * (my.delivered is not None)

def tallies(phase, said):
    values = sorted({heard for heard, sender in said})
    return [(phase, [sender for heard, sender in said if heard == value], "", value) for value in values]

def cause(message):
    """The value that a message makes this node pass on, and why."""
    kind, value = message["kind"], message["value"]
    if kind == "Initial":
        return (value, "", "", colour(value)) if message["sender"] == 0 and my.echoed is None else None
    said, needed = (my.echoes, enough()) if kind == "Echo" else (my.readies, liars() + 1)
    if my.ready is not None or not is_first(said, message["sender"]) or count(said, value) + 1 < needed:
        return None
    return (value, ("f + 1 = {} are ready", needed) if kind == "Ready" else "", "", colour(value))

def delivery():
    return None if my.delivered is None else (my.delivered, "", "", colour(my.delivered))

# The sentences of steps and violations.

show(sentence = "sentence")

def sentence(event, before):
    kind, value = event["kind"], event.get("value")
    if kind in ["crash", "start"]:
        return None
    if kind == "timeout_again":
        return {"routine": True, "says": waiting()}
    steps = []
    if my.ready != before.ready and kind == "Ready":
        steps = [("joins f + 1 = {} ready nodes", liars() + 1)]
    elif my.ready != before.ready and node_count() == 1:
        steps = ["becomes ready on its own echo"]
    elif my.ready != before.ready:
        steps = [("becomes ready on {} of {} echoes", enough(), node_count())]
    if my.delivered != before.delivered:
        steps = (steps or ["counts enough ready nodes"]) + [("delivers “{}”", my.delivered)]
    if steps:
        has_quorum = kind != "Ready" or my.delivered is not None
        return {"does": steps, "rule": "share-an-honest-node" if has_quorum else None}
    if my.echoed != before.echoed:
        return {"does": ("gives its one echo to “{}”", my.echoed), "rule": None}
    if kind == "command_say":
        return {"refuses": "it has already broadcast" if me == 0 else "only n1 is the sender"}
    if kind == "Initial":
        return {"ignores": ("it has already echoed “{}”", my.echoed)}
    if my.delivered is not None:
        return {"ignores": ("it has already delivered “{}”", my.delivered)}
    if kind == "Echo" and my.ready is not None:
        return {"ignores": ("it is already ready for “{}”", my.ready)}
    if (my.echoes, my.readies) == (before.echoes, before.readies):
        return {"ignores": "each node counts only once", "rule": None}
    if kind == "Echo":
        words = ("has {} of the {} echoes that “{}” needs", count(my.echoes, value), enough(), value)
    else:
        words = ("counts {} of the {} ready nodes that “{}” needs", count(my.readies, value), enough(), value)
    return {"does": words, "rule": None}

def waiting():
    if my.delivered is not None:
        return ("{node} repeats its messages, in case one was lost", me)
    if my.ready is not None:
        words = "{node} repeats its messages. It knows of {} ready for “{}”, and needs {} to deliver"
        return (words, me, count(my.readies, my.ready), my.ready, enough())
    if my.echoed is None:
        return ("{node} has no value from the sender n1, so it has nothing to echo", me)
    most = max([0] + [count(my.echoes, value) for value, sender in my.echoes])
    return ("{node} repeats its echo. It has {} of the {} matching echoes that make it ready", me, most, enough())

def why_one_value(nodes):
    other = [a for a in nodes if a.delivered not in [None, my.delivered]][0]
    return ("{node} delivered “{}”, but {node} delivered “{}”", me, my.delivered, other.id, other.delivered)

def why_validity(nodes):
    other = [a for a in nodes if a.delivered not in [None, nodes[0].echoed]][0]
    return ("n1 broadcast “{}”, but {node} delivered “{}”", nodes[0].echoed, other.id, other.delivered)
