"""The Byzantine generals: lieutenants compare what the commander said (Lamport, Shostak and Pease)."""

# This is the oral-message algorithm OM(1), which survives one traitor: the commander sends its order, and
# each lieutenant relays it by OM(0). The paper reads silence as "retreat"; here a traitor has to say it.

disk(role = "lieutenant", heard = [], plan = None)
show(badge = "plan")
aliases(Heard = "Relay")

def on_start():
    my.heard = my.heard or [None for node in range(node_count())]
    if me == 0:
        my.role = "commander"

def command_attack(node):
    """The first node tells all to attack."""
    announce("attack")

def command_retreat(node):
    """The first node tells all to retreat."""
    announce("retreat")

def announce(plan):
    if me == 0 and my.plan is None:
        my.plan = plan
        broadcast(Order(plan))

def on_Order(sender, plan):
    if sender == 0 and my.heard[me] is None:
        # Lieutenants tell each other what the commander said. Without it a lying commander splits them.
        if rule("compare-notes"):
            for node in range(1, node_count()):
                if node != me:
                    send(node, Relay(plan))
        else:
            my.plan = plan
        on_Relay(me, plan)

def on_Relay(sender, plan):
    if 0 not in [me, sender] and my.heard[sender] is None:
        my.heard[sender] = plan
        plans = my.heard[1:]
        if None not in plans and my.plan is None:
            my.plan = majority_of(plans)

def majority_of(plans):
    return "attack" if 2 * plans.count("attack") > len(plans) else "retreat"

def lies(nodes):
    return [Order(plan) if me == 0 else Relay(plan) for plan in ["attack", "retreat"]]

def always_one_plan(nodes):
    """All honest generals follow the same plan."""
    return len({a.plan for a in nodes if a.plan is not None}) <= 1

def always_validity(nodes):
    """IC2: with no traitor, or one among four or more generals, a loyal commander is obeyed."""
    orders = [a.plan for a in nodes if a.id == 0 and a.plan is not None]
    is_covered = node_count() - len(nodes) <= (1 if node_count() >= 4 else 0)
    return not is_covered or all(a.plan in [None, order] for a in nodes for order in orders)

# The labels of messages. Nothing from here on changes a run.

show(message = "Order", label = "{plan}", colour = "colour")
show(message = "Relay", label = "heard {plan}", colour = "colour")

def colour(plan):
    return 1 + (plan == "attack")

# The figure.

NAMES = ["commander"]
show(names = "NAMES")
show(arrange = "lanes", phase = "round_of", quorums = "received", need = "lieutenants")
show(stamp = "instruction")
show(stamp = "decision", name = "decision")
show(table = "reports", rows = 2)

def round_of(message):
    if message["kind"] == "Order":
        return (1, "OM(1): command", "from the commander")
    return (2, "OM(0): relay", "each waits for all (no timeout)")

def lieutenants():
    return node_count() - 1

def received():
    senders = [node for node, plan in enumerate(my.heard) if plan is not None]
    return [(2, senders, "heard all" if len(senders) == lieutenants() else "")] if senders else []

def instruction():
    plan = my.plan if me == 0 or not my.heard else my.heard[me]
    return None if plan is None else (plan, "", "", colour(plan))

def decision():
    if my.plan is None:
        return None
    votes = my.heard.count(my.plan)
    is_by_vote = me != 0 and None not in my.heard[1:] and majority_of(my.heard[1:]) == my.plan
    count = ("{} against {}", votes, node_count() - 1 - votes) if is_by_vote else ""
    return (my.plan, count, "", colour(my.plan))

def reports():
    if me == 0 and my.plan is None:
        return [("no command yet", "", "missing")]
    if me == 0:
        return [(("commands {}", my.plan), "", "", colour(my.plan))]
    rows = []
    for plan in ["attack", "retreat"]:
        # A lieutenant keeps what the commander said in its own place.
        told = sorted([1 if node == me else node + 1 for node, it in enumerate(my.heard) if it == plan])
        state = "" if plan == my.plan else "open" if told else "missing"
        rows.append((("{} × {}", len(told), plan), ["n%d" % number for number in told], state, colour(plan)))
    return rows

# The sentences of steps and violations.

show(sentence = "sentence")

def sentence(event, before):
    kind, votes = event["kind"], my.heard.count(my.plan)
    if kind in ["crash", "start"]:
        return None
    if "sender" not in event and my.plan == before.plan:
        return {"refuses": "it is not the commander" if me else ("it has already commanded “{}”", my.plan)}
    if my.plan != before.plan and (me == 0 or kind == "Order" and not rule("compare-notes")):
        return ("decides to {}", my.plan)
    if my.plan != before.plan and 2 * votes == node_count() - 1:
        return "decides to retreat on a tie"
    if my.plan != before.plan:
        return ("decides to {} by {} to {}", my.plan, votes, node_count() - 1 - votes)
    if my.heard == before.heard:
        return {"ignores": "only a general’s first message counts" if me else "it is the commander"}
    counts = ("counts {} for attack, {} for retreat", my.heard.count("attack"), my.heard.count("retreat"))
    missing = [0 if node == me else node for node in range(1, node_count()) if my.heard[node] is None]
    return [counts] + [("waits for {node}", sorted(missing))] * (kind == "Relay" and my.plan is None)

def why_one_plan(nodes):
    others = [a for a in nodes if a.plan not in [None, my.plan]]
    return ("{node} will {}, but {node} will {}", me, my.plan, [a.id for a in others], others[0].plan)

def why_validity(nodes):
    other = [a for a in nodes if a.plan not in [None, nodes[0].plan]][0]
    return ("the loyal n1 has commanded “{}”, but {node} will {}", nodes[0].plan, other.id, other.plan)
