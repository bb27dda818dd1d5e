// The panel that shows which consistency models the run satisfies so far, and why not the others.

import { whyOf } from "../../core/errors.js";
import { lookUp } from "../../i18n/i18n.js";
import { reasonWords } from "../../i18n/reasons.js";
import { oncePerFrame } from "../../lib/throttle.js";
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

/** @import { App } from "../../run/app.js" */
/** @import { Models, Verdict } from "./checker.js" */

/** @param {HTMLElement} host @param {App} app */
export const create = (host, app) => new ConsistencyPanel(host, app);

class ConsistencyPanel {
  #selected = "linearizable";
  /** True if the user has chosen the model. */
  #isChosen = false;
  /** The verdict that the diagram shows. @type {Verdict | null} */
  #marked = null;
  #showSoon = oncePerFrame(() => this.#show());

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.host = host;
    this.app = app;
    addStyles("features/history/history.css");
    this.overlay = new Overlay(app);
    this.record = new Record(app, this.#showSoon);
    app.on("open", () => this.record.reset());
    app.on("panel", (id) => app.panels.setOverlay(id === "consistency" ? this.overlay : null));
    app.on("language", this.#showSoon);
    app.panels.setOverlay(this.overlay);
    this.#show();
  }

  update() {
    void this.record.follow();
    this.#showSoon();
  }

  /** Highlights an operation in the diagram. @param {number} index -1 for none */
  #highlight(index) {
    if (this.overlay.focus === index) return;
    this.overlay.focus = index;
    this.app.changed();
  }

  /** @param {string} id */
  #choose(id) {
    [this.#selected, this.#isChosen, this.overlay.chosen] = [id, true, 0];
    this.#show();
  }

  #show() {
    const { overlay, record } = this;
    if (!this.#isChosen) this.#selected = defaultModel(record) ?? this.#selected;
    overlay.verdict = record.verdict(this.#selected);
    if (overlay.verdict && overlay.chosen >= overlay.verdict.orders.length) overlay.chosen = 0;
    render(this.#view(), this.host);
    // `app.changed()` renders this panel again, so calling it unconditionally would loop forever.
    if (overlay.verdict === this.#marked) return;
    this.#marked = overlay.verdict;
    this.app.changed();
  }

  #view() {
    const { app, record } = this;
    const { models } = record.checker;
    const enter = (/** @type {Event} */ { target }) => {
      const operation = /** @type {Element} */ (target).closest("[data-place]");
      this.#highlight(operation instanceof HTMLElement ? Number(operation.dataset.place) : -1);
    };
    const leave = () => this.#highlight(-1);
    return html`
      <div class="panel consistency" @pointerover=${enter} @focusin=${enter} @pointerleave=${leave} @focusout=${leave}>
        <div>
          ${limitWarnings(app)}
          ${summary(app, record)}${progress(app, record, (id) => capital(nameOf(app, id)))}
          ${head(app, record)}${models && this.#allModels(models)}
        </div>
        <div>
          ${limitFields(app, record)}
          ${heading(app.t("consistency.recorded"))}
          ${quiet(app.t("consistency.dropHint"))}
          ${buttons(fileButton(app.t("consistency.choose"), (file) => app.emit("file", file)))}
        </div>
      </div>`;
  }

  /** The map of all models, and the verdict on the selected one. @param {Models} all */
  #allModels(all) {
    const { app, record } = this;
    const model = all.models.find(({ id }) => id === this.#selected);
    return html`
      ${mapOf(app, record, all, this.#selected, (id) => this.#choose(id))}
      ${model && this.#verdictOn(model)}
      ${legendOf(app)}`;
  }

  /** @param {Models["models"][number]} model */
  #verdictOn(model) {
    const { app, record, overlay } = this;
    const { id, definition, source } = model;
    return html`
      ${heading(titleOf(app, model), availabilityOf(app, model))}
      <p>${lookUp(app.language, `definition.${id}`) ?? definition} <span class="quiet">${source}</span></p>
      ${record.verdict(id)?.state === "violated" && buttons(whyButton(app, id))}
      ${evidence(app, { record, overlay, jump: (index) => jump(app, index) }, id)}`;
  }
}

/** A violated model if there is one, because it has evidence to show; else the strongest. @param {Record} record */
function defaultModel(record) {
  const { ranking } = record;
  if (!ranking || (record.state === "running" && !record.shown?.isWhole)) return undefined;
  return ranking.weakest[0] ?? ranking.strongest[0];
}

/** @param {App} app @param {Record} record */
function head(app, record) {
  const facts = record.shown?.facts;
  const about =
    facts &&
    app.t("consistency.about", { object: subjectOf(app, facts), operations: facts.operations, clients: facts.clients });
  return heading(app.t("consistency.run"), about || app.t("consistency.runHint"));
}

/** @param {App} app @param {Record} record */
function summary(app, record) {
  const { state, why } = record;
  const { models } = record.checker;
  /** @param {string} look @param {string} role @param {string} words */
  const line = (look, role, words) => html`<p class=${look} role=${role}>${words}</p>`;
  if (state === "failed") return line("warn", "alert", app.t("consistency.failed", { why: whyOf(app, why) }));
  if (state === "wrong") return line("quiet", "alert", app.t("consistency.none", { why: reasonWords(app, why) }));
  if (!models || !record.shown) return line("quiet", "status", app.t("consistency.loading"));
  // While the first check runs, what is known so far would read like the verdict.
  if (state === "running" && record.former.size === 0) return line("verdict-line", "status", app.t("history.checking"));
  const verdicts = record.ranking && new Verdicts(record.ranking, (id) => record.verdict(id));
  if (verdicts && verdicts.strongest.length + verdicts.weakest.length > 0)
    return boundaryView(app, verdicts, state === "running");
  const said = verdicts?.sentence(app, false);
  return [
    line("verdict-line", "status", said ?? app.t("consistency.nothingYet")),
    quiet(app.t("consistency.needsEvidence")),
  ];
}

/** Goes to an operation in the run. @param {App} app @param {number} index */
function jump(app, index) {
  const { branch } = app.run.frame.cursor;
  const operation = app.run.playground.operations(branch)[index];
  if (!operation) return;
  app.playback.seek(branch, operation.returnIndex ?? operation.callIndex);
  document.getElementById("time")?.scrollIntoView({ block: "nearest" });
}
