// The words of the figure of SQL sessions, in English.

export default {
  "sessions.shownSteps": "Steps {first} to {last} of {count}",
  "sessions.send": "Let {name} send {statement}",
  "sessions.sendNow": "Send this statement now",
  "sessions.locks": "Locks",
  "sessions.locksBefore": "Locks, just before the rollback",
  "sessions.moreLines": "Locks on {count|further index|further indexes}",
  "sessions.gap": "A bar locks a gap, and blocks only inserts",
  "sessions.predicate": "P and dashes: reads, which block nobody",
  "sessions.exclusive": "X: exclusive",
  "sessions.shared": "S: shared",
  "sessions.waits": "waits",
  "sessions.waitsFor": "waits for {mode}",
  "sessions.waitsToInsert": "waits to insert",
  "sessions.whoWaits": "Who waits for whom",
  "sessions.cycle": "A cycle: nobody can go on.",
  "sessions.committed": "Committed rows",
  "sessions.noRows": "no rows",
  "sessions.moreRows": "and {count} more",
  "sessions.everyOrder": "Try every order: {result}",
  "sessions.table": "All levels, anomalies…",
  "sessions.legend":
    "Each cell opens a test from Martin Kleppmann’s Hermitage, with its own SQL. ✓ prevented, though the run may show another anomaly · ✗ occurs · R/O prevented only if the reader does not write. A level’s name opens the figure’s SQL at that level.",
};
