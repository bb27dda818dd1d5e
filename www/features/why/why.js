// "Why did it break?": the analysis of one violation, shown in place of the stage. It stays while the user plays
// escapes (continuations that avoid the violation) or reads code, and ends when another run is opened.

import { fetchMore } from "../../core/engine.js";
import { withNames } from "../../core/node-names.js";
import { canvasText } from "../../drawing/backends/canvas.js";
import { axisLength, whyLayout } from "../../drawing/layouts/why/why.js";
import { h } from "../../lib/dom.js";
import { printScaled } from "../../lib/print.js";
import { fileName, saveFile } from "../../lib/save.js";
import { prefersReducedMotion } from "../../lib/theme.js";
import { throttle } from "../../lib/throttle.js";
import { addStyles } from "../../lib/workers.js";
import { loadSentences } from "../../run/sentences.js";
import { html, render } from "../../ui/html.js";
import { viewHistory, WHY } from "../../ui/view-history.js";
import { Analysis } from "./analysis.js";
import { headlineView, outcomeView } from "./answer.js";
import { createPlot } from "./plot.js";
import { RunPair } from "./run-pair.js";
import { toolbar } from "./toolbar.js";
import { analysisText } from "./words.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../run/run.js").Headline} Headline */

const REDRAW_MS = 200;
const WIDTH_MIN = 280;
/** The picture's height in a narrow view, which scrolls as a whole. */
const NARROW_HEIGHT = { chart: 400, lanes: 240 };

/** Fetches what a view needs. English stands in for words that cannot be fetched. @param {App} app */
export const prepare = (app) => Promise.all([addStyles("features/why/why.css"), fetchMore(), loadSentences(app)]);

