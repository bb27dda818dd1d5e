// Makes the two runs of a comparison: the left one, and the same scenario for the protocol on the right.

import { isCoreError } from "../../core/errors.js";
import { callCoreAsync } from "../../core/engine.js";
import { referenceIn } from "../../core/user-modules.js";
import { opened } from "./load.js";
import { orderedPartners } from "./partners.js";

/**
 * @typedef {import("./comparison.js").Comparison} Page
 * @typedef {import("../../core/types.js").CoreError} CoreError
 * @typedef {Record<string, string>} Settings
 * @typedef {{left: import("../../core/types.js").Playground, partner: import("../../core/types.js").Playground | null, transferred: Settings, problem: CoreError | null}} Pair `transferred`
 *   are the settings that the right run has without a word; `problem` says why it is missing
 */

/** Each costs a replay before anything is shown. */
const RULES_TRIED = 6;
/** Stands among the settings for the ids of the rules that are off, with blanks between them. */
export const RULES_OFF = "rules.off";

/** The field of `withSetup` for a setting. @param {string} id */
export const fieldOf = (id) => (id === RULES_OFF ? "without" : `setting.${id}`);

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
    // The commands of a source or a module are its own, so at last it is compared with itself.
    const isUsers = left.program() !== undefined || referenceIn(left.text()) !== "";
    const partners = [...orderedPartners(protocol), ...(isUsers ? [protocol] : [])];
    for (const id of right ? [right] : partners) {
      try {
        const apart = !right && id === protocol ? await contrastTo(page, left) : {};
        return { left, ...(await transfer(page, left, id, { ...apart, ...settings })), problem: null };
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
 * The rules of the right side: all on if the left lacks any; else one off, at best one whose absence is a violation.
 * @param {Page} page
 * @param {import("../../core/types.js").Playground} left
 * @returns {Promise<Settings>} empty if its steps are possible with no other rules
 */
async function contrastTo(page, left) {
  const { protocol, rulesOff } = left.about();
  /** @type {Settings | undefined} */
  let first;
  for (const off of rulesOff.length > 0
    ? [""]
    : left
        .sheet()
        .rules.slice(0, RULES_TRIED)
        .map(({ id }) => id)) {
    const settings = { [RULES_OFF]: off };
    try {
      const { partner } = await transfer(page, left, protocol, settings);
      try {
        const { branch, length } = partner.cursor();
        partner.seek(branch, length);
        if (partner.checks().some(({ violated }) => violated)) return settings;
      } finally {
        partner.free();
      }
      first ??= settings;
    } catch (error) {
      if (!isCoreError(error)) throw error;
    }
  }
  return first ?? {};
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
      text = partner.withSetup(fieldOf(name), value);
    } finally {
      partner.free();
    }
    partner = await opened(page, () => page.engine.Playground.beginText(text));
  }
  return { partner, transferred };
}

/** @param {import("../../core/types.js").Playground} playground @returns {Settings} */
export function settingsOf(playground) {
  const { settings, rulesOff } = playground.about();
  return Object.fromEntries([...settings.map(({ id, value }) => [id, value]), [RULES_OFF, rulesOff.join(" ")]]);
}
