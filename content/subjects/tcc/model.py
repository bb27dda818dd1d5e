"""TCC: a transfer first reserves the money in both accounts (Try), and then settles it (Confirm or Cancel)."""

COORDINATOR, ALICE, BOB, SHOP = 0, 1, 2, 3
SAVINGS, AMOUNT = 100, 30
CHANGES = {ALICE: -AMOUNT, BOB: AMOUNT}
cluster(nodes=["Coordinator", "Alice", "Bob", "Shop"], messages_outrun_timers=True)
assert node_count() in [3, 4], "The nodes are a coordinator, two accounts, and optionally a shop."
budget(timers=2, drops=1, crashes=1)

disk(status="new", waiting=set())  # The coordinator's log.
memory(answers={})
disk(balance=0, reserved=0, applied=0, record=None)  # An account. A negative reservation is frozen money.
disk(spent=0)
disk(has_ordered=False)  # The shop.

def on_start():
    if me == ALICE and not is_restart():
        my.balance = SAVINGS
    if my.status == "trying":
        decide("cancelling", set(CHANGES))
    elif my.waiting:
        send_decision()

# The coordinator.

def action_transfer():
    """The coordinator begins the transfer from Alice to Bob."""
    if me == COORDINATOR and my.status == "new":
        my.status = "trying"
        for account, change in CHANGES.items():
            send(account, Try(change=change))
        set_timer("try", 200)

def on_Tried(sender, is_reserved):
    if my.status == "trying":
        my.answers[sender] = is_reserved
        if len(my.answers) == len(CHANGES):
            decide("confirming" if all(my.answers.values()) else "cancelling", set(CHANGES))

def timeout_try():
    # After a timeout, Cancel also goes to silent participants. Without it a reservation can stay for ever.
    decide("cancelling", set(CHANGES) if rule("cancel-silent-too") else set(my.answers))

def decide(status, accounts):
    my.status, my.waiting, my.answers = status, accounts, {}
    stop_timer("try")
    send_decision()

def send_decision():
    for account in my.waiting:
        send(account, Confirm() if my.status == "confirming" else Cancel())
    set_timer("settle", 200)
    finish_if_settled()

def timeout_settle():
    # A Confirm that timed out is repeated, never cancelled. Without it half a transfer can happen.
    if my.status == "confirming" and not rule("retry-confirm"):
        decide("cancelling", set(CHANGES))
    else:
        send_decision()

def on_Settled(sender, record):
    if (my.status, record) in [("confirming", "confirmed"), ("cancelling", "cancelled")]:
        my.waiting.discard(sender)
        finish_if_settled()

def finish_if_settled():
    if not my.waiting:
        my.status = "confirmed" if my.status == "confirming" else "cancelled"
        stop_timer("settle")

# An account. Each handler is one local transaction, and the record makes it idempotent.

def on_Try(sender, change):
    # A Try is refused after its Cancel. Without it a late Try reserves money that nothing releases.
    if my.record is None or (my.record == "cancelled" and not rule("refuse-late-try")):
        if me == ALICE and choose(["accept", "decline"]) == "decline":
            my.record = "cancelled"
        else:
            reserve(change)
    send(sender, Tried(is_reserved=my.record != "cancelled"))

def reserve(change):
    my.record = "tried"
    # Try only reserves. Without it others can spend a credit that must be undone, as in a saga.
    if rule("reserve-first"):
        my.reserved = change
    else:
        my.balance += change
        my.applied = change
    # Only the coordinator ends a reservation. Without it one account cancels while the other confirms.
    if not rule("keep-reservation"):
        set_timer("expire", 500)

def on_Confirm(sender):
    if my.record == "tried":
        my.balance += my.reserved
        settle("confirmed")
    send(sender, Settled(record=my.record))

def on_Cancel(sender):
    cancel()
    send(sender, Settled(record=my.record))

def timeout_expire():
    cancel()

def cancel():
    if my.record != "confirmed":
        my.balance -= my.applied
        settle("cancelled")

def settle(record):
    my.record, my.reserved, my.applied = record, 0, 0
    stop_timer("expire")

# Another order: Bob buys something, if his balance allows it.

def action_purchase():
    """The shop asks for money from Bob's account, once."""
    if me == SHOP and not my.has_ordered:
        my.has_ordered = True
        send(BOB, Spend(amount=AMOUNT))

def on_Spend(sender, amount):
    if my.balance >= amount:
        my.balance -= amount
        my.spent += amount

# What must hold.

def has_ended(everyone):
    return everyone[COORDINATOR].status in ["confirmed", "cancelled"]

def is_split(everyone):
    return {everyone[ALICE].record, everyone[BOB].record} == {"confirmed", "cancelled"}

def is_left_behind(account, everyone):
    return has_ended(everyone) and everyone[account].record == "tried"

def total(everyone):
    return everyone[ALICE].balance + everyone[BOB].balance + everyone[BOB].spent

def always_no_overdraft(everyone):
    """No balance is negative."""
    return everyone[BOB].balance >= 0 and everyone[ALICE].balance >= 0

def always_settled_alike(everyone):
    """No account confirms while the other cancels."""
    return not is_split(everyone)

def always_nothing_left_reserved(everyone):
    """When the transfer has ended, no account still waits for Confirm or Cancel."""
    return not any(is_left_behind(account, everyone) for account in CHANGES)

def always_money_adds_up(everyone):
    """When both accounts have settled alike, their balances and the spent money add up to 100."""
    record = everyone[ALICE].record
    return record == "tried" or record != everyone[BOB].record or total(everyone) == SAVINGS

def eventually_transfer_ends(everyone):
    """The transfer is confirmed or cancelled in the end."""
    return has_ended(everyone)

