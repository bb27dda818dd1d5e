#: task Pass the rumour on, but only once.
#: nodes 3
#: budget commands=1,duplicates=1
#: reach n1 told 1 and n2 told 1 and n3 told 1
#: readonly told
memory(told = 0)
def command_start(node):
    tell()
def on_Rumour(sender):
    #: solution
    if my.told == 0:
        tell()
    #: end
def tell():
    my.told += 1
    broadcast(Rumour())
def always_once(nodes):
    """No node tells the rumour twice."""
    return all(a.told <= 1 for a in nodes)
def eventually_all_or_none(nodes):
    """Wherever the rumour starts, every node tells it."""
    return len({a.told for a in nodes}) == 1
