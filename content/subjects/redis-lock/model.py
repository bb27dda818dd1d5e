"""Redis lock: an app sets a key that expires, works, writes to the database, and deletes the key."""

REDIS, APP_A, APP_B, MYSQL = 0, 1, 2, 3
settings(
    ttl=600,  # How long the key lives, in milliseconds.
    work=800,  # How long an app works, in milliseconds.
    attempts=1,  # How often each app asks for the lock.
    held_up=["anything", "release", "nothing"],  # In a search: what may be held up until the key has expired.
)
cluster(nodes=["Redis", "App A", "App B", "MySQL"], may_crash=[APP_A], max_copies=1, constraint="is_in_time")
assert node_count() == 4, "The nodes are Redis, two apps and MySQL."
budget(timers=4, crashes=1)

disk(lock=None, has_expiry=False, counter=0)  # Redis. This one loses nothing in a crash.
disk(row=None, row_token=0, highest_token=0)  # MySQL.
disk(attempt=0)  # An app. The number stands for a random value, which never repeats.
memory(phase="idle", value=None, token=None)
ghost(wrong_delete=None, expired=set(), outlasting=set())

# An app.

def action_lock():
    """The app asks for the lock."""
    if me in [APP_A, APP_B] and my.phase == "idle" and my.attempt < attempts:
        my.attempt += 1
        my.value = ("A" if me == APP_A else "B") + str(my.attempt)
        # One command sets the key and its expiry. Without it a crash before EXPIRE leaves the lock for ever.
        call(REDIS, Acquire(value=my.value, expires=rule("set-with-expiry")), "asking")

