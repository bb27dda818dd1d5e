"""A busy node: endless pings keep no message, timer or action waiting, unless they cancel it."""

cluster(nodes=1)
budget(timers=1)

memory(due=False, done=False)

def on_start():
    send(me, Ping())
    send(me, Job())

def on_Ping(sender):
    send(me, Ping())
    if my.due and not rule("no-preemption"):
        my.due = False
        send(me, Job())

def on_Job(sender):
    set_timer("work", 100)

def timeout_work():
    my.due = True

def action_finish():
    if my.due:
        my.due, my.done = False, True

def eventually_done(nodes):
    return nodes[0].done
