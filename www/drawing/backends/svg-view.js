// An `svg` element that shows scenes without clipping, in the page's colours. No markup is parsed, so the view also
// works under Trusted Types.

import { FONT_FAMILY } from "../text.js";
import { CSS_COLOURS, svgElements } from "./svg.js";

/** @param {import("./svg.js").SvgElement} description */
function createElement({ tag, attributes, text = "" }) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined) element.setAttribute(name, String(value));
  }
  element.textContent = text;
  return element;
}

/** @param {import("../scene.js").Group} group */
function createGroup({ role, shapes }) {
  const element = createElement({ tag: "g", attributes: { "data-role": role } });
  element.append(...shapes.flatMap((shape) => svgElements(shape, CSS_COLOURS)).map(createElement));
  return element;
}

export class SvgView {
  /**
   * The child elements, keyed by the JSON of their groups, so that a frame replaces only the groups that changed.
   * @type {Map<string, Element>}
   */
  #children = new Map();
  #size = { width: 1, height: 1 };
  element = createElement({
    tag: "svg",
    attributes: {
      "aria-hidden": "true",
      "font-family": FONT_FAMILY,
      "stroke-linecap": "round",
      "stroke-linejoin": "round",
    },
  });

  /** @param {import("../scene.js").Scene} scene */
  show({ width, height, groups }) {
    this.#size = { width, height };
    this.element.setAttribute("width", String(width));
    this.element.setAttribute("height", String(height));
    const wanted = new Map(groups.map((group) => [JSON.stringify(group), group]));
    for (const [json, child] of this.#children) {
      if (wanted.has(json)) continue;
      child.remove();
      this.#children.delete(json);
    }
    let next = this.element.firstElementChild;
    for (const [json, group] of wanted) {
      const child = this.#children.get(json) ?? createGroup(group);
      this.#children.set(json, child);
      if (child === next) next = child.nextElementSibling;
      else this.element.insertBefore(child, next);
    }
  }

  /** A pointer's position in the scene, also under CSS scaling and zoom. @param {{clientX: number, clientY: number}} event */
  pointOf({ clientX, clientY }) {
    const { left, top, width, height } = this.element.getBoundingClientRect();
    return { x: ((clientX - left) * this.#size.width) / width, y: ((clientY - top) * this.#size.height) / height };
  }
}
