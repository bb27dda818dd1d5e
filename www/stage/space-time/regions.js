// The regions of a space-time figure: the causal past and future of a vector, and the two sides of a snapshot's cut.

import { OWN_EVENT } from "./record.js";

/**
 * @typedef {import("./board.js").Board} Board
 * @typedef {import("./record.js").Mark} Mark
 */

/**
 * The vector that all others are compared with: the latest of the node in focus, else that of the step's message,
 * else the latest of all.
 * @param {import("./record.js").Record} record
 * @param {number} now
 * @param {number} focus
 */
export function chosenVector({ marks, events, arrows }, now, focus) {
  const own = marks.filter(({ kind, name, step }) => kind === "vector" && name === OWN_EVENT && step <= now);
  const sent = arrows.get(events[now]?.taken ?? -1)?.sent;
  const isNow = (/** @type {Mark} */ { step }) => step === now;
  return (
    own.findLast(({ node }) => node === focus) ?? own.find(isNow) ?? own.find(({ step }) => step === sent) ?? own.at(-1)
  );
}

/**
 * The line through one place on each node's lane, from one edge of the figure to the other.
 * @param {Board} board
 * @param {number[]} us
 * @param {number[]} [flats] how far on either side of each lane it stays straight
 */
function boundary(board, us, flats = []) {
  const { nodes, least, most } = board.plot;
  const lanes = nodes.map((v, node) => [us[node], v, flats[node] ?? 0]).sort((a, b) => a[1] - b[1]);
  const inner = lanes.flatMap(([u, v, flat]) => [v - flat, v + flat].map((at) => board.point(u, at)));
  return [board.point(lanes[0][0], least), ...inner, board.point(lanes[lanes.length - 1][0], most)];
}

/** @param {Board} board */
const titleSize = ({ em }) => Math.round(1.07 * em);

/**
 * Writes a region's name at the first lane along which it is wide enough.
 * @param {Board} board
 * @param {string} text
 * @param {number[]} from the region's beginning on each lane
 * @param {number[]} to
 * @param {{isBelow?: boolean, weight?: number}} [how] `isBelow` names it only along the last lane
 */
function name(board, text, from, to, { isBelow, weight = 700 } = {}) {
  const { nodes, least, most, isDown, apart } = board.plot;
  const fits = !isDown && to.some((u, node) => u - from[node] > board.width(text, weight, titleSize(board)) + 16);
  const letters = fits ? titleSize(board) : board.small;
  const size = { w: board.width(text, weight, letters), h: 1.2 * letters };
  const [first, last] = [Math.min, Math.max].map((pick) => nodes.indexOf(pick(...nodes)));
  const edge = board.across(size) / 2 + (isDown ? 2 : 8);
  const inner = nodes.flatMap((v, node) => (isDown ? [0] : [-0.3, 0.3]).map((part) => [node, v + part * apart]));
  const below = [last, most - edge];
  const places = (isBelow ? [below] : [[first, least + edge], below, ...inner]).filter(
    ([node]) => to[node] - from[node] > board.along(size) + 8,
  );
  const points = places.flatMap(([node, v]) =>
    [0.5, 0.85, 0.15, 1].map((part) => {
      const spare = to[node] - from[node] - board.along(size) - 8;
      return board.point((from[node] + to[node]) / 2 + (part - 0.5) * spare, v);
    }),
  );
  return board.say(text, points, { weight, size: letters, fill: isDown ? "bg" : undefined });
}

/**
 * An event is in the causal past of the chosen one if the chosen vector counts it, and in its future if its own
 * vector counts the chosen one. So is the arrival of a message from that future, though the receiver's vector counts
 * it only on delivery: the edge follows its arrow, unless the receiver has an event of its own in between.
 * @param {Board} board
 * @param {Mark[]} marks
 * @param {Mark} chosen
 * @param {{us: number[], horizon: number, arrived: import("./arrows.js").Way[]}} run
 */
