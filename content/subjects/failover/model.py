"""From one server to a majority with terms: the value x, kept safer at each stage."""

# The course's first chapter uses this model. Each stage adds one mechanism to the stage before it.
# Any server answers a read from its own copy, so reads can be stale at every stage.
BACKUP, FAILOVER, MAJORITY, TERMS = 0, 1, 2, 3
settings(stage = 3)  # 0: backups. 1: waiting for backups, and failover. 2: majorities. 3: terms.

# A version is the term of a write and its number. Without terms, `current_term` stays None.
disk(x = None, version = (0, 0), primary = 0, current_term = None, voted_for = 0)
memory(role = "backup", votes = set(), copies = set(), waiting = [], presumed_dead = None)

def on_start():
    if stage >= TERMS and my.current_term is None:
        my.current_term = 1
    if node_count() == 1:
        my.role = "server"
    elif my.primary == me:
        lead()
    else:
        follow(my.primary)

def lead():
    my.role, my.primary = "primary", me
    stop_timer("silence")
    if stage >= FAILOVER:
        set_timer("heartbeat", 100)

def follow(node):
    my.role, my.primary = "backup", node
    my.votes, my.copies, my.waiting = set(), set(), []
    stop_timer("heartbeat")
    if stage >= FAILOVER:
        set_timer("silence", 300, 400)

def client_get(client, key):
    reply(client, my.x if key == "x" else None)

def client_put(client, key, value):
    if my.primary != me or key != "x":
        reply(client, False)
        return
    my.x, my.version = value, (my.current_term or 0, my.version[1] + 1)
    my.votes, my.copies = set(), {me}
    if client not in my.waiting:
        my.waiting.append(client)
    answer_if_safe()
    broadcast(Copy(my.current_term, my.version, my.x))

def copies_needed():
    if stage == FAILOVER:
        return node_count() if my.presumed_dead is None else node_count() - 1
    return 1 if stage == BACKUP else majority()

def answer_if_safe():
    if len(my.copies) >= copies_needed():
        for client in my.waiting:
            reply(client, "ok")
        my.waiting = []

def timeout_heartbeat():
    """The primary repeats its value, to show that it is alive."""
    broadcast(Copy(my.current_term, my.version, my.x))
    set_timer("heartbeat", 100)

def on_Copy(sender, term, version, x):
    if not is_current(term):
        send(sender, Outdated(my.current_term))
        return
    # Without terms, a server must believe any sender that acts as the primary.
    if sender != my.primary or version > my.version:
        my.x, my.version = x, version
    follow(sender)
    if stage >= FAILOVER:
        send(sender, Stored(my.current_term, version))

def on_Stored(sender, term, version):
    if is_current(term) and my.primary == me and version == my.version:
        if sender == my.presumed_dead:
            my.presumed_dead = None
        if my.copies:
            my.copies.add(sender)
            answer_if_safe()

def timeout_silence():
    """No primary has been heard for too long, so the server tries to take over."""
    if stage == FAILOVER:
        my.presumed_dead = my.primary
        lead()
        timeout_heartbeat()
        return
    follow(None)
    if stage >= TERMS:
        my.current_term += 1
    my.role, my.votes, my.voted_for = "candidate", {me}, me
    broadcast(RequestVote(my.current_term, my.version))

def on_RequestVote(sender, term, version):
    if not is_current(term) or version < my.version:
        return
    if stage < TERMS or (my.primary is None and my.voted_for in [None, sender]):
        follow(None)
        my.voted_for = sender
        send(sender, Vote(my.current_term))

def on_Vote(sender, term):
    if is_current(term) and my.role == "candidate":
        my.votes.add(sender)
        if len(my.votes) >= majority():
            lead()
            timeout_heartbeat()

def on_Outdated(sender, term):
    is_current(term)

def is_current(term):
    """Adopts a newer term. False for an older one."""
    if stage >= TERMS and term > my.current_term:
        my.current_term, my.voted_for = term, None
        follow(None)
    return term == my.current_term

def always_one_primary_a_term(nodes):
    """Where there are terms, each has at most one primary."""
    terms = [a.current_term for a in nodes if a.role == "primary" and a.current_term is not None]
    return len(set(terms)) == len(terms)

# The figure. Nothing from here on changes a run.

show(role = "duty", table = "value_cell", rows = 1, sentence = "sentence")
show(tally = "votes", name = "votes")
show(tally = "counted_copies", need = "copies_needed", name = "copies")
show(message = "Copy", label = "copy_label", colour = "colour_of")
show(message = "Stored", label = "stored")
show(message = "RequestVote", label = "vote for me?")
show(message = "Vote", label = "vote yes")
show(message = "Outdated", label = "no: term {term}")

def duty():
    return with_term("asks for votes" if my.role == "candidate" else my.role, my.current_term)

def with_term(words, term):
    return words if term is None else ("{}, term {}", words, term)

def colour_of(x):
    return {"tea": 1, "coffee": 2}.get(x, 3)

def value_words(x):
    return "no data" if x is None else f"x = {x}"

def value_cell():
    state = "missing" if my.x is None else "open" if my.waiting else ""
    return [(value_words(my.x), "", state, colour_of(my.x))]

def counted_copies():
    return my.copies if copies_needed() > 1 else []

def copy_label(term, x):
    return with_term(value_words(x), term)

def sentence(event, before, sent):
    kind = event["kind"]
    if event.get("term") is not None and event["term"] < before.current_term:
        return {"refuses" if sent else "ignores": ("term {} is over", event["term"])}
    if kind == "client_put":
        if my.primary != me:
            return {"refuses": "only the primary accepts writes"}
        return ("stores {}", value_words(my.x)) if event["key"] == "x" else {"refuses": "it keeps only x"}
    if kind == "RequestVote":
        if sent:
            return ("votes for {node}", my.voted_for)
        is_behind = event["version"] < my.version
        return {"refuses": "its own copy is newer" if is_behind else "it has made its choice for this term"}
    if kind == "timeout_silence":
        return "takes over as primary" if my.role == "primary" else "votes for itself"
    if kind == "Vote" and my.role == "primary" and before.role != "primary":
        return "becomes primary with a majority"
    if kind == "Stored" and len(my.copies) > len(before.copies):
        return ("counts {} copies", len(my.copies))
    if kind in ["Copy", "Outdated"]:
        clauses = ["becomes a backup"] if my.role != before.role else []
        if my.x != before.x:
            clauses.append(("stores {}", value_words(my.x)))
        return clauses or None
