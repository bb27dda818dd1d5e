// A miniature of the stage's scene: only the groups of a few roles, cropped, with thicker lines. Cards become symbols.

import { groupBounds } from "../../www/drawing/backends/hit-test.js";
import { boundsOf, centreOf, curve, gapBetween, inflate, rectAround } from "../../www/drawing/geometry.js";
import { partOf } from "../../www/drawing/layouts/context.js";
import { bent, trimToBoxes } from "../../www/drawing/layouts/routes.js";
import { addPadlock } from "../../www/drawing/parts/value-marks.js";
import { periodColour } from "../../www/drawing/scene.js";
import {
  ARROW,
  BADGE,
  BESIDE_BADGE,
  BOUNDS,
  NODE,
  OUTLINE,
  addArch,
  addArrow,
  addNode,
  addTrackBadge,
  cellsOf,
  grid,
  newestColour,
} from "./symbols.mjs";

/**
 * @import { Point, Rect } from "../../www/drawing/geometry.js"
 * @import { Shape } from "../../www/drawing/scene.js"
 * @import { Emblem, Variant } from "../emblem.mjs"
 * @typedef {(point: Point) => Point} Projection
 */

/**
 * The largest area of a node's card that counts when cropping. The symbol that replaces the card covers about this
 * much, so the rest of a large card is cropped.
 */
const CARD_MAX = { w: 220, h: 110 };
/** The maximum number of arrows between nodes in a thumbnail. More would be unreadable. */
const ARROWS_MAX = 4;
const ARROW_LENGTH_MIN = 12;

/**
 * The roles of the scene's groups that a thumbnail keeps, each with a function that restyles its shapes. Setting
 * `diameter` turns a shape into a circle.
 * @type {Record<string, (shape: Shape) => object | false>}
 */
const STYLES = {
  group: () => ({ fillOpacity: 0.3 }),
  site: () => ({ radius: 4 }),
  "site-link": () => ({}),
  link: () => ({ stroke: "append" }),
  band: ({ fill }) => ({ stroke: fill, lineWidth: 5 }),
  member: () => ({ diameter: 13 }),
  key: ({ type }) => type === "rect" && { diameter: 5 },
  belief: ({ fill }) => ({ stroke: fill === "panel" ? "soft" : "ink" }),
  edge: () => ({ arrow: false }),
  repeat: ({ type }) => (type === "rect" ? { diameter: 11 } : {}),
  informed: () => ({ diameter: 12 }),
  version: (shape) => ({ ...inflate(shape, 0, shape.h / 2), stroke: "ink", lineWidth: 1.1 }),
  span: ({ stroke }) => ({ fill: stroke, fillOpacity: 0.6 }),
  arrow: () => ({ lineWidth: 1.2 }),
};

/** @type {Variant} */
export function miniature(emblem) {
  const { stage, figure, tiles } = emblem;
  const shapes = stage.groups.flatMap(({ role, shapes: all }) =>
    all.flatMap((shape) => {
      const style = ["rect", "path"].includes(shape.type) && !shape.hatched && STYLES[role]?.(shape);
      return style ? { ...shape, lineWidth: OUTLINE.lineWidth, radius: 2, dash: undefined, ...style } : [];
    }),
  );
  const hasCards = figure.arrangement !== "versions" && !partOf(figure, "tree");
  const shown = figure.tiles.filter(
    ({ isUnused, isAside }) => hasCards && !isUnused && !(isAside && partOf(figure, "track")),
  );
  const cards = shown.map((tile) => tiles[figure.tiles.indexOf(tile)]);
  const bounds = groupBounds({
    shapes: [
      ...shapes,
      ...cards.map((card) => rectAround(centreOf(card), Math.min(card.w, CARD_MAX.w), Math.min(card.h, CARD_MAX.h))),
    ],
  });
  const project = projection(
    bounds,
    inflate(addBadge(emblem) ? BESIDE_BADGE : BOUNDS, -1),
    Boolean(partOf(figure, "ring")),
  );
  for (const shape of shapes) addShape(emblem, shape, project);
  const symbols = new Map(cards.map((card) => [card, rectAround(project(centreOf(card)), NODE.w + 2, NODE.h + 1)]));
  if (partOf(figure, "nodeRing")) addRingArrows(emblem, [...symbols.values()]);
  addArrows(emblem, symbols);
  shown.forEach((tile, index) => {
    const colour = partOf(figure, "nodeRing") ? tile.node + 1 : tile.colour || newestColour(tile);
    addNode(emblem, tile, symbols.get(cards[index]), periodColour(colour));
  });
  return true;
}

