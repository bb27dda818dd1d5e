// A hash ring: a band of ticks in the colours of their owners, with the members on the band and the keys inside.
// Dashes in the former owner's colour run along the ticks that have moved.

import { arc, centreOf, clamp, contains, polar, range, rectAround } from "../../geometry.js";
import { cellStyle } from "../../parts/cell.js";
import { initials } from "../../node-name.js";
import { LAYER, periodColour } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { HASH_RING } from "../../sizes/panel.js";
import { clockAngle } from "./discs.js";

/**
 * @import { Key, Ring } from "../../../../crates/web/types/picture.js"
 * @import { Point, Rect, Size } from "../../geometry.js"
 * @import { Context } from "../context.js"
 * @typedef {ReturnType<typeof dialOf>} Dial
 */

/** A ring with its geometry. Positions on the ring are measured in ticks. @param {Context} context @param {Ring} ring @param {Rect} box */
function dialOf({ small, em }, ring, box) {
  const [centre, size, halfBand] = [centreOf(box), Math.min(box.w, box.h), HASH_RING.halfBandEm * small];
  const radius = size / 2 - halfBand - HASH_RING.margin;
  const memberRadius = clamp(size / 18, 1.2 * small, 1.5 * small);
  const arrowRadius = radius - memberRadius - HASH_RING.arrowInset;
  const angle = (/** @type {number} */ tick) => clockAngle(tick / ring.ticks.length);
  return {
    ...ring,
    box,
    centre,
    radius,
    inner: radius - halfBand,
    outer: radius + halfBand,
    memberRadius,
    arrowRadius,
    isLarge: radius > HASH_RING.largeRadiusEm * em,
    /** @type {(tick: number, radius: number) => Point} */
    point: (tick, r) => polar(centre, angle(tick), r),
    /** @type {(from: number, to: number, radius: number) => Point[]} */
    arc: (from, to, r) => arc(centre, r, angle(from), angle(to)),
    /** True if a label at a point stays inside the arrows. @type {(point: Point, size: Size) => boolean} */
    encloses: ({ x, y }, { w, h }) =>
      Math.hypot(Math.abs(x - centre.x) + w / 2, Math.abs(y - centre.y) + h / 2) <= arrowRadius - HASH_RING.keyGap,
  };
}

/** @type {(context: Context, ring: Ring, box: Rect) => void} */
export function addHashRing(context, ring, box) {
  const { scene } = context;
  const dial = dialOf(context, ring, box);
  scene.group({ key: "ring", motion: "none" }, () => {
    // A translucent disc fades the routes that cross the ring, so that the keys stay readable.
    scene.circle(dial.centre, dial.radius, { fill: "bg", opacity: 0.7 });
    addBand(context, dial);
    addTicks(context, dial);
    const movedFirst = ring.keys.toSorted((a, b) => Number(b.isMoved) - Number(a.isMoved));
    movedFirst.forEach((key, index) => addKey(context, dial, key, `key ${index}`));
    addSummary(context, dial);
  });
  for (const point of dial.arc(0, ring.ticks.length, dial.radius))
    scene.placer.reserve(rectAround(point, dial.outer - dial.inner));
}

/** @param {Context} context @param {Dial} dial */
function addBand({ scene }, dial) {
  const { ticks } = dial;
  /** @type {(from: number, to: number, radii: number[], colour: number) => void} */
  const addSector = (from, to, [inner, outer], colour) =>
    scene.path([...dial.arc(from, to, outer), ...dial.arc(to, from, inner)], {
      fill: periodColour(colour),
      closed: true,
    });
  scene.group({ key: "band", role: "band" }, () => {
    // Adjacent ticks of one colour form one sector, which has no seams.
    const ends = range(ticks.length).filter((tick) => ticks[tick].colour !== ticks[tick + 1]?.colour);
    ends.forEach((end, index) => addSector(ends[index - 1] ?? -1, end, [dial.inner, dial.outer], ticks[end].colour));
  });
  const edge = dial.outer + HASH_RING.margin;
  scene.group({ key: "moved", role: "moved" }, () => {
    ticks.forEach(({ former }, tick) => {
      if (!former) return;
      for (const middle of [tick - 0.75, tick - 0.25])
        addSector(middle - 1 / 6, middle + 1 / 6, [edge - HASH_RING.dashWidth, edge], former.colour);
    });
  });
}

/**
 * Labels the ticks of the ring. Where a member sits on a tick, its disc is drawn instead of the tick's text.
 * @param {Context} context @param {Dial} dial
 */
