// The words that the page shares with its panels and its diagram, in English.

export default {
  "timeline.violated": "violated",
  "timeline.select": "Inspect {name}",

  "action.crash": "Crash",
  "action.restart": "Restart",

  "meters.label": "Measured over the whole cluster",
  "meters.unmet": "Goal not met now: “{name}”",
  "meters.of": "{value} of {of}",

  "share.copied": "Copied.",
};
