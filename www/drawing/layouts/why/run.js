// Draws the lanes of "Why did it break?": the causal past of the violation in full colour, and other faults in grey.

import { between, centreOf, curve, distanceToPath, lengthOf, rectAround, slicePath } from "../../geometry.js";
import { LAYER, periodColour } from "../../scene.js";
import { DASH, TEXT } from "../../sizes.js";
import { WHY } from "../../sizes/bands.js";

/**
 * @import { Arrow, Event, Tick } from "../../../../crates/web/types/why.js"
 * @import { Point, Rect, Size } from "../../geometry.js"
 * @import { Label } from "../lanes/chart.js"
 * @typedef {import("./why.js").Section & {y: (lane: number | null) => number, isWide: boolean}} Run `isWide` is true
 *   if the average step has space for labels
 */

/** @param {import("./why.js").Section} section */
export function addRun(section) {
  const { diagram, chart, x } = section;
  const y = (/** @type {number | null} */ lane) =>
    lane === null ? chart.minV + WHY.lanes.network / 2 : chart.lanes[lane];
  const run = { ...section, y, isWide: diagram.axisLength >= WHY.wideStep * diagram.steps };
  diagram.lanes.forEach((_, index) => addLane(run, index));
  const turn = diagram.events.find(({ step }) => step === diagram.turningStep);
  if (turn)
    chart.rule({
      key: "turning step",
      u: x(turn.at),
      extent: [y(turn.lane), chart.maxV],
      style: { stroke: "client", dash: DASH.dotted },
    });
  diagram.ticks.forEach((tick, index) => {
    const { colour, opacity } = toneOf(tick);
    const radius = tick.isFault ? WHY.marks.fault : WHY.marks.smallDot;
    chart.event({
      key: `tick ${index}`,
      shape: "tick",
      u: x(tick.at),
      v: y(tick.lane),
      radius,
      style: { stroke: colour, opacity, lineWidth: 2 },
    });
  });
  const paths = diagram.arrows.map((arrow) => pathOf(run, arrow));
  // Labels are placed in the order of their items, and later steps are nearer to the violation.
  const items = [...diagram.events, ...diagram.arrows].sort((a, b) => rankOf(a) - rankOf(b) || b.step - a.step);
  items.forEach((item, index) => ("from" in item ? addMessage(run, item, index, paths) : addEvent(run, item, paths)));
  addViolation(run, paths);
  chart.placeLabels();
}

/** @param {Event | Arrow} item */
const rankOf = (item) => [item.isDecisive, "isFault" in item && item.isFault, true].indexOf(true);

/** @param {Pick<Tick, "isRelevant"> & Partial<Tick>} item @returns {{colour: import("../../scene.js").Colour, opacity?: number}} */
const toneOf = ({ isRelevant, isFault }) =>
  isRelevant ? { colour: isFault ? "client" : "ink" } : { colour: "soft", opacity: WHY.greyOpacity };

/** @type {(run: Run, text: string, size: number) => string} */
const shortened = ({ chart }, text, size) =>
  chart.scene.measurer.truncate(text, { size, weight: 700 }, WHY.labelWidthEm * size);

/**
 * Drops the candidate label centres that are nearer to another item than to the label's own, since a label there would
 * seem to belong to that item.
 * @template T
 * @param {Point[]} centres
 * @param {T} own
 * @param {T[]} all
 * @param {(centre: Point, item: T) => number} gapTo
 */
const nearestToOwn = (centres, own, all, gapTo) =>
  centres.filter((centre) => all.every((other) => gapTo(centre, own) <= gapTo(centre, other) + 0.01));

/**
 * Draws a lane's name and its line. The line is dotted while the node is stopped, and otherwise has the colour of the
 * node's term or ballot.
 * @param {Run} run @param {number} index
 */
