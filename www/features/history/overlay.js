// Shows a verdict on the space-time diagram: the conflicting operations and, while the reader points at an operation,
// the order in which all take effect.

import { CLIENT_BASE } from "../../core/types.js";
import { range, rectAround } from "../../drawing/geometry.js";
import { LAYER } from "../../drawing/scene.js";
import { DASH } from "../../drawing/sizes.js";
import { DIAGRAM } from "../../drawing/sizes/diagram.js";

/**
 * @import { Operation } from "../../drawing/layouts/diagram/types.js"
 * @import { DiagramLayout } from "../../drawing/layouts/diagram/layout.js"
 * @import { Order, Verdict } from "./checker.js"
 */

export class Overlay {
  /** @type {Verdict | null} */
  verdict = null;
  /** The index of the operation that the panel points at. */
  focus = -1;
  /** The index of the order that the panel shows. */
  chosen = 0;
  /** @type {Operation[]} */
  #operations = [];

  /** @param {import("../../run/app.js").App} app */
  constructor(app) {
    this.app = app;
  }

  /** @param {number} index of an operation */
  remark(index) {
    const { verdict, app } = this;
    const parts = [];
    const order = this.#orderFor(index)?.places ?? [];
    const number = order.indexOf(index) + 1;
    if (number > 0) parts.push(app.t("consistency.numberOf", { number, count: order.length }));
    if (verdict?.culprits.some(({ place }) => place === index)) parts.push(app.t("consistency.culprit"));
    return parts.map((part) => ` · ${part}`).join("");
  }

  /** @param {DiagramLayout} layout @param {import("../../drawing/scene.js").Target} [hovered] */
  addTo(layout, hovered) {
    this.#operations = layout.content.operations;
    for (const index of new Set(this.verdict?.culprits.map(({ place }) => place))) addConflict(layout, index);
    const hoveredIndex = hovered?.type === "operation" ? hovered.index : -1;
    const pointed = hoveredIndex < 0 ? this.focus : hoveredIndex;
    const order = this.#operations[pointed] && this.#orderFor(hoveredIndex);
    if (order) addOrder(layout, order.places, pointed);
  }

  /** The order of an operation's client if each client has one, or else the panel's. @param {number} index @returns {Order | undefined} */
  #orderFor(index) {
    const orders = this.verdict?.orders ?? [];
    const name = this.app.run.frame.clients[this.#operations[index]?.client]?.name;
    return orders.find(({ client }) => client === name) ?? orders[this.chosen] ?? orders[0];
  }
}

/** A thick outline and a cross, so that colour is not the only sign. @param {DiagramLayout} layout @param {number} index */
function addConflict({ scene, bars }, index) {
  const bar = bars.get(index);
  if (!bar) return;
  const corner = { x: Math.max(bar.x, DIAGRAM.badge / 2), y: bar.y };
  scene.group({ key: `conflict ${index}`, role: "conflict", layer: LAYER.overlay }, () => {
    scene.rect(bar, { stroke: "bad", lineWidth: 3, radius: 3 });
    scene.circle(corner, DIAGRAM.badge / 2 - 1, { fill: "bad" });
    scene.icon("cross", corner, DIAGRAM.badge - DIAGRAM.gap, { stroke: "panel" });
  });
}

/**
 * Numbers the operations: in filled badges where they take effect, or in hollow badges at their calls if the order
 * contradicts real time.
 * @param {DiagramLayout} layout @param {number[]} order @param {number} pointed
 */
function addOrder({ scene, chart, viewport, grid, bars, content: { operations } }, order, pointed) {
  const steps = linearizationPoints(operations, order);
  order.forEach((index, position) => {
    if (!bars.has(index)) return;
    const { callIndex, client } = operations[index];
    const x = viewport.xOf(steps?.[position] ?? callIndex);
    const centre = { x, y: grid.yOf(CLIENT_BASE + client) - grid.barHeight / 2 - DIAGRAM.gap };
    const [text, font, isPointed] = [String(position + 1), { size: chart.fontSize, weight: 600 }, index === pointed];
    if (isPointed)
      chart.rule({ key: "effect", u: x, layer: LAYER.marks, style: { stroke: "accent", dash: DASH.dashed } });
    const width = Math.max(DIAGRAM.badge, scene.measurer.width(text, font) + DIAGRAM.gap);
    scene.group({ key: `order ${index}`, role: "order", layer: LAYER.overlay }, () => {
      scene.rect(rectAround(centre, width, DIAGRAM.badge), {
        radius: DIAGRAM.badge,
        fill: steps ? "accent" : "panel",
        stroke: isPointed ? "ink" : "accent",
        lineWidth: isPointed ? 2 : 1,
      });
      scene.text(text, centre, { ...font, align: "center", colour: steps ? "panel" : "accent" });
    });
  });
}

/**
 * The fractional step at which each operation of an order takes effect: just after the latest call so far.
 * @param {Operation[]} operations @param {number[]} order
 * @returns {number[] | null} null if an operation has returned before that call
 */
function linearizationPoints(operations, order) {
  /** The number of operations that take effect after each step. @type {Map<number, number>} */
  const counts = new Map();
  let latest = 0;
  for (const index of order) {
    if (!operations[index]) return null;
    latest = Math.max(latest, operations[index].callIndex);
    if ((operations[index].returnIndex ?? Infinity) < latest) return null;
    counts.set(latest, (counts.get(latest) ?? 0) + 1);
  }
  return [...counts].flatMap(([step, count]) => range(count).map((index) => step + (index + 1) / (count + 1)));
}
