// The diagram along the steps of a run: the state on each lane, the events, and the messages between them.

import { plain } from "../../../core/names.js";
import { boundsOf, clamp, inflate, rectAround } from "../../geometry.js";
import { LANE_ARROW, LANE_EVENT as EVENT } from "../../sizes/lanes.js";
import { addArrows, addStepLabel, pathsToAvoid, prominentPaths } from "./arrows.js";
import { addBarLabel, addBars, addRecovery, barThickness as usualThickness } from "./bars.js";
import { addInterval, addRulers, arrangeClocks } from "./clocks.js";
import { addCrop, isCropped } from "./crop.js";
import { isBusy } from "./emphasis.js";
import { addFaults, addLaneNames, addLoop, addTimes } from "./guides.js";
import { keepInHealedPartition, partitionStep, stopAtPartition } from "./partition.js";
import { addCone, addCut } from "./regions.js";
import { routeMessages } from "./routes.js";
import { addNote, addStamp } from "./stamps.js";
import { addStepNumbers, hasStepNumbers } from "./step-numbers.js";
import { addBandRemark } from "./value-bands.js";

/**
 * @import { Stamp } from "../../../../crates/web/types/space-time.js"
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Axis } from "./axis.js"
 * @import { PlacedBar } from "./bars.js"
 * @import { Site, Sites } from "./routes.js"
 * @import { Context, Drawn } from "./space-time.js"
 */

/** Adds the parts of the diagram in order of importance, because later labels yield to earlier ones. @param {Context} context @returns {Drawn} */
export function alongSteps(context) {
  const { chart, scene } = context;
  const { steps, now, cycle, cone } = context.diagram;
  const { axis, stamps, readings, intervals } = arrangeClocks(context);
  // A long run is shown in pages. Step 0 of a later page repeats earlier stamps, where an old remark would seem new.
  const isPast = (/** @type {Stamp} */ { step, content }) =>
    step <= now && !(step === 0 && context.diagram.first > 0 && content.kind === "remark");
  if (cycle) addLoop(context, axis, cycle);
  addCrop(context, axis);
  addRulers(context, axis, readings);
  for (const stamp of intervals.filter(isPast)) addInterval(context, axis, stamp);
  const bars = addBars(context, axis);
  const siteOf = sitesOf(context, axis, bars);
  const anchors = addStamps(context, axis, stamps.filter(isPast), siteOf);
  addFaults(context, axis);
  if (hasStepNumbers(context)) addStepNumbers(context, axis);

  const partitionStart = axis.us[partitionStep(context.diagram)] ?? chart.start;
  const routes = stopAtPartition(context, routeMessages(context, axis, siteOf), partitionStart).map((route) =>
    keepInHealedPartition(context, route),
  );
  const cut = addCut(context, axis);
  const avoid = [...prominentPaths(context, routes), cut];
  for (const bar of bars) addBarLabel(context, bar, avoid, bars);
  const notes = [...anchors].filter(([stamp]) => !addBandRemark(context, stamp, axis.us[stamp.step], bars));
  for (const { rect } of chart.isVertical ? [] : bars) scene.placer.reserve(rect, { yields: true });
  addStepLabel(context, routes, avoid, cut);
  const diagonals = bars.map(({ rect }) => [rect, { x: rect.x + rect.w, y: rect.y + rect.h }]);
  const isRedundant = (/** @type {Stamp} */ it) =>
    isBusy(context) && it.repeatsNote && it.step < now && !it.name && it.content.kind === "value";
  for (const [stamp, rect] of notes.filter(([it]) => !isRedundant(it)))
    addNote(context, stamp, rect, stamp.content.kind === "refusal" ? [...avoid, ...diagonals] : avoid);
  // Vertical bands leave no space between them, so the labels of messages may cover them.
  for (const { rect } of bars.filter(({ bar }) => chart.isVertical && bar.kind !== "band"))
    scene.placer.reserve(rect, { yields: true });
  if (cone) addCone(context, axis, cone);
  reserveEvents(context, siteOf);
  addArrows(context, routes, { isCrowded: isCrowded(context), avoid, cut });
  bars.forEach((bar) => addRecovery(context, bar, avoid));
  addEvents(context, siteOf, avoid);
  if (cycle && chart.isVertical) addLaneNames(context);
  // Beside the nodes' own clocks, another time scale would be confusing.
  if (readings.length === 0 && !(chart.isVertical && intervals.length > 0)) addTimes(context, axis);
  const noteStep = (context.frame.note?.index ?? 0) - context.diagram.first;
  const anchorOf = (/** @type {{node: number}} */ { node }) => {
    const step = steps.findLastIndex((it, index) => index <= noteStep && it.lane === node);
    return step < 0 ? undefined : areaOf(siteOf(step, node));
  };
  return { routes, anchorOf, present: axis.us[now], partitionStart };
}

