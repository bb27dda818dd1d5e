"""Redis failover: the primary confirms a lock before its replicas have it, and then a replica takes over."""

APP_A, APP_B, MYSQL, REDIS_1, REDIS_2 = 0, 1, 2, 3, 4
settings(
    wait_replicas=0,  # The number of replicas in the WAIT after the SET. With 0, there is no WAIT.
    min_replicas=0,  # The value of min-replicas-to-write.
    promotes=["any", "freshest"],  # Sentinel promotes the freshest replica, or any if it cannot reach them all.
    outage=["any", "crash", "restart"],  # With crash, Redis 1 is replaced only when down. With restart, it never is.
)
cluster(nodes=["App A", "App B", "MySQL", "Redis 1", "Redis 2", "Redis 3"], ordered=True)
cluster(may_crash=[REDIS_1], restarts=outage != "crash", crash_loses_messages=True)
assert node_count() in [5, 6], "The nodes are two apps, MySQL, and a Redis primary with one or two replicas."
budget(timers=1, crashes=1)
SERVERS = list(range(REDIS_1, node_count()))

disk(primary=REDIS_1)  # A server: whom it takes for the primary. Sentinel writes that to its configuration.
memory(lock=None, counter=0, replication_id=None)  # A server restarts empty. No run lasts until the key expires.
memory(replicas=set(SERVERS[1:]), waiter=None, acks=set())
disk(highest_token=0, row=None)  # MySQL.
disk(has_asked=False)  # An app.
memory(phase="idle", token=None)

# An app.

def action_lock(everyone):
    """The app asks for the lock."""
    if me in [APP_A, APP_B] and not my.has_asked:
        my.has_asked, my.phase = True, "asking"
        # App A stays connected to Redis 1. App B asks Sentinel for the primary.
        send(REDIS_1 if me == APP_A else newest_primary(everyone), SetLock(app=me))

def on_Locked(sender, replicas, counter):
    if my.phase != "asking":
        return
    # The app compares WAIT’s reply with the number that it asked for. Without it a timeout passes for a success.
    if replicas < wait_replicas and rule("check-wait-reply"):
        my.phase = "failed"
    # Each write carries a token, which the database checks. Without it a lock lost in a failover leaves two writers.
    elif not rule("fence-lost-lock"):
        my.phase = "holding"
    # The database issues the token. Without it the token is a Redis counter, which the failover rolls back too.
    elif not rule("token-from-database"):
        my.phase, my.token = "holding", counter
    else:
        my.phase = "claiming"
        send(MYSQL, NextToken())

def on_NotLocked(sender, reason):
    if my.phase == "asking":
        my.phase = "failed"

def on_NewToken(sender, token):
    if my.phase == "claiming":
        my.phase, my.token = "holding", token

def action_write():
    """The holder writes to the database, with its token."""
    if my.phase == "holding" and my.token is not None:
        my.phase = "writing"
        send(MYSQL, Store(token=my.token))

# A Redis server. The app sends SET and WAIT together, and gets both replies together.

def on_SetLock(sender, app):
    if my.primary != me:
        send(sender, NotLocked(reason="READONLY"))
    elif len(my.replicas) < min_replicas:
        send(sender, NotLocked(reason="NOREPLICAS"))
    elif my.lock is not None:
        send(sender, NotLocked(reason="nil"))
    else:
        my.lock, my.waiter = app, sender
        my.counter += 1
        for replica in my.replicas:
            send(replica, CopyLock(app=app, counter=my.counter, replication_id=my.replication_id))
        set_timer("wait", 1000)
        answer_if_copied()

def on_CopyLock(sender, app, counter, replication_id):
    if follows(sender, replication_id):
        my.lock, my.counter = app, counter
        if wait_replicas > 0:
            send(sender, Copied(app=app))

def follows(primary, replication_id):
    return my.primary == primary and my.replication_id == replication_id

def on_Copied(sender, app):
    if my.waiter == app:
        my.acks.add(sender)
        answer_if_copied()

def answer_if_copied():
    if len(my.acks) >= wait_replicas:
        answer()

def timeout_wait():
    answer()  # WAIT reports how many replicas it has reached, and undoes nothing.

