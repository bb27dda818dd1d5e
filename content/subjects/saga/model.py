"""Saga: an order reserves stock and then charges a card. If a step fails or times out, the steps are undone."""

ORDERS, STOCK, PAYMENT = 0, 1, 2
STEPS = {STOCK: "reserve", PAYMENT: "charge"}
ITEMS, MONEY, PRICE = 10, 100, 10
cluster(nodes=["Orders", "Stock", "Payment"], messages_outrun_timers=True)
assert node_count() == 3, "The nodes are Orders, Stock and Payment."
settings(orders=1)  # How many orders are placed, one after another.
budget(timers=2, drops=1, duplicates=1, crashes=1)

disk(order=0, status="new", service=STOCK, sold=0, timed_out=None)  # Orders: its log, written before each request.
disk(stock=ITEMS, balance=MONEY, records={})  # A service: its data, and a record for each order.
memory(unrecorded=[])

# Orders, the coordinator. It asks one service at a time: forwards to do, backwards to undo.

def action_order():
    """Orders begins the next order."""
    if me == ORDERS and not is_open(my.status) and my.order < orders:
        my.order += 1
        ask("running", STOCK)

def is_open(status):
    return status in ["running", "undoing"]

def ask(status, service):
    my.status, my.service = status, service
    if status == "running":
        send(service, Do(order=my.order, step=STEPS[service]))
    else:
        send(service, Undo(order=my.order, step=STEPS[service]))
    set_timer("deadline", 200)

def is_awaited(status, service, order):
    return (status, service, order) == (my.status, my.service, my.order)

def on_Done(sender, order):
    if is_awaited("running", sender, order):
        if sender == STOCK:
            ask("running", PAYMENT)
        else:
            my.sold += 1
            finish("committed")

def on_Declined(sender, order):
    if is_awaited("running", sender, order):
        undo_previous_step()

def on_Undone(sender, order):
    if is_awaited("undoing", sender, order):
        undo_previous_step()

def undo_previous_step():
    if my.service == PAYMENT:
        ask("undoing", STOCK)
    else:
        finish("aborted")

def finish(status):
    my.status = status
    stop_timer("deadline")

def timeout_deadline():
    if my.status == "undoing":
        # An undo is repeated until it is confirmed. Without it one lost message stops the saga.
        if rule("retry-undo"):
            ask("undoing", my.service)
        return
    my.timed_out = my.order
    # A step that timed out is undone too. Without it an aborted order keeps that step's effect.
    if rule("undo-unknown"):
        ask("undoing", my.service)
    else:
        undo_previous_step()

def on_start():
    # After a restart, the saga goes on from its log. Without it a crash leaves the order half done.
    if is_open(my.status) and rule("resume-saga"):
        ask(my.status, my.service)

# Stock and Payment. The order's record decides whether a request has an effect.

def on_Do(sender, order, step):
    record = my.records.get(order)
    # A step is refused after its undo. Without it a late step takes effect, and is never undone.
    is_late = record == "undone" and rule("refuse-late-step")
    if is_late or record == "declined":
        send(sender, Declined(order=order))
    # A repeated step is only answered. Without it a retry takes the stock twice.
    elif record == "done" and rule("step-once"):
        send(sender, Done(order=order))
    elif accepts(step):
        commit(order, step, "done", taken=1)
    else:
        commit(order, step, "declined", taken=0)

def accepts(step):
    if step == "reserve":
        return my.stock > 0
    return my.balance >= PRICE and choose(["accept", "decline"]) == "accept"

def on_Undo(sender, order, step):
    record = my.records.get(order)
    # The undo of a step that never ran is only recorded. Without it stock appears from nowhere.
    is_empty = record in [None, "declined"] and rule("empty-undo")
    # A repeated undo is only answered. Without it a retry returns the stock twice.
    is_repeated = record == "undone" and rule("undo-once")
    commit(order, step, "undone", taken=0 if is_empty or is_repeated else -1)

