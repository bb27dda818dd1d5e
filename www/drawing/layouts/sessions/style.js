// The sizes, colours and small drawing helpers that the modules of the SQL sessions figure share.

import { centreOf } from "../../geometry.js";

/**
 * @import { Mood, Offer, SessionsView } from "../../../../crates/web/types/sessions.js"
 * @import { Rect } from "../../geometry.js"
 * @import { Colour } from "../../scene.js"
 * @typedef {{view: SessionsView, orders: Offer | null}} Data `orders` is null while the search runs
 * @typedef {import("../context.js").Context & Data} Sheet
 */

export const SIZES = {
  /** From this width on, the levels stand in one row, and a result beside its statement. */
  wideFrom: 680,
  /** The maximum width of the figure. More width would only separate the statements from their results. */
  maxWidth: 1100,
  margin: 8,
  gap: 7,
  padding: 10,
  radius: 8,
  lineEm: 1.35,
  maxFontSize: 17,
};

/** @type {(connection: number) => Colour} */
export const colourOf = (connection) => /** @type {const} */ (["append", "vote", "client", "control"])[connection];

/** @type {Record<Mood, {sign: string, colour: Colour}>} */
export const MOODS = {
  neutral: { sign: "", colour: "soft" },
  good: { sign: "✓ ", colour: "ok" },
  warning: { sign: "", colour: "client" },
  bad: { sign: "✗ ", colour: "bad" },
};

/** @param {Sheet} sheet @param {Rect} box */
export function addFrame({ scene }, box) {
  scene.rect(box, { fill: "panel", stroke: "line", radius: SIZES.radius });
}

/** Adds a frame with a heading, and returns the area below the heading. @param {Sheet} sheet @param {Rect} box @param {string} title */
export function addTitledFrame(sheet, box, title) {
  const { padding } = SIZES;
  const top = sheet.small + padding + 4;
  const inner = { x: box.x + padding, y: box.y + top, w: box.w - 2 * padding, h: box.h - top - 4 };
  addFrame(sheet, box);
  sheet.scene.text(
    title,
    { x: inner.x, y: box.y + top / 2 + 2 },
    { size: sheet.small, weight: 700, maxWidth: inner.w },
  );
  return inner;
}

/**
 * A rounded box with one line of text.
 * @param {Sheet} sheet
 * @param {Rect} box
 * @param {string | string[]} texts
 * @param {import("../../scene.js").Style & {colour?: Colour, weight?: number}} style
 */
export function addChip({ scene, small }, box, texts, { colour = "ink", weight = 700, ...style }) {
  scene.rect(box, { fill: "panel", radius: 5, ...style });
  scene.text(texts, centreOf(box), { size: small, weight, colour, align: "center", maxWidth: box.w - 4 });
}

/**
 * Adds a button over an area, which opens another run of the same SQL.
 * @param {Sheet} sheet @param {{key: string, bounds: Rect, run: string, attributes: Record<string, string>}} control
 */
export function addOpener({ scene, isInteractive }, { run, ...control }) {
  if (isInteractive) scene.controls.push({ ...control, target: { type: "steps", run } });
}
