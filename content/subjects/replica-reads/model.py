"""Replica reads: a session carries a position in the log, and a replica answers once it has applied that position."""

PRIMARY, ALICE, REPLICA_1, REPLICA_2, BOB = 0, 1, 2, 3, 4
cluster(nodes=["primary", "Alice", "replica", "replica", "Bob"])
assert node_count() in [3, 4, 5], "The nodes are a primary, Alice, one or two replicas, and perhaps Bob."
REPLICAS = [REPLICA_1] if node_count() == 3 else [REPLICA_1, REPLICA_2]
settings(
    routing=["any-replica", "fixed-replica", "sleep", "primary-for-a-while", "primary"],  # Where and when reads go.
    recent_ms=2000,  # How long a session sleeps after its write, or reads at the primary.
    alice_writes=1,  # How often Alice writes x.
    alice_reads=2,  # How often Alice reads x.
    bob_reads=2,  # How often Bob reads x.
)
cluster(may_crash=REPLICAS, max_copies=1, messages_outrun_timers=True)
budget(timers=2, crashes=1)

disk(log=[1], applied=1)  # A server: the values of x that it has received, and how many of them it has applied.
memory(held=[])  # A server: the reads that wait for a position.
disk(position=1, request=None, request_id=0, reads_begun=0)  # A session.
disk(wrote_recently=False)
disk(written=1, result=None, newest_result=1)  # What its user has been told.

def on_start():
    if me in [ALICE, BOB]:
        resume_session()
    elif is_restart():
        resume_replication()

# A session makes one request at a time, and repeats it after a timeout.

def action_write():
    """Alice raises x by one."""
    if me == ALICE and my.request is None and my.written <= alice_writes:
        begin("write", PRIMARY)

def action_read():
    """A user reads x."""
    is_asleep = routing == "sleep" and my.wrote_recently
    if my.request is None and my.reads_begun < {ALICE: alice_reads, BOB: bob_reads}.get(me, 0) and not is_asleep:
        my.reads_begun += 1
        begin("read", server_for_read())

def server_for_read():
    running = [replica for replica in REPLICAS if is_up(replica)]
    if not running or routing == "primary" or (routing == "primary-for-a-while" and my.wrote_recently):
        return PRIMARY
    return running[0] if routing == "fixed-replica" else choose(running)

def begin(request, server):
    my.request, my.result = request, None
    ask(server)

def ask(server):
    if my.request == "write":
        send(server, Update(number=my.request_id, value=my.written + 1))
    else:
        send(server, Select(number=my.request_id, position=my.position))
    set_timer("retry", 1000)

def timeout_retry():
    # A read that times out goes to the primary. Without it a read waits for as long as replication is stopped.
    ask(PRIMARY if my.request == "write" or rule("fall-back-to-primary") else server_for_read())

def on_Ok(sender, number, value, position):
    finish()
    my.written = value
    # A session keeps the position of its last write. Without it a user can miss their own write.
    if rule("keep-write-position"):
        my.position = position
    if routing in ["sleep", "primary-for-a-while"]:
        my.wrote_recently = True
        set_timer("recent", recent_ms)

def on_Row(sender, number, value, position):
    finish()
    my.result, my.newest_result = value, max(value, my.newest_result)
    # A session keeps the position of its last read. Without it a second read can go back in time.
    if position > my.position and rule("keep-read-position"):
        my.position = position

def finish():
    my.request = None
    my.request_id += 1
    stop_timer("retry")

def obsolete_Ok(number, value, position):
    return number < my.request_id

def obsolete_Row(number, value, position):
    return number < my.request_id

def timeout_recent():
    my.wrote_recently = False

def resume_session():
    if my.request is not None:
        set_timer("retry", 1000)
    if my.wrote_recently:
        set_timer("recent", recent_ms)

# The primary commits without waiting for the replicas. A replica first receives the log, and applies it later.

def on_Update(sender, number, value):
    if value > my.log[-1]:  # A repeated UPDATE changes nothing.
        my.log.append(value)
        my.applied = len(my.log)
        resume_replication()
    send(sender, Ok(number=number, value=value, position=my.applied))

def resume_replication():
    if me == PRIMARY:
        for replica in REPLICAS:
            send(replica, Log(values=my.log))
    else:
        send(PRIMARY, Connect())
        apply_later()

def command_reconnect():
    """Replication resumes after a broken connection."""
    if me not in [ALICE, BOB]:
        resume_replication()

def on_Connect(sender):
    send(sender, Log(values=my.log))

def on_Log(sender, values):
    my.log = values
    apply_later()

def obsolete_Log(values):
    return len(values) <= len(my.log)

def apply_later():
    if my.applied < len(my.log):
        set_timer("apply", 300)

def timeout_apply():
    my.applied = len(my.log)
    answer_reads()

def on_Select(sender, number, position):
    if (sender, number, position) not in my.held:
        my.held.append((sender, number, position))
    answer_reads()

def answer_reads():
    for session, number, position in list(my.held):
        # A read waits for the applied position, not the received one. Without it the read still gets the old value.
        if position <= my.applied or (position <= len(my.log) and not rule("compare-applied-position")):
            my.held.remove((session, number, position))
            send(session, Row(number=number, value=my.log[my.applied - 1], position=my.applied))

