// The state of the comparison: two runs, the clock they share, and what can be done to both at once.
// Whatever happens to one happens to the other at the same millisecond, or to neither.

import { isCoreError, reasonWords, withRetry } from "../../core/errors.js";
import { fieldsOf } from "../../core/fields.js";
import { referenceIn } from "../../core/user-modules.js";
import { requestModule } from "../../features/modules/modules.js";
import { attachTranslator } from "../../i18n/i18n.js";
import { Page } from "../../run/page.js";
import { PairPlayback, playAhead } from "./playback.js";
import { Column } from "./column.js";
import { faultsOf } from "./faults.js";
import { withDraft } from "./load.js";
import { fieldOf, makePair, settingsOf } from "./pair.js";
import { readyText } from "./partners.js";

/**
 * @typedef {import("../../core/errors.js").Engine} Engine
 * @typedef {import("../../core/types.js").CoreError} CoreError
 * @typedef {import("../../core/types.js").Action} Action
 * @typedef {import("./pair.js").Settings} Settings
 * @typedef {{make: () => import("../../core/types.js").Playground, right: string | null, settings?: Settings, atMs?: number | null,
 *   check?: (left: import("../../core/types.js").Playground) => void,
 *   ready?: import("./ready.js").Ready | null, cut?: number | null, whole?: boolean,
 *   isChanged?: boolean}} Request what to open: the
 *   left run, the right protocol (null: whichever fits) and its settings, the moment; with `whole`
 *   nothing changes unless both can be opened
 */

/** @extends {Page<{act: void, unchanged: void}>} `unchanged` follows a change that was refused */
export class Comparison extends Page {
  /** @type {PairPlayback} */
  playback = new PairPlayback(this);
  /** @type {import("./ready.js").Ready | null} the ready comparison that is open, if it is one */
  ready = null;
  /** True once the user has added a fault, after which the run's own description may be false. */
  isChanged = false;
  /** @type {string} the protocol that was asked for on the right */
  right = "";
  /** @type {CoreError | null} why there is no right run */
  problem = null;
  /** The number of nodes that the slider cuts off; null as it opens. @type {number | null} */
  cut = null;
  /** The right protocol's settings before any was set here. @type {Settings} */
  #transferred = {};
  #turn = 0;

  /** @param {Engine} engine */
  constructor(engine) {
    super();
    this.engine = engine;
    this.requestModule = (/** @type {CoreError} */ missing) => requestModule(this, missing);
    /** The left run and the right one. @type {Column[]} */
    this.columns = [new Column(this), new Column(this)];
  }

  // ---- opening

  /** The columns that have a run. @returns {Column[]} */
  runs() {
    return this.columns.filter(({ playground }) => playground !== null);
  }

  /**
   * Opens a comparison; throws in words what is wrong with it, and then changes nothing.
   * @param {Request} request
   */
  async open(request) {
    const { make, check, right, settings = {}, atMs = null, ready = null, cut = null, whole = false } = request;
    const turn = ++this.#turn;
    const { left, partner, transferred, problem } = await makePair(this, { make, check, right, settings, whole }).catch(
      (error) => Promise.reject(withRetry(error, () => this.open(request))),
    );
    const moment = await playAhead(this, [left, partner ?? []].flat(), atMs ?? left.cursor().nowMs);
    await Promise.all(
      [left, partner].map(
        (playground) => playground && attachTranslator(this, playground, playground.about().protocol),
      ),
    );
    if (turn !== this.#turn) {
      left.free();
      partner?.free();
      return;
    }
    const divergence = left.divergence();
    this.playback.pause();
    this.columns[0].adopt(left);
    this.columns[1].adopt(partner);
    Object.assign(this, { problem, ready, isChanged: request.isChanged ?? false });
    this.#transferred = transferred;
    this.right = partner ? this.columns[1].about.protocol : (right ?? "");
    this.cut = cut ?? this.cut;
    this.playback.goTo(moment);
    this.emit("open", {});
    if (divergence) this.toast(divergence, "bad");
  }

  /** @param {import("./ready.js").Ready} ready */
  openReady(ready) {
    return this.open({
      make: () => this.engine.Playground.beginText(readyText(ready)),
      right: ready.right,
      settings: ready.set,
      atMs: ready.fromMs,
      ready,
      cut: ready.cut,
      whole: true,
    });
  }

