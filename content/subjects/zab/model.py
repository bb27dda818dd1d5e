"""Zab: ZooKeeper's atomic broadcast, in which a new leader synchronises a quorum before it proposes."""

# The phases and messages are those of Junqueira, Reed and Serafini, 2011.

promises = "linearizable"
settings(heartbeat = 150)  # Milliseconds between two heartbeats.
settings(election_timeout_min = 600)  # Shortest wait for the leader before an election, in milliseconds.
settings(election_timeout_max = 1200)  # Longest wait for the leader before an election, in milliseconds.

PATIENCE_MIN = max(1, election_timeout_min)
PATIENCE_MAX = max(PATIENCE_MIN, election_timeout_max)

# The paper's f.p, f.a and h; ZooKeeper calls `epoch` the current epoch.
# A transaction is (epoch, counter, key, value, client); the first two are its zxid.
disk(accepted_epoch = 1, epoch = 1, history = [])
memory(role = "looking", phase = "election", leader = None, committed = 0)
memory(unlogged = None)  # The leader's history, from its arrival until it is on the disk.
memory(cepochs = {}, histories = {}, acked = {})  # The leader's quorums.
ghost(requested = set(), delivered = [], delivered_in = {})

def on_start():
    if is_restart():
        enter("election", None)
        if node_count() == 1:  # A lone node delivers before its disk has written, but its reply waits.
            ghost.delivered = ghost.delivered[:len(my.history)]
            ghost.delivered_in = {my.epoch: len(ghost.delivered)}
    else:
        enter("broadcast", 0)

def enter(phase, leader):
    my.phase, my.leader = phase, leader
    my.role = "leader" if leader == me else "looking" if leader is None else "follower"
    if phase in ("election", "discovery"):
        my.role = "prospective" if leader == me else my.role
        my.unlogged, my.cepochs, my.histories, my.acked = None, {}, {}, {}
        stop_timer("fsync")
    if leads("broadcast"):
        stop_timer("election")
        set_timer("ping", max(1, heartbeat))
    else:
        stop_timer("ping")
        set_timer("election", PATIENCE_MIN, PATIENCE_MAX)

def leads(phase):
    return my.leader == me and my.phase == phase

def last_zxid(history):
    return history[-1][:2] if history else (0, 0)

def next_zxid(history):
    epoch, counter = last_zxid(history)
    return (my.accepted_epoch, counter + 1 if epoch == my.accepted_epoch else 1)

# The leader oracle. Zab is safe whichever nodes it names.

def timeout_election():
    """A node that hears from no leader nominates itself."""
    enter("election", me)
    broadcast(Nominate())
    on_CEpoch(me, my.accepted_epoch)

def on_Nominate(sender):
    send(sender, CEpoch(my.accepted_epoch))

def timeout_ping():
    """The leader shows that it is alive. A follower that has missed something synchronises again."""
    broadcast(Ping(my.epoch, last_zxid(my.history), last_zxid(my.history[:my.committed])))
    set_timer("ping", max(1, heartbeat))

def on_Ping(sender, epoch, proposed, zxid):
    if follows(epoch) and last_zxid(my.history) >= proposed:
        on_CommitLd(sender, epoch, zxid)
        if proposed > zxid:
            send(sender, Ack(epoch, proposed))
    elif epoch >= my.accepted_epoch:
        send(sender, CEpoch(my.accepted_epoch))

# Phase 1: discovery.

def on_CEpoch(sender, epoch):
    if leads("election"):
        my.cepochs[sender] = epoch
        if len(my.cepochs) >= majority():
            my.accepted_epoch = max(my.cepochs.values()) + 1
            enter("discovery", me)
            broadcast(NewEpoch(my.accepted_epoch))
            on_AckE(me, my.accepted_epoch, my.epoch, my.history)
    elif leads("broadcast"):
        if epoch < my.epoch:
            send(sender, NewEpoch(my.epoch))
        send(sender, NewLeader(my.epoch, my.history))

def on_NewEpoch(sender, epoch):
    if epoch > my.accepted_epoch:
        my.accepted_epoch = epoch
        enter("discovery", sender)
        send(sender, AckE(epoch, my.epoch, my.history))

