// The player for the bands figure (such as “Strong, weak, eventual”) in an embed element. The element controls it like
// a run, with milliseconds in place of steps.

import { fetchPart } from "../core/engine.js";
import { isCoreError, reasonWords, whyOf } from "../core/errors.js";
import { addPlaybackKeys, createBands } from "../features/bands/bands.js";
import { ComparisonPage } from "../features/bands/compare/comparison.js";
import { GuaranteesPage } from "../features/bands/guarantees.js";
import { sentence } from "../features/bands/page.js";
import { fetchWords } from "../i18n/i18n.js";
import { fill, h } from "../lib/dom.js";
import { prefersReducedMotion } from "../lib/theme.js";
import { throttle } from "../lib/throttle.js";
import { closePopover, standIn } from "../ui/popover.js";
import { createToasts } from "../ui/toast.js";
import { manualLink } from "../ui/manual.js";
import { bandsStyles } from "./bands-styles.js";
import { schemeOf, watchHostTheme } from "./host-theme.js";
import { fetchModule } from "./module.js";
import { fetchCore } from "./player.js";
import { fillBehindPoster, posterOf } from "./poster.js";
import { NOTIFY_EVERY_MS, complaintsOf } from "./run.js";

/** @typedef {import("./attributes.js").EmbedOptions} EmbedOptions */

/** @type {ConstructorParameters<typeof ComparisonPage>[0]} */
const refuseModule = (page, { kind, code }) =>
  Promise.reject({ kind, code, message: page.t("embed.moduleMissing", { reference: code }) });

/**
 * Creates the player of a bands figure. The arguments are those of `createPlayer` in player.js.
 * @type {(...given: [HTMLElement, HTMLElement, EmbedOptions, () => boolean, (player: BandsPlayer) => void]) => Promise<BandsPlayer | null>}
 */
export const createPlayer = async (element, frame, options, isOver, take) => {
  const page = options.compare === null ? new GuaranteesPage() : new ComparisonPage(refuseModule);
  const [sheet] = await Promise.all([
    bandsStyles().then((text) => new CSSStyleSheet().replace(text)),
    fetchCore(),
    fetchPart(page.part),
  ]);
  if (isOver()) return null;
  const root = /** @type {ShadowRoot} */ (frame.getRootNode());
  root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
  const player = new BandsPlayer(page.embedded(), element, frame, () => (isOver() ? player.close() : take(player)));
  await player.apply(options);
  if (!isOver()) return player;
  player.close();
  return null;
};

export class BandsPlayer {
  #page;
  #body = h("div", { class: "bands embedded" });
  #alert = h("p", { role: "alert", part: "trouble", hidden: true });
  #options = /** @type {EmbedOptions} */ ({});
  /** The script that was asked for, as the core writes it. */
  #shown = "";
  #isVisible = true;
  /** True if playback resumes when the element becomes visible again. */
  #waits = false;
  #closing = new AbortController();

