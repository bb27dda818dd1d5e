// The side: one panel at a time, with those that belong to it as tabs beside it. A panel is made when it is first
// shown and updated while it is seen.

import { whyOf } from "../../core/errors.js";
import { fetchWords } from "../../i18n/i18n.js";
import { isNarrow } from "../../lib/narrow.js";
import { PLAYING_INTERVAL_MS, throttle } from "../../lib/throttle.js";
import { createSheet } from "../../ui/bottom-sheet.js";
import { button, buttons, icon } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { viewHistory } from "../../ui/view-history.js";
import { TABS } from "./tab-list.js";

/** @import { App } from "../../run/app.js" */
/** @import { PanelRequest } from "../../run/panels.js" */
/** @import { Panel, TabModule } from "./tab-list.js" */
/** @typedef {TabModule & {panel?: Panel, state?: "requested" | "failed", request?: PanelRequest}} Entry */

/**
 * The panels that show verdicts. Their verdicts on the last code that ran could be mistaken for verdicts on the code in
 * the editor.
 */
const WITH_VERDICTS = ["designs", "checks", "consistency", "explore"];
/** For this long the touch that opened a panel could still press something in it. */
const ARRIVES_MS = 350;

export class Tabs {
  /** @type {Entry[]} */
  #entries = TABS.map((tab) => ({ ...tab }));
  /** @type {Entry | undefined} */
  #current;
  /**
   * The tabs in the tab bar: the current one and the others of its group.
   * @type {Entry[]}
   */
  #visible = [];
  #leaveHistory = () => {};
  #sheet;

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.host = host;
    this.app = app;
    this.#sheet = createSheet(host, () => this.#hide());
    const update = () => this.#update();
    const intervalMs = () => (app.playback.playing ? PLAYING_INTERVAL_MS : 0);
    app.on("change", throttle(update, intervalMs));
    app.on(["selection", "restored"], update);
    // The inspector was opened for a node of the previous run, so it closes. Other panels open runs themselves, and
    // stay.
    app.on("open", ({ isSame, replaces }) => !isSame && !replaces && this.#current?.id === "inspector" && this.#hide());
    app.on("open", () => this.#current?.id === "protocol" && !app.run.hasSource && this.#hide());
    app.on("language", () => this.#draw());
    this.#draw();
    // Escape closes a menu or a form first.
    document.addEventListener("keydown", (event) => {
      if (event.key === "Escape" && !event.defaultPrevented) this.#hide();
    });
  }

  /**
   * Shows a panel by its id. An empty id closes the side panel.
   * @param {string} id @param {PanelRequest} [request]
   */
  show(id, request) {
    const entry = this.#entries.find((one) => one.id === id);
    if (!entry) return this.#hide();
    if (this.host.hidden) this.#open();
    this.#current = entry;
    // Built-in protocols have no source.
    this.#visible = this.#entries.filter(
      (one) => one.group === entry.group && (one.id !== "protocol" || one === entry || this.app.run.hasSource),
    );
    entry.request = request ?? entry.request;
    if (entry.state === "failed") entry.state = undefined;
    this.#draw();
    this.app.panels.markShown(id);
    this.#updatePanel();
  }

  #open() {
    const { host } = this;
    host.hidden = false;
    // On a narrow screen the panel hides the bar and may fill the screen, so it gets an entry in the browser's history.
    if (isNarrow()) this.#leaveHistory = viewHistory(this.app).enter("panel", () => this.#hide());
    host.classList.add("arriving");
    window.setTimeout(() => host.classList.remove("arriving"), ARRIVES_MS);
  }

