// The commands of keys that need a selected node or a second branch. Those take an interaction, which loads the overlays.

import { inboxes, takeItem } from "../../stage/input/inbox.js";

/** @typedef {import("../../run/app.js").App} App */

/** The delay of a held-up message. */
const DELAY_MS = 50;

/**
 * @param {App} app
 * @param {number} node
 * @param {"deliver"|"drop"|"duplicate"|"delay"|"timer"} what
 */
export function takeNext(app, node, what) {
  const items = inboxes(app).get(node) ?? [];
  const item = items.find(({ type }) => type === (what === "timer" ? "timer" : "message"));
  if (!item) app.toast(app.t(what === "timer" ? "toast.noTimer" : "toast.noMessage"));
  else if (item.type !== "message" || what === "deliver") takeItem(app, item);
  else if (what === "delay") app.run.act({ type: "delay", message: item.id, byMs: DELAY_MS });
  else app.run.act({ type: what === "duplicate" ? "duplicate" : "drop", message: item.id });
}

/** @param {App} app */
export function nextBranch(app) {
  const { branch, branches, index } = app.run.frame.cursor;
  if (branches < 2) {
    app.toast(app.t("toast.oneBranch"));
    return;
  }
  const ids = app.run.playground.branches().map((/** @type {{id: number}} */ { id }) => id);
  app.playback.seek(ids[(ids.indexOf(branch) + 1) % ids.length], index);
}
