"""RGA: a text as an operation-based CRDT, which every replica edits anywhere without waiting."""

# The replicated growable array of Roh, Jeon, Kim and Lee 2011.
# `put 2 a` inserts "a" at index 2 of the replica's own text, and `delete 2` deletes the character there.
# An operation is (id, clock, target, character); a deletion has no character. An id is (timestamp, site).

HEAD = ()
BATCH = 20  # Operations that are sent again in one message.
# Operations of all sites together: nothing is purged, and the memory of a node and of a run is bounded.
CAPACITY = min(360, 1080 // node_count())

disk(ids = [], visible = {}, text = "")  # The list; an id without a visible character is a tombstone.
disk(clock = [], history = [], served = {})  # A vector clock; operations applied; requests by session.
memory(queue = [])
ghost(last_edit = {})
tolerates(clock_skew = True)

def on_start():
    my.clock = my.clock or [0] * node_count()
    set_timer("sync", 400, 600)

# Local operations turn an index, which only this replica understands, into an id.

def client_put(client, key, value):
    if admit(client, len(value)):
        index = min(int(key), len(my.text)) if is_index(key) else choose(range(len(my.text) + 1))
        intended = my.text[:index] + value + my.text[index:]
        left = id_at(index - 1) if index > 0 else HEAD
        for character in value:
            left = issue(left, character)
        render()
        ghost.last_edit[me] = (intended, my.text)

def client_delete(client, key):
    if admit(client, 1) and my.text:
        index = int(key) if is_index(key) else choose(range(len(my.text)))
        intended = my.text[:index] + my.text[index + 1:]
        if index < len(my.text):
            issue(id_at(index), None)
        render()
        ghost.last_edit[me] = (intended, my.text)

def admit(client, operations):
    """Answers at once. True if the request is no retry, and this site has room for it."""
    who, session, number, kind = client
    last, has_room = my.served.get(session, (0, False))
    if number > last:
        has_room = my.clock[me] + operations <= CAPACITY // node_count()
        my.served[session] = (number, has_room)
    reply(client, has_room)
    return number > last and has_room

def is_index(key):
    return len(key) < 10 and all(digit in "0123456789" for digit in key)

def id_at(index):
    return [id for id in my.ids if id in my.visible][index]

def issue(target, character):
    clock = list(my.clock)
    clock[me] += 1
    # A new id is greater than all that its site has seen. Without it a character slips past older ones.
    id = (sum(clock) if rule("ids-follow-causality") else clock[me], me)
    apply(id, clock, target, character)
    broadcast(Delete(id, clock, target) if character is None else Insert(id, clock, target, character))
    return id

# Remote operations.

def on_Insert(sender, id, clock, left, character):
    receive([(id, clock, left, character)])

def on_Delete(sender, id, clock, target):
    receive([(id, clock, target, None)])

def receive(operations):
    new = [it for it in operations if it not in my.queue and it not in my.history]
    waiting, my.queue = sorted(my.queue + new, key = lambda it: sum(it[1])), []
    for id, clock, target, character in waiting:
        is_ready = all(count <= my.clock[site] + (site == id[1]) for site, count in enumerate(clock))
        # An operation waits for all that happened before it. Without it its target may not be there yet.
        if is_ready or not rule("causally-ready"):
            apply(id, clock, target, character)
        else:
            my.queue.append((id, clock, target, character))
    render()

def apply(id, clock, target, character):
    my.clock[id[1]] += 1
    my.history.append((id, clock, target, character))
    if character is None and target in my.visible:
        del my.visible[target]
        # A deleted character stays as a tombstone. Without it a concurrent insertion after it is lost.
        if not rule("leave-tombstone"):
            my.ids.remove(target)
    elif character is not None and (target == HEAD or target in my.ids):
        my.ids.insert(position(my.ids, id, target), id)
        my.visible[id] = character

def position(ids, id, left):
    index = 0 if left == HEAD else ids.index(left) + 1
    # An insertion skips the greater ids to its right. Without it the order of arrival decides the text.
    while index < len(ids) and ids[index] > id and rule("skip-greater-ids"):
        index += 1
    return index

def render():
    my.text = "".join([my.visible.get(id, "") for id in my.ids])

# RGA assumes that every operation arrives. Anti-entropy sees to that.

def timeout_sync():
    """Asks the others for the operations that this replica lacks."""
    broadcast(Sync(my.clock))
    set_timer("sync", 400, 600)

def on_Sync(sender, seen):
    if any(mine > theirs for mine, theirs in zip(my.clock, seen)):
        lacking = [operation for operation in my.history if not is_within(operation, seen)]
        send(sender, Resend(lacking[:BATCH]))

def on_Resend(sender, operations):
    receive(operations)

def obsolete_Resend(operations):
    return all(operation in my.history for operation in operations)

def is_within(operation, seen):
    (timestamp, site), clock = operation[:2]
    return clock[site] <= seen[site]

def always_same_text(nodes):
    """Replicas that have applied the same operations show the same text."""
    rivals = [(a, b) for a in nodes for b in nodes if a.clock == b.clock and a.text != b.text]
    return all(sorted(a.history) != sorted(b.history) for a, b in rivals)

def always_intention_preserved():
    """An edit takes effect at the place where it was made."""
    return all(intended == result for intended, result in ghost.last_edit.values())

def eventually_equal(nodes):
    """All copies hold the same."""
    return len({a.text for a in nodes}) <= 1

# The labels of messages. Nothing from here on changes a run.

show(request = "put", label = "type ‘{value}’ at {key}")
show(request = "delete", label = "delete at {key}")
show(message = "Insert", label = "insert_label", colour = "site_colour")
show(message = "Delete", label = "delete_label", colour = "site_colour")
show(message = "Sync", label = "anything new?")
show(message = "Resend", label = "missed operations")

def name_of(id):
    return f"({id[0]}, n{id[1] + 1})"

def insert_label(left, character):
    return ("insert {} · after {}", character, name_of(left)) if left else ("insert {} first", character)

def delete_label(target):
    return ("delete {}", name_of(target))

def site_colour(id):
    return id[1] + 1

# The figure.

SHOWN = 12

show(arrange = "rows", role = "duty", log = "cells", name = "", colour = "own_colour", main = "is_main")
show(arcs = "lefts", name = "inserted after")
show(table = "reading", rows = 1)
show(editor = "text")

def is_main(message):
    return message["kind"] in ["Insert", "Delete", "Resend"]

def duty():
    return ("holds back {}", len(my.queue)) if my.queue else "replica"

def own_colour():
    return me + 1

def reading():
    text = my.text.replace("␣", " ")
    return [(text if len(text) <= 24 else "…" + text[-23:], "reads")]

def columns(nodes):
    """Part of the list around the edit that this replica applied last, with what it lacks where it would stand."""
    recent = {it[0]: it for a in nodes for it in a.history[-SHOWN:]}
    ids = list(my.ids)
    for id in sorted(set(recent) - set(ids)):
        left, character = recent[id][2:]
        if character and (left == HEAD or left in ids):
            # A character that has left no tombstone stood before those that were inserted after it.
            after = [ids.index(it[0]) for it in recent.values() if it[2] == id and it[0] in my.visible]
            ids.insert(min(after + [position(ids, id, left)]), id)
    if len(ids) > SHOWN:
        edited = [it[0] if it[3] else it[2] for it in my.history[-1:]]
        latest = edited[0] if edited and edited[0] in ids else ids[-1]
        end = max(SHOWN, ids.index(latest) + SHOWN // 2)
        ids = ids[:end][-SHOWN:]
    return ids, recent

def cells(nodes):
    ids, recent = columns(nodes)
    applied = {it[0]: it[3] for it in my.history}
    held = {it[0] for it in my.queue}
    found = []
    for id in ids:
        if id in my.visible:
            note, state = "", ""
        elif id not in applied:
            note, state = (" · held back", "open") if id in held else (" · not here yet", "missing")
        elif id in my.ids:
            note, state = " · tombstone", "gone"
        elif any(it[2:] == (id, None) for it in my.history):
            note, state = " · forgotten", "missing"
        else:
            note, state = " · lost", "bad"
        character = applied.get(id) or recent[id][3]
        found.append((character, name_of(id) + note, state, id[1] + 1))
    return found

def lefts(nodes):
    ids, recent = columns(nodes)
    indices = {id: index for index, id in enumerate(ids)}
    left = {it[0]: it[2] for it in my.history}
    return [indices.get(left.get(id)) for id in ids]

# The sentences for steps and violations.

show(sentence = "sentence")

def sentence(event, before, sent):
    kind, applied = event["kind"], my.history[len(before.history):]
    if kind == "timeout_sync" and sent:
        return {"says": ("{node} asks for any edits that it has missed", me), "routine": True}
    if kind in ["start", "crash", "timeout_sync"]:
        return "keeps its text and its ids on its disk" if kind == "crash" else None
    if kind == "Sync" and sent:
        return ("finds edits that {node} lacked when it asked", event["sender"])
    if kind == "Sync":
        return {"does": ("has applied no edit that {node} lacks", event["sender"]), "routine": True}
    if my.text != before.text:
        does = [("now reads “{}”", excerpt(my.text)) if my.text else "now has an empty text"]
        id, clock, target, character = applied[0]
        if len(my.queue) < len(before.queue):
            return ["applies edits that it held back"] + does
        if character is None and target in my.ids:
            return {"does": ["leaves a tombstone"] + does, "rule": "leave-tombstone"}
        if id in my.ids and len(applied) == 1 and ([HEAD] + my.ids)[my.ids.index(id)] != target:
            return ["skips each greater id in its way"] + does
        if kind == "client_put" and len(applied) == 1:
            return {"does": [("gives it the id {}", name_of(id))] + does, "rule": "ids-follow-causality"}
        return does
    if len(applied) == 1:
        is_known = applied[0][2] in my.ids
        return "has already deleted that character" if is_known else "cannot find the edit’s target"
    if len(my.queue) > len(before.queue):
        return "holds it back, since an earlier edit is missing"
    if kind.startswith("client"):
        if my.served == before.served:
            return "recognises a retry"
        if any(not last[1] and last != before.served.get(session) for session, last in my.served.items()):
            return {"refuses": "the edit exceeds its share of the capacity"}
        return "has no character at that index" if kind == "client_delete" else None
    if not applied:
        return {"ignores": "the message has no new edit"}

def excerpt(text):
    return (text if len(text) <= 24 else text[:12] + "…" + text[-11:]).replace("␣", " ")

def why_same_text(nodes):
    for a in nodes:
        for b in nodes:
            if a.text != b.text and sorted(a.history) == sorted(b.history):
                return ("{node} reads “{}”, but {node} reads “{}”",
                        a.id, excerpt(a.text), b.id, excerpt(b.text))

def why_intention_preserved():
    intended, result = ghost.last_edit[me]
    return ("the edit at {node} should give “{}”, but gives “{}”", me, excerpt(intended), excerpt(result))
