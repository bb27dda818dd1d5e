"""Does one thing that no node may do, or that is worth a remark: the one that its argument names."""

import json
import sys


def say(src, dest, **body):
    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)


what = sys.argv[1]
kept = None
for line in sys.stdin:
    message = json.loads(line)
    body, client, me = message["body"], message["src"], message["dest"]
    answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "init":
        say(me, client, **answer)
    elif what == "exits":
        print("the last words", file=sys.stderr)
        sys.exit(3)
    elif what == "prints":
        print("got a message")
    elif what == "strays":
        say(me, "n7", type="echo")
    elif what == "mistypes":
        say(me, client, **{**answer, "type": "echo"})
    elif what == "omits":
        say(me, client, **answer)
    elif what == "forges":
        say("n1", client, **answer, echo=body["echo"])
    elif "=" in what:
        field, value = what.split("=")
        envelope = {"src": me, "dest": client, field: json.loads(value)}
        print(json.dumps({**envelope, "body": {**answer, "echo": body["echo"]}}), flush=True)
    elif what == "mutters":
        say(me, client, type="echo_ok", echo=body["echo"])
    elif what == "lags":
        print("one behind", file=sys.stderr)
        if kept:
            say(me, client, **kept)
        kept = {**answer, "echo": body["echo"]}
