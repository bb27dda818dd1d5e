// One checked file on a history's page: its verdict, the ladder of models, the evidence for the chosen one, and a strip
// of all operations.

import { h } from "../../lib/dom.js";
import { fileName, saveFile } from "../../lib/save.js";
import { button, details, fileButton, icon, quiet } from "../../ui/components.js";
import { guard, html, render } from "../../ui/html.js";
import { seeManual } from "../../ui/manual-views.js";
import { fileEvidence } from "./file-evidence.js";
import { fileHead, judgedOf } from "./file-head.js";
import { ladder } from "./ladder.js";
import { linesOf } from "./lines.js";
import { mappingView } from "./mapping.js";
import { limitFields, optionFields } from "./options.js";
import { drawPicture } from "./picture.js";
import { reportOf } from "./report.js";
import { capital } from "./verdicts.js";

/** @typedef {"evidence" | "time" | "lines" | "columns"} Pane what the middle of the page shows */

/**
 * Returns true if a placeholder of an error's template is in quotes, as input and field names are.
 * @param {string} template @param {number} hole
 */
const isQuoted = (template, hole) => new RegExp(`[“\`]\\{${hole}\\}`).test(template);

export class FileView {
  /** The model that the user has chosen, if any. */
  #chosen = "";
  /** @type {Pane} */
  #pane = "evidence";
  /** @type {{of: unknown, language: string, drawing: ReturnType<typeof drawPicture>} | null} */
  #inTime = null;
  /**
   * What the middle pane showed last. The pane is scrolled only when that changes.
   * @type {unknown[]}
   */
  #shown = [];

  /**
   * @param {HTMLElement} root
   * @param {import("../../run/app.js").App} app
   * @param {import("./file-check.js").FileCheck} check
   * @param {() => void} close
   */
  constructor(root, app, check, close) {
    this.root = root;
    this.app = app;
    this.check = check;
    this.close = close;
  }

  show() {
    const { app, check } = this;
    const judged = judgedOf(check);
    const model = this.#modelOf(judged);
    if (model) check.draw(model);
    const choose = (/** @type {string} */ id) => {
      this.#chosen = id;
      this.#turnTo(this.#pane === "columns" ? "evidence" : this.#pane);
    };
    const page = html`
      ${fileHead(app, check, judged)}
      <div class="history-middle" tabindex="0" role="group" aria-label=${app.t("history.evidence")}>${this.#middle(model)}</div>
      ${judged.all && ladder(app, judged.all, model, choose)}
      ${this.#strip()}${this.#foot(model)}`;
    render(page, this.root);
    const now = [check.state === "wrong", model, this.#pane, check.drawn];
    if (now.some((part, at) => part !== this.#shown[at])) this.#bringIntoSight();
    this.#shown = now;
  }

  /** The model or question whose evidence is shown; empty if there is none yet. @param {import("./file-head.js").Judged} judged */
  #modelOf({ question, all }) {
    if (!all) return question ?? "";
    if (all.ids.includes(this.#chosen)) return this.#chosen;
    const usual = this.check.state === "running" ? undefined : (all.broken ?? all.strongest[0]);
    return usual ?? all.ids[0] ?? "";
  }

  /** The pane to show. A file whose columns must be mapped first has no evidence, so its columns are shown instead. */
  get #shownPane() {
    const { state, preview } = this.check;
    return this.#pane === "evidence" && state === "wrong" && preview?.isNeeded ? "columns" : this.#pane;
  }

  get #middleElement() {
    return /** @type {HTMLElement} */ (this.root.querySelector(".history-middle"));
  }

  /** @param {Pane} pane */
  #turnTo(pane) {
    this.#pane = pane;
    this.show();
    this.#middleElement.scrollIntoView({ block: "nearest" });
  }

  /** Scrolls the middle pane to the violation or error. */
  #bringIntoSight() {
    const middle = this.#middleElement;
    const mark = this.check.state !== "wrong" && middle.querySelector("mark");
    middle.scrollTop = mark ? mark.offsetTop - middle.clientHeight / 4 : 0;
    this.#inTime?.drawing.begin();
    // The last of the conflicting operations is the one that reveals the violation.
    const few = middle.querySelector(".few");
    few?.scrollTo({ left: few.scrollWidth });
  }