/**
 * Returns true if the diagram has too many messages to draw all in full. The limit is halved with many lanes, where
 * each arrow crosses more of the others, and in a still picture, whose count excludes later messages.
 * @param {Context} context
 */
const isCrowded = ({ diagram, count, isStill }) =>
  diagram.messages.length > (count > LANE_ARROW.manyLanes || isStill ? LANE_ARROW.crowd / 2 : LANE_ARROW.crowd);

/** Keeps the labels of arrows off the present event and violations, and in a still off all events. @param {Context} context @param {Sites} siteOf */
function reserveEvents({ scene, diagram: { steps, now }, isStill }, siteOf) {
  steps.slice(0, now + 1).forEach(({ lane, isViolation }, step) => {
    if (lane === null || (step < now && !isViolation && !isStill)) return;
    scene.placer.reserve(inflate(areaOf(siteOf(step, lane)), EVENT.ring / 2), { yields: true });
  });
}

/** @param {Context} context @param {Axis} axis @param {PlacedBar[]} bars @returns {Sites} */
function sitesOf({ chart, lane, diagram: { now } }, { us, rowHalves }, bars) {
  const sites = us.map(() => /** @type {Map<number, Site>} */ (new Map()));
  return (step, endpoint) => {
    let site = sites[step].get(endpoint);
    if (site) return site;
    // A bar stops before the row of boxes of its last event, so that event is not on the bar.
    const end = rowHalves[step] > 0 ? step + 1 : step;
    const found = bars.find(
      ({ bar, isAside }) => bar.node === endpoint && !isAside && bar.step <= step && end <= bar.until,
    );
    const barThickness = found && (step <= now || found.bar.kind === "fault") ? found.breadth : 0;
    site = { point: chart.point(us[step], lane(endpoint)), barThickness };
    sites[step].set(endpoint, site);
    return site;
  };
}

/** The area of an event's box, bar or dot. @param {Site} site */
const areaOf = ({ point, box, barThickness }) => box ?? rectAround(point, Math.max(barThickness, 2 * EVENT.radius));

/**
 * Draws the box of each stamp (state label), and records the box in its event's `Site`.
 * @param {Context} context
 * @param {Axis} axis
 * @param {Stamp[]} stamps
 * @param {Sites} siteOf
 * @returns {Map<Stamp, Rect>} the area next to which each stamp's note belongs
 */
