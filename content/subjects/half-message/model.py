"""Transactional message: RocketMQ hides a half message until it learns whether the shop’s order has committed."""

BROKER, SHOP, DATABASE = 0, 1, 2
cluster(nodes=["RocketMQ", "Shop", "Database"], messages_outrun_timers=True)
assert node_count() == 3, "The nodes are RocketMQ, a shop and its database."
settings(max_checks=0)  # After so many checks the broker discards the half message. With 0, it never gives up.
budget(timers=2, crashes=1, drops=1)

disk(message=None, checks=0)  # RocketMQ: "half", and then "visible" or "discarded".
disk(has_begun=False)  # The shop.
memory(awaits=None)  # The shop: the answer that its request waits for.
disk(transaction=None)  # The database: "open", and then "committed" or "rolled back".

def on_start():
    if my.message == "half":
        schedule_check()
    if my.transaction == "open":
        my.transaction = "rolled back"

# The shop sends the half message, runs its transaction, and reports the outcome once.

def action_place_order():
    """The shop begins to place an order."""
    if me == SHOP and not my.has_begun:
        my.has_begun, my.awaits = True, "stored"
        send(BROKER, Half())

def on_Stored(sender):
    if my.awaits == "stored":
        my.awaits = "inserted"
        send(DATABASE, Insert())

def on_Inserted(sender):
    if my.awaits == "inserted":
        my.awaits = "outcome"
        send(DATABASE, Commit())

def on_Outcome(sender, state):
    if my.awaits is not None:
        my.awaits = None
        send(BROKER, Report(state=state))

# Any instance of the shop may get the check, so the answer must come from the database.

def on_Check(sender):
    send(DATABASE, Probe())

def on_Status(sender, state):
    send(BROKER, Report(state=state))

# The database. The order's transaction also inserts a status row, whose unique key is the message's ID.

def on_Insert(sender):
    if my.transaction is None:
        my.transaction = "open"
        set_timer("abandon", 2000)
        send(sender, Inserted())
    elif my.transaction == "rolled back":
        send(sender, Outcome(state="rollback"))

def on_Commit(sender):
    if my.transaction == "open":
        my.transaction = "committed"
        stop_timer("abandon")
    send(sender, Outcome(state="commit" if my.transaction == "committed" else "rollback"))

def timeout_abandon():
    my.transaction = "rolled back"

def on_Probe(sender):
    send(sender, Status(state=probe()))

def probe():
    """Tries to insert the status row as “rolled back”. An open transaction holds the lock on that key."""
    if my.transaction == "committed":
        return "commit"
    # A check answers “unknown” while the transaction is open. Without it the order commits after its message is gone.
    if my.transaction == "open" and rule("unknown-while-open"):
        return "unknown"
    # A check stores its “rollback” in the database. Without it a transaction that begins late can still commit.
    if my.transaction is None and rule("record-the-rollback"):
        my.transaction = "rolled back"
    return "rollback"

# RocketMQ. Consumers get only a visible message.

def on_Half(sender):
    if my.message is None:
        my.message = "half"
        schedule_check()
        send(sender, Stored())

def schedule_check():
    # The broker asks about a half message that stays undecided. Without it a lost report hides the message for ever.
    if rule("check-half-messages"):
        set_timer("check_back", 600)

def timeout_check_back():
    if max_checks > 0 and my.checks == max_checks:
        my.message = "discarded"
        return
    my.checks = min(my.checks + 1, max_checks)
    send(SHOP, Check())
    schedule_check()

def on_Report(sender, state):
    if my.message == "half" and state != "unknown":
        my.message = "visible" if state == "commit" else "discarded"
        stop_timer("check_back")

# What must hold.

def is_orphaned(everyone):
    return everyone[DATABASE].transaction == "committed" and everyone[BROKER].message == "discarded"

def always_order_keeps_message(everyone):
    """The message of a committed order is never discarded."""
    return not is_orphaned(everyone)

def always_message_has_order(everyone):
    """A message is visible only if its order has committed."""
    return everyone[BROKER].message != "visible" or everyone[DATABASE].transaction == "committed"

