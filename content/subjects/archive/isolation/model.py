"""Transaction isolation: two transactions on a multi-version store, at five isolation levels."""

READ_UNCOMMITTED, READ_COMMITTED, SNAPSHOT, LOCKING, SSI = range(5)
DIRTY_READ, LOST_UPDATE, READ_SKEW, WRITE_SKEW, ANY = range(5)

settings(
    level = 4,  # 0 read uncommitted, 1 read committed, 2 snapshot isolation, 3 two-phase locking, 4 SSI.
    example = 3,  # 0 dirty read, 1 lost update, 2 read skew, 3 write skew, 4 statements that you choose.
    statements = 2,  # The most reads and writes that you choose for one transaction.
)
cluster(nodes = ["database"])
budget(crashes = 1)
assert node_count() == 1, "Isolation is a matter of one database: use one node."
assert level <= 4 and example <= 4, "The level and the example are numbers from 0 to 4."

# The rows at the start, and the statements of T1 and of T2 after `begin`.
EXAMPLES = [
    ({"balance": 100}, ["write balance 500", "abort"], ["read balance", "commit"]),
    ({"balance": 100},
     ["read balance", "add balance 10", "commit"], ["read balance", "add balance 20", "commit"]),
    ({"x": 50, "y": 50}, ["read x", "read y", "commit"], ["write x 10", "write y 90", "commit"]),
    ({"Alice": "on call", "Bob": "on call"},
     ["read Bob", "leave Alice", "commit"], ["read Alice", "leave Bob", "commit"]),
    ({"x": 0, "y": 0}, [], []),
]
ROWS = EXAMPLES[min(example, ANY)][0]

# The versions of a row are (writer, value), the oldest first. T0 has written the first ones.
disk(versions = {key: [(0, value)] for key, value in ROWS.items()}, outcome = {0: "committed"})
# A snapshot is the set of transactions that had committed. A lock is (transaction, key, "S" or "X").
memory(snapshots = {}, reads = {}, locks = set(), waits_for = {})
# What each session has sent, how much of it is done, and what the sessions saw.
disk(sent = {1: [], 2: []}, done = {1: 0, 2: 0})
disk(schedule = [(0, "write", key, value) for key, value in ROWS.items()])

# The store.

def begin(t):
    my.outcome[t], my.reads[t] = "active", {}
    my.snapshots[t] = {other for other in my.outcome if my.outcome[other] == "committed"}
    record(t, "snapshot" if level in (SNAPSHOT, SSI) else "begin")

def is_visible(writer, t):
    if writer == t or writer in my.snapshots[t] or level == READ_UNCOMMITTED:
        return True
    # A read sees only what had committed when its transaction began.
    # Without it two reads can show read skew.
    if level in (SNAPSHOT, SSI) and rule("read-from-snapshot"):
        return False
    # Uncommitted versions are hidden. Without it a dirty read returns a value that is then rolled back.
    return my.outcome[writer] == "committed" or not rule("hide-uncommitted")

def read(t, key):
    if level != LOCKING or lock(t, key, "S"):
        my.reads[t][key] = [value for writer, value in my.versions[key] if is_visible(writer, t)][-1]
        record(t, "read", key, my.reads[t][key])

def write(t, key, value):
    if not lock(t, key, "X"):
        return
    is_newer = my.versions[key][-1][0] not in my.snapshots[t] | {t}
    # A row that has changed since the snapshot cannot be written. Without it an update is lost.
    if level in (SNAPSHOT, SSI) and is_newer and rule("first-updater-wins"):
        return abort(t, "conflict")
    my.versions[key].append((t, value))
    record(t, "write", key, value)

def lock(t, key, mode):
    """Takes a shared or an exclusive lock, or waits for it. Writes take locks at every level."""
    holders = [other for other, row, held in my.locks if other != t and row == key and "X" in (held, mode)]
    if holders:
        my.waits_for[t] = holders[0]
        record(t, "wait", key)
        # A cycle in the waits-for graph aborts a transaction. Without it both wait for ever.
        if my.waits_for.get(holders[0]) == t and rule("detect-deadlocks"):
            abort(t, "deadlock")
        return False
    # Shared locks are held until the transaction ends. Without it locking gives only read committed.
    if (t, key, mode) not in my.locks and (mode == "X" or rule("hold-shared-locks")):
        my.locks.add((t, key, mode))
        if level == LOCKING:
            record(t, "lock", key, mode)
    return True

def has_rw_dependency(reader, writer):
    """True if the reader has read a row of which its snapshot lacks the writer's version."""
    rows = [my.versions[key] for key in my.reads.get(reader, {})]
    return any(by == writer and by not in my.snapshots[reader] for row in rows for by, _ in row)

