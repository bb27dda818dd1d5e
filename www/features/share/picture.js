// A moment of a run as a picture to keep: title, what the stage shows, what is being said, and which moment it
// is. Drawn with any pen, on a canvas or as SVG, in a browser or in Node.

import { noteWords } from "../../core/frame.js";
import { calloutsOf } from "../../i18n/i18n.js";
import "../../stage/all-drawing-code.js";
import { annotate, calloutWords } from "../../stage/annotations.js";
import { figureOf } from "../../stage/figure.js";
import { computeLayout, layoutInput, layoutKey } from "../../stage/layout.js";
import { Motion } from "../../stage/motion.js";
import { fitText, font as fontOf, textWidth, wrap } from "../../stage/pen.js";
import { NO_LABEL, placeMessages } from "../../stage/place.js";
import { drawScene, labelWidth, partsCode, stageWords } from "../../stage/scene.js";

/**
 * @typedef {import("../../stage/pen.js").Context} Pen
 * @typedef {import("../../core/types.js").Frame} Frame
 * @typedef {import("../../stage/layout.js").Layout} Layout
 * @typedef {object} Moment what is to be seen
 * @property {Frame} frame
 * @property {import("../../core/types.js").Playground} playground at that frame
 * @property {import("../../core/types.js").Sheet} sheet
 * @property {import("../../core/types.js").About} about
 * @property {(id: number) => import("../../stage/place.js").Label} labelOf the words on a message
 * @property {number} nowMs
 * @property {Float64Array | null} progress how far messages have come, where that does not follow the clock
 * @property {ReadonlyMap<number, number>} [before] by how much labels were moved in the picture before
 * @property {import("../../core/types.js").Selection} [selection]
 * @property {import("../../stage/figure.js").View} [view]
 *
 * @typedef {object} Style how it is to be seen
 * @property {number} width
 * @property {number} height
 * @property {import("../../lib/theme.js").Colours} colours
 * @property {import("../../locale/keys.js").Translate} t
 * @property {(words: import("../../core/types.js").Words | null | undefined) => string} words
 * @property {string} language
 */

const FONT = { name: fontOf(14, 650), text: fontOf(12) };
const MARGIN = 16;
const HEAD = 40;
const LINE = 19;
const LINES_MAX = 3;
const LAYOUTS_MAX = 64;

/**
 * The present moment of a playground.
 * @param {import("../../core/types.js").Playground} playground
 * @param {Frame} frame
 * @param {Pick<Moment, "sheet"|"about"> & Partial<Moment>} known
 * @returns {Moment}
 */
export function momentOf(playground, frame, known) {
  const byHand = known.about.pace !== "by-time";
  return {
    frame,
    playground,
    labelOf: (id) => playground.label(id) ?? NO_LABEL,
    nowMs: frame.cursor.nowMs,
    // Messages rest on their paths while no time passes.
    progress: byHand ? new Motion().restingProgress(frame.messages, null, true, 0).progress : null,
    ...known,
  };
}

/**
 * The caption of a moment, in a sentence or a few.
 * @param {Pick<Moment, "frame" | "about" | "view">} moment
 * @param {Pick<Style, "words" | "t" | "language">} style
 */
export function sentenceOf({ frame, about, view }, { words, t, language }) {
  const callouts = calloutWords({ frame, view, callouts: calloutsOf(language, frame.note) });
  const opening = frame.cursor.index <= about.openAt ? words(about.about) : "";
  return noteWords(frame.note, { words, t }, callouts) || opening || frame.last.text;
}

/**
 * Draws the moment with everything that belongs to it.
 * @param {Pen} pen
 * @param {Moment} moment
 * @param {Style} style
 */
