// The choice of an isolation level: the buttons of a schedule's figure, and the table of anomalies by level.

import { fetchMore } from "../../core/engine.js";
import { fill, h } from "../../lib/dom.js";
import { changeSetup, formerCount, takeBack } from "../../run/change-setup.js";
import { closePopover, closing, note, openPanel, popTitle } from "../../ui/popover.js";

/**
 * @import { AnomalyCell, LevelRow } from "../../../src/page/levels.js"
 * @import { RunPage } from "../../run/run-page.js"
 * @typedef {{levelRow(level: number): LevelRow | null}} Rows
 */

/** @param {RunPage} page @param {number | string} [level] or a cell's run; if absent, the table opens */
export function openLevel(page, level) {
  if (level === undefined) return openTable(page);
  fetchMore().then(
    () => changeSetup(page, "level", String(level)),
    (error) => page.reportNotFetched(error),
  );
}

/** @param {RunPage} page */
function openTable(page) {
  const playground = /** @type {Rows} */ (/** @type {unknown} */ (page.run.playground));
  const title = page.t("versions.table");
  const [head, body] = [h("tr"), h("tbody")];
  const table = h("table", { "aria-label": title, "aria-busy": "true" }, h("thead", null, head), body);
  const button = (/** @type {string} */ text, /** @type {() => void} */ onclick) =>
    h("button", { type: "button", class: "levels-close", onclick }, text);
  const content = [
    button(page.t("versions.close"), closePopover),
    // An embedded run has no Undo.
    formerCount(page) > 0 &&
      button(
        page.t("versions.back"),
        closing(() => takeBack(page)),
      ),
    popTitle(title),
    note(page.t("versions.legend")),
    h("div", { class: "levels-scroll" }, table),
  ];
  const stop = page.on("closing", closePopover);
  const panel = openPanel(
    { left: 0, top: 0, right: 0, bottom: 0 },
    { title, className: "levels", onclose: stop },
    content,
  );
  /** One row for each task, so that the page stays responsive. @param {number} level */
  const addRow = (level) => {
    const row = panel.isConnected && playground.levelRow(level);
    if (!row) return table.removeAttribute("aria-busy");
    if (level === 0) fill(head, headings(page, row));
    body.append(rowOf(page, row, level));
    setTimeout(() => page.guard(() => addRow(level + 1)));
  };
  page.guard(() => addRow(0));
}

/** @param {RunPage} page @param {LevelRow} row */
function headings(page, { cells }) {
  const anomalies = cells.map(({ anomaly, title }) => [h("span", null, anomaly), h("small", null, title)]);
  return [page.t("versions.levels"), ...anomalies, page.t("versions.thisRun")].map((it) =>
    h("th", { scope: "col" }, it),
  );
}

/** @param {RunPage} page @param {LevelRow} row @param {number} index */
function rowOf(page, { level: { family, name }, isChosen, verdict, cells }, index) {
  const opens = (/** @type {number | string} */ run) => ({
    type: "button",
    onclick: closing(() => openLevel(page, run)),
  });
  const cell = (/** @type {AnomalyCell} */ { anomaly, sign, outcome, state, run }) => {
    const label = `${family} ${name}, ${anomaly}${page.t("page.colon")}${outcome}`;
    return h("td", { data: { state } }, h("button", { ...opens(run), title: label, "aria-label": label }, sign));
  };
  const level = h("button", { ...opens(index), "aria-current": String(isChosen) }, h("b", null, family), ` ${name}`);
  const own = h("td", { data: { state: verdict.state } }, verdict.name || "–");
  return h("tr", null, h("th", { scope: "row" }, level), cells.map(cell), own);
}
