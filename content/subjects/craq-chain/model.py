"""CRAQ: chain replication in which every server answers reads, and asks the tail only about dirty objects."""

assert node_count() >= 2, "A chain needs a master and a server."
promises = "linearizable"
settings(lease=800)  # How long a server may answer reads after it has sent a heartbeat, in milliseconds.
assert lease >= 100, "A lease must outlast a round trip to the master: set it to at least 100."
MASTER = 0

disk(
    chain=[],  # the servers from head to tail, as far as this node knows
    objects={},  # key: [(version, value, client)]; the first is clean, and all others are dirty
    sessions={},  # each client's latest write, so that a new head recognises a retry
)
memory(lease_until=0, expiry={})
ghost(committed={}, acknowledged={}, read_ahead=0, read_behind=0)

def predecessor():
    earlier = [server for server in my.chain if server < me]
    return earlier[-1] if earlier and me in my.chain else None

def successor():
    later = [server for server in my.chain if server > me]
    return later[0] if later and me in my.chain else None

def versions(key):
    return my.objects.get(key, [(0, None, None)])

# Apportioned queries.

def may_read():
    has_lease = now() < max(lease, my.lease_until)  # The first lease runs from time 0.
    # A server answers only during its lease. Without it a removed server takes stale versions for clean.
    return me in my.chain and (has_lease or not rule("membership-lease"))

def client_get(client, key):
    if not may_read():
        redirect(client, my.chain[-1] if me == MASTER else MASTER)
    # For a dirty object the tail names the committed version. Without it reads can go back in time.
    elif len(versions(key)) > 1 and rule("version-query"):
        send(my.chain[-1], VersionQuery(client, key))
    else:
        newest = versions(key)[-1][0]
        record_read(key, newest)
        answer(client, key, newest)

def on_VersionQuery(sender, client, key):
    if me == my.chain[-1] and may_read():
        record_read(key, versions(key)[0][0])
        send(sender, Committed(client, key, version=versions(key)[0][0]))

def on_Committed(sender, client, key, version):
    if may_read():
        answer(client, key, version)

def answer(client, key, wanted):
    """An Ack may have overtaken the tail's answer and deleted that version. Then the clean one is right."""
    for version, value, writer in versions(key):
        if version >= wanted:
            ghost.read_ahead = max(0, version - ghost.committed.get(key, 0))
            reply(client, value)
            return

# Writes.

def client_put(client, key, value):
    if me != my.chain[0]:
        redirect(client, my.chain[0])
    elif client > my.sessions.get(client[0], ()):
        add_version(key, versions(key)[-1][0] + 1, value, client)
    elif client not in [dirty[2] for dirty in versions(key)[1:]]:
        reply(client, True)  # A retry of a write that is clean by now.

def on_Write(sender, key, version, value, client):
    if sender == predecessor():
        if version == versions(key)[-1][0] + 1:
            add_version(key, version, value, client)
        elif version <= versions(key)[0][0]:
            send(sender, Ack(key, version))

def add_version(key, version, value, client):
    my.objects[key] = versions(key) + [(version, value, client)]
    my.sessions[client[0]] = max(client, my.sessions.get(client[0], ()))
    propagate(key, versions(key)[-1:])

def propagate(key, dirty):
    for version, value, client in dirty:
        if me == my.chain[-1]:
            ghost.committed[key] = max(version, ghost.committed.get(key, 0))
            reply(client, True)
            mark_clean(key, version)
        elif me in my.chain:
            send(successor(), Write(key, version, value, client))
            set_timer("resend", 200)

def on_Ack(sender, key, version):
    mark_clean(key, version)

def mark_clean(key, version):
    my.objects[key] = [entry for entry in versions(key) if entry[0] >= version]
    record_clean()
    if all(len(entries) == 1 for entries in my.objects.values()):
        stop_timer("resend")
    if predecessor() is not None:
        send(predecessor(), Ack(key, version))

def timeout_resend():
    """Sends the dirty versions again: they are chain replication's Sent list."""
    for key in list(my.objects):
        propagate(key, versions(key)[1:])

# Membership. The master stands for ZooKeeper, and removes a server only when its lease has run out.

def on_start():
    my.chain = my.chain or list(range(1, node_count()))
    record_clean()  # An acknowledgement leaves only after the disk write, so a crash undoes both.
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
        my.chain = chain
        timeout_resend()

def record_clean():
    ghost.acknowledged[me] = {key: entries[0][0] for key, entries in my.objects.items() if entries}

def record_read(key, version):
    ghost.read_behind = max([0] + [clean.get(key, 0) - version for clean in ghost.acknowledged.values()])

def always_reads_committed():
    """A read returns only what has reached the tail."""
    return ghost.read_ahead == 0

def always_reads_current():
    """A read misses no write that the tail has acknowledged."""
    return ghost.read_behind == 0

def always_committed_everywhere(everyone):
    """Every server of the chain still stores the tail's clean version of each object."""
    servers = [everyone[server] for server in everyone[MASTER].chain]
    clean = [(key, entries[0]) for key, entries in servers[-1].objects.items() if len(entries) == 1]
    return all(entry in a.objects.get(key, []) for key, entry in clean for a in servers)