def on_Granted(sender, value, token, expires):
    if awaits("asking", value):
        stop_timer("answer")
        my.phase, my.token = "working", token
        if not expires:
            send(REDIS, Expire(value=value))
        set_timer("work", work)
        # A watchdog renews the key during the work. Without it slow work outlasts the lock.
        if rule("renew-while-working"):
            set_timer("watchdog", ttl // 3)
        elif work >= ttl:
            ghost.outlasting.add(value)

def on_Busy(sender, value):
    if awaits("asking", value):
        finish()

def timeout_watchdog():
    if rule("renew-while-working"):
        send(REDIS, Renew(value=my.value))
        set_timer("watchdog", ttl // 3)

def timeout_work():
    stop_timer("watchdog")
    # The write succeeds only if no higher token has written. Without it a paused app overwrites newer data.
    call(MYSQL, Save(value=my.value, token=my.token, is_fenced=rule("fence-late-holder")), "writing")

def on_Saved(sender, value, is_accepted):
    if awaits("writing", value):
        release()

def release():
    # An app deletes the key only if it holds the app’s own value. Without it a slow app frees its successor’s lock.
    if not rule("check-owner"):
        send(REDIS, Del(value=my.value))
        finish()
    # One script compares and deletes. Without it the lock can change hands between GET and DEL.
    elif not rule("release-in-one-step"):
        call(REDIS, GetOwner(value=my.value), "checking")
    else:
        send(REDIS, DelIfOwner(value=my.value))
        finish()

def on_Owner(sender, value, owner):
    if awaits("checking", value):
        if owner == my.value:
            send(REDIS, Del(value=my.value))
        finish()

def call(node, request, phase):
    send(node, request)
    my.phase = phase
    set_timer("answer", ttl // 3)

def awaits(phase, value):
    return my.phase == phase and my.value == value

def timeout_answer():
    finish()  # If the key is this app's, it is left to expire.

def finish():
    stop_timer("answer")
    my.phase, my.value, my.token = "idle", None, None

# Redis. Each handler is one command, or one script.

def on_Acquire(sender, value, expires):
    if my.lock is not None:
        send(sender, Busy(value=value))
        return
    my.lock = value
    my.counter += 1  # The fencing token: an INCR in the same script.
    if expires:
        start_expiry()
    send(sender, Granted(value=value, token=my.counter, expires=expires))

def on_Expire(sender, value):
    if my.lock is not None:
        start_expiry()

def on_Renew(sender, value):
    if my.lock == value:
        start_expiry()

def on_GetOwner(sender, value):
    send(sender, Owner(value=value, owner=my.lock))

def on_Del(sender, value):
    if my.lock not in [None, value]:  # DEL carries no value. The model only notes whose lock it hits.
        ghost.wrong_delete = (sender, my.lock)
    delete_key()

def on_DelIfOwner(sender, value):
    if my.lock == value:
        delete_key()

def timeout_expiry():
    ghost.expired.add(my.lock)
    delete_key()

def on_start():
    if my.has_expiry:
        start_expiry()

def start_expiry():
    my.has_expiry = True
    set_timer("expiry", ttl)

def delete_key():
    my.lock, my.has_expiry = None, False
    stop_timer("expiry")

# MySQL compares and writes in one statement: UPDATE … WHERE token <= ?.

def on_Save(sender, value, token, is_fenced):
    is_accepted = token >= my.highest_token or not is_fenced
    if is_accepted:
        my.row, my.row_token = value, token
        my.highest_token = max(my.highest_token, token)
    send(sender, Saved(value=value, is_accepted=is_accepted))

# What must hold.

def always_own_lock_only():
    """A release never deletes a lock that was taken later."""
    return ghost.wrong_delete is None

def always_no_late_write(everyone):
    """No write follows that of a later holder."""
    return everyone[MYSQL].row_token == everyone[MYSQL].highest_token

def eventually_lock_free(everyone):
    """The lock becomes free, even if its holder has crashed."""
    return everyone[REDIS].lock is None

def sometimes_lock_passes_on(everyone):
    """The second holder writes in some run."""
    return everyone[MYSQL].row_token == 2

def sometimes_lock_outlives_holder(everyone):
    """The price: a key can stay although no app uses it, until it expires."""
    return everyone[REDIS].lock is not None and all(node.phase == "idle" for node in everyone)

def is_in_time(everyone, messages):
    """Unless its work outlasts the key, an app is held up beyond the expiry only as the setting allows."""
    if held_up == "anything":
        return True
    may_be_late = ["GetOwner", "Owner", "Del", "DelIfOwner"] if held_up == "release" else []
    under_way = {message.value for message in messages if message.kind not in may_be_late}
    under_way |= {app.value for app in everyone if app.phase == "working"}
    return not (under_way & (ghost.expired - ghost.outlasting))

# The figure. Nothing from here on changes a run.

show(arrange="lanes", order="lanes", role="no_role", band="held_value", stamp="remark")
show(message="Acquire", label="acquire_label", colour="colour_of")
show(message="Granted", label="OK")
show(message="Busy", label="nil")
show(message="Expire", label="EXPIRE")
show(message="Renew", label="renew {value}", colour="colour_of")
show(message="Save", label="save_label", colour="colour_of")
show(message="Saved", label="saved_label")
show(message="GetOwner", label="GET")
show(message="Owner", label="owner_label")
show(message="Del", label="DEL", colour="colour_of")
show(message="DelIfOwner", label="DEL if {value}", colour="colour_of")
show(main="is_main", table="held_values", rows=1)

def lanes():
    return [APP_A, REDIS, APP_B, MYSQL]

def no_role():
    return ""

def is_main(message):
    return message["kind"] != "Saved"

def app_of(value):
    return APP_A if value[0] == "A" else APP_B

def colour_of(value):
    return app_of(value)

def acquire_label(value, expires):
    return ("SET lock {} NX PX" if expires else "SETNX lock {}", value)

def save_label(token, is_fenced):
    return ("UPDATE, token {}", token) if is_fenced else "UPDATE"

def saved_label(is_accepted):
    return "1 row" if is_accepted else "0 rows"

def owner_label(owner):
    return "nil" if owner is None else owner

def held_value(nodes):
    if me == REDIS:
        return key_cell(nodes)
    if me == MYSQL:
        return row_cell()
    if my.phase != "working":
        return None
    text = ("works, token {}", my.token) if rule("fence-late-holder") else "works"
    return (text, "", "", me) if nodes[REDIS].lock == my.value else (text, "lock lost", "bad")

def key_cell(nodes):
    if my.lock is None:
        return ("no lock", "", "open")
    if my.has_expiry:
        return (("lock = {}", my.lock), "", "", app_of(my.lock))
    is_abandoned = nodes[app_of(my.lock)].value != my.lock
    return (("lock = {}", my.lock), "no expiry", "bad" if is_abandoned else "", app_of(my.lock))

def row_cell():
    if my.row is None:
        return ("old data", "", "open")
    if my.row_token < my.highest_token:
        return (("data of {}", my.row), "too late", "bad")
    return (("data of {}", my.row), "", "", app_of(my.row))

def held_values(nodes):
    cell = held_value(nodes)
    return [] if cell is None else [cell]

def remark(message):
    kind = message["kind"]
    if kind == "Save" and message["token"] < my.highest_token and message["is_fenced"]:
        return (("refused: {} < {}", message["token"], my.highest_token), "", "gone")
    if kind in ["Renew", "DelIfOwner"] and my.lock != message["value"]:
        return ("not the owner", "", "gone")
    return None

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before, sent):
    if me == REDIS:
        return redis_sentence(event, before)
    if me == MYSQL:
        return mysql_sentence(event, sent)
    return app_sentence(event, before, sent)

def redis_sentence(event, before):
    kind = event["kind"]
    if kind == "Acquire" and before.lock is not None:
        return ("already holds the key for {}", my.lock)
    if kind == "Acquire":
        return "sets the key with its expiry" if my.has_expiry else "sets the key without an expiry"
    if kind == "timeout_expiry":
        return {"says": ("The key of {node} expires at {node}", app_of(before.lock), me)}
    if kind in ["Renew", "DelIfOwner"] and before.lock != event["value"]:
        return {"refuses": ("the key does not hold {}", event["value"])}
    if kind in ["Renew", "Expire"] and my.lock is not None:
        return ("lets the key live for {} ms from now", ttl)
    if kind in ["Del", "DelIfOwner"] and before.lock is not None:
        return ("deletes the lock of {node}", app_of(before.lock))
    if kind == "GetOwner":
        return "reads the key"
    if kind == "crash":
        return "keeps its keys on disk in this model"
    return None

def mysql_sentence(event, sent):
    if event["kind"] != "Save":
        return None
    if not sent[0]["is_accepted"]:
        return {"refuses": ("it has already seen token {}", my.highest_token), "rule": "fence-late-holder"}
    return "overwrites a later holder’s data" if my.row_token < my.highest_token else "stores the data"

def app_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "action_lock" and sent:
        return {"says": ("{node} asks for the lock, with the unique value {}", me, my.value), "rule": None}
    if kind == "timeout_watchdog" and not rule("renew-while-working"):
        return {"says": ("The watchdog of {node} is off, and does not renew the key", me)}
    if kind == "timeout_watchdog":
        return {"says": ("The watchdog of {node} asks to renew the key", me)}
    if kind == "timeout_work":
        return {"says": ("{node} finishes its work, and sends the result to {node}", me, MYSQL), "rule": None}
    if kind == "timeout_answer":
        return {"says": ("{node} gets no answer in time, and gives up", me)}
    if kind == "crash" and before.phase == "working":
        return "will neither renew nor release its lock"
    if kind not in ["Granted", "Busy", "Saved", "Owner"]:
        return None
    if my.phase == before.phase:
        return {"ignores": "it no longer waits for this answer"}
    if kind == "Granted":
        return {"does": "starts its work", "rule": None}
    if kind == "Busy":
        return "does not get the lock"
    if kind == "Owner":
        return "takes the lock for its own" if sent else "leaves the key alone"
    return {"does": "goes on to release the lock", "rule": None}

def why_own_lock_only():
    sender, owner = ghost.wrong_delete
    if sender == app_of(owner):
        return ("{node} has deleted its new lock with an old DEL", sender)
    return ("{node} has deleted the lock of {node}", sender, app_of(owner))

def why_no_late_write(everyone):
    return ("the late write of {node} has replaced a later holder’s data", app_of(everyone[MYSQL].row))
