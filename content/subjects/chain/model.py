"""Chain replication: updates enter at the head, and the tail answers both updates and queries."""

assert node_count() >= 2, "A chain needs a master and a server."
promises = "linearizable"
settings(lease=800)  # How long a server may answer reads after it has sent a heartbeat, in milliseconds.
assert lease >= 100, "A lease must outlast a round trip to the master: set it to at least 100."
MASTER = 0

disk(
    chain=[],  # the servers from head to tail, as far as this node knows
    store={},  # the result of Hist, the updates that this server has applied
    sn=0,  # the sequence number of the last of them
    sent=[],  # Sent: (sn, key, value, client), forwarded but not yet acknowledged by the tail
    sessions={},  # each client's latest update, so that a new head recognises a retry
)
memory(lease_until=0, expiry={})
ghost(committed=0, acknowledged={}, read_ahead=0, read_behind=0)

def predecessor():
    earlier = [server for server in my.chain if server < me]
    return earlier[-1] if earlier and me in my.chain else None

def successor():
    later = [server for server in my.chain if server > me]
    return later[0] if later and me in my.chain else None

# Queries and updates.

def client_get(client, key):
    has_lease = now() < max(lease, my.lease_until)  # The first lease runs from time 0.
    # Only the tail answers queries. Without it a client reads an update that can still be lost.
    if me not in my.chain or (me != my.chain[-1] and rule("query-the-tail")):
        redirect(client, my.chain[-1])
    # The tail answers only during its lease. Without it a tail that was removed returns stale values.
    elif not has_lease and rule("tail-lease"):
        redirect(client, MASTER)
    else:
        ghost.read_ahead = max(0, my.sn - ghost.committed)
        ghost.read_behind = max(0, max(ghost.acknowledged.values()) - my.sn)
        reply(client, my.store.get(key))

def client_put(client, key, value):
    if me != my.chain[0]:
        redirect(client, my.chain[0])
    elif client > my.sessions.get(client[0], ()):
        apply(my.sn + 1, key, value, client)
    elif client not in [update[3] for update in my.sent]:
        reply(client, True)  # A retry of an update that the tail has acknowledged.

def on_Update(sender, sn, key, value, client):
    if sender == predecessor():
        if sn == my.sn + 1:
            apply(sn, key, value, client)
        elif sn <= my.sn - len(my.sent):
            send(sender, Ack(sn))

def apply(sn, key, value, client):
    my.sn, my.store[key], my.sessions[client[0]] = sn, value, client
    my.sent.append((sn, key, value, client))
    forward(my.sent[-1:])

def forward(updates):
    for sn, key, value, client in updates:
        if me == my.chain[-1]:
            ghost.committed = max(ghost.committed, sn)
            reply(client, True)
            acknowledge(sn)
        elif me in my.chain:
            send(successor(), Update(sn, key, value, client))
            set_timer("resend", 200)

def on_Ack(sender, sn):
    acknowledge(sn)

def acknowledge(sn):
    ghost.acknowledged[me] = max(sn, ghost.acknowledged[me])
    my.sent = [update for update in my.sent if update[0] > sn]
    if not my.sent:
        stop_timer("resend")
    if predecessor() is not None:
        send(predecessor(), Ack(sn))

def timeout_resend():
    """Resending and sequence numbers make the reliable FIFO links that the paper assumes."""
    forward(my.sent)

# Failures. The paper's servers are fail-stop. A real master cannot tell a crash from a partition, so it
# removes a server only when that server's lease has run out.

