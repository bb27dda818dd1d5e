// The stage's arrangement in lanes: a space-time diagram with each node and client at the head of its lane. On a
// narrow stage the lanes run downwards.

import { CLIENT_BASE } from "../../../core/types.js";
import { addWords } from "../../../i18n/i18n.js";
import words from "../../../locale/en.lanes.js";
import { curve } from "../../geometry.js";
import { addCallouts } from "../../parts/callouts.js";
import { addCard } from "../../parts/card.js";
import { addClients } from "../../parts/clients.js";
import { addCuts, classifyCuts } from "../../parts/cuts.js";
import { aheadStyle } from "../../parts/message.js";
import { LAYER, periodColour } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { GUIDE } from "../../sizes/lanes.js";
import { createContext, partOf } from "../context.js";
import { LaneChart } from "../lanes/chart.js";
import { pathsToAvoid } from "./arrows.js";
import { withoutEarlierStamps, withoutFuture } from "./crop.js";
import { addFlights } from "./flights.js";
import { placeHeads } from "./heads.js";
import { partitionBorders } from "./partition.js";
import { alongPhases } from "./phases.js";
import { querySpaceTime } from "./query.js";
import { alongSteps } from "./steps.js";
import { addSum } from "./sum.js";

addWords(words, () => import("../../../locale/zh.lanes.js"));

/**
 * @typedef {object} Lanes
 * @property {LaneChart} chart
 * @property {import("../../../../crates/web/types/space-time.js").SpaceTime} diagram
 * @property {boolean} isLive true in free play, where the latest steps matter more than the whole run
 * @property {number} spacing the distance between the lanes of two nodes
 * @property {number[]} nodes the `v` of each node's lane
 * @property {number[]} hidden the nodes without a lane, whose `v` is that of another node
 * @property {(endpoint: number) => number} lane the `v` of a node's or a client's lane
 * @property {string[]} names of the nodes
 * @property {number[]} byzantine
 * @property {boolean} [hasCoins] true if amounts are drawn as coins
 * @typedef {import("../context.js").Context & Lanes} Context
 *
 * @typedef {object} Drawn
 * @property {import("./routes.js").Route[]} routes of the messages sent so far
 * @property {number} present the `u` that the run has reached
 * @property {number} partitionStart the `u` at which the present partition began
 * @property {(owner: {node: number}) => import("../../geometry.js").Rect | undefined} [anchorOf] the area of a
 *   node's last event before the present note
 */

/** @type {import("../context.js").Layout["layout"]} */
function layout(space) {
  const { figure, frame, count, isNarrow, data: diagram } = space;
  const heads = figure.tiles.length >= count && placeHeads(space);
  if (!heads) return null;
  const { bounds, spacing, nodes, clientLanes, hidden } = heads;
  const base = createContext({ ...space, banner: null }, heads);
  const lanes = [...nodes, ...clientLanes];
  /** @type {Context} */
  const context = {
    ...base,
    chart: new LaneChart(base.scene, { bounds, lanes, fontSize: base.small, isVertical: isNarrow }),
    diagram: diagram && withoutEarlierStamps(space.isStill ? withoutFuture(diagram) : diagram),
    isLive: Boolean(diagram?.isLive),
    spacing,
    nodes,
    hidden,
    lane: (endpoint) => (endpoint >= CLIENT_BASE ? clientLanes[endpoint - CLIENT_BASE] : nodes[endpoint]),
    names: frame.nodes.map(({ name }) => name),
    byzantine: figure.tiles.filter(({ isByzantine }) => isByzantine).map(({ node }) => node),
  };
  // A diagram of phases shows the epochs in its columns and has no time axis, so the node cards omit epochs and timers.
  const hasPhases = Boolean(diagram?.phases);
  context.tiles.forEach((box, node) => {
    if (hidden.includes(node)) return;
    const tile =
      context.isLive && frame.figure?.arrangement === "lanes"
        ? withStoredValue(context, figure.tiles[node])
        : figure.tiles[node];
    // A status written for a full-size card may be too long for the small card at the start of a lane, so shorter
    // fallbacks are added.
    const status = [
      ...tile.status,
      ...(frame.figure?.arrangement === "lanes" ? [] : [frame.nodes[node].view.role, ""]),
    ];
    addCard(context, { ...tile, status, parts: [], chip: hasPhases ? { kind: "none" } : tile.chip }, box, {
      hidesTimer: hasPhases,
    });
  });
  addClients(context, { showsAll: true });
  if (diagram) addDiagram(context);
  return context;
}

