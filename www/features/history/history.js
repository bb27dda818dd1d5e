// The panel that shows which consistency models the run satisfies so far, and why not the others. It checks a
// recorded history in the same way.

import { whyOf } from "../../core/errors.js";
import { addWords, lookUp } from "../../i18n/i18n.js";
import { reasonWords } from "../../i18n/reasons.js";
import { h } from "../../lib/dom.js";
import { addStyles } from "../../lib/workers.js";
import english from "../../locale/en.history.js";
import { button, buttons, heading, quiet, withValue } from "../../ui/components.js";
import { createDialog } from "../../ui/dialog.js";
import { html, render } from "../../ui/html.js";
import { showTrace } from "./dropped-trace.js";
import { evidence } from "./evidence.js";
import { historyIn } from "./folder.js";
import { ends, mapOf, titleOf } from "./map.js";
import { limitFields, optionFields, subjectOf } from "./options.js";
import { Overlay } from "./overlay.js";
import { drawPicture } from "./picture.js";
import { Record } from "./record.js";

/** @typedef {import("./checker.js").Models} Models */
/** @typedef {import("./checker.js").Verdict} Verdict */

addWords(english, () => import("../../locale/zh.history.js"));

/** For some files the core answers one of these questions in place of all models. */
const QUESTIONS = ["rule", "level", "idle"];

