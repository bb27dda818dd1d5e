// Draws marks on a value: a padlock, or a line through it. They have their own module because the initial page load
// needs neither.

/**
 * @import { Point } from "../geometry.js"
 * @import { Colour, SceneBuilder } from "../scene.js"
 */

/** @type {(scene: SceneBuilder, centre: Point, size: number, colour: Colour) => void} */
export function addPadlock(scene, { x, y }, size, colour) {
  const shackle = { x: x - 0.22 * size, y: y - 0.48 * size, w: 0.44 * size, h: 0.8 * size };
  scene.rect(shackle, { radius: size, stroke: colour, lineWidth: size / 7 });
  scene.rect({ x: x - 0.43 * size, y: y - 0.1 * size, w: 0.86 * size, h: 0.62 * size }, { radius: 2, fill: colour });
}

/** Strikes out a text that begins at `start`. @type {(scene: SceneBuilder, start: Point, width: number, colour: Colour, fontSize?: number) => void} */
export function addStrikethrough(scene, { x, y }, width, colour, fontSize = 0) {
  const overhang = Math.max(2, fontSize - width) / 2 + 1;
  scene.path(
    [-overhang, width + overhang].map((dx) => ({ x: x + dx, y: y + 1 })),
    { stroke: colour, lineWidth: Math.max(1.3, fontSize / 13) },
  );
}
