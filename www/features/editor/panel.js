// A protocol's source beside the stage. While the user types, the open run is replayed with the new source; if that has
// an error, the last valid run stays and the error is shown below its line.

import { protocolText } from "../../../pkg/consensus_playground.js";
import { callCore } from "../../core/engine.js";
import { isCoreError, withRetry } from "../../core/errors.js";
import { termTable } from "../../core/search-terms.js";
import { h } from "../../lib/dom.js";
import { button, buttons, heading, icon, link } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { SourceEditor } from "./code.js";
import { draftOf, keepDraft } from "./drafts.js";
import { isHandout, isTask } from "./gaps.js";
import { numberField } from "./number-field.js";
import { Rewriting } from "./rewriting.js";
import { createTask } from "./task.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../ui/code-editor.js").Problem} Problem */

/** A change is replayed after this pause in typing. */
const PAUSE_MS = 20;
/** A first error is shown after this pause, since it may be a half-written word. */
const PATIENCE_MS = 500;
/** A new task has at most so many nodes, so that its searches end. */
const TASK_NODES = 3;

/** @param {HTMLElement} host @param {App} app */
export function create(host, app) {
  const rewriting = new Rewriting(app);
  /** Where the run diverges with this source, in words; empty if nowhere; null before the first change. @type {string | null} */
  let divergence = null;
  /** @type {Problem | null} */
  let problem = null;
  /** The source that runs; none if the protocol is built in. @type {string | undefined} */
  let running;
  /** What a built-in protocol's panel offers instead: the sources to start from. @type {import("../../core/search-terms.js").Terms["texts"] | null} */
  let examples = null;
  /** The number that was tapped. @type {import("./numbers.js").Literal | null} */
  let number = null;
  /** True while this panel opens a run. */
  let isRewriting = false;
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

  function onInput() {
    app.playback.pause();
    clearTimeout(pause);
    clearTimeout(patience);
    keepDraft(app.savedRuns.name, code.text);
    pause = window.setTimeout(read, PAUSE_MS);
  }

  /** Runs what was typed, or shows its error. */
  function read() {
    clearTimeout(pause);
    pause = 0;
    const { text } = code;
    if (text === running) {
      settle(null);
      return;
    }
    try {
      const answer = callCore(() => protocolText(text));
      if (answer.problem) {
        const found = { ...answer.problem, message: app.say(answer.problem.message) };
        markModified();
        task.follow(null);
        // An error that is shown already is updated at once; a first one may be a half-written word.
        if (problem) settle(found);
        else patience = window.setTimeout(() => settle(found), PATIENCE_MS);
        return;
      }
      code.names = answer.names;
      isRewriting = true;
      divergence = rewriting.rewrite(text);
      running = text;
      settle(null);
    } catch (error) {
      if (!isCoreError(error)) {
        app.fail(error);
        return;
      }
      settle({ line: error.line ?? 1, column: error.column ?? 1, message: app.say(error.message) });
    } finally {
      isRewriting = false;
    }
  }

  /** @param {Problem | null} found */
  function settle(found) {
    if (found || problem) code.mark(found);
    problem = found;
    task.follow(found ? null : code.text);
    show();
  }

  /** A source that cannot run is work, too: its run is saved with it. */
  function markModified() {
    if (app.savedRuns.name) return;
    app.run.markModified();
    app.changed();
  }

  function onOpen() {
    if (isRewriting) return;
    clearTimeout(pause);
    clearTimeout(patience);
    problem = divergence = number = null;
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
        const text = draftOf(app.savedRuns.name) ?? source;
        code.setText(source);
        code.setText(text);
        if (text !== source) read();
        show();
      },
      (error) => app.fail(withRetry(error, async () => load())),
    );
  }

  async function loadExamples() {
    examples ??= {};
    show();
    const { texts } = await termTable();
    examples &&= texts;
    show();
  }

  function show() {
    code.setLabel(app.t("protocol.editor"));
    /** @param {"run" | "break" | "share" | "task"} name @param {string} iconName @param {() => void} onclick */
    const action = (name, iconName, onclick) =>
      button([icon(iconName, 15), app.t(`protocol.${name}`)], onclick, {
        name,
        look: name === "break" ? "strong" : "edge",
      });
    const playFromStart = () => {
      app.playback.seek(app.run.frame.cursor.branch, 0);
      app.playback.play();
    };
    const view = html`
      <div class="panel protocol">
        <div class="protocol-written${isHandout(running ?? "") ? " is-handout" : ""}" ?hidden=${examples !== null}>
          ${editorHost}${task.root}
          <div class="protocol-foot">
            ${number && numberField(app, number, setNumber)}
            <p role="status" class=${problem && "bad"}>${status()}</p>
            ${buttons(
              action("run", "play", playFromStart),
              action("break", "search", () => app.panels.show("explore", { without: "", start: true })),
              action("share", "share", () => app.panels.show("share")),
              action("task", "steps", makeTask),
            )}
          </div>
        </div>
        ${examples && exampleList(app, examples)}
      </div>`;
    render(view, host);
  }

  function status() {
    const error = problem;
    if (error)
      return html`${link(app.t("protocol.wrong", { line: error.line }), () => code.goTo(error))} ${app.t("protocol.lastRan")}`;
    const words = divergence || app.t(divergence === null ? "protocol.begin" : "protocol.same");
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
    const { about, sheet } = app.run;
    const kinds = /** @type {const} */ (["operations", "timers", "commands"]).filter((kind) => sheet[kind].length > 0);
    const lines = [
      `task ${app.t("task.instruction")}`,
      `nodes ${Math.min(about.nodes, TASK_NODES)}`,
      `clients ${sheet.operations.length > 0 ? 2 : 0}`,
      `budget ${kinds.map((kind) => `${kind}=2`).join(",") || "crashes=1"}`,
    ];
    const header = isTask(code.text) ? "" : `${lines.map((line) => `#: ${line}\n`).join("")}\n`;
    if (!code.hideSelection(header)) app.toast(app.t("task.select"));
  }

  app.on(["open", "restored"], onOpen);
  // By then the run has a name to keep its draft under.
  app.on(["saved", "closing"], () => {
    if (running !== undefined) keepDraft(app.savedRuns.name, code.text === running ? null : code.text);
  });
  app.on("language", () => {
    // Reading again translates the problem.
    if (problem) read();
    task.show();
  });
  load();
  return { update: show };
}

/** The sources that a user-defined protocol may start from. @param {App} app @param {import("../../core/search-terms.js").Terms["texts"]} examples */
function exampleList(app, examples) {
  const open = (/** @type {string} */ text) => app.run.openText(text).catch((error) => app.reportError(error));
  return html`
    <div class="protocol-starts">
      ${heading(app.t("protocol.own"))}
      <p>${app.t("protocol.builtIn", { title: app.run.sheet.title })}</p>
      ${Object.entries(examples).map(([protocol, sources]) =>
        Object.entries(sources).map(([name, title]) =>
          button(app.words(title), () => open(`protocol ${protocol} ${name}\n`)),
        ),
      )}
    </div>`;
}
