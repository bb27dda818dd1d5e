"""HotStuff: all votes go to the leader, which shows each quorum to the others as one certificate (Yin et al.)."""

# Basic HotStuff for one value. Phases 1, 2 and 3 are prepare, pre-commit and commit. A certificate
# stands for the signatures of a quorum: `lies` lets a liar show only what was really signed.

disk(view = 0, role = "follower", voted = set(), prepared = (), locked = (), decided = None)
disk(proposal = None, phase = 1, voters = set(), reports = {}, request = None)
show(badge = "locked")
show(badge = "decided")
tolerates(clock_skew = True)

def on_start():
    my.role = "leader" if leader(my.view) == me else "follower"
    set_timer("suspect", 400 * (my.view + 1))

def leader(view):
    return view % node_count()

def quorum():
    """All but the f liars, who may stay silent. With 3f + 1 nodes two quorums share an honest one."""
    return max(1, node_count() - max(1, (node_count() - 1) // 3))

def command_propose(node):
    """The first leader proposes “tea”."""
    if me == 0 and my.view == 0 and my.proposal == None:
        propose("tea", ())
    elif me == 0 and my.request == None:
        # Its view is over, so a later leader has to propose the command.
        broadcast(ClientRequest("tea"))
        on_ClientRequest(me, "tea")

def propose(value, newest):
    my.proposal = value
    broadcast(Propose(my.view, value, newest))
    on_Propose(me, my.view, value, newest)

def on_Propose(sender, view, value, newest):
    """`newest` is a certificate (view, value) of phase 1, or empty."""
    if view == my.view and sender == leader(view) and (newest == () or newest[1] == value):
        is_safe = my.locked == () or my.locked[1] == value or newest[:1] > my.locked[:1]
        # A locked node votes for another value only if it sees a newer certificate.
        # Without it a lying leader replaces a decided value.
        if is_safe or not rule("respect-the-lock"):
            if view == 0:
                my.request = value
            vote(1, value)

def vote(phase, value):
    before = [old[2] for old in my.voted if old[:2] == (my.view, phase)]
    # A node votes once in each phase of a view. Without it a lying leader gets certificates for two values.
    if before == [] or (value not in before and not rule("one-vote-a-phase")):
        my.voted.add((my.view, phase, value))
        if leader(my.view) == me:
            on_Vote(me, my.view, phase, value)
        else:
            send(leader(my.view), Vote(my.view, phase, value))

def on_Vote(sender, view, phase, value):
    if (view, phase, value) == (my.view, my.phase, my.proposal):
        my.voters.add(sender)
        if len(my.voters) >= quorum() and phase <= 3:
            my.phase += 1
            my.voters = set()
            broadcast(Quorum(view, phase, value))
            on_Quorum(me, view, phase, value)

def on_Quorum(sender, view, phase, value):
    if phase == 3 and my.decided == None:
        my.decided = value
    elif phase < 3 and view == my.view and sender == leader(view):
        my.prepared = (view, value)
        if phase == 2:
            my.locked = (view, value)
        vote(phase + 1, value)

def timeout_suspect():
    """The time of this view is over: the node reports to the next leader."""
    my.view += 1
    my.proposal = None
    my.phase = 1
    my.voters = set()
    on_start()
    if leader(my.view) == me:
        on_NewView(me, my.view, my.prepared)
    else:
        send(leader(my.view), NewView(my.view, my.prepared))

def on_NewView(sender, view, prepared):
    if leader(view) == me and (view > my.view or (view == my.view and my.proposal == None)):
        my.reports[sender] = max((view, prepared), my.reports.get(sender, ()))
        if view == my.view:
            open_view()

def on_ClientRequest(sender, value):
    my.request = value
    open_view()

def open_view():
    """A leader with neither a certificate nor a client's command has nothing to propose."""
    shown = [report[1] for report in my.reports.values() if report[0] == my.view]
    if len(shown) >= quorum() and (max(shown) or my.request != None):
        my.reports = {node: report for node, report in my.reports.items() if report[0] > my.view}
        propose(max(shown)[1] if max(shown) else my.request, max(shown))

def obsolete_Vote(view, phase, value):
    return (view, phase) < (my.view, my.phase)

def lies(nodes):
    needed = quorum() - (node_count() - len(nodes))
    cast = [old for a in nodes for old in a.voted]
    signed = sorted({old for old in cast if cast.count(old) >= needed})
    found = [Quorum(view, phase, value) for view, phase, value in signed]
    found += [Vote(a.view, a.phase, a.proposal) for a in nodes if a.proposal != None and a.phase <= 3]
    for view in sorted({a.view for a in nodes}):
        for newest in [()] + [(old, value) for old, phase, value in signed if phase == 1 and old < view]:
            if leader(view) == me:
                found += [Propose(view, value, newest) for value in ["tea", "milk"]]
            elif view > 0:
                found.append(NewView(view, newest))
    return found

def always_one_decision(nodes):
    """No two nodes decide differently."""
    return len({a.decided for a in nodes if a.decided != None}) <= 1

def always_validity(nodes):
    """While all nodes are honest, a decision is a value that was proposed."""
    proposed = [a.request for a in nodes]
    return len(nodes) < node_count() or all(a.decided in [None] + proposed for a in nodes)

# The labels of messages. Nothing from here on changes a run.

show(message = "Propose", label = "propose {value}")
show(message = "Vote", label = "vote {value}")
show(message = "Quorum", label = "quorum_label")
show(message = "NewView", label = "new view {view}")
show(message = "ClientRequest", label = "request {value}")

def quorum_label(phase):
    return ["prepare QC {value}", "pre-commit QC {value}", "commit QC {value}"][phase - 1]

# The figure.

show(arrange = "lanes", phase = "phase_of", quorums = "quorums", need = "quorum")
show(stamp = "standing", name = "state")
show(table = "progress", rows = 2)
show(tally = "voters", need = "quorum", name = "votes")

def progress():
    return {"locked": my.locked[-1:], "decided": my.decided}

def phase_of(message):
    """Each phase has two halves: the leader's message, and the votes."""
    kind, view = message["kind"], message.get("view", 0)
    if kind == "ClientRequest":
        return (0, "request")
    if kind == "NewView":
        return (8 * view, "new view", ("view {}", view))
    place = 1 if kind == "Propose" else 2 * message["phase"] + (kind == "Quorum")
    name = ["prepare", "pre-commit", "commit", "decide"][(place - 1) // 2]
    return (8 * view + place, name, "proposal" if place == 1 else "votes" if kind == "Vote" else "certificate")

def quorums():
    done = [(8 * my.view + 2 * phase, [], "quorum") for phase in range(1, my.phase)]
    return done + [(8 * my.view + 2 * my.phase, my.voters, "")]

def standing():
    if my.decided != None:
        return (my.decided, "decided", "", 3)
    return (my.locked[1], "locked", "open") if my.locked else None
