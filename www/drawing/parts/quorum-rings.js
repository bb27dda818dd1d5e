// Marks the quorums of a formula that the reader points at.

import { arc, inflate } from "../geometry.js";
import { homeBox } from "../layouts/context.js";
import { LAYER } from "../scene.js";
import { CARD } from "../sizes.js";

/** @import { Context } from "../layouts/context.js" */

/** Dashes tell the quorums apart for readers who cannot see the colours. @type {import("../scene.js").Style[]} */
const QUORUM_STYLES = [
  { stroke: "accent" },
  { stroke: "vote", dash: [7, 4] },
  { stroke: "append", dash: [1.6, 4] },
  { stroke: "client", dash: [10, 3, 2, 3] },
];

/** Rings around the members of each quorum of a formula, and a diamond at the nodes in all quorums. @param {Context} context @param {import("../../core/quorums.js").QuorumSets} quorums */
export function addQuorumRings(context, quorums) {
  const { scene } = context;
  const boxesOf = (/** @type {Iterable<number>} */ nodes) => [...nodes].flatMap((node) => homeBox(context, node) ?? []);
  scene.group({ key: "quorums", role: "quorums", layer: LAYER.marks }, () => {
    quorums.sets.forEach(({ members }, index) => {
      const margin = 5 * (index + 1);
      const style = { ...QUORUM_STYLES[index % QUORUM_STYLES.length], lineWidth: 2, radius: 2 * CARD.radius + margin };
      for (const box of boxesOf(members)) scene.rect(inflate(box, margin), style);
    });
    for (const box of boxesOf(quorums.shared)) {
      const diamond = arc(inflate(box, CARD.focusGap), Math.min(9, box.w / 3), 0, 2 * Math.PI, 4);
      scene.path(diamond, { fill: "mark", stroke: "ink", lineWidth: 1.5 });
    }
  });
}