/** @param {HTMLElement} host @param {import("../../run/app.js").App} app */
export function create(host, app) {
  addStyles("features/history/history.css");
  const drawing = h("div", { class: "drawing" });
  let selected = "linearizable";
  /** True if the user has chosen the model. */
  let isChosen = false;
  let frameRequest = 0;
  /** @type {{jump(index: number): void} | null} */
  let picture = null;
  /** @type {unknown} */
  let drawnPicture = null;
  let wantedPicture = "";
  /** The verdict that the diagram shows. @type {Verdict | null} */
  let marked = null;
  /** They stay known if the checker fails. @type {Models | null} */
  let models = null;
  const overlay = new Overlay(app);
  const record = new Record(app, showSoon);

  function showSoon() {
    frameRequest ||= requestAnimationFrame(() => {
      frameRequest = 0;
      show();
    });
  }

  /** Highlights an operation in the diagram. @param {number} index -1 for none */
  function highlight(index) {
    if (overlay.focus === index) return;
    overlay.focus = index;
    app.changed();
  }

  /** @param {Event} event */
  function highlightTarget(event) {
    const operation = /** @type {Element} */ (event.target).closest("[data-place]");
    highlight(operation instanceof HTMLElement ? Number(operation.dataset.place) : -1);
  }

  /** @param {File | FileSystemDirectoryEntry} dropped */
  async function open(dropped) {
    const { name } = dropped;
    try {
      const file = dropped instanceof File ? dropped : await historyIn(dropped);
      if (!file) return app.toast(app.t("consistency.noHistory", { name }), "bad");
      if (await showTrace(app, file)) return;
      isChosen = false;
      overlay.verdict = null;
      await record.open(file);
    } catch (error) {
      app.toast(app.t("consistency.unreadable", { name, why: whyOf(app, error) }), "bad");
    }
    host.scrollIntoView({ block: "nearest" });
    host.querySelector("h2")?.scrollIntoView({ block: "nearest" });
  }

  const openChosen = withValue((_, input) => {
    const file = input.files?.[0];
    input.value = "";
    if (file) void open(file);
  });

  function show() {
    models = record.checker.models ?? models;
    const question = record.shown?.facts?.models.find((id) => QUESTIONS.includes(id));
    if (QUESTIONS.includes(selected)) [selected, isChosen] = ["linearizable", false];
    if (question) selected = question;
    else if (models && !isChosen) selected = defaultModel(models);
    overlay.verdict = record.file ? null : record.verdict(selected);
    if (overlay.verdict && overlay.chosen >= overlay.verdict.orders.length) overlay.chosen = 0;
    const chooseFile = () => /** @type {HTMLElement} */ (host.querySelector("[type=file]")).click();
    const view = html`
      <div class="panel consistency" @pointerover=${highlightTarget} @focusin=${highlightTarget}
        @pointerleave=${() => highlight(-1)} @focusout=${() => highlight(-1)}>
        <div>
          ${head()}${(!question || record.state === "failed") && summary()}${progress()}
          ${question ? answer() : models && allModels(models)}
        </div>
        ${drawing}
        <div>
          ${limitFields(app, record)}
          ${heading(app.t("consistency.recorded"))}
          ${quiet(app.t("consistency.dropHint"))}
          ${buttons(button(app.t("consistency.choose"), chooseFile))}
        </div>
      </div>
      <input type="file" hidden aria-hidden="true" tabindex="-1" @change=${openChosen}>`;
    render(view, host);
    showPicture();
    // Each change renders the panel again, so an unconditional one would never end.
    if (overlay.verdict === marked) return;
    marked = overlay.verdict;
    app.changed();
  }

  /** A violated model if there is one, because it has evidence to show; else the strongest. @param {Models} all */
  function defaultModel(all) {
    if (record.state === "running" && !record.shown?.isWhole) return selected;
    const { strongest, weakest } = ends(record, all);
    const isNextTo = (/** @type {string} */ id) =>
      all.implications.some(([from, to]) => from === id && strongest.includes(to));
    return weakest.find(isNextTo) ?? weakest[0] ?? strongest[0] ?? selected;
  }

  /** @param {string} id of a model or a question */
  function nameOf(id) {
    if (id === "rule") return app.t("consistency.rule");
    if (QUESTIONS.includes(id)) return record.file?.options.guarantee ?? "";
    const model = models?.models.find((other) => other.id === id);
    return model ? titleOf(app, model) : id;
  }

  function head() {
    const { facts } = record.shown ?? {};
    const about = facts
      ? app.t("consistency.about", {
          object: subjectOf(app, facts),
          operations: facts.operations,
          clients: facts.clients,
        })
      : "";
    if (!record.file) return heading(app.t("consistency.run"), about || app.t("consistency.runHint"));
    const format = facts ? ` · ${app.t(`format.${facts.format}`)}` : "";
    return [
      heading(app.t("consistency.file", { name: record.file.name }), about + format),
      buttons(
        button(app.t("consistency.back"), () => record.close()),
        optionFields(app, record),
      ),
    ];
  }

  function summary() {
    const { state, why, file } = record;
    /** @param {string} look @param {string} role @param {string} words */
    const line = (look, role, words) => html`<p class=${look} role=${role}>${words}</p>`;
    if (state === "failed") return line("warn", "alert", app.t("consistency.failed", { why: whyOf(app, why) }));
    if (state === "wrong" && file) return line("warn", "alert", app.say(why));
    if (state === "wrong") return line("quiet", "alert", app.t("consistency.none", { why: reasonWords(app, why) }));
    if (!models || !record.shown) return line("quiet", "status", app.t("consistency.loading"));
    const { strongest, weakest } = ends(record, models);
    const list = (/** @type {string[]} */ ids) => ({ list: ids.map(nameOf).join(app.t("page.and")) });
    const sentences = [
      strongest.length > 0 && app.t("consistency.satisfies", list(strongest)),
      weakest.length > 0 && app.t("consistency.breaks", list(weakest)),
    ];
    const reason = record.verdict(selected)?.why;
    const none = reason
      ? app.t("consistency.noVerdict", { why: reasonWords(app, reason) })
      : app.t("consistency.nothingYet");
    return line("verdict-line", "status", sentences.filter(Boolean).join(" ") || none);
  }

  function progress() {
    const { state, standing } = record;
    if (state === "stopped" || state === "failed") {
      const words = html`<span>${state === "stopped" && app.t("consistency.stopped")}</span>`;
      return buttons(
        words,
        button(app.t("consistency.again"), () => record.again()),
      );
    }
    if (state !== "running") return null;
    const words = standing?.model
      ? app.t("consistency.checking", {
          name: nameOf(standing.model),
          done: standing.done,
          parts: Math.max(1, standing.parts),
          tried: standing.tried.toLocaleString(app.language),
        })
      : app.t("consistency.begins");
    return html`
      <div class="checking">
        <progress max=${standing?.of ?? 1} value=${standing?.judged ?? 0} aria-label=${app.t("consistency.progress")}></progress>
        ${button(app.t("consistency.stop"), () => record.stop())}
        <small class="quiet">${words}</small>
      </div>`;
  }

  /** The answer to the only question about a file. */
  function answer() {
    if (selected === "idle") return html`<p class="verdict-line" role="status">${app.t("consistency.idle")}</p>`;
    const [verdict, rest] = evidence(app, { record, overlay, jump }, selected, "status");
    const rule = selected === "rule" && html`<p>${app.t(`consistency.rule.${record.shown?.facts?.object}`)}</p>`;
    return html`${heading(nameOf(selected))}${verdict}${rule}${rest}`;
  }

  /** The map of all models, and the verdict on the selected one. @param {Models} all */
  function allModels(all) {
    const choose = (/** @type {string} */ id) => {
      [selected, isChosen, overlay.chosen] = [id, true, 0];
      show();
    };
    const model = all.models.find(({ id }) => id === selected);
    return html`
      ${mapOf(app, record, all, selected, choose)}
      ${
        model &&
        html`
          ${heading(titleOf(app, model), app.t(`consistency.available.${model.availability}`))}
          <p>${lookUp(app.language, `definition.${selected}`) ?? model.definition} <span class="quiet">${model.source}</span></p>
          ${evidence(app, { record, overlay, jump }, selected)}`
      }`;
  }

  /** Goes to an operation, in the file's picture or in the run. @param {number} index */
  function jump(index) {
    if (record.file) return picture?.jump(index);
    const { branch } = app.run.frame.cursor;
    const operation = app.run.playground.operations(branch)[index];
    if (!operation) return;
    app.playback.seek(branch, operation.returnIndex ?? operation.callIndex);
    document.getElementById("time")?.scrollIntoView({ block: "nearest" });
  }

  /** A file's picture is requested once its model has a verdict. */
  function showPicture() {
    drawing.hidden = !record.file || !record.shown || selected === "idle";
    if (!record.file || !record.shown?.facts) {
      render(null, drawing);
      picture = drawnPicture = null;
      wantedPicture = "";
      return;
    }
    const verdict = record.verdict(selected);
    const wanted = JSON.stringify([selected, Boolean(verdict), record.file.number, record.file.options]);
    // A failed worker is replaced by one that has no history until it is checked again.
    if (record.state === "failed") wantedPicture = "";
    else if (wanted !== wantedPicture && (verdict || record.state !== "running")) {
      wantedPicture = wanted;
      record.checker.picture(selected);
    }
    if (!record.picture || record.picture === drawnPicture) return;
    drawnPicture = record.picture;
    const drawn = (picture = drawPicture(app, record.picture));
    const enlargeButton = button(app.t("consistency.enlarge"), () => enlarge(drawn.root));
    render([heading(app.t("consistency.picture"), nameOf(selected)), drawn.root, enlargeButton], drawing);
    drawn.begin();
  }

  /** Moves the picture into a dialog over the whole page, until that is closed. @param {HTMLElement} element */
  function enlarge(element) {
    const before = /** @type {ChildNode} */ (element.previousSibling);
    const attributes = { class: "history-dialog drawing", "aria-label": app.t("consistency.picture") };
    const dialog = createDialog(attributes, drawing.parentElement ?? host);
    render([button(app.t("consistency.close"), () => dialog.close()), element], dialog);
    // A newer picture may have taken its place meanwhile.
    const enlarged = picture;
    dialog.addEventListener("close", () => picture === enlarged && before.after(element));
    dialog.showModal();
  }

  app.on("open", () => record.reset());
  app.on("panel", (id) => app.panels.setOverlay(id === "consistency" ? overlay : null));
  app.on("language", () => {
    drawnPicture = null;
    showSoon();
  });
  app.panels.setOverlay(overlay);
  show();
  return {
    /** @param {import("../../run/panels.js").PanelRequest} [request] */
    update({ file } = {}) {
      if (file) void open(file);
      void record.follow();
      showSoon();
    },
  };
}
