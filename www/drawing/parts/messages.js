// Messages in flight. A message is a pill with its label, or a dot if no label fits. Its route is solid behind the
// message and dotted ahead.

import { CLIENT_BASE } from "../../core/types.js";
import {
  centreOf,
  contains,
  distance,
  inflate,
  lengthOf,
  pointAlong,
  rectAround,
  segmentsCross,
  sideOf,
  slicePath,
} from "../geometry.js";
import { mix } from "../interpolation.js";
import { LAYER, periodColour } from "../scene.js";
import { DASH, MESSAGE_SIZE, TEXT } from "../sizes.js";
import { isBackground, isUnheard } from "./network.js";
import { fractionNear, positionsOnRoute, travelRange } from "./route-labels.js";
import { addLossMark } from "./symbols.js";

/**
 * @import { Flight } from "../flights.js"
 * @import { Point, Rect, Size } from "../geometry.js"
 * @import { Context } from "../layouts/context.js"
 * @import { Route } from "../layouts/routes.js"
 * @import { SceneBuilder } from "../scene.js"
 *
 * @typedef {ReturnType<typeof describeMessage> & {glides?: boolean, stroke?: import("../scene.js").Colour}} Appearance
 *   a message glides if its route moves from step to step
 * @typedef {Appearance & {route: Route, stop: number, ranges: Map<number, [number, number]>}} RoutedMessage `stop` is
 *   the fraction of the route at which the message ends; `ranges` has the travel range for each width of label
 *
 * @typedef {object} MessageOptions
 * @property {Point[][]} [barriers] the lines of a partition, at which lost messages stop
 * @property {boolean} [hasColourKey] a message without a colour takes the colour of its receiver
 * @property {number} [maxTextWidth] a wider label gives way to its shorter alternatives
 * @property {boolean} [isCrowded] only the next message and messages in focus get a label
 * @property {(flight: Flight) => boolean} [isFaint] further messages to draw small and without a label
 * @property {(flight: Flight) => Route | null} [routeOf] in place of the network's route
 */

/** Limits on the number of messages, above which routes, labels and colours would only be noise. */
const MAX = { routes: 60, labels: 90, colours: 300 };
const LABELLED_NODES_MAX = 9;
/** A lost message that meets no partition stops at this fraction of its route. */
const LOST_STOP = 0.62;
/** A lost message gets its cross only after it has visibly left the sender. */
const CROSS_FROM = 0.2;

/** The look of a message, which is constant during a step. @param {Context} context @param {Flight} flight */
export function describeMessage(context, flight) {
  const { figure, selection, hover, next } = context;
  const { id, from, to, kind } = flight;
  const { label, shorter = [], isMuted = false } = figure.messages.find((style) => style.id === id) ?? {};
  const { short, period } = context.labelOf(id) ?? { short: "", period: 0 };
  const [isSelected, isHovered] = [selection, hover].map((target) => target?.type === "message" && target.id === id);
  const isNext = id === next?.message;
  const isWanted = isNext || isSelected || isHovered;
  return {
    texts: label?.texts ?? [short, ...shorter],
    step: figure.kinds[kind]?.step,
    fill: periodColour(isMuted ? 0 : period),
    isMuted,
    isNext,
    isSelected,
    /** The message gets a label before all others. */
    isWanted,
    isFaint: !isWanted && isBackground(context, flight),
    isHighlighted: isSelected || isHovered || [from, to].includes(hover?.node),
  };
}

/** @param {Context} context @returns {import("../label-box.js").LabelStyle} */
export function pillStyle({ small: size, em, isNarrow }) {
  const height = Math.max(MESSAGE_SIZE.minHeight, MESSAGE_SIZE.heightEm * size);
  return {
    size,
    radius: height,
    paddingX: isNarrow ? 5 : 0.58 * em,
    paddingY: (height - TEXT.lineHeightEm * size) / 2,
  };
}

