// A canvas element that shows scenes. Sizes are layout pixels, so CSS transforms and zoom do not affect a layout.

import { readColours } from "../../lib/theme.js";
import { paintScene, repaintAreas } from "./canvas.js";
import { damagedAreas } from "./damage.js";

/** @import { Scene } from "../scene.js" */

const PIXEL_RATIO_MAX = 3;

export class Surface {
  /** The last scene shown. @type {Scene | null} */
  scene = null;
  /** @type {import("../../lib/theme.js").Colours | null} */
  #colours = null;
  /** While a page is printed, scenes are painted in the light theme and at the highest resolution. */
  isPrinting = false;
  #ratio = 1;
  #closing = new AbortController();

  /**
   * @param {HTMLCanvasElement} canvas sized by CSS
   * @param {() => void} onResize should lay out a scene for the new size; also called before and after printing
   */
  constructor(canvas, onResize) {
    this.canvas = canvas;
    const observer = new ResizeObserver(() => this.isPrinting || onResize());
    observer.observe(canvas);
    this.#closing.signal.addEventListener("abort", () => observer.disconnect());
    const onPrint = (/** @type {Event} */ { type }) => {
      this.isPrinting = type === "beforeprint";
      this.#colours = null;
      this.#repaint();
      onResize();
    };
    for (const type of ["beforeprint", "afterprint"]) addEventListener(type, onPrint, { signal: this.#closing.signal });
    // A host page that scales its content to the window, such as a slide show, changes the resolution needed without
    // resizing the canvas.
    addEventListener("resize", () => requestAnimationFrame(() => this.#repaint()), { signal: this.#closing.signal });
    canvas.addEventListener("contextrestored", () => this.#repaint());
    this.#watchResolution();
  }

  /** Returns the size that a layout may fill, which is zero while the canvas is hidden. */
  measure() {
    const { clientWidth: width, clientHeight: height } = this.canvas;
    const scale = width > 0 ? Math.round((20 * this.canvas.getBoundingClientRect().width) / width) / 20 : 1;
    this.#ratio = this.isPrinting ? PIXEL_RATIO_MAX : Math.min(PIXEL_RATIO_MAX, devicePixelRatio * Math.max(1, scale));
    return { width, height };
  }

  /**
   * @param {Scene} scene
   * @param {{isMoving?: boolean}} [options] during an animation, only the areas that have changed are painted
   */
  show(scene, { isMoving = false } = {}) {
    const { canvas } = this;
    const previous = this.scene;
    this.scene = scene;
    const [width, height] = [scene.width, scene.height].map((length) => Math.round(length * this.#ratio));
    // Resizing erases a canvas, so the canvas is resized only together with painting.
    const isResized = canvas.width !== width || canvas.height !== height || previous?.width !== scene.width;
    if (isResized) Object.assign(canvas, { width, height });
    const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
    context.setTransform(this.#ratio, 0, 0, this.#ratio, 0, 0);
    const areas = isMoving && !isResized && damagedAreas(previous.groups, scene.groups);
    if (areas && this.#colours) return repaintAreas(context, scene, this.#colours, areas);
    context.clearRect(0, 0, scene.width + 1, scene.height + 1);
    this.#colours ??= readColours(canvas.parentElement ?? undefined, this.isPrinting ? "light" : "");
    paintScene(context, scene, this.#colours);
  }

  /** Repaints after a change of theme. */
  recolour() {
    this.#colours = null;
    if (this.scene) this.show(this.scene);
  }

  /** A pointer's position in the scene. @param {{clientX: number, clientY: number}} event */
  pointOf({ clientX, clientY }) {
    const { left, top, scaleX, scaleY } = this.#transform();
    return { x: (clientX - left) / scaleX, y: (clientY - top) / scaleY };
  }

  /** A rectangle of the scene in viewport coordinates. @param {import("../geometry.js").Rect} rect */
  toViewport({ x, y, w, h }) {
    const { left, top, scaleX, scaleY } = this.#transform();
    return new DOMRect(left + x * scaleX, top + y * scaleY, w * scaleX, h * scaleY);
  }

  close() {
    this.#closing.abort();
  }

  #repaint() {
    this.measure();
    if (this.scene) this.show(this.scene);
  }

  #transform() {
    const { left, top, width, height } = this.canvas.getBoundingClientRect();
    return { left, top, scaleX: width / this.canvas.clientWidth, scaleY: height / this.canvas.clientHeight };
  }

  /** Browser zoom and printing change the resolution without resizing the element. */
  #watchResolution() {
    const onChange = () => {
      this.#repaint();
      this.#watchResolution();
    };
    const options = { once: true, signal: this.#closing.signal };
    matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener("change", onChange, options);
  }
}