  #hide() {
    const { host } = this;
    if (host.hidden) return;
    if (host.contains(document.activeElement)) document.getElementById("bar")?.focus({ preventScroll: true });
    host.hidden = true;
    this.#leaveHistory();
    this.#sheet.lower();
    this.#current = undefined;
    this.app.panels.markShown("");
  }

  get #awaitsDraft() {
    return WITH_VERDICTS.includes(this.#current?.id ?? "") && this.app.savedRuns.hasDraft;
  }

  #update() {
    if (!this.#current) return;
    this.#draw();
    this.#updatePanel();
  }

  /** Updates the current panel, after loading it if need be. */
  #updatePanel() {
    const entry = this.#current;
    if (!entry || !this.app.run.playground) return;
    if (this.#awaitsDraft) return void (entry.request = undefined);
    if (!entry.state) this.#load(entry);
    deliver(entry);
  }

  /** @param {Entry} entry */
  #load(entry) {
    const { app } = this;
    const body = /** @type {HTMLElement} */ (this.host.querySelector(`#panel-${entry.id}`));
    entry.state = "requested";
    entry.load().then(
      async (create) => {
        // The panel may have brought a catalogue; if that cannot be fetched, English stands in.
        await fetchWords(app.language).catch(() => {});
        render(null, body);
        entry.panel = create(body, app);
        deliver(entry);
      },
      (error) => {
        entry.state = "failed";
        const problem = html`<p class="problem">${app.t("tabs.failed", { why: whyOf(app, error) })}</p>`;
        render([problem, button(app.t("error.again"), () => this.show(entry.id))], body);
      },
    );
  }

  /** @param {KeyboardEvent} event */
  #onTabKey(event) {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step || !this.#current) return;
    event.preventDefault();
    const visible = this.#visible;
    const { id } = visible[(visible.indexOf(this.#current) + step + visible.length) % visible.length];
    this.show(id);
    document.getElementById(`tab-${id}`)?.focus();
  }

  // ---- drawing

  #draw() {
    const { app } = this;
    const onKey = (/** @type {KeyboardEvent} */ event) => this.#onTabKey(event);
    const tabs = this.#entries.map((entry) => this.#tab(entry));
    const bodies = this.#entries.map((entry) => this.#body(entry));
    this.#sheet.edge.setAttribute("aria-label", app.t("tabs.high"));
    const view = html`
      ${this.#sheet.edge}
      <div class="side-head">
        <div role="tablist" class="tabs" aria-label=${app.t("tabs.label")} @keydown=${onKey}>${tabs}</div>
        ${button(icon("cross"), () => this.#hide(), { look: "plain square", label: app.t("tabs.close") })}
      </div>
      <div class="tab-bodies">${bodies}${this.#awaitsDraft && this.#draftNotice()}</div>`;
    render(view, this.host);
  }

  /** @param {Entry} entry */
  #tab(entry) {
    const { id } = entry;
    const isCurrent = entry === this.#current;
    const words = titleOf(this.app, id);
    const badge = badgeOf(this.app, id);
    // A panel is fetched just before it is opened; a failure is reported when it is opened.
    return html`
      <button type="button" role="tab" id="tab-${id}" class=${this.#visible.length === 1 && "alone"}
        title=${badge?.words ?? ""} aria-controls="panel-${id}" aria-selected=${String(isCurrent)}
        tabindex=${isCurrent ? 0 : -1} aria-label=${badge ? `${words}, ${badge.words}` : words}
        ?hidden=${!this.#visible.includes(entry)}
        @click=${() => this.show(id)} @pointerenter=${() => entry.load().catch(() => {})}>
        ${words}${badge?.view}
      </button>`;
  }

  /** The panel renders into this element. @param {Entry} entry */
  #body(entry) {
    return html`
      <div role="tabpanel" id="panel-${entry.id}" class="panel-${entry.id}" aria-labelledby="tab-${entry.id}" tabindex="0"
        ?hidden=${entry !== this.#current || this.#awaitsDraft}></div>`;
  }

  #draftNotice() {
    const { app } = this;
    const isSql = app.run.frame.figure.hasSessions;
    const edit = () => this.show(isSql ? "script" : "protocol", { focus: true });
    return html`
      <div class="panel">
        <p class="warn" role="status">${app.t("tabs.draft")}</p>
        ${buttons(button(app.t(isSql ? "sql.edit" : "protocol.edit"), edit, { look: "strong" }))}
      </div>`;
  }
}

/** A request waits until its panel has been loaded. @param {Entry} entry */
function deliver(entry) {
  const { panel, request } = entry;
  if (!panel) return;
  entry.request = undefined;
  panel.update(request);
}

/** @param {App} app @param {string} id */
function titleOf(app, id) {
  const { selection, frame } = app.run;
  const node = id === "inspector" && selection?.type === "node" ? frame?.nodes[selection.node]?.name : null;
  return node ?? app.t(`tabs.${id}`);
}

/** The number of rules that are off, or of violated invariants; null if a tab has none. @param {App} app @param {string} id */
function badgeOf(app, id) {
  const { frame } = app.run;
  const off = id === "rules" && frame?.notableRulesOff;
  if (off) return { words: app.t("tabs.off", { count: off }), view: html`<span class="badge">${off}</span>` };
  const count = id === "checks" && frame?.checks.filter(({ violated }) => violated).length;
  if (!count) return null;
  return {
    words: app.t("tabs.violated", { count }),
    view: html`<span class="badge bad">${icon("warning", 12)}${count}</span>`,
  };
}
