// The next action, in a few words: the recorded action, or else what is due first by itself.

import { A, B, CODE, Code, MESSAGE as MESSAGE_ID } from "../../core/action-rows.js";
import { endpointName } from "../../run/names.js";
import { MESSAGE, MESSAGE_STRIDE } from "../../core/types.js";

/** @import { Key } from "../../locale/keys.js" */

/** @typedef {import("../../run/app.js").App} App */

/** What becomes of a message, by the code of the action. @type {Map<number, Key>} */
const FATES = new Map([
  [Code.DELIVER, "bar.arrives"],
  [Code.DROP, "bar.isLost"],
]);

/** @param {App} app @returns {string} nothing where nothing is left to happen */
export function nextWords(app) {
  const { branch, index, length } = app.run.frame.cursor;
  // While a lesson tells a run, what comes is to be guessed.
  if (app.lesson.revealedUntil <= index) return "";
  if (index < length) {
    const row = app.run.playground.diagram(branch, index, index + 1);
    if (row[CODE] === Code.FIRE) return timerWords(app, endpointName(app.run, row[A]), row[B]);
    const fate = FATES.get(row[CODE]);
    return (fate && flight(app, MESSAGE.id, row[MESSAGE_ID], fate)) || app.run.playground.upcoming();
  }
  const { loop } = app.playback;
  if (loop?.end === index && loop.start < index) return app.t("design.again", { step: loop.start + 1 });
  const due = app.run.playground.nextMs();
  if (due !== undefined) return flight(app, MESSAGE.dueMs, due) || timeout(app, due);
  // Where a manual run's recording ends, its messages wait for the user.
  return app.run.byHand && flight(app, MESSAGE.lost, 0) ? app.t("bar.yours") : "";
}

/**
 * The message in flight that has such a number, and what becomes of it.
 * @param {App} app
 * @param {number} column
 * @param {number} wanted
 * @param {Key} [fate]
 */
function flight(app, column, wanted, fate) {
  const { messages } = app.run.frame;
  for (let at = 0; at < messages.length; at += MESSAGE_STRIDE) {
    if (messages[at + column] !== wanted) continue;
    const words = {
      from: endpointName(app.run, messages[at + MESSAGE.from]),
      to: endpointName(app.run, messages[at + MESSAGE.to]),
      what: app.run.playground.label(messages[at + MESSAGE.id])?.short ?? "",
    };
    return app.t(fate ?? (messages[at + MESSAGE.lost] ? "bar.isLost" : "bar.arrives"), words);
  }
  return "";
}

/**
 * @param {App} app
 * @param {number} due
 */
function timeout(app, due) {
  for (const { name, timers } of app.run.frame.nodes) {
    const timer = timers.find(({ dueMs }) => dueMs === due);
    if (timer) return timerWords(app, name, timer.timer);
  }
  return "";
}

/**
 * A name such as `again` says little, so the timer's effect follows it.
 * @param {App} app @param {string} node @param {number} timer
 */
const timerWords = (app, node, timer) => app.t("bar.runsOut", { node, ...app.run.sheet.timers[timer] });
