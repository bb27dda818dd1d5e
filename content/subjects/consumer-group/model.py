"""Consumer group: Kafka moves a partition away from a silent consumer, which may still be at work."""

KAFKA, FIRST, SECOND, DATABASE = 0, 1, 2, 3
cluster(nodes=["Kafka", "Consumer 1", "Consumer 2", "PostgreSQL"], messages_outrun_timers=True)
assert node_count() == 4, "The nodes are Kafka, two consumers and PostgreSQL."
settings(records=2)  # How many records the partition has. Each is worth 10 points.
budget(timers=1, crashes=1, drops=1)

disk(owner=FIRST, generation=1, group_offset=0)  # Kafka. An offset names the next record to read.
memory(working_on=None, known_generation=0)  # A consumer.
disk(credits=[], next_offset=0)  # PostgreSQL: a record for each 10 points, and its own copy of the offset.

# Kafka: one partition, and the coordinator of the group.

def on_start():
    if me == KAFKA:
        serve_owner()

def serve_owner():
    # One message stands for the assignment and for the owner's poll.
    if my.group_offset < records:
        send(my.owner, Record(offset=my.group_offset, generation=my.generation))
        set_timer("rebalance", 600)
    else:
        stop_timer("rebalance")

def timeout_rebalance():
    # Kafka cannot tell a slow owner from a dead one.
    other = SECOND if my.owner == FIRST else FIRST
    if is_up(other):
        my.owner = other
    my.generation += 1
    serve_owner()

def on_CommitOffset(sender, offset, generation):
    if generation != my.generation:
        send(sender, CommitFailed())
    elif offset > my.group_offset:
        my.group_offset = offset
        serve_owner()

# A consumer writes first, and then commits the offset.

def on_Record(sender, offset, generation):
    if generation >= my.known_generation:
        my.working_on, my.known_generation = offset, generation
        send(DATABASE, AddPoints(offset=offset))

def on_Written(sender, offset, rows):
    if offset == my.working_on:
        my.working_on = None
        send(KAFKA, CommitOffset(offset=offset + 1, generation=my.known_generation))

def on_CommitFailed(sender):
    pass  # The write has committed, and nothing undoes it.

# PostgreSQL. In one transaction: UPDATE offsets SET next = :offset + 1 WHERE next = :offset, and then the points.

def on_AddPoints(sender, offset):
    # A write must advance the offset in the database. Without it the old and the new owner both add the points.
    if offset != my.next_offset and rule("offset-with-effect"):
        send(sender, Written(offset=offset, rows=0))
        return
    my.next_offset = max(my.next_offset, offset + 1)
    my.credits.append(offset)
    send(sender, Written(offset=offset, rows=1))

# What must hold.

def repeated(credits):
    return [offset for offset in credits if credits.count(offset) > 1]

def always_record_counts_once(everyone):
    """No record adds its points twice."""
    return not repeated(everyone[DATABASE].credits)

def eventually_records_counted(everyone):
    """Each record adds its points."""
    return len(set(everyone[DATABASE].credits)) == records

def sometimes_two_at_work(everyone):
    """Two consumers of one group can work on the same record at once."""
    offset = everyone[FIRST].working_on
    return offset is not None and offset == everyone[SECOND].working_on

# The figure. Nothing from here on changes a run.

show(arrange="lanes", order="lanes", role="no_role", band="held_value", stamp="remark", main="is_main")
show(table="held_values", rows=1)
show(message="Record", label="record {offset}", colour="generation")
show(message="AddPoints", label="write_label")
show(message="Written", label="written_label")
show(message="CommitOffset", label="commit offset {offset}", colour="generation")
show(message="CommitFailed", label="commit failed")

def lanes():
    return [KAFKA, FIRST, SECOND, DATABASE]

def no_role():
    return ""

def is_main(message):
    return message["kind"] not in ["Written", "CommitFailed"]

def write_label(offset):
    return ("+10 for record {}", offset)

def written_label(rows):
    return "ok" if rows else "0 rows"

def held_value():
    if me == KAFKA:
        return (("owner {} · offset {}", my.owner, my.group_offset), "", "", my.generation)
    if me != DATABASE:
        return None
    points = 10 * len(my.credits)
    text = ("{} points · offset {}", points, my.next_offset) if rule("offset-with-effect") else ("{} points", points)
    if repeated(my.credits):
        return (text, "counted twice", "bad")
    return (text, "", "", 3) if my.credits else (text, "", "open")

def held_values():
    if me in [KAFKA, DATABASE]:
        return [held_value()]
    return [] if my.working_on is None else [("record {}", my.working_on)]

def remark(message):
    if message["kind"] == "CommitOffset" and message["generation"] != my.generation:
        return ("refused", "", "gone")
    if message["kind"] == "AddPoints" and message["offset"] != my.next_offset and rule("offset-with-effect"):
        return ("", "no points added")
    return None

# The captions of steps, and the reason for a violation.

show(sentence="sentence")

def sentence(event, before, sent):
    kind, old, new = event["kind"], before.owner, my.owner
    if kind == "timeout_rebalance" and new != old:
        return {"says": ("{node} has waited too long for {node}, and gives the partition to {node}", me, old, new)}
    if kind == "timeout_rebalance":
        return {"says": ("{node} rebalances, but has no other consumer for the partition", me)}
    if kind == "CommitOffset" and event["generation"] != my.generation:
        return {"refuses": "the group has rebalanced since"}
    if kind == "CommitOffset" and my.group_offset > before.group_offset:
        return ("stores offset {}", my.group_offset)
    if kind == "Record":
        return ("begins work on record {}", my.working_on) if sent else {"ignores": "it knows a later assignment"}
    if kind == "Written":
        return ("has finished record {}", event["offset"]) if sent else {"ignores": "it is not working on that record"}
    if kind == "CommitFailed":
        return "undoes nothing"
    if kind == "AddPoints" and my.credits == before.credits:
        return ("is already at offset {}, so it adds nothing", my.next_offset)
    return "adds 10 points" if kind == "AddPoints" else None

def why_record_counts_once(everyone):
    return ("record {} has added its 10 points twice", repeated(everyone[DATABASE].credits)[0])
