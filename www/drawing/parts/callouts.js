// Callouts: the remarks of a note, each with a line to its node.

import { NOTE } from "../sizes.js";

/**
 * @import { Callout } from "../../../crates/web/types/picture.js"
 * @import { Point, Rect } from "../geometry.js"
 * @import { LabelStyle } from "../label-box.js"
 * @import { Context } from "../layouts/context.js"
 */

/** @type {import("../scene.js").Style} */
export const LEADER = { stroke: "client", lineWidth: 2 };

/** The style of a free-standing text of several lines. @type {(context: Context, isHighlighted?: boolean) => LabelStyle} */
export const noteStyle = ({ small }, isHighlighted) => ({
  size: small,
  align: "left",
  wrap: NOTE.widthsEm.map((width) => width * small),
  paddingX: NOTE.padding,
  paddingY: NOTE.padding / 2 + 1,
  radius: NOTE.radius,
  ...(isHighlighted ? { fill: "mark", stroke: "client" } : { fill: "bg" }),
});

/** A callout as part of the caption. @type {(context: Pick<Context, "frame">, callout: Callout) => string} */
export const calloutCaption = ({ frame }, { node, title, text }) =>
  [`[${frame.nodes[node].name}]`, title.trim(), text].filter(Boolean).join(" ");

/** A callout's label, without a position. @type {(context: Context, callout: Callout) => import("../label-box.js").LabelRequest} */
export const calloutRequest = (context, callout) => ({
  key: `callout ${callout.id}`,
  role: "callout",
  priority: "required",
  texts: [callout],
  caption: calloutCaption(context, callout),
  style: noteStyle(context),
  leader: LEADER,
  gap: NOTE.gap,
  displaces: true,
});

/**
 * @param {Context} context
 * @param {object} [options]
 * @param {(callout: Callout) => Rect | undefined} [options.anchorOf] in place of the card
 * @param {Point[][]} [options.avoid]
 * @param {boolean} [options.displaces] a callout may hide optional labels
 * @param {boolean} [options.isPlain] no callout is highlighted, because the figure is colourful enough
 */
export function addCallouts(context, { anchorOf, avoid, isPlain, displaces = true } = {}) {
  const { scene, tiles, em, isNarrow } = context;
  context.callouts.forEach((callout, index) => {
    const card = tiles[callout.tile] ?? tiles[callout.node];
    const header = isNarrow ? card : { ...card, h: Math.min(card.h, 3.7 * em) };
    scene.label({
      ...calloutRequest(context, callout),
      style: noteStyle(context, index === 0 && !isPlain),
      anchor: anchorOf?.(callout) ?? header,
      displaces,
      avoid,
    });
  });
}
