// The diagram along phases, as in the papers on Byzantine agreement: a message crosses the column of its phase,
// whenever it was sent, and a node's quorum is at the column's end.

import { clamp, rectAround, slicePath, sum } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { LANES, LANE_ARROW, LANE_EVENT, PHASE } from "../../sizes/lanes.js";
import { addArrows, addStepLabel, lostFraction, pathsToAvoid } from "./arrows.js";
import { addColumns } from "./columns.js";
import { partitionStartIn, stopAtPartition } from "./partition.js";
import { leave } from "./routes.js";
import { addNote, addStamp, stampSize } from "./stamps.js";
import { addTally } from "./tallies.js";
import { hasValues } from "./votes.js";

/**
 * @import { Phases } from "../../../../crates/web/types/space-time.js"
 * @import { PlacedColumn } from "./columns.js"
 * @import { Route } from "./routes.js"
 * @import { Context, Drawn } from "./space-time.js"
 */

/** @param {Context} context @param {Phases} phases @returns {Drawn} */
export function alongPhases(context, phases) {
  const { chart, spacing, em, diagram } = context;
  const { columns, outcomeAt, end } = addColumns(context, withRecentTallies(context, phases));
  for (const node of context.byzantine) {
    const band = {
      from: chart.start,
      to: end,
      v: context.lane(node),
      thickness: Math.min(PHASE.hatchEm * em, spacing / 2),
    };
    chart.span({
      ...band,
      key: `byzantine ${node}`,
      layer: LAYER.background,
      hatch: { stroke: "bad", lineWidth: 2, opacity: 0.3 },
    });
  }
  for (const column of columns)
    for (const tally of column.tallies) if (!context.byzantine.includes(tally.node)) addTally(context, column, tally);
  addOutcomes(context, phases, outcomeAt);
  const partitionStart = partitionStartIn(context, columns);
  const routes = columns.flatMap((column) => stopAtPartition(context, addColumn(context, column), column.from));
  const receded = routes.filter(({ message }) => message.role === "background" && message.ended < diagram.now);
  const opacity = clamp(PHASE.hairlines.total / receded.length, PHASE.hairlines.min, PHASE.hairlines.max);
  for (const route of receded) addHairline(context, route, opacity);
  const drawn = routes.filter((route) => !receded.includes(route));
  const arrived = drawn.filter(({ message }) => message.ended <= diagram.now).length;
  addStepLabel(context, drawn, pathsToAvoid(drawn), []);
  addArrows(context, drawn, {
    isCrowded: arrived > LANE_ARROW.crowd * (chart.isVertical || columns.length > PHASE.manyColumns ? 0.5 : 2),
    avoid: pathsToAvoid(drawn),
  });
  return { routes, present: end, partitionStart };
}

/**
 * Removes the vote counts from all but the current and the latest columns of a diagram with very many messages, so that
 * more rounds fit.
 * @param {Context} context @param {Phases} phases
 */
function withRecentTallies({ diagram: { messages, now } }, phases) {
  if (!phases.isMesh || phases.columns.length <= PHASE.manyColumns / 2) return phases;
  const latest = Math.max(0, ...messages.map((it) => (it.sent <= now ? it.column : 0)));
  const present = messages.find((it) => it.ended === now)?.column ?? latest;
  const columns = phases.columns.map((it, index) =>
    [present - 1, present, latest - 1, latest].includes(index) ? it : { ...it, need: 0, tallies: [], followers: [] },
  );
  return { ...phases, columns };
}

/**
 * Draws an earlier message as a hairline, which only hints at the communication pattern of its phase.
 * @param {Context} context @param {Route} route @param {number} opacity
 */
function addHairline(context, route, opacity) {
  const { message, points, colour } = route;
  context.chart.arrow({
    key: `arrow ${message.id}`,
    motion: "grow",
    points: message.isLost ? slicePath(points, 0, lostFraction(context, route)) : points,
    style: { stroke: colour, lineWidth: 1, opacity },
    ending: message.isLost ? "cross" : "none",
    crossSize: LANE_ARROW.cross.small,
    crossColour: "soft",
  });
}

/**
 * Returns the message with its emphasis adjusted. The message that the caption names gets a label. In a crowded column,
 * only the messages of the current step stand out, with the earlier arrivals at the same node or at the hovered node.
 * @param {Context} context
 * @param {Route["message"]} message
 * @param {boolean} isCrowded
 * @returns {Route["message"]}
 */
function withEmphasis({ diagram: { messages, now }, hover }, message, isCrowded) {
  const { role, sent, ended, to, column, isLost } = message;
  if (message.isForged || role === "enabling") return message;
  if (ended === now) return { ...message, role: "main", isImplied: false };
  if (sent === now) return { ...message, role: "usual" };
  if (!isCrowded) return isLost && ended < now ? { ...message, role: "futile" } : message;
  const isAtFocus =
    hover?.type === "node"
      ? hover.node === to
      : messages.some((it) => it.ended === now && !it.isLost && it.to === to && it.column === column);
  return isAtFocus && ended < now && !isLost ? message : { ...message, role: "background" };
}

