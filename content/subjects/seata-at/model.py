"""Seata AT: each update commits at once, with images of the row. A global rollback restores the earlier image."""

TC, STOCK, ORDERS, JOB = 0, 1, 2, 3
ITEMS = 10
cluster(nodes=["TC", "Stock", "Orders", "Job"], messages_outrun_timers=True)
assert node_count() == 4, "The nodes are the TC, Stock, Orders and a job."
settings(job=["sells", "restocks"])  # Whether the job takes an item from the stock, or adds one.
budget(timers=1, drops=1, crashes=1)

disk(holder=None, statuses={})  # The TC: the row's global lock, and the global transactions.
disk(stock=ITEMS, undo_log={})  # Stock: the row, and its images before and after each update.
disk(ledger={})  # Stock: the net change by each writer. It is no part of Seata.
memory(uncommitted=None)  # Stock: the local transaction that holds the row lock.
disk(stage="new")  # A writer. Its node's number serves as the id of its global transaction.
show(node="xid")

# Orders and the job. Each updates the row once, and may then commit or roll back.

def action_update_row():
    """The writer asks Stock to change the row, once."""
    if me in [ORDERS, JOB] and my.stage == "new":
        # Every writer of the row takes the global lock. Without it the job can make another's rollback fail.
        is_global = me == ORDERS or rule("global-lock")
        my.stage = "updating" if is_global else "ended"
        send(STOCK, Update(change=1 if me == JOB and job == "restocks" else -1, is_global=is_global))

def on_Answer(sender, is_updated):
    if my.stage == "updating":
        my.stage = "updated" if is_updated else "ended"

def action_global_commit():
    """The writer commits its global transaction."""
    end("commit")

def action_global_rollback():
    """The writer rolls back its global transaction, as if a later step had failed."""
    end("rollback")

def end(outcome):
    if my.stage == "updated":
        my.stage = "ended"
        send(TC, End(outcome=outcome))

# Stock: a service with its database, behind Seata's data source proxy.

def on_Update(sender, change, is_global):
    if sender in my.ledger:
        return
    my.ledger[sender] = 0
    if my.uncommitted is not None:
        send(sender, Answer(is_updated=False))
    elif is_global:
        my.uncommitted = (sender, change)
        send(TC, Register(xid=sender))
        set_timer("lock", 300)
    else:
        commit_locally(sender, change)

def on_Lock(sender, xid, is_granted):
    if my.uncommitted is not None and my.uncommitted[0] == xid:
        # A rollback that came first has left a marker, whose key makes this commit fail.
        end_local_transaction(is_granted and xid not in my.undo_log)

def timeout_lock():
    end_local_transaction(False)

def end_local_transaction(commits):
    xid, change = my.uncommitted
    my.uncommitted = None
    stop_timer("lock")
    if commits:
        my.undo_log[xid] = (my.stock, my.stock + change)
        commit_locally(xid, change)
    else:
        send(xid, Answer(is_updated=False))

def commit_locally(writer, change):
    my.stock += change
    my.ledger[writer] = change
    send(writer, Answer(is_updated=True))

def on_BranchCommit(sender, xid):
    my.undo_log.pop(xid, None)

def on_BranchRollback(sender, xid):
    if my.undo_log.get(xid) is None:
        my.undo_log[xid] = None
        send(TC, BranchResult(xid=xid, status="Rollbacked"))
    elif my.uncommitted is None:  # A rollback needs the row lock. If that is taken, the TC will ask again.
        send(TC, BranchResult(xid=xid, status=restore(xid)))

def restore(xid):
    before_image, after_image = my.undo_log[xid]
    # A rollback stops if the row matches neither image. Without it the rollback erases another writer's change.
    if my.stock not in [after_image, before_image] and rule("check-images"):
        return "RollbackFailed"
    my.stock = before_image
    my.ledger[xid] = 0
    del my.undo_log[xid]
    return "Rollbacked"

# The transaction coordinator (TC).

def on_Register(sender, xid):
    if my.holder is None and xid not in my.statuses:
        my.holder, my.statuses[xid] = xid, "Begin"
        set_timer("global", 1000)
    send(sender, Lock(xid=xid, is_granted=my.statuses.get(xid) == "Begin"))

def on_End(sender, outcome):
    if my.statuses.get(sender) == "Begin":
        if outcome == "commit":
            send(STOCK, BranchCommit(xid=sender))
            finish("Committed")
        else:
            roll_back()

def timeout_global():
    roll_back()

def roll_back():
    my.statuses[my.holder] = "Rollbacking"
    send(STOCK, BranchRollback(xid=my.holder))
    set_timer("global", 1000)

def on_BranchResult(sender, xid, status):
    if my.statuses.get(xid) == "Rollbacking":
        finish(status)

def finish(status):
    my.statuses[my.holder] = status
    stop_timer("global")
    if status != "RollbackFailed":  # After a failed rollback, the lock stays until a person repairs the row.
        my.holder = None

def on_start():
    if my.statuses.get(my.holder) in ["Begin", "Rollbacking"]:
        set_timer("global", 1000)

# What must hold.

def due_stock(everyone):
    statuses, ledger = everyone[TC].statuses, everyone[STOCK].ledger
    return ITEMS + sum(change for writer, change in ledger.items() if statuses.get(writer) != "Rollbacked")

def always_stock_adds_up(everyone):
    """The row reflects exactly the updates that have not been rolled back."""
    return everyone[STOCK].stock == due_stock(everyone)

def always_rollback_succeeds(everyone):
    """No global rollback fails."""
    return "RollbackFailed" not in everyone[TC].statuses.values()

def eventually_global_lock_free(everyone):
    """The global lock is released in the end."""
    return everyone[TC].holder is None

