"""A flapping leader: a node that leads and resigns by turns is no stable leader."""

cluster(nodes=1)
budget(timers=1)

memory(leading=False)

def on_start():
    set_timer("turn", 100)

def timeout_turn():
    my.leading = not my.leading or rule("renew")
    set_timer("turn", 100)

def eventually_always_a_leader(nodes):
    return nodes[0].leading
