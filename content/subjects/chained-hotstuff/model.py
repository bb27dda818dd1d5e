"""Chained HotStuff: each block certifies an earlier one, and a three-chain commits (Yin et al.)."""

# A block (the paper's node) is written as its whole branch, in place of a hash: a pair (cmd, height of the
# block that its justify certifies) for each view. A quorum certificate (QC) is written as the block that it
# certifies, and stands for n − f signed votes: `lies` lists only what was really signed.

tolerates(clock_skew = True)
settings(
    tenure = 2,  # Views in a row with one leader. A commit needs honest leaders in four views in a row.
    resends = 1,  # If 0, only a view change makes up for a lost block or vote.
)
F = (node_count() - 1) // 3
QUORUM = node_count() - F
GENESIS, BLANK = (), ("", -1)
COMMANDS = ["tea", "pie", "rice", "jam", "salt", "egg"]
CAPACITY = 24  # Commands of all replicas together: blocks grow with the chain, and a run is bounded.

disk(role = "replica", view = 1, genericQC = GENESIS, lockedQC = GENESIS, executed = [], requests = 0)
disk(b_leaf = GENESIS, b_exec = GENESIS, proof = GENESIS, voted = [], pending = [], new_views = {})
memory(ballots = set())
ghost(requested = set(), committed = set())

def height(b):
    return len(b)

def parent(b):
    return b[:-1]

def justify(b):
    return b[:b[-1][1]] if b else GENESIS

def extends(b, ancestor):
    return b[:height(ancestor)] == ancestor

def createLeaf(qc, cmd, view):
    """Blank blocks fill the views without a QC, so that a block's height is its view."""
    return qc + (BLANK,) * (view - 1 - height(qc)) + ((cmd, height(qc)),)

# Safety: Algorithms 3 and 4

def safeNode(b):
    # A replica votes only for a block that extends its lock, or carries a newer QC.
    # Without it a Byzantine leader forks the chain below a committed block.
    return extends(b, my.lockedQC) or height(justify(b)) > height(my.lockedQC) or not rule("safe-node")

def on_Generic(sender, b):
    view = height(b)
    update(b)
    is_due = sender == getLeader(view) and view <= max(my.view, my.new_views.get(me, 0))
    # A replica votes once in a view, and never in an earlier one.
    # Without it a Byzantine leader gets QCs for two branches.
    if is_due and b not in my.voted and (view >= my.view or not rule("monotonic-votes")) and safeNode(b):
        my.b_leaf, my.voted = b, my.voted[-7:] + [b]
        remember(b[-1][0])
        enter(view + 1)
        if getLeader(view + 1) == me and QUORUM > 1:
            on_Vote(me, b)
        else:
            send(getLeader(view + 1), Vote(b))

def update(b_star):
    """One QC is the pre-commit phase of b2, the commit phase of b1, and the decide phase of b."""
    b2 = justify(b_star)
    b1 = justify(b2)
    b = justify(b1)
    updateQCHigh(b2)
    if height(b1) > height(my.lockedQC):
        my.lockedQC = b1
    # A block is committed by the third QC, when a quorum is locked on it.
    # Without it one replica commits a block that the others abandon.
    if height(b1) > height(my.b_exec) and parent(b2) == b1 and not rule("three-chain"):
        onCommit(b1, b_star)
    elif height(b) > height(my.b_exec):
        # The three certified blocks must be from views in a row.
        # Without it a QC from a view in between unlocks the replicas.
        if (parent(b2) == b1 and parent(b1) == b) or not rule("direct-parents"):
            onCommit(b, b_star)

def onCommit(b, b_star):
    for cmd, qc in b[height(my.b_exec):]:
        if cmd and cmd not in my.executed:
            my.executed.append(cmd)
    my.b_exec, my.proof, my.b_leaf = b, b_star, b_star
    ghost.committed = {it for it in ghost.committed if not extends(b, it)} | {b}
    my.pending = [cmd for cmd in my.pending if cmd not in my.executed]
    wind_timer()

def on_Vote(sender, b):
    my.ballots.add((b, sender))
    if len([i for block, i in my.ballots if block == b]) >= QUORUM:
        updateQCHigh(b)
        onBeat()

def obsolete_Vote(b):
    return getLeader(height(b) + 1) != me or height(b) <= height(my.genericQC)

