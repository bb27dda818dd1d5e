// A protocol's source beside the stage. While the user types, the open run is replayed with the new source; if that has
// an error, the last valid run stays and the error is shown below its line.

import { Playground, protocolProblems, protocolText } from "../../../pkg/consensus_playground.js";
import { callCore } from "../../core/engine.js";
import { isCoreError, whyOf, withRetry } from "../../core/errors.js";
import { inPhrases } from "../../i18n/phrase.js";
import { h } from "../../lib/dom.js";
import { yieldToBrowser } from "../../run/page.js";
import { sourcesOf } from "../../run/saved-runs.js";
import { button, buttons, icon, joined, link } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { manualButton, seeManual } from "../../ui/manual-views.js";
import { createCheck } from "./check.js";
import { SourceEditor } from "./code.js";
import { allExamples, exampleList, openDesignMenu } from "./examples.js";
import { checksumOf, isHandout, isTask } from "./gaps.js";
import { numberField } from "./number-field.js";
import { Rewriting } from "./rewriting.js";
import { createTask } from "./task.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../ui/code-editor.js").Problem} Problem */

/** A change is replayed after this pause in typing. */
const PAUSE_MS = 20;
/** A first error is shown after this pause, since it may be a half-written word. */
const PATIENCE_MS = 500;
/** The status links to so many errors. */
const LINKS_MAX = 10;
/** A new task has at most so many nodes, so that its searches end. */
const TASK_NODES = 3;
/** The figure is tried at so many steps of a run, and later at each step that is shown. */
const FIGURE_STEPS = 64;

