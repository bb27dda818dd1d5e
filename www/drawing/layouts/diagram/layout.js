// The diagram below the stage, as a chart in lanes. From the top: the ruler, a row for events of the whole cluster, a
// lane for each node, and a row of operations for each client.

import { CLIENT_BASE } from "../../../core/types.js";
import { groupBounds } from "../../backends/hit-test.js";
import { centreOf, clamp, inflate, range, rectAround, sum } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { DASH, TEXT } from "../../sizes.js";
import { DIAGRAM } from "../../sizes/diagram.js";
import { LaneChart } from "../lanes/chart.js";
import { addMessages } from "./messages.js";
import { addRuler } from "./ruler.js";

/**
 * @import { Content, Interval, LabelOf } from "./types.js"
 * @import { Rect, Size } from "../../geometry.js"
 * @import { Colour, SceneBuilder } from "../../scene.js"
 *
 * @typedef {ReturnType<typeof laneGrid>} LaneGrid
 * @typedef {object} DiagramInput
 * @property {import("./viewport.js").Viewport} viewport
 * @property {LaneGrid} grid
 * @property {Content} content
 * @property {{index: number, length: number}} cursor
 * @property {number} playheadX
 * @property {LabelOf} labelOf
 * @property {import("../../../locale/keys.js").Translate} t
 * @typedef {DiagramInput & {scene: SceneBuilder, chart: LaneChart, bars: Map<number, Rect>}} DiagramLayout `bars` are
 *   the visible operations, by index
 */

/** @type {Record<string, Colour>} */
const ICON_COLOURS = { pause: "bad", plus: "ok" };
const CLUSTER_Y = DIAGRAM.ruler + DIAGRAM.clusterRow / 2;

/**
 * Divides a height among the lanes. If the height is less than the returned `minHeight`, the lanes overflow it.
 * @param {number} height @param {number} nodes @param {number} clients
 */
export function laneGrid(height, nodes, clients) {
  const { node, client, gap } = DIAGRAM;
  const top = DIAGRAM.ruler + DIAGRAM.clusterRow;
  const minPitch = nodes > node.crowdedAbove ? node.crowded : node.min;
  const minHeight = top + nodes * minPitch + clients * client.min + 2 * gap;
  const available = height - top - 2 * gap;
  const clientPitch = clamp(available / (nodes + clients), client.min, client.max);
  const nodePitch = clamp((available - clients * clientPitch) / nodes, minPitch, node.max);
  const nodesBottom = top + nodes * nodePitch;
  const yOf = (/** @type {number} */ endpoint) =>
    endpoint < CLIENT_BASE
      ? top + (endpoint + 0.5) * nodePitch
      : nodesBottom + gap + (endpoint - CLIENT_BASE + 0.5) * clientPitch;
  return { nodes, clients, nodePitch, clientPitch, barHeight: clientPitch - gap, nodesBottom, minHeight, yOf };
}

/** Labels are placed in the order of the calls here. @param {SceneBuilder} scene @param {DiagramInput} input @returns {DiagramLayout} */
export function layoutDiagram(scene, input) {
  const { grid, cursor, playheadX } = input;
  const bounds = { x: 0, y: DIAGRAM.ruler, w: scene.width, h: scene.height - DIAGRAM.ruler };
  const chart = new LaneChart(scene, { bounds, lanes: range(grid.nodes).map(grid.yOf), fontSize: TEXT.minSize });
  const layout = { ...input, scene, chart, bars: new Map() };
  if (cursor.index < cursor.length) {
    const future = chart.area(clamp(playheadX, 0, scene.width), scene.width, [0, scene.height]);
    chart.group({ key: "future" }, "future", LAYER.background, () => scene.rect(future, { fill: "bg" }));
  }
  chart.lanes.forEach((y, node) => chart.lane({ key: `lane ${node}`, v: Math.floor(y) + 0.5 }));
  if (grid.clients > 0)
    chart.lane({ key: "clients", v: Math.ceil(grid.nodesBottom) + 0.5, style: { dash: DASH.dotted } });
  for (const add of [addIcons, addRuler, addOperations, addFaults, addSnapshot, addStamps, addMessages, addTimers]) {
    add(layout);
    chart.placeLabels();
  }
  return layout;
}

/** Marks a step with a line, and emphasises its message, timer or icon. @param {DiagramLayout} layout @param {number} step */
export function addHover({ scene, chart, viewport }, step) {
  chart.rule({
    key: "hovered step",
    u: viewport.xOf(step),
    layer: LAYER.bodies,
    style: { stroke: "soft", dash: DASH.dashed },
  });
  chart.group({ key: "hover" }, "hover", LAYER.marks, () => {
    for (const group of scene.finish().groups.filter(({ target }) => target?.step === step)) {
      const {
        role,
        shapes: [shape],
      } = group;
      if (role === "arrow" && shape.type === "path") scene.path(shape.points, { stroke: "ink", lineWidth: 2.4 });
      else if (role === "timer" || role === "icon") {
        scene.circle(centreOf(groupBounds(group)), DIAGRAM.hoverRadius, { stroke: "accent", lineWidth: 1.5 });
      }
    }
  });
}

