"""Exactly once: every hop of an order is retried until it is acknowledged, and every repeat is recognised."""

APP, SHOP, BILLING, CACHE = 0, 1, 2, 3
cluster(nodes=["app", "shop", "billing", "cache"])
assert node_count() == 4, "The four nodes are the app, the shop, billing and the cache."
settings(
    purchases=2,  # How many purchases the customer makes.
    lookups=2,  # How often the customer looks up the number of orders.
)
tolerates(clock_skew=True)

disk(bought=0, pending=None, looked=0)  # The app. A purchase's number is its idempotency key.
disk(orders=[], outbox=[])  # The shop's database: each order's key, and events as (consumer, order).
disk(charges=[])  # Billing: the orders that it has charged for.
disk(tokens=0)  # The cache never issues a token twice.
memory(unsent=[], cached=None, lease=None)
ghost(confirmed=set())

def on_start():
    if my.pending is not None:
        set_timer("retry", 200)
    if my.outbox:
        set_timer("relay", 20)

# The app cannot tell a lost request from a lost reply.

def action_buy():
    if me == APP and my.pending is None and my.bought < purchases:
        my.bought += 1
        my.pending = my.bought
        place_order()

def place_order():
    send(SHOP, PlaceOrder(key=my.pending))
    set_timer("retry", 200)

def timeout_retry():
    # A request is repeated until it is answered. Without it one lost message loses the purchase.
    if rule("at-least-once"):
        place_order()
    else:
        my.pending = None

def on_Confirmed(sender, key, order):
    ghost.confirmed.add(order)
    if key == my.pending:
        my.pending = None
        stop_timer("retry")

# The shop. All that one handler writes to disk is one local transaction.

def on_PlaceOrder(sender, key):
    # A known idempotency key gets the first answer again. Without it a retry places a second order.
    if key in my.orders and rule("idempotent-requests"):
        send(sender, Confirmed(key, order=my.orders.index(key) + 1))
        return
    my.orders.append(key)
    order = len(my.orders)
    events = [(BILLING, order), (CACHE, order)]
    # Events commit with their order. Without it publishing is a second write, which a crash can prevent.
    if rule("transactional-outbox"):
        my.outbox += events
    else:
        my.unsent += events
    set_timer("relay", 20)
    send(sender, Confirmed(key, order))

def timeout_relay():
    for consumer, order in my.outbox + my.unsent:
        if consumer == BILLING:
            send(BILLING, Charge(order))
        else:
            send(CACHE, Invalidate(order))
    set_timer("relay", 200)

def on_Ack(sender, order):
    my.outbox = [event for event in my.outbox if event != (sender, order)]
    my.unsent = [event for event in my.unsent if event != (sender, order)]
    if not my.outbox and not my.unsent:
        stop_timer("relay")

# Billing. The relay delivers at least once, too.

def on_Charge(sender, order):
    # The order's number is stored with its charge. Without it a repeated event is charged again.
    if order not in my.charges or not rule("idempotent-consumer"):
        my.charges.append(order)
    send(sender, Ack(order))

# A look-aside cache of the number of orders: after a miss, the app reads the database and fills it.

def action_look():
    if me == APP and my.looked < lookups:
        my.looked += 1
        send(CACHE, Get())

def on_Get(sender):
    if my.cached is not None:
        send(sender, Hit(count=my.cached))
    else:
        my.tokens += 1
        my.lease = my.tokens
        send(sender, Miss(token=my.lease))

def on_Hit(sender, count):
    pass  # The app only displays it.

def on_Miss(sender, token):
    send(SHOP, Select(token))

def on_Select(sender, token):
    send(sender, Result(token, count=len(my.orders)))

def on_Result(sender, token, count):
    send(CACHE, Set(token, count))

def on_Set(sender, token, count):
    # A set needs a lease that no invalidation has revoked. Without it a slow reader caches a stale value.
    if token == my.lease or not rule("lease-tokens"):
        my.cached, my.lease = count, None

