"""Chandy–Lamport snapshot: markers record the state of every node and channel while the system runs."""

disk(money = 10, recorded = None, channel_state = 0, recording = [], sent = {}, heard = {}, early = [])
show(cut = "recorded", node = "recording")
tolerates(clock_skew = True)

def command_pay(node):
    """Sends a coin to another node."""
    if node != me and my.money > 0:
        my.money -= 1
        send(node, Coin(next_number(node)))

def command_count(node):
    """Asks how much money there is in all."""
    if my.recorded is None:
        record()

def record():
    """The marker-sending rule: records the state, and sends a marker on each channel before anything else."""
    my.recorded = my.money
    my.recording = [node for node in range(node_count()) if node != me]
    for node in my.recording:
        send(node, Marker(next_number(node)))

def next_number(node):
    my.sent[node] = my.sent.get(node, 0) + 1
    return my.sent[node]

def on_Coin(sender, number):
    arrive(sender, number, 1)

def on_Marker(sender, number):
    arrive(sender, number, 0)

def arrive(sender, number, coins):
    my.early.append((sender, number, coins))
    for message in sorted(my.early):
        who, place, paid = message
        # What was sent first is taken first.
        # Without it a coin overtakes the marker, and is counted twice.
        if place == my.heard.get(who, 0) + 1 or not rule("in-order"):
            my.early.remove(message)
            my.heard[who] = place
            take(who, paid)
    # The turn of a duplicate never comes.
    my.early = [(who, place, paid) for who, place, paid in my.early if place > my.heard.get(who, 0)]

def take(who, paid):
    """The marker-receiving rule: a channel's state is what came between the recording and its marker."""
    my.money += paid
    if paid == 0 and my.recorded is None:
        record()
    if paid == 0:
        my.recording = [node for node in my.recording if node != who]
    # A coin belongs to the snapshot if it comes before the marker. Without it nobody counts the coin.
    elif who in my.recording and rule("count-the-way"):
        my.channel_state += paid

def always_no_coin_lost_or_doubled(nodes):
    """When every node has counted, the sum is what there was at the beginning."""
    is_over = len(nodes) == node_count() and all(a.recorded is not None and a.recording == [] for a in nodes)
    return not is_over or sum(a.recorded + a.channel_state for a in nodes) == 10 * len(nodes)

# Older names, which scenarios may still use.
aliases(saved = "recorded", way = "channel_state", awaited = "recording")

# The labels of messages. Nothing from here on changes a run.

show(node = "sent")
show(node = "heard")
show(message = "Coin", label = "1 coin", colour = 1)
show(message = "Marker", label = "marker", colour = 4)

# The figure.

show(arrange = "lanes", order = "lanes", stamp = "in_channel", role = "balance")
show(stamp = "payment")
show(span = "held")
show(coins = "heaps", need = "at_start", name = "snapshot")
show(table = "amounts", rows = 3)

def amounts():
    return {"money": my.money, "saved": my.recorded, "in channels": my.channel_state}

def lanes():
    """The last node starts the count of the built-in run, so it stands between the others."""
    return sorted(range(node_count()), key = lambda node: node == 1 and node_count() == 3)

def held():
    """The bar names the held message, because other channels deliver meanwhile."""
    if len(my.early) != 1:
        return (("{} messages held back", len(my.early)), "") if my.early else None
    who, place, paid = my.early[0]
    return (("{}’s coin held back" if paid else "{}’s marker held back", "n%d" % (who + 1)), "")

def balance():
    return ("balance {}", my.money)

def in_channel():
    words = "adds it to the channel" if my.channel_state == 1 else ("in channel: {}", my.channel_state)
    return ("", words, "", 1) if my.channel_state > 0 else None

def payment():
    """All that a node has sent but its markers."""
    coins = sum(my.sent.values()) - (0 if my.recorded is None else node_count() - 1)
    return None if coins == 0 else ("", "pays 1" if coins == 1 else ("pays coin #{}", coins))

def heaps(nodes):
    is_open = any(a.recorded is None or a.recording != [] for a in nodes)
    recorded = [(heap_name(node, a), a.recorded) for node, a in enumerate(nodes)]
    ways = [(channel(nodes, node), a.channel_state) for node, a in enumerate(nodes) if a.channel_state > 0]
    state = "open" if is_open else ""
    return recorded + [(name, way, state, 1) for name, way in ways or [("in channels", 0)]]

def heap_name(node, a):
    name, count = f"n{node + 1}", len(a.recording)
    if count == 0:
        return name
    return ("{} awaits 1 marker", name) if count == 1 else ("{} awaits {} markers", name, count)

def channel(nodes, to):
    """A node keeps one sum for all its channels, so one is named only if no other has carried a coin."""
    payers = [node for node, a in enumerate(nodes) if a.sent.get(to, 0) > (a.recorded is not None)]
    name = "n%d" % (to + 1)
    return ("channel {} → {}", f"n{payers[0] + 1}", name) if len(payers) == 1 else ("channels to {}", name)

def at_start():
    return 10 * node_count()

# The captions of steps, and the reasons for violations.

show(sentence = "sentence")

def sentence(event, before, sent, nodes):
    kind = event["kind"]
    if kind == "command_pay":
        if not sent:
            return {"refuses": "it cannot pay itself" if event["node"] == me else "it has no coin left"}
        return {"says": ("{node} sends a coin to {node} and has {} left", me, event["node"], my.money)}
    records = ("records its balance of {}", my.recorded)
    if kind == "command_count":
        if before.recorded is not None:
            return {"refuses": "it has already recorded its state"}
        return {"says": ("{node} {} and sends a marker on each channel", me, records)}
    if kind in ["crash", "start"]:
        return ("still has its balance of {} on disk", my.money)
    if my.heard == before.heard and my.money == before.money:
        if len(my.early) > len(before.early):
            return "holds it back, as an earlier message on this channel is missing"
        return {"ignores": "it is a duplicate"}
    clauses = [("raises its balance to {}", my.money)] if my.money > before.money else []
    released = my.money - before.money - (kind == "Coin")
    if released > 0:
        clauses = [("raises its balance to {}, with {} that it had held back", my.money, released)]
    if released == 1 and kind == "Marker":
        clauses = ["releases the held coin"]
    if my.channel_state > before.channel_state:
        clauses.append(("adds {} to the channel’s recorded state", my.channel_state - before.channel_state))
    if my.recorded != before.recorded:
        clauses.insert(0 if kind == "Marker" else len(clauses), records)
    elif my.recording != before.recording:
        clauses.append("stops recording this channel")
        if all(a.recorded is not None and not a.recording for a in nodes):
            clauses[-1] = ("completes the snapshot, which has {} coins", counted(nodes))
        elif len(clauses) == 1 and my.recording:
            clauses.append(("still awaits a marker from {node}", my.recording))
        elif len(clauses) == 1:
            clauses.append("has finished its part of the snapshot")
    if my.channel_state > before.channel_state:
        return {"does": clauses, "rule": "count-the-way"}
    if kind == "Coin" and len(clauses) == 1 and my.recorded is not None and event["sender"] not in my.recording:
        clauses.append("leaves the snapshot alone, as the marker came first")
    return {"does": clauses, "rule": "in-order" if len(my.early) < len(before.early) else None}

def counted(nodes):
    return sum(a.recorded + a.channel_state for a in nodes)

def why_no_coin_lost_or_doubled(nodes):
    return ("the snapshot has {} coins at the nodes and {} in channels, which makes {} instead of {}",
            " + ".join([str(a.recorded) for a in nodes]), sum(a.channel_state for a in nodes),
            counted(nodes), at_start())