export function addCone(board, marks, chosen, { us, horizon, arrived }) {
  const { nodes, start } = board.plot;
  const vectors = marks.filter(({ kind }) => kind === "vector");
  const margin = (/** @type {number} */ step, /** @type {1 | -1} */ side) =>
    side * Math.min(3 * board.em, Math.abs((us[step + side] ?? us[step] + 6 * board.em) - us[step]) / 2);
  const pastUntil = nodes.map((_, node) => {
    const counted = vectors.findLast(
      (it) => it.node === node && it.name === OWN_EVENT && it.numbers[node] <= chosen.numbers[node],
    );
    return !counted ? start : us[counted.step] + (counted === chosen ? 0 : margin(counted.step, 1));
  });
  const heard = nodes.map((_, node) =>
    vectors.find((it) => it.node === node && it.numbers[chosen.node] >= chosen.numbers[chosen.node]),
  );
  const entries = nodes.map((v, node) => {
    const counted = heard[node];
    if (counted === chosen) return [us[chosen.step], 0];
    const until = counted?.step ?? Infinity;
    const lastOwn = vectors.findLast((it) => it.node === node && it.name === OWN_EVENT && it.step < until)?.step ?? -1;
    const [first] = arrived
      .filter(({ arrow }) => arrow.to === node && arrow.sent >= (heard[arrow.from]?.step ?? Infinity))
      .filter(({ arrow }) => lastOwn < arrow.ended && arrow.ended <= until)
      .sort((a, b) => a.arrow.ended - b.arrow.ended);
    if (first && !(first.arrow.ended === until && counted?.name === OWN_EVENT)) {
      const { x, y } = first.to;
      const [u, across] = board.plot.isDown ? [y, x] : [x, y];
      // On the edge itself, the arrival would belong to neither region.
      return [u + Math.max(-board.em, margin(first.arrow.ended, -1) / 2), Math.abs(across - v)];
    }
    return counted ? [us[until] + margin(until, -1), 0] : [horizon, 0];
  });
  const edges = [nodes.map(() => start), pastUntil, entries.map(([u]) => u), nodes.map(() => horizon)];
  const flats = entries.map(([, flat]) => flat);
  const lines = edges.map((edge, place) => boundary(board, edge, place === 2 ? flats : []));
  /** @type {const} */ ([
    ["t2", "lanes.past"],
    ["t1", "lanes.concurrent"],
    ["t3", "lanes.future"],
  ]).forEach(([fill, key], place) => {
    const points = [...lines[place], ...lines[place + 1].toReversed()];
    board.layers.ground.push({ points, fill, alpha: 0.45 });
    const named = name(board, board.t(key), edges[place], edges[place + 1]);
    // The chosen event parts what is concurrent with it in two.
    const v = board.lane(chosen.node);
    if (place === 1 && named && (board.plot.isDown ? named.x : named.y) < v && v < Math.max(...nodes))
      name(board, board.t(key), edges[place], edges[place + 1], { isBelow: true });
  });
  const [legend, { least, most, isDown }] = [board.t("lanes.legend"), board.plot];
  const half = board.width(legend) / 2 + 8;
  const corners = isDown
    ? [{ x: (least + most) / 2, y: board.plot.end - board.small }]
    : [board.plot.end - half, start + half].map((u) => board.point(u, most - board.small));
  if (vectors.filter((it) => it.name === OWN_EVENT).length > 1)
    board.say(legend, corners, { colour: "soft", yields: true });
}

/** The step at which a node recorded its state. @param {Mark[]} marks @param {number} node */
const cutOf = (marks, node) => marks.find((mark) => mark.kind === "cut" && mark.node === node)?.step;

/**
 * The corners of a node's box on the cut that the cut leans away from, as signs of `u` and `v`; the outer one first.
 * @param {Board} board
 * @param {Mark[]} marks
 * @param {number} node
 */
