// <consensus-playground>: a run inside somebody else's page. This file is all that is fetched with the page.
// The player, the core and the protocol follow when the first element starts, once for all elements.
//
// It may be imported where there is no document. Options are attributes, because some generators of documentation
// remove what stands between the tags.

import { has, isSupported, supplyMissing } from "../lib/browser.js";
import { whyUnsupported } from "../lib/unsupported.js";
import { ATTRIBUTES, HEIGHT, readAttributes } from "./attributes.js";
import { failureNotice, noticeOf } from "./failure.js";
import { keepUsedKeys } from "./keys.js";
import { builtInPoster, posterOf } from "./poster.js";
import { loadInTurn } from "./turns.js";

/** @typedef {import("./attributes.js").EmbedOptions} EmbedOptions */
/** @typedef {import("./run.js").Player | import("./bands-player.js").BandsPlayer} Player */

export const NAME = "consensus-playground";

/** The distance below the window at which an element begins to load. */
const AHEAD = "200px";
/** Printing cannot wait for downloads, so an unseen element loads in the background after this delay. */
const BACKGROUND_DELAY_MS = 3000;

const WORDS = {
  en: { play: "Play", loading: "Loading…", plays: "Loading… It plays as soon as it is here." },
  zh: { play: "播放", loading: "正在加载…", plays: "正在加载…完成后立即播放。" },
};

/**
 * The styles needed before the player's style sheet has loaded. They reserve its space, so that the layout does not
 * shift.
 */
const FIRST = `:host { display: block; } :host([hidden]) { display: none; }
.frame { position: relative; display: flex; box-sizing: border-box; min-width: 0;
  height: max(var(--grown-height, 0px), var(--least-height, ${HEIGHT.usual}px));
  border: 1px solid color-mix(in srgb, currentColor 15%, transparent); border-radius: 12px; }
.offer { flex: 1; min-width: 0; padding: 0; overflow: hidden; border: 0; border-radius: 11px; background: none;
  color: inherit; font: 32px/1 system-ui; cursor: pointer; }
.offer:not(.gone)${has(".offer", ".drawn")} { position: relative; z-index: 2; }
.drawn { display: grid; grid-template: auto minmax(0, 1fr) minmax(98px, auto) / minmax(0, 1fr);
  height: 100%; background: var(--bg);
  color: var(--ink); font: 14px/20px system-ui; text-align: left; }
.drawn > svg { width: 100%; height: 100%; }
.drawn > b { overflow: hidden; padding: 7px 12px 1px; text-overflow: ellipsis; white-space: nowrap; }
.drawn > span { overflow: hidden; margin-bottom: 46px; padding: 5px 12px 0; border-top: 1px solid var(--line); }
.waiting { position: absolute; inset: auto auto 8px 10px; padding: 5px 14px; border-radius: 99px; background: #000c;
  color: #fff; font: 14px/20px system-ui; }
.failed { margin: 14px 16px; font: 14px/1.45 system-ui; overflow-wrap: anywhere; }
.poster img { display: block; width: 100%; height: auto; max-height: ${HEIGHT.consistency}px; object-fit: scale-down; }
.offer img { height: 100%; max-height: none; object-fit: contain; }
@media screen { :host([loading="click"]) .offer .poster:last-child::after { content: "▶"; position: absolute; inset: calc(50% - 32px);
  border-radius: 50%; background: #000b; color: #fff; line-height: 64px; } }
.frame${has(".frame", "> .failed")} { display: block; height: auto !important; overflow: hidden; }
@media print { .frame { height: auto !important; break-inside: avoid; } .offer:not(${has(".offer", "img", "svg")}), .waiting { display: none; }
  .frame:not(${has(".frame", ":is(div, img, svg, p)")})::before { content: attr(data-unloaded); padding: 12px; } }`;

/** @param {EmbedOptions} options */
const bandsIn = ({ compare, consistency }) =>
  compare !== null ? "compare" : consistency !== null ? "consistency" : "";

const HTMLElementOrNone = /** @type {typeof HTMLElement} */ (globalThis.HTMLElement ?? class {});

export class ConsensusPlayground extends HTMLElementOrNone {
  static observedAttributes = ATTRIBUTES;

  /** @type {Player | null} */
  #player = null;
  /** @type {HTMLElement | null} */
  #frame = null;
  /** @type {IntersectionObserver | null} */
  #sight = null;
  #connection = new AbortController();
  #started = false;
  /** The kind of bands figure that the element was started with; empty if it was started with a run. */
  #bands = "";
  #visible = false;
  #changing = false;
  /** True if `play` was called before the player had loaded, so playback starts as soon as it has. */
  #plays = false;
  #hasAskedForPoster = false;
  /** The number of the latest start. The results of an earlier start that arrive late are discarded. */
  #ticket = 0;

