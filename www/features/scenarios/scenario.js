// The scenario as text, to read, change and apply. What the user has typed is never overwritten, whatever the run does.

import { whyOf } from "../../core/errors.js";
import { noteRounding } from "../../core/rounding.js";
import { h } from "../../lib/dom.js";
import { CodeEditor } from "../../ui/code-editor.js";
import { button, buttons, link } from "../../ui/components.js";
import { guard, html, render } from "../../ui/html.js";
import { keymap } from "../../vendor/codemirror.js";
import { seeManual } from "../../ui/manual-views.js";
import { reference } from "./reference.js";

/** @param {HTMLElement} host @param {import("../../run/app.js").App} app */
export function create(host, app) {
  /** The text of the open run, which the editor's is compared with. */
  let base = "";
  /** @type {{thrown: unknown, at: import("../../ui/code-editor.js").Problem | null} | null} */
  let error = null;
  let isApplying = false;
  const editorHost = h("div", { class: "editor" });
  const editor = new CodeEditor(editorHost, keep, keymap.of([{ key: "Mod-Enter", run: () => Boolean(apply()) }]));

  /** Saves what was typed with the open run: it may hold source code. */
  function keep() {
    app.savedRuns.setDraft("scenario", editor.text === base ? undefined : editor.text);
    show();
  }

  /** @param {string} text @param {boolean} [canUndo] */
  function reset(text, canUndo) {
    base = text;
    error = null;
    editor.setText(text, canUndo);
    editor.mark([]);
    show();
  }

  /** Takes the open run's text, unless the user has changed the former: a built-in scenario's as its author wrote it. */
  function onOpen() {
    if (isApplying) return;
    const text = app.run.scenarioId === null ? app.run.playground.text() : app.run.scenarioText;
    const draft = app.savedRuns.drafts.scenario;
    if (editor.text === base) reset(draft ?? text);
    base = text;
    show();
  }

  async function apply() {
    const { text } = editor;
    isApplying = true;
    try {
      if (await app.run.openText(text)) {
        base = text;
        error = null;
        if (app.run.isCut) app.savedRuns.setDraft("scenario", text);
        else app.toast(app.t("scenario.applied"));
        await noteRounding(app, text);
      }
    } catch (thrown) {
      const { line, column } = Object(thrown);
      error = { thrown, at: line ? { line, column: column ?? 1 } : null };
      if (error.at) editor.scrollTo(error.at);
    }
    isApplying = false;
    editor.mark(error?.at ? [error.at] : []);
    show();
  }

  /** Takes the run as it is now. Undo brings back what the user had typed. */
  function load() {
    const isChanged = editor.text !== base;
    reset(app.run.playground.text(), isChanged);
    keep();
    if (isChanged) editor.view.focus();
  }

  function revert() {
    reset(base);
    keep();
  }

  function show() {
    const isChanged = editor.text !== base;
    const at = error?.at;
    const view = html`
      <div class="panel scenario">
        ${buttons(
          button(app.t("scenario.apply"), apply, { look: "strong", title: app.t("scenario.applyHint") }),
          html`<button type="button" class="edge" ?disabled=${!isChanged} @click=${revert}>${app.t("scenario.revert")}</button>`,
          button(app.t("scenario.load"), load, { title: app.t("scenario.loadHint") }),
        )}
        <p class="quiet">
          <span role="status">${app.t(isChanged ? "scenario.changed" : "scenario.unchanged")}</span>
          ${seeManual(app, "scenarios")}
        </p>
        <div class="editor-message" role="alert">
          ${at && [link(app.t("scenario.place", { line: at.line, column: at.column }), () => editor.goTo(at)), app.t("page.colon")]}
          ${error && whyOf(app, error.thrown)}
        </div>
        ${editorHost}
        <div>${guard([app.language, app.run.descriptor], () => reference(app))}</div>
      </div>`;
    render(view, host);
  }

  app.on(["open", "restored"], onOpen);
  // The applied text is saved as the next run.
  app.on("closing", () => isApplying && app.savedRuns.setDraft("scenario"));
  onOpen();
  return {
    update() {
      editor.setLabel(app.t("scenario.editor"));
      show();
    },
  };
}
