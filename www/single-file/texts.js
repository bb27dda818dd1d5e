// The source code of the workers and the text of the lazily loaded style sheets, for the single-file build. This file
// is a placeholder: xtask/packed.mjs replaces it with the bundled texts.

export const HISTORY_WORKER = "";
export const SEARCH_WORKER = "";
/**
 * The texts of the lazily loaded style sheets, by file name.
 * @type {Record<string, string>}
 */
export const STYLES = {};
