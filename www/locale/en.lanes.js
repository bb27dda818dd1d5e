// The words of the space-time figure, in English.

export default {
  "lanes.past": "causal past",
  "lanes.concurrent": "concurrent",
  "lanes.future": "causal future",
  "lanes.legend": "< = > compare with the highlighted vector",
  "lanes.before": "before the cut",
  "lanes.after": "after the cut",
  "lanes.orphan": "received before the cut, sent after it",
  "lanes.consistent": "consistent cut",
  "lanes.inconsistent": "inconsistent cut",
  "lanes.starts": "starts, records",
  "lanes.records": "records",
  "lanes.partition": "partition",
  "lanes.violation": "violation",
  "lanes.lasted": "{what} for {ms} ms",
  "lanes.uneven": "not to scale",
  "lanes.ms": "{ms} ms",
  "lanes.prefix": "prefix",
  "lanes.prefixOnce": "prefix: happens once",
  "lanes.loop": "loop: repeats for ever",
  "lanes.stuck": "stuck for ever",
};
