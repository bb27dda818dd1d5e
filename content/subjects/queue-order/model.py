"""Order by key: an order is created and then paid, and the consumer must handle the two events in that order."""

SHOP, PARTITIONS, CONSUMER = 0, [1, 2], 3
EVENTS = ["created", "paid"]
ORDER_ID = 8
cluster(nodes=["Shop", "Partition 0", "Partition 1", "Consumer"], ordered=True)
cluster(messages_outrun_timers=True, max_copies=1)
assert node_count() == 4, "The nodes are a shop, two partitions and a consumer."
budget(timers=1, drops=1)

# All state is on disk, because crashes are the subject of the other models.
disk(produced=[], unacked=[])  # The shop: the partition of each event, and the requests that await an answer.
disk(events=[])  # A partition.
disk(position={1: 0, 2: 0}, waiting=[], handled=[])  # The consumer.

# The shop does not wait for one answer before it sends the next event.

def action_produce():
    """The shop sends the order’s next event."""
    if me == SHOP and len(my.produced) < len(EVENTS):
        event, partition = EVENTS[len(my.produced)], pick_partition()
        # The producer numbers its events for each partition. Without it a retry reorders or repeats an event.
        sequence = my.produced.count(partition) if rule("producer-sequence") else None
        my.produced.append(partition)
        my.unacked.append((partition, sequence, event))
        send(partition, Produce(event=event, sequence=sequence))
        set_timer("resend", 500)

def pick_partition():
    # The order’s ID selects the partition. Without it the events take separate paths, and either can be faster.
    if rule("partition-by-key"):
        return PARTITIONS[ORDER_ID % len(PARTITIONS)]
    return PARTITIONS[len(my.produced) % len(PARTITIONS)]

def on_Appended(sender, event):
    my.unacked = [request for request in my.unacked if request[2] != event]
    if not my.unacked:
        stop_timer("resend")

def timeout_resend():
    for partition, sequence, event in my.unacked:
        send(partition, Produce(event=event, sequence=sequence))
        set_timer("resend", 500)

def on_start():
    timeout_resend()

# A partition. With one producer, the next sequence number is the number of its events.

def on_Produce(sender, event, sequence):
    if sequence is None or sequence == len(my.events):
        my.events.append(event)
    elif sequence > len(my.events):
        return  # An earlier event is missing. The shop will resend both.
    send(sender, Appended(event=event))

def action_answer_poll(everyone):
    """A partition sends the events that the consumer has not fetched."""
    if me in PARTITIONS and everyone[CONSUMER].up:
        offset = everyone[CONSUMER].position[me]
        if offset < len(my.events):
            send(CONSUMER, Records(offset=offset, batch=my.events[offset:]))

# The consumer.

def on_Records(sender, offset, batch):
    if offset == my.position[sender]:
        my.position[sender] += len(batch)
        my.waiting += [(sender, event) for event in batch]

def action_handle_event():
    """One of the consumer’s threads finishes an event."""
    index = choose([index for index in range(len(my.waiting)) if may_finish(index)])
    partition, event = my.waiting.pop(index)
    my.handled.append(event)

def may_finish(index):
    partitions = [partition for partition, event in my.waiting]
    is_first = partitions[index] not in partitions[:index]
    # One thread handles a partition’s events in turn. Without it a later event finishes first in a thread pool.
    return is_first or not rule("one-worker-per-key")

# What must hold.

def is_early(events):
    return events[:1] == ["paid"]

def has_repeat(events):
    return len(set(events)) < len(events)

def always_created_before_paid(everyone):
    """The consumer handles “created” before “paid”."""
    return not is_early(everyone[CONSUMER].handled)

def always_event_handled_once(everyone):
    """The consumer handles no event twice."""
    return not has_repeat(everyone[CONSUMER].handled)

def eventually_both_handled(everyone):
    """The consumer handles both events."""
    return set(everyone[CONSUMER].handled) == set(EVENTS)

def sometimes_paid_waits(everyone):
    """Order has a price: an event that has arrived must wait for the one before it."""
    return len(everyone[CONSUMER].waiting) > 1

# The figure. Nothing from here on changes a run.

show(arrange="lanes", role="no_role", band="held_value", stamp="remark", main="is_main", table="held_values", rows=1)
show(message="Produce", label="produce_label", colour="event_colour")
show(message="Appended", label="ok")
show(message="Records", label="records_label", colour="batch_colour")

def no_role():
    return ""

def is_main(message):
    return message["kind"] != "Appended"

def event_colour(event):
    return EVENTS.index(event) + 1

def batch_colour(batch):
    return event_colour(batch[-1])

def quoted(event):
    return "“created”" if event == "created" else "“paid”"

def listed(events):
    if events == EVENTS:
        return "“created” “paid”"
    if events == ["paid", "created"]:
        return "“paid” “created”"
    return quoted(events[0]) if len(events) == 1 else ("{} events", len(events))

def event_label(event):
    """Captions put a label in quotation marks, so it has none of its own."""
    return "order created" if event == "created" else "order paid"

def produce_label(event, sequence):
    if sequence is None:
        return event_label(event)
    return ("created, seq {}" if event == "created" else "paid, seq {}", sequence)

def records_label(batch):
    if len(batch) == 1:
        return event_label(batch[0])
    if batch == EVENTS:
        return "created, paid"
    return "paid, created" if batch == ["paid", "created"] else ("{} events", len(batch))

def held_value():
    if me in PARTITIONS:
        return (listed(my.events), "", "", event_colour(my.events[-1])) if my.events else ("empty", "", "open")
    if me != CONSUMER:
        return None
    if not my.handled:
        return ("nothing handled", "", "open")
    if is_early(my.handled):
        return (listed(my.handled), "wrong order", "bad")
    if has_repeat(my.handled):
        return (listed(my.handled), "handled twice", "bad")
    return (listed(my.handled), "", "", event_colour(my.handled[-1]))

def held_values():
    return [] if me == SHOP else [held_value()]

def remark(message):
    if message["kind"] != "Produce" or message["sequence"] in [None, len(my.events)]:
        return None
    return ("refused", "", "gone") if message["sequence"] > len(my.events) else ("", "not appended again")

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before, sent):
    kind = event["kind"]
    if kind == "action_produce" and sent:
        return {"says": ("{node} sends the event {} to {node}", me, quoted(sent[0]["event"]), my.produced[-1])}
    if kind == "timeout_resend" and sent:
        return {"says": ("{node} sends each event again that has no answer", me)}
    if kind == "Appended" and my.unacked != before.unacked:
        return ("need not resend {}", quoted(event["event"]))
    if kind == "Produce":
        return partition_sentence(event, before)
    if kind == "action_answer_poll" and sent:
        return {"says": ("{node} answers a poll of {node}", me, CONSUMER)}
    if kind == "Records":
        return "has work to do" if my.waiting != before.waiting else {"ignores": "it has fetched from that offset"}
    if my.handled != before.handled:
        return {"says": ("A thread of {node} finishes {}", me, quoted(my.handled[-1])), "rule": None}
    return None

def partition_sentence(event, before):
    if my.events != before.events:
        return "appends the event"
    if event["sequence"] > len(my.events):
        return {"refuses": ("it expects sequence number {}", len(my.events))}
    return "is already past that sequence number"

def why_created_before_paid(everyone):
    return ("{node} has handled “paid” before “created”", CONSUMER)

def why_event_handled_once(everyone):
    handled = everyone[CONSUMER].handled
    return ("{node} has handled {} twice", CONSUMER, quoted("created" if handled.count("created") > 1 else "paid"))
