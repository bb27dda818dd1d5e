"""Message queue: a shop publishes each paid order, and a consumer must add its 10 points exactly once."""

SHOP, BROKER, CONSUMER, DATABASE = 0, 1, 2, 3
settings(
    orders=1,  # How many orders are paid.
    separate_id=["first", "last"],  # When the ID is stored, if that is a step of its own.
    crashing=["any", "consumer", "broker"],  # Which node a search may crash.
)
MAY_CRASH = {"any": [SHOP, BROKER, CONSUMER, DATABASE], "consumer": [CONSUMER], "broker": [BROKER]}
cluster(nodes=["Shop", "RabbitMQ", "Consumer", "PostgreSQL"], may_crash=MAY_CRASH[crashing])
cluster(crash_loses_messages=True, messages_outrun_timers=True)
assert node_count() == 4, "The nodes are a shop, RabbitMQ, a consumer and PostgreSQL."
budget(timers=1, crashes=1, drops=1)

disk(paid=0, outbox=[])  # The shop. The number of an order is also the ID of its message.
disk(queue=[], is_unacked=False)  # RabbitMQ. Only the first message can be delivered but unacknowledged.
memory(in_hand=[])  # The consumer: an order for each delivery that it is working on.
disk(credits=[], ids=set())  # PostgreSQL: an order for each 10 points, and the IDs of the processed messages.

def on_start():
    if me == SHOP:
        timeout_republish()
    # The queue is durable, and its messages are persistent. Without it a restart of the broker loses them.
    if my.queue and not rule("persistent-messages"):
        my.queue, my.is_unacked = [], False
    deliver_first()

# The shop.

def action_pay():
    """A customer pays for an order."""
    if me == SHOP and my.paid < orders:
        my.paid += 1
        send(BROKER, Publish(order=my.paid))
        # The shop publishes until the broker confirms. Without it nobody notices that a publish was lost.
        if rule("publisher-confirms"):
            my.outbox.append(my.paid)
            set_timer("republish", 600)

def timeout_republish():
    if my.outbox and not rule("publisher-confirms"):
        my.outbox = []  # No confirm will come.
    for order in my.outbox:
        send(BROKER, Publish(order=order))
        set_timer("republish", 600)

def on_Confirm(sender, order):
    my.outbox = [other for other in my.outbox if other != order]
    if not my.outbox:
        stop_timer("republish")

# RabbitMQ, with a prefetch count of 1. It does not look at IDs.

def on_Publish(sender, order):
    my.queue.append(order)
    if rule("publisher-confirms"):
        send(SHOP, Confirm(order=order))
    if len(my.queue) == 1:
        deliver_first()

def deliver_first():
    if not my.queue:
        return
    if is_up(CONSUMER):
        send(CONSUMER, Deliver(order=my.queue[0], redelivered=my.is_unacked))
        my.is_unacked = True
    set_timer("reconnect", 800)

def timeout_reconnect():
    # The timer stands for a connection that closes for any reason, and for the consumer's new one.
    deliver_first()

def on_Ack(sender, order):
    if my.is_unacked and my.queue[0] == order:
        my.queue, my.is_unacked = my.queue[1:], False
        stop_timer("reconnect")
        deliver_first()

# The consumer sends one transaction at a time for each delivery.

def on_Deliver(sender, order, redelivered):
    my.in_hand.append(order)
    # The consumer acknowledges after its commit. Without it a crash between the two loses the message.
    if not rule("ack-after-commit"):
        send(BROKER, Ack(order=order))
    send(DATABASE, Execute(order=order, steps=transactions()))

def transactions():
    # The consumer stores each message’s ID, and skips a known one. Without it a second delivery counts again.
    if not rule("skip-known-ids"):
        return ["add"]
    # The ID and the points share a transaction. Without it a crash between the two loses or repeats the points.
    if rule("id-with-effect"):
        return ["insert and add"]
    return ["insert", "add"] if separate_id == "first" else ["select", "add", "insert"]

def on_Done(sender, order, steps, is_known):
    if order not in my.in_hand:
        return
    if len(steps) > 1 and not is_known:
        send(DATABASE, Execute(order=order, steps=steps[1:]))
        return
    my.in_hand.remove(order)
    if rule("ack-after-commit"):
        send(BROKER, Ack(order=order))

# PostgreSQL runs the first of the steps. The others only tell the consumer where to go on.

def on_Execute(sender, order, steps):
    step = steps[0]
    is_known = step != "add" and order in my.ids
    if step in ["insert", "insert and add"]:
        my.ids.add(order)  # INSERT … ON CONFLICT DO NOTHING, on a unique key.
    if step in ["add", "insert and add"] and not is_known:
        my.credits.append(order)
    send(sender, Done(order=order, steps=steps, is_known=is_known))

# What must hold.

def missing(everyone):
    """The paid orders that have no points, and that neither the outbox nor the queue holds."""
    safe = everyone[DATABASE].credits + everyone[SHOP].outbox + everyone[BROKER].queue
    return [order for order in range(1, everyone[SHOP].paid + 1) if order not in safe]

def lost(everyone, messages):
    under_way = [message.order for message in messages if message.kind not in ["Confirm", "Ack"]]
    return [order for order in missing(everyone) if order not in under_way]

def repeated(credits):
    return [order for order in credits if credits.count(order) > 1]

def always_no_order_lost(everyone, messages):
    """Each paid order has its points, or its message still exists."""
    return not lost(everyone, messages)

def always_points_once(everyone):
    """No order gets its points twice."""
    return not repeated(everyone[DATABASE].credits)

def eventually_points_added(everyone):
    """Each paid order gets its points."""
    return len(set(everyone[DATABASE].credits)) == everyone[SHOP].paid

