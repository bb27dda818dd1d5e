// The arithmetic that safety rests on, with the numbers of this cluster: each formula filled in, whether
// it holds, what follows, and its quorums drawn.

import { namesOf, quorumSets } from "../../core/quorums.js";
import { withRuleNames } from "../../run/rule-names.js";
import { heading, icon, quiet } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { quorumPicture } from "./quorum-picture.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/types.js").Formula} Formula */

/** @param {App} app @param {Formula[]} formulas */
export function formulaSection(app, formulas) {
  const { descriptor, frame } = app.run;
  const ids = descriptor.rules.map(({ id }) => id);
  // The formulas follow from the settings alone.
  const caveat = frame.notableRulesOff ? app.t("formulas.ruleOff") : "";
  const rows = formulas.map(
    ({ text, filled, holds, meaning, quorums, voters }, index) => html`
      <li class="formula ${holds ? "ok" : "bad"}">
        <p class="formula-text">
          <span class="soft">${text}</span>
          <b>${filled}</b>
          <span class="formula-state">
            ${icon(holds ? "check" : "cross", 14)}${app.t(holds ? "formulas.holds" : "formulas.fails")}
          </span>
        </p>
        ${quorums.length > 0 && picture(app, { quorums, voters }, index)}
        ${quiet(sentence(withRuleNames(meaning, descriptor, ids), app.t("page.stop")))}
      </li>`,
  );
  return rows.length > 0 && html`${heading(app.t("formulas.heading"), caveat)}<ul class="formula-list">${rows}</ul>`;
}

/** A remark of the core, as a sentence of its own. @param {string} words @param {string} end */
function sentence(words, end) {
  return words.slice(0, 1).toUpperCase() + words.slice(1) + (/[.!?。]$/.test(words) ? "" : end);
}

/**
 * @param {App} app
 * @param {Pick<Formula, "quorums" | "voters">} formula
 * @param {number} index
 */
function picture(app, { quorums, voters }, index) {
  const { nodes } = app.run.frame;
  // A formula does not say which nodes vote, so they have names only if all do.
  const nameOf = (/** @type {number} */ voter) => (voters === nodes.length ? nodes[voter].name : `#${voter + 1}`);
  const found = quorumSets(quorums, voters);
  const words = sharedWords(app, found, nameOf);
  const label = [...found.sets.map(({ name, members }) => `${name}: ${namesOf(members, nameOf)}`), words].join(". ");
  // The figure is focusable, because focusing it marks the quorums on the stage. Its label describes what is drawn.
  return html`
    <figure class="quorums" tabindex="0" data-formula=${index} aria-label=${label}>
      ${quorumPicture(found, voters, nameOf)}
      ${words && html`<figcaption class=${found.shared.length === 0 && "bad"}>${words}</figcaption>`}
    </figure>`;
}

/**
 * The nodes in all of the quorums, in a sentence.
 * @param {App} app
 * @param {import("../../core/quorums.js").QuorumSets} quorums
 * @param {(node: number) => string} nameOf
 */
function sharedWords(app, { sets, shared }, nameOf) {
  if (sets.length < 2) return "";
  const all = sets.length > 2 ? "All" : "Both";
  const names = namesOf(shared, nameOf);
  if (shared.length === 0) return app.t(`formulas.none${all}`);
  return app.t(shared.length === 1 ? `formulas.one${all}` : `formulas.some${all}`, { names, count: shared.length });
}
