"""Consistent hashing: keys and nodes stand on one ring, and a node that joins takes over only the keys before it."""

assert node_count() >= 2, "A hash ring needs a directory and at least one member."

promises = "linearizable"
letters = "abcdefghijklmnopqrstuvwxyz"

disk(members = [1], ready = False, log = [])
show(node = "members")
settings(quiet = 0)  # If 1, the directory tells only members, and only a joining member keeps its timer.
tolerates(clock_skew = True)

def on_start():
    """The first node keeps no keys: it knows who belongs to the ring. The second begins alone."""
    my.ready = my.ready or me == 1
    wind_timer()

def wind_timer():
    if not quiet or (me in my.members and not my.ready):
        set_timer("again", 200)
    elif me == 0:
        set_timer("again", 1000)
    else:
        stop_timer("again")

def place(node):
    """The ring is the alphabet here, so that one sees where a key stands; a hash would scatter them."""
    return letters[(node * 11 + 2) % 26]

def successor(key, members):
    """The first node at or behind a key; behind the last letter the ring begins anew."""
    return min([(place(node) < key, place(node), node) for node in members])[2]

def client_put(client, key, value):
    on_Ask(me, client, key, value)

def client_get(client, key):
    on_Ask(me, client, key, None)

def on_Ask(sender, client, key, value):
    if me == 0:
        send(successor(key, my.members), Do(client, key, value))
    else:
        send(0, Ask(client, key, value))

def on_Do(sender, client, key, value):
    if my.ready and successor(key, my.members) == me:
        if value is not None and (key, value, client) not in my.log:
            my.log.append((key, value, client))
        found = [written for (name, written, writer) in my.log if name == key]
        reply(client, True if value is not None else found[-1] if found else None)

def command_join(node):
    """Lets a node join the ring. Only the first node does it."""
    if me == 0 and node not in [0] + my.members:
        my.members.append(node)
        announce()

def announce():
    for node in my.members if quiet else range(1, node_count()):
        send(node, Members(my.members))

def timeout_again():
    """Says again who belongs to the ring, or asks again for the keys that are to come."""
    if me == 0:
        announce()
    else:
        on_Members(me, my.members)
    wind_timer()

def on_Members(sender, members):
    if len(members) > len(my.members):
        my.members = members
    if me in my.members and not my.ready:
        # A new node answers when it has been given its keys. Without it the keys seem to be lost.
        my.ready = not rule("keys-first")
        send(successor(place(me), my.members[:my.members.index(me)]), Want(my.members))
        if quiet:
            wind_timer()

def on_Want(sender, members):
    on_Members(sender, members)
    if my.ready:
        then = members[:members.index(sender) + 1]
        send(sender, Keys([entry for entry in my.log if successor(entry[0], then) == sender]))

def on_Keys(sender, log):
    if not my.ready:
        my.log = log
        my.ready = True
        if quiet:
            wind_timer()

def always_no_key_lost(nodes):
    """Whoever answers for a key has all that was written to it."""
    for a in nodes:
        for entry in [entry for b in nodes for entry in b.log]:
            if a.ready and successor(entry[0], a.members) == a.id and entry not in a.log:
                return False
    return True

# The labels of messages. Nothing from here on changes a run.

show(request = "put", label = "put {key} = {value}")
show(message = "Ask", label = "request_label")
show(message = "Do", label = "request_label")
show(message = "Members", label = "members_label")
show(message = "Want", label = "my keys?")
show(message = "Keys", label = "keys_label")

def request_label(value):
    return "get {key}" if value is None else "put {key} = {value}"

def members_label(members):
    return ("ring with {}", "n%d" % (members[-1] + 1))

def keys_label(log):
    keys = sorted({entry[0] for entry in log})
    return ("key: {}" if len(keys) == 1 else "keys: {}", keys) if keys else "no keys"

# The figure.

NAMES = ["directory"]
show(names = "NAMES")
show(arrange = "ring", apart = 0, order = "members", ticks = "letters", place = "place", keys = "all_keys")
show(role = "duty", table = "held", rows = 2, log = "directory", main = "is_main")

def is_main(message):
    return message["kind"] != "Members"

def colour(node):
    """That of the node's arc."""
    return {3: 5, 4: 4}.get(node, node + 1)