def sometimes_delivered_again(everyone, messages):
    """Even the best design delivers a message twice."""
    return any(message.kind == "Deliver" and message.redelivered for message in messages)

# The figure. Nothing from here on changes a run.

show(arrange="lanes", role="no_role", band="held_value", stamp="remark", main="is_main", table="held_values", rows=1)
show(message="Publish", label="publish #{order}", colour="order")
show(message="Confirm", label="confirm")
show(message="Deliver", label="deliver_label", colour="order")
show(message="Ack", label="ack #{order}")
show(message="Execute", label="execute_label", colour="order")
show(message="Done", label="done_label")

def no_role():
    return ""

def is_main(message):
    return message["kind"] != "Done"

def deliver_label(order, redelivered):
    return ("#{}, redelivered", order) if redelivered else ("deliver #{}", order)

def execute_label(order, steps):
    if steps[0] == "select":
        return ("SELECT #{}", order)
    if steps[0] == "insert":
        return ("INSERT #{}", order)
    return "+10 points" if steps[0] == "add" else ("INSERT #{}, +10", order)

def done_label(steps, is_known):
    if is_known:
        return "known ID"
    return "new ID" if steps[0] == "select" else "ok"

def listed(numbers):
    numbers = list(numbers)
    shown = numbers if len(numbers) <= 3 else [numbers[0], None, numbers[-1]]
    return " ".join(["…" if number is None else f"#{number}" for number in shown])

def held_value(nodes):
    if me == BROKER and not my.queue:
        return ("empty", "", "open")
    if me == BROKER:
        is_lone = my.is_unacked and len(my.queue) == 1
        return (("#{} unacked", my.queue[0]) if is_lone else listed(my.queue), "", "", my.queue[0])
    return points_cell(nodes) if me == DATABASE else None

def points_cell(nodes):
    points = 10 * len(my.credits)
    text = ("{} points · ID {}", points, listed(my.ids)) if my.ids else ("{} points", points)
    if repeated(my.credits):
        return (text, ("#{} twice", repeated(my.credits)[0]), "bad")
    gone = [order for order in missing(nodes) if order not in nodes[CONSUMER].in_hand]
    # Without confirms, no node holds a message while its publish is in flight.
    if gone and rule("publisher-confirms"):
        return (text, ("#{} missing", gone[0]), "bad")
    return (text, "", "", my.credits[-1]) if my.credits else (text, "", "open")

def held_values(nodes):
    if me == SHOP:
        return [("{} unconfirmed", listed(my.outbox))] if my.outbox else []
    if me == CONSUMER:
        return [("working on {}", listed(set(my.in_hand)))] if my.in_hand else []
    return [held_value(nodes)]

def remark(message):
    if message["kind"] == "Execute" and message["steps"][0] == "insert and add" and message["order"] in my.ids:
        return ("", "no points added")
    return None

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before, sent):
    if me == SHOP:
        return shop_sentence(event, before, sent)
    if me == BROKER:
        return broker_sentence(event, before, sent)
    if me == CONSUMER:
        return consumer_sentence(event, before)
    return database_sentence(event, before) if event["kind"] == "Execute" else None

def plainly(clause):
    """The rules only select the design here, so the caption cites none that is on."""
    return {"does": clause, "rule": None}

def shop_sentence(event, before, sent):
    if my.paid > before.paid:
        return {"says": ("Order #{} is paid, and {node} publishes its message", my.paid, me), "rule": None}
    if event["kind"] == "timeout_republish" and sent:
        return {"says": ("{node} has no confirm for {}, and publishes again", me, listed(my.outbox))}
    if event["kind"] == "Confirm" and my.outbox != before.outbox:
        return ("removes #{} from its outbox", event["order"])
    return None

def broker_sentence(event, before, sent):
    kind = event["kind"]
    if kind == "Publish":
        return plainly(("queues #{}", event["order"]))
    if kind == "Ack" and my.queue == before.queue:
        return {"ignores": "it awaits no such ack"}
    if kind == "Ack":
        return ("deletes #{} from the queue", event["order"])
    if kind == "start" and before.queue:
        return ("still has {} in its queue" if my.queue else "has lost the transient {}", listed(before.queue))
    if kind != "timeout_reconnect":
        return None
    if not sent:
        return {"says": ("{node} waits for a consumer", me), "routine": True}
    if before.is_unacked:
        return {"says": ("The old connection has closed without an ack, so {node} delivers #{} again", me, my.queue[0])}
    return {"says": ("{node} has a consumer again, and delivers #{}", me, my.queue[0])}

def consumer_sentence(event, before):
    kind = event["kind"]
    if kind == "crash" and before.in_hand:
        return ("forgets its unanswered request for {}", listed(set(before.in_hand)))
    if kind == "Deliver":
        return plainly(("begins work on #{}", event["order"]))
    if kind != "Done":
        return None
    if event["order"] not in before.in_hand:
        return {"ignores": "it is not working on that order"}
    if my.in_hand == before.in_hand:
        return "goes on to its next transaction"
    return plainly(("skips #{}" if event["is_known"] else "has finished #{}", event["order"]))

def database_sentence(event, before):
    order = event["order"]
    if my.credits != before.credits:
        return ("commits ID #{} and 10 points together", order) if my.ids != before.ids else "adds 10 points"
    if my.ids != before.ids:
        return ("stores only ID #{}", order)
    return ("already has ID #{}" if order in my.ids else "does not find ID #{}", order)

def why_no_order_lost(everyone, messages):
    return ("{node} has no points for the paid order #{}, and its message is gone", DATABASE, lost(everyone, messages)[0])

def why_points_once(everyone):
    return ("order #{} has got its 10 points twice", repeated(everyone[DATABASE].credits)[0])
