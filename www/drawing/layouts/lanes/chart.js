// The lanes layout. A caller maps its times, steps or phases to `u`, and describes each item as plain data. Shapes go
// into the scene at once; labels wait for `placeLabels`, so that they can be placed by priority.

import { between, curve, distance, pointAlong, range, rectAround, slicePath } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { LANES } from "../../sizes/lanes.js";
import { Plot } from "./plot.js";

/**
 * @import { Point, Rect, Size } from "../../geometry.js"
 * @import { LabelRequest, LabelStyle } from "../../label-box.js"
 * @import { Colour, GroupOptions, SceneBuilder, Style } from "../../scene.js"
 *
 * @typedef {Partial<Omit<LabelRequest, "style">> & {texts: LabelRequest["texts"], style?: Partial<LabelStyle>}} Label
 *   an item's label has a default key, role, font size and positions
 * @typedef {GroupOptions & {style?: Style, label?: Label}} Item
 *
 * @typedef {object} ArrowOptions
 * @property {Point[]} points see `route`
 * @property {"head" | "cross" | "none"} [ending] a cross marks the loss of a message
 * @property {number} [crossSize]
 * @property {Colour} [crossColour]
 * @property {number} [crossOpacity]
 * @property {boolean} [isCircled] the cross is in a circle
 * @property {number} [progress] of a message in flight; the rest of the path is dotted
 * @property {Colour} [halo] a wide line behind the arrow
 * @property {number} [haloWidth]
 * @property {boolean} [isZigzag]
 */

export class LaneChart extends Plot {
  /** @type {LabelRequest[]} */
  #labels = [];

  /** @param {SceneBuilder} scene @param {import("./plot.js").PlotOptions} options */
  constructor(scene, options) {
    super(options);
    this.scene = scene;
  }

  /**
   * Draws a lane's lifeline. The item's label is the lane's name, and is placed before the start of the line.
   * @param {Item & {v: number, from?: number, to?: number}} item
   */
  lane(item) {
    const { v, from = this.start, to = this.end, style } = item;
    const points = [this.point(from, v), this.point(to, v)];
    this.group(item, "lane", LAYER.background, () => this.scene.path(points, { stroke: "line", ...style }));
    this.#queue(item, (size) => [this.point(from - this.along(size) / 2 - 2 * LANES.labelGap, v)]);
  }

  /** A bar for a state or an operation, with its label inside. @param {Item & {from: number, to: number, v: number, thickness: number, hatch?: Style}} item */
  span(item) {
    const rect = this.band(item.from, Math.max(item.to, item.from + LANES.minSpan), item.v, item.thickness);
    this.group(item, "span", LAYER.bodies, () => {
      this.scene.rect(rect, { radius: LANES.radius, ...item.style });
      if (item.hatch) this.scene.rect(rect, { ...item.hatch, hatched: true });
    });
    this.#queue(item, (size) => this.within(rect, size));
    return rect;
  }

  /** A mark on a lane, with its label beside. @param {Item & {u: number, v: number, radius: number, shape?: "dot" | "tick" | "diamond", side?: number}} item */
  event(item) {
    const { u, v, radius, shape = "dot", style } = item;
    const { scene, point } = this;
    this.group(item, "event", LAYER.marks, () => {
      if (shape === "dot") return scene.circle(point(u, v), radius, { fill: "ink", ...style });
      const [top, bottom] = [point(u, v - radius), point(u, v + radius)];
      if (shape === "tick") return scene.path([top, bottom], { stroke: "ink", ...style });
      scene.path([top, point(u + radius, v), bottom, point(u - radius, v)], { fill: "ink", closed: true, ...style });
    });
    const rect = rectAround(point(u, v), 2 * radius);
    this.#queue(item, (size) => this.beside(rect, size, item.side));
    return rect;
  }

  /**
   * Returns the path of a message. A message from a node to itself arches over the lane.
   * @param {Point} from @param {Point} to
   */
  route(from, to, archHeight = this.fontSize) {
    if (this.v(from) !== this.v(to)) return [from, to];
    return curve(from, this.point(this.u(between(from, to, 0.5)), this.v(from) - 2 * archHeight), to);
  }

  /** A message, with its label in a pill on the path. @param {Item & ArrowOptions} item */
  arrow(item) {
    const { points, ending = "head", progress, halo, crossSize = LANES.cross, crossColour = "bad" } = item;
    const { stroke = "ink", lineWidth, opacity, dash } = item.style ?? {};
    const { scene } = this;
    if (halo) {
      const group = { key: `${item.key} halo`, motion: item.motion };
      this.group(group, "halo", LAYER.background, () =>
        scene.path(points, { stroke: halo, lineWidth: item.haloWidth ?? LANES.halo }),
      );
    }
    this.group(item, "arrow", LAYER.paths, () => {
      const style = { stroke, lineWidth, opacity, dash, arrow: ending === "head" };
      if (progress === undefined) scene.path(item.isZigzag ? zigzag(points) : points, style);
      else {
        scene.path(slicePath(points, 0, progress), { ...style, arrow: false });
        scene.path(slicePath(points, progress, 1), { ...style, dash: DASH.ahead });
      }
    });
    if (ending === "cross") {
      const [tip, group] = [points[points.length - 1], { ...item, key: `${item.key} cross`, role: undefined }];
      const style = { stroke: crossColour, opacity: item.crossOpacity, lineWidth: Math.max(2, crossSize / 8) };
      this.group(group, "loss", LAYER.marks, () => {
        if (item.isCircled)
          scene.circle(tip, crossSize / 2, {
            fill: "bg",
            stroke: crossColour,
            opacity: item.crossOpacity,
            lineWidth: 1.5,
          });
        scene.icon("cross", tip, crossSize, style);
      });
      scene.placer.reserve(rectAround(tip, crossSize / 2), { yields: true });
    }
    if (item.label) this.#queue(item, (size) => this.onPath(points, size), this.pill());
  }

