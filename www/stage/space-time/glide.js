// Between two pictures in lanes: what both have glides to its new place, new arrows grow, and other new things fade in.

import { prefersReducedMotion } from "../../lib/theme.js";
import { pieceOf } from "./arrows.js";
import { between } from "./board.js";

/**
 * @typedef {import("./board.js").Shape} Shape
 * @typedef {import("./board.js").Point} Point
 * @typedef {import("./arrows.js").Way} Way
 * @typedef {import("./picture.js").Picture} Picture
 * @typedef {object} Shown a picture as it is drawn at one moment
 * @property {Shape[][]} layers in the order of the board's
 * @property {Map<number, Way>} ways of the messages in flight
 * @property {boolean} glides
 * @typedef {object} Glide
 * @property {unknown[]} stage what must be the same for two pictures to be of one scene
 * @property {Picture} picture
 * @property {{layers: Shape[][], ways: Map<number, Way>} | null} start each shape of the picture as it sets out
 * @property {number} sinceMs
 * @property {Shown} shown
 * @property {Map<number, number>} flights how far the messages in flight were drawn
 */

const GLIDE_MS = 350;
/** A glide begins one frame ago, so that it gets on even where every frame brings a new picture. */
const FRAME_MS = 16;

/** By the pen of each stage. @type {WeakMap<object, Glide>} */
const glides = new WeakMap();
/** @type {WeakMap<Shape[], string[]>} */
const keys = new WeakMap();

/** What a pen is to draw, if its pictures are animated. @param {object} pen */
export const shownBy = (pen) => glides.get(pen)?.shown;

/** @param {Picture} picture @returns {Shown} */
export const settled = ({ board, byId }) => ({ layers: Object.values(board.layers), ways: byId, glides: false });

/**
 * Notes how far messages have come: their arrows grow on from there.
 * @param {object} pen
 * @param {{id: number, part: number}[]} flights
 */
export function noteFlights(pen, flights) {
  const glide = glides.get(pen);
  for (const { id, part } of flights) glide?.flights.set(id, part);
}

/** How far each message of the picture has been drawn, be it in flight or not. @param {object} pen */
export const flownBy = (pen) => glides.get(pen)?.flights ?? [];

/**
 * A picture on its way from the one that was shown before. Without a time it is settled.
 * @param {Picture} picture
 * @param {import("./picture.js").Viewer} viewer
 * @returns {Shown}
 */
export function glideTo(picture, { pen, source, wallMs }) {
  if (wallMs === undefined) return settled(picture);
  let glide = glides.get(pen);
  if (glide?.picture !== picture) {
    const { width, height } = picture.board.layout;
    const stage = [source.playground, source.view, width, height];
    const isAlike = glide?.stage.every((value, place) => value === stage[place]) && !prefersReducedMotion();
    const start = glide && isAlike ? startOf(picture, glide) : null;
    glide = { stage, picture, start, sinceMs: wallMs - FRAME_MS, shown: settled(picture), flights: new Map() };
    glides.set(pen, glide);
  }
  const { start } = glide;
  const rest = (1 - (wallMs - glide.sinceMs) / GLIDE_MS) ** 3;
  glide.shown = settled(picture);
  if (!start || rest <= 0) return glide.shown;
  const layers = glide.shown.layers.map((shapes, layer) =>
    shapes.map((shape, place) => mixed(shape, start.layers[layer][place], rest)),
  );
  const ways = new Map(picture.byId);
  for (const [id, from] of start.ways) {
    const way = /** @type {Way} */ (ways.get(id));
    const bend = way.bend && between(way.bend, from.bend ?? between(from.from, from.to, 0.5), rest);
    const ends = { from: between(way.from, from.from, rest), to: between(way.to, from.to, rest) };
    ways.set(id, { ...way, ...ends, bend, unseen: (from.unseen ?? 0) * rest });
  }
  return (glide.shown = { layers, ways, glides: true });
}

