// The quorums at the end of a phase: who has answered a node, and an empty slot for each answer that it still needs.

import { range } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { LANES, PHASE } from "../../sizes/lanes.js";

/**
 * @import { Tally } from "../../../../src/page/space-time.js"
 * @import { PlacedColumn } from "./columns.js"
 * @import { Context } from "./space-time.js"
 */

/** The diameter of a voter's slot. @param {Context} context */
function slotSize({ chart, scene, spacing, em, small, names }) {
  const isLarge = !chart.isVertical && spacing > PHASE.largeSlotsFromEm * em;
  const name = scene.measurer.width(names[names.length - 1], { size: small, weight: 700 });
  return Math.max(PHASE.slotEm * small, name + (isLarge ? small : small / 2));
}

/** The length of a column's tallies. @param {Context} context @param {number} need @param {boolean} hasVoters */
export function tallyLength(context, need, hasVoters) {
  if (need === 0) return 0;
  if (context.chart.isVertical) return (hasVoters ? 2 : PHASE.slotEm) * context.small;
  return hasVoters ? need * slotSize(context) + context.em : PHASE.countEm * context.small;
}

/** @param {Context} context @param {PlacedColumn} column @param {Tally} tally */
export function addTally(context, column, tally) {
  const { chart, scene, spacing, small, names } = context;
  const { node, voters, need, outcome } = tally;
  const { colour, receiveAt, to } = column;
  const [key, slot] = [`${column.key} tally ${node}`, slotSize(context)];
  const slots = outcome ? voters.length : Math.max(need, voters.length);
  const size = { w: slots * slot + 2 * LANES.labelGap, h: slot + LANES.labelGap };
  const centre = chart.point((receiveAt + to) / 2, context.lane(node));
  const fits = slots > 0 && chart.along(size) <= to - receiveAt && chart.across(size) < spacing - LANES.labelGap;
  const rect = fits && scene.placer.first(size, [centre], { gap: 0 });
  if (!rect) {
    const style = chart.pill({ stroke: colour, ...(outcome ? { fill: colour, colour: "bg" } : { fill: "panel" }) });
    chart.label({
      key,
      role: "tally",
      texts: [outcome ? "✓" : `${voters.length}/${need}`],
      style,
      positions: [centre],
      gap: 0,
    });
    return;
  }
  scene.placer.reserve(rect);
  scene.group({ key, role: "tally", layer: LAYER.labels, motion: "fade" }, () => {
    scene.rect(rect, {
      radius: slot,
      fill: "panel",
      stroke: outcome ? colour : "line",
      lineWidth: outcome ? 2.2 : 1.2,
    });
    for (const index of range(slots)) {
      const point = { x: centre.x + (index - (slots - 1) / 2) * slot, y: centre.y };
      const name = names[voters[index]];
      scene.circle(point, slot / 2 - 1, name ? { fill: colour } : { stroke: "soft", dash: DASH.dotted });
      scene.text(name ?? "", point, { size: small, weight: 700, colour: "bg", align: "center" });
    }
  });
  if (chart.isVertical || spacing < size.h + PHASE.slotEm * small) return;
  const count = context.t("stage.of", { count: voters.length, of: need });
  chart.label({
    key: `${key} label`,
    texts: outcome ? [`✓ ${outcome}`] : [tally.value && `${tally.value}: ${count}`, count],
    priority: "optional",
    style: outcome ? { colour, weight: 700 } : { colour: "soft" },
    positions: ({ w, h }) => [{ x: Math.min(centre.x, to - w / 2), y: rect.y + rect.h + h / 2 + LANES.labelGap }],
  });
}
