// The panel that shows which consistency models the run satisfies so far, and why not the others.

import { whyOf } from "../../core/errors.js";
import { lookUp } from "../../i18n/i18n.js";
import { reasonWords } from "../../i18n/reasons.js";
import { addStyles } from "../../lib/workers.js";
import { buttons, fileButton, heading, quiet } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { limitWarnings } from "../../ui/reached-limits.js";
import { whyButton } from "../../ui/why-button.js";
import { boundaryView } from "./boundary.js";
import { evidence } from "./evidence.js";
import { availabilityOf, legendOf, mapOf, titleOf } from "./map.js";
import { limitFields, progress, subjectOf } from "./options.js";
import { Overlay } from "./overlay.js";
import { Record } from "./record.js";
import { Verdicts, capital, nameOf } from "./verdicts.js";
import "./words.js";

/** @typedef {import("./checker.js").Models} Models */
/** @typedef {import("./checker.js").Verdict} Verdict */

/** @param {HTMLElement} host @param {import("../../run/app.js").App} app */
export function create(host, app) {
  addStyles("features/history/history.css");
  let selected = "linearizable";
  /** True if the user has chosen the model. */
  let isChosen = false;
  let frameRequest = 0;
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

  /** @param {File} file */
  const open = (file) => app.emit("file", file);

  /** @param {Models} all */
  const verdictsOf = (all) => Verdicts.ofModels(all, record.shown?.facts?.object, (id) => record.verdict(id));

  function show() {
    models = record.checker.models ?? models;
    if (models && !isChosen) selected = defaultModel(models);
    overlay.verdict = record.verdict(selected);
    if (overlay.verdict && overlay.chosen >= overlay.verdict.orders.length) overlay.chosen = 0;
    const view = html`
      <div class="panel consistency" @pointerover=${highlightTarget} @focusin=${highlightTarget}
        @pointerleave=${() => highlight(-1)} @focusout=${() => highlight(-1)}>
        <div>
          ${limitWarnings(app)}
          ${summary()}${progress(app, record, (id) => capital(nameOf(app, id)))}
          ${head()}${models && allModels(models)}
        </div>
        <div>
          ${limitFields(app, record)}
          ${heading(app.t("consistency.recorded"))}
          ${quiet(app.t("consistency.dropHint"))}
          ${buttons(fileButton(app.t("consistency.choose"), open))}
        </div>
      </div>`;
    render(view, host);
    // Each change renders the panel again, so an unconditional one would never end.
    if (overlay.verdict === marked) return;
    marked = overlay.verdict;
    app.changed();
  }

  /** A violated model if there is one, because it has evidence to show; else the strongest. @param {Models} all */
  function defaultModel(all) {
    if (record.state === "running" && !record.shown?.isWhole) return selected;
    const { strongest, weakest } = verdictsOf(all);
    return weakest[0] ?? strongest[0] ?? selected;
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
    return heading(app.t("consistency.run"), about || app.t("consistency.runHint"));
  }

  function summary() {
    const { state, why } = record;
    /** @param {string} look @param {string} role @param {string} words */
    const line = (look, role, words) => html`<p class=${look} role=${role}>${words}</p>`;
    if (state === "failed") return line("warn", "alert", app.t("consistency.failed", { why: whyOf(app, why) }));
    if (state === "wrong") return line("quiet", "alert", app.t("consistency.none", { why: reasonWords(app, why) }));
    if (!models || !record.shown) return line("quiet", "status", app.t("consistency.loading"));
    // While the first check runs, what is known so far would read like the verdict.
    if (state === "running" && record.former.size === 0)
      return line("verdict-line", "status", app.t("history.checking"));
    const verdicts = verdictsOf(models);
    if (verdicts.strongest.length + verdicts.weakest.length > 0)
      return boundaryView(app, verdicts, state === "running");
    const said = verdicts.sentence(app, false);
    return [
      line("verdict-line", "status", said ?? app.t("consistency.nothingYet")),
      quiet(app.t("consistency.needsEvidence")),
    ];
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
          ${heading(titleOf(app, model), availabilityOf(app, model))}
          <p>${lookUp(app.language, `definition.${selected}`) ?? model.definition} <span class="quiet">${model.source}</span></p>
          ${record.verdict(selected)?.state === "violated" && buttons(whyButton(app, selected))}
          ${evidence(app, { record, overlay, jump }, selected)}`
      }
      ${legendOf(app)}`;
  }

  /** Goes to an operation in the run. @param {number} index */
  function jump(index) {
    const { branch } = app.run.frame.cursor;
    const operation = app.run.playground.operations(branch)[index];
    if (!operation) return;
    app.playback.seek(branch, operation.returnIndex ?? operation.callIndex);
    document.getElementById("time")?.scrollIntoView({ block: "nearest" });
  }

  app.on("open", () => record.reset());
  app.on("panel", (id) => app.panels.setOverlay(id === "consistency" ? overlay : null));
  app.on("language", showSoon);
  app.panels.setOverlay(overlay);
  show();
  return {
    update() {
      void record.follow();
      showSoon();
    },
  };
}
