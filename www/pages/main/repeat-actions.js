// After a reload, reapplies the actions that the previous build could not save, because its code for making links was
// no longer on the server.

import { callCoreAsync } from "../../core/engine.js";

/**
 * @typedef {{action: import("../../core/types.js").Action, from: number, to: number, nowMs: number}} UnsavedAction
 * @typedef {{actions: UnsavedAction[], index: number}} Unsaved
 */

/** @param {import("../../run/app.js").App} app @param {Unsaved} unsaved */
export async function repeatActions(app, { actions, index }) {
  const { run, playback } = app;
  const { playground } = run;
  if (actions.some(({ action }) => action.type === "move")) await callCoreAsync(() => playground.play());
  for (const { action, from, to, nowMs } of actions) {
    await playback.goTo({ index: from });
    if (playground !== run.playground) return;
    const apply = () => {
      if (!run.byHand) playground.setNow(nowMs);
      if (action.type === "move") playground.makeMove(action.move);
      else playground.act(action);
    };
    if (!(run.act(action, apply) && run.frame.cursor.index === to)) return app.toast(app.t("error.notRepeated"), "bad");
  }
  await playback.goTo({ index });
}
