"""Viewstamped Replication Revisited: the primary rotates with the view, and no replica needs a disk."""

# Sections are those of Liskov and Cowling, 2012. The last two rules correct that paper.

promises = "linearizable"
settings(checkpoint_every = 10)  # After so many operations a checkpoint replaces their log entries.
settings(heartbeat = 150)  # Milliseconds between two heartbeats.
settings(election_timeout_min = 600)  # Shortest wait for the leader before an election, in milliseconds.
settings(election_timeout_max = 900)  # Longest wait for the leader before an election, in milliseconds.
tolerates(crash = "may_crash", disk_loss = True)

memory(role = "backup", status = "recovering", view = 0, last_normal_view = 0)
# The log has the entries after the checkpoint. An entry is (view, client, operation, key, value).
memory(log = [], op_number = 0, commit_number = 0, store = {}, client_table = {})
memory(checkpoint = (0, {}, {}))  # An op-number, with the store and the client table at that point.
memory(prepared = {}, quorum = {}, do_view_changes = {})
memory(crashes = [0] * node_count())  # The crash vector: the latest known nonce of each replica. Nonces rise.
ghost(requested = set(), committed = {}, latest = 0)

WINDOW = 16  # The properties remember so many committed operations.
PATIENCE_MIN = max(1, election_timeout_min)
PATIENCE_MAX = max(PATIENCE_MIN, election_timeout_max)

def on_start():
    # A restarted replica takes no part until it has recovered. Without it a quorum counts on a replica that
    # has forgotten what it prepared.
    if is_restart() and rule("recovery-protocol"):
        my.crashes[me] = nonce()
        timeout_recovery()
    else:
        enter(0, "normal")

def primary(view):
    return view % node_count()

def enter(view, status):
    my.view, my.status = view, status
    my.role = "primary" if status == "normal" and primary(view) == me else "backup"
    my.prepared, my.quorum, my.do_view_changes = {}, {}, {}
    if status == "normal":
        my.last_normal_view = view
    if my.role == "primary":
        stop_timer("silence")
        set_timer("idle", max(1, heartbeat))
    else:
        stop_timer("idle")
        set_timer("silence", PATIENCE_MIN, PATIENCE_MAX)

# §4.1 Normal operation.

def client_put(client, key, value):
    request(client, "put", key, value)

def client_get(client, key):
    request(client, "get", key, None)

def request(client, operation, key, value):
    latest, result = my.client_table.get(client[0], ((), None))
    if my.role != "primary":
        if my.status == "normal":
            redirect(client, primary(my.view))
    elif client == latest:
        reply(client, result)
    elif client > latest and all(client > entry[1] for entry in my.log if entry[1][0] == client[0]):
        ghost.requested.add((client, operation, key, value))
        my.log.append((my.view, client, operation, key, value))
        my.op_number += 1
        timeout_idle()
        on_PrepareOk(me, my.view, my.op_number)

def timeout_idle():
    """The primary repeats its last PREPARE, or sends COMMIT if no operation waits."""
    if my.op_number > my.commit_number:
        broadcast(Prepare(my.view, my.log[-1], my.op_number, my.commit_number))
    else:
        broadcast(Commit(my.view, my.commit_number))
    set_timer("idle", max(1, heartbeat))

def on_Prepare(sender, view, entry, op_number, commit_number):
    if catch_up(view, op_number - 1):
        if op_number > my.op_number:
            my.log.append(entry)
            my.op_number += 1
        acknowledge(commit_number)

def acknowledge(commit_number):
    if my.op_number > commit_number:
        send(primary(my.view), PrepareOk(my.view, my.op_number))
    execute(commit_number)

def on_PrepareOk(sender, view, op_number):
    if my.role == "primary" and view == my.view:
        my.prepared[sender] = max(op_number, my.prepared.get(sender, 0))
        my.prepared[me] = my.op_number
        if len(my.prepared) >= majority():
            execute(sorted(my.prepared.values())[-majority()])

def on_Commit(sender, view, commit_number):
    if catch_up(view, commit_number):
        execute(commit_number)

