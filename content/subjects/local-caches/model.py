"""Local caches: each instance of a service keeps a copy in its own memory, and must hear of every write."""

REDIS, APP_1, APP_2 = 0, 1, 2
cluster(nodes=["Redis", "App", "App"])
assert node_count() == 3, "The nodes are Redis and two instances of an application."
settings(
    starts_cached=1,  # With 1, both instances begin with a copy of x.
    loads=1,  # How often each instance may load x.
    disconnects=1,  # How often a subscription may break.
)
# Messages take any time. None is lost, but Redis sends nothing to an instance whose subscription has broken.
budget(crashes=1 if disconnects else 0)  # A crash breaks subscriptions too.
fairness(disconnect="none")

disk(stored=1, disconnects_so_far=0)  # Redis.
memory(subscribers=set())  # Redis: the instances that get its invalidations.
disk(has_written=False, loads_begun=0)  # An instance never numbers two loads alike.
memory(cached=None, placeholder=None)  # An instance: its copy of x, and the load that may fill it.

def on_start():
    if me == REDIS and is_restart():
        broadcast(Closed())
    elif me == REDIS:
        my.subscribers = {APP_1, APP_2}
    elif is_restart():
        send(REDIS, Subscribe())
    elif starts_cached:
        my.cached = 1

# An instance reads its own copy. Only after a miss does it ask Redis.

def action_load():
    """An instance without a copy loads x."""
    if me != REDIS and my.cached is None and my.loads_begun < loads:
        my.loads_begun += 1
        my.placeholder = my.loads_begun
        send(REDIS, Get(load=my.placeholder))

def on_Value(sender, value, load):
    if may_keep(load):
        my.cached, my.placeholder = value, None

def may_keep(load):
    # A load leaves a placeholder, which an invalidation removes. Without it a slow reply caches the old value.
    return load == my.placeholder or not rule("load-placeholder")

def action_write():
    """The first instance changes x, once."""
    if me == APP_1 and not my.has_written:
        my.has_written = True
        send(REDIS, Set(value=2))

def on_Ok(sender):
    evict()

def on_Invalidate(sender):
    evict()

def evict():
    my.cached, my.placeholder = None, None

def on_Closed(sender):
    """The instance notices the broken connection, by an error or by a PING without an answer."""
    flush()
    send(REDIS, Subscribe())

def on_Subscribed(sender):
    flush()  # A copy that was loaded during the gap may have missed its invalidation too.

def flush():
    # An instance empties its cache when it loses or regains its subscription. Without it a write in between is missed.
    if rule("flush-on-reconnect"):
        evict()

# Redis. It keeps no invalidation for an instance that is not subscribed.

def on_Get(sender, load):
    send(sender, Value(value=my.stored, load=load))

def on_Set(sender, value):
    my.stored = value
    send(sender, Ok())
    # Every instance gets the invalidation. Without it only the writer drops its copy.
    if rule("invalidate-everywhere"):
        for subscriber in my.subscribers - {sender}:
            send(subscriber, Invalidate())

def on_Subscribe(sender):
    my.subscribers.add(sender)
    send(sender, Subscribed())

def action_disconnect():
    """The subscription of the second instance breaks."""
    if me == REDIS and APP_2 in my.subscribers and my.disconnects_so_far < disconnects:
        my.disconnects_so_far += 1
        my.subscribers.remove(APP_2)
        send(APP_2, Closed())

# What must hold.

def stale_instances(everyone):
    return [node.id for node in everyone if node.cached not in [None, everyone[REDIS].stored]]

def always_copies_fresh_at_rest(everyone, messages):
    """When Redis runs and all messages have arrived, no instance has an old copy."""
    is_at_rest = everyone[REDIS].up and not messages
    return not (is_at_rest and stale_instances(everyone))

def eventually_copies_fresh(everyone):
    """No instance keeps an old copy for ever."""
    return not stale_instances(everyone)

def sometimes_instances_disagree(everyone):
    """Even the best design lets two instances have different values for a while."""
    return {everyone[APP_1].cached, everyone[APP_2].cached} == {1, 2}

# The figure. Nothing from here on changes a run.

show(arrange="lanes", order="lanes", role="no_role", band="held_value", stamp="remark")
show(message="Get", label="GET")
show(message="Value", label="x = {value}", colour="value")
show(message="Set", label="SET x = {value}", colour="value")
show(message="Ok", label="ok")
show(message="Invalidate", label="invalidate x")
show(message="Closed", label="connection lost")
show(message="Subscribe", label="SUBSCRIBE")
show(message="Subscribed", label="subscribed")
show(table="held_values", rows=1)

def lanes():
    return [APP_1, REDIS, APP_2]

def no_role():
    return ""

def held_value(nodes):
    if me == REDIS:
        return (("x = {}", my.stored), "", "", my.stored)
    if my.cached is None:
        return ("empty" if my.placeholder is None else "loading", "", "open")
    if me in stale_instances(nodes):
        return (("x = {}", my.cached), "stale", "bad", my.cached)
    return (("x = {}", my.cached), "", "", my.cached)

def held_values(nodes):
    return [held_value(nodes)]

def remark(message):
    if message["kind"] == "Value" and not may_keep(message["load"]):
        return ("not cached", "", "gone")
    return None

# The captions of steps, and the reason for a violation.

show(sentence="sentence")

def sentence(event, before, nodes, sent):
    kind = event["kind"]
    if kind == "action_write" and sent:
        return {"says": ("{node} asks {node} to change x to {}", me, REDIS, 2)}
    if kind == "action_load" and sent:
        return {"says": ("{node} has no copy, and asks {node} for x", me, REDIS)}
    if kind == "action_disconnect" and sent:
        return {"says": ("{node} loses the subscription of {node}, which does not know yet", REDIS, APP_2)}
    if me == REDIS:
        return redis_sentence(event)
    if kind == "Value" and event["load"] != before.placeholder and rule("load-placeholder"):
        return "does not cache it, because its placeholder is gone"
    if kind == "Value" and my.cached == before.cached:
        return ("already has x = {}", my.cached)
    if kind == "Value":
        return ("stores the stale x = {}" if me in stale_instances(nodes) else "stores x = {}", my.cached)
    if kind not in ["Ok", "Invalidate", "Closed", "Subscribed"]:
        return None
    if my.cached is not None:
        return ("keeps its copy, x = {}", my.cached)
    if before.cached is not None:
        return ("evicts its copy, x = {}", before.cached)
    return "removes its placeholder" if my.placeholder != before.placeholder else "has no copy to evict"

def redis_sentence(event):
    if event["kind"] == "Set":
        return ("stores x = {}", my.stored)
    return {"Get": "looks up x", "Subscribe": "adds the subscriber"}.get(event["kind"])

def why_copies_fresh_at_rest(everyone, messages):
    stale = stale_instances(everyone)[0]
    text = "{node} has x = {}, but {node} keeps x = {}, and no invalidation is on its way"
    return (text, REDIS, everyone[REDIS].stored, stale, everyone[stale].cached)