def on_AckE(sender, epoch, current_epoch, history):
    if leads("discovery") and epoch == my.accepted_epoch:
        my.histories[sender] = (current_epoch, last_zxid(history))
        # The initial history is the quorum's latest, by current epoch and then by zxid. Without it the
        # leader imposes its own history, which may lack committed transactions.
        if my.histories[sender] == max(my.histories.values()) > my.histories[me] and rule("initial-history"):
            my.unlogged = history
        if len(my.histories) >= majority():
            log_history()
            enter("synchronisation", me)
            broadcast(NewLeader(epoch, my.history))
            on_AckLd(me, epoch, last_zxid(my.history))

# Phase 2: synchronisation. In the paper a follower takes the history and the epoch in one atomic step.
# ZooKeeper keeps them in two files, so their order matters.

def on_NewLeader(sender, epoch, history):
    if epoch == my.accepted_epoch and my.unlogged is None:
        enter("synchronisation", sender)
        # A late copy of this message must not undo proposals that were acknowledged since.
        is_late = epoch == my.epoch and last_zxid(history) < last_zxid(my.history)
        my.unlogged = list(my.history) if is_late else history
        set_timer("fsync", 10, 40)
        # A follower writes the history before the epoch (ZOOKEEPER-4643). Without it a crash leaves an old
        # history under a new epoch, and the next discovery prefers that history.
        if epoch > my.epoch and not rule("history-before-epoch"):
            my.epoch = epoch
        # A follower writes the history before it acknowledges (ZOOKEEPER-3911, 4646). Without it the leader
        # commits transactions that are on no quorum's disks.
        if not rule("history-before-ack"):
            send(sender, AckLd(epoch, last_zxid(history)))

def timeout_fsync():
    """The leader's history reaches the follower's disk."""
    log_history()
    send(my.leader, AckLd(my.epoch, last_zxid(my.history)))

def log_history():
    if my.unlogged is not None:
        my.history, my.unlogged = my.unlogged, None
    my.epoch = my.accepted_epoch

def on_AckLd(sender, epoch, zxid):
    if leads("synchronisation") and epoch == my.epoch:
        my.acked[sender] = zxid
        if len(my.acked) >= majority():
            enter("broadcast", me)
            deliver(zxid)
            broadcast(CommitLd(epoch, zxid))
    elif leads("broadcast") and epoch == my.epoch:
        on_Ack(sender, epoch, zxid)
        send(sender, CommitLd(epoch, last_zxid(my.history[:my.committed])))

def on_CommitLd(sender, epoch, zxid):
    if follows(epoch):
        enter("broadcast", sender)
        deliver(zxid)

def follows(epoch):
    return my.role == "follower" and epoch == my.accepted_epoch == my.epoch and my.unlogged is None

# Phase 3: broadcast.

def client_put(client, key, value):
    clients = [transaction[4] for transaction in my.history]
    if not leads("broadcast"):
        if my.role == "follower":
            redirect(client, my.leader)
    elif client in clients[:my.committed]:
        answer(clients.index(client))
    elif client not in clients:
        ghost.requested.add((key, value))
        my.history.append(next_zxid(my.history) + (key, value, client))
        broadcast(Propose(my.epoch, my.history[-1]))
        on_Ack(me, my.epoch, last_zxid(my.history))

def on_Propose(sender, epoch, transaction):
    if follows(epoch) and transaction[:2] == next_zxid(my.history):
        my.history.append(transaction)
        send(sender, Ack(epoch, transaction[:2]))
    elif my.unlogged is not None and transaction[:2] == next_zxid(my.unlogged) and sender == my.leader:
        my.unlogged.append(transaction)

def on_Ack(sender, epoch, zxid):
    if leads("broadcast") and epoch == my.epoch:
        my.acked[sender] = max(zxid, my.acked.get(sender, zxid))
        on_quorum = sorted(my.acked.get(node, (0, 0)) for node in range(node_count()))[-majority()]
        if on_quorum > last_zxid(my.history[:my.committed]):
            deliver(on_quorum)
            broadcast(Commit(epoch, on_quorum))

def on_Commit(sender, epoch, zxid):
    on_CommitLd(sender, epoch, zxid)

