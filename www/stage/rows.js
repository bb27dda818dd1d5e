// The arrangement in rows: one for each node, with the logs aligned by index, as in the figures of the Raft paper.
// Messages go round the left ends of the rows, and beside many rows through a small circle of nodes. A node without a
// log stands apart, above their ways.

import { CLIENT_BASE } from "../core/types.js";
import { drawGround, labelIn, panelIn, routeIn } from "./beside-rows.js";
import { BRACKET, drawBands, drawRows, RESULT_UNDER } from "./draw-rows.js";
import { facingWays } from "./facing-rows.js";
import { cardHeight, linesWanted, partOfKind } from "./figure.js";
import { endpointBox } from "./paths.js";
import { labelLostLast } from "./lost-in-rows.js";
import { pillHeight } from "./place.js";
import { pathAlong } from "./ways.js";

/**
 * @typedef {import("./layout.js").Place} Place
 * @typedef {NonNullable<import("./layout.js").Arranged["route"]>} Route
 * @typedef {import("./place.js").Rect & {head: number, gap: number, apart: number, headings: number, margin: number,
 *   panel?: import("./beside-rows.js").Panel}} Rows the rows without the headings above them; the width of a row's head,
 *   the room between two rows, the node that has none or -1, and the room above and on the right
 */

/** Heights in em: of a row, of one of two, of one with arcs, and of the marks and headings above the rows. */
const HIGH = { least: 1.9, good: 3.5, most: 5.4, few: 7, arcs: 9.5, headings: 3.3 };
/** Between rows. Where they can spare it, a partition passes clear of the band of a group. */
const GAP = { least: 7, most: 36 };
/** On the right, for the names of groups and for callouts: so many em and px. */
const MARGIN = { em: 12.6, px: 42 };
/** The panel beside many rows: from how many, for how many nodes and clients, its width, and the margin before it. */
const PANEL = { from: 7, most: 14, w: 272, margin: 204, em: 16 };
/** Below rows without a margin, for the same words: on a phone, and elsewhere. */
const BELOW = { narrow: 112, wide: 50 };
/** The most width of two rows that face each other, in em. */
const FACING = 58;
/** On the right of rows with results, for the caption of a partition. */
const CAPTION = 160;

/**
 * @param {import("./layout.js").Room} room
 * @returns {import("./layout.js").Arranged | null}
 */
function arrange({ figure, count, clients, box, narrow, ems }) {
  const [wide, high] = [box.right - box.left, box.bottom - box.top];
  const tiles = figure.tiles.slice(0, count);
  const apart = count > 1 ? tiles.find((tile) => !partOfKind(tile, "log")) : undefined;
  const listed = tiles.filter((tile) => tile !== apart);
  const hasResults = listed.some((tile) => partOfKind(tile, "table"));
  // Two replicas face each other, and their messages go straight across.
  const isFacing = hasResults && count === 2 && !apart && box.left < 40;
  const hasMargin = wide >= 1000 && !hasResults;
  const hasPanel = hasMargin && high >= 380 && !apart && count >= PANEL.from && count + clients <= PANEL.most;
  const panel = hasPanel
    ? panelIn({ x: box.right - PANEL.w, y: box.top, w: PANEL.w, h: high }, count, clients)
    : undefined;
  const margin = panel ? PANEL.margin : hasMargin ? Math.round(MARGIN.em * ems[0]) + MARGIN.px : 0;
  const below = margin || hasResults || high < 400 ? 0 : narrow && !apart ? BELOW.narrow : BELOW.wide;
  const gutter = isFacing || panel ? 0 : narrow ? 92 : Math.max(130, Math.min(260, wide * 0.23));
  const isNamed = listed.some((tile) => partOfKind(tile, "log")?.name);

  const sized = (/** @type {number} */ em, /** @type {number} */ lines) => {
    const card = apart ? cardHeight(apart, { em, lines }) + 14 : 0;
    const headings = isNamed || !hasResults ? HIGH.headings * em : 0;
    const above = narrow ? card + headings : Math.max(card, headings);
    return { em, lines, card, headings, above, each: (high - above - below - 4 + GAP.least) / listed.length };
  };
  const wanted = apart ? linesWanted([apart]) : 0;
  const sizes = [...new Set([wanted, 0])].flatMap((lines) => ems.map((em) => sized(em, lines)));
  // The panel tells of a node what a head of one line leaves out.
  const { em, lines, card, headings, above, each } = panel
    ? sized(Math.min(PANEL.em, ems[0]), 0)
    : (sizes.find((one) => one.each - GAP.least >= HIGH.good * one.em) ?? sized(Math.min(...ems), 0));
  const under = narrow && hasResults ? RESULT_UNDER : 0;
  const most =
    ((partOfKind(figure, "arcs") ? HIGH.arcs : isFacing || (listed.length === 2 && !narrow) ? HIGH.few : HIGH.most) +
      under) *
    em;
  const spare = each - HIGH.good * em;
  const gap = isFacing
    ? Math.min(8 * em, high * 0.27)
    : Math.max(GAP.least, Math.min(GAP.most, spare * (apart ? 0.75 : 0.4)));
  const h = Math.floor(Math.min(most, (each * listed.length - GAP.least - gap * (listed.length - 1)) / listed.length));
  if (h < HIGH.least * em) return null;

  const aside = isFacing ? Math.max(0, wide - FACING * em) / 2 : 0;
  const beside = panel ? PANEL.w : hasResults && !isFacing && wide >= 1000 ? CAPTION : 0;
  const [left, right] = [box.left + gutter + aside, box.right - margin - aside - beside];
  const tall = listed.length * (h + gap) - gap;
  const top = box.top + above + (high - above - below - 4 - tall) / 2;
  const cardW = Math.min(narrow ? wide : gutter - 12, 14 * em);
  const nodes = tiles.map((tile) =>
    tile === apart
      ? { x: box.left + cardW / 2, y: (narrow ? top - above : box.top) + (card - 14) / 2, w: cardW, h: card - 14 }
      : { x: (left + right) / 2, y: Math.round(top + listed.indexOf(tile) * (h + gap) + h / 2), w: right - left, h },
  );
  const head = (narrow ? (h >= 4.6 * em ? 6.6 : 7.4) : hasResults ? 7.6 : wide < 800 || panel ? 9 : 10) * em;
  const rows = {
    x: left,
    y: top,
    w: right - left,
    h: tall,
    head,
    gap,
    apart: apart?.node ?? -1,
    headings,
    margin,
    panel,
  };
  const all = { x: left, y: top - headings, w: rows.w + (margin && BRACKET - 6), h: tall + headings };
  return {
    nodes,
    em,
    lines,
    // A mark's note may reach into the margin.
    reserved: [
      { ...all, w: rows.w + margin, h: headings / 2 },
      isFacing ? { ...all, h: headings } : all,
      ...(panel ? [panel.box] : []),
    ],
    ways: gutter ? { x: box.left + 10, y: top + 10, w: gutter - 20, h: tall - 20 } : undefined,
    // A partition crosses the ways, so that it is seen to stop messages.
    cutBox: {
      left: Math.min(left - gutter, left - 4),
      right: Math.min(box.right, right + 4),
      top: box.top,
      bottom: box.bottom,
    },
    besideGroup(members, isCallout) {
      const node = members[(members.length - 1) >> 1];
      if (isCallout && node === rows.apart) return undefined;
      // Callouts keep away from the ways on the left.
      if (isCallout && !margin) return { x: left, y: top + tall + 7, w: rows.w + 5, h: 0 };
      return { x: right + 20, y: nodes[node].y, w: 0, h: 0 };
    },
    route: panel ? routeIn(panel) : round(nodes, rows, box.left, tiles),
    label: panel ? labelIn(panel) : labelLostLast,
    ...(isFacing && facingWays(nodes, rows)),
    drawBehind(pen, scene) {
      if (panel) drawGround(pen, scene, panel);
      drawBands(pen, scene, rows);
    },
    drawNodes: (pen, scene) => drawRows(pen, scene, rows),
  };
}

