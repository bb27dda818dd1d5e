"""Small programs, right and wrong: the one that the argument names. What it leaves out, `central.py` does."""

import json
import sys

import central
from node import Node

node = Node()
what = sys.argv[1]
seen, store = [], {}


def case(name, *kinds):
    """Handles these kinds of request in the program of this name."""

    def register(handler):
        for kind in kinds if name == what else []:
            node.on(kind)(handler)
        return handler

    return register


def answer(name, kinds, **fields):
    case(name, *kinds.split())(lambda request: node.reply(request, **fields))


answer("null-messages", "read", messages=None)
answer("never-acknowledges", "broadcast add write cas send txn generate", type="error", code=10)
answer("never-swaps", "cas", type="error", code=22)
answer("text-code", "write", type="error", code="11")
answer("no-sum", "read", type="error", code=20)
answer("empty-transaction", "txn", txn=[])
answer("loses-all", "poll", msgs={})
answer("null-polls", "poll", msgs=None)
answer("text-sum", "read", value="7")


@case("id-is-msg-id", "generate")
def generate(request):
    node.reply(request, id=request["body"]["msg_id"])


@case("drops-half", "echo")
def echo(request):
    if request["body"]["msg_id"] % 2:
        node.reply(request, echo=request["body"]["echo"])


@case("long-log", "echo")
def log(request):
    node.log("x" * 5_000_000)
    node.reply(request, echo=request["body"]["echo"])


@case("forgets-zero", "broadcast", "read")
def truthy(request):
    seen.extend(filter(None, [request["body"].get("message")]))
    node.reply(request, messages=seen)


@case("gossips", "topology")
def gossip(request=None):
    for other in node.ids:
        node.send(other, "tell")
    node.after(200, gossip)
    if request:
        node.reply(request)


case("gossips", "tell")(lambda _: None)


@case("tells-once", "add", "read", "tell")
def tell_all(request):
    """Sends all that it holds after each addition, and never again."""
    body = request["body"]
    seen.extend(set(body.get("all", [body.get("element")])) - {None, *seen})
    node.reply(request, **({"value": seen} if body["type"] == "read" else {}))
    for other in node.ids if body["type"] == "add" else []:
        node.send(other, "tell", all=seen)


@case("stale-counter", "add", "read")
def count(request):
    def found(body):
        old = body.get("value", 0)
        if "delta" not in request["body"]:
            return node.reply(request, value=old)
        done = lambda body: node.reply(request) if body["type"] == "cas_ok" else count(request)
        fields = {"from": old, "to": old + request["body"]["delta"], "create_if_not_exists": True}
        node.call("seq-kv", "cas", done, key="sum", **fields)

    node.call("seq-kv", "read", found, key="sum")


def transact(request, read):
    for step in request["body"]["txn"]:
        if step[0] == "r":
            step[2] = read(step[1])
        else:
            store[step[1]] = step[2]
    node.reply(request, txn=request["body"]["txn"])


case("zero-for-missing", "txn")(lambda request: transact(request, lambda key: store.get(key, 0)))
case("misses-own", "txn")(lambda request: transact(request, lambda _: None))
case("keeps-nothing", "txn")(lambda request: store.clear() or transact(request, store.get))


@case("leader-only", "read", "write", "cas")
def lead(request):
    if node.id == node.ids[0]:
        node.reply(request, **central.perform(request["body"]))
    else:
        node.refuse(request, 11, "not the leader")


@case("no-code", "write")
def time_out(request):
    fields = central.perform(request["body"])
    node.reply(request, **({"type": "error"} if request["body"]["value"] % 2 else fields))


@case("short-lines", "poll", "send", "commit_offsets", "list_committed_offsets")
def short(request):
    fields = central.perform(request["body"])
    assert len(json.dumps(fields)) < 1000
    # One entry for each poll is enough.
    if "msgs" in fields:
        fields["msgs"] = {key: entries[:1] for key, entries in fields["msgs"].items()}
    node.reply(request, **fields)


central.serve(node)
