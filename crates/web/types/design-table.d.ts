// Written from the Rust types by their tests; do not edit.

export type CellView = { state: "waiting" | "searching" | "holds" | "violated" | "undecided",
/**
 * The verdict in a few words.
 */
text: Phrase,
/**
 * The text that a `fails` line gives for the violated property, to show instead of `text`.
 */
failure: Words | null,
/**
 * The search bounds if the cell holds, the counterexample's length if it is violated, or the reason if
 * it is undecided.
 */
details: Array<Phrase>,
/**
 * The English title of the cell's counterexample, "design · circumstance".
 */
title: string,
/**
 * An English sentence that says so if the verdict contradicts the table's `expect` line.
 */
surprise: string | null,
};

export type HeadingView = { title: Words, about: Words,
/**
 * The header lines and search options of this row, column or `table` block, separated by semicolons.
 */
lines: string,
};

/**
 * A phrase with its parts, which the page translates where it shows it.
 */
export type Phrase = string | { english: string };

export type TableView = {
/**
 * The title, description and shared lines of the `table` block; all may be empty.
 */
table: HeadingView, designs: Array<HeadingView>, circumstances: Array<HeadingView>,
/**
 * The cells, row by row.
 */
cells: Array<CellView>,
/**
 * The footnotes: what a ✓ means, and the search bounds that all cells share.
 */
notes: Array<Phrase>,
/**
 * True if, in some cell, search options restrict which events may happen.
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
