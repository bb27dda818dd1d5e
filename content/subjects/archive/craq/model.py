"""Chain replication with reads everywhere: a node with a write that is not committed asks the last one (CRAQ)."""

promises = "linearizable"
tolerates(clock_skew = True)

disk(log = [], committed = 0, told = 0)

def last_node():
    return node_count() - 1

def client_put(client, key, value):
    """Writes begin at the first node, and go along the chain."""
    if me != 0:
        send(0, Write(client, key, value))
    else:
        on_Write(me, client, key, value)

def on_Write(sender, client, key, value):
    if client not in [entry[3] for entry in my.log]:
        my.log.append((len(my.log) + 1, key, value, client))
    on_Log(me, my.log, client)

def on_Log(sender, log, client):
    if len(log) > len(my.log):
        my.log = log
    if me < last_node():
        send(me + 1, Log(my.log, client))
    else:
        reply(client, True)
        on_Committed(me, len(my.log))

def on_Committed(sender, count):
    """What the last node has is on all nodes. It tells them so, back along the chain."""
    my.committed = max(count, my.committed)
    if me > 0:
        send(me - 1, Committed(my.committed))

def client_get(client, key):
    # A node with more than is committed asks the last one how much counts. Without it reads go back in time.
    if len(my.log) > my.committed and rule("ask-the-last"):
        send(last_node(), Ask(client, key))
    else:
        on_Count(me, client, key, len(my.log))

def on_Ask(sender, client, key):
    send(sender, Count(client, key, len(my.log)))

def on_Count(sender, client, key, count):
    my.told = max(count, my.told)
    found = [value for (version, name, value, writer) in my.log[:count] if name == key]
    reply(client, found[-1] if found else None)

def always_reads_are_everywhere(nodes):
    """What a client has read is on every node."""
    return all(a.told <= len(b.log) for a in nodes for b in nodes)

# The labels of messages. Nothing from here on changes a run.

show(message = "Write", label = "put {key} {value}")
show(message = "Log", label = "log_label", colour = 1)
show(message = "Committed", label = "ack {count}")
show(message = "Ask", label = "version?")
show(message = "Count", label = "version {count}")

def log_label(log):
    return ("{} = {}", log[-1][1], log[-1][2])

# The figure.

show(arrange = "line", ends = "ends", role = "position", table = "versions", rows = 2)

def ends():
    return [("HEAD", "writes enter"), ("TAIL", "writes commit")]

def position():
    words = ["head"] * (me == 0) + ["tail"] * (me == last_node())
    return " and ".join(words) or "middle"

def version(log, number):
    return "v%d · %s = %s" % log[number - 1][:3] if number else "v0 · empty"

def versions(nodes):
    """The newest version that the node knows to be committed, and the newest one beyond it."""
    clean = min(my.committed, len(my.log))
    first = nodes[0].log
    before = ("v0 · {} = absent", first[0][1]) if first and clean == 0 else version(my.log, clean)
    rows = [(before, "clean", "", 3)]
    if len(my.log) > clean:
        rows.append((version(my.log, len(my.log)), "dirty", "open", 1))
    elif len(nodes[0].log) > clean:
        rows.append(("v%d" % (clean + 1), "not here yet", "missing"))
    return rows
