// Helpers for the parts of the exploring panel.

import { lookUp } from "../../i18n/i18n.js";
import { EXPECT, VIOLATION, goalIn } from "../../core/search/request.js";
import { plain } from "../../ui/parts.js";

/** @typedef {import("../../run/app.js").App} App */

/** The names of what a search leaves out, in the order in which the core counts it. */
export const PRUNED = ["dead", "idle", "equal", "reordered", "budget", "depth"];

/**
 * A search's target, in words. @param {App} app @param {string[]} lines of its request
 */
export function goalWords(app, lines) {
  const { goal, goalText } = goalIn(lines);
  if (goal === VIOLATION) return app.t("explore.goal.violation");
  if (goal === EXPECT) return goalText.split("\n").join(app.t("page.and"));
  return goal.startsWith("property ")
    ? propertyWords(app, goal.slice("property ".length))
    : app.t(`explore.goal.${goal}`);
}

/**
 * The subject of a search: a protocol that is a text becomes another one when that is changed.
 * @param {App} app
 */
export function subjectOf(app) {
  const { id, timers, rules, operations } = app.run.sheet;
  return JSON.stringify([id, timers.map(({ name }) => name), rules.map((rule) => rule.id), operations]);
}

/**
 * The beginning of the present run as text, with the rules off that are off now. What is found from there has a beat
 * for each action, since no time passes between them.
 * @param {App} app
 * @param {string} [rule] off, too
 */
export function beginningOf(app, rule) {
  const { Playground } = app.engine;
  const off = new Set(app.run.frame.rules.filter(({ on }) => !on).map(({ id }) => id));
  if (rule) off.add(rule);
  const whole = Playground.fromText(app.run.playground.text());
  whole.seek(0, 0);
  let text = whole.searchText();
  whole.free();
  const lines = ["pace by-hand"];
  if (off.size > 0) lines.push(`without ${[...off].join(" ")}`);
  // A conflict takes two clients, and a text begins with one.
  const isText = app.run.playground.program() !== undefined;
  if (isText && app.run.sheet.operations.length > 0 && app.run.about.clients < 2) lines.push("clients 2");
  for (const line of lines) {
    const start = Playground.fromText(text);
    text = start.changed(line);
    start.free();
  }
  return text;
}

/**
 * A property to look for the violation of, in words. @param {App} app @param {string} word
 */
export function propertyWords(app, word) {
  return (
    lookUp(app.language, `explore.property.${word}`) ?? app.t("explore.property", { model: plain(word, app.run.sheet) })
  );
}
