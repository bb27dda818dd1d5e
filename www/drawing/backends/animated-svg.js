// Writes a sequence of scenes as SVG that plays in a loop without scripts. Each distinct group is written once, as a
// sprite with the times at which it is visible and, if it moves, with its positions.

import { translateGroup } from "../framing.js";
import { centreOf, distance } from "../geometry.js";
import { mix } from "../interpolation.js";
import { groupBounds } from "./hit-test.js";
import { clipped, shapesMarkup, svgContent, withRoundLines, wrapInDocument } from "./svg.js";

/**
 * @import { Colours } from "../../lib/theme.js"
 * @import { Point } from "../geometry.js"
 * @import { Group } from "../scene.js"
 *
 * @typedef {{groups: Group[], durationMs: number}} Keyframe
 * @typedef {Point & {ms: number}} Waypoint
 * @typedef {object} Sprite
 * @property {Group} group the latest group that the sprite has shown
 * @property {string} markup
 * @property {string} look equal for groups that one sprite can show
 * @property {number[]} switches the times at which the sprite appears and disappears, in turn
 * @property {Waypoint[]} track empty unless the sprite moves
 */

/** A waypoint is dropped if it lies less than this many pixels from the straight motion between its neighbours. */
const TOLERANCE = 0.7;
const BAR_HEIGHT = 3;

/**
 * The style that replaces the still picture with the animation. An SVG viewer that cannot animate does not support this
 * media query either, and so keeps the still picture.
 */
const STYLE =
  "<style>@media screen and (prefers-reduced-motion:no-preference){.cp-still{display:none}.cp-motion{display:inline}}</style>";

/**
 * @param {import("../framing.js").Drawing} still shown in print, for reduced motion, and by viewers that cannot animate
 * @param {Keyframe[]} keyframes
 * @param {Colours} colours
 * @param {string} movingRole groups of this role glide to their position in the next keyframe
 */
export function animatedDocument(still, keyframes, colours, movingRole) {
  const sprites = new SpriteList(colours);
  let ms = 0;
  keyframes.forEach(({ groups, durationMs }, index) => {
    const untilMs = ms + Math.round(durationMs);
    if (untilMs === ms) return;
    const targets = new Map(keyframes[index + 1]?.groups.map((group) => [group.key, group]));
    sprites.beginKeyframe(ms, untilMs);
    for (const group of groups) {
      if (group.role === movingRole) sprites.move(group, targets.get(group.key) ?? group);
      else sprites.show(group);
    }
    ms = untilMs;
  });
  const content = [
    STYLE,
    `<g class="cp-still">${svgContent(still.scene, colours)}</g>`,
    `<g class="cp-motion" display="none">${withRoundLines(markupOf([...sprites.fixed, ...sprites.moving], ms))}`,
    `${progressBar(still.scene, colours, ms)}</g>`,
  ];
  return wrapInDocument(content.join("\n"), still.scene, still);
}

/**
 * Returns the markup of a progress bar, which shows that the animation is running even while the picture stands still.
 * @type {(size: {width: number, height: number}, colours: Colours, totalMs: number) => string}
 */
const progressBar = ({ width, height }, colours, totalMs) =>
  `<rect y="${height - BAR_HEIGHT}" height="${BAR_HEIGHT}" fill="${colours.soft}">` +
  `<animate attributeName="width" ${timing([0, totalMs], ["0", String(width)], totalMs)}/></rect>`;

class SpriteList {
  /**
   * The sprites that do not move, from back to front, in an order that is correct for every keyframe.
   * @type {Sprite[]}
   */
  fixed = [];
  /**
   * The sprites that move. They are drawn in front of the fixed sprites.
   * @type {Sprite[]}
   */
  moving = [];
  /**
   * Caches the markup of each group, because the keyframes of one step share most groups.
   * @type {WeakMap<Group, Pick<Sprite, "markup" | "look">>}
   */
  #looks = new WeakMap();
  /** The position in `fixed` after the last sprite of the present keyframe. */
  #depth = 0;
  #fromMs = 0;
  #untilMs = 0;
  #colours;

  /** @param {Colours} colours */
  constructor(colours) {
    this.#colours = colours;
  }

