"""Ben-Or's randomized consensus: nodes begin with 0 or 1, and all decide the same without a leader."""

# A round has two phases: each node reports its estimate, and then proposes the value of a majority, or "?"
# (None). `said` has a node's reports and proposals in turn. A message carries all of them, so a later one
# makes up for a loss. `disk n2 said = [1], estimate = 1` in a scenario gives a node another input.

disk(said = [], decided = None, round = 1, estimate = None)
memory(heard = {})
show(log = "said")
tolerates(clock_skew = True)

def on_start():
    if my.said == []:
        my.estimate = (me + 1) % 2
        my.said = [my.estimate]
    my.heard = {me: my.said}
    set_timer("again", 100, 200)

def timeout_again():
    """Says everything again, since a message may be lost."""
    broadcast(Said(my.said, my.decided))
    set_timer("again", 100, 200)
    if majority() == 1:
        on_Said(me, my.said, my.decided)

def on_Said(sender, said, decided):
    """A node says its value, then what it proposes, then its next value, and so on."""
    if len(said) > len(my.heard.get(sender, [])):
        my.heard[sender] = said
    if my.decided is None:
        my.decided = decided
    step = len(my.said)
    heard = [other[step - 1] for other in my.heard.values() if len(other) >= step]
    if my.decided is None and len(heard) >= majority():
        my.said.append(proposal(heard) if step % 2 == 1 else next_value(heard))
        if step % 2 == 0:
            my.round += 1
            my.estimate = my.said[-1]
        my.heard[me] = my.said
        broadcast(Said(my.said, my.decided))

def proposal(heard):
    for value in [0, 1]:
        if heard.count(value) >= majority():
            return value
    return None

def next_value(heard):
    proposed = [value for value in heard if value is not None]
    if proposed == []:
        # A node that sees no proposal tosses a coin. Without it the same round can repeat for ever.
        return random(0, 1) if rule("toss-a-coin") else my.estimate
    # A majority must propose what is decided. Without it one proposal is enough, while others toss a coin.
    if len(proposed) >= majority() or not rule("majority-decides"):
        my.decided = proposed[0]
    return proposed[0]

def always_one_decision(nodes):
    """No two nodes decide differently."""
    return len({a.decided for a in nodes if a.decided is not None}) <= 1

def always_validity(nodes):
    """A decision is the input of some node."""
    inputs = [value for a in nodes for value in a.said[:1]]
    return len(nodes) < node_count() or all(a.decided in [None] + inputs for a in nodes)

def eventually_all_decide(nodes):
    """Every node decides."""
    return all(a.decided is not None for a in nodes)

# The labels of messages. Nothing from here on changes a run.

show(message = "Said", label = "said_label", colour = "said_colour")

