/* Spin's weak fairness (pan -f) is for processes, so each message, timer and action is a process with one step.
   Faults are steps of a process that may stop at any time. RULE is 1 with the model's rule, and 0 without. */
#define FAIR(name, step) active proctype name() { do :: d_step { step; skip } od }
