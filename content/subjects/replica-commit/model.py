"""Commits that wait: the primary confirms a write once its replicas have received it, or once they have applied it."""

PRIMARY, ALICE, REPLICA_1, REPLICA_2 = 0, 1, 2, 3
assert node_count() in [3, 4], "The nodes are a primary, Alice, and one or two replicas."
REPLICAS = [REPLICA_1] if node_count() == 3 else [REPLICA_1, REPLICA_2]
settings(
    read_at=["replica", "primary"],  # Where Alice reads after her write.
    stays_down=0,  # With 1, a search crashes only a replica, and never restarts it.
)
cluster(nodes=["primary", "Alice", "replica", "replica"], max_copies=1, messages_outrun_timers=True)
cluster(may_crash=REPLICAS if stays_down else [PRIMARY] + REPLICAS, restarts=not stays_down)
budget(timers=2, crashes=1)

disk(log=[1], applied=1)  # A server: the values of x that it has received, and how many of them it has applied.
memory(reports={}, is_committing=False)  # The primary: how far each replica is, and whether a commit waits.
disk(stage="new", result=None)  # Alice.

def on_start():
    if my.stage in ["writing", "reading"]:
        set_timer("retry", 1000)
    apply_later()

# Alice writes x = 2, and then reads x. She carries no position, and repeats a request after a timeout.

def action_write():
    """Alice sets x to 2."""
    if me == ALICE and my.stage == "new":
        my.stage = "writing"
        ask()

def action_read():
    """Alice reads x after her write."""
    if my.stage == "written":
        my.stage = "reading"
        ask()

def ask():
    if my.stage == "writing":
        send(PRIMARY, Update(value=2))
    else:
        send(PRIMARY if read_at == "primary" else choose(REPLICAS), Select())
    set_timer("retry", 1000)

def timeout_retry():
    ask()

def on_Ok(sender):
    if my.stage == "writing":
        my.stage = "written"
        stop_timer("retry")

def on_Row(sender, value):
    if my.stage == "reading":
        my.stage, my.result = "done", value
        stop_timer("retry")

# The primary. A repeated UPDATE only sends the log again.

def on_Update(sender, value):
    if value != my.log[-1]:
        my.log.append(value)
        my.applied = len(my.log)
    my.is_committing = True
    for replica in REPLICAS:
        send(replica, Log(values=my.log))
    confirm_if_replicated()

def on_Report(sender, received, applied):
    # Only a replica that has applied the write counts. Without it a replica acknowledges, and returns the old value.
    position = applied if applied == received or rule("commit-waits-for-apply") else received
    my.reports[sender] = max(position, my.reports.get(sender, 0))
    confirm_if_replicated()

def confirm_if_replicated():
    if my.is_committing and is_replicated():
        my.is_committing = False
        send(ALICE, Ok())

def is_replicated():
    ready = [replica for replica in REPLICAS if my.reports.get(replica, 0) >= len(my.log)]
    if len(ready) == len(REPLICAS):
        return True
    # A commit waits for replicas. Without it replication is asynchronous, and a read can overtake the log.
    if not rule("commit-waits"):
        return True
    # A commit waits for every replica that serves reads. Without it a read can go to the other replica.
    return len(ready) > 0 and not rule("commit-waits-for-all")

# A replica reports when it has received the log, and again when it has applied it.

def on_Log(sender, values):
    if len(values) > len(my.log):
        my.log = values
        apply_later()
    report()

def apply_later():
    if my.applied < len(my.log):
        set_timer("apply", 300)

def timeout_apply():
    my.applied = len(my.log)
    report()

def report():
    send(PRIMARY, Report(received=len(my.log), applied=my.applied))

def on_Select(sender):
    send(sender, Row(value=my.log[my.applied - 1]))

# What must hold.

def always_reads_own_writes(everyone):
    """Read your writes: a read reflects every write that was confirmed to its session."""
    return everyone[ALICE].result != 1

def eventually_requests_end(everyone):
    """Every read and write is answered in the end."""
    return everyone[ALICE].stage == "done"

def sometimes_new_value_read(everyone):
    """A user reads a written value in some run."""
    return everyone[ALICE].result == 2

def sometimes_commit_waits(everyone):
    """The price of fresh reads at replicas is a commit that waits."""
    return everyone[PRIMARY].is_committing or read_at == "primary"

# The figure. Nothing from here on changes a run.

show(arrange="lanes", order="lanes", role="no_role", band="state")
show(message="Update", label="UPDATE x = {value}", colour="value")
show(message="Ok", label="ok")
show(message="Log", label="log_label", colour="log_colour")
show(message="Report", label="report_label")
show(message="Select", label="SELECT")
show(message="Row", label="x = {value}", colour="value")
show(table="card", rows=1)

def lanes():
    return [ALICE, PRIMARY] + REPLICAS

def no_role():
    return ""

def log_label(values):
    return ("log: x = {}", values[-1])

def log_colour(values):
    return values[-1]

def report_label(received, applied):
    return ("applied {}", applied) if applied == received else ("received {}", received)

def state():
    if me == ALICE:
        return user_state()
    value = my.log[my.applied - 1]
    if my.is_committing:
        return ("commit waits", "", "open")
    if my.applied < len(my.log):
        return (("x = {} · received {}", value, my.log[-1]), "", "", value)
    return (("x = {}", value), "", "", value)

def user_state():
    if my.result is None:
        return None
    if my.result == 1:
        return (("read {}", 1), ("wrote {}", 2), "bad", 1)
    return (("read {}", my.result), "", "", my.result)

def card():
    return [] if state() is None else [state()]

# The captions of steps, and the reason for a violation.

show(sentence="sentence")

def sentence(event, before, sent):
    if me == ALICE:
        return user_sentence(event, before, sent)
    kind = event["kind"]
    if kind in ["Update", "Report"] and any(message["kind"] == "Ok" for message in sent):
        return "confirms the write"
    if kind == "Update":
        return "lets the commit wait"
    if kind == "Report":
        return "keeps waiting" if my.is_committing else {"does": "has no commit waiting", "rule": None}
    if kind == "Log" and my.log != before.log:
        return "stores it, but has not applied it yet"
    if kind == "timeout_apply":
        return {"says": ("{node} applies x = {}, and reports that", me, my.log[-1])}
    if kind == "Select":
        return ("has applied position {}", my.applied)
    return None

def user_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "action_write" and sent:
        return {"says": ("{node} asks {node} to set x to {}", me, PRIMARY, 2)}
    if kind == "action_read" and sent:
        return {"says": ("{node} asks {node} for x", me, sent[0]["receiver"])}
    if kind == "timeout_retry":
        return {"says": ("{node} has no answer in time, and asks {node}", me, sent[0]["receiver"])}
    if kind not in ["Ok", "Row"]:
        return None
    if my.stage == before.stage:
        return {"ignores": "that request has ended"}
    return ("learns that the write of x = {} has succeeded", 2) if kind == "Ok" else ("reads x = {}", my.result)

def why_reads_own_writes(everyone):
    return ("{node} reads x = {} after writing x = {}", ALICE, everyone[ALICE].result, 2)