def answer():
    if my.waiter is not None:
        send(my.waiter, Locked(replicas=len(my.acks), counter=my.counter))
    my.waiter, my.acks = None, set()
    stop_timer("wait")

def on_start():
    if me in SERVERS and is_restart():
        my.replication_id, my.replicas = (me, nonce()), set()  # Its data no longer continues that of the others.

# Sentinel and the resynchronisation, each as one step. Both replicas are alike, so only Redis 2 is promoted.

def newest_primary(everyone):
    return everyone[REDIS_2].primary

def action_promote(everyone):
    """Sentinel makes this replica the primary."""
    is_suspected = outage == "any" or (outage == "crash" and not everyone[REDIS_1].up)
    if me == REDIS_2 and is_suspected and my.primary != me:
        is_freshest = all(my.counter >= everyone[replica].counter for replica in SERVERS[1:])
        if is_freshest or promotes == "any":
            my.primary, my.replicas = me, set()

def action_resync(everyone):
    """The server follows the newest primary, and replaces its data with that primary’s."""
    source = everyone[newest_primary(everyone)]
    if me in SERVERS and source.up and not follows(source.id, source.replication_id):
        my.primary, my.replication_id = source.id, source.replication_id
        my.lock, my.counter, my.waiter = source.lock, source.counter, None
        source.replicas.add(me)

def action_notice_lag(everyone):
    """After min-replicas-max-lag, a primary stops counting the replicas that have left."""
    if min_replicas > 0 and me in SERVERS and my.primary == me:
        my.replicas = {server for server in my.replicas if everyone[server].up and everyone[server].primary == me}

# MySQL. Each handler is one transaction.

def on_NextToken(sender):
    my.highest_token += 1
    send(sender, NewToken(token=my.highest_token))

def on_Store(sender, token):
    if accepts(my.highest_token, token):
        my.row = sender
        my.highest_token = token

def accepts(highest_token, token):
    return token is None or token >= highest_token

# What must hold.

def holders(everyone):
    return [node for node in everyone if node.phase in ["holding", "writing"]]

def writers(everyone):
    return [app for app in holders(everyone) if accepts(everyone[MYSQL].highest_token, app.token)]

def always_one_writer(everyone):
    """At any time, the database would accept the write of at most one holder."""
    return len(writers(everyone)) <= 1

def eventually_servers_agree(everyone):
    """While the newest primary runs, the other running servers catch up with it."""
    primary = everyone[newest_primary(everyone)]
    return not primary.up or all(everyone[server].lock == primary.lock for server in SERVERS if everyone[server].up)

def sometimes_lock_is_held(everyone):
    """An app gets the lock in some run."""
    return len(holders(everyone)) > 0

def sometimes_work_is_wasted(everyone):
    """The price: two apps work although only one can write, or WAIT fails and leaves a key that nobody holds."""
    owner = everyone[newest_primary(everyone)].lock
    return len(holders(everyone)) == 2 or (owner is not None and everyone[owner].phase == "failed")

# The figure. Nothing from here on changes a run.

show(arrange="lanes", order="lanes", role="duty", band="held_value", stamp="remark")
show(message="SetLock", label="set_label", colour="colour_of")
show(message="Locked", label="locked_label")
show(message="NotLocked", label="{reason}")
show(message="CopyLock", label="copy_label", colour="colour_of")
show(message="Copied", label="ACK")
show(message="NextToken", label="next token")
show(message="NewToken", label="token {token}")
show(message="Store", label="UPDATE, token {token}")
show(table="held_values", rows=1)

def lanes():
    return [APP_A] + SERVERS + [APP_B, MYSQL]

def duty():
    if me not in SERVERS:
        return ""
    return "primary" if my.primary == me else "replica"

def letter(app):
    return "A" if app == APP_A else "B"

def colour_of(app):
    return 1 if app == APP_A else 2

def set_label(app):
    return ("SET NX, WAIT {}", wait_replicas) if wait_replicas else ("SET lock {} NX", letter(app))

def copy_label(app):
    return ("lock = {}", letter(app))

def locked_label(replicas):
    return ("OK, WAIT: {}", replicas) if wait_replicas > 0 else "OK"

