// Groups of cards, such as quorums. Each group has a coloured outline, so that an intersection is visible.

import { arc, centreOf, clamp, crossesRect, inflate, isInPolygon, sideOf } from "../geometry.js";
import { partsOf } from "../layouts/context.js";
import { LAYER } from "../scene.js";
import { CARD, NOTE } from "../sizes.js";
import { LEADER, noteStyle } from "./callouts.js";
import { periodInk } from "./tally.js";

/**
 * @import { Point, Rect } from "../geometry.js"
 * @import { Context } from "../layouts/context.js"
 *
 * @typedef {object} GroupStyle
 * @property {boolean} [isSpacious] the layout has left wide margins around the cards
 * @property {boolean} [isStaggered] the outlines differ in height instead of width, as a phone requires
 * @property {(tile: number) => Rect | undefined} [nameAnchor] the position kept for the name of a tile's group
 * @property {(tile: number) => Rect | undefined} [overlapAnchor] the position kept for the remark on a shared tile
 * @property {Point[][]} [avoid]
 */

const COLOURS = /** @type {const} */ (["append", "vote", "client"]);
/** The distance of the first outline from its cards, and the increment for each further outline. */
const MARGINS = { spacious: [12, 8], usual: [10, 5], tight: [5, 3], staggered: [5, 0] };
const STAGGER_EM = { above: 1.2, total: 4, step: 0.8 };

/** The named groups with their colours. A quorum has its ballot's colour if that tells the groups apart. @param {Context} context */
export function colouredGroups({ figure, tiles }) {
  const groups = partsOf(figure, "group").filter(({ name, members }) => name !== "" && members.length > 0);
  const inks = groups.map(({ colour }) => periodInk(colour));
  const areDistinct = new Set(inks.filter(Boolean)).size === groups.length;
  return groups.map((group, index) => ({
    ...group,
    members: group.members.map((tile) => (tiles[tile] ? tile : figure.tiles[tile].node)),
    ink: group.isBad ? /** @type {const} */ ("bad") : (areDistinct && inks[index]) || COLOURS[index % COLOURS.length],
  }));
}

/** @param {Context} context @param {GroupStyle} style @returns {Point[][]} the outlines */
export function addGroups(context, style) {
  const { scene, tiles } = context;
  const groups = colouredGroups(context);
  const outlines = groups.flatMap(({ id, members, ink }, index) => {
    const polygons = outlinesOf(context, members, index, style);
    scene.group({ key: `group ${id}`, role: "group", layer: LAYER.background }, () => {
      for (const points of polygons)
        scene.path(points, { closed: true, fill: ink, fillOpacity: 0.13, stroke: ink, lineWidth: 2.5 });
    });
    return polygons.map((points) => [...points, points[0]]);
  });
  const paths = [...(style.avoid ?? []), ...outlines];
  // In a still picture, a group's name may move further to avoid a line, so each line is listed three times to triple
  // its penalty.
  const avoid = context.isStill ? [...paths, ...paths, ...paths] : paths;
  if (groups.length === 2) addOverlap(context, groups, { ...style, avoid });
  for (const [index, { id, name: title, note: text, members, ink }] of groups.entries()) {
    const exclusive = members.find((tile) => groups.filter((group) => group.members.includes(tile)).length === 1);
    const named = exclusive ?? members[index % members.length];
    const card = tiles[named];
    const kept = style.nameAnchor?.(named);
    scene.label({
      key: `group name ${id}`,
      role: "group-name",
      texts: [
        { title, text },
        { title, text: "" },
      ],
      style: { ...centredStyle(context), colour: ink },
      // Anchored to the whole width of the card, the name could end up under a neighbour.
      ...(kept ? { anchor: kept } : { anchor: inflate(card, -card.w / 2, 0), gap: NOTE.padding, avoid }),
    });
  }
  return outlines;
}

/** @param {Context} context @returns {import("../label-box.js").LabelStyle} */
const centredStyle = ({ small, em, isNarrow }) => ({
  size: small,
  titleSize: isNarrow ? small : 1.08 * em,
  paddingX: NOTE.padding,
  wrap: [NOTE.centredWidthEm, ...NOTE.widthsEm].map((width) => width * small),
});

