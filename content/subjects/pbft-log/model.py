"""PBFT: 3f + 1 replicas order requests in three phases, although f are Byzantine (Castro and Liskov)."""

# The paper's letters: view v, sequence number n, request m = (operation, timestamp, client), result r.
# The service numbers the operations. A request or a state stands for its own digest d, and a certificate for
# its signatures: `lies` lists only what was really signed.
# The last node plays the clients, because a built-in client would believe the first reply.

cluster(nodes = 5)
assert node_count() >= 2, "PBFT needs a replica, and a node for its clients."
tolerates(clock_skew = True)
settings(
    requests = 6,  # How many requests the clients may send.
    period = 2,  # A checkpoint is taken after so many sequence numbers.
)
CLIENT = node_count() - 1
REPLICAS = list(range(CLIENT))
F = max(1, (CLIENT - 1) // 3) if CLIENT >= 3 else 0  # Three replicas try to survive one fault, and fail.
QUORUM = len(REPLICAS) - F
K = 2 * max(1, period)
OPERATIONS = ["tea", "milk", "rice", "jam", "egg", "salt"]
DAY = 86400000  # The longest timer, in milliseconds.
NULL = ("null", 0, "")

disk(role = "backup", view = 0, is_active = True, waiting = set(), view_changes = {}, patience = 500)
disk(pre_prepares = set(), prepares = set(), commits = set(), prepared = {}, committed_local = {})
disk(executed = 0, last_replies = (), h = 0, stable = (), checkpoints = set())
disk(sent = [], replies = set(), results = {})
memory(is_timing = False)
ghost(requested = set(), order = set(), results = set(), views = {})

def on_start():
    if me == CLIENT:
        my.role = "client"
        timeout_retransmit()
    else:
        # An execution that never reached the disk was never visible to anyone.
        ghost.order = {(n, m, i) for n, m, i in ghost.order if i != me or n <= my.executed}
        ghost.results = {(r, m, n, i) for r, m, n, i in ghost.results if i != me or n <= my.executed}
        advance()

def primary(v):
    return v % len(REPLICAS)

def multicast(message):
    for i in REPLICAS:
        if i != me:
            send(i, message)

def voters(votes, subject):
    return [vote[-1] for vote in votes if vote[:-1] == subject]

# §4.1 The client

def action_request():
    """An idle client sends its next request to the primary."""
    idle = [c for c in ["A", "B"] if all(m[2] != c for m in my.waiting)]
    if me == CLIENT and idle and len(my.sent) < requests:
        m = (OPERATIONS[len(my.sent) % len(OPERATIONS)], len(my.sent) + 1, idle[0])
        my.sent.append(m)
        my.waiting.add(m)
        ghost.requested.add(m)
        send(primary(my.view), ClientRequest(m))
        set_timer("retransmit", 300)

def timeout_retransmit():
    """A client without a result sends its request to all replicas."""
    for m in my.waiting:
        multicast(ClientRequest(m))
        set_timer("retransmit", 300)

def on_ClientReply(sender, v, m, r):
    my.replies.add((m, r, sender))
    # A client waits for f + 1 matching replies. Without it one Byzantine replica makes up the result.
    if len(voters(my.replies, (m, r))) > F or not rule("matching-replies"):
        my.results[m[1]], my.view = r, v
        my.waiting.discard(m)
        my.replies = {it for it in my.replies if it[0] != m}
        if not my.waiting:
            stop_timer("retransmit")

# §4.2 Normal-case operation

def on_ClientRequest(sender, m):
    if sender == CLIENT and (m in my.waiting or is_executed(m)):
        repeat(m)
    if not is_executed(m):
        my.waiting.add(m)
        if sender == CLIENT and me != primary(my.view):
            send(primary(my.view), ClientRequest(m))
        advance()

def on_PrePrepare(sender, v, n, m):
    if sender == primary(v) and v == my.view and my.is_active:
        # A backup accepts sequence numbers up to H = h + k only.
        # Without it a Byzantine primary exhausts the sequence numbers.
        if n <= my.h + K or not rule("high-water-mark"):
            accept(n, m)
            advance()

def accept(n, m):
    my.pre_prepares.add((my.view, n, m))
    if not is_executed(m):
        my.waiting.add(m)
    if me != primary(my.view):
        my.prepares.add((my.view, n, m, me))
        multicast(Prepare(my.view, n, m))

def on_Prepare(sender, v, n, d):
    if sender != primary(v):
        my.prepares.add((v, n, d, sender))
        advance()

def on_Commit(sender, v, n, d):
    my.commits.add((v, n, d, sender))
    advance()

def assigned(v):
    return {n: m for view, n, m in my.pre_prepares if view == v}

def advance():
    """Takes every step that the log now allows."""
    v = my.view
    my.role = "primary" if me == primary(v) else "backup"
    for m in my.waiting if my.role == "primary" and my.is_active else []:
        n = max([my.h] + list(assigned(v))) + 1
        if m not in assigned(v).values() and n <= my.h + K:
            my.pre_prepares.add((v, n, m))
            multicast(PrePrepare(v, n, m))
    for n, m in assigned(v).items():
        if my.prepared.get(n) != (v, m) and len(voters(my.prepares, (v, n, m))) >= QUORUM - 1:
            my.prepared[n] = (v, m)
            my.commits.add((v, n, m, me))
            multicast(Commit(v, n, m))
        if my.prepared.get(n) == (v, m) and n not in my.committed_local:
            # A replica executes a request only after 2f + 1 commits.
            # Without it the next view may give its sequence number to another request.
            if len(voters(my.commits, (v, n, m))) >= QUORUM or not rule("committed-local"):
                my.committed_local[n] = m
    while my.executed + 1 in my.committed_local:
        execute(my.executed + 1, my.committed_local[my.executed + 1])
    my.prepares = {(v, n, d, i) for v, n, d, i in my.prepares if not obsolete_Prepare(v, n, d)}
    my.commits = {(v, n, d, i) for v, n, d, i in my.commits if not obsolete_Commit(v, n, d)}
    my.waiting = {m for m in my.waiting if not is_executed(m)}
    watch()

def is_executed(m):
    return m == NULL or any(c == m[2] and t >= m[1] for r, (o, t, c) in my.last_replies)

def execute(n, m):
    """The state of the service is the last reply to each client, the newest at the end."""
    my.executed = n
    ghost.order.add((n, m, me))
    if not is_executed(m):
        r = my.last_replies[-1][0] + 1 if my.last_replies else 1
        my.last_replies = tuple([it for it in my.last_replies if it[1][2] != m[2]] + [(r, m)])
        my.patience, my.is_timing = 500, False
        ghost.results.add((r, m, n, me))
        send(CLIENT, ClientReply(my.view, m, r))
    if n % (K // 2) == 0:
        multicast(Checkpoint(n, my.last_replies))
        count_checkpoint(me, n, my.last_replies)

# §4.3 Garbage collection

def on_Checkpoint(sender, n, d):
    count_checkpoint(sender, n, d)
    advance()

def count_checkpoint(i, n, d):
    my.checkpoints.add((n, d, i))
    # A checkpoint is stable when 2f + 1 replicas have signed it. Without it a replica takes a forged state.
    if len(voters(my.checkpoints, (n, d))) >= QUORUM or not rule("checkpoint-proof"):
        make_stable(n, d)

def make_stable(h, state):
    my.h, my.stable = h, state
    if my.executed < h:
        my.executed, my.last_replies = h, state
    my.pre_prepares = {it for it in my.pre_prepares if it[1] > h}
    my.prepared = {n: it for n, it in my.prepared.items() if n > h}
    my.committed_local = {n: m for n, m in my.committed_local.items() if n > h}
    my.checkpoints = {it for it in my.checkpoints if it[0] > h}

# §4.4 View changes, with the timer of §4.5.2

def watch():
    arrived = [v for v, report in my.view_changes.values() if v >= my.view]
    # The timer of a view change starts when 2f + 1 replicas have asked for that view.
    # Without it a replica runs through the views alone.
    is_due = bool(my.waiting) if my.is_active else len(arrived) >= QUORUM or not rule("timer-after-quorum")
    if not is_due:
        stop_timer("view_change")
    elif not my.is_timing:
        set_timer("view_change", min(my.patience, DAY))
    my.is_timing = is_due

def timeout_view_change():
    """A request has waited too long: the replica asks for the next view."""
    my.patience = 2 * min(my.patience, DAY)
    leave_for(my.view + 1)

def leave_for(v):
    my.view, my.is_active, my.is_timing = v, False, False
    ghost.views[me] = v
    p = tuple(sorted([(view, n, m) for n, (view, m) in my.prepared.items()]))
    multicast(ViewChange(v, my.h, my.stable, p))
    on_ViewChange(me, v, my.h, my.stable, p)

def on_ViewChange(sender, v, n, c, p):
    """`c` is the stable checkpoint at n, and `p` has the prepared certificates above it."""
    if v > my.view_changes.get(sender, (0,))[0]:
        my.view_changes[sender] = (v, (n, c, p))
    ahead = [view for view, report in my.view_changes.values() if view > my.view]
    reports = tuple(sorted([report for view, report in my.view_changes.values() if view == my.view]))
    if len(ahead) > F:
        leave_for(min(ahead))
    elif me == primary(my.view) and not my.is_active and len(reports) >= QUORUM:
        multicast(NewView(my.view, reports))
        on_NewView(me, my.view, reports)
    else:
        advance()

def on_NewView(sender, v, reports):
    """`reports` is the paper's set V, from which each replica computes the pre-prepares O."""
    if sender != primary(v) or len(reports) < QUORUM:
        return
    if v > my.view:
        leave_for(v)
    my.is_active = True
    min_s, state = max(reports)[:2]
    if min_s > my.h:
        make_stable(min_s, state)
    newest = {n: m for view, n, m in sorted([it for report in reports for it in report[2]])}
    for n in range(my.h + 1, max([0] + list(newest)) + 1):
        # A new view gives each prepared request its old sequence number.
        # Without it an executed request is replaced.
        accept(n, newest[n] if n in newest and rule("prepared-certificates") else NULL)
    advance()

def repeat(m):
    """A repeated request hints at a loss. The paper leaves retransmission out."""
    for r in [r for r, last in my.last_replies if last == m]:
        send(CLIENT, ClientReply(my.view, m, r))
    for n, d in assigned(my.view).items():
        multicast(PrePrepare(my.view, n, d) if my.role == "primary" else Prepare(my.view, n, d))
        if my.prepared.get(n) == (my.view, d):
            multicast(Commit(my.view, n, d))
    for n, d in [(n, d) for n, d, i in my.checkpoints if i == me]:
        multicast(Checkpoint(n, d))
    if me in my.view_changes:
        v, (n, c, p) = my.view_changes[me]
        multicast(ViewChange(v, n, c, p))

# Messages that a node ignores

def is_past(v, n):
    return me == CLIENT or v < my.view or n <= my.h

def obsolete_PrePrepare(v, n, m):
    return is_past(v, n) or n in assigned(v)

def obsolete_Prepare(v, n, d):
    return is_past(v, n) or assigned(v).get(n, d) != d or my.prepared.get(n) == (v, d)

def obsolete_Commit(v, n, d):
    return is_past(v, n) or assigned(v).get(n, d) != d or n in my.committed_local

def obsolete_Checkpoint(n, d):
    return is_past(my.view, n)

def obsolete_ViewChange(v, n, c, p):
    return obsolete_NewView(v, ())

def obsolete_NewView(v, reports):
    return me == CLIENT or v < my.view or (v == my.view and my.is_active)

def obsolete_ClientReply(v, m, r):
    return me != CLIENT or m[1] in my.results

# The adversary, and what must hold against it

def lies(nodes):
    """A Byzantine client only falls silent. No client has signed “beer”, so no pre-prepare has it."""
    honest = [a for a in nodes if a.id != CLIENT]
    if me == CLIENT or not honest:
        return []
    beer, faulty, h = ("beer", 1, "A"), len(REPLICAS) - len(honest), max([a.h for a in honest])
    signed = [m for a in nodes for m in a.sent[-2:]]
    logged = [it for a in honest for it in a.pre_prepares]
    proofs = [()] + [(it,) for it in set(logged) if logged.count(it) + faulty >= QUORUM][-4:]
    found = [ClientReply(0, m, r) for m in signed for r in [m[1], 99]]
    states = {it[:2] for a in honest for it in a.checkpoints} | {(h + K, ((99, beer),))}
    found += [Checkpoint(n, d) for n, d in states]
    for v in {a.view for a in honest}:
        votes = {(n, d) for view, n, m in logged if view == v for d in [m, beer]}
        found += [Commit(v, n, d) for n, d in votes]
        found += [Prepare(v, n, d) for n, d in votes if me != primary(v)]
        own = [(0, (), p) for p in proofs if v > 0 and all(it[0] < v for it in p)]
        found += [ViewChange(v, n, c, p) for n, c, p in own] + [ViewChange(v + 1, 0, (), ())]
        if me == primary(v):
            numbers = list(range(h + 1, h + 1 + len(signed))) + [h + K + 1]
            found += [PrePrepare(v, n, m) for n in numbers for m in signed]
            real = [a.view_changes[a.id][1] for a in honest if a.view == v and v > 0]
            sets = {tuple(sorted(([it] * faulty + real[i:] + real[:i])[:QUORUM]))
                    for it in own for i in range(len(real))}
            found += [NewView(v, it) for it in sets if len(it) == QUORUM and len(str(it)) < 900]
    return found

def always_agreement():
    """No two replicas execute different requests at one sequence number."""
    return len({n for n, m, i in ghost.order}) == len({(n, m) for n, m, i in ghost.order})

def always_validity(nodes):
    """The state of a replica holds only requests that a client has sent."""
    return all(m in ghost.requested for a in nodes for r, m in a.last_replies)

def always_right_result(nodes):
    """A client accepts only the one result that honest replicas have computed."""
    accepted = [it for a in nodes for it in a.results.items()]
    return all({it for it, m, n, i in ghost.results if m[1] == t} == {r} for t, r in accepted)

def always_bounded_log(nodes):
    """No sequence number in a log is more than k beyond the last executed one."""
    return all(n <= a.executed + K for a in nodes for v, n, m in a.pre_prepares)

def always_views_in_step():
    """No replica leaves a view that fewer than f + 1 honest replicas have reached."""
    views = sorted([ghost.views.get(i, 0) for i in REPLICAS])
    return views[-1] <= views[F - QUORUM] + 1

def eventually_answered(nodes):
    """Every request gets its result."""
    return all(len(a.results) == len(a.sent) for a in nodes)

# The labels of messages. Nothing from here on changes a run.

show(message = "ClientRequest", label = "request_label")
show(message = "PrePrepare", label = "pre_prepare_label")
show(message = "Prepare", label = "prepare_label")
show(message = "Commit", label = "commit_label")
show(message = "ClientReply", label = "reply_label")
show(message = "Checkpoint", label = "checkpoint {n}")
show(message = "ViewChange", label = "change_label")
show(message = "NewView", label = "new view {v}")

def request_label(m):
    return ("request {}", m[0])

def pre_prepare_label(m):
    return ("pre-prepare {}", m[0])

def prepare_label(d):
    return ("prepare {}", d[0])

def commit_label(d):
    return ("commit {}", d[0])

def reply_label(m, r):
    return ("reply {} #{}", m[0], r)

def change_label(p):
    return ("view {v}? had {}", p[-1][2][0]) if p else "view {v}?"

# The figure.

NAMES = [None] * CLIENT + ["client"]
show(names = "NAMES")
show(arrange = "lanes", order = "lanes", phase = "phase_of", quorums = "quorums", need = "needed")
show(stamp = "outcome", name = "result")
show(role = "position")
show(table = "progress", rows = 2)
SPAN = 10000  # The phases of one request have numbers within one span, so their columns stay together.

def lanes():
    return [CLIENT] + REPLICAS

def position():
    return my.role if my.is_active else ("wants view {}", my.view)

def needed():
    return F + 1 if me == CLIENT else QUORUM

def column(v, n, place):
    return SPAN * n + 3 * v + place + 1

def reply_column(t):
    return SPAN * (t + 1) - 2

def phase_of(message):
    kind, v, n = message["kind"], message.get("v", 0), message.get("n", 0)
    needs = ("seq {}, needs {} = {}", n, "2f + 1", QUORUM)
    if QUORUM != 2 * F + 1:
        needs = ("seq {}, needs {} of {} replicas", n, QUORUM, len(REPLICAS))
    operation, t, client = message.get("m", NULL)
    return {
        "ClientRequest": (SPAN * t, "request", operation),
        "PrePrepare": (column(v, n, 0), "pre-prepare", operation),
        "ViewChange": (column(v, 0, 0), "view change", ("view {}", v)),
        "NewView": (column(v, 0, 1), "new view", ("view {}", v)),
        "Prepare": (column(v, n, 1), "prepare", needs),
        "Commit": (column(v, n, 2), "commit", needs),
        "ClientReply": (reply_column(t), "reply", ("{}, needs f + 1 = {}", operation, F + 1)),
        "Checkpoint": (reply_column(n) + 1, "checkpoint", ("seq {}", n)),
    }[kind]

def quorums():
    if me == CLIENT:
        found = [(reply_column(m[1]), voters(my.replies, (m, r)), "", f"#{r}") for m, r, i in my.replies]
        return found + [(reply_column(t), [], "accepted", f"#{r}") for t, r in my.results.items()][-8:]
    v, found = my.view, []
    for n, m in assigned(v).items():
        is_prepared = my.prepared.get(n) == (v, m)
        prepares = [primary(v)] + voters(my.prepares, (v, n, m))
        found.append((column(v, n, 1), prepares, "prepared" if is_prepared else "", m[0]))
        state = "" if n not in my.committed_local else "committed" if is_prepared else "decided earlier"
        found.append((column(v, n, 2), voters(my.commits, (v, n, m)), state, m[0], "commit"))
    for place, votes in [(1, my.prepares), (2, my.commits)]:
        early = {it[:3] for it in votes if it[1] not in assigned(it[0])}
        found += [(column(it[0], it[1], place), voters(votes, it), "", it[2][0]) for it in early]
    return found

def outcome():
    """The last operation with its result. Two that differ in either mostly differ in colour."""
    done = [(r, my.sent[t - 1]) for t, r in my.results.items()] if me == CLIENT else my.last_replies
    if not done:
        return ("null", "", "", 0) if my.executed else None
    r, m = done[-1]
    marks = f"h = {my.h}" if my.h else ""
    return (f"{m[0]} #{r}", marks, "", 2 + r % 5 + 2 * (m[1] - 1))

def progress():
    marks = [] if me == CLIENT else [f"h = {my.h}, H = {my.h + K}"]
    return [it[0] for it in [outcome()] if it] + marks

# The sentences of steps and violations.

show(sentence = "sentence")

def sentence(event, before, sent):
    kind = event["kind"]
    if kind in ["crash", "start"]:
        return None
    if me == CLIENT:
        return at_the_client(event, kind, before)
    if kind in ["action_request", "ClientReply"]:
        return {"refuses": "it is not the client"}
    if steps := changes(before)[-2:]:
        words = {"does": steps}
    elif kind == "ClientRequest":
        words = unordered_request(event["m"], before, sent)
    else:
        words = unchanged(event, kind, before)
    words["rule"] = cited_rule(kind, words, before)
    return words

def cited_rule(kind, words, before):
    """committed-local is also the name of a state, so only a replica that reaches this state cites it."""
    if "ignores" in words:
        return None
    if kind == "Checkpoint":
        return "checkpoint-proof"
    if "View" in kind and any(it[2] != NULL for it in my.pre_prepares - before.pre_prepares):
        reported = [it for v, report in my.view_changes.values() for it in report[2]]
        return "prepared-certificates" if kind == "NewView" or reported else None
    if kind in ["ViewChange", "timeout_view_change"] and not my.is_active and my.is_timing:
        return "timer-after-quorum"
    if kind == "PrePrepare" and "refuses" in words:
        return "high-water-mark"
    has_committed = my.executed > before.executed or len(my.committed_local) > len(before.committed_local)
    return "committed-local" if has_committed and "View" not in kind else None

def unordered_request(m, before, sent):
    if any(it["kind"] != "ClientRequest" for it in sent):
        words = "{node} gets the client’s retry of “{}”, suspects a loss and repeats its earlier messages"
        return {"says": (words, me, m[0]), "routine": True}
    if is_executed(m):
        return {"ignores": "it has already executed it"}
    if my.is_timing and not before.is_timing:
        return {"does": "starts its view-change timer"}
    return {"does": "waits for its execution", "routine": m in before.waiting}

def at_the_client(event, kind, before):
    if kind == "action_request" and my.sent == before.sent:
        return {"refuses": "all its requests are sent" if len(my.sent) >= requests
                else "two requests still wait"}
    if kind == "action_request":
        return {"says": ("The client {node} sends the request “{}” to {node}, the primary of view {}",
                         me, my.sent[-1][0], primary(my.view), my.view)}
    if kind == "timeout_retransmit":
        return {"says": ("The client {node} has waited too long for a result, and now asks all replicas", me)}
    if kind != "ClientReply":
        return {"ignores": "it is not a replica"} if "sender" in event else []
    m, r = event["m"], event["r"]
    if m[1] in before.results:
        return {"ignores": ("it has already accepted result #{}", my.results[m[1]])}
    if m[1] in my.results:
        senders = set(voters(before.replies, (m, r))) | {event["sender"]}
        return {"does": ("accepts result #{}, reported by {node}", r, senders), "rule": "matching-replies"}
    return ("has {} of the {} matching replies that it needs", len(voters(my.replies, (m, r))), F + 1)

def changes(before):
    steps = []
    for v, n, m in my.pre_prepares - before.pre_prepares:
        steps.append(("gives “{}” number {}" if me == primary(v) else "accepts “{}” as number {}", m[0], n))
    for n, (v, m) in my.prepared.items():
        if before.prepared.get(n) != (v, m):
            steps.append(("is prepared for “{}” as number {}", m[0], n))
    for n in [n for n in my.committed_local if n > my.executed and n not in before.committed_local]:
        steps.append(("commits number {}, which must wait for number {}", n, my.executed + 1))
    for n, m in my.committed_local.items():
        if before.executed < n <= my.executed:
            is_old = m == NULL or any(c == m[2] and t >= m[1] for r, (o, t, c) in before.last_replies)
            steps.append(("passes over number {}", n) if is_old else ("executes “{}”", m[0]))
    if my.h > before.h:
        steps.append(("advances to checkpoint {}" if my.h > before.executed
                      else "makes checkpoint {} stable", my.h))
    if (my.view, my.is_active) != (before.view, before.is_active):
        entry = "starts view {} as its primary" if my.role == "primary" else "enters view {}"
        steps.append((entry if my.is_active else "calls for view {}", my.view))
    return steps

def unchanged(event, kind, before):
    """The words for a message that completes no phase."""
    v, n, d = event.get("v", my.view), event.get("n"), event.get("d")
    if v < my.view:
        return {"ignores": ("it has left view {}", v)}
    if "View" in kind and obsolete_NewView(v, ()):
        return {"ignores": ("view {} has already started", v)}
    if kind == "NewView":
        return {"refuses": "it lacks the proof of a quorum"}
    if kind == "ViewChange":
        callers = {i for i, it in my.view_changes.items() if it[0] == v}
        words = ("has {} of the {} calls that view {} needs", len(callers), QUORUM, v)
        if v > my.view:
            words = ("does not join yet, as that takes f + 1 = {} calls", F + 1)
        elif len(callers) >= QUORUM:
            words = ("waits for {node} to start view {}", primary(v), v)
        return {"does": words, "routine": my.view_changes == before.view_changes}
    if n <= my.h:
        return {"ignores": ("checkpoint {} is already stable", my.h)}
    if kind == "Checkpoint":
        return counted(my.checkpoints, before.checkpoints, (n, d))
    known = assigned(v).get(n)
    if known is not None and (kind == "PrePrepare" or known != d):
        return {"ignores": ("it already has “{}” as number {}", known[0], n),
                "routine": known == event.get("m")}
    if kind == "PrePrepare" and (v > my.view or not my.is_active):
        return {"ignores": ("it has not started view {} yet", v)}
    if kind == "PrePrepare":
        return {"refuses": ("number {} is above its high water mark {}", n, my.h + K)}
    if kind == "Prepare" and obsolete_Prepare(v, n, d):
        return {"ignores": "it is already prepared"}
    if kind == "Commit" and n in my.committed_local:
        return {"ignores": ("it has already committed number {}", n)}
    if known is None:
        return {"does": "keeps it until it has the pre-prepare"}
    if kind == "Prepare":
        # The pre-prepare is the primary's vote.
        vote = {(v, n, d, primary(v))}
        return counted(my.prepares | vote, before.prepares | vote, (v, n, d))
    if my.prepared.get(n) != (v, d):
        return {"does": "counts it, but cannot commit before it is prepared"}
    return counted(my.commits, before.commits, (v, n, d))

def counted(votes, earlier, subject):
    if votes == earlier:
        return {"ignores": "each node counts only once"}
    return {"does": ("has {} of the {} votes that it needs", len(voters(votes, subject)), QUORUM)}

def why_agreement():
    for n, m, i in ghost.order:
        for other, j in [it[1:] for it in ghost.order if i == me and it[0] == n and it[1] != m]:
            return ("{node} executes “{}” as number {}, where {node} executed “{}”", i, m[0], n, j, other[0])

def why_validity(nodes):
    forged = [m[0] for r, m in my.last_replies if m not in ghost.requested]
    return ("{node} has “{}” in its state, which no client has sent", me, forged[0])

def why_right_result(nodes):
    for t, r in nodes[-1].results.items():
        results = [(i, it) for it, m, n, i in ghost.results if m[1] == t]
        others = [("{node} computed #{}", i, it) for i, it in results if it != r]
        if others or not results:
            truth = others[0] if others else "no honest replica has executed it"
            return ("the client has accepted #{} for “{}”, but {}", r, nodes[-1].sent[t - 1][0], truth)

def why_bounded_log(nodes):
    n, m = max([it[1:] for it in my.pre_prepares])
    return ("{node} accepts “{}” as number {}, above the limit {}", me, m[0], n, my.executed + K)

def why_views_in_step():
    reached = {i for i, v in ghost.views.items() if v >= my.view - 1}
    return ("{node} calls for view {}, although only {node} reached view {}", me, my.view, reached,
            my.view - 1)
