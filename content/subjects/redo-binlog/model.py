"""Redo log and binlog: MySQL commits in two phases, so that its row and its replica agree after a crash."""

# MySQL and its two logs are one machine. A write in flight is not on the disk yet.
CLIENT, MYSQL, REDO, BINLOG, REPLICA = 0, 1, 2, 3, 4
settings(
    failure=["power", "process"],  # What a crash is. A power failure may lose writes in flight, a process crash cannot.
    first_log=["redo", "binlog"],  # The log that is written first if there is no prepare phase.
)
cluster(nodes=["Client", "MySQL", "Redo log", "Binlog", "Replica"], may_crash=[MYSQL])
cluster(crash_loses_messages=failure == "power")
assert node_count() == 5, "The nodes are a client, MySQL, its redo log, its binlog and a replica."
budget(crashes=2)

OLD, NEW = 1, 2  # The client's open transaction has changed x from 1 to 2.

disk(has_asked=False, has_ok=False)  # The client.
memory(phase="starting", steps=[], x=OLD)  # MySQL. The first of its steps is under way; x is the committed value.
disk(handed_over=set())  # The records that the operating system has got from MySQL.
disk(records=set(), is_reopened=False)  # Each log.
disk(copy=OLD)  # The replica's value of x.

# The client.

def action_commit():
    """The client commits its transaction."""
    if me == CLIENT and not my.has_asked:
        my.has_asked = True
        send(MYSQL, Commit())

def on_CommitOk(sender):
    my.has_ok = True

# MySQL commits. A step is a record, and whether MySQL waits until that record is on the disk.

def steps_of_a_commit():
    # MySQL flushes the redo log: innodb_flush_log_at_trx_commit = 1. Without it only the replica may get the change.
    flushes_redo = rule("flush-redo-log")
    # MySQL flushes the binlog: sync_binlog = 1. Without it the replica may never get the change.
    binlog = ("event", rule("sync-binlog"))
    # MySQL prepares, writes the binlog, and then commits. Without it a crash leaves the change in only one log.
    if rule("prepare-before-binlog"):
        return [("prepare", flushes_redo), binlog, ("commit", False)]  # Recovery can repeat the last step.
    redo = ("commit", flushes_redo)
    return [redo, binlog] if first_log == "redo" else [binlog, redo]

def on_Commit(sender):
    if my.phase == "open":  # A crash ends the client's session.
        my.phase, my.steps = "committing", steps_of_a_commit()
        take_steps()

def take_steps():
    while my.steps:
        record, waits = my.steps[0]
        send(BINLOG if record == "event" else REDO, LogWrite(record=record, fsync=waits))
        my.handed_over.add(record)
        if waits:
            return
        my.steps.pop(0)
    my.phase, my.x = "committed", NEW
    send(CLIENT, CommitOk())

def on_Synced(sender, record):
    if my.steps and my.steps[0][0] == record:
        my.steps.pop(0)
        take_steps()

# MySQL recovers.

def on_start():
    if me == MYSQL and not is_restart():
        my.phase = "open"

def action_recover(everyone):
    """The restarted MySQL reads both logs, and settles a prepared transaction."""
    redo, binlog = everyone[REDO], everyone[BINLOG]
    if me != MYSQL or my.phase != "starting":
        return
    if failure == "process" and not my.handed_over <= redo.records | binlog.records:
        return  # The operating system has survived, so recovery sees all that MySQL wrote.
    redo.is_reopened, binlog.is_reopened = True, True  # No write from before the crash can arrive later.
    if redo.records == {"prepare"}:
        # Recovery commits a prepared transaction that is in the binlog. Without it a replicated change is rolled back.
        is_committed = "event" in binlog.records and rule("consult-binlog")
        redo.records.add("commit" if is_committed else "rollback")
    my.phase, my.x = "recovered", NEW if "commit" in redo.records else OLD

# The logs and the replica.

def on_LogWrite(sender, record, fsync):
    if my.is_reopened:
        return
    my.records.add(record)
    if fsync:
        send(sender, Synced(record=record))
    if me == BINLOG:
        send(REPLICA, Replicate(value=NEW))

def on_Replicate(sender, value):
    my.copy = value

# What must hold.

def replayed(everyone):
    return NEW if everyone[BINLOG].records else OLD

def differs_from_binlog(everyone):
    return everyone[MYSQL].phase == "recovered" and everyone[MYSQL].x != replayed(everyone)

def lacks_commit(everyone):
    return everyone[MYSQL].phase == "recovered" and everyone[CLIENT].has_ok and everyone[MYSQL].x == OLD

def always_equals_binlog(everyone):
    """After recovery, MySQL has the value that a replay of its binlog gives."""
    return not differs_from_binlog(everyone)

