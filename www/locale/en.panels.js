// The words that the page shares with its panels and its diagram, in English.

export default {
  "timeline.violated": "violated",
  "timeline.select": "Inspect {name}",

  "action.crash": "Crash",
  "action.restart": "Restart",

  "share.copied": "Copied.",
};
