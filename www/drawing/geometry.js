// Points, rectangles and polylines, in CSS pixels. The y axis points down.

/**
 * @typedef {{x: number, y: number}} Point
 * @typedef {{w: number, h: number}} Size
 * @typedef {Point & Size} Rect `x` and `y` are the top left corner
 */

/** @type {(value: number, min: number, max: number) => number} */
export const clamp = (value, min, max) => Math.max(min, Math.min(max, value));

/** @param {number[]} values */
export const sum = (values) => values.reduce((total, value) => total + value, 0);

/** The numbers from 0 to `count - 1`. @param {number} count */
export const range = (count) => Array.from({ length: count }, (_, index) => index);

/** @type {(a: Point, b: Point) => number} */
export const distance = (a, b) => Math.sqrt((b.x - a.x) ** 2 + (b.y - a.y) ** 2);

/** @type {(a: Point, b: Point, fraction: number) => Point} */
export const between = (a, b, fraction) => ({ x: a.x + (b.x - a.x) * fraction, y: a.y + (b.y - a.y) * fraction });

/** @type {(from: Point, to: Point) => number} */
export const angleOf = (from, to) => Math.atan2(to.y - from.y, to.x - from.x);

/** @type {(origin: Point, angle: number, radius: number) => Point} */
export const polar = ({ x, y }, angle, radius) => ({
  x: x + radius * Math.cos(angle),
  y: y + radius * Math.sin(angle),
});

/** @type {(rect: Rect) => Point} */
export const centreOf = ({ x, y, w, h }) => ({ x: x + w / 2, y: y + h / 2 });

/** @type {(centre: Point, w?: number, h?: number) => Rect} */
export const rectAround = ({ x, y }, w = 0, h = w) => ({ x: x - w / 2, y: y - h / 2, w, h });

/**
 * Grows a rectangle by `dx` and `dy` on each side. Negative margins shrink it.
 * @type {(rect: Rect, dx: number, dy?: number) => Rect}
 */
export const inflate = ({ x, y, w, h }, dx, dy = dx) => ({ x: x - dx, y: y - dy, w: w + 2 * dx, h: h + 2 * dy });

/** True if two rectangles are less than `gap` apart. @type {(a: Rect, b: Rect, gap?: number) => boolean} */
export const overlaps = (a, b, gap = 0) =>
  a.x < b.x + b.w + gap && b.x < a.x + a.w + gap && a.y < b.y + b.h + gap && b.y < a.y + a.h + gap;

/** @type {(outer: Rect, inner: Point & Partial<Size>) => boolean} */
export const contains = (outer, { x, y, w = 0, h = 0 }) =>
  x >= outer.x && y >= outer.y && x + w <= outer.x + outer.w && y + h <= outer.y + outer.h;

/** The point of a rectangle that is nearest to `point`. @type {(rect: Rect, point: Point) => Point} */
export const nearestPoint = ({ x, y, w, h }, point) => ({ x: clamp(point.x, x, x + w), y: clamp(point.y, y, y + h) });

/** The distance between the edges of two rectangles. @type {(a: Rect, b: Rect) => number} */
export const gapBetween = (a, b) =>
  Math.sqrt(Math.max(0, a.x - b.x - b.w, b.x - a.x - a.w) ** 2 + Math.max(0, a.y - b.y - b.h, b.y - a.y - a.h) ** 2);

/** @param {(Point & Partial<Size>)[]} items at least one @returns {Rect} */
export function boundsOf(items) {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const { x, y, w = 0, h = 0 } of items) {
    left = Math.min(left, x);
    top = Math.min(top, y);
    right = Math.max(right, x + w);
    bottom = Math.max(bottom, y + h);
  }
  return { x: left, y: top, w: right - left, h: bottom - top };
}

/**
 * Returns a cross product whose sign tells on which side of the line from `a` to `b` a point lies.
 * @type {(a: Point, b: Point, point: Point) => number}
 */
export const sideOf = (a, b, point) => (b.x - a.x) * (point.y - a.y) - (b.y - a.y) * (point.x - a.x);

