// Fetches the page's files: modules of the core, scenarios and their list. This module is replaced where the files are
// inlined in a single HTML file (www/single-file/) or placed by a bundler.

import { downloadModule, downloadText } from "./download.js";
import { ROOT } from "./root.js";

/**
 * Downloads and compiles a WebAssembly module of the core.
 * @param {string} path below the root
 */
export const compiled = (path) => downloadModule(new URL(path, ROOT));

/**
 * Downloads a text file; resolves to null if there is none at that path.
 * @param {string} path below the root
 */
export const textOf = (path) => downloadText(new URL(path, ROOT));
