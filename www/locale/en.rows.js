// The words of the figures in rows and in a line, in English.

export default {
  "rows.folded": "folded: click to open",
  "rows.foldedBy": "folded by {period}: click to open",
  "rows.opened": "click to fold again",
  "rows.fold": "Entries {range}",
  "rows.upTo": "to {index}",
  "rows.lags": "lags behind",
  "rows.conflict": "{range} in conflict with the leader",
  "rows.outside": "outside the chain",
};
