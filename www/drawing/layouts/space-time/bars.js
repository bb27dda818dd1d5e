// Draws the bars along a lane for states that have a duration: roles, leases, rounds and faults.

import { inflate, range } from "../../geometry.js";
import { LAYER, periodColour } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { LANES, LANE_BAR, VALUE_BAND } from "../../sizes/lanes.js";
import { TONES } from "./stamps.js";
import { addBandLabel, bandExtent, bandStyle, bandTexts, hasBands } from "./value-bands.js";

/**
 * @import { Bar } from "../../../../crates/web/types/space-time.js"
 * @import { Point, Rect, Size } from "../../geometry.js"
 * @import { Style } from "../../scene.js"
 * @import { Label } from "../lanes/chart.js"
 * @import { Axis } from "./axis.js"
 * @import { Context } from "./space-time.js"
 * @typedef {{bar: Bar, key: string, rect: Rect, isAside: boolean, breadth: number}} PlacedBar `isAside`: another bar
 *   occupies the lane. `breadth`: the thickness of the bar together with the bars that share its lane
 */

/**
 * The rank of each kind of bar. Where bars of one node overlap, the one with the lowest rank is drawn on the lane
 * itself.
 * @type {Record<Bar["kind"], number>}
 */
const RANKS = { band: 0, state: 1, round: 1, fault: 2 };

/** @param {Bar} one @param {Bar} other */
const byRank = (one, other) => RANKS[one.kind] - RANKS[other.kind] || one.slot - other.slot;

/** True if `other` pushes a bar off its lane. @param {Bar} bar @param {Bar} other */
const yieldsTo = (bar, other) =>
  other.node === bar.node &&
  other.kind !== "fault" &&
  byRank(other, bar) < 0 &&
  other.step < bar.until &&
  bar.step < other.until;

/**
 * Returns true if vertical bars should be wide enough to hold their labels. That width is lost to the labels of
 * messages, so bars are wide only in a diagram about durations: one with a fault outside free play, or with a clock's
 * uncertainty interval.
 * @param {Context} context
 */
function hasWideBars({ diagram: { bars, stamps, cycle }, spacing, em, isLive }) {
  const isAboutDurations =
    (!isLive && bars.some(({ kind }) => kind === "fault")) || stamps.some(({ content }) => content.kind === "interval");
  // Loops and rounds have many messages to label, and bars side by side would need twice the width.
  const isCrowded = cycle || bars.some((bar) => bar.kind === "round" || bars.some((other) => yieldsTo(bar, other)));
  const areOnOneLane = bars.length > 1 && bars.every(({ node }) => node === bars[0].node);
  const minSpacingEm = areOnOneLane ? LANE_BAR.oneWideFromEm : LANE_BAR.wideFromEm;
  return isAboutDurations && !isCrowded && spacing >= minSpacingEm * em;
}

/**
 * Returns the thickness of bars: enough to hold a label where the lanes leave space, and thin otherwise.
 * @param {Context} context
 */
export function barThickness(context) {
  const { chart, spacing, em } = context;
  if (chart.isVertical && hasBands(context.diagram))
    return Math.min(LANE_BAR.wideEm * em, VALUE_BAND.maxLanes * spacing);
  if (chart.isVertical) return hasWideBars(context) ? LANE_BAR.wideEm * em : LANE_BAR.thin;
  return spacing >= LANE_BAR.thickFromEm * em ? LANE_BAR.thicknessEm * em : LANE_BAR.thin;
}

/** The length that a bar's label needs. @param {Context} context @param {Bar} bar */
export function barLength({ chart, scene, em, small, isLive }, bar) {
  const { kind, text, note } = bar;
  if (chart.isVertical) return (kind === "band" && note ? VALUE_BAND : LANE_BAR).verticalLengthEm * small;
  const usual = isLive && note && kind === "round" ? `${text} · ${note} ` : text;
  const label = kind === "band" ? bandTexts(bar)[0] : usual;
  return Math.min(LANE_BAR.maxLengthEm * em, scene.measurer.width(label, { size: small, weight: 700 }) + em);
}

/** @param {Bar} bar @returns {{style: Style, hatch?: Style}} */
function styleOf(bar) {
  const { kind, tone, colour } = bar;
  if (kind === "band") return { style: bandStyle(bar) };
  if (kind !== "fault" && tone !== "failure")
    return { style: { ...TONES[tone], fill: colour ? periodColour(colour) : "t5" } };
  const stroke = kind === "fault" ? "soft" : "bad";
  return {
    style: { fill: "bg", stroke, lineWidth: 1.6, dash: DASH.dashed },
    hatch: { stroke, lineWidth: 2, opacity: 0.16 },
  };
}

/**
 * Assigns each bar the first row that is not taken by an overlapping bar with precedence over it. Row 0 is the lane
 * itself.
 * @param {Bar[]} bars
 */
