// The statements of a schedule, one below the other and indented by transaction, with lines to the rows of the store.

import { clamp, range } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { SCHEDULE } from "../../sizes/bands.js";
import { addLines, colourOf, fillOf } from "./grid.js";

/**
 * @import { Rect } from "../../geometry.js"
 * @import { Colour } from "../../scene.js"
 * @import { Grid, Line, Statement, Step } from "./grid.js"
 */

/** @type {Record<string, Colour>} */
const ENDING_COLOURS = { commit: "ok", abort: "bad", wait: "client", skip: "soft" };

/** @param {Grid} grid @param {Statement[]} statements @param {Rect} area beside the store */
export function addStatements(grid, statements, area) {
  const count = Math.max(2, grid.view.titles.length, ...statements.map(({ transaction }) => transaction));
  const laneWidth = (area.w + SCHEDULE.margin) / count - SCHEDULE.margin;
  /**
   * Returns the box for a statement of a transaction. A long statement gets a box wider than the transaction's lane.
   * @type {(transaction: number, width: number) => Rect}
   */
  const laneOf = (transaction, width) => {
    const w = clamp(width, laneWidth, area.w);
    return { ...area, x: area.x + ((area.w - w) * (transaction - 1)) / (count - 1), w };
  };
  for (const index of range(count)) addHead(grid, index + 1, laneOf(index + 1, 0));
  if (grid.hidden > 0) {
    const [from, to] = [grid.sizes.headEm, grid.sizes.startEm].map((ems) => ems * grid.em);
    const texts = [grid.t("versions.earlier", { count: grid.hidden })];
    grid.chart.group({ key: "earlier" }, "text", LAYER.labels, () =>
      addLines(grid, { ...area, y: area.y + from, h: to - from }, [{ texts, weight: 700 }]),
    );
  }
  statements.forEach((statement, index) => {
    if (index < grid.hidden) return;
    const [key, u] = [`statement ${index + 1}`, grid.uOf(index + 1)];
    const steps = grid.view.steps.filter(({ column }) => column === index + 1);
    const indent = SCHEDULE.tagEm * grid.small + 2 * SCHEDULE.padding;
    const { lines, width, h } = textOf(grid, statement, steps, area.w - indent);
    const box = { ...laneOf(statement.transaction, width + indent), y: u - h / 2, h };
    addBox(grid, key, statement, box, lines);
    addAccesses(grid, { key, column: index + 1, from: box.x + box.w, ending: statement.ending }, steps);
  });
}

/** @param {Grid} grid @param {number} transaction @param {Rect} lane */
function addHead(grid, transaction, lane) {
  const { chart, scene, view, em } = grid;
  const [key, colour] = [`T${transaction}`, colourOf(transaction)];
  const kinds = view.steps.filter((step) => step.transaction === transaction).map(({ kind }) => kind);
  const isOpen = kinds.length > 0 && !kinds.includes("commit") && !kinds.includes("abort");
  const isInterrupted = isOpen && grid.frame.nodes[0].status === "down";
  chart.group({ key: `${key} head` }, "head", LAYER.background, () => {
    scene.rect(lane, { fill: colour, fillOpacity: 0.07, radius: SCHEDULE.radius });
    addLines(grid, { ...lane, h: grid.sizes.headEm * em }, [
      { texts: [key], size: em + 2, weight: 700, colour },
      isInterrupted
        ? { texts: [grid.t("versions.interrupted")], colour: "bad" }
        : { texts: [view.titles[transaction - 1]], colour: "soft" },
    ]);
  });
}

/** The wordings of a statement's result, the longest first. @param {Grid} grid @param {Statement} statement @param {Step[]} steps */
function resultsOf({ t }, { ending, result }, steps) {
  if (ending === "commit") return ["✓"];
  if (ending === "skip") return [`· ${t("versions.skip")}`];
  if (ending === "abort")
    return result ? [`✗ ${t("versions.abort")}${t("page.colon")}${result}`, `✗ ${result}`] : ["✗"];
  if (ending === "wait") {
    const holders = steps.filter(({ kind, text }) => kind === "wait" && text).map(({ text }) => `T${text}`);
    return [`… ${t(holders.length > 0 ? "versions.waitsFor" : "versions.wait", { holders: holders.join(", ") })}`];
  }
  const remarks = [
    steps.some(({ kind }) => kind === "snapshot") && t("versions.takesSnapshot"),
    steps.some(({ old }) => old) && t("versions.old"),
  ];
  return [[`→ ${result}`, ...remarks.filter(Boolean)].join(" · "), `→ ${result}`];
}