/** @type {(context: Context, network: Pick<import("./network.js").Network, "routeOf">, options?: MessageOptions) => void} */
export function addMessages(context, network, options = {}) {
  const { barriers = [], routeOf = network.routeOf, isCrowded = context.count > LABELLED_NODES_MAX } = options;
  /** @type {Map<number, RoutedMessage>} */
  const messages = new Map();
  const messageOf = (/** @type {Flight} */ flight) => {
    const route = messages.has(flight.id) ? null : routeOf(flight);
    if (route) {
      const look = describeMessage(context, flight);
      if (options.hasColourKey && look.fill === periodColour(0))
        look.fill = periodColour(context.figure.tiles[flight.to]?.colour ?? 0);
      const isFaint = look.isFaint || (!look.isWanted && Boolean(options.isFaint?.(flight)));
      const stop = flight.lost
        ? (firstCrossing(route.points, barriers) ??
          (isUnheard(context, flight) ? 1 : mix(...(route.labelRange ?? [0, 1]), LOST_STOP)))
        : 1;
      const texts = look.texts.filter(
        (text, index, { length }) =>
          index === length - 1 ||
          context.measurer.width(text, { size: context.small, weight: 600 }) <= (options.maxTextWidth ?? Infinity),
      );
      messages.set(flight.id, { ...look, texts, isFaint, route, stop, ranges: new Map() });
    }
    return messages.get(flight.id);
  };
  context.moving.push((scene, { flights }) => {
    const shown = (flights.length > MAX.colours ? addPoints(context, scene, flights, routeOf) : flights)
      .flatMap((flight) => {
        const message = messageOf(flight);
        return message ? { flight, message } : [];
      })
      .sort((a, b) => rankOf(a) - rankOf(b));
    const labelsAll = !isCrowded && flights.length <= MAX.labels;
    // All pills are placed before the dots, which need less space.
    const pills = shown.map(({ flight, message }) =>
      message.isWanted || (labelsAll && !message.isFaint) ? addRoutedPill(context, scene, flight, message) : undefined,
    );
    shown.forEach(({ flight, message }, index) => {
      if (labelsAll && !message.isFaint && !message.isWanted && message.route.maySpill)
        pills[index] ??= addRoutedPill(context, scene, flight, message, true);
    });
    shown.forEach(({ flight, message }, index) => {
      const fraction = pills[index] ?? addRoutedDot(context, scene, flight, message, labelsAll);
      if (!flight.exit && (flights.length <= MAX.routes || message.isHighlighted))
        addRoute(scene, flight, message, fraction);
    });
  });
}

/** The order in which messages get labels. @param {{flight: Flight, message: Appearance}} item */
const rankOf = ({ flight, message }) =>
  [message.isNext, message.isWanted, !flight.lost && !flight.exit, true].indexOf(true);

/** @param {Flight} flight @returns {import("../scene.js").GroupOptions} */
const groupOf = ({ id, exit }, glides = false) => ({
  key: `message ${id}`,
  role: "message",
  layer: LAYER.messages,
  motion: glides ? undefined : "none",
  target: exit ? undefined : { type: "message", id },
});

/** @type {(flight: Flight, message: Appearance) => import("../scene.js").Style & {colour: import("../scene.js").Colour}} */
function bodyStyle({ lost, dead, opacity }, { fill, stroke, isMuted }) {
  const colour = dead || isMuted ? "soft" : "ink";
  return { fill: dead ? "bg" : fill, stroke: lost ? "bad" : (stroke ?? colour), lineWidth: 1.5, colour, opacity };
}

/**
 * Adds a message with its label. The next message leaves its route if it must, or else moves into the caption.
 * @param {Context} context
 * @param {SceneBuilder} scene
 * @param {Flight} flight
 * @param {Appearance} message
 * @param {{point: Point, positions: (size: Size) => Iterable<Point>, avoid?: Point[][]}} placement
 */
