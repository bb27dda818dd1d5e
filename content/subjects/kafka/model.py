"""Kafka replication: followers fetch the leader's log, and a record is committed once the ISR has it."""

# One partition. n1 is the controller; the other nodes are brokers, each with a replica.

assert node_count() >= 2, "Kafka needs a controller and at least one broker."
settings(min_insync_replicas = 2)  # With fewer replicas in the ISR, nothing is committed.
settings(heartbeat = 200)  # Milliseconds between two heartbeats.
settings(fetch_wait = 200)  # The longest time for which the leader holds a fetch, in milliseconds.
settings(session_timeout = 600)  # Milliseconds without a heartbeat until a broker is fenced.
settings(replica_lag_time = 800)  # Milliseconds for which a follower in the ISR may lag.
tolerates(disk_loss = "may_lose")

CONTROLLER = 0
BROKERS = list(range(1, node_count()))
MIN_ISR = max(1, min(min_insync_replicas, len(BROKERS)))
# A long session is checked several times, so that it ends at most 600 ms late.
SESSION_CHECKS = max(1, (session_timeout + 599) // 600)
CHECK_EVERY = max(1, session_timeout // SESSION_CHECKS)

# The metadata, which the controller decides and brokers copy. `epoch` is the leader epoch.
disk(epoch = 1, partition_epoch = 0, leader = 1, isr = set(BROKERS), elr = set(), fenced = set())
disk(broker_epochs = {broker: 0 for broker in BROKERS})
# A record is (epoch, key, value, producer); with acks=1 it names no producer.
# A disk is not `clean` until its broker has registered with it.
disk(log = [], high_watermark = 0, clean = False)
memory(role = "registering", broker_epoch = 0, heard = set())
memory(fetch_offsets = {}, delayed = {}, due_offset = 0, proposed_isr = set())  # The leader's.
ghost(committed = [], watermarks = {}, consumed = {}, produced = set(), leaders = {})

def on_start():
    if me == CONTROLLER:
        my.role = "controller"
        set_timer("session", CHECK_EVERY)
    elif is_restart():
        my.broker_epoch = nonce()
        retract_unwritten()
        timeout_heartbeat()
    else:
        take_role()
        set_timer("heartbeat", max(1, heartbeat))

# Producers and consumers.

def client_append(client, key, value):
    producers = [record[3] for record in my.log]
    if not serves(client) or client in producers[my.high_watermark:]:
        return
    if client in producers:
        reply(client, True)
    elif not waits_for_isr():
        append(key, value, None)  # Idempotence and min.insync.replicas need acks=all.
        reply(client, True)
    elif len(my.isr) < MIN_ISR:
        reply(client, False)  # NotEnoughReplicas
    else:
        append(key, value, client)

def append(key, value, producer):
    ghost.produced.add((record_key(key), value))
    my.log.append((my.epoch, record_key(key), value, producer))
    advance_high_watermark()
    answer_fetches()

def client_get(client, key):
    # A new leader's high watermark may be behind its predecessor's until it reaches the new epoch.
    # Below the minimum ISR it cannot advance, so a read does not wait for that.
    if serves(client) and (len(my.isr) < MIN_ISR or my.high_watermark >= end_of_epoch(my.epoch - 1)[1]):
        end = len(my.log)
        # Consumers read only below the high watermark. Without it they read records that an election undoes.
        if end > my.high_watermark and rule("read-below-watermark"):
            end = my.high_watermark
        if end > 0:
            ghost.consumed[my.epoch] = (end - 1, my.log[end - 1])
        reply(client, "".join(record[2] for record in my.log[:end] if record[1] == record_key(key)) or None)

def record_key(key):
    """`append log tea` produces a record without a key."""
    return None if key == "log" else key

def serves(client):
    if my.leader not in (me, None):
        redirect(client, my.leader)
    return my.role == "leader"

# Replication. A fetch at an offset also acknowledges all records before it.

def timeout_fetch():
    """A follower fetches again. The leader answers the fetches that have waited in vain for records."""
    set_timer("fetch", max(1, fetch_wait) if my.role == "leader" else fetch_wait + 100)
    if my.role == "leader":
        answer_fetches()
    elif my.leader is not None:
        send(my.leader, Fetch(my.epoch, my.broker_epoch, len(my.log), last_epoch()))

def on_Fetch(sender, epoch, replica_epoch, fetch_offset, last_fetched_epoch):
    # A fetch from before a restart says nothing about what the broker has now (KIP-903).
    if my.role != "leader" or (epoch, replica_epoch) != (my.epoch, my.broker_epochs[sender]):
        return
    known_epoch, end_offset = end_of_epoch(last_fetched_epoch)
    # The leader names the latest epoch that both logs may share (KIP-279). Without it a follower keeps
    # records of an epoch that the leader never saw.
    if known_epoch < last_fetched_epoch and not rule("diverging-epoch"):
        known_epoch = last_fetched_epoch
    if known_epoch < last_fetched_epoch or end_offset < fetch_offset:
        send(sender, DivergingEpoch(epoch, (fetch_offset, last_fetched_epoch), known_epoch, end_offset))
        return
    my.fetch_offsets[sender] = fetch_offset
    my.delayed[sender] = (fetch_offset, last_fetched_epoch)
    # `due_offset` is never before this epoch's start, so it covers all that earlier leaders committed.
    if fetch_offset >= max(my.high_watermark, my.due_offset):
        my.heard.add(sender)
        if sender not in my.isr | my.proposed_isr:
            alter_partition(my.isr | {sender})
    advance_high_watermark()
    if fetch_offset < len(my.log):
        answer_fetches([sender])

def answer_fetches(followers = BROKERS):
    for follower in followers:
        if follower in my.delayed:
            position = my.delayed.pop(follower)
            send(follower, FetchResponse(my.epoch, position, my.log[position[0]:], my.high_watermark))

def on_FetchResponse(sender, epoch, position, records, high_watermark):
    if awaits(epoch, position):
        my.log += records
        my.high_watermark = max(my.high_watermark, high_watermark)
        timeout_fetch()

def on_DivergingEpoch(sender, epoch, position, known_epoch, end_offset):
    if awaits(epoch, position):
        my.log = my.log[:min(end_offset, end_of_epoch(known_epoch)[1])]
        my.high_watermark = min(my.high_watermark, len(my.log))
        timeout_fetch()

def awaits(epoch, position):
    return my.role == "follower" and epoch == my.epoch and position == (len(my.log), last_epoch())

def last_epoch():
    return my.log[-1][0] if my.log else 0

def end_of_epoch(epoch):
    """The log's latest epoch up to this one, and the offset after its last record."""
    end = len(my.log)
    while end > 0 and my.log[end - 1][0] > epoch:
        end -= 1
    return (my.log[end - 1][0] if end else 0, end)

def advance_high_watermark():
    # The maximal ISR counts, since the controller may have accepted the proposal already.
    offsets = [my.fetch_offsets.get(broker, 0) for broker in (my.isr | my.proposed_isr) - {me}]
    while len(my.isr) >= MIN_ISR and my.high_watermark < min(offsets + [len(my.log)]):
        epoch, key, value, producer = my.log[my.high_watermark]
        assert (key, value) in ghost.produced, "Only a record from a producer is committed"
        if producer is not None:
            reply(producer, True)
        my.high_watermark += 1
        ghost.committed += my.log[len(ghost.committed):my.high_watermark]
        ghost.watermarks[my.epoch] = my.high_watermark

def timeout_lag():
    """The leader asks to remove from the ISR the followers that have not caught up for too long."""
    if my.proposed_isr or my.isr - my.heard:
        alter_partition(my.isr & my.heard)
    watch_lag()

def watch_lag():
    my.heard, my.due_offset = {me}, len(my.log)
    set_timer("lag", max(1, replica_lag_time))

def alter_partition(new_isr):
    my.proposed_isr |= new_isr
    send(CONTROLLER, AlterPartition(my.partition_epoch, new_isr))

# Brokers and the controller.

def timeout_heartbeat():
    """A broker tells the controller that it is alive. After a restart, registration comes first."""
    if my.role == "registering":
        send(CONTROLLER, BrokerRegistration(my.broker_epoch, my.clean))
    else:
        send(CONTROLLER, BrokerHeartbeat(my.partition_epoch))
    set_timer("heartbeat", max(1, heartbeat))

def on_Metadata(sender, partition_epoch, epoch, leader, isr, broker_epochs):
    if partition_epoch > my.partition_epoch and my.broker_epoch == broker_epochs[me]:
        is_new = epoch > my.epoch or my.role == "registering"
        my.partition_epoch, my.epoch, my.leader = partition_epoch, epoch, leader
        my.isr, my.proposed_isr, my.broker_epochs = isr, set(), broker_epochs
        if is_new:
            take_role()
        if my.role == "leader":
            advance_high_watermark()

def take_role():
    my.role = "leader" if my.leader == me else "follower"
    my.clean, my.fetch_offsets, my.delayed = True, {}, {}
    stop_timer("lag")
    if my.role == "leader":
        ghost.leaders[my.epoch] = me
        watch_lag()
    # A follower truncates only where leader epochs show a difference (KIP-101). Without it the follower
    # truncates to its own high watermark, which lags, and loses committed records.
    elif len(my.log) > my.high_watermark and not rule("truncate-by-epoch"):
        my.log = my.log[:my.high_watermark]
    timeout_fetch()

def on_BrokerRegistration(sender, broker_epoch, clean):
    my.heard.add(sender)
    if broker_epoch <= my.broker_epochs[sender]:
        send(sender, metadata())
    else:
        my.broker_epochs[sender] = broker_epoch
        my.fenced.discard(sender)
        change_partition(my.isr - {sender}, unclean = None if clean else sender)

def on_BrokerHeartbeat(sender, partition_epoch):
    my.heard.add(sender)
    my.fenced.discard(sender)
    if my.leader is None and candidates():
        change_partition(my.isr)
    elif partition_epoch < my.partition_epoch:
        send(sender, metadata())

def timeout_session():
    """The controller fences the brokers that have sent no heartbeat."""
    silent = set(BROKERS) - my.heard
    # At the controller, `delayed` counts the checks that each broker has missed.
    missed = {broker: my.delayed.get(broker, 0) + 1 for broker in silent - my.fenced}
    my.delayed = {broker: count for broker, count in missed.items() if count < SESSION_CHECKS}
    my.fenced, my.heard = {broker for broker in silent if broker not in my.delayed}, set()
    if my.isr & my.fenced:
        change_partition(my.isr - my.fenced)
    set_timer("session", CHECK_EVERY)

def on_AlterPartition(sender, partition_epoch, new_isr):
    if partition_epoch == my.partition_epoch:
        change_partition(new_isr - my.fenced)

def change_partition(isr, unclean = None):
    if len(isr) >= MIN_ISR:
        my.elr = set()
    # Below the minimum nothing is committed, so replicas that leave the ISR stay eligible to lead, unless
    # they lose data (KIP-966). Without it the last leader is elected again, even with an empty disk.
    elif rule("eligible-leader-replicas"):
        my.elr = (my.elr | my.isr) - isr - {unclean}
    elif not isr and my.leader is not None:
        my.elr = {my.leader}
    my.isr = isr
    if my.leader not in isr:
        my.leader = min(candidates(), default = None)
        my.epoch += 1
        if my.leader is not None and not isr:
            my.isr = {my.leader}
            my.elr = my.elr - my.isr if my.leader in my.elr and MIN_ISR > 1 else set()
    my.partition_epoch += 1
    for broker in set(BROKERS) - my.fenced:
        send(broker, metadata())

def candidates():
    alive = set(BROKERS) - my.fenced
    complete = my.isr or my.elr & alive
    # Only a replica in the ISR or the ELR is elected. Without it an unclean election loses committed records.
    return complete if complete or not alive or rule("clean-election") else alive

def metadata():
    return Metadata(my.partition_epoch, my.epoch, my.leader, my.isr, my.broker_epochs)

# The producers' setting.

def waits_for_isr():
    # A producer waits for the whole ISR (acks=all). Without it the leader answers at once (acks=1), and its
    # crash loses an acknowledged record.
    return rule("acks-all")

# Properties and the fault model.

def retract_unwritten():
    """Replies wait for the disk, so no client has heard of what a leader had not written when it crashed."""
    if my.clean:
        ghost.watermarks = {e: min(end, written(e, ghost.leaders[e], end))
                            for e, end in ghost.watermarks.items()}
        ghost.consumed = {e: it for e, it in ghost.consumed.items()
                          if it[0] < written(e, ghost.leaders[e], it[0] + 1)}
        ghost.committed = ghost.committed[:max(ghost.watermarks.values(), default = 0)]

def written(epoch, leader, end):
    return end if leader != me or epoch < my.epoch else len(my.log) if epoch == my.epoch else 0

def always_leader_completeness(nodes):
    """A leader has every record that was committed up to its epoch."""
    return all(a.log[:end] == ghost.committed[:end]
               for a in nodes if a.role == "leader"
               for epoch, end in ghost.watermarks.items() if epoch <= a.epoch)

def always_log_matching(nodes):
    """Below its high watermark, every replica has the committed records."""
    return all(a.log[:a.high_watermark] == ghost.committed[:a.high_watermark] for a in nodes)

def always_consumed_records_stay(nodes):
    """A record that a consumer has read keeps its offset under all later leaders."""
    return all(a.log[offset:offset + 1] == [record]
               for a in nodes if a.role == "leader"
               for epoch, (offset, record) in ghost.consumed.items() if epoch <= a.epoch)

def always_early_acks_survive(everyone):
    """A record that a leader accepted with acks=1 keeps its offset under all later leaders."""
    return not lost_early_acks(everyone)

def lost_early_acks(everyone):
    return [(a.id, record) for a in everyone if a.role == "leader"
            for b in everyone for offset, record in enumerate(b.log)
            if record[3] is None and record[0] < a.epoch and a.log[offset:offset + 1] != [record]]

def may_lose(nodes):
    """A broker may lose its disk if another that is sure to stay eligible has kept its own."""
    eligible = nodes[CONTROLLER].isr | nodes[CONTROLLER].elr
    return me != CONTROLLER and len(eligible) >= MIN_ISR > 1 and all(a.clean for a in nodes[1:])

# The labels of messages. Nothing from here on changes a run.

show(node = "isr")
show(node = "elr")
show(node = "new_isr")
show(request = "append", label = "append {value}")
show(message = "Fetch", label = "fetch offset {fetch_offset}")
show(message = "FetchResponse", label = "records_label")
show(message = "DivergingEpoch", label = "epoch {known_epoch} ends at {end_offset}")
show(message = "AlterPartition", label = "ISR {new_isr}?")
show(message = "BrokerHeartbeat", label = "heartbeat")
show(message = "BrokerRegistration", label = "registration_label")
show(message = "Metadata", label = "metadata_label")

def records_label(records, high_watermark):
    if len(records) > 1:
        return ("{} records, HW {}", len(records), high_watermark)
    return ("{}, HW {}", records[0][2], high_watermark) if records else "no records · HW {high_watermark}"

def registration_label(clean):
    return "registration" if clean else "registration, empty disk"

def metadata_label(leader, isr):
    return "no leader" if leader is None else ("{} leads, ISR of {}", names([leader]), len(isr))

# The figure.

NAMES = ["controller"]
show(names = "NAMES")
show(arrange = "rows", apart = 0, log = "log", name = "offset", first = 0)
show(mark = "high_watermark", name = "high watermark")
show(group = "isr", name = "ISR: in-sync replicas")
show(table = "partition", rows = 3)
show(role = "duty")

def awaited():
    """The members of the ISR that hold back the leader's high watermark."""
    if my.role != "leader" or my.high_watermark >= len(my.log):
        return []
    return [broker for broker in my.isr - {me} if my.fetch_offsets.get(broker, 0) <= my.high_watermark]

def duty():
    if my.role == "leader" and len(my.isr) < MIN_ISR:
        return "ISR too small"
    if len(awaited()) > 2:
        return ("awaits {} fetches", len(awaited()))
    return ("awaits {}", names(awaited())) if awaited() else my.role

def partition():
    if me == CONTROLLER:
        spare = "reserve (ELR)" if rule("eligible-leader-replicas") else "last in ISR"
        return [("leader", names({my.leader} - {None})), ("ISR", names(my.isr)), (spare, names(my.elr))]

def names(brokers):
    return " ".join(f"n{broker + 1}" for broker in brokers) or "–"

# The sentences for steps and violations.

show(sentence = "sentence")

def sentence(event, before, sent, nodes):
    kind, does = event["kind"], []
    if kind == "crash" and me == CONTROLLER:
        return "leaves nobody to change the ISR or elect a leader"
    if kind == "crash":
        is_member = me in nodes[CONTROLLER].isr
        return "stays in the ISR until its silence is noticed" if is_member else "keeps its log on its disk"
    if kind == "start":
        return "needs a new registration" if me != CONTROLLER else None
    if kind.startswith("client") and my.role != "leader":
        return {"refuses": "it is not the leader"}
    if before.isr - my.isr:
        is_fencing = kind == "timeout_session"
        words = "removes the silent {node} from the ISR" if is_fencing else "removes {node} from the ISR"
        if me == CONTROLLER and before.isr - my.isr <= my.elr and rule("eligible-leader-replicas"):
            words = "moves {node} from the ISR to the reserve"
        does.append((words if me == CONTROLLER else "learns that the ISR has lost {node}", before.isr - my.isr))
    if my.isr - before.isr:
        words = "adds {node} to the ISR" if me == CONTROLLER else "learns that the ISR has gained {node}"
        does.append((words, my.isr - before.isr))
    if my.epoch != before.epoch or my.role != before.role:
        if my.leader is None:
            does.append("is left without a leader" if me else "finds no eligible leader")
        elif me == my.leader:
            does = [("becomes the leader of epoch {}", my.epoch)]
        else:
            does.append(("follows {node}" if me else "makes {node} the leader", my.leader))
    if len(my.log) < len(before.log):
        does.append(("truncates {} from its log", quoted(before.log[len(my.log):])))
    if my.high_watermark > before.high_watermark:
        passed = my.log[before.high_watermark:my.high_watermark]
        # An earlier leader may have committed the records of its epoch already.
        is_own = me == my.leader and all(record[0] == my.epoch for record in passed)
        if kind == "Fetch" and not is_own:
            words = "{node}’s high watermark passes {}. Unlike real Kafka, it acks records of past epochs too"
            return {"says": (words, me, quoted(passed))}
        does.append(("commits {}" if is_own else "moves its high watermark past {}", quoted(passed)))
    if len(my.log) > len(before.log):
        does.insert(0, ("appends {}", quoted(my.log[len(before.log):])))
        if kind == "client_append":
            return {"does": does[-2:], "rule": None}
    if "position" in event and sent:
        # The next fetch is a new request, which the default sentence would call a reply.
        if does[1:]:
            words = "{node} {} and {}, then asks {node} for more: “fetch offset {}”"
            return {"says": (words, me, does[0], does[1], my.leader, len(my.log))}
        change = (does + ["gets no new records"])[0]
        words = "{node} {}, then asks {node} for more: “fetch offset {}”"
        return {"says": (words, me, change, my.leader, len(my.log)), "routine": not does}
    return does[-2:] or without_change(kind, event, before, sent)

def without_change(kind, event, before, sent):
    sender, first = event.get("sender"), sent[0] if sent else {}
    if kind == "client_append":
        if len(my.isr) < MIN_ISR:
            return ("has only {} of {} required in-sync replicas", len(my.isr), MIN_ISR)
        return "recognises a retry"
    if event.get("epoch", my.epoch) != my.epoch and kind != "Metadata":
        return {"ignores": ("it is in epoch {}, not {}", my.epoch, event["epoch"])}
    if kind == "Fetch":
        if my.role != "leader":
            return {"ignores": "it is not the leader"}
        if event["replica_epoch"] != my.broker_epochs[sender]:
            return {"ignores": ("it knows a different registration of {node}", sender)}
        if "known_epoch" in first:
            return "finds that the logs diverge"
        if "new_isr" in first:
            return ("finds that {node} has caught up", sender)
        if event["fetch_offset"] > before.fetch_offsets.get(sender, 0):
            end = event["fetch_offset"]
            record = quoted([my.log[end - 1]])
            late = [broker for broker in my.isr - {me} if my.fetch_offsets.get(broker, 0) < end]
            if late and end > my.high_watermark and not sent:
                return ("still needs {node} to confirm {}", late, record)
            return ("notes that {node} has {}", sender, record)
        does = "finds newer records" if sent else "holds the fetch for new records"
        return {"routine": not sent, "does": does}
    if "position" in event and not sent:
        return {"ignores": "it answers an earlier fetch"}
    if kind == "AlterPartition" and event["partition_epoch"] < before.partition_epoch:
        return {"ignores": "the metadata has changed since"}
    if kind == "timeout_lag" and my.isr - before.heard:
        return ("finds {node} lagging", my.isr - before.heard)
    if kind == "Metadata":
        return {"routine": True, "does": "learns of no new leader or ISR"}
    if kind == "BrokerRegistration":
        return "accepts the registration"
    if kind == "BrokerHeartbeat":
        return {"routine": True, "does": ("renews the session of {node}", sender)}
    return timer_words(kind, sent) if kind.startswith("timeout") else {"routine": kind != "client_get"}

def timer_words(kind, sent):
    if kind == "timeout_heartbeat" and my.role != "registering":
        words = "{node} sends a heartbeat to the controller {node}, so as not to be taken for dead"
        return {"routine": True, "says": (words, me, CONTROLLER)}
    if kind == "timeout_session" and my.delayed:
        return {"routine": True, "does": ("awaits a heartbeat of {node}", list(my.delayed))}
    if kind == "timeout_session" and my.isr:
        words = "{node} keeps the ISR: it has heard from each member since the last check"
        return {"routine": True, "says": (words, me)}
    if kind == "timeout_session":
        does = "finds no eligible leader"
    elif kind == "timeout_lag" and sent:
        does = ("has no answer from {node}", CONTROLLER)
    elif awaited():
        does = ("still needs {node} to confirm {}", awaited(), quoted([my.log[my.high_watermark]]))
    elif kind == "timeout_lag":
        does = "finds that no ISR member has lagged for too long"
    elif my.role == "leader":
        does = "has no new records" if sent else "has no fetch to answer"
    elif my.role == "follower":
        does = ("has no answer from {node}", my.leader) if sent else "is left without a leader"
    else:
        does = "needs a new registration"
    return {"routine": True, "does": does}

def quoted(records):
    return ("“{}”", records[0][2]) if len(records) == 1 else ("{} records", len(records))

def why_leader_completeness(nodes):
    for a in nodes:
        for epoch, end in ghost.watermarks.items():
            if a.role == "leader" and epoch <= a.epoch and lost_record(a, end):
                return lost_record(a, end)

def why_log_matching(nodes):
    for a in nodes:
        if lost_record(a, a.high_watermark):
            return lost_record(a, a.high_watermark)

def lost_record(a, end):
    for offset, record in enumerate(ghost.committed[:end]):
        if a.log[offset:offset + 1] != [record]:
            return ("{node} lacks “{}”, which was committed at offset {}", a.id, record[2], offset)

def why_consumed_records_stay(nodes):
    for a in nodes:
        for epoch, (offset, record) in ghost.consumed.items():
            if a.role == "leader" and epoch <= a.epoch and a.log[offset:offset + 1] != [record]:
                return ("{node} leads without “{}”, which a consumer read at offset {}",
                        a.id, record[2], offset)

def why_early_acks_survive(everyone):
    leader, record = lost_early_acks(everyone)[0]
    return ("{node} leads without “{}”, which an earlier leader accepted with acks=1", leader, record[2])
