// The texts around the sentence of a step, in English.

export default {
  "caption.violation": "Invariant violated: {why}",
  "caption.note": "Note at step {index}: {text}",
  "caption.answer": "Show the answer",
  "caption.held": "at step {index}",
  "caption.rule": "rule {name}",
  "caption.missedRule": "rule {name} is off",
  "caption.missedRuleText": "This rule would have applied here: {text}",
  "caption.quiet": "Nothing more happens by itself.",
  "caption.makeMove": "Choose a move.",
  "caption.clickNode": "Click a node to act on it.",

  "meters.label": "Measured over the whole cluster",
  "meters.unmet": "Goal not met now: “{name}”",
  "meters.of": "{value} of {of}",
};
