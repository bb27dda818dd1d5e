// Draws the marks of a chain of cards: the arrows to successors, the names of the two ends, and the border below the
// node that is not part of the chain.

import { angleOf, centreOf, distance, inflate, nearestPoint, polar } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { CARD, DASH } from "../../sizes.js";
import { LINE } from "../../sizes/panel.js";
import { partOf } from "../context.js";
import { cardExit, linksOf, segmentBetween } from "./routes.js";

/**
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Context } from "../context.js"
 * @import { Line } from "./line.js"
 */

/** @param {Context} context @param {Line} line */
export function addLinks(context, line) {
  const { scene, tiles, em } = context;
  for (const { from, to } of linksOf(context)) {
    const [a, b] = [tiles[from], tiles[to]];
    const areAdjacent = Math.abs(line.chain.indexOf(to) - line.chain.indexOf(from)) === 1;
    scene.group({ key: `link ${from} ${to}`, role: "link", layer: LAYER.background }, () => {
      if (areAdjacent) scene.path(blockArrow(segmentBetween(a, b), em), { fill: "append", closed: true });
      else scene.path(bypass(context, line, a, b), { stroke: "append", lineWidth: 4, arrow: true });
    });
  }
}

/** The outline of a thick arrow. @type {(segment: Point[], em: number) => Point[]} */
function blockArrow([start, tip], em) {
  const { shaft, head, length } = LINE.arrowEm;
  const angle = angleOf(start, tip);
  const neck = polar(tip, angle, -Math.min(length * em, distance(start, tip)));
  const side = (/** @type {number} */ normal) => [
    polar(start, normal, shaft * em),
    polar(neck, normal, shaft * em),
    polar(neck, normal, head * em),
  ];
  return [...side(angle + Math.PI / 2), tip, ...side(angle - Math.PI / 2).reverse()];
}

/**
 * Returns a path that bypasses the nodes that have been removed from the chain.
 * @type {(context: Context, line: Line, a: Rect, b: Rect) => Point[]}
 */
function bypass({ isNarrow, em }, { form, corridor }, a, b) {
  const level = { row: b.y + b.h + LINE.bypassEm * em, column: b.x - LINE.bypassEm * em, folded: corridor }[form];
  /** @type {(card: Rect, other: Rect) => Point[]} */
  const exit = (card, other) => {
    const { x, y } = nearestPoint(inflate(card, -em), centreOf(other));
    return cardExit(inflate(card, 2), isNarrow ? { x: level, y } : { x, y: level });
  };
  return [...exit(a, b), ...exit(b, a).reverse()];
}

/**
 * Labels the ends of the chain: below the cards if they form a row, and on their right if they form a column.
 * @param {Context} context
 */
export function addEnds({ scene, figure, tiles, em, small, isNarrow }) {
  const { gap, titleEm } = LINE.ends;
  partOf(figure, "order")?.members.forEach(({ node, text: title, note }, index) => {
    const card = tiles[node];
    const bottom = card.y + card.h;
    scene.label({
      key: `end ${node}`,
      role: "end",
      texts: (isNarrow ? [""] : [note, ""]).map((text) => ({ title, text })),
      style: { size: small, titleSize: isNarrow ? 1.15 * em : titleEm * em, colour: "append" },
      positions: ({ w, h }) => [
        isNarrow
          ? { x: card.x + card.w + gap + w / 2, y: index === 0 ? card.y + h / 2 : bottom - h / 2 }
          : { x: centreOf(card).x, y: bottom + gap + h / 2 },
      ],
    });
  });
}

/** @param {Context} context @param {number} y */
export function addBorder({ scene, bounds, em, small, isNarrow, t }, y) {
  const points = [bounds.x, bounds.x + bounds.w].map((x) => ({ x, y }));
  scene.group({ key: "border", role: "border", layer: LAYER.background }, () =>
    scene.path(points, { stroke: "line", lineWidth: 2, dash: DASH.partition }),
  );
  if (isNarrow) return;
  scene.label({
    key: "border label",
    priority: "optional",
    texts: [t("stage.outside")],
    style: { size: small, colour: "soft" },
    positions: ({ w, h }) => [{ x: centreOf(bounds).x + (CARD.flatWidthEm / 2 + 1) * em + w / 2, y: y - h / 2 - 2 }],
  });
}
