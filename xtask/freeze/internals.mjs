// The names that the main crate makes public outside `api`. A release freezes each of them.

/** @import { Definition, Items, Json } from "./items.mjs" */

const MAIN = "consensus_playground";

/** The public fields, variants, methods and constants of a type or trait. @param {Definition} definition @returns {string[]} */
function membersOf({ crate, item }) {
  const at = (/** @type {number} */ id) => crate.index[id];
  const { struct, trait, enum: enumeration } = item.inner;
  const impls = ((struct ?? enumeration)?.impls ?? []).map((/** @type {number} */ id) => at(id).inner.impl);
  const inherent = impls.flatMap((/** @type {Json} */ impl) => (impl.trait ? [] : impl.items));
  const fields = struct?.kind.plain?.fields ?? struct?.kind.tuple ?? [];
  const marked = [...fields, ...inherent].filter((id) => at(id).visibility === "public");
  return [...marked, ...(trait?.items ?? enumeration?.variants ?? [])].map((id) => at(id).name);
}

/** Paths, and members as `Type.member`: a type may have several paths, and may move. @param {Items} items */
export function publicInternals(items) {
  const own = items.exports.filter(({ owner }) => owner.name === MAIN);
  const documented = new Set(own.filter(({ path }) => path[1] === "api").map(({ member }) => member?.item));
  const names = own
    .filter(({ path }) => path[1] !== "api")
    .flatMap(({ path, member }) => {
      const members = member?.crate.name === MAIN && !documented.has(member.item) ? membersOf(member) : [];
      return [path.slice(1).join("::"), ...members.map((name) => `${path.at(-1)}.${name}`)];
    });
  return [...new Set(names)].toSorted();
}
