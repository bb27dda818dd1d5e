// The locks: a line with the keys of each index, and below it a lane for each connection that locks there.

import { rectAround } from "../../geometry.js";
import { SIZES, addChip, addTitledFrame, colourOf } from "./style.js";

/**
 * @import { LockLine, LockSpan } from "../../../../crates/web/types/sessions.js"
 * @import { Rect } from "../../geometry.js"
 * @import { Sheet } from "./style.js"
 * @typedef {(position: number) => number} Scale the x of a position on a line
 */

const BAR_WIDTH = 4;
const END_RADIUS = 3.5;

/** @param {Sheet} sheet */
const sizesOf = ({ small }) => ({ axis: small + 12, lane: small + 6 });

/** @param {LockLine} line */
const ownersOf = ({ spans }) => [...new Set(spans.map(({ connection }) => connection))].sort((a, b) => a - b);

/** @param {Sheet} sheet @param {LockLine} line */
function heightOf(sheet, line) {
  const { axis, lane } = sizesOf(sheet);
  return axis + ownersOf(line).length * lane + 4;
}

/** The height that shows these lines, with the heading and the legend. @param {Sheet} sheet @param {LockLine[]} lines */
export const locksHeight = (sheet, lines) =>
  lines.reduce((total, line) => total + heightOf(sheet, line), 2 * sheet.small + SIZES.padding + 14);

/** @param {Sheet} sheet @param {Rect} box */
export function addLocks(sheet, box) {
  const { scene, view, small, t } = sheet;
  scene.group({ key: "locks", role: "locks", motion: "none" }, () => {
    const area = addTitledFrame(sheet, box, t(view.isDeadlock ? "sessions.locksBefore" : "sessions.locks"));
    const fitting = view.lines.filter((_, index) => locksHeight(sheet, view.lines.slice(0, index + 1)) <= box.h + 0.5);
    const names = fitting.map(({ table, index }) =>
      index && view.tables.length > 1 ? `${table}.${index}` : (index ?? table),
    );
    const widths = [...names, ...view.connections].map((name) =>
      sheet.measurer.width(name, { size: small, weight: 700 }),
    );
    const indent = Math.min(area.w / 4, Math.max(...widths)) + SIZES.padding;
    const spacing = Math.min(small, (box.h - locksHeight(sheet, fitting)) / Math.max(1, fitting.length));
    let y = area.y + spacing / 2;
    fitting.forEach((line, index) => {
      scene.group({ key: names[index], role: "lock-line" }, () =>
        addLine(sheet, line, names[index], { ...area, y }, indent),
      );
      y += heightOf(sheet, line) + spacing;
    });
    const position = { x: area.x, y: area.y + area.h - small / 2 - 2 };
    scene.text(legendOf(sheet, fitting), position, { size: small, colour: "soft", maxWidth: area.w });
  });
}

/**
 * Returns the candidate texts of the legend for the locks shown, longest first.
 * @param {Sheet} sheet @param {LockLine[]} shown
 */
function legendOf({ view, t }, shown) {
  const spans = shown.flatMap((line) => line.spans);
  const locks = spans.filter(({ isPredicate }) => !isPredicate);
  const parts = [
    shown.length < view.lines.length && t("sessions.moreLines", { count: view.lines.length - shown.length }),
    locks.some(({ from, to }) => from < to) && t("sessions.gap"),
    locks.length < spans.length && t("sessions.predicate"),
    locks.some(({ hasRecord, isExclusive }) => hasRecord && isExclusive) && t("sessions.exclusive"),
    locks.some(({ hasRecord, isExclusive }) => hasRecord && !isExclusive) && t("sessions.shared"),
  ].filter(Boolean);
  return parts.map((_, dropped) => parts.slice(0, parts.length - dropped).join(" · "));
}

