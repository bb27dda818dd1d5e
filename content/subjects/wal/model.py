"""Write-ahead log: a database logs each change before it writes the page, and recovers after a power failure."""

# The last three nodes are one machine. A crash of the database is a power failure. A write in flight is not on the
# disk yet: such writes arrive in any order, and a power failure loses any of them.
CLIENT, DATABASE, LOG, DATA = 0, 1, 2, 3
cluster(nodes=["Client", "Database", "Log file", "Data file"], may_crash=[DATABASE], crash_loses_messages=True)
assert node_count() == 4, "The nodes are a client, a database, its log file and its data file."
settings(
    transfers=1,  # How many transfers the client requests.
    trusts_ok=1,  # With 0, the client does not rely on an ok, so a transfer may be lost as a whole.
)
budget(crashes=2)

TOTAL, AMOUNT = 100, 10
OPENING = {"A": TOTAL, "B": 0}  # Each account has a page of its own.

disk(asked=0, confirmed=0)  # The client: its requests, and the highest balance of B that came with an ok.
memory(balances=None, queued=0, number=None)  # The database. It has no balances until it has recovered.
memory(unlogged=set(), unstored=set(), log_state="in use")  # The writes that the database waits for.
disk(records={}, pages=OPENING, newest=(0, 0))  # The log file; the data file; the newest number that a file has seen.

# The client.

def action_transfer():
    """The client requests a transfer of 10 from A to B."""
    if me == CLIENT and my.asked < transfers:
        my.asked += 1
        send(DATABASE, Transfer())

def on_Committed(sender, balance):
    my.confirmed = max(my.confirmed, balance)

# The database runs one transfer at a time. The log record of a transfer has a block for each page.

def on_start():
    if me == DATABASE:
        my.number = (nonce(), 0)  # Numbers keep rising after a restart.
        my.balances = None if is_restart() else dict(OPENING)

def on_Transfer(sender):
    my.queued += 1
    begin_if_idle()

def is_idle():
    return my.balances is not None and not my.unlogged and not my.unstored and my.log_state == "in use"

def begin_if_idle():
    if my.queued > 0 and is_idle():
        my.queued -= 1
        my.number = (my.number[0], my.number[1] + 1)
        change("A", my.balances["A"] - AMOUNT)
        change("B", my.balances["B"] + AMOUNT)
        # The reply waits until the whole record is on the disk. Without it a power failure loses a confirmed transfer.
        if not rule("flush-before-reply"):
            send(CLIENT, Committed(balance=my.balances["B"]))

def change(page, new):
    send(LOG, Append(number=my.number, page=page, old=my.balances[page], new=new))
    my.unlogged.add(page)
    my.balances[page] = new
    # A page is written only after its change is in the log. Without it half a transfer stays, and cannot be undone.
    if not rule("log-before-page"):
        write_page(page)

def write_page(page):
    my.unstored.add(page)
    send(DATA, Store(number=my.number, page=page, value=my.balances[page]))

def on_Appended(sender, number, page):
    if number == my.number and page in my.unlogged:
        my.unlogged.remove(page)
        if not my.unlogged and rule("flush-before-reply"):
            send(CLIENT, Committed(balance=my.balances["B"]))
        if rule("log-before-page"):
            write_page(page)
        begin_if_idle()

def on_Stored(sender, number, page):
    if number == my.number:
        my.unstored.discard(page)
        clear_log_if_due()
        begin_if_idle()

# Recovery. The log has values and not differences, so replaying a record twice does no harm.

def action_recover(everyone):
    """The restarted database reads both files, and replays the log."""
    if me == DATABASE and my.balances is None:
        log, data = everyone[LOG], everyone[DATA]
        log.newest, data.newest = my.number, my.number  # No write from before the power failure can arrive later.
        my.balances = dict(data.pages)
        for number in sorted(log.records):
            replay(log.records[number])
        for page in OPENING:
            if my.balances[page] != data.pages[page]:
                write_page(page)
        my.log_state = "replayed" if log.records else "in use"
        clear_log_if_due()
        begin_if_idle()

def is_whole(record):
    return len(record) == len(OPENING)  # A real record has a length and a checksum for this test.

def replay(record):
    for page, (old, new) in record.items():
        # Recovery redoes only whole records. Without it half a batch is replayed.
        if is_whole(record) or not rule("skip-torn-record"):
            my.balances[page] = new
        # Recovery restores the old values of a torn record. Without it a page that was written early stays changed.
        elif rule("undo-torn-record"):
            my.balances[page] = old

def clear_log_if_due():
    # Recovery clears the log only after its pages are on the disk. Without it a second power failure loses a page.
    if my.log_state == "replayed" and (not my.unstored or not rule("clear-log-last")):
        my.log_state = "clearing"
        send(LOG, Clear(number=my.number))

def on_Cleared(sender, number):
    if number == my.number:
        my.log_state = "in use"
        begin_if_idle()

# The files. An answer stands for the return of fsync.

def is_current(number):
    my.newest = max(my.newest, number)
    return number == my.newest

def on_Append(sender, number, page, old, new):
    if is_current(number):
        my.records.setdefault(number, {})[page] = (old, new)
        send(sender, Appended(number=number, page=page))

def on_Clear(sender, number):
    if is_current(number):
        my.records = {}
        send(sender, Cleared(number=number))

def on_Store(sender, number, page, value):
    if is_current(number):
        my.pages[page] = value
        send(sender, Stored(number=number, page=page))

# What must hold.

def is_half_done(balances):
    return balances is not None and sum(balances.values()) != TOTAL

def lacks_confirmed(everyone):
    balances = everyone[DATABASE].balances
    return trusts_ok == 1 and balances is not None and balances["B"] < everyone[CLIENT].confirmed

