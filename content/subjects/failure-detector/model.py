"""SWIM: a failure detector that pings, suspects, and confirms a failure unless the suspect refutes it."""

# Das, Gupta and Motivala 2002. There a Confirm is final; here a higher incarnation overrides it, too.

ALIVE, SUSPECT, CONFIRM = "alive", "suspected", "dead"
K = 2  # So many members get a ping-req.
TURN = 400  # The time between the probes of two members that take turns, in milliseconds.

settings(patience = 1000)  # The least time from Suspect to Confirm, in milliseconds.
settings(quiet = 0)  # If 1, the members take turns to probe, and no timer runs without a purpose.

disk(incarnation = 0)
memory(suspected = [], dead = [], members = {}, newest = {})  # A member has (incarnation, state).
memory(round_robin = [], awaits_ack = False, accused = {})
show(badge = "suspected")
show(badge = "dead", node = "dead")
show(node = "asker")
show(node = "target")
tolerates(disk_loss = True, clock_skew = True)

def on_start():
    """Each start is a new incarnation, which overrides what was said of the last."""
    my.incarnation += 1
    my.members = {node: (my.incarnation if node == me else 1, ALIVE) for node in range(node_count())}
    my.round_robin = [(me + distance) % node_count() for distance in range(1, node_count())]
    if quiet:
        set_timer("ask", TURN * (me or node_count()))
    else:
        set_timer("ask", 200, 250)
        set_timer("judge", max(1, patience))

def timeout_ask():
    """A protocol period ends: suspects its target if no ack has come, and pings the next member."""
    if my.awaits_ack:
        incarnation, state = my.members[my.round_robin[-1]]
        learn(my.round_robin[-1], incarnation, SUSPECT)
    for node in my.round_robin[:1]:
        my.round_robin = my.round_robin[1:] + [node]
        my.awaits_ack = True
        send(node, Ping(my.members))
        set_timer("detour", 70)
    set_timer("ask", 200, 250)

def timeout_detour():
    """No ack so far. Perhaps only the link is bad, so a ping-req asks other members to try."""
    for helper in my.round_robin[:-1][:K] if my.awaits_ack else []:
        send(helper, PingReq(me, my.round_robin[-1]))

def on_PingReq(sender, asker, target):
    if me == target:
        send(sender, IndirectAck(asker, target))
    else:
        send(target, PingReq(asker, target))

def on_IndirectAck(sender, asker, target):
    if me != asker:
        send(asker, IndirectAck(asker, target))
    elif target == my.round_robin[-1]:
        end_probe()

def timeout_judge():
    """Confirms the failure of each suspect that has not refuted in time."""
    for node, incarnation in my.accused.items():
        if my.members[node] == (incarnation, SUSPECT):
            learn(node, incarnation, CONFIRM)
    accuse()

def accuse():
    my.accused = {node: my.members[node][0] for node in who_is(SUSPECT)}
    if my.accused or not quiet:
        set_timer("judge", max(1, patience))

def on_Ping(sender, members):
    learn_all(members)
    send(sender, Ack(my.members))

def on_Ack(sender, members):
    learn_all(members)
    if sender == my.round_robin[-1]:
        end_probe()

def end_probe():
    if quiet and my.awaits_ack:
        stop_timer("detour")
        set_timer("ask", TURN * node_count())
    my.awaits_ack = False

def learn_all(members):
    for node, (incarnation, state) in members.items():
        learn(node, incarnation, state)

def learn(node, incarnation, state):
    known_incarnation, known_state = my.members[node]
    my.newest[node] = max(incarnation, my.newest.get(node, 0))
    if node == me:
        if state != ALIVE and incarnation >= my.incarnation:
            # After a lost disk the others know a higher incarnation than the node itself.
            my.incarnation = incarnation + 1
            my.members[me] = (my.incarnation, ALIVE)
    elif incarnation > known_incarnation:
        # Alive with a higher incarnation refutes a suspicion.
        # Without it a slow node is dead to all, whatever it says.
        if known_state == ALIVE or rule("may-object"):
            my.members[node] = (incarnation, state)
    elif incarnation == known_incarnation and (known_state == ALIVE or state == CONFIRM):
        my.members[node] = (incarnation, state)
    my.suspected = who_is(SUSPECT)
    my.dead = who_is(CONFIRM)
    if quiet and not my.accused:
        accuse()

def who_is(wanted):
    return [node for node, (incarnation, state) in my.members.items() if state == wanted]

def always_objections_count(nodes):
    """No node takes a member for dead after it has received its refutation."""
    return all(a.newest[node] <= a.members[node][0] for a in nodes for node in a.dead)

def eventually_all_alive(nodes):
    """No running node is taken for dead."""
    return all(b.id not in a.dead for a in nodes for b in nodes)

# Older names, which scenarios may still use.
aliases(
    Ask = "Ping", Alive = "Ack", Probe = "PingReq",
    Reached = "IndirectAck", number = "incarnation", known = "members",
    turn = "round_robin", waits = "awaits_ack",
)

# The labels of messages. Nothing from here on changes a run.

show(node = "newest")
show(node = "accused")
show(message = "Ping", label = "ping_label", colour = "news_colour")
show(message = "Ack", label = "ack_label", colour = "news_colour")
show(message = "PingReq", label = "ping {target} for {asker}")
show(message = "IndirectAck", label = "ack from {target}")

