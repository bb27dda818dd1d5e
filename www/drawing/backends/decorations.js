// Arrowheads and hatching, which the canvas and SVG backends must draw alike.

import { angleOf, distance, inflate, polar } from "../geometry.js";
import { SHAPE } from "../sizes.js";

const ARROWHEAD_ANGLE = 0.42;

/** The corners of the triangle at the end of a path. @param {import("../scene.js").PathShape} path */
export function arrowhead({ points, lineWidth = 1 }) {
  const tip = points[points.length - 1];
  const length = Math.min(SHAPE.maxArrowhead, 3.3 + 4.2 * lineWidth);
  const backwards = angleOf(tip, points.findLast((point) => distance(point, tip) > length / 2) ?? points[0]);
  return [tip, polar(tip, backwards - ARROWHEAD_ANGLE, length), polar(tip, backwards + ARROWHEAD_ANGLE, length)];
}

/** @param {import("../geometry.js").Rect} rect */
export function hatchLines(rect) {
  const { x, y, w, h } = inflate(rect, -Math.min(SHAPE.hatchInset, rect.w / 4, rect.h / 4));
  const lines = [];
  for (let diagonal = SHAPE.hatchGap; diagonal < w + h - SHAPE.hatchGap / 2; diagonal += SHAPE.hatchGap) {
    lines.push([Math.max(0, diagonal - h), Math.min(w, diagonal)].map((dx) => ({ x: x + dx, y: y + diagonal - dx })));
  }
  return lines;
}
