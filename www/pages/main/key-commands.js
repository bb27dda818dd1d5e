// The commands of keys that the first load leaves out. A key press loads the overlays.

import { inboxes, takeItem } from "../../stage/input/inbox.js";

/** @typedef {import("../../run/app.js").App} App */

/** The time by which the command “delay” postpones a message. */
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

/**
 * Opens the request form of the selected client, or else of the first client without a pending request.
 * @param {App} app
 * @param {import("../../stage/input/controls.js").StageControls} controls
 */
export function askAsClient(app, controls) {
  const { clients } = app.run.frame;
  if (clients.length === 0) {
    app.toast(app.t("client.none"));
    return;
  }
  const selected = app.run.selection?.type === "client" ? app.run.selection.client : -1;
  const free = clients.findIndex(({ open }) => !open);
  controls.openClient(selected >= 0 ? selected : Math.max(0, free));
}
