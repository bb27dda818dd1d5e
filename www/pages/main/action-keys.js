// The keys that act on the selected node, change the branch, or open the code. They come with the overlays.

import { inboxes, takeItem } from "../../stage/inbox.js";

/** @typedef {import("../../run/app.js").App} App */

/** The delay of a held-up message. */
const DELAY_MS = 50;

/** @type {Record<string, Parameters<typeof takeNext>[2]>} */
const INBOX_KEYS = { d: "deliver", x: "drop", u: "duplicate", l: "delay", t: "timer" };

/**
 * @param {App} app
 * @param {string} key
 * @param {import("../../core/types.js").Selection} selection when the key was pressed
 */
export function actOnKey(app, key, selection) {
  const node = selection?.type === "node" ? selection.node : -1;
  const status = app.run.frame.nodes[node]?.status;
  if (key === "b") nextBranch(app);
  else if (key === "i") app.panels.show("code", { focus: true });
  else if (!status) app.toast(app.t("toast.selectNode"));
  else if (key === "c") app.run.act({ type: status === "down" ? "restart" : "crash", node });
  else if (key === "p") app.run.act({ type: status === "paused" ? "resume" : "pause", node });
  else takeNext(app, node, INBOX_KEYS[key]);
}

/**
 * @param {App} app
 * @param {number} node
 * @param {"deliver"|"drop"|"duplicate"|"delay"|"timer"} what
 */
function takeNext(app, node, what) {
  const items = inboxes(app).get(node) ?? [];
  const item = items.find(({ type }) => type === (what === "timer" ? "timer" : "message"));
  if (!item) app.toast(app.t(what === "timer" ? "toast.noTimer" : "toast.noMessage"));
  else if (item.type !== "message" || what === "deliver") takeItem(app, item);
  else if (what === "delay") app.run.act({ type: "delay", message: item.id, byMs: DELAY_MS });
  else app.run.act({ type: what === "duplicate" ? "duplicate" : "drop", message: item.id });
}

/** @param {App} app */
function nextBranch(app) {
  const { branch, branches, index } = app.run.frame.cursor;
  if (branches < 2) {
    app.toast(app.t("toast.oneBranch"));
    return;
  }
  const ids = app.run.playground.branches().map((/** @type {{id: number}} */ { id }) => id);
  app.playback.seek(ids[(ids.indexOf(branch) + 1) % ids.length], index);
}