def deliver(zxid):
    while my.committed < len(my.history) and my.history[my.committed][:2] <= zxid:
        transaction = my.history[my.committed]
        record(my.committed, transaction)
        if my.leader == me and transaction[0] == my.epoch:
            answer(my.committed)
        my.committed += 1

def answer(index):
    epoch, counter, key, value, client = my.history[index]
    reply(client, value_after(index, key) if value is None else True)

def value_after(count, key):
    written = [it[3] for it in my.history[:count] if it[2] == key and it[3] is not None]
    return written[-1] if written else None

# Reads.

def client_get(client, key):
    # A read goes through the log, as if it followed a write. Without it the server reads its own copy, as in
    # ZooKeeper, and even after a sync a deposed leader returns an old value.
    if rule("read-through-log"):
        client_put(client, key, None)
    elif my.phase != "broadcast":
        return
    # If reads bypass the log, a follower calls sync before it reads its own copy. Without it a lagging follower
    # returns an old value.
    elif my.role == "follower" and rule("sync-before-read"):
        send(my.leader, Sync(my.epoch, client, key))
    else:
        reply(client, value_after(my.committed, key))

def on_Sync(sender, epoch, client, key):
    if leads("broadcast") and epoch == my.epoch:  # The leader asks no quorum.
        send(sender, Synced(epoch, last_zxid(my.history[:my.committed]), client, key))

def on_Synced(sender, epoch, zxid, client, key):
    if follows(epoch) and last_zxid(my.history) >= zxid:
        deliver(zxid)
        reply(client, value_after(my.committed, key))

# Properties.

def record(index, transaction):
    epoch, counter = my.history[index - 1][:2] if index else (0, 0)
    is_next = transaction[:2] == (epoch, counter + 1) or transaction[0] > epoch and transaction[1] == 1
    assert is_next, f"Primary order: n{me + 1} delivers {quoted(transaction)} right after {epoch}:{counter}"
    assert transaction[2:4] in ghost.requested, (
        f"Integrity: n{me + 1} delivers {quoted(transaction)}, which no client requested")
    if index == len(ghost.delivered):
        ghost.delivered.append(transaction)
        ghost.delivered_in[my.epoch] = index + 1
    assert transaction == ghost.delivered[index], (
        f"Total order: n{me + 1} delivers {quoted(transaction)} at index {index + 1}, "
        + f"but {quoted(ghost.delivered[index])} was delivered there")

def quoted(transaction):
    epoch, counter, key, value, client = transaction
    return (f"“get {key}”" if value is None else f"“{key} = {value}”") + f" (zxid {epoch}:{counter})"

def always_committed_transactions_survive(nodes):
    """After discovery, a leader has every transaction that was delivered up to its epoch."""
    return all(a.history[:count] == ghost.delivered[:count]
               for a in nodes if a.role == "leader"
               for epoch, count in ghost.delivered_in.items() if epoch <= a.epoch)

# The labels of messages. Nothing from here on changes a run.

show(message = "Nominate", label = "follow me?")
show(message = "Ping", label = "PING")
show(message = "CEpoch", label = "CEPOCH {epoch}")
show(message = "NewEpoch", label = "NEWEPOCH {epoch}")
show(message = "AckE", label = "history_label")
show(message = "NewLeader", label = "NEWLEADER {epoch}")
show(message = "AckLd", label = "ACK-LD")
show(message = "CommitLd", label = "COMMIT-LD")
show(message = "Propose", label = "propose_label")
show(message = "Ack", label = "ack_label")
show(message = "Commit", label = "commit_label")
show(message = "Sync", label = "SYNC")
show(message = "Synced", label = "synced_label")

def written_zxid(zxid):
    return f"{zxid[0]}:{zxid[1]}"

def history_label(current_epoch, history):
    return ("ACK-E {}, zxid {}", current_epoch, written_zxid(last_zxid(history)))

def propose_label(transaction):
    return ("PROPOSE {}", written_zxid(transaction))

def ack_label(zxid):
    return ("ACK {}", written_zxid(zxid))

def commit_label(zxid):
    return ("COMMIT {}", written_zxid(zxid))

def synced_label(zxid):
    return ("SYNC up to {}", written_zxid(zxid))

