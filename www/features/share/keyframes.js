// Stores a sequence of scenes compactly as SVG. Each distinct template, element and group is stored once.

import { CSS_COLOURS, svgContent } from "../../drawing/backends/svg.js";

/**
 * @typedef {number | number[][]} Value a number, or the points of a path
 * @typedef {object} Recording tables whose entries refer to each other by index
 * @property {string[][]} templates the markup around the values of an element
 * @property {[template: number, ...values: Value[]][]} elements
 * @property {[key: number, ...elements: number[]][]} groups
 * @property {[durationMs: number, step: number, groups: number[]][]} keyframes
 */

/** The values that a player interpolates. Quotes in text are escaped, so only attributes match. */
const VALUE =
  /((?<= (?:x|y|rx|width|height|textLength|\w+-opacity)="|"translate\((?:[-\d.]+ )?)[-\d.]+|(?<= d="M)[-\d.]+ [-\d.]+(?:L[-\d.]+ [-\d.]+)+(?=Z?"))/;

/** @param {string} text @returns {Value} */
const parseValue = (text) =>
  text.includes("L") ? text.split("L").map((point) => point.split(" ").map(Number)) : Number(text);

export class KeyframeRecorder {
  /** @type {Recording} */
  recording = { templates: [], elements: [], groups: [], keyframes: [] };
  /** The approximate size of the recording as JSON. */
  bytes = 0;
  /** @type {string[]} */
  #keys = [];
  /** For each table, the index of each entry by its JSON. @type {Map<unknown[], Map<string, number>>} */
  #indices = new Map();
  /** The scenes of a step share the groups that do not move. @type {WeakMap<object, number>} */
  #recorded = new WeakMap();

  /** @param {import("../../drawing/scene.js").Scene} scene @param {number} step @param {number} durationMs */
  add(scene, step, durationMs) {
    const groups = scene.groups.map((group) => this.#recorded.get(group) ?? this.#addGroup(group));
    this.recording.keyframes.push([Math.round(durationMs), step, groups]);
    this.bytes += String(groups).length;
  }

  /** @param {import("../../drawing/scene.js").Group} group */
  #addGroup(group) {
    const { templates, elements, groups } = this.recording;
    // The first and last lines are a wrapper, whose attributes the player's `svg` has.
    const lines = svgContent({ groups: [group] }, CSS_COLOURS)
      .split("\n")
      .slice(1, -1);
    const members = lines.map((line) => {
      const pieces = line.split(VALUE);
      const template = pieces.filter((_, index) => index % 2 === 0);
      const values = pieces.filter((_, index) => index % 2 === 1).map(parseValue);
      return this.#intern(elements, [this.#intern(templates, template), ...values]);
    });
    const index = this.#intern(groups, [this.#intern(this.#keys, group.key), ...members]);
    this.#recorded.set(group, index);
    return index;
  }

  /** @template Entry @param {Entry[]} table @param {NoInfer<Entry>} entry @returns {number} */
  #intern(table, entry) {
    const indices = this.#indices.get(table) ?? new Map();
    this.#indices.set(table, indices);
    const json = JSON.stringify(entry);
    if (!indices.has(json)) {
      indices.set(json, table.push(entry) - 1);
      this.bytes += json.length + 1;
    }
    return indices.get(json);
  }
}
