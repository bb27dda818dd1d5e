// The progress of the messages in flight, as fractions of their routes.

import { MESSAGE, MESSAGE_STRIDE } from "../core/types.js";

/**
 * @typedef {object} Flight
 * @property {number} id
 * @property {number} from
 * @property {number} to
 * @property {number} kind
 * @property {number} [sentIndex] the step that sent the message
 * @property {number} progress from 0 to 1
 * @property {boolean} lost the message will be lost, unless a restart or a healed link saves it
 * @property {boolean} dead the receiver will ignore the message
 * @property {"delivered" | "dropped"} [exit] the message has left the run, and only finishes its animation
 * @property {number} [opacity]
 */

/**
 * The positions of messages on a route while simulated time stands still, as fractions of the route. The messages of a
 * link queue up behind the oldest one.
 */
const QUEUE = { first: 0.56, pitch: 0.17, last: 0.06 };

/**
 * @param {Int32Array} messages as in a frame
 * @param {number | null} nowMs null if messages wait until they are delivered by hand
 * @returns {Flight[]}
 */
export function flightsAt(messages, nowMs) {
  const flights = [];
  const queueLengths = new Map();
  for (let row = 0; row < messages.length; row += MESSAGE_STRIDE) {
    const field = (/** @type {keyof typeof MESSAGE} */ name) => messages[row + MESSAGE[name]];
    const [from, to] = [field("from"), field("to")];
    let progress;
    if (nowMs === null) {
      const rank = queueLengths.get(`${from} ${to}`) ?? 0;
      queueLengths.set(`${from} ${to}`, rank + 1);
      progress = Math.max(QUEUE.last, QUEUE.first - rank * QUEUE.pitch);
    } else progress = Math.min(1, (nowMs - field("sentMs")) / Math.max(1, field("dueMs") - field("sentMs")));
    // The displayed time can lag behind the frame, so a message may not have been sent yet.
    if (progress < 0) continue;
    flights.push({
      id: field("id"),
      from,
      to,
      kind: field("kind"),
      sentIndex: field("sentIndex"),
      progress,
      lost: field("lost") !== 0,
      dead: field("dead") !== 0,
    });
  }
  return flights;
}
