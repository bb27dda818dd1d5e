// A new run: the protocol, how many nodes and clients, what these ask for and how messages travel, each with what
// it means, from the core's own words. The form is filled with the run that is open, whose script stays behind.

import { prefersReducedMotion } from "../../lib/theme.js";
import { termTable } from "../../core/search-terms.js";
import { closePopover } from "../../ui/popover.js";
import { fill, h, icon } from "../../lib/dom.js";
import { isCoreError, withRetry } from "../../core/errors.js";
import { fetchMore, scenarioList } from "../../core/engine.js";
import { pageSettings } from "../../lib/query.js";
import { Draft } from "./draft.js";
import { counter, select, settingFields } from "./new-run-fields.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {(error: import("../../core/types.js").CoreError) => void} OnError */

/** The form that stands open. @type {HTMLDialogElement | null} */
let present = null;

/**
 * @param {App} app
 * @param {OnError} onError
 */
export async function openNewRun(app, onError) {
  closePopover();
  /** @type {[import("../../core/types.js").ScenarioEntry[], import("../../core/search-terms.js").Terms, void]} */
  let found;
  try {
    found = await Promise.all([scenarioList(), termTable(), fetchMore()]);
  } catch (error) {
    app.fail(withRetry(error, () => openNewRun(app, onError)));
    return;
  }
  const [entries, { protocols, texts }] = found;
  present?.close();
  const draft = new Draft(app);
  // Nothing moves behind a form.
  const goOn = app.playback.hold();
  const dialog = h("dialog", { class: "new-run", "aria-labelledby": "new-run-title" });
  present = dialog;
  const titles = new Map(entries.map(({ protocol, protocolTitle }) => [protocol, protocolTitle]));

  const kinds = h(
    "div",
    { class: "new-kinds", role: "radiogroup", "aria-label": app.t("new.protocol") },
    Object.entries(protocols).map(([id, words]) =>
      h(
        "label",
        { class: "new-kind" },
        h("input", {
          type: "radio",
          name: "protocol",
          value: id,
          checked: id === draft.protocol,
          onchange: () => void choose(id),
        }),
        // The part behind a colon is in the short description.
        h("b", null, texts[id] ? app.t("new.own") : app.say(titles.get(id) ?? id).split(/[:：]/)[0]),
        h("small", null, app.words(words)),
      ),
    ),
  );
  const compare = h("a", { class: "new-kind", href: "compare.html" }, h("b", null, app.t("new.compare")));
  compare.append(h("small", null, app.t("new.compareAbout")));
  try {
    compare.href = `compare.html${pageSettings()}#${app.run.playground.link(true).replace(/^#/, "")}`;
  } catch {
    // A run beyond what a link holds: the comparison opens with its own.
    compare.href = `compare.html${pageSettings()}`;
  }
  const programs = h(
    "a",
    { class: "new-kind", href: `programs.html${pageSettings()}` },
    h("b", null, app.t("new.programs")),
    h("small", null, app.t("new.programsAbout")),
  );
  const fields = h("div", { class: "new-fields" });
  const problem = h("p", { class: "problem", role: "alert" });
  const start = h("button", { type: "submit", class: "primary" }, app.t("new.start"));
  const leave = () => dialog.close();
  const form = h(
    "form",
    { onsubmit: (/** @type {Event} */ event) => void begin(event) },
    h(
      "header",
      null,
      h("h2", { id: "new-run-title" }, app.t("new.title")),
      h(
        "button",
        { type: "button", class: "plain square", "aria-label": app.t("toast.close"), onclick: leave },
        icon("cross"),
      ),
    ),
    h(
      "div",
      { class: "new-body" },
      h("div", null, kinds, h("div", { class: "new-others" }, compare, programs)),
      fields,
    ),
    h("footer", null, h("p", { class: "quiet" }, app.t("new.stays")), problem, start),
  );
  fill(dialog, form);

  // ---- what is asked

  const starts = select(app, "text", (value) => void choose(draft.protocol, value));
  const nodes = counter(app, "nodes", (value) => change({ nodes: value }));
  const clients = counter(app, "clients", (value) => change({ clients: value }));
  const asks = select(app, "asks", (value) => change({ workload: value }));
  const network = select(app, "network", (value) => change({ network: value }));
  const without = h("input", {
    type: "checkbox",
    id: "new-without",
    onchange: () => change({ keepsOff: without.checked }),
  });
  const withoutRow = h("label", { class: "new-without" }, without, h("span"));
  const settings = h("div", { class: "panel settings" });
  const summary = h("summary");
  const details = h("details", null, summary, settings);
  fill(fields, starts.element, nodes.element, clients.element, asks.element, network.element, withoutRow, details);

  /** @param {Partial<Draft>} changes */
  function change(changes) {
    Object.assign(draft, changes);
    void show();
  }

  /** Texts that a protocol may begin with: that of the run that is open, and those that are shipped. */
  function startsOf(/** @type {string} */ protocol) {
    const own = protocol === draft.present.protocol ? [{ value: "", words: app.t("new.text.own") }] : [];
    const shipped = Object.entries(texts[protocol] ?? {}).map(([value, words]) => ({ value, words: app.words(words) }));
    return [...own, ...shipped].map((choice) => ({ ...choice, text: app.t("new.text.about") }));
  }

  /** @param {string} protocol @param {string} [start] */
  async function choose(protocol, start = texts[protocol] ? startsOf(protocol)[0].value : "") {
    await draft.choose(protocol, start);
    await show();
  }

  let ticket = 0;
  /** Asks the core what it all means, or why it cannot be. */
  async function show() {
    const mine = ++ticket;
    try {
      const meaning = await draft.meaning();
      if (mine !== ticket) return;
      problem.textContent = "";
      start.removeAttribute("aria-disabled");
      nodes.tell(meaning);
    } catch (error) {
      if (mine !== ticket) return;
      if (!isCoreError(error)) {
        dialog.close();
        app.fail(error);
        return;
      }
      problem.textContent = app.say(error.message);
      start.setAttribute("aria-disabled", "true");
      nodes.tell("");
    }
    const { sheet } = draft;
    const [low, high] = sheet.nodes_range;
    nodes.show(draft.nodes, low, high);
    clients.show(draft.clients, 0, Infinity);
    starts.element.hidden = !texts[draft.protocol];
    starts.show(draft.start, startsOf(draft.protocol));
    asks.show(draft.workload, draft.workloads());
    network.show(draft.network, draft.networks());
    withoutRow.hidden = draft.rulesOff.length === 0;
    without.checked = draft.keepsOff;
    withoutRow.lastElementChild?.replaceChildren(app.t("new.without", { count: draft.rulesOff.length }));
    summary.textContent = app.t("new.settings", { title: sheet.title });
    settingFields(app, settings, draft, change);
  }

  /** @param {Event} event */
  async function begin(event) {
    event.preventDefault();
    if (start.getAttribute("aria-disabled") === "true") return;
    const text = draft.text();
    const isText = texts[draft.protocol] !== undefined;
    app.playback.pause();
    dialog.close();
    try {
      if (!(await app.run.openText(text))) return;
      if (!prefersReducedMotion() && !app.run.byHand) app.playback.play();
      // It is there to be changed.
      if (isText) app.panels.show("protocol");
    } catch (error) {
      if (isCoreError(error)) onError(error);
      else app.fail(error);
    }
  }

  dialog.addEventListener("close", () => {
    dialog.remove();
    if (present === dialog) present = null;
    goOn();
  });
  // The page's single keys must not act while somebody types.
  dialog.addEventListener("keydown", (event) => event.stopPropagation());
  // Beside the form is outside of it.
  dialog.addEventListener("click", (event) => {
    if (event.target === dialog) dialog.close();
  });
  document.body.append(dialog);
  await choose(draft.protocol);
  dialog.showModal();
  /** @type {HTMLElement | null} */ (kinds.querySelector(":checked"))?.focus();
}
