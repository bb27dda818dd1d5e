// The quorums at the end of a phase: who has answered a node, and an empty slot for each answer that it still needs.

import { centreOf, range, rectAround } from "../../geometry.js";
import { initials } from "../../node-name.js";
import { LAYER, periodColour } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { LANES, PHASE } from "../../sizes/lanes.js";
import { votesOf } from "./votes.js";

/**
 * @import { Tally } from "../../../../crates/web/types/space-time.js"
 * @import { Rect } from "../../geometry.js"
 * @import { PlacedColumn } from "./columns.js"
 * @import { Context } from "./space-time.js"
 * @import { Vote } from "./votes.js"
 */

/** The diameter of a voter's slot. @param {Context} context */
function slotSize({ chart, scene, spacing, em, small, count }) {
  const isLarge = !chart.isVertical && spacing > PHASE.largeSlotsFromEm * em;
  const name = scene.measurer.width(`n${count}`, { size: small, weight: 700 });
  return Math.max(PHASE.slotEm * small, name + (isLarge ? small : small / 2));
}

/**
 * Returns the length along the lanes that the vote counts of a phase's column need.
 * @param {Context} context @param {number} need @param {boolean} hasVoters
 */
export function tallyLength(context, need, hasVoters) {
  if (need === 0) return 0;
  if (context.chart.isVertical) return (hasVoters ? 2 : PHASE.slotEm) * context.small;
  return hasVoters ? need * slotSize(context) + context.em : PHASE.countEm * context.small;
}

/** @param {Context} context @param {PlacedColumn} column @param {Tally} tally */
export function addTally(context, column, tally) {
  const { chart, scene, spacing, small, frame } = context;
  const { node, voters, need, outcome } = tally;
  const { colour, receiveAt, to } = column;
  const votes = votesOf(context, column, tally);
  const [key, full] = [`${column.key} tally ${node}`, slotSize(context)];
  const slots = outcome ? voters.length : Math.max(need, voters.length);
  const width = (chart.isVertical ? spacing - LANES.labelGap : to - receiveAt) - 2 * LANES.labelGap;
  // A slot that is too narrow for a name can still show the colour of a value.
  const slot = votes.counted.length > 0 ? Math.min(full, width / slots) : full;
  const height = slot < full ? PHASE.slotEm * small - LANES.labelGap : full;
  const size = { w: slots * slot + 2 * LANES.labelGap, h: height + LANES.labelGap };
  const centre = chart.point((receiveAt + to) / 2, context.lane(node));
  const fits =
    slots > 0 && slot <= width / slots && size.h <= (chart.isVertical ? to - receiveAt : spacing - LANES.labelGap);
  const rect = fits && scene.placer.first(size, [centre], { gap: 0 });
  if (!rect) {
    const style = chart.pill({ stroke: colour, ...(outcome ? { fill: colour, colour: "bg" } : { fill: "panel" }) });
    const texts = [outcome ? "✓" : `${voters.length}/${need}`];
    chart.label({ key, role: "tally", texts, style, positions: [centre], gap: 0 });
    return;
  }
  scene.placer.reserve(rect);
  scene.group({ key, role: "tally", layer: LAYER.labels, motion: "fade" }, () => {
    scene.rect(rect, {
      radius: slot < full ? LANES.radius : slot,
      fill: "panel",
      stroke: outcome ? colour : "line",
      lineWidth: outcome ? 2.2 : 1.2,
    });
    for (const index of range(slots)) {
      const point = { x: centre.x + (index - (slots - 1) / 2) * slot, y: centre.y };
      addSlot(
        context,
        rectAround(point, slot - 2, height - 2),
        colour,
        index < voters.length ? initials(frame, voters[index]) : "",
        votes.counted[index],
      );
    }
  });
  if (!outcome && tally.value) addRivals(context, key, rect, votes.others);
  if (slot === full) addCount(context, column, tally, rect);
}

/**
 * Shows a value of one character, or else the voter's name.
 * @param {Context} context
 * @param {Rect} rect
 * @param {PlacedColumn["colour"]} colour
 * @param {string} [name]
 * @param {Vote} [vote]
 */
function addSlot({ scene, small }, rect, colour, name, vote) {
  const radius = rect.w / 2;
  if (!name) return scene.rect(rect, { radius, stroke: "soft", dash: DASH.dotted });
  scene.rect(rect, vote ? { radius, fill: periodColour(vote.colour), stroke: "ink" } : { radius, fill: colour });
  const [text, font] = [
    vote?.text.length === 1 ? vote.text : name,
    /** @type {const} */ ({ size: small, weight: 700 }),
  ];
  if (scene.measurer.width(text, font) <= rect.w + 1)
    scene.text(text, centreOf(rect), { ...font, colour: vote ? "ink" : "bg", align: "center" });
}

/** @param {Context} context @param {PlacedColumn} column @param {Tally} tally @param {Rect} rect */
function addCount({ chart, spacing, small, t }, { key, colour, to }, { node, voters, need, outcome, value }, rect) {
  if (chart.isVertical || spacing < rect.h + PHASE.slotEm * small) return;
  const count = t("stage.of", { count: voters.length, of: need });
  chart.label({
    key: `${key} tally ${node} label`,
    texts: outcome ? [`✓ ${outcome}`] : [value && `${value}: ${count}`, count],
    priority: "optional",
    style: outcome ? { colour, weight: 700 } : { colour: "soft" },
    positions: ({ w, h }) => [
      { x: Math.min(centreOf(rect).x, to - w / 2), y: rect.y + rect.h + h / 2 + LANES.labelGap },
    ],
  });
}

/**
 * Shows the number of votes for other values, before the slots of the quorum.
 * @param {Context} context @param {string} key @param {Rect} rect @param {Vote[]} votes
 */
function addRivals({ chart, spacing }, key, rect, votes) {
  if (votes.length === 0) return;
  const [{ text, colour }, { x, y }] = [votes[0], centreOf(rect)];
  const count = votes.filter((it) => it.colour === colour).length;
  chart.label({
    key: `${key} rivals`,
    texts: [text && `+${count} ${text}`, `+${count}`],
    priority: "optional",
    gap: 0,
    style: chart.pill({ fill: periodColour(colour), stroke: "line", weight: 400 }),
    positions: ({ w, h }) => {
      if (!chart.isVertical) return [{ x: rect.x - w / 2 - 1, y }];
      return w < spacing ? [{ x, y: rect.y - h / 2 - 1 }] : [];
    },
  });
}
