"""Two saga coordinators: either instance may pick up an open saga, whose state is a row in a shared database."""

DATABASE, PAYMENT = 0, 1
cluster(nodes=["Saga table", "Payment", "Orders 1", "Orders 2"], messages_outrun_timers=True)
assert node_count() == 4, "The nodes are the saga table, Payment, and two instances of Orders."
budget(timers=1, crashes=1)

disk(status="running", version=1)  # The saga's row. Only its last step, the charge, is left.
disk(record=None)  # Payment.
memory(seen_status=None, seen_version=None, awaited=None)  # An instance: the row as it last read it.

# An instance of the coordinator. It acts only on what it has read from the row.

def action_pick_up():
    """The instance picks up the saga. It cannot know whether the other is dead or only slow."""
    if me > PAYMENT and my.awaited is None and my.seen_status is None:
        ask(DATABASE, Load())

def ask(node, request):
    my.awaited = node
    send(node, request)
    set_timer("deadline", 200)

def save(status):
    ask(DATABASE, Save(status=status, version=my.seen_version))

def on_Row(sender, status, version):
    if my.awaited != DATABASE:
        return
    my.seen_status, my.seen_version = status, version
    if status == "running":
        ask(PAYMENT, Charge())
    elif status == "undoing":
        ask(PAYMENT, Refund())
    else:
        my.awaited = None
        stop_timer("deadline")

def on_Charged(sender):
    if my.awaited == PAYMENT and my.seen_status == "running":
        save("committed")

def on_Refunded(sender):
    if my.awaited == PAYMENT and my.seen_status == "undoing":
        save("aborted")

def timeout_deadline():
    if my.awaited == PAYMENT and my.seen_status == "running":
        save("undoing")
        # An instance saves its decision before it acts. Without it a refunded order can still be committed.
        if not rule("save-before-acting"):
            send(PAYMENT, Refund())
    else:
        ask(DATABASE, Load())

# The database answers each request with the current row.

def on_Load(sender):
    send(sender, Row(status=my.status, version=my.version))

def on_Save(sender, status, version):
    # A save needs the version that its instance read. Without it a slow instance overwrites the other's progress.
    if version == my.version or not rule("versioned-saga"):
        my.status = status
        my.version += 1
    send(sender, Row(status=my.status, version=my.version))

# Payment ignores repeats, and a charge that arrives after its refund.

def on_Charge(sender):
    if my.record != "refunded":
        my.record = "charged"
        send(sender, Charged())

def on_Refund(sender):
    my.record = "refunded"
    send(sender, Refunded())

# What must hold.

def is_consistent(everyone):
    due = {"committed": "charged", "aborted": "refunded"}.get(everyone[DATABASE].status)
    return due is None or everyone[PAYMENT].record == due

def always_row_matches_payment(everyone):
    """A committed order is paid, and an aborted order is not."""
    return is_consistent(everyone)

def eventually_saga_ends(everyone):
    """The saga is committed or aborted in the end."""
    return everyone[DATABASE].status in ["committed", "aborted"]

def sometimes_saga_committed(everyone):
    """The saga is committed in some run."""
    return everyone[DATABASE].status == "committed"

def sometimes_both_ask_payment(everyone):
    """The version does not keep both instances from calling Payment."""
    return len([node for node in everyone if node.awaited == PAYMENT]) == 2

# The figure. Nothing from here on changes a run.

COLOURS = {"running": 1, "undoing": 4, "committed": 2, "aborted": 2, "charged": 3, "refunded": 4}

show(arrange="lanes", order="lanes", role="no_role", band="held_value", stamp="remark", table="held_values", rows=1)
show(message="Load", label="SELECT")
show(message="Row", label="row_label", colour="status_colour")
show(message="Save", label="save_label", colour="status_colour")
show(message="Charge", label="charge")
show(message="Charged", label="done")
show(message="Refund", label="refund")
show(message="Refunded", label="undone")
show(main="is_main")

def lanes():
    return [2, DATABASE, 3, PAYMENT]

def no_role():
    return ""

def is_main(message):
    return message["kind"] not in ["Load", "Refunded"]

def status_colour(status):
    return COLOURS[status]

def row_label(version):
    return ("v{}", version)

def save_label(status, version):
    return ("{} (v{})", status, version)

def held_value(nodes):
    if me == PAYMENT:
        return ("unpaid", "", "open") if my.record is None else (my.record, "", "", COLOURS[my.record])
    if me != DATABASE:
        return None
    text = ("{} (v{})", my.status, my.version)
    if not is_consistent(nodes):
        return (my.status, "unpaid" if my.status == "committed" else "paid", "bad", COLOURS[my.status])
    return (text, "", "", COLOURS[my.status])

def held_values(nodes):
    return [held_value(nodes)] if me <= PAYMENT else []

def remark(message):
    if message["kind"] == "Save" and message["version"] != my.version and rule("versioned-saga"):
        return ("refused", "", "gone")
    return None

# The captions of steps, and the reason for a violation.

show(sentence="sentence")

def sentence(event, before, sent):
    if me > PAYMENT:
        return instance_sentence(event, sent)
    kind = event["kind"]
    if kind == "Save" and my.version == before.version:
        return {"refuses": ("the row is already at version {}", my.version)}
    if kind == "Save":
        return "saves the new status" if event["version"] == before.version else "overwrites a newer status"
    if kind == "Charge" and my.record == "refunded":
        return {"refuses": "its undo is already recorded"}
    if kind == "Charge":
        return "charges the card" if before.record is None else "has already done the step"
    if kind == "Refund" and before.record != "charged":
        is_new = before.record is None
        return "records the undo although there is nothing to undo" if is_new else "has already undone the step"
    return {"Load": "reads the row", "Refund": "refunds the charge"}.get(kind)

def instance_sentence(event, sent):
    kind = event["kind"]
    if kind == "action_pick_up" and sent:
        return {"says": ("{node} picks up the saga, and asks for its row", me)}
    if kind == "timeout_deadline":
        clause = "reads the row again" if sent[0]["kind"] == "Load" else "tries to save its decision to undo"
        return {"says": ("{node} gets no answer in time, and {}", me, "refunds at once" if len(sent) == 2 else clause)}
    if kind == "Row" and sent:
        return "finds the saga running" if my.seen_status == "running" else "finds that the saga must be undone"
    if kind == "Row" and my.awaited is None and event["status"] in ["committed", "aborted"]:
        return "finds that the saga has ended"
    if kind in ["Charged", "Refunded"]:
        return "tries to end the saga" if sent else {"ignores": "it no longer waits for this answer"}
    return None

def why_row_matches_payment(everyone):
    if everyone[DATABASE].status == "committed":
        return ("the order is committed, but {node} has refunded it", PAYMENT)
    return ("the order is aborted, but {node} keeps the money", PAYMENT)