def execute(commit_number):
    while my.commit_number < min(commit_number, my.op_number):
        view, client, operation, key, value = my.log[my.commit_number - my.checkpoint[0]]
        my.commit_number += 1
        record(my.commit_number, (client, operation, key, value))
        if operation == "put":
            my.store[key] = value
        result = True if operation == "put" else my.store.get(key)
        my.client_table[client[0]] = (client, result)
        if my.role == "primary":
            reply(client, result)
        if my.commit_number >= my.checkpoint[0] + checkpoint_every:  # §5.1
            my.log = log_after(my.commit_number)
            my.checkpoint = (my.commit_number, dict(my.store), dict(my.client_table))

# §4.2 View changes.

def timeout_silence():
    """A backup has not heard from a primary for too long, and starts a view change."""
    join_view_change(my.view + 1)

def join_view_change(view):
    if view > my.view and my.status != "recovering":
        enter(view, "view-change")
        broadcast(StartViewChange(view, my.crashes))
    return view == my.view and my.status == "view-change"

def on_StartViewChange(sender, view, crashes):
    if is_current(sender, crashes) and join_view_change(view) and sender not in my.quorum:
        my.quorum[sender] = view
        if len(my.quorum) + 1 == majority():
            if primary(view) == me:
                on_DoViewChange(me, view, my.last_normal_view, state_after(0))
            else:
                send(primary(view), DoViewChange(view, my.last_normal_view, state_after(0)))

def on_DoViewChange(sender, view, last_normal_view, state):
    if join_view_change(view):
        my.do_view_changes[sender] = (last_normal_view, state)
        if me in my.do_view_changes and len(my.do_view_changes) >= majority():
            received = list(my.do_view_changes.values())
            best = max(received, key = lambda it: (it[0], it[1]["op_number"]))[1]
            # The new primary takes the longest log of the latest normal view. Without it the primary keeps
            # its own log, which may lack committed operations.
            if best != state_after(0) and rule("most-recent-log"):
                install(best)
            enter(view, "normal")
            execute(max(it[1]["commit_number"] for it in received))
            broadcast(StartView(view, state_after(0)))

def on_StartView(sender, view, state):
    if my.status != "recovering" and view >= my.view and view > my.last_normal_view:
        follow(view, state)

def follow(view, state):
    install(state)
    enter(view, "normal")
    acknowledge(state["commit_number"])

# §4.3 Recovery.

def timeout_recovery():
    """A recovering replica asks all others for the current view and its log."""
    broadcast(Recovery(my.crashes[me]))
    set_timer("recovery", 200)

def on_Recovery(sender, nonce):
    if my.status == "normal":
        my.crashes[sender] = max(nonce, my.crashes[sender])
        state = state_after(0) if my.role == "primary" else None
        send(sender, RecoveryResponse(my.view, nonce, state, my.crashes))

def on_RecoveryResponse(sender, view, nonce, state, crashes):
    if my.status == "recovering" and nonce == my.crashes[me] and is_current(sender, crashes):
        my.quorum[sender] = (view, state)
        latest = max(response[0] for response in my.quorum.values())
        view, state = my.quorum.get(primary(latest), (None, None))
        if len(my.quorum) >= majority() and view == latest:
            stop_timer("recovery")
            follow(view, state)

def is_current(sender, crashes):
    # A message counts for no quorum once its sender is known to have crashed since (Michael et al., 2017).
    # Without it replicas forget a view change, which later completes with their old logs.
    if crashes == my.crashes or not rule("crash-vectors"):
        return True
    for replica, nonce in enumerate(crashes):
        if nonce > my.crashes[replica]:
            my.crashes[replica] = nonce
            my.quorum.pop(replica, None)
    return crashes[sender] == my.crashes[sender]

# §5.2 State transfer.

