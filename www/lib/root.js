// Where the page's files are, and where its links lead. A bundle lies elsewhere than the sources, so it replaces this
// module (xtask/bundle.mjs).

/** The folder that holds pkg/ and scenarios/. */
export const ROOT = new URL("../../", import.meta.url);

/** The address of a worker or a style sheet that is loaded later. @param {string} path below www/ */
export const assetAddress = (path) => new URL(`../${path}`, import.meta.url);

/**
 * The URL of the playground site that other people can open; null if there is none.
 * @type {URL | null}
 */
export const SITE = ROOT;

/** The folder of the manual. @type {string | null} */
export const MANUAL = `${ROOT}pkg/manual/`;

/** The beginning of links to this page; empty where nobody else can open it. */
export const pageAddress = () => location.origin + location.pathname;
