// Draws a race of timers: a bar for each node, as long as its timeout, and how much of it has passed.

import { partOfKind } from "./figure.js";
import { font, paint, roundRect, textWidth, write } from "./pen.js";

/** @type {import("./layout.js").Draw} */
export function drawRace(pen, { figure, frame, layout, colours, nowMs }) {
  const [race, box] = [partOfKind(figure, "race"), layout.race];
  if (!race || !box) return;
  const { small, narrow } = layout;
  const [pad, size] = narrow ? [9, small] : [16, Math.max(small, 16)];
  const [left, room, head] = [box.x + pad, box.w - 2 * pad, narrow ? 44 : 76];
  roundRect(pen, box.x, box.y, box.w, box.h, 12);
  paint(pen, colours.panel, colours.line, 1.2);
  write(pen, race.name, left, box.y + head * 0.36, { size: size + 1, weight: 700, colour: colours.ink, room });
  write(pen, race.note, left, box.y + head * 0.72, { size: small, colour: colours.soft, room });
  const longest = Math.max(1, ...race.cells.map(({ at, to }) => to - at));
  const start = left + 2.2 * size;
  const scale = (left + room - start - textWidth(pen, `${longest} ms`, font(size, 700)) - 8) / longest;
  const apart = (box.h - head - pad * 0.6) / race.cells.length;
  const high = Math.min(28, apart * 0.68);
  race.cells.forEach(({ at, to, text, state }, node) => {
    const [y, isFirst] = [box.y + head + (node + 0.5) * apart, state === "now"];
    const bar = (/** @type {number} */ ms, /** @type {number} */ alpha) => {
      roundRect(pen, start, y - high / 2, Math.max(0, ms * scale), high, 4);
      pen.globalAlpha = alpha;
      paint(pen, colours.client);
      pen.globalAlpha = 1;
    };
    if (isFirst && !narrow) {
      // Where the others stood at that moment.
      pen.beginPath();
      pen.rect(start + (to - at) * scale - 1, box.y + head, 2, apart * race.cells.length);
      if (race.cells.every((other) => other.at === at)) paint(pen, colours.client);
    }
    bar(to - at, 0.16);
    bar(Math.min(to, race.size || nowMs) - at, isFirst ? 1 : 0.34);
    write(pen, frame.nodes[node].name, left, y, { size, weight: 700, colour: isFirst ? colours.client : colours.ink });
    const style = isFirst ? { weight: 700, colour: colours.client } : { colour: colours.soft };
    write(pen, text, start + (to - at) * scale + (to > at ? 6 : 0), y, { size, ...style });
  });
}