def always_commit_survives(everyone):
    """After recovery, MySQL has the transaction if the client got an ok."""
    return not lacks_commit(everyone)

def eventually_replica_agrees(everyone):
    """In the end MySQL runs, and the replica has the same value."""
    mysql = everyone[MYSQL]
    return mysql.phase in ["committed", "recovered"] and mysql.x == everyone[REPLICA].copy

def sometimes_commit_confirmed(everyone):
    """The client gets an ok in some run."""
    return everyone[CLIENT].has_ok

def sometimes_committed_without_ok(everyone):
    """After recovery, a transaction can be committed although the client has no ok."""
    return everyone[MYSQL].phase == "recovered" and everyone[MYSQL].x == NEW and not everyone[CLIENT].has_ok

# The figure. Nothing from here on changes a run.

LANES = [CLIENT, REDO, MYSQL, BINLOG, REPLICA]
show(arrange="lanes", order="LANES", role="no_role", band="held_value", stamp="remark")
show(message="Commit", label="COMMIT")
show(message="CommitOk", label="ok")
show(message="LogWrite", label="write_label", colour="write_colour")
show(message="Synced", label="on disk")
show(message="Replicate", label="x = {value}", colour="value")
show(main="is_main", table="held_values", rows=1)

def no_role():
    return ""

def is_main(message):
    return message["kind"] != "Synced"

def write_label(record, fsync):
    if record == "event":
        return "x = 2, fsync" if fsync else "x = 2"
    if record == "prepare":
        return "prepare, fsync" if fsync else "prepare record"
    return "commit, fsync" if fsync else "commit record"

def write_colour(record):
    return 3 if record == "prepare" else NEW

def value_cell(value):
    return (("x = {}", value), "", "", value)

def redo_cell():
    if "commit" in my.records:
        return ("committed", "", "", NEW)
    if "rollback" in my.records:
        return ("rolled back", "", "", OLD)
    return ("prepared", "", "", 3) if my.records else ("empty", "", "open")

def held_value(nodes):
    if me == REDO:
        return redo_cell()
    if me == BINLOG:
        return value_cell(NEW) if my.records else ("empty", "", "open")
    if me == REPLICA:
        return value_cell(my.copy)
    if me == CLIENT:
        return ("told: x = 2", "", "", NEW) if my.has_ok else None
    if my.phase == "starting":
        return None
    if differs_from_binlog(nodes):
        return (("x = {}", my.x), "not in the binlog" if my.x == NEW else "binlog has 2", "bad")
    return (("x = {}", my.x), "commit lost", "bad") if lacks_commit(nodes) else value_cell(my.x)

def held_values(nodes):
    cell = held_value(nodes)
    return [cell] if cell else []

def remark(message):
    return ("obsolete", "", "gone") if my.is_reopened else None

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before, nodes, sent):
    kind = event["kind"]
    if me == MYSQL:
        return mysql_sentence(event, before, nodes, sent)
    if kind == "action_commit" and sent:
        return {"says": ("{node} has set x = 2, and asks {node} to commit", me, MYSQL)}
    if kind == "CommitOk":
        return "learns that the transaction is committed"
    if kind == "LogWrite" and my.is_reopened:
        return {"ignores": "this write is from before the crash"}
    return {"LogWrite": "now has this record on the disk", "Replicate": "applies the change"}.get(kind)

def mysql_sentence(event, before, nodes, sent):
    kind = event["kind"]
    if kind == "crash" and failure == "power":
        return {"says": ("The power fails: {node} loses its memory, and writes in flight may never arrive", me)}
    if kind == "crash":
        return {"says": ("The process of {node} dies. The operating system still completes its writes", me)}
    if kind == "start":
        return {"says": ("{node} starts again, and must recover first", me)}
    if kind == "action_recover" and my.phase != before.phase:
        return {"says": recovery_words(nodes[REDO].records, nodes[BINLOG].records)}
    if kind == "Commit" and not sent:
        return {"ignores": "this session has no open transaction"}
    if not sent:
        return None
    return {"does": "takes the next step of the commit" if my.steps else "completes the commit", "rule": None}

def recovery_words(redo, binlog):
    if not redo:
        return ("{node} finds no trace of the transaction in the redo log, and keeps x = 1", me)
    if "commit" in redo:
        return ("{node} recovers with the transaction committed: x = 2", me)
    if binlog:
        return ("{node} recovers with the transaction rolled back, although it is in the binlog", me)
    return ("{node} recovers with the transaction rolled back. It is not in the binlog", me)

def why_equals_binlog(everyone):
    return ("{node} has x = {}, but its binlog gives replicas x = {}", MYSQL, everyone[MYSQL].x, replayed(everyone))

def why_commit_survives(everyone):
    return ("{node} was told that x = 2 is committed, but {node} has x = 1", CLIENT, MYSQL)
