// The panel beside many rows: a small circle of nodes in which the messages travel, a tally, and a summary of one node.

import { CLIENT_BASE } from "../../../core/types.js";
import { angleOf, centreOf, inflate, polar, range, rectAround } from "../../geometry.js";
import { periodTexts } from "../../parts/header.js";
import { initials } from "../../node-name.js";
import { LAYER, periodColour } from "../../scene.js";
import { CARD, CELL, DASH } from "../../sizes.js";
import { ROWS_PANEL, ROWS_ROUTE } from "../../sizes/rows.js";
import { focusOf, partOf } from "../context.js";
import { isInConflict, spanText } from "./content.js";

/**
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Row } from "./content.js"
 * @import { RowsContext } from "./rows.js"
 */

/** The maximum number of routes that labels try to avoid. With more, no label would find a free position. */
const AVOIDED_MAX = 6;
/**
 * The outline that visually links the summary of a node with that node's row and disc.
 * @type {import("../../scene.js").Style}
 */
const HIGHLIGHT = { stroke: "append", lineWidth: 3, radius: CARD.radius };

/** The row that the reader points at or has selected. @param {RowsContext} context */
export const pointedRow = (context) =>
  context.rows.find(({ node }) => focusOf(context, node).isHovered) ??
  context.rows.find(({ node }) => focusOf(context, node).isSelected);

/** @param {RowsContext} context @returns {import("../routes.js").Router} the routes between the discs */
export function addPanel(context) {
  const { scene, bounds, rows, count, clients, leaderPeriod, small } = context;
  const { width, padding, tallyHeight, summaryHeight, maxRadius } = ROWS_PANEL;
  const box = { ...bounds, x: bounds.x + bounds.w - width, w: width };
  scene.group({ key: "panel", role: "panel", layer: LAYER.background }, () =>
    scene.rect(box, { radius: CARD.radius, fill: "panel", stroke: "line", lineWidth: 1.5 }),
  );
  const inner = inflate(box, -padding);
  const ring = { ...inner, h: inner.h - tallyHeight - summaryHeight };
  const total = count + clients.length;
  const diameter = Math.min(ring.w, ring.h - padding);
  const radius = Math.min(maxRadius, diameter / (total + 2));
  const centres = range(total).map((index) =>
    polar(centreOf(ring), ((2 * index) / total - 0.5) * Math.PI, diameter / 2 - radius),
  );
  const summarised =
    pointedRow(context) ??
    rows.find(({ entries }) => entries.some(isInConflict)) ??
    rows.find(({ tile }) => tile.isHub) ??
    rows[0];
  centres.forEach((centre, index) => addDisc(context, index, centre, radius, index === summarised.node));
  scene.label({
    key: "panel period",
    texts: leaderPeriod > 0 ? periodTexts(context, leaderPeriod) : [],
    style: {
      size: small,
      fill: periodColour(leaderPeriod),
      stroke: "soft",
      radius: CELL.radius,
      paddingX: CARD.chipPadding,
      paddingY: 2,
    },
    positions: (size) => [centreOf({ ...inner, ...size })],
  });
  const footer = { ...inner, y: ring.y + ring.h, h: tallyHeight + summaryHeight };
  scene.placer.reserve(footer);
  addCount(context, { ...footer, h: tallyHeight - padding });
  addSummary(context, summarised, { ...footer, y: footer.y + tallyHeight, h: summaryHeight });

  /** @param {{from: number, to: number}} link */
  const pathOf = ({ from, to }) => {
    const [a, b] = [from, to].map((end) => centres[end < CLIENT_BASE ? end : count + end - CLIENT_BASE]);
    const angle = angleOf(a, a === b ? centreOf(ring) : b);
    const turn = ROWS_ROUTE.offset / radius;
    const start = polar(a, angle + turn, radius);
    // A node's message to itself goes towards the middle and back.
    if (a === b) return [start, polar(a, angle, 4 * radius), polar(a, angle - turn, radius)];
    return [start, polar(b, angle - turn, -radius)];
  };
  const avoided = context.flights.length <= AVOIDED_MAX ? context.flights : [];
  return (from, to) => ({
    points: pathOf({ from, to }),
    avoid: avoided.filter((other) => [other.from, other.to].some((end) => end !== from && end !== to)).map(pathOf),
  });
}

