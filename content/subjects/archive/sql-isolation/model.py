"""Transaction isolation: SQL on a multi-version store, at the levels of PostgreSQL, MySQL and the textbooks."""

settings(
    # The isolation level of all transactions.
    level = ["postgresql-read-committed", "postgresql-repeatable-read", "postgresql-serializable",
             "mysql-read-committed", "mysql-repeatable-read", "mysql-serializable",
             "read-uncommitted", "read-committed", "snapshot-isolation", "two-phase-locking", "serializable-si"],
    # The table and the transactions: a story, statements that you choose, or one of Hermitage's tests.
    example = ["doctors", "rollback", "deposits", "locked-deposits", "transfer", "bookings", "report", "your-own",
               "g0", "g1a", "g1b", "g1c", "otv", "pmp", "pmp-write", "p4", "g-single", "g-single-write", "g2-item", "g2"],
    statements = 4,  # The most statements that you choose before a transaction ends.
)
cluster(nodes = ["database"])
budget(crashes = 1)
assert node_count() == 1, "Isolation is a matter of one database: use one node."

IS_POSTGRES, IS_MYSQL = level.startswith("postgresql"), level.startswith("mysql")
USES_SSI = level in ("postgresql-serializable", "serializable-si")
USES_SI = USES_SSI or level in ("postgresql-repeatable-read", "snapshot-isolation")
KEEPS_SNAPSHOT = USES_SI or level == "mysql-repeatable-read"
LOCKS_READS = level in ("mysql-serializable", "two-phase-locking")
LOCKS_RANGES = LOCKS_READS or level == "mysql-repeatable-read"

# The examples. Each has one table with a primary key and a number.

def table():
    if example == "doctors":
        return ("doctors", "name", "on_call", {"Alice": 1, "Bob": 1})
    if example == "bookings":
        return ("bookings", "id", "room", {1: 5})
    if example in ("rollback", "deposits", "locked-deposits", "transfer"):
        return ("accounts", "id", "balance", {1: 50, 2: 50} if example == "transfer" else {1: 100})
    return ("t", "id", "value", {1: 10, 2: 20})

TABLE, KEY, VALUE, ROWS = table()

def select(where = ""):
    return f"SELECT * FROM {TABLE}" + (f" WHERE {where}" if where else "")

def get(key):
    return select(f"{KEY} = {key}")

def put(key, value):
    return f"UPDATE {TABLE} SET {VALUE} = {value} WHERE {KEY} = {key}"

def add(key, value):
    return f"INSERT INTO {TABLE} VALUES ({key}, {value})"

def example_scripts():
    """The client replaces :rows and :read by the row count and the first value of its last SELECT."""
    thirds, delete = select("value % 3 = 0"), "DELETE FROM t WHERE value = 20"
    return {
        "doctors": [[select("on_call = 1"), "IF :rows = 2 THEN " + put(name, 0)] for name in ("'Alice'", "'Bob'")],
        "rollback": [[put(1, 500), "ROLLBACK"], [get(1)]],
        "deposits": [[get(1), put(1, f":read + {amount}")] for amount in (10, 20)],
        "locked-deposits": [[get(1) + " FOR UPDATE", put(1, f":read + {amount}")] for amount in (10, 20)],
        "transfer": [[get(1), get(2)], [put(1, 10), put(2, 90)]],
        "bookings": [[select("room = 7"), "IF :rows = 0 THEN " + add(key, 7)] for key in (2, 3)],
        "report": [[select(), put(1, 0)], [put(2, "value + 5")], [select()]],
        "your-own": [[], [], []],
        # These schedules follow Martin Kleppmann's Hermitage (CC BY 4.0).
        "g0": [[put(1, 11), put(2, 21)], [put(1, 12), put(2, 22)]],
        "g1a": [[put(1, 101), "ROLLBACK"], [select(), select()]],
        "g1b": [[put(1, 101), put(1, 11)], [select(), select()]],
        "g1c": [[put(1, 11), get(2)], [put(2, 22), get(1)]],
        "otv": [[put(1, 11), put(2, 19)], [put(1, 12), put(2, 18)], [select(), select()]],
        "pmp": [[select("value = 30")] * 2, [add(3, 30)]],
        "pmp-write": [["UPDATE t SET value = value + 10"], [select("value = 20"), delete, select()]],
        "p4": [[get(1), put(1, 11)], [get(1), put(1, 12)]],
        "g-single": [[get(1), get(2)], [select(), put(1, 12), put(2, 18)]],
        "g-single-write": [[get(1), delete, get(2)], [select(), put(1, 12), put(2, 18)]],
        "g2-item": [[select(), put(1, 11)], [select(), put(2, 21)]],
        "g2": [[thirds, add(3, 30)], [thirds, add(4, 42)]],
    }[example]

