"""Kafka's ISR, simplified: a record is committed when all in-sync replicas have it, and one of them leads."""

assert node_count() >= 2, "Kafka needs a controller and at least one broker."
tolerates(disk_loss = "may_lose")

settings(least_in_sync = 1)  # How many replicas must be in sync for a record to count.

disk(epoch = 1, leader = 1, role = "follower", in_sync = [], log = [], committed = 0)
disk(new_disk = None, known_disks = set())  # The id of a disk that is not registered yet; those that are.
disk(alone_in = 0)  # The last epoch in which this leader asked for an ISR of itself alone.
memory(has = {}, heard = True)

def on_start():
    """The first node keeps no records. It knows who leads and who is in sync."""
    if my.in_sync == []:
        my.in_sync = list(range(1, node_count()))
        my.role = "controller" if me == 0 else "leader" if me == my.leader else "follower"
        if me != 0 and is_restart():
            my.role = "follower"
            my.new_disk = nonce()
    register()
    if my.role == "leader":
        copy_log()
    set_timer("check", 300)

def register():
    """A replica with a new disk takes no part until the controller knows that its records are gone."""
    if my.new_disk is not None:
        send(0, Register(my.new_disk))

def on_Register(sender, disk_id):
    if (sender, disk_id) not in my.known_disks:
        my.known_disks.add((sender, disk_id))
        in_sync = [node for node in my.in_sync if node != sender] or [sender]
        appoint(my.leader if my.leader in in_sync else in_sync[0], in_sync)
    send(sender, Registered(my.epoch, disk_id))

def on_Registered(sender, epoch, disk_id):
    if disk_id == my.new_disk:
        my.epoch = epoch
        my.new_disk = None

def client_append(client, key, value):
    send(my.leader if me == 0 else 0, Record(client, value))

def on_Record(sender, client, value):
    writers = [writer for (epoch, record, writer) in my.log]
    if me == 0:
        send(my.leader, Record(client, value))
    elif client in writers[:my.committed]:
        reply(client, True)
    elif my.role == "leader" and client not in writers:
        my.log.append((my.epoch, value, client))
        copy_log()

def copy_log():
    my.has[me] = len(my.log)
    broadcast(Copy(my.epoch, my.log, my.committed))
    commit()

def on_Copy(sender, epoch, log, committed):
    if me == 0:
        my.heard = my.heard or epoch == my.epoch
    elif my.new_disk is None and (epoch, len(log)) >= (my.epoch, len(my.log) if epoch == my.epoch else 0):
        my.epoch = epoch
        my.leader = sender
        my.role = "follower"
        my.log = log
        my.committed = committed
        send(sender, Has(epoch, len(log)))

def on_Has(sender, epoch, count):
    if my.role == "leader" and epoch == my.epoch:
        my.has[sender] = max(count, my.has.get(sender, 0))
        commit()

def commit():
    everywhere = min([my.has.get(node, 0) for node in my.in_sync])
    if everywhere > my.committed and len(my.in_sync) >= min(least_in_sync, node_count() - 1):
        for epoch, record, writer in my.log[my.committed:everywhere]:
            reply(writer, True)
        my.committed = everywhere

def timeout_check():
    """The leader finds out who keeps up; the first node finds out whether there is a leader."""
    if me == 0 and not my.heard:
        leader = next_leader()
        # After an unclean election nobody is known to have the new leader's log.
        appoint(leader, my.in_sync if leader in my.in_sync else [leader])
    elif my.role == "leader":
        in_sync = sorted([node for node in my.has if my.has[node] >= my.committed])
        if in_sync != my.in_sync:
            my.in_sync = sorted(set(my.in_sync + in_sync))
            if in_sync == [me]:
                my.alone_in = my.epoch
            send(0, InSync(my.epoch, in_sync))
        my.has = {}
        copy_log()
    register()
    my.heard = False
    set_timer("check", 300)

def next_leader():
    for node in list(range(my.leader + 1, node_count())) + list(range(1, my.leader)):
        # Only a replica in sync may lead next. Without it records that counted are lost.
        if node in my.in_sync or not rule("leader-in-sync"):
            return node
    return my.leader

def on_InSync(sender, epoch, in_sync):
    if epoch == my.epoch:
        appoint(sender, in_sync)

def appoint(leader, in_sync):
    my.epoch += 1
    my.leader = leader
    my.in_sync = in_sync
    send(leader, Lead(my.epoch, in_sync))

def on_Lead(sender, epoch, in_sync):
    if epoch > my.epoch and my.new_disk is None:
        my.epoch = epoch
        my.leader = me
        my.role = "leader"
        my.in_sync = in_sync
        my.has = {}
        copy_log()

def always_records_are_kept(nodes):
    """A leader has every record that was committed before."""
    leaders = [a for a in nodes if a.role == "leader"]
    older = [(a, b) for a in nodes for b in leaders if a.epoch <= b.epoch]
    return all(a.log[:a.committed] == b.log[:a.committed] for a, b in older)

def may_lose(nodes):
    """One disk at a time, but not the controller's, nor that of the last replica in the ISR."""
    is_last = nodes[0].in_sync == [me] or my.alone_in == nodes[0].epoch
    return me != 0 and not is_last and all(a.in_sync and a.new_disk is None for a in nodes)

# The labels of messages. Nothing from here on changes a run.

show(node = "has")
show(message = "Record", label = "append {value}")
show(message = "Copy", label = "copy_label")
show(message = "Has", label = "has {count}")
show(message = "InSync", label = "ISR {in_sync}?")
show(message = "Lead", label = "lead epoch {epoch}")
show(message = "Register", label = "registration, empty disk")
show(message = "Registered", label = "registered")

def copy_label(log):
    return ("log: {}" if len(log) == 1 else "log: …, {}", log[-1][1]) if log else "empty log"

# The figure.

show(arrange = "rows", apart = 0, log = "log", name = "offset", first = 0)
show(mark = "committed", name = "high watermark")
show(group = "in_sync", name = "ISR: in-sync replicas")
show(table = "decided", rows = 2)

def decided():
    in_sync = " ".join(["n%d" % (node + 1) for node in my.in_sync])
    return [("leader", "n%d" % (my.leader + 1)), ("ISR", in_sync)] if me == 0 else None
