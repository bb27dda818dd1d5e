// The texts of what works beside the page, and the styles that come later. xtask/packed.mjs puts what it has
// bundled in the place of this file.

export const HISTORY_WORKER = "";
export const SEARCH_WORKER = "";
/** By the names of their files. @type {Record<string, string>} */
export const STYLES = {};