function addLane({ diagram, chart, x, margin }, index) {
  const { name, role, isNode, stops, epochs } = diagram.lanes[index];
  const { scene, fontSize } = chart;
  const v = chart.lanes[index];
  const ends = [chart.start - WHY.headGap, ...stops.flat().map(x), chart.end];
  ends.slice(1).forEach((to, piece) =>
    chart.lane({
      key: `lane ${index} ${piece}`,
      v,
      from: ends[piece],
      to,
      style: piece % 2 ? { stroke: "client", dash: DASH.dotted } : { stroke: isNode ? "soft" : "line", opacity: 0.8 },
    }),
  );
  chart.group({ key: `epochs ${index}` }, "span", LAYER.background, () => {
    for (const [from, to, epoch] of epochs)
      scene.rect(chart.band(x(from), x(to), v, WHY.epochThickness), { fill: periodColour(epoch) });
  });
  const roleHeight = role ? TEXT.minSize : 0;
  const head = chart.band(margin, ends[0], v, (isNode && !role ? 2 : 1.5) * fontSize + roleHeight);
  const centre = centreOf(head);
  const colour = isNode ? "ink" : "soft";
  scene.placer.reserve(head);
  chart.group({ key: `head ${index}` }, "head", LAYER.bodies, () => {
    scene.rect(head, { fill: "panel", stroke: colour, radius: WHY.headGap });
    const style = /** @type {const} */ ({ align: "center", maxWidth: head.w - 4 });
    const weight = isNode ? 700 : 400;
    scene.text(name, { ...centre, y: v - roleHeight / 2 }, { ...style, size: fontSize, weight, colour });
    if (role) scene.text(role, { ...centre, y: v + fontSize / 2 }, { ...style, size: roleHeight, colour: "soft" });
  });
}

/** @param {Run} run @param {Arrow} arrow */
function pathOf({ chart, x, y }, arrow) {
  const [from, to] = [chart.point(x(arrow.sentAt), y(arrow.from)), chart.point(x(arrow.at), y(arrow.to))];
  if (arrow.isLost) to.y += WHY.marks.lossGap * Math.sign(from.y - to.y);
  const isLate = to.x - from.x > WHY.lateMessage.length && arrow.step - arrow.sentStep > WHY.lateMessage.steps;
  if (!isLate || arrow.from === arrow.to) return chart.route(from, to, -chart.fontSize);
  // A delayed message's curve stays near its sender's lane, clear of the messages that overtake it.
  return curve(from, { x: between(from, to, 0.8).x, y: between(from, to, 0.2).y }, to);
}

/** @param {Run} run @param {Arrow} arrow @param {number} index @param {Point[][]} paths of all messages */
function addMessage(run, arrow, index, paths) {
  const { diagram, chart, isWide } = run;
  const { step, text, period, spacing, isLost, isDecisive } = arrow;
  const isLast = step === diagram.steps && !isLost;
  const path = pathOf(run, arrow);
  const tipGap = isLast ? WHY.marks.violation + 2 : WHY.marks.dot;
  const points = isLost ? path : slicePath(path, 0, 1 - tipGap / lengthOf(path));
  const size = Math.max(TEXT.minSize, chart.fontSize - 2);
  const isLabelled = isDecisive || spacing >= WHY.wideStep;
  chart.arrow({
    key: `message ${index}`,
    points,
    ending: isLost ? "cross" : "head",
    crossColour: "ink",
    style:
      step === (diagram.decisiveStep ?? diagram.steps)
        ? { stroke: "bad", lineWidth: 3 }
        : { stroke: "ink", lineWidth: isWide ? 2 : 1 },
    label: {
      texts: isLabelled ? [shortened(run, text, size)] : [],
      style: { size, fill: periodColour(period), paddingY: 2 },
      positions: (box) => nearestToOwn(chart.onPath(points, box), path, paths, distanceToPath),
      gap: WHY.marks.dot,
    },
  });
}

/**
 * Draws an event as a dot, or as a diamond if it is a fault.
 * @param {Run} run @param {Event} event @param {Point[][]} avoid
 */
