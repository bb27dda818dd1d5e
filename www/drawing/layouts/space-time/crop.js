// In free play, a long run shows only its latest steps. Step 0 then stands for all earlier steps, and is drawn as a torn edge.

import { range } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { GUIDE } from "../../sizes/lanes.js";

/** @import { Context } from "./space-time.js" */

/** @param {Context["diagram"] & {isLive?: boolean}} diagram */
export const isCropped = ({ isLive, first, phases }) => Boolean(isLive) && first > 0 && !phases;

/**
 * Removes the stamps (state labels) that the core repeats at step 0 of a cropped diagram, where they would look like
 * simultaneous events. Only a snapshot's recorded states are kept, because its cut passes through them.
 * @param {Context["diagram"]} diagram
 */
export function withoutEarlierStamps(diagram) {
  if (!isCropped(diagram)) return diagram;
  const kept = diagram.stamps.filter(({ step, content }) => step > 0 || content.kind === "recorded");
  const repeatsNote = (/** @type {number} */ index) => kept.findIndex(({ note }) => note === kept[index].note) < index;
  return { ...diagram, stamps: kept.map((stamp, index) => ({ ...stamp, repeatsNote: repeatsNote(index) })) };
}

/**
 * Returns the diagram cut off after the current step. A diagram of phases or with a liveness loop is always drawn
 * whole.
 * @param {Context["diagram"]} diagram
 */
export function withoutFuture(diagram) {
  const { now, steps, messages, bars, stamps, cone, phases, cycle } = diagram;
  if (phases || cycle || now === steps.length - 1) return diagram;
  const hasBegun = (/** @type {{step: number}} */ { step }) => step <= now;
  const begun = bars.filter(hasBegun);
  const roundOf = (/** @type {number | null} */ round) =>
    round !== null && hasBegun(bars[round]) ? begun.indexOf(bars[round]) : null;
  return {
    ...diagram,
    steps: steps.slice(0, now + 1),
    messages: messages
      .filter(({ sent }) => sent <= now)
      .map((it) => ({
        ...it,
        ended: Math.min(it.ended, now + 1),
        isLost: it.isLost && it.ended <= now,
        round: roundOf(it.round),
      })),
    bars: begun.map((bar) => ({ ...bar, until: Math.min(bar.until, now + 1) })),
    stamps: stamps.filter(hasBegun),
    cone: cone && { ...cone, future: cone.future.map((step) => (step !== null && step <= now ? step : null)) },
  };
}

/** @param {Context} context @param {import("./axis.js").Axis} axis */
export function addCrop({ chart, scene, diagram, t, minFontSize }, { us: [edge] }) {
  if (!isCropped(diagram)) return;
  const { start, minV, maxV, point } = chart;
  const count = Math.round((maxV - minV) / GUIDE.cropTooth);
  const teeth = range(count + 1).map((index) =>
    point(edge + ((index % 2) * GUIDE.cropTooth) / 2, minV + ((maxV - minV) * index) / count),
  );
  chart.group({ key: "crop" }, "crop", LAYER.background, () => {
    scene.path([point(start, minV), ...teeth, point(start, maxV)], { closed: true, fill: "soft", opacity: 0.12 });
    scene.path(teeth, { stroke: "soft", opacity: 0.6 });
  });
  chart.label({
    key: "crop label",
    texts: [t("lanes.cropped")],
    style: { size: minFontSize, colour: "soft", fill: "bg", paddingX: 2, paddingY: 0 },
    positions: ({ w, h }) =>
      chart.isVertical
        ? [point((start + edge) / 2 + 1, (minV + maxV) / 2)]
        : [minV + h / 2, maxV - h / 2].map((v) => point(Math.max(edge - w / 2, w / 2 + GUIDE.inset), v)),
  });
}
