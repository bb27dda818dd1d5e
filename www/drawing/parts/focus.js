// Decides which messages stand out. A paused picture illustrates its caption by emphasising the message that the step
// delivered or lost, and the messages that the step sent. Other messages are faded, and lose their labels if there are
// many.

import { flightsAt } from "../flights.js";

/**
 * @import { Trace } from "../../../crates/web/types/picture.js"
 * @import { Flight } from "../flights.js"
 * @import { Input, Space } from "../layouts/context.js"
 */

/** The maximum number of messages in a paused picture before it counts as crowded. */
const UNCROWDED_MAX = { wide: 12, narrow: 6 };

/** True for the message that the present step delivered or lost. @param {Trace} trace */
export const isOfPresentStep = ({ label }) => label.priority === "required";

/**
 * Returns true for a message that the current step sent. Always false during playback, where the emphasis would
 * flicker.
 * @type {(input: Input, flight: Flight) => boolean}
 */
export const isJustSent = ({ frame, isPlaying }, { sentIndex }) => !isPlaying && sentIndex === frame.cursor.index;

/**
 * Returns true if the current step has a note from the scenario's author, which then replaces the generated caption.
 * @param {Input} input
 */
const isAtNote = ({ frame }) => frame.note?.index === frame.cursor.index;

/** True for a message that is drawn small and without a label. @type {(input: Input, flight: Flight) => boolean} */
export function isBackground(input, flight) {
  const { frame, figure, next } = input;
  if (flight.id === next?.message || (isJustSent(input, flight) && !isAtNote(input))) return false;
  return frame.nodes[flight.to]?.status === "down" || Boolean(figure.kinds[flight.kind]?.isBackground);
}

/**
 * True if the picture concentrates on the present step. An author's note may be about any message, and in a manual
 * run the reader chooses among all messages by their labels.
 * @param {Input} input
 */
export const isAboutStep = (input) => !input.isPlaying && !input.isManual && !isAtNote(input);

/** The links of the messages that the caption names. @param {Input} input */
export const linksOfStep = (input) =>
  isAboutStep(input)
    ? [
        ...input.figure.traces.filter(isOfPresentStep).map((trace) => ({ ...trace, kind: trace.messageKind })),
        ...flightsAt(input.frame.messages, Infinity).filter((flight) => isJustSent(input, flight)),
      ]
    : [];

/**
 * Decides how each message in flight is emphasised or faded, compared with its usual appearance.
 * @param {Space} space @returns {(flight: Flight) => Emphasis}
 */
export function emphasisOf(space) {
  const { frame, figure, isPlaying, isManual, isNarrow, labelOf } = space;
  if (isPlaying || isManual) return () => ({});
  const flights = flightsAt(frame.messages, Infinity).filter((flight) => !isBackground(space, flight));
  const sent = flights.filter((flight) => isJustSent(space, flight));
  const others = flights.filter((flight) => !flight.lost && !sent.includes(flight));
  /** One message for each text, if possible one that will arrive. @param {Flight[]} list */
  const examplesOf = (list) => {
    const sorted = list.toSorted((a, b) => Number(b.lost) - Number(a.lost));
    return [...new Map(sorted.map(({ id }) => [labelOf(id)?.short, id])).values()];
  };
  const max = UNCROWDED_MAX[isNarrow ? "narrow" : "wide"];
  const stepCount = sent.length + Number(figure.traces.some(isOfPresentStep));
  const isCrowd = stepCount + others.length > max;
  const announced = examplesOf(sent).slice(0, max / 2);
  const examples = isCrowd ? examplesOf(others.slice(0, 2 * max)).slice(0, Math.max(0, max / 4 - stepCount)) : [];
  return (flight) =>
    isJustSent(space, flight)
      ? { isAnnounced: announced.includes(flight.id) }
      : { recedes: stepCount > 0 && isAboutStep(space), isUnlabelled: isCrowd && !examples.includes(flight.id) };
}

/**
 * @typedef {object} Emphasis
 * @property {boolean} [isAnnounced] the caption names the message, so its label leaves the route if it must
 * @property {boolean} [recedes] the caption is about other messages
 * @property {boolean} [isUnlabelled]
 */
