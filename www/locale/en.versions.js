// The words of the figure of transactions, in English.

export default {
  "versions.levels": "Isolation level",
  "versions.store": "MVCC store",
  "versions.begin": "begin",
  "versions.snapshot": "snapshot",
  "versions.read": "read",
  "versions.write": "write",
  "versions.wait": "waits",
  "versions.commit": "commit",
  "versions.abort": "abort",
  "versions.skip": "skipped",
  "versions.old": "old version",
  "versions.uncommitted": "uncommitted",
  "versions.rolledBack": "rolled back",
  "versions.checker": "Schedule check",
  "versions.pending": "no verdict yet",
  "versions.interrupted": "interrupted",
  "versions.none": "no anomaly committed",
  "versions.serializable": "serializable",
  "versions.waitsFor": "waits for {holders}",
  "versions.takesSnapshot": "takes a snapshot",
  "versions.allLevels": "All levels,",
  "versions.allAnomalies": "anomalies…",
  "versions.earlier": "↑ {count} more in earlier steps",
  "versions.legend":
    "Each cell is a run with the present rules, and opens that run. ✓ prevented · ✗ occurs · R/O prevented only if the reader does not write · ? the run does not finish. A level’s name opens your own run at that level.",
};
