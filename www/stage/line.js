// The arrangement in a line: nodes one behind the other, joined by arrows, below those that stand apart. On a phone
// the line runs downwards. One that is too long turns back at its middle.

import { CLIENT_BASE } from "../core/types.js";
import { drawBorder, drawLinks, linkPath } from "./line-links.js";
import { upright } from "./line-upright.js";
import { cardHeight, FLAT_WIDTH, linesWanted, partOfKind } from "./figure.js";
import { bowed, endpointBox } from "./paths.js";
import { font, textWidth, write } from "./pen.js";
import { wordsOf } from "./row-words.js";
import { pathAlong } from "./ways.js";

/** The widths of a card, and the least room between two cards along the line and across it; in em. */
const WIDTH = { most: 16, least: 11.5 };
const BETWEEN = { along: 4, down: 2.4, tight: 1.4, across: 4 };
/** The height of the words below the ends, in em. */
const ENDS = 3.4;
/** Beside a line that has the whole width, in px. */
const MARGIN = 28;
/** A line of fewer nodes is never folded. */
const FOLDED_LEAST = 4;

/**
 * @param {import("./layout.js").Room} room
 * @returns {import("./layout.js").Arranged | null}
 */
function straight({ figure, clients: clientCount, width, box: given, narrow, ems, isSeated }) {
  const { tiles } = figure;
  const chain = tiles.filter(({ tier }) => tier > 0);
  const apart = tiles.find(({ tier }) => tier === 0);
  // Seated clients stand beside the node apart, and leave the whole width to the line.
  const areBeside = apart && (isSeated || clientCount === 0) && width >= 900 && given.bottom - given.top >= 420;
  const box = areBeside ? { ...given, left: MARGIN, right: width - MARGIN } : given;
  // Without a node apart the first node faces the clients, and their messages need room.
  const inset = !apart && !narrow && box.left > 40 && box.right - box.left > 900 ? 100 : 0;
  const [wide, whole] = [box.right - box.left - inset, box.bottom - box.top];
  const below = narrow || whole < 340 ? 0 : ENDS * ems[0];
  const high = whole - below;
  for (let lines = linesWanted(tiles); lines >= 0 && chain.length > 0; lines--) {
    for (const em of ems) {
      const between = (narrow ? BETWEEN.down : BETWEEN.along) * em;
      const fitting = narrow ? wide / 2 - 4 : (wide + 2 * between) / chain.length - 2 * between;
      const w = Math.round(Math.max(WIDTH.least * em, Math.min(WIDTH.most * em, fitting)));
      const card = { em, lines, isFlat: !narrow && lines > 0 && w >= Math.floor(FLAT_WIDTH * em) };
      const h = cardHeight(null, card);
      const [length, size] = narrow ? [high, h] : [wide, w];
      const step = Math.min(size + 14 * em, (length - size) / Math.max(1, chain.length - 1));
      const across = !apart ? 0 : narrow ? wide - w : Math.min(high - h - (areBeside ? 0 : 2 * em), h + 11 * em);
      if (chain.length > 1 && step < size + between) continue;
      if (h > high || w > wide || (apart && across < (narrow ? w + 6 : h + BETWEEN.across * em))) continue;
      const [x, y] = [box.right - wide / 2, box.top + high / 2];
      const nodes = tiles.map((tile) => {
        const along = tile === apart ? 0 : (chain.indexOf(tile) - (chain.length - 1) / 2) * step;
        const aside = ((tile === apart ? -1 : 1) * across) / 2;
        const [dx, dy] = narrow ? [aside, along] : [along, aside];
        return { x: Math.round(x + dx), y: Math.round(y + dy), w, h: cardHeight(tile, card), isFlat: card.isFlat };
      });
      const places = chain.map(({ node }) => nodes[node]);
      // Any node may become an end.
      const reserved = below ? places.map((at) => ({ x: at.x - w / 2, y: at.y + h / 2, w, h: below })) : [];
      const top = apart && !narrow ? nodes[apart.node] : undefined;
      const border = top ? top.y + top.h / 2 + 1.4 * em : 0;
      const hasBorder = top && areBeside && border + 3 * em < places[0].y - h / 2;
      const outside = { x: x + w / 2 + em, y: border - 1.5 * em, w: 8 * em, h: 1.5 * em };
      if (hasBorder) reserved.push(outside);
      /** @type {import("./layout.js").Draw} */
      const drawBehind = (pen, scene) => {
        if (hasBorder) {
          drawBorder(pen, scene, border);
          const style = { size: scene.layout.small, colour: scene.colours.soft };
          write(pen, wordsOf(scene)("rows.outside"), outside.x, outside.y + outside.h / 2, style);
        }
        drawLinks(pen, scene);
        if (below) drawEnds(pen, scene, places[0].y + h / 2);
      };
      return {
        nodes,
        em,
        lines,
        reserved,
        route: routeAlong(places),
        drawBehind,
        box,
        seatsAbove: hasBorder ? border : undefined,
      };
    }
  }
  return null;
}

