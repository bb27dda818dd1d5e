"""Replacing a file: a program saves new contents, so that a crash leaves the old file or the new one."""

# All nodes are one machine. A write in flight is not on the disk yet, and such writes arrive in any order.
PROGRAM, DIRECTORY, OLD_FILE, NEW_FILE = 0, 1, 2, 3
settings(
    failure=["power", "process"],  # What a crash is. A power failure may lose writes in flight, a process crash cannot.
)
cluster(nodes=["Program", "Directory", "Old file", "New file"], may_crash=[PROGRAM])
cluster(crash_loses_messages=failure == "power")
assert node_count() == 4, "The nodes are a program, a directory, the old file and the new file."
budget(crashes=1)

memory(awaited=None)  # The program: the change that it is flushing.
memory(has_restarted=False, found=None)  # The contents that it has read after a crash.
disk(has_reported=False)  # Stands for the user, who remembers that the program said “saved”.
disk(handed_over=set())  # The changes that the operating system has got from the program.
disk(changes=set(), is_reopened=False)  # The directory and each file: the changes that are on the disk.

# The program makes one call at a time.

def on_start():
    my.has_restarted = is_restart()

def calls_of_a_save():
    # The program writes a temporary file, and renames it. Without it a crash leaves the only copy empty.
    if rule("write-temp-file"):
        return ["write", "rename", "report"]
    return ["truncate", "write", "report"]

def is_next(call):
    if me != PROGRAM or my.has_restarted or my.has_reported or my.awaited is not None:
        return False
    remaining = [other for other in calls_of_a_save() if other not in my.handed_over]
    return remaining[0] == call

def make_call(change, target, fsync):
    my.handed_over.add(change)
    my.awaited = change if fsync else None
    send(target, Change(change=change, fsync=fsync))

def action_truncate():
    """The program opens the old file for writing, which empties it."""
    if is_next("truncate"):
        make_call("truncate", OLD_FILE, fsync=False)

def action_write():
    """The program writes the new contents."""
    if is_next("write"):
        target = NEW_FILE if "rename" in calls_of_a_save() else OLD_FILE
        # The program flushes the file before it goes on. Without it the rename can reach the disk before the contents.
        make_call("write", target, fsync=rule("fsync-file"))

def action_rename():
    """The program gives the temporary file the old file’s name."""
    if is_next("rename"):
        # The program flushes the directory before it reports success. Without it the old file can return.
        make_call("rename", DIRECTORY, fsync=rule("fsync-directory"))

def on_FsyncDone(sender, change):
    if change == my.awaited:
        my.awaited = None

def action_report():
    """The program tells its user that the file is saved."""
    if is_next("report"):
        my.has_reported = True

def action_reopen(everyone):
    """The restarted program reads the file."""
    if me != PROGRAM or not my.has_restarted or my.found is not None:
        return
    on_disk = {change for node in everyone for change in node.changes}
    if failure == "process" and on_disk != my.handed_over:
        return  # The operating system has survived, so a read sees all that the program wrote.
    for node in everyone:
        node.is_reopened = True  # No write from before the crash can arrive later.
    my.found = contents(everyone[named_file(everyone)])

# The disk.

def on_Change(sender, change, fsync):
    if not my.is_reopened:
        my.changes.add(change)
        if fsync:
            send(sender, FsyncDone(change=change))

def named_file(everyone):
    return NEW_FILE if everyone[DIRECTORY].changes else OLD_FILE

def contents(file):
    if "write" in file.changes:
        return "new"
    return "old" if file.id == OLD_FILE and not file.changes else "empty"

# What must hold.

def always_old_or_new(everyone):
    """After a crash, the file has its old or its new contents."""
    return everyone[PROGRAM].found != "empty"

def always_saved_stays(everyone):
    """Once the program has reported success, the old contents never return."""
    return not (everyone[PROGRAM].has_reported and everyone[PROGRAM].found == "old")

