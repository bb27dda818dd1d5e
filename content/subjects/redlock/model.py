"""Redlock: an app holds the lock for a limited time, once a majority of independent Redis servers have its key."""

APP_A, APP_B, MYSQL, REDIS_1 = 0, 1, 2, 3
settings(
    ttl=600,  # How long the key lives, in milliseconds.
    drift=10,  # The allowance for clocks that run at different rates, in milliseconds.
    late_writes=1,  # With 0, a search assumes that each write arrives while its lock is valid.
)
cluster(nodes=["App A", "App B", "MySQL", "Redis 1", "Redis 2", "Redis 3", "Redis 4", "Redis 5"])
assert node_count() in [6, 8], "The nodes are two apps, MySQL, and three or five Redis servers."
SERVERS = list(range(REDIS_1, node_count()))
MAJORITY = len(SERVERS) // 2 + 1
cluster(may_crash=[REDIS_1 + MAJORITY - 1], crash_loses_messages=True, constraint="writes_are_in_time")
cluster(timers="in-order")  # Clocks are steady unless one jumps. Messages take any time.
budget(timers=2, crashes=1)

memory(lock=None, stays_out=False)  # A server. It restarts empty.
disk(highest_token=0, writers=[])  # MySQL.
disk(has_asked=False)  # An app.
memory(phase="idle", to_ask=[], grants=0, token=None)
ghost(turns=[])  # The apps, in the order in which they got the lock or, if there are tokens, a token.
ghost(written_turns=[])  # The turn of each write when it was stored. A repeated request for a token is a new turn.

# An app. Its name stands for the random value of its one attempt.

def action_lock():
    """The app asks for the lock."""
    if me in [APP_A, APP_B] and not my.has_asked:
        my.has_asked, my.phase = True, "asking"
        set_timer("time_limit", ttl - drift)
        # The apps begin at opposite ends, so that their majorities share only one server: the worst case.
        my.to_ask = sorted(SERVERS, reverse=me == APP_B)
        send(my.to_ask[0], TryLock(app=me))

def on_LockReply(sender, is_granted):
    if my.phase != "asking" or sender != my.to_ask[0]:
        return
    my.to_ask = my.to_ask[1:]
    my.grants += 1 if is_granted else 0
    # The lock needs a majority of the servers. Without it two apps get the lock from different servers.
    if my.grants >= MAJORITY or (is_granted and not rule("lock-a-majority")):
        begin_work()
    elif my.grants + len(my.to_ask) >= MAJORITY:
        send(my.to_ask[0], TryLock(app=me))
    else:
        stop_timer("time_limit")
        give_up("failed")

def begin_work():
    # The validity counts from before the first request. Without it late replies grant a lock that has expired.
    if not rule("subtract-time-spent"):
        set_timer("time_limit", ttl - drift)
    # The database issues a token, and checks it. Without it a late write or a clock jump lets two apps write.
    if rule("fence-redlock"):
        my.phase = "claiming"
        send(MYSQL, NextToken())
    else:
        my.phase = "holding"
        ghost.turns.append(me)

def on_NewToken(sender, token):
    if my.phase == "claiming":
        my.phase, my.token = "holding", token

def action_write():
    """The holder writes to the database."""
    if my.phase == "holding":
        my.phase = "writing"
        send(MYSQL, Store(token=my.token))

def timeout_time_limit():
    """The validity of the app’s attempt ends."""
    if my.phase != "asking" or rule("subtract-time-spent"):
        give_up("out of time")

def give_up(phase):
    my.phase, my.to_ask, my.grants, my.token = phase, [], 0, None

# A Redis server. It knows nothing of the others, and expires its key by its own clock.

def on_TryLock(sender, app):
    is_granted = my.lock is None and not my.stays_out
    if is_granted:
        my.lock = app
        set_timer("expiry", ttl)
    send(sender, LockReply(is_granted=is_granted))

def timeout_expiry():
    my.lock = None

def on_start():
    # A restarted server stays out for one lifetime of a key. Without it the server grants a lock a second time.
    if me in SERVERS and is_restart() and rule("delay-restart"):
        my.stays_out = True
        set_timer("rejoin", ttl)

def timeout_rejoin():
    my.stays_out = False

# MySQL. Each handler is one transaction.

def on_NextToken(sender):
    my.highest_token += 1
    ghost.turns = [app for app in ghost.turns if app != sender] + [sender]
    send(sender, NewToken(token=my.highest_token))

def on_Store(sender, token):
    if accepts(my.highest_token, token):
        my.writers.append(sender)
        ghost.written_turns.append(ghost.turns.index(sender))

def accepts(highest_token, token):
    return token is None or token >= highest_token

# What must hold.

def valid_holders(everyone):
    holders = [app for app in everyone if app.phase in ["holding", "writing"]]
    return [app for app in holders if accepts(everyone[MYSQL].highest_token, app.token)]

def always_one_valid_holder(everyone):
    """At most one app has a valid lock with which it can write."""
    return len(valid_holders(everyone)) <= 1

