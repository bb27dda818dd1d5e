"""G-Counter: a grow-only CRDT with a count for each node, whose merge keeps the greater of each."""

# Shapiro, Preguiça, Baquero and Zawirski 2011, specification 6. Its vector P is `payload()`.

disk(own = 0, others = {})
memory(total = 0)
tolerates(clock_skew = True)

def on_start():
    add_up()
    set_timer("tell", 100, 200)

def command_add(node):
    """Counts one more at this node."""
    my.own += 1
    add_up()
    broadcast(Count(payload()))

def timeout_tell():
    """Sends the whole state, which makes up for any lost message."""
    broadcast(Count(payload()))
    set_timer("tell", 100, 200)

def on_Count(sender, counts):
    # A merge keeps the maximum of each count. Without it a message that comes twice counts twice.
    if rule("count-once"):
        merge(sender, counts)
    else:
        my.others[sender] = my.others.get(sender, 0) + counts[sender]
    add_up()

def merge(sender, counts):
    """Of all counts, so that an increment also spreads through neighbours."""
    for node, count in enumerate(counts):
        if node == me:
            my.own = max(my.own, count)
        elif count > 0 or node == sender:
            my.others[node] = max(my.others.get(node, 0), count)

def payload():
    return [my.own if node == me else my.others.get(node, 0) for node in range(node_count())]

def add_up():
    my.total = my.own + sum(my.others.values())

def always_not_too_many(nodes):
    """No node counts more for another than that one has counted."""
    return all(a.others.get(b.id, 0) <= b.own for a in nodes for b in nodes)

def eventually_the_same_total(nodes):
    """All nodes come to the same total."""
    return len({a.total for a in nodes}) <= 1

# The labels of messages. Nothing from here on changes a run.

show(node = "others")
show(message = "Count", label = "state_label")

def state_label(counts):
    text = str(counts) if len(str(counts)) <= 20 else str(counts).replace(" ", "")
    return text if len(text) <= 26 else ("vector of {} counts", len(counts))

# The figure.

show(arrange = "rows", role = "reading", log = "vector", name = "node", colour = "own_colour")
show(table = "addition", rows = 1)

def own_colour():
    return me + 1

def reading():
    return ("total {}", my.own + sum(my.others.values()))

def addition():
    terms = payload()
    written = "+".join([str(term) for term in terms])
    return [(("{} = {}", written, sum(terms)) if len(written) < 10 else sum(terms), "sum")]

def vector(nodes):
    cells = []
    for a in nodes:
        count = my.own if a.id == me else my.others.get(a.id, 0)
        state = ("behind", "open") if count < a.own else ("too many", "bad") if count > a.own else ("", "")
        cells.append((count, "own" if a.id == me else state[0] or "up to date", state[1], a.id + 1))
    return cells

# The sentences for steps and violations.

show(sentence = "sentence")

def sentence(event, before):
    kind = event["kind"]
    if kind == "command_add":
        return ("raises its own count to {}", my.own)
    if kind == "Count" and my.total > before.total:
        how = "keeps the maximum of each count" if rule("count-once") else "adds the sender’s count"
        does = [how, ("raises its total from {} to {}", before.total, my.total)]
        return {"does": does, "rule": "count-once"}
    if kind == "Count":
        does = ["finds no greater count"] * rule("count-once") + [("keeps its total of {}", my.total)]
        return {"does": does, "routine": True, "rule": "count-once"}
    if kind == "timeout_tell" and node_count() > 1:
        return {"says": ("{node} sends its counts again, in case a message was lost", me), "routine": True}
    return "keeps its counts on its disk" if kind == "crash" else None

def why_not_too_many(nodes):
    for a in nodes:
        for b in nodes:
            if a.others.get(b.id, 0) > b.own:
                return ("{node} counts {} for {node}, whose own count is {}",
                        a.id, a.others[b.id], b.id, b.own)
