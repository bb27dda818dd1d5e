"""A node of a distributed system: one JSON message a line, over standard input and output.

It runs under Maelstrom and under `consensus-playground nodes`. Where the host offers its clock the node takes it:
time, timers and random numbers are then the host's, and the same seed gives the same run.
"""

import heapq
import json
import os
import random
import select
import sys
import time


class Node:
    def __init__(self):
        self.id = None  # such as "n0"
        self.ids = []  # of all nodes
        self.random = random.Random()
        self._handlers = {}
        self._answers = {}  # by the number of the request
        self._timers = []  # a heap of [when, number, what to do]
        self._numbers = 0
        self._shown = None
        self._host_time = None  # in milliseconds, where the clock is the host's

    # For programs.

    def on(self, kind):
        """Handles messages of this kind: `@node.on("echo")` above a function that takes the message."""
        return lambda handler: self._handlers.setdefault(kind, handler)

    def send(self, to, kind, /, **fields):
        """Sends a message."""
        self._write(to, {"type": kind, **fields})

    def call(self, to, kind, then, /, **fields):
        """Sends a request. `then` gets the body of the answer, if one comes."""
        self._answers[self._number()] = then
        self._write(to, {"type": kind, "msg_id": self._numbers, **fields})

    def reply(self, request, **fields):
        """Answers a request: with `type` where it is given, otherwise with its own type and `_ok`."""
        body = request["body"]
        answer = {"type": body["type"] + "_ok", **fields}
        if "msg_id" in body:
            self._write(request["src"], {**answer, "in_reply_to": body["msg_id"]})

    def refuse(self, request, code, text):
        """Answers with an error; the codes are Maelstrom's."""
        self.reply(request, type="error", code=code, text=text)

    def now(self):
        """The time in milliseconds."""
        return time.monotonic() * 1000 if self._host_time is None else self._host_time

    def after(self, delay, do):
        """Calls `do` after so many milliseconds, unless the timer that is returned is cancelled before."""
        timer = [self.now() + delay, self._number(), do]
        heapq.heappush(self._timers, timer)
        return timer

    def cancel(self, timer):
        """Cancels a timer; None is none."""
        if timer:
            timer[2] = None

    def log(self, *words):
        """Writes a line for people."""
        print(*words, file=sys.stderr, flush=True)

    def show(self, **view):
        """Shows something of the node's state on the playground's stage."""
        if view != self._shown:
            self._shown = view
            self.log(json.dumps({"view": view}))

    def save(self, state):
        """Writes what shall survive a crash, where the host gives each node a folder."""
        if folder := os.environ.get("NODE_FOLDER"):
            with open(os.path.join(folder, "state.new"), "w") as file:
                json.dump(state, file)
            os.replace(file.name, os.path.join(folder, "state.json"))

    def saved(self):
        """The state that was saved before a crash, or None."""
        file = os.path.join(os.environ.get("NODE_FOLDER", ""), "state.json")
        if "NODE_FOLDER" in os.environ and os.path.exists(file):
            with open(file) as saved:
                return json.load(saved)

    # The loop.

    def run(self):
        """Takes messages until there are no more."""
        rest = b""
        while True:
            self._fire()
            # Of the host's clock nothing is known until the next message.
            is_hosted = self._host_time is not None
            wait = None if is_hosted or not self._timers else self._timers[0][0] - self.now()
            if select.select([0], [], [], None if wait is None else max(0, wait / 1000))[0]:
                data = os.read(0, 1 << 16)
                if not data:
                    return
                *lines, rest = (rest + data).split(b"\n")
                for line in lines:
                    self._take(json.loads(line))

    def _take(self, message):
        body = message["body"]
        if body["type"] == "init":
            self._begin(message)
        self._host_time = message.get("time", self._host_time)
        if "in_reply_to" in body:
            answer = self._answers.pop(body["in_reply_to"], None)
            if answer:
                answer(body)
        elif body["type"] in self._handlers:
            self._handlers[body["type"]](message)
        elif body["type"] not in ("init", "wake"):
            self.refuse(message, 10, f"{body['type']} is not supported")
        if self._host_time is not None:
            # The host lets nothing happen until a node has said when it wants to be woken.
            self._fire()
            at = self._timers[0][0] if self._timers else None
            self._write("clock", {"type": "wake", "at": at})

    def _begin(self, message):
        body = message["body"]
        self.id, self.ids = body["node_id"], body["node_ids"]
        if "clock" in body:
            self._host_time = body["clock"]["now"]
            self.random.seed(body["clock"]["seed"])
            self.reply(message, clock=True)
        else:
            self.reply(message)
        # Numbers begin at the time, so that an answer to a request from before a crash fits no new one.
        self._numbers += int(self.now() * 1000)

    def _fire(self):
        while self._timers and (self._timers[0][2] is None or self._timers[0][0] <= self.now()):
            do = heapq.heappop(self._timers)[2]
            if do:
                do()

    def _number(self):
        self._numbers += 1
        return self._numbers

    def _write(self, to, body):
        sys.stdout.write(json.dumps({"src": self.id, "dest": to, "body": body}) + "\n")
        sys.stdout.flush()
