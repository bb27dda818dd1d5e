// The values of the form for a new run, and what the core says of them.

import { callCoreAsync } from "../../core/engine.js";
import { fieldsOf } from "../../core/fields.js";
import { attachTranslator } from "../../i18n/i18n.js";
import { workloadChoices } from "../../run/workloads.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/types.js").Sheet} Sheet */
/** @typedef {import("../../core/types.js").About} About */
/** @typedef {{value: string, words: string, text?: string}} Choice */

/** The networks on offer, in a scenario's words; the first is what is usual. @type {Record<string, string>} */
const NETWORKS = {
  usual: "delay 10..30",
  even: "delay 20..20",
  slow: "delay 10..300",
  lossy: "delay 10..30 loss 5%",
  rough: "delay 10..300 loss 5% duplicate 5%",
};
/** Nothing arrives by itself. */
const BY_HAND = "by-hand";

export class Draft {
  /** @type {Sheet} */
  sheet;
  /** @type {About} what the protocol starts with when nothing is said */
  about;
  /** The name of the text that the protocol is; empty where it is built in, or the present run's. */
  start = "";

  /** @param {App} app whose run it begins with */
  constructor(app) {
    const { about, sheet } = app.run;
    this.app = app;
    this.sheet = sheet;
    this.about = about;
    this.protocol = about.protocol;
    this.nodes = about.nodes;
    this.clients = about.clients;
    this.seed = about.seed;
    this.workload = app.run.playground.setup().workload;
    this.network = about.pace === BY_HAND ? BY_HAND : about.network;
    /** @type {Record<string, string>} */
    this.settings = Object.fromEntries(about.settings.map(({ id, value }) => [id, value]));
    this.rulesOff = about.rulesOff;
    this.keepsOff = true;
    this.present = about;
  }

  /**
   * Another protocol begins with its own settings and as many nodes as it is best seen with.
   * @param {string} protocol
   * @param {string} [start]
   */
  async choose(protocol, start = "") {
    const isOther = protocol !== this.protocol || start !== this.start;
    Object.assign(this, { protocol, start }, isOther && { settings: {} });
    const empty = this.app.run.playground.newRun(fieldsOf({ protocol, start }));
    const usual = await this.#ask(empty, protocol, (playground) => ({
      sheet: /** @type {Sheet} */ (playground.sheet()),
      about: /** @type {About} */ (playground.about()),
    }));
    // Another one was chosen meanwhile.
    if (protocol !== this.protocol || start !== this.start) return;
    Object.assign(this, usual);
    // The open run may need no client, as the first one does; most protocols do nothing without one.
    if (this.sheet.operations.length > 0) this.clients ||= this.about.clients;
    if (!isOther) return;
    const [low, high] = this.sheet.nodes_range;
    // A text that somebody is about to change is best seen with few.
    if (start || this.nodes < low || this.nodes > high) this.nodes = this.sheet.nodes_default;
    this.settings = Object.fromEntries(this.about.settings.map(({ id, value }) => [id, value]));
    this.rulesOff = protocol === this.present.protocol && start === "" ? this.present.rulesOff : [];
    if (!this.about.workloads.some(({ id }) => id === this.workload)) this.workload = "";
  }

  /** The meaning of these numbers: in short where every quorum is a majority of the nodes, else in the core's words. */
  async meaning() {
    const formulas = await this.#ask(this.text(), this.protocol, (playground) => playground.formulas());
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
    const { app, present } = this;
    const known = Object.entries(NETWORKS);
    const own = known.some(([, line]) => line === present.network) ? [] : [present.network];
    return [
      ...own.map((line) => ({ value: line, words: app.say(line), text: app.t("new.network.own") })),
      ...known.map(([key, line]) => ({
        value: line,
        words: app.t(`new.network.${key}`),
        text: app.t(`new.network.${key}.text`),
      })),
      { value: BY_HAND, words: app.t("new.network.hand"), text: app.t("new.network.hand.text") },
    ];
  }

  /** The scenario. */
  text() {
    const { app, protocol, start, nodes, clients, seed, workload, network } = this;
    const name = app.t("new.name", { title: this.sheet.title, count: nodes });
    const title = { [app.language === "zh" ? "title.zh" : "title"]: name };
    const [settings, rulesOff] = [Object.entries(this.settings), this.keepsOff ? this.rulesOff : []];
    return app.run.playground.newRun(
      fieldsOf({ protocol, start, ...title, nodes, clients, seed, network, workload, settings, rulesOff }),
    );
  }

  /**
   * Asks a playground that nobody sees.
   * @template T
   * @param {string} text
   * @param {string} protocol
   * @param {(playground: import("../../core/types.js").Playground) => T} question
   */
  async #ask(text, protocol, question) {
    const playground = await callCoreAsync(() => this.app.engine.Playground.fromText(text));
    await attachTranslator(this.app, playground, protocol);
    try {
      return question(playground);
    } finally {
      playground.free();
    }
  }
}

/** A remark of the core, as a sentence of its own. @param {string} words */
function sentence(words) {
  return words.slice(0, 1).toUpperCase() + words.slice(1) + (/[.!?。]$/.test(words) ? "" : ".");
}