def said_label(said, decided):
    if decided is not None:
        return "decided {decided}"
    words = "R{}: report {}" if len(said) % 2 == 1 else "R{}: propose {}"
    return (words, (len(said) + 1) // 2, "?" if said[-1] is None else said[-1])

def said_colour(said, decided):
    value = said[-1] if decided is None else decided
    return 0 if value is None else value + 1

# The figure.

show(arrange = "lanes", phase = "phase_of", stamp = "latest", role = "progress", quorums = "received")
show(table = "decided")

def progress():
    return "undecided" if my.decided is None else ("decided {}", my.decided)

def phase_of(message):
    step = len(message["said"]) - 1
    if message["decided"] is not None:
        return (1000000, "decided")
    remark = "propose" if step % 2 == 1 else ("report, wait for {} of {}", majority(), node_count())
    return (step, ("round {}", step // 2 + 1), remark)

def received():
    """The senders in the node's previous, present and next phase."""
    present, rows = len(my.said) - 1, []
    for step in range(max(0, present - 1), present + 2 if my.decided is None else present):
        senders = [node for node, said in my.heard.items() if len(said) > step]
        if step >= present:
            rows.append((step, senders, ""))
        elif len(senders) >= majority() and explains(step, [my.heard[node][step] for node in senders]):
            rows.append((step, senders, "quorum"))
    return rows

def explains(step, values):
    """After a restart, a node may hear other values than those on which it acted."""
    if step % 2 == 0:
        return proposal(values) == my.said[-1]
    return 1 - my.said[-1] not in values and (proposal(values) is None or my.decided is not None)

def latest(nodes):
    if not my.said:
        return None
    step = len(my.said) - 1
    value = my.said[step]
    if my.decided is not None:
        return (my.decided, "decided", "locked")
    if value is None:
        return ("?", "reports differ", "open")
    is_tossed = step > 0 and rule("toss-a-coin") and all(a.said[step - 1:step] in [[], [None]] for a in nodes)
    if is_tossed:
        return (value, "coin toss", "now", value + 1)
    return (value, "majority" if step % 2 == 1 else "estimate", "", value + 1)

# The sentences of steps and violations.

show(sentence = "sentence")

def sentence(event, before):
    kind, step = event["kind"], len(before.said)
    if kind == "crash":
        return "keeps its own reports and proposals on disk"
    if kind == "start":
        return "must collect the others’ values again" if my.decided is None else None
    if len(my.said) == step and my.decided != before.decided:
        return ("adopts the decision {}", my.decided)
    if len(my.said) == step and kind != "Said":
        words = ("{node} times out and sends its latest value to all others, in case they lack it", me)
        if node_count() == 1:
            words = ("{node} times out, and has no other node to tell", me)
        return {"routine": my.decided is not None or step > 1, "says": words,
                "quorum": majority() if my.decided is None else None}
    if before.decided is not None:
        return {"ignores": ("it has already decided {}", my.decided)}
    heard = [other[step - 1] for other in my.heard.values() if len(other) >= step]
    if len(my.said) == step and len(event["said"]) < step:
        return {"ignores": "it needed only a majority, and has moved on"}
    if len(my.said) == step:
        if my.heard == before.heard:
            return {"ignores": "each node counts only once"}
        words = "has {} of the {} reports it needs" if step % 2 else "has {} of the {} proposals it needs"
        if len(event["said"]) > step:
            return {"says": ("{node}’s message also repeats its earlier values, so {node} {} in round {}",
                             event["sender"], me, (words, len(heard), majority()), my.round)}
        return (words, len(heard), majority())
    value = my.said[-1]
    if step % 2 and len(heard) > majority():
        words = "{node} is catching up, one phase per message: it has {} reports by now, and proposes {}"
        return {"says": (words, me, len(heard), "“?”" if value is None else value)}
    if step % 2 and value is None:
        words = "{node} has the reports {}. They differ, so it proposes “?”: no value"
        return {"says": (words, me, ", ".join([str(it) for it in sorted(heard)]))}
    if step % 2:
        return {"says": ("{node} has the report {} from a majority, so it proposes {}", me, value, value)}
    votes = ("{node} has the proposal {} from {} of {} nodes", me, value, heard.count(value), node_count())
    if node_count() == 1:
        votes = ("{node} has its own proposal {}", me, value)
    if my.decided is not None:
        return {"says": ("{}, so it decides {}", votes, value), "rule": "majority-decides"}
    if value in heard:
        words = "{}. This variant decides only on a majority, so it reports {} next"
        return {"says": (words, votes, value), "rule": "majority-decides"}
    choice = ("tosses a coin and reports {}" if rule("toss-a-coin") else "reports its {} again", value)
    if len(event.get("said", [])) > step:
        words = "{node}’s message repeats its “?” of round {}. {node} has only “?”, so it {}"
        return {"says": (words, event["sender"], before.round, me, choice), "rule": "toss-a-coin"}
    words = "{node} has received only “?” in round {}, so it {}"
    return {"says": (words, me, before.round, choice), "rule": "toss-a-coin"}

def why_one_decision(nodes):
    others = [a.id for a in nodes if a.decided == 1 - my.decided]
    return ("{node} decided {}, but {node} decided {}", me, my.decided, others, 1 - my.decided)

def why_validity(nodes):
    wrong = 1 - my.said[0]
    return ("{node} decided {}, which was no node’s input", [a.id for a in nodes if a.decided == wrong],
            wrong)
