// The contents of an embedded run's shadow root (title, figure, caption and control bar), and the code that connects
// them to the custom element.

import { prefersReducedMotion } from "../lib/theme.js";
import { nodeName } from "../run/names.js";
import { isCoreError, isLost, lostKeys, whyOf } from "../core/errors.js";
import { isOutdated, reload } from "../lib/build.js";
import { fill, h, icon } from "../lib/dom.js";
import { callCoreAsync } from "../core/engine.js";
import { fetchWords, pick, attachTranslator, translate } from "../i18n/i18n.js";
import { Stage } from "../stage/stage.js";
import { captionNodes } from "../ui/caption.js";
import { fitCaption } from "../ui/fit-caption.js";
import { createProgress } from "../ui/progress.js";
import { manualLink, topicOf } from "../ui/manual.js";
import { createBar } from "./bar.js";
import { Embedded } from "./embedded.js";
import { Growth } from "./growth.js";
import { schemeOf, watchHostTheme } from "./host-theme.js";
import { addInteraction, onPageKey } from "./interaction.js";
import { fetchModule } from "./module.js";
import { createOpenLink } from "./open-link.js";
import { fillBehindPoster, posterOf } from "./poster.js";

/** @typedef {import("./attributes.js").EmbedOptions} EmbedOptions */
/** @typedef {{index: number, length: number, ms: number, playing: boolean, protocol: string, title: string,
 *   words: string, action: string, violated: string[], taken: boolean}} State where a run stands; `taken` once the
 *   reader has made it their own */

/** The width and the height, in pixels, below which some of the elements around the figure are left out. */
const NARROW = 520;
const LOW = 360;
/** From this width up the code stands beside the picture. */
const WIDE = 860;
/** The figure's preferred height: a fraction of its width, within a minimum and a maximum in pixels. */
const PICTURE = { perWidth: 0.6, least: 250, most: 420 };
/** The assumed width in pixels of a Latin letter and of a Chinese character, whatever font the reader has. */
const LETTER = 7.8,
  SIGN = 14.2;
/** The horizontal space, in pixels, that a line of the caption cannot use for text. */
const BESIDE = 20;
const LINES = { least: 2, most: 5 };
/** The number of letters in a typical caption of a step. A longer caption gets a smaller font. */
const SENTENCE_LETTERS = 110;
/** During playback, the intervals between change events and between updates of the screen reader's node list. */
export const NOTIFY_EVERY_MS = 250;
const NAMED_EVERY_MS = 1500;

/** The options whose change opens the run anew. @param {EmbedOptions} options */
const sourceKey = ({ source, at, module }) => JSON.stringify([source, at, module]);

export class Player {
  #app = new Embedded((error) => this.#showError(error));
  #closing = new AbortController();
  #visible = true;
  /** True if playback resumes when the element becomes visible again. */
  #waits = false;
  #notifiedMs = 0;
  #namedMs = 0;
  #source = "";
  /** The source whose table is shown. */
  #tableSource = "";
  #captionKey = "";
  /** The sentences that the run has. @type {import("../core/types.js").Words[]} */
  #notes = [];
  /** Null until the code is asked for. @type {Promise<void> | null} */
  #codeLoading = null;
  /** Null until a table of designs is asked for. @type {Promise<import("./designs.js").EmbeddedTable> | null} */
  #tableLoading = null;
  /** True if an answer's page embeds the run, with the attribute `data-bare`; see bare.css. */
  #isBare;
  /** Called when a run has been opened, before `consensus-ready` is sent to the host page. */
  whenOpen = () => {};

