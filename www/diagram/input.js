// Input on the diagram. A mouse scrubs; a finger scrubs at the playhead, and pans elsewhere. Wheel and pinch scroll and zoom.

import { clamp, distance } from "../drawing/geometry.js";
import { VIEWPORT } from "../drawing/sizes/diagram.js";

/** @import { Diagram } from "./diagram.js" */

/** Distances in pixels. */
const TOUCH = { handle: 20, tap: 7, minPinch: 12 };
const WHEEL = { line: 18, maxDelta: 60, zoomPerPixel: 0.008 };
/** Scrolling per frame while a scrub is near an edge. */
const AUTO_SCROLL = { perPixel: 0.4, max: 24 };
const KEY = { zoom: 1.25, pageSteps: 10 };

/** @param {Diagram} diagram */
export function listen(diagram) {
  const { plot } = diagram;
  const gestures = new Gestures(diagram);
  plot.addEventListener("pointerdown", (event) => event.button === 0 && diagram.isReady && gestures.down(event));
  plot.addEventListener("pointermove", (event) => gestures.move(event));
  plot.addEventListener("pointerup", (event) => gestures.up(event));
  plot.addEventListener("pointercancel", (event) => gestures.up(event));
  plot.addEventListener("pointerleave", () => gestures.hover(null));
  plot.addEventListener("wheel", (event) => onWheel(diagram, event), { passive: false });
  plot.addEventListener("keydown", (event) => diagram.source.run.frame && onKey(diagram, event));
}

class Gestures {
  /** The x of each pressed pointer, by id. @type {Map<number, number>} */
  #pressed = new Map();
  /**
   * Where a touch began, kept as long as the touch may still turn out to be a tap.
   * @type {Diagram["pointer"]}
   */
  #tap = null;
  #frame = 0;

  /** @param {Diagram} diagram */
  constructor(diagram) {
    this.diagram = diagram;
  }

  /** @param {Diagram["pointer"]} point */
  hover(point) {
    this.diagram.pointer = point;
    this.diagram.update();
  }

  /** @param {PointerEvent} event */
  down(event) {
    const { diagram } = this;
    const point = diagram.surface.pointOf(event);
    const [isFirst, isTouch] = [this.#pressed.size === 0, event.pointerType === "touch"];
    this.#pressed.set(event.pointerId, point.x);
    this.#tap = isFirst && isTouch ? point : null;
    diagram.plot.setPointerCapture(event.pointerId);
    diagram.isScrubbing = isFirst && (!isTouch || Math.abs(point.x - diagram.playheadX) < TOUCH.handle);
    if (!isTouch) diagram.scrubTo(point.x);
  }

  /** @param {PointerEvent} event */
  move(event) {
    const { diagram } = this;
    const point = diagram.surface.pointOf(event);
    const former = this.#pressed.get(event.pointerId);
    if (former === undefined) return this.hover(event.pointerType === "touch" ? null : point);
    this.#pressed.set(event.pointerId, point.x);
    diagram.pointer = null;
    if (this.#tap && distance(this.#tap, point) > TOUCH.tap) this.#tap = null;
    if (diagram.isScrubbing) return this.#scrub(point.x);
    const other = [...this.#pressed].find(([id]) => id !== event.pointerId)?.[1];
    if (other === undefined) return diagram.scroll(former - point.x);
    const [before, after] = [Math.abs(former - other), Math.abs(point.x - other)];
    if (Math.min(before, after) > TOUCH.minPinch) diagram.zoom(after / before, other);
  }

  /** @param {PointerEvent} event */
  up(event) {
    if (!this.#pressed.delete(event.pointerId)) return;
    if (event.type === "pointerup" && this.#tap) this.diagram.scrubTo(this.#tap.x);
    this.diagram.isScrubbing = false;
    this.diagram.update();
  }

  /**
   * Moves the playhead to the pointer. Near an edge, the diagram keeps scrolling even while the pointer rests.
   * @param {number} x
   */
  #scrub(x) {
    const { diagram } = this;
    const excess = x - clamp(x, VIEWPORT.edge, diagram.viewport.width - VIEWPORT.edge);
    const pixels = clamp(excess * AUTO_SCROLL.perPixel, -AUTO_SCROLL.max, AUTO_SCROLL.max);
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame(() => diagram.isScrubbing && diagram.scroll(pixels) && this.#scrub(x));
    diagram.scrubTo(x);
  }
}

/** @param {Diagram} diagram @param {WheelEvent} event */
function onWheel(diagram, event) {
  const { scroller, viewport, surface } = diagram;
  const unit = [1, WHEEL.line, viewport.width][event.deltaMode];
  if (event.ctrlKey || event.metaKey) {
    event.preventDefault();
    const pixels = clamp(event.deltaY * unit, -WHEEL.maxDelta, WHEEL.maxDelta);
    return diagram.zoom(Math.exp(-pixels * WHEEL.zoomPerPixel), surface.pointOf(event).x);
  }
  const isSideways = Math.abs(event.deltaX) >= Math.abs(event.deltaY);
  // Lanes that overflow need the vertical wheel for themselves.
  if (!isSideways && !event.shiftKey && scroller.scrollHeight > scroller.clientHeight + 1) return;
  if (diagram.scroll((isSideways ? event.deltaX : event.deltaY) * unit)) event.preventDefault();
}

/** @param {Diagram} diagram @param {KeyboardEvent} event */
function onKey(diagram, event) {
  const { source } = diagram;
  const { branch, index, length } = source.run.frame.cursor;
  const seek = (/** @type {number} */ step) => source.seek(branch, clamp(step, 0, length));
  const action = {
    ArrowLeft: () => source.step(-1),
    ArrowRight: () => source.step(1),
    ArrowDown: () => source.step(-1),
    ArrowUp: () => source.step(1),
    PageUp: () => seek(index + KEY.pageSteps),
    PageDown: () => seek(index - KEY.pageSteps),
    Home: () => seek(0),
    End: () => seek(length),
    "+": () => diagram.zoom(KEY.zoom),
    "=": () => diagram.zoom(KEY.zoom),
    "-": () => diagram.zoom(1 / KEY.zoom),
  }[event.key];
  if (!action || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  event.stopPropagation();
  diagram.isFollowing = true;
  action();
}