  connectedCallback() {
    // An element that was only moved within the page keeps its state.
    if (this.#started || this.#sight) return;
    const options = this.#options();
    this.#makeFrame(options);
    const { signal } = (this.#connection = new AbortController());
    keepUsedKeys(/** @type {ShadowRoot} */ (this.shadowRoot), signal);
    // A parser or a framework may add the poster after the element is connected.
    const children = new MutationObserver(() => this.#frame?.querySelector("div, p, img") || this.#offer());
    children.observe(this, { childList: true, subtree: true });
    signal.addEventListener("abort", () => children.disconnect());
    this.#sight = new IntersectionObserver((entries) => this.#seen(entries.some((entry) => entry.isIntersecting)), {
      rootMargin: AHEAD,
    });
    this.#sight.observe(this);
    this.#offer();
    if (options.loading === "eager") this.#start();
    setTimeout(() => this.#startInBackground(), BACKGROUND_DELAY_MS);
  }

  #startInBackground() {
    const savesData = /** @type {{connection?: {saveData: boolean}}} */ (navigator).connection?.saveData;
    // An image can be printed as it is.
    if (this.#visible || this.hasAttribute("loading") || savesData || this.#frame?.querySelector("img")) return;
    loadInTurn(this, () => this.#start());
  }

  disconnectedCallback() {
    // An element that is only being moved is connected again before this microtask runs.
    queueMicrotask(() => {
      if (!this.isConnected) this.#stop();
    });
  }

  attributeChangedCallback() {
    if (!this.#frame || this.#changing) return;
    this.#changing = true;
    // Attributes that are set together are one change.
    queueMicrotask(() => {
      this.#changing = false;
      if (!this.#frame) return;
      const options = this.#options();
      this.#size(options);
      const bands = bandsIn(options);
      if (this.#player && bands === this.#bands) void this.#player.apply(options);
      else if (this.#started && (options.source || bands || this.#bands)) this.#restart();
    });
  }

  /** Starts loading the element without waiting until it is visible or clicked. */
  start() {
    if (this.isConnected) this.#start();
  }

  /** Starts playback, now or as soon as the player has loaded. */
  play() {
    if (this.#player) return this.#player.play();
    this.#plays = true;
    this.#showWaiting();
    // With `loading="click"`, a call of `play` counts as the click.
    if (this.#frame && this.#options().loading === "click") this.#start();
  }

  pause() {
    this.#plays = false;
    this.#showWaiting();
    this.#player?.pause();
  }

  /** @param {number} [direction] 1 forward, -1 back */
  step(direction = 1) {
    this.#player?.step(direction < 0 ? -1 : 1);
  }

  /** @param {number} index how many actions have happened */
  seek(index) {
    this.#player?.seek(index);
  }

  /** Discards the reader's own actions and returns to the run that the element's attributes specify. */
  back() {
    void this.#player?.goBack();
  }

  /** The run's position; null while nothing is open. */
  get state() {
    return this.#player?.state() ?? null;
  }

  /** The height at which nothing is cramped, in CSS pixels. */
  get wantedHeight() {
    const { height, code } = this.#options();
    return height ?? Math.max(code ? HEIGHT.code : 0, this.#player?.wantedHeight() ?? HEIGHT.usual);
  }

  #options() {
    const around = this.parentElement?.closest("[lang]")?.getAttribute("lang");
    return readAttributes((name) => this.getAttribute(name), around ?? undefined);
  }

  /** @param {EmbedOptions} options */
  #size(options) {
    const least = bandsIn(options) ? HEIGHT.consistency : options.code ? HEIGHT.code : null;
    this.#frame?.style.setProperty("--least-height", least === null ? "" : `${least}px`);
    this.#frame?.style.setProperty("height", options.height === null ? "" : `${options.height}px`);
  }

  /** @param {EmbedOptions} options */
  #makeFrame(options) {
    if (!this.shadowRoot) supplyMissing(this.attachShadow({ mode: "open" }));
    const root = /** @type {ShadowRoot} */ (this.shadowRoot);
    const frame = document.createElement("div");
    frame.part.add("frame");
    frame.className = "frame";
    frame.dataset.unloaded =
      options.language === "zh"
        ? "此图尚未载入。请先在页面上查看，再打印。"
        : "This figure has not been loaded. View it on the page, then print again.";
    root.replaceChildren(frame);
    // Safari before 16.4 has no constructed style sheets, and still has to show the poster.
    if (root.adoptedStyleSheets) root.adoptedStyleSheets = [firstSheet()];
    else root.append(Object.assign(document.createElement("style"), { textContent: FIRST }));
    this.#frame = frame;
    this.#hasAskedForPoster = false;
    this.#size(options);
  }

  /** Shows a poster or a button until the run is drawn. */
  #offer(poster = posterOf(this, this.#options()).at(0)) {
    const options = this.#options();
    if (!poster && options.loading !== "click") return;
    const button = document.createElement("button");
    button.type = "button";
    button.part.add("poster");
    button.append(poster ?? "▶");
    button.ariaDescription = poster?.querySelector("img")?.alt || poster?.querySelector("svg")?.ariaLabel || null;
    button.setAttribute("aria-label", WORDS[options.language].play);
    button.className = "offer";
    button.addEventListener("click", () => {
      this.play();
      this.#start();
    });
    this.#frame?.querySelector(".offer")?.remove();
    // If the player has already filled the frame, the poster is too late to be shown.
    button.classList.toggle("gone", Boolean(this.#frame?.firstChild));
    this.#frame?.prepend(button);
    this.#showWaiting();
  }

  async #offerBuiltInPoster() {
    const frame = this.#frame;
    if (!frame || this.#hasAskedForPoster || frame.querySelector("img")) return;
    this.#hasAskedForPoster = true;
    const poster = await builtInPoster(this, this.#options());
    const isAwaited = frame.ariaBusy || !frame.querySelector("div, p");
    if (poster && frame === this.#frame && isAwaited && !frame.querySelector("img")) this.#offer(poster);
  }

  /** Indicates on the poster that the run is loading. */
  #showWaiting() {
    const offer = this.#frame?.querySelector(".offer > .poster")?.parentElement;
    const { language, loading, controls } = this.#options();
    if (!offer || (loading === "click" && !this.#started)) return;
    const words = WORDS[language];
    const label = offer.querySelector(".waiting") ?? offer.appendChild(document.createElement("span"));
    label.className = "waiting";
    label.textContent = this.#plays ? words.plays : `${controls === "none" ? "" : "▶ "}${words.loading}`;
  }

  /** @param {boolean} visible */
  #seen(visible) {
    this.#visible = visible;
    if (visible && !this.#started) {
      void this.#offerBuiltInPoster();
      if (this.#options().loading !== "click") loadInTurn(this, () => this.#start());
    }
    this.#player?.seen(visible);
  }

  #restart() {
    this.#ticket++;
    this.#player?.close();
    this.#player = null;
    this.#started = false;
    this.#makeFrame(this.#options());
    this.#start();
  }

  async #start() {
    const frame = this.#frame;
    if (this.#started || !frame) return;
    this.#started = true;
    const ticket = ++this.#ticket;
    const isOver = () => ticket !== this.#ticket;
    if (!isSupported()) return this.#refuse(frame);
    void this.#offerBuiltInPoster();
    this.#showWaiting();
    try {
      this.#bands = bandsIn(this.#options());
      const { createPlayer } = await (this.#bands ? import("./bands-player.js") : import("./player.js"));
      if (isOver()) return;
      const player = await createPlayer(this, frame, this.#options(), isOver, (ready) => this.#take(ready));
      if (player) this.#take(player);
    } catch (error) {
      if (isOver()) return;
      // A second request may succeed.
      this.#started = false;
      const { notice, message } = failureNotice(error, this.#options().language, () => this.#start());
      frame.replaceChildren(...posterOf(this, this.#options()), notice);
      this.dispatchEvent(new CustomEvent("consensus-error", { detail: { message } }));
    }
  }

  /** Keeps the poster, and says why this browser cannot play the run. @param {HTMLElement} frame */
  async #refuse(frame) {
    const options = this.#options();
    const poster = posterOf(this, options)[0] ?? (await builtInPoster(this, options));
    const message = whyUnsupported(options.language);
    // The notice comes first, because an iframe cuts off what does not fit.
    frame.replaceChildren(noticeOf(options.language, message), poster ?? "");
    this.dispatchEvent(new CustomEvent("consensus-error", { detail: { message } }));
  }

  /**
   * Stores the player as soon as it can take calls, because listeners of `consensus-ready` may make some.
   * @param {Player} player
   */
  #take(player) {
    if (this.#player === player) return;
    this.#player = player;
    player.seen(this.#visible || this.#options().loading === "eager");
    if (this.#plays) player.play();
    this.#plays = false;
  }

  #stop() {
    this.#ticket++;
    this.#plays = false;
    this.#connection.abort();
    this.#sight?.disconnect();
    this.#sight = null;
    this.#player?.close();
    this.#player = null;
    this.#started = false;
    this.#frame = null;
    this.shadowRoot?.replaceChildren();
  }
}

/** @type {CSSStyleSheet | null} */
let sheet = null;

function firstSheet() {
  if (!sheet) {
    sheet = new CSSStyleSheet();
    sheet.replaceSync(FIRST);
  }
  return sheet;
}

/** Registers the custom element. If another version of it is already registered, that one stays. */
export function define() {
  const registry = globalThis.customElements;
  if (registry && !registry.get(NAME)) registry.define(NAME, ConsensusPlayground);
}
