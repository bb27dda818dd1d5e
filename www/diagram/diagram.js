// Hosts the space-time diagram below the stage: its elements, its frames, and the meaning of input.

import { isCoreError } from "../core/errors.js";
import { canvasText } from "../drawing/backends/canvas.js";
import { hitTest } from "../drawing/backends/hit-test.js";
import { Surface } from "../drawing/backends/surface.js";
import { clamp } from "../drawing/geometry.js";
import { addHover, laneGrid, layoutDiagram } from "../drawing/layouts/diagram/layout.js";
import { SceneBuilder } from "../drawing/scene.js";
import { DIAGRAM } from "../drawing/sizes/diagram.js";
import { addWords } from "../i18n/i18n.js";
import { h } from "../lib/dom.js";
import { formatMs } from "../lib/duration.js";
import { prefersReducedMotion } from "../lib/theme.js";
import english from "../locale/en.diagram.js";
import { endpointName } from "../run/names.js";
import { html, render } from "../ui/html.js";
import { ContentReader } from "./content.js";
import { listen } from "./input.js";
import { laneNames } from "./names.js";
import { Overview } from "./overview.js";
import { Viewport } from "../drawing/layouts/diagram/viewport.js";

/** @import { Scene, Target } from "../drawing/scene.js" */

addWords(english, () => import("../locale/zh.diagram.js"));

const ZOOM_FACTOR = 1.5;

export class Diagram {
  viewport = new Viewport();
  /** @type {import("../drawing/geometry.js").Point | null} */
  pointer = null;
  playheadX = 0;
  isScrubbing = false;
  /** False after the user has scrolled away from the playhead. */
  isFollowing = true;
  /** @type {ContentReader | null} */
  #reader = null;
  /** @type {[branch: number, step: number] | null} */
  #pendingSeek = null;
  #shownCursor = "";
  #isDirty = false;
  #head = h("div", { class: "timeline-head" });
  #names = h("div", { class: "timeline-names" });

