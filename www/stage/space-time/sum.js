// The sum beside the lanes: heaps of coins, and whether they add up to what is expected.

import { standing } from "./record.js";

/**
 * @typedef {import("./board.js").Board} Board
 * @typedef {import("./board.js").Text} Text
 * @typedef {import("./record.js").Mark} Mark
 */

/** The panel's width in em; the most coins that are drawn in a heap. */
const [WIDTH, COINS_MAX] = [14.5, 14];

/**
 * Takes its room off the end of the lanes. Without room for a panel it is one line.
 * @param {Board} board
 * @param {import("./record.js").Record} record
 * @param {number} now
 */
export function addSum(board, record, now) {
  const [sum] = standing(record, "sum", now);
  if (!sum) return;
  const { plot, em, small, layout } = board;
  const heaps = standing(record, "heap", now)
    .filter(({ slot }) => slot < sum.cell.to)
    .sort((a, b) => a.slot - b.slot);
  const amount = (/** @type {Mark} */ { numbers }) => String(numbers[0] ?? "?");
  const colour = sum.cell.state === "bad" ? "bad" : sum.cell.state === "open" ? "soft" : "ok";
  const verdict = `${colour === "ok" ? "✓ " : ""}${sum.cell.text}`;
  const row = Math.min(3.9 * em, (plot.most - plot.least - 6.4 * em) / Math.max(1, heaps.length));
  if (plot.isDown || layout.width < 56 * em || row < 1.4 * small) {
    if (plot.isDown) plot.end -= 2.2 * small;
    const whole = `${heaps.map(amount).join(" + ")} = ${amount(sum)}`;
    const texts = [`${sum.name}: ${whole} · ${verdict}`, `${whole} · ${verdict}`, `${amount(sum)} · ${verdict}`];
    const at = { x: layout.width / 2, y: layout.height - small - 2 };
    texts.some((text) => board.say(text, [at], { colour, weight: 700, fill: "panel", stroke: colour }));
    return;
  }
  board.hasCoins = true;
  const h = heaps.length * row + 6 * em;
  const rect = { x: plot.end - WIDTH * em, y: (plot.least + plot.most - h) / 2, w: WIDTH * em, h };
  plot.end = rect.x - em;
  if (!board.take(rect, [{ x: rect.x + rect.w / 2, y: rect.y + h / 2 }])) return;
  const [left, right, top] = [rect.x + 0.8 * em, rect.x + rect.w - 0.8 * em, rect.y + 2.6 * em];
  /** @type {Text[]} */
  const texts = [];
  const line = (
    /** @type {string} */ words,
    /** @type {string} */ number,
    /** @type {number} */ y,
    /** @type {Partial<Text>} */ style,
    size = 1.2 * em,
  ) => {
    const room = right - left - board.width(number, 700, size) - 6;
    if (board.width(words, style.weight, style.size) <= room)
      texts.push({ text: words, x: left, y, size: small, colour: "ink", align: "left", ...style });
    texts.push({ text: number, x: right, y, size, weight: 700, colour: style.colour ?? "ink", align: "right" });
  };
  line(sum.name, "", rect.y + 1.3 * em, { weight: 700, size: 1.05 * em });
  board.layers.boxes.push({ rect, radius: 10, fill: "panel", stroke: "line", width: 1.2, texts });
  heaps.forEach((heap, place) => {
    const y = top + place * row + 0.7 * em;
    line(heap.cell.text, amount(heap), y, heap.cell.colour ? { colour: "client", weight: 700 } : {});
    const [count, r] = [heap.numbers[0] ?? 0, 0.6 * em];
    for (let coin = 0; coin < count && count <= COINS_MAX && row > 2.9 * em; coin++) {
      const x = left + r + (coin * (right - left - 2 * r)) / (COINS_MAX - 1);
      board.about(`heap ${place}`, () => board.coin({ x, y: y + 1.4 * em }, r));
    }
  });
  const y = top + heaps.length * row + 0.3 * em;
  board.layers.boxes.push({ points: [left, right].map((x) => ({ x, y })), stroke: "ink", width: 1.6 });
  line(verdict, amount(sum), y + 1.6 * em, { colour, weight: 600 }, 2 * em);
}
