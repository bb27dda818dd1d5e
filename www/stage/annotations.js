// Words that stand free in a figure: a scenario's callouts, the names of groups, the caption of a cut. Each gets the
// free spot that is nearest to what it speaks of.

import { drawingCode } from "./drawing-code.js";
import { partOfKind } from "./figure.js";
import { font, paint, roundRect, textWidth, wrap, write } from "./pen.js";
import { endRects, rectOf, touches } from "./place.js";

/**
 * @typedef {import("./place.js").Rect} Rect
 * @typedef {object} Label
 * @property {string} title in bold
 * @property {string} text
 * @property {Rect} near what it speaks of
 * @property {keyof import("./pen.js").Colours} colour
 * @property {boolean} [isCallout] in a box, with a line to what it speaks of
 * @property {boolean} [isCentred] below or above what it speaks of
 * @property {number} [node] the node that a callout speaks of
 * @property {number} [index] the entry of the node's log that it speaks of
 * @typedef {Label & {rect: Rect, lines: string[], bold: number, large: number}} Annotation `bold` counts the lines of
 *   the title, and `large` is their font size
 * @typedef {{node: number, index?: number, text: string}} Callout
 */

const PAD = 7;
/** The widths that are tried, in font sizes; on a phone first one that fits beside a card, off its messages' ways. */
const WIDTHS = [14, 10.5, 29, 7.5, 5.6],
  BESIDE = 7.4;
const GRID = 8;

/** @param {import("../core/types.js").Frame} frame @param {string} [view] */
const areLanesChosen = (frame, view) => view === "lanes" && frame.figure?.arrangement !== view;

/**
 * A callout that was written for cards would cover the events of lanes, so there it continues the caption.
 * @param {{frame: import("../core/types.js").Frame, view?: string, callouts: Callout[]}} run
 */
export const calloutWords = ({ frame, view, callouts }) =>
  areLanesChosen(frame, view) ? callouts.map(({ node, text }) => ` [n${node + 1}] ${text}`).join("") : "";

/**
 * @param {import("./pen.js").Context} pen
 * @param {import("./layout.js").Layout} layout
 * @param {{figure: import("./figure.js").Figure, frame: import("../core/types.js").Frame, callouts: Callout[],
 *   cutWords: string, inBoth: string}} what
 */
export function annotate(pen, layout, { figure, frame, callouts, cutWords, inBoth }) {
  const isCut = frame.cuts.some((row) => row.length > 0);
  const code = isCut || partOfKind(figure, "group") ? drawingCode("parts") : null;
  const cuts = code?.cutShapes(frame.cuts, layout, figure) ?? [];
  const line = cuts.find((cut) => cut.kind === "line");
  /** @type {Label[]} */
  const labels = [
    ...(code?.groupLabels(figure, layout, inBoth) ?? []),
    ...callouts.flatMap(({ node, index, text }) => {
      // The first sentence of several is the title.
      const [, title = "", rest = text] = /^(.+?(?:[.?:] |[。？：]))(.+)$/.exec(text) ?? [];
      if (node >= layout.count || areLanesChosen(frame, figure.arrangement)) return [];
      const card = rectOf(layout, node);
      // On a wide stage it points at the card's head, where the name and the period stand.
      const head = layout.narrow ? card : { ...card, h: Math.min(card.h, 3.7 * layout.em) };
      const near = layout.besideGroup?.([node], true) ?? head;
      return { title, text: rest, node, index, near, colour: /** @type {const} */ ("ink"), isCallout: true };
    }),
  ];
  if (line) {
    const { x, y } = line.points[0];
    // In two lines it has room beside rows, on the partition itself.
    const [title, text = ""] = layout.isRows && !layout.narrow ? cutWords.split(" · ") : ["", cutWords];
    labels.push({
      title,
      text,
      near: { x: Math.min(x, layout.rowsEnd ?? x), y, w: 0, h: 0 },
      colour: "bad",
    });
  }
  const obstacles = [layout.race ?? [], layout.banner ?? [], layout.reserved ?? []].flat();
  /** @type {Annotation[]} */
  const annotations = [];
  for (const label of labels) {
    const taken = [obstacles, endRects(layout), layout.ways ?? []].flat();
    const put = (/** @type {Label} */ it) => place(pen, layout, it, taken, JSON.stringify([it, obstacles]));
    // Short of room, a group keeps its name.
    const placed = put(label) ?? (label.title && !label.isCallout && put({ ...label, text: "" }));
    if (!placed) continue;
    annotations.push(placed);
    obstacles.push(placed.rect);
    if (line && label === labels.at(-1)) line.caption = placed.rect;
  }
  return { cuts, annotations, obstacles };
}

/**
 * @param {import("./pen.js").Context} pen
 * @param {import("./layout.js").Layout} layout
 * @param {Label} label
 * @param {Rect[]} taken
 * @param {string} name of the label and what is in its way
 * @returns {Annotation | undefined} undefined where it has no room
 */
