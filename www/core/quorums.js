// Chooses example quorums of given sizes that overlap as little as possible. The functions are pure: they take quorum
// sizes and a node count, and return sets of nodes.

/** @typedef {import("./types.js").Quorum} Quorum */

/**
 * @typedef {{name: string, size: number, members: Set<number>}} QuorumSet
 * @typedef {{sets: QuorumSet[], shared: number[]}} QuorumSets what the quorums are, and who is in all
 */

/**
 * Chooses the members of each quorum so that as few nodes as possible are in all of them. The first quorum takes the
 * lowest nodes and the second the highest; with more than two, the ranges that they leave out are adjacent.
 * @param {Quorum[]} quorums
 * @param {number} count
 * @returns {QuorumSets}
 */
export function quorumSets(quorums, count) {
  let after = 0;
  const sets = quorums.map(({ name, size }, place) => {
    const missing = count - Math.min(size, count);
    const from = place === 0 ? count - missing : after;
    if (place > 0) after += missing;
    /** @type {Set<number>} */
    const members = new Set();
    for (let node = 0; node < count; node++) {
      if ((((node - from) % count) + count) % count >= missing) members.add(node);
    }
    return { name, size, members };
  });
  const shared =
    sets.length < 2 ? [] : [...sets[0].members].filter((node) => sets.every(({ members }) => members.has(node)));
  return { sets, shared };
}

/**
 * Groups consecutive node numbers into ranges: 0, 1, 2, 5 becomes `[0, 2]` and `[5, 5]`.
 * @param {Iterable<number>} nodes in order
 * @returns {[number, number][]}
 */
export function runs(nodes) {
  /** @type {[number, number][]} */
  const found = [];
  for (const node of nodes) {
    const last = found.at(-1);
    if (last && last[1] === node - 1) last[1] = node;
    else found.push([node, node]);
  }
  return found;
}

/**
 * The names of nodes, long runs shortened: `n1, n2` or `n1–n40`.
 * @param {Iterable<number>} nodes
 * @param {(node: number) => string} nameOf
 */
export function namesOf(nodes, nameOf) {
  return runs(nodes)
    .flatMap(([first, last]) =>
      last - first < 3
        ? Array.from({ length: last - first + 1 }, (_, at) => nameOf(first + at))
        : [`${nameOf(first)}–${nameOf(last)}`],
    )
    .join(", ");
}
