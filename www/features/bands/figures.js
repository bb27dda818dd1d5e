// Converts the core's two kinds of result, for "Strong, weak, eventual" and for Compare, into the one `Figure` type
// that is drawn and edited.

/**
 * @import { Compared } from "../../../crates/web/types/compare.js"
 * @import { Bands } from "../../../crates/web/types/types.js"
 * @import { Figure } from "../../drawing/layouts/bands/grid.js"
 */

/**
 * The minimum length of a dragged fault, and the minimum distance of a dragged request from the end of the figure, in
 * milliseconds.
 */
const MARGIN_MS = 20;

/** @param {Bands} bands @returns {Figure & Pick<Bands, "headline">} */
export function figureOfGuarantees({ partition, partitionMsMin, values, ...bands }) {
  return {
    ...bands,
    faultMsMin: partitionMsMin,
    faults: (partition ? [partition] : []).map(({ replica, fromMs, toMs }) => ({
      kind: "partition",
      subjects: [bands.replicas[replica]],
      role: null,
      nodes: [replica],
      takesClients: false,
      fromMs,
      toMs,
    })),
    values: values.map((text) => ({ kind: "data", text })),
    sites: [],
    key: null,
  };
}

/** @param {Compared} compared */
export const figureOfComparison = (compared) => ({
  ...compared,
  isFirst: compared.script === compared.questions[0],
  callMsMax: compared.endMs - MARGIN_MS,
  faultMsMin: MARGIN_MS,
  panels: compared.panels.map((side, index) => ({ id: index === 0 ? "first" : "second", ...side })),
  measured: compared,
});
