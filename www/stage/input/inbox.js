// The inbox of each receiver: its undelivered messages and armed timers, the next due first.

import { KIND_REPLY, KIND_REQUEST, MESSAGE, MESSAGE_STRIDE } from "../../core/types.js";

/**
 * @typedef {import("../../run/run-page.js").RunPage} RunPage
 * @typedef {{type: "message", id: number, tone: string, reply: boolean, dead: boolean, dueMs: number, from: number}
 *   | {type: "timer", node: number, timer: number, name: string, dueMs: number}} InboxItem
 */

/** The colour and outline of a kind of message. @param {import("../../core/types.js").Descriptor} descriptor @param {number} kind */
function lookOf(descriptor, kind) {
  if (kind === KIND_REQUEST || kind === KIND_REPLY) return { tone: "client", reply: kind === KIND_REPLY };
  return descriptor.messages[kind] ?? { tone: "control", reply: false };
}

/**
 * The waiting messages of every endpoint.
 * @param {RunPage} app
 * @returns {Map<number, InboxItem[]>}
 */
export function inboxes(app) {
  /** @type {Map<number, InboxItem[]>} */
  const byReceiver = new Map();
  const add = (/** @type {number} */ receiver, /** @type {InboxItem} */ item) => {
    const items = byReceiver.get(receiver);
    if (items) items.push(item);
    else byReceiver.set(receiver, [item]);
  };
  const { messages, nodes } = app.run.frame;
  for (let at = 0; at < messages.length; at += MESSAGE_STRIDE) {
    if (messages[at + MESSAGE.lost]) continue;
    const look = lookOf(app.run.descriptor, messages[at + MESSAGE.kind]);
    add(messages[at + MESSAGE.to], {
      type: "message",
      id: messages[at],
      tone: look.tone,
      reply: look.reply,
      dead: messages[at + MESSAGE.dead] !== 0,
      dueMs: app.run.byHand ? messages[at + MESSAGE.sentIndex] : messages[at + MESSAGE.dueMs],
      from: messages[at + MESSAGE.from],
    });
  }
  nodes.forEach((node, index) => {
    if (node.status === "down") return;
    for (const timer of node.timers) {
      if (timer.dueMs === null) continue;
      // A manual run has no due times, so messages come first, in sending order.
      const dueMs = app.run.byHand ? Number.MAX_SAFE_INTEGER : timer.dueMs;
      add(index, { type: "timer", node: index, timer: timer.timer, name: timer.name, dueMs });
    }
  });
  for (const items of byReceiver.values()) items.sort((a, b) => a.dueMs - b.dueMs);
  return byReceiver;
}

/**
 * Delivers an inbox's message, or fires its timer.
 * @param {RunPage} app
 * @param {InboxItem} item
 */
export function takeItem(app, item) {
  return item.type === "message"
    ? app.run.act({ type: "deliver", message: item.id })
    : app.run.act({ type: "fire", node: item.node, timer: item.timer });
}
