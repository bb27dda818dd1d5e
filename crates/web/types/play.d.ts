// Written from the Rust types by their tests; do not edit.

export type GoalView = { id: string, title: Words, hint: Words, rulesOff: Array<string>,
/**
 * The ids of the moves that its solution makes.
 */
moves: Array<string>,
/**
 * The step that met the goal, unless that step is after the present one.
 */
reachedAt: number | null,
};

export type MoveView = { id: string, title: Words, isPossible: boolean,
};

/**
 * The moves and goals at the present step.
 */
export type PlayView = { moves: Array<MoveView>, goals: Array<GoalView>,
/**
 * The step at which the scenario's own steps end, and from which the solutions begin.
 */
opening: number,
/**
 * Why the present attempt has failed.
 */
setback: Words | null,
/**
 * The text for which the stage keeps room; empty if the scenario has no setback.
 */
longestSetback: Words,
/**
 * True if the goals have not been checked up to the present step yet. Each call checks more steps.
 */
isPending: boolean,
};

export type SituationView = {
/**
 * Empty unless the run is steady at the present step.
 */
sentences: Array<string>,
/**
 * The clause of the sentences that says what fails.
 */
failure: string | null,
/**
 * True if the run is stuck, or if no node changes any more. Later steps then tell nothing new.
 */
isSettled: boolean,
/**
 * True while experiments are left. Each call does a slice of them.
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
