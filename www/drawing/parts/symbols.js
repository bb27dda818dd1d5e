// Small symbols that several parts share.

import { arc, clamp, rectAround } from "../geometry.js";
import { LAYER } from "../scene.js";

/**
 * @import { Point } from "../geometry.js"
 * @import { Colour, SceneBuilder } from "../scene.js"
 */

/** The corners of a crown, in tenths of its width. */
const CROWN = { x: [-4, -5, -2, 0, 2, 5, 4], y: [4, -3, 0, -4, 0, -3, 4] };
/** The number of positions of the timer icon's hand. With few positions, a saved replay stores few distinct shapes. */
const STOPWATCH_STEPS = 16;
const MIN_BUTTON = 24;

/** @type {(scene: SceneBuilder, centre: Point, width: number) => void} */
export function addCrown(scene, { x, y }, width) {
  const points = CROWN.x.map((dx, corner) => ({ x: x + (dx * width) / 10, y: y + (CROWN.y[corner] * width) / 10 }));
  scene.group({ key: "crown", role: "crown" }, () => scene.path(points, { fill: "t1", closed: true }));
}

/** @type {(scene: SceneBuilder, centre: Point, radius: number, style: {remaining: number, colour: Colour, isBold?: boolean}) => void} */
export function addStopwatch(scene, centre, radius, { remaining, colour, isBold }) {
  const angle = (2 * Math.PI * Math.round(clamp(remaining, 0, 1) * STOPWATCH_STEPS)) / STOPWATCH_STEPS;
  const line = { stroke: colour, lineWidth: (isBold ? 2.2 : 1) + radius / 25 };
  const knob = [0, -0.3, 0.3].map((dx) => ({ x: centre.x + dx * radius, y: centre.y - 1.35 * radius }));
  scene.circle(centre, radius, line);
  scene.path([centre, ...arc(centre, radius, -Math.PI / 2, -Math.PI / 2 - angle, 12)], { fill: colour, opacity: 0.35 });
  scene.path([centre, ...knob], line);
}

/** The timer that expires first. @param {import("../../core/types.js").NodeState} node */
export const nextTimer = ({ status, timers }) =>
  timers
    .filter(({ dueMs }) => dueMs !== null && status !== "down")
    .sort((a, b) => (a.dueMs ?? 0) - (b.dueMs ?? 0))
    .at(0);

/**
 * A stopwatch that follows a node's next timer.
 * @type {(context: import("../layouts/context.js").Context, tile: {id: string, node: number}, centre: Point,
 *   radius: number, colour: Colour) => void}
 */
export function addTimer(context, { id, node }, centre, radius, colour) {
  const { frame, next, moving } = context;
  const timer = nextTimer(frame.nodes[node]);
  if (!timer) return;
  const group = { key: `timer ${id}`, role: "timer", layer: LAYER.marks };
  addTimerButton(context, group.key, node, rectAround(centre, Math.max(MIN_BUTTON, 2 * radius)));
  moving.push((scene, { nowMs }) => {
    const remaining = ((timer.dueMs ?? 0) - nowMs) / Math.max(1, timer.spanMs);
    scene.group(group, () => addStopwatch(scene, centre, radius, { remaining, colour, isBold: next?.node === node }));
  });
}

/**
 * A button that fires a node's next timer. For hovering, dragging and the context menu, the button is part of the node.
 * @type {(context: import("../layouts/context.js").Context, key: string, node: number,
 *   bounds: import("../geometry.js").Rect) => void}
 */
export function addTimerButton({ scene, frame, selection, t }, key, node, bounds) {
  const timer = nextTimer(frame.nodes[node]);
  if (!timer) return;
  const title = t("stage.fire", { node: frame.nodes[node].name, name: timer.name });
  // Keyboard focus selects a node, so one tab stop is enough.
  const tabindex = selection?.type === "node" && selection.node === node ? "0" : "-1";
  scene.controls.push({
    key,
    bounds,
    target: { type: "node", node, actions: [{ type: "fire", node, timer: timer.timer }] },
    attributes: { title, "aria-label": title, tabindex, "data-timer": String(node) },
  });
}
