"""Cache and replica: a reader that fills the cache from a lagging replica brings the old value back."""

PRIMARY, REDIS, READER, REPLICA = 0, 1, 2, 3
cluster(nodes=["Primary", "Redis", "Reader", "Replica", "Replica 2"], may_crash=[REDIS, READER])
assert node_count() in [4, 5], "The nodes are a primary, Redis, a reader, and one or two replicas."
settings(
    deletes_from=["primary", "one-replica", "every-replica"],  # Whose change log sends the deletes.
    reads=2,  # How often the reader reads x.
)
# Messages take any time. Changes and deletes are never lost.
budget(crashes=1)

disk(row=1)  # A database: the value of x. It only rises, so it is also the position in the log.
disk(last_token=0)  # Redis never issues a token twice.
memory(cached=None, lease=None)  # Redis: its copy of x, and the token that may fill it.
disk(reads_begun=0)  # The reader.

def replicas():
    return range(REPLICA, node_count())

# The databases. The primary does not wait for its replicas.

def action_write():
    """The primary commits a new value, once."""
    if me == PRIMARY and my.row == 1:
        apply(2)
        for replica in replicas():
            send(replica, Replicate(value=my.row))

def on_Replicate(sender, value):
    if value > my.row:
        apply(value)

def apply(value):
    my.row = value
    if sends_deletes():
        send(REDIS, Delete())

def sends_deletes():
    if deletes_from == "every-replica":
        return me != PRIMARY
    return me == (PRIMARY if deletes_from == "primary" else REPLICA)

def on_Select(sender, token):
    send(sender, Row(value=my.row, token=token))

# The reader asks Redis. After a miss it asks a database, and fills Redis.

def action_read():
    """The reader looks for x in the cache."""
    if me == READER and my.reads_begun < reads:
        my.reads_begun += 1
        send(REDIS, Get())

def on_Hit(sender, value):
    pass

def on_Miss(sender, token):
    # A miss is filled from the primary. Without it a lagging replica supplies the old value after the delete.
    database = PRIMARY if rule("fill-from-primary") else choose(replicas())
    send(database, Select(token=token))

def on_Row(sender, value, token):
    send(REDIS, Fill(value=value, token=token))

# Redis. Every fill needs a lease, so a slow reader does no harm here.

def on_Get(sender):
    if my.cached is not None:
        send(sender, Hit(value=my.cached))
        return
    my.last_token += 1
    my.lease = my.last_token
    send(sender, Miss(token=my.lease))

def on_Fill(sender, value, token):
    if token == my.lease:
        my.cached, my.lease = value, None

def on_Delete(sender):
    my.cached, my.lease = None, None

# What must hold.

def is_stale(everyone):
    return everyone[REDIS].cached not in [None, everyone[PRIMARY].row]

def always_fresh_at_rest(everyone, messages):
    """When all requests have ended, the cache is empty or equals the database."""
    return len(messages) > 0 or not is_stale(everyone)

def eventually_cache_fresh(everyone):
    """No old value stays in the cache for ever."""
    return not is_stale(everyone)

def sometimes_new_value_cached(everyone):
    """A written value reaches the cache in some run."""
    return everyone[REDIS].cached == 2

def sometimes_briefly_stale(everyone):
    """Even the best design lets the cache lag for a moment."""
    return is_stale(everyone)

# The figure. Nothing from here on changes a run.

show(arrange="lanes", order="lanes", role="no_role", band="held_value", stamp="remark")
show(message="Get", label="GET")
show(message="Hit", label="x = {value}", colour="value")
show(message="Miss", label="miss, lease {token}")
show(message="Select", label="SELECT")
show(message="Row", label="x = {value}", colour="value")
show(message="Fill", label="SET x = {value}, lease {token}", colour="value")
show(message="Replicate", label="replicate x = {value}", colour="value")
show(message="Delete", label="DEL")
show(table="held_values", rows=1)

def lanes():
    return [PRIMARY] + list(replicas()) + [READER, REDIS]

def no_role():
    return ""

def held_value(nodes):
    if me == READER:
        return None
    if me != REDIS:
        return (("x = {}", my.row), "", "", my.row)
    if my.cached is None:
        return ("empty" if my.lease is None else ("empty · lease {}", my.lease), "", "open")
    if is_stale(nodes):
        return (("x = {}", my.cached), "stale", "bad", my.cached)
    return (("x = {}", my.cached), "", "", my.cached)

def held_values(nodes):
    return [] if me == READER else [held_value(nodes)]

def remark(message):
    if message["kind"] == "Fill" and message["token"] != my.lease:
        return ("refused", "", "gone")
    return None

# The captions of steps, and the reason for a violation.

show(sentence="sentence")

def sentence(event, before, nodes, sent):
    kind = event["kind"]
    if me == REDIS:
        return redis_sentence(event, before, nodes)
    if kind == "action_write" and sent:
        return {"says": ("{node} commits x = {}, and does not wait for replication", me, my.row)}
    if kind == "action_read" and sent:
        return {"says": ("{node} asks {node} for x", me, REDIS)}
    if kind == "Replicate":
        return "catches up" if my.row > before.row else {"ignores": "it has that change already"}
    if kind == "Select":
        return "reads the row" if my.row == nodes[PRIMARY].row else "still has the old row"
    return {"Hit": "uses the cached value", "Miss": "turns to the database", "Row": "tries to fill the cache"}.get(kind)

def redis_sentence(event, before, nodes):
    kind = event["kind"]
    if kind == "Get":
        return ["has no value", ("grants lease {}", my.lease)] if my.cached is None else "has a cached value"
    if kind == "Fill" and event["token"] != before.lease:
        return {"refuses": "its lease is no longer valid"}
    if kind == "Fill":
        return ("stores the stale x = {}" if is_stale(nodes) else "stores x = {}", my.cached)
    if kind != "Delete":
        return None
    if before.cached is not None:
        return ("deletes x = {}", before.cached)
    return "has nothing to delete" if before.lease is None else ("revokes lease {}", before.lease)

def why_fresh_at_rest(everyone, messages):
    cached, row = everyone[REDIS].cached, everyone[PRIMARY].row
    return ("{node} has x = {}, but {node} keeps x = {}, and no delete is on its way", PRIMARY, row, REDIS, cached)
