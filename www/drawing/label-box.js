// Turns a label request into a box of text lines at a free position.

import { centreOf, nearestPoint, sum } from "./geometry.js";
import { LABEL, TEXT } from "./sizes.js";

/**
 * @import { Point, Rect, Size } from "./geometry.js"
 * @import { Colour, GroupOptions, SceneBuilder, Style } from "./scene.js"
 */

/**
 * @typedef {string | {title: string, text: string}} Wording a title is bold, on lines of its own
 *
 * @typedef {object} LabelText
 * @property {number} size
 * @property {number} [weight]
 * @property {number} [titleSize]
 * @property {Colour} [colour]
 * @property {"left" | "center"} [align] centred by default
 * @property {number | null} [step] number in a disc before the text
 * @property {string} [icon] before the text
 * @property {number} [indent] space for a symbol before the text
 * @property {number} [paddingX]
 * @property {number} [paddingY]
 * @property {number[]} [wrap] line widths to try; by default a text has one line
 * @typedef {LabelText & Style} LabelStyle `fill` and `stroke` apply to the box
 *
 * @typedef {object} LabelContent
 * @property {Wording[]} texts alternatives, longest first
 * @property {"required" | "normal" | "optional"} [priority] a required label without a position is listed in the
 *   scene's `omitted`; an optional label yields to messages in flight
 * @property {LabelStyle} style
 * @property {Point[] | ((size: Size) => Iterable<Point>)} [positions] candidate centres, best first
 * @property {Rect} [anchor] if no candidate is free, the label takes the free position nearest to the anchor
 * @property {number} [maxDistance] from the anchor
 * @property {Style} [leader] style of a line from the label to the anchor
 * @property {string} [caption] the text for `omitted`, if not the first alternative
 * @typedef {LabelContent & GroupOptions & import("./labels.js").Constraints} LabelRequest
 *
 * @typedef {Size & {lines: {text: string, size: number, weight?: number}[]}} TextBox
 */

/** @param {LabelText} style */
const iconWidth = ({ icon, size, indent = 0 }) => (icon ? size + LABEL.gap : indent);

/**
 * @param {import("./text.js").TextMeasurer} measurer
 * @param {Wording} wording
 * @param {LabelText} style
 * @param {number} [maxWidth]
 * @returns {TextBox}
 */
export function textBox(measurer, wording, style, maxWidth) {
  const { size, weight, titleSize = size, step, paddingX = 0, paddingY = 0 } = style;
  const paragraphs =
    typeof wording === "string"
      ? [{ text: wording, size, weight }]
      : [
          { text: wording.title, size: titleSize, weight: 700 },
          { text: wording.text, size, weight },
        ];
  const lines = maxWidth
    ? paragraphs.flatMap((line) => measurer.wrap(line.text, line, maxWidth).map((text) => ({ ...line, text })))
    : paragraphs.filter(({ text }) => text !== "");
  const width = Math.max(0, ...lines.map((line) => measurer.width(line.text, line)));
  return {
    lines,
    w: width + (step ? TEXT.stepWidthEm * size : 0) + iconWidth(style) + 2 * paddingX,
    h: sum(lines.map((line) => line.size)) * TEXT.lineHeightEm + 2 * paddingY,
  };
}

/**
 * Chooses the wording, line width and position of a label.
 * @param {SceneBuilder} scene
 * @param {LabelRequest} request
 * @returns {{box: TextBox, rect: Rect} | undefined}
 */
export function fitLabel({ measurer, placer }, request) {
  const { texts, style, positions = [], anchor } = request;
  const boxes = [];
  for (const wording of texts) {
    for (const maxWidth of style.wrap ?? [undefined]) {
      const box = textBox(measurer, wording, style, maxWidth);
      if (box.lines.length === 0 || box.lines.length > LABEL.maxLines) continue;
      const rect = placer.first(box, typeof positions === "function" ? positions(box) : positions, request);
      if (rect) return { box, rect };
      boxes.push(box);
    }
  }
  if (!anchor) return undefined;
  let best;
  let maxCost = request.maxDistance ?? Infinity;
  for (const box of boxes) {
    const found = maxCost > 0 && placer.nearest(box, anchor, request, maxCost);
    if (found) [best, maxCost] = [{ box, rect: found.rect }, found.cost];
    if (best) maxCost -= LABEL.variantPenalty;
  }
  return best;
}

/**
 * @param {SceneBuilder} scene
 * @param {TextBox} box
 * @param {Rect} rect
 * @param {Pick<LabelRequest, "style" | "anchor" | "leader">} request
 */
export function addTextBox(scene, { lines }, rect, { style, anchor, leader }) {
  const { colour, align = "center", step, opacity, paddingX = 0, paddingY = 0 } = style;
  if (anchor && leader) {
    const tip = nearestPoint(anchor, centreOf(rect));
    scene.path([tip, nearestPoint(rect, tip)], leader);
  }
  if (style.fill || style.stroke) scene.rect(rect, style);
  if (style.icon) {
    const centre = { x: rect.x + paddingX + style.size / 2, y: centreOf(rect).y };
    scene.icon(style.icon, centre, style.size, { stroke: colour, lineWidth: 2, opacity });
  }
  const x = rect.x + (align === "left" ? paddingX + iconWidth(style) : (rect.w + iconWidth(style)) / 2);
  let top = rect.y + paddingY;
  lines.forEach(({ text, size, weight }, index) => {
    const height = size * TEXT.lineHeightEm;
    scene.text(text, { x, y: top + height / 2 }, { size, weight, colour, align, opacity, step: index ? null : step });
    top += height;
  });
}
