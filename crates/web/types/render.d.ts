// Written from the Rust types by their tests; do not edit.

/**
 * A run that is embedded in a Markdown file. Offsets count UTF-16 code units, as JavaScript does.
 */
export type DocumentRun = { subject: Subject,
/**
 * The run's line in the file. For a code block, this is the line before the block's content.
 */
line: number, isBlock: boolean, isHtml: boolean, isElement: boolean, start: number, end: number,
/**
 * The offset at which to insert a preview image into the run's HTML element; `None` if the run is not
 * such an element, or already has an image.
 */
posterAt: number | null,
/**
 * The text to put before and after a Markdown image that replaces the run, to keep it a paragraph.
 */
padding: [string, string],
};

export type RenderInput = { "subject": Subject } | { "document": Array<DocumentRun> };

/**
 * A run or a figure for `render` to draw.
 */
export type Subject = { kind: SubjectKind, value: string,
/**
 * The attributes of the HTML element that embeds the run, or the query parameters of its URL.
 */
options: Array<[string, string]>,
};

export type SubjectKind = "built-in" | "link" | "text" | "query" | "lesson" | "consistency" | "compare";
