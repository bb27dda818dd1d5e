/* The design `duelling`. Each proposer has at most one message in flight, from it or to it. */
#include "fair.pml"
mtype = { Prepare, Promise, Accept, Refuse, Nothing };
mtype flying[3] = Prepare;
byte carried[3], promised, accepted;
inline deliver(p) {
  if
  :: flying[p] == Prepare -> promised = p; carried[p] = accepted; flying[p] = Promise
  :: flying[p] == Promise -> carried[p] = (carried[p] -> carried[p] : p); flying[p] = Accept
  :: flying[p] == Accept && promised == p -> accepted = carried[p]; flying[p] = Nothing
  :: flying[p] == Accept && promised != p -> flying[p] = Refuse
  :: flying[p] == Refuse -> flying[p] = (p == 1 || !RULE -> Prepare : Nothing)
  fi
}
FAIR(first, flying[1] != Nothing -> deliver(1))
FAIR(second, flying[2] != Nothing -> deliver(2))
ltl chosen { [] <> (accepted != 0) }
