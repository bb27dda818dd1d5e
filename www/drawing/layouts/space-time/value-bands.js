// The bands of `show(band = …)`: the value that each node stores, as a solid strip along its lane.

import { sum } from "../../geometry.js";
import { periodColour } from "../../scene.js";
import { LANES, VALUE_BAND as BAND } from "../../sizes/lanes.js";

/**
 * @import { Bar, SpaceTime, Stamp } from "../../../../crates/web/types/space-time.js"
 * @import { Point, Size } from "../../geometry.js"
 * @import { Style } from "../../scene.js"
 * @import { PlacedBar } from "./bars.js"
 * @import { Context } from "./space-time.js"
 */

/** @param {Pick<SpaceTime, "bars"> | null | undefined} diagram @param {number} [node] by default, any node */
export const hasBands = (diagram, node) =>
  Boolean(diagram?.bars.some((bar) => bar.kind === "band" && (node === undefined || bar.node === node)));

/** The alternatives for a band's label, longest first. @param {Bar} bar */
export const bandTexts = ({ text, note }) => (note ? [`${text} · ${note}`, text] : [text]);

/** @param {Bar} bar @returns {Style} */
export function bandStyle({ tone, colour }) {
  if (tone === "failure") return { fill: "bad" };
  return { fill: colour && tone !== "tentative" ? periodColour(colour) : "line" };
}

/**
 * Returns where a value's band starts and ends. The first band reaches the start of the lane and the last band its end,
 * because those values exist before and after the run.
 * @param {Context} context @param {number[]} us @param {Bar} bar @param {number} usualEnd
 */
export function bandExtent({ chart, diagram: { now } }, us, { step, until }, usualEnd) {
  const isFinal = until > now && now === us.length - 1;
  return {
    from: step === 0 ? chart.start + LANES.labelGap : us[step],
    to: isFinal ? chart.end - LANES.labelGap : usualEnd - BAND.seam,
  };
}

/**
 * Moves neighbouring bands together unless messages run between them, and shares the space among the other lanes.
 * @param {Pick<SpaceTime, "bars" | "messages">} diagram
 * @param {number[]} order the nodes, by lane
 * @param {number} spacing the even distance between lanes
 * @param {number} closest the least distance
 * @returns {number[]} the distance of each lane from the first
 */
export function laneOffsets(diagram, order, spacing, closest) {
  const areClose = order.slice(1).map((node, gap) => {
    const pair = [node, order[gap]];
    const isBetween = diagram.messages.some(({ from, to }) => pair.includes(from) && pair.includes(to));
    return !isBetween && pair.every((one) => hasBands(diagram, one));
  });
  const closeCount = areClose.filter(Boolean).length;
  const wide = spacing + (closeCount * (spacing - closest)) / (areClose.length - closeCount);
  const gaps = areClose.map((isClose) => (areClose.every(Boolean) ? spacing : isClose ? closest : wide));
  return order.map((_, rank) => sum(gaps.slice(0, rank)));
}

/** @param {Bar} bar */
const inkOn = ({ tone }) => (tone === "failure" ? "bg" : "ink");

/** A vertical band is narrow, so its label wraps, with a note such as “stale” below the value. @param {Bar} bar */
const wrappingTexts = ({ text, note }) => (note ? [{ title: text, text: note }, text] : [text]);

/**
 * Labels a value's band, at its beginning. A label that does not fit there overhangs a vertical band, or is placed
 * above a horizontal one. The note of a wrong value is too important to omit, and is then placed beside the band.
 * @param {Context} context
 * @param {PlacedBar} placed
 * @param {Point[][]} avoid
 * @param {PlacedBar[]} bars
 */
export function addBandLabel({ chart, minFontSize, small, spacing }, { bar, key, rect }, avoid, bars) {
  const { isVertical } = chart;
  /** @type {import("../../label-box.js").LabelStyle} */
  const style = { colour: inkOn(bar), weight: bar.tone === "tentative" ? 400 : 700, size: minFontSize };
  /** @type {(breadth: number) => (size: Size) => Point[]} */
  const within = (breadth) => (size) => (chart.across(size) <= breadth ? chart.within(rect, size, BAND.fractions) : []);
  const wrap = isVertical ? [Math.min(rect.w, BAND.wrapEm * small), rect.w] : undefined;
  const padding = isVertical ? { paddingY: small / 3 } : { paddingX: small / 2 };
  const tag = { ...style, ...bandStyle(bar), radius: LANES.radius, paddingX: LANES.labelGap };
  // A label that lies on another node's band would seem to belong to that band.
  const keepOut = isVertical ? [] : bars.filter((other) => other.bar.node !== bar.node).map((other) => other.rect);
  const variants = [
    { style: { ...style, ...padding, size: small, wrap }, positions: within(chart.across(rect)) },
    { style: { ...style, wrap }, positions: within(chart.across(rect)) },
    isVertical
      ? { style: { ...tag, wrap: [spacing] }, positions: within(BAND.maxTagLanes * spacing), sideMargin: 1 }
      : { style: tag, positions: (/** @type {Size} */ size) => chart.beside(rect, size), keepOut },
  ];
  const label = { key: `${key} label`, motion: /** @type {const} */ ("fade"), avoid };
  const fits = (/** @type {import("../../label-box.js").Wording} */ text, among = variants) =>
    among.some((variant) => chart.label({ ...label, texts: [text], ...variant }));
  const [whole, ...shorter] = isVertical ? wrappingTexts(bar) : bandTexts(bar);
  if (fits(whole, bar.note && !isVertical ? variants.slice(0, -1) : variants)) return;
  if (!shorter.some((text) => fits(text)) || bar.tone !== "failure") return;
  chart.label({
    ...label,
    key: `${key} note`,
    texts: [bar.note],
    style: { colour: "bad", weight: 600, fill: "bg", wrap: [Math.max(rect.w, BAND.noteEm * small)] },
    positions: (size) => [...chart.beside(rect, size, 1), ...chart.inLine(rect, size)],
    sideMargin: 1,
    keepOut,
  });
}

/**
 * Places the remark of an event that leaves the node's value unchanged inside that value's band, before the event.
 * @param {Context} context
 * @param {Stamp} stamp
 * @param {number} u of the event
 * @param {PlacedBar[]} bars
 * @returns {boolean} false if there is no such band, or no space in it
 */
export function addBandRemark({ chart, minFontSize, diagram }, { content, node, step, slot, note }, u, bars) {
  const band = bars.find(({ bar }) => bar.kind === "band" && bar.node === node && bar.step < step && step < bar.until);
  if (content.kind !== "remark" || !band) return false;
  const { bar, rect } = band;
  const before = chart.band(chart.u(rect), u, chart.v(rect) + chart.across(rect) / 2, 0);
  return Boolean(
    chart.label({
      key: `remark ${diagram.first + step} ${node} ${slot}`,
      motion: "fade",
      texts: [note],
      priority: "optional",
      style: { size: minFontSize, colour: inkOn(bar), wrap: chart.isVertical ? [rect.w] : undefined },
      positions: (size) => (chart.across(size) <= chart.across(rect) ? chart.within(before, size, [1]) : []),
    }),
  );
}
