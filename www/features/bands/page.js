// The state of a page with the bands figure: the figure that the core computed from the script of requests and faults,
// and the time up to which it is shown.

import { lastPanic } from "../../../pkg/consensus_playground.js";
import { callCore, callCoreAsync } from "../../core/engine.js";
import { isCoreError, reasonWords } from "../../core/errors.js";
import { addWords } from "../../i18n/i18n.js";
import { EMBED } from "../../lib/opener.js";
import { pageSettings } from "../../lib/query.js";
import { SITE } from "../../lib/root.js";
import english from "../../locale/en.consistency.js";
import { Page } from "../../run/page.js";
import { Playback } from "../../run/playback.js";

/**
 * @import { FaultView as Fault } from "../../../crates/web/types/compare.js"
 * @import { Call, Figure } from "../../drawing/layouts/bands/grid.js"
 * @import { Content } from "../../ui/html.js"
 * @typedef {{text: string, tone?: "ink" | "bad"}} Piece a part of the headline; one with a tone is stressed
 *
 * @typedef {object} Variant the differences between "Strong, weak, eventual" and Compare
 * @property {"consistency" | "compare"} kind the name of its page, and of an embed's attribute
 * @property {string} part of the core
 * @property {{name: string, link: string, invitation: string[], cannotOpen: string, openFirst: string}} texts
 * @property {() => Piece[]} headline
 * @property {(run: number) => {name: string, content: Content}} heading
 * @property {(run: number) => string[]} headingTexts the name of a run, and then its details
 * @property {() => Content} notes below the figure
 * @property {() => string[]} footnotes the notes as plain text
 * @property {() => Content} buttons in the bar
 * @property {(index: number | null, call: Call | null) => boolean} setCall adds without an index, and removes without a call
 * @property {(index: number | null, fault: Omit<Fault, "nodes" | "role" | "takesClients"> | null) => boolean} setFault likewise
 * @property {(fault: Fault) => {rows: "replicas" | "gaps", taken: number[], subjects: string[][]}} placesOf the rows
 *   between which a fault is dragged, those that it is in, and its subjects in each
 * @property {(anchor: import("../../ui/popover.js").Anchor, index: number) => HTMLElement} openFaultMenu
 *
 * @typedef {FigurePage & Variant} BandsPage
 */

addWords(english, () => import("../../locale/zh.consistency.js"));

/** The default playback speed, at which one simulated second takes about eight real seconds. */
const SPEED = 3;

/** @extends {Playback<FigurePage>} */
class Clock extends Playback {
  speed = SPEED;
  /** True if playback restarts when it reaches the end. */
  #loops = false;

  /** @param {{speed: number, loop: boolean}} options of an embed */
  configure({ speed, loop }) {
    this.speed = SPEED * speed;
    this.#loops = loop;
  }

  start() {
    if (this.nextMs() === null) this.simMs = 0;
    return true;
  }

  nextMs() {
    const { endMs } = this.page.figure;
    return this.simMs < endMs ? endMs : null;
  }

  advance() {
    this.simMs = Math.min(this.simMs, this.page.figure.endMs);
    this.page.changed();
  }

  end() {
    if (this.#loops) this.simMs = 0;
    else this.pause();
  }

  /** @param {number} ms */
  seek(ms) {
    this.pause();
    this.simMs = ms;
    this.page.changed();
  }

  /** Goes to the next or the previous time at which anything happens. @param {1 | -1} direction */
  step(direction) {
    const { endMs, faults, panels } = this.page.figure;
    const times = panels.flatMap(({ bands, operations }) => [
      ...bands.flat().map(({ fromMs }) => fromMs),
      ...operations.flatMap(({ sentMs, answeredMs }) => [sentMs ?? 0, answeredMs ?? 0]),
    ]);
    times.push(...faults.flatMap(({ fromMs, toMs }) => [fromMs, toMs]));
    const ahead = times.filter((ms) => (ms - this.simMs) * direction > 0);
    this.seek(direction > 0 ? Math.min(endMs, ...ahead) : Math.max(0, ...ahead));
  }
}

/**
 * @template {Figure & {atMs?: number}} [F=Figure]
 * @extends {Page<{edit: void, translated: void}>}
 */
export class FigurePage extends Page {
  engine = { lastPanic };
  /** The figure that is shown. Null until a script has been opened. */
  figure = /** @type {F} */ (/** @type {unknown} */ (null));
  /** @type {Clock} */
  playback = new Clock(this);
  /** True if the figure is embedded in another site's page. */
  isEmbedded = false;
  /**
   * The translator for each protocol's own terms, by protocol.
   * @type {Record<string, Page["translator"]>}
   */
  translators = {};
  #compute;
  /** Counts the requests for a figure, so that the result of a superseded request is dropped. */
  #turn = 0;

