// Opens the run behind a row of the table of failures, in place of the user's run.

import { inEnglish } from "../../i18n/phrase.js";
import { setAside } from "../../run/set-aside.js";
import { loadChinese } from "./words.js";

/** @import { Row } from "../../../crates/web/types/failures.js" */
/** @typedef {"chosen" | "again"} Reason a row opens `again` after an edit of its run */
/**
 * @typedef {object} Request a request to open a row's run
 * @property {Row} row
 * @property {Reason} reason
 * @property {number} ticket the run's ticket at the time of the request
 * @property {boolean} [isStarted]
 */

export class RowRun {
  /** The row whose run is open and untouched, as it was when opened. @type {Row | null} */
  #row = null;
  /** The latest request, until its run is open. The request starts once the table is up to date. @type {Request | null} */
  #awaited = null;
  /**
   * The user's own run, set aside while a row's run is open.
   * @type {ReturnType<typeof setAside> | null}
   */
  #own = null;
  /** True if the setup was edited since the user's run was set aside. */
  #isEdited = false;
  /** @type {"" | Reason} */
  #opening = "";
  /** @type {(() => void) | null} */
  #restoreUndo = null;

  /** @param {import("../../run/app.js").App} app @param {import("./computation.js").Computation} computation */
  constructor(app, computation) {
    this.app = app;
    this.computation = computation;
    app.on("closing", () => {
      if (this.#opening === "again") this.#restoreUndo = app.undo.clear();
      else if (this.#opening && !this.#row) this.#own ??= setAside(app);
    });
    app.on("open", ({ isSame, replaces }) => {
      if (isSame || this.#opening) return;
      const row = this.#row ?? this.#awaited?.row;
      // An edit replaces only the row's run.
      if (replaces) this.#forget();
      else this.#discard();
      this.#isEdited = this.canLeave;
      if (row && replaces && !app.panels.why) this.#awaited = { row, reason: "again", ticket: app.run.ticket };
    });
    app.on("act", () => this.#forget());
    // A run that was set aside does not survive a panic of the core. The page has saved that run.
    app.on("failure", () => this.#discard());
  }

  get canLeave() {
    return this.#own !== null;
  }

  /** The built-in run that the user has opened, also while a row's run stands in its place. */
  get scenarioId() {
    return this.#isEdited ? null : (this.#own ?? this.app.run).scenarioId;
  }

  /** The row whose run is open. A run that was opened from a link is matched to its row by title and seed. */
  get shown() {
    const { about, isModified } = this.app.run;
    const isOpen = (/** @type {Row} */ row) =>
      !isModified && about.title.en === inEnglish(row.name) && Number(about.seed) === row.seed;
    return this.#row ?? this.computation.table?.rows.find(isOpen) ?? null;
  }

  /** @param {Row} row */
  choose(row) {
    this.#awaited = { row, reason: "chosen", ticket: this.app.run.ticket };
    this.openAwaited();
  }

  openAwaited() {
    const { table, state } = this.computation;
    const request = this.#awaited;
    if (!request || request.isStarted || this.#opening || state === "starting") return;
    const index = table?.rows.findIndex(({ name }) => inEnglish(name) === inEnglish(request.row.name)) ?? -1;
    const row = table?.rows[index];
    if (row && (request.reason === "chosen" || !this.app.run.isModified)) void this.#open(request, row, index);
    else this.#awaited = null;
  }

  /** @param {Request} request @param {Row} row the requested row in the present table @param {number} index */
  async #open(request, row, index) {
    const { app, computation } = this;
    const { reason } = request;
    request.isStarted = true;
    // Opening the row would cancel a run that the user has asked for since, and that is still loading.
    const isOutdated = () => request !== this.#awaited || request.ticket !== app.run.ticket;
    try {
      // The run can be shared, so it has both languages. Offline, English will do.
      const chinese = await loadChinese().then(
        (inChinese) => row.narration.map(inChinese),
        () => [],
      );
      if (isOutdated()) return;
      const text = await computation.scenario({ row: index, seed: row.seed, chinese });
      if (!text || isOutdated()) return;
      this.#opening = reason;
      const replaces = reason === "again" || (this.#row !== null && !app.run.isModified);
      if (await app.run.openText(text, { isModified: false, plays: false, replaces })) {
        this.#row = row;
        if (request === this.#awaited) this.#awaited = null;
      }
      this.#restoreUndo?.();
      this.#restoreUndo = null;
      app.emit("undo");
    } catch (error) {
      app.reportError(error);
    } finally {
      this.#opening = "";
      computation.onChange();
    }
  }

  leave() {
    const own = this.#own;
    this.#own = null;
    this.app.guard(() => own?.restore());
  }

  #forget() {
    [this.#row, this.#awaited] = [null, null];
  }

  #discard() {
    this.#forget();
    this.#own?.free();
    [this.#own, this.#isEdited] = [null, false];
  }
}