def always_writes_in_turn(everyone):
    """No write follows that of a later holder."""
    return ghost.written_turns == sorted(ghost.written_turns)

def sometimes_holder_writes(everyone):
    """A holder writes in some run."""
    return len(everyone[MYSQL].writers) > 0

def sometimes_lock_is_denied(everyone):
    """The price: two apps can both fail to get the lock."""
    return all(everyone[app].phase in ["failed", "out of time"] for app in [APP_A, APP_B]) and not ghost.turns

def writes_are_in_time(everyone, messages):
    writers = [everyone[message.sender] for message in messages if message.kind == "Store"]
    return late_writes == 1 or all(app.phase == "writing" for app in writers)

# The figure. Nothing from here on changes a run.

show(arrange="lanes", order="lanes", role="no_role", band="held_value", stamp="remark")
show(message="TryLock", label="SET NX", colour="colour_of")
show(message="LockReply", label="reply_label")
show(message="NextToken", label="next token")
show(message="NewToken", label="token {token}")
show(message="Store", label="store_label")
show(table="held_values", rows=1)

def lanes():
    return [APP_A] + SERVERS + [APP_B, MYSQL]

def no_role():
    return ""

def letter(app):
    return "A" if app == APP_A else "B"

def colour_of(app):
    return 1 if app == APP_A else 2

def reply_label(is_granted):
    return "OK" if is_granted else "no"

def store_label(token):
    return "UPDATE" if token is None else ("UPDATE, token {}", token)

def held_value(nodes):
    if me == MYSQL:
        return database_cell(nodes)
    if me in SERVERS:
        return key_cell()
    if my.phase == "out of time":
        return ("time is up", "", "open")
    if my.phase not in ["holding", "writing"]:
        return None
    text = "holds the lock" if my.token is None else ("holds token {}", my.token)
    return (text, "", "bad") if len(valid_holders(nodes)) > 1 else (text, "", "", colour_of(me))

def key_cell():
    if my.lock is not None:
        return (("lock = {}", letter(my.lock)), "", "", colour_of(my.lock))
    return ("stays out" if my.stays_out else "no lock", "", "open")

def database_cell(nodes):
    if not my.writers:
        return ("old data" if my.highest_token == 0 else ("token {}", my.highest_token), "", "open")
    text = ("data of {}", letter(my.writers[-1]))
    # The first writer is the later holder if it still has a majority, while the last writer's time is up.
    keys = [server for server in SERVERS if nodes[server].lock == my.writers[0]]
    if my.writers[-1] != my.writers[0] and nodes[my.writers[-1]].phase == "out of time" and len(keys) >= MAJORITY:
        return (text, "too late", "bad")
    return (text, "", "", colour_of(my.writers[-1]))

def held_values(nodes):
    cell = held_value(nodes)
    return [] if cell is None else [cell]

def remark(message):
    if message["kind"] == "Store" and not accepts(my.highest_token, message["token"]):
        return (("refused: {} < {}", message["token"], my.highest_token), "", "gone")
    return None

# The captions of steps, and the reasons for violations.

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
    if kind == "TryLock" and sent[0]["is_granted"]:
        return "sets the key with its expiry"
    if kind == "TryLock":
        return {"refuses": "it has only just restarted" if my.stays_out else "the key exists"}
    if kind == "timeout_expiry":
        return {"says": ("The key of {node} expires at {node}", before.lock, me)}
    if kind == "timeout_rejoin":
        return {"says": ("{node} grants locks again", me)}
    if kind == "start":
        return ["has no keys", ("stays out for {} ms", ttl)] if my.stays_out else "has no keys"
    return None

def app_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "action_lock" and sent:
        return {"says": ("{node} asks {node} for the lock", me, sent[0]["receiver"])}
    if kind == "action_write" and sent:
        return {"says": ("{node} checks that its lock is still valid, and sends its write", me)}
    if kind == "timeout_time_limit" and my.phase == "asking":
        return {"says": ("The time of {node} is up, but it does not check", me)}
    if kind == "timeout_time_limit":
        return {"says": ("The time of {node} is up", me)}
    if kind == "LockReply" and my.to_ask != before.to_ask:
        if my.phase == "failed":
            return "can no longer reach a majority"
        count = ("has {} of {} servers", my.grants, len(SERVERS))
        if my.phase == "asking":
            return count
        return [count, "needs a token" if my.phase == "claiming" else "starts its work"]
    if kind == "NewToken" and before.phase == "claiming":
        return "starts its work"
    if kind in ["LockReply", "NewToken"]:
        return {"ignores": "its time is up" if my.phase == "out of time" else "it no longer waits for this answer"}
    return None

def why_one_valid_holder(everyone):
    return ("{node} both hold the lock, and both can write", [APP_A, APP_B])

def why_writes_in_turn(everyone):
    return ("the late write of {node} has replaced a later holder’s data", everyone[MYSQL].writers[-1])
