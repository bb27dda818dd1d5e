// The side: one panel at a time, with those that belong to it as tabs beside it. A panel is made when it is first
// shown and updated while it is seen.

import { whyOf } from "../../core/errors.js";
import { fill, h, icon } from "../../lib/dom.js";
import { fetchMore, fetchPart } from "../../core/engine.js";
import { fetchWords } from "../../i18n/i18n.js";
import { create as inspector } from "../../features/inspector/inspector.js";
import { createSheet } from "../../ui/bottom-sheet.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {{update(request?: PanelRequest): void}} Panel */
/** @typedef {import("../../run/panels.js").PanelRequest} PanelRequest */
/** @typedef {{id: string, group: string, load: () => Promise<(host: HTMLElement, app: App) => Panel>}} TabModule */

const more = async () => (await Promise.all([import("./panels.js"), fetchMore()]))[0].panels;

/** @type {TabModule[]} */
const TABS = [
  { id: "inspector", group: "node", load: async () => inspector },
  {
    id: "protocol",
    group: "run",
    load: async () => (await Promise.all([import("../../features/editor/editor.js"), more()]))[0].create,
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
  { id: "scenario", group: "run", load: async () => (await more()).scenario },
  {
    id: "share",
    group: "share",
    load: async () => (await Promise.all([import("../../features/share/share.js"), fetchMore()]))[0].create,
  },
];
/** While the run plays, panels are updated this often at most. */
const UPDATE_EVERY_MS = 120;
/** So long a touch that opened a panel may still do something else. */
const ARRIVES_MS = 350;

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @returns {{show(id: string, request?: PanelRequest): void}} shows a panel by name; none closes the side
 */
export function createTabs(host, app) {
  const list = h("div", { role: "tablist", class: "tabs" });
  /** @type {{id: string, tab: HTMLButtonElement, body: HTMLElement, panel: Panel | null, loading: boolean, failed: boolean, load: TabModule["load"], group: string, request?: PanelRequest}[]} */
  const entries = TABS.map(({ id, group, load }) => ({
    id,
    group,
    load,
    panel: null,
    loading: false,
    failed: false,
    tab: h("button", {
      type: "button",
      role: "tab",
      id: `tab-${id}`,
      "aria-controls": `panel-${id}`,
      onclick: () => show(id),
      // A panel is fetched just before it is asked for; what fails is told when it is asked for.
      onpointerenter: () => load().catch(() => {}),
    }),
    body: h("div", {
      role: "tabpanel",
      id: `panel-${id}`,
      "aria-labelledby": `tab-${id}`,
      class: `panel-${id}`,
      tabindex: "0",
      hidden: true,
    }),
  }));
  const bodies = h(
    "div",
    { class: "tab-bodies" },
    entries.map(({ body }) => body),
  );
  fill(
    list,
    entries.map(({ tab }) => tab),
  );
  const close = h("button", { type: "button", class: "plain square", onclick: () => hide() }, icon("cross"));
  const sheet = createSheet(host, () => hide());
  fill(host, sheet.edge, h("div", { class: "side-head" }, list, close), bodies);
  let present = "";
  let updatedAt = 0,
    timer = 0;

  const update = () => {
    const entry = entries.find(({ id }) => id === present);
    // A file is checked also where no run could be opened.
    if (!entry || (!app.run.playground && !entry.request?.file)) return;
    if (!entry.panel && !entry.loading) {
      entry.loading = true;
      entry.load().then(
        async (create) => {
          // The panel may have brought words; where they cannot be had, English stands in.
          await fetchWords(app.language).catch(() => {});
          fill(entry.body);
          entry.panel = create(entry.body, app);
          updatePanel(entry);
        },
        (error) => {
          entry.failed = true;
          fill(
            entry.body,
            h("p", { class: "problem" }, app.t("tabs.failed", { why: whyOf(app, error) })),
            h("button", { type: "button", class: "edge", onclick: () => show(entry.id) }, app.t("trouble.again")),
          );
        },
      );
    }
    updatePanel(entry);
  };
  /** A request waits until its panel has been loaded. @param {typeof entries[number]} entry */
  const updatePanel = (entry) => {
    const { panel, request } = entry;
    if (!panel) return;
    entry.request = undefined;
    panel.update(request);
  };
  const refresh = () => {
    clearTimeout(timer);
    timer = 0;
    updatedAt = performance.now();
    update();
  };
  const hide = () => {
    if (host.hidden) return;
    // Whoever closes it goes on at the picture.
    if (host.contains(document.activeElement)) document.getElementById("bar")?.focus({ preventScroll: true });
    host.hidden = true;
    sheet.lower();
    present = "";
    app.panels.markShown("");
  };
  /** @param {string} id @param {PanelRequest} [request] */
  const show = (id, request) => {
    if (id === "") {
      hide();
      return;
    }
    if (host.hidden) {
      host.hidden = false;
      host.classList.add("arriving");
      window.setTimeout(() => host.classList.remove("arriving"), ARRIVES_MS);
    }
    present = id;
    const group = entries.filter((entry) => entry.group === entries.find((one) => one.id === id)?.group);
    for (const entry of entries) {
      const selected = entry.id === id;
      // Most protocols have no text.
      entry.tab.hidden = !group.includes(entry) || (entry.id === "protocol" && !selected && !app.run.hasSource);
      entry.tab.classList.toggle("alone", group.length === 1);
      entry.tab.setAttribute("aria-selected", String(selected));
      entry.tab.tabIndex = selected ? 0 : -1;
      entry.body.hidden = !selected;
      if (selected && request) entry.request = request;
      // Asked for again, it may come.
      if (selected && entry.failed) entry.failed = entry.loading = false;
    }
    app.panels.markShown(id);
    update();
  };
  list.addEventListener("keydown", (event) => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const shown = entries.filter(({ tab }) => !tab.hidden);
    const at = shown.findIndex(({ id }) => id === present);
    const next = shown[(at + step + shown.length) % shown.length];
    show(next.id);
    next.tab.focus();
  });

  const relabel = () => {
    const { selection, frame } = app.run;
    list.setAttribute("aria-label", app.t("tabs.label"));
    close.setAttribute("aria-label", app.t("tabs.close"));
    sheet.edge.setAttribute("aria-label", app.t("tabs.high"));
    for (const { id, tab } of entries) {
      const node = id === "inspector" && selection?.type === "node" ? frame?.nodes[selection.node]?.name : null;
      const off = id === "rules" ? (frame?.rules.filter(({ on }) => !on).length ?? 0) : 0;
      const bad = id === "checks" ? (frame?.checks.filter(({ violated }) => violated).length ?? 0) : 0;
      const words = node ?? app.t(`tabs.${id}`);
      const badge = off > 0 ? app.t("tabs.off", { count: off }) : bad > 0 ? app.t("tabs.violated", { count: bad }) : "";
      const key = `${words}|${badge}`;
      if (tab.dataset.shown === key) continue;
      tab.dataset.shown = key;
      tab.setAttribute("aria-label", badge ? `${words}, ${badge}` : words);
      tab.title = badge;
      fill(
        tab,
        words,
        badge
          ? h(
              "span",
              { class: `badge${bad > 0 ? " bad" : ""}` },
              bad > 0 ? icon("warning", 12) : null,
              String(bad > 0 ? bad : off),
            )
          : null,
      );
    }
  };
  app.on("change", () => {
    relabel();
    const wait = app.playback.playing ? updatedAt + UPDATE_EVERY_MS - performance.now() : 0;
    // A postponed update is not left out: the next action may be a second away.
    if (wait > 0) timer ||= window.setTimeout(refresh, wait);
    else refresh();
  });
  app.on("selection", () => {
    relabel();
    update();
  });
  app.on("language", relabel);
  relabel();
  // The inner of what is open goes before the side itself.
  document.addEventListener("keydown", (event) => {
    if (event.key === "Escape" && !event.defaultPrevented) hide();
  });
  return { show };
}
