"""Dead letters: the consumer fails on the first of three messages, and the other two wait behind it."""

BROKER, CONSUMER = 0, 1
MESSAGES = [(1, "created"), (1, "paid"), (2, "created")]  # An order, and its event.
TROUBLED = MESSAGES[0]
MAX_FAILURES = 2
cluster(nodes=["Broker", "Consumer"], messages_outrun_timers=True)
assert node_count() == 2, "The nodes are a broker and a consumer."
settings(trouble=["poison", "transient"])  # Whether the first message fails every time, or only once.
budget(timers=2, crashes=1, drops=1)

disk(queue=MESSAGES, failures={}, retry_queue=[], dead=[])  # The broker.
disk(handled=[], has_failed=False)  # The consumer.

# The broker delivers one message at a time. It also stands for the error handler of a client library.

def on_start():
    if me == BROKER:
        deliver_first()
        if my.retry_queue:
            set_timer("backoff", 300)

def deliver_first():
    if my.queue:
        send(CONSUMER, Deliver(item=my.queue[0]))
        set_timer("redeliver", 600)
    else:
        stop_timer("redeliver")

def timeout_redeliver():
    deliver_first()

def on_Ack(sender, item):
    if my.queue[:1] == [item]:
        my.queue.pop(0)
        deliver_first()

def on_Nack(sender, item):
    if my.queue[:1] != [item]:
        return
    my.failures[item] = min(my.failures.get(item, 0) + 1, MAX_FAILURES)
    # A message that keeps failing becomes a dead letter. Without it one bad message blocks the queue for ever.
    if my.failures[item] == MAX_FAILURES and rule("limit-retries"):
        set_aside(my.queue.pop(0))
    # A failed message stays first in the queue. Without it later messages pass it while it waits in a retry queue.
    elif not rule("retry-in-place"):
        my.retry_queue.append(my.queue.pop(0))
        set_timer("backoff", 300)
    deliver_first()

def set_aside(item):
    my.dead.append(item)
    later = [other for other in my.queue if other[0] == item[0]]
    # The later messages of its order follow a dead letter. Without it they are handled although it was not.
    if later and rule("park-the-key"):
        my.dead += later
        my.queue = [other for other in my.queue if other not in later]

def timeout_backoff():
    was_idle = not my.queue
    my.queue, my.retry_queue = my.queue + my.retry_queue, []
    if was_idle:
        deliver_first()

# The consumer is idempotent.

def on_Deliver(sender, item):
    if item == TROUBLED and (trouble == "poison" or not my.has_failed):
        my.has_failed = True
        send(BROKER, Nack(item=item))
        return
    if item not in my.handled:
        my.handled.append(item)
    send(BROKER, Ack(item=item))

# What must hold.

def is_out_of_order(handled):
    return (1, "paid") in handled and (1, "created") not in handled[: handled.index((1, "paid"))]

def always_key_keeps_order(everyone):
    """No event of an order is handled before an earlier one."""
    return not is_out_of_order(everyone[CONSUMER].handled)

def eventually_handled_or_dead(everyone):
    """Each message is handled, or becomes a dead letter."""
    return all(item in everyone[CONSUMER].handled + everyone[BROKER].dead for item in MESSAGES)

def sometimes_others_wait(everyone):
    """Order has a price: good messages wait while a failed one is retried."""
    broker = everyone[BROKER]
    return TROUBLED in broker.failures and broker.queue == MESSAGES

# The figure. Nothing from here on changes a run.

show(arrange="lanes", role="no_role", band="held_value", span="put_aside", table="held_values", rows=2)
show(message="Deliver", label="named", colour="item_colour")
show(message="Ack", label="ack")
show(message="Nack", label="nack")

def no_role():
    return ""

def item_colour(item):
    return MESSAGES.index(item) + 1

def named(item):
    return ["#1 created", "#1 paid", "#2 created"][MESSAGES.index(item)]

def held_value():
    if me == BROKER and not my.queue:
        return ("empty", "", "open")
    if me == BROKER:
        text = ("{} queued", len(my.queue))
        is_stuck = trouble == "poison" and my.failures.get(my.queue[0]) == MAX_FAILURES and len(my.queue) > 1
        return (text, "blocked", "bad") if is_stuck else (text, "", "", item_colour(my.queue[0]))
    if not my.handled:
        return ("nothing handled", "", "open")
    last = my.handled[-1]
    if is_out_of_order(my.handled) and last[0] == 1:
        return (named(last), "wrong order", "bad")
    return (named(last), "", "", item_colour(last))

def put_aside():
    if len(my.dead) > 1:
        return "dead: both of #1"
    if my.dead:
        return "dead: #1 created"
    return "retry queue: #1 created" if my.retry_queue else None

def held_values():
    return [held_value(), put_aside()] if put_aside() else [held_value()]

# The captions of steps, and the reason for a violation.

show(sentence="sentence")

def sentence(event, before, sent):
    kind = event["kind"]
    if kind == "Deliver" and sent[0]["kind"] == "Nack":
        return "fails to handle it"
    if kind == "Deliver":
        return "handles it" if my.handled != before.handled else "has handled it before"
    if kind in ["Ack", "Nack"] and before.queue[:1] != [event["item"]]:
        return {"ignores": "that message is not first in the queue"}
    if kind == "Ack":
        return ("deletes “{}”", named(event["item"]))
    if kind == "Nack":
        return failure_sentence(event["item"], before)
    if kind == "timeout_redeliver" and sent:
        return {"says": ("{node} has no answer, and delivers “{}” again", me, named(my.queue[0]))}
    if kind == "timeout_backoff" and before.retry_queue:
        return {"says": ("{node} moves “{}” back from the retry queue", me, named(TROUBLED))}
    return None

def failure_sentence(item, before):
    if len(my.dead) > len(before.dead) + 1:
        return "moves both events of order #1 to the dead letters"
    if my.dead != before.dead:
        return ("moves “{}” to the dead letters", named(item))
    if my.retry_queue != before.retry_queue:
        return ("moves “{}” to the retry queue", named(item))
    return ("keeps “{}” first in the queue", named(item))

def why_key_keeps_order(everyone):
    return ("{node} has handled “paid” before “created”", CONSUMER)
