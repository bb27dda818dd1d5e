// Helpers for the parts of the exploring panel.

import { EXPECT, VIOLATION, goalIn } from "../../core/search/request.js";
import { addWords } from "../../i18n/i18n.js";
import english from "../../locale/en.explore.js";
import { restoreSession, savedSession } from "../../run/saved-runs.js";
import { plain } from "../../ui/parts.js";
import { Doer, patch } from "../../ui/patch.js";

export { Doer, patch };

addWords(english, () => import("../../locale/zh.explore.js"));

/** @typedef {import("../../run/app.js").App} App */

/** The names of what a search leaves out, in the order in which the core counts it. */
export const PRUNED = ["dead", "idle", "equal", "reordered", "budget", "depth"];

/**
 * Buttons with `data-copy` copy the text of the field before them.
 * @param {HTMLElement} host
 * @param {App} app
 */
export function showsCopies(host, app) {
  host.addEventListener("click", async (event) => {
    const button = /** @type {HTMLElement} */ (event.target).closest("[data-copy]");
    const field = button?.parentElement?.querySelector("input, textarea");
    if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return;
    const done = await navigator.clipboard.writeText(field.value).then(
      () => true,
      () => {
        field.focus();
        field.select();
        return document.execCommand("copy");
      },
    );
    app.toast(app.t(done ? "explore.copied" : "explore.notCopied"), done ? undefined : "bad");
  });
}

/**
 * A budget in the page's words.
 * @param {App} app
 * @param {Record<string, number>} budget
 */
export function budgetWords(app, budget) {
  const parts = Object.entries(budget).filter(([, number]) => number > 0);
  if (parts.length === 0) return app.t("explore.noSurprise");
  return parts.map(([kind, number]) => `${kindWords(app, kind)} × ${number}`).join(app.t("page.and"));
}

/** The words of a kind of surprise that the core knows and this page may not. @param {App} app @param {string} kind */
export function kindWords(app, kind) {
  const words = app.t(`explore.kind.${kind}`);
  return words.startsWith("explore.") ? kind : words;
}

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
 * Says that work whose place something else has taken is kept, and leads back to it.
 * @param {App} app
 * @param {boolean} hadWork
 */
export function tellKept(app, hadWork) {
  const work = savedSession();
  if (!hadWork || !work) return;
  app.toast(app.t("toast.ownWorkKept"), "info", {
    words: app.t("header.lastSession"),
    run: () => void restoreSession(app, work).catch(app.onPanic),
  });
}

/**
 * The subject of a search: a protocol that is a text becomes another one when that is changed.
 * @param {App} app
 */
export function subjectOf({ sheet: { id, timers, rules, operations } }) {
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
  const off = new Set(app.frame.rules.filter(({ on }) => !on).map(({ id }) => id));
  if (rule) off.add(rule);
  const whole = Playground.fromText(app.playground.text());
  whole.seek(0, 0);
  let text = whole.searchText();
  whole.free();
  const lines = ["pace by-hand"];
  if (off.size > 0) lines.push(`without ${[...off].join(" ")}`);
  // A conflict takes two clients, and a text begins with one.
  const isText = app.playground.program() !== undefined;
  if (isText && app.sheet.operations.length > 0 && app.about.clients < 2) lines.push("clients 2");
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
  const words = app.t(`explore.property.${word}`);
  return words.startsWith("explore.") ? app.t("explore.property", { model: plain(word, app.sheet) }) : words;
}
