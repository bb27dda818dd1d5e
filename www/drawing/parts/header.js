// The header of a card: name, icons, period, status and timer. A leader's header is inverted, and the header of a
// Byzantine node is red.

import { centreOf, rectAround } from "../geometry.js";
import { focusOf, partOf } from "../layouts/context.js";
import { periodColour } from "../scene.js";
import { CARD, CELL } from "../sizes.js";
import { addCell } from "./cell.js";
import { nameForms } from "../node-name.js";
import { addCrown, addTimer, nextTimer } from "./symbols.js";

/**
 * @import { Tally, Tile } from "../../../crates/web/types/picture.js"
 * @import { Rect } from "../geometry.js"
 * @import { Context } from "../layouts/context.js"
 * @import { Colour } from "../scene.js"
 *
 * @typedef {object} HeaderOptions
 * @property {boolean} [isFlat] the status stands beside the name
 * @property {Tally} [tally] shown as a count beside the status
 * @property {boolean} [hasColourKey] the name has the tile's colour behind it, as a legend
 * @property {import("../../../crates/web/types/picture.js").Outcome | null} [outcome] colours the chip
 * @property {boolean} [hidesTimer] a timer shows only when it fires next
 *
 * @typedef {{left: number, right: number, y: number}} Line the free part of a line, which fills up from both ends
 * @typedef {HeaderOptions & {tile: Tile, node: import("../../core/types.js").NodeState, colour: Colour,
 *   isInverted: boolean, emblem?: "timer" | "crown"}} Header
 */

const NORMAL_CLOCK_RATE = 1000;

/** @param {number} w the width of a header @param {number} em */
const paddingOf = (w, em) => (w < 7 * em ? 6 : CARD.paddingEm * em);

/**
 * True if headers of this width show all names in full.
 * @param {Pick<Context, "frame" | "measurer" | "minFontSize">} space @param {number} w @param {number} em
 */
export const hasRoomForNames = ({ frame, measurer, minFontSize: size }, w, em) =>
  frame.nodes.every(({ name }) => measurer.fits(name, { size, weight: 700 }, w - 2 * paddingOf(w, em)));

/** @type {(context: Context, tile: Tile, box: Rect, options?: HeaderOptions) => void} */
export function addHeader(context, tile, box, options = {}) {
  const { scene, frame, em } = context;
  const node = frame.nodes[tile.node];
  const isDown = node.status === "down";
  const isInverted = !isDown && (tile.isLeader || tile.isByzantine);
  if (isInverted) scene.rect(box, { radius: CARD.radius, fill: tile.isByzantine ? "bad" : "ink" });
  const colour = isInverted ? "bg" : isDown ? "soft" : "ink";
  /** @type {Header} */
  const header = { ...options, tile, node, colour, isInverted, emblem: emblemOf(context, tile, box) };
  const lines = linesOf(box, em, header);
  const emblemCentre = { x: lines[0].left - 1.5 * em, y: centreOf(box).y };
  if (header.emblem === "crown") addCrown(scene, emblemCentre, 2 * em);
  if (header.emblem === "timer")
    addTimer(context, tile, { ...emblemCentre, y: emblemCentre.y + 0.15 * em }, em, "client");
  const statusLine = options.isFlat ? lines[0] : lines[1];
  addName(context, header, lines[0]);
  addIcons(context, header, lines[0], Boolean(statusLine));
  addChip(context, header, lines[2] ?? lines[0], lines.length > 2);
  if (!statusLine) return;
  if (options.isFlat) statusLine.left += 0.45 * em;
  addCountOrTimer(context, header, statusLine, box.w >= 9 * em);
  addStatus(context, header, statusLine);
}

/**
 * Returns the large emblem of a card's header, if any. In a figure about timers, this is the node's timer, or a crown
 * for the leader.
 * @type {(context: Context, tile: Tile, box: Rect) => Header["emblem"]}
 */
