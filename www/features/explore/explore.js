// The explorer's panel: questions, known counterexamples, the search form, a search's progress and result, and the
// successors of the present state. The search itself runs in workers.

import { callCoreAsync } from "../../core/engine.js";
import { h } from "../../lib/dom.js";
import { addStyles } from "../../lib/workers.js";
import { render } from "../../ui/html.js";
import { Counterexamples } from "./counterexamples.js";
import { SearchForm } from "./form.js";
import { LastSearch } from "./last-search.js";
import { questionsView } from "./questions.js";
import { createSuccessors } from "./successors.js";

/** @import { App } from "../../run/app.js" */
/** @import { PanelRequest } from "../../run/panels.js" */

addStyles("features/explore/explore.css");

/** @param {HTMLElement} host @param {App} app */
export const create = (host, app) => new ExplorePanel(host, app);

class ExplorePanel {
  #questions = h("section", { class: "explore-questions" });
  #known;
  /** @type {SearchForm} */
  #form;
  /** @type {LastSearch} */
  #search;
  #successors;

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.app = app;
    this.#form = new SearchForm(app, (request, basis) => this.#search.start(request, basis, this.#form.root));
    this.#search = new LastSearch(app, () => this.#form.question());
    this.#known = new Counterexamples(app, {
      searchFor: (values, origin) => this.#form.searchFor(values, this.#below(origin)),
      searchWithout: (rule, origin) => this.#form.searchFromStart(this.#below(origin), { rule }),
      clear: () => this.#search.clear(),
    });
    this.#successors = createSuccessors(app);
    // Each part is rendered on its own: the progress is moved below the one that started the search.
    const parts = [this.#questions, this.#known.root, this.#form.root, this.#search.root, this.#search.status];
    host.append(h("div", { class: "panel explore" }, parts, this.#successors.root));
    for (const type of ["input", "change"]) this.#form.root.addEventListener(type, () => this.#search.show());
    app.on(["language", "open"], () => this.#search.show());
  }

  /** @param {PanelRequest} [request] */
  update(request) {
    const { app } = this;
    try {
      this.#showParts(request);
    } catch (error) {
      if (!["subject", "part"].includes(Object(error).kind)) throw error;
      // Fetch the missing code and retry. A link carries its own source, but the known counterexamples start from the
      // built-in one, and a cell needs its table of designs.
      const { playground } = app.run;
      callCoreAsync(() => app.run.playground === playground && this.#showParts(request)).catch((lost) =>
        app.reportNotFetched(lost),
      );
    }
  }

  /** @param {PanelRequest} [request] */
  #showParts({ without = "", start: startsNow = false } = {}) {
    const wanted = without || (startsNow ? this.#known.ofViolation() : "");
    this.#known.update(wanted, startsNow);
    this.#showQuestions();
    this.#form.update();
    this.#successors.update();
    this.#search.show();
    if (startsNow && !wanted) this.#form.searchFromStart(this.#below(this.#form.root, true));
  }

  #showQuestions() {
    const view = questionsView(this.app, {
      withAllRules: this.#known.withAllRules(),
      searchKnown: (id) => this.#known.find(id, this.#questions),
      searchFromStart: (goal) => this.#form.searchFromStart(this.#below(this.#questions), { goal }),
    });
    render(view, this.#questions);
  }

  /** @param {HTMLElement} origin @param {boolean} [closesPanel] @returns {import("./form.js").Start} */
  #below(origin, closesPanel) {
    return (request, basis) => this.#search.start(request, basis, origin, closesPanel);
  }
}
