// Animates from one scene to the next. Groups with the same key glide; new groups may fade in or grow.

import { distance } from "../geometry.js";
import { easeOut, mix } from "../interpolation.js";
import { translateShape } from "../scene.js";

/** @import { Group, Scene, Shape } from "../scene.js" */

const DURATION_MS = 350;
/** A transition starts one frame in the past, so that it advances even if every frame brings a new step. */
const FRAME_MS = 16;

export class SceneAnimation {
  /** The groups of the last frame. @type {Group[]} */
  #shown = [];
  /** The initial shapes of the moving groups, by key. @type {Map<string, Shape[]>} */
  #origins = new Map();
  #startMs = 0;

  get isRunning() {
    return this.#origins.size > 0;
  }

  /** Starts a transition from the last frame. @param {Scene} scene @param {number} wallMs */
  start({ groups }, wallMs) {
    const previous = new Map(this.#shown.map(({ key, shapes }) => [key, shapes]));
    this.stop();
    this.#startMs = wallMs - FRAME_MS;
    for (const group of groups) {
      if (group.key === "" || group.motion === "none") continue;
      const origin = previous.get(group.key) ?? entrance(group);
      if (origin && differs(origin[0], group.shapes[0])) this.#origins.set(group.key, origin);
    }
  }

  stop() {
    this.#origins.clear();
  }

  /** The scene as it looks at a moment of the transition. @param {Scene} scene @param {number} wallMs @returns {Scene} */
  frame(scene, wallMs) {
    const t = easeOut(Math.max(0, wallMs - this.#startMs) / DURATION_MS);
    if (t >= 1) this.stop();
    this.#shown = scene.groups;
    if (!this.isRunning) return scene;
    this.#shown = scene.groups.map((group) => {
      const origin = this.#origins.get(group.key);
      return origin ? { ...group, shapes: mixShapes(origin, group.shapes, t) } : group;
    });
    return { ...scene, groups: this.#shown };
  }
}

/** The initial shapes of a new group, if its entrance is animated. @param {Group} group @returns {Shape[] | undefined} */
function entrance({ motion, shapes }) {
  if (!motion) return undefined;
  return shapes.map((shape) =>
    motion === "grow" && shape.type === "path" ? { ...shape, points: [shape.points[0]] } : { ...shape, opacity: 0 },
  );
}

/** @param {Shape} shape */
const startOf = (shape) => (shape.type === "path" ? shape.points[0] : shape);

/** @param {Shape} shape */
const endOf = (shape) =>
  shape.type === "path" ? shape.points[shape.points.length - 1] : { x: shape.x + shape.w, y: shape.y + shape.h };

/** @type {(a: Shape, b: Shape) => boolean} */
const differs = (a, b) =>
  distance(startOf(a), startOf(b)) + distance(endOf(a), endOf(b)) > 0.5 ||
  Math.abs((a.opacity ?? 1) - (b.opacity ?? 1)) > 0.02;

/**
 * Interpolates between two lists of shapes. Only geometry and opacity are interpolated, so new texts and colours appear
 * at once.
 * @type {(from: Shape[], to: Shape[], t: number) => Shape[]}
 */
function mixShapes(from, to, t) {
  if (from.length !== to.length || to.some(({ type }, index) => type !== from[index].type)) {
    // Without matching shapes, the group moves as a whole.
    const [a, b] = [startOf(from[0]), startOf(to[0])];
    return to.map((shape) => translateShape(shape, { x: mix(a.x - b.x, 0, t), y: mix(a.y - b.y, 0, t) }));
  }
  return to.map((shape, index) => {
    const old = /** @type {any} */ (from[index]);
    const opacity = mix(old.opacity ?? 1, shape.opacity ?? 1, t);
    if (shape.type === "path") return { ...shape, opacity, points: mix(old.points, shape.points, t) };
    const moved = { ...shape, opacity, x: mix(old.x, shape.x, t), y: mix(old.y, shape.y, t) };
    if (shape.type === "rect") [moved.w, moved.h] = [mix(old.w, shape.w, t), mix(old.h, shape.h, t)];
    return moved;
  });
}
