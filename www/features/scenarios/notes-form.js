// The form above the stage in which a run gets its title and a note for the present step, in either language.

import { h } from "../../lib/dom.js";
import { annotate } from "../../run/annotations.js";
import { button, onSubmit, withValue } from "../../ui/components.js";
import { html, live, render } from "../../ui/html.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {"en"|"zh"} Language */

/** @type {(() => void) | null} */
let closeFormer = null;

/** @param {App} app */
export function openNotesForm(app) {
  closeFormer?.();
  const host = /** @type {HTMLElement} */ (document.getElementById("words"));
  const { index } = app.run.frame.cursor;
  const shown = app.run.frame.note;
  /** The note that is edited; none if a new one is written. */
  let old = shown?.index === index ? shown : null;
  /** @type {Language} */
  let language = app.language;
  const drafts = { title: { ...app.run.about.title }, words: { ...old } };
  const before = JSON.stringify(drafts);

  const form = h("form", { class: "write", onsubmit: onSubmit(() => {}), onkeydown });

  /** @param {boolean} isHere whether a note that began earlier begins here from now on */
  async function finish(isHere) {
    const note = { ...drafts.words, index: isHere || !old ? index : old.index };
    try {
      if (isHere || JSON.stringify(drafts) !== before) await annotate(app, drafts.title, note, old);
      close();
    } catch (error) {
      app.reportError(error);
    }
  }

  /** @param {Language} wanted */
  function write(wanted) {
    language = wanted;
    render(view(), form);
    form.querySelector("textarea")?.focus();
  }

  /** Takes over the note that began earlier. */
  function adopt() {
    old = shown;
    drafts.words = { ...shown };
  }

  function view() {
    const isEarlier = shown !== null && old === null;
    const where = isEarlier ? "write.earlier" : old && old.index !== index ? "write.atOld" : "write.here";
    const look = "plain";
    const choice = (/** @type {Language} */ id, /** @type {string} */ name) =>
      button(name, () => write(id), { look, pressed: id === language });
    const change = () => {
      adopt();
      write(language);
    };
    const move = () => {
      adopt();
      finish(true);
    };
    const remove = () => {
      old ??= shown;
      drafts.words = {};
      finish(false);
    };
    return html`
      <div class="write-row">
        <input type="text" class="write-title" autocomplete="off" aria-label=${app.t("write.title")}
          placeholder=${app.t("write.title")} .value=${live(drafts.title[language] ?? "")}
          @input=${withValue((text) => (drafts.title[language] = text))}>
        ${choice("en", "English")}${choice("zh", "中文")}
      </div>
      <div class="write-row">
        <textarea class="write-words" rows="2" spellcheck="true" aria-label=${app.t("write.words")}
          placeholder=${app.t("write.words")} .value=${live(drafts.words[language] ?? "")}
          @input=${withValue((text) => (drafts.words[language] = text))}></textarea>
        <div class="write-ends">
          ${button(app.t(old ? "write.save" : "write.add"), () => finish(false), { look: "primary" })}
          ${button(app.t("write.cancel"), close, { look })}
        </div>
      </div>
      <div class="write-row write-actions">
        <span class="soft">${app.t(where, { index: (old ?? shown)?.index ?? 0 })}</span>
        ${isEarlier && button(app.t("write.change"), change, { look })}
        ${shown && shown.index !== index && button(app.t("write.move"), move, { look })}
        ${shown && button(app.t("write.delete"), remove, { look })}
      </div>`;
  }

  const goOn = app.playback.hold(app.t("write.holds"));
  const off = app.on("closing", () => close());
  function close() {
    if (closeFormer !== close) return;
    closeFormer = null;
    off();
    form.remove();
    host.classList.remove("is-written");
    host.querySelector("button")?.focus({ preventScroll: true });
    goOn();
  }

  /** @param {KeyboardEvent} event */
  function onkeydown(event) {
    // The page's shortcuts must not act while the user types.
    event.stopPropagation();
    if (event.isComposing) return;
    if (event.key === "Escape") close();
    else if (event.key === "Enter" && !(event.target instanceof HTMLButtonElement)) {
      event.preventDefault();
      finish(false);
    }
  }

  closeFormer = close;
  host.classList.add("is-written");
  host.append(form);
  write(language);
}
