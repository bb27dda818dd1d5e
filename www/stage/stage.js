// The stage: lays out the present frame of a run and shows its scene. It changes nothing; input/ lets the user act.

import { SceneAnimation } from "../drawing/backends/animation.js";
import { canvasText } from "../drawing/backends/canvas.js";
import { Surface } from "../drawing/backends/surface.js";
import { figureInView, heightNeeded, layoutFigure } from "../drawing/figure.js";
import { flightsAt } from "../drawing/flights.js";
import { LAZY_LAYOUTS, loadedLayouts, loadLayout } from "../drawing/layouts/index.js";
import { loadParts, needsLazyParts } from "../drawing/parts/index.js";
import { STAGE } from "../drawing/sizes.js";
import { fetchWords } from "../i18n/i18n.js";
import { h } from "../lib/dom.js";
import { prefersReducedMotion } from "../lib/theme.js";
import { FlightAnimation } from "./flight-animation.js";
import { codeListeners, fetchCode } from "./lazy-code.js";

/**
 * @import { Frame, NextAction, Note, Playground, Selection } from "../core/types.js"
 * @import { Input } from "../drawing/layouts/context.js"
 * @import { Group, Scene } from "../drawing/scene.js"
 * @import { Key } from "../locale/keys.js"
 */

/**
 * @typedef {object} StageSource the run that a stage shows
 * @property {Frame} frame null until a run is open
 * @property {Playground} [playground]
 * @property {Input["descriptor"]} descriptor
 * @property {Selection} selection
 * @property {import("../drawing/figure.js").View} [view]
 * @property {Note | null} [note] callouts are shown only together with their note
 * @property {boolean} [isNarrated] only such a run has the side card of a race
 * @property {boolean} byHand true if no time passes by itself
 * @property {NextAction | null} next the action to highlight
 * @property {Input["labelOf"]} label
 * @property {(index: number) => Set<number>} droppedSince the messages dropped since a step
 *
 * @typedef {Pick<Input, "hover" | "blamed" | "overlay" | "state" | "showsIdleClients">} Focus
 */

const CACHED_LABELS_MAX = 5000;
/** The time that a layout's query gets in each frame. */
const QUERY_MS = 12;
/** A wider figure is laid out anew for printing, because scaling would make its text too small. */
const PRINT_SIZE_MAX = { width: 900, height: 560 };

export class Stage {
  /** The layout of the present step; null until a run and its code are loaded. @type {ReturnType<typeof layoutFigure>} */
  layout = null;
  /** @type {Focus} */
  focus = {};
  /** Drawn over the scene, such as the line of a drag. @type {Group[]} */
  gesture = [];
  hidesIdleNodes = false;

  #size = { width: 0, height: 0 };
  #isStale = true;
  /** The transition that the next frame starts. @type {"glide" | "jump" | null} */
  #transition = "jump";
  #sceneAnimation = new SceneAnimation();
  #flightAnimation = new FlightAnimation();
  /** Also keeps the labels of messages that have just left the run. @type {Map<number, ReturnType<Input["labelOf"]>>} */
  #labels = new Map();
  /** The labels of this step that the caption shows, by key. @type {Map<string, string>} */
  #omitted = new Map();
  /** The required labels that do not fit on the stage, for the end of the caption. */
  omittedText = "";

