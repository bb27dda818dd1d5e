// Composes the figure of a still picture. Unlike on the stage, its parts need not keep their positions from step to
// step.

import { withClearTexts } from "../../drawing/crossings.js";
import { extentOf, translateGroup } from "../../drawing/framing.js";
import { boundsOf } from "../../drawing/geometry.js";
import { STAGE } from "../../drawing/sizes.js";
import { atNeededHeight } from "./fit.js";
import { showsAllMessages, withFewMessages, withMessages } from "./still-content.js";
import { knotsOf, untidinessOf } from "./untidiness.js";

/**
 * @import { Scene } from "../../drawing/scene.js"
 * @import { LaidOut } from "./fit.js"
 * @import { Moment } from "./picture.js"
 * @typedef {(moment: Moment, size: {width: number, height: number}) => LaidOut} LayOut
 */

/**
 * The limits on the number of messages in flight to try, in order. A lower limit is tried if the messages cannot be
 * labelled clearly.
 */
const MESSAGE_LIMITS = [4, 2, 0];
/** The least distance of an outline from the side of the picture. */
const SIDE_MARGIN = 8;

/** A figure whose outlines reach past the sides is laid out again, narrower. @param {LayOut} layOut @returns {LayOut} */
const insideMargins = (layOut) => (moment, size) => {
  const figure = layOut(moment, size);
  const { x, w } = extentOf(figure.scene.groups);
  const width = size.width - Math.ceil(Math.max(SIDE_MARGIN - x, x + w + SIDE_MARGIN - size.width) * 2);
  if (!(width < size.width) || width < STAGE.narrowBelow) return figure;
  return layOut(moment, { ...size, width });
};

/** @param {Scene} scene @param {number} width @returns {Scene} */
function centred(scene, width) {
  const { x, w } = boundsOf([extentOf(scene.groups), ...scene.groups.flatMap(({ label }) => label ?? [])]);
  // On a phone an outline may still reach past a side, which must not push labels past the other.
  const offset = { x: Math.trunc(w > width ? (width - scene.width) / 2 : (width - w) / 2 - x) || 0, y: 0 };
  return { ...scene, width, groups: scene.groups.map((group) => translateGroup(group, offset)) };
}

/** The figure with as many messages as it can label clearly. @type {(moment: Moment, compose: (moment: Moment) => LaidOut) => LaidOut} */
function untangled(moment, compose) {
  let shown = withFewMessages(moment, MESSAGE_LIMITS[0]);
  let figure = compose(shown);
  const countOf = (/** @type {Moment} */ { frame }) => frame.messages.length + frame.figure.traces.length;
  const reduceTo = (/** @type {Moment} */ fewer) => {
    if (knotsOf(figure.scene) === 0 || countOf(fewer) >= countOf(shown)) return;
    const tried = compose(fewer);
    if (knotsOf(tried.scene) < knotsOf(figure.scene)) [shown, figure] = [fewer, tried];
  };
  for (const limit of MESSAGE_LIMITS.slice(1)) reduceTo(withFewMessages(moment, limit));
  // Remove the messages that are drawn as unlabelled dots, which tell the reader nothing, unless the step's caption
  // names them or they are heartbeats.
  const {
    cursor,
    note,
    figure: { kinds },
  } = moment.frame;
  const dots = figure.scene.groups
    .filter(({ role, label }) => role === "message" && !label)
    .map(({ target }) => target?.id);
  reduceTo(
    withMessages(
      shown,
      ({ id, kind, sentIndex }) =>
        !dots.includes(id) ||
        (sentIndex === cursor.index && (note?.index !== cursor.index || kinds[kind]?.isBackground)),
    ),
  );
  return figure;
}

/**
 * @param {Moment} moment
 * @param {{width: number, height?: number, usualMax?: number}} size without a height, the figure gets the height that it
 *   needs, and exceeds `usualMax` only to show more
 * @param {LayOut} layOut
 */
export function stillFigure(moment, { width, height, usualMax }, layOut) {
  const inside = insideMargins(layOut);
  const compose = (/** @type {Moment} */ shown) =>
    height === undefined
      ? atNeededHeight(width, (tried) => inside(shown, { width, height: tried }), untidinessOf, usualMax)
      : inside(shown, { width, height });
  const figure = showsAllMessages(moment)
    ? compose({ ...moment, frame: { ...moment.frame, next: null } })
    : untangled(moment, compose);
  return { ...figure, scene: centred(withClearTexts(figure.scene), width) };
}
