// The chooser of scenarios: a search over all of them by what people say, and one group for each protocol and
// each subject, of which the present one stands open.

import { closePopover, openPanel, standBelow } from "../../ui/popover.js";
import { isCoreError, withRetry } from "../../core/errors.js";
import { fill, h, icon } from "../../lib/dom.js";
import { scenarioList } from "../../core/engine.js";
import { finder } from "./finder.js";
import { termTable } from "../../core/search-terms.js";
import { ownRuns } from "./saved-list.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/types.js").ScenarioEntry} ScenarioEntry */
/** @typedef {import("../../core/search-terms.js").Subject} Subject */
/** @typedef {{title: string, runs: ScenarioEntry[], isOpen: boolean}} Group */
/** @typedef {(run: () => Promise<unknown>) => () => void} Guard */

/**
 * @param {App} app
 * @param {HTMLElement} button
 * @param {(error: import("../../core/types.js").CoreError) => void} onError
 * @param {() => unknown} openCourse
 */
export async function openChooser(app, button, onError, openCourse) {
  /** @type {Guard} */
  const guarded = (run) => async () => {
    closePopover();
    try {
      await run();
    } catch (error) {
      if (isCoreError(error)) onError(error);
      else app.fail(error);
    }
  };
  /** @type {ScenarioEntry[]} */
  let entries;
  /** @type {ReturnType<typeof finder>} */
  let find;
  /** @type {Subject[]} */
  let subjects;
  try {
    // Without the table runs are found by their own words.
    const [list, table] = await Promise.all([scenarioList(), termTable().catch(() => ({ terms: [], subjects: [] }))]);
    entries = list;
    subjects = table.subjects;
    find = finder(list, table.terms, (name) => app.say(name));
  } catch (error) {
    app.fail(withRetry(error, () => openChooser(app, button, onError, openCourse)));
    return;
  }
  const list = h("div", { class: "chooser-list" });
  const search = /** @type {HTMLInputElement} */ (
    h("input", {
      type: "text",
      class: "chooser-search",
      enterkeyhint: "go",
      autocomplete: "off",
      spellcheck: "false",
      data: { first: "" },
      placeholder: app.t("header.search"),
      "aria-label": app.t("header.search"),
    })
  );
  const found = h("p", { class: "pop-note", role: "status" });
  const show = () => {
    const isSearch = search.value.trim() !== "";
    const matches = isSearch ? find(search.value) : entries;
    fill(
      list,
      isSearch ? null : courseEntry(app, openCourse),
      ...(isSearch ? [] : ownRuns(app, guarded)),
      ...(isSearch
        ? matches.map((entry) => entryButton(app, entry, guarded, true))
        : groups(app, matches, subjects, guarded)),
      matches.length === 0
        ? h("p", { class: "pop-note" }, app.t(isSearch ? "header.noneFound" : "header.noScenarios"))
        : null,
    );
    found.textContent = isSearch ? app.t("header.found", { count: matches.length }) : "";
  };
  show();
  search.addEventListener("input", show);
  const panel = openPanel(
    button.getBoundingClientRect(),
    { title: app.t("header.choose"), className: "pop-chooser" },
    search,
    found,
    list,
  );
  panel.addEventListener("keydown", (event) => walk(event, panel, search));
  standBelow(panel, button);
  const present = /** @type {HTMLElement | null} */ (list.querySelector("[aria-current]"));
  present?.scrollIntoView({ block: "nearest" });
  // On a touch screen a keyboard would cover half of the list.
  if (matchMedia("(pointer: coarse)").matches) present?.focus({ preventScroll: true });
}

/**
 * @param {App} app
 * @param {() => unknown} openCourse
 */
function courseEntry(app, openCourse) {
  return h(
    "button",
    {
      type: "button",
      class: "scenario-entry",
      onclick: () => {
        closePopover();
        void openCourse();
      },
    },
    h("b", null, icon("steps", 14), app.t("header.course")),
    h("span", null, app.t("header.courseHint")),
  );
}

/**
 * @param {App} app
 * @param {ScenarioEntry[]} entries
 * @param {Subject[]} subjects
 * @param {Guard} guarded
 */
function groups(app, entries, subjects, guarded) {
  const bySubject = subjects.map(({ title, runs }) => ({
    title: app.words(title),
    runs: runs.flatMap((id) => entries.find((entry) => entry.id === id) ?? []),
    isOpen: runs.includes(app.run.scenarioId ?? ""),
  }));
  const isInSubject = bySubject.some(({ isOpen }) => isOpen);
  const rest = entries.filter(({ id }) => !subjects.some(({ runs }) => runs.includes(id)));
  const byProtocol = [...new Set(rest.map(({ protocol }) => protocol))].map((protocol) => {
    const runs = rest.filter((entry) => entry.protocol === protocol);
    return {
      title: app.say(runs[0].protocolTitle),
      runs,
      isOpen: !isInSubject && protocol === app.run.about?.protocol,
    };
  });
  const section = (/** @type {string} */ heading, /** @type {Group[]} */ all) => [
    all.length > 0 ? h("p", { class: "pop-note" }, heading) : null,
    ...all.sort((one, two) => Number(two.isOpen) - Number(one.isOpen)).map((one) => group(app, one, guarded)),
  ];
  const sections = [section(app.t("header.byProtocol"), byProtocol), section(app.t("header.bySubject"), bySubject)];
  // The present group stands first: the next scenario is mostly one of its own.
  return (isInSubject ? sections.reverse() : sections).flat();
}

/**
 * @param {App} app
 * @param {Group} group
 * @param {Guard} guarded
 */
function group(app, { title, runs, isOpen }, guarded) {
  return h(
    "details",
    { class: "chooser-group", open: isOpen },
    h("summary", null, icon("chevron", 12), h("b", null, title), h("span", { class: "count" }, runs.length)),
    h(
      "div",
      { class: "chooser-entries" },
      runs.map((entry) => entryButton(app, entry, guarded, false)),
    ),
  );
}

/**
 * @param {App} app
 * @param {ScenarioEntry} entry
 * @param {Guard} guarded
 * @param {boolean} isAlone whether it must say itself which protocol it is about
 */
function entryButton(app, entry, guarded, isAlone) {
  return h(
    "button",
    {
      type: "button",
      class: "scenario-entry",
      "aria-current": entry.id === app.run.scenarioId ? "true" : undefined,
      onclick: guarded(() => app.run.openScenario(entry.id)),
    },
    h("b", null, app.words(entry.title)),
    h("span", null, isAlone ? `${app.say(entry.protocolTitle)} · ` : "", app.words(entry.about)),
  );
}

/**
 * Arrows walk what can be seen; Enter in the search opens the first that it found.
 * @param {KeyboardEvent} event
 * @param {HTMLElement} panel
 * @param {HTMLInputElement} search
 */
function walk(event, panel, search) {
  if (event.isComposing) return;
  if (event.key === "Enter" && event.target === search) {
    if (search.value.trim() === "") return;
    event.preventDefault();
    /** @type {HTMLElement | null} */ (panel.querySelector(".scenario-entry"))?.click();
    return;
  }
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step) return;
  const stops = /** @type {HTMLElement[]} */ ([...panel.querySelectorAll("input, summary, .scenario-entry")]).filter(
    (stop) => stop.checkVisibility(),
  );
  const at = stops.indexOf(/** @type {HTMLElement} */ (document.activeElement));
  event.preventDefault();
  stops[Math.max(0, Math.min(stops.length - 1, at + step))]?.focus();
}