/**
 * Returns the tile with the node's value in its header, if the node stores exactly one value for clients, because the
 * event that stored it may be out of view. A coloured tile keeps the status that explains its colour.
 * @param {Context} context
 * @param {Context["figure"]["tiles"][number]} tile
 * @returns {typeof tile}
 */
function withStoredValue({ frame, tiles }, tile) {
  const { data, badges } = frame.nodes[tile.node].view;
  const [row, ...others] = partOf(tile, "table")?.rows ?? [];
  if (!row || data.length !== 1 || others.length > 0 || tile.colour) return tile;
  if (tiles[tile.node].lines === -1) return { ...tile, chip: { kind: "text", texts: [row.text], colour: row.colour } };
  const texts = row.note ? [`${row.text}, ${row.note}`, ...badges, row.text] : [row.text];
  return { ...tile, id: row.id, status: [...texts, ...tile.status] };
}

/** @param {Context} context */
function addDiagram(context) {
  const { sum, phases } = context.diagram;
  const isOwnFigure = context.frame.figure?.arrangement === "lanes";
  context.hasCoins = Boolean(sum && addSum(context, sum));
  const { routes, present, partitionStart, anchorOf } = phases ? alongPhases(context, phases) : alongSteps(context);
  addLifelines(context, present, isOwnFigure);
  const avoid = pathsToAvoid(routes);
  // A callout that was written for cards would cover events, so it is left to the caption.
  if (isOwnFigure) addCallouts(context, { avoid, anchorOf, displaces: !anchorOf });
  addNetworkCuts(context, partitionStart, avoid);
  addFlights(context, routes, present);
}

/**
 * Draws the lifeline of each lane, solid up to the current step.
 * @param {Context} context @param {number} present @param {boolean} hasColours
 */
function addLifelines(context, present, hasColours) {
  const { chart, figure, byzantine, count, em } = context;
  const future = aheadStyle(context, DASH.dotted);
  chart.lanes.forEach((v, index) => {
    if (context.hidden.includes(index)) return;
    const key = `lane ${index}`;
    // In free play, a lane's colour is explained only by the status line of the card at its start.
    const isExplained = !context.isLive || context.tiles[index]?.lines === 0;
    const colour = hasColours && isExplained && index < count && figure.tiles[index].colour;
    if (colour) {
      const band = { from: chart.start, to: chart.end, v, thickness: GUIDE.marginEm * em, layer: LAYER.background };
      chart.span({ ...band, key: `${key} colour`, style: { fill: periodColour(colour), opacity: 0.7, radius: 0 } });
    }
    const stroke = byzantine.includes(index) ? "bad" : "soft";
    // A head in the upper of two rows does not reach the chart.
    const head = context.isNarrow && index < count ? context.tiles[index] : undefined;
    const from = head && head.y + head.h;
    chart.lane({ key, v, from, to: present, style: { stroke, lineWidth: index < count ? 2 : 1 } });
    chart.lane({ key: `${key} future`, v, from: chart.end, to: present, style: { stroke: "soft", ...future } });
  });
}

/**
 * Draws network faults. A partition runs between the lanes from the step at which it began, and a single cut link
 * crosses the lanes near their start.
 * @param {Context} context
 * @param {number} start
 * @param {import("../../geometry.js").Point[][]} busyPaths
 */
function addNetworkCuts(context, start, busyPaths) {
  const { chart, nodes, spacing, em } = context;
  const us = [Math.min(start, chart.end - GUIDE.minPartitionEm * em), chart.end];
  const linesOf = (/** @type {number[][]} */ sides) =>
    partitionBorders(context, sides).map((v) => us.map((u) => chart.point(u, v)));
  const routeOf = (/** @type {{from: number, to: number}} */ { from, to }) => {
    const [a, b] = [nodes[from], nodes[to]];
    const bend = chart.point(chart.start + (GUIDE.linkBendEm * em * Math.abs(b - a)) / spacing, (a + b) / 2);
    return { points: curve(chart.point(chart.start, a), bend, chart.point(chart.start, b)) };
  };
  // If an inner lane is cut off, messages between the other nodes still cross both of its partition lines, which needs
  // an explanation.
  const { sides } = classifyCuts(context.frame.cuts);
  const lone = sides.length === 2 && linesOf(sides).length > 1 && sides.find((side) => side.length === 1);
  const placementOf = () => (lone ? { texts: [context.t("lanes.isolated", { node: context.names[lone[0]] })] } : {});
  addCuts(context, { routeOf, busyPaths }, { linesOf, placementOf });
}

export default { layout, query: querySpaceTime };
