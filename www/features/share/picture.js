// A moment of a run as a scene to save: title, figure, caption and step. Runs in a browser and in Node, once the
// figure's layout is loaded.

import { figureInView, layoutFigure } from "../../drawing/figure.js";
import { flightsAt } from "../../drawing/flights.js";
import dots from "../../drawing/layouts/dots.js";
import { loadedLayouts } from "../../drawing/layouts/index.js";
import { markChanges } from "../../drawing/changes.js";
import { LAYER, SceneBuilder, translateShape } from "../../drawing/scene.js";
import { STAGE } from "../../drawing/sizes.js";
import { stepCaption } from "../../run/step-caption.js";

/**
 * @import { About, Frame, Playground, Selection, Sheet, Words } from "../../core/types.js"
 * @import { Point, Rect } from "../../drawing/geometry.js"
 * @import { Group, Scene } from "../../drawing/scene.js"
 *
 * @typedef {object} Moment
 * @property {Frame} frame
 * @property {Playground} playground at that frame
 * @property {Sheet} sheet
 * @property {About} about
 * @property {import("../../drawing/changes.js").Change[]} [changes] the cells to highlight
 * @property {number} [nowMs] the frame's time by default
 * @property {Selection} [selection]
 * @property {import("../../drawing/figure.js").View} [view]
 *
 * @typedef {object} Style
 * @property {number} width
 * @property {number} height
 * @property {import("../../drawing/text.js").TextMeasurer} measurer
 * @property {import("../../locale/keys.js").Translate} t
 * @property {(words: Words | null | undefined) => string} words
 * @property {string} language
 */

const TITLE = { size: 14, weight: 650 };
const CAPTION = { size: 12 };
const MARGIN = 16;
const HEADER_HEIGHT = 40;
const LINE_HEIGHT = 19;
const HEADING_LINES_MAX = 2;
const TEXT_LINES_MAX = 4;
const FIGURE_HEIGHT_MIN = 120;

/**
 * Lays out the figure as the stage would.
 * @param {Moment} moment
 * @param {Omit<Style, "words">} style
 * @param {Partial<import("../../drawing/layouts/context.js").Input>} [overrides]
 */
export function layoutMoment(moment, { width, height, measurer, t, language }, overrides) {
  const { frame, playground, sheet, about, selection, view, nowMs = frame.cursor.nowMs } = moment;
  const figure = figureInView(frame.note ? frame.figure : { ...frame.figure, callouts: [] }, view);
  const preferred = loadedLayouts[figure.arrangement];
  const data = preferred?.query?.({ playground, frame, view, language, isNarrow: width < STAGE.narrowBelow });
  const isManual = about.pace !== "by-time";
  const labelOf = (/** @type {number} */ id) => playground.label(id);
  const input = {
    frame,
    figure,
    sheet,
    selection,
    next: frame.next,
    data,
    isManual,
    labelOf,
    language,
    t,
    ...overrides,
  };
  const layout = /** @type {NonNullable<ReturnType<typeof layoutFigure>>} */ (
    layoutFigure(input, { width, height }, measurer, preferred, dots)
  );
  markChanges(layout.context, moment.changes ?? []);
  return { ...layout, scene: layout.sceneAt({ nowMs, flights: flightsAt(frame.messages, isManual ? null : nowMs) }) };
}

/** @param {Moment} moment @param {Pick<Style, "words" | "t">} style */
export const captionOf = (moment, style) => stepCaption({ ...moment, note: moment.frame.note }, style);

/** @param {Moment} moment @param {Style} style @returns {Scene} */
export function pictureScene(moment, style) {
  /** Labels that move into the caption take height from the figure, which may omit further labels. @type {Set<string>} */
  const omitted = new Set();
  const { heading = "", text, changes } = captionOf(moment, style);
  for (;;) {
    const page = new SceneBuilder(style, style.measurer);
    page.group({ key: "page", layer: LAYER.background }, () =>
      page.rect({ x: 0, y: 0, w: style.width, h: style.height }, { fill: "bg" }),
    );
    addTitle(page, moment, style);
    const captionTop = addCaption(page, moment, style, { heading, text, omitted: [...omitted].join(" ") });
    const { scene } = layoutMoment(
      { ...moment, changes },
      {
        ...style,
        height: Math.max(FIGURE_HEIGHT_MIN, captionTop - HEADER_HEIGHT),
      },
    );
    if (scene.omitted.every(({ text }) => omitted.has(text))) {
      const frame = page.finish();
      return { ...frame, groups: [...frame.groups, ...translateGroups(scene, { x: 0, y: HEADER_HEIGHT })] };
    }
    for (const { text } of scene.omitted) omitted.add(text);
  }
}

