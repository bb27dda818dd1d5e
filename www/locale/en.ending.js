// The words of a run's closing card, in English.

export default {
  "ending.label": "The point of this run",
  "ending.shows": "This run has shown",
  "ending.remedy": "The remedy:",
  "ending.isRemedy": "This run has shown the remedy.",
  "ending.watch": "Watch it with the remedy",
  "ending.read": "Read the full answer",
};
