"""Search index: no miss ever refills a document, so every change must reach the index, and the newest must win."""

DATABASE, INDEX, APP, RELAY = 0, 1, 2, 3
cluster(nodes=["Database", "Index", "App", "Relay"], max_copies=1, messages_outrun_timers=True)
assert node_count() == 4, "The nodes are a database, a search index, an application and a relay."
budget(timers=2, crashes=1, drops=1)

PRICES = [20, 30]  # The application's two writes, which may overlap.

disk(price=10, version=1)  # The database's row, and the index's document.
disk(changes={})  # The database: the log that it keeps for the relay, as a price for each version.
disk(writes_begun=0)  # The application.
disk(position=1)  # The relay: the last version that it need not send again.

def follows_the_log():
    # A relay indexes the changes of the database’s log. Without it a crash or a failed call loses an update.
    return rule("index-from-log")

# The application.

def action_write():
    """The application changes the price."""
    if me == APP and my.writes_begun < len(PRICES):
        send(DATABASE, Update(price=PRICES[my.writes_begun]))
        my.writes_begun += 1

def on_Committed(sender, price, version):
    if not follows_the_log():
        send(INDEX, Put(price=price, version=version))

# The database. One transaction changes the row, raises its version, and writes the log.

def on_Update(sender, price):
    my.price = price
    my.version += 1
    if follows_the_log():
        my.changes[my.version] = price
    send(sender, Committed(price=price, version=my.version))

def on_Fetch(sender, position):
    newer = [version for version in my.changes if version > position]
    if newer:
        version = min(newer)
        send(sender, Change(price=my.changes[version], version=version))

# The relay. Every poll starts at its position, so a poll is also the retry.

def on_start():
    if me == RELAY:
        set_timer("poll", 200)

def timeout_poll():
    send(DATABASE, Fetch(position=my.position))
    set_timer("poll", 200)

def on_Change(sender, price, version):
    if version <= my.position:
        return
    send(INDEX, Put(price=price, version=version))
    # The position moves only when the index has answered. Without it a failed call is never retried.
    if not rule("retry-until-indexed"):
        my.position = version

def on_Indexed(sender, version):
    if me == RELAY and version > my.position:
        my.position = version
        send(DATABASE, Fetch(position=my.position))

def on_Conflict(sender, version):
    # The index has this version or a newer one, so there is nothing to retry.
    on_Indexed(sender, version)

# The index.

def on_Put(sender, price, version):
    if accepts(version):
        my.price, my.version = price, version
        send(sender, Indexed(version=version))
    else:
        send(sender, Conflict(version=version))

def accepts(version):
    # The index accepts only a higher version of the row. Without it a late call overwrites a newer document.
    return version > my.version or not rule("external-versions")

# What must hold.

def is_behind(everyone):
    return everyone[INDEX].version != everyone[DATABASE].version

def is_pending(everyone, messages):
    """Whether the relay or a message can still bring the newest version to the index."""
    newest = everyone[DATABASE].version
    if newest in everyone[DATABASE].changes and everyone[RELAY].position < newest:
        return True
    return any(message.kind in ["Committed", "Put"] and message.version == newest for message in messages)

def always_indexed_or_pending(everyone, messages):
    """The newest version of the row is in the index, or still on its way."""
    return not is_behind(everyone) or is_pending(everyone, messages)

def eventually_index_in_sync(everyone):
    """In the end the index equals the database."""
    return everyone[INDEX].price == everyone[DATABASE].price

def sometimes_both_writes_indexed(everyone):
    """Both writes reach the index in some run."""
    return everyone[INDEX].version == 3

def sometimes_index_lags(everyone):
    """Even the best design lets a search find the old price for a while."""
    return is_behind(everyone)

# The figure. Nothing from here on changes a run.

show(arrange="lanes", order="lanes", role="no_role", band="held_value", stamp="remark")
show(message="Update", label="UPDATE {price}", colour="colour_of")
show(message="Committed", label="ok, v{version}")
show(message="Fetch", label="after v{position}?")
show(message="Change", label="v{version}", colour="colour_of")
show(message="Put", label="PUT v{version}", colour="colour_of")
show(message="Indexed", label="ok")
show(message="Conflict", label="409")
show(main="is_main", table="held_values", rows=1)

def lanes():
    return [APP, DATABASE, RELAY, INDEX] if follows_the_log() else [DATABASE, APP, INDEX, RELAY]

def no_role():
    return ""

def colour_of(price):
    return price // 10

def is_main(message):
    return message["kind"] not in ["Committed", "Indexed", "Fetch"]

def held_value(nodes):
    if me == RELAY and follows_the_log():
        return (("position v{}", my.position), "", "open")
    if me not in [DATABASE, INDEX]:
        return None
    text = ("price {}, v{}", my.price, my.version)
    if me == INDEX and is_behind(nodes):
        return (text, "stale", "bad", colour_of(my.price))
    return (text, "", "", colour_of(my.price))

def held_values(nodes):
    value = held_value(nodes)
    return [] if value is None else [value]

def remark(message):
    if message["kind"] == "Put" and not accepts(message["version"]):
        return ("refused", "", "gone")
    return None

# The captions of steps, and the reason for a violation.

show(sentence="sentence")

def sentence(event, before, sent):
    kind = event["kind"]
    if me == RELAY:
        return relay_sentence(event, before)
    if kind == "action_write" and sent:
        return {"says": ("{node} asks {node} to change the price to {}", me, DATABASE, sent[0]["price"])}
    if kind == "Update":
        return {"does": ("commits the price {} as v{}", my.price, my.version), "rule": None}
    if kind == "Committed":
        return {"does": "goes on to the index" if sent else "leaves the index to the relay", "rule": None}
    if kind == "Fetch":
        return "finds the next change in its log" if sent else {"does": "has no newer change", "routine": True}
    if kind == "Put" and sent[0]["kind"] == "Conflict":
        return {"refuses": ("it already has v{}", my.version)}
    if kind == "Put" and my.version < before.version:
        return ("overwrites v{} with the older v{}", before.version, my.version)
    if kind == "Put":
        return ("indexes v{}", my.version)
    return None

def relay_sentence(event, before):
    kind = event["kind"]
    if kind == "timeout_poll":
        return {"says": ("{node} asks {node} for the change after v{}", me, DATABASE, my.position), "routine": True}
    if kind == "start":
        return {"does": ("still has its position, v{}", my.position), "rule": None}
    if kind not in ["Change", "Indexed", "Conflict"]:
        return None
    if event["version"] <= before.position:
        return {"ignores": "its position is already past that change"}
    if kind != "Change":
        return ("moves its position to v{}", my.position)
    return "moves its position at once" if my.position > before.position else "keeps its position for now"

def why_indexed_or_pending(everyone, messages):
    newest, indexed = everyone[DATABASE].version, everyone[INDEX].version
    return ("{node} keeps v{}, and nothing will send it v{} of the row", INDEX, indexed, newest)
