// Written from the Rust types by their tests; do not edit.

export type CellView = { state: "waiting" | "searching" | "holds" | "violated" | "undecided",
/**
 * The verdict in a few words.
 */
text: Phrase,
/**
 * The table's own words for the violation, which replace `text`.
 */
failure: Words | null,
/**
 * The bounds of a tick, the length of a failing run, or the reason why the cell is undecided.
 */
details: Array<Phrase>,
/**
 * The English title of the cell's run.
 */
title: string,
/**
 * An English sentence, if the verdict is not the expected one.
 */
surprise: string | null,
};

export type HeadingView = { title: Words, about: Words,
/**
 * Its header lines and options, separated by semicolons.
 */
lines: string,
};

/**
 * A phrase with its parts, which the page translates where it shows it.
 */
export type Phrase = string | { english: string };

export type TableView = {
/**
 * The `table` block; its texts may be empty.
 */
table: HeadingView, designs: Array<HeadingView>, circumstances: Array<HeadingView>,
/**
 * In row order.
 */
cells: Array<CellView>,
/**
 * The meaning of a tick, and the bounds that all cells share.
 */
notes: Array<Phrase>,
/**
 * True if options name the events that may happen in some cell.
 */
isNarrowed: boolean, isDone: boolean,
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
