"""OR-Set: a shopping cart as a state-based CRDT, in which an add wins over a concurrent remove."""

# Shapiro, Preguiça, Baquero and Zawirski 2011, specification 15, with tombstones in place of causal delivery.
# `put milk 1` is add(milk), whatever the value; `delete milk` is remove(milk); `get milk` is lookup(milk).

disk(elements = set(), tombstones = set())  # Pairs (item, tag).
disk(version = [], served = {})  # Updates seen of each replica; the last request of each session.
memory(cart = [])
ghost(updates = {}, specified = {})
tolerates(clock_skew = True)

def on_start():
    my.version = my.version or [0] * node_count()
    refresh()
    set_timer("gossip", 200, 300)

def client_put(client, key, value):
    if is_new(client):
        my.elements |= {(key, unique())} - my.tombstones
        publish("add", key)
    reply(client, True)

def client_delete(client, key):
    if is_new(client) and key in my.cart:
        observed = {(item, tag) for item, tag in my.elements if item == key}
        my.elements -= observed
        # A remove keeps the tags that it observed as tombstones. Without it a merge brings the item back.
        if rule("tombstone-set"):
            my.tombstones |= observed
        publish("remove", key)
    reply(client, True)

def client_get(client, key):
    reply(client, "1" if key in my.cart else None)

def unique():
    # Each add has a unique tag. Without it this is a 2P-Set: a removed item can never be added again.
    return (me, my.version[me] + 1) if rule("unique-tags") else ()

def is_new(client):
    who, session, number, kind = client
    last = my.served.get(session, 0)
    my.served[session] = max(last, number)
    return number > last

def publish(kind, item):
    my.version[me] += 1
    ghost.updates[(me, my.version[me])] = (kind, item, my.version)
    refresh()
    timeout_gossip()

def timeout_gossip():
    """Sends the whole state, which makes up for any lost message."""
    broadcast(State(my.elements, my.tombstones, my.version))
    set_timer("gossip", 200, 300)

def on_State(sender, elements, tombstones, version):
    """The merge is commutative, associative and idempotent."""
    if (elements, tombstones, version) == (my.elements, my.tombstones, my.version):
        return
    my.tombstones |= tombstones
    my.elements = (my.elements | elements) - my.tombstones
    my.version = [max(pair) for pair in zip(my.version, version)]
    refresh()

def refresh():
    my.cart = sorted({item for item, tag in my.elements})
    ghost.specified[me] = specification(ghost.updates, my.version)

def specification(updates, version):
    """Without tags: the items with an add that happened before no remove, among the updates seen."""
    last = {"add": {}, "remove": {}}
    for node, seen in enumerate(version):
        for count in range(1, seen + 1):
            kind, item, past = updates[(node, count)]
            last[kind][(item, node)] = past
    items = set()
    for (item, node), added in last["add"].items():
        removes = [last["remove"].get((item, other)) for other in range(len(version))]
        if all(past[node] < added[node] for past in removes if past):
            items.add(item)
    return items

def always_add_wins(nodes):
    """An added item is in the cart, unless a remove has observed that add."""
    return all(ghost.specified[a.id] <= set(a.cart) for a in nodes)

def always_stays_removed(nodes):
    """An item is not in the cart if removes have observed all its adds."""
    return all(set(a.cart) <= ghost.specified[a.id] for a in nodes)

def eventually_equal(nodes):
    """All copies hold the same."""
    return all(a.cart == nodes[0].cart for a in nodes)

# The labels of messages. Nothing from here on changes a run.

show(request = "put", label = "add {key}")
show(request = "delete", label = "remove {key}")
show(message = "State", label = "state_label")

def name_of(tag):
    return f"(n{tag[0] + 1}, {tag[1]})" if tag else "no tag"

def state_label(elements, tombstones):
    names = [name_of(tag) if tag else item for item, tag in sorted(elements | tombstones)]
    if len(names) > 2 or (elements and tombstones) or len({it[0] for it in elements | tombstones}) > 1:
        items = ["+" + item for item, tag in elements] + ["−" + item for item, tag in tombstones]
        if len({it[1:] for it in items}) == len(items) <= 3 and len(" ".join(items)) <= 26:
            return " ".join(items)
        return ("tags: {} live, {} removed", len(elements), len(tombstones))
    return ("added {}" if elements else "removed {}", " ".join(names)) if names else "empty state"

