// Cuts of the network. A partition is a dashed line between its sides, or around a single node; any other cut is a
// cross on its link.

import { crossesRect, inflate, lengthOf, pointAlong, range, rectAround, slicePath } from "../geometry.js";
import { fitLabel } from "../label-box.js";
import { homePort } from "../layouts/context.js";
import { LAYER } from "../scene.js";
import { DASH, NOTE } from "../sizes.js";
import { lazyParts } from "./index.js";

/**
 * @import { Point } from "../geometry.js"
 * @import { Context } from "../layouts/context.js"
 * @typedef {{from: number, to: number, isTwoWay: boolean}} CutLink
 */

const MARK_RADIUS = 10;
const NAMED_MAX = 4;
/**
 * The maximum distance of a partition's label from its lines, in pixels. Further away, the label seems to be about
 * another node.
 */
const LABEL_REACH = 24;
export const ENCLOSURE_GAP = 6;

/**
 * Returns the outline of a rectangle as a closed polyline that starts at the top right corner.
 * @param {import("../geometry.js").Rect} rect
 */
export const enclosure = ({ x, y, w, h }) => [
  { x: x + w, y },
  { x, y },
  { x, y: y + h },
  { x: x + w, y: y + h },
  { x: x + w, y },
];

/**
 * Splits the cut links into those that form a partition and the remaining individual links.
 * @param {number[][]} cuts for each node, the nodes that it cannot reach
 * @returns {{sides: number[][], links: CutLink[]}} no sides unless all links between the sides are cut
 */
export function classifyCuts(cuts) {
  if (cuts.every((row) => row.length === 0)) return { sides: [], links: [] };
  const blocked = cuts.map((row) => new Set(row));
  const unassigned = new Set(range(cuts.length));
  /** @type {number[][]} */
  const sides = [];
  /** @type {number[]} */
  const sideOfNode = [];
  for (const first of unassigned) {
    const side = [first];
    unassigned.delete(first);
    for (const node of side) {
      sideOfNode[node] = sides.length;
      for (const other of unassigned) {
        if (blocked[node].has(other) && blocked[other].has(node)) continue;
        unassigned.delete(other);
        side.push(other);
      }
    }
    sides.push(side.sort((a, b) => a - b));
  }
  const links = cuts
    .flatMap((row, from) =>
      row
        .filter((to) => sideOfNode[from] === sideOfNode[to])
        .map((to) => ({ from, to, isTwoWay: blocked[to].has(from) })),
    )
    .filter(({ from, to, isTwoWay }) => !isTwoWay || from < to);
  return { sides: sides.length > 1 ? sides : [], links };
}

/**
 * Returns the nodes in an order in which each side of a partition stands together. A side of one node is enclosed
 * wherever it stands, so it moves no node.
 * @param {number[][]} cuts
 * @param {number[]} nodes in their usual order
 * @param {boolean} [isRing] whether the last node is a neighbour of the first
 */
export function groupedBySide(cuts, nodes, isRing) {
  const { sides } = classifyCuts(cuts);
  const sideOf = (/** @type {number} */ node) => sides.findIndex((side) => side.includes(node));
  const order = nodes.map(sideOf).filter((side) => sides[side]?.length > 1);
  const runs = order.filter((side, index) => side !== (isRing ? order.at(index - 1) : order[index - 1])).length;
  return runs > new Set(order).size ? nodes.toSorted((a, b) => sideOf(a) - sideOf(b)) : nodes;
}

/**
 * @param {Context} context
 * @param {Pick<import("./network.js").Network, "routeOf"> & {busyPaths?: Point[][]}} network
 * @param {{usedPorts?: number[], linesOf?: (sides: number[][]) => Point[][],
 *   placementOf?: (line: Point[]) => Partial<import("../label-box.js").LabelRequest>}} [options]
 *   `usedPorts` lists the tiles at which a route ends; `linesOf` replaces the usual lines of a partition;
 *   the label stands near the start of the first line
 * @returns {Point[][]} the lines of the partition
 */
