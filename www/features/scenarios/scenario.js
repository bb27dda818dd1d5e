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

/** @import { App } from "../../run/app.js" */

/** @param {HTMLElement} host @param {App} app */
export const create = (host, app) => new ScenarioPanel(host, app);

class ScenarioPanel {
  /** The text of the open run, which the editor's is compared with. */
  #base = "";
  /** @type {{thrown: unknown, at: import("../../ui/code-editor.js").Problem | null} | null} */
  #error = null;
  #isApplying = false;
  #editorHost = h("div", { class: "editor" });
  #editor;

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.host = host;
    this.app = app;
    const keys = keymap.of([{ key: "Mod-Enter", run: () => Boolean(this.#apply()) }]);
    this.#editor = new CodeEditor(this.#editorHost, () => this.#keep(), keys);
    app.on(["open", "restored"], () => this.#onOpen());
    // The applied text is saved as the next run.
    app.on("closing", () => this.#isApplying && app.savedRuns.setDraft("scenario"));
    this.#onOpen();
  }

  update() {
    this.#editor.setLabel(this.app.t("scenario.editor"));
    this.#show();
  }

  get #isChanged() {
    return this.#editor.text !== this.#base;
  }

  /** Saves what was typed with the open run: it may hold source code. */
  #keep() {
    this.app.savedRuns.setDraft("scenario", this.#isChanged ? this.#editor.text : undefined);
    this.#show();
  }

  /** @param {string} text @param {boolean} [canUndo] */
  #reset(text, canUndo) {
    this.#base = text;
    this.#error = null;
    this.#editor.setText(text, canUndo);
    this.#editor.mark([]);
    this.#show();
  }

  /**
   * Loads the newly opened run's text into the editor, unless the user has edited the previous text. A built-in
   * scenario is shown as its author wrote it.
   */
  #onOpen() {
    if (this.#isApplying) return;
    const { run, savedRuns } = this.app;
    const text = run.scenarioId === null ? run.playground.text() : run.scenarioText;
    if (!this.#isChanged) this.#reset(savedRuns.drafts.scenario ?? text);
    this.#base = text;
    this.#show();
  }

  async #apply() {
    const { app } = this;
    const { text } = this.#editor;
    this.#isApplying = true;
    try {
      if (await app.run.openText(text)) {
        this.#base = text;
        this.#error = null;
        if (app.run.isCut) app.savedRuns.setDraft("scenario", text);
        else app.toast(app.t("scenario.applied"));
        await noteRounding(app, text);
      }
    } catch (thrown) {
      const { line, column } = Object(thrown);
      this.#error = { thrown, at: line ? { line, column: column ?? 1 } : null };
      if (this.#error.at) this.#editor.scrollTo(this.#error.at);
    }
    this.#isApplying = false;
    this.#editor.mark(this.#error?.at ? [this.#error.at] : []);
    this.#show();
  }

  /** Replaces the editor's text with the current run's. Undo brings back what the user had typed. */
  #load() {
    const wasChanged = this.#isChanged;
    this.#reset(this.app.run.playground.text(), wasChanged);
    this.#keep();
    if (wasChanged) this.#editor.view.focus();
  }

  #revert() {
    this.#reset(this.#base);
    this.#keep();
  }

  #show() {
    const { app } = this;
    const at = this.#error?.at;
    const view = html`
      <div class="panel scenario">
        ${buttons(
          button(app.t("scenario.apply"), () => this.#apply(), { look: "strong", title: app.t("scenario.applyHint") }),
          html`<button type="button" class="edge" ?disabled=${!this.#isChanged} @click=${() => this.#revert()}>${app.t("scenario.revert")}</button>`,
          button(app.t("scenario.load"), () => this.#load(), { title: app.t("scenario.loadHint") }),
        )}
        <p class="quiet">
          <span role="status">${app.t(this.#isChanged ? "scenario.changed" : "scenario.unchanged")}</span>
          ${seeManual(app, "scenarios")}
        </p>
        <div class="editor-message" role="alert">
          ${at && [link(app.t("scenario.place", { line: at.line, column: at.column }), () => this.#editor.goTo(at)), app.t("page.colon")]}
          ${this.#error && whyOf(app, this.#error.thrown)}
        </div>
        ${this.#editorHost}
        <div>${guard([app.language, app.run.descriptor], () => reference(app))}</div>
      </div>`;
    render(view, this.host);
  }
}