def sometimes_both_commit(everyone):
    """Both writers change the row in some run."""
    ledger = everyone[STOCK].ledger
    return ledger.get(ORDERS, 0) != 0 and ledger.get(JOB, 0) != 0

def sometimes_uncommitted_visible(everyone):
    """A plain read can see an update that will be rolled back."""
    return "Rollbacking" in everyone[TC].statuses.values() and everyone[STOCK].stock != ITEMS

# The figure. Nothing from here on changes a run.

LOCKED, UNDOING, DATA = 1, 4, 3

show(arrange="lanes", order="lanes", role="no_role", band="held_value", stamp="remark", table="held_values", rows=3)
show(message="Update", label="update_label")
show(message="Answer", label="answer_label")
show(message="Register", label="lock?", colour="locked")
show(message="Lock", label="lock_label", colour="locked")
show(message="End", label="end_label")
show(message="BranchCommit", label="delete images")
show(message="BranchRollback", label="restore image", colour="undoing")
show(message="BranchResult", label="result_label", colour="undoing")
show(main="is_main")

def lanes():
    return [ORDERS, TC, STOCK, JOB]

def no_role():
    return ""

def locked():
    return LOCKED

def undoing():
    return UNDOING

def is_main(message):
    return message["kind"] != "Answer" or not message["is_updated"]

def update_label(change):
    return "UPDATE +1" if change > 0 else "UPDATE −1"

def answer_label(is_updated):
    return "ok" if is_updated else "failed"

def lock_label(is_granted):
    return "granted" if is_granted else "refused"

def end_label(outcome):
    return "global commit" if outcome == "commit" else "global rollback"

def result_label(status):
    return "ok" if status == "Rollbacked" else "dirty row"

def held_value(nodes):
    if me == STOCK:
        text = ("{} in stock", my.stock)
        if my.stock != due_stock(nodes):
            return (text, ("must be {}", due_stock(nodes)), "bad", DATA)
        return (text, "", "", DATA)
    if me != TC:
        return None
    if my.holder is None:
        return ("no lock", "", "open")
    status = my.statuses[my.holder]
    if status == "RollbackFailed":
        return ("rollback failed", "", "bad", UNDOING)
    if status == "Rollbacking":
        return ("rolling back", "", "", UNDOING)
    return ("locked for Orders" if my.holder == ORDERS else "locked for Job", "", "", LOCKED)

def held_values(nodes):
    if me not in [TC, STOCK]:
        return []
    images = [(("images {} → {}", pair[0], pair[1]), "", "open") for pair in my.undo_log.values() if pair is not None]
    return [held_value(nodes)] + images

def remark(message):
    if message["kind"] == "Lock" and my.uncommitted is not None and my.uncommitted[0] == message["xid"]:
        if message["is_granted"] and message["xid"] not in my.undo_log:
            return ("", ("images {} → {}", my.stock, my.stock + my.uncommitted[1]))
    if message["kind"] == "BranchRollback" and my.undo_log.get(message["xid"]) is not None and my.uncommitted is None:
        before_image, after_image = my.undo_log[message["xid"]]
        if my.stock not in [before_image, after_image] and rule("check-images"):
            return ("", ("expected {} here", after_image))
    return None

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before, sent):
    if me == TC:
        return tc_sentence(event, before, sent)
    if me == STOCK:
        return stock_sentence(event, before, sent)
    if event["kind"] == "action_update_row" and sent:
        if sent[0]["is_global"]:
            return {"says": ("{node} sends its update within a global transaction", me), "rule": None}
        return {"says": ("{node} sends its update outside any global transaction", me)}
    if event["kind"].startswith("action_") and sent:
        wish = "{node} asks {node} to commit" if sent[0]["outcome"] == "commit" else "{node} asks {node} to roll back"
        return {"says": (wish, me, TC)}
    if event["kind"] == "Answer":
        return "learns that the row has changed" if event["is_updated"] else "learns that its update has failed"
    return None

def tc_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "Register":
        return ("gives the global lock to {node}", my.holder) if sent[0]["is_granted"] else "refuses the global lock"
    if kind == "timeout_global":
        return {"says": ("{node} gets no answer in time, and {}", me, "asks for the rollback")}
    if kind not in ["End", "BranchResult"]:
        return None
    if my.statuses == before.statuses:
        return {"ignores": "it has already decided"}
    if my.holder is None:
        return "releases the global lock"
    return "asks for the rollback" if kind == "End" else "stops retrying, and keeps the global lock"

def stock_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "Update":
        if not sent:
            return {"ignores": "it has seen this request before"}
        if my.stock != before.stock:
            return ("commits {} without the global lock", my.stock)
        return "updates the row, but does not commit yet" if before.uncommitted is None else "finds the row locked"
    if kind == "Lock" and sent:
        return ("commits {} with both images", my.stock) if my.stock != before.stock else "rolls back locally"
    if kind == "timeout_lock":
        return {"says": ("{node} gets no answer in time, and {}", me, "rolls back locally")}
    if kind == "BranchCommit" and my.undo_log != before.undo_log:
        return "deletes both images"
    if kind != "BranchRollback":
        return None
    if not sent:
        return "finds the row locked"
    if before.undo_log.get(event["xid"]) is None:
        return "finds no images, and leaves a marker"
    if sent[0]["status"] == "RollbackFailed":
        return ("finds {}, which matches neither image", my.stock)
    if my.stock == before.stock:
        return "finds the before image in the row, and changes nothing"
    return ("restores the before image, {}", my.stock)

def why_stock_adds_up(everyone):
    stock = everyone[STOCK].stock
    return ("{node} has {} items, but must have {}", STOCK, stock, due_stock(everyone))

def why_rollback_succeeds(everyone):
    return ("the rollback of {node} has failed, because another writer changed the row", everyone[TC].holder)
