// The lanes of T1 and T2: their steps, and the lines from the steps to the rows of the store.

import { LAYER } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { SCHEDULE } from "../../sizes/bands.js";
import { addLines, colourOf, fillOf, sideOf } from "./grid.js";

/**
 * @import { DrawnStep, StepKind } from "../../../../crates/web/types/types.js"
 * @import { Colour, Style } from "../../scene.js"
 * @import { Grid, Line } from "./grid.js"
 * @typedef {DrawnStep & {id: string, column: number, u: number}} Step
 */

/** The signs distinguish the outcomes without colour. @type {Partial<Record<StepKind, Style & {colour: Colour, sign?: string}>>} */
const STEP_STYLES = {
  commit: { fill: "ok", stroke: "ok", colour: "bg", sign: "✓ " },
  abort: { fill: "bad", stroke: "bad", colour: "bg", sign: "✗ " },
  wait: { stroke: "client", colour: "client", dash: DASH.dashed },
  skip: { stroke: "soft", colour: "soft", dash: DASH.dashed },
};

const isEnd = (/** @type {Step} */ { kind }) => kind === "commit" || kind === "abort";
const isAccess = (/** @type {Step} */ { kind }) => kind === "read" || kind === "write";

/** @param {Grid} grid */
export function addTransactions(grid) {
  const steps = grid.view.steps.map((step, index) => ({
    ...step,
    id: `step ${index + 1}`,
    u: grid.uOf(index + 1),
  }));
  for (const transaction of [1, 2]) {
    const own = steps.filter((step) => step.transaction === transaction);
    addLane(grid, transaction, own);
    for (const step of own.filter(({ column }) => column > grid.hidden)) {
      if (step.kind === "snapshot") addSnapshot(grid, step);
      else if (isEnd(step)) addEnd(grid, step);
      else addAccess(grid, step);
      addStep(grid, step);
    }
  }
  grid.chart.placeLabels();
}

/**
 * Draws a transaction's lane: its name, and a bar for its lifetime.
 * @param {Grid} grid @param {number} transaction @param {Step[]} steps
 */
function addLane(grid, transaction, steps) {
  const { chart, view, em, hidden, pitch, uOf } = grid;
  const [key, v, colour] = [`T${transaction}`, grid.laneOf(transaction), colourOf(transaction)];
  const [thickness, outline] = [grid.pill + 2 * SCHEDULE.padding, { stroke: colour, lineWidth: 1.5 }];
  const isInterrupted = grid.frame.nodes[0].status === "down" && steps.length > 0 && !steps.some(isEnd);
  chart.lane({ key, v, to: grid.end });
  const head = chart.band(
    chart.start,
    chart.start + grid.sizes.headEm * em,
    v,
    Math.max(thickness, SCHEDULE.barEm * em),
  );
  chart.group({ key: `${key} head` }, "head", LAYER.bodies, () => {
    grid.scene.rect(head, { ...outline, fill: "panel", radius: SCHEDULE.radius });
    addLines(grid, head, [
      { texts: [key], size: em + 2, weight: 700, colour, align: "left" },
      isInterrupted
        ? { texts: [grid.t("versions.interrupted")], colour: "bad", align: "left" }
        : { texts: [view.titles[transaction - 1]], colour: "soft", align: "left" },
    ]);
  });
  const last = steps.find(isEnd)?.column ?? view.steps.length;
  if (steps.length === 0 || last <= hidden) return;
  const span = {
    from: uOf(Math.max(steps[0].column, hidden + 1)) - pitch / 2 - 1,
    to: uOf(last) + pitch / 2 + 1,
    v,
    thickness,
  };
  const radius = em + SCHEDULE.margin;
  chart.span({ key: `${key} backing`, ...span, style: { fill: "bg", radius } });
  chart.span({ key: `${key} lifetime`, ...span, style: { ...outline, fill: colour, fillOpacity: 0.12, radius } });
}

/** A label where a step's line enters the store. @type {(grid: Grid, step: Step, text: string, fill: Colour) => import("../lanes/chart.js").Label} */
const tagOf = ({ chart, edgeOf }, { u, transaction }, text, fill) => ({
  texts: chart.isVertical ? [] : [text],
  style: {
    fill,
    stroke: undefined,
    colour: "bg",
    weight: 400,
    radius: SCHEDULE.margin,
    paddingX: SCHEDULE.margin,
    paddingY: 1,
  },
  positions: [0, SCHEDULE.padding].map((shift) => chart.point(u, edgeOf(transaction) - sideOf(transaction) * shift)),
  gap: 0,
});

