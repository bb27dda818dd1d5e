"""The Byzantine generals: lieutenants compare what the commander said (Lamport, Shostak and Pease)."""

# This is OM(1), which survives one liar. The paper reads silence as "retreat"; here a liar has to say it.

disk(role = "lieutenant", heard = [], plan = None)
show(badge = "plan")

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
    if me == 0 and my.plan == None:
        my.plan = plan
        broadcast(Order(plan))

def on_Order(sender, plan):
    if sender == 0 and my.heard[me] == None:
        # Lieutenants tell each other what the commander said. Without it a lying commander splits them.
        if rule("compare-notes"):
            for node in range(1, node_count()):
                if node != me:
                    send(node, Heard(plan))
        else:
            my.plan = plan
        on_Heard(me, plan)

def on_Heard(sender, plan):
    if 0 not in [me, sender] and my.heard[sender] == None:
        my.heard[sender] = plan
        plans = my.heard[1:]
        if None not in plans and my.plan == None:
            my.plan = "attack" if 2 * plans.count("attack") > len(plans) else "retreat"

def lies(nodes):
    return [Order(plan) if me == 0 else Heard(plan) for plan in ["attack", "retreat"]]

def always_one_plan(nodes):
    """All honest generals follow the same plan."""
    return len({a.plan for a in nodes if a.plan != None}) <= 1

# The labels of messages. Nothing from here on changes a run.

show(message = "Order", label = "{plan}", colour = "colour")
show(message = "Heard", label = "heard {plan}", colour = "colour")

def colour(plan):
    return 1 + (plan == "attack")

# The figure.

show(arrange = "lanes", phase = "round_of")
show(stamp = "instruction")
show(stamp = "decision", name = "decision")
show(table = "reports", rows = 2)

def round_of(message):
    if message["kind"] == "Order":
        return (1, "round 1", "n1 is the commander")
    return (2, "round 2", "lieutenants relay")

def instruction():
    plan = my.plan if me == 0 else my.heard[me]
    return None if plan == None else (plan, "", "", colour(plan))

def decision():
    if my.plan == None:
        return None
    votes = my.heard.count(my.plan)
    count = ("{} against {}", votes, node_count() - 1 - votes) if me != 0 and rule("compare-notes") else ""
    return (my.plan, count, "", colour(my.plan))

def reports():
    if me == 0 and my.plan == None:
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
