// Makes the two runs of a comparison: the left one, and the same scenario for the protocol on the right.

import { isCoreError } from "../../core/errors.js";
import { callCoreAsync } from "../../core/engine.js";
import { orderedPartners } from "./partners.js";

/**
 * @typedef {import("../../core/errors.js").Engine} Engine
 * @typedef {import("../../core/types.js").CoreError} CoreError
 * @typedef {Record<string, string>} Settings
 * @typedef {{left: import("../../core/types.js").Playground, partner: import("../../core/types.js").Playground | null, transferred: Settings, problem: CoreError | null}} Pair `transferred`
 *   are the settings that the right run has without a word; `problem` says why it is missing
 */

/**
 * @param {Engine} engine
 * @param {{make: () => import("../../core/types.js").Playground, right: string | null, settings: Settings, whole: boolean}} request as in
 *   `Comparison.open`
 * @param {import("../../locale/keys.js").Translate} t
 * @returns {Promise<Pair>}
 */
export async function makePair(engine, { make, right, settings, whole }, t) {
  const left = await callCoreAsync(make);
  try {
    if (left.about().pace === "at-random") throw refused("no-common-clock", t("compare.random"));
    /** @type {unknown} */
    let problem = null;
    for (const id of right ? [right] : orderedPartners(left.about().protocol)) {
      try {
        return { left, ...(await transfer(engine, left, id, settings)), problem: null };
      } catch (error) {
        if (!isCoreError(error)) throw error;
        problem ??= error;
      }
    }
    problem ??= refused("no-partner", t("compare.noPartner"));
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
 * @param {Engine} engine
 * @param {import("../../core/types.js").Playground} left
 * @param {string} id
 * @param {Settings} settings
 */
async function transfer({ Playground }, left, id, settings) {
  let text = await callCoreAsync(() => left.forComparison(id));
  let partner = await callCoreAsync(() => Playground.fromText(text));
  const transferred = settingsOf(partner);
  for (const [name, value] of Object.entries(settings)) {
    if (transferred[name] === value) continue;
    try {
      text = partner.withSetup(`setting.${name}`, value);
    } finally {
      partner.free();
    }
    partner = await callCoreAsync(() => Playground.fromText(text));
  }
  return { partner, transferred };
}

/** @param {import("../../core/types.js").Playground} playground @returns {Settings} */
export function settingsOf(playground) {
  return Object.fromEntries(
    playground.about().settings.map((/** @type {{id: string, value: string}} */ { id, value }) => [id, value]),
  );
}