/** Copies of a message share a path, so of the earlier copies only one is drawn: a delivered one, if any. @param {Route["message"][]} messages @param {number} now */
function withoutRepeats(messages, now) {
  const earlier = messages.filter((it) => it.ended < now).sort((a, b) => Number(b.isLost) - Number(a.isLost));
  const kept = new Set(new Map(earlier.map((it) => [`${it.from} ${it.to} ${it.wording}`, it])).values());
  return messages.filter((it) => it.ended >= now || kept.has(it));
}

/** Adds each node's outcome, or an empty box while that is to come. @param {Context} context @param {Phases} phases @param {number} u */
function addOutcomes(context, { outcome, outcomes }, u) {
  const { chart, scene, diagram, small } = context;
  const sample = diagram.stamps.find(({ name }) => name);
  const { w, h } = sample ? stampSize(context, sample) : { w: 2 * small, h: 2 * small };
  const boxes = outcomes.map((index) => addStamp(context, diagram.stamps[index], u));
  context.nodes.forEach((v, node) => {
    if (!outcome || context.byzantine.includes(node) || outcomes.some((it) => diagram.stamps[it].node === node)) return;
    const rect = rectAround(chart.point(u, v), w, h);
    scene.placer.reserve(rect);
    scene.group({ key: `outcome ${node}` }, () =>
      scene.rect(rect, { radius: LANES.radius, fill: "panel", stroke: "soft", dash: DASH.dotted }),
    );
  });
  boxes.forEach((box, index) => box && addNote(context, diagram.stamps[outcomes[index]], box.rect, []));
}

/** Adds the senders of a column, and returns the routes of its messages. @param {Context} context @param {PlacedColumn} column @returns {Route[]} */
function addColumn(context, column) {
  const { chart, lane, diagram } = context;
  const { sendAt, receiveAt, followers, colour } = column;
  // The nodes in `followers` send in response to messages of the same phase, so their events are drawn inside the
  // column, after those messages arrive.
  const uOf = (/** @type {number} */ node) =>
    sendAt + (followers.includes(node) ? PHASE.followerAt * (receiveAt - sendAt) : 0);
  const stamps = column.stamps.map((index) => diagram.stamps[index]);
  const boxes = new Map(stamps.map((stamp) => [stamp.node, addStamp(context, stamp, uOf(stamp.node))?.rect]));
  const sent = diagram.messages.filter((it) => it.column === column.index && it.sent <= diagram.now);
  const messages = withoutRepeats(sent, diagram.now);
  for (const [node, isForged] of new Map(messages.map((it) => [it.from, it.isForged]))) {
    const dot = { key: `${column.key} sender ${node}`, u: uOf(node), v: lane(node), radius: LANE_EVENT.radius };
    if (!boxes.get(node)) chart.event({ ...dot, style: { fill: isForged ? "bad" : colour } });
  }
  const limit = hasValues(context) || chart.isVertical ? PHASE.smallCrowd : PHASE.crowd;
  const isCrowded = diagram.phases?.isMesh || messages.length > limit;
  const routes = messages.map((message) => {
    const isEnabling = message.role === "enabling";
    const from = chart.point(uOf(message.from), lane(message.from));
    const to = chart.point(isEnabling ? uOf(message.to) : receiveAt, lane(message.to));
    const end = leave(to, from, isEnabling ? boxes.get(message.to) : undefined);
    return {
      message: withEmphasis(context, message, isCrowded),
      colour,
      points: [leave(from, to, boxes.get(message.from)), end],
    };
  });
  if (column.split.length > 0 && addSummary(context, column)) return routes;
  for (const stamp of stamps) {
    const box = boxes.get(stamp.node);
    if (box) addNote(context, stamp, box, pathsToAvoid(routes));
  }
  return routes;
}

/**
 * Adds the note that all stamps (value labels) of a column share, and how many nodes have each value.
 * @param {Context} context @param {PlacedColumn} column
 */
function addSummary(context, { key, from, sendAt, stamps, split }) {
  const { chart, diagram, nodes, t } = context;
  const stamp = diagram.stamps[stamps[0]];
  const values =
    split.length > 1 ? t("lanes.split", { counts: split.join(" : ") }) : t("lanes.all", { value: stamp.text });
  const text = stamp.tone === "tentative" ? "" : values;
  // Below the last lane, a note would seem to describe that lane's node, which may have no stamp yet.
  if (sum(split) < nodes.length) return null;
  const top = Math.max(...nodes) + Math.max(...diagram.stamps.map((it) => stampSize(context, it).h)) / 2 + 1;
  return chart.label({
    key: `${key} summary`,
    texts: [chart.isVertical ? text && `${stamp.note} · ${text}` : { title: stamp.note, text }, stamp.note],
    priority: "optional",
    gap: 0,
    style: {
      weight: 600,
      colour: stamp.tone === "highlighted" ? "client" : "ink",
      fill: chart.isVertical ? "bg" : undefined,
    },
    positions: ({ w, h }) => [
      chart.isVertical
        ? { x: (chart.minV + chart.maxV) / 2, y: from + h / 2 + 2 }
        : { x: Math.max(sendAt, from + w / 2 + LANES.labelGap), y: top + h / 2 },
    ],
  });
}
