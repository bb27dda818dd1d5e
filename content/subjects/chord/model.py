"""Joining a Chord ring: if a new node knows one successor, and that one fails, the ring never takes it in."""

CONTACT, JOINER = 0, 1
cluster(nodes=["member", "joiner", "member", "member"], may_crash=[2], restarts=False)
budget(crashes=1)

memory(successors=[], predecessor=None, asked=None)

def on_start():
    if me == JOINER:
        send(CONTACT, Lookup())
    else:
        ring = [n for n in range(node_count()) if n != JOINER]
        at = ring.index(me)
        my.successors = (ring + ring)[at + 1:at + 3]
        my.predecessor = ring[at - 1]

def on_Lookup(sender):
    # A joining node copies the whole list. Without it one failure leaves it without a successor.
    send(sender, Found(my.successors if rule("copy-list") else my.successors[:1]))

def on_Found(sender, successors):
    my.successors = successors

def action_stabilize():
    """Ask the first live successor for its neighbours, unless an answer may still come."""
    live = [n for n in my.successors if is_up(n)]
    if live and my.asked != live[0]:
        my.asked = live[0]
        send(my.asked, Ask())

def on_Ask(sender):
    known = my.predecessor
    if known is None or not is_up(known) or between(known, sender, me):
        my.predecessor = sender
    send(sender, Neighbours(my.predecessor, my.successors[0]))

def on_Neighbours(sender, predecessor, successor):
    if sender == my.asked:
        my.asked = None
        my.successors = [predecessor, sender] if between(me, predecessor, sender) else [sender, successor]

def between(a, b, c):
    return 0 < (b - a) % node_count() < (c - a) % node_count()

def eventually_always_ideal(nodes):
    """Every live node points at the next live node."""
    return all(a.successors[:1] == [b.id] for a, b in zip(nodes, nodes[1:] + nodes[:1]))
