// The words of moves and goals, in English.

export default {
  "play.insert": "Insert after step {index}",
  "play.moves": "Your move",
  "play.more": "More",
  "play.impossible": "Not possible at this step",
  "play.goals": "Can you…?",
  "play.goal": "Can you {title}?",
  "play.state.open": "hint",
  "play.state.shown": "shown",
  "play.state.earlier": "earlier run",
  "play.ticked": "Done:",
  "play.reached": "Goal reached: {titles} ({count}).",
  "play.ruleOff": "Switch off “{name}”",
  "play.ruleOn": "Switch “{name}” back on",
  "play.showMe": "Show me",
  "play.changed": "This run differs from the solution.",
  "play.solving": "Watch how to {title}.",
  "play.solved": "That is how to {title}.",
  "play.back": "Back to my run",
  "play.mistake": "The scenario has an error in line {line}: {why}",
};
