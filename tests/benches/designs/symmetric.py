"""Logless reconfiguration on symmetric nodes, with atomic quorum steps."""

from itertools import combinations

settings(terms=2, versions=3)
cluster(nodes=4, symmetric=True)
budget(crashes=0)
disk(term=0, members=set(range(node_count())), version=1, config_term=0)
memory(primary=False)

def stamp(n):
    # Configurations are ordered by term first. Without it a deposed primary's change can come back.
    return (n.config_term if rule("config-term") else 0, n.version)

def action_elect(everyone):
    quorum = choose(list(combinations(my.members, len(my.members) // 2 + 1)))
    term = my.term + 1
    voters = [everyone[v] for v in quorum]
    if term <= terms and me in quorum and all(n.term < term and stamp(n) <= stamp(my) for n in voters):
        for n in voters:
            n.term, n.primary = term, False
        my.primary, my.config_term = True, term

def action_reconfigure(everyone):
    if my.primary and my.version < versions:
        agreed = [v for v in my.members if stamp(everyone[v]) == stamp(my) and everyone[v].term == my.term]
        if 2 * len(agreed) > len(my.members):
            my.members ^= {choose([n.id for n in everyone if n.id != me])}
            my.version += 1

def action_gossip(everyone):
    other = choose(everyone)
    if not other.primary and stamp(my) > stamp(other):
        other.members, other.version, other.config_term = my.members, my.version, my.config_term

def action_learn_term(everyone):
    other = choose(everyone)
    if my.term > other.term:
        other.term, other.primary = my.term, False

def always_one_primary_a_term(everyone):
    led = [n.term for n in everyone if n.primary]
    return len(led) == len(set(led))