/**
 * Adds a badge that shows the figure's protocol steps or a lock. Returns false if the figure has neither.
 * @param {Emblem} emblem
 */
function addBadge({ scene, figure }) {
  const track = partOf(figure, "track");
  const cells = figure.tiles.map(cellsOf).find((own) => own.some(({ state }) => state === "locked"));
  if (track) addTrackBadge(scene, track);
  else if (cells?.length === 1) addPadlock(scene, centreOf(BADGE), 36, "client");
  else if (cells) {
    grid(BADGE, cells.length, 1, 3).forEach(([box], row) => {
      scene.rect(box, { ...OUTLINE, fill: periodColour(cells[row].colour) });
      if (cells[row].state === "locked") addPadlock(scene, centreOf(box), box.h - 5, "client");
    });
  }
  return Boolean(track ?? cells);
}

/** @type {(from: Rect, to: Rect, keepsAspect: boolean) => Projection} */
function projection(from, to, keepsAspect) {
  const scales = [to.w / from.w, to.h / from.h];
  const [scaleX, scaleY] = keepsAspect ? scales.fill(Math.min(...scales)) : scales;
  const [source, target] = [centreOf(from), centreOf(to)];
  return ({ x, y }) => ({ x: target.x + (x - source.x) * scaleX, y: target.y + (y - source.y) * scaleY });
}

/** @type {(rect: Rect, project: Projection) => Rect} */
const projectRect = ({ x, y, w, h }, project) => boundsOf([project({ x, y }), project({ x: x + w, y: y + h })]);

/** @type {(emblem: Emblem, shape: Shape & {diameter?: number}, project: Projection) => void} */
function addShape({ scene }, shape, project) {
  if (shape.type === "path") scene.path(shape.points.map(project), shape);
  else if (shape.diameter) scene.circle(project(centreOf(shape)), shape.diameter / 2, shape);
  else scene.rect(inflate(projectRect(shape, project), -0.5), shape);
}

/** At most one arrow between two nodes, for the stage's routes and traces. @param {Emblem} emblem @param {Map<Rect, Rect>} symbols by card */
function addArrows({ scene, stage, figure, tiles, clients }, symbols) {
  const symbolAt = (/** @type {Point} */ point) =>
    symbols.get(
      [...tiles, ...clients].sort((a, b) => gapBetween(a, rectAround(point)) - gapBetween(b, rectAround(point)))[0],
    );
  const joined = [];
  for (const { role, shapes } of stage.groups.filter((group) => ["trace", "route"].includes(group.role))) {
    const points = shapes.slice(0, role === "trace" ? 1 : 2).flatMap((shape) => shape.points ?? []);
    if (points.length === 0 || joined.length === ARROWS_MAX) continue;
    const [from, to] = [symbolAt(points[0]), symbolAt(points.at(-1))];
    if (
      !from ||
      !to ||
      gapBetween(from, to) < ARROW_LENGTH_MIN ||
      joined.some((pair) => pair.includes(from) && pair.includes(to))
    )
      continue;
    joined.push([from, to]);
    if (figure.arrangement === "line" && from.y === to.y) addArch(scene, from, to, 14, "client");
    else addArrow(scene, from, to, shapes[0].stroke === "bad" ? "bad" : "ink");
  }
}

/**
 * Draws an arrow from each node of a ring to the next, instead of the paths of the actual messages.
 * @param {Emblem} emblem @param {Rect[]} boxes
 */
function addRingArrows({ scene }, boxes) {
  boxes.forEach((to, node) => {
    const from = boxes.at(node - 1);
    scene.path(trimToBoxes(curve(...bent(centreOf(from), centreOf(to), -NODE.h)), from, to, 2), ARROW);
  });
}