/** A statement with its result, on two lines if the rows are high enough. @param {Grid} grid @param {Statement} statement @param {Step[]} steps @param {number} maxWidth */
function textOf(grid, statement, steps, maxWidth) {
  const { measurer, small: size, pitch } = grid;
  const { text, ending, result } = statement;
  const results = resultsOf(grid, statement, steps);
  const isEnd = (ending === "commit" || ending === "abort") && !result;
  const isStacked = !isEnd && pitch >= 2 * size + SCHEDULE.padding;
  const [first, ...rest] = measurer.fits(text, { size }, maxWidth) ? [text] : measurer.wrap(text, { size }, maxWidth);
  const colour = ending ? ENDING_COLOURS[ending] : "ink";
  /** @type {Line[]} */
  const lines = [{ texts: results.map((it) => [...(isStacked ? rest : [text]), it].join(" ")), colour }];
  if (isStacked) lines.unshift({ texts: [first], colour: ending === "skip" ? "soft" : "ink" });
  return {
    lines,
    width: Math.max(...lines.map(({ texts }) => measurer.width(texts[0], { size }))),
    h: Math.min(pitch - 2, lines.length * (size + SCHEDULE.margin) + SCHEDULE.gap),
  };
}

/** @param {Grid} grid @param {string} key @param {Statement} statement @param {Rect} box @param {Line[]} lines */
function addBox(grid, key, { transaction, ending }, box, lines) {
  const { chart, scene } = grid;
  const [colour, radius] = [colourOf(transaction), SCHEDULE.padding];
  const tag = { ...box, w: SCHEDULE.tagEm * grid.small };
  const dash = ending === "wait" || ending === "skip" ? DASH.dashed : undefined;
  chart.group({ key }, "statement", LAYER.labels, () => {
    scene.rect(box, { fill: "panel", stroke: ending ? ENDING_COLOURS[ending] : colour, lineWidth: 1.2, radius, dash });
    scene.rect(tag, { fill: colour, radius });
    addLines(grid, tag, [{ texts: [`T${transaction}`], colour: "bg", weight: 700 }]);
    addLines(
      grid,
      { ...box, x: box.x + tag.w, w: box.w - tag.w },
      lines.map((line) => ({ ...line, align: "left" })),
    );
  });
}

/**
 * A line through the rows that a statement touches. A read is a dot in the colour of its version, a miss is a small
 * ring, and a write is a diamond.
 * @param {Grid} grid
 * @param {{key: string, column: number, from: number, ending: Statement["ending"]}} line
 * @param {Step[]} steps
 */
function addAccesses({ chart, view, rows, uOf }, { key, column, from, ending }, steps) {
  const u = uOf(column);
  const marks = rows.map((_, row) => steps.findLast((step) => step.key === row));
  const last = marks.findLastIndex(
    (step, row) => step ?? view.versions.some((it) => it.key === row && it.to === column),
  );
  if (last < 0) return;
  const stroke = ending ? ENDING_COLOURS[ending] : "ink";
  const style = { stroke, lineWidth: 1.5, dash: ending === "wait" ? DASH.dashed : undefined };
  chart.rule({ key: `${key} line`, layer: LAYER.marks, u, extent: [from, rows[last]], style });
  marks.forEach((step, row) => {
    const mark = { key: `${key} row ${row}`, u, v: rows[row], radius: SCHEDULE.dot + 1 };
    if (step?.kind === "write") chart.event({ ...mark, shape: "diamond" });
    else if (step?.kind === "wait") chart.event({ ...mark, style: { fill: "client" } });
    else if (step?.missed) chart.event({ ...mark, radius: SCHEDULE.dot - 1, style: { fill: "panel", stroke: "soft" } });
    else if (step) chart.event({ ...mark, style: { fill: fillOf(step.writer), stroke: "ink", lineWidth: 1.5 } });
  });
}
