// The subjects from which a new run can start. A built-in one starts from its play scenario. The user's own source or
// module starts from the setup of the open run.

import { fetchMore } from "../../core/engine.js";
import { scenarioList } from "../../core/json-files.js";
import { sourceOf, termTable } from "../../core/search-terms.js";
import { nameOf, referenceIn } from "../../core/user-modules.js";
import { isPlayScenario, subjectOf } from "../../run/subjects.js";
import { Draft } from "./draft.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/search-terms.js").Example} Subject */

export class SubjectList {
  #own;
  #scenarios;
  #all;

  /** @param {App} app */
  static async load(app) {
    const [terms, scenarios] = await Promise.all([termTable(), scenarioList(), fetchMore()]);
    return new SubjectList(app, terms, scenarios);
  }

  /** @param {App} app @param {Awaited<ReturnType<typeof termTable>>} terms @param {Awaited<ReturnType<typeof scenarioList>>} scenarios */
  constructor(app, { families, own }, scenarios) {
    this.app = app;
    this.families = families;
    this.modules = openModule(app);
    this.#own = own;
    this.#scenarios = scenarios;
    this.#all = [...families.flatMap((family) => family.subjects), ...this.modules];
    /** The id of the open run's subject. */
    this.openId = subjectOf(app.run, this.#all);
  }

  /** @param {string} [id] by default the open run's @returns {Subject | null} */
  find(id) {
    return this.#all.find((subject) => subject.id === (id ?? this.openId)) ?? null;
  }

  /** @param {Subject | null} subject null for the user's own source @param {boolean} copiesSetup whether to start from the open run's setup */
  async draftOf(subject, copiesSetup) {
    const { app } = this;
    const { about, playground } = app.run;
    if (!subject) {
      const { protocol, subject: start } = this.#own;
      return about.protocol === protocol
        ? new Draft(app, { protocol }, playground)
        : Draft.load(app, { protocol, start });
    }
    const origin = { protocol: subject.protocol, start: sourceOf(subject) };
    if (copiesSetup || this.modules.includes(subject)) return new Draft(app, origin, playground);
    const template = this.#scenarios.find((one) => one.subject === subject.id && isPlayScenario(one.id));
    return Draft.load(app, origin, template?.id);
  }
}

/** The user's module of the open run as a choice, if it has one. @param {App} app @returns {Subject[]} */
function openModule({ run }) {
  const id = referenceIn(run.recoveryText);
  const untranslated = (/** @type {string} */ text) => ({ en: text, zh: text });
  const [name, about] = [nameOf(id), run.descriptor.source].map(untranslated);
  return id ? [{ id, protocol: run.about.protocol, name, about }] : [];
}
