"""Leases and fencing tokens: a lock expires, and the storage refuses a holder that comes back late."""

settings(lease = 200)  # How long a lock is held at most, in milliseconds.

disk(last_token = 0, file = [])
memory(holder = None, queue = [], token = 0)
show(log = "file", node = "holder")
tolerates(disk_loss = "is_client", clock_skew = True)

def on_start():
    """The last lease may outlive a crash of the server, which therefore holds the lock itself for a term."""
    if my.last_token > 0 and my.last_token not in my.file:
        my.holder = me
        set_timer("expire", lease)

def command_write(node):
    """The node wants to write into the file, alone. The first node keeps the lock and the file."""
    if me != 0 or node_count() == 1:
        send(0, Acquire())

def on_Acquire(sender):
    my.queue.append(sender)
    give()

def give():
    if my.holder is None and my.queue != []:
        my.holder = my.queue.pop(0)
        my.last_token += 1
        send(my.holder, Grant(my.last_token))
        set_timer("expire", lease)

def on_Grant(sender, token):
    my.token = token
    set_timer("work", 50)

def timeout_work():
    """The holder has thought, and writes."""
    send(0, Write(my.token))

def on_Write(sender, token):
    # The file refuses a token older than its last. Without it a late holder spoils what came after.
    if my.file == [] or token > my.file[-1] or not rule("newest-number"):
        my.file.append(token)
    if token == my.last_token:
        free()

def timeout_expire():
    """Nothing was heard of the holder for too long: the next one gets the lock."""
    free()

def free():
    stop_timer("expire")
    my.holder = None
    give()

def is_client():
    """The server must never issue a token twice, so it needs its disk."""
    return me != 0

def always_in_turn(nodes):
    """Nobody writes after a later holder."""
    return all(a.file == sorted(a.file) for a in nodes)

# Older names, which scenarios may still use.
aliases(Ask = "Acquire", Lock = "Grant", number = "last_token", lock = "token")

# The figure. Nothing from here on changes a run.

NAMES = ["server"]
show(names = "NAMES")
show(arrange = "lanes", order = "lanes", span = "grant", role = "part")
show(span = "belief", during = "work")
show(stamp = "outcome")

def lanes():
    return [1, 0] + list(range(2, node_count())) if node_count() > 1 else [0]

def part():
    return "lock and file" if me == 0 else "client"

def grant():
    if my.holder is None:
        return None
    if my.holder == me and node_count() > 1:
        return (("waits out lease {}", my.last_token), "", "open", my.last_token)
    return (("lease {} for {}", my.last_token, f"n{my.holder + 1}"), "", "", my.last_token)

def belief(nodes):
    """A crashed server has no holder while the lease still runs, so only a newer token proves an expiry."""
    if nodes[0].last_token <= my.token:
        return (("token {}", my.token), "", "", my.token)
    return (("lease {} expires", my.token), "still believes that it holds the lock", "bad")

def outcome(message):
    if message["kind"] != "Write":
        return None
    token = message["token"]
    if my.file == [] or token > my.file[-1]:
        return (("✓ written with token {}", token), "", "locked")
    if rule("newest-number"):
        return (("refused: {} {} {}", token, "<" if token < my.file[-1] else "=", my.file[-1]), "", "gone")
    return ("overwritten", ("token {}, but {} was seen", token, my.file[-1]), "bad")

show(message = "Acquire", label = "lock?")
show(message = "Grant", label = "token {token}", colour = "token")
show(message = "Write", label = "write, token {token}", colour = "token")

# The captions of steps, and the reasons for violations.

show(sentence = "sentence")

def sentence(event, before, sent, nodes):
    kind, token = event["kind"], event.get("token")
    grants = [("grants the lock to {node}", my.holder)] if my.last_token > before.last_token else []
    if kind == "command_write":
        if not sent:
            return {"refuses": "the server does not write"}
        return {"says": ("{node} wants to write, and asks n1 for the lock", me)}
    if kind == "Acquire":
        return grants or ("queues the request behind lease {}", my.last_token)
    if kind == "Grant":
        return "starts to prepare its write"
    if kind == "timeout_work":
        if my.token < nodes[0].last_token:
            return "still believes that it holds the lock"
        return "finishes its work"
    if kind == "timeout_expire" and before.holder == me:
        return [("is now sure that lease {} is over", before.last_token)] + grants
    if kind == "timeout_expire":
        return [("ends lease {}", before.last_token)] + grants
    if kind == "Write":
        if my.file == before.file:
            return {"refuses": ("the file has already seen token {}", my.file[-1])}
        if before.file and token < before.file[-1]:
            return ("overwrites the newer write of token {}", before.file[-1])
        if token < before.last_token or before.holder is None:
            return "accepts the late write, as the file has seen no newer token"
        return ["writes the file"] + (grants or (["frees the lock"] if my.holder != before.holder else []))
    if kind == "start" and my.holder is not None:
        return ("holds the lock itself for up to {} ms, as lease {} may still run", lease, my.last_token)
    if kind == "crash" and before.queue:
        return ("forgets the holder and the queued request of {node}", set(before.queue))
    if kind == "crash" and before.holder is not None:
        return ("forgets who holds lease {}, but keeps that number on disk", my.last_token)
    if kind == "crash" and me == 0:
        return "keeps the file and its token counter on disk"
    if kind == "crash" and nodes[0].holder == me:
        return "cannot tell the server, so its lease runs on"
    if kind == "crash" and (nodes[0].holder not in [None, 0] or nodes[0].last_token in nodes[0].file):
        return "holds no lease"

def why_in_turn(nodes):
    return ("the file accepts a write with token {} after one with token {}", my.file[-1], my.file[-2])
