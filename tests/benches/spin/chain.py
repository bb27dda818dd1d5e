"""Chain replication: few nodes with growing logs, on ordered links."""

HEAD = 0
settings(writes=8)
cluster(nodes=4, ordered=True)
budget(crashes=0)

memory(log=[], acked=0)

def action_write():
    if me == HEAD and len(my.log) < writes:
        store(choose([1, 2]))

def on_Write(sender, value):
    store(value)

def store(value):
    my.log.append(value)
    if me + 1 < node_count():
        send(me + 1, Write(value))
    else:
        send(HEAD, Ack())

def on_Ack(sender):
    my.acked += 1

def always_prefix(everyone):
    """The tail's log is a prefix of the head's, and has all acknowledged writes."""
    head, tail = everyone[HEAD], everyone[-1]
    return head.acked <= len(tail.log) and tail.log == head.log[:len(tail.log)]