  /** @param {HTMLElement} host @param {import("../run/page.js").Page} page @param {import("./types.js").DiagramSource} source */
  constructor(host, page, source) {
    this.page = page;
    this.source = source;
    this.surface = new Surface(h("canvas", { "aria-hidden": "true" }), () => this.update());
    const slider = { class: "timeline-plot", role: "slider", tabindex: "0", "aria-valuemin": "0" };
    this.plot = h("div", slider, this.surface.canvas);
    this.scroller = h("div", { class: "timeline-scroll" }, this.plot, this.#names);
    this.overview = new Overview(this);
    host.append(h("div", { class: "timeline" }, this.#head, this.scroller, this.overview.root));

    page.on("open", () => this.reset());
    page.on("language", () => this.update());
    page.on("theme", () => [this.surface, this.overview.surface].forEach((surface) => surface.recolour()));
    page.on("play", () => (this.isFollowing = true));
    page.on(
      "tick",
      () => (this.#isDirty || page.playback.playing || this.#findPlayhead() !== this.playheadX) && this.#draw(),
    );
    listen(this);
    if (source.run.frame) this.reset();
  }

  /** Starts over, for another run. */
  reset() {
    this.#reader = new ContentReader(this.page, this.source);
    this.viewport = new Viewport();
    this.#shownCursor = "";
    this.#pendingSeek = null;
    this.isFollowing = true;
    this.update();
  }

  /** Draws at the next animation frame, unless the page's own frame comes first. */
  update() {
    if (!this.#isDirty) requestAnimationFrame(() => this.#isDirty && this.#draw());
    this.#isDirty = true;
  }

  /** Seeks at the next frame, so that a drag seeks once per frame. @param {number} branch @param {number} step */
  seekSoon(branch, step) {
    this.#pendingSeek = [branch, step];
    this.update();
  }

  /** @param {number} x */
  scrubTo(x) {
    const { branch, index } = this.source.run.frame.cursor;
    const step = this.viewport.stepAt(x);
    if (step !== index || this.#pendingSeek) this.seekSoon(branch, step);
  }

  /** @param {number} pixels @returns {boolean} true if the diagram moved */
  scroll(pixels) {
    if (!this.isReady || !this.viewport.scroll(pixels)) return false;
    this.isFollowing = false;
    this.update();
    return true;
  }

  /** @param {number} factor @param {number} x stays in place if it is in sight; otherwise the middle does */
  zoom(factor, x = this.playheadX) {
    const { width } = this.viewport;
    if (this.isReady) this.viewport.zoomAround(x === clamp(x, 0, width) ? x : width / 2, factor);
    this.update();
  }

  get isReady() {
    return this.#reader !== null && this.viewport.width > 0;
  }

  #findPlayhead() {
    return this.viewport.playheadX(this.source.run.frame.cursor.index, this.source.nowMs());
  }

  #draw() {
    const seek = this.#pendingSeek;
    this.#pendingSeek = null;
    this.#isDirty = false;
    if (seek) this.source.seek(...seek);
    try {
      if (this.#reader && this.scroller.clientHeight > 0) this.#show(this.#reader);
    } catch (error) {
      // A core that has panicked cannot be queried until another run is opened.
      this.#reader = null;
      if (!isCoreError(error)) this.page.fail(error);
    }
  }

  /** @param {ContentReader} reader */
  #show(reader) {
    const { page, source, viewport } = this;
    const { nodes, clients } = source.run.frame;
    const measurer = canvasText(page.language);
    const grid = laneGrid(this.scroller.clientHeight, nodes.length, clients.length);
    const nameWidths = [...nodes, ...clients].map(({ name }) => measurer.width(name, DIAGRAM.nameFont));
    this.scroller.style.setProperty("--name-width", `${Math.ceil(Math.max(...nameWidths))}px`);
    this.plot.style.minHeight = `${grid.minHeight}px`;
    const scene = new SceneBuilder(this.surface.measure(), measurer);
    const overviewSize = this.overview.surface.measure();
    this.#moveViewport(reader, scene.width);

    const { content, marks, isComplete } = reader.read(viewport);
    const layout = layoutDiagram(scene, {
      viewport,
      grid,
      content,
      cursor: reader.cursor,
      playheadX: this.playheadX,
      labelOf: source.label,
      t: page.t.bind(page),
    });
    const hovered = this.#hovered(scene.finish());
    if (hovered?.step) addHover(layout, hovered.step);
    source.overlay?.()?.addTo(layout, hovered);
    this.surface.show(scene.finish());
    this.overview.show(new SceneBuilder(overviewSize, measurer), marks);
    render(laneNames(page, source, grid), this.#names);
    this.#showTexts(reader, hovered);
    if (!isComplete) this.update();
  }

  /** @param {ContentReader} reader @param {number} width */
  #moveViewport({ cursor: { branch, index }, timing }, width) {
    const { viewport } = this;
    const wasVisible = this.playheadX === clamp(this.playheadX, 0, viewport.width);
    const needsReveal = this.#shownCursor !== `${branch} ${index}` || (wasVisible && width !== viewport.width);
    this.#shownCursor = `${branch} ${index}`;
    viewport.update(timing, width, this.isScrubbing);
    if (this.page.playback.playing && this.isFollowing)
      viewport.follow(index, this.source.nowMs(), !prefersReducedMotion());
    else if (needsReveal && !this.isScrubbing) viewport.reveal(index);
    this.playheadX = this.#findPlayhead();
  }

  /** The target under the pointer, or else the nearest step. @param {Scene} scene @returns {Target | undefined} */
  #hovered(scene) {
    const { pointer } = this;
    if (!pointer || pointer.x < 0 || this.isScrubbing) return undefined;
    return (
      hitTest(scene, pointer, DIAGRAM.hoverDistance)?.target ?? { type: "step", step: this.viewport.stepAt(pointer.x) }
    );
  }

  /** Fills the status line, and the slider's attributes. @param {ContentReader} reader @param {Target} [hovered] */
  #showTexts(reader, hovered) {
    const { page, source, plot } = this;
    const { index, length, nowMs } = source.run.frame.cursor;
    const step = hovered?.step ?? index;
    const prefix = step > 0 ? `${formatMs(reader.timing.msOf(step))} · ${step} · ` : "";
    let status = hovered?.text || prefix + this.#describe(reader, step);
    if (hovered?.type === "operation") status += source.overlay?.()?.remark(hovered.index) ?? "";
    /** @type {(sign: string, name: string, factor: number) => unknown} */
    const zoomButton = (sign, name, factor) =>
      html`<button type="button" aria-label=${name} title=${name} @click=${() => this.zoom(factor)}>${sign}</button>`;
    const head = html`
      <p class="timeline-status" title=${status}>${status}</p>
      <div class="timeline-tools">
        ${zoomButton("−", page.t("timeline.zoomOut"), 1 / ZOOM_FACTOR)}
        ${zoomButton("+", page.t("timeline.zoomIn"), ZOOM_FACTOR)}
      </div>`;
    render(head, this.#head);
    plot.setAttribute("aria-label", page.t("timeline.label"));
    plot.setAttribute("aria-valuemax", String(length));
    plot.setAttribute("aria-valuenow", String(index));
    if (page.playback.playing) return;
    const text = this.#describe(reader, index);
    plot.setAttribute("aria-valuetext", page.t("timeline.value", { ms: formatMs(nowMs), index, length, text }));
  }

  /** The action that leads to a step; for a message, also its fields. @param {ContentReader} reader @param {number} step */
  #describe(reader, step) {
    const { page, source } = this;
    if (step === 0) return page.t("timeline.beginning");
    const message = reader.messageAt(step);
    const label = message && source.label(message);
    if (!label) return source.records().describe(reader.cursor.branch, step - 1);
    const [from, to] = [message.from, message.to].map((endpoint) => endpointName(source.run, endpoint));
    const outcome = page.t(message.isLost ? "timeline.isLost" : "timeline.arrives", { from, to, what: label.short });
    const fields = label.fields.map(({ name, value }) => `${name} ${value}`.trim()).join(" · ");
    return `${outcome} · ${label.kind}${fields ? ` (${fields})` : ""}`;
  }
}