def eventually_half_decided(everyone):
    """Each half message becomes visible, or is discarded."""
    return everyone[BROKER].message != "half"

def sometimes_order_before_message(everyone):
    """The design has a price: for a while, the order exists but its message is hidden."""
    return everyone[DATABASE].transaction == "committed" and everyone[BROKER].message == "half"

# The figure. Nothing from here on changes a run.

show(arrange="lanes", role="no_role", band="held_value", main="is_main", table="held_values", rows=1)
show(message="Half", label="half message", colour=1)
show(message="Stored", label="ok")
show(message="Insert", label="INSERT", colour=1)
show(message="Inserted", label="ok")
show(message="Commit", label="COMMIT", colour=2)
show(message="Outcome", label="outcome_label")
show(message="Check", label="status?")
show(message="Probe", label="status?")
show(message="Status", label="state_label")
show(message="Report", label="state_label")

def no_role():
    return ""

def is_main(message):
    return message["kind"] not in ["Stored", "Inserted", "Outcome"]

def outcome_label(state):
    return "ok" if state == "commit" else "error"

def state_label(state):
    return {"commit": "commit", "rollback": "rollback", "unknown": "unknown"}[state]

def held_value(nodes):
    if me == BROKER:
        cells = {"half": ("hidden", "", "", 1), "visible": ("visible", "", "", 2), "discarded": "discarded"}
        return cells.get(my.message, ("empty", "", "open"))
    if me != DATABASE:
        return None
    if is_orphaned(nodes):
        return ("order, no message", "", "bad")
    cells = {"open": ("uncommitted", "", "", 1), "committed": ("order committed", "", "", 2)}
    return "rolled back" if my.transaction == "rolled back" else cells.get(my.transaction, ("no order", "", "open"))

def held_values(nodes):
    return [] if me == SHOP else [held_value(nodes)]

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before, sent):
    if me == BROKER:
        return broker_sentence(event, before, sent)
    if me == SHOP:
        return shop_sentence(event, before, sent)
    return database_sentence(event, before, sent)

def broker_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "Half" and sent:
        return {"does": "stores it without showing it to consumers", "rule": None}
    if kind == "timeout_check_back" and sent:
        return {"says": ("{node} still has a half message, and asks {node} about it", me, SHOP)}
    if kind == "timeout_check_back":
        return {"says": ("{node} has used its last check, and discards the half message", me)}
    if kind != "Report":
        return None
    if before.message != "half":
        return {"ignores": "the message is already decided"}
    if my.message == "half":
        return "keeps the half message"
    return "makes the message visible" if my.message == "visible" else "discards the half message"

def shop_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "crash" and before.awaits is not None:
        return "forgets the order that it was placing"
    if kind == "action_place_order" and sent:
        return {"says": ("{node} sends a half message before it writes the order", me)}
    if kind in ["Stored", "Inserted", "Outcome"] and not sent:
        return {"ignores": "it does not await that answer"}
    if kind in ["Outcome", "Status"]:
        return "passes the result on"
    clauses = {"Stored": "begins its transaction", "Inserted": "is ready to commit", "Check": "asks its database"}
    return clauses.get(kind)

def database_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "timeout_abandon":
        return {"says": ("{node} rolls back the transaction, which has been open for too long", me)}
    if kind == "Probe":
        return probe_sentence(before, sent[0]["state"])
    if kind in ["Insert", "Commit"] and my.transaction == "rolled back":
        return {"refuses": "the transaction counts as rolled back"}
    if my.transaction == before.transaction:
        return None
    if my.transaction == "rolled back":
        return "rolls back the open transaction"
    return "writes the order without committing it" if my.transaction == "open" else "commits the order"

def probe_sentence(before, state):
    if my.transaction != before.transaction:
        return "records the transaction as rolled back"
    if state == "rollback":
        return "finds no committed order"
    return "finds the order" if state == "commit" else "finds the transaction still open"

def why_order_keeps_message(everyone):
    return ("the order has committed, but {node} has discarded its message", BROKER)

def why_message_has_order(everyone):
    return ("{node} shows a message whose order has not committed", BROKER)
