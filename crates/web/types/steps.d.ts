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
 * The remark's English and Chinese text. One of the two may be empty.
 */
texts: [string, string],
};

/**
 * An error that a session returns to the page.
 */
export type SessionError = {
/**
 * The category: `text`, `link`, `refused`, `bound` or `edit`; `protocol` or `part` if code must be
 * fetched first; `module` if a file must first be passed to `addModule`.
 */
kind: string,
/**
 * A stable identifier of the cause, by which the page can look up a translation.
 */
code: string,
/**
 * One sentence that says what is wrong, where, and what was expected.
 */
message: string,
/**
 * The 1-based line of the error in the scenario or source code; `None` if the error has no location.
 */
line: number | null,
/**
 * The 1-based column of the error; `None` if the error has no location.
 */
column: number | null,
/**
 * If a link fails to open and contains an SQL script, that script, so that the editor can still show it.
 */
sql?: string,
};

/**
 * The origin of a step of the edited branch.
 */
export type StepOrigin = "inserted" | "moved" | "kept" | "new";

export type StepRow = { index: number,
/**
 * The description of the step; `None` for step 0.
 */
text: string | null, isRoutine: boolean, isViolation: boolean,
/**
 * How the last edit produced this step; `None` for steps before the edited position, or without an edit.
 */
origin: StepOrigin | null,
/**
 * The steps that the edit dropped after this one, up to `STRUCK_MAX`. `unlisted` counts the rest.
 */
struck: Array<StruckStep>, unlisted: number,
/**
 * The expectations at this step that the edit made false, each as its `expect` line and the actual
 * state.
 */
unmet: Array<[string, string]>,
};

export type StruckStep = { text: string, reason: SessionError,
};
