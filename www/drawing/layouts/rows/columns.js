// Computes the columns of logs that are aligned by index. If the entries do not fit, earlier ones are collapsed into
// "folds": first one column for each span in which no log changes its epoch or state, and then fewer columns. A fold
// never crosses a mark such as the commit index.

import { range, sum } from "../../geometry.js";
import { ROWS_COLUMN } from "../../sizes/rows.js";

/**
 * @import { Entry } from "../../../../crates/web/types/picture.js"
 * @typedef {{first: number, last: number}} Span indexes, both inclusive
 * @typedef {Span & {x: number, w: number, isUnfolded?: boolean}} Column
 * @typedef {{single: number, fold: number}} Widths
 * @typedef {{x: number, w: number, min: Widths, good: Widths, max: number, isStill?: boolean}} Area with the widths of a column
 */

/** The minimum number of columns, which even an empty log has. */
const COLUMNS_MIN = 2;
/** The number of latest entries that a folded log shows singly, if they fit. */
const SINGLES = { max: 12, min: 5 };

/** @param {Span} span */
export const isFold = ({ first, last }) => last > first;

/** @type {(a: Span, b: Span) => boolean} */
export const intersects = (a, b) => a.first <= b.last && a.last >= b.first;

/** @type {(first: number, last: number) => number[]} */
const indexes = (first, last) => range(last - first + 1).map((offset) => first + offset);

/** @param {number[]} values */
const sortedSet = (values) => [...new Set(values)].sort((a, b) => a - b);

/**
 * @param {Entry[][]} logs
 * @param {number[]} boundaries the indexes after which a column must end
 * @param {Area} area
 * @param {Span} [unfolded] a fold that the reader has opened
 * @returns {Column[]}
 */
export function logColumns(logs, boundaries, area, unfolded) {
  const { spans, isSlim } = foldLogs(logs, boundaries, area, unfolded);
  const replaced = logs.flatMap((log) =>
    log.filter((entry) => entry.state === "gone" && log.some((other) => other !== entry && intersects(other, entry))),
  );
  const limits = spans.map((span) => {
    if (isFold(span) && !isSlim) {
      const good = area.good.fold * Math.min(2, 1 + (span.last - span.first) / ROWS_COLUMN.longFold);
      return { min: area.min.fold, good, max: Math.max(area.max, good) };
    }
    const scale = !isFold(span) && replaced.some((entry) => intersects(entry, span)) ? ROWS_COLUMN.replacedScale : 1;
    return { min: area.min.single, good: area.good.single * scale, max: area.max * scale };
  });
  const [minTotal, goodTotal] = [sum(limits.map(({ min }) => min)), sum(limits.map(({ good }) => good))];
  const widths = limits.map(({ min, good, max }) => {
    if (minTotal >= area.w) return (min * area.w) / minTotal;
    if (goodTotal > area.w) return min + ((good - min) * (area.w - minTotal)) / (goodTotal - minTotal);
    return Math.min((good * area.w) / goodTotal, max);
  });
  return spans.map((span, index) => ({ ...span, x: area.x + sum(widths.slice(0, index)), w: widths[index] }));
}

/** The indexes after which a log changes its period or state. @param {Entry[]} log */
function changesIn(log) {
  const kept = log.filter(({ state }) => state !== "gone");
  return kept
    .slice(0, -1)
    .filter(({ colour, state }, index) => kept[index + 1].colour !== colour || kept[index + 1].state !== state)
    .map(({ last }) => last);
}

/**
 * Returns the spans of indexes that become columns, collapsing earlier entries until the columns fit. `isSlim` is true
 * if a collapsed span must be as narrow as a single entry.
 * @type {(...inputs: Parameters<typeof logColumns>) => {spans: Span[], isSlim: boolean}}
 */
function foldLogs(logs, boundaries, { w, min, good, isStill }, unfolded = { first: Infinity, last: 0 }) {
  const entries = logs.flat();
  const end = Math.max(isStill ? 1 : COLUMNS_MIN, ...boundaries, ...entries.map(({ last }) => last));
  const sealedTo = Math.max(0, ...entries.filter(isFold).map(({ last }) => last));
  const changes = sortedSet(logs.flatMap(changesIn));
  const plan = { foldedTo: 0, unfoldedFrom: Infinity, isSlim: false };
  const spans = () => {
    const singles = [...indexes(plan.foldedTo, end), ...indexes(plan.unfoldedFrom - 1, unfolded.last)];
    const ends = sortedSet([...boundaries, ...changes, ...singles]).filter((last) => last > 0 && last <= end);
    return ends.flatMap((last, index) => {
      const first = (ends[index - 1] ?? 0) + 1;
      const isUnfolded = first >= plan.unfoldedFrom && last <= unfolded.last;
      const staysFolded = (last - first + 1) * min.single > min.fold || first <= sealedTo;
      if (staysFolded || plan.isSlim) return { first, last, isUnfolded };
      return indexes(first, last).map((single) => ({ first: single, last: single, isUnfolded }));
    });
  };
  const overflows = (/** @type {Widths} */ { single, fold }) =>
    sum(spans().map((span) => (isFold(span) && !plan.isSlim ? fold : single))) > w;

  if (sealedTo > 0 || end * (end > SINGLES.max ? good : min).single > w) {
    plan.foldedTo = Math.max(sealedTo, end - SINGLES.max);
    while (plan.foldedTo < end - SINGLES.min && overflows(good)) plan.foldedTo++;
    const nearEnds = [...boundaries, ...changes].filter((last) => last >= plan.foldedTo && last <= end - SINGLES.min);
    if (nearEnds.length > 0) plan.foldedTo = Math.min(...nearEnds);
    if (unfolded.first < end) plan.unfoldedFrom = Math.max(unfolded.first, unfolded.last - Math.floor(w / min.single));
    // Each of the following steps gives up more detail. The span that the reader expanded is the last to be collapsed
    // again.
    while (plan.foldedTo < end - 1 && overflows(min)) plan.foldedTo++;
    while (changes.length > 0 && overflows(min)) changes.shift();
    plan.isSlim = overflows(min);
    while (plan.unfoldedFrom < unfolded.last && overflows(min)) plan.unfoldedFrom++;
  }
  return { spans: spans(), isSlim: plan.isSlim };
}

/** The horizontal extent of a span within a column. The entries of a fold have equal shares. @param {Column} column @param {Span} span */
export function extentIn({ first, last, x, w }, span) {
  const [from, to, pitch] = [Math.max(first, span.first), Math.min(last, span.last), w / (last - first + 1)];
  return { x: x + (from - first) * pitch, w: (to - from + 1) * pitch };
}

/** The horizontal extent of an index, if any column has the index. @param {Column[]} columns @param {number | null} index */
export function extentOf(columns, index) {
  const span = { first: index ?? 0, last: index ?? 0 };
  const column = columns.find((candidate) => intersects(candidate, span));
  return column && extentIn(column, span);
}
