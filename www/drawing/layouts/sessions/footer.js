// The lines below the figure: the verdict, the server's other choices, and the result of trying every order.

import { MOODS, SIZES, addChip, addOpener } from "./style.js";

/**
 * @import { Offer } from "../../../../crates/web/types/sessions.js"
 * @import { Sheet } from "./style.js"
 */

/** @type {Offer} */
const PLAIN = { text: "", mood: "neutral", button: "", run: null };

/** @param {Sheet} sheet @returns {Offer} */
export const everyOrder = ({ orders, t }) => ({
  ...PLAIN,
  ...orders,
  text: t("sessions.everyOrder", { result: orders?.text ?? "…" }),
});

/** Breaks the footer into lines. @param {Sheet} sheet @param {number} width */
export function measureFooter(sheet, width) {
  const { view, measurer, small: size, isInteractive } = sheet;
  /** @type {Record<string, Offer | null>} */
  const offers = {
    verdict: view.verdict && !view.isSerial ? { ...PLAIN, text: view.verdict, mood: "bad" } : null,
    outcomes: view.outcomes,
    orders: everyOrder(sheet),
    reading: isInteractive ? { ...PLAIN, text: view.reading } : null,
  };
  const items = Object.entries(offers).flatMap(([key, offer]) => {
    if (!offer) return [];
    const font = { size, weight: offer.mood === "bad" ? 700 : 400 };
    const buttonWidth = offer.run && isInteractive ? measurer.width(offer.button, { size }) + 2 * SIZES.padding : 0;
    const lines = measurer.wrap(offer.text, font, width - buttonWidth - SIZES.padding);
    return { key, offer, font, buttonWidth, lines, h: Math.max(size + 16, lines.length * SIZES.lineEm * size + 4) };
  });
  return { items, height: items.reduce((total, { h }) => total + h, 0) };
}

/** @param {Sheet} sheet @param {ReturnType<typeof measureFooter>} footer @param {import("../../geometry.js").Rect} area */
export function addFooter(sheet, { items }, area) {
  const { scene, small: size, isInteractive } = sheet;
  let top = area.y;
  for (const { key, offer, font, buttonWidth, lines, h } of items) {
    const middle = top + h / 2;
    top += h;
    scene.group({ key, role: "offer", motion: "none" }, () => {
      const colour = offer.mood === "neutral" ? "ink" : MOODS[offer.mood].colour;
      const widths = lines.map((line, index) => {
        const y = middle + (index - (lines.length - 1) / 2) * SIZES.lineEm * size;
        return scene.text(line, { x: area.x + 2, y }, { ...font, colour });
      });
      if (isInteractive)
        scene.controls.push({
          key: `${key} text`,
          bounds: { x: area.x, y: middle - h / 2, w: Math.max(...widths) + 4, h },
          attributes: { "aria-label": offer.text },
          target: { type: "notice", text: offer.text },
        });
      if (!buttonWidth || !offer.run) return;
      const bounds = {
        x: area.x + Math.max(...widths) + SIZES.padding,
        y: middle - size / 2 - 6,
        w: buttonWidth,
        h: size + 12,
      };
      addChip(sheet, bounds, offer.button, { stroke: "soft", radius: SIZES.radius, weight: 400 });
      addOpener(sheet, {
        key,
        bounds,
        run: offer.run,
        attributes: { "aria-label": offer.button, "aria-description": offer.text },
      });
    });
  }
}
