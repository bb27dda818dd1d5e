// The bars of states that last: roles, leases, rounds and faults.

import { periodColour } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { LANES, LANE_BAR } from "../../sizes/lanes.js";
import { TONES } from "./stamps.js";

/**
 * @import { Bar } from "../../../../src/page/space-time.js"
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Style } from "../../scene.js"
 * @import { Label } from "../lanes/chart.js"
 * @import { Axis } from "./axis.js"
 * @import { Context } from "./space-time.js"
 * @typedef {{bar: Bar, key: string, rect: Rect, isAside: boolean}} PlacedBar
 */

/** True if `other` pushes a bar off its lane. @param {Bar} bar @param {Bar} other */
const yieldsTo = (bar, other) =>
  other.node === bar.node &&
  other.kind !== "fault" &&
  (bar.kind === "fault" || other.slot < bar.slot) &&
  other.step < bar.until &&
  bar.step < other.until;

/** Bars hold their labels where the lanes leave space, and are thin otherwise. @param {Context} context */
export function barThickness({ chart, diagram: { bars, stamps, cycle }, spacing, em }) {
  if (!chart.isVertical) return spacing < LANE_BAR.thickFromEm * em ? LANE_BAR.thin : LANE_BAR.thicknessEm * em;
  const isCrowded = (/** @type {Bar} */ bar) => bar.kind === "round" || bars.some((other) => yieldsTo(bar, other));
  const isOneLane = bars.length > 1 && bars.every(({ node }) => node === bars[0].node);
  const fits = spacing >= (isOneLane ? LANE_BAR.oneWideFromEm : LANE_BAR.wideFromEm) * em;
  const isSubject = bars.some(({ kind }) => kind === "fault") || stamps.some((it) => it.content.kind === "interval");
  return fits && isSubject && !cycle && !bars.some(isCrowded) ? LANE_BAR.wideEm * em : LANE_BAR.thin;
}

/** The length that a bar's label needs. @param {Context} context @param {Bar} bar */
export function barLength({ chart, scene, em, small }, { text }) {
  if (chart.isVertical) return LANE_BAR.verticalLengthEm * small;
  return Math.min(LANE_BAR.maxLengthEm * em, scene.measurer.width(text, { size: small, weight: 700 }) + em);
}

/** @param {Bar} bar @returns {{style: Style, hatch?: Style}} */
function styleOf({ kind, tone, colour }) {
  if (kind !== "fault" && tone !== "failure")
    return { style: { ...TONES[tone], fill: colour ? periodColour(colour) : "t5" } };
  const stroke = kind === "fault" ? "soft" : "bad";
  return {
    style: { fill: "bg", stroke, lineWidth: 1.6, dash: DASH.dashed },
    hatch: { stroke, lineWidth: 2, opacity: 0.16 },
  };
}

/** Adds the bars that have begun. @param {Context} context @param {Axis} axis @returns {PlacedBar[]} */
export function addBars(context, { us, rowHalves }) {
  const { chart, em } = context;
  const { bars, now, first, cycle } = context.diagram;
  const thickness = barThickness(context);
  // The state at the end of a loop carries on into the next iteration.
  const present = cycle && now === us.length - 1 && !chart.isVertical ? chart.end : us[now] + em / 2;
  const begun = bars.filter(({ step }) => step <= now);
  return begun.map((bar) => {
    const { kind, node, slot, step, until } = bar;
    const key = `${kind} ${first + step} ${node} ${slot}`;
    const end = until < us.length ? us[until] - rowHalves[until] : chart.end - LANES.labelGap;
    // An open bar reaches past the present only if its label then fits inside.
    const needed = barLength(context, bar);
    const length = bar.tone === "failure" && needed >= LANE_BAR.maxLengthEm * em ? em : needed;
    const to = until <= now ? end : Math.min(end, Math.max(present, us[step] + length));
    const isAside = bars.some((other) => yieldsTo(bar, other));
    const v = context.lane(node) - (isAside ? thickness + LANES.labelGap : 0);
    const rect = chart.span({ key, from: us[step], to, v, thickness, motion: "fade", ...styleOf(bar) });
    return { bar, key, rect, isAside };
  });
}

/** The variants of a bar's label, best first. @param {Context} context @param {PlacedBar} placed @returns {Partial<Label>[]} */
function labelVariants({ chart, spacing, small, minFontSize, diagram }, { bar, rect }) {
  const colour = bar.tone === "failure" ? "bad" : "ink";
  const style = /** @type {const} */ ({ colour, weight: 700 });
  const isThin = chart.across(rect) <= LANE_BAR.thin + 1;
  /** @type {Record<string, (size: import("../../geometry.js").Size) => Point[]>} */
  const { inside, over, beside } = {
    inside: (size) => (chart.across(size) <= chart.across(rect) ? chart.within(rect, size) : []),
    over: (size) => (size.w <= LANE_BAR.maxPillLanes * spacing ? chart.within(rect, { ...size, h: small / 2 }) : []),
    beside: (size) => (colour === "bad" || (!chart.isVertical && rect.w > small) ? chart.beside(rect, size) : []),
  };
  if (!chart.isVertical)
    return [
      { style, positions: inside },
      { style: { colour, size: minFontSize }, positions: inside },
      ...(isThin || colour === "bad" || bar.kind === "round" || bar.until > diagram.now
        ? [{ style: { ...style, fill: /** @type {const} */ ("bg") }, positions: beside }]
        : []),
    ];
  return [
    { style: { ...style, wrap: [rect.w] }, positions: inside },
    { style: chart.pill({ colour, stroke: colour, fill: "panel" }), positions: over },
    {
      style: { ...style, fill: "bg", wrap: [spacing - 2 * LANE_BAR.thin] },
      positions: (size) => [...beside(size), ...(colour === "bad" ? chart.inLine(rect, size).slice(0, 1) : [])],
    },
  ];
}

/** Labels a bar with its text, and with its note or duration if that fits. @param {Context} context @param {PlacedBar} placed @param {Point[][]} avoid @param {PlacedBar[]} bars */
export function addBarLabel(context, placed, avoid, bars) {
  const { chart, scene, t, small, spacing, diagram } = context;
  const { bar, key, rect } = placed;
  // A fault that began before the first step shown has lasted longer than is known here.
  const isTimed = bar.kind === "fault" && bar.step > 0 && bar.until <= diagram.now;
  const ms = isTimed ? diagram.steps[bar.until].ms - diagram.steps[bar.step].ms : 0;
  const long = ms > 0 ? t("lanes.lasted", { what: bar.text, ms }) : bar.note && `${bar.text} · ${bar.note}`;
  const maxWidth = (chart.isVertical ? spacing - small : rect.w) - small;
  const fits = scene.measurer.width(long, { size: small, weight: 700 }) <= maxWidth;
  const label = /** @type {const} */ ({ key: `${key} label`, motion: "fade" });
  const texts = fits ? [long, bar.text] : [bar.text];
  const keepOut = bars
    .filter((other) => !chart.isVertical && other !== placed && other.isAside && !placed.isAside)
    .map((other) => other.rect);
  const isLabelled = labelVariants(context, placed).some((variant) =>
    chart.label({ ...label, texts, avoid, keepOut, ...variant }),
  );
  if (!isLabelled || fits || chart.isVertical || rect.h < small) return;
  chart.label({
    ...label,
    key: `${key} note`,
    texts: [bar.note],
    priority: "optional",
    positions: (size) => chart.beside(rect, size, 1),
  });
}
