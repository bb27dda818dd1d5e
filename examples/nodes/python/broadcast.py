"""Tells every node every message, also after a partition:

consensus-playground nodes -w broadcast --nemesis partition -- python3 broadcast.py
"""

from node import Node

AGAIN_MS = 200

node = Node()
messages = set()
neighbours = []
unheard = {}  # by neighbour, the messages that it has not yet acknowledged


@node.on("topology")
def topology(request):
    neighbours[:] = request["body"]["topology"][node.id]
    unheard.update({neighbour: set() for neighbour in neighbours})
    node.reply(request)
    node.show(messages=len(messages))
    node.after(AGAIN_MS, tell_again)


@node.on("broadcast")
def broadcast(request):
    learn([request["body"]["message"]], None)
    node.reply(request)


@node.on("read")
def read(request):
    node.reply(request, messages=sorted(messages))


@node.on("gossip")
def gossip(request):
    learn(request["body"]["messages"], request["src"])
    node.reply(request)


def learn(heard, teller):
    new = set(heard) - messages
    messages.update(new)
    node.show(messages=len(messages))
    for neighbour in neighbours:
        if neighbour != teller and new:
            unheard[neighbour] |= new
            tell(neighbour, new)


def tell(neighbour, some):
    def heard(_):
        unheard[neighbour] -= some

    node.call(neighbour, "gossip", heard, messages=sorted(some))


def tell_again():
    for neighbour in neighbours:
        if unheard[neighbour]:
            tell(neighbour, set(unheard[neighbour]))
    node.after(AGAIN_MS, tell_again)


node.run()