def catch_up(view, op_number):
    """True if the replica has this view's log up to the op-number. If it is behind, it asks for the rest."""
    if my.status == "recovering" or view < my.view:
        return False
    set_timer("silence", PATIENCE_MIN, PATIENCE_MAX)
    if view > my.last_normal_view:
        enter(view, "state-transfer")
        # A replica keeps its log until the new view's log arrives. Without it the replica truncates to its
        # commit-number, as in the paper, and the next view change can lose a committed operation.
        if my.op_number > my.commit_number and not rule("transfer-before-truncating"):
            my.log, my.op_number = my.log[:my.commit_number - my.checkpoint[0]], my.commit_number
        send(primary(view), GetState(view, my.commit_number))
    elif op_number > my.op_number:
        send(primary(view), GetState(view, my.op_number))
    return my.status == "normal" and op_number <= my.op_number

def on_GetState(sender, view, op_number):
    if my.status == "normal" and view == my.view:
        send(sender, NewState(view, state_after(op_number)))

def on_NewState(sender, view, state):
    is_newer = (view, state["op_number"]) > (my.last_normal_view, my.op_number)
    if my.status != "recovering" and view == my.view and is_newer:
        follow(view, state)

def log_after(op_number):
    return my.log[max(0, op_number - my.checkpoint[0]):]

def state_after(op_number):
    """The paper's l, n and k, with the checkpoint if the log no longer reaches back to the op-number."""
    return {"log": log_after(op_number), "op_number": my.op_number, "commit_number": my.commit_number,
            "checkpoint": my.checkpoint if op_number < my.checkpoint[0] else None}

def install(state):
    if state["checkpoint"] and state["checkpoint"][0] > my.commit_number:
        my.checkpoint = state["checkpoint"]
        my.commit_number, store, client_table = my.checkpoint
        my.store, my.client_table = dict(store), dict(client_table)
    kept = state["op_number"] - len(state["log"]) - my.checkpoint[0]
    my.log = my.log[:kept] + state["log"] if kept >= 0 else state["log"][-kept:]
    my.op_number = my.checkpoint[0] + len(my.log)

# Properties and the fault model.

def record(op_number, executed):
    if op_number > ghost.latest:
        assert executed in ghost.requested, (
            f"n{me + 1} executes {quoted(executed)}, which no client requested")
        ghost.requested.discard(executed)
        ghost.latest = op_number
        ghost.committed[op_number] = (my.view, executed)
        ghost.committed.pop(op_number - WINDOW, None)
    if op_number in ghost.committed:
        assert executed == ghost.committed[op_number][1], (
            f"n{me + 1} executes {quoted(executed)} as op {op_number}, "
            + f"but {quoted(ghost.committed[op_number][1])} was committed there")

def quoted(executed):
    client, operation, key, value = executed
    return f"“{key} = {value}”" if operation == "put" else f"“get {key}”"

def always_committed_operations_survive(nodes):
    """A primary has every operation that was committed up to its view, at the same op-number."""
    return all(n <= a.op_number and a.log[n - a.checkpoint[0] - 1][1:] == executed
               for a in nodes if a.role == "primary"
               for n, (view, executed) in ghost.committed.items() if n > a.checkpoint[0] and view <= a.view)

def may_crash(nodes):
    """A replica counts as failed until it has recovered, and a majority must remain."""
    return len([a for a in nodes if a.id != me and a.status != "recovering"]) >= majority()

# The labels of messages. Nothing from here on changes a run.

show(message = "Prepare", label = "PREPARE {op_number}")
show(message = "PrepareOk", label = "PREPAREOK {op_number}")
show(message = "Commit", label = "COMMIT {commit_number}")
show(message = "StartViewChange", label = "STARTVIEWCHANGE · view {view}")
show(message = "DoViewChange", label = "log_label")
show(message = "StartView", label = "STARTVIEW {view}")
show(message = "Recovery", label = "RECOVERY")
show(message = "RecoveryResponse", label = "response_label")
show(message = "GetState", label = "GETSTATE {op_number}")
show(message = "NewState", label = "NEWSTATE")

def log_label(state):
    count = state["op_number"]
    return "DOVIEWCHANGE · 1 op" if count == 1 else ("DOVIEWCHANGE · {} ops", count)

