// Paths of straight pieces with round corners. Paths may share pieces; a label stands on the piece that tells its path
// from the others. Pure.

import { AIR, bowed } from "./paths.js";

/** @typedef {{x: number, y: number}} Point */

const CORNER = 9;
/** Between a long label and the row in front of which it stands: any nearer, and the place would count as taken. */
const CLEAR = 7.5;

/**
 * @param {Point[]} points from the sender's outline to the receiver's
 * @param {number} own the piece on which labels stand
 * @param {number} [crossed] how much of that piece, at its end towards the middle of the path, other paths cross
 * @returns {import("./paths.js").Path}
 */
export function pathAlong(points, own, crossed = 0) {
  const along = [0];
  points.slice(1).forEach(({ x, y }, at) => along.push(along[at] + Math.hypot(x - points[at].x, y - points[at].y)));
  const length = along[along.length - 1] || 1;
  /** The point at a distance from the sender. @param {number} way */
  const after = (way) => {
    const next = along.findIndex((one) => one > way);
    if (next <= 0) return points[next === 0 ? 0 : points.length - 1];
    const [a, b, part] = [points[next - 1], points[next], (way - along[next - 1]) / (along[next] - along[next - 1])];
    return { x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part };
  };
  const [from, to] = [points[0], points[points.length - 1]].map((end) => ({ ...end, halfW: 0, halfH: 0 }));
  /** @type {import("./paths.js").Way} */
  const way = {
    at: (part) => after(part * length),
    trace(pen, start, end) {
      const [first, last] = [after(start * length), after(end * length)];
      pen.moveTo(first.x, first.y);
      for (let at = 1; at < points.length - 1; at++) {
        if (along[at] <= start * length || along[at] >= end * length) continue;
        const r = Math.min(CORNER, (along[at] - along[at - 1]) / 2, (along[at + 1] - along[at]) / 2);
        const before = after(Math.max(start * length, along[at] - r));
        const behind = after(Math.min(end * length, along[at] + r));
        pen.lineTo(before.x, before.y);
        pen.quadraticCurveTo(points[at].x, points[at].y, behind.x, behind.y);
      }
      pen.lineTo(last.x, last.y);
    },
    span(w, h) {
      const half = (points[own].x === points[own + 1].x ? h : w) / 2;
      const [isFirst, isLast] = [own === 0, own === points.length - 2];
      let start = along[own] + half + (isFirst ? CLEAR : isLast ? crossed : 0);
      // The arrow's tip stays in sight.
      let end = along[own + 1] - half - (isLast ? 2 * AIR : isFirst ? crossed : 0);
      // A label that is too long for that covers other paths, and the tip.
      if (start > end) start = end = isLast ? along[own + 1] - half - CLEAR : isFirst ? start : (start + end) / 2;
      return start < along[own] || end > along[own + 1] ? null : { start: start / length, end: end / length };
    },
  };
  return { ...bowed(from, to, 0), length, ends: [from, to], way };
}