def commit(order, step, record, taken):
    if step == "reserve":
        my.stock -= taken
    else:
        my.balance -= taken * PRICE
    # The effect and its record commit together. Without it an undo can find no record of a step that ran.
    if taken == 0 or rule("record-with-effect"):
        record_and_answer(order, record)
    else:
        my.unrecorded.append((order, record))
        set_timer("record", 20)

def timeout_record():
    for order, record in my.unrecorded:
        record_and_answer(order, "undone" if my.records.get(order) == "undone" else record)
    my.unrecorded = []

def record_and_answer(order, record):
    my.records[order] = record
    answers = {"done": Done(order=order), "declined": Declined(order=order), "undone": Undone(order=order)}
    send(ORDERS, answers[record])

# What must hold.

def taken_from(service, everyone):
    if service == STOCK:
        return ITEMS - everyone[STOCK].stock
    return (MONEY - everyone[PAYMENT].balance) // PRICE

def most_taken(everyone):
    return everyone[ORDERS].sold + (1 if is_open(everyone[ORDERS].status) else 0)

def is_right(service, everyone):
    return everyone[ORDERS].sold <= taken_from(service, everyone) <= most_taken(everyone)

def always_no_stock_lost(everyone, before):  # `before` is for the report.
    """An order takes at most one item, and an aborted order takes none."""
    return taken_from(STOCK, everyone) <= most_taken(everyone)

def always_no_extra_stock(everyone):
    """A committed order keeps its item, and no order returns more than it took."""
    return taken_from(STOCK, everyone) >= everyone[ORDERS].sold

def always_right_balance(everyone):
    """A committed order is charged once, and an aborted order costs nothing."""
    return is_right(PAYMENT, everyone)

def eventually_order_ends(everyone):
    """Every order is committed or aborted in the end."""
    return not is_open(everyone[ORDERS].status)

def sometimes_order_committed(everyone):
    """An order is committed in some run."""
    return everyone[ORDERS].sold > 0

def sometimes_half_done(everyone):
    """Others can see the effect of an order that will be aborted."""
    return everyone[ORDERS].status == "undoing" and taken_from(STOCK, everyone) > everyone[ORDERS].sold

# The figure. Nothing from here on changes a run.

FORWARDS, BACKWARDS, ENDED, DATA = 1, 4, 2, 3

show(arrange="lanes", role="no_role", band="held_value", stamp="remark", table="held_values", rows=2)
show(stamp="waited_in_vain")
show(message="Do", label="step_label", colour="forwards")
show(message="Undo", label="undo_label", colour="backwards")
show(message="Done", label="done")
show(message="Declined", label="declined")
show(message="Undone", label="undone", colour="backwards")

def no_role():
    return ""

def forwards():
    return FORWARDS

def backwards():
    return BACKWARDS

def step_label(order, step):
    return step if orders == 1 else ("{} #{}", step, order)

def undo_label(order):
    return step_label(order, "undo")

def held_value(nodes):
    if me == ORDERS:
        if my.status == "new":
            return ("new", "", "open")
        colour = {"running": FORWARDS, "undoing": BACKWARDS}.get(my.status, ENDED)
        return (step_label(my.order, my.status), "", "", colour)
    text = ("{} in stock", my.stock) if me == STOCK else ("balance {}", my.balance)
    return (text, "", "", DATA) if is_right(me, nodes) else (text, complaint(nodes), "bad", DATA)

def complaint(nodes):
    is_too_low = taken_from(me, nodes) > most_taken(nodes)
    taken = most_taken(nodes) if is_too_low else nodes[ORDERS].sold
    limit = ITEMS - taken if me == STOCK else MONEY - taken * PRICE
    if is_open(nodes[ORDERS].status):
        return ("min. {}" if is_too_low else "max. {}", limit)
    return ("must be {}", limit)

def held_values(nodes):
    if me == ORDERS or not my.records:
        return [held_value(nodes)]
    order = max(my.records)
    return [held_value(nodes), (step_label(order, my.records[order]), "record", "open")]

