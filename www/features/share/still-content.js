// Decides what a still picture leaves out. Its reader cannot click or step through the run, so it shows only what its
// caption may be about.

import { CLIENT_BASE, MESSAGE_STRIDE } from "../../core/types.js";
import { figureInView } from "../../drawing/figure.js";
import { flightsAt } from "../../drawing/flights.js";
import { isOfPresentStep } from "../../drawing/parts/focus.js";

/**
 * @import { Part } from "../../../crates/web/types/picture.js"
 * @import { Flight } from "../../drawing/flights.js"
 * @import { Moment } from "./picture.js"
 */

/**
 * The maximum number of nodes for which messages are thinned out. With more nodes, messages have no labels, and their
 * sheer number is what the picture shows.
 */
const THINNED_NODES_MAX = 9;
/**
 * Patterns for sentences that invite the reader to click. They are removed only from built-in notes, because a user's
 * “Click counts are lost” would match too.
 */
const INVITATIONS = [
  /^(Click|Tap|Hover|Drag) |^Press “|^Choose .* to see |, and watch |^Now break it\./,
  /^(点击|拖动|按“)|^选择.*可以看到|，看它们怎么做|^现在.*破坏/,
];

/** @param {string} text */
export const withoutInvitations = (text) =>
  text
    .split(/(?<=[.!?] |[。！？])/)
    .filter((sentence) => !INVITATIONS.some((pattern) => pattern.test(sentence.trim())))
    .join("")
    .trim();

/** @param {Part} part @returns {Part} */
const withoutSpareRows = (part) =>
  part.kind === "table" && part.style !== "columns"
    ? { ...part, capacity: Math.min(part.capacity, Math.max(1, part.rows.length)) }
    : part;

/**
 * Adapts a step for a still picture. The clients of earlier requests are shown too, and no space is kept for idle
 * clients or for table rows that appear later.
 * @param {Moment} moment
 * @param {(text: string) => string} shorten applied to the callouts
 * @returns {Moment}
 */
export function forStill(moment, shorten) {
  const { frame } = moment;
  const { figure } = frame;
  const callouts = figure.callouts
    .map((it) => ({ ...it, title: shorten(it.title), text: shorten(it.text) }))
    .filter(({ title, text }) => title || text);
  // These figures refer to idle clients too.
  const needsAll = figure.hasSites || figure.clientCuts.length > 0 || figure.arrangement === "versions";
  const count = frame.clients.findLastIndex(({ open, last }) => needsAll || open || last) + 1;
  const clients = figure.clients.map((client, index) => ({
    ...client,
    // The red of an earlier failure would distract from the caption.
    isBystander:
      client.isBystander &&
      Boolean(client.warning) &&
      !figure.traces.some(({ from, to }) => Math.max(from, to) === CLIENT_BASE + index),
  }));
  const tiles = figure.tiles.map((tile) => ({ ...tile, parts: tile.parts.map(withoutSpareRows) }));
  return {
    ...moment,
    frame: { ...frame, clients: frame.clients.slice(0, count), figure: { ...figure, callouts, clients, tiles } },
  };
}

/** @param {Moment} moment @param {(flight: Flight) => boolean} isShown @returns {Moment} */
export function withMessages(moment, isShown) {
  const { frame } = moment;
  const flights = flightsAt(frame.messages, null);
  const messages = frame.messages.filter((_, cell) => isShown(flights[Math.floor(cell / MESSAGE_STRIDE)]));
  const hidesNext = flights.some((flight) => flight.id === frame.next?.message && !isShown(flight));
  return { ...moment, frame: { ...frame, messages, next: hidesNext ? null : frame.next } };
}

/**
 * Returns true if no messages need to be left out. In lanes, each message has its place on the time axis, so old ones
 * are not in the way.
 * @param {Moment} moment
 */
export const showsAllMessages = ({ frame, view }) =>
  figureInView(frame.figure, view).arrangement === "lanes" || frame.nodes.length > THINNED_NODES_MAX;

/**
 * Keeps the next message, and the latest messages up to a limit. The messages of one step stay or go together. At a
 * limit of 0, only those of the present step stay.
 * @param {Moment} moment
 * @param {number} limit
 */
export function withFewMessages(moment, limit) {
  const { figure, nodes, cursor, next, messages } = moment.frame;
  const isMuted = (/** @type {Flight} */ { id, dead }) =>
    id !== next?.message && (dead || figure.messages.some((style) => style.id === id && style.isMuted));
  const isStale = (/** @type {Flight} */ flight) =>
    flight.sentIndex !== cursor.index && (flight.lost || nodes[flight.to]?.status === "down" || isMuted(flight));
  const fresh = flightsAt(messages, null).filter((flight) => !isStale(flight));
  const foreground = fresh.filter(({ kind }) => !figure.kinds[kind]?.isBackground);
  const candidates = foreground.length > 0 ? foreground : fresh;
  const isRecent = (/** @type {Flight} */ { sentIndex = 0 }) =>
    sentIndex === cursor.index || candidates.filter((other) => (other.sentIndex ?? 0) >= sentIndex).length <= limit;
  const kept = fresh.filter(
    (it) => (limit > 0 && it.id === next?.message) || (candidates.includes(it) && isRecent(it)),
  );
  // The traces of earlier deliveries would take the space that has become free.
  const traces = figure.traces.filter(
    (trace) => (limit > 0 && candidates.length <= limit) || trace.kind !== "delivered" || isOfPresentStep(trace),
  );
  return withMessages({ ...moment, frame: { ...moment.frame, figure: { ...figure, traces } } }, ({ id }) =>
    kept.some((flight) => flight.id === id),
  );
}
