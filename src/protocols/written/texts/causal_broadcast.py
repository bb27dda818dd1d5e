"""Causal broadcast: vector clocks delay a message until all that happened before it is delivered."""

# CBCAST of Birman, Schiper and Stephenson 1991, in a chat. `my.clock` is VT(p), and that of a line VT(m).

disk(clock = [], chat = [])
memory(delay_queue = [])
show(log = "chat")
tolerates(clock_skew = True)

def on_start():
    if my.clock == []:
        my.clock = [0 for node in range(node_count())]

def command_write(node):
    """Writes a line into the chat, having read all that stands there."""
    my.clock[me] += 1
    read = list(my.clock)
    my.chat.append((me, read))
    broadcast(Line(read))

def on_Line(sender, clock):
    if (sender, clock) not in my.chat + my.delay_queue:
        my.delay_queue.append((sender, clock))
    for round in range(len(my.delay_queue)):
        for line in my.delay_queue:
            # A line waits for all that its writer had read.
            # Without it an answer can stand before its question.
            if is_deliverable(line) or not rule("causes-first"):
                my.delay_queue.remove(line)
                my.chat.append(line)
                my.clock[line[0]] = line[1][line[0]]
                break

def is_deliverable(line):
    """The next line of its writer, who had read nothing that is not here."""
    writer, clock = line
    return all(clock[node] <= my.clock[node] + (node == writer) for node in range(node_count()))

def always_causes_first(nodes):
    """In every chat a line stands below all that its writer had read."""
    return all(is_below(a.chat, place) for a in nodes for place in range(len(a.chat)))

def is_below(chat, place):
    writer, clock = chat[place]
    above = [line[0] for line in chat[:place]]
    return all(above.count(node) >= clock[node] - (node == writer) for node in range(len(clock)))

# Older names, which scenarios may still use.
aliases(early = "delay_queue")

# The labels of messages. Nothing from here on changes a run.

show(message = "Line", label = "[{clock}]")

# The figure.

show(arrange = "lanes", vector = "clock", note = "topic", role = "no_role")
show(span = "wait", stamp = "release")
show(table = "progress", log = "lines", rows = 2)

def no_role():
    return ""

def topic(nodes):
    """The line that opens the chat is the question, and one that follows it alone an answer."""
    if sum([sum(a.clock) for a in nodes]) == 1:
        return "question"
    return "answer" if sum(my.clock) == 2 and my.clock[me] == 1 and my.chat[-1][0] == me else ""

def wait(nodes):
    """The first line that is missing here, though the writer of one that waits had read it."""
    for writer, clock in my.delay_queue:
        for node, a in enumerate(nodes):
            missing = [line[1] for line in a.chat if line[0] == node and line[1][node] == my.clock[node] + 1]
            if missing and clock[node] > my.clock[node] + (node == writer):
                return ("held back", ("until {} is delivered", str(missing[0])))
    return "held back" if my.delay_queue else None

def release(message):
    """Marks the arrival of the only line that a held one still waits for."""
    sender, clock = message["sender"], message["clock"]
    if len(my.delay_queue) != 1 or clock[sender] <= my.clock[sender] or not is_deliverable((sender, clock)):
        return None
    writer, held = my.delay_queue[0]
    merged = [max(pair) for pair in zip(my.clock, clock)]
    is_free = all(held[node] <= count + (node == writer) for node, count in enumerate(merged))
    return ("", "delivers both") if is_free else None

def progress():
    return {"clock": " ".join([str(count) for count in my.clock]), "held back": len(my.delay_queue)}

def lines():
    return [("n%d #%d" % (writer + 1, clock[writer]), "", "", writer + 1) for writer, clock in my.chat]

# The captions of steps, and the reasons for violations.

show(sentence = "sentence")

def sentence(event, before):
    if event["kind"] == "command_write":
        return {"says": ("{node} writes a line and broadcasts it with the vector {}", me, str(my.clock))}
    if event["kind"] == "crash" and before.delay_queue:
        return "loses all that it held back"
    if event["kind"] != "Line":
        return None
    line, count = (event["sender"], event["clock"]), len(my.chat) - len(before.chat)
    if line in before.chat + before.delay_queue:
        return None if count else {"ignores": "it already has this line"}
    if line in my.delay_queue:
        return ("holds it back until {} is delivered", first_missing(line, my.chat))
    if missing := first_missing(line, my.chat):
        return ("delivers it although {} is missing", missing)
    if count > 1:
        return ("delivers it with {} more that it had held back", count - 1)
    return "delivers it, as no earlier line is missing"

def first_missing(line, chat):
    """The first line that the writer had read and the chat lacks."""
    present = {(writer, clock[writer]) for writer, clock in chat + [line]}
    for node, count in enumerate(line[1]):
        for number in range(1, count + 1):
            if (node, number) not in present:
                return ("{node}’s line {}", node, number)

def why_causes_first(nodes):
    for place, line in enumerate(my.chat):
        if missing := first_missing(line, my.chat[:place]):
            return ("{} from {node} is delivered before {}, on which it depends",
                    str(line[1]), line[0], missing)