# The figure.

show(arrange = "rows", role = "duty", log = "cells", name = "", colour = "own_colour")
show(table = "content", rows = 1)

def own_colour():
    return me + 1

def duty():
    return "replica"

def content():
    items = sorted({item for item, tag in my.elements})
    return [(("{} things", len(items)) if len(items) > 3 else items or "nothing", "in cart")]

def cells(nodes):
    """Each pair that any replica has gets a column."""
    found = []
    pairs = {pair for a in nodes for pair in a.elements | a.tombstones}
    for item, tag in sorted(pairs, key = lambda pair: (pair[1][::-1], pair[0])):
        if (item, tag) in my.elements:
            note, state = "added again" if any(item == old[0] for old in my.tombstones) else "added", ""
        elif (item, tag) in my.tombstones:
            note, state = "tombstone", "gone"
        else:
            was_here = tag and my.version and my.version[tag[0]] >= tag[1]
            note, state = "forgotten" if was_here else "not here yet", "missing"
        found.append((item, f"{name_of(tag)} · {note}", state, tag[0] + 1 if tag else 4))
    return found

# The sentences for steps and violations.

show(sentence = "sentence")

def sentence(event, before, sent):
    kind, key = event["kind"], event.get("key")
    added, removed = my.elements - before.elements, before.elements - my.elements
    if kind in ["client_put", "client_delete"] and my.served == before.served:
        return "recognises a retry"
    if kind == "client_put":
        if added and min(added)[1]:
            return ("adds {} with the tag {}", key, name_of(min(added)[1]))
        return ("adds {} without a tag" if key in my.cart else "cannot add {} past its tombstone", key)
    if kind == "client_delete":
        if not removed:
            return ("has no {} to remove", key)
        if rule("tombstone-set"):
            if len(removed) > 1:
                return ("turns its {} tags of {} into tombstones", len(removed), key)
            return ("leaves a tombstone for {}", tagged(removed))
        return ("removes {} without a tombstone", key)
    if kind == "State":
        old, new = set(before.cart), set(my.cart)
        buried = my.tombstones - before.tombstones
        changes = [("gains another add of {}", [pair for pair in added if pair[0] in old]),
                   ("stores a tombstone for {}", [pair for pair in buried if pair[0] not in old | new]),
                   ("takes {} out of its cart", [pair for pair in removed if pair[0] not in new]),
                   ("puts {} in its cart", [pair for pair in added if pair[0] not in old]),
                   ("keeps {}, whose add the remove did not see",
                    [pair for pair in my.elements if pair[0] in old & {item for item, tag in buried}])]
        does = [(text, tagged(pairs)) for text, pairs in changes if pairs]
        stale = event["elements"] & before.tombstones
        if stale and not does:
            return ("has a tombstone that cancels an old add of {}", tagged(stale))
        kept = [pair for pair in my.elements if pair[0] in {item for item, tag in event["tombstones"]}]
        if kept and not does:
            return {"does": ("keeps {}, whose add the remove did not see", tagged(kept)), "routine": True}
        return does[-3:] or {"does": "finds no new tag or tombstone", "routine": True}
    if kind == "timeout_gossip" and sent:
        words = "{node} sends all its tags and tombstones again, in case a message was lost"
        return {"says": (words, me), "routine": True}
    return "keeps its tags and tombstones on its disk" if kind == "crash" else None

def tagged(pairs):
    """One item with its tag, or several without."""
    item, tag = min(pairs)
    return f"{item} {name_of(tag)}" if len(pairs) == 1 and tag else sorted({pair[0] for pair in pairs})

def why_add_wins(nodes):
    for a in nodes:
        for item in ghost.specified[a.id] - set(a.cart):
            return ("{node} has seen such an add of {}, but lacks the item", a.id, item)

def why_stays_removed(nodes):
    for a in nodes:
        for item in set(a.cart) - ghost.specified[a.id]:
            return ("{node} has {} in its cart, although it has seen the remove", a.id, item)
