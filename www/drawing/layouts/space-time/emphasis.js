// Decides which messages stand out in a space-time diagram of steps. In paused free play, the picture illustrates its
// caption: the messages that the current step delivered, lost or sent are highlighted, and if there are many messages,
// the others are faded ("recede").

import { clamp } from "../../geometry.js";
import { isAboutStep } from "../../parts/focus.js";
import { LANE_ARROW as ARROW } from "../../sizes/lanes.js";
import { lineColour } from "./routes.js";

/**
 * @import { Message } from "../../../../crates/web/types/space-time.js"
 * @import { Context } from "./space-time.js"
 */

/** True for a message that the caption names. @type {(context: Context, message: Message) => boolean} */
export function isOfStep(context, { sent, ended }) {
  const { now, phases } = context.diagram;
  if (!context.isLive || context.isPlaying) return false;
  return ended === now || (!phases && sent === now && isAboutStep(context));
}

/** True if free play has too many messages to draw all of them in full. @param {Context} context */
export const isBusy = ({ isLive, isNarrow, diagram: { messages, phases } }) =>
  isLive && !phases && messages.length > ARROW.maxCalm[isNarrow ? "narrow" : "wide"];

/**
 * Returns the line style of a faded message; the more messages there are, the paler it is. Most faded messages have no
 * label, so the line takes the colour that the label would have.
 * @type {(context: Context, message: Message, stroke: import("../../scene.js").Colour) => import("../../scene.js").Style}
 */
export function recededLine({ diagram: { messages } }, { colour }, stroke) {
  const { totalOpacity, minOpacity, maxOpacity } = ARROW.receded;
  const opacity = clamp(totalOpacity / messages.length, minOpacity, maxOpacity);
  return { stroke: stroke === "ink" ? lineColour(colour) : stroke, lineWidth: 1.2, opacity };
}

/** @param {Context} context @returns {Partial<import("../../label-box.js").LabelStyle>} */
export const recededLabel = ({ minFontSize }) => ({
  fill: "bg",
  stroke: "line",
  colour: "soft",
  weight: 400,
  size: minFontSize,
  paddingY: 1,
});

/**
 * The message roles that are never faded, because they show the point that the figure makes.
 * @type {Message["role"][]}
 */
const LASTING_ROLES = ["refused", "inChannel", "orphan", "reordered"];

/**
 * Returns true for a message that matters in a snapshot diagram: a transfer of coins, or a marker that makes a node
 * record its state.
 * @type {(context: Context, message: Message) => boolean}
 */
const isOfSnapshot = ({ diagram: { sum, stamps } }, { role, ended }) =>
  role === "marker" ? stamps.some(({ step, content }) => step === ended && content.kind === "recorded") : Boolean(sum);

/**
 * Returns true, in free play, for a lost message if a later message with the same label has also been lost.
 * @type {(context: Context, message: Message) => boolean}
 */
const isRepeatedLoss = ({ isLive, diagram: { messages, phases, now } }, { isLost, wording, sent }) =>
  isLive &&
  !phases &&
  isLost &&
  messages.some((it) => it.isLost && it.wording === wording && it.sent > sent && it.ended <= now);

/** True for a message that is drawn thin and pale. @type {(context: Context, message: Message) => boolean} */
export const recedes = (context, message) =>
  (isBusy(context) || isRepeatedLoss(context, message)) &&
  !isOfStep(context, message) &&
  message.ended !== context.diagram.now &&
  !message.isForged &&
  !isOfSnapshot(context, message) &&
  !LASTING_ROLES.includes(message.role);