  /** @param {number} fromMs @param {number} untilMs */
  beginKeyframe(fromMs, untilMs) {
    [this.#depth, this.#fromMs, this.#untilMs] = [0, fromMs, untilMs];
  }

  /** Shows a group in front of the keyframe's earlier groups. @param {Group} group */
  show(group) {
    const { fixed } = this;
    const fresh = this.#spriteOf(group);
    let index = this.#depth;
    while (index < fixed.length && fixed[index].look !== fresh.look) index++;
    if (index === fixed.length) {
      // Keeping all sprites of one group adjacent in the drawing order lets any of them be shown together with any
      // sprite of the next group.
      const sibling = group.key ? fixed.findLastIndex((sprite) => sprite.group.key === group.key) : -1;
      index = Math.max(this.#depth, sibling + 1);
      fixed.splice(index, 0, fresh);
    }
    this.#depth = index + 1;
    this.#reveal(fixed[index]);
  }

  /** @param {Group} group @param {Group} target */
  move(group, target) {
    const [from, to] = [group, target].map((end) => centreOf(groupBounds(end)));
    const fresh = this.#spriteOf({ ...translateGroup(group, { x: -from.x, y: -from.y }), clip: group.clip });
    const equals = this.moving.filter(({ look }) => look === fresh.look);
    const sprite =
      equals.find((other) => other.group.key === group.key) ??
      equals.find(({ switches }) => switches[switches.length - 1] < this.#fromMs) ??
      fresh;
    if (sprite === fresh) this.moving.push(fresh);
    sprite.group = group;
    sprite.track.push({ ...from, ms: this.#fromMs }, { ...to, ms: this.#untilMs });
    this.#reveal(sprite);
  }

  /** @param {Group} group @returns {Sprite} */
  #spriteOf(group) {
    let known = this.#looks.get(group);
    if (!known) {
      const markup = shapesMarkup(group.shapes, this.#colours);
      this.#looks.set(group, (known = { markup, look: clipped(markup, group.clip) }));
    }
    return { group, ...known, switches: [], track: [] };
  }

  /** @param {Sprite} sprite */
  #reveal({ switches }) {
    if (switches.at(-1) === this.#fromMs) switches.pop();
    else switches.push(this.#fromMs);
    switches.push(this.#untilMs);
  }
}

/**
 * Removes the waypoints that lie on the straight motion between their neighbours.
 * @param {Waypoint[]} track
 */
function simplified(track) {
  let kept = 0;
  return track.filter((_, index) => {
    const [from, to] = [track[kept], track[index + 1]];
    const isPassed = (/** @type {Waypoint} */ point) =>
      distance(point, mix(from, to, (point.ms - from.ms) / (to.ms - from.ms || 1))) < TOLERANCE;
    if (index > 0 && to && track.slice(kept + 1, index + 1).every(isPassed)) return false;
    kept = index;
    return true;
  });
}

/** @param {number[]} times @param {string[]} values @param {number} totalMs */
function timing(times, values, totalMs) {
  const fractions = times.map((ms) => Number((ms / totalMs).toFixed(5)));
  return `values="${values.join(";")}" keyTimes="${fractions.join(";")}" dur="${totalMs}ms" repeatCount="indefinite"`;
}

/**
 * Returns the markup that shows and hides a sprite over time. It is empty for a sprite that is always visible.
 * @param {Sprite} sprite @param {number} totalMs
 */
function visibilityOf({ switches }, totalMs) {
  const startsVisible = switches[0] === 0;
  const times = (startsVisible ? switches : [0, ...switches]).filter((ms) => ms < totalMs);
  if (times.length === 1) return "";
  const values = times.map((_, index) => (index % 2 === Number(startsVisible) ? "none" : "inline"));
  return `<animate attributeName="display" calcMode="discrete" ${timing(times, values, totalMs)}/>`;
}

/** @param {Sprite} sprite @param {number} totalMs */
function bodyOf({ markup, look, track, group }, totalMs) {
  if (track.length === 0) return look;
  const points = simplified([{ ...track[0], ms: 0 }, ...track, { ...track[track.length - 1], ms: totalMs }]);
  const [times, values] = [points.map(({ ms }) => ms), points.map(({ x, y }) => `${Math.round(x)} ${Math.round(y)}`)];
  const motion = `<animateTransform attributeName="transform" type="translate" ${timing(times, values, totalMs)}/>`;
  const body = `<g>${motion}${markup}</g>`;
  if (!group.clip) return body;
  // Clip with a `clipPath`, because Chromium gives a nested `svg` its own animation clock. The id is derived from the
  // area, so a repeated id does no harm.
  const [x, y, w, h] = [group.clip.x, group.clip.y, group.clip.w, group.clip.h].map(Math.round);
  const id = ["cp-clip", x, y, w, h].join("_");
  const area = `<clipPath id="${id}"><rect x="${x}" y="${y}" width="${w}" height="${h}"/></clipPath>`;
  return `${area}<g clip-path="url(#${id})">${body}</g>`;
}

/**
 * Returns the markup of a list of sprites. Adjacent sprites that are visible at the same times share one element.
 * @param {Sprite[]} sprites @param {number} totalMs
 */
function markupOf(sprites, totalMs) {
  const visibilities = sprites.map((sprite) => visibilityOf(sprite, totalMs));
  const lines = visibilities.map((visibility, index) => {
    const opening = visibility === visibilities[index - 1] ? "" : `<g>${visibility}`;
    return opening + bodyOf(sprites[index], totalMs) + (visibility === visibilities[index + 1] ? "" : "</g>");
  });
  return lines.join("\n");
}
