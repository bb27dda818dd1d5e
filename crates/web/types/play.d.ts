// Written from the Rust types by their tests; do not edit.

export type GoalView = { id: string, title: Words, hint: Words, rulesOff: Array<string>,
/**
 * False if the solution needs no rule off, or if the user has reached the goal without that.
 */
needsRuleOff: boolean,
/**
 * The ids of the moves that the challenge's solution uses.
 */
moves: Array<string>,
/**
 * The step at which the goal was reached; `None` if it was not reached up to the current step.
 */
reachedAt: number | null,
};

export type MoveView = { id: string, title: Words,
/**
 * Tells the alternatives of a move apart, such as a crash and the restart on the same button.
 */
alternative: number, isPossible: boolean,
};

/**
 * The moves that the scenario offers and the state of its goals, at the current step.
 */
export type PlayView = { moves: Array<MoveView>, goals: Array<GoalView>,
/**
 * The scenario's explanation of why the user's attempt has failed; `None` if no setback applies.
 */
setback: Words | null,
/**
 * The longest failure explanation, for which the page reserves space; empty if the scenario has none.
 */
longestSetback: Words,
/**
 * True if the goals have not been checked up to the present step yet. Each call checks more steps.
 */
isPending: boolean,
};

export type SituationView = {
/**
 * The sentences that describe the situation; empty unless the run is in a steady state at the current
 * step.
 */
sentences: Array<string>,
/**
 * The clause within `sentences` that says what fails; `None` if there is no such clause.
 */
failure: string | null,
/**
 * True if the run is stuck or no node changes any more, so that later steps show nothing new.
 */
isSettled: boolean,
/**
 * True while the assessment is unfinished. Each call runs another slice of its experiments.
 */
isPending: boolean,
};

/**
 * A text in every language that the page speaks; the reader refuses a chapter that lacks one.
 */
export type Words = {
/**
 * English.
 */
en: string,
/**
 * Simplified Chinese.
 */
zh: string,
};
