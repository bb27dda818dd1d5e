"""Starvation: an action that is possible only now and then need never be taken."""

cluster(nodes=1)
budget(crashes=0)

memory(locked=True, served=False)

def action_lock():
    if my.served or not rule("take-turns"):
        my.locked = True

def action_unlock():
    my.locked = False

def action_serve():
    if not my.locked:
        my.served = True

def eventually_served(nodes):
    return nodes[0].served

def eventually_unlocked(nodes):
    """True again and again, although it does not stay true."""
    return not nodes[0].locked
