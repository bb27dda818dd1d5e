"""Cache and database: readers fill the cache after a miss, and each write must remove the old value from it."""

MYSQL, REDIS, READER, WRITER, WRITER_2 = 0, 1, 2, 3, 4
cluster(nodes=["MySQL", "Redis", "Reader", "Writer", "Writer 2"], may_crash=[WRITER], restarts=False)
assert node_count() in [4, 5], "The nodes are MySQL, Redis, a reader, and one or two writers."
settings(
    reads=2,  # How often the reader reads x.
    writes=1,  # How often each writer changes x.
    quick_reader=0,  # With 1, the reader misses, selects and fills in one step.
    second_delete=0,  # The wait before a writer deletes again, in milliseconds. With 0, it does not.
)
# Messages take any time. None is lost or repeated, and only a writer crashes.
budget(timers=2, crashes=1)

disk(row=1)  # MySQL: the value of x.
disk(last_token=0)  # Redis never issues a token twice.
disk(writes_begun=0)  # A writer never repeats a value.
memory(cached=None, lease=None)  # Redis: its copy of x, and the token that may fill it.
memory(reads_begun=0, result=None)  # The reader.
memory(steps=[])  # A writer. The first of its steps is under way.

# A writer takes one step at a time, and waits for its answer.

def action_write():
    """The writer changes x."""
    if me >= WRITER and not my.steps and my.writes_begun < writes:
        my.writes_begun += 1
        my.steps = steps_of_a_write()
        if second_delete > 0:
            my.steps += ["wait", "delete"]
        begin_step()

def steps_of_a_write():
    # A write deletes the cached value, and does not set it. Without it two sets can arrive in the wrong order.
    if not rule("delete-not-set"):
        return ["update", "set"]
    # The delete follows the commit. Without it a reader caches the old value between the two.
    if not rule("commit-first"):
        return ["delete", "update"]
    # The change log sends the delete that follows a commit. Without it a writer can crash between its commit and
    # its delete.
    if not rule("follow-change-log"):
        return ["update", "delete"]
    return ["update"]

def new_value():
    if node_count() == 4:
        return 1 + my.writes_begun
    return 2 * my.writes_begun + me - WRITER  # Two writers take the even and the odd numbers.

def begin_step():
    step = my.steps[0]
    if step == "update":
        send(MYSQL, Update(value=new_value()))
    elif step == "set":
        send(REDIS, Set(value=new_value()))
    elif step == "delete":
        send(REDIS, Delete())
    elif step == "wait":
        set_timer("wait", second_delete)

def finish_step():
    my.steps = my.steps[1:]
    if my.steps:
        begin_step()

def on_Ok(sender):
    finish_step()

def timeout_wait():
    finish_step()

# The reader asks Redis. After a miss it asks MySQL, and fills Redis. Reads may overlap, so each carries its own token.

def may_read():
    return me == READER and my.reads_begun < reads

def action_read():
    """The reader looks for x in the cache."""
    if may_read() and not quick_reader:
        my.reads_begun += 1
        my.result = None
        send(REDIS, Get())

def on_Hit(sender, value):
    my.result = value

def on_Miss(sender, token):
    send(MYSQL, Select(token=token))

def on_Row(sender, value, token):
    my.result = value
    send(REDIS, Fill(value=value, token=token))

def action_read_at_once(everyone):
    """A quick reader misses, selects and fills in one step."""
    # No write can overtake this reader, so a design that still fails has another fault.
    if may_read() and quick_reader:
        my.reads_begun += 1
        if everyone[REDIS].cached is None:
            everyone[REDIS].cached = everyone[MYSQL].row

# MySQL. Each statement commits at once.

def on_Select(sender, token):
    send(sender, Row(value=my.row, token=token))

def on_Update(sender, value):
    my.row = value
    send(sender, Ok())
    if steps_of_a_write() == ["update"]:
        # The writers leave the delete to the log. One message stands for the log and its relay, which may be
        # late but loses nothing.
        send(REDIS, Changed())

# Redis.

def on_Get(sender):
    if my.cached is not None:
        send(sender, Hit(value=my.cached))
        return
    # A fill needs the lease from its miss, which a delete revokes. Without it a slow reader caches an old value.
    if rule("fill-with-lease"):
        my.last_token += 1
        my.lease = my.last_token
    send(sender, Miss(token=my.lease))

def on_Fill(sender, value, token):
    if may_fill(token, my.lease):
        store(value)

def may_fill(token, lease):
    holds_lease = token is not None and token == lease
    return holds_lease or not rule("fill-with-lease")

def on_Set(sender, value):
    store(value)
    send(sender, Ok())

def on_Delete(sender):
    store(None)
    send(sender, Ok())

def on_Changed(sender):
    store(None)

def store(value):
    my.cached = value
    my.lease = None  # A fill that is still under way may carry an older value.

# What must hold.

def is_stale(everyone):
    cached = everyone[REDIS].cached
    return cached is not None and cached != everyone[MYSQL].row

def is_at_rest(everyone, messages):
    is_writing = any(node.steps for node in everyone)
    is_under_way = any(everyone[message.receiver].up for message in messages)
    return not is_writing and not is_under_way

