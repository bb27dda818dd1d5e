"""A shopping cart in copies that agree without asking: a set that remembers what was taken out."""

disk(cart = set(), removed = set(), taken = set(), count = 0)
show(badge = "cart")

def on_start():
    set_timer("tell", 100, 200)

def command_add(node):
    """Puts a thing into the cart of this node."""
    my.count += 1
    my.cart.add((me, my.count))

def command_remove(node):
    """Takes everything out of the cart of this node."""
    my.taken = my.taken | my.cart
    my.removed = my.removed | my.cart
    my.cart = set()

def timeout_tell():
    """Sends the whole cart to the others."""
    broadcast(Cart(set(my.cart), set(my.removed)))
    set_timer("tell", 100, 200)

def on_Cart(sender, cart, removed):
    my.cart = my.cart | cart
    my.removed = my.removed | removed
    # What was taken out stays out. Without it the others' copies bring it back.
    if rule("remember-removals"):
        my.cart = my.cart - my.removed

def always_taken_out(nodes):
    """What somebody took out of a cart does not come back into it."""
    return all(a.cart & a.taken == set() for a in nodes)

def eventually_equal(nodes):
    """All copies hold the same."""
    return len({tuple(sorted(a.cart)) for a in nodes}) <= 1

# The labels of messages. Nothing from here on changes a run.

show(message = "Cart", label = "cart_label")

def cart_label(cart, removed):
    tags = ["(n%d, %d)" % (node + 1, count) for node, count in sorted(cart | removed)]
    if len(tags) == 1 and not cart:
        return ("removed {}", tags[0])
    if len(tags) in [1, 2] and not removed:
        return ("added {}", " ".join(tags))
    if removed:
        return ("tags: {}, removed: {}", len(cart), len(removed))
    return ("tags: {}", len(cart))

# The figure.

show(arrange = "rows", role = "duty", log = "things", name = "", colour = "own_colour")
show(table = "content", rows = 1)

def own_colour():
    return me + 1

def duty():
    return "replica"

def content():
    names = sorted({product(thing) for thing in my.cart})
    return [(("{} things", len(names)) if len(names) > 3 else names or "nothing", "in cart")]

def product(thing):
    """A thing is only a unique tag. The figure gives it a name: every node adds milk first."""
    return ["milk", "eggs", "rice", "tea", "salt", "soap", "jam"][(thing[1] - 1) % 7]

def things(nodes):
    """Every thing that was ever added has a column."""
    cells = []
    for count, node in sorted([(count + 1, a.id) for a in nodes for count in range(a.count)]):
        thing = (node, count)
        if thing in my.cart:
            note, state = ("came back", "bad") if thing in my.taken else ("added", "")
        else:
            note, state = ("tombstone", "gone") if thing in my.removed else ("not here yet", "missing")
        cells.append((product(thing), "%s · (n%d, %d)" % (note, node + 1, count), state, node + 1))
    return cells