/** Adds the disc of a node or client. `index` counts the nodes first, and then the clients. @type {(context: RowsContext, index: number, centre: Point, radius: number, isHighlighted: boolean) => void} */
function addDisc({ scene, frame, rows, count, small: size }, index, centre, radius, isHighlighted) {
  const target = index < count ? { type: "node", node: index } : { type: "client", client: index - count };
  const name = index < count ? initials(frame, index) : frame.clients[index - count].name;
  const isDown = frame.nodes[index]?.status === "down";
  const isLeader = !isDown && rows.some(({ node, tile }) => node === index && tile.isLeader);
  scene.placer.reserve(rectAround(centre, 2 * radius - CELL.gap));
  scene.group({ key: `disc ${index}`, role: "disc", target }, () => {
    scene.circle(centre, radius, {
      fill: isLeader ? "ink" : "panel",
      stroke: isDown || index >= count ? "soft" : "ink",
      lineWidth: 1.4,
      dash: isDown ? DASH.dashed : undefined,
      ...(isHighlighted && HIGHLIGHT),
    });
    scene.text(name, centre, { size, weight: 700, colour: isLeader ? "bg" : isDown ? "bad" : "ink", align: "center" });
  });
}

/**
 * Draws a vote count: the figure's own tally, or else the votes of a candidate.
 * @type {(context: RowsContext, box: Rect) => void}
 */
function addCount(context, { x, y, w, h }) {
  const { scene, frame, figure, rows, small: size, t } = context;
  const candidate = rows.find(({ tile }) => tile.isCandidate);
  const votes = candidate && partOf(candidate.tile, "tally");
  const tally =
    partOf(figure, "tally") ??
    (votes && { ...votes, name: [frame.nodes[candidate.node].name, votes.name].filter(Boolean).join(" · ") });
  if (!tally?.count) return;
  const { name, count, slots, voters, isReached } = tally;
  const colour = isReached ? "ok" : "client";
  const pitch = Math.min(h - size - CELL.padding, w / Math.max(slots, count));
  scene.group({ key: "panel tally", role: "tally" }, () => {
    const top = y + size / 2;
    const used = scene.text(
      t("stage.of", { count, of: slots }),
      { x: x + w, y: top },
      { size, weight: 700, colour, align: "right" },
    );
    scene.text(name, { x, y: top }, { size, maxWidth: w - used - CELL.padding });
    range(Math.max(slots, count)).forEach((slot, _, { length }) => {
      const centre = { x: x + w / 2 + (slot - (length - 1) / 2) * pitch, y: y + h - pitch / 2 };
      scene.circle(centre, pitch / 2 - 1.5, slot < count ? { fill: colour } : { stroke: "soft", dash: DASH.dotted });
      const voter = slot < voters.length ? initials(frame, voters[slot]) : "";
      scene.text([voter, ""], centre, {
        size,
        weight: 700,
        colour: "bg",
        align: "center",
        maxWidth: pitch - CELL.padding,
      });
    });
  });
}

/** @type {(context: RowsContext, row: Row, box: Rect) => void} */
function addSummary(context, { tile, node, log, entries }, box) {
  const { scene, frame, tiles, small, em, t } = context;
  const { name, status, view } = frame.nodes[node];
  const title = `${name} ${status === "down" ? t("node.down") : view.role}`;
  const periods = view.period > 0 ? periodTexts(context, view.period) : [];
  const [start, end] = [entries.find(isInConflict), entries.findLast(isInConflict)];
  const conflict =
    start && end && t("rows.conflict", { range: spanText(context, { first: start.first, last: end.last }) });
  const { x, y, w: maxWidth, h } = inflate(box, -ROWS_PANEL.padding, -CELL.radius);
  const line = (/** @type {number} */ index) => ({ x, y: y + ((index + 0.5) * h) / 3 });
  scene.group({ key: "summary", role: "summary" }, () => {
    scene.rect(box, HIGHLIGHT);
    if (!focusOf(context, node).isBlamed) scene.rect(tiles[node], HIGHLIGHT);
    scene.text([...periods.map((period) => `${title} · ${period}`), title], line(0), {
      size: em,
      weight: 700,
      maxWidth,
    });
    const badges = [3, 2, 1].map((length) => view.badges.slice(0, length).join(" · "));
    scene.text(log?.summary || badges, line(1), { size: small, maxWidth });
    // The shortest variant of a status is just the role, which the title already shows.
    const activity = status === "down" ? "" : [...tile.status.slice(0, -1), ""];
    scene.text(conflict ?? activity, line(2), { size: small, colour: conflict ? "bad" : "soft", maxWidth });
  });
}
