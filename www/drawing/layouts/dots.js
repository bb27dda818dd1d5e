// Nodes as dots, for clusters too large for cards. A dot has the colour of its node's newest entry.

import { angleOf, centreOf, distance, polar, range, rectAround } from "../geometry.js";
import { addCallouts } from "../parts/callouts.js";
import { addClients } from "../parts/clients.js";
import { addCuts } from "../parts/cuts.js";
import { addMessages } from "../parts/messages.js";
import { createNetwork } from "../parts/network.js";
import { initials } from "../node-name.js";
import { LAYER, periodColour } from "../scene.js";
import { DASH, TEXT } from "../sizes.js";
import { DOTS } from "../sizes/dots.js";
import { ellipsePositions } from "./circle.js";
import { boxOf, createContext, focusOf } from "./context.js";

/**
 * @import { Point, Rect } from "../geometry.js"
 * @import { Context, Space } from "./context.js"
 * @typedef {Rect & {namePosition: Point, isNamed: boolean}} Dot
 * @typedef {{text: string, period: number, members: number[], style: import("../scene.js").Style}} Cohort nodes with the
 *   same newest entry
 */

/** @type {Record<string, number[]>} */
const ROLE_DASHES = { dashed: [4, 2.5], dotted: [1, 2.5] };
const FONT = { size: TEXT.minSize, align: /** @type {const} */ ("center") };

/** @param {Space} space */
function layout(space) {
  const area = { ...space.bounds, h: Math.max(DOTS.minPitch, space.bounds.h - DOTS.legendHeight) };
  const dots = onRing(space.count, area) ?? inGrid(space.count, area);
  const isAbridged = space.figure.tiles.length > 0;
  const context = createContext(space, { em: Math.min(...space.fontSizes), tiles: dots, isAbridged });
  const cohorts = cohortsOf(space);
  for (const cohort of cohorts) for (const node of cohort.members) addDot(context, node, dots[node], cohort);
  addLegend(context, cohorts, { ...area, y: area.y + area.h, h: DOTS.legendHeight });
  addClients(context);
  const network = createNetwork(context, (from, to) => {
    const [a, b] = [boxOf(context, from), boxOf(context, to)];
    const angle = angleOf(centreOf(a), centreOf(b));
    return { points: [polar(centreOf(a), angle, a.h / 2 + 3), polar(centreOf(b), angle, -b.h / 2 - 3)] };
  });
  addCallouts(context);
  addMessages(context, network, { barriers: addCuts(context, network), isCrowded: true });
  return context;
}

/** @param {number} count @param {Rect} area @returns {Dot[] | null} */
function onRing(count, area) {
  if (count * DOTS.minPitch > 2 * (area.w + area.h)) return null;
  const centres = ellipsePositions(count, { w: 2.2 * DOTS.nameWidth, h: 2.2 * DOTS.nameWidth }, area);
  const pitch = Math.min(...centres.slice(1).map((centre, previous) => distance(centre, centres[previous])));
  if (pitch < DOTS.minPitch) return null;
  const diameter = Math.min(DOTS.maxDiameter, 0.62 * pitch);
  return centres.map((centre, node) => ({
    ...rectAround(centre, diameter),
    namePosition: polar(centre, angleOf(centreOf(area), centre), diameter / 2 + TEXT.minSize + 2),
    isNamed: node % (Math.ceil(DOTS.nameWidth / pitch) || 1) === 0,
  }));
}

/** @param {number} count @param {Rect} area @returns {Dot[]} */
function inGrid(count, area) {
  const width = Math.max(DOTS.minPitch, area.w - DOTS.nameWidth);
  let pitch = Math.sqrt((width * area.h) / count);
  while (Math.floor(width / pitch) * Math.floor(area.h / pitch) < count) pitch *= 0.99;
  const columns = Math.floor(width / pitch);
  const diameter = Math.min(DOTS.maxGridDiameter, 0.7 * pitch);
  const grid = rectAround(
    polar(centreOf(area), 0, DOTS.nameWidth / 2),
    columns * pitch,
    Math.ceil(count / columns) * pitch,
  );
  return range(count).map((node) => {
    const [x, y] = [grid.x + ((node % columns) + 0.5) * pitch, grid.y + (Math.floor(node / columns) + 0.5) * pitch];
    const isNamed = node % columns === 0;
    const namePosition = isNamed ? { x: x - (diameter + DOTS.nameWidth) / 2, y } : { x, y: y - diameter };
    return { ...rectAround({ x, y }, diameter), namePosition, isNamed };
  });
}

