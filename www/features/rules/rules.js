// The panel of rules, as switches: first the rules that are off, then each invariant with the rules that protect it.

import { formatMs } from "../../lib/duration.js";
import { addStyles } from "../../lib/workers.js";
import { reasonOf } from "../../run/reason.js";
import { rulesOff } from "../../run/rules-off.js";
import { button, heading, icon } from "../../ui/components.js";
import { html, live, noChange, render, repeat } from "../../ui/html.js";
import { limitWarnings } from "../../ui/reached-limits.js";
import { namesOf, ruleRow, stepLink } from "./rule-row.js";
import { invariantsOf, runsModule } from "./violation.js";

/** @import { App } from "../../run/app.js" */
/** @import { Missed, Rule } from "./rule-row.js" */
/** @import { Invariant } from "./violation.js" */

addStyles("pages/main/forms.css");

/** @param {HTMLElement} host @param {App} app */
export const create = (host, app) => new RulesPanel(host, app);

class RulesPanel {
  /** The rules that were off when the panel opened. The list is fixed, so that no switch moves when pressed. @type {string[] | null} */
  #leading = null;
  /** The rules off and the invariants violated at the last update, and whether that update changed them. */
  #last = { key: "", off: /** @type {string[]} */ ([]), isNew: false };
  /** @type {Missed[]} */
  #missed = [];

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.host = host;
    this.app = app;
    app.on(["panel", "open"], () => (this.#leading = null));
  }

  /** @param {import("../../run/panels.js").PanelRequest} [request] */
  update(request) {
    const { run } = this.app;
    const invariants = invariantsOf(this.app);
    const off = rulesOff(run).map(({ id }) => id);
    const key = [run.descriptor.id, off, invariants.filter(({ violated }) => violated).map(({ id }) => id)].join(" ");
    this.#last = { key, off, isNew: key !== this.#last.key };
    if (!this.#leading) this.host.scrollTop = 0;
    this.#leading ??= off;
    this.#missed = run.playground.missed();
    render(this.#view(this.#leading, invariants), this.host);
    if (request?.rule) this.#reveal(request.rule);
  }

  /** Unfolds a rule, scrolls to it and gives it the focus. @param {string} id */
  #reveal(id) {
    const { host } = this;
    const row = host.querySelector(`[data-key="rule-${CSS.escape(id)}"]`);
    if (!(row instanceof HTMLElement)) return;
    for (const folded of [row.closest("details"), row.querySelector("details")]) if (folded) folded.open = true;
    host.scrollTop += row.getBoundingClientRect().top - host.getBoundingClientRect().top;
    row.focus({ preventScroll: true });
  }

  /** @param {string[]} leading @param {Invariant[]} invariants */
  #view(leading, invariants) {
    const { app } = this;
    const { descriptor } = app.run;
    const first = leading.flatMap((id) => descriptor.rules.filter((rule) => rule.id === id));
    // A rule is listed under the first invariant that it protects.
    const rulesOf = (/** @type {string | undefined} */ invariant) =>
      descriptor.rules.filter(({ id, protects }) => protects[0] === invariant && !leading.includes(id));
    const section = (/** @type {Invariant} */ invariant) => this.#section(invariant, rulesOf(invariant.id));
    const others = rulesOf(undefined);
    const look = "edge with-icon";
    return html`
      <div class="panel rules">
        ${heading(app.t("rules.heading", { title: descriptor.title }), offWords(app))}
        ${limitWarnings(app)}
        ${first.length > 0 && [this.#list(first), html`<p class="quiet rules-rest">${app.t("rules.rest")}</p>`]}
        ${repeat(invariants, ({ id }) => id, section)}
        ${others.length > 0 && this.#otherSection(others)}
        <div class="guarantee-actions">
          ${button([icon("search", 15), app.t("rules.another")], () => app.panels.show("explore"), { look })}
          ${button([icon("check", 15), app.t("rules.consistency")], () => app.panels.show("consistency"), { look })}
        </div>
      </div>`;
  }

  /** @param {Invariant} invariant @param {Rule[]} rules */
  #section({ id, text, violated }, rules) {
    const { app } = this;
    const { descriptor } = app.run;
    const elsewhere = descriptor.rules.filter((rule) => rule.protects.includes(id) && !rules.includes(rule));
    const also = namesOf(
      app,
      elsewhere.map((rule) => rule.id),
    );
    const since =
      violated &&
      stepLink(app, app.t("checks.violated", { index: violated.index, ms: formatMs(violated.atMs) }), violated.index);
    return html`
      <details class="guarantee${violated ? " bad" : ""}" .open=${this.#unfold(violated || id === descriptor.invariants[0].id, rules)}>
        <summary>
          ${icon(violated ? "cross" : "check", 15)}
          <span>${text}<span class="unseen">${app.t(violated ? "timeline.violated" : "checks.holds")}</span></span>
        </summary>
        ${violated && html`<p class="guarantee-why">${reasonOf(app, violated).why} ${since}</p>`}
        ${this.#list(rules)}
        ${also && html`<p class="quiet guarantee-also">${app.t(rules.length > 0 ? "rules.also" : "rules.keptBy", { names: also })}</p>`}
      </details>`;
  }

  /** @param {Rule[]} rules those that protect no invariant */
  #otherSection(rules) {
    const { app } = this;
    const title = app.run.hasSource ? "rules.ofText" : runsModule(app) ? "rules.ofModule" : "rules.others";
    return html`
      <details class="guarantee" .open=${this.#unfold(title !== "rules.others", rules)}>
        <summary>${icon("steps", 15)}<span>${app.t(title)}</span></summary>
        ${this.#list(rules)}
      </details>`;
  }

  /**
   * Returns the binding for a section's `open` property. A section expands by itself only after a change, and only the
   * user collapses it.
   * @param {unknown} isWanted @param {Rule[]} rules
   */
  #unfold(isWanted, rules) {
    const { isNew, off } = this.#last;
    return isNew && (isWanted || rules.some(({ id }) => off.includes(id))) ? live(true) : noChange;
  }

  /** @param {Rule[]} rules */
  #list(rules) {
    const missedOf = (/** @type {Rule} */ { id }) => this.#missed.find(({ rule }) => rule === id);
    return html`<ul class="rule-list">${rules.map((rule) => ruleRow(this.app, rule, missedOf(rule)))}</ul>`;
  }
}

/** How many rules are off. @param {App} app */
function offWords(app) {
  const { rules, notableRulesOff } = app.run.frame;
  const [count, notable] = [rules.filter(({ on }) => !on).length, notableRulesOff ?? 0];
  const parts = [
    notable > 0 && app.t("rules.off", { count: notable }),
    count > notable && app.t("rules.offUnneeded", { count: count - notable }),
  ];
  return parts.filter(Boolean).join(" · ") || app.t("rules.allOn");
}
