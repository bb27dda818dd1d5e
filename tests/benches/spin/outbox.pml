/* The design `outbox`, with one loss and one crash. At most two equal messages are in flight. */
#include "fair.pml"
#define SHOP 0
#define BILLING 1
byte orders, placed[2], acks[2];
bit up[2] = 1, stored[2], charged[2], armed, drops = 1, crashes = 1;
#define POST(copies, wanted) copies = copies + (wanted && copies < 2)
inline on_placed(o) { placed[o] -> placed[o]--; charged[o] = charged[o] || up[BILLING]; POST(acks[o], up[BILLING]) }
inline on_ack(o) { acks[o] -> acks[o]--; stored[o] = stored[o] && !up[SHOP] }
FAIR(order, up[SHOP] && orders < 2 -> stored[orders] = RULE; armed = RULE; placed[orders]++; orders++)
FAIR(relay, armed -> POST(placed[0], stored[0]); POST(placed[1], stored[1]); armed = stored[0] || stored[1])
FAIR(on_placed0, on_placed(0))
FAIR(on_placed1, on_placed(1))
FAIR(on_ack0, on_ack(0))
FAIR(on_ack1, on_ack(1))
FAIR(restart_shop, !up[SHOP] -> up[SHOP] = 1; armed = stored[0] || stored[1])
FAIR(restart_billing, !up[BILLING] -> up[BILLING] = 1)
#define DROP(copies) :: d_step { drops && copies -> drops = 0; copies-- }
active proctype faults() {
  do
  DROP(placed[0]) DROP(placed[1]) DROP(acks[0]) DROP(acks[1])
  :: d_step { crashes -> crashes = 0; up[SHOP] = 0; armed = 0 }
  :: d_step { crashes -> crashes = 0; up[BILLING] = 0 }
  :: break
  od
}
ltl all_charged { [] <> (charged[0] + charged[1] == orders) }
