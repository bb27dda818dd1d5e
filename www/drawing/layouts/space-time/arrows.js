// The messages that have arrived or were lost: arrows in the style of their roles, and labels where there is space.

import { centreOf, distanceToPath, lengthOf, pointAlong, range, rectAround, slicePath } from "../../geometry.js";
import { LAYER, periodColour } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { LANE_ARROW as ARROW, STAMP } from "../../sizes/lanes.js";
import { isBusy, isOfStep, recededLabel, recededLine, recedes } from "./emphasis.js";
import { addCoin } from "./sum.js";

/**
 * @import { Message, Role } from "../../../../crates/web/types/space-time.js"
 * @import { Point } from "../../geometry.js"
 * @import { LabelStyle } from "../../label-box.js"
 * @import { Colour, Style } from "../../scene.js"
 * @import { Route } from "./routes.js"
 * @import { Context } from "./space-time.js"
 */

/**
 * The style of an arrow for each role that a message can have. `extraWidth` is added to the usual line width, a faint
 * arrow has an `opacity`, and the labels of `isKey` messages are placed first.
 * @type {Record<Role, {stroke?: Colour, extraWidth?: number, opacity?: number, dash?: number[], isKey?: boolean}>}
 */
export const ROLES = {
  usual: {},
  main: { isKey: true },
  minor: { opacity: 0.45 },
  late: { opacity: 0.32 },
  futile: { opacity: 0.32, stroke: "ink" },
  background: { opacity: 0.45 },
  marker: { dash: DASH.dashed, extraWidth: 0 },
  refused: { stroke: "bad", extraWidth: 1, isKey: true },
  harmful: { stroke: "bad", extraWidth: 1, isKey: true },
  delayed: { stroke: "bad", extraWidth: 1, isKey: true },
  inChannel: { stroke: "client", extraWidth: 2, isKey: true },
  orphan: { stroke: "bad", extraWidth: 2, isKey: true },
  reordered: { isKey: true },
  enabling: { extraWidth: 1 },
  uncounted: { isKey: true },
};

/** @param {Context} context */
export const arrowWidth = ({ small, diagram: { messages, phases } }) =>
  small < ARROW.thickFromFontSize || (!phases && messages.length > ARROW.maxThick) ? 1.5 : 2;

/**
 * Returns the fraction of its route that a lost message's arrow covers: all of it if the route ends at a partition, or
 * else enough to pass all other lanes.
 * @param {Context} context @param {Route} route
 */
export function lostFraction({ lane, spacing }, { message, isBlocked }) {
  if (isBlocked) return 1;
  const shortfall = message.meetsFault ? ARROW.dotClearance : ARROW.lostShortfall * spacing;
  return 1 - Math.min(ARROW.lostShortfall, shortfall / Math.abs(lane(message.to) - lane(message.from)));
}

/** The part of a route that its arrow covers. @param {Context} context @param {Route} route */
function arrowPath(context, route) {
  const { message, points } = route;
  if (message.isLost) return slicePath(points, 0, lostFraction(context, route));
  if (message.role !== "uncounted") return points;
  return slicePath(points, 0, 1 - Math.min(ARROW.lostShortfall / 2, ARROW.uncountedShortfall / lengthOf(points)));
}

/** The paths that labels should keep off; none if there are too many to avoid. @param {Route[]} routes */
export function pathsToAvoid(routes) {
  const visible = routes.filter(({ message }) => !ROLES[message.role].opacity);
  return visible.length > ARROW.maxAvoided ? [] : visible.map(({ points }) => points);
}

/**
 * Returns the paths that labels should avoid, leaving out the messages that are drawn faded.
 * @param {Context} context @param {Route[]} routes
 */
export const prominentPaths = (context, routes) => [
  ...routes.filter(({ message }) => isOfStep(context, message)).map(({ points }) => points),
  ...pathsToAvoid(routes.filter(({ message }) => !recedes(context, message))),
];

/**
 * Returns an arrow's style in a crowded diagram, where only the latest message and those that leave a stamp (a label
 * with the new state) on their receiver keep their full colour.
 * @param {Context} context @param {Message} message
 */
function crowdedStyle({ diagram: { phases, stamps, now } }, { isImplied, ended }) {
  if (ended === now) return { lineWidth: 3 };
  if (!phases && stamps.some(({ step }) => step === ended)) return { lineWidth: 1.2 };
  return { lineWidth: 1, opacity: isImplied ? 0.7 : 0.5 };
}

