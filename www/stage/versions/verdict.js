// What a schedule has come to: the number that the application cares about, and the checker's anomaly with its cycle.

import { drawTip } from "../draw-tip.js";
import { circle, font, paint, roundRect, wrap, write } from "../pen.js";

/**
 * @import { Cell, VersionsView } from "../../../src/page/types.js"
 * @import { Colours, Context } from "../pen.js"
 * @import { Rect } from "../place.js"
 * @import { Scene } from "../scene.js"
 */

/** The ink of T1 or T2. @param {Colours} colours @param {number} transaction */
export const inkOf = (colours, transaction) => (transaction === 1 ? colours.append : colours.vote);

/** Words with the sign and the colour of their state. @param {string} text @param {Cell["state"]} state @param {Colours} colours */
export function signed(text, state, colours) {
  if (text && state === "bad") return { words: `✗ ${text}`, colour: colours.bad };
  if (text && state === "settled") return { words: `✓ ${text}`, colour: colours.ok };
  return { words: text, colour: colours.soft };
}

/** @param {Context} pen @param {Rect} room @param {VersionsView} view @param {Scene} scene */
export function drawVerdict(pen, room, { gauge: [name, number], verdict }, scene) {
  const { colours, layout, look } = scene;
  const { small, em } = layout;
  const { t } = look.words;
  const { x, y, w, h } = room;
  const isBad = verdict.state === "bad";
  const numberColour = number?.state === "bad" ? colours.bad : colours.ink;
  roundRect(pen, x, y, w, h, 10);
  paint(pen, colours.panel, isBad ? colours.bad : colours.line, isBad ? 2 : 1);
  /** @type {(text: string, top: number, size: number, colour: string, weight?: number) => void} */
  const line = (text, top, size, colour, weight) =>
    void write(pen, text, x + w / 2, y + top, { size, colour, weight, align: "center", room: w - 12 });
  const rule = number && signed(number.note, number.state, colours);
  const adya = verdict.class && verdict.class !== verdict.name ? ` (${verdict.class})` : "";
  const named = isBad ? verdict.name + adya : t(verdict.state === "open" ? "versions.none" : "versions.serializable");
  const result = signed(named, verdict.state, colours);
  if (layout.narrow && rule) {
    const big = write(pen, number.text, x + 14, y + h / 2, {
      size: 0.68 * h,
      colour: numberColour,
      weight: 700,
      room: w / 4,
    });
    const [left, style] = [x + big + 26, { size: h > 60 ? 15 : em, room: w - big - 32 }];
    write(pen, `${name.text} ${rule.words}`, left, y + 0.3 * h, {
      ...style,
      colour: numberColour,
    });
    write(pen, result.words, left, y + 0.7 * h, {
      ...style,
      size: 1.15 * style.size,
      colour: result.colour,
      weight: 700,
    });
    return;
  }
  if (h < 100) {
    const colon = t("page.colon");
    const texts = [{ ...result, words: `${t("versions.checker")}${colon}${result.words}` }];
    if (rule) texts.unshift({ ...rule, words: `${name.text}${colon}${number.text} · ${rule.words}` });
    return texts.forEach(({ words, colour }, place) => {
      const part = (place + 0.5) / texts.length;
      if (layout.narrow) return line(words, part * h, em, colour, 700);
      write(pen, words, x + part * w, y + h / 2, { size: small, colour, align: "center", room: w / texts.length - 8 });
    });
  }
  const split = rule ? Math.min(9 * em, 0.33 * h) : 0;
  if (rule) {
    line(name.text, 0.17 * split, em, colours.ink);
    line(number.text, 0.51 * split, 0.38 * split, numberColour, 700);
    line(rule.words, 0.85 * split, em, rule.colour, 700);
    roundRect(pen, x + 14, y + split + 2, w - 28, 1, 0);
    paint(pen, colours.line);
  }
  line(t("versions.checker"), split + 1.2 * em, small, colours.soft);
  line(result.words, split + 2.5 * em, em, result.colour, 700);
  const lines = wrap(pen, verdict.why, font(small), w - 20, verdict.edges.length > 0 ? 2 : 8);
  if (verdict.edges.length === 0)
    return lines.forEach((text, place) => line(text, split + 4.6 * em + place * 1.3 * small, small, colours.ink));
  const ink = isBad ? colours.bad : colours.client;
  lines.forEach((text, place) => line(text, h - (lines.length - place) * 1.2 * small, small, ink));
  drawCycle(pen, { x, y: y + split + 3.5 * em, w, h: h - split - 6.4 * em }, verdict.edges, ink, scene);
}

/** @param {Context} pen @param {Rect} room @param {Cell[]} edges @param {string} ink @param {Scene} scene */
function drawCycle(pen, { x, y, w, h }, edges, ink, { colours, layout: { small } }) {
  const r = 1.25 * small;
  const [middleX, middleY, reach] = [x + w / 2, y + h / 2, Math.min(80, h / 2 - r)];
  for (const { at, text } of edges.slice(0, 2)) {
    const side = at === 1 ? 1 : -1;
    const [endX, endY, bowX] = [middleX + side * (r + 2), middleY + side * (reach - 6), middleX + side * 0.4 * w];
    pen.beginPath();
    pen.moveTo(endX, 2 * middleY - endY);
    pen.quadraticCurveTo(bowX, middleY, endX, endY);
    paint(pen, null, ink, 2.5);
    drawTip(pen, endX - side * 2, endY + side, Math.atan2(endY - middleY, endX - bowX), ink, 12);
    const [labelX, room] = [middleX + side * 0.24 * w, 0.45 * w];
    roundRect(pen, labelX - room / 2, middleY - 0.85 * small, room, 1.7 * small, small);
    paint(pen, colours.panel, colours.ink);
    write(pen, text, labelX, middleY, { size: small, colour: colours.ink, align: "center", room: room - 6 });
  }
  for (const transaction of [1, 2]) {
    const [at, colour] = [middleY + (transaction === 1 ? -reach : reach), inkOf(colours, transaction)];
    circle(pen, middleX, at, r);
    paint(pen, colours.panel, colour, 2);
    write(pen, `T${transaction}`, middleX, at, { size: small, colour, weight: 700, align: "center" });
  }
}