def always_fresh_at_rest(everyone, messages):
    """When all requests have ended, the cache is empty or equals the database."""
    return not (is_at_rest(everyone, messages) and is_stale(everyone))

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
show(message="Miss", label="miss_label")
show(message="Select", label="SELECT")
show(message="Row", label="x = {value}", colour="value")
show(message="Fill", label="fill_label", colour="value")
show(message="Update", label="UPDATE x = {value}", colour="value")
show(message="Set", label="SET x = {value}", colour="value")
show(message="Delete", label="DEL")
show(message="Changed", label="DEL, from the log")
show(message="Ok", label="ok")
show(main="is_main", table="held_values", rows=1)

def lanes():
    writers = [WRITER_2, WRITER] if node_count() == 5 else [WRITER]
    return writers + [MYSQL, REDIS, READER]

def no_role():
    return ""

def is_main(message):
    return message["kind"] != "Ok"

def miss_label(token):
    return "miss" if token is None else ("miss, lease {}", token)

def fill_label(value, token):
    return ("SET x = {}", value) if token is None else ("SET x = {}, lease {}", value, token)

def held_value(nodes):
    if me == MYSQL:
        return (("x = {}", my.row), "", "", my.row)
    if me != REDIS:
        return None
    if my.cached is None:
        return ("empty" if my.lease is None else ("empty · lease {}", my.lease), "", "open")
    if is_stale(nodes):
        return (("x = {}", my.cached), "stale", "bad", my.cached)
    return (("x = {}", my.cached), "", "", my.cached)

def held_values(nodes):
    return [held_value(nodes)] if me in [MYSQL, REDIS] else []

def remark(message):
    kind = message["kind"]
    is_empty = my.cached is None and my.lease is None
    if kind in ["Delete", "Changed"] and is_empty and rule("commit-first"):
        return ("", "nothing to delete")
    if kind == "Fill" and not may_fill(message["token"], my.lease):
        return ("refused", "", "gone")
    return None

# The captions of steps, and the reason for a violation.

show(sentence="sentence")

def sentence(event, before, nodes):
    if me == MYSQL:
        return mysql_sentence(event)
    if me == REDIS:
        return redis_sentence(event, before, nodes)
    if me == READER:
        return reader_sentence(event, before, nodes)
    return writer_sentence(event, before)

def plainly(clause):
    """The rules only select the design here, so the caption cites none that is on."""
    return {"does": clause, "rule": None}

def mysql_sentence(event):
    if event["kind"] == "Update":
        return plainly(("commits x = {}", my.row))
    if event["kind"] == "Select":
        return "reads the row"
    return None

def redis_sentence(event, before, nodes):
    kind = event["kind"]
    if kind == "Get" and my.cached is not None:
        return "has a cached value"
    if kind == "Get":
        return plainly("has no value") if my.lease is None else ["has no value", ("grants lease {}", my.lease)]
    if kind == "Fill" and not may_fill(event["token"], before.lease):
        return {"refuses": "it carries no lease" if event["token"] is None else "its lease is no longer valid"}
    if kind in ["Fill", "Set"] and my.cached == before.cached:
        return ("already has x = {}", my.cached)
    if kind in ["Fill", "Set"]:
        return ("stores the stale x = {}" if is_stale(nodes) else "stores x = {}", my.cached)
    if kind not in ["Delete", "Changed"]:
        return None
    if before.cached is not None:
        return ("deletes x = {}", before.cached)
    return "has nothing to delete" if before.lease is None else ("revokes lease {}", before.lease)

def reader_sentence(event, before, nodes):
    kind = event["kind"]
    if kind == "action_read" and my.reads_begun > before.reads_begun:
        return {"says": ("{node} asks {node} for x", me, REDIS)}
    if kind == "action_read_at_once" and my.reads_begun > before.reads_begun:
        return {"says": ("{node} reads x = {} in one step, and {node} now holds it", me, nodes[REDIS].cached, REDIS)}
    if kind == "Hit" and event["value"] != nodes[MYSQL].row:
        return ("uses this value, although {node} has x = {}", MYSQL, nodes[MYSQL].row)
    return {"Hit": "uses the cached value", "Miss": "turns to the database", "Row": "tries to fill the cache"}.get(kind)

def writer_sentence(event, before):
    kind = event["kind"]
    if kind == "crash":
        return "takes no further step of its write" if before.steps else "has no write under way"
    if my.steps == before.steps:
        return None
    if kind == "action_write" and my.steps[0] == "update":
        return {"says": ("{node} asks {node} to change x to {}", me, MYSQL, new_value()), "rule": None}
    if kind == "action_write":
        return {"says": ("{node} first asks {node} to delete x", me, REDIS)}
    if not my.steps:
        return "has finished its write"
    if my.steps[0] == "wait":
        return ("waits {} ms before it deletes again", second_delete)
    return "goes on to the database" if my.steps[0] == "update" else "goes on to the cache"

def why_fresh_at_rest(everyone, messages):
    cached, row = everyone[REDIS].cached, everyone[MYSQL].row
    return ("{node} has x = {}, but {node} keeps x = {}, and no delete is on its way", MYSQL, row, REDIS, cached)
