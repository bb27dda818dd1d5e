// Draws the state at events as boxes on the lanes.

import { paint, roundRect } from "../stage/pen.js";
import { widthOf } from "./labels.js";
import { laneY } from "./layout.js";
import { xOf } from "./time-scale.js";

const HEIGHT = 15;

/**
 * @param {CanvasRenderingContext2D} context
 * @param {import("./layout.js").Layout} layout
 * @param {import("./draw.js").Look} look
 * @param {import("./labels.js").Places} places
 */
export function drawStates(context, layout, { states, window, colours, playheadX }, places) {
  for (const { moment, node, text } of states) {
    const [x, width] = [xOf(window, moment), widthOf(context, text) + 8];
    if (moment < window.first || moment > window.last || x < 0 || x > layout.plotWidth) continue;
    // It begins after its event, which leaves the arrow's tip and the playhead free.
    const [left, y] = [Math.min(x + 4, layout.plotWidth - width - 1), laneY(layout, node)];
    if (!places.take(left, y - HEIGHT / 2, width, HEIGHT)) continue;
    const ink = x > playheadX + 1 ? colours.soft : colours.ink;
    roundRect(context, left, y - HEIGHT / 2, width, HEIGHT, 3);
    paint(context, ink);
    context.fillStyle = colours.panel;
    context.fillText(text, left + 4, y + 0.5);
  }
}