export class WhyView {
  /**
   * The notice that a continuation without the violation is being searched for, or that none was found.
   * @type {{key: "why.escaping" | "why.noEscape", step: number} | null}
   */
  notice = null;
  /** @type {import("../../../crates/web/types/why.js").WhyDiagram | null} */
  diagram = null;
  isEnded = false;
  #host = h("section", { id: "why", tabindex: -1, hidden: true });
  #plot = createPlot(
    (column) => this.#describe(column),
    (step) => this.playEscape(step),
  );
  #frame = h("div", { class: "why-frame" }, this.#plot.element);
  #updateSoon = throttle(
    () => this.#update(),
    () => (this.analysis.state === "running" ? REDRAW_MS : 0),
  );
  #resizing = new ResizeObserver(this.#updateSoon);
  #pair;
  #listeners;
  /** The first run of the report is opened once; after that the user chooses. */
  #hasSelected = false;
  #isSelecting = false;
  #isDownloading = false;
  /** True if Close has stopped the analysis, which then continues when it is shown again. */
  #isSuspended = false;
  /**
   * The escapes (continuations that avoid the violation) that have been added as branches. `step` is null for the
   * replay with the missing rule switched on.
   * @type {{run: number, step: number | null, branch: number, from: number, length: number, summary: import("../../i18n/phrase.js").Phrase}[]}
   */
  #escapes = [];
  /** Whether the closest escape of a run exists, by the run's index. @type {Map<number, boolean>} */
  #hasEscape = new Map();
  /** This view's headline, and the one that it covers. @type {{own: Headline | null, covered: Headline | null}} */
  #headlines = { own: null, covered: null };
  /** Pictures are requested one at a time, and again if anything has changed meanwhile. */
  #isDrawing = false;
  #isOutdated = false;
  #leaveEntry = () => {};

  /** @param {App} app @param {string} property empty for the first violation */
  constructor(app, property) {
    this.app = app;
    this.property = property;
    this.hasSource = app.run.hasSource;
    this.analysis = new Analysis(app.run.playground.text(), property, this.#updateSoon);
    this.#pair = new RunPair(app);
    this.#listeners = [
      app.on("open", () => this.#pair.isSwitching || this.end()),
      app.on("language", this.#updateSoon),
      app.on("headline", () => this.#showHeadline()),
      app.on("act", () => this.#hide()),
      app.on("refresh", () => app.playback.playing || this.#plot.follow(app.run.frame.cursor.index)),
      app.on(["change", "play"], () => {
        if (app.playback.playing || !this.#isOnBranch) this.#hide();
        this.#showHeadline();
      }),
    ];
    this.#host.addEventListener("keydown", ({ key }) => key === "Escape" && !app.panels.current && this.close());
    this.#resizing.observe(this.#frame);
    document.getElementById("stage")?.after(this.#host);
    printScaled(this.#host);
  }

  /** The index of the open run among the report's runs; -1 until the report contains it. */
  get runIndex() {
    return this.analysis.report?.runs.findIndex(({ isReduced }) => isReduced === this.#pair.isReduced) ?? -1;
  }

  get run() {
    return this.analysis.report?.runs[this.runIndex];
  }

  /** The main change of the decisive step, as a clause of the headline. */
  get markedClause() {
    const { playground } = this.app.run;
    const marked = this.#isOnBranch && playground.sentence(this.diagram?.decisiveStep ?? 0)?.marked;
    return marked ? withNames(playground, marked) : "";
  }

  /** True once an escape from the open run has been found. None is offered before. */
  get hasEscape() {
    return this.#hasEscape.get(this.runIndex) === true;
  }

  get original() {
    return this.#pair.original;
  }

  get isSwitching() {
    return this.#pair.isSwitching;
  }

  get #isOnBranch() {
    return this.app.run.frame.cursor.branch === this.#pair.branch;
  }

  /** True if this is the analysis of a property on the present branch. @param {string} property */
  explains(property) {
    const { state, report } = this.analysis;
    return state !== "failed" && this.#isOnBranch && [this.property, report?.property].includes(property);
  }

  show() {
    const { app } = this;
    app.panels.show("");
    this.#goToViolation();
    app.playback.invite(false);
    if (this.#host.hidden) this.#leaveEntry = viewHistory(app).enter(WHY, (keepsRun) => this.#onBack(keepsRun));
    this.#host.hidden = false;
    app.panels.setWhy(this);
    if (this.#isSuspended) this.analysis.setRunning(true);
    this.#isSuspended = false;
    this.#update();
    this.#host.focus({ preventScroll: true });
  }

  #goToViolation() {
    const { lesson, playback, run } = this.app;
    // In a lesson, keep the cursor where it is: seeking would return the lesson to an earlier step.
    const stays = !this.run || (lesson.id && this.#isOnBranch);
    playback.seek(this.#pair.branch, stays ? run.frame.cursor.index : this.run.length);
  }

  #hide() {
    if (this.#host.hidden) return;
    if (this.#host.contains(document.activeElement)) document.getElementById("bar")?.focus({ preventScroll: true });
    this.#host.hidden = true;
    this.#leaveEntry();
    this.app.panels.setWhy(null);
    this.notice = null;
    this.app.changed();
  }

  /**
   * Handles the browser's Back button. The history entry that it leads to names the original run, so the reduced run
   * must not stay open.
   * @param {boolean} keepsRun
   */
  #onBack(keepsRun) {
    if (keepsRun && this.#pair.isReduced) {
      this.#pair.switch().catch(this.analysis.fail);
      this.diagram = null;
      this.#hasSelected = false;
    }
    this.close();
  }

  close() {
    this.#isSuspended = this.analysis.state === "running";
    this.analysis.setRunning(false);
    this.#hide();
  }

  end() {
    if (this.isEnded) return;
    this.isEnded = true;
    this.#hide();
    this.#escapes = [];
    this.#showHeadline();
    for (const off of this.#listeners) off();
    this.#resizing.disconnect();
    this.#host.remove();
    this.analysis.end();
    this.#pair.end();
  }

  /** Opens a run of the report on the page. @param {number} index */
  async selectRun(index) {
    if (this.#isSelecting) return;
    this.#isSelecting = true;
    try {
      if (index !== this.runIndex) {
        const text = await this.analysis.scenario(index);
        // A view that was closed meanwhile must not replace the run.
        this.#hasSelected = !this.#host.hidden;
        if (this.#host.hidden) return;
        if (!(await this.#pair.switch(text))) return this.end();
      }
    } finally {
      this.#isSelecting = false;
    }
    this.notice = this.diagram = null;
    this.#goToViolation();
    this.#update();
  }

  /** @param {number} step */
  showCode(step) {
    this.app.playback.seek(this.#pair.branch, step);
    this.app.panels.show("code", { at: "handler" });
  }

  /** Opens the code of the violated property. A liveness violation shows only at the end of its run. */
  showViolation() {
    const { app, analysis, run } = this;
    app.playback.seek(this.#pair.branch, run?.length ?? 0);
    if (analysis.report?.property === "liveness") app.playback.seek(this.#pair.branch, app.run.frame.cursor.length);
    app.panels.show("code", { at: "invariant" });
  }

  /**
   * Saves the analysis as a file. The file includes the chart, so random continuations are sampled first. Stop, Close
   * and hiding the chart cancel the download.
   */
  async download() {
    const { app, analysis } = this;
    if (this.#isDownloading) return;
    // After Stop, the file has the chart as it is shown.
    if (analysis.state !== "stopped" || !analysis.hasChart) {
      this.#isDownloading = true;
      analysis.setChart(true);
      await analysis.settled();
      this.#isDownloading = false;
      if (analysis.state !== "done" || !analysis.hasChart) return;
    }
    const markup = await analysis.translated("picture", { run: this.runIndex }, (text) => analysisText(app, text));
    const name = fileName(app.words(app.run.about.title), app.run.descriptor.id);
    saveFile(`${name}-why.svg`, new Blob([markup], { type: "image/svg+xml" }));
  }

  /** @param {number} step */
  playEscape(step) {
    if (!this.#playBranch(step)) this.#findEscape(step).catch(this.analysis.fail);
  }

  /** @param {import("../../../crates/web/types/why.js").Remedy} remedy */
  replayWith({ rule, from, outcome }) {
    if (this.#playBranch(null)) return;
    this.app.guard(() => {
      this.app.run.playground.replayWith(rule, from);
      this.#addBranch(null, from, outcome);
    });
  }

  /** @param {number} step */
  async #findEscape(step) {
    const notice = (this.notice = { key: /** @type {const} */ ("why.escaping"), step });
    this.#update();
    const found = await this.analysis.escape(this.runIndex, step);
    if (this.notice !== notice) return;
    if (!found) {
      this.notice = { key: "why.noEscape", step };
      return this.#update();
    }
    this.app.run.playground.branchLike(found.text, found.from);
    this.#addBranch(step, found.from, found.summary);
  }

  /** Records the run's new branch as an escape, and plays it. @param {number | null} step @param {number} from @param {import("../../i18n/phrase.js").Phrase} summary */
  #addBranch(step, from, summary) {
    this.app.run.markModified();
    const { branch, length } = this.app.run.playground.cursor();
    this.#escapes.push({ run: this.runIndex, step, branch, from, length, summary });
    this.#playBranch(step);
  }

  /**
   * Plays the branch that avoids the violation from this step. Returns false if no such branch has been added yet.
   * @param {number | null} step
   */
  #playBranch(step) {
    const { app } = this;
    const escape = this.#escapes.find((known) => known.run === this.runIndex && known.step === step);
    if (!escape) return false;
    this.#hide();
    app.playback.seek(escape.branch, escape.from);
    if (prefersReducedMotion() || app.run.isAtManualEnd) app.playback.invite();
    else app.playback.play();
    return true;
  }

  /** @param {import("../../drawing/layouts/why/why.js").WhyColumn} column */
  #describe({ step, text }) {
    const { app, run } = this;
    const sampled = this.analysis.hasChart ? run : undefined;
    const share = sampled?.curve.find((one) => one.step === step);
    const distance = sampled?.distances.find((one) => one.step === step);
    return [
      app.t("why.step", { step, text: analysisText(app, text) }),
      share && app.t("why.share", share),
      distance && app.t(distance.isExact ? "why.distance" : "why.distanceBound", { count: distance.steps }),
    ]
      .filter(Boolean)
      .join(" · ");
  }

  /** Shows as the headline the summary of the escape (the continuation that avoids the violation) on the stage. */
  #showHeadline() {
    const { app } = this;
    const { headline, frame } = app.run;
    const headlines = this.#headlines;
    const isOwn = headline !== null && headline === headlines.own;
    if (!isOwn) headlines.covered = headline;
    // An escape's summary does not apply to steps that were added to its branch later.
    const escape = this.#escapes.find(
      ({ run, branch, length }) =>
        run === this.runIndex && branch === frame.cursor.branch && frame.cursor.index <= length,
    );
    const words = !headlines.covered && escape && analysisText(app, escape.summary);
    if (words ? isOwn && headline.words === words : !isOwn) return;
    headlines.own = words ? { words, mood: "ok" } : null;
    app.run.setHeadline(headlines.own ?? headlines.covered);
  }

  #update() {
    const { app, analysis } = this;
    if (this.#host.hidden || this.#isSelecting) return;
    if (analysis.state === "healthy") {
      this.end();
      return app.toast(app.t("why.healthy"));
    }
    if (this.run && !this.#hasSelected) {
      this.#hasSelected = true;
      // Opening another run would end a lesson.
      return void this.selectRun(app.lesson.id ? this.runIndex : 0).catch(analysis.fail);
    }
    this.#host.setAttribute("aria-label", app.t("why.ask"));
    this.#plot.element.setAttribute("aria-label", app.t("why.plot"));
    this.#render();
    this.#showHeadline();
    this.#draw().catch(analysis.fail);
  }

  #render() {
    const parts = [headlineView(this), this.#frame, outcomeView(this), toolbar(this)];
    render(html`<div class="why-page">${parts}</div>`, this.#host);
  }

  async #draw() {
    const { app, analysis } = this;
    const { state, isExplained } = analysis;
    if (this.run && state !== "failed") {
      this.#isOutdated = this.#isDrawing;
      if (this.#isDrawing) return;
      this.#isDrawing = true;
      const width = Math.max(WIDTH_MIN, this.#frame.clientWidth);
      const target = { run: this.runIndex, width: axisLength(width), chart: analysis.hasChart };
      const diagram = await analysis.translated("diagram", target, (text) => analysisText(app, text));
      if (this.isEnded) return;
      this.diagram = target.run === this.runIndex ? diagram : null;
      this.#render();
      const isWide = getComputedStyle(this.#frame).overflowY === "auto";
      const height = isWide ? this.#frame.clientHeight : NARROW_HEIGHT[target.chart ? "chart" : "lanes"];
      this.#plot.show(whyLayout(diagram, { width, height, hasChart: target.chart }, canvasText(app.language)));
      if (isExplained && diagram.steps > 0 && !this.#hasEscape.has(target.run)) {
        this.#hasEscape.set(target.run, (await analysis.escape(target.run, diagram.escapeStep)) !== null);
        if (this.isEnded) return;
        this.#render();
      }
      this.#isDrawing = false;
      if (this.#isOutdated) this.#updateSoon();
    }
    this.#host.dataset.state = state;
  }
}
