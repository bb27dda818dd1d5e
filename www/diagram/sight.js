// The lines of a scene that are worth drawing. A canvas pays for each pixel of a stroke, also outside the picture and
// under other strokes, and thousands of messages may be in flight, each sent long before the window begins.

/** @typedef {import("./scene.js").Line} Line */
/**
 * The part of a line that is in sight; `before` is the length that was cut off its beginning.
 * @typedef {{ line: Line, x1: number, y1: number, x2: number, y2: number, before: number, length: number }} Stroke
 */

/** The total length of the strokes, in pixels: enough to fill a diagram. */
export const LENGTH_MAX = 100_000;
/** Tips and crosses reach so far beyond their line. */
const REACH = 8;

/**
 * The lines between two edges. Where they are too many, one stands for all that lie close to it.
 * @param {Line[]} lines @param {number} left @param {number} right
 * @returns {Stroke[]}
 */
export function strokesOf(lines, left, right) {
  let strokes = lines.flatMap((line) => cut(line, left - REACH, right + REACH) ?? []);
  for (let grid = 1; lengthOf(strokes) > LENGTH_MAX && grid < right - left; grid *= 2) strokes = thin(strokes, grid);
  return strokes;
}

/** @param {Stroke[]} strokes */
export const lengthOf = (strokes) => strokes.reduce((sum, { length }) => sum + length, 0);

/** @param {Line} line @param {number} left @param {number} right @returns {Stroke | null} */
function cut(line, left, right) {
  if (line.x2 < left || line.x1 > right) return null;
  const yAt = (/** @type {number} */ x) => line.y1 + ((line.y2 - line.y1) * (x - line.x1)) / (line.x2 - line.x1);
  const [x1, y1] = line.x1 < left ? [left, yAt(left)] : [line.x1, line.y1];
  const [x2, y2] = line.x2 > right ? [right, yAt(right)] : [line.x2, line.y2];
  return { line, x1, y1, x2, y2, before: Math.hypot(x1 - line.x1, y1 - line.y1), length: Math.hypot(x2 - x1, y2 - y1) };
}

/** Keeps one of the strokes that have the same fate, and their ends in the same cells. @param {Stroke[]} strokes @param {number} grid */
function thin(strokes, grid) {
  const cell = (/** @type {number} */ at) => Math.round(at / grid);
  const keyOf = (/** @type {Stroke} */ { line, x1, y1, x2, y2 }) =>
    `${line.state} ${cell(x1)} ${cell(y1)} ${cell(x2)} ${cell(y2)}`;
  return [...new Map(strokes.map((stroke) => [keyOf(stroke), stroke])).values()];
}