/** @param {Context} context @param {Route} route @param {boolean} isCrowded @returns {Style} */
function lineStyle(context, { message, colour }, isCrowded) {
  const { role, isLost, isForged, isImplied, ended } = message;
  const { stroke = isLost || isForged ? "bad" : colour, extraWidth, opacity, dash } = ROLES[role];
  const isLatest = ended === context.diagram.now;
  if (isOfStep(context, message))
    return { stroke: isLost ? "bad" : stroke, dash, lineWidth: ARROW.highlight.lineWidth };
  if (recedes(context, message)) return { ...recededLine(context, message, stroke), dash };
  if (opacity) return { stroke, lineWidth: 1, opacity: isLatest || (isLost && stroke === "bad") ? 1 : opacity };
  const extra = extraWidth ?? Number(isForged ? !context.isNarrow : isLatest && (isCrowded || !isImplied));
  if (isCrowded && extra === 0 && !isForged) return { stroke, dash, ...crowdedStyle(context, message) };
  return { stroke, dash, lineWidth: arrowWidth(context) + extra };
}

/**
 * @param {Context} context
 * @param {Route[]} routes
 * @param {{isCrowded: boolean, avoid: Point[][], cut?: Point[]}} surroundings
 */
export function addArrows(context, routes, { isCrowded, avoid, cut = [] }) {
  const { chart, diagram } = context;
  const ended = routes.filter(({ message }) => message.ended <= diagram.now);
  // Among many forged messages, only the latest and those in the first phase that has any are emphasised.
  const lies = ended.filter(({ message }) => message.isForged).map(({ message }) => message.column);
  const isOneOfMany = (/** @type {Message} */ it) =>
    diagram.phases && lies.length > ARROW.maxForged && it.isForged && it.ended < diagram.now;
  const isMuted = (/** @type {Message} */ it) => isOneOfMany(it) && it.column > Math.min(...lies);
  const hasReceivedValues = diagram.stamps.some(({ name }) => !name);
  const isDense = !diagram.phases && ended.length > ARROW.maxArrowheads;
  for (const route of ended) {
    const { id, role, isLost, isForged } = route.message;
    const style = lineStyle(context, route, isCrowded);
    const isPast = route.message.ended < diagram.now;
    // In a dense diagram arrowheads would merge, and the time axis already gives each arrow's direction.
    const ending = isDense && isPast ? "none" : "head";
    chart.arrow({
      key: `arrow ${id}`,
      motion: "grow",
      // Draw the current step's arrow on top, or a bar on a lane in between would interrupt it.
      layer: isOfStep(context, route.message) ? LAYER.marks : undefined,
      points: arrowPath(context, route),
      style: isMuted(route.message) ? { ...style, lineWidth: 1, opacity: 0.6 } : style,
      ...haloOf(context, route.message, isCrowded || style.stroke === "bad"),
      isZigzag: isForged,
      ending: isLost || role === "uncounted" ? "cross" : ending,
      ...crossStyle(context, route.message, isCrowded || recedes(context, route.message)),
      isCircled: role === "uncounted" && !isLost,
    });
  }
  const candidates = ended.filter(({ message }, index) => {
    if (isOfStep(context, message)) return false;
    const isOld = isCrowded && index < ended.length - (isDense ? 1 : ARROW.labelsInCrowd);
    const isFirst = !isDense && ended.findIndex((it) => it.message.wording === message.wording) === index;
    if (message.isForged) return !(hasReceivedValues && !isFirst ? isOneOfMany : isMuted)(message);
    if (isCrowded && recedes(context, message) && !isFirst) return false;
    if (message.isImplied || (isOld && !isFirst)) return false;
    return !ROLES[message.role].opacity || (message.role === "minor" && message.ended === diagram.now);
  });
  addLabels(context, candidates, avoid, cut);
}

/** The wide line behind a message of the present step. */
export const HIGHLIGHT = /** @type {const} */ ({ halo: "mark", haloWidth: ARROW.highlight.halo });

/**
 * Returns the halo behind an arrow. The current step's messages are highlighted, and outside free play, messages of the
 * role `main` get a halo in their own colour.
 * @param {Context} context @param {Message} message @param {boolean} isPlain
 */
function haloOf(context, message, isPlain) {
  if (isOfStep(context, message)) return HIGHLIGHT;
  if (isPlain || context.isLive || message.role !== "main" || !message.colour) return {};
  const haloWidth = context.diagram.messages.length > ARROW.maxThick ? ARROW.thinHalo : undefined;
  return { halo: periodColour(message.colour), haloWidth };
}

/**
 * Returns the size and colour of the cross that marks a lost message. Earlier losses may be toned down, but never the
 * latest.
 * @param {Context} context @param {Message} message @param {boolean} isCrowded @returns {{crossSize: number, crossColour: Colour}}
 */
function crossStyle({ chart, diagram }, { role, ended }, isCrowded) {
  if (ended < diagram.now && (isCrowded || role === "futile"))
    return { crossSize: ARROW.cross.small, crossColour: role === "futile" ? "soft" : "bad" };
  return { crossSize: chart.isVertical ? ARROW.cross.vertical : ARROW.cross.usual, crossColour: "bad" };
}

/**
 * Reserves space for the cross of the message that was delivered or lost last and, in free play, places its label. This
 * comes before other labels, because the caption names that message.
 * @type {(context: Context, routes: Route[], avoid: Point[][], cut: Point[]) => void}
 */