def commit(t):
    others = [other for other in my.snapshots if other != t]
    in_conflict = any(has_rw_dependency(other, t) for other in others)
    out_conflict = any(has_rw_dependency(t, other) and my.outcome[other] == "committed" for other in others)
    # A pivot, which has rw-dependencies both in and out, aborts. Without it SSI allows write skew.
    if level == SSI and in_conflict and out_conflict and rule("abort-pivots"):
        return abort(t, "pivot")
    record(t, "commit")
    end(t, "committed")

def abort(t, reason = None):
    my.versions = {key: [it for it in row if it[0] != t] for key, row in my.versions.items()}
    record(t, "abort", None, reason)
    end(t, "aborted")

def end(t, outcome):
    my.outcome[t] = outcome
    my.locks = {held for held in my.locks if held[0] != t}
    my.waits_for = {waiter: holder for waiter, holder in my.waits_for.items() if t not in (waiter, holder)}

def on_start():
    for t in [t for t in my.outcome if my.outcome[t] == "active"]:
        abort(t, "crash")

# The sessions.

def action_step_T1():
    """T1 sends its next statement."""
    send_statement(1)

def action_step_T2():
    """T2 sends its next statement."""
    send_statement(2)

def send_statement(t):
    count = len(my.sent[t])
    if count == 0:
        my.sent[t].append("begin")
    elif my.sent[t][-1] in ("commit", "abort"):
        return
    elif example == ANY:
        accesses = [f"{verb} {key}" for verb in ("read", "write") for key in ROWS]
        possible = (accesses if count <= statements else []) + ["commit", "abort"]
        statement = choose(possible)
        # Each value is written once, so a read tells whose write it saw.
        my.sent[t].append(f"{statement} {10 * count + t}" if "write" in statement else statement)
    else:
        my.sent[t].append(EXAMPLES[example][t][count - 1])
    # A waiting session keeps its statements, and goes on when the lock is free.
    while ready := [it for it in my.sent if my.done[it] < len(my.sent[it]) and it not in my.waits_for]:
        execute(ready[0], my.sent[ready[0]][my.done[ready[0]]])
        if ready[0] not in my.waits_for:
            my.done[ready[0]] += 1

def execute(t, statement):
    verb, key, number = (statement.split() + [None, None])[:3]
    if my.outcome.get(t) == "aborted" or verb == "leave" and "on call" not in my.reads[t].values():
        record(t, "skip")
    elif verb == "begin":
        begin(t)
    elif verb == "read":
        read(t, key)
    elif verb == "write":
        write(t, key, int(number))
    elif verb == "add":
        write(t, key, my.reads[t][key] + int(number))
    elif verb == "leave":
        write(t, key, "on leave")
    elif verb == "commit":
        commit(t)
    else:
        abort(t)

def record(t, kind, key = None, value = None):
    my.schedule.append((t, kind, key, value))

# The guarantees. They look only at the schedule.

def committed(schedule):
    return [0] + [t for t, kind, _, _ in schedule if kind == "commit"]

def writes(order, schedule):
    """The rows as these transactions have written them, one after the other."""
    return {key: value for t in order for by, kind, key, value in schedule if (by, kind) == (t, "write")}

def sees(t, earlier, schedule):
    """True if each read of t found its own write, or else what the earlier transactions had left."""
    return all((writes(earlier, schedule) | writes([t], schedule[:at]))[key] == value
               for at, (by, kind, key, value) in enumerate(schedule) if (by, kind) == (t, "read"))

def always_isolation(everyone):
    """The transactions get what their isolation level guarantees."""
    schedule = everyone[0].schedule
    done = committed(schedule)
    for at, (t, kind, key, value) in enumerate(schedule):
        earlier = committed(schedule[:at])
        if kind == "read" and level != READ_UNCOMMITTED:
            if all((by, "write", key, value) not in schedule for by in earlier + [t]):
                return "A transaction has read a value that was not committed."
        elif kind == "snapshot":
            if not sees(t, earlier, schedule):
                return "A transaction has read a value that is not in its snapshot."
            rivals = [other for other in done[:done.index(t)] if other not in earlier] if t in done else []
            if set(writes(rivals, schedule)) & set(writes([t], schedule)):
                return "Two concurrent transactions have written the same row, and both have committed."
    # With two transactions, the newest version of each row gives the order of its versions.
    newest = {key: value for t, kind, key, value in schedule if kind == "write" and t in done}
    orders = [order for order in (done, [0] + done[:0:-1]) if writes(order, schedule) == newest]
    is_serial = any(all(sees(t, order[:at], schedule) for at, t in enumerate(order)) for order in orders)
    if level in (LOCKING, SSI) and not is_serial:
        return "No serial order of the committed transactions gives the same reads and versions."
    return True

def always_no_deadlock(everyone):
    """The transactions do not wait for each other."""
    return everyone[0].waits_for != {1: 2, 2: 1} or "T1 and T2 wait for each other."

# The figure. Nothing from here on changes a run.

