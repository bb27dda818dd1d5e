// A formula's quorums drawn on a row of the nodes that vote: a bracket for each, and a hatched diamond for every
// node that is in all of them. Pure: sets in, a picture out.

import { runs } from "../../core/quorums.js";
import { html, svg } from "../../ui/html.js";

/** @typedef {import("../../core/quorums.js").QuorumSets} QuorumSets */

const WIDTH = 340;
const ROW = 25;
/** The minimum width per node, in pixels, at which names are shown under the dots. */
const NAME_ROOM = 23;
/**
 * The minimum width per node, in pixels, at which dots are drawn. Closer dots would merge, so one bar is drawn for all
 * of them.
 */
const DOT_ROOM = 3;

/**
 * @param {QuorumSets} quorums
 * @param {number} count
 * @param {(node: number) => string} nameOf
 */
export function quorumPicture({ sets, shared }, count, nameOf) {
  const pitch = WIDTH / Math.max(1, count);
  const r = Math.max(1.1, Math.min(9, pitch * 0.34));
  const named = pitch >= NAME_ROOM;
  const above = Math.ceil(sets.length / 2) * ROW;
  const below = Math.floor(sets.length / 2) * ROW;
  const y = above + 4 + Math.max(r, 4);
  const under = y + Math.max(r, 4) + (named ? 18 : 4);
  const height = under + below + 2;
  const xOf = (/** @type {number} */ node) => (node + 0.5) * pitch;
  const inAll = new Set(shared);
  const parts = sets.map((set, index) => {
    const isAbove = index % 2 === 0;
    const row = Math.floor(index / 2);
    const line = isAbove ? above - row * ROW : under + row * ROW + 5;
    return brackets(set, index, line, isAbove, pitch);
  });
  const nodes = Array.from({ length: count }, (_, node) => node);
  const dot = (/** @type {number} */ node) => {
    if (inAll.has(node)) return diamond(xOf(node), y, r + (r > 4 ? 2 : 0.5));
    const index = sets.findIndex(({ members }) => members.has(node));
    return svg`<circle cx=${xOf(node)} cy=${y} r=${r} class="dot ${index < 0 ? "out" : `quorum-${index % 4}`}" />`;
  };
  const name = (/** @type {number} */ node) => svg`
    <text x=${xOf(node)} y=${y + Math.max(r, 4) + 14} text-anchor="middle"
      class=${inAll.has(node) ? "name shared" : "name"}>${nameOf(node)}</text>`;
  return html`
    <svg viewBox="0 0 ${WIDTH} ${height}" class="quorum-picture" aria-hidden="true">
      ${parts}${pitch < DOT_ROOM ? bars(sets, shared, pitch, y) : nodes.map(dot)}${named && nodes.map(name)}
    </svg>`;
}

/**
 * A quorum's bracket, with its name and size at its outer end.
 * @param {import("../../core/quorums.js").QuorumSet} set
 * @param {number} index
 * @param {number} line
 * @param {boolean} isAbove
 * @param {number} pitch
 */
function brackets({ name, size, members }, index, line, isAbove, pitch) {
  const pieces = runs(members);
  if (pieces.length === 0) return null;
  const tick = isAbove ? 4 : -4;
  const gap = Math.min(3, pitch * 0.15);
  const path = pieces
    .map(([first, last]) => `M${first * pitch + gap} ${line + tick}V${line}H${(last + 1) * pitch - gap}V${line + tick}`)
    .join("");
  const atRight = index % 2 === 1;
  const x = atRight ? (pieces[pieces.length - 1][1] + 1) * pitch - gap : pieces[0][0] * pitch + gap;
  // A label may be wider than a small quorum, so one at the right end extends to the left, and one at the left end
  // extends to the right.
  return svg`
    <path d=${path} class="bracket quorum-${index % 4}" />
    <text x=${x} y=${isAbove ? line - 6 : line + 15} text-anchor=${atRight ? "end" : "start"} class="quorum-name">
      ${name} · ${size}
    </text>`;
}

/**
 * @param {number} x
 * @param {number} y
 * @param {number} r
 */
function diamond(x, y, r) {
  const shape = `M${x - r} ${y}L${x} ${y - r}L${x + r} ${y}L${x} ${y + r}Z`;
  const hatch =
    r < 5 ? "" : [1 / 3, 2 / 3].map((t) => `M${x - r + r * t} ${y + r * t}L${x + r * t} ${y - r + r * t}`).join("");
  return svg`<path d=${shape + hatch} class=${r < 5 ? "diamond small" : "diamond"} />`;
}

/**
 * @param {import("../../core/quorums.js").QuorumSet[]} sets
 * @param {number[]} shared
 * @param {number} pitch
 * @param {number} y
 */
function bars(sets, shared, pitch, y) {
  const bar = (/** @type {Iterable<number>} */ nodes, /** @type {number} */ half, /** @type {string} */ kind) =>
    runs(nodes).map(
      ([first, last]) =>
        svg`<rect x=${first * pitch} y=${y - half} width=${(last - first + 1) * pitch} height=${half * 2} class=${kind} />`,
    );
  return [
    svg`<rect x="0" y=${y - 1} width=${WIDTH} height="2" class="bar out" />`,
    sets.map(({ members }, index) => bar(members, 2, `bar quorum-${index % 4}`)),
    bar(shared, 4, "bar shared"),
  ];
}
