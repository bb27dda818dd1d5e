// The two faces of a violation's card: the invariant is violated, or it holds in the replay with the rule on.

import { isMoreThere } from "../../core/engine.js";
import { rulesOff } from "../../run/rules-off.js";
import { button, details, icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { whyButton } from "../../ui/why-button.js";
import { runsModule } from "./violation.js";

/** @import { App } from "../../run/app.js" */
/** @import { Prevention, Violation } from "./violation.js" */
/** @import { Replay, ViolationCard } from "./violation-card.js" */

/** The card quotes the last results of at most this many clients. */
const CLIENTS_MAX = 2;

/** @param {ViolationCard} card @param {Violation} violation */
export function violatedView(card, violation) {
  const { app } = card;
  const answer = app.run.isModified ? null : app.run.answer;
  return html`
    <dl>
      <dt>${app.t("card.invariant")}</dt><dd class="quote">${violation.invariant}</dd>
      ${whatHappened(app, violation)}
      ${(violation.rule || isMoreThere()) && cause(app, violation)}
    </dl>
    ${nextSteps(card, violation)}
    ${answer?.address && html`<a class="card-answer" href=${answer.address}>${app.t("card.answer", answer)}</a>`}
    ${ending(app, "card.goOn", () => card.dismiss(true))}`;
}

/** @param {ViolationCard} card @param {Replay} replay */
export function holdsView(card, { violation, back }) {
  const { app } = card;
  // A lesson's text takes the place of the headline.
  return html`
    ${app.lesson.id && html`<p><b>${app.t("card.kept")}</b></p>`}
    <dl>
      <dt>${app.t("card.invariant")}</dt><dd class="quote">${icon("check", 18)}${violation.invariant}</dd>
      <dt>${app.t("card.before")}</dt><dd>${withoutInvariant(violation)}</dd>
      <dt>${app.t("card.ruleOn", { index: (violation.prevention?.from ?? 0) + 1 })}</dt>
      <dd class="card-rule"><span class="card-switch on" aria-hidden="true"></span><div>${violation.rule?.text}</div></dd>
    </dl>
    <div class="card-actions">
      ${action(app.t("card.goOnKept"), "primary", () => card.endReplay(true), "play")}
      ${action(app.t("card.back"), "edge", () => app.playback.seek(back.branch, back.index), "step-back")}
    </div>
    ${ending(app, "card.close", () => card.endReplay(false))}`;
}

/** A reason from source code begins with its invariant, which the card quotes already. @param {Violation} violation */
const withoutInvariant = ({ why, invariant }) =>
  (why.startsWith(invariant) && why.slice(invariant.length).replace(/^[.。]?\s*/, "")) || why;

/** @param {string} words @param {string} look @param {() => void} onclick @param {string} [iconName] */
const action = (words, look, onclick, iconName) =>
  button([iconName && icon(iconName), words], onclick, { look: iconName ? `${look} with-icon` : look });

/** @param {App} app @param {string} panel */
const opening = (app, panel) => () => app.panels.show(panel, { focus: true });

/** @param {App} app @param {"card.goOn" | "card.close"} key @param {() => void} close */
const ending = (app, key, close) => html`
  <div class="card-end">
    ${action(app.t(key), "plain", close)}${action(app.t("card.share"), "plain", opening(app, "share"))}
  </div>`;

/** @param {App} app @param {Violation} violation */
function whatHappened(app, violation) {
  const { state } = violation;
  const { clients, note, cursor } = app.run.frame;
  const results = clients
    .flatMap(({ name, last }) =>
      last?.outcome ? app.t("card.told", { name, text: last.text, outcome: last.outcome }) : [],
    )
    .slice(0, CLIENTS_MAX)
    .join(" ");
  // The author's note says more than a list of variables, or than the reason of a module.
  const noted = (state || runsModule(app)) && note?.index === cursor.index && !app.run.isModified && app.words(note);
  return html`
    <dt>${app.t("card.happened")}</dt>
    <dd>
      ${noted || withoutInvariant(violation)}${results && html`<small>${results}</small>`}
      ${state && details(app.t("card.state"), html`<small>${state}</small>`)}
    </dd>`;
}

/**
 * Shows the cause of a violation: the rule that was off, or else the formulas that fail.
 * @param {App} app @param {Violation} violation
 */
function cause(app, { rule, prevention, formulas }) {
  if (rule)
    return html`
      <dt>${app.t("card.ruleOff")}</dt>
      <dd class="card-rule">
        <span class="card-switch" aria-hidden="true"></span>
        <div>${rule.text}<small>${prevention && whenNeeded(app, prevention)}</small></div>
      </dd>`;
  const { hasSource } = app.run;
  const isAnyOff = hasSource && rulesOff(app.run).length > 0;
  const failing = formulas.map(({ filled, meaning }) => html`<p><b>${filled}</b>${app.t("page.colon")}${meaning}</p>`);
  const allOn = hasSource ? "card.allOnText" : runsModule(app) ? "card.allOnModule" : "card.allOn";
  return html`
    <dt>${app.t(isAnyOff ? "card.noSingleRule" : "card.noRule")}</dt>
    <dd>${failing.length > 0 ? failing : app.t(allOn)}</dd>`;
}

/** @param {App} app @param {Prevention} prevention */
function whenNeeded(app, { from, at }) {
  if (at !== null) return app.t("card.wouldApply", { index: at });
  return app.t(from === 0 ? "card.fromStart" : "card.atCrash", { index: from + 1 });
}

/** @param {ViolationCard} card @param {Violation} violation */
function nextSteps(card, violation) {
  const { app } = card;
  const { id, rule, prevention, formulas } = violation;
  const search = () => app.panels.show("explore", { without: rule?.id ?? "", start: true });
  const source = () => html`
    <div class="card-pair">
      ${action(app.t("card.code"), "edge", () => app.panels.show("code", { at: "invariant" }))}
      ${action(app.t("card.protocol"), "edge", opening(app, "protocol"))}
    </div>`;
  return html`
    <div class="card-actions">
      ${whyButton(app, id)}
      ${rule && prevention && action(app.t("card.replay"), "edge", () => card.replayWithRule(violation, prevention), "restart")}
      ${formulas.length > 0 && action(app.t("card.settings"), "edge", opening(app, "settings"), "timer")}
      ${action(app.t("card.shortest"), "edge", search, "search")}
      ${app.run.hasSource && source()}
    </div>`;
}