def on_Invalidate(sender, order):
    my.cached, my.lease = None, None  # Deleting is idempotent, so a repeat needs no check.
    send(sender, Ack(order))

def always_no_purchase_lost(everyone, messages):
    """Each purchase has an order, unless the app is still trying."""
    app = everyone[APP]
    trying = [app.pending] + [it.key for it in messages if it.kind == "PlaceOrder"]
    return all(key in everyone[SHOP].orders + trying for key in range(1, app.bought + 1))

def always_ordered_once(everyone):
    """No purchase has two orders."""
    return len(set(everyone[SHOP].orders)) == len(everyone[SHOP].orders)

def always_no_event_lost(everyone):
    """Each confirmed order is charged, unless the shop is still trying."""
    shop, charges = everyone[SHOP], everyone[BILLING].charges
    return all(order in charges or (BILLING, order) in shop.outbox + shop.unsent for order in ghost.confirmed)

def always_charged_once(everyone):
    """Each charge has an order of its own."""
    charges = everyone[BILLING].charges
    return all(charges.count(order) == 1 and order <= len(everyone[SHOP].orders) for order in charges)

def always_no_stale_set(everyone):
    """Once all invalidations are acknowledged, the cache is empty or agrees with the database."""
    shop = everyone[SHOP]
    is_invalidating = any(consumer == CACHE for consumer, order in shop.outbox + shop.unsent)
    return is_invalidating or everyone[CACHE].cached in [None, len(shop.orders)]

def eventually_exactly_once(everyone):
    """There are as many charges as purchases."""
    return len(everyone[BILLING].charges) == everyone[APP].bought

# The figure. Nothing from here on changes a run.

show(arrange="lanes", order="lanes", role="part", stamp="effect", span="duty", main="is_main")
show(message="PlaceOrder", label="buy, key {key}", colour=1)
show(message="Confirmed", label="ok, order #{order}", colour=1)
show(message="Charge", label="charge #{order}", colour=2)
show(message="Invalidate", label="invalidate", colour=2)
show(message="Ack", label="ack #{order}")
show(message="Get", label="orders?")
show(message="Hit", label="hit: {count}", colour=4)
show(message="Miss", label="miss, lease {token}", colour=4)
show(message="Select", label="orders?")
show(message="Result", label="orders: {count}", colour=4)
show(message="Set", label="set {count}, lease {token}", colour=4)

def lanes():
    return [CACHE, APP, SHOP, BILLING]

def part():
    return ["app", "shop", "billing", "cache"][me]

def is_main(message):
    if message["kind"] == "Ack":
        return me == BILLING
    return message["kind"] not in ["Get", "Select"]

def duty():
    if my.outbox:
        orders = sorted({order for consumer, order in my.outbox})
        return (("outbox: {}", " ".join([f"#{order}" for order in orders])), "", "locked", 2)
    if my.unsent:
        return ("event in memory", "", "open", 2)
    return None if my.lease is None else (("lease {}", my.lease), "", "", 4)

