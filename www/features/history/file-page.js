// A recorded history takes the page below the header: its verdict, the ladder of models, the evidence for the chosen
// one, and a strip of all operations. The run waits behind it.

import { whyOf } from "../../core/errors.js";
import { reasonWords } from "../../i18n/reasons.js";
import { h } from "../../lib/dom.js";
import { fileName, saveFile } from "../../lib/save.js";
import { button, details, fileButton, icon, quiet } from "../../ui/components.js";
import { guard, html, render } from "../../ui/html.js";
import { viewHistory } from "../../ui/view-history.js";
import { seeManual } from "../../ui/manual-views.js";
import { FILE_BYTES_MAX, FileCheck } from "./file-check.js";
import { fileEvidence } from "./file-evidence.js";
import { ladder } from "./ladder.js";
import { linesOf } from "./lines.js";
import { mappingView } from "./mapping.js";
import { limitFields, optionFields, progress, subjectOf } from "./options.js";
import { drawPicture } from "./picture.js";
import { reportOf } from "./report.js";
import { Verdicts, because, capital, nameOf, violatedWords } from "./verdicts.js";

/** For some files the core answers one of these questions in place of all models. */
const QUESTIONS = ["rule", "level", "idle"];
/** An error quotes input and the names of fields. @param {string} template @param {number} hole */
const isQuoted = (template, hole) => new RegExp(`[“\`]\\{${hole}\\}`).test(template);
const MOODS = { holds: "ok", violated: "bad", inconclusive: "" };