function emblemOf({ figure, frame, em }, tile, { w, h }) {
  if (!partOf(figure, "race") || w < 10.4 * em || h < CARD.twoRowHeaderEm * em) return undefined;
  if (tile.isLeader) return w >= 14 * em ? "crown" : undefined;
  return nextTimer(frame.nodes[tile.node]) && "timer";
}

/**
 * Divides a header into lines. A narrow, tall header has a third line for the chip (the badge with the epoch or a
 * value).
 * @type {(box: Rect, em: number, header: Header) => Line[]}
 */
function linesOf(box, em, { emblem }) {
  const padding = paddingOf(box.w, em);
  const [left, right] = [box.x + padding + (emblem ? 2.5 * em : 0), box.x + box.w - padding];
  const hasThree = box.w < 7.6 * em && box.h >= CARD.threeRowHeaderEm * em;
  const offsets = box.h < CARD.twoRowHeaderEm * em || emblem === "crown" ? [0] : hasThree ? [-1, 0, 1] : [-0.5, 0.5];
  const pitch = Math.min(1.55 * em, (box.h - 6) / offsets.length);
  return offsets.map((offset) => ({ left, right, y: centreOf(box).y + offset * pitch }));
}

/** @type {(context: Context, header: Header, line: Line) => void} */
function addName({ scene, measurer, frame, em, minFontSize }, { tile, node, colour, emblem, hasColourKey }, line) {
  const isWinner = emblem === "crown";
  const style = {
    size: (isWinner ? 1.3 : 1.2) * em,
    weight: 700,
    colour,
    maxWidth: line.right - line.left - (isWinner ? 4.2 * em : 0),
  };
  const forms = nameForms(frame, tile.node);
  // A long name gets smaller letters before it is abbreviated.
  if (forms.length > 1) {
    const fitting = Math.floor((style.size * style.maxWidth) / measurer.width(node.name, style));
    style.size = Math.max(minFontSize, Math.min(em, fitting));
  }
  const keyPadding = hasColourKey && colour === "ink" ? 0.3 * em : 0;
  if (keyPadding) {
    const w = Math.min(style.maxWidth, measurer.width(node.name, style));
    scene.rect(rectAround({ x: line.left + w / 2, y: line.y }, w + 2 * keyPadding, 1.6 * em), {
      radius: em,
      fill: periodColour(tile.colour),
    });
  }
  const names = isWinner ? [`${node.name} ${node.view.role}`, node.name] : forms;
  line.left += scene.text(names, { x: line.left, y: line.y }, style) + keyPadding;
}

/** @type {(context: Context, header: Header, line: Line, hasStatus: boolean) => void} */
function addIcons({ scene, em }, { tile, node, colour, isInverted, emblem }, line, hasStatus) {
  /** @type {(name: string, stroke?: Colour, size?: number) => void} */
  const add = (name, stroke = colour, size = 1.1 * em) => {
    if (line.left + 1.3 * em > line.right) return;
    const centre = { x: line.left + 0.25 * em + size / 2, y: line.y };
    if (name === "crown") addCrown(scene, centre, em);
    else scene.icon(name, centre, size, { stroke, lineWidth: size / 10 });
    line.left += size + 0.25 * em;
  };
  if (tile.isByzantine) add("mask", colour, Math.min(2.3 * em, line.right - line.left));
  else if (tile.isLeader && !emblem) add("crown");
  if (node.status === "down" && !hasStatus) add("cross", "bad");
  if (node.status === "paused") add("pause");
  if (node.diskHeld) add("disk", isInverted ? colour : "bad");
  if (node.clockRate !== NORMAL_CLOCK_RATE) add("clock");
}

/**
 * Returns the candidate texts for an epoch, such as "term 3" and "T3".
 * @type {(context: Pick<Context, "descriptor">, period: number) => string[]}
 */
export const periodTexts = ({ descriptor }, period) =>
  descriptor.period
    ? [`${descriptor.period} ${period}`, `${(descriptor.letter ?? descriptor.period[0]).toUpperCase()}${period}`]
    : [];