# A script ends with an implied COMMIT. The statements of an empty script are chosen.
# A scenario can replace the example's rows and scripts in a `disk` line.
disk(rows = None, scripts = None, errors = [])
disk(versions = {}, outcome = {0: "committed"}, commit_order = [0])
# The statements that each session has sent, the number that have finished, and their (transaction, SQL, result).
disk(sent = {1: [], 2: [], 3: []}, done = {1: 0, 2: 0, 3: 0}, results = [], schedule = [])
# A snapshot lists the transactions that had committed. A lock is (transaction, key, mode).
memory(snapshots = {}, running = {}, locks = set(), waiting = {})
# For SSI: (reader, target) of each read, (reader, writer) of each rw-dependency, and the pivots that must abort.
memory(read_marks = set(), conflicts = [], doomed = set())

@dataclass(frozen=True)
class Version:
    writer: int
    value: int  # None if the row is deleted or not yet inserted.
    time: int

# SQL.

@dataclass
class Statement:
    sql: str
    verb: str
    mode: str  # The lock on each row: "S" shared, "X" exclusive, or "" for none.
    key: int  # None for a scan of the table.
    condition: tuple  # (modulus, operator, number)
    change: tuple  # (factor, addend): the new value is factor * old + addend.
    todo: list
    found: list
    expected: str = ""  # The known forms, if the SQL has none of them.

def parse(sql):
    """Recognises a statement by its shape, in which every number is 0 and every string is empty."""
    text = sql.replace(";", "")
    for sign in "(),=<>%+*":
        text = text.replace(sign, f" {sign} ")
    shape, values = [], []
    for word in text.split():
        is_number = word != "-" and word[0] in "-0123456789" and not word[1:].strip("0123456789")
        shape.append("0" if is_number else "''" if word[0] == "'" else word.lower())
        values += [int(word)] if is_number else [word.strip("'")] if word[0] == "'" else []
    mode = "X" if shape[-2:] == ["for", "update"] and shape[0] == "select" else ""
    head, where = (" ".join(shape[:-2] if mode else shape).split(" where ") + [""])[:2]
    count, any_key = head.count("0") + head.count("''"), "0" if KEY == "id" else "''"
    own, tested = values[:count], values[count:]
    s = Statement(sql, head.split(" ")[0], "X", None, None, None, [], [])
    assigned = head.replace(f"update {TABLE} set {VALUE} = ", "") if s.verb == "update" else ""
    if head == f"select * from {TABLE}":
        s.mode = mode or ("S" if LOCKS_READS else "")
    elif assigned in ("0", "0 + 0", "0 - 0", f"{VALUE} + 0", f"{VALUE} - 0"):
        s.change = (int(VALUE in assigned), sum(own[:-1]) - own[-1] if "-" in assigned else sum(own))
    elif head == f"insert into {TABLE} values ( {any_key} , 0 )" and not where:
        s.key, s.change = own[0], (0, own[1])
    elif head != f"delete from {TABLE}" and shape not in (["commit"], ["rollback"]):
        s.expected = f"{select()}, UPDATE {TABLE} SET {VALUE} = 1, {add(3, 30)}, DELETE FROM {TABLE}, COMMIT or ROLLBACK"
    if where == f"{KEY} = {any_key}":
        s.key = tested[0]
    elif where:
        operator = where[len(VALUE):-1].replace(" % 0 ", "").replace(" ", "")
        if where.startswith(VALUE) and where.endswith(" 0") and 0 not in tested[:-1] and operator in ("=", "<", ">", "<=", ">=", "<>"):
            s.condition = (tested[0] if "%" in where else None, operator, tested[-1])
        else:
            s.expected = f"a condition such as {KEY} = 1, {VALUE} > 15 or {VALUE} % 3 = 0"
    return s