def ping_label(members):
    return with_news("ping", members)

def ack_label(members):
    return with_news("ack", members)

def latest(members):
    """Of all that rides on a message, the label has room for the latest incarnation."""
    news = [(it[0], it[1] != ALIVE, it[1], node) for node, it in members.items() if it != (1, ALIVE)]
    return max(news) if news else None

def news_colour(members):
    """Doubt and its refutation have the colours that they have in the matrix."""
    return 0 if latest(members) is None else 5 if latest(members)[1] else 2

def with_news(kind, members):
    if latest(members) is None:
        return kind
    incarnation, is_bad, state, node = latest(members)
    name = "n%d" % (node + 1)
    if is_bad:
        return ("{}: suspect {}" if state == SUSPECT else "{}: confirm {} dead", kind, name)
    return ("{}: {} alive (inc. {})", kind, name, incarnation)

# The figure.

show(role = "opinion", table = "nothing")
show(matrix = "members", name = "incarnation")
show(main = "is_main")

def is_main(message):
    """A suspicion in an ack usually repeats its ping."""
    news = latest(message["members"]) if message["kind"] == "Ack" else None
    return news is None or not news[1]

def nothing():
    """The matrix says it all."""
    return None

def opinion(nodes):
    beliefs = [a.members[me] for a in nodes if me in a.members]
    if me in my.newest and any(state != ALIVE and number < my.incarnation for number, state in beliefs):
        return "refutes"
    if my.awaits_ack and not my.suspected + my.dead:
        return ("awaits {}", "n%d" % (my.round_robin[-1] + 1))
    names = ["n%d" % (node + 1) for node in my.suspected or my.dead]
    if len(names) > 2:
        return ("suspects {} nodes" if my.suspected else "takes {} nodes for dead", len(names))
    return ("suspects {}" if my.suspected else "takes {} for dead", names) if names else "suspects nobody"

# The sentences for steps and violations.

show(sentence = "sentence")

def sentence(event, before, sent):
    kind, does = event["kind"], []
    if kind in ["start", "crash"]:
        return ("begins incarnation {}", my.incarnation) if kind == "start" else "answers no more pings"
    for state, text in [(ALIVE, "takes {node} for alive again"), (SUSPECT, "now suspects {node}"),
                        (CONFIRM, "declares {node} dead")]:
        changed = [node for node in who_is(state) if before.members[node][1] != state]
        if changed:
            does.append((text, changed))
    if my.incarnation > before.incarnation:
        does.append(("refutes with incarnation {}", my.incarnation))
    if does and kind == "timeout_judge":
        dead = [node for node in my.dead if node not in before.dead]
        return {"says": ("{node} declares {node} dead: no refutation has come in time", me, dead)}
    if does and kind == "timeout_ask":
        words = "{node} now suspects {node}, which has not answered in time. It pings {node} next"
        return {"says": (words, me, before.round_robin[-1], my.round_robin[-1])}
    if does:
        labelled = latest(event.get("members", {}))
        is_elsewhere = labelled is not None and my.members[labelled[3]][1] == before.members[labelled[3]][1]
        return (["finds more news in it"] * (is_elsewhere and labelled[3] != me) + does)[-3:]
    for node, (incarnation, state) in event.get("members", {}).items():
        if state == ALIVE and incarnation > my.members[node][0]:
            return ("disregards the refutation of {node}", node)
    if kind.startswith("timeout") and my.round_robin:
        return {"says": timer_words(kind, sent), "routine": kind != "timeout_detour" or not my.awaits_ack}
    if before.awaits_ack and not my.awaits_ack:
        return {"does": ("has reached {node}", my.round_robin[-1]), "routine": kind == "Ack"}
    if event.get("target") == me:
        return "shows that it is alive"
    if "target" in event and sent:
        return ("helps {node} to reach {node}", event["asker"], event["target"])
    for node, (incarnation, state) in my.members.items():
        if incarnation > before.members[node][0]:
            return ("learns of incarnation {} of {node}", incarnation, node)
    return {"does": "shows that it is alive" if kind == "Ping" else "changes no opinion", "routine": True}

def timer_words(kind, sent):
    target, helpers = my.round_robin[-1], [message["receiver"] for message in sent]
    if kind == "timeout_ask":
        return ("{node} pings {node}, the next member in its turn", me, target)
    if kind == "timeout_judge" and my.suspected:
        return ("{node} gives {node} more time to refute the suspicion", me, my.suspected)
    if kind == "timeout_judge":
        return ("{node} checks for overdue suspects, and has none", me)
    if not my.awaits_ack:
        return ("{node} has its ack from {node} in time, so it needs no indirect ping", me, target)
    if helpers:
        return ("{node} has no ack from {node}, and asks {node} to try", me, target, helpers)
    return ("{node} has no ack from {node}, and nobody to ask for help", me, target)

def why_objections_count(nodes):
    for a in nodes:
        for node in a.dead:
            if a.newest[node] > a.members[node][0]:
                return ("{node} takes {node} for dead, but knows of its incarnation {}",
                        a.id, node, a.newest[node])