export function addCuts(
  context,
  network,
  { usedPorts = [], linesOf = (sides) => linesBetweenTiles(context, sides, usedPorts), placementOf } = {},
) {
  const { scene, frame, hover, small, t } = context;
  const { sides, links } = classifyCuts(frame.cuts);
  for (const link of links) {
    const route = network.routeOf({ from: homePort(context, link.from), to: homePort(context, link.to) });
    if (route) addCutLink(context, link, route);
  }
  const lines = sides.length > 0 ? linesOf(sides) : [];
  if (lines.length === 0) return [];
  const pairs = sides.flatMap((from) => sides.filter((to) => to !== from).map((to) => ({ type: "heal", from, to })));
  const key = "partition";
  const target = { type: "actions", key, actions: links.length > 0 ? pairs : [{ type: "heal-all" }] };
  scene.group({ key, role: "partition", layer: LAYER.marks, target }, () => {
    for (const points of lines)
      scene.path(points, { stroke: "bad", lineWidth: hover?.key === key ? 3.5 : 2.5, dash: DASH.partition });
  });
  const title = t("stage.partition");
  const textsOf = (/** @type {string} */ name) =>
    context.isInteractive ? [`${name} · ${t("stage.heal")}`, { title: name, text: t("stage.heal") }, name] : [name];
  /** @type {import("../label-box.js").LabelRequest} */
  const label = {
    key: "partition label",
    // Do not animate the label: its next position may be on the other side of a card, which it would cover on the way.
    motion: "none",
    target,
    texts: textsOf(title),
    style: { size: small, colour: "bad", fill: "bg", radius: NOTE.radius, paddingX: NOTE.padding, paddingY: 2 },
    anchor: rectAround(lines[0][0]),
    gap: NOTE.padding,
    avoid: [...(network.busyPaths ?? []), ...lines],
    ...placementOf?.(lines[0]),
  };
  const [minority] = sides.toSorted((a, b) => a.length - b.length);
  if (sides.length === 2 && minority.length <= NAMED_MAX) {
    const nodes = minority.map((node) => frame.nodes[node].name).join(" ");
    const rect = fitLabel(scene, label)?.rect;
    const isFar = rect && !lines.some((line) => crossesRect(line, inflate(rect, LABEL_REACH)));
    if (isFar) label.texts = [...textsOf(title + t("page.colon") + nodes), { title, text: nodes }];
    // If the partition is drawn with several lines, its two sides look like many, so the label names the nodes of one
    // side.
    else if (lines.length > 1 && minority.length > 1)
      label.texts.unshift({ title, text: t("stage.oneSide", { nodes }) }, { title, text: nodes });
  }
  scene.label(label);
  return lines;
}

/** @param {Context} context @param {number[][]} sides @param {number[]} usedPorts */
function linesBetweenTiles({ figure, tiles, bounds }, sides, usedPorts) {
  const boxes = tiles.flatMap(({ x, y, w, h }, tile) => {
    const { node = tile, isUnused = false } = figure.tiles[tile] ?? {};
    return isUnused && !usedPorts.includes(tile) && tiles.length === figure.tiles.length
      ? []
      : { x, y, w, h, side: sides.findIndex((side) => side.includes(node)) };
  });
  // A line across the stage would also cross the working links that pass a single node.
  if (sides.filter((side) => side.length > 1).length > 1) return lazyParts?.partitionLines(boxes, bounds) ?? [];
  return boxes.filter(({ side }) => sides[side].length === 1).map((box) => enclosure(inflate(box, ENCLOSURE_GAP)));
}

/** @type {(context: Context, link: CutLink, route: import("../layouts/routes.js").Route) => void} */
function addCutLink({ scene, hover }, { from, to, isTwoWay }, { points }) {
  const key = `cut ${from} ${to}`;
  const actions = [
    { type: "heal", from: [from], to: [to] },
    ...(isTwoWay ? [{ type: "heal", from: [to], to: [from] }] : []),
  ];
  const style = { stroke: /** @type {const} */ ("bad"), lineWidth: hover?.key === key ? 2.4 : 1.4 };
  const middle = 0.5;
  const centre = pointAlong(points, middle);
  scene.group({ key: `${key} route`, layer: LAYER.paths }, () => scene.path(points, { ...style, dash: DASH.dashed }));
  scene.group({ key, role: "cut", layer: LAYER.labels, target: { type: "actions", key, actions } }, () => {
    if (!isTwoWay)
      scene.path(slicePath(points, middle, middle + (3 * MARK_RADIUS) / lengthOf(points)), { ...style, arrow: true });
    scene.circle(centre, MARK_RADIUS, { ...style, fill: "bg" });
    scene.icon("cross", centre, MARK_RADIUS + 1, { stroke: "bad", lineWidth: 1.8 });
  });
  scene.placer.reserve(rectAround(centre, 2 * MARK_RADIUS));
}