def split_guard(sql):
    """Splits `IF :rows = 2 THEN …` into the row count and the statement."""
    counts = [count for count in range(10) if sql.startswith(f"IF :rows = {count} THEN ")]
    return (counts[0], sql.split(" THEN ")[1]) if counts else (None, sql)

def matches(condition, value):
    if value is None or condition is None:
        return value is not None
    modulus, operator, number = condition
    # In SQL, a remainder has the sign of the dividend.
    left = value if modulus is None else abs(value) % abs(modulus) * (-1 if value < 0 else 1)
    return ("<" if left < number else ">" if left > number else "=") in operator

def changed(s, value):
    return s.change and s.change[0] * (value or 0) + s.change[1]

# The store.

def on_start():
    if not my.versions:
        my.rows, my.scripts = dict(ROWS) if my.rows is None else my.rows, my.scripts or example_scripts()
        my.scripts = [[sql for sql in script if sql.upper().strip("; ") not in ("BEGIN", "START TRANSACTION")] for script in my.scripts]
        parsed = [parse(split_guard(sql)[1].replace(":read", "0")) for script in my.scripts for sql in script]
        my.errors = [f"“{s.sql}”: expected {s.expected}." for s in parsed if s.expected]
        my.errors += ["Expected at most three scripts."] if len(my.scripts) > 3 else []
        named = [s.key for s in parsed]
        for key in sorted(set(list(my.rows) + named + ([1, 2, 3, 4] if [] in my.scripts else [])) - {None}) or [1]:
            my.versions[key] = []
            install(0, key, my.rows.get(key))
    for t in [t for t in my.outcome if my.outcome[t] == "active"]:
        roll_back(t, "crash")

def is_visible(version, t):
    if version.writer == t or version.writer in my.snapshots[t] or level == "read-uncommitted":
        return True
    # Uncommitted versions are hidden. Without it a dirty read returns a value that is then rolled back.
    return my.outcome[version.writer] == "active" and not rule("hide-uncommitted")

def visible_versions(t, key):
    """PostgreSQL shows two rows with one key if t has inserted a key that was deleted after its snapshot."""
    row = my.versions[key]
    ends = [it for at, it in enumerate(row) if is_visible(it, t) and (it == row[-1] or not is_visible(row[at + 1], t))]
    return IS_POSTGRES and [it for it in ends if it.value is not None] or ends[-1:]

def last_committed(key):
    return [it for it in my.versions[key] if it.writer in my.commit_order][-1]

def uses_snapshot(s):
    """PostgreSQL finds all rows in a snapshot. MySQL's locking statements use the newest versions."""
    return IS_POSTGRES or USES_SI or not s.mode

def plan(t, s):
    """Lists the rows that a statement visits, each with its version in the snapshot."""
    keys = list(my.versions) if s.key is None else [s.key]
    s.todo = [(key, None) for key in keys]
    if not uses_snapshot(s):
        return
    # All statements of a transaction share its first snapshot. Without it two reads can show read skew.
    if t not in my.snapshots or my.snapshots[t] != my.commit_order and not (KEEPS_SNAPSHOT and rule("read-from-snapshot")):
        if KEEPS_SNAPSHOT:
            record(t, "snapshot")
        my.snapshots[t] = list(my.commit_order)
    if s.verb != "insert":
        s.todo = [(key, version) for key in keys for version in visible_versions(t, key)]
        if IS_POSTGRES and s.mode:
            # A table scan meets the versions in the order in which they were written.
            s.todo.sort(key = lambda it: it[1].time)
        if USES_SSI:
            track_read(t, s)

