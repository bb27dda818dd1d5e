// A rule in the panel of rules: its switch, when it would have applied, and the way to the counterexample that it
// prevents.

import { plain } from "../../core/names.js";
import { button, details, icon, joined, link, quiet } from "../../ui/components.js";
import { html } from "../../ui/html.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/types.js").Descriptor["rules"][number]} Rule */
/** @typedef {{rule: string, count: number, at: number[]}} Missed the steps at which a rule would have applied */
/** @typedef {{on: boolean, offAt: number[]}} RuleState */

/** With more nodes than this, a rule is switched only for all of them together. */
const NODES_MAX = 9;

/** @param {App} app @param {string[]} ids */
export const namesOf = (app, ids) => ids.map((id) => plain(id, app.run.descriptor)).join(app.t("page.and"));

/** @param {App} app @param {unknown} words @param {number} index */
export const stepLink = (app, words, index) => link(words, () => app.playback.seek(app.run.frame.cursor.branch, index));

/** @param {App} app @param {boolean} isOn */
const switchWords = (app, isOn) => app.t(isOn ? "rules.switchOff" : "rules.switchOn");

/** @param {App} app @param {Rule} rule @param {Missed} [missed] */
export function ruleRow(app, rule, missed) {
  const { id, text } = rule;
  const { rules, last, nodes } = app.run.frame;
  const state = rules.find((one) => one.id === id) ?? { on: true, offAt: [] };
  const { on, offAt } = state;
  const [isApplied, isMissed] = [last.applied.includes(id), last.missed.includes(id)];
  const tag = (/** @type {string} */ look, /** @type {string} */ words) =>
    html`<span class="tag ${look}">${words}</span>`;
  return html`
    <li class="rule${isApplied ? " lit" : ""}${isMissed ? " missed" : ""}${on ? "" : " off"}" data-key="rule-${id}"
      tabindex="-1">
      <button type="button" role="switch" class="switch" aria-checked=${String(on)} aria-labelledby="rule-text-${id}"
        title=${switchWords(app, on)} @click=${() => app.run.act({ type: "rule", rule: id, on: !on })}>
        <span aria-hidden="true"></span>
      </button>
      <div class="rule-body">
        <b class="rule-name">${namesOf(app, [id])}</b>
        ${app.run.descriptor.names?.[id] && html`<code class="soft">${id}</code>`}
        ${isApplied && tag("lit", app.t("rules.applied"))}
        ${isMissed && tag("missed", app.t("rules.missed"))}
        ${!on && tag("off", app.t("rules.isOff"))}
        ${offAt.length > 0 && tag("off", app.t("rules.offAt", { nodes: offAt.map((node) => nodes[node]?.name).join(" ") }))}
        <p id="rule-text-${id}">${text}</p>
        ${!on && consequence(app, rule)}
        ${missed && missedSteps(app, missed)}
        ${ruleDetails(app, rule, state)}
      </div>
      ${searchButton(app, id, on)}
    </li>`;
}

/** @param {App} app @param {Rule} rule */
const consequence = (app, { without }) =>
  without && html`<p class="rule-without"><b>${app.t("rules.without")}</b>${without}</p>`;

/** @param {App} app @param {Missed} missed */
function missedSteps(app, { count, at }) {
  const links = at.map((index) => stepLink(app, index, index));
  return html`<p class="rule-when">${app.t(count > at.length ? "rules.wouldLast" : "rules.would", { count })}${joined(links, app.t("page.and"))}</p>`;
}

/** @param {App} app @param {Rule} rule @param {RuleState} state */
function ruleDetails(app, rule, state) {
  const { id, source, protects } = rule;
  const { descriptor, frame } = app.run;
  const textOf = (/** @type {string} */ invariant) => descriptor.invariants.find((one) => one.id === invariant)?.text;
  const protection = protects.length > 0 && app.t("rules.protects", { what: namesOf(app, protects) });
  return details(
    [source, protection].filter(Boolean).join(" · ") || app.t("rules.details"),
    html`
      ${state.on && consequence(app, rule)}
      ${frame.nodes.length <= NODES_MAX && nodeSwitches(app, id, state)}
      ${protects.map((one) => quiet(html`<b>${namesOf(app, [one])}</b>${app.t("page.colon")}${textOf(one)}`))}`,
  );
}

/** A switch for each node, as during a rolling upgrade. @param {App} app @param {string} rule @param {RuleState} state */
function nodeSwitches(app, rule, { on, offAt }) {
  const switches = app.run.frame.nodes.map(({ name }, node) => {
    const pressed = on && !offAt.includes(node);
    return button(name, () => app.run.act({ type: "rule", rule, on: !pressed, node }), {
      pressed,
      title: switchWords(app, pressed),
    });
  });
  return html`<p class="rule-nodes"><b>${app.t("rules.keptAt")}</b>${switches}</p>`;
}

/** @param {App} app @param {string} rule @param {boolean} on */
function searchButton(app, rule, on) {
  const words = app.t("rules.explore");
  return button(on ? icon("search") : words, () => app.panels.show("explore", { without: rule, start: true }), {
    look: on ? "plain square find" : "edge find",
    title: words,
    label: on && words,
  });
}
