// The build that this script belongs to, and whether the server still has that build.

/**
 * What a bundle's entry script knows of its build (xtask/hashed-names.mjs).
 * @typedef {object} Build
 * @property {string} [id] the hash of the bundle, the core and the texts
 * @property {string} [query] ends the address of a text
 * @property {string} [core] the name that every WebAssembly module of this build imports
 * @property {string} [entry] the address of the entry script
 * @property {string} [posters] their folder, from that of the scripts; empty where there are none
 * @property {boolean} [isGuest] true in somebody else's page, which has no refresh.js
 * @property {(error: unknown) => Promise<never>} [explain] is given the error of a failed import
 */

/**
 * Information about this script's build. It is empty when the unbundled sources run, and wherever nothing is fetched.
 * @type {Build}
 */
// @ts-expect-error The bundler declares this variable.
export const build = typeof $build === "object" ? $build : {};

/** The error for a file that could not be downloaded. */
export class DownloadError extends Error {}
/** The error for a file that cannot be downloaded because the server now has a different build. */
export class BuildChangedError extends DownloadError {}

/** True once the server is known to have another build. */
export let isOutdated = false;
/** Each is called whenever a request finds another build on the server. @type {Set<() => void>} */
export const updateListeners = new Set();
/** @type {Promise<boolean> | null} */
let asking = null;

/**
 * The deployed site's base URL and the folder of this version, whose files never change. Undefined if the script is not
 * served from such a folder.
 */
export const siteVersion = () => /^(.*\/)(version-\w{16})\/pkg\//.exec(build.entry ?? "")?.slice(1);

/** True if the server has another build; false also if the server does not say. */
export function hasChanged() {
  return (asking ??= ask()
    .catch(() => false)
    .finally(() => (asking = null)));
}

async function ask() {
  // A user's bundler moves the scripts, and leaves build.txt behind.
  const [folder, own] = siteVersion() ?? [/^http.*\/pkg\/\w+\//.exec(build.entry ?? "")?.[0], build.id];
  if (!folder) return false;
  const served = (await (await fetch(`${folder}build.txt`, { cache: "no-cache" })).text()).trim();
  isOutdated = served !== own && /^(version-)?[\da-f]{16}$/.test(served);
  if (!isOutdated) return false;
  // Refreshing the cached entry script gives the host site's next page the new build, without asking the user.
  if (build.isGuest) await refetchEntry().catch(() => {});
  for (const listener of updateListeners) listener();
  return true;
}

/**
 * Throws the reason why a file did not arrive.
 * @param {string} what
 * @returns {Promise<never>}
 */
export async function failDownload(what) {
  // Only the message of a worker's error reaches the page, and `isLost` recognises it by this prefix.
  throw new ((await hasChanged()) ? BuildChangedError : DownloadError)(`Failed to fetch ${what}`);
}

// An import may also fail by a bug in the script, so its error stays unless the build has changed.
build.explain = async (error) => Promise.reject((await hasChanged()) ? new BuildChangedError(String(error)) : error);

/** Refreshes the cached entry script. A reload alone would take the old one from the cache again. */
async function refetchEntry() {
  const address = build.entry?.replace(/\/version-\w{16}(?=\/pkg\/)/, "") ?? "";
  await (await fetch(address, { cache: "reload" })).blob();
}

/**
 * Reloads with the server's build. Throws without a connection, when a reload would leave the browser's error page.
 * @param {() => void} [save] called last
 */
export async function reload(save) {
  await refetchEntry();
  save?.();
  location.reload();
}