def visit_snapshot_row(t, s, key, version):
    """Like the next two functions, returns False if the statement has to wait or has failed."""
    if s.mode and matches(s.condition, version.value):
        newer = [it for it in my.versions[key] if it.time > version.time and it.writer in my.commit_order]
        if newer and loses_to_first_updater(t):
            return False
        deletions = [it for it in newer if it.value is None]
        if not deletions and not lock(t, key, "X"):
            return False
        # At read committed, the condition is tested again on the newest version.
        version = deletions[0] if deletions else newer[-1] if newer else version
    return access(t, s, key, version)

def visit_newest_row(t, s, key):
    if is_gap(key):
        # A locking read also locks the gaps between rows. Without it an insert creates a phantom.
        if LOCKS_RANGES and rule("lock-gaps"):
            for other in gap_around(key) if IS_MYSQL else [key]:
                grant(t, other, "G")
    elif IS_MYSQL and not LOCKS_RANGES and s.verb == "update" and s.key is None and blockers(t, key, "X") and (
            not matches(s.condition, last_committed(key).value)):
        # InnoDB's semi-consistent read passes a locked row whose committed version does not match.
        return access(t, s, key, last_committed(key))
    elif LOCKS_RANGES or t in my.waiting or blockers(t, key, s.mode) or matches(s.condition, my.versions[key][-1].value):
        if not lock(t, key, s.mode):
            return False
    return access(t, s, key, my.versions[key][-1])

def insert_row(t, s, key):
    newest = my.versions[key][-1]
    if USES_SSI and not track_write(t, ["table"]):
        return False
    if IS_MYSQL and not is_gap(key) and not lock(t, key, "S"):
        return False
    if newest.value is not None and (newest.writer == t or newest.writer in my.commit_order):
        return (not USES_SSI or track_write(t, ["index"])) and abort(t, "duplicate key")
    if not lock(t, key, "X"):
        return False
    if USES_SI and not IS_POSTGRES and not is_visible(newest, t) and loses_to_first_updater(t):
        return False
    s.found.append((key, None))
    return write(t, key, changed(s, None), "index")

def loses_to_first_updater(t):
    # A row that has changed since the snapshot cannot be written. Without it an update is lost.
    return USES_SI and rule("first-updater-wins") and not abort(t, "concurrent update")

def access(t, s, key, version):
    if not matches(s.condition, version.value):
        my.schedule.append((t, "miss", key, version.value, version.writer, s.condition))
        return True
    s.found.append((key, version.value))
    # MySQL writes no version if an UPDATE leaves the value as it is.
    only_reads = s.verb == "select" or IS_MYSQL and changed(s, version.value) == version.value
    if only_reads or s.condition or s.change and s.change[0]:
        my.schedule.append((t, "read", key, version.value, version.writer))
    return only_reads or write(t, key, changed(s, version.value), f"version {version.time}")

def write(t, key, value, target):
    install(t, key, value)
    return not USES_SSI or track_write(t, ["table", f"key {key}", target])

def install(t, key, value):
    my.versions[key].append(Version(t, value, len(my.schedule)))
    record(t, "write", key, value)

def commit(t):
    if survives(t):
        record(t, "commit")
        my.commit_order.append(t)
        end(t, "committed")
        for pivot in [reader for reader, writer in my.conflicts if writer == t]:
            if any(is_dangerous(reader, pivot, t) for reader in my.outcome):
                my.doomed.add(pivot)

def abort(t, reason = None):
    my.versions = {key: [it for it in row if it.writer != t] for key, row in my.versions.items()}
    my.conflicts = [pair for pair in my.conflicts if t not in pair]
    record(t, "abort", None, reason)
    end(t, "aborted", reason)
    return False

def roll_back(t, reason):
    """Aborts a transaction from outside its own statement."""
    record(t, "statement", my.running[t].sql if t in my.running else "ROLLBACK")
    abort(t, reason)

def end(t, outcome, reason = None):
    my.outcome[t] = outcome
    my.locks = {held for held in my.locks if held[0] != t}
    finish(t, reason or outcome)
    # The statements that were queued behind a failed one are dropped.
    my.done[t] = len(my.sent[t])

# Locks. "G" locks a gap, and only blocks inserts.

def is_gap(key):
    return my.versions[key][-1].value is None and my.versions[key][-1].writer in my.commit_order

