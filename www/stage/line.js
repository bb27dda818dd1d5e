// The arrangement in a line: nodes one behind the other, joined by arrows, below those that stand apart. On a phone
// the line runs downwards.

import { cardHeight, linesWanted, partOfKind } from "./figure.js";
import { paint } from "./pen.js";

/** The widths of a card, and the least room between two cards along the line and across it; in em. */
const WIDTH = { most: 16, least: 11.5 };
const BETWEEN = { along: 4, down: 2.4, across: 4 };

/**
 * @param {import("./layout.js").Room} room
 * @returns {import("./layout.js").Arranged | null}
 */
function arrange({ figure, box, narrow, ems }) {
  const { tiles } = figure;
  const chain = tiles.filter(({ tier }) => tier > 0);
  const apart = tiles.find(({ tier }) => tier === 0);
  const [wide, high] = [box.right - box.left, box.bottom - box.top];
  for (let lines = linesWanted(tiles); lines >= 0 && chain.length > 0; lines--) {
    for (const em of ems) {
      const h = cardHeight(null, { em, lines });
      const between = (narrow ? BETWEEN.down : BETWEEN.along) * em;
      const fitting = narrow ? wide / 2 - 4 : (wide + between) / chain.length - 2 * between;
      const w = Math.round(Math.max(WIDTH.least * em, Math.min(WIDTH.most * em, fitting)));
      const [length, size] = narrow ? [high, h] : [wide, w];
      const step = Math.min(size + 14 * em, (length - size) / Math.max(1, chain.length - 1));
      const across = !apart ? 0 : narrow ? wide - w : Math.min(high - h - 2 * em, h + 11 * em);
      if (chain.length > 1 && step < size + between) continue;
      if (h > high || w > wide || (apart && across < (narrow ? w + 6 : h + BETWEEN.across * em))) continue;
      const [x, y] = [(box.left + box.right) / 2, (box.top + box.bottom) / 2];
      const nodes = tiles.map((tile) => {
        const along = tile === apart ? 0 : (chain.indexOf(tile) - (chain.length - 1) / 2) * step;
        const aside = ((tile === apart ? -1 : 1) * across) / 2;
        const [dx, dy] = narrow ? [aside, along] : [along, aside];
        return { x: Math.round(x + dx), y: Math.round(y + dy), w, h: cardHeight(tile, { em, lines }) };
      });
      return { nodes, em, lines, drawBehind: drawArrows };
    }
  }
  return null;
}

/** An arrow from each node to its successor. It passes behind nodes that have left. @type {import("./layout.js").Draw} */
function drawArrows(pen, { figure, layout: { nodes, narrow, em }, colours }) {
  const order = partOfKind(figure, "order")?.cells.map(({ at }) => nodes[at]) ?? [];
  const [along, size] = narrow ? /** @type {const} */ (["y", "h"]) : /** @type {const} */ (["x", "w"]);
  order.slice(1).forEach((to, place) => {
    const from = order[place];
    const sign = Math.sign(to[along] - from[along]);
    const [start, tip] = [from[along] + (sign * from[size]) / 2, to[along] - sign * (to[size] / 2 + 2)];
    const neck = tip - sign * 1.3 * em;
    const half = [
      [start, 0.5 * em],
      [neck, 0.5 * em],
      [neck, 1.1 * em],
    ];
    pen.beginPath();
    [...half, [tip, 0], ...half.map(([at, aside]) => [at, -aside]).reverse()].forEach(([at, aside], point) => {
      const [x, y] = narrow ? [to.x + aside, at] : [at, to.y + aside];
      if (point === 0) pen.moveTo(x, y);
      else pen.lineTo(x, y);
    });
    pen.closePath();
    pen.globalAlpha = 0.4;
    paint(pen, colours.append);
    pen.globalAlpha = 1;
  });
}

export default { arrange };
