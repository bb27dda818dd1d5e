// The verdicts on one history as the core has ranked them, and what they say in a sentence.

import { lookUp } from "../../i18n/i18n.js";
import { reasonWords } from "../../i18n/reasons.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./checker.js").Verdict} Verdict */

/** The maximum length of a reason in the summary sentence. A longer one is shown only with the evidence. */
const REASON_MAX = 110;
/** The most models that a sentence lists. */
const LISTED_MAX = 2;

export class Verdicts {
  /** @param {import("./checker.js").Ranking} ranking @param {(id: string) => Verdict | null | undefined} of */
  constructor({ ids, strongest, weakest, undecided, broken }, of) {
    this.ids = ids;
    this.strongest = strongest;
    this.weakest = weakest;
    this.undecided = undecided;
    this.broken = broken ?? undefined;
    this.of = of;
  }

  /** @param {string} state `open` for those without a verdict */
  withState(state) {
    return this.ids.filter((id) => (this.of(id)?.state ?? "open") === state);
  }

  /**
   * @param {App} app @param {boolean} hasReason whether to say why a model is violated
   * @returns {string | null} null if nothing has a verdict or a reason
   */
  sentence(app, hasReason) {
    const { broken, strongest, ids } = this;
    const named = strongest.slice(0, broken ? 1 : LISTED_MAX).map((id) => nameOf(app, id));
    const holds =
      named.length > 0 &&
      app.t(named.length > 1 ? "history.hold" : "history.holds", { name: named[0], other: named[1] });
    const join = (/** @type {(string | false)[]} */ ...all) =>
      all.flatMap((one) => (one ? [capital(one)] : [])).join(app.language === "zh" ? "" : " ");
    if (broken) {
      const claim = violatedWords(app, broken);
      return join(because(app, claim, hasReason ? this.of(broken) : null), holds);
    }
    if (strongest.includes(ids[0])) {
      const words = lookUp(app.language, `history.is.${ids[0]}`) ?? holds;
      return join(words);
    }
    if (holds) return join(holds, app.t("history.undecidedOne", { name: nameOf(app, ids[0]) }));
    const why = ids.map((id) => this.of(id)?.why).find(Boolean);
    return why ? app.t("history.undecided", { why: reasonWords(app, why) }) : null;
  }
}

/**
 * Returns the statement that a model is violated, without a full stop.
 * @param {App} app @param {string} id
 */
export const violatedWords = (app, id) =>
  capital(lookUp(app.language, `history.not.${id}`) ?? app.t("history.violated", { name: nameOf(app, id) }));

/** A claim as a sentence, with the reason for a violation if that is short. @param {App} app @param {string} claim @param {Verdict | null} [verdict] */
export function because(app, claim, verdict) {
  const { circle = [], more = 0 } = verdict?.anomaly ?? {};
  const why =
    circle.length > 1 ? app.t("history.cycle", { count: circle.length + more }) : reasonWords(app, verdict?.why ?? "");
  if (!why || why.length > REASON_MAX) return app.t("history.claim", { claim });
  // The sentence on an anomaly has a colon of its own.
  const isNamed = verdict?.anomaly && circle.length < 2;
  return isNamed ? app.t("history.anomaly", { claim, why: capital(why) }) : app.t("history.because", { claim, why });
}

/** @param {string} text */
export const capital = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/**
 * Splits an isolation level's id into its base level and the order that it also preserves (`strong` or
 * `strong-session`), if any.
 * @param {string} id
 */
export function partsOf(id) {
  const [, order = "", base = id] = id === "strong-eventual" ? [] : (id.match(/^(strong-session|strong)-(.*)/) ?? []);
  return { order, base };
}

/** A model or level as a noun. @param {App} app @param {string} id */
export function nameOf(app, id) {
  const { order, base } = partsOf(id);
  const name = lookUp(app.language, `history.name.${base}`) ?? base;
  return order ? app.t(`history.${order}`, { name }) : name;
}
