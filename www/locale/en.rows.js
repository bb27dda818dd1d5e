// The words of the figures in rows, in English.

export default {
  "rows.folded": "click a range to unfold it",
  "rows.foldedBy": "folded by {period}: click a range",
  "rows.opened": "click to fold again",
  "rows.fold": "Entries {range}",
  "rows.upTo": "to {index}",
  "rows.enlarged": "{node}, enlarged",
  "rows.tally": "{node}: {name}",
  "rows.lags": "lags behind",
  "rows.conflict": "{range} in conflict with the leader",
};