/**
 * Groups the nodes by their newest entry, largest group first. A group is drawn pale if a larger one has the same
 * colour.
 * @param {Space} space @returns {Cohort[]}
 */
function cohortsOf({ frame, t }) {
  /** @type {Map<string, Omit<Cohort, "style">>} */
  const byEntry = new Map();
  frame.nodes.forEach(({ newest }, node) => {
    const { text, period } = newest ?? { text: t("stage.nothing"), period: 0 };
    const key = `${period} ${text}`;
    if (!byEntry.has(key)) byEntry.set(key, { text, period, members: [] });
    byEntry.get(key)?.members.push(node);
  });
  const sorted = [...byEntry.values()].sort((a, b) => b.members.length - a.members.length);
  return sorted.map((cohort) => {
    const fillOpacity = sorted.find(({ period }) => period === cohort.period) === cohort ? 1 : 0.25;
    return { ...cohort, style: { fill: periodColour(cohort.period), fillOpacity, stroke: "ink", lineWidth: 1.2 } };
  });
}

/** @type {(context: Context, node: number, dot: Dot, cohort: Cohort) => void} */
function addDot(context, node, dot, { style, period }) {
  const { scene, frame, measurer } = context;
  const { status, view } = frame.nodes[node];
  const { isSelected, isHovered, isTouched, isChanged, isBlamed } = focusOf(context, node);
  const [centre, radius, isDown] = [centreOf(dot), dot.w / 2, status === "down"];
  const colour = isDown ? "soft" : "ink";
  const stroke = isBlamed ? "bad" : colour;
  scene.group({ key: `dot ${node}`, role: "card", target: { type: "node", node } }, () => {
    const dash = isDown ? DASH.dotted : ROLE_DASHES[view.shape];
    scene.circle(centre, radius, { ...style, stroke, dash, lineWidth: isTouched ? 2.4 : 1.2 });
    if (isChanged && !isBlamed) scene.circle(centre, radius, { stroke: "client", lineWidth: 3 });
    if (view.shape === "double" && !isDown) scene.circle(centre, radius + 3, { stroke, lineWidth: 3 });
    if (isSelected || isHovered) scene.circle(centre, radius + 6, { stroke: "ink", lineWidth: isSelected ? 2 : 1 });
    const iconSize = Math.min(14, 1.5 * radius);
    if (isDown) scene.icon("cross", centre, iconSize, { stroke: "bad" });
    else if (status === "paused") scene.icon("pause", centre, iconSize, {});
    else if (period > 0 && measurer.width(String(period), FONT) + FONT.size < dot.w) {
      scene.text(String(period), centre, { ...FONT, weight: 600 });
    }
  });
  if (!dot.isNamed && !isSelected && !isHovered) return;
  scene.group({ key: `name ${node}`, layer: LAYER.marks }, () => {
    scene.placer.reserve(
      rectAround(dot.namePosition, scene.text(initials(frame, node), dot.namePosition, { ...FONT, colour }), FONT.size),
    );
  });
}

/** @type {(context: Context, cohorts: Cohort[], box: Rect) => void} */
function addLegend({ scene, measurer, count, t }, cohorts, box) {
  scene.placer.reserve(box);
  scene.group({ key: "legend", role: "legend" }, () => {
    const [{ y }, { size }] = [centreOf(box), FONT];
    let { x } = box;
    for (const { text, period, members, style } of cohorts) {
      // A bare epoch number means nothing to a reader, so it is shown only where the entry's text does not identify the
      // group of nodes.
      const isAmbiguous = !text || cohorts.some((other) => other.text === text && other.period !== period);
      const what = isAmbiguous && period > 0 ? `${text} (${period})`.trim() : text;
      const entry = t("stage.has", { what, count: members.length, of: count });
      const maxWidth = box.x + box.w - x - DOTS.legendGap;
      if (x > box.x && !measurer.fits(entry, FONT, maxWidth)) break;
      scene.circle({ x: x + size / 2, y }, size / 2, style);
      x += scene.text(entry, { x: x + DOTS.legendGap, y }, { size, maxWidth }) + 2 * DOTS.legendGap;
    }
  });
}

export default { layout };