# What must hold.

def misses_own_write(user):
    return user.result is not None and user.result < user.written

def goes_back(user):
    return user.result is not None and user.result < user.newest_result

def always_reads_own_writes(everyone):
    """Read your writes: a read reflects every write that was confirmed to its session."""
    return not any(misses_own_write(user) for user in everyone)

def always_reads_never_go_back(everyone):
    """Monotonic reads: a read is never older than an earlier read of its session."""
    return not any(goes_back(user) for user in everyone)

def eventually_requests_end(everyone):
    """Every read and write is answered in the end."""
    return all(user.request is None for user in everyone)

def sometimes_new_value_read(everyone):
    """A user reads a written value in some run."""
    return any(user.newest_result > 1 for user in everyone)

def sometimes_read_waits(everyone):
    """The price of fresh reads at any replica is a read that waits."""
    return any(server.held for server in everyone) or routing != "any-replica"

# The figure. Nothing from here on changes a run.

show(arrange="lanes", order="lanes", role="no_role", band="state", stamp="remark")
show(message="Update", label="UPDATE x = {value}", colour="value")
show(message="Ok", label="ok, position {position}")
show(message="Log", label="log_label", colour="log_colour")
show(message="Connect", label="connect")
show(message="Select", label="select_label")
show(message="Row", label="x = {value}", colour="value")
show(table="card", rows=2)

def lanes():
    return [ALICE, PRIMARY] + REPLICAS + ([BOB] if node_count() == 5 else [])

def no_role():
    return ""

def log_label(values):
    return ("log: x = {}", values[-1])

def log_colour(values):
    return values[-1]

def select_label(position):
    return ("SELECT, position {}", position) if position > 1 else "SELECT"

def state(nodes):
    return user_state(nodes) if me in [ALICE, BOB] else server_state()

def server_state():
    value = my.log[my.applied - 1]
    if my.applied < len(my.log):
        return (("x = {} · received {}", value, my.log[-1]), "", "", value)
    return (("x = {}", value), "", "", value)

def user_state(nodes):
    if misses_own_write(nodes[me]):
        return (("read {}", my.result), ("wrote {}", my.written), "bad", my.result)
    if goes_back(nodes[me]):
        return (("read {}", my.result), ("had read {}", my.newest_result), "bad", my.result)
    if my.wrote_recently and (routing != "sleep" or my.request is None):
        return ("sleep" if routing == "sleep" else "reads at the primary", "", "open")
    if my.result is not None:
        return (("read {}", my.result), "", "", my.result)
    return None

def card(nodes):
    if me not in [ALICE, BOB]:
        return [server_state()]
    cells = [user_state(nodes), (("session position {}", my.position),) if my.position > 1 else None]
    return [cell for cell in cells if cell is not None]

def remark(message):
    if message["kind"] == "Select" and message["position"] > my.applied:
        if message["position"] > len(my.log) or rule("compare-applied-position"):
            return ("", "the read waits")
    return None

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before, sent):
    if me in [ALICE, BOB]:
        return user_sentence(event, before, sent)
    return server_sentence(event, before, sent)

def user_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "action_write" and sent:
        return {"says": ("{node} asks {node} to set x to {}", me, PRIMARY, my.written + 1)}
    if kind == "action_read" and sent and my.position > 1:
        server = sent[0]["receiver"]
        return {"says": ("{node} asks {node} for x, as of position {} or later", me, server, my.position)}
    if kind == "action_read" and sent:
        return {"says": ("{node} asks {node} for x", me, sent[0]["receiver"])}
    if kind == "timeout_retry":
        return {"says": ("{node} has no answer in time, and asks {node}", me, sent[0]["receiver"])}
    if kind == "timeout_recent":
        return {"says": ("{node} assumes after {} ms that the replicas have caught up", me, recent_ms)}
    if kind not in ["Ok", "Row"]:
        return None
    if my.request_id == before.request_id:
        return {"ignores": "that request has ended"}
    is_kept = my.position > before.position
    told = ("reads x = {}", my.result)
    if kind == "Ok":
        told = ("learns that the write of x = {} has succeeded", my.written)
    return [told, ("keeps position {}", my.position)] if is_kept else {"does": told, "rule": None}

def server_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "Update":
        return ("commits x = {}", my.log[-1]) if my.log != before.log else "has already committed that write"
    if kind == "Log":
        return "stores it, but has not applied it yet" if my.log != before.log else {"ignores": "it has nothing new"}
    if kind == "timeout_apply" and sent:
        return {"says": ("{node} applies x = {}, and answers the waiting read", me, my.log[-1])}
    if kind == "timeout_apply":
        return {"says": ("{node} applies x = {}", me, my.log[-1])}
    if kind == "Select" and (event["sender"], event["number"], event["position"]) in my.held:
        return ("holds the read, since it has applied only position {}", my.applied)
    if kind == "Select":
        return ("has committed position {}" if me == PRIMARY else "has applied position {}", my.applied)
    return None

def why_reads_own_writes(everyone):
    return ("{node} reads x = {} after writing x = {}", me, my.result, my.written)

def why_reads_never_go_back(everyone):
    return ("{node} reads x = {} after reading x = {}", me, my.result, my.newest_result)
