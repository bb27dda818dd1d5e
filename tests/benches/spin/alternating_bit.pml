/* The design `alternating-bit`, with two losses. A link holds three messages, and a full one takes no more. */
#include "fair.pml"
#define ITEMS 3
chan data = [3] of { bit };
chan acks = [3] of { bit };
bit started, armed;
byte sent, got, drops = 2;
hidden byte b;
inline post(link, value) { if :: len(link) < 3 -> link ! value :: else fi }
inline transmit() { if :: sent < ITEMS -> post(data, sent % 2); armed = RULE :: else -> armed = 0 fi }
FAIR(start, !started -> started = 1; transmit())
FAIR(again, armed -> transmit())
FAIR(on_data, data ? b -> got = got + (b == got % 2); post(acks, b))
FAIR(on_ack, acks ? b -> if :: b == sent % 2 -> sent++; transmit() :: else fi)
active proctype faults() {
  do
  :: d_step { drops && len(data) -> drops--; data ? _ }
  :: d_step { drops && len(acks) -> drops--; acks ? _ }
  :: break
  od
}
ltl all_arrive { [] <> (got == ITEMS) }
