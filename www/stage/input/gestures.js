// Pointer gestures on the stage: hover, click, long press, and the drags that cut the network or move a node.

import { CLIENT_BASE } from "../../core/types.js";
import { hitTest } from "../../drawing/backends/hit-test.js";
import { distance } from "../../drawing/geometry.js";
import { LAYER } from "../../drawing/scene.js";
import { DASH } from "../../drawing/sizes.js";

/**
 * @import { Point } from "../../drawing/geometry.js"
 * @typedef {{points: Point[], node?: number, hasMoved?: boolean, longPress?: number}} Drag from a node or client, or else a lasso
 */

const LONG_PRESS_MS = 500;
const DRAG_THRESHOLD = 10;
const TOLERANCE = { mouse: 13, touch: 22 };
const TARGETS_WITH_MENU = ["node", "client", "message"];

/** @param {Event} event */
const isTouch = (event) => event instanceof PointerEvent && event.pointerType === "touch";

export class Gestures {
  /** Set if the next drag draws a cut. @type {((points: Point[]) => void) | null} */
  cutting = null;
  /** @type {Drag | null} */
  #drag = null;
  /** The browser also reports the end of a drag or a long press as a click. */
  #ignoresClick = false;

  /** @param {import("./controls.js").StageControls} controls */
  constructor(controls) {
    this.controls = controls;
    this.stage = controls.stage;
    const { area } = this.stage;
    /** @type {(type: string, handle: (event: PointerEvent) => void) => void} */
    const listen = (type, handle) =>
      area.addEventListener(type, (event) => {
        const isInInbox = event.target instanceof Element && event.target.closest(".stage-inboxes");
        if (!isInInbox || this.#drag) handle(/** @type {PointerEvent} */ (event));
      });
    listen("pointerdown", (event) => this.#down(event));
    listen("pointermove", (event) => this.#move(event));
    listen("pointerup", (event) => this.#up(event));
    listen("pointercancel", () => this.#endDrag());
    listen("pointerleave", () => this.stage.setFocus({ hover: null }));
    listen("click", (event) => this.#click(event));
    listen("contextmenu", (event) => this.#contextMenu(event));
    const showIdleClients = () =>
      this.stage.setFocus({
        showsIdleClients: matchMedia("(hover: none)").matches || area.matches(":hover, :focus-within"),
      });
    for (const type of ["pointerenter", "pointerleave", "focusin", "focusout"])
      area.addEventListener(type, showIdleClients);
    showIdleClients();
  }

  /** @param {Gestures["cutting"]} cut */
  setCutting(cut) {
    this.cutting = cut;
    this.stage.area.classList.toggle("cutting", cut !== null);
  }

  /** @param {MouseEvent} event */
  #targetOf(event) {
    const { surface } = this.stage;
    const point = surface.pointOf(event);
    const control = this.controls.buttons.controlOf(event);
    if (control && event.type === "click" && event.detail === 0) return control.target;
    const tolerance = isTouch(event) ? TOLERANCE.touch : TOLERANCE.mouse;
    if (control) {
      // Messages pass over buttons. A client's button is much wider than its shapes, so there the nearest shape wins.
      const nearest = hitTest(surface.scene, point, control.target.type === "client" ? tolerance : 0)?.target;
      return nearest?.type === "message" ? nearest : control.target;
    }
    // Only small targets need a tolerance. A click beside a card clears the selection.
    const isSmall = (/** @type {{type: string}} */ { type }) => type === "message" || type === "actions";
    return (hitTest(surface.scene, point, 0) ?? hitTest(surface.scene, point, tolerance, isSmall))?.target;
  }

  /** @param {PointerEvent} event */
  #down(event) {
    this.#ignoresClick = false;
    if (event.button !== 0) return;
    const points = [this.stage.surface.pointOf(event)];
    if (this.cutting) {
      this.#drag = { points };
      event.preventDefault();
      return;
    }
    const target = this.#targetOf(event);
    const canMove = this.stage.layout?.context.dragging;
    // Elsewhere, a finger that moves scrolls the page.
    if ((isTouch(event) && !canMove) || !target || !TARGETS_WITH_MENU.includes(target.type)) return;
    const longPress = window.setTimeout(() => {
      this.#endDrag();
      this.#ignoresClick = true;
      this.controls.openMenu(target);
    }, LONG_PRESS_MS);
    const node = canMove && target.type === "client" ? CLIENT_BASE + target.client : target.node;
    this.#drag = { points, node, longPress };
  }

  /** @param {PointerEvent} event */
  #move(event) {
    const { stage } = this;
    const drag = this.#drag;
    if (!drag) {
      if (event.pointerType !== "mouse") return;
      const hover = this.#targetOf(event) ?? null;
      stage.area.classList.toggle("over-thing", hover !== null);
      return stage.setFocus({ hover });
    }
    const point = stage.surface.pointOf(event);
    drag.hasMoved ||= distance(point, drag.points[0]) > DRAG_THRESHOLD;
    if (!drag.hasMoved) return;
    if (!this.cutting && drag.node === undefined) return this.#endDrag();
    window.clearTimeout(drag.longPress);
    stage.area.setPointerCapture(event.pointerId);
    drag.points = this.cutting ? [...drag.points, point] : [drag.points[0], point];
    /** @type {import("../../drawing/scene.js").Shape} */
    const line = { type: "path", points: drag.points, stroke: "bad", lineWidth: 2.5, dash: DASH.partition };
    const preview = drag.node !== undefined && stage.layout?.context.dragging?.preview(drag.node, point);
    stage.gesture = preview || [{ key: "drag", layer: LAYER.overlay, shapes: [line] }];
    stage.page.invalidate();
  }

  /** @param {PointerEvent} event */
  #up(event) {
    const drag = this.#drag;
    this.#endDrag();
    if (!drag?.hasMoved) return;
    this.#ignoresClick = true;
    const { node, points } = drag;
    if (node === undefined) return this.cutting?.(points);
    const point = this.stage.surface.pointOf(event);
    this.controls.overlays.open(({ dropNode }) => dropNode(this.controls, node, point));
  }

  #endDrag() {
    window.clearTimeout(this.#drag?.longPress);
    this.#drag = null;
    this.stage.gesture = [];
    this.stage.page.invalidate();
  }

  /** @param {MouseEvent} event */
  #click(event) {
    if (!this.#ignoresClick) return this.controls.activate(this.#targetOf(event));
    this.#ignoresClick = false;
    event.preventDefault();
    event.stopPropagation();
  }

  /** @param {MouseEvent} event */
  #contextMenu(event) {
    const target = this.#targetOf(event);
    if (!target || !TARGETS_WITH_MENU.includes(target.type)) return;
    event.preventDefault();
    this.#endDrag();
    // A long press has already opened the menu.
    if (this.#ignoresClick) return;
    this.#ignoresClick = isTouch(event);
    this.controls.openMenu(target);
  }
}
