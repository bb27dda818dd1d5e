// Highlights the cell that a step has changed, and shows "old → new" in it if there is room. This edits a finished
// layout, so no box moves. To have an item of the picture highlighted, a layout includes the item's id as a word in the
// key of the item's group.

import { groupBounds } from "./backends/hit-test.js";
import { boundsOf, centreOf, clamp, contains, inflate, sum } from "./geometry.js";
import { SceneBuilder } from "./scene.js";
import { CELL } from "./sizes.js";
import { addStrikethrough } from "./parts/value-marks.js";

/**
 * @import { Rect } from "./geometry.js"
 * @import { Context } from "./layouts/context.js"
 * @import { Group, Shape, TextShape } from "./scene.js"
 * @typedef {{id: string, old: string, new: string}} Change `old` is empty for a new cell
 */

const OUTLINE = /** @type {const} */ ({ stroke: "client", lineWidth: 2.2 });
/** The roles of the groups whose first shape is the rectangle around a cell. */
const BOXED_ROLES = ["row", "entry", "belief", "chip", "stamp"];
const VALUE_STAMPS = ["value", "token", "vector"];
const GAP_EM = 0.35;
/**
 * The width to keep free for the timer icon in a card's header, in em. The icon is added in each animation frame, so
 * the layout has no shape for it.
 */
const STOPWATCH_EM = 1.8;

/**
 * Highlights the first change, and every other change with the same old and new value.
 * @param {Context} context @param {Change[]} changes
 */
export function markChanges(context, changes) {
  if (changes.length === 0) return;
  const { groups } = context.scene.finish();
  for (const change of changes.filter((other) => other.old === changes[0].old && other.new === changes[0].new)) {
    const group = groupOf(context, groups, change) ?? (change === changes[0] ? stampOf(context, groups) : undefined);
    if (group?.role === "step") group.shapes.push({ ...group.shapes[0], ...OUTLINE, fill: undefined, dash: undefined });
    else if (group && BOXED_ROLES.includes(group.role ?? "")) markCell(context, group, change);
    else if (group) markLine(context, groups, group, change);
  }
}

/** @param {Group} group */
const textsOf = ({ shapes }) => shapes.filter((shape) => shape.type === "text");

/** The group that shows a change, if the layout has drawn it. @type {(context: Context, groups: Group[], change: Change) => Group | undefined} */
function groupOf({ figure }, groups, change) {
  const id = change.id.replace(/\.chip$/, "");
  const inside = groups.filter(({ key }) => key.split(/[ /]/).includes(id));
  const part = figure.tiles.flatMap(({ parts }) => parts).find((it) => it.id === id);
  if (part?.kind === "track" && inside[0]?.role === "step")
    return inside[part.steps.findIndex(({ state }) => state === "current")];
  if (!["card", "placeholder"].includes(inside[0]?.role ?? "")) return inside.at(0);
  return inside.find(({ role }) => role === (id === change.id ? "status" : "chip"));
}

/**
 * Returns the current step's stamp (the label with its value) in a lane chart, which has no cells to highlight. Returns
 * undefined unless the step has exactly one such stamp.
 * @type {(context: Context, groups: Group[]) => Group | undefined}
 */
function stampOf({ frame }, groups) {
  const prefixes = VALUE_STAMPS.map((kind) => `${kind} ${frame.cursor.index} `);
  const stamps = groups.filter(
    ({ role, key }) => role === "stamp" && !key.includes("/") && prefixes.some((prefix) => key.startsWith(prefix)),
  );
  return stamps.length === 1 ? stamps[0] : undefined;
}

/**
 * Highlights a changed cell. Its border and any coloured fill are kept, because they show the cell's state and epoch.
 * @type {(context: Context, group: Group, change: Change) => void}
 */
function markCell(context, group, change) {
  const [box] = group.shapes;
  if (box.type !== "rect") return;
  if ((box.fill ?? "panel") === "panel") box.fill = "mark";
  insertOld(context, group, change, inflate(box, -CELL.compactPadding, 0), group.shapes);
  group.shapes.push({ type: "rect", ...inflate(box, 1.5), radius: CELL.radius + 1.5, ...OUTLINE });
}

/**
 * Highlights a changed text that has no box around it: a status, a vote count or a result.
 * @type {(context: Context, groups: Group[], group: Group, change: Change) => void}
 */
