// Written from the Rust types by their tests; do not edit.

export type CellChange = {
/**
 * The id of a row, entry, tally, track or tile of the picture; or `TILE.chip`, or `MATRIX.ROW.COLUMN`.
 */
id: string,
/**
 * Empty for a new cell.
 */
old: string, new: string,
};

export type CitedRule = { id: string,
/**
 * True if the rule is off, and would have decided something.
 */
isMissed: boolean,
};

export type Slide = {
/**
 * The position of the headline among the run's notes; none in a run without notes.
 */
noteIndex: number | null,
/**
 * The step that the slide shows.
 */
step: number,
};

/**
 * The description of one step.
 */
export type StepSentence = {
/**
 * The number of actions up to the end of the step.
 */
index: number, text: string,
/**
 * The main change, which is a part of `text`.
 */
marked: string | null,
/**
 * The rules that decided something, after the missed ones.
 */
rules: Array<CitedRule>,
/**
 * The acting node's changed cells, the main one first. Empty unless the step is the present one.
 */
changes: Array<CellChange>,
/**
 * False for heartbeats, waits and other routine.
 */
isSignificant: boolean,
/**
 * The reason why an invariant became false in this step.
 */
violation: string | null,
};
