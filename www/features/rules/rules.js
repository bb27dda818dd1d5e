// The panel of rules, as switches: first the rules that are off, then each invariant with the rules that protect it.
// A rule shows when it would have applied, and leads to the counterexample that it prevents.

import { formatMs } from "../../lib/duration.js";
import { addStyles } from "../../lib/workers.js";
import { button, details, heading, icon, joined, link, quiet } from "../../ui/components.js";
import { html, live, noChange, render, repeat } from "../../ui/html.js";
import { limitWarnings } from "../../ui/reached-limits.js";
import { plain } from "../../core/names.js";
import { reasonOf } from "../../run/reason.js";
import { rulesOff } from "../../run/rules-off.js";
import { invariantsOf, runsModule } from "./violation.js";

/** @typedef {import("../../core/types.js").Descriptor["rules"][number]} Rule */
/** @typedef {{rule: string, count: number, at: number[]}} Missed the steps at which a rule would have applied */

addStyles("pages/main/forms.css");

/** With more nodes than this, a rule is switched only for all of them together. */
const NODES_MAX = 9;

/** @param {HTMLElement} host @param {import("../../run/app.js").App} app */
export function create(host, app) {
  /** The rules off and the invariants violated at the last update. Sections unfold only when this changes. */
  let lastState = "";
  /** The rules that were off when the panel opened. The list is fixed, so that no switch moves when pressed. @type {string[] | null} */
  let leading = null;
  app.on(["panel", "open"], () => (leading = null));
  const seek = (/** @type {number} */ index) => () => app.playback.seek(app.run.frame.cursor.branch, index);
  const namesOf = (/** @type {string[]} */ ids) => ids.map((id) => plain(id, app.run.descriptor)).join(app.t("page.and"));
  const switchWords = (/** @type {boolean} */ isOn) => app.t(isOn ? "rules.switchOff" : "rules.switchOn");

  /** @param {import("../../run/panels.js").PanelRequest} [request] */
  function update(request) {
    const { descriptor, frame, playground, hasSource } = app.run;
    const invariants = invariantsOf(app);
    const offCount = frame.rules.filter(({ on }) => !on).length;
    const notable = frame.notableRulesOff ?? 0;
    const offWords = [
      notable > 0 && app.t("rules.off", { count: notable }),
      offCount > notable && app.t("rules.offUnneeded", { count: offCount - notable }),
    ].filter(Boolean);
    const changed = rulesOff(app.run).map(({ id }) => id);
    const state = [descriptor.id, changed, invariants.filter(({ violated }) => violated).map(({ id }) => id)].join(" ");
    const isNew = state !== lastState;
    lastState = state;
    if (!leading) host.scrollTop = 0;
    const first = (leading ??= changed);
    const offRules = first.flatMap((id) => descriptor.rules.filter((rule) => rule.id === id));
    /** @type {Missed[]} */
    const missed = playground.missed();
    // A rule is listed under the first invariant that it protects.
    const rulesOf = (/** @type {string | undefined} */ invariant) =>
      descriptor.rules.filter(({ id, protects }) => protects[0] === invariant && !first.includes(id));
    const list = (/** @type {Rule[]} */ rules) =>
      html`<ul class="rule-list">${rules.map((rule) =>
        ruleRow(
          rule,
          missed.find((one) => one.rule === rule.id),
        ),
      )}</ul>`;
    // Only the user folds a section.
    const unfold = (/** @type {unknown} */ isWanted, /** @type {Rule[]} */ rules) =>
      isNew && (isWanted || rules.some(({ id }) => changed.includes(id))) ? live(true) : noChange;

    const section = (/** @type {import("./violation.js").Invariant} */ { id, text, violated }) => {
      const rules = rulesOf(id);
      const also = namesOf(
        descriptor.rules.filter((rule) => rule.protects.includes(id) && !rules.includes(rule)).map((rule) => rule.id),
      );
      const since =
        violated &&
        link(app.t("checks.violated", { index: violated.index, ms: formatMs(violated.atMs) }), seek(violated.index));
      return html`
        <details class="guarantee${violated ? " bad" : ""}" .open=${unfold(violated || id === descriptor.invariants[0].id, rules)}>
          <summary>
            ${icon(violated ? "cross" : "check", 15)}
            <span>${text}<span class="unseen">${app.t(violated ? "timeline.violated" : "checks.holds")}</span></span>
          </summary>
          ${violated && html`<p class="guarantee-why">${reasonOf(app, violated).why} ${since}</p>`}
          ${list(rules)}
          ${also && html`<p class="quiet guarantee-also">${app.t(rules.length > 0 ? "rules.also" : "rules.keptBy", { names: also })}</p>`}
        </details>`;
    };
    const others = rulesOf(undefined);
    const othersTitle = hasSource ? "rules.ofText" : runsModule(app) ? "rules.ofModule" : "rules.others";
    const otherSection = () => html`
      <details class="guarantee" .open=${unfold(othersTitle !== "rules.others", others)}>
        <summary>${icon("steps", 15)}<span>${app.t(othersTitle)}</span></summary>
        ${list(others)}
      </details>`;
    const look = "edge with-icon";
    const view = html`
      <div class="panel rules">
        ${heading(app.t("rules.heading", { title: descriptor.title }), offWords.join(" · ") || app.t("rules.allOn"))}
        ${limitWarnings(app)}
        ${offRules.length > 0 && [list(offRules), html`<p class="quiet rules-rest">${app.t("rules.rest")}</p>`]}
        ${repeat(invariants, ({ id }) => id, section)}
        ${others.length > 0 && otherSection()}
        <div class="guarantee-actions">
          ${button([icon("search", 15), app.t("rules.another")], () => app.panels.show("explore"), { look })}
          ${button([icon("check", 15), app.t("rules.consistency")], () => app.panels.show("consistency"), { look })}
        </div>
      </div>`;
    render(view, host);
    if (request?.rule) reveal(request.rule);
  }

  /** Unfolds a rule, scrolls to it and gives it the focus. @param {string} id */
  function reveal(id) {
    const row = host.querySelector(`[data-key="rule-${CSS.escape(id)}"]`);
    if (!(row instanceof HTMLElement)) return;
    for (const folded of [row.closest("details"), row.querySelector("details")]) if (folded) folded.open = true;
    host.scrollTop += row.getBoundingClientRect().top - host.getBoundingClientRect().top;
    row.focus({ preventScroll: true });
  }

  /** @param {Rule} rule @param {Missed} [missed] */
  function ruleRow({ id, text, source, protects, without }, missed) {
    const { rules, last, nodes } = app.run.frame;
    const { on, offAt } = rules.find((rule) => rule.id === id) ?? { on: true, offAt: [] };
    const [isApplied, isMissed] = [last.applied.includes(id), last.missed.includes(id)];
    const tag = (/** @type {string} */ look, /** @type {string} */ words) =>
      html`<span class="tag ${look}">${words}</span>`;
    const protectedText = (/** @type {string} */ invariant) =>
      app.run.descriptor.invariants.find((one) => one.id === invariant)?.text;
    const consequence = without && html`<p class="rule-without"><b>${app.t("rules.without")}</b>${without}</p>`;
    const more = details(
      [source, protects.length > 0 && html`<span> · ${app.t("rules.protects", { what: namesOf(protects) })}</span>`],
      html`
        ${on && consequence}
        ${nodes.length <= NODES_MAX && nodeSwitches(id, on, offAt)}
        ${protects.map((one) => quiet(html`<b>${namesOf([one])}</b>${app.t("page.colon")}${protectedText(one)}`))}`,
    );
    const explore = app.t("rules.explore");
    return html`
      <li class="rule${isApplied ? " lit" : ""}${isMissed ? " missed" : ""}${on ? "" : " off"}" data-key="rule-${id}"
        tabindex="-1">
        <button type="button" role="switch" class="switch" aria-checked=${String(on)} aria-labelledby="rule-text-${id}"
          title=${switchWords(on)} @click=${() => app.run.act({ type: "rule", rule: id, on: !on })}>
          <span aria-hidden="true"></span>
        </button>
        <div class="rule-body">
          <b class="rule-name">${namesOf([id])}</b>
          ${app.run.descriptor.names?.[id] && html`<code class="soft">${id}</code>`}
          ${isApplied && tag("lit", app.t("rules.applied"))}
          ${isMissed && tag("missed", app.t("rules.missed"))}
          ${!on && tag("off", app.t("rules.isOff"))}
          ${offAt.length > 0 && tag("off", app.t("rules.offAt", { nodes: offAt.map((node) => nodes[node]?.name).join(" ") }))}
          <p id="rule-text-${id}">${text}</p>
          ${!on && consequence}
          ${missed && missedSteps(missed)}
          ${more}
        </div>
        ${button(on ? icon("search") : explore, () => app.panels.show("explore", { without: id, start: true }), {
          look: on ? "plain square find" : "edge find",
          title: explore,
          label: on && explore,
        })}
      </li>`;
  }

  /** @param {Missed} missed */
  function missedSteps({ count, at }) {
    const links = joined(
      at.map((index) => link(index, seek(index))),
      app.t("page.and"),
    );
    return html`<p class="rule-when">${app.t(count > at.length ? "rules.wouldLast" : "rules.would", { count })}${links}</p>`;
  }

  /** A switch for each node, as during a rolling upgrade. @param {string} rule @param {boolean} on @param {number[]} offAt */
  function nodeSwitches(rule, on, offAt) {
    const switches = app.run.frame.nodes.map(({ name }, node) => {
      const pressed = on && !offAt.includes(node);
      return button(name, () => app.run.act({ type: "rule", rule, on: !pressed, node }), {
        pressed,
        title: switchWords(pressed),
      });
    });
    return html`<p class="rule-nodes"><b>${app.t("rules.keptAt")}</b>${switches}</p>`;
  }

  return { update };
}
