// Messages on their routes. A message is a dot if its label does not fit. Its route is solid behind the message and
// dotted ahead.

import {
  centreOf,
  clamp,
  contains,
  distance,
  distanceToPath,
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
import { MESSAGE_SIZE, ROUTE, SHAPE } from "../sizes.js";
import { emphasisOf, linksOfStep } from "./focus.js";
import { addDot, addPill, aheadStyle, bodyStyle, describeMessage, groupOf } from "./message.js";
import { extentOnRoute, fractionNear, positionsOnRoute, travelRange } from "./route-labels.js";

/**
 * @import { Flight } from "../flights.js"
 * @import { Point, Rect, Size } from "../geometry.js"
 * @import { Context } from "../layouts/context.js"
 * @import { Route } from "../layouts/routes.js"
 * @import { SceneBuilder } from "../scene.js"
 * @import { Appearance } from "./message.js"
 * @import { Link, Network } from "./network.js"
 *
 * @typedef {Appearance & {route: Route, stop: number, avoid: Point[][],
 *   ranges: Map<number, [number, number]>}} RoutedMessage `stop` is the fraction of the route at which the message ends;
 *   the label keeps off the paths of `avoid` if it can; `ranges` has the travel range for each width of label
 *
 * @typedef {object} Traveller a message in one animation frame
 * @property {Flight} flight
 * @property {RoutedMessage} message
 * @property {boolean} wantsLabel
 * @property {Traveller[]} queue the labelled messages on the same route, the next and most advanced first
 * @property {number} [fraction] of the route, once the message is placed
 * @property {Rect} [pill]
 *
 * @typedef {object} MessageOptions
 * @property {Point[][]} [barriers] the lines of a partition, at which lost messages stop
 * @property {boolean} [hasColourKey] a message without a colour takes the colour of its receiver
 * @property {(message: Appearance) => Partial<Appearance>} [adapt] changes a message's label to suit the layout
 * @property {boolean} [isCrowded] only the next message and messages in focus get a label
 * @property {(flight: Flight) => boolean} [isFaint] selects further messages to draw small and without a label
 * @property {(flight: Flight) => Route | null} [routeOf] in place of the network's route
 */

/** Limits on the number of messages, above which routes, labels and colours would only be noise. */
const MAX = { avoided: 8, routes: 60, labels: 90, colours: 300 };
const LABELLED_NODES_MAX = 9;

/** @type {(context: Context, network: Network, options?: MessageOptions) => void} */
export function addMessages(context, network, options = {}) {
  const { barriers = [], routeOf = network.routeOf, isCrowded = context.count > LABELLED_NODES_MAX } = options;
  /** @type {Map<number, RoutedMessage>} */
  const messages = new Map();
  const emphasis = emphasisOf(context);
  const stepLinks = linksOfStep(context);
  const stepRoutes = stepLinks.flatMap((link) => network.routeOf(link) ?? []);
  const messageOf = (/** @type {Flight} */ flight) => {
    const route = messages.has(flight.id) ? null : routeOf(flight);
    if (route) {
      const look = describeMessage(context, flight, emphasis(flight));
      if (options.hasColourKey && look.fill === periodColour(0))
        look.fill = periodColour(context.figure.tiles[flight.to]?.colour ?? 0);
      const isFaint = look.isFaint || Boolean(!look.isWanted && !look.isJustSent && options.isFaint?.(flight));
      const stop = barrierStop(context, flight, route.points, barriers) ?? 1;
      // On a route of the present step, the label of another message would seem to belong to that step.
      const avoid = [
        ...(route.avoid ?? rivalPaths(context, network, stepLinks, flight)),
        ...(look.recedes ? stepRoutes.map(({ points }) => points) : []),
      ];
      messages.set(flight.id, {
        ...look,
        ...options.adapt?.(look),
        isFaint,
        route,
        stop,
        avoid,
        ranges: new Map(),
      });
    }
    return messages.get(flight.id);
  };
  context.moving.push((scene, { flights }) => {
    const labelsAll = !isCrowded && flights.length <= MAX.labels;
    const shown = flights.length > MAX.colours ? addPoints(context, scene, flights, routeOf) : flights;
    /** @type {Traveller[]} */
    const travellers = shown.flatMap((flight) => {
      const message = messageOf(flight);
      if (!message) return [];
      return { flight, message, wantsLabel: message.isWanted || (labelsAll && !message.isFaint), queue: [] };
    });
    // All pills are placed before the dots, which need less space.
    const labelled = travellers.sort((a, b) => rankOf(a) - rankOf(b)).filter(({ wantsLabel }) => wantsLabel);
    formQueues(labelled);
    for (const traveller of labelled) {
      const { isWanted, texts } = traveller.message;
      placePill(context, scene, traveller, isWanted && texts.length === 1);
    }
    for (const traveller of labelled) {
      const { flight, pill, message, queue } = traveller;
      if (pill || message.isWanted) continue;
      // In a timed run, the labels of messages with equal progress may stand in any order.
      if (!context.isManual)
        traveller.queue = queue.filter((it) => it === traveller || it.flight.progress !== flight.progress);
      const { maySpill } = message.route;
      if (maySpill || traveller.queue.length < queue.length) placePill(context, scene, traveller, maySpill);
    }
    for (const traveller of travellers) {
      const { flight, message, pill } = traveller;
      if (!pill) placeDot(context, scene, traveller, labelsAll);
      if (!flight.exit && (flights.length <= MAX.routes || message.isHighlighted)) addRoute(context, scene, traveller);
    }
  });
}

/**
 * Returns the bold routes of other kinds of message in a paused timed run, which a message's label should avoid. A
 * label on two such routes could belong to either.
 * @type {(context: Context, network: Network, stepLinks: Link[], flight: Flight) => Point[][]}
 */
function rivalPaths({ isPlaying, isManual }, { active, routeOf }, stepLinks, flight) {
  const links = stepLinks.length > 0 ? stepLinks : active;
  if (isPlaying || isManual || links.length > MAX.avoided) return [];
  const routes = links.filter(({ kind }) => kind !== flight.kind).map(routeOf);
  return routes.flatMap((route) => (route && route !== routeOf(flight) ? [route.points] : []));
}

/** @param {Traveller[]} travellers */
function formQueues(travellers) {
  /** @type {Map<Route, Traveller[]>} */
  const queues = new Map();
  const live = travellers.filter(({ flight }) => !flight.exit && !flight.lost);
  live.sort((a, b) => Number(b.message.isNext) - Number(a.message.isNext) || b.flight.progress - a.flight.progress);
  for (const traveller of live) {
    traveller.queue = queues.get(traveller.message.route) ?? [];
    traveller.queue.push(traveller);
    queues.set(traveller.message.route, traveller.queue);
  }
}

/**
 * Returns the range of its route, as fractions, in which a message keeps its position in its link's queue. Outside that
 * range it would seem to overtake another message.
 * @param {Traveller} traveller
 * @returns {[number, number]}
 */
function limitsOf(traveller, min = 0, max = traveller.message.stop) {
  const position = traveller.queue.indexOf(traveller);
  traveller.queue.forEach(({ fraction }, index) => {
    if (fraction === undefined) return;
    if (index < position) max = Math.min(max, fraction);
    else min = Math.max(min, fraction);
  });
  return [min, max];
}

/** The order in which messages get labels. @param {{flight: Flight, message: Appearance}} item */
const rankOf = ({ flight, message }) =>
  [
    message.isNext && message.isWanted,
    message.isWanted,
    message.isJustSent && !flight.lost,
    message.isNext,
    !flight.lost && !flight.exit,
    true,
  ].indexOf(true);

/** @type {(context: Context, scene: SceneBuilder, traveller: Traveller, spills?: boolean) => void} */
function placePill(context, scene, traveller, spills) {
  const { flight, message, queue } = traveller;
  const { route, stop, ranges } = message;
  const point = pointAlong(route.points, Math.min(stop, mix(...(route.labelRange ?? [0, 1]), flight.progress)));
  const [min, max] = (!spills && route.labelRange) || [0, 1];
  const limits = limitsOf(traveller, stop < min ? 0 : min, Math.min(stop, max));
  const ahead = Math.max(0, queue.indexOf(traveller));
  const positions = (/** @type {Size} */ size) => {
    const [start, end] = ranges.get(size.w) ?? travelRange(context.scene.placer, route, size);
    ranges.set(size.w, [start, end]);
    let wanted = mix(start, end, flight.progress);
    if (queue.length > 1) {
      // A label leaves space for the labels ahead and behind.
      const extent = extentOnRoute(route, { w: size.w + 2 * ROUTE.labelGap, h: size.h + 2 * ROUTE.labelGap });
      const pitch = Math.min(extent, (end - start) / (queue.length - 1));
      wanted = clamp(wanted, start + (queue.length - 1 - ahead) * pitch, end - ahead * pitch);
    }
    return limits[0] > limits[1] ? [] : positionsOnRoute(route, clamp(wanted, ...limits), size, limits);
  };
  const pill = addPill(context, scene, flight, message, { point, positions, avoid: message.avoid });
  if (!pill) return;
  traveller.pill = pill;
  traveller.fraction = fractionNear(route, centreOf(pill));
  const onRoute = pointAlong(route.points, traveller.fraction);
  if (!message.isWanted || contains(pill, onRoute)) return;
  scene.group({ ...groupOf(flight), key: `leader ${flight.id}`, role: "leader", layer: LAYER.paths }, () => {
    scene.path([onRoute, centreOf(pill)], { stroke: "ink" });
    scene.circle(onRoute, MESSAGE_SIZE.point, { fill: "ink" });
  });
}

/** @type {(context: Context, scene: SceneBuilder, traveller: Traveller, avoidsLabels: boolean) => void} */
function placeDot(context, scene, traveller, avoidsLabels) {
  const { flight, message } = traveller;
  const { route, stop, isFaint } = message;
  const limits = limitsOf(traveller);
  const fraction = clamp(flight.progress, ...limits);
  const wanted = rectAround(pointAlong(route.points, fraction), isFaint ? MESSAGE_SIZE.faintDot : MESSAGE_SIZE.dot);
  let rect = wanted;
  if (avoidsLabels) {
    const freeWithin = (/** @type {[number, number]} */ within) =>
      scene.placer.first(wanted, positionsOnRoute(route, fraction, wanted, within), { gap: 0, displaces: true });
    // If its route has no free position, a dot goes beside the route. That search is too slow during playback.
    const beside = () =>
      context.isPlaying ? undefined : scene.placer.nearest(wanted, wanted, { gap: 0 }, MESSAGE_SIZE.minHeight)?.rect;
    rect = freeWithin(limits) ?? (traveller.queue.length > 1 ? freeWithin([0, stop]) : undefined) ?? beside() ?? wanted;
    scene.displace(rect);
    scene.placer.reserve(rect, { yields: isFaint && !flight.lost });
  }
  addDot(scene, flight, message, rect);
  traveller.fraction = distance(rect, wanted) === 0 ? fraction : fractionNear(route, centreOf(rect));
}

/** @type {(context: Context, scene: SceneBuilder, traveller: Traveller) => void} */
function addRoute(context, scene, { flight, message, pill, fraction = 0 }) {
  const { route, isHighlighted } = message;
  const isFaint = (message.isFaint || flight.lost) && !isHighlighted && !message.isJustSent;
  if (route.isDrawn || (isFaint && !pill && !message.recedes && flight.progress < 0.1)) return;
  const { stroke } = bodyStyle(flight, message);
  const layer = isFaint ? LAYER.background : LAYER.paths;
  scene.group({ key: `route ${flight.id}`, role: "route", layer, motion: "none" }, () => {
    // An opaque pale line stays pale where many routes share a segment.
    if (isFaint) return scene.path(route.points, { stroke: "line", lineWidth: 1.3 });
    const style = message.recedes
      ? { stroke, lineWidth: 1, opacity: 0.6 }
      : { stroke, lineWidth: isHighlighted ? 3 : 2 };
    scene.path(slicePath(route.points, 0, fraction), style);
    if (fraction === 1) return;
    scene.path(slicePath(route.points, fraction, 1), { ...style, ...aheadStyle(context), arrow: true });
    // If the label hides the arrowhead, a second arrowhead behind the label shows the direction.
    const hides = (/** @type {number} */ at) =>
      pill && contains(inflate(pill, SHAPE.maxArrowhead / 2), pointAlong(route.points, at));
    if (hides(1) && !hides(fraction / 2))
      scene.path(slicePath(route.points, 0, fraction / 2), { ...style, arrow: true });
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

/**
 * Returns the fraction of a cut link's path at which the path first meets a partition line (`barriers`).
 * @type {(context: Context, link: {from: number, to: number}, points: Point[], barriers: Point[][]) => number | undefined}
 */
export function barrierStop({ frame }, { from, to }, points, barriers) {
  if (!frame.cuts[from]?.includes(to)) return undefined;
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
  // A route may start or end just outside the frame around a node.
  return [0.01, 0.99].find((end) =>
    barriers.some((line) => distanceToPath(pointAlong(points, end), line) < MESSAGE_SIZE.dot),
  );
}
