"""A ring in which each node polls its neighbour, until all know the highest number."""

cluster(nodes=4, messages_outrun_timers=True)
budget(timers=2)
memory(highest=0)


def on_start():
    my.highest = me
    set_timer("poll", 100)


def timeout_poll():
    send((me + 1) % node_count(), Poll())
    set_timer("poll", 100)


def on_Poll(sender):
    send(sender, Answer(highest=my.highest))


def on_Answer(sender, highest):
    # An answer can only raise the number. Without it a lower one replaces the highest.
    if highest > my.highest or not rule("keep-highest"):
        my.highest = highest


def eventually_always_agreed(everyone):
    return all(node.highest == node_count() - 1 for node in everyone)
