// The panel with a run's SQL, beside the stage. The run is updated after each edit. If the database model rejects the
// SQL, the reason replaces the figure, whose verdicts would be about the previous SQL.

import { fetchPart } from "../../core/engine.js";
import { isCoreError, whyOf, withRetry } from "../../core/errors.js";
import { addWords } from "../../i18n/i18n.js";
import { h } from "../../lib/dom.js";
import { addStyles } from "../../lib/workers.js";
import english from "../../locale/en.editor.js";
import { link } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { seeManual } from "../../ui/manual-views.js";
import { Rewriting } from "./rewriting.js";
import { SqlEditor } from "./sql-editor.js";

/** @import { Problem } from "../../ui/code-editor.js" */

addWords(english, () => import("../../locale/zh.editor.js"));
void addStyles("features/editor/editor.css");

/** An edit runs after this pause in typing. */
const PAUSE_MS = 20;
/** The pause in milliseconds before a first error is shown, since it may be due to a half-typed word. */
const PATIENCE_MS = 500;

export class SqlPanel {
  /** The text that the stage shows. @type {string | undefined} */
  #running;
  /** @type {Problem | null} */
  #problem = null;
  #timer = 0;
  /** The length of the text that was read last. */
  #length = 0;
  #refusal = h("section", { id: "refusal", hidden: true });
  #wantsFocus = false;
  #editorHost = h("div", { class: "protocol-code" });
  #editor = new SqlEditor(this.#editorHost, () => this.#onInput());

  /** @param {HTMLElement} host @param {import("../../run/app.js").App} app */
  constructor(host, app) {
    this.host = host;
    this.app = app;
    this.rewriting = new Rewriting(app);
    document.getElementById("side")?.after(this.#refusal);
    app.on("open", ({ replaces }) => this.rewriting.isShowing || this.#load(Boolean(replaces)));
    app.on("restored", () => this.#load(false));
    app.on("saved", () => this.#show());
    app.on("language", () => this.#problem && this.#read());
    addEventListener("beforeunload", (event) => app.savedRuns.hasUnstoredSource && event.preventDefault());
    this.#load(false);
  }

  /** @param {import("../../run/panels.js").PanelRequest} [request] */
  update(request) {
    this.#show();
    this.#wantsFocus ||= Boolean(request?.focus);
    if (this.#running === undefined) return;
    if (this.#wantsFocus) this.#editor.view.focus();
    this.#wantsFocus = false;
    const rows = (this.#editor.text === this.#running && this.app.run.playground.sessions()?.rows) || [];
    this.#editor.markPresent(rows.findLast(({ result }) => result !== null)?.line ?? 0);
  }

  #onInput() {
    this.app.playback.pause();
    this.rewriting.cancel();
    this.rewriting.keep(this.#editor.text);
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#read(), PAUSE_MS);
  }

  async #read() {
    const { app } = this;
    const { text } = this.#editor;
    const isKeystroke = Math.abs(text.length - this.#length) === 1;
    this.#length = text.length;
    try {
      if (text !== this.#running) {
        if ((await this.rewriting.rewrite(text)) === null) return;
        this.#running = text;
        app.playback.seek(0, app.run.playground.sessions()?.decisiveStep ?? 0);
      }
      this.#settle(null);
    } catch (error) {
      if (!isCoreError(error)) return app.fail(error);
      const problem = { line: error.line ?? 1, column: error.column ?? 1, message: whyOf(app, error) };
      if (!isKeystroke && !this.#problem) this.#editor.scrollTo(problem);
      this.#timer = window.setTimeout(() => this.#settle(problem), isKeystroke && !this.#problem ? PATIENCE_MS : 0);
    }
  }

  /** @param {Problem | null} problem */
  #settle(problem) {
    this.#problem = problem;
    this.#editor.mark(problem ? [problem] : []);
    this.update();
  }

  /** Shows the open run's text, or its draft. @param {boolean} isVariant true if the run replaces the former one */
  #load(isVariant) {
    const { app, rewriting } = this;
    const { playground, frame } = app.run;
    const former = this.#running;
    rewriting.reset();
    clearTimeout(this.#timer);
    this.#running = undefined;
    this.#problem = null;
    this.#show();
    if (!frame.figure.hasSessions) return void (app.panels.current === "script" && app.panels.show(""));
    Promise.all([rewriting.prepare(), fetchPart("sessions")]).then(
      () => {
        if (playground !== app.run.playground) return;
        const source = playground.program() ?? "";
        // The editor keeps text with an error when only the level or the order of statements changes.
        const typed = isVariant && former === source ? this.#editor.text : undefined;
        const text = (typed === former ? undefined : typed) ?? app.savedRuns.drafts.protocol ?? source;
        [this.#running, this.#length] = [source, source.length];
        this.#editor.setText(text);
        this.#settle(null);
        if (text !== source) this.#onInput();
      },
      (error) => app.fail(withRetry(error, async () => this.#load(false))),
    );
  }

  #show() {
    const { app } = this;
    const problem = this.#problem;
    this.#editor.setLabel(app.t("sql.editor"));
    const where = problem && link(app.t("sql.refused", { line: problem.line }), () => this.#editor.goTo(problem));
    const isUnsaved = app.run.isModified && app.savedRuns.hasUnstoredSource;
    const view = html`
      <div class="panel protocol">
        ${this.#editorHost}
        <div class="protocol-foot">
          ${isUnsaved && html`<p class="bad warn">${app.t("protocol.unsaved")}</p>`}
          <p class=${problem ? "bad" : ""}>
            <span role="status">${where ?? app.t("sql.hint")}</span> ${seeManual(app, "transactions")}
          </p>
        </div>
      </div>`;
    render(view, this.host);
    this.#refusal.hidden = !problem;
    const title = problem && html`<h2 class="sentence-words bad">${app.t("sql.refused", { line: problem.line })}</h2>`;
    render(problem && html`${title}<p>${problem.message}</p>`, this.#refusal);
  }
}