export function drawPicture(pen, moment, style) {
  const { width, height, colours, t, words } = style;
  const { frame, sheet } = moment;
  pen.beginPath();
  pen.rect(0, 0, width, height);
  pen.fillStyle = colours.bg;
  pen.fill();
  pen.textBaseline = "middle";
  const write = (
    /** @type {string} */ text,
    /** @type {number} */ x,
    /** @type {number} */ y,
    /** @type {string} */ font,
    /** @type {string} */ colour,
    /** @type {CanvasTextAlign} */ align = "left",
  ) => {
    pen.font = font;
    pen.fillStyle = colour;
    pen.textAlign = align;
    pen.fillText(text, x, y);
  };
  const title = titleOf(moment, words);
  const beside = title === sheet.title ? 0 : textWidth(pen, sheet.title, FONT.text) + MARGIN;
  const room = width - 2 * MARGIN - beside;
  write(fitText(pen, title, FONT.name, width - 2 * MARGIN), MARGIN, HEAD / 2 + 2, FONT.name, colours.ink);
  if (beside > 0 && room >= textWidth(pen, title, FONT.name))
    write(sheet.title, width - MARGIN, HEAD / 2 + 2, FONT.text, colours.soft, "right");

  const where = momentWords(moment, t, style.language);
  const whereWidth = textWidth(pen, where, FONT.text);
  const lines = wrap(pen, sentenceOf(moment, style), FONT.text, width - 2 * MARGIN, LINES_MAX);
  const last = lines.at(-1) ?? "";
  // The moment stands beside the last line where there is room, else below.
  const isBeside = textWidth(pen, last, FONT.text) + whereWidth + 2 * MARGIN <= width - 2 * MARGIN;
  const foot = (lines.length + (isBeside ? 0 : 1)) * LINE + MARGIN;
  const top = height - foot;
  lines.forEach((line, at) =>
    write(
      line,
      MARGIN,
      top + LINE * (at + 0.5) + 2,
      FONT.text,
      frame.last.violated.length > 0 ? colours.bad : colours.ink,
    ),
  );
  write(where, width - MARGIN, height - MARGIN - LINE / 2 + 2, FONT.text, colours.soft, "right");

  pen.save();
  pen.translate(0, HEAD);
  drawStage(pen, moment, { ...style, height: Math.max(120, top - HEAD) });
  pen.restore();
}

/**
 * Draws what the stage would show in a box of that size.
 * @param {Pen} pen
 * @param {Moment} moment
 * @param {Style} style
 * @returns {ReadonlyMap<number, number>} by how much labels were moved
 */
export function drawStage(pen, moment, style) {
  const { scene, moved } = sceneOf(pen, moment, style);
  drawScene(pen, scene);
  return moved;
}

/** The pictures of a run share few layouts, and their paths are costly. @type {Map<string, Layout>} */
const layouts = new Map();

/** @param {import("../../stage/layout.js").Input} input */
function layoutFor(input) {
  const key = layoutKey(input);
  const layout = layouts.get(key) ?? /** @type {Layout} */ (computeLayout(input));
  if (layouts.size >= LAYOUTS_MAX) layouts.clear();
  layouts.set(key, layout);
  return layout;
}

/**
 * The layout in such a box.
 * @param {Pen} pen which measures texts
 * @param {Moment} moment
 * @param {Style} style
 * @returns {{scene: import("../../stage/scene.js").Scene, moved: ReadonlyMap<number, number>}}
 */
export function sceneOf(
  pen,
  { frame, playground, sheet, labelOf, nowMs, progress, before = new Map(), selection = null, view },
  { width, height, colours, t, language },
) {
  const words = stageWords(t, sheet);
  const figure = figureOf(frame, view, partsCode);
  const layout = layoutFor(layoutInput(figure, frame, width, height));
  const callouts = calloutsOf(language, frame.note);
  const { cuts, annotations, obstacles } = annotate(pen, layout, {
    figure,
    frame,
    callouts,
    cutWords: t("timeline.cut"),
    inBoth: t("stage.inBoth"),
  });
  const chosen = selection?.type === "message" ? selection.id : -1;
  const touched = frame.last.touched ?? -1;
  const input = {
    frame,
    messages: frame.messages,
    layout,
    nowMs,
    progress,
    labelOf,
    measure: labelWidth(pen, layout),
    before,
    wanted: new Set([chosen]),
    next: frame.next?.message ?? -1,
    cuts,
    obstacles,
  };
  const node = selection?.type === "node" ? selection.node : -1;
  const viewer = { source: { playground, frame, sheet, view }, pen, t, language, node };
  const { placed, moved } = (layout.place ?? placeMessages)(input, viewer);
  const scene = {
    frame,
    nowMs,
    layout,
    colours,
    cuts,
    hoveredCut: null,
    figure,
    annotations,
    placed,
    focus: { hovered: -1, selected: chosen, node: -1 },
    ghosts: [],
    quorums: null,
    look: {
      selectedNode: node,
      selectedClient: selection?.type === "client" ? selection.client : -1,
      hoveredNode: -1,
      touchedNode: touched,
      badNodes: frame.last.violated.length > 0 ? [touched] : [],
      nextNode: frame.next?.node ?? -1,
      isManual: Boolean(progress),
      words,
    },
  };
  return { scene, moved };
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
