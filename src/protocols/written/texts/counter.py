"""A counter that every node adds to: each counts for itself, and tells the others how far it is."""

disk(own = 0, others = {})
memory(total = 0)

def on_start():
    add_up()
    set_timer("tell", 100, 200)

def command_add(node):
    """Counts one more at this node."""
    my.own += 1
    add_up()
    broadcast(Count(my.own))

def timeout_tell():
    """Tells the others again, since a message may be lost."""
    broadcast(Count(my.own))
    set_timer("tell", 100, 200)

def on_Count(sender, count):
    known = my.others.get(sender, 0)
    # A count takes the place of the one before. Without it a message that comes twice counts twice.
    if rule("count-once"):
        my.others[sender] = max(known, count)
    else:
        my.others[sender] = known + count
    add_up()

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
show(message = "Count", label = "count {count}")

# The figure.

show(arrange = "rows", role = "reading", log = "counts", name = "node", colour = "own_colour")
show(table = "addition", rows = 1)

def own_colour():
    return me + 1

def reading():
    return ("total {}", my.own + sum(my.others.values()))

def addition():
    terms = [my.own if node == me else my.others.get(node, 0) for node in range(node_count())]
    written = "+".join([str(term) for term in terms])
    return [(("{} = {}", written, sum(terms)) if len(written) < 10 else sum(terms), "sum")]

def counts(nodes):
    cells = []
    for a in nodes:
        count = my.own if a.id == me else my.others.get(a.id, 0)
        state = ("behind", "open") if count < a.own else ("too many", "bad") if count > a.own else ("", "")
        cells.append((count, "own" if a.id == me else state[0] or "up to date", state[1], a.id + 1))
    return cells
