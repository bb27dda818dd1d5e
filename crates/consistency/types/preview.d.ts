// Written from the Rust types by their tests; do not edit.

/**
 * The columns of a table, or the fields of JSON or EDN.
 */
export type Preview = {
/**
 * True if a mapping may mend the error in the file.
 */
isNeeded: boolean,
/**
 * True if the error is a date that does not show the order of day, month and year.
 */
needsDateOrder: boolean, columns: Array<PreviewColumn>,
/**
 * The fields of a row for each operation, and those of a row for each event.
 */
fields: [Array<string>, Array<string>],
/**
 * The words that are no keywords, in the columns that need keywords.
 */
words: Array<PreviewWord>,
};

export type PreviewColumn = { name: string,
/**
 * The field that the column is read as, `ignore`, or nothing.
 */
field: string, cells: Array<string>,
};

export type PreviewWord = { word: string, choices: Array<string>,
};
