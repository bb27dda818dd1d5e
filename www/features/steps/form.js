// The form for a note, a callout, a question or the title. Typed text is saved when the user turns to something else.

import { isCoreError, whyOf } from "../../core/errors.js";
import { clamp } from "../../drawing/geometry.js";
import { button, withValue } from "../../ui/components.js";
import { html, live } from "../../ui/html.js";
import { writeNote, writeTitle } from "./edits.js";

/**
 * @import { Remark } from "../../../crates/web/types/steps.js"
 * @import { Key } from "../../locale/keys.js"
 */

/**
 * The prompt for each label of a remark. A label that is not listed here names the target of a callout.
 * @type {Record<string, Key | undefined>}
 */
const PROMPTS = { "": "talk.notePrompt", ask: "talk.askPrompt", answer: "talk.answerPrompt", title: "talk.title" };
/** The names of the languages, in the order of a remark's texts. */
const LANGUAGES = ["English", "中文"];

export class TextForm {
  #problem = "";
  #isFinished = false;

  /**
   * @param {import("../../run/app.js").App} app
   * @param {object} subject
   * @param {import("./edits.js").NotePlace | null} subject.place null for the title
   * @param {Remark[]} subject.remarks all of the note; the form changes them
   * @param {Remark[]} subject.fields those that the form shows
   * @param {{changed: () => void, closed: () => void}} listener
   */
  constructor(app, { place, remarks, fields }, listener) {
    this.app = app;
    this.place = place;
    this.remarks = remarks;
    this.fields = fields;
    this.listener = listener;
    this.formerNotes = app.run.playground.notes();
    this.step = place?.index ?? 0;
    const own = Number(app.language === "zh");
    // If both languages have the same text, it is untranslated, so the other language's field starts empty.
    for (const { texts } of fields) if (texts[0] === texts[1]) texts[1 - own] = "";
    this.isNew = !fields[0].texts.some(Boolean);
    this.column = this.isNew || fields[0].texts[own] ? own : 1 - own;
    this.initial = this.#state();
  }

  #state() {
    return JSON.stringify([this.fields, this.step]);
  }

  /** @returns {boolean} false if the text is refused; the form then stays open and says why */
  save() {
    const { app, place } = this;
    if (this.#isFinished) return true;
    this.#isFinished = true;
    try {
      const isChanged = this.#state() !== this.initial;
      if (isChanged && place) writeNote(app, place, this.remarks, this.step, this.formerNotes);
      else if (isChanged) writeTitle(app, this.fields[0].texts);
    } catch (error) {
      if (!isCoreError(error)) throw error;
      this.#isFinished = false;
      this.#problem = app.t("talk.notSaved", { why: whyOf(app, error) });
      this.listener.changed();
      return false;
    }
    this.listener.closed();
    return true;
  }

  #remove() {
    for (const field of this.fields) field.texts = ["", ""];
    this.save();
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    // The shortcuts of the list and the page must not act while the user types.
    event.stopPropagation();
    if (event.isComposing) return;
    if (event.key === "Escape") this.listener.closed();
    else if (event.key === "Enter" && !(event.target instanceof HTMLButtonElement)) {
      event.preventDefault();
      this.save();
    }
  }

  /** @param {Remark} remark */
  #field({ label, texts }) {
    const prompt = this.app.t(PROMPTS[label] ?? "talk.calloutPrompt", { node: label });
    return html`
      <textarea rows="2" aria-label=${prompt} placeholder=${texts[1 - this.column] || prompt}
        .value=${live(texts[this.column])} @input=${withValue((text) => (texts[this.column] = text))}></textarea>`;
  }

  #stepField() {
    const { length } = this.app.run.frame.cursor;
    const set = withValue((text) => text && (this.step = clamp(Math.round(Number(text)), 0, length)));
    return html`
      <label>${this.app.t("talk.atStep")}
        <input type="number" min="0" max=${length} .value=${String(this.step)} @input=${set}></label>`;
  }

  view() {
    const { app, isNew } = this;
    const choose = (/** @type {number} */ column) => {
      this.column = column;
      this.listener.changed();
    };
    const look = "plain";
    return html`
      <div class="talk-form" @keydown=${(/** @type {KeyboardEvent} */ event) => this.#onKey(event)}>
        ${this.fields.map((field) => this.#field(field))}
        ${this.#problem && html`<p class="talk-reason" role="alert">${this.#problem}</p>`}
        <div class="talk-buttons">
          ${button(app.t("talk.save"), () => this.save(), { look: "primary" })}
          ${button(app.t("talk.cancel"), this.listener.closed, { look })}
          ${!isNew && button(app.t("talk.remove"), () => this.#remove(), { look })}
          <span class="talk-end">
            ${LANGUAGES.map((name, column) => button(name, () => choose(column), { look, pressed: column === this.column }))}
          </span>
        </div>
        ${!isNew && this.place && this.#stepField()}
      </div>`;
  }
}