/** @type {(context: Context, header: Header, line: Line, hasOwnLine: boolean) => void} */
function addChip(context, { tile: { chip }, isFlat, outcome }, line, hasOwnLine) {
  const { scene, measurer, small: size, em } = context;
  if (chip.kind === "none") return;
  const { texts, colour } =
    chip.kind === "text" ? chip : { texts: periodTexts(context, chip.period), colour: chip.period };
  const widthOf = (/** @type {string} */ text) => measurer.width(text, { size }) + 2 * CARD.chipPadding;
  const available = line.right - line.left - (hasOwnLine ? 0 : CELL.gap);
  // If the chip shares a line with the status, only its shortest text may take the status's space.
  const text = texts.find(
    (text, index) => widthOf(text) <= available - (isFlat && index < texts.length - 1 ? 5 * em : 0),
  );
  if (!text) return;
  const w = widthOf(text);
  const centre = { x: hasOwnLine ? line.left + w / 2 : line.right - w / 2, y: line.y };
  scene.group({ key: "chip", role: "chip" }, () => {
    const ink = addCell(scene, { colour, outcome, state: "settled" }, rectAround(centre, w, 1.44 * size));
    scene.text(text, centre, { size, colour: ink, align: "center" });
  });
  line.right -= w + CARD.chipPadding;
}

/** @type {(context: Context, header: Header, line: Line, isWide: boolean) => void} */
function addCountOrTimer(context, { tile, node, tally, colour, isInverted, emblem, hidesTimer }, line, isWide) {
  const { scene, em, small, isManual } = context;
  if (node.status === "down" || line.right - line.left < 2 * em) return;
  if (tally && tally.slots > 0 && !tally.isReached) {
    const style = { size: small, weight: 700, colour, align: /** @type {const} */ ("right") };
    const addCount = () => scene.text(`${tally.count}/${tally.slots}`, { x: line.right, y: line.y }, style);
    line.right -= scene.group({ key: tally.id }, addCount) + CARD.chipPadding;
    return;
  }
  const { isNext, isHovered, isSelected } = focusOf(context, tile.node);
  const { index, length } = context.frame.cursor;
  const isUsersTurn = context.isInteractive && index === length;
  // When a manually scheduled run is replayed, a timer is shown only if it fires next or its node is hovered or
  // selected.
  const isRelevant = isNext || (!hidesTimer && (!isManual || isUsersTurn || isHovered || isSelected));
  if (!isRelevant || !isWide || emblem || !nextTimer(node)) return;
  addTimer(context, tile, { x: line.right - em / 2, y: line.y + 1 }, 0.45 * em, isInverted ? colour : "client");
  line.right -= em + CELL.gap;
}

/**
 * Returns the candidate texts for a node's status. A fault replaces the protocol's own text.
 * @type {(context: Context, tile: Tile) => string[]}
 */
export function statusTexts({ frame, t }, { node, status: texts }) {
  const { status, clockRate } = frame.nodes[node];
  if (status === "down") return [t("node.down")];
  if (status === "paused") return [t("node.paused")];
  return clockRate === NORMAL_CLOCK_RATE ? texts : [`${texts[0] ?? ""} ×${clockRate / NORMAL_CLOCK_RATE}`, ...texts];
}

/** @type {(context: Context, header: Header, line: Line) => void} */
function addStatus(context, { tile, node, isInverted }, { left, right, y }) {
  const { scene, measurer, small: size } = context;
  const isDown = node.status === "down";
  /** @type {import("../scene.js").TextStyle} */
  const style = isDown ? { size, weight: 700, colour: "bad" } : { size, colour: isInverted ? "bg" : "soft" };
  const texts = statusTexts(context, tile);
  const maxWidth = right - left;
  // A status truncated to a few letters would be unintelligible.
  if (!measurer.firstFitting(texts, style, maxWidth) && (isDown || maxWidth < 5 * size)) return;
  scene.group({ key: "status", role: "status" }, () => scene.text(texts, { x: left, y }, { ...style, maxWidth }));
}