def held_value(nodes):
    if me == MYSQL:
        return database_cell()
    if me in SERVERS:
        return key_cell()
    if my.phase not in ["holding", "writing"]:
        return None
    text = "holds the lock" if my.token is None else ("holds token {}", my.token)
    if len(writers(nodes)) > 1:
        return (text, "", "bad")
    return (text, "", "", colour_of(me))

def key_cell():
    is_promoted = me == REDIS_2 and my.primary == me
    if my.lock is not None:
        text = ("promoted, lock = {}", letter(my.lock)) if is_promoted else copy_label(my.lock)
        return (text, "", "", colour_of(my.lock))
    if my.primary != me:
        return ("replica, no lock", "", "open")
    return ("promoted" if is_promoted else "no lock", "", "open")

def database_cell():
    if my.row is not None:
        return (("data of {}", letter(my.row)), "", "", colour_of(my.row))
    return ("old data" if my.highest_token == 0 else ("token {}", my.highest_token), "", "open")

def held_values(nodes):
    cell = held_value(nodes)
    return [] if cell is None else [cell]

def remark(message):
    if message["kind"] == "Store" and not accepts(my.highest_token, message["token"]):
        return (("refused: {} < {}", message["token"], my.highest_token), "", "gone")
    return None

# The captions of steps, and the reason for a violation.

show(sentence="sentence")

def sentence(event, before, sent):
    if me == MYSQL:
        return mysql_sentence(event)
    if me in SERVERS:
        return server_sentence(event, before, sent)
    return app_sentence(event, before, sent)

def mysql_sentence(event):
    if event["kind"] == "NextToken":
        return "will refuse all older tokens"
    if event["kind"] != "Store":
        return None
    if accepts(my.highest_token, event["token"]):
        return "stores the data"
    return {"refuses": ("it has already seen token {}", my.highest_token)}

def server_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "SetLock" and my.lock != before.lock:
        return "sets the key" if my.waiter is None else ["sets the key", "waits for its replicas"]
    if kind == "SetLock":
        reasons = {"READONLY": "it is a replica", "NOREPLICAS": "it has too few replicas", "nil": "the key exists"}
        return {"refuses": reasons[sent[0]["reason"]]}
    if kind == "CopyLock":
        is_following = follows(event["sender"], event["replication_id"])
        return "copies the key" if is_following else {"ignores": "it does not follow this stream of writes"}
    if kind == "Copied":
        return "counts this replica" if before.waiter == event["app"] else {"ignores": "no WAIT is open for this write"}
    if kind == "timeout_wait" and sent:
        return {"says": ("WAIT times out at {node} and returns {}, but the key stays", me, sent[0]["replicas"])}
    if kind == "action_promote" and my.primary != before.primary:
        if my.lock is None:
            return {"says": ("Sentinel promotes {node}, which has no lock", me)}
        return {"says": ("Sentinel promotes {node}, which has the lock", me)}
    if kind == "action_resync" and before.lock not in [None, my.lock]:
        return {"says": ("{node} copies {node}, and so loses the lock of {node}", me, my.primary, before.lock)}
    if kind == "action_resync" and (my.primary != before.primary or my.replication_id != before.replication_id):
        return {"says": ("{node} copies the data of its primary, {node}", me, my.primary)}
    if kind == "action_notice_lag" and my.replicas != before.replicas:
        return {"says": ("{node} stops counting {node}", me, before.replicas - my.replicas)}
    return "has no keys" if kind == "start" else None

def app_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "action_lock" and sent:
        return {"says": ("{node} asks {node} for the lock", me, sent[0]["receiver"])}
    if kind == "action_write" and sent:
        return {"says": ("{node} sends its write to {node}", me, MYSQL)}
    if kind not in ["Locked", "NotLocked", "NewToken"]:
        return None
    if my.phase == before.phase:
        return {"ignores": "it no longer waits for this answer"}
    return {"failed": "does not get the lock", "claiming": "needs a token", "holding": "starts its work"}[my.phase]

def why_one_writer(everyone):
    if everyone[APP_A].token is not None and everyone[APP_A].token == everyone[APP_B].token:
        return ("{node} both hold the lock, and both have token {}", [APP_A, APP_B], everyone[APP_A].token)
    return ("{node} both hold the lock, and both can write", [APP_A, APP_B])
