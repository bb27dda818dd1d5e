// The words that the page shares with its panels and its diagram, in English.

export default {
  "timeline.cut": "partition",
  "timeline.violated": "violated",
  "timeline.select": "Inspect {name}",
  "timeline.branches": "Branches",
  "timeline.branch": "branch {branch}",
  "timeline.branchOrigin": "leaves branch {branch} at step {index}",
  "timeline.branchGo": "Go to branch {branch}",

  "action.crash": "Crash",
  "action.restart": "Restart",

  "meters.label": "Measured over the whole cluster",
  "meters.unmet": "Goal not met now: “{name}”",
  "meters.of": "{value} of {of}",

  "share.copied": "Copied.",
};
