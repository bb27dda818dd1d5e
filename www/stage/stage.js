// The stage: draws a run's present frame on a canvas, and knows what is under a point. It changes nothing;
// controls.js lets the user act on it.

import { h } from "../lib/dom.js";
import { prefersReducedMotion, readColours } from "../lib/theme.js";
import { annotate } from "./annotations.js";
import { codeListeners, drawingCode } from "./drawing-code.js";
import { figureOf } from "./figure.js";
import { computeLayout, layoutInput, layoutKey } from "./layout.js";
import { Motion } from "./motion.js";
import { NO_LABEL, placeMessages } from "./place.js";
import { drawScene, labelWidth, partsCode, stageWords } from "./scene.js";

/** @import { Key } from "../locale/keys.js" */

/**
 * @typedef {object} StageSource the run that a stage draws
 * @property {import("../core/types.js").Frame} frame null while there is none
 * @property {Pick<import("../core/types.js").Sheet, "title" | "period" | "letter" | "operations" | "timers">} sheet
 * @property {import("../core/types.js").Selection} selection
 * @property {import("./figure.js").View} [view]
 * @property {import("./annotations.js").Callout[]} [callouts]
 * @property {boolean} byHand true if no time passes by itself
 * @property {import("../core/types.js").NextAction | null} next the action to mark as the next
 * @property {(id: number) => import("./place.js").Label | null} label of a message in flight
 * @property {(index: number) => Set<number>} droppedSince the messages dropped since that step
 */

const PIXEL_RATIO_MAX = 3;

export class Stage {
  figure = figureOf(/** @type {any} */ ({ nodes: [] }));
  layout = /** @type {import("./layout.js").Layout} */ (
    computeLayout({ figure: this.figure, count: 0, clients: 0, width: 300, height: 300 })
  );
  /** @type {import("./place.js").Placed[]} */
  placed = [];
  /** @type {import("./cuts.js").CutShape[]} */
  cuts = [];
  /** The nodes at which a property fails, where that is known. @type {number[] | undefined} */
  blamed;
  hoveredMessage = -1;
  hoveredNode = -1;
  /** @type {import("./cuts.js").CutShape | null} */
  hoveredCut = null;
  /** @type {import("../core/quorums.js").QuorumSets | null} the sets of the formula that somebody looks at */
  #quorums = null;

  #ratio = 1;
  /** @type {import("../lib/theme.js").Colours} */
  colours;
  #closing = new AbortController();
  #motion = new Motion();
  /** @type {Map<number, import("./place.js").Label>} */
  #labels = new Map();
  /** By how much labels stand beside their messages. @type {ReadonlyMap<number, number>} */
  #moved = new Map();
  #layoutKey = "";
  /** False while the drawing code of the frame's figure is on its way. */
  #isArranged = false;
  /** @type {Omit<ReturnType<typeof annotate>, "cuts">} */
  #annotated = { annotations: [], obstacles: [] };
  /** @type {import("./scene.js").Look["words"] | null} */
  #words = null;

