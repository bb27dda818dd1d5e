// The URLs of modules and translation tables by path, and of scenarios by protocol. This file is a placeholder:
// xtask/npm-assets.mjs replaces it with the npm package's own lists.

/** @type {Record<string, () => URL>} */
export const MODULES = {};
/** @type {Record<string, () => URL>} */
export const SCENARIOS = {};
/** @type {Record<string, () => URL>} */
export const WORDS = {};