export function addPill(context, scene, flight, message, { point, positions, avoid }) {
  const { frame, em, t } = context;
  const { texts, step, isNext, isWanted, isMuted } = message;
  const [from, to] = [flight.from, flight.to].map((end) => (frame.nodes[end] ?? frame.clients[end - CLIENT_BASE]).name);
  /** @type {import("../label-box.js").LabelRequest} */
  const request = {
    ...groupOf(flight, message.glides),
    texts,
    style: { ...pillStyle(context), ...bodyStyle(flight, message), weight: isMuted ? 400 : 600, step },
    positions,
    avoid,
    gap: MESSAGE_SIZE.gap,
    displaces: true,
    ...(isWanted && { anchor: rectAround(point), maxDistance: 5 * em }),
    ...(isNext && { priority: "required", caption: t("stage.next", { what: texts[0], from, to }) }),
  };
  return scene.label(request, (rect) => {
    addRing(scene, rect, message);
    if (hasCross(flight)) addLossMark(scene, { x: rect.x + rect.w, y: rect.y }, MESSAGE_SIZE.cross, flight.opacity);
    if (!isWanted) return;
    scene.placer.reserve(inflate(rect, MESSAGE_SIZE.ring / 2));
  });
}

/** @param {Flight} flight */
const hasCross = ({ lost, progress, exit }) => exit === "dropped" || (lost && progress >= CROSS_FROM);

/** @type {(scene: SceneBuilder, rect: Rect, message: Appearance) => void} */
function addRing(scene, rect, { isNext, isSelected }) {
  if (!isNext && !isSelected) return;
  const style = { radius: Infinity, lineWidth: isSelected ? 2.2 : 1.6 };
  scene.group({ key: "ring", role: "message-ring", layer: LAYER.labels }, () =>
    scene.rect(inflate(rect, MESSAGE_SIZE.ring), { ...style, fill: "bg", stroke: isSelected ? "accent" : "ink" }),
  );
}

/** Returns the fraction of the route at which the pill stands. @type {(context: Context, scene: SceneBuilder, flight: Flight, message: RoutedMessage, spills?: boolean) => number | undefined} */
function addRoutedPill(context, scene, flight, message, spills) {
  const { route, stop, ranges } = message;
  const point = pointAlong(route.points, Math.min(stop, mix(...(route.labelRange ?? [0, 1]), flight.progress)));
  const positions = (/** @type {Size} */ size) => {
    const range = ranges.get(size.w) ?? travelRange(context.scene.placer, route, size);
    ranges.set(size.w, range);
    const [min, max] = (!spills && route.labelRange) || [0, 1];
    return positionsOnRoute(route, Math.min(stop, mix(...range, flight.progress)), size, [
      stop < min ? 0 : min,
      Math.min(stop, max),
    ]);
  };
  const rect = addPill(context, scene, flight, message, { point, positions, avoid: route.avoid });
  if (!rect) return undefined;
  const fraction = fractionNear(route, centreOf(rect));
  const onRoute = pointAlong(route.points, fraction);
  if (message.isWanted && !contains(rect, onRoute)) {
    scene.group({ key: `leader ${flight.id}`, layer: LAYER.paths, motion: "none" }, () => {
      scene.path([onRoute, centreOf(rect)], { stroke: "ink" });
      scene.circle(onRoute, MESSAGE_SIZE.point, { fill: "ink" });
    });
  }
  return fraction;
}

/** Returns the fraction of the route at which the dot stands. @type {(context: Context, scene: SceneBuilder, flight: Flight, message: RoutedMessage, avoidsLabels: boolean) => number} */
function addRoutedDot(context, scene, flight, message, avoidsLabels) {
  const { route, stop, isFaint } = message;
  // A cross that travelled along a shared segment would seem to belong to another message.
  const hasEnded = isFaint && flight.lost && (context.isManual || Boolean(route.labelRange));
  const fraction = hasEnded ? stop : Math.min(stop, flight.progress);
  if (isFaint && flight.lost && fraction === 1) return fraction;
  const wanted = rectAround(
    pointAlong(route.points, fraction),
    isFaint && !flight.lost ? MESSAGE_SIZE.faintDot : MESSAGE_SIZE.dot,
  );
  const free =
    avoidsLabels &&
    scene.placer.first(wanted, positionsOnRoute(route, fraction, wanted, [0, stop]), { gap: 0, displaces: true });
  const rect = free || wanted;
  if (avoidsLabels) {
    scene.displace(rect);
    scene.placer.reserve(rect, { yields: isFaint && !flight.lost });
  }
  addDot(scene, hasEnded ? { ...flight, progress: 1 } : flight, message, rect);
  return rect.x === wanted.x && rect.y === wanted.y ? fraction : fractionNear(route, centreOf(rect));
}

