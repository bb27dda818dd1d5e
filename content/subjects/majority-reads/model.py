"""Majority reads: a server returns only what a majority has stored, so that no failover can undo a read."""

SERVERS, FIRST_PRIMARY, ALICE, BOB = [0, 1, 2], 0, 3, 4
cluster(nodes=5)
assert node_count() in [4, 5], "The nodes are three servers, Alice, and perhaps Bob."
READER = BOB if node_count() == 5 else ALICE
settings(
    reads=1,  # How often the reader reads x.
    failover=1,  # With 0, a search does not crash the primary.
    wait_for=["number", "identity"],  # Whether any entry at the session's position will do, or only the same entry.
)
# Messages take any time, and none is lost. Only the first primary crashes.
cluster(ordered=True, may_crash=[FIRST_PRIMARY], crash_loses_messages=False)
budget(crashes=failover)
fairness(take_over="none")

# A server follows the primary `source`. A failover begins a new era.
# An entry is (era, value of x), and a majority has the first `committed` entries.
disk(era=1, source=FIRST_PRIMARY, log=[(1, 1)], committed=1)
memory(held=[], owes_ok=False)
disk(request=None, position=(1, 1))  # A session. A position is (number of an entry, its era).
disk(written=1, results=[])  # What its user has been told.

# Alice writes x = 2, once. Then she reads x at any server; or Bob does, at any time.

def action_write():
    """Alice sets x to 2."""
    if me == ALICE and my.request is None and my.written == 1:
        my.request = "write"
        send(FIRST_PRIMARY, Update(value=2))

def action_read():
    """A user reads x."""
    if me == READER and my.request is None and len(my.results) < reads and (me == BOB or my.written == 2):
        my.request = "read"
        send(choose(SERVERS), Select(number=len(my.results), position=my.position))

def on_Ok(sender, position):
    if my.request == "write":
        my.written = 2
        finish(position)

def on_Row(sender, number, value, position):
    if my.request == "read" and number == len(my.results):
        my.results.append(value)
        finish(position)

def finish(position):
    my.request = None
    # A session sends its last position with each read. Without it a server outside the majority returns the old value.
    if rule("causal-session"):
        my.position = max(my.position, position)

# The primary sends its log. With one acknowledgement, two of the three servers have it.

def on_Update(sender, value):
    if me == my.source and my.log[-1][1] != value:
        my.log.append((my.era, value))
        my.owes_ok = True
        replicate()
        answer_requests()

def replicate():
    for server in SERVERS:
        if server != me:
            send(server, Log(era=my.era, entries=my.log, committed=my.committed))

def on_Log(sender, era, entries, committed):
    # A later era replaces the log, and so rolls back the entries that the new primary lacks.
    my.era, my.source, my.log, my.owes_ok = era, sender, entries, False
    my.committed = min(max(my.committed, committed), len(entries))
    if committed < len(entries):
        send(sender, Ack(era=era, length=len(entries)))
    answer_requests()

def obsolete_Log(era, entries, committed):
    return (era, len(entries)) < (my.era, len(my.log))

def on_Ack(sender, era, length):
    if era == my.era and length == len(my.log):
        my.committed = length
        replicate()
        answer_requests()

def obsolete_Ack(era, length):
    return era < my.era or length <= my.committed

def action_take_over(everyone):
    """After the first primary has crashed, the other two servers elect one whose log is at least as long."""
    voters = [everyone[1], everyone[2]]
    is_due = me in [1, 2] and my.era == 1 and not everyone[FIRST_PRIMARY].up
    if is_due and all(voter.up and len(voter.log) <= len(my.log) for voter in voters):
        for voter in voters:
            voter.era, voter.source = 2, me
        my.log.append((my.era, my.log[-1][1]))  # This entry changes nothing, but commits those before it.
        replicate()
        answer_requests()

# Any server answers reads.

def on_Select(sender, number, position):
    if (sender, number, position) not in my.held:
        my.held.append((sender, number, position))
    answer_requests()

def answer_requests():
    # A write is confirmed once a majority has it. Without it a failover can lose a confirmed write.
    if my.owes_ok and (my.committed == len(my.log) or not rule("majority-write")):
        my.owes_ok = False
        send(ALICE, Ok(position=(len(my.log), my.era)))
    for session, number, position in list(my.held):
        # A read sees only what a majority has. Without it a failover can undo a value that was read.
        visible = my.log[: my.committed] if my.committed == len(my.log) or rule("majority-read") else my.log
        if has_reached(visible, position):
            my.held.remove((session, number, position))
            era, value = visible[-1]
            send(session, Row(number=number, value=value, position=(len(visible), era)))

def has_reached(entries, position):
    number, era = position
    return len(entries) >= number and (wait_for == "number" or entries[number - 1][0] == era)

# What must hold.

def primary_of(everyone):
    return max([everyone[server] for server in SERVERS], key=lambda server: server.era).source

