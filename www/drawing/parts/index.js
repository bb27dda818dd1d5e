// Loads the parts of lazy-parts.js for the figures that have them.

/**
 * The drawing functions that are loaded on demand. Undefined until `loadParts` has finished.
 * @type {typeof import("./lazy-parts.js").default | undefined}
 */
export let lazyParts;

export async function loadParts() {
  lazyParts = (await import("./lazy-parts.js")).default;
}

/** @param {import("../../../crates/web/types/picture.js").Picture} figure @param {number[][]} cuts */
export const needsLazyParts = (figure, cuts) =>
  // Partition lines are needed only between sides that each have at least two nodes.
  cuts.filter((unreached) => unreached.length > 1).length > 3 ||
  figure.hasGroups ||
  figure.clientCuts.length > 0 ||
  [figure, ...figure.tiles].some(({ parts }) => parts.some(({ kind }) => ["group", "table", "track"].includes(kind)));
