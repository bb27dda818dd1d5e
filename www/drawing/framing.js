// Adds headlines, captions and other text around a figure, for saved pictures and slides. Each part is a scene, and the
// parts are stacked vertically.

import { groupBounds } from "./backends/hit-test.js";
import { boundsOf, sum } from "./geometry.js";
import { LAYER, SceneBuilder, translateShape } from "./scene.js";

/**
 * @import { Point, Rect } from "./geometry.js"
 * @import { Colour, Group, Scene } from "./scene.js"
 *
 * @typedef {{scene: Scene, title: string, description: string, language: string}} Drawing
 * @typedef {Drawing & {number: number, count: number, step: number}} SlideDrawing
 * @typedef {{width: number, measurer: import("./text.js").TextMeasurer}} Column
 * @typedef {{text: string, size: number, weight?: number, colour?: Colour, linesMax?: number}} Paragraph
 */

export const MARGIN = 16;
export const CAPTION_SIZE = 14;
export const SMALL_SIZE = 12;
const TITLE = { size: 16, weight: 650, linesMax: 3 };
const LINE_HEIGHT_EM = 1.35;
const PADDING = 10;

/** These sizes are for a slide of this width, and grow with the width. */
const SLIDE = {
  width: 960,
  margin: 24,
  headlineHeight: 96,
  headlineSizes: [30, 27, 24, 21, 18],
  questionSize: 24,
  remarkSize: 18,
};
const SLIDE_LINES_MAX = { headline: 7, question: 3, remark: 3 };

/** @param {string} language */
export const languageTag = (language) => (language === "zh" ? "zh-Hans" : "en");

/** @param {Pick<Drawing, "title" | "description">} drawing */
export const altText = ({ title, description }) => `${title} — ${description}`;

/** @param {Paragraph} paragraph @param {Column} column */
export function linesOf(paragraph, { width, measurer }) {
  const { text, linesMax = Infinity } = paragraph;
  const lines = measurer.wrap(text, paragraph, width);
  // The scene ends an overlong line with an ellipsis.
  if (lines.length > linesMax) lines.push(lines.splice(linesMax - 1).join(" "));
  return lines.map((line) => ({ ...paragraph, text: line, maxWidth: width, height: paragraph.size * LINE_HEIGHT_EM }));
}

/**
 * @param {string} key
 * @param {Paragraph[]} paragraphs
 * @param {Column} column
 * @param {{aside?: Paragraph, margin?: number, minHeight?: number}} [options] `aside` stands at the right of the last
 *   line, or below that line
 */
export function textBlock(key, paragraphs, { width, measurer }, { aside, margin = MARGIN, minHeight = 0 } = {}) {
  const maxWidth = width - 2 * margin;
  const lines = paragraphs.flatMap((paragraph) => linesOf(paragraph, { width: maxWidth, measurer }));
  const last = lines.at(-1);
  if (aside && (!last || measurer.width(last.text, last) + measurer.width(aside.text, aside) + margin > maxWidth))
    lines.push({ ...aside, text: "", maxWidth, height: aside.size * LINE_HEIGHT_EM });
  const textHeight = sum(lines.map((line) => line.height));
  const height = Math.ceil(Math.max(minHeight, textHeight && textHeight + 2 * PADDING));
  const block = new SceneBuilder({ width, height }, measurer);
  let top = (height - textHeight) / 2;
  block.group({ key, role: key }, () => {
    for (const line of lines) {
      const y = top + line.height / 2;
      block.text(line.text, { x: margin, y }, line);
      if (aside && line === lines.at(-1))
        block.text(aside.text, { x: width - margin, y }, { ...aside, align: "right", maxWidth });
      top += line.height;
    }
  });
  return block.finish();
}

/** @param {string} text @returns {Paragraph} */
export const smallPrint = (text, size = SMALL_SIZE) => ({ text, size, colour: "soft" });

/** @param {string} title @param {string} subject left out if the title names it @param {Column} column */
export const titleBlock = (title, subject, column) =>
  textBlock("title", [{ text: title, ...TITLE }], column, {
    aside: title.includes(subject) ? undefined : smallPrint(subject),
  });

/**
 * The parts of a 16:9 slide above and below its figure, and the height that remains between them.
 * @param {{headline: string, isBad?: boolean, question?: string, remark?: string, source: string, number: string}} texts
 * @param {Column} column
 */
export function slideFrame({ headline, isBad, question = "", remark = "", source, number }, column) {
  const scale = column.width / SLIDE.width;
  const [margin, minHeight] = [SLIDE.margin * scale, Math.ceil(SLIDE.headlineHeight * scale)];
  /** @type {Omit<Paragraph, "size">} */
  const words = { text: headline, weight: 600, colour: isBad ? "bad" : "ink", linesMax: SLIDE_LINES_MAX.headline };
  const heads = SLIDE.headlineSizes.map((size) =>
    textBlock("headline", [{ ...words, size: size * scale }], column, { margin, minHeight }),
  );
  // Headlines of equal height keep the figure still from slide to slide.
  const head = heads.find(({ height }) => height === minHeight) ?? heads[heads.length - 1];
  /** @type {Paragraph[]} */
  const paragraphs = [
    { text: remark, size: SLIDE.remarkSize * scale, linesMax: SLIDE_LINES_MAX.remark },
    {
      text: question,
      size: SLIDE.questionSize * scale,
      weight: 600,
      colour: "client",
      linesMax: SLIDE_LINES_MAX.question,
    },
    { ...smallPrint(source, SMALL_SIZE * scale), linesMax: 1 },
  ];
  const aside = { text: number, size: CAPTION_SIZE * scale, weight: 600 };
  const foot = textBlock("footer", paragraphs, column, { margin, aside });
  const height = (column.width * 9) / 16;
  return { head, foot, height, figureHeight: height - head.height - foot.height };
}

/** @param {Group} group @param {Point} offset @returns {Group} */
export function translateGroup(group, offset) {
  const move = (/** @type {Rect | undefined} */ rect) =>
    rect && { ...rect, x: rect.x + offset.x, y: rect.y + offset.y };
  const shapes = group.shapes.map((shape) => translateShape(shape, offset));
  return { ...group, clip: move(group.clip), label: move(group.label), shapes };
}

/** The visible area of some groups. @param {Group[]} groups */
export const extentOf = (groups) => boundsOf(groups.map((group) => group.clip ?? groupBounds(group)));

/** Removes the empty space above and below a figure. @param {Scene} scene @returns {Scene} */
export function trimmed(scene) {
  const { y, h } = extentOf(scene.groups);
  const top = Math.max(0, Math.floor(y - PADDING));
  const height = Math.min(scene.height, Math.ceil(y + h + PADDING)) - top;
  return { ...scene, height, groups: scene.groups.map((group) => translateGroup(group, { x: 0, y: -top })) };
}

/** Centres the parts below each other, on the page's background. @param {Scene[]} parts @returns {Scene} */
export function stack(parts, height = sum(parts.map((part) => part.height))) {
  const width = Math.max(...parts.map((part) => part.width));
  /** @type {Group[]} */
  const groups = [
    { key: "page", layer: LAYER.background, shapes: [{ type: "rect", x: 0, y: 0, w: width, h: height, fill: "bg" }] },
  ];
  let y = 0;
  for (const part of parts) {
    for (const group of part.groups) groups.push(translateGroup(group, { x: (width - part.width) / 2, y }));
    y += part.height;
  }
  return { width, height, groups, controls: [], omitted: [] };
}