/** @type {(page: SceneBuilder, moment: Moment, style: Style) => void} */
function addTitle(page, moment, { width, words, measurer }) {
  const [title, subject, y] = [titleOf(moment, words), moment.sheet.title, HEADER_HEIGHT / 2 + 2];
  const used = page.text(title, { x: MARGIN, y }, { ...TITLE, maxWidth: width - 2 * MARGIN });
  if (title === subject || used + measurer.width(subject, CAPTION) > width - 3 * MARGIN) return;
  page.text(subject, { x: width - MARGIN, y }, { ...CAPTION, colour: "soft", align: "right" });
}

/** Returns the top of the caption. @type {(page: SceneBuilder, moment: Moment, style: Style, caption: Record<"heading" | "text" | "omitted", string>) => number} */
function addCaption(page, moment, style, { heading, text, omitted }) {
  const { width, height, measurer } = style;
  const maxWidth = width - 2 * MARGIN;
  const headingLines = measurer.wrap(heading, CAPTION, maxWidth);
  // An author's note can be arbitrarily long.
  if (headingLines.length > HEADING_LINES_MAX) headingLines.length = 0;
  const lines = measurer.wrap(text, CAPTION, maxWidth);
  if (lines.length > TEXT_LINES_MAX) lines.push(lines.splice(TEXT_LINES_MAX - 1).join(" "));
  lines.unshift(...headingLines);
  lines.push(...measurer.wrap(omitted, CAPTION, maxWidth));
  const step = momentWords(moment, style.t, style.language);
  if (lines.length === 0 || measurer.width(lines.at(-1) + step, CAPTION) + 2 * MARGIN > maxWidth) lines.push("");
  const top = height - MARGIN - lines.length * LINE_HEIGHT;
  const middleOf = (/** @type {number} */ line) => top + (line + 0.5) * LINE_HEIGHT + 2;
  const colour = moment.frame.last.violated.length > 0 ? "bad" : "ink";
  lines.forEach((line, index) =>
    page.text(
      line,
      { x: MARGIN, y: middleOf(index) },
      { ...CAPTION, colour: index < headingLines.length ? "soft" : colour, maxWidth },
    ),
  );
  page.text(step, { x: width - MARGIN, y: middleOf(lines.length - 1) }, { ...CAPTION, colour: "soft", align: "right" });
  return top;
}

/**
 * @param {Pick<Moment, "about"|"sheet">} moment
 * @param {Style["words"]} words
 */
export function titleOf({ about, sheet }, words) {
  return words(about.title) || sheet.title;
}

/**
 * The moment: `action 12 of 40 · 340 ms`, without a time where none passes.
 * @param {Moment} moment
 * @param {Style["t"]} t
 * @param {string} language
 */
export function momentWords({ frame: { cursor }, about }, t, language) {
  const number = (/** @type {number} */ count) => Math.floor(count).toLocaleString(language);
  return t(about.pace === "by-time" ? "picture.moment" : "picture.action", {
    index: number(cursor.index),
    length: number(cursor.length),
    ms: number(cursor.nowMs),
  });
}

/** The groups of a scene, moved for use inside a larger scene. @param {Scene} scene @param {Point} offset @returns {Group[]} */
function translateGroups({ groups }, offset) {
  const move = (/** @type {Rect | undefined} */ rect) =>
    rect && { ...rect, x: rect.x + offset.x, y: rect.y + offset.y };
  return groups.map((group) => ({
    ...group,
    clip: move(group.clip),
    label: move(group.label),
    shapes: group.shapes.map((shape) => translateShape(shape, offset)),
  }));
}