# The figure.

show(log = "history")
show(arrange = "rows", log = "cells", name = "index")
show(mark = "committed", name = "delivered")
show(track = "phases")
show(role = "duty")
show(tally = "holders", name = "acks for the next commit")
show(tally = "responders", name = "answers in this phase")

def duty():
    is_joining = my.role == "follower" and my.accepted_epoch > my.epoch
    return ("joining epoch {}", my.accepted_epoch) if is_joining else my.role

def holders():
    delivered = last_zxid(my.history[:my.committed])
    return [node for node, zxid in my.acked.items() if zxid > delivered and leads("broadcast")]

def responders():
    answers = {"election": my.cepochs, "discovery": my.histories, "synchronisation": my.acked}
    return list(answers.get(my.phase, [])) if my.leader == me else []

def cells():
    row = []
    for index, transaction in enumerate(my.history + (my.unlogged or [])[len(my.history):]):
        epoch, counter, key, value, client = transaction
        text = ("get {}", key) if value is None else f"{key} = {value}"
        if index < len(my.history):
            state = "" if index < my.committed else "open"
            row.append((text, ("zxid {}", written_zxid(transaction)), state, epoch))
        else:
            row.append((text, "not on disk", "missing"))
    return row

def phases(nodes):
    """The phase of the latest leader. One that is still collecting CEPOCH has begun discovery."""
    leaders = [(a.accepted_epoch + (a.phase == "election"), a.phase) for a in nodes if a.leader == a.id]
    now = max(leaders, default = (0, ""))[1].replace("election", "discovery")
    steps = [("discovery", "find the history"), ("synchronisation", "copy it"), ("broadcast", "extend it")]
    return [(phase, note, "now" if phase == now else "missing") for phase, note in steps]

# The sentences of steps and violations.

show(sentence = "sentence")

def sentence(event, before):
    kind, epoch = event["kind"], event.get("epoch", 0)
    if kind in ["crash", "start"]:
        return "keeps its history on its disk" if kind == "crash" else "looks for a leader"
    if kind == "timeout_election" and leads("election"):
        text = "{node} has heard from no leader for too long, and asks the others to follow it"
        if before.leader == me and before.phase != "broadcast":
            text = "{node} has had too few answers, and asks the others again to follow it"
        return {"says": (text, me), "quorum": majority()}
    if kind == "Nominate":
        return "reports the last epoch that it accepted"
    if kind == "NewEpoch" and my.accepted_epoch != before.accepted_epoch:
        text = "{node} promises {node} to join epoch {}, and reports its history, which is still of epoch {}"
        return {"says": (text, me, event["sender"], epoch, my.epoch)}
    steps = changes(kind, before)
    if kind in ["Sync", "Synced"] or kind == "client_get" and not rule("read-through-log"):
        return local_read_words(event, steps)
    if steps:
        return {"does": steps, "rule": None} if kind == "client_get" else steps
    if kind == "timeout_ping":
        does = "still waits for a quorum of acks" if holders() else "shows that it is alive"
        return {"does": does, "routine": True, "quorum": majority()}
    if "client" in event and my.role == "follower":
        return {"refuses": ("it follows {node}", my.leader)}
    if "client" in event:
        return "recognises an old request" if leads("broadcast") else {"ignores": "it cannot broadcast yet"}
    if kind == "CEpoch" and leads("broadcast"):
        return ("begins to synchronise {node}", event["sender"])
    if kind != "CEpoch" and (epoch < my.accepted_epoch or kind == "NewEpoch" and epoch == my.accepted_epoch):
        return {"ignores": ("it has already accepted epoch {}", my.accepted_epoch)}
    if kind in ["CEpoch", "AckE", "AckLd", "Ack"]:
        return count_words(event, kind)
    if kind == "Ping":
        is_level = follows(epoch) and last_zxid(my.history) >= event["proposed"]
        if not is_level:
            return "asks to be synchronised"
        return {"does": ("keeps following {node}", my.leader), "routine": True}
    if epoch > my.accepted_epoch:
        return {"ignores": ("it has not accepted epoch {}", epoch)}
    if not follows(epoch):
        return {"ignores": "it has not finished synchronising"}
    if event.get("transaction", event.get("zxid"))[:2] > last_zxid(my.history):
        return {"ignores": "it has missed a proposal", "routine": False}
    if kind == "CommitLd":
        return {"ignores": ("it has already joined epoch {}", epoch)}
    return {"ignores": "it has already logged that" if kind == "Propose" else "it has already delivered that"}