function addStamps(context, axis, stamps, siteOf) {
  const { chart, diagram, em } = context;
  const avoid = diagram.messages.length > LANE_ARROW.maxBent ? [] : pathsToAvoid(routeMessages(context, axis, siteOf));
  const rank = (/** @type {Stamp} */ { step, content }) =>
    Number(step === diagram.now || step === diagram.cone?.step || content.kind === "recorded");
  // The reader compares bars with the clocks' uncertainty intervals, so a box must not hide a bar's end.
  const clearance = diagram.stamps.some(({ content }) => content.kind === "interval") ? usualThickness(context) : 0;
  const anchors = new Map();
  for (const stamp of stamps.toSorted((a, b) => rank(b) - rank(a))) {
    const site = siteOf(stamp.step, stamp.node);
    const u = axis.us[stamp.step] + (axis.offsets.get(stamp) ?? 0);
    const { rect, isOnLane } =
      addStamp(context, stamp, u, { barThickness: site.barThickness || clearance, avoid }) ?? {};
    if (rect || stamp.content.kind === "remark") anchors.set(stamp, rect ?? areaOf(site));
    if (!rect || !isOnLane) continue;
    anchors.set(stamp, boundsOf([rect, chart.band(u, u, chart.v(site.point), site.barThickness)]));
    // A node records its state before it sends or receives the markers of that step.
    if (stamp.content.kind === "recorded") {
      const next = diagram.steps.findIndex(({ lane }, step) => step > stamp.step && lane === stamp.node);
      const limit = Math.max(u, (axis.us[next] ?? Infinity) - EVENT.radius);
      site.point = chart.point(Math.min(limit, u + chart.along(rect) / 2 + em), chart.v(site.point));
    } else site.box = boundsOf([rect, site.box ?? rect]);
  }
  return anchors;
}

/** Adds a dot for each event without a box or a bar, and the names of timers and commands. @param {Context} context @param {Sites} siteOf @param {Point[][]} avoid */
function addEvents(context, siteOf, avoid) {
  const { chart, diagram } = context;
  const { steps, messages, now, first, cone } = diagram;
  const radius = clamp((chart.end - chart.start) / steps.length / 2, EVENT.minRadius, EVENT.radius);
  /** For each step with messages, whether all of them are minor. @type {Map<number, boolean>} */
  const minor = new Map();
  for (const { sent, ended, role } of messages) {
    for (const step of [sent, ended]) minor.set(step, role === "minor" && minor.get(step) !== false);
  }
  steps.slice(0, now + 1).forEach(({ lane, cause, isCommand }, step) => {
    if (lane === null || (step === 0 && isCropped(diagram))) return;
    const site = siteOf(step, lane);
    const key = `event ${first + step}`;
    if (!site.box && site.barThickness === 0) {
      const dot = { key, u: chart.u(site.point), v: chart.v(site.point), radius };
      const rect = chart.event(minor.get(step) ? { ...dot, radius: radius / 2, style: { fill: "soft" } } : dot);
      if (steps.length <= EVENT.maxNamed) context.scene.placer.reserve(rect, { yields: true });
      // Where events are compared with a chosen one, a ring would be mistaken for that choice.
      const style = /** @type {const} */ ({ fill: undefined, stroke: "ink", lineWidth: 1.5 });
      if (step === now && !cone) chart.event({ ...dot, key: `${key} ring`, radius: radius + EVENT.ring, style });
    }
    if (!cause || !needsCause(context, step, site, minor.get(step))) return;
    const name = plain(cause, context.descriptor);
    chart.label({
      key: `${key} cause`,
      // The bare name of a timer, such as “answer”, would read as something that has arrived.
      texts: [isCommand ? name : context.t("stage.timer", { name })],
      priority: "optional",
      style: { colour: "soft", fill: cone ? undefined : "bg" },
      positions: (size) => chart.beside(inflate(areaOf(site), EVENT.ring / 2), size, 0, [0]),
      avoid,
    });
  });
}

/**
 * Returns true if an event should be labelled with the timer or command that caused it. The label is left out if the
 * event's effects explain it, or if space is short.
 * @param {Context} context
 * @param {number} step
 * @param {Site} site
 * @param {boolean} [isMinor] undefined for a step without messages
 */
function needsCause({ chart, diagram: { steps, stamps, now, cycle, cone } }, step, { box, barThickness }, isMinor) {
  const isExplained = steps[step].isCommand && isMinor !== undefined;
  const hasNote = !cycle && isMinor !== undefined && stamps.some((it) => it.step === step && it.note);
  if (box && (cone || isExplained || hasNote)) return false;
  if (stamps.some((it) => it.step === step && it.content.kind === "interval")) return false;
  if (step === now) return true;
  if (isExplained || isMinor || steps.length > EVENT.maxNamed) return false;
  return Boolean(cycle) || (!chart.isVertical && barThickness === 0);
}
