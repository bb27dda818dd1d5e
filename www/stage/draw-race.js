// Draws a race of timers: a bar for each node, as long as its timeout, and how much of it has passed.

import { drawDial, nextTimer } from "./draw-card.js";
import { partOfKind } from "./figure.js";
import { circle, font, paint, roundRect, textWidth, write } from "./pen.js";

/** @type {import("./layout.js").Draw} */
export function drawRace(pen, { figure, frame, layout, colours, look, nowMs }) {
  const [race, box] = [partOfKind(figure, "race"), layout.race];
  if (!race || !box) return;
  const { small, narrow, count, em } = layout;
  const [timers, marks] = [race.cells.slice(0, count), narrow ? [] : race.cells.slice(count)];
  const [pad, size] = narrow ? [9, small] : [16, Math.max(em, 16)];
  const [left, room, head, foot] = [box.x + pad, box.w - 2 * pad, narrow ? 44 : 80, narrow ? 6 : 48];
  roundRect(pen, box.x, box.y, box.w, box.h, 12);
  paint(pen, colours.panel, colours.line, 1.2);
  write(pen, race.name, left, box.y + head * 0.36, { size: size + 1, weight: 700, colour: colours.ink, room });
  /** A sign and its meaning; the sign is drawn by the caller. @type {(text: string, y: number, colour: string) => void} */
  const legend = (text, y, colour) =>
    write(pen, text, left + 1.4 * small, y, { size: small, colour, room: room - 1.4 * small });
  drawDial(pen, left + small / 2, box.y + head * 0.74 + 1, 0.45 * small, 0.6, colours.client, false);
  legend(race.note, box.y + head * 0.74, colours.soft);
  const [named, timer] = [layout.timerName, nextTimer(frame.nodes[count - 1])];
  if (named && timer) {
    const style = { size: small, colour: colours.client, room: named.w - em };
    write(
      pen,
      `↑ ${look.words.t("stage.timer", { name: timer.name })}`,
      named.x + 1.2 * em,
      named.y + named.h / 2,
      style,
    );
  }
  const longest = Math.max(1, ...timers.map(({ at, to }) => to - at));
  const start = left + 2.2 * size;
  const scale =
    (left + room - start - Math.max(...timers.map(({ text }) => textWidth(pen, text, font(small)))) - 8) / longest;
  const apart = (box.h - head - foot) / count;
  const high = Math.min(34, apart * 0.68);
  /** @type {(x: number, y: number) => void} */
  const dot = (x, y) => {
    circle(pen, x, y, 8);
    paint(pen, colours.ok, colours.panel, 1.5);
  };
  if (marks.length > 0) {
    dot(left + small / 2, box.y + box.h - foot / 2);
    legend(marks[0].text, box.y + box.h - foot / 2, colours.ok);
  }
  timers.forEach(({ at, to, text, note, state }, node) => {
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
      pen.rect(start + (to - at) * scale - 1, box.y + head, 2, apart * count);
      if (timers.every((other) => other.at === at)) paint(pen, colours.client);
    }
    bar(to - at, 0.16);
    bar(Math.min(to, race.size || nowMs) - at, isFirst ? 1 : 0.34);
    write(pen, frame.nodes[node].name, left, y, { size, weight: 700, colour: isFirst ? colours.client : colours.ink });
    const [end, style] = [start + (to - at) * scale, { size: small, weight: 700, colour: colours.client }];
    write(pen, text, end + (to > at ? 6 : 0), y, isFirst ? style : { size: small, colour: colours.soft });
    if (high > small + 4 && end - start > 4 * small)
      write(pen, note, end - 8, y, { ...style, colour: colours.bg, align: "right" });
    for (const mark of marks) if (mark.at === node && mark.to >= at) dot(start + (mark.to - at) * scale, y);
  });
}