/** Adds a message without a label. @type {(scene: SceneBuilder, flight: Flight, message: Appearance, rect: Rect) => void} */
export function addDot(scene, flight, message, rect) {
  // Faint messages fade in, because they would otherwise pile up at their sender.
  const opacity = (flight.opacity ?? 1) * (message.isFaint ? Math.min(0.5, 2 * flight.progress) : 1);
  scene.group(groupOf(flight, message.glides), () => {
    if (hasCross(flight)) addLossMark(scene, centreOf(rect), MESSAGE_SIZE.cross, flight.opacity);
    else scene.rect(rect, { ...bodyStyle(flight, message), radius: Infinity, opacity });
    addRing(scene, rect, message);
  });
}

/** @type {(scene: SceneBuilder, flight: Flight, message: RoutedMessage, fraction: number) => void} */
function addRoute(scene, flight, message, fraction) {
  const { route, isHighlighted } = message;
  const isFaint = message.isFaint && !isHighlighted;
  if (route.isDrawn || (isFaint && (flight.lost ? !route.labelRange || fraction === 1 : flight.progress < 0.1))) return;
  const { stroke } = bodyStyle(flight, message);
  const layer = flight.lost ? LAYER.background : LAYER.paths;
  scene.group({ key: `route ${flight.id}`, role: "route", layer, motion: "none" }, () => {
    if (isFaint && !flight.lost) return scene.path(route.points, { stroke, lineWidth: 0.4 });
    // On shared segments, a thick red line would seem to belong to the messages that do arrive.
    const style = { stroke, lineWidth: isHighlighted ? 3 : flight.lost && route.labelRange ? 0.6 : 2 };
    scene.path(slicePath(route.points, 0, fraction), style);
    if (!flight.lost && fraction < 1)
      scene.path(slicePath(route.points, fraction, 1), { ...style, dash: DASH.ahead, arrow: true });
  });
}

/**
 * Adds hundreds of messages as plain points, and returns the few that are in focus.
 * @type {(context: Context, scene: SceneBuilder, flights: Flight[], routeOf: (flight: Flight) => Route | null) => Flight[]}
 */
function addPoints({ next, selection, hover }, scene, flights, routeOf) {
  const wanted = [next?.message, selection?.type === "message" && selection.id, hover?.id];
  for (const flight of flights) {
    const route = !wanted.includes(flight.id) && routeOf(flight);
    if (!route) continue;
    scene.group(groupOf(flight), () =>
      scene.rect(rectAround(pointAlong(route.points, flight.progress), MESSAGE_SIZE.point), { fill: "soft" }),
    );
  }
  return flights.filter(({ id }) => wanted.includes(id));
}

/** The fraction of a path at which it first meets a barrier. @param {Point[]} points @param {Point[][]} barriers */
function firstCrossing(points, barriers) {
  let travelled = 0;
  for (let index = 1; index < points.length; index++) {
    const [a, b] = [points[index - 1], points[index]];
    const fractions = barriers.flatMap((line) =>
      line.flatMap((d, next) => {
        const c = line[next - 1];
        return c && segmentsCross(a, b, c, d) ? sideOf(c, d, a) / (sideOf(c, d, a) - sideOf(c, d, b)) : [];
      }),
    );
    if (fractions.length > 0) return (travelled + Math.min(...fractions) * distance(a, b)) / lengthOf(points);
    travelled += distance(a, b);
  }
  return undefined;
}
