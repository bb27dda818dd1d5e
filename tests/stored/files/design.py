"""A guest orders a dish, and the cook serves only soup."""
cluster(nodes=["cook", "guest"])
budget(crashes=0)
memory(dish=None, served=False)
ghost(orders=0)
def action_order():
    if me == 1 and my.dish is None:
        my.dish = choose(["soup", "rice"])
        ghost.orders += 1
        send(0, Order(dish=my.dish))
def on_Order(sender, dish):
    if dish == "soup":
        send(sender, Served())
def on_Served(sender):
    my.served = True
def always_one_order(everyone):
    return ghost.orders <= 1
def sometimes_rice(everyone):
    return everyone[1].dish == "rice"
def eventually_served(everyone):
    return everyone[1].served
