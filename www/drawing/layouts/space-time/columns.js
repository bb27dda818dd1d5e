// Computes the widths and headings of the columns in a diagram that has one column per protocol phase.

import { centreOf, range, sum } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { TEXT } from "../../sizes.js";
import { LANES, PHASE } from "../../sizes/lanes.js";
import { firstFit } from "../../variants.js";
import { stampSize } from "./stamps.js";
import { tallyLength } from "./tallies.js";

/**
 * @import { Column, Phases } from "../../../../crates/web/types/space-time.js"
 * @import { Colour } from "../../scene.js"
 * @import { Context } from "./space-time.js"
 *
 * @typedef {{key: string, name: string, from: number, to: number, colour: Colour}} Band
 * @typedef {Column & Band & {index: number, sendAt: number, receiveAt: number}} PlacedColumn arrows run from `sendAt`
 *   to `receiveAt`, and tallies fill the rest
 */

const COLOURS = /** @type {const} */ (["control", "vote", "append", "client"]);

/** The length of the column of outcomes. @param {Context} context @param {Phases} phases */
function outcomeLength(context, { outcome }) {
  const { chart, scene, diagram, em, small } = context;
  if (!outcome) return 0;
  if (chart.isVertical) return PHASE.verticalOutcomeEm * small;
  const width = (/** @type {string} */ text) => scene.measurer.width(text, { size: small, weight: 700 });
  const widths = diagram.stamps.flatMap((it) => (it.name ? [stampSize(context, it).w, width(it.note)] : []));
  return Math.min(PHASE.maxOutcomeEm * em, Math.max(width(outcome), ...widths) + em);
}

/**
 * Gives the arrows of all columns the same length, except where a name needs more.
 * @param {Context} context
 * @param {Phases} phases
 * @param {{indices: number[], hasVoters: boolean}} variant
 * @param {number[]} extent
 * @returns {PlacedColumn[] | null} null if the arrows would be too short
 */
function fitColumns(context, { columns }, { indices, hasVoters }, [start, end]) {
  const { chart, scene, diagram, em, small } = context;
  const box = Math.max(0, ...diagram.stamps.map((it) => (it.name ? 0 : chart.along(stampSize(context, it)))));
  const heading = chart.isVertical ? PHASE.verticalHeadingEm * small : 0;
  const tallies = indices.map((index) => tallyLength(context, columns[index].need, hasVoters));
  const minimums = indices.map((index, position) => {
    const { name, group } = columns[index];
    const sharers = indices.filter((other) => Math.abs(other - index) <= 1 && columns[other].group === group);
    const text = scene.measurer.width(name, { size: small, weight: 700 });
    const width = chart.isVertical ? 0 : Math.max(text, text * TEXT.minScale + 2 * LANES.labelGap);
    return width / sharers.length - tallies[position];
  });
  const longest = minimums.toSorted((a, b) => b - a);
  const shares = longest.map(
    (_, count) => (end - start - sum(tallies) - sum(longest.slice(0, count))) / (indices.length - count),
  );
  const length = Math.min(PHASE.maxArrowEm * em, ...shares);
  const minLength = box + heading + (chart.isVertical ? PHASE.minVerticalArrowEm : PHASE.minArrowEm) * em;
  if (length < minLength && indices.length > 1) return null;
  let to = start;
  return indices.map((index, position) => {
    const from = to;
    to += Math.max(length, minimums[position]) + tallies[position];
    const sendAt = from + heading + Math.max(em / 2, box / 2 + LANES.labelGap);
    const receiveAt = to - tallies[position] - LANES.labelGap;
    const colour = COLOURS[columns[index].group % COLOURS.length];
    return { ...columns[index], key: `phase ${index}`, index, from, to, sendAt, receiveAt, colour };
  });
}

