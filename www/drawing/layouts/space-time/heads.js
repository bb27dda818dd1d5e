// Positions the lanes and their heads, the node or client drawn at the start of each lane. Clients come first, as in
// the papers.

import { range, rectAround } from "../../geometry.js";
import { cardHeight } from "../../parts/card-size.js";
import { hasRoomForNames } from "../../parts/header.js";
import { LANE_HEAD as HEAD, VALUE_BAND } from "../../sizes/lanes.js";
import { firstFit } from "../../variants.js";
import { partOf } from "../context.js";
import { hasManyStamps } from "./stamps.js";
import { hasBands, laneOffsets } from "./value-bands.js";

/**
 * @import { Space } from "../context.js"
 * @typedef {{em: number, lines: number, rows: number}} Variant a head has its status if `lines` is 0, and only its name
 *   if -1. The heads of vertical lanes take turns among so many `rows`
 */

/**
 * Returns true if the cards at the start of the lanes may have a status line. A card with a custom name is wide anyway,
 * so it has room to say “crashed”.
 * @param {Space} space
 */
const hasStatus = ({ figure, clients }) =>
  clients.length > 0 || figure.names?.some(Boolean) || figure.tiles.some(({ status }) => status[0]);

/** @param {Space} space @returns {number[]} */
const hiddenOf = ({ hidesIdleNodes, data }) => (hidesIdleNodes && data?.idle) || [];

/** The nodes that have a lane, ordered by tier. @param {Space} space */
function orderOf(space) {
  const { tiles } = space.figure;
  const shown = range(space.frame.nodes.length).filter((node) => !hiddenOf(space).includes(node));
  return shown.sort((a, b) => tiles[a].tier - tiles[b].tier);
}

/** For each node, the position of its lane among the lanes; 0 for a hidden node. @param {Space} space */
function ranksOf(space) {
  const order = orderOf(space);
  return space.frame.nodes.map((_, node) => Math.max(0, order.indexOf(node)));
}

/** The distance of each lane from the first. @param {Space} space @param {number} spacing @param {number} breadth of a head or band */
function busyOffsets(space, spacing, breadth) {
  const order = orderOf(space);
  // In free play, any two nodes may yet exchange a message.
  if (!hasBands(space.data) || space.data.isLive) return order.map((_, rank) => rank * spacing);
  return laneOffsets(space.data, order, spacing, Math.min(spacing, breadth + HEAD.gap));
}

/**
 * Returns, in free play, the number of lanes at the bottom that show nothing but faults, or 0 if there are fewer than
 * `HEAD.minIdle`.
 * @param {Space} space
 */
function idleCount(space) {
  /** @type {ReturnType<typeof import("./query.js").querySpaceTime>} */
  const diagram = space.data;
  if (!diagram?.isLive || diagram.phases || space.isNarrow || diagram.messages.length === 0) return 0;
  const marks = [...diagram.stamps, ...diagram.bars.filter(({ kind }) => kind !== "fault")];
  const busy = new Set([...diagram.messages.flatMap(({ from, to }) => [from, to]), ...marks.map(({ node }) => node)]);
  const idle = space.count - 1 - Math.max(HEAD.minIdle - 1, ...ranksOf(space).filter((_, node) => busy.has(node)));
  return idle < HEAD.minIdle ? 0 : idle;
}

/** @param {Space} space @param {number} em */
const widestName = ({ frame, measurer }, em) =>
  Math.max(...frame.nodes.map(({ name }) => measurer.width(name, { size: em, weight: 700 })));

/** @param {Space} space @param {Variant} variant */
function verticalLanes(space, variant) {
  const { count, clients, width, height } = space;
  const { em, lines, rows } = variant;
  const available = width - HEAD.gap;
  const clientPitch = Math.min(HEAD.phoneClient, available / (count / HEAD.clientShare + clients.length));
  const usual = (hasStatus(space) ? HEAD.phoneEm : HEAD.nameEm) * em;
  const snug = Math.max(HEAD.nameEm * em, widestName(space, em) + VALUE_BAND.namePaddingEm * em);
  const forNodes = available - clients.length * clientPitch;
  const w = rows > 1 ? snug : Math.min(hasBands(space.data) ? snug : usual, forNodes / count - HEAD.gap);
  // Heads that are wider than their lanes need room beside the outer lanes.
  const spacing = rows > 1 ? (forNodes - w) / (count - 1) : forNodes / count;
  if (rows > 1 && spacing < Math.max(HEAD.minStaggeredEm * em, (w + HEAD.gap) / rows)) return null;
  const h = cardHeight(null, variant);
  if (w < (lines < 0 ? HEAD.minNameEm : HEAD.minStatusEm) * em || !hasRoomForNames(space, w, em)) return null;
  const top = HEAD.margin + rows * (h + HEAD.gap) - HEAD.gap;
  const bounds = { x: HEAD.gap / 2, y: top, w: available, h: height - top - HEAD.margin };
  return { w, h, bounds, spacing, clientPitch, start: bounds.x, inset: (forNodes - count * spacing) / 2 };
}

