"""Two-phase commit: many small nodes, and many messages in flight."""

COORDINATOR = 0
budget(crashes=0)

memory(vote=None, votes=[None] * 8, decision=None)

def action_vote():
    if me != COORDINATOR and my.vote is None:
        my.vote = choose([False, True])
        send(COORDINATOR, Vote(my.vote))

def on_Vote(sender, yes):
    my.votes[sender] = yes
    if my.decision is None and (not yes or all(my.votes[1:node_count()])):
        my.decision = yes
        broadcast(Decision(yes))

def on_Decision(sender, commit):
    my.decision = commit

def always_atomic(everyone):
    """No node commits while another aborts."""
    return len({a.decision for a in everyone} - {None}) <= 1
