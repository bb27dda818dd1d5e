// Gallery thumbnails in which one node, the hub, sends to all others.

import { centreOf, inflate, rectAround } from "../../www/drawing/geometry.js";
import { ellipsePositions } from "../../www/drawing/layouts/circle.js";
import { partOf } from "../../www/drawing/layouts/context.js";
import { periodColour } from "../../www/drawing/scene.js";
import { entriesOf } from "./rows.mjs";
import {
  BADGE,
  BESIDE_BADGE,
  BOUNDS,
  NODE,
  addArch,
  addArrow,
  addEntry,
  addNode,
  grid,
  newestColour,
  spread,
} from "./symbols.mjs";

/**
 * @import { Rect } from "../../www/drawing/geometry.js"
 * @import { Variant } from "../emblem.mjs"
 */

/** The maximum number of rows in a thumbnail that shows only logs. With more, the rows would be too thin. */
const ROWS_MAX = 4;

/** The box of a hub and then of the other nodes: in a row below the hub, or in two rows around it. @param {number} others @param {Rect} area */
function hubBoxes(others, area) {
  const { x, y, w, h } = inflate(area, -NODE.w / 2 - 1, -NODE.h / 2 - 1);
  const row = (count, top) => spread(x, x + w, count).map((left) => rectAround({ x: left, y: top }, NODE.w, NODE.h));
  const above = others < 4 ? 0 : Math.floor(others / 2);
  return [...row(1, above > 0 ? y + h / 2 : y), ...row(above, y), ...row(others - above, y + h)];
}

/** A leader and its followers, beside their logs. @type {Variant} */
export function leaderWithLogs(emblem) {
  const { scene, figure, count } = emblem;
  const leader = figure.tiles.find((tile) => tile.isLeader && partOf(tile, "log"));
  if (!leader || (figure.arrangement === "rows" && count <= ROWS_MAX)) return false;
  const boxes = hubBoxes(count - 1, BESIDE_BADGE);
  [...new Set([leader, ...figure.tiles])].forEach((tile, index) => addNode(emblem, tile, boxes[index]));
  for (const box of boxes.slice(1)) addArrow(scene, boxes[0], box);
  const logs = figure.tiles.map(entriesOf);
  grid(BADGE, count, Math.max(...logs.map(({ length }) => length)), 2.5).forEach((row, node) =>
    // Entries are coloured by index, because the emblem is about their order.
    row.forEach((box, index) =>
      addEntry(scene, logs[node][index] && { colour: index + 1, text: String(index + 1) }, box),
    ),
  );
  return true;
}

/** A Byzantine sender, and the other nodes in the colour of the value that each received. @type {Variant} */
export function byzantineSender(emblem) {
  const { scene, figure, past, count } = emblem;
  if (!past.messages[0]?.isForged) return false;
  const tiles = [...new Set([figure.tiles[past.messages[0].from], ...figure.tiles])];
  const tally = past.phases?.columns.flatMap(({ tallies }) => tallies).at(-1);
  const boxes = tally
    ? ellipsePositions(count, NODE, BESIDE_BADGE).map((centre) => rectAround(centre, NODE.w, NODE.h))
    : hubBoxes(count - 1, inflate(BOUNDS, -10, 0));
  scene.path(boxes.slice(1).map(centreOf), { stroke: "vote", lineWidth: 2.5, closed: true });
  for (const box of boxes.slice(1)) addArrow(scene, boxes[0], box, "bad");
  tiles.forEach((tile, index) => {
    const received = past.stamps.find(({ node }) => node === tile.node);
    addNode(emblem, tile, boxes[index], periodColour(received?.colour ?? 0));
  });
  if (!tally) return true;
  scene.rect(rectAround(centreOf(BADGE), BADGE.w, 19), { stroke: "vote", lineWidth: 2, radius: Infinity });
  grid(inflate(BADGE, -3), 1, tally.need, 3)[0].forEach((box, slot) =>
    scene.circle(centreOf(box), box.w / 2, { stroke: "vote", fill: slot < tally.voters.length ? "vote" : undefined }),
  );
  return true;
}

/** After the crash of a leader: the nodes by rank, with the first messages of the election. @type {Variant} */
export function ranks(emblem) {
  const { scene, figure, frame, past, count } = emblem;
  if (!figure.tiles.some(({ isLeader }) => isLeader) || frame.nodes.every(({ status }) => status !== "down"))
    return false;
  const boxes = grid(BOUNDS, 2, count, 8, 19)[1].map((box) => ({ ...box, y: box.y + 4 }));
  for (const { from, to, isLost } of past.messages.filter(({ sent }) => sent === past.messages[0].sent))
    addArch(scene, boxes[from], boxes[to], 12 * Math.abs(to - from), isLost ? "bad" : "ink");
  for (const tile of figure.tiles) addNode(emblem, tile, boxes[tile.node], periodColour(newestColour(tile)));
  return true;
}
