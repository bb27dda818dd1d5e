// A protocol's text beside the stage. While somebody types, the run that is shown happens anew with the new text, or
// the last one that ran stays and the mistake is said below its line.

import { protocolText } from "../../../pkg/consensus_playground.js";
import { isCoreError, withRetry } from "../../core/errors.js";
import { fill, h, icon } from "../../lib/dom.js";
import { now } from "../../core/engine.js";
import { Code } from "./code.js";
import { draftOf, keepDraft } from "./drafts.js";
import { createFigure } from "./figure.js";
import { isHandout, isTask } from "./gaps.js";
import { Rewriting } from "./rewriting.js";
import { createStarts } from "./starts.js";
import { createTask } from "./task.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./code.js").Problem} Problem */

/** A change is replayed after this pause in typing. */
const PAUSE_MS = 20;
/** A word that is half written is not called a mistake at once. */
const PATIENCE_MS = 500;
/** A new task has at most so many nodes, so that its searches end. */
const TASK_NODES = 3;

/**
 * @param {HTMLElement} host
 * @param {App} app
 * @returns {{ update(): void, destroy(): void }}
 */
export function create(host, app) {
  const rewriting = new Rewriting(app);
  /** The step at which the run goes another way with this text, empty if none; null before anything was changed. */
  let told = /** @type {string | null} */ (null);
  /** @type {Problem | null} */
  let problem = null;
  /** The text that runs; none where the protocol is built in. @type {string | undefined} */
  let running;
  /** True while the run that is opened is one that this panel makes. */
  let isMine = false;
  let language = "",
    shown = "";
  let pause = 0,
    patience = 0;

  const paper = h("div", { class: "protocol-code", "data-own-keys": "" });
  const said = h("p", { role: "status" });
  const ways = h("div", { class: "buttons" });
  const figure = createFigure(app, (place, value) => code.setNumber(place, value));
  const foot = h("div", { class: "protocol-foot" }, figure.root, said, ways);
  const task = createTask(app);
  const written = h("div", { class: "protocol-written" }, paper, task.root, foot);
  const starts = createStarts(app);
  const root = h("div", { class: "panel protocol" }, written, starts.root);
  host.append(root);
  // The page's own keys mean nothing while somebody writes.
  paper.addEventListener("keydown", (event) => event.stopPropagation());
  const code = new Code(paper, { onInput, onNumber: figure.show, onLocked: () => app.toast(app.t("task.locked")) });

  function onInput() {
    app.playback.pause();
    clearTimeout(pause);
    clearTimeout(patience);
    keepDraft(app.savedRuns.name, code.text);
    pause = window.setTimeout(read, PAUSE_MS);
  }

  /** Reads what was typed: it runs, or something is wrong with it. */
  function read() {
    clearTimeout(pause);
    pause = 0;
    const { text } = code;
    if (text === running) {
      settle(null);
      return;
    }
    try {
      const answer = now(() => protocolText(text));
      if (answer.problem) {
        const found = { ...answer.problem, message: app.say(answer.problem.message) };
        claim();
        task.follow(null);
        // A mistake that is there already is told anew at once; a first one may be a word that is half written.
        if (problem) settle(found);
        else patience = window.setTimeout(() => settle(found), PATIENCE_MS);
        return;
      }
      code.names = answer.names;
      isMine = true;
      told = rewriting.rewrite(text);
      running = text;
      settle(null);
    } catch (error) {
      if (!isCoreError(error)) {
        app.fail(error);
        return;
      }
      settle({ line: error.line ?? 1, column: error.column ?? 1, message: app.say(error.message) });
    } finally {
      isMine = false;
    }
  }

  /** @param {Problem | null} found */
  function settle(found) {
    if (found || problem) code.mark(found);
    problem = found;
    task.follow(found ? null : code.text);
    show();
  }

  /** A text that cannot run is work, too: its run is kept with it. */
  function claim() {
    if (app.savedRuns.name) return;
    app.run.markModified();
    app.changed();
  }

  /** Another run, or the same one by another way: its text comes in, or what was typed for it and could not run. */
  function onOpen() {
    if (isMine) return;
    clearTimeout(pause);
    clearTimeout(patience);
    problem = null;
    told = null;
    running = undefined;
    figure.show(null);
    take();
  }

  function take() {
    const { playground } = app.run;
    if (!playground) return;
    rewriting.prepare().then(
      () => {
        if (playground !== app.run.playground) return;
        running = playground.program();
        written.hidden = running === undefined;
        starts.show(running === undefined).catch((error) => app.reportError(error));
        task.follow(running ?? "");
        if (running === undefined) return;
        written.classList.toggle("is-handout", isHandout(running));
        code.names = now(() => protocolText(running ?? "")).names;
        code.text = running;
        const draft = draftOf(app.savedRuns.name);
        if (draft !== null && draft !== running) {
          code.text = draft;
          read();
        }
        show();
      },
      (error) => {
        app.fail(withRetry(error, async () => take()));
      },
    );
  }

  function show() {
    fill(
      said,
      saidNow().flatMap((part) => [part, " "]),
    );
    said.classList.toggle("bad", problem !== null);
  }

  /** @returns {(Node | string)[]} */
  function saidNow() {
    const wrong = problem;
    if (wrong) {
      return [link(app.t("protocol.wrong", { line: wrong.line }), () => code.goTo(wrong)), app.t("protocol.lastRan")];
    }
    const words = told || app.t(told === null ? "protocol.begin" : "protocol.same");
    // The card of a broken promise waits behind the panel.
    return isBroken() ? [words, link(app.t("protocol.broken"), () => app.panels.show(""))] : [words];
  }

  function isBroken() {
    return app.run.frame.last.violated.length > 0;
  }

  /** @param {string} words @param {() => void} onclick */
  function link(words, onclick) {
    return h("button", { type: "button", class: "link", onclick }, words);
  }

  function update() {
    const key = `${app.language} ${isBroken()}`;
    if (key === shown) return;
    shown = key;
    if (language !== app.language) relabel();
    show();
  }

  function relabel() {
    language = app.language;
    code.label = app.t("protocol.editor");
    // It is said anew, too.
    if (problem) read();
    task.show();
    fill(
      ways,
      way("run", "play", "edge", () => {
        app.playback.seek(app.run.frame.cursor.branch, 0);
        app.playback.play();
      }),
      way("break", "search", "strong", () => {
        app.panels.show("explore", { without: "", start: true });
      }),
      way("share", "share", "edge", () => app.panels.show("share")),
      way("task", "steps", "edge", makeTask),
    );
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

  /** @param {string} name @param {string} sign @param {string} className @param {() => void} onclick */
  function way(name, sign, className, onclick) {
    return h(
      "button",
      { type: "button", class: className, "data-way": name, onclick },
      icon(sign, 15),
      app.t(`protocol.${name}`),
    );
  }

  const keep = () => {
    if (running !== undefined) keepDraft(app.savedRuns.name, code.text === running ? null : code.text);
  };
  const offs = [
    app.on("open", onOpen),
    app.on("restored", onOpen),
    // By now the run has a name under which it is kept.
    app.on("saved", keep),
    app.on("closing", keep),
  ];
  take();
  return {
    update,
    destroy() {
      clearTimeout(pause);
      clearTimeout(patience);
      for (const off of offs) off();
      task.follow("");
      code.destroy();
      rewriting.close();
      root.remove();
    },
  };
}