function addEvent(run, event, avoid) {
  const { diagram, chart, x, y, isWide } = run;
  const { step, lane, text, isFault, isDecisive } = event;
  // An action on several nodes has an event on each lane, and the first is that of the acting node.
  const main = diagram.events.find((other) => other.step === step) ?? event;
  if (step === diagram.steps && event === main) return;
  const key = event === main ? `step ${step}` : `step ${step} lane ${lane}`;
  const { colour, opacity } = toneOf(event);
  const [u, v] = [x(event.at), y(lane)];
  const size = isWide ? Math.max(TEXT.minSize, chart.fontSize - 1) : TEXT.minSize;
  const core = rectAround({ x: u, y: v }, 2 * WHY.marks.smallDot);
  // Between close lanes, a label below its dot would seem to belong to the next lane.
  const isCrowded = chart.lanes.some((other) => other > v && other < v + 3 * size);
  const positions = (/** @type {Size} */ box) => {
    if (lane === null) return [1, -1].map((side) => chart.point(u + side * (box.w / 2 + WHY.headGap), v));
    const shifts = isWide || isDecisive || !isCrowded ? [0, 0.35, -0.35] : [0];
    const centres = shifts.flatMap((shift) => chart.beside(core, box, -1, [shift]).slice(0, isCrowded ? 1 : 2));
    const onLane = diagram.events.filter((other) => other.lane === lane);
    return nearestToOwn(centres, event, onLane, (centre, { at }) => Math.abs(centre.x - x(at)));
  };
  chart.scene.placer.reserve(core);
  if (event !== main) chart.rule({ key: `${key} link`, u, extent: [y(main.lane), v], style: { stroke: "soft" } });
  chart.event({
    key,
    u,
    v,
    shape: isFault ? "diamond" : "dot",
    radius: isFault ? WHY.marks.fault : WHY.marks[isWide ? "dot" : "smallDot"],
    style: { fill: colour, opacity },
    label: {
      texts: [shortened(run, text, size)],
      style:
        step === diagram.occasion && event === main
          ? { size, weight: 700, fill: "mark", stroke: "client", radius: WHY.marks.dot, paddingX: 6, paddingY: 1 }
          : { size, colour, weight: isDecisive ? 700 : 400, fill: "bg", fillOpacity: 0.85, paddingX: 1, paddingY: -1 },
      positions,
      avoid,
      displaces: true,
    },
  });
}

/** @param {Run} run @param {Point[][]} avoid */
function addViolation(run, avoid) {
  const { diagram, chart, x, y } = run;
  const { violation, cause } = diagram;
  const { scene } = chart;
  const ring =
    cause &&
    chart.event({
      key: "cause",
      layer: LAYER.overlay,
      u: x(cause.at),
      v: y(cause.lane),
      radius: WHY.marks.cause,
      style: { fill: undefined, stroke: "bad", lineWidth: 2 },
    });
  const disc = rectAround({ x: x(violation.at), y: y(violation.lane) }, 2 * WHY.marks.violation);
  chart.group({ key: "violation" }, "violation", LAYER.marks, () => {
    scene.rect(disc, { fill: "bad", stroke: "bad", radius: disc.w });
    scene.icon("cross", centreOf(disc), 0.75 * disc.w, { stroke: "bg", lineWidth: 3 });
  });
  scene.placer.reserve(disc);
  const label = addCallout(run, "violation label", violation.text, disc, 700, avoid);
  if (ring) addCallout(run, "cause label", cause.text, (cause.at === violation.at && label) || ring, 400, avoid);
}

/** @type {(run: Run, key: string, text: string, anchor: Rect, weight: number, avoid: Point[][]) => Rect | null | undefined} */
function addCallout(run, key, text, anchor, weight, avoid) {
  const { chart } = run;
  /** @type {Label & {key: string}} */
  const request = {
    key,
    role: "callout",
    texts: [shortened(run, text, chart.fontSize)],
    style: {
      colour: "bad",
      weight,
      size: Math.max(TEXT.minSize, chart.fontSize - 1),
      align: "left",
      fill: "bg",
      fillOpacity: 0.85,
    },
    positions: (size) => chart.beside(anchor, size, 1, [0, -0.25, 0.25, -0.45]),
    anchor,
    maxDistance: WHY.calloutDistance,
  };
  // A callout that covers an arrow is better than none.
  return chart.label({ ...request, avoid }) ?? chart.label(request);
}