/**
 * A line in the shape of a U, below the node apart. Its ends stand side by side, and their cards name them.
 * @param {import("./layout.js").Room} room
 * @returns {import("./layout.js").Arranged | null}
 */
function folded({ figure: { tiles }, box, narrow, ems }) {
  const chain = tiles.filter(({ tier }) => tier > 0);
  const above = tiles.length - chain.length;
  if (chain.length < FOLDED_LEAST || above > 1) return null;
  const half = Math.ceil(chain.length / 2);
  const [columns, rows] = narrow ? [2, half + above] : [half, 2 + above];
  // The labels of the clients' messages stand in front of the ends.
  const left = box.left + (narrow || above || box.left < 40 ? 0 : (box.right - box.left) / (3 * columns));
  const [wide, high] = [box.right - left, box.bottom - box.top];
  for (let lines = linesWanted(tiles); lines >= 0; lines--) {
    for (const em of ems) {
      const between = BETWEEN.along * em;
      const roomy = narrow ? (wide - between) / 2 - 1 : (wide + 2 * between) / columns - 2 * between;
      const w = Math.round(Math.max(WIDTH.least * em, Math.min(WIDTH.most * em, roomy)));
      const h = cardHeight(null, { em, lines, isFlat: narrow });
      const [dx, dy] = [(wide - w) / (columns - 1), Math.min(h + 8 * em, (high - h) / (rows - 1))];
      if (dx < w + between || dy < h + (narrow && em === ems.at(-1) ? BETWEEN.tight : BETWEEN.down) * em) continue;
      const nodes = tiles.map((tile) => {
        const place = chain.indexOf(tile);
        const [along, side] = place < half ? [place, 0] : [2 * half - 1 - place, 1];
        const [column, row] = place < 0 ? [narrow ? 0.5 : 0, -1] : narrow ? [side, along] : [along, side];
        const y = box.top + high / 2 + (row + above - (rows - 1) / 2) * dy;
        const [x, isFlat] = [left + w / 2 + column * dx, narrow && place >= 0];
        return { x: Math.round(x), y: Math.round(y), w, h: cardHeight(tile, { em, lines, isFlat }), isFlat };
      });
      /** @type {import("./layout.js").Arranged["route"]} */
      const route = (layout, from, to) => {
        const [a, b] = [from, to].map((end) => chain.findIndex(({ node }) => node === end));
        if (a >= 0 && b >= 0 && Math.abs(b - a) === 1) return linkPath(nodes[from], nodes[to], b > a, em);
        const places = chain.map(({ node }) => nodes[node]);
        return narrow ? undefined : pathBetweenRows(layout, places, from, to);
      };
      return { nodes, em, lines, route, seatsEnd: left, drawBehind: drawLinks };
    }
  }
  return null;
}

