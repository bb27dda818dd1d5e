/* flapping.py */
#include "fair.pml"
bit leading;
FAIR(turn, leading = !leading || RULE)
ltl a_leader { <> [] leading }
