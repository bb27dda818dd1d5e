// The present partition: its lines between the lanes, and the messages that end at a line.

import { mix } from "../../interpolation.js";
import { classifyCuts } from "../../parts/cuts.js";

/**
 * @import { Route } from "./routes.js"
 * @import { Context } from "./space-time.js"
 */

/** @type {(sides: number[][], a: number, b: number) => boolean} */
const areOnOneSide = (sides, a, b) => sides.some((side) => side.includes(a) && side.includes(b));

/**
 * Returns the step at which the current partition began, or the next step if no link is cut.
 * @param {Context["diagram"]} diagram
 */
export const partitionStep = ({ steps, now }) =>
  steps.findLastIndex(({ isPartitioned }, step) => step <= now && !isPartitioned) + 1;

/**
 * Returns the position along the lanes (`u`) at which a partition begins in a diagram of phases: after every message
 * that arrived from another side.
 * @param {Context} context
 * @param {import("./columns.js").PlacedColumn[]} columns
 */
export function partitionStartIn({ frame, diagram: { messages, now } }, columns) {
  const { sides } = classifyCuts(frame.cuts);
  const crossed = messages.filter((it) => it.ended <= now && !it.isLost && !areOnOneSide(sides, it.from, it.to));
  const last = columns.findLastIndex(({ index }) => crossed.some((it) => it.column === index));
  return columns[last + 1]?.from ?? columns[last].receiveAt;
}

/**
 * Returns the position across the lanes (`v`) of each line between neighbouring lanes on different sides of the
 * partition, in ascending order.
 * @param {Context} context @param {number[][]} sides
 */
export function partitionBorders({ nodes }, sides) {
  const order = [...nodes.keys()].sort((a, b) => nodes[a] - nodes[b]);
  return order
    .slice(1)
    .flatMap((node, rank) => (areOnOneSide(sides, node, order[rank]) ? [] : (nodes[node] + nodes[order[rank]]) / 2));
}

/**
 * Ends the route of each message that the partition drops at the first line on that route.
 * @param {Context} context
 * @param {Route[]} routes
 * @param {number} startU the `u` at which the partition began
 * @returns {Route[]}
 */
export function stopAtPartition(context, routes, startU) {
  const { chart, frame, diagram, nodes, count } = context;
  const { sides } = classifyCuts(frame.cuts);
  if (sides.length === 0) return routes;
  const [borders, since] = [partitionBorders(context, sides), partitionStep(diagram)];
  return routes.map((route) => {
    const { from, to, ended, isLost } = route.message;
    const isDropped = ended > diagram.now || (isLost && ended >= since);
    const isAcross = from < count && to < count && !areOnOneSide(sides, from, to);
    if (!isDropped || !isAcross || route.destination) return route;
    const crossed = borders.filter((v) => v > nodes[from] !== v > nodes[to]);
    const v = nodes[from] < nodes[to] ? Math.min(...crossed) : Math.max(...crossed);
    const [start, end] = [route.points[0], route.points[route.points.length - 1]];
    const crossing = (v - nodes[from]) / (nodes[to] - nodes[from]);
    // In free play, a lost message ends at the step that lost it, and the copies of a blocked broadcast fan out along
    // the partition line.
    const live = ended < diagram.steps.length ? 1 : Math.cbrt(crossing);
    const u = mix(chart.u(start), chart.u(end), context.isLive && !diagram.phases ? live : crossing);
    // A message that was sent before the partition must not end before the line begins.
    return { ...route, points: [start, chart.point(Math.max(u, startU), v)], isBlocked: true };
  });
}

/**
 * Ends the route of a message that a partition dropped, if that partition has healed, at the step of the loss. Halfway
 * along its route, the loss could appear before the partition began.
 * @param {Context} context @param {Route} route @returns {Route}
 */
export function keepInHealedPartition({ chart, diagram, isLive, lane, spacing }, route) {
  const { from, to, ended, isLost, meetsFault } = route.message;
  const isHealed = ended < partitionStep(diagram) && diagram.steps[ended].isPartitioned;
  if (!isLive || !isLost || meetsFault || !isHealed) return route;
  const v = lane(from) + (Math.sign(lane(to) - lane(from)) * spacing) / 2;
  const end = chart.point(chart.u(route.points[route.points.length - 1]), v);
  return { ...route, points: [route.points[0], end], isBlocked: true };
}