/** The arrow of a read or write, or the line of a wait. @param {Grid} grid @param {Step} step */
function addAccess(grid, step) {
  const { chart, rows } = grid;
  const { id, transaction, kind, key, old, u } = step;
  if (key === null || key >= rows.length) return;
  const [side, isWait] = [sideOf(transaction), kind === "wait"];
  const pill = chart.point(u, grid.laneOf(transaction) - (side * grid.pill) / 2);
  if (kind === "read") chart.event({ key: `${id} source`, u, v: rows[key], radius: SCHEDULE.dot });
  chart.arrow({
    key: `${id} line`,
    layer: LAYER.marks,
    points:
      kind === "read" ? [chart.point(u, rows[key]), pill] : [pill, chart.point(u, rows[key] + (side * grid.bar) / 2)],
    ending: isWait ? "none" : "head",
    style: { stroke: isWait ? "client" : "ink", lineWidth: 1.5, dash: isWait || old ? DASH.dashed : undefined },
    label: old ? tagOf(grid, step, grid.t("versions.old"), "client") : undefined,
  });
}

/**
 * Draws a commit or abort as a line through the row versions whose fate it decides.
 * @param {Grid} grid @param {Step} step
 */
function addEnd({ chart, view, rows, bar, laneOf }, { id, transaction, kind, column, u }) {
  for (const { key } of view.versions.filter((version) => version.to === column && version.key < rows.length)) {
    const extent = [laneOf(transaction), rows[key] - (sideOf(transaction) * bar) / 2];
    chart.rule({
      key: `${id} line ${key}`,
      layer: LAYER.marks,
      u,
      extent,
      style: { stroke: STEP_STYLES[kind]?.stroke, lineWidth: 3 },
    });
  }
}

/** @param {Grid} grid @param {Step} step */
function addSnapshot(grid, step) {
  const { chart, rows } = grid;
  const { id, transaction, u } = step;
  const [colour, vs] = [colourOf(transaction), [grid.laneOf(transaction), ...rows]];
  const label = tagOf(grid, step, grid.t("versions.snapshot"), colour);
  const extent = [Math.min(...vs), Math.max(...vs)];
  chart.rule({ key: `${id} line`, layer: LAYER.marks, u, extent, style: { stroke: colour, lineWidth: 3 }, label });
  rows.forEach((v, row) =>
    chart.event({
      key: `${id} row ${row}`,
      u,
      v,
      radius: 0.4 * grid.em,
      style: { fill: colour, stroke: "panel", lineWidth: 1.5 },
    }),
  );
}

/**
 * Returns the candidate texts of a step. A vertical chart has no captions beside its steps, so it uses the longer
 * `joined` texts.
 * @param {Grid} grid @param {Step} step
 */
function textsOf({ view, isNarrow, t }, step) {
  const { kind, key, text } = step;
  const verb = t(`versions.${kind === "lock" || (kind === "snapshot" && !isNarrow) ? "begin" : kind}`);
  const row = key === null ? "" : view.keys[key];
  if (isAccess(step)) return { inside: [text], caption: [`${verb} ${row}`, verb], joined: [`${verb} ${text}`, text] };
  const sign = STEP_STYLES[kind]?.sign ?? "";
  const signed = sign + verb;
  const detailed = text ? [`${signed} ${text}`, sign + text] : [];
  return { inside: [signed, verb], caption: [row || text, ""], joined: [...detailed, signed, verb] };
}

/** @param {Grid} grid @param {Step} step */
function addStep(grid, step) {
  const { chart, scene, small, pitch, pill, isNarrow } = grid;
  const { id, transaction, kind, writer, u } = step;
  const { padding } = SCHEDULE;
  const { inside, caption, joined } = textsOf(grid, step);
  const v = grid.laneOf(transaction);
  const isStacked = isNarrow && isAccess(step) && pitch >= 2 * small + padding;
  const length = isNarrow ? Math.min(2 * small + (isStacked ? SCHEDULE.gap : 0), pitch - 1) : pitch - padding;
  const style = STEP_STYLES[kind];
  const font = { colour: style?.colour, weight: isAccess(step) || isEnd(step) ? 700 : 400 };
  /** @type {Line[]} */
  const lines = isStacked
    ? [{ texts: caption }, { texts: inside, ...font }]
    : [{ texts: isNarrow ? joined : inside, ...font }];
  const boxAt = (/** @type {number} */ offset) => chart.band(u - length / 2, u + length / 2, v + offset, pill);
  scene.placer.reserve(boxAt(0));
  chart.group({ key: id }, kind, LAYER.labels, () => {
    const fill = isAccess(step) ? fillOf(writer) : "panel";
    scene.rect(boxAt(0), { fill, stroke: "ink", lineWidth: 1.2, radius: isStacked ? SCHEDULE.radius : pill, ...style });
    addLines(grid, boxAt(0), lines);
    const offset = sideOf(transaction) * ((pill + small) / 2 + padding + SCHEDULE.margin);
    if (!isNarrow)
      addLines(grid, boxAt(offset), [
        { texts: caption, colour: style?.fill ?? colourOf(transaction), maxWidth: pitch - padding },
      ]);
  });
}
