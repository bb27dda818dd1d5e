// The words of the diagram below the stage, in English.

export default {
  "timeline.label": "Space-time diagram: the current step",
  "timeline.value": "{ms}, step {index} of {length}: {text}",
  "timeline.beginning": "The beginning: nothing has happened yet.",
  "timeline.action": "step {index}",
  "timeline.crashed": "crashed",
  "timeline.paused": "paused",
  "timeline.snapshot": "snapshot",
  "timeline.zoomIn": "Zoom in",
  "timeline.zoomOut": "Zoom out",
  "timeline.branchPresent": "Branch {branch}, the present one",
  "timeline.cut": "partition",
  "timeline.branchGo": "Go to branch {branch}",
  "timeline.branchOrigin": "leaves branch {branch} at step {index}",
  "timeline.branches": "Branches",
  "timeline.branch": "branch {branch}",
  "bar.diagramHeight": "Height of the diagram",
  "timeline.arrives": "{from}’s “{what}” reaches {to}",
  "timeline.isLost": "{from}’s “{what}” for {to} is lost",
};