/** @param {HTMLElement} host @param {App} app */
export function create(host, app) {
  const rewriting = new Rewriting(app);
  /** Where the run diverges with this source, in words; empty if nowhere; null before the first change. @type {string | null} */
  let divergence = null;
  /** @type {Problem[]} */
  let problems = [];
  /** The source that runs; none if the protocol is built in. @type {string | undefined} */
  let running;
  /** What a built-in protocol's panel offers instead: the sources to start from. @type {import("../../core/search-terms.js").Example[] | null} */
  let examples = null;
  /** The number that was tapped. @type {import("./numbers.js").Literal | null} */
  let number = null;
  /** The saved answer to the task that was just opened anew. @type {import("../../run/saved-runs.js").SavedRun | undefined} */
  let answer;
  /** True if the replay with the typed text was stopped. */
  let isStopped = false;
  let hasTyped = false;
  /** The first function of the figure that was seen to fail in a run. @type {{playground?: unknown, failure?: import("../../../crates/web/types/types.js").TextProblem | null}} */
  let figure = {};
  /** True if the editor gets the focus as soon as it has its text. */
  let wantsFocus = false;
  /** The line to show as soon as the editor has its text. @type {import("../../run/panels.js").PanelRequest | undefined} */
  let wanted;
  let pause = 0,
    patience = 0;

  const task = createTask(app);
  const editorHost = h("div", { class: "protocol-code" });
  const code = new SourceEditor(editorHost, {
    onInput,
    onNumber(tapped) {
      number = tapped;
      show();
    },
    onLocked: () => app.toast(app.t("task.locked")),
  });

  const check = createCheck(app, code, show);

  function onInput() {
    check.clear();
    app.playback.pause();
    clearTimeout(pause);
    clearTimeout(patience);
    hasTyped = true;
    rewriting.cancel();
    rewriting.keep(code.text);
    pause = window.setTimeout(read, PAUSE_MS);
  }

  /** Runs what was typed, or shows its error. */
  async function read() {
    clearTimeout(pause);
    pause = 0;
    const { text } = code;
    isStopped = false;
    if (text === running) {
      settle([]);
      return;
    }
    try {
      const reading = callCore(() => protocolText(text));
      if (reading.problem) {
        const found = callCore(() => inPhrases(Playground, () => protocolProblems(text))).map((one) => ({
          ...one,
          message: app.translated(one.message),
        }));
        task.follow(null);
        // An error that is shown already is updated at once; a first one may be a half-written word.
        if (problems.length > 0) settle(found);
        else patience = window.setTimeout(() => settle(found), PATIENCE_MS);
        return;
      }
      code.names = reading.names;
      task.follow(text);
      const turn = await rewriting.rewrite(text);
      if (turn !== null) [divergence, running] = [turn, text];
      if (code.text !== text || running === undefined) return;
      isStopped = turn === null;
      settle([]);
    } catch (error) {
      if (!isCoreError(error)) {
        app.fail(error);
        return;
      }
      settle([{ line: error.line ?? 1, column: error.column ?? 1, message: whyOf(app, error) }]);
    }
  }

  /** @param {Problem[]} found */
  function settle(found) {
    if (found.length + problems.length > 0) code.mark(found);
    problems = found;
    task.follow(found.length > 0 ? null : code.text);
    show();
  }

  function onOpen() {
    if (rewriting.isShowing) return;
    rewriting.reset();
    hasTyped = isStopped = false;
    answer = undefined;
    clearTimeout(pause);
    clearTimeout(patience);
    problems = [];
    divergence = number = null;
    running = undefined;
    load();
  }

  /** Shows the open run's source, or the draft that was typed for it and could not run. */
  function load() {
    const { playground } = app.run;
    if (!playground) return;
    rewriting.prepare().then(
      () => {
        if (playground !== app.run.playground) return;
        const source = (running = playground.program());
        task.follow(source ?? "");
        if (source === undefined) return void loadExamples().catch((error) => app.reportError(error));
        examples = null;
        show();
        code.names = callCore(() => protocolText(source)).names;
        const text = app.savedRuns.drafts.protocol ?? source;
        code.setText(source);
        code.setText(text);
        answer = savedAnswer(app, text);
        update();
        // A draft is drawn first: it may be the reason why the tab was closed.
        if (text !== source) void readOnceDrawn(playground);
      },
      (error) => app.fail(withRetry(error, async () => load())),
    );
  }

  /** @param {import("../../core/types.js").Playground} playground the run that the draft belongs to */
  async function readOnceDrawn(playground) {
    await new Promise(requestAnimationFrame);
    await yieldToBrowser();
    if (playground === app.run.playground) await read();
  }

  async function loadExamples() {
    examples ??= [];
    show();
    const all = await allExamples();
    examples &&= all;
    update();
  }

  /** @param {import("../../run/panels.js").PanelRequest} [request] */
  function update(request) {
    show();
    if (request?.line) wanted = request;
    if (wanted?.line && running !== undefined) {
      if (wanted.search) check.adopt(wanted.search);
      code.goTo({ line: wanted.line, column: 1 });
      wanted = undefined;
    }
    wantsFocus ||= Boolean(request?.focus);
    const example = /** @type {HTMLElement | null} */ (host.querySelector(".protocol-starts button"));
    if (!wantsFocus || (running === undefined && !example)) return;
    wantsFocus = false;
    (example ?? code).focus();
  }

  /** A failing function of `show(…)` stops no run, and would else only leave a gap in the figure. */
  function figureWarning() {
    const { playground, frame } = app.run;
    if (!playground || running === undefined || problems.length > 0 || !app.run.hasSource) return null;
    if (figure.playground !== playground) figure = { playground, failure: playground.figureFailure(0, FIGURE_STEPS) };
    const failure = (figure.failure ??= playground.figureFailure(frame.cursor.index, frame.cursor.index + 1));
    if (!failure) return null;
    const where = link(app.t("protocol.figureFails", { line: failure.line }), () =>
      code.goTo({ line: failure.line, column: failure.column }),
    );
    return html`<p class="notice warn figure-warning" role="status">${where} ${failure.message}</p>`;
  }

  function isUnsaved() {
    return hasTyped && !app.savedRuns.name;
  }

  function show() {
    code.setLabel(app.t("protocol.editor"));
    // A design says itself what to search; for other sources the explorer tries rising budgets.
    const search = app.run.frame?.figure?.isDeclared ? "check" : "break";
    const startSearch = async () => {
      if (pause) await read();
      if (code.text !== running) return;
      if (search === "check") await check.start();
      else app.panels.show("explore", { without: "", start: true });
    };
    const offerDesigns = (/** @type {Event} */ { currentTarget }) =>
      openDesignMenu(app, /** @type {Element} */ (currentTarget)).catch((error) => app.reportNotFetched(error));
    /** @param {"run" | "break" | "check" | "designs" | "share" | "task"} name @param {string} iconName @param {(event: Event) => unknown} onclick */
    const action = (name, iconName, onclick) =>
      button([icon(iconName, 15), app.t(`protocol.${name}`)], onclick, {
        name,
        look: name === search ? "strong" : "edge",
        reason: name === search && (problems.length > 0 || isStopped) ? app.t("protocol.mendFirst") : null,
      });
    const playFromStart = () => {
      app.playback.seek(app.run.frame.cursor.branch, 0);
      if (app.run.frame.last.violated.length === 0) app.playback.play();
    };
    const view = html`
      <div class="panel protocol${problems.length > 0 || isStopped ? " is-refused" : ""}">
        <div class="protocol-written${isHandout(running ?? "") ? " is-handout" : ""}" ?hidden=${examples !== null}>
          ${editorHost}${task.root}
          <div class="protocol-foot">
            ${number && numberField(app, number, setNumber)}
            ${figureWarning()}
            ${isUnsaved() && html`<p class="bad warn">${app.t("protocol.unsaved")}</p>`}
            <p class=${problems.length > 0 ? "bad" : (isStopped || (answer && !hasTyped)) && "notice"}>
              <span role="status">${status()}</span> ${seeManual(app, "writing-protocols")}
            </p>
            ${buttons(
              action("run", "play", playFromStart),
              action(search, "search", startSearch),
              action("share", "share", () => app.panels.show("share")),
              action("designs", "down", offerDesigns),
              action("task", "steps", makeTask),
              // A task hides the status line, and the link in it.
              isTask(running ?? "") && manualButton(app, "writing-protocols"),
            )}
          </div>
        </div>
        ${examples && exampleList(app, examples)}
      </div>`;
    render(view, host);
  }

  function status() {
    const [error] = problems;
    if (problems.length > 1) {
      const lines = problems.slice(0, LINKS_MAX).map((one) => link(String(one.line), () => code.goTo(one)));
      return [app.t("protocol.wrongLines", { count: problems.length }), " ", joined(lines, app.t("page.and"))];
    }
    if (error)
      return html`${link(app.t("protocol.wrong", { line: error.line }), () => code.goTo(error))} ${app.t("protocol.lastRan")}`;
    if (isStopped)
      return html`${app.t("protocol.stopped")} ${app.t("protocol.lastRan")} ${link(app.t("protocol.again"), read)}`;
    if (answer && !hasTyped)
      return html`${app.t("task.saved")} ${link(app.t("task.restore"), () => app.savedRuns.restore(answer).catch((error) => app.reportError(error)))}`;
    const words = check.status() || divergence || app.t(divergence === null ? "protocol.begin" : "protocol.same");
    // The violation's card waits behind the panel.
    const isViolated = app.run.frame.last.violated.length > 0;
    return html`${words} ${isViolated && link(app.t("protocol.broken"), () => app.panels.show(""))}`;
  }

  /** @param {number} value */
  function setNumber(value) {
    if (!number) return;
    if (value !== number.value) code.setNumber(number, value);
    number = { ...number, value };
    show();
  }

  function makeTask() {
    const { about, descriptor } = app.run;
    const kinds = /** @type {const} */ (["operations", "timers", "commands"]).filter((kind) => descriptor[kind].length > 0);
    const lines = [
      `task ${app.t("task.instruction")}`,
      `nodes ${Math.min(about.nodes, TASK_NODES)}`,
      `clients ${descriptor.operations.length > 0 ? 2 : 0}`,
      `budget ${kinds.map((kind) => `${kind}=2`).join(",") || "crashes=1"}`,
    ];
    const header = isTask(code.text) ? "" : `${lines.map((line) => `#: ${line}\n`).join("")}\n`;
    if (!code.hideSelection(header)) app.toast(app.t("task.select"));
  }

  app.on(["open", "restored"], onOpen);
  app.on("saved", show);
  // The browser asks before a text is lost that its storage has refused.
  addEventListener("beforeunload", (event) => app.savedRuns.hasUnstoredSource && event.preventDefault());
  app.on("language", () => {
    // Reading again translates the problem.
    if (problems.length > 0) void read();
    figure = {};
    task.show();
  });
  load();
  return { update };
}

/**
 * The latest saved answer to a task that was opened anew, from its lesson or its link.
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
