// The arrangement in tiers: one band for each role. A node with two roles stands in two bands.

import { cardHeight, linesWanted } from "./figure.js";
import { paint, write } from "./pen.js";

/** The widths of a card, in em: the most, and the least with parts and without. */
const WIDTH = { most: 19, least: 12, narrow: 9.4, bare: 7.2 };
/** The least room between two tiers, for messages, and the most; in em. */
const BETWEEN = { least: 3.4, most: 10 };
const NAME = { beside: 8, above: 1.5 };

/**
 * @param {import("./layout.js").Room} room
 * @returns {import("./layout.js").Arranged | null}
 */
function arrange({ figure, box, narrow, ems }) {
  const tiers = figure.tiers
    .map((name, tier) => ({
      name,
      tiles: figure.tiles.filter((tile) => tile.tier === tier).sort((a, b) => a.node - b.node),
    }))
    .filter(({ tiles }) => tiles.length > 0);
  const isBeside = box.right - box.left >= 1000;
  for (let lines = linesWanted(figure.tiles); lines >= -1; lines--) {
    for (const em of ems) {
      const left = box.left + (isBeside ? NAME.beside * em : 0);
      // Groups are drawn around the cards.
      const [wide, gap] = [box.right - 8 - left, (narrow ? 0.7 : 1.6) * em];
      const across = Math.floor(
        (wide + gap) / ((lines > 0 ? WIDTH[narrow ? "narrow" : "least"] : WIDTH.bare) * em + gap),
      );
      const bands = tiers.map(({ name, tiles }) => {
        const rows = Math.ceil(tiles.length / Math.max(1, across));
        const h = cardHeight(null, { em, lines: Math.min(lines, linesWanted(tiles)) });
        const title = isBeside || name === "" ? 0 : NAME.above * em;
        return { name, tiles, rows, h, title, top: 0, high: title + rows * (h + 1.3 * em) - 1.3 * em };
      });
      const spare = bands.reduce((rest, { high }) => rest - high, box.bottom - box.top - 8);
      const between = Math.min(BETWEEN.most * em, spare / Math.max(1, bands.length - 1));
      if (across < 1 || between < (bands.length > 1 ? BETWEEN.least * em : 0)) continue;

      /** @type {import("./layout.js").NodePlace[]} */
      const nodes = [];
      let top = box.top + (spare - between * (bands.length - 1)) / 2;
      for (const band of bands) {
        const { tiles, rows, h, title } = band;
        const perRow = Math.ceil(tiles.length / rows);
        const slot = (wide + gap) / perRow;
        // Neighbours send each other messages, too.
        const w = Math.round(Math.min(WIDTH.most * em, Math.max(slot - 6 * em, Math.min(slot - gap, 14.5 * em))));
        tiles.forEach((tile, place) => {
          const row = Math.floor(place / perRow);
          const missing = perRow - Math.min(perRow, tiles.length - row * perRow);
          const x = Math.round(left - gap / 2 + ((place % perRow) + 0.5 + missing / 2) * slot);
          const own = cardHeight(tile, { em, lines });
          nodes[figure.tiles.indexOf(tile)] = {
            x,
            y: Math.round(top + title + row * (h + 1.3 * em) + h / 2),
            w,
            h: own,
          };
        });
        band.top = top;
        top += band.high + between;
      }
      const named = bands.filter(({ name }) => name !== "");
      const reserved = named.map(({ top: y }) => ({ x: box.left, y, w: (NAME.beside - 0.5) * em, h: 1.3 * em }));
      /** @type {import("./layout.js").Draw} */
      const drawBehind = (pen, { layout, colours }) => {
        for (const { top: y, high } of bands.filter((_, tier) => tier % 2 === 0)) {
          pen.beginPath();
          pen.rect(narrow ? 0 : box.left - 8, y - 8, layout.width - (narrow ? 0 : box.left - 8), high + 16);
          pen.globalAlpha = 0.35;
          paint(pen, colours.line);
          pen.globalAlpha = 1;
        }
        const style = { size: layout.small, weight: 700, colour: colours.soft, room: (NAME.beside - 0.3) * em };
        for (const { name, top: y } of named) write(pen, name, box.left, y + 0.65 * em, style);
      };
      return { nodes, em, lines, reserved, drawBehind };
    }
  }
  return null;
}

export default { arrange };
