// Nodes as discs on a circle, for figures whose subject lies between the nodes.

import { angleOf, centreOf, curve, polar, range, rectAround } from "../../geometry.js";
import { addCallouts } from "../../parts/callouts.js";
import { addOutline, groupTile } from "../../parts/card.js";
import { addClients } from "../../parts/clients.js";
import { addCuts } from "../../parts/cuts.js";
import { statusTexts } from "../../parts/header.js";
import { addMessages } from "../../parts/messages.js";
import { createNetwork } from "../../parts/network.js";
import { isOfPresentStep } from "../../parts/focus.js";
import { initials } from "../../node-name.js";
import { addTraces, visibleTraces } from "../../parts/traces.js";
import { periodColour } from "../../scene.js";
import { ROUTE } from "../../sizes.js";
import { DISC } from "../../sizes/panel.js";
import { bent, curvedRouter } from "../routes.js";

/**
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Context } from "../context.js"
 * @typedef {{centre: Point, radius: number}} Circle
 */

/** The angle after a number of turns, clockwise from the top. @param {number} turns */
export const clockAngle = (turns) => 2 * Math.PI * (turns - 0.25);

/** @type {(circle: Circle, count: number, diameter: number) => Rect[]} */
export const discsOn = ({ centre, radius }, count, diameter) =>
  range(count).map((node) => rectAround(polar(centre, clockAngle(node / count), radius), diameter));

/** A curve between the edges of two discs. @type {(from: Point, to: Point, radius: number, bend: number) => Point[]} */
export function curveBetweenDiscs(from, to, radius, bend) {
  const [, control] = bent(from, to, bend);
  return curve(polar(from, angleOf(from, control), radius), control, polar(to, angleOf(to, control), radius));
}

/**
 * Adds the discs, and the clients, callouts, cuts and messages.
 * @param {Context} context
 * @param {number[]} colours by node
 * @param {(hops: number) => number} bendOf the bend of a route to the node that lies so many hops clockwise
 * @param {Point[][]} [avoid] paths that callouts should keep off
 */
export function addDiscFigure(context, colours, bendOf, avoid = []) {
  const { tiles, count } = context;
  const curved = curvedRouter(context);
  const network = createNetwork(context, (from, to) => {
    const [a, b] = [tiles[from], tiles[to]];
    if (!a || !b || a === b) return curved(from, to);
    const bend = bendOf((to - from + count) % count);
    return { points: curveBetweenDiscs(centreOf(a), centreOf(b), (a.w + ROUTE.endGap) / 2, bend) };
  });
  context.figure.tiles.forEach((tile) => groupTile(context, tile, () => addDisc(context, tile, colours[tile.node])));
  addClients(context);
  addCallouts(context, { avoid: [...network.busyPaths, ...avoid], anchorOf: ({ node }) => tiles[node] });
  const barriers = addCuts(context, network);
  addMessages(context, network, { barriers });
  const traces = context.figure.traces.filter((trace) => trace.kind === "lost" || isOfPresentStep(trace));
  addTraces(context, visibleTraces(context, network, traces), barriers);
  return context;
}

/** @type {(context: Context, tile: import("../../../../crates/web/types/picture.js").Tile, period: number) => void} */
function addDisc(context, tile, period) {
  const { scene, frame, measurer, small } = context;
  const [box, { status }] = [context.tiles[tile.node], frame.nodes[tile.node]];
  const [{ x, y }, { w }] = [centreOf(box), box];
  const inverted = tile.isByzantine ? "bad" : tile.isLeader && "ink";
  addOutline(context, tile.node, box, { radius: w, fill: inverted || periodColour(period) });
  const [size, maxWidth] = [Math.min(small, DISC.statusSize), DISC.statusShare * w];
  /** @type {import("../../scene.js").TextStyle} */
  const style = { size, align: "center", colour: status === "down" ? "bad" : inverted ? "bg" : "ink" };
  const text = w > 4.5 * size && measurer.firstFitting(statusTexts(context, tile), style, maxWidth);
  scene.text(
    initials(frame, tile.node),
    { x, y: text ? y - 0.12 * w : y },
    { ...style, size: Math.max(size, DISC.nameShare * w), weight: 700 },
  );
  if (text) scene.text(text, { x, y: y + 0.17 * w }, { ...style, maxWidth });
  else if (status !== "up")
    scene.icon(status === "down" ? "cross" : "pause", { x: box.x + w, y: box.y }, DISC.icon, {
      stroke: "bad",
      lineWidth: 2,
    });
}
