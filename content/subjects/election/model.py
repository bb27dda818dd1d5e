"""Raft's election without its log: one vote a term, and a majority leads."""

# In the paper a Vote is the result of RequestVote, and a Heartbeat is an AppendEntries without entries.

disk(term = 0, voted_for = None)
memory(role = "follower", votes = set(), leader = None)
tolerates(clock_skew = True)

def on_start():
    set_timer("election", 150, 300)

def timeout_election():
    """The node has heard of no leader for too long, and wants to lead."""
    my.term += 1
    my.role = "candidate"
    my.voted_for = me
    my.votes = {me}
    my.leader = None
    broadcast(RequestVote(my.term))
    set_timer("election", 150, 300)
    count_votes()

def timeout_heartbeat():
    """The leader tells the others that it is there."""
    broadcast(Heartbeat(my.term))
    set_timer("heartbeat", 50)

def on_RequestVote(sender, term):
    catch_up(term)
    # A node votes once a term. Without it two nodes can win the same term.
    is_free = my.voted_for == None or my.voted_for == sender or not rule("one-vote-a-term")
    granted = term == my.term and is_free
    if granted:
        my.voted_for = sender
        set_timer("election", 150, 300)
    send(sender, Vote(my.term, granted))

def on_Vote(sender, term, granted):
    catch_up(term)
    if granted and term == my.term and my.role == "candidate":
        my.votes.add(sender)
        count_votes()

def count_votes():
    if len(my.votes) >= majority():
        my.role = "leader"
        my.leader = me
        stop_timer("election")
        broadcast(Heartbeat(my.term))
        set_timer("heartbeat", 50)

def on_Heartbeat(sender, term):
    catch_up(term)
    if term == my.term and my.role != "leader":
        my.role = "follower"
        my.leader = sender
        set_timer("election", 150, 300)

def catch_up(term):
    if term > my.term:
        my.term = term
        my.voted_for = None
        my.role = "follower"
        my.votes = set()
        my.leader = None
        stop_timer("heartbeat")
        set_timer("election", 150, 300)

def always_one_leader_a_term(nodes):
    """No two nodes lead in the same term."""
    leaders = [a.term for a in nodes if a.role == "leader"]
    return len(set(leaders)) == len(leaders)

def eventually_a_leader(nodes):
    """A node leads."""
    return any(a.role == "leader" for a in nodes)

# The labels of messages. Nothing from here on changes a run.

show(message = "RequestVote", label = "vote T{term}?")
show(message = "Vote", label = "vote_label")
show(message = "Heartbeat", label = "heartbeat")

def vote_label(granted):
    return "yes for T{term}" if granted else "no, in T{term}"

# The figure.

show(role = "duty", table = "ballot", rows = 1, main = "is_ballot")
show(group = "voters", name = "the leader’s voters")
show(span = "office")

def is_ballot(message):
    return message["kind"] == "Vote" and message["granted"]

def office():
    state = "open" if my.role == "candidate" else ""
    return None if my.role == "follower" else (my.role, ("term {}", my.term), state, my.term)

def voters(nodes):
    latest = max([a.term for a in nodes])
    leaders = [a for a in nodes if a.role == "leader" and a.term == latest]
    votes = leaders[0].votes if len(leaders) == 1 else []
    # In a large circle, an outline around scattered voters would cover other nodes too.
    gaps = [node for node in votes if (node + 1) % node_count() not in votes]
    return votes if len(gaps) <= 1 or node_count() <= 5 else []

def duty():
    return ("follows {}", "n%d" % (my.leader + 1)) if my.leader not in [None, me] else my.role

def ballot():
    if my.voted_for == None:
        return [("has not voted", "", "missing")]
    if my.role == "candidate":
        return [(("{} of {} needed votes", len(my.votes), majority()), "", "", me + 2)]
    if my.role == "leader":
        return [(("won with {} votes", len(my.votes)) if node_count() > 1 else "won alone", "", "", me + 2)]
    return [(("voted for {}", "n%d" % (my.voted_for + 1)), "", "", my.voted_for + 2)]

# The sentences of steps and violations.

show(sentence = "sentence")

def sentence(event, before):
    kind, term = event["kind"], event.get("term")
    if kind in ["crash", "start"]:
        return "keeps its term and its vote on its disk" if kind == "crash" else "waits for a leader"
    if my.role == "leader" and before.role != "leader":
        if node_count() == 1:
            return ("wins term {} with its own vote", my.term)
        return ("wins term {} with {} of {} votes", my.term, len(my.votes), node_count())
    if kind == "timeout_election":
        failed = [("has not won term {}", before.term)] * (before.role == "candidate")
        return {"does": failed + [("becomes a candidate in term {}", my.term)], "quorum": majority()}
    if kind == "timeout_heartbeat":
        return {"does": ("still leads term {}", my.term), "routine": True}
    if term < my.term:
        return {"refuses" if kind == "RequestVote" else "ignores": ("it is already in term {}", my.term)}
    steps = ["steps down"] * (before.role == "leader" and my.role != "leader")
    if kind == "RequestVote" and my.voted_for != event["sender"]:
        voted = "itself" if my.voted_for == me else ("{node}", my.voted_for)
        return {"refuses": ("it has already voted for {} in term {}", voted, term)}
    if kind == "RequestVote" and term == before.term and before.voted_for not in [None, my.voted_for]:
        return ("votes again in term {}, now for {node}", term, my.voted_for)
    if kind == "RequestVote":
        return steps + [("gives {node} its vote for term {}", my.voted_for, term)]
    if kind == "Heartbeat" and my.role == "leader":
        return {"ignores": ("it leads term {} too", term)}
    if kind == "Heartbeat" and (my.leader, term) == (before.leader, before.term):
        return {"does": [("keeps following {node}", my.leader), "puts off its own election"], "routine": True}
    if kind == "Heartbeat":
        return steps + [("follows {node} in term {}", my.leader, term)]
    if term > before.term:
        return steps + [("becomes a follower in term {}", term)]
    if my.role != "candidate":
        return {"ignores": "it has already won" if my.role == "leader" else "it is not a candidate"}
    return ("has {} of the {} votes that it needs", len(my.votes), majority())

def why_one_leader_a_term(nodes):
    leaders = [a.id for a in nodes if a.role == "leader" and a.term == my.term]
    return ("{node} have both won term {}", leaders, my.term)
