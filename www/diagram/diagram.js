// The space-time diagram under the stage: a lane per node, messages as lines between them, and the
// present moment as a handle to drag. Only what the window shows is asked of the core.

import { endpointName } from "../run/names.js";
import { isCoreError } from "../core/errors.js";
import { addWords } from "../i18n/i18n.js";
import { h } from "../lib/dom.js";
import { readColours, prefersReducedMotion } from "../lib/theme.js";
import english from "../locale/en.diagram.js";
import { draw } from "./draw.js";
import { formatMs } from "./labels.js";
import { layoutOf } from "./layout.js";
import { Names } from "./names.js";
import { Overview } from "./overview.js";
import { FOLLOW_AT, playheadIn, shiftIntoSight, shiftWhilePlaying } from "./playhead.js";
import { listen } from "./pointer.js";
import { Rows } from "./rows.js";
import { hit, sceneOf } from "./scene.js";
import { EDGE, ZOOM_MAX, momentAt, stepWidth, windowOf, xOf, zoomAround, zoomToFit } from "./time-scale.js";

/** @typedef {import("../run/page.js").Page} Page */
/** @typedef {import("../core/types.js").Playground} Playground */
/**
 * @typedef {object} DiagramSource the run that a diagram draws
 * @property {Pick<import("../stage/stage.js").StageSource, "frame" | "sheet" | "selection" | "byHand"> & {hasSource?: boolean}} run its present step
 * @property {() => Pick<Playground, "diagram" | "statuses" | "operations" | "notes" | "branches" | "describe">} records
 *   its actions; core/action-rows.js has their format
 * @property {() => number} nowMs the time of the playhead
 * @property {(line: import("./scene.js").Line) => import("../core/types.js").MessageLabel | null | undefined} label
 *   of a message; undefined while it is not known
 * @property {(selection: import("../core/types.js").Selection) => void} select
 * @property {(branch: number, index: number) => void} seek
 * @property {(direction: 1 | -1) => void} step
 * @property {() => number} [revealedUntil] the last step that may be shown
 * @property {() => number[]} [snapshotCut] the step at which each node recorded its state
 * @property {() => import("../run/panels.js").DiagramOverlay | null} [overlay]
 * @property {() => import("./states.js").State[]} [states]
 * @property {(ids: string[]) => string} [named] the names of invariants
 */

addWords(english, () => import("../locale/zh.diagram.js"));

/** Room for one action at least, in pixels at zoom 1; by hand no time passes and more room is better. */
const STEP_MIN = 7;
const STEP_MIN_BY_HAND = 16;
const MARGIN = 420;

export class Diagram {
  /** @type {import("./time-scale.js").View} */
  view = { branch: 0, anchor: 0, anchorX: EDGE, zoom: 1 };
  /** @type {import("./time-scale.js").Window | null} */
  window = null;
  /** @type {import("./layout.js").Layout | null} */
  layout = null;
  /** @type {import("./scene.js").Scene | null} */
  scene = null;
  /** @type {import("./pointer.js").Point | null} */
  pointer = null;
  playheadX = 0;
  hoverAction = -1;
  /** @type {import("./scene.js").Bar | null} */
  hoverBar = null;
  following = true;
  scrubbing = false;
  seenIndex = -1;
  seenBranch = -1;
  /** @type {{ branch: number, index: number } | null} */
  wanted = null;
  frameAsked = 0;
  /** Slow questions to the core are asked again only after many times their own duration. */
  /** @type {{ key: string, at: number, cost: number, operations: import("./scene.js").Operation[], notes: import("../core/types.js").Note[], snapshot: number[] }} */
  memo = { key: "", at: 0, cost: 0, operations: [], notes: [], snapshot: [] };
  broken = false;
  /** The width to which the zoom was fitted; null once the user has zoomed. @type {number | null} */
  fittedWidth = 0;

