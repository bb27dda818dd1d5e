// The values of the form for a new run, and what the core says of them.

import { callCoreAsync, scenarioText } from "../../core/engine.js";
import { fieldsOf } from "../../core/fields.js";
import { attachTranslator } from "../../i18n/i18n.js";
import { workloadChoices } from "../../run/workloads.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/types.js").Descriptor} Descriptor */
/** @typedef {import("../../core/types.js").About} About */
/** @typedef {import("../../core/types.js").Playground} Playground */
/** @typedef {{value: string, words: string, text?: string}} Choice */

/**
 * The network presets of the form, in scenario syntax. The first is the default.
 * @type {Record<string, string>}
 */
const NETWORKS = {
  usual: "delay 10..30",
  even: "delay 20..20",
  slow: "delay 10..300",
  lossy: "delay 10..30 loss 5%",
  rough: "delay 10..300 loss 5% duplicate 5%",
};
/** The network choice for manual scheduling, in which no message arrives by itself. */
const BY_HAND = "by-hand";

/**
 * @typedef {object} Origin what a new run starts from
 * @property {string} protocol
 * @property {string} [start] the name of a built-in source; without one, a user-defined protocol keeps the open run's
 * @property {string} [template] the text of the subject's play scenario
 */

export class Draft {
  /**
   * @param {App} app
   * @param {Origin} origin
   * @param {Playground} playground has the default values
   */
  constructor(app, origin, playground) {
    const about = playground.about();
    this.app = app;
    this.origin = origin;
    this.translator = playground.translator;
    /** @type {Descriptor} */
    this.descriptor = playground.descriptor();
    /** @type {About} */
    this.about = about;
    this.nodes = about.nodes;
    this.clients = about.clients;
    this.seed = about.seed;
    this.defaultWorkload = playground.setup().workload;
    this.workload = this.defaultWorkload;
    this.network = about.pace === BY_HAND ? BY_HAND : about.network;
    /** @type {Record<string, string>} */
    this.settings = Object.fromEntries(about.settings.map(({ id, value }) => [id, value]));
    /** The rules that the form offers to leave off. A template keeps its own rules. */
    this.rulesOff = origin.template ? [] : about.rulesOff;
    this.keepsOff = true;
  }

  /**
   * A draft with the values of a built-in scenario, or else the protocol's defaults.
   * @param {App} app
   * @param {Origin} origin
   * @param {string} [scenario] its id
   */
  static async load(app, origin, scenario) {
    const template = scenario && (await scenarioText(scenario));
    const text = template || (await callCoreAsync(() => app.run.playground.newRun(fieldsOf(origin))));
    const full = template ? { ...origin, template } : origin;
    return inspect(app, text, (playground) => new Draft(app, full, playground));
  }

  /**
   * Explains the quorums for the draft's numbers: in one short sentence if every quorum is a majority of the nodes, and
   * otherwise in the core's words.
   */
  async meaning() {
    const formulas = await inspect(this.app, await this.text(), (playground) => playground.formulas());
    const sizes = new Set(formulas.flatMap(({ quorums }) => quorums.map(({ size }) => size)));
    const [size] = sizes;
    return sizes.size === 1 && 2 * size > this.nodes && size <= this.nodes
      ? this.app.t("new.majority", { size, spare: this.nodes - size })
      : formulas.map(({ meaning }) => sentence(meaning)).join(" ");
  }

  /** The workloads on offer. @returns {Choice[]} */
  workloads() {
    const { app, about } = this;
    const texts = new Map(about.workloads.map(({ id, text }) => [id, text]));
    return workloadChoices(app, about).map(({ value, words }) => ({
      value,
      words: value === "" ? app.t("new.askByHand") : words,
      text: texts.get(value) ?? app.t("new.askByHandText"),
    }));
  }

  /** The networks on offer. @returns {Choice[]} */
  networks() {
    const { app, about } = this;
    const known = Object.entries(NETWORKS);
    const own = known.some(([, line]) => line === about.network) ? [] : [about.network];
    return [
      ...own.map((line) => ({ value: line, words: about.networkText, text: app.t("new.network.own") })),
      ...known.map(([key, line]) => ({
        value: line,
        words: app.t(`new.network.${key}`),
        text: app.t(`new.network.${key}.text`),
      })),
      { value: BY_HAND, words: app.t("new.network.hand"), text: app.t("new.network.hand.text") },
    ];
  }

  /** Returns the text of the scenario that the draft describes. */
  text() {
    const { app, origin, nodes, clients, seed, network } = this;
    const name = app.t("new.name", { title: this.descriptor.title, count: nodes });
    const title = { [app.language === "zh" ? "title.zh" : "title"]: name };
    const [settings, rulesOff] = [Object.entries(this.settings), this.keepsOff ? this.rulesOff : []];
    // Leave out an unchanged workload, so that the template's own is kept, including its pauses between requests.
    const workload = origin.template && this.workload === this.defaultWorkload ? [] : this.workload;
    const fields = fieldsOf({ ...origin, ...title, nodes, clients, seed, network, workload, settings, rulesOff });
    return callCoreAsync(() => app.run.playground.newRun(fields));
  }
}

/**
 * Opens a scenario without showing it, and reads something from it.
 * @template T
 * @param {App} app
 * @param {string} text
 * @param {(playground: Playground) => T} read
 */
async function inspect(app, text, read) {
  const playground = await callCoreAsync(() => app.engine.Playground.fromText(text));
  try {
    await attachTranslator(app, playground, playground.about().protocol);
    return read(playground);
  } finally {
    playground.free();
  }
}

/** A remark of the core, as a sentence of its own. @param {string} words */
function sentence(words) {
  return words.slice(0, 1).toUpperCase() + words.slice(1) + (/[.!?。]$/.test(words) ? "" : ".");
}
