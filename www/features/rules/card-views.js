// The two faces of a violation's card: the invariant is violated, or it holds in the replay with the rule on. The
// headline says what happened, and the panels have the details. So each face has one sentence and three actions.

import { button, icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { whyButton } from "../../ui/why-button.js";

/** @import { Violation } from "./violation.js" */
/** @import { Replay, ViolationCard } from "./violation-card.js" */

/** @param {ViolationCard} card @param {Violation} violation */
export function violatedView(card, violation) {
  const { app } = card;
  const { id, rule, invariant } = violation;
  const cause = rule ? app.t("card.ruleOff", { rule: rule.text }) : app.t("card.invariant", { invariant });
  return face(cause, [
    whyButton(app, id),
    repair(card, violation),
    action(app.t("card.goOn"), "plain", () => card.dismiss(true)),
  ]);
}

/** @param {ViolationCard} card @param {Replay} replay */
export function holdsView(card, { violation, back }) {
  const { app } = card;
  const index = (violation.prevention?.from ?? 0) + 1;
  // A lesson's text takes the place of the headline.
  return face(app.t(app.lesson.id ? "card.kept" : "card.ruleOn", { index, rule: violation.rule?.text ?? "" }), [
    action(app.t("card.goOnKept"), "primary", () => card.dismiss(true), "play"),
    action(app.t("card.back"), "edge", () => app.playback.seek(back.branch, back.index), "step-back"),
    action(app.t("card.close"), "plain", () => card.dismiss(false)),
  ]);
}

/** @param {string} text @param {unknown[]} actions */
const face = (text, actions) => html`
  <p class="card-sentence">${firstSentence(text)}</p>
  <div class="card-actions">${actions}</div>`;

/** The further sentences of a rule or an invariant are fine print, which the Rules panel has. @param {string} text */
const firstSentence = (text) => text.split(/(?<=\.) (?=\p{Lu})|(?<=。)(?![”）])/u)[0];

/** @param {string} words @param {string} look @param {() => void} onclick @param {string} [iconName] */
const action = (words, look, onclick, iconName) =>
  button([iconName && icon(iconName), words], onclick, { look: iconName ? `${look} with-icon` : look });

/** The most direct way towards a run that keeps the invariant. @param {ViolationCard} card @param {Violation} violation */
function repair(card, violation) {
  const { app } = card;
  const { rule, prevention, formulas } = violation;
  const opening = (/** @type {string} */ panel) => () => app.panels.show(panel, { focus: true });
  if (rule && prevention)
    return action(app.t("card.replay"), "edge", () => card.replayWithRule(violation, prevention), "restart");
  if (formulas.length > 0) return action(app.t("card.settings"), "edge", opening("settings"), "timer");
  if (app.run.hasSource) return action(app.t("card.protocol"), "edge", opening("protocol"), "pen");
  const search = () => app.panels.show("explore", { without: rule?.id ?? "", start: true });
  return action(app.t("card.shortest"), "edge", search, "search");
}
