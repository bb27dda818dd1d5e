// Draws nodes that form a ring. The path that a node's token has travelled is an arc in the node's colour. The arc lies
// on the ring and ends in a bar if the token was stopped, and otherwise lies outside the ring. Messages pass inside.

import { arc, centreOf, clamp, polar, range } from "../../geometry.js";
import { LAYER, periodColour } from "../../scene.js";
import { NOTE } from "../../sizes.js";
import { DISC, NODE_RING } from "../../sizes/panel.js";
import { createContext } from "../context.js";
import { addDiscFigure, clockAngle, discsOn } from "./discs.js";

/**
 * @import { Journey, NodeRing } from "../../../../crates/web/types/picture.js"
 * @import { Context, Space } from "../context.js"
 * @typedef {import("./discs.js").Circle & {lineWidth: number}} Orbit
 */

/** The fraction of a hop that is drawn at each end of a gap. */
const STUB = 0.3;
/**
 * How far routes bend, in radii of the ring. With three nodes, straight routes are already far from the ring, so they
 * need not bend much.
 */
const BENDS = { usual: { next: 0.3, previous: -0.75 }, triangle: { next: -0.15, previous: -0.25 }, other: 0.15 };

/** @param {Space} space @param {NodeRing} ring */
export function layoutNodeRing(space, { journeys }) {
  const { bounds, count, fontSizes } = space;
  const size = Math.min(bounds.w, bounds.h);
  if (size < NODE_RING.minSize) return null;
  const [em, diameter] = [fontSizes[1] ?? fontSizes[0], size * Math.min(DISC.share, 0.95 / count)];
  const margin = NODE_RING.marginEm * em;
  const [centre, radius] = [centreOf(bounds), (size - diameter) / 2 - margin];
  const context = createContext(space, { em, tiles: discsOn({ centre, radius }, count, diameter) });
  const { scene } = context;
  scene.group({ key: "ring", role: "ring", layer: LAYER.background }, () =>
    scene.circle(centre, radius, { stroke: "line", lineWidth: 3 }),
  );
  const { next, previous } = count === 3 ? BENDS.triangle : BENDS.usual;
  const bendOf = (/** @type {number} */ hops) =>
    radius * (hops === 1 ? next : hops === count - 1 ? previous : BENDS.other);
  const colours = range(count).map((node) => node + 1);
  addDiscFigure(
    context,
    colours,
    bendOf,
    [radius, size / 2].map((r) => arc(centre, r, 0, 2 * Math.PI, 16)),
  );

  const running = journeys.filter(({ isStopped }) => !isStopped);
  for (const journey of journeys) {
    const offset = diameter / 2 + (margin * (running.indexOf(journey) + 0.6)) / running.length;
    const orbit = journey.isStopped
      ? { centre, radius, lineWidth: NODE_RING.thinEm * em }
      : { centre, radius: radius + offset, lineWidth: (NODE_RING.thickEm * em) / running.length };
    const group = { key: `journey ${journey.from}`, role: "journey", layer: LAYER.background };
    scene.group({ ...group, motion: "none" }, () => addJourney(context, journey, orbit));
    addJourneyLabel(context, journey, orbit);
  }
  return context;
}

/** @type {(context: Context, journey: Journey, orbit: Orbit) => void} */
function addJourney(
  { scene, tiles, count, em },
  { from, hops, gaps, isStopped, colour },
  { centre, radius, lineWidth },
) {
  const angleAt = (/** @type {number} */ hop) => clockAngle((from + hop) / count);
  const end = angleAt(hops) - (isStopped ? tiles[0].w / 2 + 0.6 * em : 2.4 * em) / radius;
  const sorted = gaps.toSorted((a, b) => a.from - b.from);
  const starts = [0, ...sorted.map((gap) => gap.to - STUB)].map((hop) => Math.min(end, angleAt(hop)));
  const ends = [...sorted.map((gap) => angleAt(gap.from + STUB)), end];
  const pieces = starts.map((start, index) => arc(centre, radius, start, ends[index]));
  pieces[0].unshift(centreOf(tiles[from]));
  const fill = periodColour(colour);
  for (const points of pieces) {
    scene.path(points, { stroke: "ink", lineWidth: lineWidth + 2 * NODE_RING.outline });
    scene.path(points, { stroke: fill, lineWidth });
  }
  const across = (/** @type {number} */ reach) => [
    polar(centre, end, radius - reach),
    polar(centre, end, radius + reach),
  ];
  if (isStopped) return scene.path(across(NODE_RING.barEm * em), { stroke: "bad", lineWidth: lineWidth + 2 });
  const length = lineWidth + em;
  const head = [...across(length / 2), polar(centre, end + length / radius, radius)];
  scene.path(head, { closed: true, fill, stroke: "ink", lineWidth: NODE_RING.outline });
}

/**
 * Labels the path of a token: on its last hop if the token was stopped, and otherwise on its first hop.
 * @type {typeof addJourney}
 */
function addJourneyLabel({ moving, frame, bounds, count, small }, journey, { centre, radius }) {
  const { from, hops, gaps, isStopped, text, note, colour } = journey;
  // The middle of a hop may be a gap, or lie on the line of a partition.
  const isInterrupted = gaps.length > 0 || frame.cuts.some((cuts) => cuts.length > 0);
  const hop = isStopped ? hops - 0.53 : isInterrupted ? STUB : 0.5;
  const points = [0, small, 2 * small].map((outwards) =>
    polar(centre, clockAngle((from + hop) / count), radius + outwards),
  );
  const box = { fill: periodColour(colour), radius: NOTE.radius, paddingX: 0.4 * small, paddingY: 0.2 * small };
  // The label is placed after the messages of each frame, and so yields to them.
  moving.push((scene) =>
    scene.label({
      key: `journey ${from} label`,
      role: "journey-label",
      texts: [
        { title: text, text: note },
        { title: note, text: "" },
      ],
      style: { ...box, size: small, stroke: "ink", lineWidth: NODE_RING.outline },
      gap: 0,
      positions: ({ w }) =>
        points.map(({ x, y }) => ({ x: clamp(x, bounds.x + w / 2, bounds.x + bounds.w - w / 2), y })),
    }),
  );
}