function place(pen, layout, label, taken, name) {
  const { small, spots } = layout;
  const sizes = layout.narrow || label.isCallout || !label.title ? [small] : [1.08 * layout.em, small];
  const widths = layout.narrow && label.isCallout ? [BESIDE, ...WIDTHS] : label.isCentred ? [21, ...WIDTHS] : WIDTHS;
  for (const [most, large] of widths.flatMap((most) => sizes.map((large) => [most, large]))) {
    const fonts = [font(large, 700), font(small)];
    const [title, text] = [label.title, label.text].map((words, at) => wrap(pen, words, fonts[at], most * small, 9));
    const lines = [...title, ...text];
    const wide = lines.map((line, at) => textWidth(pen, line, fonts[at < title.length ? 0 : 1]));
    const size = { w: Math.max(...wide) + 2 * PAD, h: (title.length * large + text.length * small) * 1.3 + PAD };
    const key = `${name} ${most} ${large}`;
    if (spots.size > 200) spots.clear();
    if (!spots.has(key)) spots.set(key, freeSpot(layout, size, label.near, taken));
    const rect = spots.get(key);
    if (rect && (most !== BESIDE || touches({ ...rect, x: label.near.x }, label.near, -2 * PAD)))
      return { ...label, rect, lines, bold: title.length, large };
  }
  return undefined;
}

/**
 * @param {import("./layout.js").Layout} layout
 * @param {{w: number, h: number}} size
 * @param {Rect} near
 * @param {Rect[]} taken
 */
function freeSpot({ width, height, box }, { w, h }, near, taken) {
  let [best, least] = [/** @type {Rect | null} */ (null), Infinity];
  const [middleX, middleY] = [(box.left + box.right - w) / 2, (box.top + box.bottom - h) / 2];
  const rows = Array.from({ length: Math.floor((height - 8 - h) / GRID) + 1 }, (_, row) => 4 + row * GRID);
  const away = (/** @type {number} */ y) => Math.abs(y + h / 2 - near.y - near.h / 2);
  // The nearest rows first, so that most of the stage need not be searched within one frame.
  for (const y of rows.sort((a, b) => away(a) - away(b))) {
    const gapY = Math.max(0, away(y) - (h + near.h) / 2);
    if (gapY + 0.4 * away(y) - 0.02 * width - 0.12 * Math.hypot(Math.max(middleX, width - middleX), height) >= least)
      break;
    for (let x = 4; x + w <= width - 4; x += GRID) {
      const dx = Math.abs(x + w / 2 - near.x - near.w / 2);
      const gap = Math.hypot(Math.max(0, dx - (w + near.w) / 2), gapY);
      // Messages fly through the middle. Of two equal spots the right one wins, where a card has its period.
      const cost = gap + 0.4 * away(y) + 0.16 * dx - 0.02 * x - 0.12 * Math.hypot(x - middleX, y - middleY);
      const other = cost < least && taken.find((other) => touches({ x, y, w, h }, other, 10));
      if (other) x += Math.max(0, Math.floor((other.x + other.w - x) / GRID)) * GRID;
      else if (cost < least) [best, least] = [{ x, y, w, h }, cost];
    }
  }
  return best;
}

/** @type {import("./layout.js").Draw} */
export function drawAnnotations(pen, { annotations, layout: { small, isRows }, colours }) {
  const within = (/** @type {Rect} */ { x, y, w, h }, /** @type {number[]} */ [px, py]) =>
    /** @type {[number, number]} */ ([Math.max(x, Math.min(x + w, px)), Math.max(y, Math.min(y + h, py))]);
  // A figure has one loud note at most, and the entries of logs are loud enough.
  const loud = isRows ? undefined : annotations.find((it) => it.isCallout)?.rect;
  for (const { rect, near, lines, bold, large, colour, isCallout, isCentred } of annotations) {
    if (isCallout) {
      const tip = within(near, [rect.x + rect.w / 2, rect.y + rect.h / 2]);
      pen.beginPath();
      pen.moveTo(...tip);
      pen.lineTo(...within(rect, tip));
      paint(pen, null, colours.client, 2);
    }
    roundRect(pen, rect.x, rect.y, rect.w, rect.h, 8);
    const isLoud = rect === loud;
    if (!isCentred) paint(pen, isLoud ? colours.mark : colours.bg, isLoud ? colours.client : null, 1);
    let y = rect.y + PAD / 2;
    lines.forEach((line, at) => {
      const size = at < bold ? large : small;
      const style = { size, weight: at < bold ? 700 : 400, colour: colours[colour] };
      const x = rect.x + (isCentred ? rect.w / 2 : PAD);
      write(pen, line, x, (y += 1.3 * size) - 0.65 * size, { ...style, align: isCentred ? "center" : "left" });
    });
  }
}