  /**
   * @param {HTMLElement} host
   * @param {import("../run/page.js").Page} page
   * @param {StageSource} source
   * @param {{watched?: boolean, label?: Key}} [options] a watched stage takes no pointer; `label` is the key of the
   *   canvas's name
   */
  constructor(host, page, source, { watched = false, label = "stage.label" } = {}) {
    this.page = page;
    this.source = source;
    this.host = host;
    this.watched = watched;
    this.label = label;
    this.colours = readColours(host);
    this.canvas = h("canvas", {
      class: "stage-canvas",
      "aria-describedby": watched ? undefined : "sentence",
    });
    this.overlay = h("div", { class: "stage-overlay" });
    this.area = h("div", { class: "stage-area" }, this.canvas, this.overlay);
    this.watch(watched);
    host.append(this.area);
    this.context = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext("2d"));
    this.#watchSize();
    codeListeners.add(this.#onCode);
    this.#closing.signal.addEventListener("abort", () => codeListeners.delete(this.#onCode));
    page.on("refresh", ({ source: changed, kind, former }) => {
      if (changed !== source) return;
      if (kind === "jump") this.#labels.clear();
      this.#motion.frameChanged(source, kind, former, performance.now());
    });
    page.on("theme", () => this.recolour());
    page.on("language", () => this.#labels.clear());
    page.on(["open", "language"], () => source.frame && this.#namesChanged());
    page.on("play", () => page.changed());
    page.on("change", () => source.frame && this.#frameChanged());
    page.on("draw", (wallMs) => source.frame && this.draw(wallMs) && page.invalidate());
    page.on("quorums", (quorums) => {
      this.#quorums = quorums;
      page.invalidate();
    });
  }

  #onCode = (/** @type {unknown} */ error) => {
    if (error) this.page.reportNotFetched(error);
    this.#layoutKey = "";
    this.page.changed();
  };

  /** Lets it be touched, or only looked at. @param {boolean} watched */
  watch(watched) {
    this.watched = watched;
    this.#words = null;
    this.area.classList.toggle("watched", watched);
  }

  /** @param {Partial<Pick<Stage, "hoveredMessage" | "hoveredNode" | "hoveredCut">>} hovered */
  hover(hovered) {
    Object.assign(this, hovered);
    this.page.invalidate();
  }

  /** Reads the colours anew after the theme changed. */
  recolour() {
    this.colours = readColours(this.host);
    this.page.invalidate();
  }

  #namesChanged() {
    this.#words = null;
    // An image needs a name, and there is none until a run is open.
    this.canvas.setAttribute("role", "img");
    this.canvas.setAttribute("aria-label", this.page.t(this.label, { name: this.source.sheet.title }));
  }

  // ---- size

  #watchSize() {
    const { signal } = this.#closing;
    const observer = new ResizeObserver(() => this.#resize());
    observer.observe(this.area);
    signal.addEventListener("abort", () => observer.disconnect());
    // Zooming changes the pixels without changing the box.
    const watchRatio = () => {
      matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener(
        "change",
        () => {
          this.#resize();
          watchRatio();
        },
        { once: true, signal },
      );
    };
    watchRatio();
  }

  /** Stops watching: nothing of the page holds the stage any more. */
  close() {
    this.#closing.abort();
  }

  #resize() {
    const { width, height } = this.area.getBoundingClientRect();
    if (width < 1 || height < 1) return;
    this.#ratio = Math.min(PIXEL_RATIO_MAX, devicePixelRatio || 1);
    this.canvas.width = Math.round(width * this.#ratio);
    this.canvas.height = Math.round(height * this.#ratio);
    this.#layoutKey = "";
    this.page.changed();
  }

  #arrange() {
    const { width, height } = this.area.getBoundingClientRect();
    const { frame, view } = this.source;
    this.figure = figureOf(frame, view, partsCode);
    const input = layoutInput(this.figure, frame, width, height);
    const key = layoutKey(input);
    if (key === this.#layoutKey || width < 1) return;
    const layout = computeLayout(input);
    this.#isArranged = layout !== null;
    this.#layoutKey = key;
    if (!layout) return;
    this.#motion.layoutChanged(this.layout, layout, performance.now());
    this.layout = layout;
    this.page.emit("layout");
  }

  get #cutWords() {
    return this.page.t(this.watched ? "timeline.cut" : "stage.cut");
  }

  /** The words on nodes and clients. */
  get words() {
    this.#words ??= stageWords((key, values) => this.page.t(key, values), this.source.sheet, !this.watched);
    return this.#words;
  }

  // ---- the picture

  #frameChanged() {
    this.#arrange();
    if (!this.#isArranged) return;
    const { frame, callouts = [] } = this.source;
    const what = {
      figure: this.figure,
      frame,
      callouts,
      cutWords: this.#cutWords,
      inBoth: this.page.t("stage.inBoth"),
    };
    ({ cuts: this.cuts, ...this.#annotated } = annotate(this.context, this.layout, what));
  }

  /**
   * The words on a message's label, and its period; asked for once.
   * @param {number} id
   */
  labelOf(id) {
    let label = this.#labels.get(id);
    if (label === undefined) {
      if (this.#labels.size > 5000) this.#labels.clear();
      label = this.source.label(id) ?? NO_LABEL;
      this.#labels.set(id, label);
    }
    return label;
  }

  /**
   * @param {number} wallMs
   * @returns {boolean} whether something still moves
   */
  draw(wallMs) {
    const { page, source, context } = this;
    const { frame } = source;
    const colours = this.colours;
    const { layout } = this;
    if (!this.#isArranged || layout.count !== frame.nodes.length) return false;
    const selection = source.selection;
    const selectedMessage = selection?.type === "message" ? selection.id : -1;

    const resting = source.byHand
      ? this.#motion.restingProgress(frame.messages, page.playback.beat, prefersReducedMotion(), wallMs)
      : null;
    const look = this.#look();
    const input = {
      frame,
      messages: frame.messages,
      layout,
      nowMs: page.playback.viewMs,
      progress: resting?.progress ?? null,
      labelOf: (/** @type {number} */ id) => this.labelOf(id),
      measure: labelWidth(context, layout),
      before: this.#moved,
      wanted: new Set([selectedMessage, this.hoveredMessage, page.playback.beat?.message ?? -1]),
      next: this.source.next?.message ?? -1,
      cuts: this.cuts,
      obstacles: this.#annotated.obstacles,
    };
    const { placed, moved, glides } = (layout.place ?? placeMessages)(input, {
      source: /** @type {any} */ (source),
      pen: context,
      t: (key, values) => page.t(key, values),
      language: page.language,
      fetchCode: drawingCode,
      wallMs,
      node: look.hoveredNode < 0 ? look.selectedNode : look.hoveredNode,
    });
    this.placed = placed;
    this.#moved = moved;
    this.#remember();

    context.setTransform(this.#ratio, 0, 0, this.#ratio, 0, 0);
    context.clearRect(0, 0, layout.width, layout.height);
    const ghosts = this.#motion.liveGhosts(wallMs);
    const moving = this.#motion.movingCards(layout, wallMs);
    drawScene(context, {
      frame,
      nowMs: page.playback.viewMs,
      layout,
      colours,
      cuts: this.cuts,
      hoveredCut: this.hoveredCut,
      figure: this.figure,
      annotations: this.#annotated.annotations,
      moving,
      placed,
      focus: { hovered: this.hoveredMessage, selected: selectedMessage, node: this.hoveredNode },
      ghosts,
      look,
      stage: this,
      quorums: this.#quorums,
    });
    return glides || ghosts.length > 0 || moving !== undefined || (resting?.moving ?? false);
  }

  #remember() {
    const { seen } = this.#motion;
    seen.clear();
    for (const { id, from, to, kind, period, progress, text, lost } of this.placed) {
      const short = text === "" ? "" : this.labelOf(id).short;
      if (!lost) seen.set(id, { from, to, kind, period, progress, text: short });
    }
  }

  /** @returns {import("./scene.js").Look} */
  #look() {
    const { page, source } = this;
    const { selection, frame } = source;
    const calm = !page.playback.playing || source.byHand;
    return {
      selectedNode: selection?.type === "node" ? selection.node : -1,
      selectedClient: selection?.type === "client" ? selection.client : -1,
      hoveredNode: this.hoveredNode,
      touchedNode: calm ? (frame.last.touched ?? -1) : -1,
      badNodes: this.blamed ?? (frame.last.violated.length > 0 ? [frame.last.touched ?? -1] : []),
      nextNode: this.source.next?.node ?? -1,
      isManual: source.byHand,
      words: this.words,
    };
  }

  // ---- what stands where

  /**
   * The message nearest to a point, if one is near enough.
   * @param {{x: number, y: number}} point
   * @param {number} tolerance
   */
  messageAt(point, tolerance) {
    let best = null;
    let bestDistance = tolerance;
    for (const message of this.placed) {
      const dx = Math.max(0, Math.abs(point.x - message.x) - message.w / 2);
      const dy = Math.max(0, Math.abs(point.y - message.y) - (message.text === "" ? 0 : message.h / 2));
      const distance = Math.hypot(dx, dy);
      if (distance < bestDistance || (distance === bestDistance && distance === 0)) {
        best = message;
        bestDistance = distance;
      }
    }
    return best;
  }

  /**
   * @param {{x: number, y: number}} point
   * @param {number} tolerance
   */
  cutAt(point, tolerance) {
    return (this.cuts.length > 0 && partsCode()?.cutAt(this.cuts, this.layout, point, tolerance)) || null;
  }

  /**
   * The tile under a point, or -1.
   * @param {{x: number, y: number}} point
   * @param {number} tolerance
   */
  tileAt(point, tolerance) {
    return this.layout.nodes.findIndex(
      ({ x, y, w, h }) => Math.abs(point.x - x) < w / 2 + tolerance && Math.abs(point.y - y) < h / 2 + tolerance,
    );
  }

  /** @param {number} tile */
  nodeOfTile(tile) {
    return this.figure.tiles[tile]?.node ?? tile;
  }
}
