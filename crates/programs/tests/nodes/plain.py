"""Echoes in real time, without a library. Its argument names what it does at `init`."""

import json
import sys

what = sys.argv[1]
init, greeted = None, set()


def say(dest, **body):
    line = json.dumps({"src": init["dest"], "dest": dest, "body": body})
    print(line, flush=True)


def reply(request, **fields):
    body = request["body"]
    say(request["src"], **{"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **fields})


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    assert isinstance(message["id"], int)
    if body["type"] == "echo":
        reply(message, echo=body["echo"], **({"by": init["dest"]} if what == "wordy" else {}))
    elif body["type"] != "init":
        greeted.add(message["src"])
        if len(greeted) == len(init["body"]["node_ids"]) + 1:
            reply(init)
    elif (init := message) and what == "talks":
        say("seq-kv", type="write", key="sum", value=0, msg_id=1)
        for other in body["node_ids"]:
            say(other, type="hello")
    elif what == "refuses":
        reply(init, type="error", code=13)
    else:
        assert what != "strict" or set(body) == {"type", "msg_id", "node_id", "node_ids"}
        reply(init)
