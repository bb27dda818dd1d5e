// A protocol's source beside the stage, with its status and its commands.

import { withRetry } from "../../core/errors.js";
import { h } from "../../lib/dom.js";
import { sourcesOf } from "../../run/saved-runs.js";
import { button, buttons, icon, joined, link } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { manualButton, seeManual } from "../../ui/manual-views.js";
import { SourceCheck } from "./check.js";
import { SourceEditor } from "./code.js";
import { openDesignMenu } from "./examples.js";
import { checksumOf, isHandout, isTask } from "./gaps.js";
import { numberField } from "./number-field.js";
import { TaskVerdict } from "./task.js";
import { TypedSource } from "./typed-source.js";

/** @import { App } from "../../run/app.js" */
/** @import { PanelRequest } from "../../run/panels.js" */

/** The maximum number of errors that the status line links to. */
const LINKS_MAX = 10;
/** The maximum number of nodes in a new task, so that the searches that grade it terminate. */
const TASK_NODES = 3;
/**
 * The number of initial steps of a run at which the source's figure is checked for errors. After that, it is checked at
 * each step that is shown.
 */
const FIGURE_STEPS = 64;

/** @param {HTMLElement} host @param {App} app */
export const create = (host, app) => new ProtocolPanel(host, app);

class ProtocolPanel {
  /** The number that was tapped. @type {import("./numbers.js").Literal | null} */
  #number = null;
  /**
   * The user's saved answer to the task that was just reopened.
   * @type {import("../../run/saved-runs.js").SavedRun | undefined}
   */
  #answer;
  /**
   * The first failure of one of the figure's functions, and the run in which it was seen.
   * @type {{playground?: unknown, failure?: import("../../../crates/web/types/types.js").TextProblem | null}}
   */
  #figure = {};
  /** True if the editor gets the focus as soon as it has its text. */
  #wantsFocus = false;
  /** The line to show as soon as the editor has its text. @type {PanelRequest | undefined} */
  #wanted;
  #editorHost = h("div", { class: "protocol-code" });
  #code;
  #source;
  #task;
  #check;

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.host = host;
    this.app = app;
    const changed = () => this.#show();
    this.#task = new TaskVerdict(app);
    this.#code = new SourceEditor(this.#editorHost, {
      onInput: () => {
        this.#check.clear();
        this.#source.onInput();
      },
      onNumber: (tapped) => {
        this.#number = tapped;
        this.#show();
      },
      onLocked: () => app.toast(app.t("task.locked")),
    });
    this.#source = new TypedSource(app, this.#code, { read: (text) => this.#task.follow(text), changed });
    this.#check = new SourceCheck(app, this.#code, changed);
    app.on(["open", "restored"], () => this.#onOpen());
    app.on("saved", changed);
    // Have the browser ask before closing the page if the typed source could not be saved to storage.
    addEventListener("beforeunload", (event) => app.savedRuns.hasUnstoredSource && event.preventDefault());
    app.on("language", () => {
      // Read the source again, so that its errors appear in the new language.
      if (this.#source.problems.length > 0) void this.#source.read();
      this.#figure = {};
      this.#task.show();
    });
    this.#load();
  }

  /** @param {PanelRequest} [request] */
  update(request) {
    this.#show();
    const hasText = this.#source.running !== undefined;
    if (request?.line) this.#wanted = request;
    const { line, search } = this.#wanted ?? {};
    if (line && hasText) {
      if (search) this.#check.adopt(search);
      this.#code.goTo({ line, column: 1 });
      this.#wanted = undefined;
    }
    this.#wantsFocus ||= Boolean(request?.focus);
    if (!this.#wantsFocus || !hasText) return;
    this.#wantsFocus = false;
    this.#code.focus();
  }

  // ---- following the run

  #onOpen() {
    if (this.#source.rewriting.isShowing) return;
    this.#source.reset();
    this.#answer = undefined;
    this.#number = null;
    this.#load();
  }

  #load() {
    const { app } = this;
    const { playground } = app.run;
    if (!playground) return;
    this.#source.rewriting.prepare().then(
      () => playground === app.run.playground && this.#showSource(),
      (error) => app.fail(withRetry(error, async () => this.#load())),
    );
  }

  #showSource() {
    const source = this.#source.followRun();
    if (source === undefined) return;
    this.#show();
    this.#answer = savedAnswer(this.app, this.#source.fillEditor(source));
    this.update();
  }

  // ---- commands

  #playFromStart() {
    const { playback, run } = this.app;
    playback.seek(run.frame.cursor.branch, 0);
    if (run.frame.last.violated.length === 0) playback.play();
  }

  /** @param {"check" | "break"} kind */
  async #search(kind) {
    if (this.#source.isUnread) await this.#source.read();
    if (this.#code.text !== this.#source.running) return;
    if (kind === "check") await this.#check.start();
    else this.app.panels.show("explore", { without: "", start: true });
  }

  /** @param {number} value */
  #setNumber(value) {
    const number = this.#number;
    if (!number) return;
    if (value !== number.value) this.#code.setNumber(number, value);
    this.#number = { ...number, value };
    this.#show();
  }

  #makeTask() {
    const header = isTask(this.#code.text) ? "" : taskHeader(this.app);
    if (!this.#code.hideSelection(header)) this.app.toast(this.app.t("task.select"));
  }

  // ---- drawing

  #show() {
    const { app } = this;
    const { running = "", isRefused } = this.#source;
    this.#code.setLabel(app.t("protocol.editor"));
    const view = html`
      <div class="panel protocol${isRefused ? " is-refused" : ""}">
        <div class="protocol-written${isHandout(running) ? " is-handout" : ""}">
          ${this.#editorHost}${this.#task.root}${this.#foot()}
        </div>
      </div>`;
    render(view, this.host);
  }

  #foot() {
    const { app } = this;
    const { problems, isStopped, hasTyped } = this.#source;
    return html`
      <div class="protocol-foot">
        ${this.#number && numberField(app, this.#number, (value) => this.#setNumber(value))}
        ${this.#figureWarning()}
        ${hasTyped && !app.savedRuns.name && html`<p class="bad warn">${app.t("protocol.unsaved")}</p>`}
        <p class=${problems.length > 0 ? "bad" : (isStopped || (this.#answer && !hasTyped)) && "notice"}>
          <span role="status">${this.#status()}</span> ${seeManual(app, "writing-protocols")}
        </p>
        ${this.#commands()}
      </div>`;
  }

  #commands() {
    const { app } = this;
    // A design says itself what to search; for other sources the explorer tries rising budgets.
    const search = app.run.frame?.figure?.isDeclared ? "check" : "break";
    const offerDesigns = (/** @type {Event} */ { currentTarget }) =>
      openDesignMenu(app, /** @type {Element} */ (currentTarget)).catch((error) => app.reportNotFetched(error));
    /** @param {"run" | "break" | "check" | "designs" | "share" | "task"} name @param {string} iconName @param {(event: Event) => unknown} onclick */
    const action = (name, iconName, onclick) =>
      button([icon(iconName, 15), app.t(`protocol.${name}`)], onclick, {
        name,
        look: name === search ? "strong" : "edge",
        reason: name === search && this.#source.isRefused ? app.t("protocol.mendFirst") : null,
      });
    return buttons(
      action("run", "play", () => this.#playFromStart()),
      action(search, "search", () => this.#search(search)),
      action("share", "share", () => app.panels.show("share")),
      action("designs", "down", offerDesigns),
      action("task", "steps", () => this.#makeTask()),
      // A task hides the status line, and the link in it.
      isTask(this.#source.running ?? "") && manualButton(app, "writing-protocols"),
    );
  }

  /**
   * Returns a warning if a function passed to `show(…)` fails. Such a failure does not stop the run, and would
   * otherwise only leave a gap in the figure.
   */
  #figureWarning() {
    const { playground, frame, hasSource } = this.app.run;
    const { running, problems } = this.#source;
    if (!playground || running === undefined || problems.length > 0 || !hasSource) return null;
    if (this.#figure.playground !== playground)
      this.#figure = { playground, failure: playground.figureFailure(0, FIGURE_STEPS) };
    const failure = (this.#figure.failure ??= playground.figureFailure(frame.cursor.index, frame.cursor.index + 1));
    if (!failure) return null;
    const { line, column, message } = failure;
    const where = link(this.app.t("protocol.figureFails", { line }), () => this.#code.goTo({ line, column }));
    return html`<p class="notice warn figure-warning" role="status">${where} ${message}</p>`;
  }

  #status() {
    const { app } = this;
    const { problems, isStopped, hasTyped, divergence } = this.#source;
    const answer = this.#answer;
    if (problems.length > 0) return problemLinks(app, this.#code, problems);
    if (isStopped)
      return html`${app.t("protocol.stopped")} ${app.t("protocol.lastRan")} ${link(app.t("protocol.again"), () => this.#source.read())}`;
    if (answer && !hasTyped)
      return html`${app.t("task.saved")} ${link(app.t("task.restore"), () => app.savedRuns.restore(answer).catch((error) => app.reportError(error)))}`;
    const words = this.#check.status() || divergence || app.t(divergence === null ? "protocol.begin" : "protocol.same");
    // This panel covers the card that explains a violation, so link to that card.
    const isViolated = app.run.frame.last.violated.length > 0;
    return html`${words} ${isViolated && link(app.t("protocol.broken"), () => app.panels.show(""))}`;
  }
}

/** @param {App} app @param {SourceEditor} code @param {import("../../ui/code-editor.js").Problem[]} problems at least one */
function problemLinks(app, code, problems) {
  const [first] = problems;
  if (problems.length === 1)
    return html`${link(app.t("protocol.wrong", { line: first.line }), () => code.goTo(first))} ${app.t("protocol.lastRan")}`;
  const lines = problems.slice(0, LINKS_MAX).map((one) => link(String(one.line), () => code.goTo(one)));
  return [app.t("protocol.wrongLines", { count: problems.length }), " ", joined(lines, app.t("page.and"))];
}

/** The lines that make the open run's source a task. @param {App} app */
function taskHeader(app) {
  const { about, descriptor } = app.run;
  const kinds = /** @type {const} */ (["operations", "timers", "commands"]).filter(
    (kind) => descriptor[kind].length > 0,
  );
  const lines = [
    `task ${app.t("task.instruction")}`,
    `nodes ${Math.min(about.nodes, TASK_NODES)}`,
    `clients ${descriptor.operations.length > 0 ? 2 : 0}`,
    `budget ${kinds.map((kind) => `${kind}=2`).join(",") || "crashes=1"}`,
  ];
  return `${lines.map((line) => `#: ${line}\n`).join("")}\n`;
}

/**
 * Returns the user's latest saved answer to a task that was reopened from its lesson or its link.
 * @param {App} app
 * @param {string} shown
 */
function savedAnswer({ savedRuns }, shown) {
  const checksum = checksumOf(shown);
  if (!checksum || savedRuns.name) return undefined;
  return savedRuns.list().find((saved) => {
    const [source = ""] = sourcesOf(saved);
    return checksumOf(source) === checksum && source.trim() !== shown.trim();
  });
}
