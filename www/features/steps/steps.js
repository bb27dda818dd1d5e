// The Steps panel: the run as a list, in which steps are inserted, moved and deleted, and notes are written.

import { callCoreAsync } from "../../core/engine.js";
import { clamp, range } from "../../drawing/geometry.js";
import { addWords } from "../../i18n/i18n.js";
import { h, ICON_PATHS } from "../../lib/dom.js";
import english from "../../locale/en.talk.js";
import { endpointId } from "../../run/names.js";
import { button, icon } from "../../ui/components.js";
import { html, render, repeat } from "../../ui/html.js";
import { enableDragging } from "./drag.js";
import { attempt, editSteps, writeNote } from "./edits.js";
import { TextForm } from "./form.js";
import { rowView } from "./rows.js";
import { RowWindow } from "./window.js";

/** @import { ListedNote, Remark, StepRow } from "../../../crates/web/types/steps.js" */

addWords(english, () => import("../../locale/zh.talk.js"));
ICON_PATHS.bin = "M2.5 4.5h11M6 4.5v-2h4v2M4 4.5l.6 9h6.8l.6-9";

/**
 * The time budget per animation frame for fetching the descriptions of steps, and the number of rows fetched per call.
 */
const SENTENCES = { ms: 25, rows: 20 };

export class StepsPanel {
  /** @type {ListedNote[]} */
  notes = [];
  /** The step of each note's slide. @type {number[]} */
  slides = [];
  /** @type {TextForm | null} */
  form = null;
  /** True while the next click on a node places a callout. */
  isPlacing = false;
  /**
   * The rows that are currently rendered, by step.
   * @type {Map<number, StepRow>}
   */
  #rows = new Map();
  /** The branch that `#rows` belongs to. */
  #branch = -1;
  /** The step that was last scrolled into view. */
  #revealed = -1;
  /** The height of the undo stack after the last edit of steps, and the branch that the edit made. */
  #lastEdit = { count: 0, branch: -1 };
  #head = h("div", { class: "talk-head" });
  #scroller = h("div", { class: "talk-list" });
  #foot = h("p", { class: "talk-foot" });
  #window = new RowWindow(this.#scroller, () => this.update());