function markLine(context, groups, group, change) {
  const before = groupBounds(group);
  const card = context.tiles.find((box) => contains(box, centreOf(before)));
  const isStatus = group.role === "status";
  // The old value is not inserted in a row's status, where the log follows directly, nor in a vote count, where an
  // arrow within "2 of 3" would be ambiguous.
  if (card && (isStatus ? context.figure.arrangement !== "rows" : group.role === "result")) {
    const right = card.x + card.w - CELL.padding;
    const shapes = groups.filter(({ target }) => target?.node === group.target?.node).flatMap((it) => it.shapes);
    insertOld(context, group, change, { ...before, w: right - before.x }, shapes);
  }
  // Light text, as in a leader's header, must turn dark on the highlight. The names on the discs of a vote count keep
  // their colour, because they have their own background.
  const hasDiscs = !isStatus && textsOf(group).length < group.shapes.length;
  if (!hasDiscs) for (const text of textsOf(group)) if (text.fill === "bg") text.fill = "ink";
  const box = inflate(groupBounds(group), 3, 2);
  // An input field may lie over a result and reach to the end of the card, so the highlight extends that far.
  if (card && group.role === "result") box.w = Math.max(box.w, card.x + card.w - 2 - box.x);
  group.shapes.unshift({ type: "rect", ...box, radius: CELL.radius, fill: "mark", ...OUTLINE, lineWidth: 1.4 });
}

/**
 * Finds the text shape that ends in the new value. Leading words that the old and the new value share are ignored.
 * @param {Group} group @param {Change} change
 */
function locate(group, change) {
  const [oldWords, newWords] = [change.old.split(" "), change.new.split(" ")];
  while (oldWords.length > 1 && newWords.length > 1 && oldWords[0] === newWords[0]) {
    oldWords.shift();
    newWords.shift();
  }
  const [old, value] = [oldWords.join(" "), newWords.join(" ")];
  const shape = textsOf(group).findLast(({ text }) => ` ${text}`.endsWith(` ${value}`));
  return shape && old && old !== value && { shape, old, value, prefix: shape.text.slice(0, -value.length).trim() };
}

/** The part of a text's line that no other shape uses. @type {(text: TextShape, room: Rect, shapes: Shape[]) => {left: number, right: number}} */
function freeSpan(text, room, shapes) {
  let [left, right] = [room.x, room.x + room.w];
  for (const shape of shapes) {
    const box = shape.type === "path" ? boundsOf(shape.points) : shape;
    if (box.y >= text.y + text.h || box.y + box.h <= text.y || contains(box, centreOf(text))) continue;
    if (box.x < text.x) left = Math.max(left, box.x + box.w + CELL.gap);
    else right = Math.min(right, box.x - CELL.gap);
  }
  return { left, right };
}

/** Writes the old value before the new one, if both fit. @type {(context: Context, group: Group, change: Change, room: Rect, neighbours: Shape[]) => void} */
function insertOld(context, group, change, room, neighbours) {
  const found = locate(group, change);
  if (!found) return;
  const { shape, prefix, old, value } = found;
  const own = { size: shape.size, weight: shape.weight, colour: shape.fill };
  const isOnInk = shape.fill === "bg" && group.role !== "status";
  const size = Math.min(shape.size, context.small);
  /** @type {({text: string, isOld?: boolean} & import("./scene.js").TextStyle)[]} */
  const pieces = [
    { text: old, size, colour: isOnInk ? "bg" : "soft", isOld: true },
    { text: "→", size, weight: 700, colour: isOnInk ? "bg" : "client" },
    { text: value, ...own },
  ];
  if (prefix) pieces.unshift({ text: prefix, ...own });
  const gap = GAP_EM * size;
  const width = sum(pieces.map((piece) => context.measurer.width(piece.text, piece) + gap)) - gap;
  const { left, right } = freeSpan(shape, room, neighbours);
  if (width + (group.role === "status" ? STOPWATCH_EM * context.em : 0) > right - left) return;
  const shift = { left: 0, center: 0.5, right: 1 }[shape.align] * (width - shape.w);
  const position = { x: clamp(shape.x - shift, left, right - width), y: centreOf(shape).y };
  const line = new SceneBuilder(context, context.measurer);
  for (const piece of pieces) {
    const used = line.text(piece.text, position, piece);
    if (piece.isOld) addStrikethrough(line, position, used, piece.colour ?? "soft");
    position.x += used + gap;
  }
  group.shapes.splice(group.shapes.indexOf(shape), 1, ...line.finish().groups[0].shapes);
}
