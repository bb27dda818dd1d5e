// A scene is a picture as plain data: groups of shapes, with keys and click targets. Layouts write a scene with a
// SceneBuilder, and backends only read it.

import { inflate, overlaps, rectAround } from "./geometry.js";
import { addTextBox, fitLabel } from "./label-box.js";
import { LabelPlacer } from "./labels.js";
import { LABEL, TEXT } from "./sizes.js";
import { roundFontSize } from "./text.js";

/**
 * @import { Point, Rect } from "./geometry.js"
 * @import { LabelRequest } from "./label-box.js"
 */

/**
 * @typedef {keyof import("../lib/theme.js").Colours} Colour a name in the palette, so a scene suits every theme
 *
 * @typedef {object} Style
 * @property {Colour} [fill]
 * @property {Colour} [stroke]
 * @property {number} [lineWidth]
 * @property {number[]} [dash]
 * @property {number} [opacity]
 * @property {number} [fillOpacity] applies to the fill, in addition to `opacity`
 * @property {number} [radius] of a rectangle's corners
 * @property {boolean} [hatched] a rectangle is stroked with diagonal lines instead of an outline
 * @property {boolean} [closed] a path is a polygon
 * @property {boolean} [arrow] a path ends in an arrowhead
 *
 * @typedef {object} TextStyle
 * @property {number} size
 * @property {number} [weight]
 * @property {Colour} [colour]
 * @property {"left" | "center" | "right"} [align]
 * @property {number} [opacity]
 * @property {number} [maxWidth] a wider text is condensed, and then truncated
 * @property {number | null} [step] number in a disc before the text
 *
 * @typedef {{type: "rect"} & Rect & Style} RectShape
 * @typedef {{type: "path", points: Point[]} & Style} PathShape
 * @typedef {{type: "icon", name: string} & Rect & Style} IconShape
 * @typedef {{type: "text", text: string, size: number, weight: number, align: "left" | "center" | "right"} & Rect &
 *   Style} TextShape the text fills the width of the rectangle
 * @typedef {RectShape | PathShape | IconShape | TextShape} Shape
 *
 * @typedef {{type: string, [field: string]: any}} Target the subject of a click, such as `{type: "node", node: 2}`
 *
 * @typedef {object} GroupOptions
 * @property {string} key identifies the same object in the scenes of other steps
 * @property {string} [role] the kind of object, such as "card" or "callout"
 * @property {number} [layer]
 * @property {Target} [target]
 * @property {Rect} [clip]
 * @property {"fade" | "grow" | "none"} [motion] how a new group enters; "none" also keeps the group from gliding
 * @typedef {GroupOptions & {layer: number, shapes: Shape[], label?: Rect, yields?: boolean}} Group `label` is the area
 *   that the label placer assigned
 *
 * @typedef {object} Control an area that gets an HTML button, for the keyboard and screen readers
 * @property {string} key
 * @property {Rect} bounds
 * @property {Target} target
 * @property {Record<string, string>} [attributes] such as `aria-label`
 *
 * @typedef {object} Scene
 * @property {number} width
 * @property {number} height
 * @property {Group[]} groups from back to front
 * @property {Control[]} controls
 * @property {{key: string, text: string}[]} omitted required labels that did not fit; the caption shows them
 */

export const LAYER = Object.freeze({
  background: 0,
  paths: 1,
  bodies: 2,
  marks: 3,
  labels: 4,
  messages: 5,
  overlay: 6,
});

const ALIGNMENT = { left: 0, center: 0.5, right: 1 };
const PRIORITY_ORDER = { required: 0, normal: 1, optional: 2 };
const PERIOD_COLOURS = /** @type {const} */ (["t1", "t2", "t3", "t4", "t5", "t6", "t7"]);

/**
 * Returns the fill colour for a term, ballot, view or version number. For 0 it is the fill of a card.
 * @param {number} period @returns {Colour}
 */
export const periodColour = (period) => PERIOD_COLOURS[(period - 1) % PERIOD_COLOURS.length] ?? "panel";

export class SceneBuilder {
  /** @type {Group} */
  #current = { key: "", layer: LAYER.bodies, shapes: [] };
  #groups = [this.#current];
  /** @type {Control[]} */
  controls = [];
  /** @type {Scene["omitted"]} */
  omitted = [];

  /**
   * @param {{width: number, height: number}} size
   * @param {import("./text.js").TextMeasurer} measurer
   */
  constructor({ width, height }, measurer) {
    this.width = width;
    this.height = height;
    this.measurer = measurer;
    this.placer = new LabelPlacer(inflate({ x: 0, y: 0, w: width, h: height }, -LABEL.edgeMargin));
  }

  /** A copy to which an animation frame adds its moving shapes, so that the rest is laid out only once per step. */
  fork() {
    const copy = new SceneBuilder(this, this.measurer);
    copy.#groups = [...this.#groups, copy.#current];
    copy.placer = this.placer.clone();
    copy.controls = [...this.controls];
    copy.omitted = [...this.omitted];
    return copy;
  }

  /** @returns {Scene} */
  finish() {
    const groups = this.#groups.filter(({ shapes }) => shapes.length > 0).sort((a, b) => a.layer - b.layer);
    return { width: this.width, height: this.height, groups, controls: this.controls, omitted: this.omitted };
  }

