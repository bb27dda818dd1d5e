// Written from the Rust types by their tests; do not edit.

export type GoalView = { id: string, title: Words, hint: Words, rulesOff: Array<string>,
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
 * Why the present attempt has failed.
 */
setback: Words | null,
/**
 * True if the goals have not been checked up to the present step yet. Each call checks more steps.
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