  /** @param {string} model */
  #middle(model) {
    const { app, check } = this;
    const { text, state, why, wrongLine, preview } = check;
    if (text === null) return quiet(app.t("history.larger"));
    const reason =
      state === "wrong" && html`<p class="reason" role="alert">${capital(app.translated(why, isQuoted))}</p>`;
    if (preview && this.#shownPane === "columns")
      return html`${mappingView(app, check, preview, () => (this.#pane = "columns"))}${reason}`;
    if (state === "wrong")
      return html`
        ${reason}${quiet([app.t("consistency.dropHint"), " ", seeManual(app, "histories")])}
        ${text.trim() !== "" && guard([check, why], () => linesOf(text, wrongLine ? [wrongLine] : []))}`;
    if (!model) return null;
    if (this.#pane === "time") return [html`<h3>${app.t("consistency.picture")}</h3>`, this.#picture(model)];
    if (this.#pane === "evidence") return fileEvidence(app, check, model, () => this.#picture(model));
    return this.#markedLines(text, model);
  }

  /** @param {string} text @param {string} model */
  #markedLines(text, model) {
    const verdict = this.check.verdicts.get(model);
    const marked = (verdict?.cycle ? verdict.anomaly?.circle : verdict?.culprits)?.map(({ line }) => line) ?? [];
    return [
      marked.length > 0 && quiet(this.app.t("history.marked")),
      guard([this.check, verdict], () => linesOf(text, marked)),
    ];
  }

  /** The picture of all operations, once it is there for this model. @param {string} model */
  #picture(model) {
    const { app } = this;
    const { drawn } = this.check;
    if (drawn?.model !== model || drawn.picture.bars.length === 0) return null;
    if (this.#inTime?.of !== drawn || this.#inTime.language !== app.language)
      this.#inTime = { of: drawn, language: app.language, drawing: drawPicture(app, drawn.picture) };
    return this.#inTime.drawing.root;
  }

  /** A button that shows another pane in place of the evidence, or goes back to it. @param {Pane} name @param {string} words */
  #toggle(name, words, look = "edge") {
    const isShown = this.#shownPane === name;
    // The alternative to the columns of an unreadable file is its lines.
    const other = () => (name === "columns" && this.check.state === "wrong" ? "lines" : "evidence");
    return button(words, () => this.#turnTo(isShown ? other() : name), { look, name, pressed: isShown });
  }

  #strip() {
    const { drawn } = this.check;
    if (!drawn || drawn.picture.bars.length === 0) return null;
    const { strip: markup, succeeded, failed, unknown } = drawn.picture.overview;
    const rows = () => Object.assign(h("div", { "aria-hidden": "true" }), { innerHTML: markup });
    const count = (succeeded + failed + unknown).toLocaleString(this.app.language);
    return html`
      <div class="history-strip">
        ${guard([markup], rows)}${this.#toggle("time", this.app.t("history.inTime", { count }), "plain")}
      </div>`;
  }

  /** @param {string} model */
  #foot(model) {
    const { app, check } = this;
    const { facts, options, state } = check;
    const notes = [
      facts &&
        app.t(options.object ? "history.readAs" : "history.guessed", { format: app.t(`format.${facts.format}`) }),
      this.#pane === "evidence" && check.verdicts.get(model)?.cycle && app.t("history.cards"),
    ];
    const reason = state === "running" ? app.t("history.checking") : null;
    return html`
      <div class="history-foot">
        ${button([icon("step-back", 14), app.t("consistency.back")], this.close, { look: "edge with-icon" })}
        <p class="quiet">${notes.filter(Boolean).join(" ")}</p>
        ${check.text !== null && details(app.t("history.options"), html`<div>${optionFields(app, check)}${limitFields(app, check)}</div>`)}
        ${check.preview && this.#toggle("columns", app.t("history.columns"))}
        ${facts && this.#toggle("lines", app.t("history.lines"))}
        ${facts && button(app.t("history.save"), () => this.#saveReport(), { reason })}
        ${fileButton(app.t("history.another"), (file) => app.emit("file", file))}
      </div>`;
  }

  #saveReport() {
    const { name } = this.check;
    const report = new Blob([reportOf(this.root, name)], { type: "text/html;charset=utf-8" });
    saveFile(`${fileName(name, "history")}-report.html`, report);
  }
}
