"""Causal broadcast: an answer is shown after its question, whichever arrives first."""

disk(clock = [], chat = [])
memory(early = [])
show(log = "chat")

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
    if (sender, clock) not in my.chat + my.early:
        my.early.append((sender, clock))
    for round in range(len(my.early)):
        for line in my.early:
            # A line waits for all that its writer had read. Without it an answer can stand before its question.
            if is_due(line) or not rule("causes-first"):
                my.early.remove(line)
                my.chat.append(line)
                my.clock[line[0]] = line[1][line[0]]
                break

def is_due(line):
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
    return "answer" if my.clock[me] == 1 and sum(my.clock) == 2 and my.chat[-1][0] == me else ""

def wait(nodes):
    """The first line that is missing here, though the writer of one that waits had read it."""
    for writer, clock in my.early:
        for node, a in enumerate(nodes):
            missing = [line[1] for line in a.chat if line[0] == node and line[1][node] == my.clock[node] + 1]
            if missing and clock[node] > my.clock[node] + (node == writer):
                return ("held back", ("until {} is delivered", str(missing[0])))
    return "held back" if my.early else None

def release(message):
    """Marks the arrival of the only line that a held one still waits for."""
    sender, clock = message["sender"], message["clock"]
    if len(my.early) != 1 or clock[sender] <= my.clock[sender] or not is_due((sender, clock)):
        return None
    writer, held = my.early[0]
    is_free = all(held[node] <= max(my.clock[node], clock[node]) + (node == writer) for node in range(node_count()))
    return ("", "delivers both") if is_free else None

def progress():
    return {"clock": " ".join([str(count) for count in my.clock]), "held back": len(my.early)}

def lines():
    return [("n%d #%d" % (writer + 1, clock[writer]), "", "", writer + 1) for writer, clock in my.chat]
