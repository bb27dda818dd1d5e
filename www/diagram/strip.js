// Time as a strip below the stage: the whole branch at one width, its messages as fine lines, marks where
// something was told or broken, and the present moment to drag. It opens into the diagram.

import { fill, h, icon } from "../lib/dom.js";
import { colourOfPeriod, readColours } from "../lib/theme.js";
import { CLIENT_BASE } from "../core/types.js";
import { A, B, CODE, Code, SENT } from "../core/action-rows.js";
import { createEdge } from "./edge.js";
import { Rows } from "./rows.js";

/** @typedef {import("../run/run-page.js").RunPage} RunPage */
/**
 * @typedef {{load(): Promise<typeof import("./branch-buttons.js")>,
 *   open(show: (module: typeof import("./run-source.js")) => void): void}} DiagramLoader
 */

const PAD = 14;
/** The bars of who led, and the room below the lines for marks. */
const BAR = { y: 2.5, height: 15 };
/** The time of one frame that goes into finding the leaders of a long run. */
const LEADERS_MS = 4;
/** While a run plays, the strip moves a pixel or two in this time, and the frames belong to the stage. */
const PLAYING_MS = 100;
const TOP = 22;
const BOTTOM = 13;
/** Whoever presses so near to what broke means that moment. */
const NEAR_PX = 10;
/** A hand that moves so far drags. */
const DRAG_PX = 8;
/** The number of lines that show the density; more only cost time. */
const LINES_MAX = 2500;
/** A run that goes on gets new room in steps, so that the strip stands still between them. */
const GROWTH = 1.4;

/**
 * @param {HTMLElement} host
 * @param {RunPage} app
 * @param {DiagramLoader} loader
 */
export function createStrip(host, app, loader) {
  const strip = new Strip(host, app, loader);
  app.on("change", () => strip.ask());
  app.on("tick", () => strip.follow());
  app.on("open", () => strip.onOpen());
  // A verdict is drawn there: which operations cannot be put in an order.
  app.on("panel", (id) => strip.openFor(id === "consistency" && app.run.about.clients > 0));
  app.on(["theme", "language"], () => requestAnimationFrame(() => strip.refresh()));
}

class Strip {
  #frameAsked = 0;
  #drawnMs = 0;
  #key = "";
  /** The end of the strip, in actions. */
  #extent = 1;
  #recorded = 0;
  /** Kept, because to ask for it in a frame would lay the page out. */
  #size = [0, 0];
  /** @type {{past: HTMLCanvasElement, future: HTMLCanvasElement}} the lines in both their strengths */
  #lines = { past: h("canvas"), future: h("canvas") };
  #waysKey = "";
  /** @type {{update(): void} | null} */
  #diagram = null;
  #isOpen = false;
  #isDown = false;
  /** True if a panel has opened it. */
  #isLent = false;

  /** @param {HTMLElement} host @param {RunPage} app @param {DiagramLoader} loader */
  constructor(host, app, loader) {
    this.loader = loader;
    this.app = app;
    this.host = host;
    this.rows = new Rows(app.run.playground);
    this.colours = readColours();
    this.canvas = h("canvas", { "aria-hidden": "true" });
    this.branches = h("div", { class: "strip-branches", role: "group" });
    this.slider = h("div", { class: "strip-slider", role: "slider", tabindex: "0", "aria-valuemin": "0" }, this.canvas);
    this.button = h("button", { type: "button", class: "plain strip-open", "aria-expanded": "false" });
    this.button.addEventListener("click", () => this.toggle());
    this.strip = h("div", { class: "strip" }, this.slider, this.branches);
    this.edge = createEdge(host, () => this.toggle());
    fill(host, this.strip, this.button, this.edge);
    new ResizeObserver(() => {
      this.#size = [this.slider.clientWidth, this.slider.clientHeight];
      this.ask();
    }).observe(this.slider);
    this.#listen();
  }

  // ---- what happens outside

  onOpen() {
    this.#isDown = false;
    this.rows = new Rows(this.app.run.playground);
    this.#recorded = this.app.run.frame.cursor.length;
    this.#extent = Math.max(1, this.#recorded);
    this.refresh();
  }

  /** Draws everything anew. */
  refresh() {
    this.colours = readColours();
    this.#key = this.#waysKey = "";
    this.#name();
    this.ask();
  }

  ask() {
    this.#diagram?.update();
    this.#askFrame();
  }