/**
 * Returns the x coordinates at which an interval starts and ends, clamped to just outside the scene.
 * @param {DiagramLayout} layout @param {Interval} interval
 */
function extentOf({ viewport, scene }, interval) {
  const [from, to] = [interval.from, interval.to].map((step) =>
    clamp(viewport.xOf(step), -DIAGRAM.bleed, scene.width + DIAGRAM.bleed),
  );
  return { from, to };
}

/** @param {DiagramLayout} layout */
function addOperations(layout) {
  const { scene, chart, content, grid, cursor, viewport } = layout;
  /** The start of the following bar, by client. @type {number[]} */
  const limits = [];
  for (const bar of content.bars.toReversed()) {
    const { index, client, state, texts } = bar;
    const { from, to } = extentOf(layout, bar);
    if (to < 0 || from > scene.width) continue;
    const [v, limit = scene.width] = [grid.yOf(CLIENT_BASE + client), limits[client]];
    limits[client] = from;
    const colour = bar.from > cursor.index ? "soft" : "ink";
    const after = chart.band(to + (state === "abandoned" ? DIAGRAM.gap : 0), limit, v, 0);
    const positions = (/** @type {Size} */ size) => [rect, after].flatMap((area) => chart.within(area, size, [0]));
    /** @type {Rect} */
    const rect = chart.span({
      key: `operation ${index}`,
      role: "operation",
      target: { type: "operation", index, text: texts[0] },
      from,
      to,
      v,
      thickness: grid.barHeight,
      style: { fill: "panel", stroke: colour, ...(state === "answered" ? { lineWidth: 1.4 } : { dash: DASH.dashed }) },
      label: limit - from > DIAGRAM.icon ? { texts, positions, gap: 0, style: { colour, paddingX: 2.5 } } : undefined,
    });
    layout.bars.set(index, rect);
    if (state !== "abandoned") continue;
    chart.group({ key: `abandoned ${index}` }, "abandoned", LAYER.marks, () =>
      scene.icon("cross", chart.point(viewport.xOf(bar.to), v), DIAGRAM.cross, { stroke: "bad", lineWidth: 2 }),
    );
  }
}

/** @param {DiagramLayout} layout */
function addIcons({ scene, chart, content, grid, viewport, cursor }) {
  for (const { step, name, endpoints } of content.icons) {
    const y = endpoints.length > 0 ? sum(endpoints.map(grid.yOf)) / endpoints.length : CLUSTER_Y;
    const isAtNode = endpoints.length === 1 && endpoints[0] < CLIENT_BASE;
    const centre = { x: viewport.xOf(step), y: y - (isAtNode ? Math.min(DIAGRAM.icon, grid.nodePitch / 3) : 0) };
    const stroke = ICON_COLOURS[name] ?? (step > cursor.index ? "soft" : "ink");
    chart.group({ key: `icon ${step}`, target: { type: "step", step } }, "icon", LAYER.marks, () =>
      scene.icon(name, centre, DIAGRAM.icon, { stroke, lineWidth: 1.3 }),
    );
    scene.placer.reserve(inflate(rectAround(centre, DIAGRAM.icon), -DIAGRAM.gap / 2));
  }
}

/**
 * Draws partitions, crashes and pauses. A crash is hatched, so that it differs from a pause even without a label.
 * @param {DiagramLayout} layout
 */
function addFaults(layout) {
  const { chart, content, grid, t } = layout;
  /** @type {(from: number, to: number, v: number) => (size: Size) => import("../../geometry.js").Point[]} */
  const nearStart = (from, to, v) => (size) =>
    chart.within(chart.band(from + DIAGRAM.gap, to, v, 0), size, [0, 0.5, 1]);
  for (const partition of content.partitions) {
    const [key, { from, to }] = [`partition ${partition.from}`, extentOf(layout, partition)];
    chart.lane({
      key: `${key} edge`,
      from,
      to,
      v: DIAGRAM.ruler + 0.5,
      style: { stroke: "bad", lineWidth: 1.5, dash: DASH.dotted },
    });
    chart.span({
      key,
      role: "partition",
      layer: LAYER.background,
      from,
      to,
      v: (DIAGRAM.ruler + grid.nodesBottom) / 2,
      thickness: grid.nodesBottom - DIAGRAM.ruler,
      style: { fill: "bad", opacity: 0.07, radius: 0 },
      label: {
        texts: [t("timeline.cut")],
        gap: 0,
        positions: nearStart(from, to, CLUSTER_Y + 1),
        style: { colour: "bad" },
      },
    });
  }
  const thickness = Math.min(grid.nodePitch - 2, DIAGRAM.outage);
  for (const outage of content.outages) {
    const [v, { from, to }] = [grid.yOf(outage.node), extentOf(layout, outage)];
    const texts = grid.nodePitch < DIAGRAM.node.min ? [] : [t(outage.isCrash ? "timeline.crashed" : "timeline.paused")];
    chart.span({
      key: `outage ${outage.node} ${outage.from}`,
      role: outage.isCrash ? "crash" : "pause",
      layer: LAYER.background,
      from,
      to,
      v,
      thickness,
      style: { fill: "line", radius: 0 },
      hatch: outage.isCrash ? { stroke: "panel", lineWidth: 1.5 } : undefined,
      label: { texts, gap: 0, positions: nearStart(from, to, v), style: { fill: "line", paddingX: 2, paddingY: -1.5 } },
    });
  }
}