/** @param {import("../../run/app.js").App} app @param {(file: File) => unknown} openAnother */
export function createFilePage(app, openAnother) {
  const behind = /** @type {HTMLElement} */ (document.getElementById("main"));
  const root = h("main", { id: "history", hidden: true });
  behind.after(root);
  /** @type {FileCheck | null} */
  let check = null;
  /** The model that the user has chosen, if any. */
  let chosen = "";
  /** @type {"evidence" | "time" | "lines" | "columns"} */
  let view = "evidence";
  /** @type {{of: unknown, language: string, drawing: ReturnType<typeof drawPicture>} | null} */
  let inTime = null;
  /** What the middle showed last; it is scrolled only when that changes. @type {unknown[]} */
  let shown = [];
  let frameRequest = 0;
  let leave = () => {};
  const number = (/** @type {number} */ count) => count.toLocaleString(app.language);

  function showSoon() {
    frameRequest ||= requestAnimationFrame(() => {
      frameRequest = 0;
      show();
    });
  }

  /** @param {string} name @param {string | null} text null if the file is too large @param {import("../../i18n/phrase.js").Phrase[]} omitted */
  function open(name, text, omitted) {
    if (check) check.checker.close();
    else leave = viewHistory(app).enter("history", close);
    app.playback.pause();
    [chosen, view] = ["", "evidence"];
    check = new FileCheck(name, text, omitted, showSoon);
    behind.inert = true;
    root.hidden = false;
    show();
    root.scrollTop = 0;
    root.querySelector("h2")?.focus({ preventScroll: true });
  }

  function close() {
    if (!check) return;
    const hadFocus = root.contains(document.activeElement);
    check.checker.close();
    leave();
    check = inTime = null;
    render(null, root);
    root.hidden = true;
    behind.inert = false;
    if (hadFocus) document.getElementById("bar")?.focus({ preventScroll: true });
  }

  /** The only question about the file, or the verdicts on all models. @param {FileCheck} check */
  function judged({ facts, levels, verdicts, standing, checker: { models } }) {
    const question = facts?.models.find((id) => QUESTIONS.includes(id));
    if (question) return { question };
    if (levels.length > 0) return { all: Verdicts.ofLevels(levels) };
    return {
      all: facts && models && standing ? Verdicts.ofModels(models, facts.object, (id) => verdicts.get(id)) : undefined,
    };
  }

  /** The verdict on the file in words. @param {FileCheck} check @param {ReturnType<typeof judged>} found */
  function headline({ state, text, why, facts, verdicts, options, conclusion, preview }, { question, all }) {
    if (text === null) return app.t("consistency.tooLarge", { mb: FILE_BYTES_MAX / 2 ** 20 });
    if (state === "wrong") return app.t(preview?.isNeeded ? "history.mapping.needed" : "history.unreadable");
    if (state === "failed") return app.t("consistency.failed", { why: whyOf(app, why) });
    // A violation is final, but what holds is not known before the end.
    if (state !== "done" && all?.broken) {
      const claim = violatedWords(app, all.broken);
      return app.t(state === "running" ? "history.goesOn" : "history.stoppedAfter", { claim });
    }
    if (state === "running") return app.t("history.checking");
    if (state === "stopped") return app.t("history.stopped");
    if (question === "idle") return app.t("consistency.idle");
    const verdict = verdicts.get(question ?? "");
    if (question === "rule" && verdict && facts && conclusion) {
      const test = { name: facts.object };
      if (conclusion.verdict === "holds") return app.t("history.passes", test);
      if (conclusion.verdict === "violated") return because(app, app.t("history.fails", test), verdict);
      return app.t("history.undecided", { why: reasonWords(app, verdict.why) });
    }
    const said =
      all ??
      new Verdicts(
        [options.guarantee],
        () => false,
        () => verdict,
      );
    return said.sentence(app, true) ?? app.t("consistency.nothingYet");
  }

  /** @param {FileCheck} check */
  function about({ facts, drawn }) {
    if (!facts) return null;
    const isOfTransactions = facts.object === "bank" && facts.models[0] !== "rule";
    const kind = isOfTransactions ? "transactions" : "operations";
    const { succeeded = facts.operations, failed = 0, unknown = 0 } = drawn?.picture.overview ?? {};
    const whole = {
      count: number(succeeded + failed + unknown),
      clients: number(facts.clients),
      object: subjectOf(app, facts),
    };
    const outcomes = /** @type {const} */ ([
      [isOfTransactions ? "committed" : "succeeded", succeeded],
      ["failed", failed],
      ["unknown", unknown],
    ]).flatMap(([outcome, count]) => (count > 0 ? [app.t(`history.count.${outcome}`, { count: number(count) })] : []));
    const ending = failed + unknown > 0 && [app.t("page.colon"), outcomes.join(app.t("page.and"))];
    return html` · <b>${app.t(`history.${kind}`, whole)}${ending}</b>`;
  }

  /** The picture of all operations, once it is there for this model. @param {FileCheck} check @param {string} model */
  function pictureOf({ drawn }, model) {
    if (drawn?.model !== model || drawn.picture.bars.length === 0) return null;
    if (inTime?.of !== drawn || inTime.language !== app.language)
      inTime = { of: drawn, language: app.language, drawing: drawPicture(app, drawn.picture) };
    return inTime.drawing.root;
  }

  /** A file that needs a mapping has no evidence, and shows its columns instead. @param {FileCheck} check */
  const shownView = ({ state, preview }) =>
    view === "evidence" && state === "wrong" && preview?.isNeeded ? "columns" : view;

  /** What the verdict does not cover. @param {FileCheck} check */
  function omissions({ omitted, conclusion }) {
    const all = conclusion ? [...omitted, ...(conclusion.omitted ?? []).map(({ text }) => text)] : [];
    return (
      all.length > 0 &&
      html`<p class="omitted">${all.map((text) => app.translated(text)).join(app.language === "zh" ? "" : " ")}</p>`
    );
  }

  /** @param {FileCheck} check @param {string} model */
  function middle(check, model) {
    const { text, state, why, wrongLine, preview } = check;
    if (text === null) return quiet(app.t("history.larger"));
    const reason =
      state === "wrong" && html`<p class="reason" role="alert">${capital(app.translated(why, isQuoted))}</p>`;
    if (preview && shownView(check) === "columns")
      return html`${mappingView(app, check, preview, () => (view = "columns"))}${reason}`;
    if (state === "wrong")
      return html`
        ${reason}${quiet([app.t("consistency.dropHint"), " ", seeManual(app, "histories")])}
        ${text.trim() !== "" && guard([check, why], () => linesOf(text, wrongLine ? [wrongLine] : []))}`;
    if (!model) return null;
    const verdict = check.verdicts.get(model);
    if (view === "time") return [html`<h3>${app.t("consistency.picture")}</h3>`, pictureOf(check, model)];
    if (view === "evidence") return fileEvidence(app, check, model, () => pictureOf(check, model));
    const marked = (verdict?.cycle ? verdict.anomaly?.circle : verdict?.culprits)?.map(({ line }) => line) ?? [];
    return [marked.length > 0 && quiet(app.t("history.marked")), guard([check, verdict], () => linesOf(text, marked))];
  }

  /** A button that shows another view in place of the evidence, or goes back to it. @param {typeof view} name @param {string} words */
  function toggle(name, words, look = "edge") {
    const isShown = check !== null && shownView(check) === name;
    const onclick = () => {
      // The alternative to the columns of an unreadable file is its lines.
      const other = name === "columns" && check?.state === "wrong" ? "lines" : "evidence";
      view = isShown ? other : name;
      show();
      root.querySelector(".history-middle")?.scrollIntoView({ block: "nearest" });
    };
    return button(words, onclick, { look, name, pressed: isShown });
  }

  /** @param {FileCheck} check */
  function strip({ drawn }) {
    if (!drawn || drawn.picture.bars.length === 0) return null;
    const { strip: markup, succeeded, failed, unknown } = drawn.picture.overview;
    const rows = () => Object.assign(h("div", { "aria-hidden": "true" }), { innerHTML: markup });
    return html`
      <div class="history-strip">
        ${guard([markup], rows)}${toggle("time", app.t("history.inTime", { count: number(succeeded + failed + unknown) }), "plain")}
      </div>`;
  }

  /** @param {FileCheck} check @param {boolean} hasCycle */
  function foot(check, hasCycle) {
    const { facts, options, state, name } = check;
    const save = () => {
      const report = new Blob([reportOf(root, name)], { type: "text/html;charset=utf-8" });
      saveFile(`${fileName(name, "history")}-report.html`, report);
    };
    const notes = [
      facts &&
        app.t(options.object ? "history.readAs" : "history.guessed", { format: app.t(`format.${facts.format}`) }),
      hasCycle && app.t("history.cards"),
    ];
    return html`
      <div class="history-foot">
        ${button([icon("step-back", 14), app.t("consistency.back")], close, { look: "edge with-icon" })}
        <p class="quiet">${notes.filter(Boolean).join(" ")}</p>
        ${check.text !== null && details(app.t("history.options"), html`<div>${optionFields(app, check)}${limitFields(app, check)}</div>`)}
        ${check.preview && toggle("columns", app.t("history.columns"))}
        ${facts && toggle("lines", app.t("history.lines"))}
        ${facts && button(app.t("history.save"), save, { reason: state === "running" ? app.t("history.checking") : null })}
        ${fileButton(app.t("history.another"), openAnother)}
      </div>`;
  }

  function show() {
    if (!check) return;
    const found = judged(check);
    const { question, all } = found;
    const usual = all && (check.state === "running" ? all.ids[0] : (all.broken ?? all.strongest[0] ?? all.ids[0]));
    const model = question ?? (all?.ids.includes(chosen) ? chosen : (usual ?? ""));
    if (model) check.draw(model);
    const choose = (/** @type {string} */ id) => {
      chosen = id;
      if (view === "columns") view = "evidence";
      show();
      root.querySelector(".history-middle")?.scrollIntoView({ block: "nearest" });
    };
    const words = headline(check, found);
    const mood = ["wrong", "failed"].includes(check.state) ? "bad" : MOODS[check.conclusion?.verdict ?? "inconclusive"];
    const hasCycle = view === "evidence" && Boolean(check.verdicts.get(model)?.cycle);
    const page = html`
      <div class="history-head">
        <p class="quiet">${check.name}${about(check)}</p>
        <h2 class=${mood} tabindex="-1" aria-live="polite">${words}</h2>
        ${omissions(check)}
        ${progress(app, check, (id) => (QUESTIONS.includes(id) ? "" : nameOf(app, id)))}
      </div>
      <div class="history-middle" tabindex="0" role="group" aria-label=${app.t("history.evidence")}>${middle(check, model)}</div>
      ${all && ladder(app, all, model, choose)}
      ${strip(check)}${foot(check, hasCycle)}`;
    render(page, root);
    const now = [check, check.state === "wrong", model, view, check.drawn];
    if (now.some((part, at) => part !== shown[at])) bringIntoSight();
    shown = now;
  }

  /** Scrolls the middle to what is wrong. */
  function bringIntoSight() {
    const pane = /** @type {HTMLElement} */ (root.querySelector(".history-middle"));
    const mark = check?.state !== "wrong" && pane.querySelector("mark");
    pane.scrollTop = mark ? mark.offsetTop - pane.clientHeight / 4 : 0;
    inTime?.drawing.begin();
    // The last of the culprits is the one that shows the violation.
    const few = pane.querySelector(".few");
    few?.scrollTo({ left: few.scrollWidth });
  }

  // Whatever the user asks of the run brings it back; the first run may only now be opening.
  app.on("closing", close);
  app.on("panel-request", ({ id }) => id && close());
  document.getElementById("header")?.addEventListener("click", () => app.run.playground || close());
  app.on("play", () => check && app.playback.playing && app.playback.pause());
  app.on("language", showSoon);
  return { open, close };
}
