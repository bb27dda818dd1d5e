// The lane chart of a schedule: a column for each step, and a lane for each transaction and each row of the store.

import { clamp, range, sum } from "../../geometry.js";
import { SCHEDULE } from "../../sizes/bands.js";
import { LaneChart } from "../lanes/chart.js";

/**
 * @import { DrawnStep, StepKind, Stretch, VersionsView } from "../../../../crates/web/types/types.js"
 * @import { Rect } from "../../geometry.js"
 * @import { Colour, TextStyle } from "../../scene.js"
 * @typedef {Stretch & {exclusive: boolean}} Lock
 * @typedef {DrawnStep & {column: number, missed: boolean}} Step
 * @typedef {{transaction: number, text: string, result: string, ending: StepKind | null}} Statement
 * @typedef {Omit<VersionsView, "locks" | "steps"> & {classified: boolean, locks: Lock[], steps: Step[],
 *   statements: Statement[] | null, families: string[], firstLevel: number, hasTable: boolean}} View with the fields that
 *   only the page reads
 * @typedef {ReturnType<typeof gridOf>} Grid
 * @typedef {Partial<TextStyle> & {texts: string[]}} Line
 */

/** @type {(transaction: number) => Colour} */
export const colourOf = (transaction) => /** @type {const} */ (["append", "vote"])[transaction - 1] ?? "client";

/**
 * Returns the fill colour of the row versions that a transaction wrote, which is also used for reads of those versions.
 * @type {(writer: number) => Colour}
 */
export const fillOf = (writer) => /** @type {const} */ (["t3", "t2", "t4"])[writer] ?? "t5";

/** The direction from the store to a transaction's lane. @param {number} transaction */
export const sideOf = (transaction) => (transaction === 1 ? -1 : 1);

/**
 * Returns the dimensions for a schedule that is shown as a list of statements.
 * @param {boolean} isNarrow
 */
export const statementSizes = (isNarrow) => SCHEDULE.statements[isNarrow ? "narrow" : "wide"];

/** @param {import("../context.js").Context} context @param {Rect} bounds @param {Rect} store */
export function gridOf(context, bounds, store) {
  const { scene, em, small, isNarrow } = context;
  const { padding, gap } = SCHEDULE;
  const view = /** @type {View} */ (context.data);
  const isVertical = isNarrow || view.statements !== null;
  const sizes = {
    gutter: 2 * padding,
    ...(isVertical ? SCHEDULE.vertical : SCHEDULE.horizontal),
    ...(view.statements && statementSizes(isNarrow)),
  };
  const { minColumns, maxRows } = view.statements ? SCHEDULE.statements : SCHEDULE;
  const used = (view.statements ?? view.steps).length;
  const chart = new LaneChart(scene, { bounds, lanes: [], fontSize: small, isVertical });
  const [start, end] = [chart.start + sizes.startEm * em, chart.end - padding];
  const fitting = Math.floor((end - start) / (sizes.minPitchEm * em) - 0.5);
  const columns = clamp(fitting, 1, Math.max(minColumns, view.columns));
  const hidden = Math.max(0, used - columns);
  const pitch = (end - start) / (columns + 0.5);

  const rowCount = Math.min(maxRows, view.keys.length);
  const title = isVertical ? 0 : SCHEDULE.titleHeight - gap;
  const rowPitch = (chart.across(store) - title) / Math.max(1, rowCount);
  const laneSpace = chart.v(store) - chart.minV;
  const caption = isNarrow ? 0 : small + padding;
  const pill = Math.min(isNarrow ? Infinity : SCHEDULE.pillEm * em, laneSpace - caption - (isNarrow ? 3 : 1) * padding);
  const inset = caption + padding + pill / 2;
  return {
    ...context,
    view,
    chart,
    sizes,
    end,
    pitch,
    rowPitch,
    /** The number of columns up to the present step. */
    used,
    /** The number of early steps that have scrolled out of the figure. */
    hidden,
    /** The thickness of a step's pill; `bar` is the thickness of a row version's bar. */
    pill,
    bar: isVertical
      ? Math.min(SCHEDULE.verticalBarEm * em, rowPitch - sizes.gutter)
      : Math.min(SCHEDULE.barEm * em, rowPitch / 2),
    rows: range(rowCount).map((row) => chart.v(store) + title + (row + 0.5) * rowPitch),
    /** @param {number} column counted from 1 */
    uOf: (column) => (column <= hidden ? chart.start + sizes.rowStartEm * em : start + (column - hidden - 0.5) * pitch),
    /** @param {number} transaction */
    laneOf: (transaction) => (transaction === 1 ? chart.minV + inset : chart.maxV - inset),
    /** The edge of the store that faces a transaction. @param {number} transaction */
    edgeOf: (transaction) => (transaction === 1 ? chart.minV + laneSpace : chart.maxV - laneSpace),
  };
}

/** Spreads lines of text evenly over the height of a box. @param {Grid} grid @param {Rect} box @param {Line[]} lines */
export function addLines({ scene, small }, box, lines) {
  const shown = lines.filter(({ texts }) => texts[0]).map((line) => ({ size: small, ...line }));
  const gap = (box.h - sum(shown.map(({ size }) => size))) / (shown.length + 1);
  let top = box.y + gap;
  for (const { texts, align = "center", ...style } of shown) {
    const indent = align === "left" ? SCHEDULE.padding + 1 : 0;
    const position = { x: box.x + (indent || box.w / 2), y: top + style.size / 2 };
    scene.text(texts, position, { maxWidth: box.w - Math.max(indent + 1, SCHEDULE.margin), ...style, align });
    top += style.size + gap;
  }
}
