// Draws what a log has in a fold, to scale: so the end of a short log, a node's own commit index and a conflict stand
// at their indices.

import { colourOfPeriod } from "../lib/theme.js";
import { drawCell } from "./draw-parts.js";
import { isInConflict, isSealed, overlaps, shareOf } from "./log-columns.js";
import { font, paint, roundRect, textWidth, write } from "./pen.js";

/** @typedef {import("./figure.js").Cell} Cell */

/** Between the outline of a stretch and the stripes of its periods. */
const RIM = 2;

/** Neighbours that agree in something, as one cell each. @param {Cell[]} cells @param {"state" | "colour"} what */
function runsOf(cells, what) {
  /** @type {(Cell & {cells: Cell[]})[]} */
  const runs = [];
  for (const cell of cells) {
    const run = runs.at(-1);
    if (run && run[what] === cell[what]) Object.assign(run, { to: cell.to, cells: [...run.cells, cell] });
    else runs.push({ ...cell, cells: [cell] });
  }
  return runs;
}

/**
 * @param {import("./pen.js").Context} pen
 * @param {Cell[]} log
 * @param {import("./log-columns.js").Column} column
 * @param {import("./place.js").Rect} room
 * @param {import("./scene.js").Scene} scene
 */
export function drawFold(pen, log, column, room, { layout: { small }, colours, look: { words } }) {
  const here = log.filter((cell) => overlaps(cell, column)).sort((a, b) => a.at - b.at);
  const kept = here.filter(({ state }) => state !== "gone");
  const runs = runsOf(kept.length > 0 ? kept : here, "state");
  const boxOf = (/** @type {Cell} */ cell) => ({ ...room, ...shareOf({ ...column, ...room }, cell) });
  const end = kept.at(-1)?.to ?? column.to;
  let ending = end < column.to && log.every(({ to }) => to <= end) ? words.t("rows.upTo", { index: end }) : "";
  const middle = room.y + room.h / 2;
  for (const run of runs) {
    const [box, stripes] = [boxOf(run), runsOf(run.cells, "colour")];
    const ink = drawCell(pen, stripes.length > 1 ? { ...run, colour: 0 } : run, box, colours);
    for (const stripe of stripes) {
      const { x, w } = boxOf(stripe);
      if (stripes.length > 1) {
        const [left, right] = [Math.max(x, box.x + RIM), Math.min(x + w, box.x + box.w - RIM)];
        roundRect(pen, left, box.y + RIM, Math.max(0, right - left), box.h - 2 * RIM, 2);
        paint(pen, colourOfPeriod(colours, stripe.colour));
      }
      const isOne = stripe.colour > 0 && stripe.cells.every(({ colour }) => colour === stripe.colour);
      const periods = isOne && words.period ? [`${words.period} ${stripe.colour}`, `${stripe.colour}`] : [];
      const texts = [stripe.to === end && ending, stripe.cells.every(isSealed) && stripe.text, ...periods, "…"];
      const text = texts.find((one) => one && textWidth(pen, one, font(small)) <= w - 4) || "";
      if (text === ending) ending = "";
      write(pen, text, x + w / 2, middle, {
        size: small,
        colour: isInConflict(run) ? colours.bad : ink,
        align: "center",
      });
    }
    if (run !== runs.at(-1) || box.x + box.w + textWidth(pen, ending, font(small)) > room.x + 2 * room.w) continue;
    write(pen, ending, box.x + box.w + 3, middle, { size: small, colour: colours.soft });
  }
}