/** @param {Space} space @param {number} em */
function headWidth(space, em) {
  const { figure, measurer, width } = space;
  if (!hasStatus(space)) return HEAD.nameEm * em;
  const isShort = figure.tiles.every(({ status }) =>
    measurer.fits(status[0] ?? "", { size: em }, HEAD.slimStatusEm * em),
  );
  const needsLength = space.data && (space.data.phases || hasManyStamps(space.data));
  const needed = Math.min(HEAD.wideEm * em, widestName(space, em) + HEAD.namePaddingEm * em);
  if (hasBands(space.data)) return needed;
  return Math.max(needed, (width < HEAD.slimBelow || (isShort && needsLength) ? HEAD.slimEm : HEAD.wideEm) * em);
}

/** @param {Space} space @param {Variant} variant @param {{count: number, pitch: number}} idle */
function horizontalLanes(space, variant, idle) {
  const { figure, clients, width, height } = space;
  const count = space.count - idle.count;
  const { em } = variant;
  const [w, h] = [headWidth(space, em), cardHeight(null, variant)];
  const bounds = { x: HEAD.margin + w, y: HEAD.margin / 2, w: width - w - 2 * HEAD.margin, h: height - HEAD.margin };
  const titles =
    clients.length > 0
      ? HEAD.titlesEm.clients
      : HEAD.titlesEm[height < HEAD.lowBelow || idle.count > 0 ? "low" : "usual"];
  const shares = count + HEAD.clientShare * clients.length;
  const even = (bounds.h - idle.count * idle.pitch - (titles + HEAD.timesEm) * em) / shares;
  // The outer lanes need less than half a spacing on their outer sides, and the lanes move apart to use the rest.
  const spare = (/** @type {number} */ neededEm) => Math.max(0, even / 2 - Math.max(h / 2, neededEm * em));
  const hasTallies = clients.length === 0 && figure.tiles.some((tile) => partOf(tile, "tally"));
  const [above, below] = [
    clients.length > 0 ? 0 : spare(HEAD.aboveEm),
    spare(hasTallies ? HEAD.belowTallyEm : HEAD.belowEm),
  ];
  const gaps = Math.max(1, clients.length > 0 ? shares : count - 1);
  const extra = idle.count > 0 ? 0 : Math.min(HEAD.maxSpread * even, (above + below) / gaps);
  const spacing = even + extra;
  if (spacing < h + HEAD.gap) return null;
  const lift = clients.length > 0 ? 0 : extra / 2 + (extra * gaps * above) / (above + below || 1);
  const start = bounds.y + titles * em - lift;
  return { w, h, bounds, spacing, clientPitch: HEAD.clientShare * spacing, start, inset: 0 };
}

/** @param {Space} whole */
export function placeHeads(whole) {
  const hidden = hiddenOf(whole);
  const space = { ...whole, count: whole.count - hidden.length };
  const { isNarrow, fontSizes, width } = space;
  // A value band already shows its node's state, so the node's card needs no status line.
  const variants = (hasStatus(space) && !hasBands(space.data) ? [0, -1] : [-1]).flatMap((lines) =>
    fontSizes.map((em) => ({ em, lines, rows: 1 })),
  );
  if (isNarrow && space.count > 1) variants.push({ em: Math.min(...fontSizes), lines: -1, rows: 2 });
  const busyCount = space.count - idleCount(space);
  return firstFit(variants, (variant) => {
    const idle = { count: space.count - busyCount, pitch: cardHeight(null, { ...variant, lines: -1 }) + 1 };
    const lanes = isNarrow ? verticalLanes(space, variant) : horizontalLanes(space, variant, idle);
    if (!lanes || (space.clients.length > 0 && lanes.clientPitch < HEAD.minClientPitch)) return null;
    const { w, h, bounds, spacing, clientPitch, start, inset } = lanes;
    /** @type {(v: number, length: number) => import("../../geometry.js").Point} */
    const centre = (v, length) => (isNarrow ? { x: v, y: HEAD.margin + h / 2 } : { x: HEAD.margin + length / 2, y: v });
    const clientLanes = space.clients.map((_, client) => Math.round(start + (client + 0.5) * clientPitch));
    const ranks = ranksOf(space);
    const offsets = busyOffsets(space, spacing, isNarrow ? Math.max(w, VALUE_BAND.maxLanes * spacing) : h);
    const offsetOf = (/** @type {number} */ rank) =>
      rank < busyCount ? spacing / 2 + offsets[rank] : busyCount * spacing + (rank - busyCount + 0.5) * idle.pitch;
    const nodes = ranks.map((rank) => Math.round(start + clientLanes.length * clientPitch + inset + offsetOf(rank)));
    const radius = Math.min(HEAD.clientRadius, clientPitch / 2 - 1);
    const clientWidth = width < HEAD.slimBelow ? 2 * radius : w;
    const tiles = nodes.map((v, node) => {
      const lines = ranks[node] < busyCount ? variant.lines : -1;
      const box = rectAround(centre(v, w), w, cardHeight(null, { ...variant, lines }));
      return { ...box, y: box.y + (ranks[node] % variant.rows) * (h + HEAD.gap), lines };
    });
    const clients = clientLanes.map((v) => ({
      ...rectAround(centre(v, clientWidth), clientWidth, 2 * radius),
      radius,
    }));
    return { em: variant.em, tiles, clients, bounds, spacing, nodes, clientLanes, hidden };
  });
}
