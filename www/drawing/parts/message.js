// One message in flight: a pill with its label, or a dot.

import { CLIENT_BASE } from "../../core/types.js";
import { inflate, rectAround } from "../geometry.js";
import { LAYER, periodColour } from "../scene.js";
import { DASH, MESSAGE_SIZE, STAGE, TEXT } from "../sizes.js";
import { isBackground, isJustSent } from "./focus.js";

/**
 * @import { Flight } from "../flights.js"
 * @import { Point, Rect, Size } from "../geometry.js"
 * @import { Context } from "../layouts/context.js"
 * @import { SceneBuilder } from "../scene.js"
 *
 * @typedef {ReturnType<typeof describeMessage> & {glides?: boolean, stroke?: import("../scene.js").Colour,
 *   style?: Partial<import("../label-box.js").LabelStyle>}} Appearance
 *   a message glides if its route moves from step to step
 */

const DOTTED_NODES_MAX = 6;

/**
 * The look of a message, which is constant during a step.
 * @param {Context} context
 * @param {Flight} flight
 * @param {import("./focus.js").Emphasis} [emphasis]
 */
export function describeMessage(context, flight, { isAnnounced, recedes, isUnlabelled } = {}) {
  const { figure, selection, hover, next } = context;
  const { id, from, to, kind } = flight;
  const { label, shorter = [], isMuted = false } = figure.messages.find((style) => style.id === id) ?? {};
  const { short, period } = context.labelOf(id) ?? { short: "", period: 0 };
  const [isSelected, isHovered] = [selection, hover].map((target) => target?.type === "message" && target.id === id);
  const isNext = id === next?.message;
  const isWanted = [isAnnounced, isNext && !recedes, isSelected, isHovered].includes(true);
  const isHighlighted = isSelected || isHovered || [from, to].includes(hover?.node);
  return {
    texts: label?.texts ?? [short, ...shorter],
    step: figure.kinds[kind]?.step,
    fill: periodColour(isMuted ? 0 : period),
    isMuted,
    recedes: recedes && !isHighlighted,
    isJustSent: isJustSent(context, flight) && !isBackground(context, flight),
    isNext,
    isSelected,
    /** The message gets a label before all others. */
    isWanted,
    isFaint: !isWanted && (isUnlabelled || isBackground(context, flight)),
    isHighlighted,
  };
}

/** @param {Context} context @returns {import("../label-box.js").LabelStyle} */
export function pillStyle({ small, em, width, isNarrow }) {
  const { maxFont } = MESSAGE_SIZE;
  const size = Math.min(small, Math.round(maxFont.size * Math.max(1, width / maxFont.stageWidth)));
  const height = Math.max(MESSAGE_SIZE.minHeight, MESSAGE_SIZE.heightEm * size);
  return {
    size,
    radius: height,
    paddingX: isNarrow ? 5 : 0.58 * em,
    paddingY: (height - TEXT.lineHeightEm * size) / 2,
  };
}

/**
 * The style of a line that lies ahead, such as the rest of a route. Many moving dotted lines shimmer and are slow to
 * paint, so they become hairlines.
 * @param {Context} context
 * @returns {import("../scene.js").Style}
 */
export const aheadStyle = ({ isPlaying, count }, dash = DASH.ahead) =>
  isPlaying && count > DOTTED_NODES_MAX ? { lineWidth: 0.7, opacity: 0.6 } : { dash };

/**
 * Returns the margin between a label and the side of the stage. It is minimal on a phone, which has no width to spare.
 * @param {Context} context
 */
export const sideMargin = ({ isNarrow }) => (isNarrow ? 1 : STAGE.narrowMargin);

/** @param {Flight} flight @returns {import("../scene.js").GroupOptions} */
export const groupOf = ({ id, exit }, glides = false) => ({
  key: `message ${id}`,
  role: "message",
  layer: LAYER.messages,
  motion: glides ? undefined : "none",
  target: exit ? undefined : { type: "message", id },
});

/** @type {(flight: Flight, message: Appearance) => import("../scene.js").Style & {colour: import("../scene.js").Colour}} */
export function bodyStyle({ lost, dead, opacity }, { fill, stroke, isMuted }) {
  const colour = lost || dead || isMuted ? "soft" : "ink";
  return { fill: lost || dead ? "bg" : fill, stroke: stroke ?? colour, lineWidth: 1.5, colour, opacity };
}

/**
 * Adds a message with its label. If its route has no room, the message to be delivered next is placed off its route, or
 * else named in the caption.
 * @param {Context} context
 * @param {SceneBuilder} scene
 * @param {Flight} flight
 * @param {Appearance} message
 * @param {{point: Point, positions: (size: Size) => Iterable<Point>, avoid?: Point[][]}} placement
 */
export function addPill(context, scene, flight, message, { point, positions, avoid }) {
  const { frame, em, t } = context;
  const { texts, step, isNext, isWanted, isMuted, recedes } = message;
  const [from, to] = [flight.from, flight.to].map((end) => (frame.nodes[end] ?? frame.clients[end - CLIENT_BASE]).name);
  /** @type {import("../label-box.js").LabelRequest} */
  const request = {
    ...groupOf(flight, message.glides),
    texts,
    style: {
      ...pillStyle(context),
      ...bodyStyle(flight, message),
      weight: isMuted || recedes ? 400 : 600,
      ...(recedes && { lineWidth: 0.8 }),
      step,
      ...message.style,
    },
    positions,
    avoid,
    gap: MESSAGE_SIZE.gap,
    // Leave room for the highlight ring around the label, unless the layout has already squeezed the label to make it
    // fit.
    sideMargin: sideMargin(context) + ((isWanted || isNext) && !message.style ? MESSAGE_SIZE.ring : 0),
    displaces: true,
    ...(isWanted && { anchor: rectAround(point), maxDistance: (message.isJustSent ? 10 : 5) * em }),
    ...(isNext && isWanted && { priority: "required", caption: t("stage.next", { what: texts[0], from, to }) }),
  };
  return scene.label(request, (rect) => {
    addRing(scene, rect, message);
    if (isWanted || isNext) scene.placer.reserve(inflate(rect, MESSAGE_SIZE.ring / 2));
  });
}

/** @type {(scene: SceneBuilder, rect: Rect, message: Appearance) => void} */
function addRing(scene, rect, { isNext, isSelected, style: { radius = Infinity } = {} }) {
  if (!isNext && !isSelected) return;
  const style = { radius: radius + MESSAGE_SIZE.ring, lineWidth: isSelected ? 2.2 : 1.6 };
  scene.group({ key: "ring", role: "message-ring", layer: LAYER.labels }, () =>
    scene.rect(inflate(rect, MESSAGE_SIZE.ring), { ...style, fill: "bg", stroke: isSelected ? "accent" : "ink" }),
  );
}

/** Adds a message without a label. @type {(scene: SceneBuilder, flight: Flight, message: Appearance, rect: Rect) => void} */
export function addDot(scene, flight, message, rect) {
  // Faint messages are palest at their sender, where they pile up.
  const opacity = (flight.opacity ?? 1) * (message.isFaint ? Math.min(0.5, 0.3 + flight.progress) : 1);
  scene.group(groupOf(flight, message.glides), () => {
    scene.rect(rect, { ...bodyStyle(flight, message), radius: Infinity, opacity });
    addRing(scene, rect, message);
  });
}
