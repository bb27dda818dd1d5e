"""A failure detector: nodes ask each other for a sign of life, and tell whom they suspect, as in SWIM."""

# The paper lets only a suspected node object. Here one that is taken for dead may, too.

settings(patience = 1000)  # The least time that a suspected node has to object, in milliseconds.

disk(number = 0)
memory(suspected = [], dead = [], known = {}, newest = {}, turn = [], waits = False, accused = {})
show(badge = "suspected")
show(badge = "dead", node = "dead")
show(node = "asker")
show(node = "target")

def on_start():
    """Each start has a new number, so that nobody takes the node for dead because of an old one."""
    my.number += 1
    my.known = {node: (my.number if node == me else 1, "alive") for node in range(node_count())}
    my.turn = [(me + distance) % node_count() for distance in range(1, node_count())]
    set_timer("ask", 200, 250)
    set_timer("judge", max(1, patience))

def timeout_ask():
    """Asks the next node for a sign of life. If the one before has not answered, it is suspected."""
    if my.waits:
        number, state = my.known[my.turn[-1]]
        learn(my.turn[-1], number, "suspected")
    for node in my.turn[:1]:
        my.turn = my.turn[1:] + [node]
        my.waits = True
        send(node, Ask(my.known))
        set_timer("detour", 70)
    set_timer("ask", 200, 250)

def timeout_detour():
    """No answer so far. Perhaps only the link is bad, so other nodes are asked to try."""
    for helper in my.turn[:-1][:2] if my.waits else []:
        send(helper, Probe(me, my.turn[-1]))

def on_Probe(sender, asker, target):
    if me == target:
        send(sender, Reached(asker, target))
    else:
        send(target, Probe(asker, target))

def on_Reached(sender, asker, target):
    if me != asker:
        send(asker, Reached(asker, target))
    elif target == my.turn[-1]:
        my.waits = False

def timeout_judge():
    """Whoever is suspected for so long, and has not objected, is taken for dead."""
    for node, number in my.accused.items():
        if my.known[node] == (number, "suspected"):
            learn(node, number, "dead")
    my.accused = {node: number for node, (number, state) in my.known.items() if state == "suspected"}
    set_timer("judge", max(1, patience))

def on_Ask(sender, known):
    learn_all(known)
    send(sender, Alive(my.known))

def on_Alive(sender, known):
    learn_all(known)
    if sender == my.turn[-1]:
        my.waits = False

def learn_all(known):
    for node, (number, state) in known.items():
        learn(node, number, state)

def learn(node, number, state):
    known_number, known_state = my.known[node]
    my.newest[node] = max(number, my.newest.get(node, 0))
    if node == me:
        if state != "alive" and number == my.number:
            my.number += 1
            my.known[me] = (my.number, "alive")
    elif number > known_number:
        # Who is suspected may object, with a new number.
        # Without it a slow node is dead to all, whatever it says.
        if known_state == "alive" or rule("may-object"):
            my.known[node] = (number, state)
    elif number == known_number and (known_state == "alive" or state == "dead"):
        my.known[node] = (number, state)
    my.suspected = who_is("suspected")
    my.dead = who_is("dead")

def who_is(wanted):
    return [node for node, (number, state) in my.known.items() if state == wanted]

def always_objections_count(nodes):
    """Nobody takes a node for dead that it has heard object."""
    return all(a.newest[node] <= a.known[node][0] for a in nodes for node in a.dead)

def eventually_all_alive(nodes):
    """No running node is taken for dead."""
    return all(b.id not in a.dead for a in nodes for b in nodes)

# The labels of messages. Nothing from here on changes a run.

show(node = "newest")
show(node = "accused")
show(message = "Ask", label = "ping_label", colour = "news_colour")
show(message = "Alive", label = "ack_label", colour = "news_colour")
show(message = "Probe", label = "probe {target}")
show(message = "Reached", label = "{target} answers")

def ping_label(known):
    return with_news("ping", known)

def ack_label(known):
    return with_news("ack", known)

def latest(known):
    """Of all that rides on a message, the label has room for the latest incarnation."""
    news = [(it[0], it[1] != "alive", it[1], node) for node, it in known.items() if it != (1, "alive")]
    return max(news) if news else None

def news_colour(known):
    """Doubt and its refutation have the colours that they have in the matrix."""
    return 0 if latest(known) == None else 5 if latest(known)[1] else 2

def with_news(kind, known):
    if latest(known) == None:
        return kind
    number, is_bad, state, node = latest(known)
    name = "n%d" % (node + 1)
    if is_bad:
        return ("{}: {} suspected" if state == "suspected" else "{}: {} dead", kind, name)
    return ("{}: {} alive (inc. {})", kind, name, number)

# The figure.

show(role = "opinion", table = "nothing")
show(matrix = "known", name = "incarnation")
show(main = "is_main")

def is_main(message):
    """A suspicion in an ack usually repeats its ping."""
    news = latest(message["known"]) if message["kind"] == "Alive" else None
    return news == None or not news[1]

def nothing():
    """The matrix says it all."""
    return None

def opinion(nodes):
    if any(a.known.get(me, (0, "alive"))[1] != "alive" and a.known[me][0] < my.number for a in nodes):
        return "refutes"
    names = ["n%d" % (node + 1) for node in sorted(my.suspected + my.dead)]
    if len(names) > 2:
        return ("suspects {} nodes", len(names))
    return ("suspects {}" if my.suspected else "takes {} for dead", names) if names else "suspects nobody"
