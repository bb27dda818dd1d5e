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

# The figure. Nothing from here on changes a run.

show(arrange = "tiers", apart = 0, log = "reports")

def reports():
    known = [(node, plan) for node, plan in enumerate(my.heard) if plan != None]
    return [("n%d: %s" % (node + 1, plan), "", "", 1 + (plan == "attack")) for node, plan in known]