/**
 * Emphasises the cards that belong to both of two groups, such as the intersection of two quorums.
 * @type {(context: Context, groups: ReturnType<typeof colouredGroups>, style: GroupStyle) => void}
 */
function addOverlap(context, [first, second], { overlapAnchor, isStaggered, avoid }) {
  const { scene, tiles, t } = context;
  const shared = first.members.filter((tile) => second.members.includes(tile));
  scene.group({ key: "overlap", role: "overlap", layer: LAYER.background }, () => {
    for (const tile of shared)
      scene.rect(tiles[tile], { radius: CARD.radius, stroke: "ink", lineWidth: isStaggered ? 3 : 7 });
  });
  // A group that is still collecting members (`isOpen`) is not a quorum yet.
  if (shared.length !== 1 || (!second.overlap && (first.isOpen || second.isOpen))) return;
  const remark = second.overlap ?? { title: t("stage.inBoth"), text: "" };
  const [card, kept] = [tiles[shared[0]], overlapAnchor?.(shared[0])];
  const label = { key: "overlap remark", role: "group-name" };
  if (kept) {
    const title = `${kept.y > card.y && !isStaggered ? "▲ " : ""}${remark.title} ${remark.text}`;
    scene.label({ ...label, texts: [{ title, text: "" }], style: centredStyle(context), anchor: kept });
  } else {
    scene.label({
      ...label,
      texts: [remark],
      style: noteStyle(context, true),
      anchor: card,
      leader: LEADER,
      gap: NOTE.gap,
      avoid,
    });
  }
}

/** One hull around all members, or a ring around each if the hull would enclose another card. @type {(context: Context, members: number[], index: number, style: GroupStyle) => Point[][]} */
function outlinesOf({ tiles, em, count, isNarrow, height, isStill }, members, index, { isSpacious, isStaggered }) {
  const spacing = isNarrow || count > (isStill ? 4 : 5) ? "tight" : isSpacious ? "spacious" : "usual";
  const [margin, increment] = MARGINS[isStaggered ? "staggered" : spacing];
  const rings = members.map((tile) => {
    const card = tiles[tile];
    const above = Math.max(0, STAGGER_EM.above - index * STAGGER_EM.step) * em;
    const box = isStaggered ? { ...card, y: card.y - above, h: card.h + STAGGER_EM.total * em } : card;
    return roundedOutline(box, margin + index * increment).map(({ x, y }) => ({ x, y: clamp(y, 2, height - 2) }));
  });
  const hull = convexHull(rings.flat());
  const isEnclosed = (/** @type {Rect} */ box) =>
    isInPolygon(centreOf(box), hull) || (isStill && crossesRect([...hull, hull[0]], inflate(box, -em)));
  return tiles.some((box, tile) => !members.includes(tile) && isEnclosed(box)) ? rings : [hull];
}

/** @param {Rect} card @param {number} margin */
function roundedOutline(card, margin) {
  const { x, y, w, h } = inflate(card, -CARD.radius);
  const centres = [
    { x: x + w, y: y + h },
    { x, y: y + h },
    { x, y },
    { x: x + w, y },
  ];
  return centres.flatMap((centre, quarter) =>
    arc(centre, CARD.radius + margin, (quarter * Math.PI) / 2, ((quarter + 1) * Math.PI) / 2),
  );
}

/** Andrew's monotone chain algorithm. @param {Point[]} points */
function convexHull(points) {
  const sorted = points.toSorted((a, b) => a.x - b.x || a.y - b.y);
  return [sorted, sorted.toReversed()].flatMap((sequence) => {
    /** @type {Point[]} */
    const chain = [];
    for (const point of sequence) {
      while (chain.length >= 2 && sideOf(chain[chain.length - 2], chain[chain.length - 1], point) <= 0) chain.pop();
      chain.push(point);
    }
    return chain.slice(0, -1);
  });
}
