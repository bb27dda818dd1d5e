// Questions in plain words, each of which starts a search.

import { plain } from "../../core/names.js";
import { rulesOff } from "../../run/rules-off.js";
import { button, heading, icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { counterexampleName } from "./parts.js";

/** The maximum number of rules that get their own question. The list of all rules follows the questions anyway. */
const RULES_MAX = 2;
const CLIENT_PROPERTIES = /** @type {const} */ (["linearizable", "answered-unrepaired"]);

/**
 * @param {import("../../run/app.js").App} app
 * @param {object} explorer
 * @param {string[]} explorer.withAllRules the known counterexamples that need no rule off
 * @param {(id: string) => void} explorer.searchKnown takes a rule, or one of `withAllRules`
 * @param {(goal?: string) => void} explorer.searchFromStart without a goal, for any violation
 */
export function questionsView(app, { withAllRules, searchKnown, searchFromStart }) {
  const { descriptor, frame, about } = app.run;
  const rules = frame.notableRulesOff
    ? rulesOff(app.run).slice(0, Math.min(RULES_MAX, frame.notableRulesOff))
    : descriptor.rules.slice(0, 1);
  const properties = about.clients > 0 && descriptor.operations.length > 0 ? CLIENT_PROPERTIES : [];
  /** @param {string} words @param {() => void} search */
  const question = (words, search) => html`<li>${button([icon("search", 15), words], search)}</li>`;
  return html`
    ${heading(app.t("explore.ask"), app.t("explore.askHint"))}
    <ul>
      ${rules.map(({ id }) => question(app.t("explore.ask.rule", { rule: plain(id, descriptor) }), () => searchKnown(id)))}
      ${withAllRules.map((id) => question(app.t("explore.ask.allOn", { name: counterexampleName(app, id) }), () => searchKnown(id)))}
      ${question(app.t("explore.ask.violation"), () => searchFromStart())}
      ${properties.map((id) => question(app.t(`explore.ask.${id}`), () => searchFromStart(`property ${id}`)))}
    </ul>`;
}
