// Fetches the page's files: modules of the core, scenarios and their list. Where they
// all lie in the same file as the page, or where a bundler puts them, other ways take the place of these
// (www/single-file/).

import { downloadModule, downloadText } from "./download.js";
import { ROOT } from "./root.js";

/**
 * A module of the core.
 * @param {string} path below the root
 */
export const compiled = (path) => downloadModule(new URL(path, ROOT));

/**
 * A text; null where there is none of that name.
 * @param {string} path below the root
 */
export const textOf = (path) => downloadText(new URL(path, ROOT));