/**
 * Draws the cut of a distributed snapshot: a line through the steps at which the nodes recorded their states.
 * @param {DiagramLayout} layout
 */
function addSnapshot({ scene, chart, content: { snapshot }, grid, viewport, cursor, t }) {
  if (snapshot.length === 0) return;
  // A node records its state just before the action that receives or sends a marker.
  const pieces = snapshot.map(({ step, node }) =>
    [-1, 1].map((side) =>
      chart.point(viewport.xOf(step) - DIAGRAM.cutOffset, grid.yOf(node) + (side * grid.nodePitch) / 4),
    ),
  );
  if (snapshot.length === grid.nodes) {
    const points = pieces.flat();
    const corners = [points[points.length - 1], points[0]].map(({ y }) => ({ x: 0, y }));
    chart.group({ key: "recorded" }, "region", LAYER.background, () =>
      scene.path([...points, ...corners], { fill: "vote", opacity: 0.13 }),
    );
  }
  chart.group({ key: "snapshot" }, "snapshot", LAYER.paths, () =>
    snapshot.forEach(({ step, node }, index) => {
      // The cut must not cross the lane of a node that has not recorded.
      const link = snapshot[index - 1]?.node === node - 1 ? [pieces[index - 1][1]] : [];
      scene.path([...link, ...pieces[index]], { stroke: "vote", lineWidth: 3, opacity: step > cursor.index ? 0.5 : 1 });
    }),
  );
  const anchor = rectAround(
    { x: viewport.xOf(snapshot[0].step), y: grid.yOf(snapshot[0].node) - DIAGRAM.icon },
    DIAGRAM.icon,
  );
  chart.label({
    key: "snapshot label",
    texts: [t("timeline.snapshot")],
    style: { colour: "vote" },
    positions: (size) => chart.inLine(anchor, size),
  });
}

/**
 * Draws the stamps, which are small labels with a node's state at an event. Each begins after its event, so that it
 * covers neither the arrowhead nor the playhead.
 * @param {DiagramLayout} layout
 */
function addStamps({ scene, chart, content, grid, viewport, cursor }) {
  for (const [index, { step, node, text }] of content.stamps.entries()) {
    const x = viewport.xOf(step);
    if (x < 0 || x > scene.width) continue;
    chart.label({
      key: `stamp ${index}`,
      role: "stamp",
      texts: [text],
      gap: 0,
      style: { fill: step > cursor.index ? "soft" : "ink", colour: "panel", radius: 3, paddingX: 3 },
      positions: ({ w }) => [{ x: Math.min(x + DIAGRAM.stampOffset, scene.width - w - 2) + w / 2, y: grid.yOf(node) }],
    });
  }
}

/** @param {DiagramLayout} layout */
function addTimers({ scene, chart, content, grid, viewport, cursor }) {
  if (viewport.spacing < DIAGRAM.detail.marks) return;
  for (const { step, node, text } of content.timers) {
    const [u, v, isFuture] = [viewport.xOf(step), grid.yOf(node), step > cursor.index];
    if (u < 0 || u > scene.width) continue;
    chart.event({
      key: `timer ${step}`,
      role: "timer",
      target: { type: "step", step },
      u,
      v,
      shape: "tick",
      radius: Math.min(DIAGRAM.tick, grid.nodePitch / 4),
      style: { lineWidth: 1.8, opacity: isFuture ? 0.5 : 1 },
      label: {
        texts: viewport.spacing < DIAGRAM.detail.labels ? [] : [text],
        gap: 1,
        style: { colour: "soft", fill: isFuture ? "bg" : "panel", fillOpacity: 0.85, paddingY: -1.5 },
        positions: ({ w, h }) => [{ x: u + DIAGRAM.gap + w / 2, y: v - h / 2 - 1 }],
      },
    });
  }
}