  /**
   * Collects the shapes that `add` creates. A nested group extends its parent's key, inherits the other options except
   * the role, and lies above all shapes of the parent.
   * @template Result
   * @param {GroupOptions} options
   * @param {() => Result} add
   */
  group(options, add) {
    const parent = this.#current;
    const { role, layer = parent.layer, target = parent.target, clip = parent.clip, motion = parent.motion } = options;
    const key = parent.key ? `${parent.key}/${options.key}` : options.key;
    this.#current = { key, role, layer, target, clip, motion, shapes: [], label: undefined, yields: false };
    this.#groups.push(this.#current);
    const result = add();
    this.#current = parent;
    return result;
  }

  /** @param {Rect} rect @param {Style} style */
  rect({ x, y, w, h }, { fill, stroke, lineWidth, dash, opacity, fillOpacity, hatched, radius = 0 }) {
    radius = Math.max(0, Math.min(radius, w / 2, h / 2));
    this.#add({ type: "rect", x, y, w, h, radius, fill, stroke, lineWidth, dash, opacity, fillOpacity, hatched });
  }

  /** @param {Point} centre @param {number} radius @param {Style} style */
  circle(centre, radius, style) {
    this.rect(rectAround(centre, 2 * radius), { ...style, radius });
  }

  /** @param {Point[]} points @param {Style} style */
  path(points, { fill, stroke, lineWidth, dash, opacity, fillOpacity, closed, arrow }) {
    if (points.length < 2) return;
    this.#add({ type: "path", points, fill, stroke, lineWidth, dash, opacity, fillOpacity, closed, arrow });
  }

  /** @param {string} name a key of `ICON_PATHS` @param {Point} centre @param {number} size @param {Style} style */
  icon(name, centre, size, { stroke = "ink", lineWidth = 1.5, opacity }) {
    this.#add({ type: "icon", name, ...rectAround(centre, size), stroke, lineWidth, opacity });
  }

  /**
   * Adds a line of text at a fixed position.
   * @param {string | string[]} texts a text, or alternatives of which the first that fits is used
   * @param {Point} position `y` is the middle of the line
   * @param {TextStyle} style
   * @returns {number} the width used
   */
  text(texts, { x, y }, style) {
    const { weight = 400, colour: fill = "ink", align = "left", opacity, step } = style;
    const size = roundFontSize(style.size);
    const indent = step ? TEXT.stepWidthEm * size : 0;
    const maxWidth = Math.max(0, (style.maxWidth ?? Infinity) - indent);
    const chosen = typeof texts === "string" ? texts : this.measurer.firstFitting(texts, style, maxWidth);
    const text = this.measurer.truncate(chosen ?? texts.at(-1) ?? "", style, maxWidth);
    const w = Math.min(maxWidth, this.measurer.width(text, style));
    const left = x - ALIGNMENT[align] * (indent + w);
    if (step) {
      const centre = { x: left + TEXT.stepRadiusEm * size, y };
      this.circle(centre, TEXT.stepRadiusEm * size, { fill, opacity });
      this.text(String(step), centre, { size, weight: 700, align: "center", colour: fill === "bg" ? "ink" : "bg" });
    }
    if (w > 0) {
      this.#add({
        type: "text",
        x: left + indent,
        y: y - size / 2,
        w,
        h: size,
        text,
        size,
        weight,
        align,
        fill,
        opacity,
      });
    }
    return indent + w;
  }

  /**
   * Adds a label, as a group, at a free position.
   * @param {LabelRequest} request
   * @param {(rect: Rect) => void} [decorate] adds further shapes to the label's group
   * @returns {Rect | undefined} undefined if the label does not fit
   */
  label(request, decorate) {
    const { key, role = "label", layer = LAYER.labels, target, clip, motion, priority } = request;
    const fitted = fitLabel(this, request);
    if (!fitted) {
      if (priority === "required") this.omitted.push({ key, text: request.caption ?? plainText(request.texts[0]) });
      return undefined;
    }
    const { box, rect } = fitted;
    if (request.displaces) this.displace(rect);
    this.group({ key, role, layer, target, clip, motion }, () => {
      this.#current.label = rect;
      this.#current.yields = priority === "optional";
      this.placer.reserve(rect, this.#current);
      addTextBox(this, box, rect, request);
      decorate?.(rect);
    });
    return rect;
  }

  /** Adds labels in order of priority. @param {LabelRequest[]} requests */
  labels(requests) {
    const rank = (/** @type {LabelRequest} */ { priority = "normal" }) => PRIORITY_ORDER[priority];
    for (const request of requests.toSorted((a, b) => rank(a) - rank(b))) this.label(request);
  }

  /** Removes the optional labels that overlap an area. @param {Rect} rect */
  displace(rect) {
    this.#groups = this.#groups.filter(({ yields, label }) => !(yields && label && overlaps(label, rect, LABEL.gap)));
  }

  /** @param {Shape} shape */
  #add(shape) {
    this.#current.shapes.push(shape);
  }
}

/** @param {import("./label-box.js").Wording} wording */
const plainText = (wording = "") => (typeof wording === "string" ? wording : `${wording.title} ${wording.text}`.trim());

/** @param {Shape} shape @param {Point} offset @returns {Shape} */
export function translateShape(shape, offset) {
  const move = (/** @type {Point} */ { x, y }) => ({ x: x + offset.x, y: y + offset.y });
  return shape.type === "path" ? { ...shape, points: shape.points.map(move) } : { ...shape, ...move(shape) };
}