  /**
   * @param {HTMLElement} host
   * @param {import("../run/page.js").Page} page
   * @param {StageSource} source
   * @param {{watched?: boolean, label?: Key}} [options] a watched stage takes no input; `label` names the canvas
   */
  constructor(host, page, source, { watched = false, label = "stage.label" } = {}) {
    this.page = page;
    this.source = source;
    this.host = host;
    this.watched = watched;
    this.canvas = h("canvas", { class: "stage-canvas", "aria-describedby": watched ? undefined : "sentence" });
    this.overlay = h("div", { class: "stage-overlay" });
    this.area = host.appendChild(h("div", { class: "stage-area" }, this.canvas, this.overlay));
    this.surface = new Surface(this.canvas, () => this.#onResize());
    this.watch(watched);
    codeListeners.add(this.#onCode);
    page.on("refresh", (change) => change.source === source && this.#onStep(change.kind, change.former));
    page.on("open", () => (this.focus.state = undefined));
    page.on(["open", "language"], () => {
      this.#labels.clear();
      this.#omitted.clear();
      if (!source.frame) return;
      // An image needs a name, and the name comes from the run.
      this.canvas.setAttribute("role", "img");
      this.canvas.setAttribute("aria-label", page.t(label, { name: source.descriptor.title }));
    });
    page.on("theme", () => this.surface.recolour());
    page.on("overlay", (overlay) => this.setFocus({ overlay }));
    page.on("play", () => page.changed());
    page.on(["change", "selection"], () => (this.#isStale = true));
    page.on("draw", (wallMs) => this.#draw(wallMs));
  }

  /** Turns input off or on. @param {boolean} watched */
  watch(watched) {
    this.watched = watched;
    this.#isStale = true;
    this.area.classList.toggle("watched", watched);
  }

  /** @param {Focus} changes */
  setFocus(changes) {
    const focus = { ...this.focus, ...changes };
    if (focus.overlay === this.focus.overlay && JSON.stringify(focus) === JSON.stringify(this.focus)) return;
    this.focus = focus;
    this.#isStale = true;
    this.page.invalidate();
  }

  /** Lays out and paints at once, without waiting for an animation frame. */
  render() {
    this.#onResize();
    this.#draw(performance.now());
  }

  /** The least height, from `min` on, at which the figure is complete; `min` if more height does not help. */
  heightNeeded(min = this.#size.height) {
    return heightNeeded(min, (height) => this.layOut({ ...this.#size, height })?.isComplete ?? true);
  }

  close() {
    codeListeners.delete(this.#onCode);
    this.surface.close();
  }

  /** @param {number} id of a message */
  labelOf = (id) => {
    if (this.#labels.size > CACHED_LABELS_MAX) this.#labels.clear();
    if (!this.#labels.has(id)) this.#labels.set(id, this.source.label(id));
    return this.#labels.get(id);
  };

  #layOutAgain = () => {
    this.#isStale = true;
    this.page.invalidate();
  };

  #onCode = (/** @type {unknown} */ error) => {
    if (error) this.page.reportNotFetched(error);
    // While the layout's module was loading, required labels stood in the caption. They can now be drawn.
    this.#omitted.clear();
    // An iframe outside the viewport gets no animation frames, but must load all its code to be printable.
    if (!this.page.isEmpty) this.page.guard(() => this.render());
  };

  #onResize() {
    const size = this.surface.measure();
    // A longer caption can take height from the stage. Moving its labels back would then oscillate.
    if (size.width !== this.#size.width) this.#omitted.clear();
    [this.#size, this.#isStale, this.#transition] = [size, true, "jump"];
    this.page.changed();
    if (this.surface.isPrinting) this.#drawForPrint();
  }

  /** No animation frame comes between `beforeprint` and printing. */
  #drawForPrint() {
    const { width, height } = this.#size;
    this.#size = { width: Math.min(width, PRINT_SIZE_MAX.width), height: Math.min(height, PRINT_SIZE_MAX.height) };
    this.#size.height = this.heightNeeded();
    this.canvas.style.setProperty("--scene-height", `${this.#size.height}px`);
    this.#flightAnimation.jump();
    this.#draw(performance.now());
  }

  /** @param {import("../run/page.js").ChangeKind} kind @param {Frame | null} former */
  #onStep(kind, former) {
    const { source } = this;
    this.#isStale = true;
    this.#omitted.clear();
    if (kind === "jump") this.#labels.clear();
    if (kind === "jump" || !former || prefersReducedMotion()) {
      this.#transition = "jump";
      this.#flightAnimation.jump();
    } else {
      this.#transition ??= "glide";
      const dropped = () => source.droppedSince(former.cursor.index);
      this.#flightAnimation.step(flightsAt(source.frame.messages, Infinity), dropped, performance.now());
    }
  }

  /** @param {{width: number, height: number}} size */
  layOut(size) {
    const { page, source } = this;
    const { frame, playground, descriptor, view, selection, next, byHand: isManual } = source;
    if (!frame || size.width < 1 || size.height < 1) return null;
    const { language } = page;
    const callouts = source.note ? frame.figure.callouts : [];
    const parts = frame.figure.parts.filter(({ kind }) => kind !== "race" || source.isNarrated);
    const figure = figureInView({ ...frame.figure, callouts, parts }, view);
    const { arrangement } = figure;
    const load = () =>
      loadLayout(arrangement).then(() =>
        Promise.all([loadedLayouts[arrangement]?.prepare?.(), fetchWords(language).catch(() => {})]),
      );
    const states = [
      LAZY_LAYOUTS[arrangement] && fetchCode(`${arrangement} layout`, load),
      needsLazyParts(figure, frame.cuts) && fetchCode("parts", loadParts),
    ];
    if (states.includes("loading")) return null;
    const preferred = loadedLayouts[arrangement];
    const isNarrow = size.width < STAGE.narrowBelow;
    const focus = this.focus.hover?.node ?? (selection?.type === "node" ? selection.node : undefined);
    const deadline = performance.now() + QUERY_MS;
    const mustYield = () => {
      const isLate = performance.now() > deadline;
      if (isLate) this.#layOutAgain();
      return isLate;
    };
    const query = { frame, view, language, isNarrow, focus, fetchCode, mustYield };
    const data = playground && preferred?.query?.({ ...query, playground });
    const mode = { isManual, isPlaying: page.playback.playing && !isManual, isInteractive: !this.watched };
    const texts = { language, t: page.t.bind(page), labelOf: this.labelOf };
    const input = {
      frame,
      figure,
      descriptor,
      selection,
      next,
      data,
      hidesIdleNodes: this.hidesIdleNodes,
      ...mode,
      ...texts,
      ...this.focus,
    };
    const layout = layoutFigure(input, size, canvasText(language), preferred, loadedLayouts.dots);
    if (!layout) fetchCode("dots layout", () => loadLayout("dots"));
    return layout;
  }

  /** @param {number} wallMs */
  #draw(wallMs) {
    const { page, source } = this;
    if (this.#isStale) {
      this.#isStale = false;
      // No event reports a new CSS transform, which needs another resolution.
      if (!page.playback.playing) this.surface.measure();
      const previous = this.layout?.context.figure.arrangement;
      this.layout = this.layOut(this.#size);
      if (this.layout?.context.figure.arrangement !== previous) this.#omitted.clear();
      if (this.layout) page.emit("layout", this.layout.context);
    }
    if (!this.layout || !source.frame) return;
    const { viewMs: nowMs, beat } = page.playback;
    const settled = flightsAt(source.frame.messages, source.byHand ? null : nowMs);
    const flights = this.#flightAnimation.frame(settled, wallMs, { isManual: source.byHand, beat });
    const scene = this.layout.sceneAt({ nowMs, flights });
    if (this.#transition === "glide") this.#sceneAnimation.start(scene, wallMs);
    else if (this.#transition === "jump") this.#sceneAnimation.stop();
    this.#transition = null;
    const shown = this.#sceneAnimation.frame(scene, wallMs);
    const isAnimating = this.#sceneAnimation.isRunning || this.#flightAnimation.isRunning;
    const isMoving = isAnimating || page.playback.playing;
    this.surface.show({ ...shown, groups: [...shown.groups, ...this.gesture] }, { isMoving });
    // The label of a moving message would make the caption flicker.
    this.#reportOmitted(isMoving ? this.layout.context.scene : scene);
    if (isAnimating) page.invalidate();
  }

  /** @param {Pick<Scene, "omitted">} scene */
  #reportOmitted({ omitted }) {
    for (const { key, text } of omitted) this.#omitted.set(key, text);
    const text = [...this.#omitted.values()].map((label) => ` ${label}`).join("");
    if (text === this.omittedText) return;
    this.omittedText = text;
    this.page.emit("omitted", text);
  }
}
