// The form above the stage in which a run gets its title and a sentence for the present moment, in either language.

import { h } from "../../lib/dom.js";
import { tellerOf } from "../../run/annotations.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {"en"|"zh"} Language */

/** @type {(() => void) | null} */
let closeFormer = null;

/** @param {App} app */
export function openNotesForm(app) {
  closeFormer?.();
  const host = /** @type {HTMLElement} */ (document.getElementById("words"));
  const teller = tellerOf(app);
  const { index } = app.run.frame.cursor;
  const shown = app.run.frame.note;
  /** The sentence that is changed; none where a new one is written. */
  let old = shown?.index === index ? shown : null;
  /** @type {Language} */
  let language = app.language;
  const drafts = { title: { ...app.run.about.title }, words: { ...old } };
  const before = JSON.stringify(drafts);

  const title = h("input", { type: "text", class: "write-title", autocomplete: "off" });
  const words = h("textarea", { class: "write-words", rows: "2", spellcheck: "true" });
  title.addEventListener("input", () => (drafts.title[language] = title.value));
  words.addEventListener("input", () => (drafts.words[language] = words.value));
  const button = (/** @type {string} */ className, /** @type {() => void} */ onclick) =>
    h("button", { type: "button", class: className, onclick });
  const languages = [
    { id: /** @type {Language} */ ("en"), name: "English" },
    { id: /** @type {Language} */ ("zh"), name: "中文" },
  ].map(({ id, name }) => {
    const choice = button("plain", () => {
      language = id;
      show();
      words.focus();
    });
    choice.textContent = name;
    return { id, choice };
  });
  const save = button("primary", () => finish(false));
  const cancel = button("plain", () => close());
  const where = h("span", { class: "soft" });
  const change = button("plain", () => {
    old = shown;
    drafts.words = { ...shown };
    show();
    words.focus();
  });
  const move = button("plain", () => {
    old = shown;
    drafts.words = { ...shown };
    finish(true);
  });
  const remove = button("plain", () => {
    old ??= shown;
    drafts.words = {};
    finish(false);
  });
  const form = h(
    "form",
    { class: "write" },
    h("div", { class: "write-row" }, title, ...languages.map(({ choice }) => choice)),
    h("div", { class: "write-row" }, words, h("div", { class: "write-ends" }, save, cancel)),
    h("div", { class: "write-row write-ways" }, where, change, move, remove),
  );

  /** @param {boolean} isHere whether a sentence that began earlier begins here from now on */
  function finish(isHere) {
    if (isHere || JSON.stringify(drafts) !== before)
      teller.write({ title: drafts.title, words: drafts.words, old, isHere });
    close();
  }
  function show() {
    title.value = drafts.title[language] ?? "";
    words.value = drafts.words[language] ?? "";
    title.setAttribute("aria-label", app.t("write.title"));
    title.placeholder = app.t("write.title");
    words.setAttribute("aria-label", app.t("write.words"));
    words.placeholder = app.t("write.words");
    for (const { id, choice } of languages) choice.setAttribute("aria-pressed", String(id === language));
    save.textContent = app.t(old ? "write.save" : "write.add");
    cancel.textContent = app.t("write.cancel");
    const isEarlier = shown !== null && old === null;
    where.textContent = app.t(isEarlier ? "write.earlier" : old && old.index !== index ? "write.atOld" : "write.here", {
      index: (old ?? shown)?.index ?? 0,
    });
    change.textContent = app.t("write.change");
    move.textContent = app.t("write.move");
    remove.textContent = app.t("write.delete");
    change.hidden = !isEarlier;
    move.hidden = shown === null || shown.index === index;
    remove.hidden = shown === null;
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
  closeFormer = close;
  form.addEventListener("submit", (event) => event.preventDefault());
  form.addEventListener("keydown", (event) => {
    // The page's own keys mean nothing while somebody writes.
    event.stopPropagation();
    if (event.isComposing) return;
    if (event.key === "Escape") close();
    else if (event.key === "Enter" && (event.target === words || event.target === title)) {
      event.preventDefault();
      finish(false);
    }
  });
  host.classList.add("is-written");
  host.append(form);
  show();
  words.focus();
}
