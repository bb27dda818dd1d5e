// Written from the Rust types by their tests; do not edit.

/**
 * A run in a Markdown file. Offsets count UTF-16 units.
 */
export type DocumentRun = { subject: Subject,
/**
 * For a block, the line before its text.
 */
line: number, isBlock: boolean, isHtml: boolean, isElement: boolean, start: number, end: number,
/**
 * The place for an element's poster, unless it has one.
 */
posterAt: number | null,
/**
 * The texts before and after a Markdown image in its place.
 */
padding: [string, string],
};

export type RenderInput = { "subject": Subject } | { "document": Array<DocumentRun> };

/**
 * A run or a figure to open.
 */
export type Subject = { kind: SubjectKind, value: string,
/**
 * The attributes of its element, or the parameters of its address.
 */
options: Array<[string, string]>,
};

export type SubjectKind = "built-in" | "link" | "text" | "query" | "lesson" | "consistency" | "compare";