/**
 * The paths round the left ends of the rows. Each sender has one upright line, and so have all messages to a hub. A
 * label stands in front of the receiver; that of a message to a hub stands in front of the sender.
 * @param {Place[]} nodes
 * @param {import("./rows.js").Rows} rows
 * @param {number} edge where the room for paths begins
 * @param {import("./figure.js").Tile[]} tiles
 * @returns {Route}
 */
function round(nodes, rows, edge, tiles) {
  const step = Math.min(9, ((rows.x - edge) * 0.2) / (3 + nodes.length / 2));
  const upright = (/** @type {number} */ place) => edge + 4 + place * step;
  const isHub = (/** @type {number} */ end) => end === rows.apart || end >= CLIENT_BASE || tiles[end].tier > 0;
  return (layout, from, to) => {
    const isRow = (/** @type {number} */ end) => end < CLIENT_BASE && end !== rows.apart;
    const hasClient = from >= CLIENT_BASE || to >= CLIENT_BASE;
    const isAtSender = !isRow(to) || (isRow(from) && isHub(to) && !isHub(from));
    const isApart = from === rows.apart || to === rows.apart;
    const place = hasClient ? 0 : isApart ? 1 : isAtSender ? 2 : 3 + (isHub(from) ? 0 : (1 + from) / 2);
    const x = upright(place);
    /** From an end to the upright line. What leaves a row and what arrives are kept apart. */
    const stub = (/** @type {number} */ end, /** @type {number} */ side) => {
      const box = /** @type {import("./paths.js").Outline} */ (endpointBox(layout, end));
      if (end === rows.apart) return [{ x, y: box.y + box.halfH }];
      if (isRow(end)) {
        // A row has room for one, two or three labels; the node apart has the third, between the others.
        const slot = pillHeight(layout) + 8;
        const slots = Math.floor((2 * box.halfH + rows.gap) / slot);
        const isMiddle = hasClient || slots < 2 || (isApart && slots > 2);
        const away = isMiddle ? 3 : Math.min(slots > 2 && rows.apart >= 0 ? slot : slot / 2, box.halfH - 9);
        const y = box.y + side * away;
        return [rows.x, x].map((at) => ({ x: at, y }));
      }
      const client = layout.clients[end - CLIENT_BASE];
      if (!layout.narrow)
        return [client.h > 3 * client.r ? client.x + client.r + 3 : box.x + box.halfW, x].map((at) => ({
          x: at,
          y: client.y + side * 4,
        }));
      const y = client.top - 9;
      return [
        { x: client.x, y: client.top },
        { x: client.x, y },
        { x, y },
      ];
    };
    // Between a client and the node apart there is no row to stand in front of.
    if (!isRow(from) && !isRow(to)) return undefined;
    const points = [...stub(from, 1), ...stub(to, -1).reverse()];
    return pathAlong(points, isAtSender ? 0 : points.length - 2, upright(3 + nodes.length / 2) + 6 - x);
  };
}

export default { arrange };