LEVELS = ["read uncommitted", "read committed", "snapshot isolation", "two-phase locking", "serializable SI"]
show(arrange = "versions", schedule = "schedule", titles = "titles", gauge = "gauge")
show(levels = "LEVELS", setting = "level")
show(role = "level_name", table = "committed_rows", rows = 2, span = "latest")

def latest():
    t, kind, key, value = my.schedule[-1]
    words = {"read": ("T{} reads {} in {}", t, value, key), "write": ("T{} writes {} to {}", t, value, key),
             "wait": ("T{} waits", t), "commit": ("T{} commits", t), "abort": ("T{} aborts", t)}
    return (words[kind], "") if t and kind in words else None

def level_name():
    return LEVELS[level]

def titles():
    return [["rolls back", "only reads"], ["deposits 10", "deposits 20"], ["adds x and y", "moves 40"],
            ["Alice leaves", "Bob leaves"], ["", ""]][example]

def committed_rows():
    return {key: [value for by, value in row if my.outcome[by] == "committed"][-1]
            for key, row in my.versions.items()}

def gauge():
    rows = committed_rows()
    seen = [value for _, kind, _, value in my.schedule if kind == "read"]
    if example == WRITE_SKEW:
        count = list(rows.values()).count("on call")
        return ["Doctors on call", (count, "must be ≥ 1", "" if count else "bad")]
    if example == LOST_UPDATE:
        right = 100 + sum(10 * t for t in my.outcome if my.outcome[t] == "committed")
        return compared("Balance", rows["balance"], right)
    if example == READ_SKEW:
        return compared("T1’s sum", sum(seen) if len(seen) == 2 else None, 100)
    return compared("T2 has read", seen[0] if seen else None, 100) if example == DIRTY_READ else None

def compared(name, value, right):
    state = "open" if value is None else "" if value == right else "bad"
    return [name, ("?" if value is None else value, ("must be {}", right), state)]

# The captions of steps, and the reasons for violations.

show(sentence = "sentence")

def sentence(event, before):
    if event["kind"] == "crash":
        return None
    new = [it for it in my.schedule[len(before.schedule):] if it[0] and it[1] != "lock"]
    if event["kind"] == "start" and not new:
        return None if my.sent[1] + my.sent[2] else "has only its initial rows"
    if not new:
        t = int(event["kind"][-1])
        if t in my.waits_for:
            return {"says": ("T{} still waits for T{}’s lock", t, my.waits_for[t])}
        return {"says": ("T{} has already ended", t)}
    words = [described(entry) for entry in new if entry[1] != "wait" or entry[0] in my.waits_for]
    return {"says": words[0] if len(words) == 1 else ("{}; then {}", words[0], words[1])}

ABORTS = {
    None: "T{} rolls back",
    "conflict": "T{} is aborted, as the row has changed since its snapshot",
    "deadlock": "T{} is aborted, as its wait would be a deadlock",
    "pivot": "T{} is aborted at its commit, as each transaction has missed the other’s write",
    "crash": "T{} is rolled back after the crash",
}

def described(entry):
    t, kind, key, value = entry
    if kind == "read":
        writer, newest = my.versions[key][-1]
        if writer != t and newest != value:
            return ("T{} reads {} = {}, and does not see T{}’s write", t, key, value, writer)
        if writer != t and my.outcome[writer] == "active":
            return ("T{} reads {} = {}, which T{} has not committed", t, key, value, writer)
    if kind == "skip" and my.outcome[t] == "aborted":
        return ("T{} skips a statement, as it has been aborted", t)
    return (ABORTS[value], t) if kind == "abort" else {
        "begin": ("T{} begins", t),
        "snapshot": ("T{} begins, with a snapshot of the committed rows", t),
        "read": ("T{} reads {} = {}", t, key, value),
        "write": ("T{} writes a new version, {} = {}", t, key, value),
        "wait": ("T{} waits for T{}’s lock on {}", t, 3 - t, key),
        "skip": ("T{} writes nothing, as the other doctor is on leave", t),
        "commit": ("T{} commits", t),
    }[kind]

def why_isolation(everyone):
    """The last statement is the one that made the invariant false."""
    schedule = everyone[0].schedule
    t, kind, key, value = schedule[-1]
    if kind == "read":
        return ("T{} reads {} = {}, a version that its level must hide", t, key, value)
    if kind != "commit":
        return None
    shared = sorted(set(writes([1], schedule)) & set(writes([2], schedule)))
    if level not in (LOCKING, SSI):
        return ("T1 and T2 run concurrently, both write {}, and both commit", shared)
    reads = [[f"{row} = {seen}" for by, verb, row, seen in schedule if (by, verb) == (each, "read")] for each in (1, 2)]
    return ("T{} commits, but no serial order gives these versions and the reads of T1 ({}) and T2 ({})",
            t, reads[0], reads[1])
