"""Viewstamped replication: nodes lead in turn, one a view, and a majority hands its newest log on (Oki and Liskov)."""

# The view change is Liskov and Cowling's: Next is its StartViewChange, Mine its DoViewChange.
# Only a node that has lost its disk runs its recovery, and each message has the whole log.

promises = "linearizable"
tolerates(disk_loss = "may_lose")

disk(view = 0, normal = 0, log = [], committed = 0)
disk(origin = None)  # Of the state on this disk: "first start" or "recovery". A new disk has none.
memory(role = "follower", has = {}, agreed = set(), reported = set(), nonce = None, responses = {})

def on_start():
    if not is_restart():
        my.origin = "first start"
    if my.origin is None:
        my.role = "recovering"
        my.nonce = nonce()
        timeout_silence()
    elif leader() == me and my.normal == my.view:
        my.role = "leader"
        set_timer("heartbeat", 50)
    else:
        set_timer("silence", 200, 300)

def leader():
    return my.view % node_count()

def client_append(client, key, value):
    if leader() == me:
        on_Record(me, client, key, value)
    else:
        send(leader(), Record(client, key, value))

def client_get(client, key):
    """A read goes through the log, too."""
    client_append(client, key, None)

def on_Record(sender, client, key, value):
    clients = [entry[3] for entry in my.log]
    if client in clients[:my.committed]:
        answer(clients.index(client))
    elif my.role == "leader" and client not in clients:
        my.log.append((my.view, key, value, client))
        timeout_heartbeat()

def answer(place):
    view, key, value, client = my.log[place]
    found = [entry[2] for entry in my.log[:place] if entry[1] == key and entry[2] != None]
    reply(client, True if value != None else "".join(found) if found else None)

def timeout_heartbeat():
    """The leader sends its log, and so says that it is there."""
    my.role = "leader"
    stop_timer("silence")
    set_timer("heartbeat", 50)
    broadcast(Log(my.view, my.log, my.committed))
    if node_count() == 1:
        on_Has(me, my.view, len(my.log))

def on_Log(sender, view, log, committed):
    if my.origin and view >= my.view and (view, len(log)) >= (my.normal, len(my.log)):
        follow(view)
        my.normal = view
        my.log = log
        my.committed = max(committed, my.committed)
        send(sender, Has(view, len(log)))

def follow(view):
    my.view = view
    my.role = "follower"
    stop_timer("heartbeat")
    set_timer("silence", 200, 300)

def on_Has(sender, view, count):
    if my.role == "leader" and view == my.view:
        my.has[sender] = max(count, my.has.get(sender, 0))
        for place in range(my.committed, len(my.log)):
            if len([node for node in my.has if my.has[node] > place]) + 1 >= majority():
                my.committed = place + 1
                answer(place)

def timeout_silence():
    """The node has heard of no leader for too long: it is the next one's turn."""
    if my.origin:
        begin(my.view + 1)
    else:
        broadcast(Recovery(my.nonce))
        set_timer("silence", 200, 300)

def begin(view):
    if my.origin and view > my.view:
        follow(view)
        my.agreed = {me}
        my.reported = set()
        broadcast(Next(view))

def on_Next(sender, view):
    begin(view)
    if view == my.view and my.normal < view:
        my.agreed.add(sender)
        if len(my.agreed) >= majority() and leader() == me:
            on_Mine(me, view, my.normal, my.log, my.committed)
        elif len(my.agreed) >= majority():
            send(leader(), Mine(view, my.normal, my.log, my.committed))

def on_Mine(sender, view, normal, log, committed):
    begin(view)
    if view == my.view and my.normal < view:
        my.reported.add(sender)
        # A leader begins with the newest log of a majority. Without it records that counted are lost.
        if (normal, len(log)) > (my.normal, len(my.log)) and rule("newest-log"):
            my.normal = normal
            my.log = log
        my.committed = min(max(committed, my.committed), len(my.log))
        if len(my.reported) >= majority():
            my.normal = view
            my.has = {}
            timeout_heartbeat()

def on_Recovery(sender, nonce):
    if my.origin:
        send(sender, RecoveryResponse(my.view, nonce, my.log if my.role == "leader" else None, my.committed))

def on_RecoveryResponse(sender, view, nonce, log, committed):
    """A majority of other nodes knows the latest view, and its leader has all that this node confirmed."""
    if my.origin is None and nonce == my.nonce:
        my.responses[sender] = (view, log, committed)
        latest = max(response[0] for response in my.responses.values())
        view, log, committed = my.responses.get(latest % node_count(), (None, None, 0))
        if len(my.responses) >= min(majority(), node_count() - 1) and view == latest and log is not None:
            my.origin = "recovery"
            my.responses = {}
            on_Log(view % node_count(), view, log, committed)

def may_lose(nodes):
    """One disk in a run: two nodes that forget the same view change can undo it."""
    return len(nodes) >= 3 and all(a.origin == "first start" for a in nodes)

def always_records_are_kept(nodes):
    """A leader has every record that was committed before."""
    leaders = [a for a in nodes if a.role == "leader"]
    older = [(a, b) for a in nodes for b in leaders if a.normal <= b.normal]
    return all(a.log[:a.committed] == b.log[:a.committed] for a, b in older)

# The labels of messages. Nothing from here on changes a run.

show(node = "has")
show(message = "Record", label = "request_label")
show(message = "Log", label = "log_label")
show(message = "Has", label = "has {count}")
show(message = "Next", label = "view {view}?")
show(message = "Mine", label = "mine_label")
show(message = "Recovery", label = "recovery")
show(message = "RecoveryResponse", label = "view {view}")

def request_label(value):
    return "get {key}" if value == None else "append {key} {value}"

def mine_label(log):
    values = [entry[2] or entry[1] for entry in log]
    return ("my log: {}" if len(log) == 1 else "my log: …, {}", values[-1]) if log else "my log: empty"

def log_label(view, log, committed):
    if len(log) > committed and log[-1][0] < view:
        return "start view {view}"
    return ("prepare {}", len(log)) if len(log) > committed else "commit {committed}"

# The figure.

show(arrange = "rows", role = "duty", log = "log", name = "op")
show(mark = "committed", name = "commit number")
show(group = "reporters", name = "logs collected so far")
show(track = "turns")

def duty():
    if my.role == "recovering":
        return "recovering"
    if my.role != "leader" and my.normal < my.view:
        return "takes over" if leader() == me else "view change"
    return "primary" if my.role == "leader" else "backup"

def turns(nodes):
    """The view that a majority has reached, between its neighbours, each with the node whose turn it is."""
    view = max([sorted([a.view for a in nodes])[(len(nodes) - 1) // 2]] + [a.normal for a in nodes])
    primary = nodes[view % node_count()]
    now = "primary" if primary.view == view and primary.normal == view else "view change"
    steps = []
    for turn in range(max(0, view - 1), max(3, view + 2)):
        text = ("view {}: {}", turn, "n%d" % (turn % node_count() + 1))
        note = "over" if turn < view else now if turn == view else "next in turn" if turn == view + 1 else ""
        steps.append((text, note, "now" if turn == view else "missing"))
    return steps

def reporters(nodes):
    view = max([a.view for a in nodes])
    primary = nodes[view % node_count()]
    return sorted(primary.reported) if primary.view == view else []
