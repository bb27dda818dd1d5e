// A tree of who informed whom, beside the nodes, or above them on a phone. Each level repeats the nodes of the level
// before, so the width of a level is the number of nodes reached.

import { centreOf, clamp, inflate, range, sum } from "../../geometry.js";
import { LAYER, periodColour } from "../../scene.js";
import { CARD, DASH } from "../../sizes.js";
import { DISC, PANEL, TREE } from "../../sizes/panel.js";
import { createContext, withoutTop } from "../context.js";
import { addDiscFigure, curveBetweenDiscs, discsOn } from "./discs.js";

/**
 * @import { Edge, Tree } from "../../../../crates/web/types/picture.js"
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Context, Space } from "../context.js"
 * @typedef {{firstLevel: number, radius: number, pointOf: (edge: Edge, level: number) => Point}} Grid
 */

/** Space is kept for this many levels, so that the first levels do not move. */
const LEVELS_MIN = 4;

/** @param {Space} space @param {Tree} tree */
export function layoutTree(space, tree) {
  const { bounds, count, isNarrow, fontSizes } = space;
  const size = isNarrow ? TREE.minCircle : clamp(TREE.circleShare * bounds.w, TREE.minCircle, bounds.h);
  const rest = isNarrow ? withoutTop(bounds, bounds.h - size) : { ...bounds, w: size };
  const panel = isNarrow
    ? { ...bounds, h: bounds.h - size - PANEL.narrowGap / 2 }
    : { ...bounds, x: bounds.x + size + PANEL.gap, w: bounds.w - size - PANEL.gap };
  if (panel.w < TREE.minSize.w || panel.h < TREE.minSize.h) return null;
  const circle = { centre: centreOf(rest), radius: ((1 - DISC.share) * size) / 2 };
  const context = createContext(space, {
    em: fontSizes[0],
    tiles: discsOn(circle, count, DISC.share * size),
    bounds: rest,
  });
  addTree(context, tree, panel);
  context.scene.placer.reserve(panel);
  const colours = range(count).map((node) => tree.edges.find(({ to }) => to === node)?.level ?? 0);
  return addDiscFigure(context, colours, () => 0.15 * circle.radius);
}

/**
 * An edge and its descendants after a level, in an order in which no arrows cross.
 * @type {(edge: Edge, edges: Edge[], afterLevel?: number) => Edge[]}
 */
function subtree(edge, edges, afterLevel = 0) {
  const others = edges.filter((other) => other !== edge);
  const children = others.filter(({ from, level }) => from === edge.to && level > afterLevel).reverse();
  return [edge, ...children.flatMap((child) => subtree(child, others))];
}

/**
 * Draws the tree in a panel. If not all levels fit, the latest are shown.
 * @type {(context: Context, tree: Tree, panel: Rect) => void}
 */
function addTree(context, { levels, edges, rootLabel }, panel) {
  const { scene, em, small, count, t } = context;
  const shown = levels.slice(-Math.floor(panel.h / TREE.minLevelHeight));
  const firstLevel = levels.length - shown.length + 1;
  const roots = edges.filter(({ from, to }) => from === to);
  // Start from every edge, not only the roots: an edge is unreachable from the roots if its sender has lost the value.
  const leaves = [...new Set([...roots, ...edges].flatMap((edge) => subtree(edge, edges)))];
  const headingWidth = TREE.headingEm[panel.w > TREE.wideFrom ? "wide" : "narrow"] * em;
  const [pitch, h] = [(panel.w - headingWidth - 2 * TREE.gap) / count, panel.h / Math.max(LEVELS_MIN, shown.length)];
  const radius = Math.min(0.44 * pitch, 0.27 * h);
  /** A node is centred above its descendants. @type {Grid["pointOf"]} */
  const pointOf = (edge, level) => {
    const columns = subtree(edge, edges, level).map((descendant) => leaves.indexOf(descendant));
    const column = sum(columns) / columns.length + (count - leaves.length + 1) / 2;
    return { x: panel.x + headingWidth + column * pitch, y: panel.y + (level - firstLevel + 0.5) * h };
  };
  shown.forEach((name, row) => {
    const [level, band] = [firstLevel + row, inflate({ ...panel, y: panel.y + row * h, h }, 0, -TREE.gap)];
    const reached = edges.filter((edge) => edge.level <= level);
    const [x, { y }, maxWidth] = [panel.x + 0.1 * headingWidth, centreOf(band), 0.88 * headingWidth];
    const size = clamp(0.23 * headingWidth, small, 0.35 * h);
    scene.group({ key: `level ${level}`, role: "level", layer: LAYER.background }, () => {
      scene.rect(band, { radius: CARD.radius, fill: periodColour(level), opacity: 0.25 });
      scene.text(name, { x, y: y - 0.65 * size }, { size: small, maxWidth });
      scene.text(
        t("stage.of", { count: reached.length, of: count }),
        { x, y: y + 0.65 * small },
        { size, weight: 700, maxWidth },
      );
      addLevel(context, reached, level, { firstLevel, radius, pointOf });
    });
  });
  if (roots.length !== 1 || roots[0].level < firstLevel) return;
  const { x, y } = pointOf(roots[0], roots[0].level);
  scene.label({
    key: "root label",
    texts: [rootLabel],
    style: { size: em, weight: 700 },
    positions: ({ w }) => [{ x: x + radius + (em + w) / 2, y }],
  });
}

/**
 * Draws one level of the tree. An arrow leads to each newly informed node, and a dotted line to each node repeated from
 * the level before.
 * @type {(context: Context, reached: Edge[], level: number, grid: Grid) => void}
 */
function addLevel({ scene, frame, minFontSize }, reached, level, { firstLevel, radius, pointOf }) {
  for (const edge of reached) {
    const [centre, isNew] = [pointOf(edge, level), edge.level === level];
    const parent = isNew ? reached.find(({ to }) => to === edge.from) : edge;
    /** @type {import("../../scene.js").Style} */
    const style = isNew ? { stroke: "ink", lineWidth: 2.4 } : { stroke: "soft", lineWidth: 1 };
    if (parent && level > firstLevel) {
      const start = pointOf(parent, Math.max(parent.level, level - 1));
      // Within a level, an arrow arches over the nodes in between.
      const bend = parent.level === level ? 2.6 * radius * Math.sign(start.x - centre.x) : 0;
      const points = curveBetweenDiscs(start, centre, radius + TREE.gap, bend);
      scene.group({ key: `edge ${edge.to}`, role: isNew ? "edge" : "repeat", layer: LAYER.paths }, () =>
        scene.path(points, { ...style, arrow: isNew, dash: isNew ? undefined : DASH.dotted }),
      );
    }
    scene.group({ key: `node ${edge.to}`, role: isNew ? "informed" : "repeat", layer: LAYER.bodies }, () => {
      scene.circle(centre, radius, { ...style, fill: periodColour(edge.level) });
      const size = Math.max(minFontSize, 0.72 * radius);
      scene.text(frame.nodes[edge.to].name, centre, { size, weight: isNew ? 700 : 400, align: "center" });
    });
  }
}
