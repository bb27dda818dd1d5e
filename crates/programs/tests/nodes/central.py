"""Every workload, with all that is to be kept at n0: correct, and no use where n0 is down.

A counter needs the argument `counter`. With the argument `each`,
every node keeps what it is told itself: wrong wherever nodes share something.
"""

import sys

from node import Node

is_alone = "each" in sys.argv
# A `read` does not say of which workload it is.
is_counter = "counter" in sys.argv
values, logs, committed = {}, {}, {}
items, numbers = [], []


def transact(steps):
    for step in steps:
        kind, key, value = step
        if kind == "append":
            values.setdefault(key, []).append(value)
        elif kind == "w":
            values[key] = value
        else:
            found = values.get(key)
            step[2] = list(found) if isinstance(found, list) else found
    return steps


def perform(body):
    kind, key = body["type"], body.get("key")
    if kind == "echo":
        return {"echo": body["echo"]}
    if kind == "generate":
        numbers.append(1)
        return {"id": len(numbers)}
    if kind == "txn":
        return {"txn": transact(body["txn"])}
    if "delta" in body:
        numbers.append(body["delta"])
    elif kind in ("add", "broadcast"):
        items.append(body.get("element", body.get("message")))
    elif kind == "read" and key is None:
        return {"messages": items, "value": sum(numbers) if is_counter else items}
    elif kind == "read":
        return {"value": values[key]} if key in values else {"type": "error", "code": 20}
    elif kind == "write":
        values[key] = body["value"]
    elif kind == "cas":
        if values.get(key) != body["from"]:
            return {"type": "error", "code": 22 if key in values else 20}
        values[key] = body["to"]
    elif kind == "send":
        logs.setdefault(key, []).append(body["msg"])
        return {"offset": len(logs[key]) - 1}
    elif kind == "poll":
        entries = {key: list(enumerate(logs.get(key, []))) for key in body["offsets"]}
        return {"msgs": {key: entries[key][at:] for key, at in body["offsets"].items()}}
    elif kind == "commit_offsets":
        committed.update(body["offsets"])
    elif kind == "list_committed_offsets":
        return {"offsets": {key: committed[key] for key in body["keys"] if key in committed}}
    return {}


def serve(node):
    def ask(request):
        if is_alone or node.id == node.ids[0]:
            node.reply(request, **perform(request["body"]))
        else:
            answer = lambda body: node.reply(request, **body["answer"])
            node.call(node.ids[0], "forward", answer, request=request["body"])

    for kind in "echo generate txn add broadcast read write cas send poll commit_offsets list_committed_offsets".split():
        node.on(kind)(ask)
    node.on("forward")(lambda request: node.reply(request, answer=perform(request["body"]["request"])))
    node.on("topology")(node.reply)
    node.run()


if __name__ == "__main__":
    serve(Node())
