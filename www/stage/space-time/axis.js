// The places of a run's steps along the lanes. Events keep their order; each gets the room that its state needs, and
// where time passes the distance between them grows with it.

import { boxSize, isBoxed, spanLength } from "./stamps.js";

/**
 * @typedef {import("./board.js").Board} Board
 * @typedef {import("./record.js").Record} Record
 * @typedef {import("./record.js").Mark} Mark
 */

/** The least distances, in em: between any two events, two on one lane, and the ends of a message. */
const LEAST = { step: 0.45, lane: 0.9, flight: 3.4 };
/** A short run is stretched by at most this much. */
const STRETCH_MAX = 4;
/** The shares of its due that time gets, tried in this order. */
const TIME_WEIGHTS = [1, 0.8, 0.6, 0.4, 0.2];
/** The most of the room that one pause takes, and the shortest time that fills the room. */
const [PAUSE_MAX, SPAN_LEAST_MS] = [0.3, 60];

/**
 * The `u` of every event, and the length of a message whose end is not recorded.
 * @param {Board} board
 * @param {Record} record
 */
export function axis(board, { events, arrows, marks }) {
  const { em, plot } = board;
  const room = plot.end - plot.start - em;
  const [halves, lengths] = [events.map(() => 0), events.map(() => /** @type {Mark[]} */ ([]))];
  for (const mark of marks) {
    if (isBoxed(mark)) halves[mark.step] = Math.max(halves[mark.step], board.along(boxSize(board, mark)) / 2);
    else if (mark.kind === "span" || mark.kind === "fault") lengths[mark.until]?.push(mark);
  }
  const lastMs = events.findLast(({ at, taken }) => at !== null || taken !== null)?.ms ?? 0;
  const perMs = (0.9 * room) / Math.max(SPAN_LEAST_MS, lastMs - (events[0]?.ms ?? 0));
  const spaced = (/** @type {number} */ weight) => {
    /** @type {Map<number | null, number>} */
    const free = new Map();
    /** @type {number[]} */
    const us = [];
    events.forEach(({ at, taken, ms }, step) => {
      const passed = step === 0 ? 0 : Math.max(0, Math.min(ms, lastMs) - events[step - 1].ms);
      const arrow = arrows.get(taken ?? -1);
      const u = Math.max(
        step === 0 ? 0 : us[step - 1] + Math.max(LEAST.step * em, Math.min(PAUSE_MAX * room, passed * perMs * weight)),
        (free.get(at) ?? (step === 0 ? 0 : us[0] + halves[0] + LEAST.lane * em)) + halves[step],
        arrow ? us[arrow.sent] + LEAST.flight * em : 0,
        ...lengths[step].map((mark) => us[mark.step] + spanLength(board, mark)),
      );
      us.push(u);
      if (at !== null) free.set(at, u + halves[step] + LEAST.lane * em);
    });
    return us;
  };
  // Time gives way where the events need the room.
  const tries = TIME_WEIGHTS.map(spaced);
  const us = tries.find((some) => some[some.length - 1] <= 1.05 * room) ?? tries[tries.length - 1];
  const isOpen = [...arrows.values()].some(({ ended }) => ended === Infinity);
  const flight = 1.6 * LEAST.flight * em;
  const lead = Math.max(em, ...halves.slice(0, 3).map((half) => half + 0.6 * em));
  const tail = Math.max(em, ...halves.slice(-3).map((half) => half + 0.4 * em), isOpen ? flight : 0);
  const scale = Math.min(STRETCH_MAX, (plot.end - plot.start - lead - tail) / Math.max(1, (us.at(-1) ?? 0) - us[0]));
  return { us: us.map((u) => plot.start + lead + (u - us[0]) * scale), flight, tail };
}
