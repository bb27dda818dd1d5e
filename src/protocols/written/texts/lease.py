"""A lock that expires, and the number that makes it safe: who comes back late no longer writes."""

settings(lease = 200)  # How long a lock is held at most, in milliseconds.

disk(number = 0, file = [])
memory(holder = None, queue = [], lock = 0)
show(log = "file", node = "holder")

def command_write(node):
    """The node wants to write into the file, alone. The first node keeps the lock and the file."""
    if me != 0:
        send(0, Ask())

def on_Ask(sender):
    my.queue.append(sender)
    give()

def give():
    if my.holder == None and my.queue != []:
        my.holder = my.queue.pop(0)
        my.number += 1
        send(my.holder, Lock(my.number))
        set_timer("expire", lease)

def on_Lock(sender, number):
    my.lock = number
    set_timer("work", 50)

def timeout_work():
    """The holder has thought, and writes."""
    send(0, Write(my.lock))

def on_Write(sender, number):
    # The file refuses a number that is older than the last. Without it a late holder spoils what came after.
    if my.file == [] or number > my.file[-1] or not rule("newest-number"):
        my.file.append(number)
    if number == my.number:
        free()

def timeout_expire():
    """Nothing was heard of the holder for too long: the next one gets the lock."""
    free()

def free():
    stop_timer("expire")
    my.holder = None
    give()

def always_in_turn(nodes):
    """Nobody writes after a later holder."""
    return all(a.file == sorted(a.file) for a in nodes)

# The figure. Nothing from here on changes a run.

show(arrange = "lanes", order = "lanes", span = "grant", role = "part")
show(span = "belief", during = "work")
show(stamp = "outcome")

def lanes():
    return [1, 0] + list(range(2, node_count()))

def part():
    return "lock and file" if me == 0 else "client"

def grant():
    return None if my.holder == None else (("lease {} for {}", my.number, "n%d" % (my.holder + 1)), "", "", my.number)

def belief(nodes):
    if nodes[0].holder == me and nodes[0].number == my.lock:
        return (("token {}", my.lock), "", "", my.lock)
    return (("lease {} expires", my.lock), "still believes that it holds the lock", "bad")

def outcome(message):
    if message["kind"] != "Write":
        return None
    token = message["number"]
    if my.file == [] or token > my.file[-1]:
        return (("✓ written with token {}", token), "", "locked")
    if rule("newest-number"):
        return (("refused: {} {} {}", token, "<" if token < my.file[-1] else "=", my.file[-1]), "", "gone")
    return ("overwritten", ("token {}, but {} was seen", token, my.file[-1]), "bad")

show(message = "Ask", label = "lock?")
show(message = "Lock", label = "token {number}", colour = "number")
show(message = "Write", label = "write, token {number}", colour = "number")
