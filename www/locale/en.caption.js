// The texts around the sentence of a step, in English.

export default {
  "caption.note": "Note at step {index}: {text}",
  "caption.answer": "Show the answer",
  "caption.held": "at step {index}",
  "caption.rule": "Rule: {text}",
  "caption.missedRule": "This rule is off: {text}",
  "caption.quiet": "Nothing more happens by itself.",
  "caption.makeMove": "Choose a move.",
  "caption.clickNode": "Click a node to act on it.",
};
