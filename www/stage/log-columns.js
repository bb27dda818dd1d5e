// The columns of aligned logs. Where the entries do not fit, the earlier ones are folded into one column for each
// stretch in which no log changes its period, and beyond that into a single one. Pure.

/**
 * @typedef {import("./figure.js").Cell} Cell
 * @typedef {{at: number, to: number, x: number, w: number}} Column the indices from `at` to `to`
 */

/** The columns that are shown before there are entries for them. */
const COLUMNS_LEAST = 2;

/**
 * @param {Cell[][]} logs
 * @param {number[]} marks the indices after which a line is drawn
 * @param {{x: number, w: number, least: number, folded: number, most: number}} room and the widths of a column
 * @returns {Column[]}
 */
export function logColumns(logs, marks, { x, w, least, folded, most }) {
  const cells = logs.flat();
  const last = Math.max(COLUMNS_LEAST, ...marks, ...cells.map(({ to }) => to));
  const changes = logs.flatMap((log) =>
    log
      .filter((cell, at) => log[at + 1]?.colour !== cell.colour || log[at + 1].state !== cell.state)
      .map(({ to }) => to),
  );
  const fixed = [...marks, ...changes];
  const lowest = Math.max(0, ...cells.filter(({ at, to }) => to > at).map(({ to }) => to));
  const columnsOf = (/** @type {number} */ fold, /** @type {number} */ merged) => {
    const singles = Array.from({ length: last - fold }, (_, at) => fold + at + 1);
    const ends = [...new Set([merged, ...fixed.filter((end) => end > merged && end < fold), fold, ...singles])];
    const sorted = ends.filter((end) => end > 0).sort((a, b) => a - b);
    return sorted.map((to, place) => ({ at: (sorted[place - 1] ?? 0) + 1, to }));
  };
  const widthOf = (/** @type {{at: number, to: number}} */ { at, to }) => (to > at ? folded : least);
  const needed = (/** @type {{at: number, to: number}[]} */ some) => some.reduce((sum, one) => sum + widthOf(one), 0);

  let fold = Math.max(Math.min(lowest, last), last - Math.floor(w / least));
  let columns = columnsOf(fold, 0);
  while (needed(columns) > w && fold < last - 1) columns = columnsOf(++fold, 0);
  while (needed(columns) > w && columns.length > 2) columns = columnsOf(fold, columns[1].to);

  const scale = Math.min(w / needed(columns), most / least);
  let left = x;
  return columns.map((column) => {
    const wide = Math.min(widthOf(column) * scale, Math.max(most, folded));
    left += wide;
    return { ...column, x: left - wide, w: wide };
  });
}
