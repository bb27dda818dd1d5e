"""A lost wakeup: a job that overtakes the configuration is thrown away, and then nothing happens."""

cluster(nodes=2)
budget(crashes=0)

memory(ready=False, waiting=False, done=False)

def on_start():
    if me == 0:
        send(1, Config())
        send(1, Job())

def on_Config(sender):
    my.ready, my.done = True, my.waiting

def on_Job(sender):
    my.done, my.waiting = my.ready, rule("queue")

def eventually_done(everyone):
    return everyone[1].done