def eventually_saved_or_reopened(everyone):
    """In the end the program has saved the file, or has read it after a crash."""
    return everyone[PROGRAM].has_reported or everyone[PROGRAM].found is not None

def sometimes_file_saved(everyone):
    """The program reports success in some run."""
    return everyone[PROGRAM].has_reported

def sometimes_temp_file_left(everyone):
    """A crash can leave the temporary file behind."""
    return everyone[PROGRAM].found == "old" and contents(everyone[NEW_FILE]) == "new"

# The figure. Nothing from here on changes a run.

LANES = [DIRECTORY, PROGRAM, NEW_FILE, OLD_FILE]
show(arrange="lanes", order="LANES", role="no_role", band="held_value", stamp="remark")
show(message="Change", label="change_label", colour="change_colour")
show(message="FsyncDone", label="on disk")
show(main="is_main", table="held_values", rows=1)

def no_role():
    return ""

def is_main(message):
    return message["kind"] != "FsyncDone"

def change_label(change, fsync):
    if change == "truncate":
        return "O_TRUNC"
    if change == "write":
        return "write(), fsync()" if fsync else "write()"
    return "rename(), fsync()" if fsync else "rename()"

def change_colour(change):
    return 3 if change == "truncate" else 2

def contents_cell(held):
    if held == "empty":
        return ("0 bytes", "", "open")
    return ("old contents", "", "", 1) if held == "old" else ("new contents", "", "", 2)

def held_value(nodes):
    if me == DIRECTORY:
        return ("name → new file", "", "", 2) if my.changes else ("name → old file", "", "", 1)
    if me == NEW_FILE and not rule("write-temp-file") and not my.changes:
        return None
    if me != PROGRAM:
        return contents_cell(contents(nodes[me]))
    if my.found == "empty":
        return ("0 bytes", "data gone", "bad")
    if my.found == "old" and my.has_reported:
        return ("old contents", "save lost", "bad")
    if my.found is not None:
        return contents_cell(my.found)
    if my.awaited is not None:
        return ("in fsync", "", "open")
    return ("ok", "", "", 2) if my.has_reported and not my.has_restarted else None

def held_values(nodes):
    cell = held_value(nodes)
    return [cell] if cell else []

def remark(message):
    return ("obsolete", "", "gone") if my.is_reopened and me != PROGRAM else None

# The captions of steps, and the reasons for violations.

show(sentence="sentence")

def sentence(event, before):
    if me == PROGRAM:
        return program_sentence(event["kind"], before)
    if event["kind"] != "Change":
        return None
    return {"ignores": "this write is from before the crash"} if my.is_reopened else "now has this change on the disk"

def program_sentence(kind, before):
    if kind == "crash" and failure == "power":
        return {"says": ("The power fails: {node} loses its memory, and writes in flight may never arrive", me)}
    if kind == "crash":
        return {"says": ("The process of {node} dies. The operating system still completes its writes", me)}
    if my.awaited is None and before.awaited is not None:
        return "returns from fsync"
    if my.found != before.found and my.found is not None:
        return {"says": ("{node} opens the file by its name, and finds {}", me, contents_cell(my.found)[0])}
    if my.handed_over == before.handed_over and my.has_reported == before.has_reported:
        return None
    if kind == "action_truncate":
        return {"says": ("{node} opens the old file for writing, which empties it", me)}
    if kind == "action_write":
        if my.awaited:
            return {"says": ("{node} writes the new contents, and calls fsync", me)}
        return {"says": ("{node} writes the new contents, without fsync", me)}
    if kind == "action_rename":
        if my.awaited:
            return {"says": ("{node} renames the file, and calls fsync on the directory", me)}
        return {"says": ("{node} renames the file, and does not flush the directory", me)}
    return {"says": ("{node} reports that the file is saved", me)} if kind == "action_report" else None

def why_old_or_new(everyone):
    return "the name leads to an empty file"

def why_saved_stays(everyone):
    return "the save was reported, but the name leads to the old contents"
