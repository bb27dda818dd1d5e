// Chooses the boxes of the sites and of their members. The sites stand in one or two columns beside a gutter for
// messages. Only as a last resort are nodes mere chips, in any number of columns.

import { CLIENT_BASE } from "../../../core/types.js";
import { centreOf, clamp, range, sum } from "../../geometry.js";
import { cardHeight, linesNeeded } from "../../parts/card-size.js";
import { SITE, SITE_FORMS } from "../../sizes/sites.js";
import { firstFit } from "../../variants.js";

/**
 * @import { Tile } from "../../../../crates/web/types/picture.js"
 * @import { Rect } from "../../geometry.js"
 * @import { ClientBox } from "../clients.js"
 * @import { Space, TileBox } from "../context.js"
 * @typedef {{form: keyof typeof SITE_FORMS, lines: number, em: number, columns: number, slackEm?: number}} Variant
 *   `slackEm` is added to the height of a row
 * @typedef {Rect & {members: number[], row: number, side: number}} SiteBox `side` is 1 if the gutter is on the right,
 *   -1 if on the left, and 0 for a box below the gutter
 * @typedef {NonNullable<ReturnType<typeof place>>} Grid
 */

const LINES_MAX = 3;

/**
 * Returns the tile without its tally part, because in this layout votes are shown only as a count in the header.
 * @param {Tile} tile @returns {Tile}
 */
export const withoutTally = (tile) => ({ ...tile, parts: tile.parts.filter(({ kind }) => kind !== "tally") });

/** @param {Tile[]} tiles @returns {Iterable<Pick<Variant, "form" | "lines">>} */
function* forms(tiles) {
  if (tiles.length === 0) return;
  // Tables and tracks are best read at the full width of a card.
  const hasWideParts = tiles.some(({ parts }) => parts.some(({ kind }) => kind !== "log"));
  for (let lines = clamp(linesNeeded(tiles), 1, LINES_MAX); lines > 0; lines--) {
    if (hasWideParts) yield { form: "stacked", lines };
    yield { form: "row", lines };
  }
  yield { form: "thin", lines: 1 };
}

/** @param {Space} space @param {number} count of boxes @returns {Iterable<Variant>} */
function* variants({ figure, fontSizes, isNarrow, minFontSize }, count) {
  const choices = (isNarrow ? [1, 2] : [2, 1]).filter((columns) => columns <= count);
  for (const form of forms(figure.tiles.map(withoutTally)))
    for (const columns of choices)
      for (const em of fontSizes) for (const slackEm of SITE.slacksEm) yield { ...form, em, columns, slackEm };
  for (const columns of [...choices, ...range(count + 1).slice(3)])
    yield { form: "chip", lines: 0, em: minFontSize, columns };
}

/** @param {Space} space @param {Rect} area @param {Variant} variant */
function widthsOf({ isNarrow }, area, { em, columns }) {
  const { minEm, narrowEm, maxEm, chipsEm } = SITE.gutter;
  const gutters = Math.max(1, columns - 1);
  const least = (columns > 2 ? chipsEm : isNarrow ? narrowEm : minEm) * em;
  const w = Math.min(SITE.maxWidthEm * em, (area.w - gutters * least) / columns);
  const gutter = Math.min(maxEm * em, (area.w - columns * w) / gutters);
  return { w, gutter, left: centreOf(area).x - (columns * w + gutters * gutter) / 2 };
}

/**
 * Returns the gap between two members (nodes or clients) of a site.
 * @param {Pick<Variant, "form" | "em" | "slackEm">} variant
 */
export const gapOf = ({ form, em, slackEm = 0 }) => (SITE_FORMS[form].gapEm + slackEm / 4) * em;