def gap_around(key):
    return [end for end in my.versions if all(is_gap(it) for it in my.versions if min(key, end) <= it <= max(key, end))]

def blockers(t, key, mode):
    if (t, key, mode) in my.locks or (t, key, "X") in my.locks:
        return []
    rivals = list(my.locks)
    if IS_MYSQL and not is_gap(key):
        # InnoDB lets no request pass one that is already waiting.
        queue = list(my.waiting) + [t]
        rivals += [(other,) + my.waiting[other][:2] for other in queue[:queue.index(t)]]
    return sorted({other for other, row, held in rivals if other != t and row == key and "X" in (held, mode)})

def grant(t, key, mode):
    if (t, key, mode) not in my.locks and (t, key, "X") not in my.locks:
        my.locks.add((t, key, mode))
        record(t, "lock", key, mode)

def lock(t, key, mode):
    if others := blockers(t, key, mode):
        my.waiting[t] = (key, mode, others)
        for other in others:
            record(t, "wait", key, other)
        # A cycle in the waits-for graph aborts a transaction. Without it they wait for ever.
        while (cycle := deadlock([t], my.waiting)) and rule("detect-deadlocks"):
            victim = min(cycle, key = lambda it: weight(it)) if IS_MYSQL else t
            # A wait can close two cycles. The first victim's statement then follows that of t in the schedule.
            abort(t, "deadlock") if victim == my.schedule[-1][0] else roll_back(victim, "deadlock")
        return False
    # Shared locks are held until the transaction ends. Without it locking gives only read committed.
    if mode == "S" and rule("hold-shared-locks"):
        grant(t, key, mode)
    # Exclusive locks are held until the transaction ends. Without it a dirty write replaces an uncommitted version.
    if mode == "X" and rule("hold-write-locks"):
        grant(t, key, mode)
    return True

def deadlock(path, waiting):
    """Extends a path of waiting transactions to a cycle."""
    for other in waiting[path[-1]][2] if path[-1] in waiting else []:
        if cycle := path if other == path[0] else other not in path and deadlock(path + [other], waiting):
            return cycle
    return None

def weight(t):
    """InnoDB aborts the transaction with the fewest writes, kinds of row lock and table locks."""
    modes = {mode for holder, _, mode in my.locks if holder == t} - {"G"}
    return write_count(t) + len(modes) + len(modes | {my.waiting[t][1]})

def write_count(t):
    return len([it for row in my.versions.values() for it in row if it.writer == t])

# Serializable snapshot isolation (SSI).

def track_read(t, s):
    """PostgreSQL marks the table for a scan. For a lookup it marks the version, and the page of the index."""
    marks = ["table" if s.key is None else "index" if IS_POSTGRES else f"key {s.key}"]
    writers = [other for other, it in my.running.items() if it.verb == "insert" and s.key is None]
    for key, version in s.todo:
        marks += [f"version {version.time}"] if version.value is not None else []
        writers += [it.writer for it in my.versions[key] if not is_visible(it, t)]
    my.read_marks |= {(t, mark) for mark in marks}
    for writer in writers:
        add_conflict(t, writer)
    if writers or any(it.value is not None for key, _ in s.todo for it in my.versions[key]):
        survives(t)

def track_write(t, targets):
    for reader, target in my.read_marks:
        if target in targets and my.outcome[reader] != "aborted" and reader not in my.snapshots[t]:
            add_conflict(reader, t)
    return survives(t)

def add_conflict(reader, writer):
    if reader != writer and (reader, writer) not in my.conflicts and not my.doomed & {reader, writer}:
        my.conflicts.append((reader, writer))
        if any(is_dangerous(reader, writer, other) or is_dangerous(other, reader, writer) for other in my.outcome):
            my.doomed.add(reader if writer in my.commit_order else writer)

def is_dangerous(reader, pivot, writer):
    """True for two successive rw-dependencies whose last transaction has committed first."""
    if not {(reader, pivot), (pivot, writer)} <= set(my.conflicts) or writer not in my.commit_order or reader in my.doomed:
        return False
    earlier = my.commit_order[:my.commit_order.index(writer)]
    is_read_only = reader in my.commit_order and write_count(reader) == 0
    return reader not in earlier and pivot not in earlier and (not is_read_only or writer in my.snapshots[reader])

