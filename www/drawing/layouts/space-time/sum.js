// A snapshot's sum beside the lanes: heaps of coins, and whether they add up to the expected amount.

import { inflate, range } from "../../geometry.js";
import { SUM } from "../../sizes/lanes.js";

/**
 * @import { Sum } from "../../../../crates/web/types/space-time.js"
 * @import { Point, Rect } from "../../geometry.js"
 * @import { SceneBuilder, TextStyle } from "../../scene.js"
 * @import { Context } from "./space-time.js"
 */

/**
 * Draws a coin whose radius is proportional to the font size `size`.
 * @param {SceneBuilder} scene @param {Point} centre @param {number} size
 */
export function addCoin(scene, centre, size) {
  scene.circle(centre, SUM.coinRadiusEm * size, { fill: "t1", stroke: "client", lineWidth: 1.4 });
  scene.circle(centre, (SUM.coinRadiusEm * size) / 2, { stroke: "client", lineWidth: 0.8 });
}

/** @param {Sum} sum */
function verdictOf({ tone, verdict }) {
  if (tone === "success") return /** @type {const} */ ({ text: `✓ ${verdict}`, colour: "ok" });
  return /** @type {const} */ ({ text: verdict, colour: tone === "failure" ? "bad" : "soft" });
}

/**
 * Adds the sum as a panel, or else as one line, and shortens the lanes accordingly.
 * @param {Context} context
 * @param {Sum} sum
 * @returns {boolean} true for a panel
 */
export function addSum(context, sum) {
  const { chart, scene, em, small } = context;
  const h = Math.min(chart.maxV - chart.minV, (sum.heaps.length * SUM.rowEm + SUM.headerEm + SUM.footerEm) * em);
  const rowHeight = (h - (SUM.headerEm + SUM.footerEm) * em) / sum.heaps.length;
  if (!chart.isVertical && scene.width >= SUM.panelFromEm * em && rowHeight >= SUM.lineEm * small) {
    const rect = chart.band(chart.end - SUM.widthEm * em, chart.end, (chart.minV + chart.maxV) / 2, h);
    chart.end = rect.x - em;
    scene.placer.reserve(rect);
    scene.group({ key: "sum", role: "sum" }, () => addPanel(context, sum, rect, rowHeight));
    return true;
  }
  if (chart.isVertical) chart.end -= 2 * small;
  const { text, colour } = verdictOf(sum);
  const equation = `${sum.heaps.map(({ amount }) => amount ?? "?").join(" + ")} = ${sum.total}`;
  chart.label({
    key: "sum line",
    role: "sum",
    texts: [`${sum.name}: ${equation}`, equation, sum.total].map((start) => `${start} · ${text}`),
    priority: "required",
    style: chart.pill({ colour, stroke: colour, fill: "panel" }),
    positions: [{ x: scene.width / 2, y: scene.height - small - 2 }],
  });
  return false;
}

/** @param {Context} context @param {Sum} sum @param {Rect} rect @param {number} rowHeight */
function addPanel({ scene, em, small }, sum, rect, rowHeight) {
  const { x, w } = inflate(rect, -SUM.paddingEm * em);
  /** @type {(name: string, amount: number | string, y: number, size: number, style: Partial<TextStyle>) => void} */
  const addRow = (name, amount, y, size, style) => {
    const used = scene.text(String(amount), { x: x + w, y }, { ...style, size, weight: 700, align: "right" });
    scene.text(name, { x, y }, { size: small, ...style, maxWidth: w - used - em / 2 });
  };
  scene.rect(rect, { radius: SUM.radius, fill: "panel", stroke: "line", lineWidth: 1.2 });
  addRow(sum.name, "", rect.y + (SUM.headerEm * em) / 2, em, { weight: 700, size: em });
  sum.heaps.forEach(({ name, amount, isHighlighted }, row) => {
    const y = rect.y + (SUM.headerEm + SUM.lineEm / 2) * em + row * rowHeight;
    addRow(name, amount ?? "?", y, SUM.amountEm * em, isHighlighted ? { colour: "client", weight: 700 } : {});
    if (!amount || amount > SUM.maxCoins || rowHeight < 2 * SUM.lineEm * em) return;
    for (const coin of range(amount)) {
      addCoin(scene, { x: x + em / 2 + (coin * (w - em)) / (SUM.maxCoins - 1), y: y + SUM.lineEm * em }, em);
    }
  });
  const y = rect.y + rect.h - SUM.footerEm * em;
  const { text, colour } = verdictOf(sum);
  scene.rect({ x, y, w, h: 1.5 }, { fill: "ink" });
  addRow(text, sum.total, y + (SUM.footerEm * em) / 2, 2 * em, { colour, weight: 600 });
}
