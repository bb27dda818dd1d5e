// The side: one panel at a time, with those that belong to it as tabs beside it. A panel is made when it is first
// shown and updated while it is seen.

import { fetchMore, fetchPart } from "../../core/engine.js";
import { whyOf } from "../../core/errors.js";
import { create as inspector } from "../../features/inspector/inspector.js";
import { fetchWords } from "../../i18n/i18n.js";
import { isNarrow } from "../../lib/narrow.js";
import { PLAYING_INTERVAL_MS, throttle } from "../../lib/throttle.js";
import { addStyles } from "../../lib/workers.js";
import { createSheet } from "../../ui/bottom-sheet.js";
import { button, buttons, icon } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { viewHistory } from "../../ui/view-history.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {{update(request?: PanelRequest): void}} Panel */
/** @typedef {import("../../run/panels.js").PanelRequest} PanelRequest */
/** @typedef {{id: string, group: string, load: () => Promise<(host: HTMLElement, app: App) => Panel>}} TabModule */

const more = async () => (await Promise.all([import("./panels.js"), fetchMore()]))[0].panels;

/** @type {TabModule["load"]} */
async function steps() {
  const [{ StepsPanel }] = await Promise.all([
    import("../../features/steps/steps.js"),
    import("../../run/sentences.js"),
    addStyles("features/steps/steps.css"),
    ...["steps", "sentence", "more"].map(fetchPart),
  ]);
  return (host, app) =>
    new StepsPanel(host, app, () =>
      import("../../features/share/slides-export.js").then(
        ({ exportSlides }) => exportSlides(app),
        (error) => app.reportNotFetched(error),
      ),
    );
}

/** @type {TabModule[]} */
const TABS = [
  { id: "inspector", group: "node", load: async () => inspector },
  {
    id: "code",
    group: "code",
    load: async () =>
      (
        await Promise.all([
          import("../../features/code/code.js"),
          fetchPart("code"),
          addStyles("features/code/code.css"),
        ])
      )[0].create,
  },
  {
    id: "protocol",
    group: "run",
    load: async () => (await Promise.all([import("../../features/editor/editor.js"), more()]))[0].create,
  },
  {
    id: "script",
    group: "script",
    async load() {
      const [{ SqlPanel }] = await Promise.all([import("../../features/editor/sql-panel.js"), more()]);
      return (host, app) => new SqlPanel(host, app);
    },
  },
  { id: "steps", group: "steps", load: steps },
  {
    id: "designs",
    group: "designs",
    load: async () =>
      (
        await Promise.all([
          import("../../features/design-table/designs-panel.js"),
          fetchMore(),
          addStyles("features/design-table/design-table.css"),
        ])
      )[0].create,
  },
  { id: "settings", group: "run", load: async () => (await more()).settings },
  { id: "rules", group: "rules", load: async () => (await more()).rules },
  { id: "checks", group: "rules", load: async () => (await more()).checks },
  { id: "consistency", group: "rules", load: async () => (await more()).consistency },
  {
    id: "explore",
    group: "rules",
    load: async () =>
      (await Promise.all([import("../../features/explore/explore.js"), more(), fetchPart("explore")]))[0].create,
  },
  {
    id: "scenario",
    group: "run",
    load: async () => (await Promise.all([import("../../features/scenarios/scenario.js"), more()]))[0].create,
  },
  {
    id: "share",
    group: "share",
    load: async () => (await Promise.all([import("../../features/share/share.js"), fetchMore()]))[0].create,
  },
];
/** The panels with verdicts. Those of the last code that ran would pass for the editor's. */
const WITH_VERDICTS = ["designs", "checks", "consistency", "explore"];
/** For this long the touch that opened a panel could still press something in it. */
const ARRIVES_MS = 350;

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @returns {{show(id: string, request?: PanelRequest): void}} shows a panel by name; none closes the side
 */