def survives(t):
    # Two successive rw-dependencies abort a transaction, usually the pivot between them. Without it SSI allows write skew.
    return abort(t, "rw-dependencies") if t in my.doomed and rule("abort-pivots") else True

# The sessions. A transaction begins with its first statement.

def action_step_T1():
    """T1 sends its next statement."""
    send_statement(1)

def action_step_T2():
    """T2 sends its next statement."""
    send_statement(2)

def action_step_T3():
    """T3 sends its next statement."""
    send_statement(3)

def send_statement(t):
    sent = my.sent[t]
    if not my.versions or t > len(my.scripts) or sent and sent[-1].upper().strip("; ") in ("COMMIT", "ROLLBACK"):
        return
    script = my.scripts[t - 1]
    sent.append((script + ["COMMIT"])[len(sent)] if script else chosen_statement(t, len(sent)))
    # A waiting session queues its statements. Waiters go on first, in the order of their arrival.
    while ready := [it for it in my.waiting if is_woken(it)] or [
            it for it in my.sent if my.done[it] < len(my.sent[it]) and it not in my.waiting]:
        execute(ready[0])

def chosen_statement(t, count):
    reads = [get(1), get(2), get(3), select(f"{VALUE} > 15"), select()]
    value = 30 + 10 * count + t
    menu = {
        "SELECT": reads,
        "SELECT … FOR UPDATE": [sql + " FOR UPDATE" for sql in reads],
        "UPDATE": [put(key, new) for new in (value, f"{VALUE} + 1") for key in (1, 2, 3)] + [
            f"UPDATE {TABLE} SET {VALUE} = {t} WHERE {VALUE} > 15"],
        "INSERT": [add(3, value), add(4, value), add(4, t)],
        "DELETE": [f"DELETE FROM {TABLE} WHERE {where}" for where in (f"{KEY} = 1", f"{KEY} = 2", f"{VALUE} > 15")],
    }
    kinds = (list(menu) if count < statements else []) + ["COMMIT", "ROLLBACK"]
    kind = choose(kinds)
    if kind not in menu:
        return kind
    statement = choose(menu[kind])
    return statement

def is_woken(t):
    key, mode, awaited = my.waiting[t]
    others = blockers(t, key, mode)
    return not others or not set(others) <= set(awaited)

def execute(t):
    is_new = t not in my.running
    if is_new:
        last = ([[]] + [rows for by, sql, rows in my.results if by == t and "SELECT" in sql.upper()])[-1]
        guard, sql = split_guard(my.sent[t][my.done[t]])
        is_active = my.outcome.setdefault(t, "active") == "active"
        sql = sql.replace(":read", str(last[0][1])) if is_active and last else sql
        if my.errors or not is_active or ":read" in sql or guard not in (None, len(last)):
            record(t, "statement", sql)
            record(t, "skip")
            my.done[t] += 1
            return
        my.running[t] = parse(sql)
    s, start = my.running[t], len(my.schedule)
    record(t, "statement", s.sql)
    if s.verb in ("commit", "rollback"):
        return commit(t) if s.verb == "commit" else abort(t)
    if is_new:
        plan(t, s)
    while s.todo:
        key, version = s.todo[0]
        if t not in my.running or not (insert_row(t, s, key) if s.verb == "insert" else
                visit_snapshot_row(t, s, key, version) if uses_snapshot(s) else visit_newest_row(t, s, key)):
            return
        s.todo.pop(0)
        my.waiting.pop(t, None)
    my.schedule[start] = (t, "statement", s.sql, result_text(s))
    finish(t, sorted(s.found) if s.verb == "select" else len(s.found))

def finish(t, result):
    my.waiting.pop(t, None)
    if t in my.running:
        my.results.append((t, my.running.pop(t).sql, result))
        my.done[t] += 1

def result_text(s):
    if s.verb == "select" and s.found:
        return " ".join(f"({key}, {value})" for key, value in sorted(s.found))
    return {0: "no rows", 1: "1 row"}.get(len(s.found), ("{} rows", len(s.found)))