export function addStepLabel(context, routes, avoid, cut) {
  const { scene, diagram, small } = context;
  const route = routes.find(({ message }) => message.ended === diagram.now);
  if (!route) return;
  const isNamed = isOfStep(context, route.message);
  if (isNamed || route.message.isLost)
    scene.placer.reserve(rectAround(pointAlong(arrowPath(context, route), 1), small));
  if (isNamed) addLabel(context, route, { avoid: avoid.filter((path) => path !== route.points) }, cut);
}

/**
 * Labels arrows in two passes: first where a label hides no other arrow, and then the remaining labels that matter.
 * @param {Context} context
 * @param {Route[]} routes
 * @param {Point[][]} avoid
 * @param {Point[]} cut
 */
function addLabels(context, routes, avoid, cut) {
  const { chart, diagram } = context;
  const isKey = (/** @type {Message} */ { role, isForged }) => Boolean(ROLES[role].isKey || isForged || diagram.cycle);
  // Key messages are labelled first, and among them the longest arrows, since a label hides the smallest part of those.
  const rank = (/** @type {Route} */ { message, points }) =>
    isKey(message) && !message.isLost ? lengthOf(points) : Number(isKey(message));
  const ranked = isBusy(context)
    ? routes.toReversed()
    : (chart.isVertical ? routes.toReversed() : routes).toSorted((a, b) => rank(b) - rank(a));
  const [named, wordings] = [new Set(), new Set()];
  for (const mayHide of [false, true]) {
    for (const route of ranked.filter(({ message }) => !(mayHide && recedes(context, message)))) {
      const { message } = route;
      // Among many arrows, one label names a whole broadcast.
      const isShared = diagram.messages.length > ARROW.maxUnshared && !diagram.cycle;
      const name = isShared ? `${message.sent} ${message.from} ${message.wording} ${message.isLost}` : message.id;
      const isRepeat = isShared && wordings.has(message.wording) && (chart.isVertical || !isKey(message));
      if (
        named.has(name) ||
        (isRepeat && (mayHide || message.role === "minor" || (chart.isVertical && !isKey(message))))
      )
        continue;
      const others = avoid.filter((path) => path !== route.points);
      if (!addLabel(context, route, { avoid: others, isStrict: !mayHide }, cut)) continue;
      named.add(name);
      wordings.add(message.wording);
    }
  }
}

/** @param {Message} message @returns {Partial<LabelStyle>} */
function labelStyle({ role, isForged, isLost, colour }) {
  if (isForged || role === "orphan") return { fill: "bad", stroke: "bad", colour: "bg" };
  if (role === "inChannel") return { fill: "mark", stroke: "client", lineWidth: 2.5 };
  const ink = isLost || role === "harmful" || role === "delayed" ? "bad" : "ink";
  return { fill: colour ? periodColour(colour) : "bg", stroke: ink, colour: ink };
}

/** @param {Context} context @param {Route} route @param {import("../../labels.js").Constraints} constraints @param {Point[]} cut */
function addLabel(context, route, constraints, cut) {
  const { chart, scene, small, t } = context;
  const { id, role, texts, isLost } = route.message;
  const points = arrowPath(context, route);
  const cross = rectAround(points[points.length - 1], small);
  const hasCoin = role === "inChannel" && context.hasCoins;
  /** @type {Parameters<typeof chart.label>[0]} */
  const label = {
    ...constraints,
    key: `arrow ${id} label`,
    texts: constraints.isStrict ? texts.slice(0, 1) : texts,
    priority: "optional",
    motion: "fade",
    style: chart.pill({ ...labelStyle(route.message), indent: hasCoin ? STAMP.coinEm * small : 0 }),
    positions: (size) => [
      // A label on the route would hide the short arrow that ends at a partition.
      ...(route.isBlocked && chart.isVertical ? chart.beside(cross, size) : []),
      ...chart.onPath(points, size),
      ...(isLost ? [...chart.inLine(cross, size), ...chart.beside(cross, size)] : []),
    ],
  };
  if (recedes(context, route.message)) label.style = chart.pill(recededLabel(context));
  if (isOfStep(context, route.message))
    Object.assign(label, { priority: "normal", anchor: rectAround(pointAlong(points, 0.5)), maxDistance: 5 * small });
  if (role === "orphan" || role === "delayed")
    Object.assign(label, { texts: [`${texts[0]} · ${t(`lanes.${role}`)}`, ...texts], isStrict: false });
  if (role === "inChannel") {
    const samples = range(ARROW.cutSamples).map((index) => pointAlong(points, index / ARROW.cutSamples));
    label.positions = samples.sort((a, b) => distanceToPath(a, cut) - distanceToPath(b, cut));
    label.avoid = constraints.avoid?.filter((path) => path !== cut);
  }
  return chart.label(label, (rect) => hasCoin && addCoin(scene, { x: rect.x + small, y: centreOf(rect).y }, small));
}