  /** @param {HTMLElement} host @param {Page} page @param {DiagramSource} source */
  constructor(host, page, source) {
    this.page = page;
    this.source = source;
    this.rows = new Rows(source.records());
    this.status = h("p", { class: "timeline-status" });
    this.tools = h("div", { class: "timeline-tools" });
    this.canvas = h("canvas", { "aria-hidden": "true" });
    this.plot = h("div", { class: "timeline-plot", role: "slider", tabindex: "0", "aria-valuemin": "0" }, this.canvas);
    const names = h("div", { class: "timeline-names" });
    this.labels = new Names(names, this.tools, page, source);
    this.scroller = h("div", { class: "timeline-scroll" }, this.plot, names);
    this.root = h(
      "div",
      { class: "timeline" },
      h("div", { class: "timeline-head" }, this.status, this.tools),
      this.scroller,
    );
    host.append(this.root);
    this.overview = new Overview(this.root, page, source.run, {
      seek: (branch, index) => this.seekSoon(branch, index),
    });
    this.colours = readColours();
    this.context = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext("2d"));

    new ResizeObserver(() => this.ask()).observe(this.scroller);
    page.on("open", () => this.onOpen());
    page.on("theme", () => this.onTheme());
    page.on("language", () => this.ask());
    page.on("play", () => (this.following = true));
    page.on("tick", () => {
      if (page.playback.playing || this.playheadMoves()) this.paint();
    });
    this.plot.addEventListener("keydown", (event) => this.onKey(event));
    this.plot.addEventListener("focus", () => this.ask());
    this.plot.addEventListener("blur", () => this.ask());
    this.tools.addEventListener("click", (event) => this.onTool(event));
    listen(this.plot, {
      playheadX: () => this.playheadX,
      gutter: () => this.layout?.gutter ?? 0,
      scrubTo: (x) => this.scrubTo(x),
      scrubEnd: () => {
        this.scrubbing = false;
        this.ask();
      },
      scroll: (pixels) => this.scroll(pixels),
      zoom: (x, factor) => this.zoom(x, factor),
      hover: (point) => {
        this.pointer = point;
        this.ask();
      },
      canScrollDown: () => this.scroller.scrollHeight > this.scroller.clientHeight + 1,
    });
    if (source.run.frame) this.onOpen();
  }

  // ---- what happens outside

  onOpen() {
    this.broken = false;
    this.rows = new Rows(this.source.records());
    this.view = { branch: 0, anchor: 0, anchorX: EDGE, zoom: 1 };
    this.memo.key = "";
    this.seenIndex = this.seenBranch = -1;
    this.following = true;
    this.fittedWidth = 0;
    this.update();
  }

  onTheme() {
    // The style sheet answers with the new colours only after this turn.
    requestAnimationFrame(() => {
      this.colours = readColours();
      this.paint();
    });
  }

  /**
   * Spreads a short run over the width. One that outgrows it gets half, so that the scale changes seldom.
   * @param {import("./time-scale.js").Plot} plot
   */
  fitShortRun(plot) {
    const { view, fittedWidth } = this;
    const isFitted = fittedWidth === plot.width;
    if (fittedWidth === null || this.scrubbing || (isFitted && view.zoom === 1)) return;
    const fitting = zoomToFit(plot);
    if (isFitted && fitting >= view.zoom) return;
    view.zoom = Math.min(ZOOM_MAX, Math.max(1, fitting * (isFitted ? 0.5 : 0.92)));
    if (fitting > 1) [view.anchor, view.anchorX] = [0, EDGE];
    this.fittedWidth = plot.width;
  }

  update() {
    if (!this.source.run.frame) return;
    this.ask();
  }

  ask() {
    if (this.frameAsked) return;
    this.frameAsked = requestAnimationFrame(() => {
      this.frameAsked = 0;
      const { wanted } = this;
      this.wanted = null;
      if (wanted) this.source.seek(wanted.branch, wanted.index);
      this.paint();
    });
  }

  playheadMoves() {
    return this.window !== null && Math.abs(this.findPlayhead(this.window) - this.playheadX) > 0.2;
  }

  // ---- input

  /** Seeks at the next frame; only the last of several wishes counts. @param {number} branch @param {number} index */
  seekSoon(branch, index) {
    this.wanted = { branch, index };
    this.ask();
  }

  /** @param {number} x */
  scrubTo(x) {
    if (!this.window) return;
    this.scrubbing = true;
    const { branch, index } = this.source.run.frame.cursor;
    const moment = momentAt(this.window, x);
    if (moment !== index || this.wanted) this.seekSoon(branch, moment);
  }

  /** @param {number} pixels @returns {boolean} whether there was anywhere to go */
  scroll(pixels) {
    if (!this.window || pixels === 0) return false;
    const { xs, first, last } = this.window;
    const { length } = this.source.run.frame.cursor;
    const width = this.layout?.plotWidth ?? 0;
    if (pixels > 0 && last === length && xs[xs.length - 1] <= width - EDGE) return false;
    if (pixels < 0 && first === 0 && xs[0] >= EDGE) return false;
    this.view.anchorX -= pixels;
    this.following = false;
    this.ask();
    return true;
  }

  /** @param {number} x @param {number} factor */
  zoom(x, factor) {
    if (!this.window) return;
    this.fittedWidth = null;
    zoomAround(this.view, this.window, x, factor);
    this.ask();
  }

  /** @param {Event} event */
  onTool(event) {
    const button = /** @type {HTMLElement} */ (event.target).closest("button");
    if (!button || !this.layout) return;
    const inside = this.playheadX > 0 && this.playheadX < this.layout.plotWidth;
    this.zoom(inside ? this.playheadX : this.layout.plotWidth / 2, button.dataset.tool === "in" ? 1.5 : 1 / 1.5);
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const { branch, index, length } = this.source.run.frame.cursor;
    const seek = (/** @type {number} */ to) => this.source.seek(branch, Math.max(0, Math.min(length, to)));
    /** @type {Record<string, () => void>} */
    const keys = {
      ArrowLeft: () => this.source.step(-1),
      ArrowRight: () => this.source.step(1),
      ArrowDown: () => this.source.step(-1),
      ArrowUp: () => this.source.step(1),
      PageUp: () => seek(index + 10),
      PageDown: () => seek(index - 10),
      Home: () => seek(0),
      End: () => seek(length),
      "+": () => this.zoom(this.playheadX, 1.25),
      "=": () => this.zoom(this.playheadX, 1.25),
      "-": () => this.zoom(this.playheadX, 0.8),
    };
    const action = keys[event.key];
    if (!action) return;
    event.preventDefault();
    event.stopPropagation();
    this.following = true;
    action();
  }

  // ---- drawing

  get stepMin() {
    return this.source.run.byHand ? STEP_MIN_BY_HAND : STEP_MIN;
  }

  paint() {
    if (!this.source.run.frame || !this.root.isConnected || this.broken) return;
    try {
      this.paintNow();
    } catch (error) {
      // A core that went down stays down: no more questions until something is opened anew.
      this.broken = true;
      if (!isCoreError(error)) this.page.fail(error);
    }
  }

  paintNow() {
    const { page, source, view, canvas } = this;
    const width = this.scroller.clientWidth,
      room = this.scroller.clientHeight;
    if (width < 60 || room < 20) return;
    const { nodes, clients } = source.run.frame;
    const cursor = this.cursor();
    view.branch = cursor.branch;
    const letters = Math.max(...[...nodes, ...clients].map(({ name }) => name.length));
    const layout = (this.layout = layoutOf(width, room, nodes.length, clients.length, letters));
    this.resize(layout);
    this.refreshMemo();
    this.labels.update(layout);

    const { stepMin } = this;
    const plot = {
      width: layout.plotWidth,
      margin: MARGIN,
      length: cursor.length,
      stepMin,
      endRoom: layout.plotWidth * (1 - FOLLOW_AT),
      atMs: (/** @type {number} */ index) => this.rows.atMs(cursor.branch, index, cursor.length),
    };
    this.fitShortRun(plot);
    let window = windowOf(view, plot);
    this.playheadX = this.findPlayhead(window);
    const shift = this.followShift(layout.plotWidth);
    if (shift !== 0) {
      if (Math.abs(shift) > layout.plotWidth) {
        view.anchor = cursor.index;
        view.anchorX = layout.plotWidth * 0.45;
      } else {
        view.anchorX -= shift;
      }
      window = windowOf(view, plot);
      this.playheadX = this.findPlayhead(window);
    }
    this.window = window;

    const { faults, violations, complete } = this.rows.eventful(cursor.branch, cursor.length);
    if (!complete) this.ask();
    const notes = (source.revealedUntil?.() ?? Infinity) === Infinity ? this.memo.notes : [];
    this.scene = sceneOf({
      window,
      layout,
      rows: this.rows,
      faults,
      violations,
      cursor,
      statuses: Array.from(source.records().statuses(cursor.branch, window.first)),
      operations: this.memo.operations,
      snapshot: this.memo.snapshot,
      notes,
      checks: source.run.frame.checks,
      flying: source.run.frame.messages,
      playheadX: this.playheadX,
      words: (words) => page.words(words),
      named: (ids) => source.named?.(ids) ?? "",
    });
    const status = this.findHover(window);
    draw(this.context, this.scene, layout, {
      colours: this.colours,
      playheadX: this.playheadX,
      atEnd: cursor.index >= cursor.length,
      spacing: stepWidth(0, view.zoom, stepMin),
      hover: this.hoverAction,
      grabbed: this.scrubbing,
      hoverMoment: status.moment,
      hoverX: status.moment >= 0 ? xOf(window, status.moment) : 0,
      window,
      actionName: (index) => page.t("timeline.action", { index }),
      next: cursor.index < cursor.length ? cursor.index : -2,
      states: source.states?.() ?? [],
      labelOf: (line) => source.label(line),
      timerName: (timer) => source.run.sheet.timers[timer]?.name ?? "",
      word: (key) => page.t(`timeline.${key}`),
      colon: page.t("page.colon"),
    });
    source.overlay?.()?.draw({
      context: this.context,
      scene: this.scene,
      layout,
      window,
      colours: this.colours,
      operations: this.memo.operations,
      hover: this.hoverBar,
    });
    this.say(status.text);
    this.overview.draw({
      branches: source.records().branches(),
      faults,
      violations: violations.filter((action) => action < cursor.length),
      notes,
      window,
      plotWidth: layout.plotWidth,
      colours: this.colours,
    });
    canvas.style.cursor = this.scrubbing ? "grabbing" : "";
  }

  /** @param {import("./layout.js").Layout} layout */
  resize(layout) {
    const { canvas, context } = this;
    const ratio = Math.min(3, devicePixelRatio || 1);
    const [width, height] = [Math.round(layout.width * ratio), Math.round(layout.height * ratio)];
    if (canvas.width !== width || canvas.height !== height) {
      canvas.width = width;
      canvas.height = height;
      canvas.style.width = `${layout.width}px`;
      canvas.style.height = `${layout.height}px`;
    }
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
  }

  /** The cursor, in a run that ends where a lesson has explained it to: what follows is to be guessed. */
  cursor() {
    const { cursor } = this.source.run.frame;
    return { ...cursor, length: Math.min(cursor.length, this.source.revealedUntil?.() ?? Infinity) };
  }

  /** @param {import("./time-scale.js").Window} window */
  findPlayhead(window) {
    const { index, length } = this.cursor();
    return playheadIn(window, { index, length, nowMs: this.source.nowMs(), zoom: this.view.zoom });
  }

  /** The scroll distance that brings the present moment into sight. @param {number} width */
  followShift(width) {
    const { index, branch } = this.source.run.frame.cursor;
    const moved = index !== this.seenIndex || branch !== this.seenBranch;
    this.seenIndex = index;
    this.seenBranch = branch;
    if (this.page.playback.playing && this.following)
      return shiftWhilePlaying(this.playheadX, width, prefersReducedMotion());
    return moved && !this.scrubbing ? shiftIntoSight(this.playheadX, width) : 0;
  }

  refreshMemo() {
    const { cursor } = this.source.run.frame;
    const key = `${cursor.branch} ${cursor.length} ${this.page.language} ${this.source.run.hasSource}`;
    const now = performance.now();
    if (key === this.memo.key || now - this.memo.at < this.memo.cost * 20) {
      if (key !== this.memo.key) setTimeout(() => this.ask(), this.memo.cost * 20);
      return;
    }
    const operations = this.source.records().operations(cursor.branch);
    const notes = this.source.records().notes();
    const snapshot = this.source.snapshotCut?.() ?? [];
    this.memo = { key, at: now, cost: performance.now() - now, operations, notes, snapshot };
  }

  /**
   * The thing under the pointer, in one line; otherwise the action that led here.
   * @param {import("./time-scale.js").Window} window
   * @returns {{ text: string, moment: number }}
   */
  findHover(window) {
    const { page, source, pointer, scene } = this;
    const { branch, index, length } = source.run.frame.cursor;
    this.hoverAction = -1;
    this.hoverBar = null;
    if (pointer && scene && pointer.x >= 0 && !this.scrubbing) {
      const found = hit(scene, pointer.x, pointer.y);
      if (found && "mark" in found) {
        const { text, index: moment } = found.mark;
        return { text: text || this.describe(branch, moment - 1), moment };
      }
      if (found && "bar" in found) {
        this.hoverBar = found.bar;
        return { text: found.bar.text + (source.overlay?.()?.tell(found.bar.place) ?? ""), moment: -1 };
      }
      const action = found ? found.action : momentAt(window, pointer.x) - 1;
      if (action >= 0 && action < length) {
        this.hoverAction = action;
        return { text: this.describe(branch, action), moment: action + 1 };
      }
    }
    return { text: index > 0 ? this.describe(branch, index - 1) : page.t("timeline.beginning"), moment: -1 };
  }

  /** @param {number} branch @param {number} action */
  describe(branch, action) {
    const ms = formatMs(this.rows.atMs(branch, action, this.source.run.frame.cursor.length));
    return `${ms} · ${action + 1} · ${this.tell(branch, action)}`;
  }

  /**
   * An action in words; what becomes of a message as the bar below says it, and all that it carries.
   * @param {number} branch @param {number} action
   */
  tell(branch, action) {
    const { page, source } = this;
    const line = this.scene?.lines.find((one) => one.action === action);
    const label = line && source.label(line);
    if (!label) return source.records().describe(branch, action);
    const fate = page.t(line.state === "lost" ? "bar.isLost" : "bar.arrives", {
      from: endpointName(source.run, line.from),
      to: endpointName(source.run, line.to),
      what: label.short,
    });
    const fields = label.fields.map(({ name, value }) => `${name} ${value}`.trim()).join(" · ");
    return `${fate} · ${label.kind}${fields ? ` (${fields})` : ""}`;
  }

  /** @param {string} text */
  say(text) {
    const { page, source, plot, status } = this;
    const { index, length, nowMs, branch } = source.run.frame.cursor;
    if (status.textContent !== text) {
      status.textContent = text;
      status.title = text;
    }
    const present = index > 0 ? this.tell(branch, index - 1) : page.t("timeline.beginning");
    plot.setAttribute("aria-label", page.t("timeline.label"));
    plot.setAttribute("aria-valuemax", String(length));
    plot.setAttribute("aria-valuenow", String(index));
    if (!page.playback.playing) {
      plot.setAttribute(
        "aria-valuetext",
        page.t("timeline.value", { ms: formatMs(nowMs), index, length, text: present }),
      );
    }
  }
}
