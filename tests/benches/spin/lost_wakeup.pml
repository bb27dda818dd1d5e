/* lost_wakeup.py */
#include "fair.pml"
bit config = 1, job = 1, ready, waiting, finished;
FAIR(on_config, config -> config = 0; ready = 1; finished = waiting)
FAIR(on_job, job -> job = 0; finished = ready; waiting = RULE)
ltl is_done { [] <> finished }
