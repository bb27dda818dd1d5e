// The panel beside the stage of a run with sites: the choice of protocol, the table of failures and the latencies.

import { fetchMore } from "../../core/engine.js";
import { whyOf } from "../../core/errors.js";
import { inEnglish } from "../../i18n/phrase.js";
import { sourceOf, termTable } from "../../core/search-terms.js";
import { fetchWords } from "../../i18n/i18n.js";
import { h } from "../../lib/dom.js";
import { addStyles } from "../../lib/workers.js";
import { changeSetup } from "../../run/change-setup.js";
import { subjectOf } from "../../run/subjects.js";
import { button, options, stopShortcuts, withValue } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { manualAddress } from "../../ui/manual.js";
import { Computation } from "./computation.js";
import { RowRun } from "./row-run.js";
import { failureTable, latencyCard } from "./tables.js";
import { failureText } from "./words.js";

/** @import { App } from "../../run/app.js" */
/** @import { Family, Terms } from "../../core/search-terms.js" */

/** Adds the panel, which from then on shows itself for every run with sites. @param {HTMLElement} stage @param {App} app */
export async function addFailures(stage, app) {
  const [terms] = await Promise.all([
    termTable(),
    fetchMore(),
    addStyles("features/failures/failures.css"),
    // If the translations cannot be fetched, English is shown instead.
    fetchWords(app.language).catch(() => null),
  ]);
  stage.after(new FailuresPanel(app, terms).element);
}

class FailuresPanel {
  element = h("section", { id: "failures", tabindex: -1, hidden: true });
  #computation = new Computation(() => {
    this.#rowRun.openAwaited();
    this.#render();
  });
  /** @type {RowRun} */
  #rowRun;
  /** The id of the run's subject; empty for the user's own protocol. */
  #subject = "";

  /** @param {App} app @param {Terms} terms */
  constructor(app, { families, sequels }) {
    this.app = app;
    this.families = families;
    this.sequels = sequels;
    this.subjects = families.flatMap(({ subjects }) => subjects);
    this.#rowRun = new RowRun(app, this.#computation);
    // `undo` follows each of the user's actions, which may have switched a rule.
    app.on(["open", "undo"], () => this.#refresh());
    app.on("change", () => this.element.hidden === this.#isWanted && this.#refresh());
    app.on("language", () => this.#render());
    this.#refresh();
  }

  /** The table would give away the answers of a lesson. */
  get #isWanted() {
    return Boolean(this.app.run.frame.figure.hasSites) && !this.app.lesson.id;
  }

  #refresh() {
    const { app } = this;
    this.element.hidden = !this.#isWanted;
    if (this.element.hidden) {
      this.#computation.end();
      return;
    }
    app.guard(() => {
      const id = subjectOf(app.run, this.subjects);
      this.#subject = this.subjects.find((subject) => subject.id === id)?.id ?? "";
      void this.#computation.start(app.run.playground.text());
    });
    this.#render();
  }

  /** @param {string} id */
  async #choose(id) {
    const subject = this.subjects.find((one) => one.id === id);
    if (!subject) return;
    const refusal = await changeSetup(this.app, "site.protocol", `${subject.protocol} ${sourceOf(subject)}`);
    if (refusal) this.app.toast(refusal, "bad");
    this.#render();
  }

  #head() {
    const { app } = this;
    const group = (/** @type {Family} */ family) => {
      const offered = family.subjects.filter(
        ({ id }) => id === this.#subject || this.#computation.offered.includes(id),
      );
      if (offered.length === 0) return null;
      const choices = offered.map(({ id, name }) => ({ value: id, words: app.words(name) }));
      return html`<optgroup label=${app.words(family.name)}>${options(choices, this.#subject)}</optgroup>`;
    };
    const leave = () => {
      this.#rowRun.leave();
      this.element.focus({ preventScroll: true });
    };
    return html`
      <div class="failures-head">
        <select class="edge" aria-label=${app.t("failures.protocol")} @keydown=${stopShortcuts}
          @change=${withValue((id) => this.#choose(id))}>
          ${!this.#subject && options([{ value: "", words: app.t("failures.own") }], "")}${this.families.map(group)}
        </select>
        ${button(app.t("failures.settings"), () => app.panels.show("settings"))}
        ${this.#rowRun.canLeave && button(app.t("failures.back"), leave, { name: "back" })}
      </div>`;
  }

  #body() {
    const { app } = this;
    const { table, refusal, error, state } = this.#computation;
    const message = (/** @type {import("../../ui/html.js").Content} */ content) =>
      html`<p class="failures-card failures-message" role="status">${content}</p>`;
    if (error) {
      const again = button(app.t("error.again"), () => this.#refresh());
      return message(html`${app.t("failures.failed", { why: whyOf(app, error) })} ${again}`);
    }
    if (!table) return message(refusal && state === "done" ? failureText(app, refusal) : app.t("failures.computing"));
    const [{ shown }, manual] = [this.#rowRun, manualAddress("sites")];
    const hint = app.t(state === "running" ? "failures.computing" : "failures.hint");
    const remarks = [...table.remarks.map((remark) => failureText(app, remark)), hint];
    // Match by name, because the open row may come from an earlier, partial version of the table.
    const marked = table.rows.find((row) => shown && inEnglish(row.name) === inEnglish(shown.name)) ?? null;
    return html`
      <div class="failures-card">
        ${failureTable(app, table, marked, (row) => this.#open(row))}
        <p>${remarks.join(app.language === "zh" ? "" : " ")}
          ${manual && html`<a href=${manual} target="_blank">${app.t("failures.method")}</a>`}</p>
      </div>
      ${latencyCard(app, table, shown)}${this.#sequel()}`;
  }

  #sequel() {
    const { app } = this;
    const sequel = this.sequels.find(({ after }) => after === this.#rowRun.scenarioId);
    if (!sequel) return null;
    const open = () => {
      this.element.focus({ preventScroll: true });
      scrollTo({ top: 0 });
      return app.run.openScenario(sequel.scenario).catch((error) => app.reportError(error));
    };
    return button(app.words(sequel.label), open, { look: "primary", name: "sequel" });
  }

  /** @param {import("../../../crates/web/types/failures.js").Row} row */
  #open(row) {
    this.#rowRun.choose(row);
    // On a phone, the run is above the table.
    scrollTo({ top: 0 });
  }

  #render() {
    const { element } = this;
    element.dataset.state = this.#computation.state;
    element.setAttribute("aria-label", this.app.t("failures.title"));
    element.setAttribute("aria-busy", String(this.#computation.state !== "done"));
    render([this.#head(), this.#body()], element);
  }
}
