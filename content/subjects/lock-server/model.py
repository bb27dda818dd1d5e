"""A lock server: the first node keeps all locks, and the others ask it for their clients."""

promises = "linearizable"

disk(holders = {}, answers = {})
tolerates(disk_loss = "is_proxy", clock_skew = True)

def client_lock(client, file):
    ask(client, "lock", file)

def client_unlock(client, file):
    ask(client, "unlock", file)

def ask(client, what, file):
    if me == 0:
        reply(client, decide(client, what, file))
    else:
        send(0, Ask(client, what, file))

def on_Ask(sender, client, what, file):
    send(sender, Decided(client, decide(client, what, file)))

def on_Decided(sender, client, done):
    reply(client, done)

def decide(client, what, file):
    who, session, number, kind = client
    last, done = my.answers.get(session, (0, False))
    if number <= last:
        # Whoever waits too long asks again, and is told the same.
        return done
    holders = my.holders.get(file, [])
    if what == "unlock":
        done = who in holders
        my.holders[file] = [other for other in holders if other != who]
    else:
        # A lock has one holder at a time. Without it a second client is given the same lock.
        done = holders == [] or holders == [who] or not rule("one-holder")
        if done and who not in holders:
            my.holders[file] = holders + [who]
    my.answers[session] = (number, done)
    return done

def is_proxy():
    """Only the server keeps anything on its disk."""
    return me != 0

def always_one_holder(nodes):
    """No lock is held by two clients."""
    return all(len(holders) <= 1 for a in nodes for holders in a.holders.values())

# The labels of messages. Nothing from here on changes a run.

show(message = "Ask", label = "ask_label", colour = "holder_colour")
show(message = "Decided", label = "answer_label", colour = "answer_colour")

def ask_label(client):
    return ("{}: {what} {file}", letter(client[0]))

def answer_label(client, done):
    return ("{}: {}", letter(client[0]), "ok" if done else "refused")

def holder_colour(client):
    """That of the bar while this client holds the lock."""
    return client[0] + 1

def answer_colour(done):
    return 3 if done else 5

def letter(who):
    return "ABCDEFGHIJKLMNOPQRSTUVWXYZ"[who % 26]

# The figure.

NAMES = ["server"]
show(names = "NAMES")
show(arrange = "lanes", order = "lanes", span = "tenure", main = "is_between_nodes")
show(stamp = "refusal")
show(role = "duty", table = "locks", rows = 2)

def lanes():
    """The server stands between its proxies."""
    return [1, 0] + list(range(2, node_count())) if node_count() > 1 else [0]

def is_between_nodes(message):
    """A client's own messages only repeat these."""
    return True

def refusal(message):
    """The server refuses a new request for a lock that another client holds."""
    if message["kind"] != "Ask" or message["what"] != "lock" or not rule("one-holder"):
        return None
    who, session, number, kind = message["client"]
    is_new = number > my.answers.get(session, (0, False))[0]
    is_taken = my.holders.get(message["file"], []) not in [[], [who]]
    return ("refused", "", "gone") if is_new and is_taken else None

def tenure():
    """The first lock that is held."""
    for file, holders in my.holders.items():
        if holders:
            words = ("held by {}", [letter(who) for who in holders])
            return (words, "", "bad") if len(holders) > 1 else (words, file, "locked", holders[0] + 1)
    return None

def duty():
    return "lock server" if me == 0 else "proxy"

def locks():
    rows = []
    for file, holders in my.holders.items():
        state = ["missing", "locked", "bad"][min(2, len(holders))]
        names = [letter(who) for who in holders]
        rows.append((file, ("held by {}", names), state, holders[0] + 1) if holders else (file, "free", state))
    return (rows or [("no lock is held", "", "missing")]) if me == 0 else None

# The captions of steps, and the reasons for violations.

show(sentence = "sentence")

def sentence(event, before):
    kind = event["kind"]
    if kind in ["crash", "start"]:
        held = [letter(who) for holders in my.holders.values() for who in holders]
        if me != 0:
            return "has no locks to lose" if kind == "crash" else None
        if held:
            return ("still has {}’s lock on disk", held[0])
        return "leaves nobody to grant locks" if kind == "crash" else "can grant locks again"
    if me != 0:
        return "passes on the server’s decision" if kind == "Decided" else "leaves the decision to the server"
    if my.answers == before.answers:
        return "recognises an old request"
    who = letter(event["client"][0]) if kind == "Ask" else event["client"]
    file = event.get("file", event.get("key"))
    old = [letter(it) for it in before.holders.get(file, [])]
    if kind == "client_unlock" or event.get("what") == "unlock":
        return ("releases {}’s lock" if who in old else "finds that {} does not hold the lock", who)
    if len(my.holders.get(file, [])) == len(old):
        return ("finds the lock held by {}", old)
    return ("grants the lock although {} holds it", old[0]) if old else ("grants the lock to {}", who)

def why_one_holder(nodes):
    for file, holders in my.holders.items():
        if len(holders) > 1:
            return ("{} gets the lock on “{}” while {} holds it",
                    letter(holders[1]), file, letter(holders[0]))
