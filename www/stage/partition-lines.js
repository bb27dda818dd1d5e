// The lines between the sides of a partition, in any arrangement: where the nearest node changes its side. They are
// found by marching squares. Pure.

/** @typedef {{x: number, y: number}} Point */

const STEP = 14;
/** Lines end at this distance from the nodes. */
const REACH = 150;

/** The last lines of each layout. @type {WeakMap<object, {key: string, lines: Point[][]}>} */
const known = new WeakMap();

/**
 * The greatest distance from a card to the nearest one of another side.
 * @param {number[]} sides
 * @param {import("./layout.js").Place[]} cards
 */
function widestGap(sides, cards) {
  /** @type {(a: (typeof cards)[number], b: (typeof cards)[number]) => number} */
  const gap = (a, b) =>
    Math.hypot(Math.max(0, Math.abs(a.x - b.x) - (a.w + b.w) / 2), Math.max(0, Math.abs(a.y - b.y) - (a.h + b.h) / 2));
  const nearest = cards.map((card, tile) =>
    Math.min(...cards.map((other, at) => (sides[at] === sides[tile] ? Infinity : gap(card, other)))),
  );
  return Math.max(...nearest);
}

/**
 * @param {number[]} sides of each tile
 * @param {import("./layout.js").Layout} layout
 * @returns {Point[][]} each from the end that has the caption
 */
export function partitionLines(sides, layout) {
  const key = sides.join();
  const last = known.get(layout);
  if (last?.key === key) return last.lines;
  const { left, right, top, bottom } = layout.cutBox ?? layout.box;
  const [across, down] = [Math.ceil((right - left) / STEP) + 1, Math.ceil((bottom - top) / STEP) + 1];
  const pointOf = (/** @type {number} */ corner) => ({
    x: left + ((corner % across) * (right - left)) / (across - 1),
    y: top + (Math.floor(corner / across) * (bottom - top)) / (down - 1),
  });
  const count = Math.max(...sides) + 1;
  /** For each corner of the grid, the distance of each side; negative inside a card. */
  const distances = Array.from({ length: across * down }, (_, corner) => {
    const point = pointOf(corner);
    const least = new Array(count).fill(Infinity);
    (layout.cutPlaces ?? layout.nodes).forEach(({ x, y, w, h }, tile) => {
      const [dx, dy] = [Math.abs(point.x - x) - w / 2, Math.abs(point.y - y) - h / 2];
      const away = dx > 0 && dy > 0 ? Math.sqrt(dx * dx + dy * dy) : Math.max(dx, dy);
      least[sides[tile]] = Math.min(least[sides[tile]], away);
    });
    return least;
  });
  const nearest = distances.map((least) => least.indexOf(Math.min(...least)));

  /** The crossings on the grid's edges, each with those that it is joined to. @type {Map<string, {point: Point, next: string[]}>} */
  const crossings = new Map();
  const crossing = (/** @type {number} */ a, /** @type {number} */ b) => {
    const [one, other] = [nearest[a], nearest[b]];
    if (one === other) return [];
    const [here, there] = [a, b].map((corner) => distances[corner][other] - distances[corner][one]);
    const [from, to, part] = [pointOf(a), pointOf(b), here / (here - there || 1)];
    const point = { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
    const name = `${a} ${b}`;
    if (!crossings.has(name)) crossings.set(name, { point, next: [] });
    return [{ name, away: distances[a][one] }];
  };
  const narrowest = Math.min(...distances.map((least) => [...least].sort((a, b) => a - b)[1]));
  // A line that ended between the nearest cards would leave a way open to those further off.
  const widest = layout.isRows || layout.plot || layout.isDots ? 0 : widestGap(sides, layout.nodes) / 2;
  const reach = Math.max(REACH, 40 + Math.max(narrowest, widest));
  for (let corner = 0; corner < across * (down - 1); corner++) {
    if (corner % across === across - 1) continue;
    const [b, c, d] = [corner + 1, corner + across, corner + across + 1];
    const found = [crossing(corner, b), crossing(b, d), crossing(c, d), crossing(corner, c)].flat();
    for (let at = 0; at + 1 < found.length && found[at].away < reach; at += 2) {
      crossings.get(found[at].name)?.next.push(found[at + 1].name);
      crossings.get(found[at + 1].name)?.next.push(found[at].name);
    }
  }

  /** @type {Point[][]} */
  const lines = [];
  // Open lines are followed from an end; what is left are loops.
  for (const [start] of [...crossings].sort(([, a], [, b]) => a.next.length - b.next.length)) {
    const line = [];
    for (let name = /** @type {string | undefined} */ (start); name !== undefined;) {
      const here = crossings.get(name);
      crossings.delete(name);
      if (here) line.push(here.point);
      name = here?.next.find((other) => crossings.has(other));
    }
    if (line.length > 1) lines.push(line[0].x <= line[line.length - 1].x === !layout.isRows ? line : line.reverse());
  }
  known.set(layout, { key, lines });
  return lines;
}
