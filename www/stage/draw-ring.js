// Draws a hash ring: its ticks in the colours of their owners, the nodes on it, and the keys inside.

import { colourOfPeriod } from "../lib/theme.js";
import { drawCell } from "./draw-parts.js";
import { partOfKind } from "./figure.js";
import { circle, font, paint, textWidth, write } from "./pen.js";
import { touches } from "./place.js";

/** The straight pieces of a tick's arc. */
const PIECES = 4;

/**
 * @param {import("./pen.js").Context} pen
 * @param {import("./place.js").Rect} box
 * @param {import("./scene.js").Scene} scene
 */
export function drawRing(pen, box, { frame, figure, layout: { small }, colours }) {
  const cellsOf = (/** @type {import("./figure.js").Part["kind"]} */ kind) => partOfKind(figure, kind)?.cells ?? [];
  const [ticks, members] = [cellsOf("ring"), cellsOf("order")];
  const [band, knob] = [0.85 * small, 1.2 * small];
  const radius = Math.min(box.w, box.h) / 2 - knob - 1;
  /** @returns {[number, number]} */
  const point = (/** @type {number} */ tick, /** @type {number} */ r) => {
    const angle = (2 * Math.PI * tick) / ticks.length;
    return [box.x + box.w / 2 + r * Math.sin(angle), box.y + box.h / 2 - r * Math.cos(angle)];
  };
  const style = { size: small, colour: colours.ink, align: /** @type {const} */ ("center") };
  // Neighbours of one colour are one arc, which has no seams.
  for (let first = 0, last = 0; first < ticks.length; first = ++last) {
    while (ticks[last + 1]?.colour === ticks[first].colour) last++;
    const along = Array.from({ length: (last - first + 1) * PIECES + 1 }, (_, piece) => first - 1 + piece / PIECES);
    const outline = [
      ...along.map((at) => point(at, radius + band)),
      ...along.reverse().map((at) => point(at, radius - band)),
    ];
    pen.beginPath();
    outline.forEach((corner, place) => (place === 0 ? pen.moveTo(...corner) : pen.lineTo(...corner)));
    pen.closePath();
    paint(pen, colourOfPeriod(colours, ticks[first].colour));
  }
  const room = Math.min(2 * band, (2 * Math.PI * radius) / ticks.length - 4);
  for (const { at, text } of ticks) {
    const isFree = members.every(({ to }) => to !== at) && textWidth(pen, text, font(small)) <= room;
    if (isFree) write(pen, text, ...point(at, radius), style);
  }
  /** @type {(import("./place.js").Rect & {key: import("./figure.js").Cell})[]} */
  const taken = [];
  for (const key of cellsOf("keys")) {
    const dot = point(key.at - 0.5, radius - band);
    const [w, h] = [textWidth(pen, key.text, font(small, 700)) + 12, 1.6 * small];
    // A label moves towards the middle until it is clear of the ring and of the other labels.
    for (let r = radius - band; r > 0; r -= 4) {
      const [x, y] = point(key.at - 0.5, r);
      const label = { x: x - w / 2, y: y - h / 2, w, h };
      const reach = Math.hypot(Math.abs(x - box.x - box.w / 2) + w / 2, Math.abs(y - box.y - box.h / 2) + h / 2);
      if (reach > radius - knob - 4 || taken.some((other) => touches(label, other, 2))) continue;
      taken.push({ ...label, key });
      pen.beginPath();
      pen.moveTo(...dot);
      pen.lineTo(x, y);
      paint(pen, null, colours.ink, 1.2);
      break;
    }
    circle(pen, ...dot, 3.5);
    paint(pen, colours.ink);
  }
  for (const label of taken) {
    const colour = drawCell(pen, label.key, label, colours);
    write(pen, label.key.text, label.x + label.w / 2, label.y + label.h / 2, { ...style, colour, weight: 700 });
  }
  for (const { at, to, colour } of members.filter((one) => members.find(({ to }) => to === one.to) === one)) {
    circle(pen, ...point(to, radius), knob);
    paint(pen, colourOfPeriod(colours, colour), colours.ink, 2);
    write(pen, frame.nodes[at].name, ...point(to, radius), { ...style, weight: 700 });
  }
}