/** The members' boxes, relative to the corner of their site. @param {Space} space @param {number[]} members @param {number} width @param {Variant} variant */
function stack({ figure }, members, width, { form, lines, em, slackEm = 0 }) {
  const { titleEm, cardEm, clientEm, gapEm } = SITE_FORMS[form];
  const [padding, gap] = [SITE.paddingEm * em, gapOf({ form, em, slackEm })];
  const w = form === "chip" ? SITE.chipWidthEm * em : width - 2 * padding;
  const perLine = Math.max(1, Math.floor((width - 2 * padding + gap) / (w + gap)));
  const rowHeight =
    Math.max(cardEm + (form === "row" ? slackEm : 0), lines * SITE.partLineEm + (lines > 1 ? gapEm : 0)) * em;
  const heightOf = (/** @type {Tile} */ tile) =>
    form === "stacked"
      ? cardHeight(null, { em, lines: Math.min(lines, linesNeeded([withoutTally(tile)])), isFlat: true })
      : rowHeight;
  let [y, bottom] = [0, titleEm * em - gap];
  const rects = members.map((member, index) => {
    const h = member < CLIENT_BASE ? heightOf(figure.tiles[member]) : clientEm * em;
    // Space is kept for a full card, so that nothing moves when a node changes its role.
    const kept = member < CLIENT_BASE && form === "stacked" ? cardHeight(null, { em, lines, isFlat: true }) : h;
    if (index % perLine === 0) [y, bottom] = [bottom + gap, bottom + gap + kept];
    return { x: padding + (index % perLine) * (w + gap), y, w, h };
  });
  return { rects, h: bottom + padding + (members.length === 0 ? gap + rowHeight : 0) };
}

/** @param {Space} space @param {Rect} area @param {number[][]} groups @param {Variant} variant */
function place(space, area, groups, variant) {
  const { form, lines, em, columns } = variant;
  const { w, gutter, left } = widthsOf(space, area, variant);
  if (w < SITE_FORMS[form].minWidthEm * em) return null;
  const stacks = groups.map((members) => stack(space, members, w, variant));
  const rows = Math.ceil(groups.length / columns);
  const heights = range(rows).map((row) =>
    Math.max(...stacks.slice(row * columns, (row + 1) * columns).map(({ h }) => h)),
  );
  const spare = area.h - sum(heights);
  // Rows grow only if a callout still has space.
  const reserveEm = variant.slackEm ? SITE.calloutEm : 0;
  if (spare < ((rows - 1) * SITE_FORMS[form].rowGapEm + reserveEm) * em) return null;
  if (rows === 1) heights[0] += Math.min(spare, SITE.maxSpareEm * em);
  const rowGap = Math.min(SITE.maxRowGapEm * em, spare / Math.max(1, rows - 1));
  const top = centreOf(area).y - (sum(heights) + (rows - 1) * rowGap) / 2;
  /** @type {{tiles: TileBox[], clients: ClientBox[]}} */
  const { tiles, clients } = { tiles: [], clients: [] };
  /** @type {SiteBox[]} */
  const boxes = groups.map((members, index) => {
    const [row, column] = [Math.floor(index / columns), index % columns];
    const isBelow = groups.length === 3 && columns === 2 && row === 1;
    const x = left + (isBelow ? 0.5 : column) * (w + gutter);
    const y = top + sum(heights.slice(0, row)) + row * rowGap;
    const drop = form === "chip" ? 0 : heights[row] - stacks[index].h;
    stacks[index].rects.forEach((rect, rank) => {
      const [member, box] = [members[rank], { ...rect, x: x + rect.x, y: y + rect.y }];
      if (member < CLIENT_BASE) tiles[member] = { ...box, lines, isFlat: true };
      else clients[member - CLIENT_BASE] = { ...box, y: box.y + drop, radius: Math.min(box.h / 2, 1.1 * em) };
    });
    return { x, y, w, h: heights[row], members, row, side: isBelow ? 0 : column === 0 ? 1 : -1 };
  });
  return { ...variant, boxes, tiles, clients, gutter, rowGap, isAbridged: form === "thin" || form === "chip" };
}

/**
 * @param {Space} space
 * @param {number[][]} groups the members of each box
 * @param {(variant: Variant) => Rect} areaOf
 */
export const chooseGrid = (space, groups, areaOf) =>
  firstFit(variants(space, groups.length), (variant) => place(space, areaOf(variant), groups, variant));
