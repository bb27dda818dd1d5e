// The words of the panels and the diagram, in English.

export default {
  "timeline.label": "Space-time diagram: the current step",
  "timeline.value": "{ms}, step {index} of {length}: {text}",
  "timeline.beginning": "The beginning: nothing has happened yet.",
  "timeline.action": "step {index}",
  "timeline.crashed": "crashed",
  "timeline.paused": "paused",
  "timeline.cut": "partition",
  "timeline.open": "open",
  "timeline.snapshot": "snapshot",
  "timeline.gave-up": "gave up",
  "timeline.violated": "violated",
  "timeline.select": "Inspect {name}",
  "timeline.zoomIn": "Zoom in",
  "timeline.zoomOut": "Zoom out",
  "timeline.branches": "Branches",
  "timeline.branch": "branch {branch}",
  "timeline.branchGo": "Go to branch {branch}",
  "timeline.branchPresent": "Branch {branch}, the present one",

  "inspector.paused": "paused",

  "action.crash": "Crash",
  "action.restart": "Restart",

  "meters.label": "Measured over the whole cluster",
  "meters.unmet": "Goal not met now: “{name}”",
  "meters.of": "{value} of {of}",

  "share.copied": "Copied.",
};