/** The variants, best first: all columns with the voters' names, all with counts, and ever fewer columns around the present. @param {Context} context @param {Phases} phases */
function* variants({ diagram: { messages, now } }, { columns, isMesh }) {
  const active = messages.filter(({ sent, ended }) => sent === now || ended === now);
  const sent = active.length > 0 ? active : messages.filter((it) => it.sent <= now);
  const present = Math.max(0, ...sent.map(({ column }) => column));
  const earliest = Math.min(present, ...active.map(({ column }) => column));
  const latest = Math.max(0, ...messages.map((it) => (it.sent <= now ? it.column : 0)));
  yield { indices: range(columns.length), hasVoters: true };
  for (let count = columns.length; count > 0; count--) {
    const first = Math.min(earliest, Math.max(0, latest + 1 - count));
    yield { indices: range(count).map((index) => first + index), hasVoters: isMesh };
  }
}

/** Adds the columns that fit; a band with an ellipsis stands for the others. @param {Context} context @param {Phases} phases */
export function addColumns(context, phases) {
  const { chart, small } = context;
  const [start, outcome] = [chart.start + 2 * LANES.labelGap, outcomeLength(context, phases)];
  const ellipsis = PHASE.ellipsisEm * small;
  const gapAfter = (/** @type {number} */ index) => (index < phases.columns.length - 1 ? ellipsis : 0);
  const columns = /** @type {PlacedColumn[]} */ (
    firstFit(variants(context, phases), (variant) => {
      const [first, last] = [variant.indices[0], Math.max(...variant.indices)];
      return fitColumns(context, phases, variant, [
        start + (first > 0 ? ellipsis : 0),
        chart.end - outcome - gapAfter(last),
      ]);
    })
  );
  const last = columns[columns.length - 1];
  const end = last.to + gapAfter(last.index);
  /** @type {Band[]} */
  const bands = [{ key: "earlier phases", name: "…", from: start, to: columns[0].from, colour: "soft" }];
  columns.forEach((column, index) => {
    if (columns[index - 1]?.group === column.group) bands[bands.length - 1].to = column.to;
    else bands.push({ ...column });
  });
  bands.push({ key: "later phases", name: "…", from: last.to, to: end, colour: "soft" });
  bands.push({ key: "outcome", name: phases.outcome, from: end, to: end + outcome, colour: "ok" });
  for (const band of bands) if (band.to > band.from) addBand(context, band);
  for (const column of columns) addRemark(context, column);
  const heading = chart.isVertical ? PHASE.verticalHeadingEm * small : 0;
  return { columns, outcomeAt: end + (outcome + heading) / 2, end: end + outcome };
}

/** @param {Context} context @param {Band} band */
function addBand({ chart, scene, em, small }, { key, name, from, to, colour }) {
  const area = chart.area(from + 1, to - 1);
  const width = (/** @type {number} */ size) => scene.measurer.width(name, { size, weight: 700 }) + size;
  const heading = chart.isVertical
    ? { ...area, w: Math.min(area.w, width(small)), h: PHASE.verticalHeadingEm * small - 2 }
    : { ...area, h: PHASE.headingEm * small };
  const size = width(em) < heading.w ? em : small;
  chart.region({ key, from: from + 1, to: to - 1, style: { fill: colour, opacity: 0.09 } });
  scene.placer.reserve(heading);
  scene.group({ key: `${key} heading`, role: "phase", layer: LAYER.bodies }, () => {
    scene.rect(heading, { fill: colour });
    scene.text(name, centreOf(heading), {
      size,
      weight: 700,
      colour: "bg",
      align: "center",
      maxWidth: heading.w - LANES.labelGap,
    });
  });
}

/** @param {Context} context @param {PlacedColumn} column */
function addRemark({ chart, small }, { key, remarks, split, from, to, colour }) {
  chart.label({
    key: `${key} remark`,
    // On a phone, this label shares its line with the summary of the nodes' values.
    texts: chart.isVertical && split.length > 0 ? remarks.slice(-1) : remarks,
    priority: "optional",
    style: { colour, fill: chart.isVertical ? "bg" : undefined },
    positions: (size) => {
      if (chart.isVertical) return [chart.inside(from + size.h / 2 + 2, chart.maxV, size)];
      const y = chart.minV + PHASE.headingEm * small + size.h / 2 + LANES.labelGap;
      return size.w < to - from ? [{ x: (from + to) / 2, y }] : [];
    },
  });
}