  /** A line across the lanes, with its label at one end. @param {Item & {u: number, extent?: number[]}} item */
  rule(item) {
    const { u, extent: [first, last] = [this.minV, this.maxV] } = item;
    const points = [this.point(u, first), this.point(u, last)];
    this.group(item, "rule", LAYER.background, () => this.scene.path(points, { stroke: "line", ...item.style }));
    this.#queue(item, (size) => {
      const outwards = (Math.sign(first - last) * this.across(size)) / 2;
      const shifts = [0, -this.along(size) / 2];
      return [first + outwards, last - outwards].flatMap((v) => shifts.map((du) => this.inside(u + du, v, size)));
    });
  }

  /**
   * The area between two boundaries, with its label where the area is long enough.
   * @param {Item & {from: number | Point[], to: number | Point[]}} item a boundary is a `u`, or a point on each lane
   */
  region(item) {
    const vs = [item.from, item.to].find((it) => typeof it !== "number")?.map(this.v) ?? this.lanes;
    const [from, to] = [item.from, item.to].map((edge) =>
      this.boundary(typeof edge === "number" ? vs.map((v) => this.point(edge, v)) : edge),
    );
    const outline = [...from, ...to.toReversed()];
    this.group(item, "region", LAYER.background, () => this.scene.path(outline, { closed: true, ...item.style }));
    this.#queue(item, (size) =>
      [0, from.length - 1, ...range(from.length).slice(1, -1)].flatMap((index) => {
        // A title stands beside a lane, whose line would otherwise strike it through.
        const offset = index > 0 && index < from.length - 1 && !this.isVertical ? size.h / 2 : 0;
        const v = this.v(this.inside(0, this.v(from[index]) + offset, size));
        return this.within(this.band(this.u(from[index]), this.u(to[index]), v, 0), size);
      }),
    );
  }

  /** Places the labels of the items added so far: by priority, and then in the order of the items. */
  placeLabels() {
    this.scene.labels(this.#labels.splice(0));
  }

  /** Places a label at once. @param {Label & {key: string}} label @param {(rect: Rect) => void} [decorate] */
  label(label, decorate) {
    return this.scene.label({ clip: this.clip, ...label, style: { size: this.fontSize, ...label.style } }, decorate);
  }

  /** The style of a message's label. @param {Partial<LabelStyle>} [style] @returns {LabelStyle} */
  pill(style) {
    const size = this.fontSize;
    const padding = { paddingX: size / 2, paddingY: LANES.pillPaddingEm * size };
    return { size, weight: 700, radius: size, fill: "bg", stroke: "ink", ...padding, ...style };
  }

  /**
   * Returns candidate centres for the label of a path. Centres on a lane come last, because a label there seems to
   * belong to the lane.
   * @param {Point[]} points
   * @param {Size} size
   */
  onPath(points, size, fractions = LANES.pathFractions) {
    const all = fractions.map((fraction) => pointAlong(points, fraction));
    const clear = all.filter((point) => this.lanes.every((v) => Math.abs(this.v(point) - v) > this.fontSize));
    const [dx, dy] = [size.w / 2 - LANES.labelGap, size.h / 2 - LANES.labelGap];
    const touching = [1, -1].flatMap((side) =>
      clear.flatMap(({ x, y }) => [
        { x, y: y + side * dy },
        { x: x + side * dx, y },
      ]),
    );
    return [...clear, ...touching, ...all.filter((point) => !clear.includes(point))];
  }

  /** Groups an item's shapes, with defaults for the role and the layer. @type {(item: GroupOptions, role: string, layer: number, add: () => void) => void} */
  group = ({ key, role, layer, target, motion, clip = this.clip }, usualRole, usualLayer, add) =>
    this.scene.group({ key, role: role ?? usualRole, layer: layer ?? usualLayer, target, motion, clip }, add);

  /** @param {Item} item @param {LabelRequest["positions"]} positions @param {LabelStyle} [usualStyle] */
  #queue({ key, target, motion, clip = this.clip, label }, positions, usualStyle) {
    if (!label) return;
    const style = { size: this.fontSize, ...usualStyle, ...label.style };
    this.#labels.push({ key: `${key} label`, target, motion, clip, positions, ...label, style });
  }
}

/** The line of a forged message. Its end is straight, for the arrowhead. @param {Point[]} points */
function zigzag(points) {
  const [from, to] = [points[0], points[points.length - 1]];
  const length = distance(from, to);
  const count = Math.max(2, Math.round(length / LANES.zigzag));
  return range(count + 1).map((index) => {
    const { x, y } = pointAlong(points, index / count);
    const offset = index === 0 || index > count - 3 ? 0 : (((index % 2) - 0.5) * LANES.zigzag) / length;
    return { x: x + (to.y - from.y) * offset, y: y - (to.x - from.x) * offset };
  });
}