  /** The settings of the right run that differ from those it would have without a word. @returns {Settings} */
  rightSettings() {
    const [, right] = this.columns;
    if (!right.playground) return {};
    return Object.fromEntries(
      Object.entries(settingsOf(right.playground)).filter(([id, value]) => this.#transferred[id] !== value),
    );
  }

  // ---- changing what is compared

  /**
   * Makes both runs anew from a text of the left one, at the same moment; keeps what there is where
   * that is impossible, and says why.
   * @param {(left: import("../../core/types.js").Playground) => string} write makes the new left text from a playground with the present one
   * @param {{right?: string, settings?: Settings}} [partner]
   * @returns {Promise<boolean>} whether it was done
   */
  async remake(write, { right = this.right, settings = this.rightSettings() } = {}) {
    const wasPlaying = this.playback.playing;
    const { Playground } = this.engine;
    const [left] = this.columns;
    const present = left.playground.text();
    // With one side missing there is no pair to lose.
    const whole = this.runs().length === this.columns.length;
    try {
      const text = await withDraft(this, () => Playground.beginText(present), write);
      await this.open({
        make: () => Playground.beginText(text),
        right,
        settings,
        atMs: this.playback.wholeMs,
        ready: this.ready,
        isChanged: this.isChanged,
        whole,
      });
    } catch (error) {
      this.reportError(error);
      // Fields show what is, not what was wished.
      this.emit("unchanged");
      return false;
    }
    if (wasPlaying) this.playback.play();
    return true;
  }

  /**
   * @param {number} place 0 for left, 1 for right
   * @param {string} id
   */
  chooseProtocol(place, id) {
    // Another protocol is another comparison than the one that was ready.
    const { ready } = this;
    this.ready = null;
    const done =
      place === 0
        ? this.remake((left) => left.forProtocol(id))
        : this.remake((left) => left.text(), { right: id, settings: {} });
    return done.then((well) => {
      if (well) return;
      this.ready = ready;
    });
  }

  /**
   * @param {number} place
   * @param {string} id
   * @param {string} value
   */
  set(place, id, value) {
    const settings = this.rightSettings();
    if (place === 1) return this.remake((left) => left.text(), { settings: { ...settings, [id]: value } });
    const [left, right] = this.columns;
    // The same protocol on the right would follow the left.
    if (right.playground && this.right === left.about.protocol) settings[id] = settingsOf(right.playground)[id];
    return this.remake((draft) => draft.withSetup(fieldOf(id), value), { settings });
  }

  /** Compares the cluster alone where the run's steps cannot be carried over: its clients ask, and nothing else happens. */
  withoutSteps() {
    const [{ about, playground }] = this.columns;
    const { protocol, nodes, seed, network } = about;
    const [clients, busyWorkload] = [Math.max(1, about.clients), about.workloads[0]?.id ?? []];
    const start = referenceIn(playground.text());
    const text = playground.newRun(fieldsOf({ protocol, start, nodes, clients, seed, network, busyWorkload }));
    return this.open({ make: () => this.engine.Playground.beginText(text), right: null, atMs: 0, whole: true }).then(
      () => this.playback.play(),
      (error) => this.reportError(error),
    );
  }

  /** @param {number} count of the nodes that the slider cuts off */
  setCut(count) {
    this.cut = count;
  }

  /** Changes the setup that both share. @param {string} field as `withSetup` takes it @param {string} value */
  change(field, value) {
    return this.remake((left) => left.withSetup(field, value));
  }

  // ---- time

  toStart() {
    this.playback.pause();
    this.guard(() => this.playback.goTo(0));
  }

  // ---- doing

  /**
   * Why an action is impossible on one of the sides, in words; null where it is possible on both.
   * @param {Action} action
   * @returns {string | null}
   */
  refusal(action) {
    for (const run of this.runs()) {
      const reason = run.playground.can(action);
      if (reason) return reasonWords(this, reason);
    }
    return null;
  }

  /**
   * Does something on both sides at this very moment, or on neither.
   * @param {Action} action
   * @returns {boolean} whether it was done
   */
  act(action) {
    const done = this.guard(() => {
      const at = this.playback.wholeMs;
      for (const run of this.runs()) run.runTo(at);
      const reason = this.refusal(action);
      if (reason !== null) {
        this.toast(reason, "bad");
        return false;
      }
      const [{ playground }] = this.columns;
      const before = faultsOf(playground).length;
      for (const run of this.runs()) {
        run.playground.setNow(at);
        run.playground.act(action);
        run.playground.setNow(at);
        run.refresh("act");
      }
      this.isChanged = true;
      // Changing the past leaves its future behind, here as everywhere.
      const gone = before + 1 - faultsOf(playground).length;
      if (gone > 0) this.toast(this.t("compare.laterGone", { count: gone }));
      return true;
    });
    this.emit("act");
    this.changed();
    return done ?? false;
  }

  /**
   * Says what is wrong where the core says it in words; anything else is an internal error.
   * @param {unknown} error
   */
  reportError(error) {
    if (isCoreError(error)) this.toast(reasonWords(this, error), "bad");
    else this.fail(error);
  }
}
