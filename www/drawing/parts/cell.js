// The box of a log entry or table row. A state looks the same in every part.

import { inflate } from "../geometry.js";
import { periodColour } from "../scene.js";
import { CELL, DASH } from "../sizes.js";

/**
 * @import { CellState, Outcome } from "../../../crates/web/types/picture.js"
 * @import { Colour, SceneBuilder, Style } from "../scene.js"
 * @typedef {{colour: number, state: CellState, outcome?: Outcome | null}} Cell
 */

/**
 * The style of a cell in each state. `colour` is the colour of its text.
 * @type {Record<CellState | Outcome, Style & {colour?: Colour}>}
 */
const STYLES = {
  settled: {},
  locked: {},
  open: { stroke: "ink", lineWidth: 1.4, dash: DASH.dashed },
  missing: { fill: undefined, dash: DASH.dotted, colour: "soft" },
  gone: { stroke: "bad", lineWidth: 2, fillOpacity: 0.4, colour: "bad" },
  bad: { stroke: "bad", lineWidth: 2 },
  conflict: { stroke: "bad", lineWidth: 2, dash: DASH.dashed },
  now: { fill: "ink", colour: "bg" },
  success: { fill: "t3" },
  failure: { fill: "bad", fillOpacity: 0.14, stroke: "bad", colour: "bad" },
};

/** @param {Cell} cell @returns {Style & {colour: Colour}} */
export const cellStyle = ({ colour, state, outcome }) => ({
  radius: CELL.radius,
  fill: periodColour(colour),
  stroke: "soft",
  colour: "ink",
  ...STYLES[outcome && state === "settled" ? outcome : state],
});

/**
 * @param {SceneBuilder} scene
 * @param {Cell} cell
 * @param {import("../geometry.js").Rect} box
 * @param {{strikesText?: boolean}} [options] the caller strikes out the text of a lost cell, in place of the whole box
 * @returns {Colour} the colour for the cell's text
 */
export function addCell(scene, cell, box, { strikesText } = {}) {
  const style = cellStyle(cell);
  // A translucent fill would take on the colour of a group behind the cell.
  if (style.fillOpacity) scene.rect(box, { radius: CELL.radius, fill: "panel" });
  scene.rect(box, style);
  if (cell.state === "gone" && !strikesText) {
    const { x, y, w, h } = inflate(box, -CELL.compactPadding);
    scene.path(
      [
        { x, y: y + h },
        { x: x + w, y },
      ],
      { stroke: "bad", lineWidth: 1.4, opacity: 0.45 },
    );
  }
  return style.colour;
}
