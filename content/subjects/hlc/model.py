"""Hybrid logical clocks: timestamps (l, c) that respect causality and stay close to physical time pt."""

settings(
    max_offset=100,  # How far a received timestamp may be ahead of the physical clock, in milliseconds.
    clock_step=50,  # How far one correction sets a physical clock back, in milliseconds.
)
tolerates(clock_skew=True)

disk(
    l=0,  # the greatest physical time that the node knows of
    c=0,  # orders the events that share one l
    store={},  # key: (l, c, writer, value); the last write wins
    correction=0,  # how far the physical clock has been set back
)
memory(event=None)
ghost(highest_pt={}, causes=[], effect=None, lost=[])

def physical_time():
    pt = max(0, now() - my.correction)
    ghost.highest_pt[me] = max(pt, ghost.highest_pt.get(me, 0))
    return pt

def command_rewind():
    """Sets the physical clock back, as NTP or a leap second can."""
    my.correction += clock_step
    my.event = ("rewind", physical_time(), None)

def tick(pt, m=None):
    """Figure 5 of the paper: timestamps a send event, or the receipt of the timestamp m."""
    ghost.causes = [(my.l, my.c)] if m is None else [(my.l, my.c), m]
    known = []
    # l never decreases. Without it a clock that is set back dates a new write before an old one.
    if my.l <= pt or rule("monotonic-clock"):
        known.append((my.l, my.c))
    # l catches up with each message. Without it a write at a slow clock loses to the value it replaces.
    if m is not None and (m[0] <= pt or rule("merge-on-receive")):
        known.append(m)
    my.l = max([pt] + [l for l, c in known])
    # The paper's four cases in one: c exceeds each counter that came with this l, and else is reset.
    my.c = max([0] + [c + 1 for l, c in known if l == my.l])
    # c counts events with equal l. Without it each tie adds 1 to l, which drifts away from physical time.
    if my.c > 0 and not rule("logical-counter"):
        my.l, my.c = my.l + 1, 0
    ghost.effect = (my.l, my.c)

def client_put(client, key, value):
    pt = physical_time()
    tick(pt)
    keep_last(key, (my.l, my.c, me, value))
    if my.store[key][3] != value:
        ghost.lost = [value]
    my.event = ("write" if my.store[key][3] == value else "lost", pt, value)
    broadcast(Write(key, value, l=my.l, c=my.c))
    reply(client, True)

def on_Write(sender, key, value, l, c):
    pt = physical_time()
    # A message from too far in the future is ignored. Without it one bad clock drags all others along.
    if l - pt > max_offset and rule("maximum-offset"):
        my.event = ("ignore", pt, l)
        return
    tick(pt, m=(l, c))
    keep_last(key, (l, c, sender, value))
    my.event = ("receive", pt, value)

def keep_last(key, version):
    my.store[key] = max(version, my.store.get(key, version))

def client_get(client, key):
    reply(client, my.store[key][3] if key in my.store else None)

def always_causal_timestamps():
    """If e happened before f, then (l, c) of e is less than (l, c) of f."""
    return all(cause < ghost.effect for cause in ghost.causes)

def always_overwrites_win():
    """An acknowledged write replaces the value that its node had."""
    return not ghost.lost

def always_physical_origin(nodes):
    """No l exceeds the highest reading that any physical clock has given so far."""
    return all(a.l <= max([0] + list(ghost.highest_pt.values())) for a in nodes)

def always_bounded_offset(nodes):
    """l is at most the maximum offset ahead of the highest reading of the node's own clock."""
    return all(a.l - ghost.highest_pt.get(a.id, 0) <= max_offset for a in nodes)

# The figure. Nothing from here on changes a run.

show(arrange="lanes", role="winner", stamp="timestamp", main="is_write")
show(stamp="reading", name="physical clock")
show(message="Write", label="{key}={value} ({l}, {c})", colour="write_colour")

def is_write(message):
    return message["kind"] == "Write"

def write_colour(l):
    """Timestamps with the same l share a colour."""
    return 1 + l % 7

def winner():
    if not my.store:
        return "no value"
    version, key = max((version, key) for key, version in my.store.items())
    return ("{} = {}", key, version[3])

def reading():
    if my.event is None:
        return None
    pt = my.event[1]
    return (("{} ms", pt), ("pt {}", pt), "", write_colour(pt) if pt == my.l else 0)

def timestamp():
    if my.event is None:
        return None
    kind, pt, what = my.event
    if kind == "rewind":
        return (("pt {}", pt), "clock set back", "open")
    if kind == "ignore":
        return (("ignored: {} ms ahead", what - pt), "", "gone")
    stamp = ("l={} c={}", my.l, my.c)
    if kind == "lost":
        return (stamp, ("“{}” is lost", what), "bad")
    if my.l - pt > max_offset:
        return (stamp, "", "bad")
    if my.l == pt:
        note = "time from clock"
    else:
        note = "behind: counter +1" if my.c > 0 else "behind: time +1"
    # Many receivers with times of their own would share colours by chance.
    is_plain = kind == "receive" and my.l == pt and my.c == 0 and node_count() > 3
    return (stamp, note, "", 0 if is_plain else write_colour(my.l))

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before):
    kind, stamp = event["kind"], str((my.l, my.c))
    if kind in ["crash", "start"]:
        return ("still has clock {} on disk", stamp)
    if kind == "client_get":
        return None
    outcome, pt, what = my.event
    if outcome == "rewind":
        return {"says": ("{node}’s physical clock is set back to {} ms; its hybrid clock stays at {}",
                         me, pt, stamp)}
    if outcome == "ignore":
        return {"refuses": ("it is {} ms ahead, and the limit is {} ms", what - pt, max_offset)}
    if outcome == "lost":
        return ("stamps it {}, too low to win", stamp)
    if outcome == "write":
        return {"says": ("{node} stamps the write {} = {} with {} and sends it on: {}",
                         me, event["key"], what, stamp, origin(pt, event))}
    clock = ("sets its clock to {} at physical time {}", stamp, pt)
    if my.store == before.store:
        return [clock, ("keeps {} = {}", event["key"], my.store[event["key"]][3])]
    return {"says": ("{node} stores {node}’s write and sets its clock to {}: {}",
                     me, event["sender"], stamp, origin(pt, event))}

def origin(pt, event):
    if (event.get("l"), event.get("c")) == (my.l, my.c - 1):
        return "the message’s timestamp, with 1 added to c"
    if my.c > 0:
        return ("its physical time {} is not beyond l, so c counts up", pt)
    return "l takes its physical time, and c is reset" if my.l == pt else ("its physical time is {}", pt)

def why_causal_timestamps():
    return ("an event for “{}” gets the timestamp {}, but an earlier one has {}",
            my.event[2], str(ghost.effect), str(max(ghost.causes)))

def why_overwrites_win():
    return ("the write of “{}” gets the timestamp {}, and loses to the stored value",
            my.event[2], str(ghost.effect))

def why_physical_origin(nodes):
    return ("l is {}, but no physical clock has read more than {}", my.l, max(ghost.highest_pt.values()))

def why_bounded_offset(nodes):
    return ("l is {}, more than {} ms ahead of the reading {}", my.l, max_offset, ghost.highest_pt[me])
