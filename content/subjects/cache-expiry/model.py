"""Cache expiry: a delete can be lost or overtaken, so every entry also has a time to live."""

MYSQL, REDIS, READER, WRITER = 0, 1, 2, 3
cluster(nodes=["MySQL", "Redis", "Reader", "Writer"], may_crash=[REDIS, WRITER])
assert node_count() == 4, "The nodes are MySQL, Redis, a reader and a writer."
settings(
    time_to_live=1000,  # How long Redis keeps an entry, in milliseconds.
    starts_cached=1,  # With 1, a run begins just after x has been cached.
)
budget(timers=2, crashes=1, drops=1)
fairness(read="none")  # The reader may stop, or go on for ever.

disk(row=1)  # MySQL: the value of x.
disk(has_written=False)  # The writer.
memory(cached=None)  # Redis: its copy of x.
memory(is_reading=False)  # The reader.

# The writer updates the database, and then deletes the cached value. It retries nothing.

def action_write():
    """The writer changes x, once."""
    if me == WRITER and not my.has_written:
        my.has_written = True
        send(MYSQL, Update(value=2))

def on_Committed(sender):
    send(REDIS, Delete())

# The reader asks Redis. After a miss it asks MySQL, and fills Redis. There are no leases.

def action_read():
    """The reader looks for x in the cache."""
    if me == READER and not my.is_reading:
        my.is_reading = True
        # A hit does not extend the time to live. Without it an old value stays for as long as readers ask for it.
        send(REDIS, Get(renew_for=None if rule("fixed-expiry") else time_to_live))

def on_Hit(sender, value):
    my.is_reading = False

def on_Miss(sender):
    send(MYSQL, Select())

def on_Row(sender, value):
    send(REDIS, Fill(value=value, lifetime=lifetime_of_an_entry()))

def on_Ok(sender):
    my.is_reading = False

def lifetime_of_an_entry():
    # Every entry has a time to live. Without it one missed delete leaves an old value for ever.
    return time_to_live if rule("expire-entries") else None

# MySQL.

def on_Select(sender):
    send(sender, Row(value=my.row))

def on_Update(sender, value):
    my.row = value
    send(sender, Committed())

# Redis.

def on_start():
    if me == REDIS and starts_cached and not is_restart():
        store(1, lifetime_of_an_entry())

def on_Get(sender, renew_for):
    if my.cached is None:
        send(sender, Miss())
        return
    if renew_for is not None:
        set_timer("expiry", renew_for)
    send(sender, Hit(value=my.cached))

def on_Fill(sender, value, lifetime):
    store(value, lifetime)
    send(sender, Ok())

def on_Delete(sender):
    store(None, None)

def timeout_expiry():
    my.cached = None

def store(value, lifetime):
    my.cached = value
    if lifetime is None:
        stop_timer("expiry")
    else:
        set_timer("expiry", lifetime)

# What must hold.

def is_stale(everyone):
    return everyone[REDIS].cached not in [None, everyone[MYSQL].row]

def eventually_cache_fresh(everyone):
    """No old value stays in the cache for ever."""
    return not is_stale(everyone)

def sometimes_new_value_cached(everyone):
    """A written value reaches the cache in some run."""
    return everyone[REDIS].cached == 2

def sometimes_stale_until_expiry(everyone, messages):
    """An old value can outlast all requests, until it expires."""
    return is_stale(everyone) and not messages

# The figure. Nothing from here on changes a run.

show(arrange="lanes", order="lanes", role="no_role", band="held_value")
show(message="Get", label="get_label")
show(message="Hit", label="x = {value}", colour="value")
show(message="Miss", label="miss")
show(message="Select", label="SELECT")
show(message="Row", label="x = {value}", colour="value")
show(message="Fill", label="fill_label", colour="value")
show(message="Update", label="UPDATE x = {value}", colour="value")
show(message="Delete", label="DEL")
show(message="Committed", label="ok")
show(message="Ok", label="ok")
show(main="is_main", table="held_values", rows=1)

def lanes():
    return [MYSQL, WRITER, REDIS, READER]

def no_role():
    return ""

def is_main(message):
    return message["kind"] not in ["Ok", "Committed"]

def get_label(renew_for):
    return "GET" if renew_for is None else ("GETEX PX {}", renew_for)

def fill_label(value, lifetime):
    return ("SET x = {}", value) if lifetime is None else ("SET x = {} PX {}", value, lifetime)

def held_value(nodes):
    if me == MYSQL:
        return (("x = {}", my.row), "", "", my.row)
    if me != REDIS:
        return None
    if my.cached is None:
        return ("empty", "", "open")
    if is_stale(nodes):
        return (("x = {}", my.cached), "stale", "bad", my.cached)
    return (("x = {}", my.cached), "", "", my.cached)

def held_values(nodes):
    return [held_value(nodes)] if me in [MYSQL, REDIS] else []

# The captions of steps.

show(sentence="sentence")

def sentence(event, before, nodes, sent):
    kind = event["kind"]
    if kind == "action_write" and sent:
        return {"says": ("{node} asks {node} to change x to {}", me, MYSQL, 2)}
    if kind == "action_read" and sent:
        return {"says": ("{node} asks {node} for x", me, REDIS), "rule": None}
    if kind == "timeout_expiry":
        return {"says": ("The time to live ends, and {node} forgets x = {}", me, before.cached)}
    if kind == "Update":
        return ("commits x = {}", my.row)
    if kind == "Get" and my.cached is None:
        return "has no value"
    if kind == "Get":
        return "has a cached value" if event["renew_for"] is None else "starts the time to live again"
    if kind == "Hit" and event["value"] != nodes[MYSQL].row:
        return ("uses this value, although {node} has x = {}", MYSQL, nodes[MYSQL].row)
    if kind == "Fill" and my.cached == before.cached:
        return ("already has x = {}", my.cached)
    if kind == "Fill":
        return ("stores the stale x = {}" if is_stale(nodes) else "stores x = {}", my.cached)
    if kind == "Delete":
        return "has nothing to delete" if before.cached is None else ("deletes x = {}", before.cached)
    return CLAUSES.get(kind)

CLAUSES = {
    "Committed": "goes on to the cache",
    "Hit": "uses the cached value",
    "Miss": "turns to the database",
    "Select": "reads the row",
    "Row": "tries to fill the cache",
    "Ok": "has finished its read",
}