def record(t, kind, key = None, value = None):
    my.schedule.append((t, kind, key, value))

# The guarantees. They use neither the locks nor the snapshots of the store.

def always_isolation(everyone):
    """The transactions get what their isolation level guarantees."""
    ended, committed, first_snapshot, writers = {0}, {0}, {}, {}
    for entry in everyone[0].schedule:
        t, kind, key = entry[:3]
        if kind == "statement":
            sql = key.upper()
        elif kind == "snapshot":
            first_snapshot.setdefault(t, committed | {t})
        elif kind in ("commit", "abort"):
            ended, committed = ended | {t}, committed | {t if kind == "commit" else 0}
        elif kind == "write":
            rivals = writers.setdefault(key, set()) - {t}
            if rivals - ended:
                return "A transaction has overwritten a value that was not committed."
            if USES_SI and t and t not in writers[key] and "INSERT" not in sql and rivals & committed - first_snapshot[t]:
                return "A transaction has overwritten a value that is not in its snapshot."
            writers[key].add(t)
        elif kind in ("read", "miss") and level != "read-uncommitted":
            if entry[4] not in committed | {t}:
                return "A transaction has read a value that was not committed."
            if KEEPS_SNAPSHOT and "SELECT" in sql and "UPDATE" not in sql and entry[4] not in first_snapshot[t]:
                return "A transaction has read a value that is not in its snapshot."
    if (USES_SSI or LOCKS_READS) and not is_serializable(everyone[0]):
        return "No serial order of the committed transactions gives the same reads and versions."
    return True

def is_serializable(node):
    results = [(t, parse(sql), result) for t, sql, result in node.results if t in node.commit_order and result != "committed"]
    final = {key: it.value for key, row in node.versions.items() for it in row if it.writer in node.commit_order}
    return any(final == replay({key: node.rows.get(key) for key in final}, [it for t in order for it in results if it[0] == t])
               for order in permutations(node.commit_order[1:]))

def replay(rows, results):
    """The rows after running statements one by one, or None if a statement gives another result."""
    for _, s, result in results:
        found = [(key, value) for key, value in rows.items()
                 if s.key in (None, key) and (value is None if s.verb == "insert" else matches(s.condition, value))]
        if result != (found if s.verb == "select" else len(found)):
            return None
        rows |= {key: changed(s, value) for key, value in found if s.verb != "select"}
    return rows

def always_known_sql(everyone):
    """The scripts use only SQL that the model knows."""
    return not everyone[0].errors or everyone[0].errors[0]

def always_no_deadlock(everyone):
    """No transactions wait for each other in a cycle."""
    return not any(deadlock([t], everyone[0].waiting) for t in everyone[0].waiting) or "The transactions wait for each other."

# The figure. Nothing from here on changes a run.

LEVELS = [(database, name) for database in ("PostgreSQL", "MySQL") for name in ("read committed", "repeatable read", "serializable")] + [
    ("Textbook", name) for name in ("read uncommitted", "read committed", "snapshot isolation", "two-phase locking", "serializable SI")]
# An anomaly, the example that provokes it, and the order in which the transactions take steps.
TESTS = [("G0", "g0", "122112"), ("G1a", "g1a", "12122"), ("G1b", "g1b", "121122"), ("G1c", "g1c", "121212"),
         ("OTV", "otv", "112132323"), ("PMP", "pmp", "12211"), ("PMP", "pmp-write", "122122"), ("P4", "p4", "121212"),
         ("G-single", "g-single", "1222211"), ("G-single", "g-single-write", "12222111"),
         ("G2-item", "g2-item", "121212"), ("G2", "g2", "121212")]
show(arrange = "versions", schedule = "shown_schedule", titles = "titles", gauge = "gauge")
show(levels = "LEVELS", setting = "level")
show(anomalies = "TESTS", setting = "example")
show(table = "committed_rows", rows = 4, span = "latest", sentence = "sentence")

def label(key):
    return f"{KEY} {key}" if KEY == "id" and key is not None else key