def always_whole_or_absent(everyone):
    """After recovery, each transfer is whole or absent: A and B add up to 100."""
    return not is_half_done(everyone[DATABASE].balances)

def always_confirmed_survives(everyone):
    """After recovery, the database has every transfer on whose ok the client relies."""
    return not lacks_confirmed(everyone)

def eventually_pages_stored(everyone):
    """In the end the database runs, and the data file has its balances."""
    return everyone[DATABASE].balances == everyone[DATA].pages

def sometimes_transfer_confirmed(everyone):
    """The client gets an ok in some run."""
    return everyone[CLIENT].confirmed > 0

def sometimes_unconfirmed_survives(everyone, messages):
    """A transfer can take effect although the client never gets an ok."""
    return everyone[DATA].pages["B"] > everyone[CLIENT].confirmed and not messages

# The figure. Nothing from here on changes a run.

LANES = [CLIENT, LOG, DATABASE, DATA]
show(arrange="lanes", order="LANES", role="no_role", band="held_value", stamp="remark")
show(message="Transfer", label="move 10")
show(message="Committed", label="ok")
show(message="Append", label="{page}: {old} → {new}", colour="block_colour")
show(message="Store", label="{page} = {value}", colour="page_colour")
show(message="Clear", label="clear")
show(message="Appended", label="on disk")
show(message="Stored", label="on disk")
show(message="Cleared", label="on disk")
show(main="is_main", table="held_values", rows=1)

def no_role():
    return ""

def is_main(message):
    return message["kind"] not in ["Appended", "Stored", "Cleared"]

def page_colour(page, value):
    """Each transfer has a colour."""
    return 1 + abs(value - OPENING[page]) // AMOUNT

def block_colour(page, new):
    return page_colour(page, new)

def balances_cell(balances, fault=""):
    text = ("A {}, B {}", balances["A"], balances["B"])
    if fault:
        return (text, fault, "bad")
    return (text, "", "open") if is_half_done(balances) else (text, "", "", page_colour("B", balances["B"]))

def log_cell():
    if not my.records:
        return ("empty", "", "open")
    record = my.records[max(my.records)]
    if is_whole(record):
        text = "whole record" if len(my.records) == 1 else ("{} records", len(my.records))
        return (text, "", "", page_colour("B", record["B"][1]))
    return ("half" if len(my.records) == 1 else ("{}½ records", len(my.records) - 1), "", "open")

def held_value(nodes):
    if me == CLIENT:
        return (("told: B {}", my.confirmed), "", "", page_colour("B", my.confirmed)) if my.confirmed else None
    if me == LOG:
        return log_cell()
    if me == DATA:
        return balances_cell(my.pages)
    if my.balances is None:
        return None
    if is_half_done(my.balances):
        return balances_cell(my.balances, "half done")
    return balances_cell(my.balances, "lost" if lacks_confirmed(nodes) else "")

def held_values(nodes):
    cell = held_value(nodes)
    return [cell] if cell else []

def remark(message):
    if me in [LOG, DATA] and message["number"] < my.newest:
        return ("obsolete", "", "gone")
    return None

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before, nodes, sent):
    kind = event["kind"]
    if me == DATABASE:
        return database_sentence(event, before, nodes, sent)
    if me == CLIENT and kind == "action_transfer" and sent:
        return {"says": ("{node} asks {node} to move 10 from A to B", me, DATABASE)}
    if me == CLIENT:
        return "learns that the transfer is done" if kind == "Committed" else None
    if kind == "crash":
        return "keeps its contents, but takes no writes"
    if kind not in ["Append", "Store", "Clear"]:
        return None
    if not sent:
        return {"ignores": "a later transfer or a recovery has made this write obsolete"}
    if kind == "Store":
        return ("now has {} = {} on the disk", event["page"], event["value"])
    if kind == "Clear":
        return "is now empty"
    return "now has the whole record" if is_whole(my.records[event["number"]]) else "has only half of the record"

def database_sentence(event, before, nodes, sent):
    kind, kinds = event["kind"], [message["kind"] for message in sent]
    if kind == "crash":
        return {"says": ("The power fails: {node} loses its memory, and writes in flight may never arrive", me)}
    if kind == "start":
        return {"says": ("The power is back. {node} must recover before it takes a transfer", me)}
    if kind == "action_recover":
        return recovery_sentence(nodes[LOG].records) if before.balances is None else None
    if "Append" in kinds:
        return {"does": "changes both balances in its memory", "rule": None}
    if kind == "Transfer":
        return "queues the request"
    if my.unlogged != before.unlogged:
        return "knows that this block is on the disk" if my.unlogged else "knows that the whole record is on the disk"
    if my.unstored != before.unstored:
        return ("knows that page {} is on the disk", event["page"])
    return "has finished its recovery" if my.log_state != before.log_state else None

def recovery_sentence(records):
    if not records:
        return {"says": ("{node} finds the log empty, and takes the pages as they are", me)}
    if is_whole(records[max(records)]):
        return {"says": ("{node} replays the log, whose last record is whole", me)}
    if not rule("skip-torn-record"):
        return {"says": ("{node} replays the log, although its last record is torn", me)}
    if not rule("undo-torn-record"):
        return {"says": ("{node} skips the torn record, but undoes nothing", me)}
    return {"says": ("{node} discards the torn record, and keeps the values from before that transfer", me)}

def why_whole_or_absent(everyone):
    balances = everyone[DATABASE].balances
    return ("A = {} and B = {} add up to {}, not 100", balances["A"], balances["B"], sum(balances.values()))

def why_confirmed_survives(everyone):
    told, has = everyone[CLIENT].confirmed, everyone[DATABASE].balances["B"]
    return ("{node} was told B = {}, but {node} has B = {}", CLIENT, told, DATABASE, has)