# The figure. Nothing from here on changes a run.

NAMES = ["master"]
show(names="NAMES")
show(arrange="line", apart=0, order="chain", ends="ends", role="position", log="configuration")
show(table="replica", rows=3, main="is_main")
show(node="chain")
show(message="Write", label="v{version} {key}={value}", colour=1)
show(message="Ack", label="ack {key} v{version}", colour=3)
show(message="VersionQuery", label="version of {key}?")
show(message="Committed", label="v{version} is committed", colour=3)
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
    return [("HEAD", "writes enter"), ("TAIL", "writes commit")]

def replica(nodes):
    if me == MASTER:
        return None
    rows, tail = [], nodes[([me] + nodes[MASTER].chain)[-1]]
    for key in sorted({key for a in nodes for key in a.objects}):
        for version, value, client in versions(key):
            text = f"v{version} · {key} = {value}" if version else ("v0 · {} = absent", key)
            if version > versions(key)[0][0]:
                rows.append((text, "dirty", "open", 1))
            elif key in tail.objects and versions(key)[-1][0] < tail.objects[key][0][0]:
                rows.append((text, "stale", "bad"))
            else:
                rows.append((text, "clean", "", 3))
    for key, entries in nodes[(my.chain + [me])[0]].objects.items():
        if len(rows) < 3 and me in nodes[MASTER].chain and entries[-1][0] > versions(key)[-1][0]:
            rows.append((f"v{versions(key)[-1][0] + 1} · {key}", "not here yet", "missing"))
    return rows or [("no value", "", "missing")]

# The sentences for steps and violations.

show(sentence="sentence")

def sentence(event, before, sent, nodes):
    kind, key = event["kind"], event.get("key")
    if my.chain != before.chain and kind not in ["start", "crash"]:
        gone = set(before.chain) - set(my.chain)
        if me == MASTER:
            return ("removes {node} from the chain for lack of heartbeats", gone)
        if me == my.chain[-1] != before.chain[-1]:
            return "becomes the tail"
        if me == my.chain[0] != before.chain[0]:
            return "becomes the head"
        return ("learns of the removal of {node}", gone)
    if kind == "Heartbeat":
        does = "renews the lease of {node}" if event["sender"] in my.chain else "has already removed {node}"
        return {"routine": True, "does": (does, event["sender"])}
    if kind == "timeout_heartbeat" and sent:
        return {"routine": True, "does": "asks for a new lease on reads"}
    if kind == "crash" and me == MASTER:
        return "leaves nobody to renew leases or repair the chain"
    if kind == "crash" and me in nodes[MASTER].chain:
        return "stays in the chain at least until its lease has run out"
    if kind == "timeout_detect":
        return {"routine": True, "does": "leaves the chain as it is"}
    if kind == "Lease" and my.lease_until > before.lease_until:
        return {"routine": True, "does": ("may answer reads until {} ms", my.lease_until)}
    if kind == "client_put" and me != my.chain[0]:
        return {"refuses": ("writes enter at the head {node}", my.chain[0])}
    if kind == "client_get" and me not in my.chain:
        return {"refuses": "it is not in the chain"}
    if kind == "VersionQuery" and me != my.chain[-1]:
        return {"refuses": ("it takes {node} for the tail", my.chain[-1])}
    if event.get("redirects") or kind == "VersionQuery" and not sent:
        return {"refuses": "its lease has run out"}
    newest = versions(key)[-1][0]
    if kind == "client_get":
        return ("finds v{} dirty" if len(versions(key)) > 1 else "finds v{} clean", newest)
    if key and versions(key) != before.objects.get(key, [(0, None, None)]):
        if kind == "Ack":
            return ("marks v{} as clean", event["version"])
        return ("commits v{}" if me == my.chain[-1] else "stores v{} as dirty", newest)
    if kind == "client_put" or kind == "Write" and sent:
        return "recognises a retry"
    if kind == "Write":
        if event["sender"] != predecessor():
            return {"refuses": ("{node} is not its predecessor", event["sender"])}
        if event["version"] > newest:
            return {"refuses": ("v{} must come first", newest + 1)}
        return {"ignores": "it already has that write"}
    if kind == "VersionQuery":
        return "looks up its clean version"
    if kind == "timeout_resend" and sent:
        return "still waits for an ack"

def why_reads_committed():
    keys = [key for key in my.objects if versions(key)[-1][0] > ghost.committed.get(key, 0)]
    return ("{node} answers a read although {} has not reached the tail", me, newest_values(keys))

def why_reads_current():
    keys = {key for clean in ghost.acknowledged.values()
            for key in clean if clean[key] > versions(key)[-1][0]}
    return ("{node} answers a read although an acknowledged write has replaced {}", me, newest_values(keys))

def newest_values(keys):
    return ", ".join([f"{key} = {versions(key)[-1][1] or '–'}" for key in keys])

def why_committed_everywhere(everyone):
    chain = everyone[MASTER].chain
    for key, entries in everyone[chain[-1]].objects.items():
        for server in chain:
            if len(entries) == 1 and entries[0] not in everyone[server].objects.get(key, []):
                return ("{node} lacks {} = {}, which is clean at the tail", server, key, entries[0][1])