function addTicks({ scene, frame, measurer, small: size }, { ticks, members, radius, memberRadius, point }) {
  const maxWidth = Math.min(2 * HASH_RING.halfBandEm * size, (2 * Math.PI * radius) / ticks.length - 4);
  ticks.forEach(({ text }, tick) => {
    const [centre, member] = [point(tick, radius), members.find((one) => one.tick === tick)];
    if (member) {
      scene.group({ key: `member ${member.node}`, role: "member", layer: LAYER.marks }, () => {
        const isDown = frame.nodes[member.node].status === "down";
        const colour = isDown ? "bad" : "ink";
        const fill = isDown ? "panel" : periodColour(member.colour);
        scene.circle(centre, memberRadius, {
          fill,
          stroke: colour,
          lineWidth: 2,
          dash: isDown ? DASH.dashed : undefined,
        });
        const font = { size: Math.max(size, 0.85 * memberRadius), weight: 700 };
        scene.text(initials(frame, member.node), centre, { ...font, colour, align: "center" });
      });
    } else if (measurer.width(text, { size }) <= maxWidth) {
      scene.group({ key: `tick ${tick}`, role: "tick" }, () => scene.text(text, centre, { size, align: "center" }));
    }
  });
}

/**
 * Draws a key: a dot on the ring, a label further inside, and an arrow to the key's owner.
 * @type {(context: Context, dial: Dial, key: Key, id: string) => void}
 */
function addKey({ scene, em, small }, dial, { text, tick, colour, isMoved }, key) {
  const { members, ticks, isLarge } = dial;
  const ticksToOwner = Math.min(...members.map((member) => (member.tick - tick + ticks.length) % ticks.length));
  // A key directly before its owner is shifted back, to keep clear of the owner's disc.
  const position = tick - (ticksToOwner === 0 ? 0.85 : 0.5);
  const dot = dial.point(position, dial.inner);
  const size = isLarge ? (isMoved ? 1.15 : 1) * em : small;
  /** @type {import("../../scene.js").Style} */
  const line = isMoved ? { stroke: "ink", lineWidth: 2.6 } : { stroke: "soft", lineWidth: 1.2 };
  const radii = range(dial.inner / HASH_RING.keyStep).map((step) => dial.inner - step * HASH_RING.keyStep);
  const inwards = HASH_RING.keyTurns.flatMap((turn) =>
    radii.map((radius) => dial.point(position + turn * ticks.length, radius)),
  );
  const label = scene.label({
    key: `${key} label`,
    role: "key-label",
    texts: [text],
    style: {
      ...cellStyle({ colour, state: "settled" }),
      ...line,
      size,
      weight: 700,
      paddingX: 0.45 * size,
      paddingY: size / 6,
    },
    positions: (box) => inwards.filter((point) => dial.encloses(point, box)),
  });
  scene.group({ key, role: "key" }, () => {
    scene.circle(dot, isLarge ? 5 : 3.5, { fill: "ink" });
    if (label) scene.path([dot, centreOf(label)], { stroke: "ink", lineWidth: 1.2 });
    if (members.length > 0 && (ticksToOwner > 0 || isMoved))
      scene.path(dial.arc(position, tick + ticksToOwner, dial.arrowRadius), { ...line, arrow: true });
  });
}

/**
 * Shows the number of moved keys: in the middle of the ring if it fits, and otherwise outside with the name of the
 * former owner.
 * @param {Context} context @param {Dial} dial
 */
function addSummary({ scene, em, small }, dial) {
  const { title, note, ticks, centre, radius } = dial;
  const shifts = [0, 1, -1, 2, -2].map((shift) => shift * small);
  const middle = shifts.flatMap((dy) => shifts.map((dx) => ({ x: centre.x + dx, y: centre.y + dy })));
  const isInside = scene.label({
    key: "summary",
    role: "summary",
    gap: HASH_RING.keyGap,
    texts: [note, ""].map((text) => ({ title, text })),
    style: {
      size: small,
      titleSize: clamp(radius / 7.5, small, 1.5 * em),
      fill: "bg",
      wrap: [1.2 * radius, 0.9 * radius],
    },
    positions: (size) => middle.filter((point) => dial.encloses(point, size)),
  });
  const moved = range(ticks.length).filter((tick) => ticks[tick].former);
  const hasOneOwner = new Set(moved.map((tick) => ticks[tick].former?.colour)).size === 1;
  const owner = (hasOneOwner && ticks[moved[0]].former?.text) || "";
  /** The distance of a moved tick from the nearer end of its arc. @param {number} tick */
  const depth = (tick) =>
    ticks.findIndex((_, by) => !ticks.at(tick - by)?.former || !ticks[(tick + by) % ticks.length].former);
  const corners = moved
    .sort((a, b) => depth(b) - depth(a))
    .map((tick) => dial.point(tick - 0.5, dial.outer + 1.4 * HASH_RING.margin));
  scene.label({
    key: "former owner",
    texts: [{ title: owner, text: isInside ? "" : title }],
    style: { size: small, weight: 700 },
    positions: ({ w, h }) => {
      const all = corners.map(({ x, y }) => ({
        x: x + (x < centre.x ? -w : w) / 2,
        y: y + (y < centre.y ? -h : h) / 2,
      }));
      // Few routes pass through the corners of the ring's box.
      return [...all.filter((point) => contains(dial.box, rectAround(point, w, h))), ...all];
    },
  });
}
