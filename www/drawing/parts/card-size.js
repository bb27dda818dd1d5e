// The height of a card, and the parts that fit on it.

import { sum } from "../geometry.js";
import { CARD } from "../sizes.js";

/**
 * @import { Part, Tile } from "../../../crates/web/types/picture.js"
 * @typedef {{em: number, lines: number, isFlat?: boolean}} CardSize `lines` is the number of lines for parts; at -1 the
 *   status is dropped too. A flat card has its status beside its name.
 */

/** A tally without a name appears only as a count in the header. @param {Part} part */
const isHeaderOnly = (part) => part.kind === "tally" && part.name === "" && part.slots > 0;

/** @param {Part} part */
const linesOf = (part) => (part.kind === "table" ? part.capacity : Number(!isHeaderOnly(part)));

/**
 * Returns true if a part of a card has nothing to show. A table never counts as empty, so that its card does not grow
 * with every row.
 * @param {Part} part
 */
function isEmpty(part) {
  if (part.kind === "tally") return part.slots === 0;
  return (part.kind === "log" && part.entries.length === 0) || (part.kind === "track" && part.steps.length === 0);
}

/**
 * Returns the number of lines that the largest card needs for its parts. Empty parts count too, so that no card moves
 * when a part fills.
 * @param {Tile[]} tiles
 */
export const linesNeeded = (tiles) => Math.max(0, ...tiles.map(({ parts }) => sum(parts.map(linesOf))));

/**
 * Divides a card's lines among its parts. If they do not suffice, tables shrink first, then the vote count moves into
 * the header, and then the last parts are dropped.
 * @param {Tile} tile
 * @param {number} available
 */
export function allotLines({ parts }, available) {
  const shown = parts
    .filter((part) => part.kind !== "tally" || part.name !== "")
    .map((part) => ({ part, lines: linesOf(part) }));
  while (sum(shown.map(({ lines }) => lines)) > Math.max(0, available)) {
    const table = shown.find(({ lines }) => lines > 1);
    const tally = shown.findIndex(({ part }) => part.kind === "tally");
    if (table && (table.lines > 2 || tally < 0)) table.lines--;
    else shown.splice(tally < 0 ? shown.length - 1 : tally, 1);
  }
  return shown.slice(0, shown.findLastIndex(({ part }) => !isEmpty(part)) + 1);
}

/** @param {CardSize} size */
export const headerHeight = ({ em, lines, isFlat }) =>
  (CARD.titleHeightEm + (lines < 0 || isFlat ? 0 : CARD.statusHeightEm)) * em;

/** @param {Tile | null} tile null for a card that uses all lines @param {CardSize} size */
export function cardHeight(tile, size) {
  const used = tile ? sum(allotLines(tile, size.lines).map(({ lines }) => lines)) : size.lines;
  const padding = (size.isFlat ? 2 : 1) * CARD.lineGapEm;
  return Math.round(headerHeight(size) + (used > 0 ? (used * CARD.lineHeightEm + padding) * size.em : 0));
}