def response_label(state):
    return "view {view}" if state is None else "view {view}, with log"

# The figure.

show(arrange = "rows", role = "duty", log = "cells", name = "op")
show(mark = "commit_number", name = "commit number")
show(track = "turns")
show(tally = "holders", name = "copies for a commit")
show(tally = "reporters", name = "logs collected")
show(tally = "callers", name = "new-view calls heard")
show(tally = "responders", name = "answers for its recovery")

def holders():
    return [replica for replica, op_number in my.prepared.items() if op_number > my.commit_number]

def reporters():
    return list(my.do_view_changes)

def callers():
    return [me] + list(my.quorum) if my.status == "view-change" else []

def responders():
    return list(my.quorum) if my.status == "recovering" else []

def duty():
    return my.role if my.status == "normal" else my.status.replace("-", " ")

def cells(nodes):
    if my.status == "recovering":
        return [("log lost", "", "missing")]
    row = [("✓", "checkpoint")] * my.checkpoint[0]
    for view, client, operation, key, value in my.log:
        text = words(operation, key, value)
        row.append((text, ("view {}", view), "" if len(row) < my.commit_number else "open", view or 6))
    if my.status == "view-change" and primary(my.view) == me:
        best = max([a for a in nodes if a.view == my.view], key = lambda a: (a.last_normal_view, a.op_number))
        if best.checkpoint[0] <= my.op_number:
            for view, client, operation, key, value in best.log[my.op_number - best.checkpoint[0]:]:
                row.append((words(operation, key, value), ("from {}", f"n{best.id + 1}"), "missing"))
    return row

def words(operation, key, value):
    return f"{key} = {value}" if operation == "put" else ("get {}", key)

def turns(nodes):
    """The latest view between its neighbours, each with its primary."""
    view = max(a.view for a in nodes)
    has_begun = any(a.last_normal_view == view for a in nodes)
    notes = {view: "primary" if has_begun else "view change", view + 1: "next in turn"}
    if has_begun and nodes[primary(view)].status == "recovering":
        notes[view] = "primary has failed"
    return [(("view {}: {}", v, f"n{primary(v) + 1}"), notes.get(v, ""), "now" if v == view else "missing")
            for v in range(max(0, view - 1), max(3, view + 2))]

# The sentences of steps and violations.

show(sentence = "sentence")

def sentence(event, before, sent):
    kind = event["kind"]
    if kind == "crash":
        return "loses its whole state, since it has no disk"
    if kind == "start":
        return "begins to recover" if my.status == "recovering" else "takes part at once, with an empty log"
    if kind.startswith("timeout"):
        return timer_words(kind, before)
    if my.status == "recovering" and kind != "RecoveryResponse":
        return {"ignores": "it is still recovering"}
    if kind == "RecoveryResponse":
        return recovery_words(event, before)
    if event.get("view", my.view) < my.view:
        return {"ignores": ("it is already in view {}", my.view)}
    if any(message["kind"] == "DoViewChange" for message in sent):
        text = "{node} hears {node} call for view {}. With a majority in favour, it sends its log to {node}"
        return {"says": (text, me, event["sender"], my.view, primary(my.view))}
    if kind == "StartViewChange" and any(message["kind"] == "StartView" for message in sent):
        text = "{node} hears {node} call for view {}, and starts it: with its own, it has a majority’s logs"
        return {"says": (text, me, event["sender"], my.view)}
    return changes(before) or unchanged(event, kind)

def timer_words(kind, before):
    if kind == "timeout_recovery":
        return {"does": "still has no log", "routine": True}
    if kind == "timeout_silence":
        text = "{node} hears nothing from the primary of view {}, and calls for view {}, with {node} to lead"
        if before.status == "view-change":
            text = "{node} has waited in vain for view {}, and calls for view {}, with {node} to lead"
        return {"says": (text, me, before.view, my.view, primary(my.view)), "quorum": majority()}
    if my.op_number > my.commit_number:
        text = "{node} repeats “PREPARE {}”, which no majority has confirmed in this view"
        return {"says": (text, me, my.op_number), "routine": True, "quorum": majority()}
    text = "{node} has nothing new, and sends “COMMIT {}” to show that it is alive"
    return {"says": (text, me, my.commit_number), "routine": True} if node_count() > 1 else {"routine": True}