/** Names for a layer's shapes that are the same in every picture which has them. @param {Shape[]} shapes */
function keysOf(shapes) {
  const known = keys.get(shapes);
  if (known) return known;
  /** @type {Map<string, number>} */
  const counts = new Map();
  const all = shapes.map((shape) => {
    const about = shape.about ?? `${shape.fill} ${shape.stroke}`;
    // Most shapes are arrows, whose names are not built and hashed anew.
    const key = "points" in shape ? about : `${about} box ${shape.texts?.[0]?.text}`;
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    return count === 0 ? key : `${key} ${count}`;
  });
  keys.set(shapes, all);
  return all;
}

/** @param {Picture} picture @param {Glide} glide @returns {Glide["start"]} */
function startOf(picture, { picture: former, shown, flights }) {
  /** @type {Map<string | undefined, Point[]>} */
  const flown = new Map();
  for (const [id, part] of flights) {
    const way = shown.ways.get(id);
    if (way) flown.set(way.arrow.about, pieceOf(way, 0, part));
  }
  const formerLayers = settled(former).layers;
  const layers = settled(picture).layers.map((shapes, layer) => {
    /** @type {Map<string, Shape>} */
    const before = new Map();
    keysOf(formerLayers[layer]).forEach((key, place) => before.set(key, shown.layers[layer][place]));
    return keysOf(shapes).map((key, place) => {
      const shape = shapes[place];
      const grows = "points" in shape && shape.grows;
      return (
        before.get(key) ??
        (grows ? { ...shape, points: flown.get(shape.about) ?? [shape.points[0]] } : { ...shape, alpha: 0 })
      );
    });
  });
  const open = [...picture.byId.values()];
  return {
    layers,
    ways: new Map(open.map((way) => [way.arrow.id, shown.ways.get(way.arrow.id) ?? { ...way, unseen: 1 }])),
  };
}

/**
 * Interpolates between two shapes; `rest` is the share of the way that is still to go.
 * @param {Shape} shape
 * @param {Shape} from of the same kind
 * @param {number} rest
 * @returns {Shape}
 */
function mixed(shape, from, rest) {
  const alpha = mix(shape.alpha ?? 1, from.alpha ?? 1, rest);
  // Hundreds are made in each frame, and spreading objects of many kinds is several times slower than naming fields.
  const { fill, stroke, width, dash } = shape;
  if ("points" in shape) {
    const points = mixedPoints(shape.points, /** @type {import("./board.js").Outline} */ (from).points, rest);
    return { points, fill, stroke, width, dash, alpha, hasTip: shape.hasTip };
  }
  const { x, y, w, h } = shape.rect;
  const old = /** @type {import("./board.js").Box} */ (from).rect;
  const rect = { x: mix(x, old.x, rest), y: mix(y, old.y, rest), w: mix(w, old.w, rest), h: mix(h, old.h, rest) };
  const by = { x: rect.x - x + (rect.w - w) / 2, y: rect.y - y + (rect.h - h) / 2 };
  const texts = shape.texts?.map(({ text, x: at, y: line, size, weight, colour, align }) => {
    return { text, x: at + by.x, y: line + by.y, size, weight, colour, align };
  });
  const { radius, hatching, icon, yields } = shape;
  return { rect, radius, fill, stroke, width, dash, alpha, hatching, texts, icon, yields };
}

/** @param {number} value @param {number} former @param {number} rest */
const mix = (value, former, rest) => value + (former - value) * rest;

/** @param {Point[]} points @param {Point[]} former which may be more or fewer @param {number} rest */
function mixedPoints(points, former, rest) {
  if (points.length === former.length) return points.map((point, place) => between(point, former[place], rest));
  return points.map((point, place) => {
    const at = (place * (former.length - 1)) / (points.length - 1);
    return between(point, between(former[Math.floor(at)], former[Math.ceil(at)], at % 1), rest);
  });
}
