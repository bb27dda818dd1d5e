// Pointer gestures on the stage: click, long press, and the two drags that cut the network. Nodes
// and clients are real buttons over the canvas, so their clicks come from there.

import { CLIENT_BASE } from "../core/types.js";
import { drawingCode } from "./drawing-code.js";

/** @typedef {{x: number, y: number}} Point */

const LONG_PRESS_MS = 500;
const DRAG_FROM_PX = 10;
/** A node that is dragged so far outwards is cut off. */
const OUTSIDE_PX = 24;
const ON_MESSAGE_PX = 10;
const TOLERANCE_MOUSE = 13;
const TOLERANCE_TOUCH = 22;

export class Gestures {
  /** Set if the next drag over the stage is a line or lasso that cuts. @type {((points: Point[]) => void) | null} */
  cutting = null;
  /** @type {{kind: "lasso"|"link", node: number, points: Point[], pointer: number, long: number} | null} */
  #drag = null;
  #moved = false;
  /** A click that ends a drag or a long press is none. */
  #swallowClick = false;

  /** @param {import("./controls.js").StageControls} controls */
  constructor(controls) {
    this.controls = controls;
    this.app = controls.app;
    this.stage = controls.stage;
    const { area } = this.stage;
    area.addEventListener("pointerdown", (event) => this.#down(event));
    area.addEventListener("pointermove", (event) => this.#move(event));
    area.addEventListener("pointerup", (event) => this.#up(event));
    area.addEventListener("pointercancel", () => this.#end());
    area.addEventListener("pointerleave", () => this.#hover(null));
    for (const type of ["pointerenter", "pointerleave", "focusin", "focusout"])
      area.addEventListener(type, () => this.stage.page.invalidate());
    area.addEventListener("click", (event) => this.#click(event));
    area.addEventListener("contextmenu", (event) => this.#contextMenu(event));
  }

  /** @param {Gestures["cutting"]} cut */
  setCutting(cut) {
    this.cutting = cut;
    this.stage.area.classList.toggle("cutting", cut !== null);
  }

  /** @param {MouseEvent} event */
  #point(event) {
    const box = this.stage.area.getBoundingClientRect();
    return { x: event.clientX - box.left, y: event.clientY - box.top };
  }

  /**
   * The node or client under the event, as an endpoint number. A node's second tile has no button.
   * @param {MouseEvent} event
   */
  #endpoint(event) {
    const button = event.target instanceof Element ? event.target.closest("[data-endpoint]") : null;
    const endpoint = button instanceof HTMLElement ? Number(button.dataset.endpoint) : -1;
    // A client's button is as wide as its words, and its messages pass over it.
    if (endpoint >= CLIENT_BASE && this.stage.messageAt(this.#point(event), ON_MESSAGE_PX)) return -1;
    if (endpoint >= 0) return endpoint;
    const tile = this.stage.tileAt(this.#point(event), 0);
    return tile < this.stage.layout.count ? -1 : this.stage.nodeOfTile(tile);
  }

  /** @param {Event} event */
  #inInbox(event) {
    return event.target instanceof Element && event.target.closest(".stage-inboxes") !== null;
  }

  /** @param {PointerEvent} event */
  #down(event) {
    this.#moved = false;
    this.#swallowClick = false;
    if (event.button !== 0 || this.#inInbox(event)) return;
    const endpoint = this.#endpoint(event);
    const point = this.#point(event);
    if (this.cutting) {
      this.#drag = { kind: "lasso", node: -1, points: [point], pointer: event.pointerId, long: 0 };
      this.stage.area.setPointerCapture(event.pointerId);
      event.preventDefault();
      return;
    }
    // A finger that wipes over the picture cuts nobody off, and one that rests there opens nothing: it taps.
    if (event.pointerType === "touch") return;
    const long = window.setTimeout(() => this.#longPress(endpoint, point), LONG_PRESS_MS);
    const node = endpoint < CLIENT_BASE ? endpoint : -1;
    this.#drag = { kind: "link", node, points: [point], pointer: event.pointerId, long };
  }

  /**
   * @param {number} endpoint
   * @param {Point} point
   */
  #longPress(endpoint, point) {
    if (this.#moved || !this.#drag) return;
    this.#drag = null;
    this.#swallowClick = true;
    if (endpoint >= CLIENT_BASE) this.controls.openClient(endpoint - CLIENT_BASE);
    else if (endpoint >= 0) this.controls.openNode(endpoint);
    else {
      const message = this.stage.messageAt(point, TOLERANCE_TOUCH);
      if (message) this.controls.openMessage(message);
    }
  }

  /** @param {PointerEvent} event */
  #move(event) {
    const point = this.#point(event);
    const drag = this.#drag;
    if (!drag) {
      if (event.pointerType === "mouse" && !this.#inInbox(event)) this.#hover(point, this.#endpoint(event));
      return;
    }
    const [start] = drag.points;
    if (!this.#moved && Math.hypot(point.x - start.x, point.y - start.y) > DRAG_FROM_PX) {
      this.#moved = true;
      window.clearTimeout(drag.long);
      if (drag.kind === "link" && drag.node < 0) {
        this.#drag = null;
        return;
      }
      this.stage.area.setPointerCapture(event.pointerId);
    }
    if (!this.#moved) return;
    if (drag.kind === "lasso") drag.points.push(point);
    else drag.points[1] = point;
    this.app.invalidate();
  }

  /** @param {PointerEvent} event */
  #up(event) {
    const drag = this.#drag;
    if (!drag) return;
    window.clearTimeout(drag.long);
    const point = this.#point(event);
    if (this.#moved) {
      this.#swallowClick = true;
      if (drag.kind === "lasso") this.cutting?.(drag.points);
      else if (drag.node >= 0) this.#dropNode(drag.node, point);
    }
    this.#end();
  }

  #end() {
    if (this.#drag) window.clearTimeout(this.#drag.long);
    this.#drag = null;
    this.app.invalidate();
  }

  /**
   * A node dragged onto another cuts that link one way; dragged outside it is cut off from all.
   * @param {number} node
   * @param {Point} point
   */
  #dropNode(node, point) {
    const { app } = this;
    const { layout } = this.stage;
    const target = this.stage.nodeOfTile(this.stage.tileAt(point, 6));
    if (target === node) return;
    if (target >= 0) {
      const action = { type: "cut", from: [node], to: [target] };
      app.run.act(action);
      return;
    }
    const span = (/** @type {"x" | "y"} */ axis) => layout.nodes.map((place) => place[axis]);
    const isBeyond = (/** @type {"x" | "y"} */ axis) =>
      point[axis] < Math.min(...span(axis)) - OUTSIDE_PX || point[axis] > Math.max(...span(axis)) + OUTSIDE_PX;
    const middle = { x: (layout.box.left + layout.box.right) / 2, y: (layout.box.top + layout.box.bottom) / 2 };
    const away = (/** @type {Point} */ { x, y }) => Math.hypot(x - middle.x, y - middle.y);
    const isOutside = isBeyond("x") || isBeyond("y") || away(point) > away(layout.nodes[node]) + OUTSIDE_PX;
    if (isOutside) app.run.act({ type: "partition", side: [node] });
  }

  /** @param {MouseEvent} event */
  #click(event) {
    if (this.#swallowClick) {
      this.#swallowClick = false;
      event.preventDefault();
      event.stopPropagation();
      return;
    }
    if (this.#inInbox(event)) return;
    const { stage, app } = this;
    const endpoint = this.#endpoint(event);
    if (endpoint >= CLIENT_BASE) return this.controls.openClient(endpoint - CLIENT_BASE);
    if (endpoint >= 0) {
      const again =
        app.panels?.current === "inspector" &&
        app.run.selection?.type === "node" &&
        app.run.selection.node === endpoint;
      // Enter on a focused node opens its menu; so does a second click on the selected one.
      if (event.detail === 0 || again || !app.panels) this.controls.openNode(endpoint);
      else {
        app.run.select({ type: "node", node: endpoint });
        app.panels.show("inspector");
      }
      return;
    }
    const touch = event instanceof PointerEvent && event.pointerType === "touch";
    const point = this.#point(event);
    const message = stage.messageAt(point, touch ? TOLERANCE_TOUCH : TOLERANCE_MOUSE);
    if (message) return this.controls.openMessage(message);
    const cut = stage.cutAt(point, touch ? TOLERANCE_TOUCH : TOLERANCE_MOUSE);
    if (cut) {
      for (const action of drawingCode("parts")?.healActions(cut, stage.cuts) ?? []) app.run.act(action);
      return;
    }
    this.controls.overlays.close();
    if (app.run.selection) app.run.select(null);
  }

  /** @param {MouseEvent} event */
  #contextMenu(event) {
    if (this.#inInbox(event)) return;
    const { stage } = this;
    const endpoint = this.#endpoint(event);
    const message = endpoint < 0 ? stage.messageAt(this.#point(event), TOLERANCE_MOUSE) : null;
    if (endpoint < 0 && !message) return;
    event.preventDefault();
    this.#end();
    // A touch that stays sends this event and our own long press; one menu is enough.
    if (this.#swallowClick) return;
    this.#swallowClick = event instanceof PointerEvent && event.pointerType === "touch";
    if (message) this.controls.openMessage(message);
    else if (endpoint >= CLIENT_BASE) this.controls.openClient(endpoint - CLIENT_BASE);
    else this.controls.openNode(endpoint);
  }

  /**
   * @param {Point | null} point
   * @param {number} [endpoint]
   */
  #hover(point, endpoint = -1) {
    const { stage } = this;
    const message = point && endpoint < 0 ? stage.messageAt(point, TOLERANCE_MOUSE) : null;
    const cut = point && endpoint < 0 && !message ? stage.cutAt(point, TOLERANCE_MOUSE) : null;
    const node = endpoint >= 0 && endpoint < CLIENT_BASE ? endpoint : -1;
    stage.area.classList.toggle("over-thing", message !== null || cut !== null);
    const id = message?.id ?? -1;
    const isSame = id === stage.hoveredMessage && node === stage.hoveredNode && cut === stage.hoveredCut;
    if (isSame && endpoint < CLIENT_BASE) return;
    stage.hover({ hoveredMessage: id, hoveredNode: node, hoveredCut: cut });
    this.controls.inboxes?.show(endpoint);
  }

  /**
   * The line that is being dragged.
   * @param {CanvasRenderingContext2D} context
   * @param {import("../lib/theme.js").Colours} colours
   */
  drawStroke(context, colours) {
    const drag = this.#drag;
    if (!drag || !this.#moved || drag.points.length < 2) return;
    const points = drag.kind === "link" ? [this.stage.layout.nodes[drag.node], drag.points[1]] : drag.points;
    context.beginPath();
    points.forEach(({ x, y }, at) => (at === 0 ? context.moveTo(x, y) : context.lineTo(x, y)));
    context.lineWidth = 2.5;
    context.lineCap = "round";
    context.strokeStyle = colours.bad;
    context.setLineDash([9, 7]);
    context.stroke();
    context.setLineDash([]);
  }
}