def changes(before):
    steps = []
    if my.op_number < before.op_number:
        steps.append(("drops its log from op {} on", my.op_number + 1))
    if my.op_number > before.op_number:
        steps.append(("logs {}", ops(before.op_number, my.op_number)))
    if my.commit_number > before.commit_number:
        steps.append(("commits {}", ops(before.commit_number, my.commit_number)))
    if (my.view, my.status) != (before.view, before.status):
        steps.append(({
            "normal": "starts view {} as its primary" if my.role == "primary" else "enters view {}",
            "view-change": "calls for view {}",
            "state-transfer": "needs the log of view {}",
        }[my.status], my.view))
    return steps

def ops(after, last):
    return ("op {}", last) if last == after + 1 else ("ops {}–{}", after + 1, last)

def recovery_words(event, before):
    if before.status != "recovering":
        return {"ignores": "it is not recovering any more"}
    if my.status == "normal":
        return ("recovers the log up to op {}", my.op_number) if my.op_number else "recovers an empty log"
    if event["nonce"] != my.crashes[me] or event["sender"] not in my.quorum:
        return {"ignores": "it dates from before a crash"}
    if len(my.quorum) >= majority():
        return "still needs the log of the latest primary"
    return ("has {} of the {} answers that it needs", len(my.quorum), majority())

def unchanged(event, kind):
    """The words for a step that leaves the log, the view and the status as they are."""
    if kind == "StartViewChange" and event["crashes"][event["sender"]] < my.crashes[event["sender"]]:
        if rule("crash-vectors"):
            return {"ignores": "it dates from before a crash"}
    if event.get("view", 0) > my.view:
        return {"ignores": ("it is still in view {}", my.view)}
    if "View" in kind and my.status != "view-change":
        return {"ignores": ("view {} has already started", my.view)}
    if kind == "StartViewChange":
        if len(callers()) >= majority():
            return ("has a majority for view {}", my.view)
        return ("has {} of the {} calls that this view needs", len(callers()), majority())
    if kind == "DoViewChange" and len(my.do_view_changes) >= majority():
        return "still needs a majority’s STARTVIEWCHANGE"
    if kind == "DoViewChange":
        return ("has {} of the {} logs that it needs", len(my.do_view_changes), majority())
    if kind in ["Prepare", "Commit"]:
        is_behind = my.status != "normal" or event.get("op_number", event["commit_number"]) > my.op_number
        if is_behind:
            return "finds its log out of date"
        return {"does": ("keeps following {node}", primary(my.view)), "routine": True}
    if my.status != "normal":
        return {"ignores": ("it has not started view {} yet", my.view)}
    if "client" in event and my.role == "primary":
        return "recognises an old request"
    if "client" in event:
        return {"refuses": ("the primary of view {} is {node}", my.view, primary(my.view))}
    if kind == "PrepareOk" and event["op_number"] <= my.commit_number:
        return {"does": ("has already committed op {}", event["op_number"]), "routine": True}
    if kind == "PrepareOk":
        copies = len([n for n in my.prepared.values() if n >= event["op_number"]])
        return ("knows of {} of the {} copies that a commit needs", copies, majority())
    if kind == "Recovery":
        return ("helps {node} to recover", event["sender"])
    return {"ignores": "it already has that state"} if kind == "NewState" else []

def why_committed_operations_survive(nodes):
    for a in [a for a in nodes if a.role == "primary"]:
        for n, (view, it) in ghost.committed.items():
            index = n - a.checkpoint[0] - 1
            if index >= 0 and view <= a.view and (n > a.op_number or a.log[index][1:] != it):
                return ("{node} is the primary of view {} without “{}”, committed as op {} in view {}",
                        a.id, a.view, words(it[1], it[2], it[3]), n, view)