/**
 * The path between the two rows of a folded line, for ends that are so far apart that a curve would cross a card.
 * @param {import("./layout.js").Layout} layout
 * @param {import("./layout.js").Place[]} places of the line, in order
 * @param {number} from
 * @param {number} to
 */
function pathBetweenRows(layout, places, from, to) {
  const [first, second] = places;
  const edge = first.x - first.w / 2;
  // The two directions run side by side.
  const aside = from < to ? 4 : -4;
  const y = (first.y + places[places.length - 1].y) / 2 + aside;
  const [start, end] = [from, to].map((endpoint) => {
    const [card, client] = [layout.nodes[endpoint], layout.clients[endpoint - CLIENT_BASE]];
    if (card ? !places.includes(card) : client.left + client.w > edge) return null;
    // The middle of a card is left to the arrow at the fold.
    const x = (card ? card.x - card.w / 3 : edge - 10) + aside;
    const near = card
      ? [{ x, y: card.y + (Math.sign(y - card.y) * card.h) / 2 }]
      : [client.x + client.r + 3, x].map((at) => ({ x: at, y: client.y + aside }));
    return [{ x, y }, ...near.reverse()];
  });
  if (!start || !end || Math.abs(start[0].x - end[0].x) < second.x - first.x + 2) return undefined;
  return { ...pathAlong([...start.reverse(), ...end], start.length - 1), isDetour: true };
}

/**
 * The way from a client above the border: past its own words, and down to a card.
 * @param {import("./layout.js").ClientPlace} client
 * @param {import("./layout.js").Place} card
 * @param {number} level the height at which it runs across to a card that is not below
 * @param {boolean} isReversed
 */
function pathFromAbove({ x, y, r, w, side = 1 }, card, level, isReversed) {
  const turn = x + side * (w / 2 + 6);
  const isBelow = Math.abs(turn - card.x) < card.w / 2 - 10;
  const door = isBelow ? turn : card.x + (Math.sign(turn - card.x) * card.w) / 4;
  const across = isBelow ? [] : [turn, door].map((at) => ({ x: at, y: level }));
  const points = [{ x: x + side * r, y }, { x: turn, y }, ...across, { x: door, y: card.y - card.h / 2 }];
  const path = isReversed ? pathAlong(points.reverse(), isBelow ? 0 : 1) : pathAlong(points, isBelow ? 1 : 2);
  return { ...path, isDetour: true };
}

/**
 * A message to the next node travels on the arrow; one to the node before passes beside it.
 * @param {import("./layout.js").Place[]} places of the line, in order
 * @returns {NonNullable<import("./layout.js").Arranged["route"]>}
 */
