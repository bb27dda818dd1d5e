// The messages in flight beside the rows, with labels that fit the gutter.

import { textBox } from "../../label-box.js";
import { pillStyle, sideMargin } from "../../parts/message.js";
import { addMessages } from "../../parts/messages.js";
import { LABEL, MESSAGE_SIZE } from "../../sizes.js";
import { ROWS_ROUTE } from "../../sizes/rows.js";

/**
 * @import { Flight } from "../../flights.js"
 * @import { Point } from "../../geometry.js"
 * @import { Appearance } from "../../parts/message.js"
 * @import { Network } from "../../parts/network.js"
 * @import { RowsContext } from "./rows.js"
 */

/** With more messages in the panel, only the next one and those in focus get a label. */
const PANEL_LABELS_MAX = 3;

/** @param {RowsContext} context @param {Network} network @param {Point[][]} barriers the lines of a partition */
export function addRowMessages(context, network, barriers) {
  const { variant, frame, isManual } = context;
  // Messages that are lost or wait for a paused node pile up in the gutter, where their labels crowd out all others.
  const pilesUp = (/** @type {Flight} */ { lost, to }) =>
    variant !== "facing" && (lost || (!isManual && frame.nodes[to]?.status === "paused"));
  addMessages(context, network, {
    barriers,
    adapt: variant === "facing" || variant === "panel" ? undefined : (message) => fitToGutter(context, message),
    isFaint: pilesUp,
    isCrowded: variant === "panel" && context.flights.length > PANEL_LABELS_MAX,
  });
}

/**
 * Fits a message's label into the gutter beside the rows, by trying a shorter text, then less padding, then more lines,
 * and then a thin font.
 * @param {RowsContext} context
 * @param {Appearance} message
 * @returns {Partial<Appearance>}
 */
function fitToGutter(context, { texts: all, step, isWanted }) {
  const { measurer, block, bounds, small, em, isNarrow } = context;
  const isShort = (/** @type {string} */ text) =>
    measurer.width(text, { size: small, weight: 600 }) <= block.x - bounds.x - em;
  const shortest = all[all.length - 1];
  const texts = [...all.slice(0, -1).filter(isShort), shortest];
  const maxWidth = block.x - MESSAGE_SIZE.gap - (isNarrow ? LABEL.edgeMargin + sideMargin(context) : bounds.x);
  const usual = { ...pillStyle(context), weight: 600, step };
  const { w, h } = textBox(measurer, shortest, usual);
  if (w + (isWanted ? MESSAGE_SIZE.ring : 0) <= maxWidth) return { texts };
  const paddingX = ROWS_ROUTE.tightPadding;
  const lineWidth = maxWidth - textBox(measurer, "", { ...usual, paddingX }).w;
  // One line is tried first, because a client's route has more space outside the gutter.
  const style = { paddingX, radius: h / 2, wrap: [Infinity, lineWidth] };
  const fitsWrapped = textBox(measurer, shortest, { ...usual, paddingX }, lineWidth).w <= maxWidth;
  return { texts, style: fitsWrapped ? style : { ...style, weight: 400 } };
}
