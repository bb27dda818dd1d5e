"""Replicas in sync: a record counts when all replicas that keep up have it, and one of those leads next."""

settings(least_in_sync = 1)  # How many replicas must be in sync for a record to count.

disk(epoch = 1, leader = 1, role = "follower", in_sync = [], log = [], committed = 0)
memory(has = {}, heard = True)

def on_start():
    """The first node keeps no records. It knows who leads and who is in sync."""
    if my.in_sync == []:
        my.in_sync = list(range(1, node_count()))
        my.role = "controller" if me == 0 else "leader" if me == my.leader else "follower"
    if my.role == "leader":
        copy_log()
    set_timer("check", 300)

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
    elif (epoch, len(log)) >= (my.epoch, len(my.log) if epoch == my.epoch else 0):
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
        appoint(next_leader(), my.in_sync)
    elif my.role == "leader":
        in_sync = sorted([node for node in my.has if my.has[node] >= my.committed])
        if in_sync != my.in_sync:
            my.in_sync = sorted(set(my.in_sync + in_sync))
            send(0, InSync(my.epoch, in_sync))
        my.has = {}
        copy_log()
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
    if epoch > my.epoch:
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

# The labels of messages. Nothing from here on changes a run.

show(node = "has")
show(message = "Record", label = "append {value}")
show(message = "Copy", label = "copy_label")
show(message = "Has", label = "has {count}")
show(message = "InSync", label = "ISR {in_sync}?")
show(message = "Lead", label = "lead epoch {epoch}")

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
