"""Chain replication: writes go from node to node along a chain, and reads ask the last one."""

assert node_count() >= 2, "A chain needs a master and a server."

promises = "linearizable"
tolerates(clock_skew = True)

disk(log = [], removed = [], told = 0)
show(node = "removed")

def client_put(client, key, value):
    send_on(client, key, value)

def client_get(client, key):
    send_on(client, key, None)

def send_on(client, key, value):
    """The first node stands outside of the chain: it knows who belongs to it."""
    if me != 0:
        send(0, Ask(client, key, value))
    elif value != None:
        send(chain()[0], Write(my.removed, client, key, value))
    else:
        # Reads ask the last node, which has only what all have.
        # Without it a client reads what may still be lost.
        reader = chain()[-1] if rule("read-at-the-end") else chain()[0]
        send(reader, Read(my.removed, client, key))

def on_Ask(sender, client, key, value):
    send_on(client, key, value)

def on_Read(sender, removed, client, key):
    if is_of_today(removed):
        my.told = len(my.log)
        found = [value for (name, value, writer) in my.log if name == key]
        reply(client, found[-1] if found else None)

def on_Write(sender, removed, client, key, value):
    if is_of_today(removed):
        if (key, value, client) not in my.log:
            my.log.append((key, value, client))
        pass_on(client)

def on_Log(sender, removed, log, client):
    if is_of_today(removed):
        if len(log) > len(my.log):
            my.log = log
        pass_on(client)

def pass_on(client):
    """The last node of the chain answers: now all of them have the write."""
    after = [node for node in chain() if node > me]
    if after:
        send(after[0], Log(my.removed, my.log, client))
    else:
        reply(client, True)

def command_exclude(node):
    """Takes a node out of the chain, unless it is the last one left. Only the first node does it."""
    if me == 0 and node in chain() and len(chain()) > 1:
        my.removed.append(node)
        for member in chain():
            send(member, Repair(my.removed))

def on_Repair(sender, removed):
    """The removed node may have taken writes with it, so each node sends its own to the one that follows now."""
    if is_of_today(removed) and my.log != []:
        pass_on(my.log[-1][2])

def chain():
    return [node for node in range(1, node_count()) if node not in my.removed]

def is_of_today(removed):
    """A message from before a node was removed counts no more."""
    if len(removed) > len(my.removed):
        my.removed = removed
    return removed == my.removed

def always_reads_are_kept(nodes):
    """Every node of the chain has what clients have read."""
    members = [a for a in nodes if a.id != 0 and not any(a.id in b.removed for b in nodes)]
    return all(a.told <= len(b.log) for a in nodes for b in members)

# The labels of messages. Nothing from here on changes a run.

show(message = "Ask", label = "request_label")
show(message = "Read", label = "read {key}?")
show(message = "Write", label = "write {key}={value}")
show(message = "Log", label = "log_label", colour = 1)
show(message = "Repair", label = "remove {removed}")

def request_label(value):
    return "get {key}" if value == None else "put {key} {value}"

def log_label(log):
    return ("{} = {}", log[-1][0], log[-1][1])

# The figure.

show(arrange = "line", apart = 0, order = "chain", ends = "ends", role = "position", log = "configuration")
show(table = "versions", rows = 2)

def ends():
    if rule("read-at-the-end"):
        return [("HEAD", "writes enter"), ("TAIL", "reads are answered")]
    return [("HEAD", "writes and reads enter"), ("TAIL", "writes commit")]

def configuration():
    return ["n%d" % (node + 1) for node in chain()] if me == 0 else None

def position(nodes):
    live = [a.id for a in nodes[1:] if a.id not in nodes[0].removed]
    if me not in live:
        return "configuration master" if me == 0 else "removed"
    return " and ".join(["head"] * (me == live[0]) + ["tail"] * (me == live[-1])) or "middle"

def version(log, number):
    return "v%d · %s = %s" % (number, log[number - 1][0], log[number - 1][1]) if number else "v0 · empty"

def versions(nodes):
    """The newest version that the tail has too, and the newest one beyond it."""
    if me == 0:
        return None
    logs = [a.log for a in nodes[1:] if a.id not in nodes[0].removed]
    clean = len([pair for pair in zip(my.log, logs[-1]) if pair[0] == pair[1]])
    before = ("v0 · {} = absent", logs[0][0][0]) if logs[0] and clean == 0 else version(my.log, clean)
    rows = [(before, "clean", "", 3)]
    if len(my.log) > clean:
        rows.append((version(my.log, len(my.log)), "dirty", "open", 1))
    elif len(logs[0]) > clean and me not in nodes[0].removed:
        rows.append(("v%d" % (clean + 1), "not here yet", "missing"))
    return rows