export function freeCorners({ plot: { nodes } }, marks, node) {
  const order = nodes.toSorted((a, b) => a - b);
  const place = order.indexOf(nodes[node]);
  return (place > 0 && place === order.length - 1 ? [1, -1] : [-1, 1]).map((across) => {
    const neighbour = nodes.indexOf(order[place + across]);
    const leansOn = neighbour >= 0 && (cutOf(marks, neighbour) ?? Infinity) > (cutOf(marks, node) ?? 0);
    return [leansOn ? -1 : 1, across];
  });
}

/**
 * 1 for a message that was sent before its sender recorded and arrived after its receiver did; -1 for the reverse,
 * which makes a cut inconsistent; else 0.
 * @param {Mark[]} marks
 * @param {import("./record.js").Arrow} arrow
 */
export function sideOfCut(marks, { from, to, sent, ended, isLost }) {
  const [here, there] = [cutOf(marks, from), cutOf(marks, to)];
  if (isLost || here === undefined || there === undefined) return 0;
  return sent < here && ended > there ? 1 : sent > here && ended < there ? -1 : 0;
}

/**
 * After which part of its way a straight arrow is first beyond the cut.
 * @param {Board} board
 * @param {Mark[]} cuts
 * @param {number[]} us
 * @param {number[]} from its `u` and `v`
 * @param {number[]} to
 */
export function crossingOf(board, cuts, us, [u, v], [toU, toV]) {
  const corners = cuts.map(({ node, step }) => [us[step], board.lane(node)]).sort((a, b) => a[1] - b[1]);
  const cutAt = (/** @type {number} */ at) => {
    const next = Math.max(
      1,
      corners.findIndex(([, lane]) => lane >= at),
    );
    const [a, b] = [corners[next - 1], corners[next]];
    return a[0] + ((b[0] - a[0]) * (at - a[1])) / (b[1] - a[1]);
  };
  let part = 0.04;
  while (part < 0.96 && u + (toU - u) * part < cutAt(v + (toV - v) * part)) part += 0.02;
  return part;
}

/**
 * The cut, between the lanes of nodes that have recorded. A node that has not is wholly before it so far.
 * @param {Board} board
 * @param {Mark[]} marks
 * @param {number[]} us
 * @param {number} horizon
 * @param {boolean} isConsistent false if a message that was delivered before the cut was sent after it
 */
export function addCut(board, marks, us, horizon, isConsistent) {
  const { nodes, start } = board.plot;
  const steps = nodes.map((_, node) => cutOf(marks, node));
  if (steps.every((step) => step === undefined)) return;
  const cut = steps.map((step) => (step === undefined ? horizon : us[step]));
  const [line, first] = [boundary(board, cut), nodes.map(() => start)];
  board.layers.ground.push({ points: [...boundary(board, first), ...[...line].reverse()], fill: "t2", alpha: 0.45 });
  const isComplete = !steps.includes(undefined);
  board.layers.ground.push({
    points: line,
    stroke: "ink",
    width: isComplete ? 4 : 1.5,
    dash: isComplete ? [] : [5, 5],
  });
  board.edges.push(...line.slice(1).map((to, place) => ({ from: line[place], to })));
  if (isComplete && !board.plot.isDown) {
    const title = `← ${board.t(isConsistent ? "lanes.consistent" : "lanes.inconsistent")}`;
    const at = { x: line[0].x + board.width(title, 700, titleSize(board)) / 2 + 10, y: line[0].y + 0.6 * board.em + 8 };
    board.say(title, [at], { weight: 700, size: titleSize(board), colour: isConsistent ? "ink" : "bad" });
  }
  name(board, board.t("lanes.before"), first, cut, { weight: 400 });
  name(
    board,
    board.t("lanes.after"),
    cut,
    nodes.map(() => horizon),
    { weight: 400 },
  );
}