export function createTabs(host, app) {
  /** @type {(TabModule & {panel?: Panel, state?: "requested" | "failed", request?: PanelRequest})[]} */
  const entries = TABS.map((tab) => ({ ...tab }));
  /** @type {typeof entries[number] | undefined} */
  let current;
  /** The tabs beside the current one, and itself. @type {typeof entries} */
  let visible = [];
  const sheet = createSheet(host, hide);
  let leaveEntry = () => {};

  const awaitsDraft = () => WITH_VERDICTS.includes(current?.id ?? "") && app.savedRuns.hasDraft;

  /** Updates the current panel, after loading it if need be. */
  function updatePanel() {
    const entry = current;
    if (!entry || !app.run.playground) return;
    if (awaitsDraft()) return void (entry.request = undefined);
    if (!entry.state) load(entry);
    deliver(entry);
  }

  /** A request waits until its panel has been loaded. @param {typeof entries[number]} entry */
  function deliver(entry) {
    const { panel, request } = entry;
    if (!panel) return;
    entry.request = undefined;
    panel.update(request);
  }

  /** @param {typeof entries[number]} entry */
  function load(entry) {
    const body = /** @type {HTMLElement} */ (host.querySelector(`#panel-${entry.id}`));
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
        render([problem, button(app.t("error.again"), () => show(entry.id))], body);
      },
    );
  }

  function hide() {
    if (host.hidden) return;
    if (host.contains(document.activeElement)) document.getElementById("bar")?.focus({ preventScroll: true });
    host.hidden = true;
    leaveEntry();
    sheet.lower();
    current = undefined;
    app.panels.markShown("");
  }

  /** @param {string} id @param {PanelRequest} [request] */
  function show(id, request) {
    const entry = entries.find((one) => one.id === id);
    if (!entry) return hide();
    if (host.hidden) {
      host.hidden = false;
      // A sheet hides the bar and may fill the screen. A panel beside the stage hides nothing.
      if (isNarrow()) leaveEntry = viewHistory(app).enter("panel", hide);
      host.classList.add("arriving");
      window.setTimeout(() => host.classList.remove("arriving"), ARRIVES_MS);
    }
    current = entry;
    // Built-in protocols have no source.
    visible = entries.filter(
      (one) => one.group === entry.group && (one.id !== "protocol" || one === entry || app.run.hasSource),
    );
    entry.request = request ?? entry.request;
    if (entry.state === "failed") entry.state = undefined;
    showTabs();
    app.panels.markShown(id);
    updatePanel();
  }

  /** @param {KeyboardEvent} event */
  function onTabKey(event) {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step || !current) return;
    event.preventDefault();
    const { id } = visible[(visible.indexOf(current) + step + visible.length) % visible.length];
    show(id);
    document.getElementById(`tab-${id}`)?.focus();
  }

  /** @param {typeof entries[number]} entry */
  function tab(entry) {
    const { id } = entry;
    const { selection, frame } = app.run;
    const node = id === "inspector" && selection?.type === "node" ? frame?.nodes[selection.node]?.name : null;
    const off = (id === "rules" && frame?.notableRulesOff) || 0;
    const bad = (id === "checks" && frame?.checks.filter(({ violated }) => violated).length) || 0;
    const words = node ?? app.t(`tabs.${id}`);
    const badge = off > 0 ? app.t("tabs.off", { count: off }) : bad > 0 ? app.t("tabs.violated", { count: bad }) : "";
    // A panel is fetched just before it is opened; a failure is reported when it is opened.
    return html`
      <button type="button" role="tab" id="tab-${id}" class=${visible.length === 1 && "alone"} title=${badge}
        aria-controls="panel-${id}" aria-selected=${String(entry === current)} tabindex=${entry === current ? 0 : -1}
        aria-label=${badge ? `${words}, ${badge}` : words} ?hidden=${!visible.includes(entry)}
        @click=${() => show(id)} @pointerenter=${() => entry.load().catch(() => {})}>
        ${words}${badge && html`<span class="badge${bad > 0 ? " bad" : ""}">${bad > 0 && icon("warning", 12)}${bad || off}</span>`}
      </button>`;
  }

  /** The panel renders into this element. @param {typeof entries[number]} entry */
  const body = (entry) => html`
    <div role="tabpanel" id="panel-${entry.id}" class="panel-${entry.id}" aria-labelledby="tab-${entry.id}" tabindex="0"
      ?hidden=${entry !== current || awaitsDraft()}></div>`;

  function draftNotice() {
    const isSql = app.run.frame.figure.hasSessions;
    const edit = () => show(isSql ? "script" : "protocol", { focus: true });
    return html`
      <div class="panel">
        <p class="warn" role="status">${app.t("tabs.draft")}</p>
        ${buttons(button(app.t(isSql ? "sql.edit" : "protocol.edit"), edit, { look: "strong" }))}
      </div>`;
  }

  function showTabs() {
    sheet.edge.setAttribute("aria-label", app.t("tabs.high"));
    const view = html`
      ${sheet.edge}
      <div class="side-head">
        <div role="tablist" class="tabs" aria-label=${app.t("tabs.label")} @keydown=${onTabKey}>${entries.map(tab)}</div>
        ${button(icon("cross"), hide, { look: "plain square", label: app.t("tabs.close") })}
      </div>
      <div class="tab-bodies">${entries.map(body)}${awaitsDraft() && draftNotice()}</div>`;
    render(view, host);
  }

  function update() {
    if (!current) return;
    showTabs();
    updatePanel();
  }

  app.on(
    "change",
    throttle(update, () => (app.playback.playing ? PLAYING_INTERVAL_MS : 0)),
  );
  app.on(["selection", "restored"], update);
  // It was opened for a node of the former run. The other panels open runs themselves, and go on with them.
  app.on("open", ({ isSame, replaces }) => !isSame && !replaces && current?.id === "inspector" && hide());
  app.on("language", showTabs);
  showTabs();
  // Escape closes a menu or a form first.
  document.addEventListener("keydown", (event) => {
    if (event.key === "Escape" && !event.defaultPrevented) hide();
  });
  return { show };
}
