// Puts the names of nodes, such as “Stock”, in place of their ids in texts for people. Like a translation, this happens
// in the page, so scenario text and JSON keep the ids. The core chooses the names (src/protocols/role_names.rs).

/** @import { Playground } from "./types.js" */

const HAN = /[\p{Script=Han}，。；：、（）“”]/u;

/**
 * The node names in each run's most recently read frame.
 * @type {WeakMap<Playground, string[]>}
 */
const namesByRun = new WeakMap();

/** “stock” becomes “Stock”, and “db” “DB”. A name with capitals of its own stays. @param {string} name */
const capitalised = (name) =>
  /[A-Z]/.test(name) ? name : name.replace(/^[^\Waeiouy]{2,3}\b|^./, (start) => start.toUpperCase());

/** @param {Playground} playground @param {string[]} names */
export const setNodeNames = (playground, names) => void namesByRun.set(playground, names.map(capitalised));

/**
 * Replaces node ids by node names in a text, or in all texts of a view. Translate before calling this, because the
 * translation tables contain the ids.
 * @template T
 * @param {Playground} playground whose frame has been read
 * @param {T} view which is changed
 * @returns {T}
 */
export function withNames(playground, view) {
  const names = namesByRun.get(playground);
  /** @type {(value: any) => any} */
  const walk = (value) => {
    if (typeof value === "string") return renamed(value, names ?? []);
    if (value && typeof value === "object") for (const key in value) value[key] = walk(value[key]);
    return value;
  };
  return names?.length ? walk(view) : view;
}

/** @param {string} text @param {string[]} names */
function renamed(text, names) {
  const pieces = text.split(/\bn([1-9]\d*)\b/);
  let result = pieces[0];
  for (let index = 1; index < pieces.length; index += 2) {
    const [name, after] = [names[Number(pieces[index]) - 1], pieces[index + 1]];
    result = name ? named(result, name, after) : `${result}n${pieces[index]}${after}`;
  }
  return result;
}

/**
 * Puts a name between two texts. “the shop n2” and “n2 (shop)” must become “Shop”, without the role beside it.
 * @param {string} before @param {string} name @param {string} after
 */
function named(before, name, after) {
  const role = name.replace(/ \d+$/, "").replace(/\W/g, "\\$&");
  const start = joined(before.replace(new RegExp(`(^|\\W)(the )?${role} $`, "i"), "$1"), name);
  return joined(start, after.replace(new RegExp(`^ ?[(（]${role}[)）]`, "i"), ""));
}

/** Chinese has spaces around an id, but not around a Chinese name. @param {string} left @param {string} right */
function joined(left, right) {
  const [start, end] = [left.trimEnd(), right.trimStart()];
  return HAN.test(start.slice(-1)) && HAN.test(end.slice(0, 1)) ? start + end : left + right;
}
