"""PBFT: nodes agree on one value in three phases, and replace a leader that lies (Castro and Liskov)."""

# One place of the log, without clients and checkpoints. A certificate (view, value) stands for the
# signatures of a quorum: `lies` lets a liar show only what was really signed.

disk(view = 0, role = "follower", accepted = {}, prepared = (), decided = None)
disk(prepares = set(), commits = set(), reported = {}, reports = set())
disk(request = None, own_value = None)
show(badge = "decided")
tolerates(clock_skew = True)

def on_start():
    my.role = "leader" if leader(my.view) == me else "follower"
    watch()

def watch():
    """The timer runs once a request waits (§4.4), and in a later view once a quorum wants it (§4.5.2)."""
    asking = [report for report in my.reports if report[0] == my.view]
    if my.view in my.accepted or len(asking) >= quorum() or (my.view == 0 and my.request != None):
        set_timer("suspect", 300 * (my.view + 1))
    else:
        stop_timer("suspect")

def learn(value):
    """Without clients, a node knows of a request only from the messages about it."""
    if my.request == None:
        my.request = value
        watch()

def leader(view):
    return view % node_count()

def quorum():
    """All but the f liars, who may stay silent. With 3f + 1 nodes two quorums share an honest one."""
    return max(1, node_count() - max(1, (node_count() - 1) // 3))

def command_propose(node):
    """The first leader proposes “tea”."""
    if me == 0 and my.view == 0 and 0 not in my.accepted:
        broadcast(PrePrepare("tea"))
        accept("tea")

def on_PrePrepare(sender, value):
    if sender == 0 and my.view == 0:
        accept(value)

def accept(value):
    if my.view not in my.accepted:
        my.accepted[my.view] = value
        my.request = value
        watch()
        if leader(my.view) != me:
            broadcast(Prepare(my.view, value))
            my.prepares.add((my.view, value, me))
        advance()

def on_Prepare(sender, view, value):
    if sender != leader(view):
        learn(value)
        my.prepares.add((view, value, sender))
        advance()

def on_Commit(sender, view, value):
    my.commits.add((view, value, sender))
    advance()

def advance():
    proposal = (my.view, my.accepted.get(my.view))
    # The proposal counts as the leader's Prepare.
    if my.view in my.accepted and my.prepared != proposal and count(my.prepares, proposal) + 1 >= quorum():
        my.prepared = proposal
        my.commits.add(proposal + (me,))
        broadcast(Commit(my.view, proposal[1]))
    if my.prepared == proposal and my.decided == None:
        # A node decides when a quorum is prepared. Without it the next leader may never learn of the decision.
        if count(my.commits, proposal) >= quorum() or not rule("commit-phase"):
            my.decided = proposal[1]
    my.prepares = {vote for vote in my.prepares if not obsolete_Prepare(vote[0], vote[1])}
    my.commits = {vote for vote in my.commits if not obsolete_Commit(vote[0], vote[1])}
    my.reports = {report for report in my.reports if not obsolete_ViewChange(report[0], report[2])}

def count(votes, proposal):
    return len([vote for vote in votes if vote[:2] == proposal])

def timeout_suspect():
    """Nothing was decided in time: the node moves on to the next view."""
    if my.decided == None:
        leave(my.view + 1)

def leave(view):
    enter(view)
    my.reported[view] = my.prepared
    broadcast(ViewChange(view, my.prepared))
    on_ViewChange(me, view, my.prepared)

def enter(view):
    my.view = view
    on_start()
    advance()

def on_ViewChange(sender, view, prepared):
    if count(my.reports, (view, sender)) > 0:
        return
    my.reports.add((view, sender, prepared))
    shown = [report[2] for report in my.reports if report[0] == view]
    if view > my.view and len(shown) > node_count() - quorum():
        # More have left than can lie, so an honest node has.
        leave(view)
    elif view == my.view and len(shown) >= quorum():
        watch()
        if leader(view) == me:
            open_view(max(shown))

def open_view(newest):
    value = newest[1] if newest else my.request
    if newest and not binds(newest):
        # A leader that may ignore the reports proposes a value of its own.
        my.own_value = "milk"
        value = my.own_value
    if value != None:
        broadcast(NewView(my.view, value, newest))
        accept(value)

def on_NewView(sender, view, value, newest):
    """`newest` is the newest certificate in the signed reports of a quorum."""
    if sender == leader(view) and view >= my.view and (not binds(newest) or value == newest[1]):
        enter(view)
        accept(value)

def binds(newest):
    # A new view keeps the newest prepared value of a quorum. Without it a decided value is replaced.
    return newest != () and rule("keep-prepared")

def obsolete_Prepare(view, value):
    return view < my.view or my.accepted.get(view, value) != value or my.prepared == (view, value)

def obsolete_Commit(view, value):
    return view < my.view or my.accepted.get(view, value) != value or my.decided != None

def obsolete_ViewChange(view, prepared):
    return view < my.view or view in my.accepted

def lies(nodes):
    values = ["tea", "milk"]
    needed = quorum() - (node_count() - len(nodes))
    found = [PrePrepare(value) for value in values if me == 0]
    signed = [()]
    for view in range(max([0] + [a.view for a in nodes]) + 1):
        found += [Prepare(view, value) for value in values if leader(view) != me]
        found += [Commit(view, value) for value in values]
        found += [ViewChange(view, prepared) for prepared in signed if view > 0]
        for newest in signed if view > 0 and leader(view) == me else []:
            if len([a for a in nodes if view in a.reported and a.reported[view] <= newest]) >= needed:
                found += [NewView(view, value, newest) for value in values]
        signed += [(view, v) for v in values if [a.accepted.get(view) for a in nodes].count(v) >= needed]
    return found

def always_one_decision(nodes):
    """No two nodes decide differently."""
    return len({a.decided for a in nodes if a.decided != None}) <= 1

def always_validity(nodes):
    """While all nodes are honest, a decision is a value that was proposed."""
    proposed = [a.accepted.get(0) for a in nodes] + [a.own_value for a in nodes]
    return len(nodes) < node_count() or all(a.decided in [None] + proposed for a in nodes)

# The labels of messages. Nothing from here on changes a run.

show(message = "PrePrepare", label = "pre-prepare {value}")
show(message = "Prepare", label = "prepare {value}")
show(message = "Commit", label = "commit {value}")
show(message = "ViewChange", label = "change_label")
show(message = "NewView", label = "new view {view}: {value}")

def change_label(prepared):
    return ("view {view}? had {}", prepared[1]) if prepared else "view {view}?"

# The figure.

show(arrange = "lanes", phase = "phase_of", quorums = "quorums", need = "quorum")
show(stamp = "decision", name = "decided")
show(table = "progress", rows = 2)
show(tally = "preparers", need = "quorum", name = "prepares")
show(tally = "committers", need = "quorum", name = "commits")

def progress():
    return {"prepared": my.prepared[1:], "decided": my.decided}

def decision():
    return None if my.decided == None else (my.decided, "", "", 3)

def senders(votes):
    return [vote[2] for vote in votes if vote[:2] == (my.view, my.accepted.get(my.view))]

def preparers():
    is_open = my.view in my.accepted and my.prepared[:1] != (my.view,)
    return [leader(my.view)] + senders(my.prepares) if is_open else []

def committers():
    return senders(my.commits) if my.decided == None else []

def phase_of(message):
    view = message.get("view", 0)
    place = ["ViewChange", "NewView", "PrePrepare", "Prepare", "Commit"].index(message["kind"])
    name = ["view change", "new view", "pre-prepare", "prepare", "commit"][place]
    if place == 2:
        return (place, name, ("{} proposes “{}”", "n%d" % (message["sender"] + 1), message["value"]))
    needs = "needs {} = {}, proposal included" if place == 3 else "needs {} = {}"
    size = "2f + 1" if node_count() % 3 == 1 and node_count() > 1 else "N − f"
    return (5 * view + place, name, (needs, size, quorum()) if place > 2 else ("view {}", view))

def quorums():
    found = early(my.prepares, 3) + early(my.commits, 4)
    is_prepared = my.prepared[:1] == (my.view,)
    value = my.accepted.get(my.view)
    if my.view in my.accepted:
        found.append((5 * my.view + 3, preparers() or [leader(my.view)], "prepared" if is_prepared else "", value))
    if my.view in my.accepted or my.decided != None:
        outcome = "" if my.decided == None else "decided" if is_prepared else "decided earlier"
        found.append((5 * my.view + 4, committers(), outcome, value))
    return found

def early(votes, place):
    """Votes that have overtaken their view's proposal."""
    proposals = sorted({vote[:2] for vote in votes if vote[0] not in my.accepted})
    return [(5 * it[0] + place, [vote[2] for vote in votes if vote[:2] == it], "", it[1]) for it in proposals]