def local_read_words(event, steps):
    kind = event["kind"]
    if kind == "Sync":
        is_leader = leads("broadcast") and event["epoch"] == my.epoch
        return "names its last commit" if is_leader else {"ignores": "it does not lead that epoch"}
    if kind == "Synced" and not follows(event["epoch"]):
        return {"ignores": "it is not a synchronised follower in that epoch"}
    if kind == "Synced" and last_zxid(my.history) < event["zxid"]:
        return {"ignores": "it has missed a proposal"}
    if kind == "client_get" and my.phase != "broadcast":
        return {"ignores": "it has not finished synchronising"}
    if kind == "client_get" and my.role == "follower" and rule("sync-before-read"):
        return "first asks for the leader’s last commit"
    return steps + ["reads its own copy"]

def changes(kind, before):
    steps, last = [], written_zxid(last_zxid(my.history))
    lost = [it for it in before.history if it not in my.history] if kind in ["timeout_fsync", "AckE"] else []
    if kind == "timeout_election":
        steps.append("nominates itself")
    if my.accepted_epoch != before.accepted_epoch:
        steps.append(("opens epoch {}", my.accepted_epoch))
    elif kind == "AckE" and my.phase != before.phase:
        steps.append("keeps its own history" if my.history == before.history
                     else ("adopts the history up to {}", last))
    elif kind == "timeout_fsync":
        steps.append("writes the leader’s history to its disk")
    elif kind == "NewLeader" and my.unlogged != before.unlogged:
        steps.append("stores the epoch before the history" if my.epoch > before.epoch
                     else "begins to store the history")
    elif kind == "Propose" and my.unlogged != before.unlogged:
        steps.append("adds it to the history that it is storing")
    elif len(my.history) > len(before.history):
        steps.append(("logs “{}” as {}", words(my.history[-1]), last))
    if lost:
        steps.append(("discards “{}”", words(lost[0])) if len(lost) == 1
                     else ("discards {} transactions", len(lost)))
    if my.phase == "broadcast" and before.phase != "broadcast":
        steps.append(("establishes epoch {}" if my.leader == me else "joins epoch {}", my.epoch))
    if my.committed == before.committed + 1:
        steps.append(("delivers “{}”", words(my.history[before.committed])))
    elif my.committed > before.committed:
        steps.append(("delivers {} transactions", my.committed - before.committed))
    return steps

def count_words(event, kind):
    """The words for an answer to the leader that completes no quorum."""
    if my.leader != me:
        return {"ignores": "it is not the leader"}
    if leads("broadcast") and kind == "AckLd":
        return ("has synchronised {node}", event["sender"])
    if leads("broadcast") and kind == "Ack":
        if event["zxid"] <= last_zxid(my.history[:my.committed]):
            return {"does": ("has already committed zxid {}", written_zxid(event["zxid"])), "routine": True}
        copies = len([zxid for zxid in my.acked.values() if zxid >= event["zxid"]])
        return ("knows of {} of the {} copies that a commit needs", copies, majority())
    if {"CEpoch": "election", "AckE": "discovery", "AckLd": "synchronisation"}.get(kind) != my.phase:
        return {"ignores": "it no longer collects these answers"}
    return ("has {} of the {} answers that it needs", len(responders()), majority())

def words(transaction):
    key, value = transaction[2:4]
    return ("get {}", key) if value is None else f"{key} = {value}"

def why_committed_transactions_survive(nodes):
    for a in [a for a in nodes if a.role == "leader"]:
        count = max([0] + [count for epoch, count in ghost.delivered_in.items() if epoch <= a.epoch])
        for it in [it for it in ghost.delivered[:count] if it not in a.history]:
            return ("{node} leads epoch {} without “{}”, which was delivered with zxid {}",
                    a.id, a.epoch, words(it), written_zxid(it))