/** @param {Sheet} sheet @param {LockLine} line @param {string} name @param {Rect} area @param {number} indent */
function addLine(sheet, line, name, area, indent) {
  const { scene, view, small: size } = sheet;
  const { axis, lane } = sizesOf(sheet);
  const [left, right, y] = [area.x + indent, area.x + area.w - END_RADIUS, area.y + axis / 2];
  // The ends of the index are half a pitch from the outer keys.
  const pitch = (right - left) / Math.max(1, line.keys.length);
  /** @type {Scale} */
  const xOf = (position) => (position > line.keys.length ? right : Math.max(left, left + (position - 0.5) * pitch));
  const owners = ownersOf(line);
  const inserts = line.spans.filter(({ isInsert }) => isInsert);
  const contested = line.spans.filter(({ from, to }) => inserts.some((insert) => from < insert.to && insert.to < to));
  for (const { from, to } of contested)
    scene.rect({ x: xOf(from), y: area.y, w: xOf(to) - xOf(from), h: axis + owners.length * lane }, { fill: "mark" });
  scene.text(name, { x: area.x, y }, { size, maxWidth: indent - 6 });
  scene.path(
    [left, right].map((x) => ({ x, y })),
    { stroke: "soft" },
  );
  line.keys.forEach((key, index) => {
    const insert = inserts.find(({ to }) => to === index + 1);
    const w = Math.min(pitch - 3, Math.max(2 * size, sheet.measurer.width(key ?? "", { size, weight: 700 }) + 12));
    const colour = insert ? colourOf(insert.connection) : "ink";
    const style = { stroke: key === null ? undefined : colour, dash: insert && [3, 2], colour };
    addChip(sheet, rectAround({ x: xOf(index + 1), y }, w, axis - 5), key ?? "…", style);
  });
  owners.forEach((connection, index) => {
    const [laneY, colour] = [area.y + axis + (index + 0.5) * lane, colourOf(connection)];
    const style = /** @type {const} */ ({ size, weight: 700, colour, align: "right", maxWidth: indent - 8 });
    scene.text(view.connections[connection], { x: left - 8, y: laneY }, style);
    const own = line.spans.filter((span) => span.connection === connection);
    for (const span of own) addBar(sheet, span, xOf, laneY);
    // One mark for each key: a wait comes first, and then the strongest lock.
    const marks = own
      .filter(({ hasRecord, isWaiting }) => hasRecord || isWaiting)
      .sort((a, b) => rankOf(b) - rankOf(a));
    for (const span of marks.filter((one) => one === marks.find(({ to }) => to === one.to)))
      addMark(sheet, span, { x: xOf(span.to), y: laneY }, pitch);
  });
}

/** @param {LockSpan} span */
const rankOf = ({ isWaiting, isExclusive, isPredicate }) =>
  4 * Number(isWaiting) + 2 * Number(isExclusive) - Number(isPredicate);

/**
 * Draws a lock on a range of keys as a bar, with a hollow circle at each end that the range excludes.
 * @param {Sheet} sheet @param {LockSpan} span @param {Scale} xOf @param {number} y
 */
function addBar({ scene }, { connection, from, to, isPredicate, isWaiting }, xOf, y) {
  if (from === to) return;
  const [stroke, ends] = [colourOf(connection), [from, to].map((position) => ({ x: xOf(position), y }))];
  scene.path(
    ends,
    isPredicate || isWaiting ? { stroke, lineWidth: 2, dash: [3, 3] } : { stroke, lineWidth: BAR_WIDTH },
  );
  if (!isPredicate) for (const end of ends) scene.circle(end, END_RADIUS, { fill: "panel", stroke, lineWidth: 1.5 });
}

/** @param {Sheet} sheet @param {LockSpan} span @param {import("../../geometry.js").Point} centre @param {number} pitch */
function addMark(sheet, { connection, isWaiting, isInsert, isExclusive, isPredicate }, centre, pitch) {
  const { small: size, measurer, t } = sheet;
  const [colour, letter] = [colourOf(connection), isExclusive ? "X" : "S"];
  const waiting = [
    isInsert ? t("sessions.waitsToInsert") : t("sessions.waitsFor", { mode: letter }),
    t("sessions.waits"),
  ];
  const held = isPredicate ? "P" : letter;
  const text = isWaiting ? (measurer.firstFitting(waiting, { size, weight: 700 }, 0.8 * pitch) ?? waiting[1]) : held;
  const box = rectAround(centre, measurer.width(text, { size, weight: 700 }) + 10, size + 3);
  if (isWaiting) addChip(sheet, box, text, { stroke: "bad", colour: "bad" });
  else addChip(sheet, box, text, isPredicate ? { stroke: colour, colour } : { fill: colour, colour: "bg" });
}
