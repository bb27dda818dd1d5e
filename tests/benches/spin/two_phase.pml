/* two_phase.py on SIZE nodes: a process for each participant and the messages from and to it. */
#define NO 1
#define YES 2
byte vote[SIZE], votes[SIZE], decision[SIZE];
bit voting[SIZE], deciding[SIZE];
hidden byte k, seen;
#define me (_pid + 1)
inline check() {
  seen = 0;
  for (k : 0 .. SIZE - 1) { seen = seen | decision[k] };
  assert(seen != (NO | YES))
}
active [SIZE - 1] proctype participant() {
  do
  :: d_step { !vote[me] -> vote[me] = NO; voting[me] = 1 }
  :: d_step { !vote[me] -> vote[me] = YES; voting[me] = 1 }
  :: d_step { voting[me] -> voting[me] = 0; votes[me] = vote[me];
       seen = YES;
       for (k : 1 .. SIZE - 1) { seen = seen & votes[k] };
       if
       :: !decision[0] && (vote[me] == NO || seen) ->
          decision[0] = vote[me];
          for (k : 1 .. SIZE - 1) { deciding[k] = 1 };
          check()
       :: else
       fi }
  :: d_step { deciding[me] -> deciding[me] = 0; decision[me] = decision[0]; check() }
  od
}