def is_undone(value, everyone):
    return all(value != entry[1] for entry in everyone[primary_of(everyone)].log)

def always_reads_are_never_undone(everyone):
    """Every value that was read is in the log of the newest primary."""
    return not any(is_undone(value, everyone) for value in everyone[READER].results)

def always_reads_own_writes(everyone):
    """Read your writes: a read reflects every write that was confirmed to its session."""
    return 1 not in everyone[ALICE].results

def eventually_no_read_waits(everyone):
    """No server holds a read for ever."""
    return not any(server.held for server in everyone)

def sometimes_new_value_read(everyone):
    """A user reads a written value in some run."""
    return 2 in everyone[READER].results

# The figure. Nothing from here on changes a run.

NAMES = ["server", "server", "server", "Alice", "Bob"]
show(names="NAMES")
show(arrange="lanes", order="lanes", role="duty", band="state", stamp="remark")
show(message="Update", label="UPDATE x = {value}", colour="value")
show(message="Ok", label="ok_label")
show(message="Log", label="log_label", colour="log_colour")
show(message="Ack", label="ack")
show(message="Select", label="select_label")
show(message="Row", label="x = {value}", colour="value")
show(table="card", rows=1)

def lanes():
    return [ALICE] + SERVERS + ([BOB] if node_count() == 5 else [])

def duty(nodes):
    if me not in SERVERS:
        return ""
    if me != my.source:
        return "replica"
    return "primary" if me == primary_of(nodes) else "old primary"

def ok_label(position):
    return ("ok, position {}", position[0])

def log_label(era, entries, committed):
    if committed == len(entries):
        return ("a majority has x = {}", entries[-1][1])
    return ("log: x = {}" if era == 1 else "new log: x = {}", entries[-1][1])

def log_colour(entries):
    return entries[-1][1]

def select_label(position):
    return ("SELECT, position {}", position[0]) if position[0] > 1 else "SELECT"

def state(nodes):
    if me not in SERVERS:
        return user_state(nodes)
    value = my.log[-1][1]
    if value != my.log[my.committed - 1][1]:
        return (("x = {} · tentative", value), "", "open")
    if me == my.source and my.era > 1:
        return (("x = {} · new primary", value), "", "", value)
    return (("x = {}", value), "", "", value)

def user_state(nodes):
    if not my.results:
        return None
    value = my.results[-1]
    if value < my.written:
        return (("read {}", value), ("wrote {}", my.written), "bad", value)
    if value < max(my.results) and is_undone(max(my.results), nodes):
        return (("read {}", value), ("undone: {}", max(my.results)), "bad", value)
    return (("read {}", value), "", "", value)

def card(nodes):
    return [] if state(nodes) is None else [state(nodes)]

def remark(message):
    if message["kind"] != "Select":
        return None
    visible = my.log[: my.committed] if rule("majority-read") else my.log
    return None if has_reached(visible, message["position"]) else ("", "the read waits")

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before, sent):
    if me in SERVERS:
        return server_sentence(event, before, sent)
    kind = event["kind"]
    if kind == "action_write" and sent:
        return {"says": ("{node} asks {node} to set x to {}", me, FIRST_PRIMARY, 2)}
    if kind == "action_read" and sent and my.position[0] > 1:
        server = sent[0]["receiver"]
        return {"says": ("{node} asks {node} for x, as of position {} or later", me, server, my.position[0])}
    if kind == "action_read" and sent:
        return {"says": ("{node} asks {node} for x", me, sent[0]["receiver"])}
    if kind not in ["Ok", "Row"]:
        return None
    if my.request == before.request:
        return {"ignores": "that request has ended"}
    return ("learns that the write of x = {} has succeeded", 2) if kind == "Ok" else ("reads x = {}", my.results[-1])

def server_sentence(event, before, sent):
    kind, value = event["kind"], my.log[-1][1]
    if kind == "action_take_over" and my.era > before.era:
        return {"says": ("{node} becomes the primary, with x = {}", me, value)}
    if kind == "Select" and (event["sender"], event["number"], event["position"]) in my.held:
        return "holds the read until it can serve the session’s position"
    if kind == "Select":
        return "answers from its own copy"
    if kind not in ["Update", "Log", "Ack"]:
        return None
    if value < before.log[-1][1]:
        return ("rolls x = {} back", before.log[-1][1])
    if my.committed > before.committed:
        return ("learns that a majority has x = {}", my.log[my.committed - 1][1])
    if value > before.log[-1][1]:
        return ("stores x = {}", value)
    if my.log != before.log:
        return "takes the log of the new primary"
    return None

def why_reads_are_never_undone(everyone):
    primary = primary_of(everyone)
    return ("{node} has read x = 2, but {node}, which is now the primary, lacks that write", READER, primary)

def why_reads_own_writes(everyone):
    return ("{node} reads x = {} after writing x = {}", ALICE, 1, 2)