/** True if the segments a–b and c–d cross. @type {(a: Point, b: Point, c: Point, d: Point) => boolean} */
export const segmentsCross = (a, b, c, d) =>
  sideOf(a, b, c) > 0 !== sideOf(a, b, d) > 0 && sideOf(c, d, a) > 0 !== sideOf(c, d, b) > 0;

/** @param {Point[]} points a polyline @param {Rect} rect */
export function crossesRect(points, { x, y, w, h }) {
  for (let index = 1; index < points.length; index++) {
    const a = points[index - 1];
    const b = points[index];
    if (Math.max(a.x, b.x) <= x || Math.min(a.x, b.x) >= x + w) continue;
    if (Math.max(a.y, b.y) <= y || Math.min(a.y, b.y) >= y + h) continue;
    // Separating axis test: the x and y axes were checked above, so only the segment's normal remains.
    const extent = (Math.abs(b.x - a.x) * h + Math.abs(b.y - a.y) * w) / 2;
    if (Math.abs(sideOf(a, b, { x: x + w / 2, y: y + h / 2 })) <= extent) return true;
  }
  return false;
}

/** @param {Point} point @param {Point[]} polygon */
export function isInPolygon(point, polygon) {
  const outside = { x: -1e6, y: point.y };
  const edges = polygon.filter((a, index) => segmentsCross(outside, point, a, polygon[(index + 1) % polygon.length]));
  return edges.length % 2 === 1;
}

/** @param {Point} point @param {Point[]} points a polyline */
export function distanceToPath(point, points) {
  let min = Infinity;
  for (let index = 1; index < points.length; index++) {
    const [a, b] = [points[index - 1], points[index]];
    const projection = ((point.x - a.x) * (b.x - a.x) + (point.y - a.y) * (b.y - a.y)) / (distance(a, b) ** 2 || 1);
    min = Math.min(min, distance(point, between(a, b, clamp(projection, 0, 1))));
  }
  return min;
}

/** @param {Point[]} points a polyline */
export function lengthOf(points) {
  let length = 0;
  for (let index = 1; index < points.length; index++) length += distance(points[index - 1], points[index]);
  return length;
}

/** The point at a fraction of a polyline's length, and the index of the next vertex. @param {Point[]} points @param {number} fraction */
function locate(points, fraction) {
  let remaining = Math.max(0, fraction) * lengthOf(points);
  for (let next = 1; next < points.length; next++) {
    const length = distance(points[next - 1], points[next]);
    if (remaining <= length) return { next, point: between(points[next - 1], points[next], remaining / (length || 1)) };
    remaining -= length;
  }
  return { next: points.length - 1, point: points[points.length - 1] };
}

/** The point at a fraction of a polyline's length. @type {(points: Point[], fraction: number) => Point} */
export const pointAlong = (points, fraction) => locate(points, fraction).point;

/** The piece of a polyline between two fractions of its length. @param {Point[]} points @param {number} from @param {number} to */
export function slicePath(points, from, to) {
  const [start, end] = [locate(points, from), locate(points, to)];
  return [start.point, ...points.slice(start.next, end.next), end.point];
}

/** A quadratic Bézier curve as a polyline, exact to an eighth of a pixel. @param {Point} from @param {Point} control @param {Point} to */
export function curve(from, control, to) {
  const segments = Math.max(1, Math.ceil(2 * Math.sqrt(distance(control, between(from, to, 0.5)))));
  const points = [from];
  for (let index = 1; index <= segments; index++) {
    const t = index / segments;
    points.push(between(between(from, control, t), between(control, to, t), t));
  }
  return points;
}

/**
 * A circular arc as a polyline. Angles are in radians, clockwise from the x axis.
 * @type {(centre: Point, radius: number, from: number, to: number, segments?: number) => Point[]}
 */
export const arc = (centre, radius, from, to, segments = Math.ceil(Math.abs(to - from) * Math.sqrt(radius)) || 1) =>
  range(segments + 1).map((index) => polar(centre, from + ((to - from) * index) / segments, radius));
