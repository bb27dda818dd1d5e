"""TrueTime and commit wait: Spanner orders transactions in real time, by clocks of bounded uncertainty."""

promises = "linearizable"
settings(epsilon=20)  # How far TrueTime assumes a clock to be from absolute time at most, in milliseconds.
tolerates(clock_skew="epsilon")
KEPT = 16  # Older versions of a key are garbage collected.

disk(
    versions={},  # key: [(s, value)], visible to reads
    waiting=[],  # (s, key, value, client) of the writes in commit wait
    s_max=0,  # the greatest timestamp that this leader has used
    sessions={},  # each client's latest write
)
memory(blocked=[], event=None)  # Reads beyond the safe time, and the last use of TrueTime.
ghost(committed=-1, started=None, snapshots={})

def tt_now():
    """[earliest, latest], which contains absolute time as long as the clock keeps within its bound."""
    return (now() - epsilon, now() + epsilon)

def tt_after(t):
    return t < tt_now()[0]

def leader_of(key):
    """Each node stands for one Paxos group. With up to six of them, n1 has x and n2 has y."""
    return sum(ord(letter) for letter in str(key)) % node_count()

def start(kind, at_least):
    earliest, latest = tt_now()
    # A timestamp is at least TT.now().latest. Without it a slow clock dates a transaction in the past.
    s = max(at_least, latest if rule("start-rule") else now())
    my.event = (kind, s, earliest, latest)
    ghost.started = (s, ghost.committed)
    return s

# Read-write transactions (§4.1.2).

def client_put(client, key, value):
    if me != leader_of(key):
        redirect(client, leader_of(key))
    elif client > my.sessions.get(client[0], ()):
        my.sessions[client[0]] = client
        my.s_max = start("write", at_least=my.s_max + 1)
        my.waiting.append((my.s_max, key, value, client))
        commit()
    elif client not in [write[3] for write in my.waiting]:
        reply(client, True)

def commit():
    while my.waiting:
        s, key, value, client = my.waiting[0]
        # A write stays invisible until TT.after(s). Without it a later write can get a smaller timestamp.
        if not tt_after(s) and rule("commit-wait"):
            set_timer("wait", s + 1 - tt_now()[0])
            break
        my.waiting.pop(0)
        my.versions[key] = (my.versions.get(key, [(-1, None)]) + [(s, value)])[-KEPT:]
        if tt_after(s):
            my.event = ("commit", s) + tt_now()
        ghost.committed = max(ghost.committed, s)
        reply(client, True)
    blocked, my.blocked = my.blocked, []
    for sender, client, key, s_read in blocked:
        on_Read(sender, client, key, s_read)

def timeout_wait():
    commit()

def on_start():
    commit()

# Read-only transactions (§4.1.3, §4.1.4): any node picks the timestamp, and no lock is taken.

def client_get(client, key):
    send(leader_of(key), Read(client, key, s_read=start("read", at_least=0)))

def on_Read(sender, client, key, s_read):
    my.s_max = max(my.s_max, s_read)  # Future writes must fall outside this snapshot.
    t_safe = my.waiting[0][0] - 1 if my.waiting else my.s_max
    # A read waits for all writes up to its timestamp. Without it a snapshot changes after it was read.
    if s_read > t_safe and rule("safe-time"):
        my.blocked.append((sender, client, key, s_read))
        return
    version = version_at(my.versions, key, s_read)
    if version is not None:  # Otherwise it is collected, and the client's retry gets a newer timestamp.
        send(sender, Value(client, key, s_read, value=version[1]))

def on_Value(sender, client, key, s_read, value):
    ghost.snapshots[(me, key)] = (s_read, value)
    reply(client, value)

def version_at(versions, key, t):
    older = [(s, value) for s, value in versions.get(key, [(-1, None)]) if s <= t]
    return older[-1] if older else None

def always_external_consistency():
    """A transaction that starts after a write has committed gets a greater timestamp."""
    return ghost.started is None or ghost.started[0] > ghost.started[1]

def always_repeatable_snapshots(everyone):
    """Reading again at the same timestamp would return the same value."""
    for (reader, key), (s_read, value) in ghost.snapshots.items():
        version = version_at(everyone[leader_of(key)].versions, key, s_read)
        if version is not None and version[1] != value:
            return False
    return True