function rowsOf(bars) {
  /** @type {Map<Bar, number>} */
  const rows = new Map();
  for (const bar of bars.toSorted(byRank)) {
    const taken = bars.filter((other) => yieldsTo(bar, other)).map((other) => rows.get(other));
    rows.set(
      bar,
      range(taken.length + 1).findIndex((row) => !taken.includes(row)),
    );
  }
  return rows;
}

/** Adds the bars that have begun. @param {Context} context @param {Axis} axis @returns {PlacedBar[]} */
export function addBars(context, { us, rowHalves }) {
  const { chart, em } = context;
  const { bars, now, first, cycle } = context.diagram;
  const [usual, rows] = [barThickness(context), rowsOf(bars)];
  // The state at the end of a loop carries on into the next iteration.
  const present = cycle && now === us.length - 1 && !chart.isVertical ? chart.end : us[now] + em / 2;
  const begun = bars.filter(({ step }) => step <= now);
  const openFaults = begun.filter(({ kind, until }) => context.isLive && kind === "fault" && until > now);
  // A bar that has not ended extends past the current step only if its label then fits inside.
  const labelEnd = (/** @type {Bar} */ bar) => {
    const needed = barLength(context, bar);
    return us[bar.step] + (needed < LANE_BAR.maxLengthEm * em ? needed : em);
  };
  return begun.map((bar) => {
    const { kind, node, slot, step, until } = bar;
    const key = `${kind} ${first + step} ${node} ${slot}`;
    const end = until < us.length ? us[until] - rowHalves[until] : chart.end - LANES.labelGap;
    // A state must not seem to end before a fault that it outlasts.
    const faults = openFaults.filter((it) => yieldsTo(it, bar));
    const reach = faults.map((it) => us[it.step] + barLength(context, it) + em);
    // The bars of all ongoing faults end at the same position, or the earlier fault would seem to have ended.
    if (kind === "fault") reach.push(...openFaults.map(labelEnd));
    const to = until <= now ? end : Math.min(end, Math.max(present, labelEnd(bar), ...reach));
    const row = rows.get(bar) ?? 0;
    const isStacked = row > 0 || bars.some((other) => yieldsTo(other, bar));
    // Concurrent rounds are equally important, so they split the lane between them.
    const shares = isStacked && kind === "round";
    const isSlim = shares || (isStacked && context.spacing < LANE_BAR.asideFrom * usual);
    const thickness = isSlim ? Math.min(usual, LANE_BAR.sharedEm * context.small) : usual;
    const v = context.lane(node) - (shares ? (row - 0.5) * thickness : row * (thickness + LANES.labelGap));
    // Arrows between other lanes are drawn over a value band, or they would seem to end at it.
    const layer = kind === "band" ? LAYER.paths : undefined;
    const extent = kind === "band" ? bandExtent(context, us, bar, to) : { from: us[step], to };
    const rect = chart.span({ key, ...extent, layer, v, thickness, motion: "fade", ...styleOf(bar) });
    return { bar, key, rect, isAside: row > 0 && !shares, breadth: shares ? 2 * thickness : thickness };
  });
}

/** @param {Bar} bar */
const labelStyle = ({ tone }) => /** @type {const} */ ({ colour: tone === "failure" ? "bad" : "ink", weight: 700 });

/** @type {(chart: Context["chart"], rect: Rect) => (size: Size) => Point[]} */
const positionsInside = (chart, rect) => (size) =>
  chart.across(size) <= chart.across(rect) ? chart.within(rect, size) : [];

/**
 * Returns the placements to try for a horizontal bar's label: inside the bar, inside in a small font, and beside the
 * bar.
 * @param {Context} context @param {PlacedBar} placed @returns {Partial<Label>[]}
 */
function horizontalLabels({ chart, small, minFontSize, diagram }, { bar, rect }) {
  const [style, inside] = [labelStyle(bar), positionsInside(chart, rect)];
  // A label beside a bar hides arrows. That is worthwhile only for a thin bar, a round, the present state or a failure.
  const needsLabel = rect.h <= LANE_BAR.thin + 1 || bar.kind === "round" || bar.until > diagram.now;
  const spansCut = diagram.stamps.some(
    ({ content, node, step }) =>
      content.kind === "recorded" && node === bar.node && bar.step < step && step <= bar.until,
  );
  // The box of a recorded state is taller than the bar.
  const area = spansCut ? { ...rect, y: rect.y - small / 2, h: rect.h + small } : rect;
  // Beside a very short bar, a label would seem to name the next bar. The red label of a failure is unambiguous.
  const mayStandBeside = ((needsLabel || spansCut) && rect.w > small) || bar.tone === "failure";
  return [
    { style, positions: inside },
    { style: { colour: style.colour, size: minFontSize }, positions: inside },
    { style: { ...style, fill: "bg" }, positions: (size) => (mayStandBeside ? chart.beside(area, size) : []) },
  ];
}

/**
 * Returns the placements to try for a vertical bar's label: inside the bar, in a pill across it, and, only for a
 * failure, between the lanes.
 * @type {typeof horizontalLabels}
 */
