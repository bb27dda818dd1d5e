// Text widths of common sans serif fonts, for drawing without a canvas.

import { TextMeasurer } from "./text.js";

/** Widths in thousandths of the size, of the characters from the space to the tilde. */
const WIDTHS = [
  278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556, 556, 556, 556, 556,
  556, 556, 556, 278, 278, 584, 584, 584, 556, 1015, 667, 667, 722, 722, 667, 611, 778, 722, 278, 500, 667, 556, 833,
  722, 778, 667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 278, 278, 278, 469, 556, 333, 556, 556, 500, 556,
  556, 278, 556, 556, 222, 222, 500, 222, 833, 556, 556, 556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334,
  260, 334, 584,
];
const OTHERS = new Map(
  Object.entries({ "·": 278, "…": 1000, "→": 1000, "×": 584, "“": 333, "”": 333, "’": 222, "‘": 222 }),
);
const DEFAULT_WIDTH = 600;
const CJK_WIDTH = 1000;
const BOLD_FACTOR = 1.06;

export const estimatedText = new TextMeasurer((text, size, weight) => {
  let width = 0;
  for (const character of text) {
    const fallback = character >= "\u2e80" ? CJK_WIDTH : DEFAULT_WIDTH;
    width += WIDTHS[character.charCodeAt(0) - 32] ?? OTHERS.get(character) ?? fallback;
  }
  return (width / 1000) * size * (weight > 500 ? BOLD_FACTOR : 1);
});
