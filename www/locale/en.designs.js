// The words around the table of designs, in English.

export default {
  "designs.title": "Which design survives what?",
  "designs.design": "Design",
  "designs.waiting": "…",
  "designs.searching": "searching…",
  "designs.holds": "holds",
  "designs.undecided": "undecided",
  "designs.hint": "Choose a ✗ to watch its shortest run.",
  "designs.lines": "What was searched",
  "designs.all": "All cells",
  "designs.failed": "The table could not be searched: {why}",
};