  /** @param {import("../features/bands/page.js").BandsPage} page @param {HTMLElement} element @param {HTMLElement} frame @param {() => void} whenOpen called before listeners hear of it */
  constructor(page, element, frame, whenOpen) {
    this.element = element;
    this.frame = frame;
    this.whenOpen = whenOpen;
    this.#page = page;
    const toasts = h("div", { id: "toasts", role: "status" });
    this.removePoster = fillBehindPoster(frame, [this.#alert, this.#body, toasts]);
    createToasts(toasts, page, this.#closing.signal);
    createBands(this.#body, page);
    // Another element of the page may have opened a menu last.
    const claimMenus = () => standIn(/** @type {ShadowRoot} */ (frame.getRootNode()), page.playback);
    for (const type of ["click", "keydown"]) frame.addEventListener(type, claimMenus, { capture: true });
    addPlaybackKeys(frame, page, this.#closing.signal);
    this.unwatch = watchHostTheme(() => this.#recolour());
    page.on("failure", (error) => this.#complain([whyOf(page, error)]));
    const notify = () => this.#send("consensus-change", this.state());
    page.on(
      "change",
      throttle(notify, () => (page.playback.playing ? NOTIFY_EVERY_MS : 0)),
    );
  }

  /**
   * Applies changed attributes. The figure is reopened only if the script, the module or the start position changed.
   * @param {EmbedOptions} options
   */
  async apply(options) {
    const [page, former] = [this.#page, this.#options];
    const { [page.kind]: script, module, at, language, controls } = (this.#options = options);
    await fetchWords(language).catch(() => {});
    await page.useLanguage(language);
    this.frame.lang = language === "zh" ? "zh-Hans" : "en";
    this.frame.className = `frame ${controls === "play" ? "play-only" : controls}`;
    page.playback.configure(options);
    this.#recolour();
    const complaints = complaintsOf(page, options);
    const isSame =
      script === former[page.kind] && module === former.module && JSON.stringify(at) === JSON.stringify(former.at);
    if (isSame && !page.isEmpty && !this.#body.hidden) return this.#complain(complaints);
    try {
      if (module) await fetchModule(page, module);
      await page.open(script ?? "");
    } catch (error) {
      if (!isCoreError(error)) throw error;
      this.#body.hidden = true;
      this.removePoster();
      this.#complain([...complaints, sentence(reasonWords(page, error))]);
      return this.#alert.prepend(...posterOf(this.element, options));
    }
    this.#body.hidden = false;
    this.removePoster();
    this.#complain(complaints);
    this.#shown = page.figure.script;
    if (at) this.seek("ms" in at ? at.ms : at.index);
    this.whenOpen();
    this.#send("consensus-ready", this.state());
    if (options.autoplay && !prefersReducedMotion()) this.play();
  }

  play() {
    if (this.#closing.signal.aborted) return;
    if (this.#isVisible) this.#page.playback.play();
    else this.#waits = true;
  }

  pause() {
    this.#waits = false;
    this.#page.playback.pause();
  }

  /** @param {1 | -1} direction */
  step(direction) {
    if (!this.#page.isEmpty) this.#page.playback.step(direction);
  }

  /** @param {number} ms */
  seek(ms) {
    const { isEmpty, playback, figure } = this.#page;
    if (!isEmpty && Number.isSafeInteger(ms) && ms >= 0) playback.seek(Math.min(ms, figure.endMs));
  }

  /** Discards the reader's changes and reopens the script that the element's attributes specify. */
  async goBack() {
    if (!this.#page.isEmpty) await this.#page.open(this.#shown);
  }

  /** @returns {import("./run.js").State | null} */
  state() {
    const page = this.#page;
    if (page.isEmpty) return null;
    const ms = Math.floor(page.playback.simMs);
    return {
      index: ms,
      length: page.figure.endMs,
      ms,
      playing: page.playback.playing,
      protocol: "",
      title: page.texts.name,
      words: page
        .headline()
        .map(({ text }) => text)
        .join(""),
      action: "",
      violated: [],
      taken: page.figure.script !== this.#shown,
    };
  }

  /**
   * Pauses playback while the element is out of view, and resumes it afterwards.
   * @param {boolean} isVisible
   */
  seen(isVisible) {
    const plays = this.#waits || this.#page.playback.playing;
    this.#isVisible = isVisible;
    if (!plays) return;
    this.pause();
    this.play();
  }

  /** Measures the frame without the height that an iframe imposes. */
  wantedHeight() {
    const { frame } = this;
    const { scrollTop } = frame;
    frame.style.setProperty("height", "auto", "important");
    const height = frame.offsetHeight;
    frame.style.height = "";
    frame.scrollTop = scrollTop;
    return height;
  }

  close() {
    this.#closing.abort();
    this.pause();
    this.unwatch();
    if (this.frame.parentNode?.querySelector(".pop")) closePopover();
  }

  #recolour() {
    this.frame.style.colorScheme = schemeOf(this.element, this.#options.theme);
  }

  /** @param {string[]} sentences */
  #complain(sentences) {
    const message = sentences.join(" ");
    fill(this.#alert, message && [message, " ", manualLink(this.#page, "embedding")]);
    this.#alert.hidden = message === "";
    if (message) this.#send("consensus-error", { message });
  }

  /** @param {string} name @param {unknown} detail */
  #send(name, detail) {
    if (!this.#closing.signal.aborted)
      this.element.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
  }
}