def waited_in_vain():
    return ("", "no answer in time") if my.timed_out == my.order else None

def remark(message):
    if message["kind"] not in ["Do", "Undo"]:
        return None
    record = my.records.get(message["order"])
    if message["kind"] == "Undo":
        if record == "undone":
            return ("", "already undone") if rule("undo-once") else None
        if record != "done" and rule("empty-undo"):
            return ("", "nothing to undo" if record or rule("record-with-effect") else "finds no record")
    elif record == "undone" and rule("refuse-late-step"):
        return ("refused", "", "gone")
    elif record == "done" and rule("step-once"):
        return ("", "already done")
    return None

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before, sent):
    return orders_sentence(event, before, sent) if me == ORDERS else service_sentence(event, before)

def orders_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "action_order" and sent:
        return {"says": ("{node} logs a new order, and asks {node} to reserve an item", me, STOCK)}
    if kind == "crash":
        return "keeps the open order in its log" if is_open(my.status) else None
    if kind == "start" and is_open(my.status):
        return "resumes the order from its log" if sent else "leaves the order open"
    if kind == "timeout_deadline":
        return {"says": ("{node} gets no answer in time, and {}", me, after_timeout(before, sent))}
    if kind not in ["Done", "Declined", "Undone"]:
        return None
    if (my.status, my.service) == (before.status, before.service):
        return {"ignores": "it no longer waits for this answer"}
    return {
        "running": "goes on to the payment",
        "undoing": "goes back to the stock",
        "committed": "commits the order",
        "aborted": "aborts the order",
    }[my.status]

def after_timeout(before, sent):
    if before.status == "undoing":
        return "repeats the undo" if sent else "does not repeat the undo"
    if sent and my.service == before.service:
        return "undoes the step, which may have run"
    return "assumes that the step has failed"

def service_sentence(event, before):
    kind = event["kind"]
    if kind == "crash" and before.unrecorded:
        return "never writes the record of its last change"
    if kind == "timeout_record":
        return {"says": ("{node} updates the record in a second transaction", me)}
    if kind not in ["Do", "Undo"]:
        return None
    record = before.records.get(event["order"])
    if (my.stock, my.balance) != (before.stock, before.balance):
        return [effect(kind), "has not recorded that yet"] if my.unrecorded else {"does": effect(kind), "rule": None}
    if kind == "Undo":
        return "has already undone the step" if record == "undone" else "records the undo although there is nothing to undo"
    if record == "undone" and my.records[event["order"]] == "undone":
        return {"refuses": "its undo is already recorded"}
    return "has already done the step" if my.records[event["order"]] == "done" else "declines the step"

def effect(kind):
    if me == STOCK:
        return "takes an item from the stock" if kind == "Do" else "adds an item to the stock"
    return ("charges {}" if kind == "Do" else "refunds {}", PRICE)

def is_overtaken(everyone, before):
    done = [order for order, record in everyone[STOCK].records.items() if record == "done"]
    if me == ORDERS:
        return before[ORDERS].status == "undoing" and my.order in done
    return any(before[STOCK].records.get(order) == "undone" for order in done)

def why_no_stock_lost(everyone, before):
    if is_overtaken(everyone, before):
        reason = "“reserve” arrived after its own undo"
        return ("{node} has given up, but {node} still reserves an item: {}", ORDERS, STOCK, reason)
    stock, due = everyone[STOCK].stock, ITEMS - most_taken(everyone)
    return ("{node} has {} items, but must have at least {}", STOCK, stock, due)

def why_no_extra_stock(everyone):
    stock, due = everyone[STOCK].stock, ITEMS - everyone[ORDERS].sold
    return ("{node} has {} items, but only {} are unsold", STOCK, stock, due)

def why_right_balance(everyone):
    return ("the balance at {node} is {}, which does not match the orders", PAYMENT, everyone[PAYMENT].balance)
