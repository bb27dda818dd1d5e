// The state of the page: the figure that the core has made of the script, and the time up to which it is shown.

import { bandsOf, lastPanic } from "../../../pkg/consensus_playground.js";
import { callCore, callCoreAsync } from "../../core/engine.js";
import { isCoreError, reasonWords } from "../../core/errors.js";
import { addWords } from "../../i18n/i18n.js";
import { pageSettings } from "../../lib/query.js";
import { SITE } from "../../lib/root.js";
import english from "../../locale/en.consistency.js";
import { Page } from "../../run/page.js";
import { Playback } from "../../run/playback.js";

/** @typedef {import("../../../src/page/types.js").Bands} Bands */
/** @typedef {import("../../../src/page/types.js").BandsCall} Call */
/** @typedef {import("../../../src/page/types.js").BandsPartition} Partition */

addWords(english, () => import("../../locale/zh.consistency.js"));

/** At this speed the figure plays in about eight seconds. */
const SPEED = 3;

/** @extends {Playback<FigurePage>} */
class Clock extends Playback {
  speed = SPEED;
  /** True if it begins again at the end. */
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
    const { endMs, partition, panels } = this.page.figure;
    const times = panels.flatMap(({ bands, operations }) => [
      ...bands.flat().map(({ fromMs }) => fromMs),
      ...operations.flatMap(({ sentMs, answeredMs }) => [sentMs ?? 0, answeredMs ?? 0]),
    ]);
    if (partition) times.push(partition.fromMs, partition.toMs);
    const ahead = times.filter((ms) => (ms - this.simMs) * direction > 0);
    this.seek(direction > 0 ? Math.min(endMs, ...ahead) : Math.max(0, ...ahead));
  }
}

/** @extends {Page<{edit: void}>} */
export class FigurePage extends Page {
  engine = { lastPanic };
  /** Null until a script is open. */
  figure = /** @type {Bands} */ (/** @type {unknown} */ (null));
  playback = new Clock(this);
  /** True in somebody else's page. */
  isEmbedded = false;

  get isEmpty() {
    return this.figure === null;
  }

  /** A page of the playground; null where an embed knows of no site. @param {string} file @param {string} fragment */
  linkTo(file, fragment) {
    if (!this.isEmbedded) return `./${file}${pageSettings()}#${fragment}`;
    return SITE && new URL(`./${file}?lang=${this.language}#${fragment}`, SITE).href;
  }

  /** @param {string} script as in an address; empty for the first one */
  async open(script) {
    this.#show(await callCoreAsync(() => bandsOf(script, "")));
    this.emit("open", {});
  }

  /** Replaces a call, or adds one. Without a time the core finds room. @param {number | null} index @param {Omit<Call, "atMs"> & {atMs?: number}} call */
  setCall(index, { client, isWrite, atMs }) {
    const time = atMs === undefined ? "" : `-${atMs}`;
    const part = `${this.figure.clients[client][0]}-${isWrite ? "write" : "read"}${time}`;
    return this.#edit(index === null ? `add ${part}` : `set ${index} ${part}`);
  }

  /** @param {number} index */
  removeCall(index) {
    return this.#edit(`remove ${index}`);
  }

  /** @param {Partition | null} partition */
  setPartition(partition) {
    if (!partition) return this.#edit("set no-cut");
    return this.#edit(`set cut-${this.figure.replicas[partition.replica]}-${partition.fromMs}-${partition.toMs}`);
  }

  /** Goes back to the first script, and offers to undo it. */
  reset() {
    const { script } = this.figure;
    this.#edit("", "");
    this.toast(this.t("bands.wasReset"), "info", {
      words: this.t("userAction.undo"),
      run: () => this.#edit("", script),
    });
  }

  /** @param {string} edit @returns {boolean} false if the core refuses it */
  #edit(edit, script = this.figure.script) {
    try {
      this.#show(callCore(() => bandsOf(script, edit)));
    } catch (error) {
      if (isCoreError(error)) this.toast(sentence(reasonWords(this, error)), "bad");
      else this.fail(error);
      return false;
    }
    this.emit("edit");
    return true;
  }

  /** Shows the whole of it, so that all three answers are seen at once. @param {Bands} figure */
  #show(figure) {
    this.figure = figure;
    this.playback.seek(figure.endMs);
  }
}

/** The core's reasons begin in lower case. @param {string} reason */
export const sentence = (reason) => reason.slice(0, 1).toUpperCase() + reason.slice(1);
