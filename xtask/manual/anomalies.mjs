// The table of anomalies by isolation level, with a link to the run of each cell.
import { Playground, shortenLink } from "./protocol-runs.mjs";

/** The heading and the rows, in Markdown. @param {string} scenario the text of any run of the subject */
export function anomalyTable(scenario) {
  const playground = Playground.fromText(scenario);
  const levels = /** @type {import("../../www/stage/input/level.js").Rows} */ (/** @type {unknown} */ (playground));
  /** @type {string[][]} */
  const rows = [];
  for (let index = 0, row; (row = levels.levelRow(index)); index++) {
    if (index === 0) rows.push(["level", ...row.cells.map(({ anomaly }) => anomaly)]);
    const cells = [`${row.level.family} ${row.level.name}`];
    for (const { sign, run } of row.cells) {
      const opened = Playground.fromText(playground.withSetup("level", run));
      opened.seek(0, opened.about().openAt);
      cells.push(`[${sign}](../../index.html#${shortenLink(opened.link(true))})`);
      opened.free();
    }
    rows.push(cells);
  }
  playground.free();
  return rows;
}