# Liveness: the pacemaker of Algorithm 5

def getLeader(view):
    return (view - 1) // max(1, tenure) % node_count()

def updateQCHigh(qc):
    if height(qc) > height(my.genericQC):
        my.genericQC = qc
        my.ballots = {(b, i) for b, i in my.ballots if not obsolete_Vote(b)}
        enter(height(qc) + 1)

def enter(view):
    if view > my.view:
        my.view = view
        on_start()

def on_start():
    my.role = "leader" if getLeader(my.view) == me else "replica"
    wind_timer()

def wind_timer():
    if my.pending:
        set_timer("next_view", 300 + 50 * (my.view - height(my.b_exec)))
        if resends:
            set_timer("resend", 80)
    else:
        stop_timer("next_view")
        stop_timer("resend")

def timeout_resend():
    """The paper assumes reliable links. Here a replica repeats its last block and vote."""
    for b in [b for b in my.voted if height(b) + 1 == my.view]:
        if getLeader(height(b)) == me:
            broadcast(Generic(b))
        send(getLeader(my.view), Vote(b))
        set_timer("resend", 80)

def onBeat():
    """With no new command left, blocks without one push the last ones through the pipeline."""
    is_ready = height(my.genericQC) + 1 == my.view or wanted_by(QUORUM) >= my.view
    if getLeader(my.view) == me and my.pending and is_ready:
        fresh = [cmd for cmd in my.pending if all(cmd != old for old, qc in my.genericQC)]
        b = createLeaf(my.genericQC, fresh[0] if fresh else "", my.view)
        broadcast(Generic(b))
        on_Generic(me, b)

def timeout_next_view():
    """A command has waited too long: the replica asks for the next view."""
    if resends or my.new_views.get(me, 0) > my.view:
        broadcast(ClientRequest(my.pending[0]))
    wind_timer()
    ask_for(max(my.view + 1, my.new_views.get(me, 0)))

def ask_for(view):
    broadcast(NewView(view, my.genericQC))
    on_NewView(me, view, my.genericQC)

def wanted_by(count):
    """The highest view that so many replicas have asked for."""
    return sorted([my.new_views.get(i, 0) for i in range(node_count())])[-count]

def on_NewView(sender, view, qc):
    my.new_views[sender] = max(view, my.new_views.get(sender, 0))
    updateQCHigh(qc)
    if my.proof and not my.pending and sender != me:
        # No further block will tell the sender of the last commit.
        send(sender, Generic(my.proof))
    if wanted_by(F + 1) > my.new_views.get(me, 0):
        ask_for(wanted_by(F + 1))
    enter(wanted_by(QUORUM))
    onBeat()

