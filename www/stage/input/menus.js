// The menus of messages and timers, with the reason for each disabled action.

import { endpointName } from "../../run/names.js";
import { h } from "../../lib/dom.js";
import { note, openMenu } from "../../ui/popover.js";
import { MESSAGE, MESSAGE_STRIDE } from "../../core/types.js";

/** @typedef {import("../../run/run-page.js").RunPage} RunPage */
/** @typedef {import("../../core/types.js").Action} Action */
/** @typedef {import("../../ui/popover.js").Anchor} Anchor */

const DELAY_MS = 50;

/**
 * The menu row of an action. A disabled row shows the reason.
 * @param {RunPage} app
 * @param {string} label
 * @param {string} iconName
 * @param {Action} action
 * @returns {import("../../ui/popover.js").MenuRow}
 */
export function actionRow(app, label, iconName, action) {
  return { label, icon: iconName, reason: app.run.refusal(action), run: () => app.run.act(action) };
}

/**
 * @param {RunPage} app
 * @param {number} id
 * @param {Anchor} anchor
 * @param {() => void} [onclose]
 */
export function openMessageMenu(app, id, anchor, onclose) {
  const row = messageRow(app, id);
  const label = row === null ? null : app.withNames(app.run.playground.label(id, true));
  if (row === null || !label) return;
  const { messages } = app.run.frame;
  const from = endpointName(app.run, messages[row + MESSAGE.from]);
  const to = endpointName(app.run, messages[row + MESSAGE.to]);
  const fields = label.fields.map(({ name, value }) =>
    h("tr", null, h("th", { scope: "row" }, name), h("td", null, value)),
  );
  const state = messages[row + MESSAGE.lost]
    ? app.t("message.lost")
    : messages[row + MESSAGE.dead]
      ? app.t("message.dead")
      : null;
  openMenu(
    anchor,
    {
      title: `${from} → ${to} · ${label.kind}`,
      onclose,
      detail: h("div", null, state && note(state), h("table", { class: "fields" }, h("tbody", null, fields))),
    },
    [
      actionRow(app, app.t("message.deliver"), "inbox", { type: "deliver", message: id }),
      actionRow(app, app.t("message.drop"), "cross", { type: "drop", message: id }),
      actionRow(app, app.t("message.duplicate"), "copy", { type: "duplicate", message: id }),
      actionRow(app, app.t("message.delay", { ms: DELAY_MS }), "clock", { type: "delay", message: id, byMs: DELAY_MS }),
    ],
  );
}

/**
 * @param {RunPage} app
 * @param {number} id
 * @returns {number | null} where the message begins in the frame's array
 */
export function messageRow(app, id) {
  const { messages } = app.run.frame;
  for (let at = 0; at < messages.length; at += MESSAGE_STRIDE) if (messages[at] === id) return at;
  return null;
}

/**
 * @param {RunPage} app
 * @param {number} node
 * @param {number} timer
 * @param {Anchor} anchor
 */
export function openTimerMenu(app, node, timer, anchor) {
  const words = app.run.descriptor.timers[timer];
  // A timer without a docstring is described by its name.
  const isName = words?.text.toLowerCase() === `${words?.name.replace(/[-_]/g, " ").toLowerCase()}.`;
  openMenu(
    anchor,
    {
      title: `${app.run.frame.nodes[node].name} · ${words?.name ?? ""}`,
      detail: words?.text && !isName && note(words.text),
    },
    [actionRow(app, app.t("timer.fire"), "timer", { type: "fire", node, timer })],
  );
}