  /** @param {HTMLElement} host @param {import("../../run/app.js").App} app @param {() => unknown} exportSlides */
  constructor(host, app, exportSlides) {
    this.host = host;
    this.app = app;
    this.exportSlides = exportSlides;
    host.append(this.#head, this.#scroller, this.#foot);
    enableDragging(this.#window, (step, after) => this.#edit(() => app.run.playground.moveStep(step, after)));
    this.#scroller.addEventListener("keydown", (event) => this.#onKey(event));
    document.addEventListener("keydown", (event) => this.#onEscape(event), true);
    app.on("open", () => (this.#branch = -1));
    app.on("act", () => this.#noteEdit());
    app.on("panel", () => this.#attach());
    app.on("play", () => {
      if (app.playback.playing) this.finishTyping();
      app.changed();
    });
    const leave = () => {
      if (this.form?.save()) app.savedRuns.save();
      this.form = null;
    };
    app.on("closing", leave);
    addEventListener("pagehide", leave);
    this.#attach();
  }

  /** The list would give away a lesson's answers, and an edit would spoil a challenge. */
  get #isInLesson() {
    return this.app.lesson.id !== null || this.app.lesson.revealedUntil !== Infinity;
  }

  get canUndoEdit() {
    const { undo, run } = this.app;
    return undo.count === this.#lastEdit.count && run.frame.cursor.branch === this.#lastEdit.branch;
  }

  #attach() {
    const { run, panels, playback } = this.app;
    const editor = panels.current === "steps" && !this.#isInLesson ? this : null;
    if (editor === run.editor) return;
    run.setEditor(editor);
    this.#revealed = -1;
    this.finishTyping();
    if (editor) playback.pause();
  }

  // ---- the run's editor

  finishTyping() {
    this.isPlacing = false;
    return this.form?.save() ?? true;
  }

  /** @param {import("../../core/types.js").Cursor} before */
  keepLaterSteps({ branch, index }) {
    return attempt(this.app, () => this.app.run.playground.keepLaterSteps(branch, index));
  }

  /** @param {import("../../drawing/scene.js").Target | undefined} target */
  takeClick(target) {
    if (!this.isPlacing) return false;
    const { nodes, cursor } = this.app.run.frame;
    if (nodes[target?.node]) this.write(cursor.index, endpointId(this.app.run, target?.node));
    else this.app.toast(this.app.t("talk.place"));
    return true;
  }

  // ---- commands

  /** @param {number} index */
  select(index) {
    const { branch, length } = this.app.run.frame.cursor;
    if (!this.finishTyping()) return;
    this.app.playback.seek(branch, clamp(index, 0, length));
    this.#focus();
  }

  /** Moves the present step by one row. @param {1 | -1} direction */
  shift(direction) {
    const { index, length } = this.app.run.frame.cursor;
    const after = direction > 0 ? index + 1 : index - 2;
    if (index > 0 && after >= 0 && after <= length) this.#edit(() => this.app.run.playground.moveStep(index, after));
  }

  remove() {
    const { index } = this.app.run.frame.cursor;
    if (index > 0) this.#edit(() => this.app.run.playground.deleteStep(index));
  }

  /** Removes a note with its callouts and question. @param {number} index @param {number} position */
  removeNote(index, position) {
    const { run } = this.app;
    const countHere = () => run.playground.notes().filter((note) => note.index === index).length;
    const count = countHere();
    // Saving an open form may move or remove a note, and `position` would then name another one.
    if (!this.finishTyping() || countHere() < count) return;
    writeNote(this.app, { branch: run.frame.cursor.branch, index, position }, []);
    this.select(index);
  }

  async undo() {
    await this.app.undo.pop();
    this.#focus();
  }

  /** @param {boolean} isPlacing */
  setPlacing(isPlacing) {
    this.isPlacing = isPlacing;
    this.#focus();
    if (isPlacing) /** @type {HTMLElement | null} */ (document.querySelector('[data-endpoint="0"]'))?.focus();
  }

  /**
   * Opens the form for a remark, which is added if the note has none with this label.
   * @param {number} index
   * @param {string} label
   * @param {ListedNote} [note] by default the one that the step shows
   * @param {Remark} [remark] one of several with the label
   */
  write(index, label, note, remark) {
    const notesHere = () => this.notes.filter((it) => it.index === index);
    const position = Math.max(0, note ? notesHere().indexOf(note) : notesHere().length - 1);
    const nth = note && remark ? note.remarks.filter((it) => it.label === label).indexOf(remark) : 0;
    // This saves an open form, and so may change the note.
    this.select(index);
    const remarks = structuredClone(notesHere()[position]?.remarks ?? []);
    const fields = (label === "ask" || label === "answer" ? ["ask", "answer"] : [label]).map(
      /** @returns {Remark} */
      (wanted) => remarks.filter((it) => it.label === wanted)[nth] ?? { label: wanted, texts: ["", ""] },
    );
    const place = { branch: this.app.run.frame.cursor.branch, index, position };
    this.#openForm({ place, remarks: [...new Set([...remarks, ...fields])], fields });
  }

  #writeTitle() {
    const { en, zh } = this.app.run.about.title;
    this.#openForm({ place: null, remarks: [], fields: [{ label: "title", texts: [en ?? "", zh ?? ""] }] });
  }

  /** @param {ConstructorParameters<typeof TextForm>[1]} subject */
  #openForm(subject) {
    if (!this.finishTyping()) return;
    const closed = () => {
      this.form = null;
      if (this.host.contains(document.activeElement)) this.#focus();
      else this.app.changed();
    };
    this.form = new TextForm(this.app, subject, { changed: () => this.#focus(), closed });
    this.#focus();
  }

  /** @param {() => void} edit */
  #edit(edit) {
    if (!this.finishTyping()) return;
    editSteps(this.app, edit);
    this.#noteEdit();
    this.#focus();
  }

  #noteEdit() {
    const { branch } = this.app.run.frame.cursor;
    if (branch !== this.#branch) this.#lastEdit = { count: this.app.undo.count, branch };
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const { index } = this.app.run.frame.cursor;
    const go = (/** @type {1 | -1} */ by) => () => (event.altKey ? this.shift(by) : this.select(index + by));
    const command = {
      ArrowUp: go(-1),
      ArrowDown: go(1),
      Delete: () => this.remove(),
      Backspace: () => this.remove(),
      Enter: () => this.write(index, ""),
    }[event.key];
    if (!command || !(/** @type {Element} */ (event.target).matches(".talk-step"))) return;
    event.preventDefault();
    command();
  }

  /** @param {KeyboardEvent} event */
  #onEscape(event) {
    if (event.key !== "Escape" || !this.isPlacing) return;
    event.preventDefault();
    this.setPlacing(false);
  }

  // ---- drawing

  /** Draws at once, and puts the focus in the form or on the present step. */
  #focus() {
    this.#revealed = -1;
    this.#draw();
    this.#find(this.form ? "textarea" : "[aria-current]")?.focus({ preventScroll: true });
  }

  /** @param {string} selector @returns {HTMLElement | null} */
  #find(selector) {
    return this.host.querySelector(selector);
  }

  update() {
    this.#attach();
    const { index } = this.app.run.frame.cursor;
    if (index !== this.#revealed && this.form?.place && this.form.place.index !== index) this.finishTyping();
    const isOnStep = document.activeElement?.matches(".talk-step");
    this.app.guard(() => this.#draw());
    if (isOnStep) this.#find("[aria-current]")?.focus({ preventScroll: true });
  }

  #draw() {
    const { app } = this;
    const { playground, frame } = app.run;
    const { branch, index, length } = frame.cursor;
    this.#head.hidden = this.#scroller.hidden = this.#isInLesson;
    render(app.t(this.#isInLesson ? "talk.lesson" : "talk.hint"), this.#foot);
    if (this.#isInLesson) return;
    if (this.#branch < 0) this.#fetchChecker();
    if (branch !== this.#branch) [this.#branch, this.#rows, this.#revealed] = [branch, new Map(), -1];
    this.notes = playground.listedNotes();
    this.slides = this.notes.length > 0 ? playground.slides().map(({ step }) => step) : [];
    render(this.#headView(), this.#head);
    const wanted = index === this.#revealed ? undefined : index;
    this.#window.update(length + 1, (...shown) => this.#drawList(...shown), wanted);
    if (wanted !== undefined) this.#find(".is-current")?.scrollIntoView({ block: "nearest" });
  }

  /** An edit checks expectations again, which may need the history checker. Without the checker it keeps them. */
  #fetchChecker() {
    callCoreAsync(() => this.app.run.playground.expectations(1)).catch(() => {});
  }

  #headView() {
    const { app, form } = this;
    const count = this.slides.length;
    const words = app.t(count > 1 ? "talk.exportMany" : count === 1 ? "talk.exportOne" : "talk.export", { count });
    const onExport = () => this.finishTyping() && this.exportSlides();
    const label = app.t("talk.changeTitle");
    return html`
      <div class="talk-actions">
        ${button(icon("pen", 15), () => this.#writeTitle(), { look: "plain square", label, title: label })}
        ${button([icon("download", 14), words], onExport, { look: "primary with-icon" })}
      </div>
      ${form && !form.place && form.view()}`;
  }

  /** @param {number} first @param {number} last @param {string} padding */
  #drawList(first, last, padding) {
    const { app } = this;
    const { index, length } = app.run.frame.cursor;
    const indices = range(last - first + 1).map((offset) => first + offset);
    // Rows that come later change the heights, so the present step is scrolled into view until all are there.
    if (this.#fetchRows(indices)) this.#revealed = index;
    else app.changed();
    const next = index === length && !app.playback.playing && app.withNames(app.run.playground.nextClause());
    const add = () => this.finishTyping() && app.playback.step(1);
    const view = html`
      <ol .style=${padding} aria-label=${app.t("tabs.steps")} ?data-placing=${this.isPlacing}>
        ${repeat(indices, String, (row) => rowView(this, row, this.#rows.get(row)))}
      </ol>
      ${next && button([icon("plus", 12), app.t("talk.next", { next })], add, { look: "talk-next" })}`;
    render(view, this.#scroller);
  }

  /** @param {number[]} indices consecutive @returns {boolean} false if the time ran out first */
  #fetchRows(indices) {
    const [first, last, endMs] = [indices[0], indices[indices.length - 1], performance.now() + SENTENCES.ms];
    for (const index of this.#rows.keys()) if (index < first || index > last) this.#rows.delete(index);
    for (const index of indices) {
      if (this.#rows.has(index)) continue;
      if (performance.now() > endMs) return false;
      for (const row of this.app.run.playground.stepRows(index, Math.min(last, index + SENTENCES.rows)))
        this.#rows.set(row.index, row);
    }
    return true;
  }
}
