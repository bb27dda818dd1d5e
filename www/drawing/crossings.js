// Finds the lines that run through texts, and interrupts them there.

import { between, contains, crossesRect, inflate } from "./geometry.js";

/**
 * @import { Point, Rect } from "./geometry.js"
 * @import { Group, PathShape, Scene, Shape, TextShape } from "./scene.js"
 * @typedef {{line: Shape, lineGroup: Group, text: TextShape, textGroup: Group}} Crossing
 */

/** The part of a text's height that is blank above its letters, and again below. */
const BLANK_EM = 0.14;
const CLEARANCE = 2;

/** @param {Shape} shape @returns {Point[]} */
function strokeOf(shape) {
  if (!shape.stroke || shape.hatched || shape.type === "icon" || shape.type === "text") return [];
  if (shape.type === "path") return shape.closed ? [...shape.points, shape.points[0]] : shape.points;
  const { x, y, w, h } = shape;
  return [0, 1, 3, 2, 0].map((corner) => ({ x: x + (corner % 2) * w, y: y + (corner >> 1) * h }));
}

/** @param {Shape} shape @param {Rect} rect */
const covers = (shape, rect) =>
  shape.type === "rect" && shape.fill && (shape.opacity ?? 1) * (shape.fillOpacity ?? 1) > 0.8 && contains(shape, rect);

/**
 * Returns the places where a line runs through a text. Lines in the text's own group are ignored, because they are
 * intentional, like a strikethrough.
 * @param {Scene} scene @returns {Crossing[]}
 */
export function crossingsOf({ groups }) {
  const all = groups.flatMap((group) => group.shapes.map((shape) => ({ group, shape, stroke: strokeOf(shape) })));
  return all.flatMap(({ group: textGroup, shape: text }, depth) => {
    if (text.type !== "text") return [];
    const letters = inflate(text, -1, -BLANK_EM * text.h);
    const ground = all.findLastIndex(({ shape }, index) => index < depth && covers(shape, letters));
    return all
      .slice(ground + 1)
      .filter(({ group, stroke }) => group !== textGroup && crossesRect(stroke, letters))
      .map(({ group, shape }) => ({ line: shape, lineGroup: group, text, textGroup }));
  });
}

/** The pieces of a polyline outside a rectangle. @param {Point[]} points @param {Rect} rect */
function piecesOutside(points, rect) {
  const pieces = [contains(rect, points[0]) ? [] : [points[0]]];
  points.slice(1).forEach((to, index) => {
    const from = points[index];
    if (crossesRect([from, to], rect)) {
      /** @type {(axis: "x" | "y", extent: number) => number[]} */
      const fractions = (axis, extent) =>
        from[axis] === to[axis]
          ? [0, 1]
          : [0, extent].map((side) => (rect[axis] + side - from[axis]) / (to[axis] - from[axis])).sort((a, b) => a - b);
      const [xs, ys] = [fractions("x", rect.w), fractions("y", rect.h)];
      const [entry, exit] = [Math.max(xs[0], ys[0]), Math.min(xs[1], ys[1])];
      if (entry > 0) pieces[pieces.length - 1].push(between(from, to, entry));
      if (exit >= 1) return void pieces.push([]);
      pieces.push([between(from, to, exit)]);
    }
    pieces[pieces.length - 1].push(to);
  });
  return pieces.filter((piece) => piece.length > 1);
}

/** @param {PathShape} line @param {TextShape[]} texts @returns {PathShape[]} */
function interrupted(line, texts) {
  let pieces = [strokeOf(line)];
  for (const text of texts) pieces = pieces.flatMap((piece) => piecesOutside(piece, inflate(text, CLEARANCE)));
  const strokes = pieces.map((points, index) => ({
    ...line,
    points,
    fill: undefined,
    closed: false,
    arrow: line.arrow && index === pieces.length - 1,
  }));
  return line.fill ? [{ ...line, stroke: undefined }, ...strokes] : strokes;
}

/** Leaves a gap in each path that runs through a text, as a map does. @param {Scene} scene @returns {Scene} */
export function withClearTexts(scene) {
  const crossings = crossingsOf(scene);
  const cleared = (/** @type {Shape} */ shape) => {
    const texts = crossings.filter(({ line }) => line === shape).map(({ text }) => text);
    return shape.type === "path" && texts.length > 0 ? interrupted(shape, texts) : [shape];
  };
  const groups = scene.groups.map((group) => ({ ...group, shapes: group.shapes.flatMap(cleared) }));
  return { ...scene, groups: groups.filter(({ shapes }) => shapes.length > 0) };
}
