/* busy.py. One ping is always in flight. */
#include "fair.pml"
bit job = 1, armed, due, finished;
FAIR(on_ping, if :: due && !RULE -> due = 0; job = 1 :: else fi)
FAIR(on_job, job -> job = 0; armed = 1)
FAIR(work, armed -> armed = 0; due = 1)
FAIR(finish, due -> due = 0; finished = 1)
ltl is_done { [] <> finished }
