// Errors. The core's own are plain objects with a message for the user; anything else is a network failure or an
// internal error.

import { lookUp } from "../i18n/i18n.js";
import { DownloadError, isOutdated, reload } from "../lib/build.js";

/** @typedef {import("./types.js").CoreError} CoreError */
/** @typedef {import("../i18n/phrase.js").Phrase} Phrase */
/** @typedef {{language: import("../i18n/i18n.js").Language, t: import("../locale/keys.js").Translate, translated: (phrase: Phrase) => string}} Translating */

/** @typedef {typeof import("./playground.js").engine} Engine */

/**
 * True if an exception is an error that the core reports with a message for the user, rather than an internal error.
 * @param {unknown} error
 * @returns {error is CoreError}
 */
export function isCoreError(error) {
  return (
    typeof error === "object" && error !== null && !(error instanceof Error) && "kind" in error && "message" in error
  );
}

/** Matches the error messages that browsers give for a failed fetch. They provide no error code for it. */
const LOST =
  /Failed to fetch|NetworkError|network error|Load failed|error loading dynamically imported|Importing a module script/i;

/**
 * True if the network failed, which is no internal error.
 * @param {unknown} error
 */
export function isLost(error) {
  // The core's messages quote the user's text, which may contain any of these words.
  return error instanceof DownloadError || (!isCoreError(error) && LOST.test(messageOf(error)));
}

/** The keys of the heading, the explanation and the button for an error that `isLost`. */
export const lostKeys = () =>
  isOutdated
    ? /** @type {const} */ (["error.updated", "error.updatedWhat", "error.reload"])
    : /** @type {const} */ (["error.lost", "error.lostWhat", "error.again"]);

/** @param {unknown} error */
function messageOf(error) {
  return String(/** @type {{message?: unknown} | null} */ (error)?.message ?? error);
}

/**
 * The message of an error: a translatable phrase (template and values) if the error has one, otherwise a string.
 * @param {unknown} error @returns {Phrase}
 */
export const phraseOf = (error) => Object(error).phrase ?? messageOf(error);

/**
 * The reason for a failure as text for the user, in the page's language if there is a translation.
 * @param {Translating} page
 * @param {unknown} error
 */
export function whyOf(page, error) {
  return isLost(error) ? page.t(isOutdated ? "page.updated" : "page.lost") : page.translated(phraseOf(error));
}

/**
 * The text that explains a refusal: the page's own message for the refusal's code if there is one, otherwise the core's
 * more specific message, translated if possible.
 * @param {Translating} page
 * @param {{code: string, message: string}} reason
 */
export function reasonWords(page, reason) {
  return lookUp(page.language, `refusal.${reason.code}`) ?? page.translated(phraseOf(reason));
}

/** @type {WeakMap<object, () => unknown>} */
const retries = new WeakMap();

/**
 * Attaches a retry function to an error. An outer caller's function replaces an inner caller's.
 * @param {unknown} error
 * @param {() => unknown} retry
 */
export function withRetry(error, retry) {
  if (error instanceof Object) retries.set(error, retry);
  return error;
}

/**
 * Calls the retry function attached to this error, or reloads the page if there is none.
 * @param {unknown} error
 */
export async function retry(error) {
  const known = retries.get(/** @type {object} */ (error));
  return (known ?? reload)();
}
