/* starvation.py. An action is possible while it would change something. */
#include "fair.pml"
bit locked = 1, served;
FAIR(lock, !locked && (served || !RULE) -> locked = 1)
FAIR(unlock, locked -> locked = 0)
FAIR(serve, !locked && !served -> served = 1)
ltl both { ([] <> served) && ([] <> !locked) }
