// The chooser of scenarios: a search over all of them, the user's saved runs, and one group for each protocol and each
// subject, of which the present one is unfolded.

import { scenarioList } from "../../core/engine.js";
import { isCoreError, withRetry } from "../../core/errors.js";
import { termTable } from "../../core/search-terms.js";
import { details, icon, withValue } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { closePopover, moveFocus, note, openPanel, standBelow } from "../../ui/popover.js";
import { finder } from "./finder.js";

/** @typedef {import("../../core/types.js").ScenarioEntry} ScenarioEntry */
/** @typedef {import("../../ui/html.js").Content} Content */
/** @typedef {{title: string, runs: ScenarioEntry[], isOpen: boolean}} Group */

/** Saved runs beyond this number are folded away. */
const SAVED_SHOWN = 3;

/**
 * @param {import("../../run/app.js").App} app
 * @param {HTMLElement} opener
 * @param {(error: import("../../core/types.js").CoreError) => void} onError
 * @param {() => unknown} openCourse
 */
export async function openChooser(app, opener, onError, openCourse) {
  // Without the table, scenarios are found by their own words.
  const table = termTable().catch(() => ({ terms: [], subjects: [] }));
  const entries = await scenarioList().catch((error) =>
    app.fail(withRetry(error, () => openChooser(app, opener, onError, openCourse))),
  );
  if (!entries) return;
  const { terms, subjects } = await table;
  const find = finder(entries, terms, (name) => app.say(name));
  let query = "";

  /** @param {Content} title @param {string} about @param {() => unknown} open @param {boolean} [isCurrent] @param {string} [look] */
  function entry(title, about, open, isCurrent, look = "scenario-entry") {
    const onclick = async () => {
      closePopover();
      try {
        await open();
      } catch (error) {
        if (isCoreError(error)) onError(error);
        else app.fail(error);
      }
    };
    return html`
      <button type="button" class=${look} aria-current=${isCurrent} @click=${onclick}>
        <b>${title}</b><span>${about}</span>
      </button>`;
  }

  /** A search result names its protocol. @param {ScenarioEntry} scenario */
  function scenarioEntry({ id, title, about, protocolTitle }) {
    const words = (query && `${app.say(protocolTitle)} · `) + app.words(about);
    return entry(app.words(title), words, () => app.run.openScenario(id), id === app.run.scenarioId);
  }

  /** @param {Content} summary @param {Content} content @param {boolean} [open] */
  const fold = (summary, content, open) =>
    details([icon("chevron", 12), summary], content, { look: "chooser-group", open });

  function savedRuns() {
    const all = app.savedRuns.list().map((run) => {
      const title = [icon("history", 14), app.words(run.title) || app.t("header.untitled")];
      const date = new Date(run.savedAt).toLocaleString(app.language, { dateStyle: "medium", timeStyle: "short" });
      return entry(
        title,
        date,
        () => app.savedRuns.restore(run),
        app.savedRuns.name === run.name,
        "scenario-entry own-run",
      );
    });
    const rest = all.slice(SAVED_SHOWN);
    return [
      all.length > 0 && html`<div class="menu-heading">${app.t("header.yours")}</div>`,
      all.slice(0, SAVED_SHOWN),
      rest.length > 0 && fold(app.t("header.yoursMore", { count: rest.length }), rest),
    ];
  }

  const groups = () => {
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
    const group = (/** @type {Group} */ { title, runs, isOpen }) =>
      fold(
        html`<b>${title}</b><span class="count">${runs.length}</span>`,
        html`<div class="chooser-entries">${runs.map(scenarioEntry)}</div>`,
        isOpen,
      );
    const section = (/** @type {string} */ heading, /** @type {Group[]} */ all) => [
      all.length > 0 && note(heading),
      all.sort((one, other) => Number(other.isOpen) - Number(one.isOpen)).map(group),
    ];
    const sections = [section(app.t("header.byProtocol"), byProtocol), section(app.t("header.bySubject"), bySubject)];
    // The present group comes first: the next scenario is usually one of its own.
    return isInSubject ? sections.reverse() : sections;
  };

  const view = () => {
    const matches = query ? find(query) : entries;
    const list = query
      ? matches.map(scenarioEntry)
      : [
          entry([icon("steps", 14), app.t("header.course")], app.t("header.courseHint"), openCourse),
          savedRuns(),
          groups(),
        ];
    return html`
      <input type="text" class="chooser-search" enterkeyhint="go" autocomplete="off" spellcheck="false" data-first
        placeholder=${app.t("header.search")} aria-label=${app.t("header.search")} @input=${withValue(search)}>
      <p class="pop-note" role="status">${query && app.t("header.found", { count: matches.length })}</p>
      <div class="chooser-list">
        ${list}
        ${matches.length === 0 && note(app.t(query ? "header.noneFound" : "header.noScenarios"))}
      </div>`;
  };

  /** @param {string} text */
  function search(text) {
    query = text.trim();
    render(view(), panel);
  }

  /** @type {HTMLElement} */
  const panel = openPanel(
    opener.getBoundingClientRect(),
    { title: app.t("header.choose"), className: "pop-chooser" },
    (host) => render(view(), host),
  );
  panel.addEventListener("keydown", (event) => {
    if (event.isComposing) return;
    if (event.key !== "Enter") return moveFocus(event, panel, "input, summary, .scenario-entry");
    if (!query || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    /** @type {HTMLElement | null} */ (panel.querySelector(".scenario-entry"))?.click();
  });
  standBelow(panel, opener);
  const current = /** @type {HTMLElement | null} */ (panel.querySelector("[aria-current]"));
  current?.scrollIntoView({ block: "nearest" });
  // On a touch screen the keyboard would cover half of the list.
  if (matchMedia("(pointer: coarse)").matches) current?.focus({ preventScroll: true });
}
