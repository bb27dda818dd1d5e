// The page's table of anomalies by isolation level, with a link to the run of each cell.
import { Playground, shortenLink } from "./protocol-runs.mjs";

/** @import { AnomalyRow, SessionsView } from "../../crates/web/types/sessions.js" */

/**
 * @template T
 * @param {string} text of a scenario
 * @param {(run: Playground & {anomalyRow(row: number): AnomalyRow | null, sessions(): SessionsView}) => T} read
 */
function readRun(text, read) {
  const playground = Playground.fromText(text);
  try {
    return read(/** @type {Parameters<typeof read>[0]} */ (playground));
  } finally {
    playground.free();
  }
}

/** The link to a cell's run, and the model's own label of that run. @param {string} text */
const opened = (text) =>
  readRun(text, (playground) => {
    const { rows, levels } = playground.sessions();
    playground.seek(0, rows.length);
    return { link: shortenLink(playground.link(true)), label: levels.find(({ isChosen }) => isChosen)?.label };
  });

export const anomalyRows = () =>
  readRun("protocol sql", (playground) => {
    const rows = [];
    for (let row; (row = playground.anomalyRow(rows.length));)
      rows.push({
        level: `${row.level.family} ${row.level.name}`,
        cells: row.cells.map(({ anomaly, sign, run }) => ({ anomaly, sign, ...opened(run) })),
      });
    return rows;
  });

/** The heading and the rows, in Markdown. */
export function anomalyTable() {
  const rows = anomalyRows();
  return [
    ["level", ...rows[0].cells.map(({ anomaly }) => anomaly)],
    ...rows.map(({ level, cells }) => [level, ...cells.map(({ sign, link }) => `[${sign}](../../index.html#${link})`)]),
  ];
}