def directory():
    return [("n%d" % (node + 1), "", "", colour(node)) for node in my.members] if me == 0 else None

def all_keys(nodes):
    return sorted({entry[0] for a in nodes for entry in a.log})

def duty(nodes):
    if me not in nodes[0].members:
        return "directory" if me == 0 else "not on the ring"
    if me not in my.members or any(successor(place(new), my.members) == me
                                   for new in nodes[0].members[len(my.members):]):
        return "not told yet"
    return "member" if my.ready else "joining"

def own_keys(nodes):
    return [key for key in all_keys(nodes) if successor(key, my.members) == me]

def held(nodes):
    values = {key: value for key, value, writer in my.log}
    rows, moved = [], {}
    for key in all_keys(nodes):
        holder = successor(key, my.members)
        if key in values and holder == me:
            rows.append(("%s = %s" % (key, values[key]), "", "", colour(me)))
        elif key in values:
            moved[holder] = moved.get(holder, []) + [key]
        elif holder == me:
            rows.append((key, "not here" if my.ready else "not here yet", "missing"))
    gone = [(", ".join(keys), ("now {}’s", "n%d" % (to + 1)), "gone", colour(me))
            for to, keys in moved.items()]
    # The cards of a large cluster have one row. The ring shows the keys that have moved.
    if node_count() > 6 and rows:
        return [(", ".join(own_keys(nodes)),) + rows[0][1:]] if len({row[1:] for row in rows}) == 1 else rows
    return gone + rows if me != 0 else None

# The sentences for steps and violations.

show(sentence = "sentence")

def sentence(event, before, sent, nodes):
    kind, key = event["kind"], event.get("key")
    new = my.members[len(before.members):]
    keys = ", ".join(own_keys(nodes))
    if kind == "crash" and me == 0:
        return "leaves nobody to route requests"
    if kind == "crash" and keys and duty(nodes) == "member":
        return ("makes “{}” unavailable: no other node answers for its arc", keys)
    if kind == "crash" and me not in nodes[0].members:
        return "affects no key, since it is not on the ring"
    if kind == "command_join":
        if new:
            return ("puts {node} on the ring at “{}”", new, place(new[0]))
        if me != 0:
            return {"refuses": "only the directory n1 adds nodes"}
        return {"refuses": "that node is on the ring" if event["node"] else "the directory keeps no keys"}
    if kind in ["Do", "Want"] and not my.ready:
        return {"refuses": "it has not received its own keys yet"}
    if kind == "Do":
        if successor(key, my.members) != me:
            return {"refuses": ("“{}” belongs to {node}", key, successor(key, my.members))}
        if event["value"] is None:
            return ("looks up “{}”", key)
        return ("stores {} = {}", key, event["value"]) if my.log != before.log else "recognises a retry"
    if key and me == 0:
        return ("finds {node} next on the ring after “{}”", sent[0]["receiver"], key[0])
    if kind == "Want":
        return ("looks up the keys in the arc of {node}", event["sender"])
    if kind == "Keys":
        if before.ready:
            return {"ignores": "it already answers for its arc", "routine": False}
        return "takes over its arc"
    if kind in ["Members", "timeout_again"]:
        if my.ready and not before.ready:
            return "takes over its arc without the keys"
        if new:
            return "learns that it is on the ring" if me in new else ("adds {node} to its ring", new)
        if kind == "timeout_again":
            return {"says": timer_words(sent), "routine": me == 0 or not sent}
        if keys and not sent:
            return {"does": ("still answers for “{}”", keys), "routine": True}
        return "still waits for its keys" if sent else {"ignores": "it already knows those members"}

def timer_words(sent):
    if me == 0:
        return ("{node} repeats who is on the ring, in case a message was lost", me)
    if sent:
        return ("{node} asks {node} again for its keys, and answers no request without them",
                me, sent[0]["receiver"])
    return ("{node} checks that it awaits no keys", me)

def why_no_key_lost(nodes):
    for a in nodes:
        for holder, entry in [(b.id, entry) for b in nodes for entry in b.log]:
            if a.ready and successor(entry[0], a.members) == a.id and entry not in a.log:
                return ("{node} answers for “{}” without the value {}, which {node} has",
                        a.id, entry[0], entry[1], holder)