def command_request():
    """A client gives this replica a new command, which it passes on to all, up to its share of 24."""
    if my.requests >= max(1, CAPACITY // node_count()):
        return
    number = my.requests * node_count() + me
    my.requests += 1
    cmd = COMMANDS[number] if number < len(COMMANDS) else f"cmd{number + 1}"
    ghost.requested.add(cmd)
    broadcast(ClientRequest(cmd))
    on_ClientRequest(me, cmd)

def on_ClientRequest(sender, cmd):
    remember(cmd)
    onBeat()

def remember(cmd):
    if cmd and not obsolete_ClientRequest(cmd):
        my.pending.append(cmd)
        if len(my.pending) == 1:
            wind_timer()

def obsolete_ClientRequest(cmd):
    return cmd in my.pending or cmd in my.executed

# The adversary, and what must hold against it

def lies(nodes):
    """Clients sign their commands, so a forged block has a real one, or none."""
    cast = [b for a in nodes for b in a.voted if height(b) < 60]  # A forged message has at most 1,000 bytes.
    signed = [b for b in set(cast) if cast.count(b) + node_count() - len(nodes) >= QUORUM]
    qcs = [GENESIS] + sorted(signed, key = lambda b: height(b))[-8:]
    commands = [""] + sorted({cmd for a in nodes for cmd in a.pending})[:2]
    views = {a.view for a in nodes if a.view < 60}
    found = [Vote(b) for b in set(cast) if height(b) + 1 in views and getLeader(height(b) + 1) != me]
    for qc in qcs:
        led = [view for view in views | {height(qc) + 1} if view > height(qc) and getLeader(view) == me]
        found += [Generic(createLeaf(qc, cmd, view)) for view in led for cmd in commands]
        found += [NewView(view, qc) for view in {a.new_views[a.id] for a in nodes if a.id in a.new_views}]
    return found

def always_agreement():
    """All committed blocks lie on one branch."""
    return all(extends(a, b) or extends(b, a) for a in ghost.committed for b in ghost.committed)

def always_validity(nodes):
    """A replica executes only commands that a client has sent, and each once."""
    return all(cmd in ghost.requested and a.executed.count(cmd) == 1 for a in nodes for cmd in a.executed)

def always_no_certified_fork(nodes):
    """From the view of a committed block on, only blocks that extend it get a QC."""
    qcs = {a.genericQC for a in nodes}
    return all(height(qc) < height(b) or extends(qc, b) for qc in qcs for b in ghost.committed)

def eventually_executed(nodes):
    """A replica executes every command that it has received."""
    return all(not a.pending for a in nodes)

# The labels of messages. Nothing from here on changes a run.

show(message = "ClientRequest", label = "request {cmd}")
show(message = "Generic", label = "block_label")
show(message = "Vote", label = "vote_label")
show(message = "NewView", label = "new view {view}")

def block_label(b):
    return ("block {}", height(b))

def vote_label(b):
    return ("vote {}", height(b))

# The figure.

show(arrange = "rows", log = "blocks", name = "view", first = 1, main = "is_main")
show(arcs = "justified", name = "QC")
show(role = "duty")
show(tally = "callers", need = "QUORUM", name = "new-view calls heard")
show(tally = "voters", need = "QUORUM", name = "votes for the next QC")

def duty():
    if me in callers():
        return ("wants view {}", my.new_views[me])
    queued = [cmd for cmd in my.pending if cmd not in [old for old, qc in my.b_leaf]]
    return ("queued: {}", queued) if queued and my.role != "leader" else my.role

def callers():
    return [i for i, view in my.new_views.items() if view > my.view]

def voters():
    voted = [b for b, i in my.ballots if not obsolete_Vote(b) and height(b) + 1 >= my.view]
    best = max(voted, key = lambda b: (height(b), voted.count(b)), default = None)
    return [i for b, i in my.ballots if b == best]

def is_main(message):
    return message["kind"] != "ClientRequest"

def justified():
    return [qc - 1 if qc > 0 else None for cmd, qc in my.b_leaf]

def blocks(nodes):
    return [cell(my.b_leaf[:view + 1], nodes) for view in range(height(my.b_leaf))]

def cell(b, nodes):
    """The second part of a note is for cells that are too narrow for the first."""
    cmd = b[-1][0] or "no-op"
    if b[-1] == BLANK:
        return ("blank", "no QC", "missing")
    if extends(my.b_exec, b):
        is_forked = any(not extends(a.b_exec, b) and not extends(b, a.b_exec) for a in nodes)
        return (cmd, "committed · ✓", "bad" if is_forked else "", 3)
    if extends(my.lockedQC, b):
        return (cmd, "lockedQC" if b == my.lockedQC else "locked", "locked", 1)
    if b == my.genericQC or b != my.b_leaf:
        return (cmd, "genericQC · QC" if b == my.genericQC else "QC", "", 2)
    return (cmd, "proposed · ?", "open", 0)

# The sentences of steps and violations.

show(sentence = "sentence")

def sentence(event, before):
    kind = event["kind"]
    if kind in ["crash", "start"]:
        return "keeps its blocks and its lock on its disk" if kind == "crash" else None
    if kind == "timeout_resend":
        return {"routine": True, "does": "has seen no newer block", "quorum": QUORUM}
    if kind == "timeout_next_view" and (my.view, my.voted) == (before.view, before.voted):
        words = "{node} has waited too long for “{}” to commit, and calls for view {}, with {node} to lead"
        view = my.new_views[me]
        oldest = [cmd for cmd, qc in my.b_leaf if cmd in my.pending] + my.pending
        return {"says": (words, me, oldest[0], view, getLeader(view)), "quorum": QUORUM}
    if kind == "command_request" and my.requests == before.requests:
        return {"refuses": "it has taken its share of this run’s commands"}
    steps = changes(kind, before)[-2:]
    if steps:
        return {"does": steps, "rule": "three-chain" if my.b_exec != before.b_exec else None}
    if my.pending != before.pending:
        return ("queues “{}” for a later block", my.pending[-1])
    if kind in ["ClientRequest", "command_request"]:
        return {"ignores": "it already knows that command"}
    if kind == "NewView" and event["view"] <= my.view:
        return {"does": ("is already in view {}", my.view), "routine": True}
    if kind == "NewView":
        calls = len([view for view in my.new_views.values() if view >= event["view"]])
        words = ("has {} of the {} calls that this view needs", calls, QUORUM)
        return {"does": words, "routine": my.new_views == before.new_views}
    return vote_words(event["b"], before) if kind == "Vote" else refusal(event["b"], event["sender"])

def changes(kind, before):
    steps, has_voted = [], my.voted != before.voted
    if my.new_views.get(me) != before.new_views.get(me):
        words = "joins the calls for view {}" if kind == "NewView" else "calls for view {}"
        steps.append((words, my.new_views[me]))
    if my.view > before.view and not has_voted:
        steps.append(("enters view {} with {node} as its leader", my.view, getLeader(my.view)))
    if my.genericQC != before.genericQC and kind == "Vote":
        words = "forms a QC for block {} from {} votes" if QUORUM > 1 else "forms a QC for block {} from {} vote"
        steps.append((words, height(my.genericQC), QUORUM))
    elif my.genericQC != before.genericQC:
        steps.append(("has a QC for block {}", height(my.genericQC)))
    if has_voted and kind != "Generic":
        cmd = my.voted[-1][-1][0]
        steps.append(("proposes “{}”", cmd) if cmd else "proposes a no-op")
    elif my.lockedQC != before.lockedQC:
        steps.append(("locks block {}", height(my.lockedQC)))
    elif has_voted:
        steps.append(("votes for block {}", height(my.voted[-1])))
    dropped = [view + 1 for view, block in enumerate(before.b_leaf)
               if block != BLANK and my.b_leaf[view:view + 1] == (BLANK,)]
    if dropped:
        steps.append(("abandons block {}", dropped[0]))
    if my.executed != before.executed:
        steps.append(("commits “{}”", ", ".join(my.executed[len(before.executed):])))
    elif my.b_exec != before.b_exec:
        steps.append(("commits block {}", height(my.b_exec)))
    # A leader's proposal shows in the message that it sends, but its QC does not.
    return steps[:1] + steps[-1:] if kind == "Vote" and has_voted and len(steps) > 2 else steps

def vote_words(b, before):
    if getLeader(height(b) + 1) != me:
        return {"ignores": ("{node} collects these votes", getLeader(height(b) + 1))}
    if obsolete_Vote(b):
        return {"ignores": ("it already has a QC for block {}", height(my.genericQC))}
    if my.ballots == before.ballots:
        return {"ignores": "each node counts only once"}
    votes = [i for block, i in my.ballots if block == b]
    return ("has {} of the {} votes that a QC needs", len(votes), QUORUM)

def refusal(b, sender):
    if b in my.voted:
        return {"ignores": "it has already voted for that block", "rule": None}
    if sender != getLeader(height(b)):
        return {"ignores": ("{node} does not lead view {}", sender, height(b))}
    if height(b) > max(my.view, my.new_views.get(me, 0)):
        return {"refuses": ("it is still in view {}", my.view)}
    if height(b) < my.view and rule("monotonic-votes"):
        return {"refuses": ("it is already in view {}", my.view)}
    return {"refuses": ("the block neither extends its locked block {} nor has a newer QC",
                        height(my.lockedQC))}

def named(b):
    return ("block {} (“{}”)", height(b), b[-1][0]) if b[-1][0] else block_label(b)

def why_agreement():
    rivals = [b for b in ghost.committed if not extends(b, my.b_exec) and not extends(my.b_exec, b)]
    return ("{node} commits {}, but {} is committed on another branch", me, named(my.b_exec),
            named(rivals[0]))

def why_validity(nodes):
    forged = [cmd for cmd in my.executed if cmd not in ghost.requested]
    return ("{node} has “{}” in its state, which no client has sent", me, forged[0]) if forged else None

def why_no_certified_fork(nodes):
    for a in nodes:
        for b in [b for b in ghost.committed
                  if height(b) <= height(a.genericQC) and not extends(a.genericQC, b)]:
            return ("{node} has a QC for {}, which does not extend the committed {}",
                    a.id, named(a.genericQC), named(b))