# The figure. Nothing from here on changes a run.

show(arrange="lanes", role="newest", span="commit_wait")
show(stamp="interval", name="TT.now()")
show(span="blocked_read")
show(message="Read", label="read {key} at {s_read}")
show(message="Value", label="value_label")

def value_label(value):
    return "no value" if value is None else "{key} = {value}"

def newest():
    if not my.versions:
        return "no commits" if my.s_max else "holds no data"
    (s, value), key = max((versions[-1], key) for key, versions in my.versions.items())
    return ("{} = {} @ {}", key, value, s)

def interval():
    if my.event is None:
        return None
    kind, s, earliest, latest = my.event
    bounds = ("{} ms", f"[{earliest}, {latest}]")
    if kind == "commit":
        return (bounds, ("{} is past", s), "locked")
    note = ("s = {}" if kind == "write" else "reads at {}", s)
    return (bounds, note, "now" if s == latest else "", me + 1)

def commit_wait():
    return ("commit wait", "", "open", me + 1) if my.waiting else None

def blocked_read():
    return ("read waits", "", "open") if my.blocked else None

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before, sent):
    kind = event["kind"]
    if kind == "client_put":
        if me != leader_of(event["key"]):
            return ("is not the leader of {}", event["key"])
        if my.sessions == before.sessions:
            return "recognises an old request"
        if my.waiting and my.s_max == my.event[3]:
            words = "{}, so it dates {}’s write s = {} and hides it until its whole interval is after s"
            return {"says": (words, clock_reading(), event["client"], my.s_max)}
        return [("picks timestamp {}", my.s_max),
                "waits until that time is surely past" if my.waiting else "commits without waiting"]
    if kind == "client_get":
        return {"says": ("{}, so it will read {node}’s {} as of time {}",
                         clock_reading(), leader_of(event["key"]), event["key"], my.event[1])}
    if kind == "Read":
        if my.blocked != before.blocked:
            return ("holds it until the write at {} commits", my.waiting[0][0])
        if not sent:
            return {"ignores": "that version has been garbage collected", "routine": False}
        s = version_at(my.versions, event["key"], event["s_read"])[0]
        latest = my.versions.get(event["key"], [(-1, None)])[-1]
        if latest[0] > s:
            words = "{node} answers the read as of {}, so it leaves out {} = {}, which is dated {}"
            return {"says": (words, me, event["s_read"], event["key"], latest[1], latest[0])}
        return "finds no version up to that time" if s < 0 else ("finds the version at {}", s)
    if kind == "Value":
        return ("now knows {} as of time {}", event["key"], event["s_read"])
    if kind == "crash" and not before.waiting:
        if my.versions:
            return "keeps its committed writes and their timestamps on disk"
        return {"says": ("{node} crashes. It stores no committed write, so none is lost", me)}
    if not before.waiting:
        return None
    s, key, value, client = before.waiting[0]
    if kind == "timeout_wait" and my.event is not None and my.event[:2] == ("commit", s):
        words = "{}, wholly after s = {}. The wait is over: it commits {} = {} and answers"
        return {"says": (words, clock_reading(), s, key, value), "rule": "commit-wait"}
    if my.waiting != before.waiting:
        return ("commits {} = {} with timestamp {}", key, value, s)
    if kind == "crash":
        return ("keeps the waiting write of {} on disk", key)
    return ("waits on, as {} may not be past yet", s)

def clock_reading():
    return ("{node} reads the time as [{}, {}]", me, my.event[2], my.event[3])

def why_external_consistency():
    s, committed = ghost.started
    return ("{} gets the timestamp {}, although a write has already committed at {}",
            "a read" if my.event[0] == "read" else "a write", s, committed)

def why_repeatable_snapshots(everyone):
    for (reader, key), (s_read, value) in ghost.snapshots.items():
        version = version_at(everyone[leader_of(key)].versions, key, s_read)
        if version is not None and version[1] != value:
            old, new = ["no value" if it is None else it for it in (value, version[1])]
            return ("{node}’s read of {} at {} returned “{}”, but would now return “{}”",
                    reader, key, s_read, old, new)