def sometimes_transfer_confirmed(everyone):
    """The transfer is confirmed in some run."""
    return everyone[COORDINATOR].status == "confirmed"

def sometimes_half_settled(everyone):
    """One account can have settled while the other still waits."""
    return everyone[BOB].record == "confirmed" and everyone[ALICE].record == "tried"

# The figure. Nothing from here on changes a run.

TRYING, CANCELLING, CONFIRMING, DATA = 1, 4, 2, 3

show(arrange="lanes", order="lanes", role="no_role", band="held_value", stamp="remark", table="held_values", rows=1)
show(message="Try", label="try_label", colour="trying")
show(message="Tried", label="tried_label")
show(message="Confirm", label="CONFIRM", colour="confirming")
show(message="Cancel", label="CANCEL", colour="cancelling")
show(message="Settled", label="settled_label")
show(message="Spend", label="spend {amount}")
show(main="is_main")

def lanes():
    return [ALICE, COORDINATOR, BOB, SHOP][: node_count()]

def no_role():
    return ""

def trying():
    return TRYING

def confirming():
    return CONFIRMING

def cancelling():
    return CANCELLING

def is_main(message):
    return message["kind"] != "Settled"

def try_label(change):
    return ("TRY +{}", change) if change > 0 else ("TRY −{}", -change)

def tried_label(is_reserved):
    return "ok" if is_reserved else "declined"

def settled_label(record):
    return record

def held_value(nodes):
    if me == SHOP:
        return None
    if me == COORDINATOR:
        if my.status == "new":
            return ("new", "", "open")
        colour = TRYING if my.status == "trying" else CONFIRMING if my.status.startswith("confirm") else CANCELLING
        return (my.status, "", "", colour)
    text = ("balance {}", my.balance)
    if my.reserved != 0:
        text = ("{} ({} frozen)" if my.reserved < 0 else "{} (+{} pending)", my.balance, abs(my.reserved))
    if my.balance < 0:
        return (("−{}", -my.balance), "overdrawn", "bad", DATA)
    if is_left_behind(me, nodes):
        text = ("{} frozen", AMOUNT) if my.reserved < 0 else "Try stands"
        return (text, "for ever" if rule("keep-reservation") else "", "bad", DATA)
    if is_split(nodes) and my.record == "cancelled":
        return ("cancelled", ("keeps {}", my.balance), "bad", DATA)
    return (text, "", "", TRYING if my.reserved != 0 else DATA)

def held_values(nodes):
    return [] if me == SHOP else [held_value(nodes)]

def remark(message):
    kind = message["kind"]
    if kind == "Cancel" and my.record is None:
        return ("", "nothing to cancel")
    if kind == "Try" and my.record == "cancelled" and rule("refuse-late-try"):
        return ("refused", "", "gone")
    if kind == "Spend" and my.balance < message["amount"]:
        return ("refused", "", "gone")
    return None

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before, sent):
    if me == COORDINATOR:
        return coordinator_sentence(event, before, sent)
    if me == SHOP:
        return {"says": ("{node} asks for {} from {node}", me, AMOUNT, BOB)} if sent else None
    return account_sentence(event, before)

def coordinator_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "action_transfer" and sent:
        return {"says": ("{node} begins a transfer of {}, and sends Try to both accounts", me, AMOUNT)}
    if kind in ["timeout_try", "timeout_settle"]:
        clause = "repeats its decision" if my.status == before.status else "decides to cancel"
        return {"says": ("{node} gets no answer in time, and {}", me, clause)}
    if my.status != before.status:
        return {
            "confirming": "decides to confirm",
            "cancelling": "decides to cancel",
            "confirmed": "has finished the transfer",
            "cancelled": "has cancelled the transfer",
        }.get(my.status)
    if kind == "Tried":
        return "waits for the other account" if my.status == "trying" else {"ignores": "it has already decided"}
    if kind == "Settled" and my.waiting != before.waiting:
        return "waits for the other account"
    return "repeats its decision" if kind == "start" and sent else None

def account_sentence(event, before):
    kind = event["kind"]
    if kind == "Spend":
        return ("pays {} to the shop", AMOUNT) if my.spent > before.spent else {"refuses": "its balance is too low"}
    if kind == "timeout_expire":
        return {"says": ("{node} stops waiting, and cancels without the coordinator", me)}
    if kind not in ["Try", "Confirm", "Cancel"]:
        return None
    if my.record == before.record:
        if kind == "Try" and my.record == "cancelled":
            return {"refuses": "it has already cancelled"}
        return "has already confirmed" if my.record == "confirmed" else "changes nothing"
    if my.balance != before.balance:
        return ("changes the balance to {}", my.balance)
    if my.record == "tried":
        return ("freezes {}" if my.reserved < 0 else "notes {} as pending", AMOUNT)
    if before.record == "tried":
        return "releases the reservation" if kind == "Cancel" else "records the Confirm"
    return "declines the transfer" if kind == "Try" else "finds nothing to cancel, and records the Cancel"

def why_no_overdraft(everyone):
    return ("{node} has spent a credit that was then undone: the balance is {}", BOB, everyone[BOB].balance)

def why_settled_alike(everyone):
    first, second = (ALICE, BOB) if everyone[ALICE].record == "confirmed" else (BOB, ALICE)
    return ("{node} has confirmed the transfer, but {node} has cancelled it", first, second)

def why_nothing_left_reserved(everyone):
    account = ALICE if is_left_behind(ALICE, everyone) else BOB
    return ("the transfer has ended, but the Try at {node} is still in effect", account)

def why_money_adds_up(everyone):
    return ("the money adds up to {}, not to {}", total(everyone), SAVINGS)