  /** @param {(script: string, edit: string) => F} compute calls the core */
  constructor(compute) {
    super();
    this.#compute = compute;
  }

  embedded() {
    this.isEmbedded = true;
    return this;
  }

  get isEmpty() {
    return this.figure === null;
  }

  /**
   * Returns the URL of a page of the playground with a script, or null in an embed that does not know the playground's
   * site.
   * @this {BandsPage}
   * @param {string} file empty for the playground itself, which gets a way back
   * @param {string} script
   */
  linkTo(file, script) {
    const query = new URLSearchParams(this.isEmbedded ? { lang: this.language } : pageSettings());
    if (file === "") query.set("from", this.isEmbedded ? EMBED : this.kind);
    const address = `./${file}${addressOf(script, String(query) && `?${query}`)}`;
    return this.isEmbedded ? SITE && new URL(address, SITE).href : address;
  }

  /** Fetches whatever else a figure needs before it is shown. @param {F} _figure */
  async prepare(_figure) {}

  /** @param {string} script as in an address; empty for the first one */
  async open(script) {
    if (await this.#load(script, "")) this.emit("open", {});
  }

  /**
   * Applies an edit synchronously. The edit must not need any code that is still to be loaded.
   * @param {string} edit @returns {boolean} false if the core refuses it
   */
  edit(edit) {
    try {
      this.#turn++;
      this.#show(callCore(() => this.#compute(this.figure.script, edit)));
    } catch (error) {
      this.reportError(error);
      return false;
    }
    this.emit("edit");
    return true;
  }

  /**
   * Applies an edit to any script, loading further code if necessary. Throws if the core refuses the edit.
   * @param {string} script @param {string} edit @param {string} [undo] the words that offer to undo it
   */
  async change(script, edit, undo) {
    const former = this.figure.script;
    if (!(await this.#load(script, edit))) return;
    this.emit("edit");
    if (undo) this.toast(undo, "info", { words: this.t("userAction.undo"), run: () => this.replace(former, "") });
  }

  /**
   * Like `change`, but shows an error to the user instead of throwing it.
   * @param {string} script @param {string} edit @param {string} [undo]
   */
  replace(script, edit, undo) {
    this.change(script, edit, undo).catch((error) => this.reportError(error));
  }

  /** @param {unknown} error */
  reportError(error) {
    if (isCoreError(error)) this.toast(sentence(reasonWords(this, error)), "bad");
    else this.fail(error);
  }

  /** @param {string} script @param {string} edit */
  async #load(script, edit) {
    const turn = ++this.#turn;
    /** @returns {Promise<F>} */
    const compute = () =>
      callCoreAsync(() => this.#compute(script, edit)).catch(async (error) => {
        if (error?.kind !== "module" || !this.requestModule) throw error;
        await this.requestModule(error);
        return compute();
      });
    const figure = await compute();
    await this.prepare(figure);
    if (turn === this.#turn) this.#show(figure);
    return turn === this.#turn;
  }

  /**
   * Shows a figure played to its end, so that all responses are visible at once, unless its URL names a time.
   * @param {F} figure
   */
  #show(figure) {
    this.figure = figure;
    this.playback.seek(figure.atMs ?? figure.endMs);
  }
}

/**
 * Returns the query and fragment of the URL for a script, which is either encoded as in a link or the name of a
 * built-in comparison.
 * @param {string} script @param {string} query
 */
export function addressOf(script, query) {
  if (script.includes(".")) return `${query}#${script}`;
  return script ? `${query}${query ? "&" : "?"}ready=${script}` : query;
}

/**
 * Capitalises the first letter of a reason, because the core's reasons begin in lower case.
 * @param {string} reason
 */
export const sentence = (reason) => reason.slice(0, 1).toUpperCase() + reason.slice(1);
