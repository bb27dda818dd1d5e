// Makes the two runs of a comparison: the left one, and the same scenario for the protocol on the right.

import { isCoreError } from "../../core/errors.js";
import { callCoreAsync } from "../../core/engine.js";
import { opened } from "./load.js";
import { orderedPartners } from "./partners.js";

/**
 * @typedef {import("./comparison.js").Comparison} Page
 * @typedef {import("../../core/types.js").CoreError} CoreError
 * @typedef {Record<string, string>} Settings
 * @typedef {{left: import("../../core/types.js").Playground, partner: import("../../core/types.js").Playground | null, transferred: Settings, problem: CoreError | null}} Pair `transferred`
 *   are the settings that the right run has without a word; `problem` says why it is missing
 */

/**
 * @param {Page} page
 * @param {Pick<import("./comparison.js").Request, "make" | "check"> & {right: string | null, settings: Settings, whole: boolean}} request
 * @returns {Promise<Pair>}
 */
export async function makePair(page, { make, check, right, settings, whole }) {
  const left = await opened(page, make);
  try {
    check?.(left);
    if (left.about().pace === "at-random") throw refused("no-common-clock", page.t("compare.random"));
    /** @type {unknown} */
    let problem = null;
    const { protocol } = left.about();
    // The commands of a source are its own, so at last it is compared with itself.
    const partners = [...orderedPartners(protocol), ...(left.program() === undefined ? [] : [protocol])];
    for (const id of right ? [right] : partners) {
      try {
        return { left, ...(await transfer(page, left, id, settings)), problem: null };
      } catch (error) {
        if (!isCoreError(error)) throw error;
        problem ??= error;
      }
    }
    problem ??= refused("no-partner", page.t("compare.noPartner"));
    if (whole) throw problem;
    return { left, partner: null, transferred: {}, problem: /** @type {CoreError} */ (problem) };
  } catch (error) {
    left.free();
    throw error;
  }
}

/**
 * @param {string} code
 * @param {string} message
 * @returns {CoreError}
 */
function refused(code, message) {
  return { kind: "refused", code, message };
}

/**
 * @param {Page} page
 * @param {import("../../core/types.js").Playground} left
 * @param {string} id
 * @param {Settings} settings
 */
async function transfer(page, left, id, settings) {
  let text = await callCoreAsync(() => left.forComparison(id));
  let partner = await opened(page, () => page.engine.Playground.beginText(text));
  const transferred = settingsOf(partner);
  for (const [name, value] of Object.entries(settings)) {
    if (transferred[name] === value) continue;
    try {
      text = partner.withSetup(`setting.${name}`, value);
    } finally {
      partner.free();
    }
    partner = await opened(page, () => page.engine.Playground.beginText(text));
  }
  return { partner, transferred };
}

/** @param {import("../../core/types.js").Playground} playground @returns {Settings} */
export function settingsOf(playground) {
  return Object.fromEntries(
    playground.about().settings.map((/** @type {{id: string, value: string}} */ { id, value }) => [id, value]),
  );
}