  #askFrame() {
    if (this.#frameAsked || this.#isOpen) return;
    this.#frameAsked = requestAnimationFrame((wallMs) => {
      this.#frameAsked = 0;
      if (this.#isDown) return;
      if (this.app.playback.playing && wallMs - this.#drawnMs < PLAYING_MS) return this.#askFrame();
      this.#drawnMs = wallMs;
      try {
        this.#draw();
      } catch {
        // A core that went down is asked no more; that it did is said elsewhere.
        this.#isDown = true;
      }
    });
  }

  /** Only the diagram moves between two steps. */
  follow() {
    if (this.app.playback.playing) this.#diagram?.update();
  }

  /** Opens the diagram where a panel draws in it, and closes it after that. @param {boolean} isDrawnIn */
  openFor(isDrawnIn) {
    const isWide = matchMedia("(min-width: 861px)").matches;
    if (isWide && isDrawnIn !== this.#isOpen && (isDrawnIn || this.#isLent)) {
      this.toggle();
      this.#isLent = isDrawnIn;
    }
  }

  /** Opens the diagram in the place of the strip, or closes it. */
  toggle() {
    this.#isLent = false;
    const show = () => {
      this.#isOpen = !this.#isOpen;
      this.host.classList.toggle("tall", this.#isOpen);
      this.strip.hidden = this.#isOpen;
      this.#name();
      this.ask();
    };
    if (this.#diagram) show();
    else
      this.loader.open(({ createRunDiagram }) => {
        const room = h("div", { class: "diagram" });
        this.host.prepend(room);
        show();
        this.#diagram = createRunDiagram(room, this.app);
      });
  }

  #name() {
    const { app, button, slider } = this;
    const words = app.t(this.#isOpen ? "strip.close" : "strip.open");
    fill(button, icon(this.#isOpen ? "down" : "up"), h("span", { class: "wide-only" }, words));
    button.setAttribute("aria-label", words);
    button.setAttribute("aria-expanded", String(this.#isOpen));
    slider.setAttribute("aria-label", app.t("strip.label"));
    this.edge.setAttribute("aria-label", app.t("strip.edge"));
    // The keyboard opens the diagram by its button.
    this.edge.removeAttribute("tabindex");
    this.edge.setAttribute("aria-valuenow", String(this.host.offsetHeight));
    if (this.#isOpen) this.edge.tabIndex = 0;
  }

  // ---- input

  #listen() {
    const { app, slider } = this;
    let from = -1;
    let isDragged = false;
    const go = (/** @type {PointerEvent} */ event, isPress = false) => {
      const box = slider.getBoundingClientRect();
      const room = Math.max(1, box.width - 2 * PAD);
      const at = ((event.clientX - box.left - PAD) / room) * this.#extent;
      const { branch, index } = app.run.frame.cursor;
      const broken = isPress ? this.#violationNear(at, (NEAR_PX / room) * this.#extent) : undefined;
      const wanted = broken ?? Math.max(0, Math.min(this.#length(), Math.round(at)));
      if (wanted !== index) app.playback.seek(branch, wanted);
    };
    slider.addEventListener("pointerdown", (event) => {
      if (event.button !== 0) return;
      from = event.clientX;
      isDragged = event.pointerType !== "touch";
      if (!isDragged) return;
      slider.setPointerCapture(event.pointerId);
      go(event, true);
    });
    slider.addEventListener("pointermove", (event) => {
      if (from < 0) return;
      // A finger that only passes over it scrolls, and changes nothing.
      isDragged ||= Math.abs(event.clientX - from) > DRAG_PX;
      if (isDragged) go(event);
    });
    slider.addEventListener("pointerup", (event) => {
      if (from >= 0 && !isDragged) go(event, true);
      from = -1;
    });
    slider.addEventListener("pointercancel", () => (from = -1));
    slider.addEventListener("keydown", (event) => {
      const { branch, index } = app.run.frame.cursor;
      const to = { PageUp: index + 10, PageDown: index - 10, Home: 0, End: this.#length() }[event.key];
      const step = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 }[event.key];
      if (to === undefined && !step) return;
      event.preventDefault();
      event.stopPropagation();
      if (step) app.playback.step(/** @type {1 | -1} */ (step));
      else app.playback.seek(branch, Math.min(this.#length(), to ?? 0));
    });
  }

  /** The visible length of the branch: while a lesson tells it, what comes is to be guessed. */
  #length() {
    return Math.min(this.app.run.frame.cursor.length, this.app.lesson.revealedUntil);
  }

  /** The step of a violation within a distance. @param {number} at @param {number} distance */
  #violationNear(at, distance) {
    const { violations } = this.rows.eventful(this.app.run.frame.cursor.branch, this.#length());
    return violations
      .map((action) => action + 1)
      .filter((moment) => Math.abs(moment - at) <= distance)
      .sort((one, other) => Math.abs(one - at) - Math.abs(other - at))[0];
  }

  // ---- drawing

  #draw() {
    const { app, canvas } = this;
    if (!app.run.frame) return;
    const { branch, index } = app.run.frame.cursor;
    const length = this.#length();
    const [width, height] = this.#size;
    if (width < 2 * PAD || height < TOP + BOTTOM) return;
    if (length <= this.#recorded) this.#extent = Math.max(1, this.#recorded);
    while (length > this.#extent) this.#extent = Math.ceil(this.#extent * GROWTH + 20);
    const x = (/** @type {number} */ at) => PAD + (at / this.#extent) * (width - 2 * PAD);
    const bottom = height - BOTTOM;
    const ratio = Math.min(3, devicePixelRatio || 1);
    const key = [branch, length, this.#extent, width, height, ratio, index < length].join();
    if (key !== this.#key) {
      this.#key = key;
      this.#drawLines(width, height, ratio, x, bottom, length);
    }
    const context = sized(canvas, width, height, ratio);
    const now = x(index);
    const { past, future } = this.#lines;
    const cut = Math.round(now * ratio);
    context.setTransform(1, 0, 0, 1, 0, 0);
    if (cut > 0) context.drawImage(past, 0, 0, cut, past.height, 0, 0, cut, past.height);
    if (cut < future.width)
      context.drawImage(future, cut, 0, future.width - cut, future.height, cut, 0, future.width - cut, future.height);
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    this.#drawLeaders(context, x, index, length);
    this.#drawMarks(context, x, bottom, length);
    context.fillStyle = this.colours.ink;
    context.fillRect(now - 1.25, TOP, 2.5, height - TOP);
    context.beginPath();
    context.arc(now, TOP + 1, 5, 0, 2 * Math.PI);
    context.fill();
    context.strokeStyle = this.colours.panel;
    context.lineWidth = 1.5;
    context.stroke();
    this.#showWays(branch, x, width);
    this.#tell(index, length);
  }

  /**
   * @param {number} width @param {number} height @param {number} ratio
   * @param {(index: number) => number} x
   * @param {number} bottom
   * @param {number} length
   */
  #drawLines(width, height, ratio, x, bottom, length) {
    const { app, colours } = this;
    const lanes = app.run.frame.nodes.length;
    const top = TOP;
    const y = (/** @type {number} */ node) => top + (lanes < 2 ? 0.5 : node / (lanes - 1)) * (bottom - top);
    const every = Math.ceil(length / LINES_MAX);
    const path = new Path2D();
    this.rows.each(app.run.frame.cursor.branch, 0, length, length, (data, offset, index) => {
      const [from, to] = [data[offset + A], data[offset + B]];
      if (data[offset + CODE] !== Code.DELIVER || index % every !== 0 || from >= CLIENT_BASE || to >= CLIENT_BASE)
        return;
      path.moveTo(x(data[offset + SENT]), y(from));
      path.lineTo(x(index + 1), y(to));
    });
    const rails = new Path2D();
    for (let node = 0; node < lanes && lanes <= 12; node++) {
      rails.moveTo(PAD, y(node));
      rails.lineTo(width - PAD, y(node));
    }
    // Many lines that cross are each fainter, or they would come to a dark bar.
    const share = Math.min(1, Math.max(0.25, ((width - 2 * PAD) / this.#extent / 6) * (5 / Math.max(5, lanes))));
    for (const [canvas, colour, strength] of /** @type {const} */ ([
      [this.#lines.past, colours.ink, 0.8 * share],
      [this.#lines.future, colours.soft, 0.4 * Math.sqrt(share)],
    ])) {
      const context = sized(canvas, width, height, ratio);
      context.lineWidth = 1;
      context.strokeStyle = colours.line;
      context.stroke(rails);
      context.lineWidth = 0.9;
      context.globalAlpha = strength;
      context.strokeStyle = colour;
      // At the end of a run, no line lies in the future.
      if (canvas === this.#lines.past || app.run.frame.cursor.index < length) context.stroke(path);
    }
  }

  /**
   * The leaders over time, each bar in the colour of its term and with its number.
   * @param {CanvasRenderingContext2D} context
   * @param {(index: number) => number} x
   * @param {number} present
   * @param {number} length
   */
  #drawLeaders(context, x, present, length) {
    const { app, colours } = this;
    context.font = "12px system-ui, -apple-system, 'Segoe UI', Roboto, 'Noto Sans', 'Noto Sans CJK SC', sans-serif";
    context.textBaseline = "middle";
    context.lineWidth = 0.8;
    const deadline = performance.now() + LEADERS_MS;
    let leaders;
    do leaders = app.run.playground.leaderSpans(length);
    while (!leaders.isComplete && performance.now() < deadline);
    if (!leaders.isComplete) this.ask();
    for (const { node, role, period, from, to } of leaders.spans) {
      const left = x(from);
      const width = Math.max(3, x(to) - left);
      // Without a colour and without room for words, a bar says nothing.
      if (period === 0 && width < 80) continue;
      context.globalAlpha = from > present ? 0.55 : 1;
      context.beginPath();
      context.roundRect(left, BAR.y, width, BAR.height, 4);
      context.fillStyle = colourOfPeriod(colours, period);
      context.strokeStyle = colours.ink;
      context.fill();
      context.stroke();
      context.globalAlpha = 1;
      context.fillStyle = colours.ink;
      const time = period > 0 ? `${app.run.sheet.period} ${period}` : "";
      // “writer · write 1” would say one thing twice.
      const named = time && role.startsWith(app.run.sheet.period) ? "" : role;
      const words = [app.t("strip.leader", { node, role: named, time }), time, String(period || "")]
        .map((text) => text.replace(/[ ·]+$/, ""))
        .find((text) => text && context.measureText(text).width < width - 9);
      if (words) context.fillText(words, left + 5, BAR.y + BAR.height / 2 + 0.5);
    }
  }

  /**
   * Sentences as small flags, what broke as a diamond.
   * @param {CanvasRenderingContext2D} context
   * @param {(index: number) => number} x
   * @param {number} bottom
   * @param {number} length
   */
  #drawMarks(context, x, bottom, length) {
    const { app, colours } = this;
    const y = bottom + 7;
    context.fillStyle = colours.client;
    context.lineWidth = 1;
    const notes = app.lesson.revealedUntil === Infinity ? app.run.playground.notes() : [];
    for (const { index } of notes) {
      context.beginPath();
      context.arc(x(index), y - 1, 3, 0, 2 * Math.PI);
      context.fill();
    }
    const { violations, complete } = this.rows.eventful(app.run.frame.cursor.branch, length);
    if (!complete) this.ask();
    context.fillStyle = colours.bad;
    context.strokeStyle = colours.panel;
    for (const action of violations) {
      const at = x(action + 1);
      context.beginPath();
      context.moveTo(at, y - 7);
      context.lineTo(at + 5.5, y - 1);
      context.lineTo(at, y + 5);
      context.lineTo(at - 5.5, y - 1);
      context.closePath();
      context.fill();
      context.stroke();
    }
  }

  /**
   * The ways to other branches stand where those leave.
   * @param {number} present
   * @param {(index: number) => number} x
   * @param {number} width
   */
  #showWays(present, x, width) {
    const { app } = this;
    const { branches } = app.run.frame.cursor;
    const key = `${present} ${branches} ${this.#extent} ${width} ${app.language}`;
    if (key === this.#waysKey) return;
    this.#waysKey = key;
    if (branches < 2) return void fill(this.branches);
    // A failure is reported when an overlay is asked for.
    this.loader.load().then(
      ({ showBranchButtons }) => key === this.#waysKey && showBranchButtons(this.branches, app, x, width),
      () => (this.#waysKey = ""),
    );
  }

  /** @param {number} index @param {number} length */
  #tell(index, length) {
    const { app, slider } = this;
    slider.setAttribute("aria-valuemax", String(length));
    slider.setAttribute("aria-valuenow", String(index));
    if (!app.playback.playing) slider.setAttribute("aria-valuetext", app.t("bar.actionOf", { index, length }));
  }
}

/**
 * An empty canvas of that size, to be drawn on in px.
 * @param {HTMLCanvasElement} canvas @param {number} width @param {number} height @param {number} ratio
 */
function sized(canvas, width, height, ratio) {
  const [w, high] = [Math.round(width * ratio), Math.round(height * ratio)];
  if (canvas.width !== w || canvas.height !== high) [canvas.width, canvas.height] = [w, high];
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.clearRect(0, 0, width, height);
  return context;
}
