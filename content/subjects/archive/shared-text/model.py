"""A shared text: everybody types at once, and all copies come to read the same (the list CRDT called RGA)."""

# An edit is (id, target, letter): it puts a letter behind the target, or erases the target.
# An id is (time, node), and the empty one stands for the beginning.

disk(text = "", letters = [], edits = [])
show(badge = "text")

def on_start():
    set_timer("tell", 200, 300)

def command_type(node):
    """Types a letter at the end of this node's text."""
    keys = ["abc", "XYZ", "123"][me % 3]
    typed = len([id for id, target, letter in my.edits if id[1] == me and letter != ""])
    edit(keys[typed % 3])

def command_erase(node):
    """Erases the last letter of this node's text."""
    if my.text != "":
        edit("")

def edit(letter):
    time = max([0] + [old[0][0] for old in my.edits]) + 1
    visible = [()] + [id for id, shown in my.letters if shown != ""]
    on_Edits(me, [((time, me), visible[-1], letter)])
    broadcast(Edits(my.edits))

def timeout_tell():
    """Tells the others again, since a message may be lost."""
    broadcast(Edits(my.edits))
    set_timer("tell", 200, 300)

def on_Edits(sender, edits):
    for id, target, letter in [new for new in edits if new not in my.edits]:
        my.edits = sorted(my.edits + [(id, target, letter)])
        ids = [()] + [old[0] for old in my.letters]
        if target in ids and letter != "":
            insert(ids.index(target), id, letter)
        elif target in ids:
            erase(ids.index(target) - 1)
    my.text = "".join([letter for id, letter in my.letters])

def insert(place, id, letter):
    for other, shown in my.letters[place:]:
        # Of two letters typed at one place, the greater id stands first. Without it each copy has its own order.
        if other < id or not rule("greater-id-first"):
            break
        place += 1
    my.letters.insert(place, (id, letter))

def erase(place):
    # An erased letter leaves a tombstone. Without it a letter that was typed behind it finds no place.
    if rule("keep-tombstones"):
        my.letters[place] = (my.letters[place][0], "")
    else:
        my.letters.pop(place)

def always_same_text(nodes):
    """Nodes that have the same edits show the same text."""
    return all(a.text == b.text or not knows_the_same(a, b) for a in nodes for b in nodes)

def knows_the_same(a, b):
    return a.edits == b.edits

def eventually_equal(nodes):
    """All copies hold the same."""
    return len({a.text for a in nodes}) <= 1

# The labels of messages. Nothing from here on changes a run.

show(message = "Edits", label = "edit_label", colour = "edit_colour")

def edit_label(edits):
    """Of all the edits in a message, the label has room for the latest."""
    if edits == []:
        return "no edits"
    id, target, letter = edits[-1]
    if target == ():
        return ("insert {} first", letter)
    where = "(%d, n%d)" % (target[0], target[1] + 1)
    return ("insert {} after {}", letter, where) if letter else ("delete {}", where)

def edit_colour(edits):
    return edits[-1][0][1] + 1 if edits else 0

# The figure.

show(arrange = "rows", role = "duty", log = "cells", name = "", colour = "own_colour")
show(arcs = "targets", name = "inserted after")
show(table = "reading", rows = 1)

def duty():
    return "replica"

def reading():
    return [(my.text if len(my.text) <= 24 else "…" + my.text[-23:], "reads")]

def own_colour():
    return me + 1

def slots(nodes):
    """The ids of this node's letters, and between them those that only others have, where they will stand."""
    ids = [id for id, shown in my.letters]
    known = {id for id, target, letter in my.edits}
    for id, target, letter in sorted({new for a in nodes for new in a.edits if new[0] not in known}):
        if letter != "" and (target == () or target in ids):
            place = ids.index(target) + 1 if target else 0
            for other in ids[place:]:
                if other < id or not rule("greater-id-first"):
                    break
                place += 1
            ids.insert(place, id)
    return ids

def cells(nodes):
    typed = {id: letter for a in nodes for id, target, letter in a.edits}
    here = {id: shown for id, shown in my.letters}
    found = []
    for id in slots(nodes):
        note, state = ("", "") if here.get(id) else ("tombstone · ", "gone")
        if id not in here:
            note, state = ("not here yet · ", "missing")
        found.append((typed[id], note + "(%d, n%d)" % (id[0], id[1] + 1), state, id[1] + 1))
    return found

def targets(nodes):
    ids = slots(nodes)
    places = {ids[place]: place for place in range(len(ids))}
    behind = {id: target for id, target, letter in my.edits}
    return [places.get(behind.get(id)) for id in ids]