def shown_schedule():
    """Gives each miss the values of its row that would have matched."""
    written = {key: {it[3] for it in my.schedule if it[1:3] == ("write", key)} for key in my.versions}
    return [(0, "statement", "CREATE TABLE " + TABLE, None)] + [
        it if it[1] == "statement" else it[:2] + (label(it[2]),) + it[3:5] + (
            ([value for value in written[it[2]] if matches(it[5], value)],) if it[1] == "miss" else ()) for it in my.schedule]

def latest():
    return ([None] + [(f"T{it[0]} {it[2].split(' ')[0]}", "") for it in my.schedule if it[1] == "statement"])[-1]

def is_story():
    return TABLE != "t" and my.rows == ROWS and my.scripts == example_scripts()

def titles():
    stories = {"doctors": ["Alice leaves", "Bob leaves"], "rollback": ["rolls back", "only reads"],
               "transfer": ["adds the balances", "moves 40"], "bookings": ["books room 7"] * 2}
    return stories.get(example, ["deposits 10", "deposits 20"]) if is_story() else [""] * len(my.scripts or [])

def committed_rows():
    return {label(key): last_committed(key).value for key in my.versions if last_committed(key).value is not None}

def gauge():
    values, seen = list(committed_rows().values()), [it[3] for it in my.schedule if it[1] == "read"]
    if not is_story():
        return None
    if example == "doctors":
        return ["Doctors on call", (sum(values), "must be ≥ 1", "" if sum(values) else "bad")]
    if example == "bookings":
        return ["Bookings of room 7", (values.count(7), "must be ≤ 1", "bad" if values.count(7) > 1 else "")]
    if example == "transfer":
        return compared("T1’s sum", sum(seen) if len(seen) == 2 else None, 100)
    if example == "rollback":
        return compared("T2 has read", seen[0] if seen else None, 100)
    return compared("Balance", values[0], 100 + 10 * sum(my.commit_order))

def compared(name, value, right):
    state = "open" if value is None else "" if value == right else "bad"
    return [name, ("?" if value is None else value, ("must be {}", right), state)]

ABORTS = {
    None: "T{} rolls back",
    "concurrent update": "T{} is aborted, as the row has changed since its snapshot",
    "deadlock": "T{} is aborted to end a deadlock",
    "rw-dependencies": "T{} is aborted, as its rw-dependencies could form a cycle",
    "duplicate key": "T{} rolls back, as the key already exists",
    "crash": "T{} is rolled back after the crash",
}

def sentence(event, before):
    words = [text for it in my.schedule[len(before.schedule):] if (text := described(it[0], it[1], it[2], it[3], before))]
    if my.errors:
        return {"says": my.errors[0][:-1]}
    if event["kind"] == "start" and len(words) == 3:
        return {"says": "T1, T2 and T3 are rolled back after the crash"}
    if words:
        return {"says": words[0] if len(words) == 1 else ("{}; then {}", words[0], words[1])}
    if not event["kind"].startswith("action"):
        return "has only its initial rows" if event["kind"] == "start" and len(my.outcome) == 1 else None
    t = int(event["kind"][-1])
    return {"says": ("T{} still waits, and queues its statement" if my.sent != before.sent else "T{} has no further statement", t)}

def described(t, kind, key, value, before):
    if kind == "statement" and value:
        verbs = {"select": "T{} selects {}", "update": "T{} updates {}", "insert": "T{} inserts {}", "delete": "T{} deletes {}"}
        return (verbs[parse(key).verb], t, value)
    if kind == "wait" and t in my.waiting and key == my.waiting[t][0] and [value] == blockers(t, key, my.waiting[t][1])[:1]:
        # The holder keeps its gap lock after it has inserted the row, but others then wait for the row.
        needs_gap = is_gap(key) and (value, key, "G") in my.locks
        return ("T{} waits for T{}’s gap lock on {}" if needs_gap else "T{} waits behind T{} for {}", t, value, label(key))
    if kind == "skip" and before.outcome.get(t) == "aborted":
        return ("T{} skips a statement, as it has been aborted", t)
    if kind == "skip":
        return ("T{} skips a statement, as it has not read the rows that it expects", t)
    return (ABORTS[value], t) if kind == "abort" else ("T{} commits", t) if kind == "commit" else None
