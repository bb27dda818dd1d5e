// The panel beside many rows, whose ways would be a tangle: the messages travel in a small circle of nodes. Below it
// stand the figure's tally, or else a candidate's, and the summary of one node.

import { CLIENT_BASE } from "../core/types.js";
import { colourOfPeriod } from "../lib/theme.js";
import { isLeader, partOfKind } from "./figure.js";
import { isInConflict } from "./log-columns.js";
import { pathBetween, pointAt } from "./paths.js";
import { circle, font, paint, roundRect, textWidth, write } from "./pen.js";
import { giveLabels, pillOf } from "./place.js";
import { pathAlong } from "./ways.js";

/**
 * @typedef {import("./pen.js").Context} Context
 * @typedef {import("./place.js").Placed} Placed
 * @typedef {import("./place.js").Rect} Rect
 * @typedef {import("./scene.js").Scene} Scene
 * @typedef {{endpoint: number, x: number, y: number, rect: Rect}} Dot
 * @typedef {{box: Rect, dots: Dot[], r: number}} Panel
 */

const PAD = 10;
/** The heights of the tally and of the summary. */
const [TALLY, SUMMARY] = [66, 84];
/** The two directions of a link lie so far beside its middle. */
const ASIDE = 3;
/** With more messages than this, only the next one and those that are pointed at have a label. */
const LABELS_MAX = 3;
/** Among more ways than this, no label finds a place between them. */
const WAYS_MAX = 6;

/**
 * @param {Rect} box
 * @param {number} nodes
 * @param {number} clients
 * @returns {Panel}
 */
export function panelIn(box, nodes, clients) {
  const high = box.h - TALLY - SUMMARY - PAD;
  const size = Math.min(box.w, high) - 2 * PAD;
  const r = Math.min(21, size / (nodes + clients + 2));
  const dots = Array.from({ length: nodes + clients }, (_, place) => {
    const [angle, reach] = [(2 * Math.PI * place) / (nodes + clients), size / 2 - r];
    const [x, y] = [box.x + box.w / 2 + reach * Math.sin(angle), box.y + PAD + high / 2 - reach * Math.cos(angle)];
    const endpoint = place < nodes ? place : CLIENT_BASE + place - nodes;
    return { endpoint, x, y, rect: pillOf({ x, y, w: 2 * r, h: 2 * r }) };
  });
  return { box, dots, r };
}

/** @param {Panel} panel @returns {NonNullable<import("./layout.js").Arranged["route"]>} */
export const routeIn =
  ({ dots, r }) =>
  (_, from, to) => {
    const [a, b] = [from, to].map((end) => /** @type {Dot} */ (dots.find(({ endpoint }) => endpoint === end)));
    // A message to oneself goes towards the middle and back.
    const aim = a === b ? dots[(dots.indexOf(a) + (dots.length >> 1)) % dots.length] : b;
    const angle = Math.atan2(aim.y - a.y, aim.x - a.x);
    const point = (/** @type {Dot} */ { x, y }, /** @type {number} */ along, aside = ASIDE) => ({
      x: x + along * Math.cos(angle) - aside * Math.sin(angle),
      y: y + along * Math.sin(angle) + aside * Math.cos(angle),
    });
    return pathAlong([point(a, r), ...(a === b ? [point(a, 4 * r, 0), point(a, r, -ASIDE)] : [point(b, -r)])], 0);
  };

/** @param {Panel} panel @returns {typeof giveLabels} */
export const labelIn =
  ({ dots }) =>
  (placed, input) => {
    const arriving = placed.filter(({ lost }) => !lost);
    const isFew = arriving.length <= LABELS_MAX;
    const named = arriving.filter(({ id, isNext }) => isFew || isNext || input.wanted.has(id));
    const others = placed.filter((one) => !named.includes(one)).map((one) => pillOf({ ...one, w: 18, h: 18 }));
    const kept = input.obstacles.filter((rect) => !input.layout.reserved?.includes(rect));
    const obstacles = [...kept, ...dots.map(({ rect }) => rect)];
    const moved = new Map();
    // A label covers another message's way, and then its dot, only where it has no other place.
    for (const more of [[...others, ...waysBeside(arriving, named, input.layout)], others, []]) {
      const taken = named.filter(({ text }) => text !== "").map(pillOf);
      const bare = named.filter(({ text }) => text === "");
      for (const [id, by] of giveLabels(bare, { ...input, obstacles: [...obstacles, ...more, ...taken] }))
        moved.set(id, by);
    }
    return moved;
  };

/**
 * Points along the ways of a few messages, but for the links on which a label is to stand.
 * @param {Placed[]} arriving
 * @param {Placed[]} named
 * @param {import("./layout.js").Layout} layout
 * @returns {Rect[]}
 */
function waysBeside(arriving, named, layout) {
  if (arriving.length > WAYS_MAX) return [];
  return arriving.flatMap(({ from, to, kind }) => {
    const path = pathBetween(layout, from, to, kind);
    if (!path || named.some((one) => [one.from, one.to].every((end) => end === from || end === to))) return [];
    const count = Math.ceil(path.length / 16);
    return Array.from({ length: count }, (_, place) => ({ ...pointAt(path, place / count), w: 0, h: 0 }));
  });
}

/** The panel's ground, which lies under the ways. @param {Context} pen @param {Scene} scene @param {Panel} panel */
export function drawGround(pen, { colours }, { box }) {
  roundRect(pen, box.x, box.y, box.w, box.h, 12);
  paint(pen, colours.panel, colours.line, 1.5);
}

/** A node's entries that are in conflict. @param {import("./figure.js").Tile} tile */
const conflictsOf = (tile) => partOfKind(tile, "log")?.cells.filter(isInConflict) ?? [];

