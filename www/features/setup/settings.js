// The setup of the open run, to change while watching it: the protocol's settings, the workload, the size of the
// cluster and the network, with the formulas that they decide.

import { quorumSets } from "../../core/quorums.js";
import { addQuorumRings } from "../../drawing/parts/quorum-rings.js";
import { changeSetup, formerCount, takeBack } from "../../run/change-setup.js";
import { button, quiet } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { formulaSection } from "./formulas.js";
import { settingsSections } from "./settings-sections.js";
import { createSurvey } from "./survey.js";

/** @import { App } from "../../run/app.js" */

/** @param {HTMLElement} host @param {App} app */
export const create = (host, app) => new SettingsPanel(host, app);

class SettingsPanel {
  /** @type {import("../../core/types.js").Formula[]} */
  #formulas = [];
  /** The index of the formula whose quorums the stage marks; -1 for none. */
  #marked = -1;
  /** The result of the last change, shown below its field. @type {{id: string, problem: string, effect: string} | null} */
  #outcome = null;
  /** Changes are applied one after the other, each to the result of the last. */
  #queue = Promise.resolve();
  #isPending = false;
  #survey;

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.host = host;
    this.app = app;
    this.#survey = createSurvey(app, () => this.#show());
    app.on("open", () => (this.#outcome = null));
    app.on(["pace", "line"], () => this.#show());
    app.on("panel", (id) => id !== "settings" && this.#mark(-1));
  }

  update() {
    // While a change is applied, its field shows the new value and the run still has the old one.
    if (!this.#isPending) this.#show();
  }

  /** @type {import("./settings-sections.js").Bind} */
  #bind = (id, field, value) => ({
    ...(this.#outcome?.id === id && this.#outcome),
    id,
    value: String(value),
    commit: (entered) => void (this.#queue = this.#queue.then(() => this.#change(id, field, entered))),
  });

  /** @param {string} id of the element @param {string} field @param {string} value */
  async #change(id, field, value) {
    const before = this.#formulas;
    this.#isPending = true;
    const problem = (await changeSetup(this.app, field, value)) ?? "";
    this.#isPending = false;
    // The formulas may be scrolled out of sight.
    const effect = this.#formulas
      .filter(({ text, filled }) => before.some((old) => old.text === text && old.filled !== filled))
      .map(({ filled, holds }) => this.app.t(holds ? "formulas.nowHolds" : "formulas.nowFails", { filled }))
      .join(" · ");
    this.#outcome = { id, problem, effect };
    this.#show();
    if (problem) document.getElementById(id)?.closest(".setting")?.scrollIntoView({ block: "nearest" });
  }

  /** @param {number} index */
  #mark(index) {
    const { nodes } = this.app.run.about;
    // The stage can mark the quorums only if all of its nodes vote.
    this.#marked = this.#formulas[index]?.voters === nodes ? index : -1;
    const quorums = this.#marked < 0 ? null : quorumSets(this.#formulas[index].quorums, nodes);
    this.app.emit("overlay", quorums && ((context) => addQuorumRings(context, quorums)));
  }

  #show() {
    const { app } = this;
    if (!app.run.playground) return;
    this.#formulas = app.run.playground.formulas();
    if (this.#marked >= 0) this.#mark(this.#marked);
    const enter = (/** @type {Event} */ { target }) => {
      const figure = /** @type {Element} */ (target).closest("[data-formula]");
      const index = figure instanceof HTMLElement ? Number(figure.dataset.formula) : -1;
      if (index !== this.#marked) this.#mark(index);
    };
    const leave = () => this.#mark(-1);
    const isChanged = formerCount(app) > 0;
    const view = html`
      <div class="panel settings" @pointerover=${enter} @focusin=${enter} @pointerleave=${leave} @focusout=${leave}>
        <div class="formulas">${formulaSection(app, this.#formulas)}</div>
        ${this.#survey()}
        <div class="take-back">
          ${quiet(app.t(isChanged ? "settings.changed" : "settings.hint"))}
          ${isChanged && button(app.t("settings.takeBack"), () => takeBack(app))}
        </div>
        ${settingsSections(app, this.#bind)}
      </div>`;
    render(view, this.host);
  }
}
