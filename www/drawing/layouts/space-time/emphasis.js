// Decides which messages of a diagram along steps stand out. In free play, a paused picture shows its caption: the
// messages that the present step ended or sent are highlighted, and among many messages the others recede.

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
 * The more messages recede, the paler they are. Most have no label, so their lines take the label's colour.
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

/** The roles that show a subject's idea, and therefore never recede. @type {Message["role"][]} */
const LASTING_ROLES = ["refused", "inChannel", "orphan", "reordered"];

/** A snapshot is about its coins, and about the markers that make a node record. @type {(context: Context, message: Message) => boolean} */
const isOfSnapshot = ({ diagram: { sum, stamps } }, { role, ended }) =>
  role === "marker" ? stamps.some(({ step, content }) => step === ended && content.kind === "recorded") : Boolean(sum);

/** True for a loss in free play that a retry has repeated since. @type {(context: Context, message: Message) => boolean} */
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
