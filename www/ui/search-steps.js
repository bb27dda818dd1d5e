// The steps of a found run in words: the event, its effect, and the later step that needs it.

import { inEnglish } from "../i18n/phrase.js";
import { addWords } from "../i18n/i18n.js";
import english from "../locale/en.steps.js";
// Registers the Chinese of the steps' sentences.
import "../run/sentences.js";

/** @typedef {import("../run/run-page.js").RunPage} RunPage */
/** @typedef {import("../core/search/search.js").Counterexample} Counterexample */

addWords(english, () => import("../locale/zh.steps.js"));

/** Lines of a scenario that have a sentence; others are shown as they are. */
const FORMS = [
  /^(?<verb>deliver|drop|duplicate) (?<from>\w+)->(?<to>\w+) (?<kind>.+)$/,
  /^(?<verb>timeout) (?<node>\w+) (?<timer>\S+)$/,
  /^(?<verb>invoke) (?<client>\w+) (?<operation>.+) to (?<node>\w+)$/,
  /^(?<verb>command) (?<node>\w+) (?<command>.+)$/,
  /^(?<verb>action) (?<node>\w+) (?<action>.+)$/,
  /^(?<verb>choose) (?<node>\w+) /,
  /^(?<verb>loop)$/,
  /^(?<verb>crash|restart|lose-disk) (?<node>\w+)$/,
];

/** A line of a scenario as a sentence. @param {RunPage} app @param {import("../i18n/phrase.js").Phrase} phrase */
export function eventWords(app, phrase) {
  const line = inEnglish(phrase);
  const parts = FORMS.map((form) => form.exec(line)?.groups).find(Boolean);
  if (!parts) return app.t("step.other", { line: app.translated(phrase) });
  if (parts.verb === "choose" && line.endsWith(" at start")) return app.withNames(app.t("step.choose.start", parts));
  return app.withNames(app.t(`step.${parts.verb}`, { ...parts, timer: app.translated(parts.timer ?? "") }));
}

/**
 * The reason for a step; empty where the run has none.
 * @param {RunPage} app
 * @param {Counterexample} counterexample
 * @param {number} place of the step, from zero
 */
export function reasonWords(app, counterexample, place) {
  const { reasons = [] } = counterexample;
  if (!reasons[place]) return "";
  const { missed } = reasons[place];
  const sentences = [
    app.translated(counterexample.sentences?.[place] ?? "", () => false),
    missed.length > 0 && app.t("step.missed", { rules: app.run.named(missed) }),
    needWords(app, counterexample, place, 0),
  ];
  return sentences.filter(Boolean).join(app.t("step.between"));
}

/**
 * Names the later step that needs a step.
 * @param {RunPage} app
 * @param {Counterexample} counterexample
 * @param {number} place of the step, from zero
 * @param {number} before the number of steps that the reader counts before the first one
 */
function needWords(app, { reasons = [], lines }, place, before) {
  const { neededBy, enables } = reasons[place];
  if (neededBy) return app.t(enables ? "step.enables" : "step.changes", { step: before + neededBy });
  // A loop has no final state.
  return lines.map(inEnglish).includes("loop") ? "" : app.t(place === reasons.length - 1 ? "step.last" : "step.end");
}

/**
 * Shows the reason for each step as the heading of that step's caption, as long as the counterexample stays open.
 * @param {RunPage} app
 * @param {Counterexample} counterexample
 */
export function narrate(app, counterexample) {
  const { playground } = app.run;
  const tell = () => {
    if (app.run.playground !== playground) return off();
    const { branch, index } = app.run.frame.cursor;
    const place = counterexample.reasons?.findIndex(({ at }) => at === index) ?? -1;
    if (app.playback.playing || branch !== 0 || place < 0) return;
    app.run.showNote(needWords(app, counterexample, place, index - place - 1));
  };
  /** @type {() => void} */
  const off = app.on(["refresh", "play", "language"], tell);
}
