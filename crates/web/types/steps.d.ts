// Written from the Rust types by their tests; do not edit.

export type ListedNote = { index: number, remarks: Array<Remark>,
/**
 * True if an edit has left out or changed the step for which the note was written.
 */
isOrphan: boolean,
};

export type Remark = {
/**
 * Empty for the headline; `ask`; `answer`; or the target of a callout, such as `n2` or `n2[3]`.
 */
label: string,
/**
 * In English and in Chinese. One of the two may be empty.
 */
texts: [string, string],
};

/**
 * An error as the page shows it.
 */
export type SessionError = {
/**
 * `text`, `link`, `refused`, `bound`; `protocol` or `part` for code to be fetched; `module` for a
 * file that `addModule` must be given.
 */
kind: string,
/**
 * A stable word for the reason, for translation.
 */
code: string,
/**
 * One sentence that says what, where and what was expected.
 */
message: string,
/**
 * The line of a text, from one.
 */
line: number | null,
/**
 * The column of a text, from one.
 */
column: number | null,
/**
 * The SQL of a link that does not open, for the editor.
 */
sql?: string,
};

/**
 * The origin of a step of the edited branch.
 */
export type StepOrigin = "inserted" | "moved" | "kept" | "new";

export type StepRow = { index: number,
/**
 * Null for the start of the run.
 */
text: string | null, isRoutine: boolean, isViolation: boolean,
/**
 * Null before the place of the last edit.
 */
origin: StepOrigin | null,
/**
 * The first of the steps that the edit has left out after this one.
 */
struck: Array<StruckStep>, unlisted: number,
/**
 * The line and the actual state of each expectation that the edit has made false here.
 */
unmet: Array<[string, string]>,
};

export type StruckStep = { text: string, reason: SessionError,
};
