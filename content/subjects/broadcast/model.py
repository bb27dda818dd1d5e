"""FIFO broadcast: every node delivers a sender’s messages in the order of their sequence numbers."""

settings(sayings = 5)  # How many messages each node broadcasts.
settings(one_sender = 0)  # If 1, only the first node broadcasts.

disk(said = 0, log = [])
memory(hold_back = [])
tolerates(clock_skew = True)

def on_start():
    if me == 0 or not one_sender:
        set_timer("speak", 100, 300)

def timeout_speak():
    """Broadcasts a message with the next sequence number."""
    my.said += 1
    my.log.append((me, my.said))
    broadcast(Say(my.said))
    if my.said < sayings:
        set_timer("speak", 100, 300)

def on_Say(sender, number):
    if (sender, number) not in my.log + my.hold_back:
        my.hold_back.append((sender, number))
    for said in sorted(my.hold_back):
        # An early message waits in the hold-back queue. Without it messages are delivered as they arrive.
        if is_next(said) or not rule("in-turn"):
            my.hold_back.remove(said)
            my.log.append(said)

def is_next(said):
    who, number = said
    return number == 1 or (who, number - 1) in my.log

def always_in_order(nodes):
    """Every node delivers a sender’s messages in the order sent."""
    for a in nodes:
        for place, (who, number) in enumerate(a.log):
            if number > 1 and (who, number - 1) not in a.log[:place]:
                return False
    return True

# Older names, which scenarios may still use.
aliases(early = "hold_back")

# The labels of messages. Nothing from here on changes a run.

show(message = "Say", label = "#{number}", colour = "number")

# The figure.

show(arrange = "lanes", order = "lanes", stamp = "own", role = "duty", main = "is_say")
show(stamp = "delivery")
show(stamp = "released")
show(span = "wait")
show(table = ["said"], log = "delivered")

def lanes():
    """With the first sender in the middle, two of its arrows cross only where one overtakes the other."""
    return [1, 0] + list(range(2, node_count())) if node_count() > 2 else list(range(node_count()))

def is_say(message):
    return message["kind"] == "Say"

def duty():
    return "sender" if my.said > 0 else "receiver"

def named(who, numbers):
    """Each sender has its own numbers, so they need its name unless n1 is the only sender so far."""
    text = " ".join([f"#{number}" for number in numbers])
    return text if who == 0 and all(said[0] == 0 for said in my.log) else f"n{who + 1} {text}"

def own():
    return (f"#{my.said}", "broadcasts", "", my.said) if my.said > 0 else None

def wait():
    if not my.hold_back:
        return None
    who, number = min(my.hold_back)
    gap = min(it for it in range(1, number + 1) if (who, it) not in my.log)
    return (("waits for {}", named(who, [gap])), "", "open", gap)

def delivery(message):
    who, number = message["sender"], message["number"]
    if (who, number) in my.log + my.hold_back:
        return None
    if not is_next((who, number)) and rule("in-turn"):
        return (("holds {}", named(who, [number])), "", "open", number)
    if not is_next((who, number)):
        return (named(who, [number]), "out of order", "bad")
    return (named(who, [number]), "delivers", "", number)

def released(message):
    """Those that have waited for the message."""
    who, number = message["sender"], message["number"]
    last = number
    for said in sorted(my.hold_back):
        last += said == (who, last + 1)
    if last == number or (who, number) in my.log or not is_next((who, number)):
        return None
    return (named(who, range(number + 1, last + 1)), "delivers", "", number + 1)

def delivered():
    return [("n%d #%d" % (node + 1, number), "", "", node + 1) for node, number in my.log]

# The sentences for steps and violations.

show(sentence = "sentence")

def sentence(event, before):
    if event["kind"] == "timeout_speak":
        return {"says": ("{node} broadcasts its message #{}", me, my.said)}
    if event["kind"] == "crash" and before.hold_back:
        return "loses all that it held back"
    if event["kind"] == "crash" and my.said > 0:
        return ("keeps its sequence number {} on disk", my.said)
    if event["kind"] == "crash" and my.log:
        return "remembers on disk what it has delivered"
    if event["kind"] == "Say":
        said, new = (event["sender"], event["number"]), my.log[len(before.log):]
        if new == [said] and is_next(said):
            return "delivers it" if said[1] == 1 else "delivers it, as no earlier one is missing"
        if new == [said]:
            return ("delivers it before #{}", said[1] - 1)
        if new:
            return ("can now deliver {}", ", ".join([f"#{it[1]}" for it in new]))
        if my.hold_back == before.hold_back:
            return {"ignores": "it already has that message", "routine": False}
        gap = min(number for number in range(1, said[1]) if (said[0], number) not in my.log)
        return ("holds it back, since #{} is missing", gap)

def why_in_order(nodes):
    for a in nodes:
        for index, (who, number) in enumerate(a.log):
            if number > 1 and (who, number - 1) not in a.log[:index]:
                return ("{node} delivers #{} from {node} before #{}", a.id, number, who, number - 1)
