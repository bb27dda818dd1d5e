// Written from the Rust types by their tests; do not edit.

export type CellChange = {
/**
 * The id of a row, entry, tally, track or tile of the picture; or `TILE.chip`, or `MATRIX.ROW.COLUMN`.
 */
id: string,
/**
 * The cell's text before the step; empty for a new cell.
 */
old: string, new: string,
};

export type CitedRule = { id: string,
/**
 * True if the rule is switched off and would otherwise have affected the step.
 */
isMissed: boolean,
};

export type Slide = {
/**
 * The index of the note that serves as the slide's headline; `None` in a run without notes.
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
 * The index of the step, which is the number of actions applied after it.
 */
index: number, text: string,
/**
 * The substring of `text` that describes the main change, for highlighting.
 */
marked: string | null,
/**
 * The protocol rules that affected this step, preceded by the switched-off rules that would have.
 */
rules: Array<CitedRule>,
/**
 * The cells of the figure that this step changed, the main change first. Empty unless the step is the
 * current one.
 */
changes: Array<CellChange>,
/**
 * False for routine steps, such as heartbeats and waits.
 */
isSignificant: boolean,
/**
 * True if only time passes in this step.
 */
isWait: boolean,
/**
 * The reason why an invariant became false in this step.
 */
violation: string | null,
};