def on_start():
    my.chain = my.chain or list(range(1, node_count()))
    # An acknowledgement leaves only after the disk write, so a crash undoes both.
    ghost.acknowledged[me] = min(my.sn, ghost.acknowledged.get(me, 0))
    if me == MASTER:
        # After a restart any server may still hold a lease.
        my.expiry = {server: now() + patience() for server in my.chain}
        set_timer("detect", patience())
    else:
        set_timer("heartbeat", 1 + lease // 4)
        timeout_resend()

def patience():
    """Longer than a lease, since clocks run at slightly different rates."""
    return lease + max(1, lease // 4)

def timeout_heartbeat():
    if me in my.chain:
        send(MASTER, Heartbeat(asked=now()))
        set_timer("heartbeat", 1 + lease // 4)

def on_Heartbeat(sender, asked):
    my.expiry[sender] = now() + patience()
    send(sender, Lease(chain=my.chain, until=asked + lease))

def on_Lease(sender, chain, until):
    on_Configure(sender, chain)
    my.lease_until = max(my.lease_until, until)

def timeout_detect():
    alive = [server for server in my.chain if now() < my.expiry[server]]
    if alive and alive != my.chain:
        my.chain = alive
        for server in alive:
            send(server, Configure(chain=alive))
    set_timer("detect", min([patience()] + [my.expiry[server] - now() for server in alive]))

def on_Configure(sender, chain):
    if len(chain) < len(my.chain):  # Chains only shrink, so the shorter one is newer.
        former = successor()
        my.chain = chain
        if successor() != former and my.sent:
            # A new successor first gets the Sent list. Without it updates vanish with a failed server.
            if successor() is None or rule("forward-sent-list"):
                forward(my.sent)
            else:
                my.sent = []

def links(everyone):
    servers = [everyone[server] for server in everyone[MASTER].chain]
    return list(zip(servers, servers[1:]))

def always_update_propagation(everyone):
    """No server is ahead of its predecessor."""
    return all(j.sn <= i.sn for i, j in links(everyone))

def always_inprocess_requests(everyone):
    """A server's history is that of its successor, followed by the rest of its own Sent list."""
    for i, j in links(everyone):
        rest = [(key, value) for sn, key, value, client in i.sent if sn > j.sn]
        if i.sn != j.sn + len(rest) or i.store != dict(list(j.store.items()) + rest):
            return False
    return True

def always_reads_committed():
    """A read returns only what has reached the tail."""
    return ghost.read_ahead == 0

def always_reads_current():
    """A read misses no write that the tail has acknowledged."""
    return ghost.read_behind == 0

# The figure. Nothing from here on changes a run.

NAMES = ["master"]
show(names="NAMES")
show(arrange="line", apart=0, order="chain", ends="ends", role="position", log="configuration")
show(table="replica", rows=2, main="is_main")
show(node="chain")
show(message="Update", label="#{sn} {key}={value}", colour=1)
show(message="Ack", label="ack #{sn}", colour=3)
show(message="Heartbeat", label="heartbeat")
show(message="Lease", label="lease until {until}")
show(message="Configure", label="new chain")

def is_main(message):
    return message["kind"] not in ["Heartbeat", "Lease"]

def configuration():
    return [f"n{server + 1}" for server in my.chain] if me == MASTER else None

def position(nodes):
    if me not in my.chain:
        return "configuration master" if me == MASTER else "removed"
    if me not in nodes[MASTER].chain:
        return "stale tail" if me == my.chain[-1] else "removed"
    return " and ".join(["head"] * (me == my.chain[0]) + ["tail"] * (me == my.chain[-1])) or "middle"

def ends():
    return [("HEAD", "updates enter"), ("TAIL", "queries and replies")]

def replica(nodes):
    if me == MASTER:
        return None
    values = ", ".join([f"{key} = {value}" for key, value in my.store.items()])
    if my.sn == 0:
        row = ("no value", "", "missing")
    elif nodes[MASTER].chain and my.sn < nodes[nodes[MASTER].chain[-1]].sn:
        row = (values, "stale", "bad")
    else:
        row = (values, f"#{my.sn}", "", 1 if my.sent else 3)
    sent = " ".join([f"#{update[0]}" for update in my.sent])
    return [row, ("Sent list", sent, "open", 1) if sent else ("Sent list", "empty", "missing")]

# The sentences for steps and violations.

show(sentence="sentence")

def sentence(event, before, sent, nodes):
    kind = event["kind"]
    if my.chain != before.chain and kind not in ["start", "crash"]:
        gone = set(before.chain) - set(my.chain)
        if me == MASTER:
            return ("removes {node} from the chain for lack of heartbeats", gone)
        if me == my.chain[-1] != before.chain[-1]:
            return "becomes the tail"
        if me == my.chain[0] != before.chain[0]:
            return "becomes the head"
        return ("learns of the removal of {node}", gone)
    if kind == "crash" and me == MASTER:
        return "can replace no failed server until it restarts"
    if kind == "crash" and me in nodes[MASTER].chain and len(nodes[MASTER].chain) > 1:
        return "breaks the chain until it restarts or the master removes it"
    if kind == "Heartbeat":
        does = "renews the lease of {node}" if event["sender"] in my.chain else "has already removed {node}"
        return {"routine": True, "does": (does, event["sender"])}
    if kind == "timeout_detect":
        return {"routine": True, "does": "leaves the chain as it is"}
    if kind == "Lease" and my.lease_until > before.lease_until:
        return {"routine": True, "does": "extends its lease"}
    if kind == "client_put" and me != my.chain[0]:
        return {"refuses": ("writes enter at the head {node}", my.chain[0])}
    if kind == "client_get":
        if me not in my.chain or me != my.chain[-1] and rule("query-the-tail"):
            return {"refuses": ("only the tail {node} answers reads", my.chain[-1])}
        return {"refuses": "its lease has run out"} if event.get("redirects") else "reads its own copy"
    if kind in ["client_put", "Update"] and my.sn > before.sn:
        verb = "commits {} = {}" if me == my.chain[-1] else "stores {} = {}"
        return (verb, event["key"], event["value"])
    if kind == "client_put":
        return "recognises a retry"
    if kind == "Update":
        if event["sender"] != predecessor():
            return {"refuses": ("{node} is not its predecessor", event["sender"])}
        if event["sn"] > my.sn:
            return {"refuses": ("update #{} must come first", my.sn + 1)}
        return "recognises a retry" if sent else {"ignores": "it already has that write"}
    if kind == "Ack" and my.sent != before.sent:
        return ("clears its Sent list up to #{}", event["sn"])
    if kind == "timeout_resend" and my.sent:
        return ("still has no ack for #{}", my.sent[0][0])

def why_update_propagation(everyone):
    for i, j in links(everyone):
        if j.sn > i.sn:
            return ("{node} has update #{}, which its predecessor {node} lacks", j.id, j.sn, i.id)

def why_inprocess_requests(everyone):
    for i, j in links(everyone):
        if j.sn < i.sn - len(i.sent):
            return ("{node} lacks update #{}, which has left the Sent list of {node}", j.id, j.sn + 1, i.id)
    return why_update_propagation(everyone)

def why_reads_committed():
    return ("{node} answers a read from {}, but update #{} has not reached the tail", me, stored(), my.sn)

def why_reads_current():
    return ("{node} answers a read from {}, without the acknowledged update #{}", me, stored(), my.sn + 1)

def stored():
    return ", ".join([f"{key} = {value}" for key, value in my.store.items()]) or "an empty store"