/** The node that the user points at, or else one with a conflict, or else a hub. @param {Scene} scene */
export function focusOf({ figure: { tiles }, look }) {
  const chosen = [look.hoveredNode, look.selectedNode].find((node) => node >= 0 && node < tiles.length);
  return (
    chosen ?? (tiles.find((tile) => conflictsOf(tile).length > 0) ?? tiles.find(({ tier }) => tier > 0))?.node ?? 0
  );
}

/** The latest period that has a leader, or else 0. @param {Scene} scene */
export const periodLed = ({ figure: { tiles }, frame: { nodes } }) =>
  Math.max(0, ...nodes.map((node, at) => (isLeader(tiles[at], node) ? node.view.period : 0)));

/** @param {Context} pen @param {Scene} scene @param {Panel} panel */
export function drawPanel(pen, scene, { box, dots, r }) {
  const { frame, figure, layout, colours } = scene;
  const focus = focusOf(scene);
  const period = periodLed(scene);
  if (period > 0 && scene.look.words.period) {
    const [text, size] = [`${scene.look.words.period} ${period}`, layout.small];
    roundRect(pen, box.x + PAD, box.y + PAD, textWidth(pen, text, font(size)) + 12, 1.6 * size, 5);
    paint(pen, colourOfPeriod(colours, period), colours.soft, 1);
    write(pen, text, box.x + PAD + 6, box.y + PAD + 0.8 * size, { size, colour: colours.ink });
  }
  for (const { endpoint, x, y } of dots) {
    const node = frame.nodes[endpoint];
    const isDown = node?.status === "down";
    const leads = node && isLeader(figure.tiles[endpoint], node);
    circle(pen, x, y, r);
    const line = endpoint === focus ? colours.append : node && !isDown ? colours.ink : colours.soft;
    paint(pen, leads ? colours.ink : colours.panel, line, endpoint === focus ? 3.5 : 1.4, isDown ? [4, 4] : []);
    const { name } = node ?? frame.clients[endpoint - CLIENT_BASE];
    const colour = leads ? colours.bg : isDown ? colours.bad : colours.ink;
    write(pen, name, x, y, { size: layout.small, weight: 700, colour, align: "center", room: 2 * r - 4 });
  }
  const summary = { x: box.x + PAD, y: box.y + box.h - PAD - SUMMARY, w: box.w - 2 * PAD, h: SUMMARY };
  const candidate = figure.tiles.find((tile) => tile.tier > 0 && !isLeader(tile, frame.nodes[tile.node]));
  const own = candidate && partOfKind(candidate, "tally");
  // Without its node's name, a candidate's count would pass for the leader's.
  const tally =
    partOfKind(figure, "tally") ?? (own && { ...own, name: `${frame.nodes[candidate.node].name} · ${own.name}` });
  if (tally?.cells.length) drawCount(pen, scene, tally, { ...summary, y: summary.y - TALLY - 6, h: TALLY });
  drawSummary(pen, scene, focus, summary);
}

/** @param {Context} pen @param {Scene} scene @param {import("./figure.js").Part} tally @param {Rect} box */
function drawCount(pen, { frame, layout: { small }, colours, look }, { name, size, cells }, { x, y, w }) {
  const colour = cells.length >= size ? colours.ok : colours.client;
  const count = look.words.of(cells.length, size);
  const counted = write(pen, count, x + w - 4, y + 12, { size: small, weight: 700, colour, align: "right" });
  write(pen, name, x + 4, y + 12, { size: small, colour: colours.ink, room: w - counted - 16 });
  const places = Math.max(size, cells.length);
  const apart = Math.min(35, w / places);
  for (let place = 0; place < places; place++) {
    const [cell, at] = [cells[place], x + w / 2 + (place - (places - 1) / 2) * apart];
    circle(pen, at, y + 42, apart / 2 - 2);
    paint(pen, cell ? colour : null, cell ? null : colours.soft, 1.3, [2, 3]);
    const style = { size: small - 1, weight: 700, colour: colours.bg, room: apart - 6 };
    if (cell) write(pen, frame.nodes[cell.at].name, at, y + 42, { ...style, align: "center" });
  }
}

/** @param {Context} pen @param {Scene} scene @param {number} node @param {Rect} box */
function drawSummary(pen, { frame, figure, layout: { small, em }, colours, look: { words } }, node, { x, y, w, h }) {
  const { name, status, view, card } = frame.nodes[node];
  const tile = figure.tiles[node];
  const conflicts = conflictsOf(tile);
  const lower = partOfKind(tile, "log")?.size ?? 0;
  const range = [...new Set([conflicts[0]?.at, conflicts.at(-1)?.to ?? 0])].map((index) => index - lower).join("–");
  const activity = status === "down" ? "" : (tile.status ?? card.activity);
  roundRect(pen, x, y, w, h, 9);
  paint(pen, null, colours.append, 2.5);
  [
    `${name} ${status === "down" ? words.down : view.role}${words.period && view.period > 0 ? ` · ${words.period} ${view.period}` : ""}`,
    partOfKind(tile, "log")?.note || view.badges.slice(0, 3).join(" · "),
    conflicts.length > 0 ? words.t("rows.conflict", { range }) : activity === view.role ? "" : activity,
  ].forEach((text, line) => {
    const colour = line < 2 ? colours.ink : conflicts.length > 0 ? colours.bad : colours.soft;
    const style = { size: line === 0 ? em : small, weight: line === 0 ? 700 : 400, colour, room: w - 2 * PAD };
    write(pen, text, x + PAD, y + h / 2 + ((line - 1) * (h - 10)) / 3, style);
  });
}