function verticalLabels({ chart, spacing, small, isLive, diagram }, { bar, rect }) {
  const style = labelStyle(bar);
  // A pill before the start leaves the bar's messages visible, but must not stand on an earlier bar.
  const follows = diagram.bars.some((it) => it !== bar && it.node === bar.node && it.step <= bar.step);
  const mayPrecede = isLive && bar.kind === "state" && !follows;
  const isContinuation = diagram.bars.some((it) => it.node === bar.node && it.until === bar.step);
  const across = (/** @type {Size} */ size) => {
    if (size.w > LANE_BAR.maxPillLanes * spacing) return [];
    // The requests of a new round fan out over its short bar, so the label stands before the bar, on the free side.
    const isNew = isLive && bar.kind === "round" && bar.step === diagram.now && !isContinuation;
    return [
      ...(isNew
        ? [1, -1, 0].map((side) => chart.inside(rect.y - size.h / 2 - 1, rect.x + (rect.w + side * size.w) / 2, size))
        : []),
      ...chart.within(rect, { w: size.w, h: small / 2 }),
      ...(mayPrecede ? chart.inLine(rect, size).slice(1) : []),
    ];
  };
  // To stand out among the rounded labels of many messages, a bar's label takes the shape and colour of its bar.
  const look = isLive ? { radius: 2, paddingX: LANES.labelGap, fill: styleOf(bar).style.fill } : {};
  const outside = (/** @type {Size} */ size) =>
    bar.tone === "failure" ? [...chart.beside(rect, size), ...chart.inLine(rect, size).slice(0, 1)] : [];
  return [
    { style: { ...style, wrap: [rect.w] }, positions: positionsInside(chart, rect) },
    { style: chart.pill({ ...style, stroke: style.colour, fill: "panel", ...look }), positions: across, sideMargin: 1 },
    { style: { ...style, fill: "bg", wrap: [spacing - 2 * LANE_BAR.thin] }, positions: outside },
  ];
}

/** Labels a bar with its text, and with its note or duration if that fits. @param {Context} context @param {PlacedBar} placed @param {Point[][]} avoid @param {PlacedBar[]} bars */
export function addBarLabel(context, placed, avoid, bars) {
  const { chart, scene, t, small, spacing, diagram } = context;
  const { bar, key, rect } = placed;
  if (bar.kind === "band") return addBandLabel(context, placed, avoid, bars);
  // A fault that began before the first step shown has lasted longer than is known here.
  const isTimed = bar.kind === "fault" && bar.step > 0 && bar.until <= diagram.now;
  const ms = isTimed ? diagram.steps[bar.until].ms - diagram.steps[bar.step].ms : 0;
  const long = ms > 0 ? t("lanes.lasted", { what: bar.text, ms }) : bar.note && `${bar.text} · ${bar.note}`;
  const maxWidth = (chart.isVertical ? spacing - small : rect.w) - small;
  const fits =
    (chart.isVertical && bar.kind === "round") || scene.measurer.width(long, { size: small, weight: 700 }) <= maxWidth;
  const label = /** @type {const} */ ({ key: `${key} label`, motion: "fade" });
  const texts = fits ? [long, bar.text] : [bar.text];
  // A label must not land on a bar beside the lane. A pill across a thin vertical bar cannot avoid that.
  const keepOut = chart.isVertical || placed.isAside ? [] : bars.filter((it) => it.isAside).map((it) => it.rect);
  const variants = (chart.isVertical ? verticalLabels : horizontalLabels)(context, placed);
  const isLabelled = variants.some((variant) => chart.label({ ...label, texts, avoid, keepOut, ...variant }));
  // A note that does not fit into a thick horizontal bar stands below the bar.
  if (!isLabelled || fits || (bar.kind === "round" && bar.until < diagram.now) || chart.isVertical || rect.h < small)
    return;
  chart.label({
    ...label,
    key: `${key} note`,
    texts: [bar.note],
    priority: "optional",
    positions: (size) => chart.beside(rect, size, 1),
  });
}

/** Marks the end of a crash or pause, which the bar alone does not show at the present step. @param {Context} context @param {PlacedBar} placed @param {Point[][]} avoid */
export function addRecovery({ chart, t, isLive, diagram: { bars, now } }, { bar, key, rect }, avoid) {
  if (!isLive || bar.kind !== "fault" || bar.until > now) return;
  if (bars.some(({ kind, node, step }) => kind === "fault" && node === bar.node && step === bar.until)) return;
  const [u, radius] = [chart.u(rect) + chart.along(rect), chart.across(rect) / 2];
  const tick = { key: `${key} end`, u, v: chart.v(rect) + radius, radius };
  const area = chart.event({ ...tick, shape: "tick", style: { stroke: "ok", lineWidth: 4 } });
  chart.label({
    key: `${key} end label`,
    texts: [t("lanes.recovers")],
    priority: "optional",
    style: { colour: "ok", weight: 600, fill: "bg" },
    positions: (size) => chart.beside(inflate(area, 1), size),
    avoid,
  });
}
