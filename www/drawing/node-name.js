// Abbreviates a node's name to fit a space that was sized for an id such as "n1".

/** @typedef {import("../core/types.js").Frame} Frame */

/** The lengths to which a name is abbreviated. */
const LETTERS = [12, 8, 5, 4, 3, 2, 1];

/** “Proposer 2” becomes “Prop. 2” or “P2”, and “App B” “AB”. @param {string} name @param {number} length */
function abbreviated(name, length) {
  const [role, number = ""] = name.split(/(?= (?:\d+|[A-Z])$)/);
  const start = [...role].slice(0, length).join("").trimEnd();
  return length < 3 ? start + number.trim() : start === role ? name : `${start}.${number}`;
}

/**
 * Returns the forms of a node's name, longest first: the full name, those abbreviations that fit no other node or
 * client, and the id.
 * @param {Frame} frame @param {number} node
 */
export function nameForms({ nodes, clients, figure }, node) {
  const { name } = nodes[node];
  if (!figure?.names?.[node]) return [name];
  const isUnique = (/** @type {number} */ length) =>
    [...nodes, ...clients].filter((other) => abbreviated(other.name, length) === abbreviated(name, length)).length < 2;
  return [name, ...LETTERS.filter(isUnique).map((length) => abbreviated(name, length)), `n${node + 1}`];
}

/**
 * Returns a form of the node's name that is as narrow as an id, to fit in a disc. A Chinese character counts as two
 * letters.
 * @param {Frame} frame @param {number} node
 */
export const initials = (frame, node) =>
  nameForms(frame, node).find((form, index, { length }) => /^(\w\w|.)$/u.test(form) || index === length - 1) ?? "";
