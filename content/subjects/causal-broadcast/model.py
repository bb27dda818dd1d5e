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
                my.clock[line[0]] += 1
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

show(message = "Line", label = "vector_label")

def vector_label(clock):
    """A long vector is shown without its trailing zeros."""
    end = max([3] + [node + 2 for node, count in enumerate(clock) if count > 0])
    return str(clock) if end + 1 >= len(clock) else str(clock[:end])[:-1] + ", …]"

# The figure.

show(arrange = "lanes", vector = "short_clock", note = "topic", role = "own_vector")
show(span = "wait", stamp = "delivery")
show(stamp = "release")
show(stamp = "own")
show(table = "progress", log = "lines", rows = 2)

def own_vector():
    return vector_label(my.clock)

def line_name(writer, number):
    """n1 writes a1, a2, …, and n2 writes b1, b2, …"""
    return "abcdefghijklmnopqrstuvwxyz"[writer % 26] + str(number)

def names(lines):
    return " ".join([line_name(writer, clock[writer]) for writer, clock in lines])

def short_clock():
    """The boxes of longer vectors would hide the arrows."""
    return my.clock if node_count() <= 4 else None

def colour_of(writer):
    """Beside the boxes of vectors, colours already stand for causal relations."""
    return 0 if short_clock() else writer + 1

def own():
    mine = [line for line in my.chat if line[0] == me]
    if mine and not short_clock():
        return (("writes {}", names(mine[-1:])), "", "", colour_of(me))

def topic(nodes):
    """The line that opens the chat is the question, and one that follows it alone an answer."""
    if not my.chat or my.chat[-1][0] != me:
        return ""
    name = names(my.chat[-1:])
    if sum([sum(a.clock) for a in nodes]) == 1:
        return ("question {}", name)
    return ("answer {}" if sum(my.clock) == 2 and my.clock[me] == 1 else "writes {}", name)

def wait():
    held = my.delay_queue
    if not held:
        return None
    text = ("{} held back", names(held)) if len(held) <= 3 else ("{} messages held back", len(held))
    missing = first_missing(held[0], my.chat + held)
    return (text, ("needs {}", missing)) if missing else text

def delivery(message):
    line = (message["sender"], message["clock"])
    if line in my.chat + my.delay_queue:
        return None
    if not rule("causes-first") and (my.delay_queue or not is_deliverable(line)):
        return (names(my.delay_queue + [line]), "out of order", "bad")
    return (names([line]), "delivers", "", colour_of(line[0])) if is_deliverable(line) else None

def release(message):
    """The held lines that the message frees, in the order of their delivery."""
    if delivery(message) is None or not rule("causes-first"):
        return None
    chat, freed = my.chat + [(message["sender"], message["clock"])], []
    for round in my.delay_queue:
        freed += [it for it in my.delay_queue if it not in freed and not first_missing(it, chat + freed)][:1]
    return (names(freed), "released", "", colour_of(freed[0][0])) if freed else None

def progress():
    return {"clock": " ".join([str(count) for count in my.clock]), "held back": len(my.delay_queue)}

def lines():
    return [(line_name(writer, clock[writer]), "", "", writer + 1) for writer, clock in my.chat]

# The captions of steps, and the reasons for violations.

show(sentence = "sentence")

def sentence(event, before):
    if event["kind"] == "command_write":
        return {"says": ("{node} writes line {} and broadcasts it with the vector {}",
                         me, names(my.chat[-1:]), str(my.clock))}
    if event["kind"] == "crash" and before.delay_queue:
        return "loses all that it held back"
    if event["kind"] == "crash":
        return "keeps its chat and its vector on disk"
    if event["kind"] != "Line":
        return None
    line, count = (event["sender"], event["clock"]), len(my.chat) - len(before.chat)
    if line in before.chat + before.delay_queue:
        return None if count else {"ignores": "it already has this line"}
    if line in my.delay_queue:
        return ("holds line {} back, as it has not delivered {}", names([line]), first_missing(line, my.chat))
    if count > 1:
        return ("delivers the lines {}, in this order", names(my.chat[-count:]).split(" "))
    if missing := first_missing(line, my.chat):
        return ("delivers line {} although {} is missing", names([line]), missing)
    return ("delivers line {}, as it has all that the writer had read", names([line]))

def first_missing(line, chat):
    """The first line that the writer had read and the chat lacks."""
    present = {(writer, clock[writer]) for writer, clock in chat + [line]}
    for node, count in enumerate(line[1]):
        for number in range(1, count + 1):
            if (node, number) not in present:
                return line_name(node, number)

def why_causes_first(nodes):
    for place, line in enumerate(my.chat):
        if missing := first_missing(line, my.chat[:place]):
            return ("{} from {node} is delivered before {}, on which it depends",
                    names([line]), line[0], missing)
