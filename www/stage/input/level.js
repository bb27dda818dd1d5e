// The choice of an isolation level: the buttons of a schedule's figure, and the table of anomalies by level.

import { fetchMore } from "../../core/engine.js";
import { h } from "../../lib/dom.js";
import { changeSetup, formerCount, openCell, takeBack } from "../../run/change-setup.js";
import { closePopover, closing, note, openPanel, popTitle } from "../../ui/popover.js";
import { VerdictTable } from "../../ui/verdict-table.js";

/**
 * @import { AnomalyCell, LevelRow } from "../../../crates/web/types/levels.js"
 * @import { RunPage } from "../../run/run-page.js"
 * @import { Entry } from "../../ui/verdict-table.js"
 * @typedef {{levelRow(level: number): LevelRow | null}} Rows
 * @typedef {{level: Entry, cells: AnomalyCell[], openRun(run: string): void, verdict: Entry}} Row
 */

/** @type {Partial<Record<AnomalyCell["state"], Entry["mood"]>>} */
const MOODS = { settled: "good", bad: "bad" };

/** @param {RunPage} page @param {number | string} [level] or a cell's run; if absent, the table opens */
export function openLevel(page, level) {
  if (level === undefined) openTable(page);
  else openVariant(page, "level", String(level));
}

/** @param {RunPage} page @param {"level" | "steps"} field of the run's setup @param {string} value */
export function openVariant(page, field, value) {
  afterFetch(page, () => changeSetup(page, field, value));
}

/** @param {RunPage} page @param {() => unknown} change needs the part `more` */
function afterFetch(page, change) {
  fetchMore().then(change, (error) => page.reportNotFetched(error));
}

/** @param {RunPage} page */
function openTable(page) {
  const isSql = page.run.frame?.figure.hasSessions;
  const title = page.t("anomalies.table");
  const table = new VerdictTable("anomalies");
  const button = (/** @type {string} */ text, /** @type {() => void} */ onclick) =>
    h("button", { type: "button", class: "levels-close", onclick }, text);
  const content = [
    button(page.t("anomalies.close"), closePopover),
    // An embedded run has no Undo.
    formerCount(page) > 0 &&
      button(
        page.t("anomalies.back"),
        closing(() => takeBack(page)),
      ),
    popTitle(title),
    note(page.t(isSql ? "sessions.legend" : "versions.legend")),
    h("div", { class: "levels-scroll" }, table.element),
  ];
  const stop = page.on("closing", closePopover);
  const panel = openPanel(
    { left: 0, top: 0, right: 0, bottom: 0 },
    { title, className: "levels", onclose: stop },
    content,
  );
  /** @type {Row[]} */
  const rows = [];
  // One row for each task, so that the page stays responsive.
  const addRow = () => {
    const row = panel.isConnected && (isSql ? sqlRow : scheduleRow)(page, rows.length);
    if (row) rows.push(row);
    table.update({
      label: title,
      headings: rows.length > 0 ? headings(page, rows[0]) : [],
      rows: rows.map((one) => entriesOf(page, one)),
      isBusy: Boolean(row),
    });
    if (row) setTimeout(() => page.guard(addRow));
  };
  page.guard(addRow);
}

/** @param {RunPage} page @param {Row} row @returns {Entry[]} */
const headings = (page, { cells }) => [
  { text: page.t("anomalies.level") },
  ...cells.map(({ anomaly, title }) => ({ text: anomaly, details: [title] })),
  { text: page.t("anomalies.thisRun") },
];

/** @param {RunPage} page @param {Row} row @returns {Entry[]} */
function entriesOf(page, { level, cells, openRun, verdict }) {
  const cell = (/** @type {AnomalyCell} */ { anomaly, sign, outcome, state, run }) => ({
    text: sign,
    label: `${level.lead} ${level.text}, ${anomaly}${page.t("page.colon")}${outcome}`,
    mood: MOODS[state],
    open: closing(() => openRun(run)),
  });
  return [level, ...cells.map(cell), verdict];
}

/**
 * The table row of one isolation level, for a run whose model is written in Python.
 * @param {RunPage} page @param {number} index @returns {Row | null}
 */
function scheduleRow(page, index) {
  const row = /** @type {Rows} */ (/** @type {unknown} */ (page.run.playground)).levelRow(index);
  if (!row) return null;
  const { level, isChosen, verdict, cells } = row;
  return {
    level: { lead: level.family, text: level.name, isCurrent: isChosen, open: closing(() => openLevel(page, index)) },
    cells,
    openRun: (run) => openLevel(page, run),
    verdict: { text: verdict.name || "–", mood: MOODS[verdict.state] },
  };
}

/** @param {RunPage} page @param {number} index @returns {Row | null} */
function sqlRow(page, index) {
  const row = page.run.playground.anomalyRow(index);
  if (!row) return null;
  const { family, name, label, mood, isChosen, run } = row.level;
  const open = run === null ? undefined : closing(() => openVariant(page, "steps", run));
  return {
    level: { lead: family, text: name, isCurrent: isChosen, open },
    cells: row.cells,
    openRun: (text) => afterFetch(page, () => openCell(page, text)),
    verdict: { text: label, mood },
  };
}
