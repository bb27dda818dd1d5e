// Beside rows, messages that will be lost recede: they pile up for a node that is down, in a gutter that all share. Pure.

import { pathBetween, pointAt } from "./paths.js";
import { giveLabels, pillOf, touches } from "./place.js";

/** @typedef {import("./place.js").Placed} Placed */

/** The distance between dots, and how many such steps one may stand from its place. */
const APART = 17;
const STEPS = [0, -1, 1, -2, 2, -3, 3, -4, 4, -5, 5, -6, 6];

/**
 * Messages that will arrive get their labels first. Of the lost ones only the newest to each receiver has one, which
 * counts the others on its way; on a phone none has. The rest are dots, side by side so that each can be clicked.
 * @type {typeof giveLabels}
 */
export function labelLostLast(placed, input) {
  const { layout } = input;
  // In a narrow gutter a label ends before its details.
  const room = layout.narrow ? layout.nodes[layout.count - 1].x - layout.nodes[layout.count - 1].w / 2 - 20 : 200;
  const labelOf = (/** @type {number} */ id) => {
    const label = input.labelOf(id);
    const [brief] = /^.+\d(?=: |：)/.exec(label.short) ?? [];
    return brief && input.measure(label.short) > room ? { ...label, short: brief } : label;
  };
  // A dot stays one under the pointer: its label would stand elsewhere, and the click would miss.
  const lost = placed.filter((message) => message.lost).sort((a, b) => b.id - a.id);
  const others = placed.filter((message) => !message.lost);
  const moved = giveLabels(others, { ...input, labelOf });
  const labels = () => placed.filter(({ text }) => text !== "").map(pillOf);

  const newest = layout.narrow ? [] : lost.filter((one) => lost.find(({ to }) => to === one.to) === one);
  const counts = new Map(
    newest.map(({ id, from, to }) => [id, lost.filter((one) => one.from === from && one.to === to).length]),
  );
  const counted = (/** @type {number} */ id) => {
    const [label, more] = [labelOf(id), (counts.get(id) ?? 1) - 1];
    return more > 0 ? { ...label, short: `${label.short} (+${more})` } : label;
  };
  const obstacles = [...input.obstacles, ...labels()];
  for (const [id, by] of giveLabels(newest, { ...input, labelOf: counted, obstacles })) moved.set(id, by);
  for (const message of newest) if (message.text !== "") message.count = counts.get(message.id) ?? 1;

  const taken = labels();
  for (const dot of lost.filter(({ text }) => text === "").reverse()) {
    const path = pathBetween(layout, dot.from, dot.to, dot.kind);
    if (!path) continue;
    // On its own piece of the way nobody takes it for the loss of another message.
    const own = path.way?.span(APART, APART);
    for (const step of STEPS) {
      const part = (own ? (own.start + own.end) / 2 : dot.part) + (step * APART) / path.length;
      const point = pointAt(path, part);
      const rect = pillOf({ ...point, w: APART - 3, h: APART - 3 });
      if (
        part <= path.start ||
        part >= path.end - APART / 3 / path.length ||
        taken.some((other) => touches(rect, other, 0))
      )
        continue;
      Object.assign(dot, point, { part, alpha: 0.45 });
      taken.push(rect);
      break;
    }
  }
  return moved;
}
