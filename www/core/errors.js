// The core's exceptions: its own are plain objects that say in words what is
// wrong; anything else is a defect.

/** @typedef {import("./types.js").CoreError} CoreError */

/**
 * The exports of the wasm module.
 * @typedef {{Playground: typeof import("../../pkg/consensus_playground.js").Playground, coreExports: () => WebAssembly.Imports[string],
 *   protocolLoaded: (id: string) => void, judgeLoaded: () => void, lastPanic: () => string | undefined,
 *   wordingOf?: (english: string) => string[]}} Engine `wordingOf` is there once the core runs
 */

/**
 * True if an exception is one of the core's own, said in words, rather than a defect.
 * @param {unknown} error
 * @returns {error is CoreError}
 */
export function isCoreError(error) {
  return (
    typeof error === "object" && error !== null && !(error instanceof Error) && "kind" in error && "message" in error
  );
}

/** The messages of browsers for a failed fetch, for which they have no code; and how files.js does. */
const LOST =
  /: 404$|Failed to fetch|NetworkError|network error|Load failed|error loading dynamically imported|Importing a module script/i;

/**
 * True if the network failed, which is no defect.
 * @param {unknown} error
 */
export function isLost(error) {
  return LOST.test(messageOf(error));
}

/** @param {unknown} error */
function messageOf(error) {
  return String(/** @type {{message?: unknown} | null} */ (error)?.message ?? error);
}

/**
 * Why something failed, in the page's language where it has words for that.
 * @param {import("../run/page.js").Page} page
 * @param {unknown} error
 */
export function whyOf(page, error) {
  return isLost(error) ? page.t("page.lost") : page.say(messageOf(error));
}

/**
 * A reason in the page's language where its code has words there; the core's own sentence, which
 * names things, otherwise, in that language where it is known there.
 * @param {import("../run/page.js").Page} page
 * @param {{code: string, message: string}} reason
 */
export function reasonWords(page, { code, message }) {
  const key = `refusal.${code}`;
  const words = page.t(key);
  return words === key ? page.say(message) : words;
}

/**
 * Says that a part of the page could not be fetched.
 * @param {import("../run/app.js").App} app
 * @param {unknown} error
 */
export function tellNotFetched(app, error) {
  app.toast(app.t("page.notFetched", { why: whyOf(app, error) }), "bad");
}