  /**
   * @param {HTMLElement} element
   * @param {HTMLElement} frame
   * @param {EmbedOptions} options
   */
  constructor(element, frame, options) {
    this.element = element;
    this.frame = frame;
    this.options = options;
    this.#isBare = "bare" in element.dataset;
    const app = this.#app;
    if (this.#isBare) app.confine();
    void app.useLanguage(options.language);
    this.title = h("span", { class: "title", part: "title" });
    this.away = createOpenLink(app, element.dataset.answer);
    this.head = h("div", { class: "head", part: "head" }, this.title, this.away);
    this.diagnostics = h("ul", { class: "complaints", part: "complaints", role: "alert", hidden: true });
    this.error = h("div", { class: "error", part: "trouble", role: "alert", hidden: true });
    this.picture = h("div", { class: "stage", part: "stage" });
    this.sentence = h("p", { class: "sentence", part: "sentence", "aria-live": "polite" });
    this.back = h("button", {
      type: "button",
      class: "back",
      part: "button",
      hidden: true,
      onclick: () => void this.goBack(),
    });
    this.saying = h("div", { class: "saying" }, this.sentence, this.back);
    this.room = h("div", { class: "room" }, this.saying);
    this.nodes = h("ul", { class: "unseen" });
    this.bar = h("div", { class: "bar", part: "bar", role: "toolbar" });
    this.program = h("pre", { class: "program", part: "program", role: "group", tabindex: "0", hidden: true });
    this.code = h("div", { class: "code", part: "code", hidden: true });
    // Below the frame, which so keeps the height of a run.
    this.table = h("div", { class: "design-table", part: "table", hidden: true });
    frame.after(this.table);
    this.parts = [
      this.head,
      this.diagnostics,
      this.error,
      this.picture,
      this.nodes,
      this.room,
      this.bar,
      this.program,
      this.code,
    ];
    this.removePoster = fillBehindPoster(frame, this.parts);
    this.stage = new Stage(this.picture, app, app.run, { watched: true, label: "embed.stage" });
    this.stage.hidesIdleNodes = this.#isBare;
    this.growth = new Growth(frame, this.stage, this.saying);
    app.on("layout", () => this.growth.fitFigure());
    addInteraction(this.stage, app, /** @type {ShadowRoot} */ (frame.getRootNode()), this.#closing.signal);
    app.on("draw", () => this.stage.layout && this.#drawn());
    createBar(this.bar, app, () => /** @type {import("./element.js").ConsensusPlayground} */ (element).play());
    createProgress(frame, app, this.#closing.signal);
    app.on("omitted", () => {
      this.#showMoment();
      app.changed();
    });
    app.on("open", () => this.#relabel());
    app.on("language", () => this.#relabel());
    app.on("title", () => this.#showTitle());
    app.on("play", () => this.#notify(true));
    app.on("change", () => {
      this.#showMoment();
      this.#notify(!app.playback.playing);
    });
    this.#watch();
    this.#applyOptions();
    this.#name();
    frame.ariaBusy = "true";
  }

  /**
   * Shows the scenario's title and summary while the core is still loading.
   * @param {string | null} text the scenario's
   */
  announce(text) {
    const app = this.#app;
    if (app.closed || app.run.playground || text === null) return;
    this.title.textContent = pick(app.language, headerWords(text, "title"));
    this.#showCaption({ text: pick(app.language, headerWords(text, "about")) });
    this.#notes = [...text.matchAll(/^(?:about|note)(\.zh)? (.+)$/gm)].map(([, isChinese, words]) =>
      isChinese ? { zh: words } : { en: words },
    );
    this.#makeRoom();
  }

  // ---- methods that the element forwards to

  async open() {
    const { options } = this;
    const app = this.#app;
    const source = (this.#source = sourceKey(options));
    this.#setFailed(false);
    try {
      if (!options.source) throw { kind: "text", code: "no-source", message: app.t("embed.expected.something") };
      if (options.module) await fetchModule(app, options.module);
      if (app.closed || source !== this.#source) return;
      await app.openSource(options);
    } catch (error) {
      await attachTranslator(app, app);
      if (!app.closed && source === this.#source) this.#showError(error);
      return;
    }
    await Promise.all([this.#showProgram(), this.#showTable()]);
    await app.caption.loading;
    if (app.closed || !app.run.playground) return;
    // An iframe outside the viewport gets no animation frames, but may be printed.
    this.#showMoment();
    app.guard(() => this.stage.render());
    if (this.stage.layout) this.#drawn();
    this.whenOpen();
    if (app.closed) return;
    this.#send("consensus-ready", this.state());
    if (!options.autoplay || prefersReducedMotion()) return;
    // Only the reader continues a manual run beyond its recording.
    if (app.run.isAtManualEnd) this.seek(0);
    if (!app.run.isAtManualEnd) this.play();
  }

  /**
   * Follows a change of attributes; only another source or moment begins anew.
   * @param {EmbedOptions} options
   */
  async apply(options) {
    this.options = options;
    const app = this.#app;
    const { language } = options;
    if (language !== app.language) {
      await fetchWords(language).catch(() => {});
      if (app.closed) return;
      await app.useLanguage(language);
      if (app.closed) return;
    }
    this.#applyOptions();
    if (this.#source !== sourceKey(options)) await this.open();
    else await Promise.all([this.#showProgram(), this.#showTable()]);
  }

  async #showTable() {
    const app = this.#app;
    if (app.closed || !app.run.playground) return;
    const { isTable, isCell } = app.run.frame.figure;
    // The table stays visible when the reader opens the run of one of its cells.
    const isWanted = this.options.table ?? (isTable && (!isCell || this.#tableSource === this.#source));
    this.table.hidden = !isWanted;
    if (!isWanted && !this.#tableLoading) return;
    this.#tableSource = isWanted ? this.#source : "";
    try {
      this.#tableLoading ??= import("./designs.js").then(({ addTable }) => addTable(this.table, app));
      await (await this.#tableLoading).show(isWanted);
    } catch (error) {
      this.#tableLoading = null;
      if (!app.closed) this.#showError(error);
    }
  }

  async #showProgram() {
    const app = this.#app;
    try {
      const text = await callCoreAsync(
        () => (this.options.program && !this.options.code && !app.closed && app.run.playground?.program()) || "",
      );
      this.program.textContent = text;
      this.program.hidden = text === "";
      if (this.options.code) await this.#loadCode();
      this.code.hidden = !this.options.code;
      app.changed();
    } catch (error) {
      if (!app.closed) this.#showError(error);
    }
  }

  #loadCode() {
    this.#codeLoading ??= import("./code.js").then(({ addCode }) =>
      addCode(this.code, this.#app, () => !this.stage.watched),
    );
    this.#codeLoading.catch(() => (this.#codeLoading = null));
    return this.#codeLoading;
  }

  play() {
    if (this.#visible) this.#app.playback.play();
    else this.#waits = true;
  }

  pause() {
    this.#waits = false;
    this.#app.playback.pause();
  }

  /** @param {1 | -1} direction */
  step(direction) {
    if (this.#app.run.playground) this.#app.step(direction);
  }

  /** @param {number} index */
  seek(index) {
    if (!this.#app.run.playground || !Number.isSafeInteger(index) || index < 0) return;
    // The caller reads the new state right away, as the frame's answer does.
    void this.#app.playback.goTo({ index }, true);
  }

  /** Discards the reader's own actions and returns to the run that the element's attributes specify. */
  async goBack() {
    const had = this.back.matches(":focus");
    await this.#app.goBack();
    if (had && !this.#app.closed)
      /** @type {HTMLElement | null} */ (this.bar.querySelector(".play"))?.focus({ preventScroll: true });
  }

  /** @returns {State | null} */
  state() {
    const app = this.#app;
    if (!app.run.playground) return null;
    const { index, length, nowMs } = app.run.frame.cursor;
    return {
      index,
      length,
      ms: Math.floor(nowMs),
      playing: app.playback.playing,
      protocol: app.run.about.protocol,
      title: app.words(app.run.about.title) || app.run.descriptor.title,
      // The caption is empty while the code of the sentences is being fetched.
      words: (app.said ?? app.caption.read()).text || app.words(app.run.note) || app.run.frame.last.text,
      action: app.run.frame.last.text,
      violated: app.run.frame.checks.flatMap(({ id, violated }) => (violated ? [id] : [])),
      taken: app.taken,
    };
  }

  /** While it is out of sight it stands still. @param {boolean} visible */
  seen(visible) {
    const app = this.#app;
    this.growth.isVisible = visible;
    if (visible) app.changed();
    if (visible === this.#visible) return;
    this.#visible = visible;
    if (!visible && app.playback.playing) {
      this.#waits = true;
      app.playback.pause();
    } else if (visible && this.#waits) {
      this.#waits = false;
      app.playback.play();
    }
  }

  wantedHeight() {
    const width = this.frame.offsetWidth;
    const beside = this.parts
      .filter((part) => part !== this.picture && part !== this.nodes && (part !== this.code || width < WIDE))
      .reduce((sum, part) => sum + part.offsetHeight, 2);
    const comfortable = Math.min(PICTURE.most, Math.max(PICTURE.least, width * PICTURE.perWidth));
    return Math.ceil(beside + this.table.scrollHeight + Math.max(comfortable, this.growth.stageHeight));
  }

  close() {
    this.#closing.abort();
    this.stage.close();
    this.#app.close();
    // Only this player's own elements are removed, because another player may be using the frame by now.
    for (const part of [...this.parts, this.table]) part.remove();
    this.#tableLoading?.then((table) => table.close()).catch(() => {});
  }

  // ---- private methods

  #watch() {
    const { signal } = this.#closing;
    let width = 0;
    const observer = new ResizeObserver(() => {
      const { frame } = this;
      if (this.stage.surface.isPrinting) return;
      frame.classList.toggle("narrow", frame.clientWidth < NARROW);
      frame.classList.toggle("wide", frame.clientWidth >= WIDE);
      frame.classList.toggle("small", frame.clientHeight < LOW);
      // Resizing the frame inside its own observer would be reported as an error.
      if (width !== frame.clientWidth) requestAnimationFrame(() => this.#makeRoom());
      width = frame.clientWidth;
    });
    observer.observe(this.frame);
    signal.addEventListener("abort", () => observer.disconnect());
    signal.addEventListener(
      "abort",
      watchHostTheme(() => this.#recolour()),
    );
    this.frame.addEventListener("keydown", (event) => onPageKey(this.#app, event), { signal });
  }

  /**
   * Reserves space for the run's longest caption, so that the figure does not move when the caption changes. The space
   * is estimated rather than measured, so that the reader's font does not affect the surrounding layout.
   */
  #makeRoom() {
    const width = (this.#isBare ? this.room : this.frame).clientWidth - BESIDE;
    if (width <= 0) return;
    const { language } = this.#app;
    const lines = this.#notes
      .filter((words) => words[language])
      .map((words) => {
        const text = words[language] ?? "";
        const signs = text.match(/[\u2e80-\uffef]/g)?.length ?? 0;
        return Math.ceil((signs * SIGN + (text.length - signs) * LETTER) / width);
      });
    this.room.style.setProperty(
      "--lines",
      String(Math.min(LINES.most, Math.max(LINES.least, Math.ceil((SENTENCE_LETTERS * LETTER) / width), ...lines))),
    );
    fitCaption(this.saying, this.room);
    this.growth.reset();
    this.#app.changed();
  }

  /** Applies the options that affect the element's appearance. */
  #applyOptions() {
    const { options, frame } = this;
    const app = this.#app;
    app.configure(options);
    app.run.setView(options.view);
    this.bar.hidden = options.controls === "none";
    // A click anywhere gives the element the focus, for Page Down.
    if (this.bar.hidden) frame.removeAttribute("tabindex");
    else frame.tabIndex = -1;
    this.head.hidden = options.controls !== "all" && options.controls !== "watch";
    this.stage.watch(options.controls !== "all");
    // When the nodes are not interactive, screen readers get a list that describes them instead of their buttons.
    this.stage.overlay.hidden = this.stage.watched;
    this.nodes.hidden = !this.stage.watched;
    this.#namedMs = 0;
    app.changed();
    this.bar.classList.toggle("play-only", options.controls === "play");
    frame.lang = app.language === "zh" ? "zh-Hans" : "en";
    this.#recolour();
    const complaints = complaintsOf(app, options);
    fill(
      this.diagnostics,
      complaints.map((words) => h("li", null, words, " ", manualLink(app, "embedding"))),
    );
    // If nothing can be shown, the notice says so once.
    this.diagnostics.hidden = complaints.length === 0;
    if (complaints.length > 0) this.#send("consensus-error", { message: complaints.join(" ") });
  }

  #recolour() {
    this.frame.style.colorScheme = schemeOf(this.element, this.options.theme);
    if (this.#app.run.playground) this.#app.emit("theme");
    else this.stage.surface.recolour();
  }

  /** Sets the labels and accessible names of the player's elements, in the current language. */
  #name() {
    const app = this.#app;
    // A narrow element shows the short label; the long one is always the accessible name.
    fill(
      this.away,
      h("span", { class: "long" }, app.t("embed.open")),
      h("span", { class: "short", "aria-hidden": "true" }, app.t("embed.openShort")),
    );
    this.away.title = app.t("embed.openHint");
    fill(this.back, icon("history"), h("span", null, app.t("embed.shown")));
    this.back.title = app.t("embed.shownHint");
    this.program.setAttribute("aria-label", app.t("embed.program"));
    this.bar.setAttribute("aria-label", app.t("bar.label"));
  }

  #showTitle() {
    const app = this.#app;
    this.title.textContent = app.words(app.run.about.title) || app.run.descriptor.title;
  }

  #relabel() {
    const app = this.#app;
    this.#applyOptions();
    this.#name();
    this.#showTitle();
    this.#notes = [app.run.about.about, ...app.run.playground.notes()];
    this.#makeRoom();
    this.#namedMs = 0;
    this.#showMoment();
  }

  /** @param {import("../run/caption.js").CaptionContent} content */
  #showCaption(content) {
    const key = JSON.stringify(content);
    if (key === this.#captionKey) return;
    this.#captionKey = key;
    fill(this.sentence, captionNodes(content));
    fitCaption(this.saying, this.room);
  }

  #showMoment() {
    const app = this.#app;
    if (!app.run.playground) return;
    this.sentence.classList.toggle("bad", app.said?.bad ?? app.run.frame.last.violated.length > 0);
    this.back.hidden = !app.taken;
    const content = app.said ?? app.caption.read();
    this.#showCaption({ ...content, text: content.text + this.stage.omittedText });
    this.growth.fitCaption();
    const now = performance.now();
    if (app.playback.playing && now - this.#namedMs < NAMED_EVERY_MS) return;
    this.#namedMs = now;
    if (!this.nodes.hidden)
      fill(
        this.nodes,
        app.run.frame.nodes.map((_, node) => h("li", null, nodeName(app, app.run, node))),
      );
  }

  /** @param {unknown} error */
  #showError(error) {
    const app = this.#app;
    const isOurs = isCoreError(error),
      isAway = isLost(error);
    const [heading, what, again] = lostKeys();
    const goOn = isAway && isOutdated ? () => reload().catch(app.fail) : () => this.open();
    const message = isAway
      ? app.t(what)
      : isOurs
        ? whyOf(app, error)
        : (app.engine.lastPanic() ?? (error instanceof Error ? error.message : String(error)));
    const place =
      isOurs && error.line ? ` (${app.t("error.place", { line: error.line, column: error.column ?? 1 })})` : "";
    fill(
      this.error,
      posterOf(this.element, this.options),
      h("h2", null, app.t(isAway ? heading : isOurs ? "embed.notOpened" : "error.panic")),
      h(
        "p",
        { lang: isOurs || isAway ? null : "en" },
        `${message.slice(0, 1).toUpperCase()}${message.slice(1)}${place}${/[.。?!]$/.test(message) ? "" : app.language === "zh" ? "。" : "."}`,
      ),
      isOurs
        ? manualLink(app, error.code === "no-source" ? "embedding" : topicOf(error))
        : h("button", { type: "button", onclick: goOn }, app.t(isAway ? again : "embed.again")),
    );
    this.#setFailed(true);
    this.#send("consensus-error", { message });
  }

  #drawn() {
    this.frame.ariaBusy = null;
    this.removePoster();
  }

  /** @param {boolean} hasFailed whether only the error is shown */
  #setFailed(hasFailed) {
    if (hasFailed) this.#drawn();
    this.error.hidden = !hasFailed;
    this.picture.hidden = this.room.hidden = hasFailed;
    this.frame.classList.toggle("broken", hasFailed);
  }

  /** @param {boolean} atOnce */
  #notify(atOnce) {
    const now = performance.now();
    if (!this.#app.run.playground || (!atOnce && now - this.#notifiedMs < NOTIFY_EVERY_MS)) return;
    this.#notifiedMs = now;
    this.#send("consensus-change", this.state());
  }

  /**
   * @param {string} name
   * @param {unknown} detail
   */
  #send(name, detail) {
    this.element.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
  }
}

/**
 * The header of a scenario's text, read before the core is there.
 * @param {string} text
 * @param {"title"|"about"} keyword
 * @returns {import("../core/types.js").Words}
 */
function headerWords(text, keyword) {
  const of = (/** @type {string} */ line) => new RegExp(`^${line} (.+)$`, "m").exec(text)?.[1];
  return { en: of(keyword), zh: of(`${keyword}\\.zh`) };
}

/** What is wrong with the attributes, a sentence each. @param {import("../run/page.js").Page} page @param {EmbedOptions} options */
export function complaintsOf(page, { diagnostics }) {
  return diagnostics.map(({ name, found, expected }) =>
    page.t(found === "" ? "embed.missing" : "embed.complaint", {
      name,
      found,
      expected: translate(page.language, expected),
    }),
  );
}