const routeAlong = (places) => (layout, from, to) => {
  const [a, b] = [layout.nodes[from], layout.nodes[to]];
  // Clients face the first node's side.
  if (!layout.narrow && places.length === layout.nodes.length && (a ?? b) === places[0] && !(a && b)) {
    const { x, y, r } = layout.clients[Math.max(from, to) - CLIENT_BASE];
    const card = places[0];
    const side = Math.max(-0.3 * card.h, Math.min(0.3 * card.h, y - card.y));
    const ends = [
      { x: x + r + 3, y },
      { x: card.x - card.w / 2, y: card.y + side },
    ].map((end) => ({ ...end, y: end.y + (a ? 5 : -5) }));
    return pathAlong(a ? ends.reverse() : ends, 0);
  }
  const client = layout.clients[Math.max(from, to) - CLIENT_BASE];
  const card = a ?? b;
  if (client && layout.seatsAbove && places.includes(card))
    return pathFromAbove(client, card, layout.seatsAbove + layout.em + 8 * layout.clients.indexOf(client), Boolean(a));
  // A client beside the node apart speaks straight across.
  if (client && card && !places.includes(card) && client.left > layout.box.left && !layout.narrow) {
    if (layout.clients.some(({ x, y }) => y === client.y && (x - client.x) * (x - card.x) < 0)) return undefined;
    const [side, y] = [Math.sign(client.x - card.x), client.y + (a ? 6 : -6)];
    const ends = [client.x - side * (client.r + 3), card.x + (side * card.w) / 2].map((x) => ({ x, y }));
    return pathAlong(a ? ends.reverse() : ends, 0);
  }
  // The way between a client and a further node passes below the words of the ends.
  if (client && card && !layout.narrow && places.length === layout.nodes.length) {
    // The ways of higher clients lie inside those of lower ones.
    const aside = 10 * layout.clients.filter((other) => other.y < client.y).length + (a ? 0 : 5);
    const y = Math.max(...(layout.reserved ?? []).map((words) => words.y + words.h)) + 1.2 * layout.em + 3 * aside;
    const [turn, x] = [client.left + client.w + Math.max(2, 36 - aside), card.x - card.w / 2 + 10 + aside];
    const level = client.y + (a ? -5 : 5);
    const points = [
      { x: client.x + client.r + 3, y: level },
      { x: turn, y: level },
      { x: turn, y },
      { x, y },
      { x, y: card.y + card.h / 2 },
    ];
    const hasRoom = y > 0 && y + layout.em < layout.height && turn < places[0].x - places[0].w / 2;
    if (hasRoom) return { ...pathAlong(a ? points.reverse() : points, 2), isDetour: true };
  }
  // The node apart speaks from its lower edge, which leaves its side to the clients.
  if (!layout.narrow && a && b && places.includes(a) !== places.includes(b)) {
    const [above, card] = places.includes(a) ? [b, a] : [a, b];
    const aside = ((card.x - above.x) / layout.width) * above.w;
    const ends = [
      { x: above.x + aside, y: above.y + above.h / 2, halfW: 0, halfH: 0 },
      { x: card.x, y: card.y - card.h / 2, halfW: 0, halfH: 0 },
    ];
    return a === above ? bowed(ends[0], ends[1], 10) : bowed(ends[1], ends[0], 10);
  }
  const steps = places.includes(a) && places.includes(b) ? places.indexOf(b) - places.indexOf(a) : 0;
  if (steps === 0 || (layout.narrow && Math.abs(steps) > 1)) return undefined;
  if (Math.abs(steps) > 1) {
    // Over the nodes in between, if the node apart is not there.
    const [one, other] = [from, to].map(
      (end) => /** @type {import("./paths.js").Outline} */ (endpointBox(layout, end)),
    );
    const rise = Math.min(a.y - layout.em, one.halfH + (steps > 0 ? 5 : 2.6) * layout.em);
    const hasRoom = places.length === layout.nodes.length && rise > one.halfH + 2 * layout.em;
    return hasRoom ? { ...bowed(one, other, 0), qy: a.y - 2 * rise } : undefined;
  }
  return linkPath(a, b, steps > 0, layout.em);
};

/**
 * The words of the first and the last node, below them.
 * @param {import("./pen.js").Context} pen
 * @param {import("./scene.js").Scene} scene
 * @param {number} top
 */
function drawEnds(pen, { figure, layout: { nodes, em, small }, colours }, top) {
  for (const { at, text, note } of partOfKind(figure, "order")?.cells ?? []) {
    const { x, w } = nodes[at];
    const style = { colour: colours.append, room: w, align: /** @type {const} */ ("center") };
    write(pen, text, x, top + 1.3 * em, { ...style, size: 1.3 * em, weight: 700 });
    if (textWidth(pen, note, font(small)) <= w) write(pen, note, x, top + 2.7 * em, { ...style, size: small });
  }
}

/** The line is folded only if its cards then show more. @param {import("./layout.js").Room} room */
function arrange(room) {
  const [one, other] = [upright(room) ?? straight(room), folded(room)];
  return one && one.lines >= (other?.lines ?? 0) ? one : other;
}

export default { arrange };