def effect(message):
    kind = message["kind"]
    if kind == "PlaceOrder":
        order = ("order #{}", len(my.orders) + 1)
        if message["key"] not in my.orders:
            return (order, "", "locked")
        return ("known key", "", "open") if rule("idempotent-requests") else (order, "ordered twice", "bad")
    if kind == "Charge":
        if message["order"] not in my.charges:
            return (("#{} charged", message["order"]), "", "locked")
        return ("repeat ignored", "", "open") if rule("idempotent-consumer") else ("charged twice", "", "bad")
    if kind == "Set":
        stored = ("caches {}", message["count"])
        if message["token"] == my.lease:
            return (stored, "", "locked")
        return ("lease revoked", "", "gone") if rule("lease-tokens") else (stored, "lease revoked", "bad")
    return None

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before):
    kind, key, order = event["kind"], event.get("key"), event.get("order")
    if kind == "action_buy" and my.bought > before.bought:
        return {"says": ("The app {node} sends a new purchase with idempotency key {}", me, my.bought)}
    if kind == "action_look" and my.looked > before.looked:
        return {"says": ("The app {node} asks the cache for the number of orders", me)}
    if kind == "timeout_retry":
        return "retries with the same key" if my.pending else ("gives up on key {}", before.pending)
    if kind == "PlaceOrder":
        if my.orders == before.orders:
            return ["recognises the key", "stores no second order"]
        return ("stores the repeat as order #{}" if key in before.orders else "stores order #{}",
                len(my.orders))
    if kind == "Confirmed":
        if key != before.pending:
            return {"ignores": "it no longer waits for this purchase"}
        return "stops its retry timer"
    if kind == "timeout_relay" and my.outbox:
        return "publishes its outbox"
    if kind == "Ack":
        if my.outbox != before.outbox:
            if event["sender"] == BILLING:
                return "removes the charge from its outbox"
            return "removes the invalidation from its outbox"
        return "forgets the event" if my.unsent != before.unsent else {"ignores": "no such event is pending"}
    if kind == "Charge":
        if my.charges == before.charges:
            return "finds the order already charged"
        return "charges for the order again" if order in before.charges else "charges for the order"
    if kind == "Set":
        if event["token"] != before.lease and rule("lease-tokens"):
            return {"refuses": ("lease {} is no longer valid", event["token"])}
        return ("caches {}", my.cached)
    if kind == "Invalidate":
        if before.lease:
            return ("revokes lease {}", before.lease)
        return "has no cached order count to delete" if before.cached is None else "deletes the cached value"
    if kind == "crash" and before.unsent:
        return "loses the events in its memory"
    if kind in ["crash", "start"] and my.outbox:
        return "still has its outbox on disk"
    if kind in ["crash", "start"] and my.orders:
        return "still has its orders and their keys on disk"
    if kind in ["crash", "start"] and my.charges:
        return "still has its charges on disk"
    if kind in ["crash", "start"] and my.pending:
        return ("still has the unconfirmed key {} on disk", my.pending)
    if kind == "crash" and me == APP:
        return "has no unconfirmed purchase"
    if kind == "crash" and me == CACHE:
        return "loses at most a cached copy"
    return {"Hit": "displays the number", "Miss": "turns to the database", "Select": "counts the orders",
            "Get": "looks in the cache", "Result": "tries to fill the cache"}.get(kind)

def why_no_purchase_lost(everyone, messages):
    app = everyone[APP]
    known = everyone[SHOP].orders + [app.pending] + [it.key for it in messages if it.kind == "PlaceOrder"]
    key = min(key for key in range(1, app.bought + 1) if key not in known)
    return ("the shop {node} has no order for key {}, and the app {node} does not retry", SHOP, key, APP)

def why_ordered_once(everyone):
    key = my.orders[-1]
    return ("key {} has the orders #{} and #{}", key, my.orders.index(key) + 1, len(my.orders))

def why_no_event_lost(everyone):
    shop = everyone[SHOP]
    known = everyone[BILLING].charges + [order for to, order in shop.outbox + shop.unsent if to == BILLING]
    return ("order #{} is confirmed, but {node} has no charge for it and {node} no event",
            min(ghost.confirmed - set(known)), BILLING, SHOP)

def why_charged_once(everyone):
    charges = everyone[BILLING].charges
    if charges[-1] in charges[:-1]:
        return ("{node} has charged for order #{} twice", BILLING, charges[-1])
    return ("{node} has charged for order #{}, which the shop lacks", BILLING, max(charges))

def why_no_stale_set(everyone):
    return ("the number of orders is {} in the cache {node}, but {} at the shop {node}",
            everyone[CACHE].cached, CACHE, len(everyone[SHOP].orders), SHOP)
