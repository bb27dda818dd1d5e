// The messages in flight. Each travels along its own arrow, as a pill with its label or as a dot.

import { flightsAt } from "../../flights.js";
import { centreOf, clamp, distance, lengthOf, pointAlong, rectAround, slicePath } from "../../geometry.js";
import { mix } from "../../interpolation.js";
import { isAboutStep } from "../../parts/focus.js";
import { addDot, addPill, aheadStyle, describeMessage } from "../../parts/message.js";
import { fractionNear, positionsOnRoute } from "../../parts/route-labels.js";
import { LAYER, periodColour } from "../../scene.js";
import { DASH, MESSAGE_SIZE } from "../../sizes.js";
import { LANE_ARROW as ARROW } from "../../sizes/lanes.js";
import { HIGHLIGHT, ROLES, arrowWidth, lostFraction, prominentPaths } from "./arrows.js";
import { isOfStep, recededLabel, recededLine, recedes } from "./emphasis.js";

/**
 * @import { Flight } from "../../flights.js"
 * @import { Point, Size } from "../../geometry.js"
 * @import { SceneBuilder } from "../../scene.js"
 * @import { Route } from "./routes.js"
 * @import { Context } from "./space-time.js"
 * @typedef {ReturnType<typeof describe>} Look
 * @typedef {{flight: Flight, route: Route, look: Look} & ReturnType<typeof locate>} Traveller
 */

const FAINT_OPACITY = 0.4;

/**
 * Returns true for a route so short that a label would hide it: a stub in place of the whole path, or a route that ends
 * at a partition.
 * @param {Route} route
 */
const isCutShort = ({ destination, isBlocked }) => Boolean(destination || isBlocked);

/**
 * Returns true for a message that a still picture omits because it is normally drawn only to be clicked: a stub, or an
 * old message that waits for a crashed node.
 * @param {Context} context @param {Route} route
 */
const isOnlyTarget = ({ isStill, isManual, frame, diagram }, { message, destination }) =>
  isStill && isManual && (destination || (message.sent < diagram.now && frame.nodes[message.to]?.status === "down"));

/** The look of a message during a step. @param {Context} context @param {Flight} flight @param {Route} route @param {Route[]} open the routes of all messages in flight */
function describe(context, flight, route, open) {
  const { message, colour } = route;
  const { diagram, isNarrow, hover } = context;
  const look = describeMessage(context, flight);
  const isInFocus = look.isSelected || (hover?.type === "message" && hover.id === flight.id);
  const alike = open.filter((it) => it.message.wording === message.wording);
  const isInSwarm = !diagram.phases && alike.length > ARROW.maxEqualTrails && message.sent < diagram.now;
  const isFaint = look.isFaint || ((isInSwarm || ["late", "background"].includes(message.role)) && !look.isWanted);
  const isRepeat = alike.length > ARROW.maxEqualLabels && alike[0].message !== message;
  const hasSpace =
    !isRepeat && open.length <= (isNarrow && message.sent < diagram.now ? ARROW.phoneFlightLabels : ARROW.flightLabels);
  // In a diagram of phases, a column's heading names its messages, which therefore need no label.
  const isUsual = !diagram.phases && (look.isNext || (hasSpace && !isFaint && !isCutShort(route)));
  return {
    ...look,
    texts: message.texts,
    fill: periodColour(message.colour),
    isInFocus,
    isFaint,
    hasLabel: isInFocus || message.isForged || isUsual,
    stroke: message.isForged ? /** @type {const} */ ("bad") : colour,
    glides: true,
    ...emphasise(context, route, open, isInFocus),
  };
}

/**
 * Returns the changes to a message's appearance in free play. Of messages with the same text, only the one with the
 * longest route is labelled.
 * @type {(context: Context, route: Route, open: Route[], isInFocus: boolean) => {hasLabel?: boolean, isWanted?: boolean, isFaint?: boolean, style?: ReturnType<typeof recededLabel>}}
 */
function emphasise(context, route, open, isInFocus) {
  const { message } = route;
  const isNamed = isOfStep(context, message);
  if (isInFocus || !(isNamed || (recedes(context, message) && isAboutStep(context)))) return {};
  const alike = open.filter(
    (it) => it.message.wording === message.wording && (!isNamed || isOfStep(context, it.message)),
  );
  const isExample = alike.reduce((a, b) => (lengthOf(b.points) > lengthOf(a.points) ? b : a)) === route;
  if (isNamed) return { hasLabel: isExample, isWanted: isExample, isFaint: false };
  const hasLabel = isExample && !context.isNarrow && !alike.some((it) => isOfStep(context, it.message));
  return { hasLabel, isWanted: false, isFaint: true, style: recededLabel(context) };
}

/** @param {Context} context @param {Route[]} routes @param {number} present the `u` that the run has reached */
export function addFlights(context, routes, present) {
  const open = new Map(
    routes.filter(({ message }) => message.ended > context.diagram.now).map((it) => [it.message.id, it]),
  );
  const nextId = context.next?.message ?? -1;
  const hidden = !open.has(nextId) && flightsAt(context.frame.messages, null).find(({ id }) => id === nextId);
  // The next message may belong to a phase that is not shown. Without positions, its label moves into the caption.
  if (hidden) {
    const offStage = { x: -context.width, y: -context.height };
    addPill(context, context.scene, hidden, describeMessage(context, hidden), { point: offStage, positions: () => [] });
  }
  // A moving label would jump across each arrow that it avoids.
  const paths = context.isPlaying ? [] : prominentPaths(context, routes);
  /** @type {Record<number, Look>} */
  const looks = {};
  context.moving.push((scene, { flights }) => {
    const travellers = flights.flatMap((forecast) => {
      // Do not show a predicted loss: the message may still arrive after a restart or after its link heals.
      const flight = { ...forecast, lost: false };
      const route = open.get(flight.id);
      if (!route || isOnlyTarget(context, route)) return [];
      looks[flight.id] ??= describe(context, flight, route, [...open.values()]);
      return { flight, route, look: looks[flight.id], ...locate(context, flight, route, present) };
    });
    travellers.sort((a, b) => Number(b.look.isWanted) - Number(a.look.isWanted));
    // Pills are placed before the dots, which need less space.
    const pills = travellers.map((it) => it.look.hasLabel && placePill(context, scene, it, paths));
    travellers.forEach((traveller, index) => {
      const { route, point, fraction } = traveller;
      const centre = centreOf(pills[index] || placeDot(context, scene, traveller));
      if (route.destination) addStub(scene, traveller);
      else addTrail(context, scene, traveller, distance(centre, point) < 1 ? fraction : fractionNear(route, centre));
    });
  });
}

/** A message's position on its route, and the alternatives if that is occupied. @param {Context} context @param {Flight} flight @param {Route} route @param {number} present */
function locate(context, flight, route, present) {
  // The arrows of a phase cross in its middle, so messages wait beyond the middle.
  const progress = context.diagram.phases && context.isManual ? Math.cbrt(flight.progress) : flight.progress;
  const stop = route.message.isLost ? lostFraction(context, route) : 1 - ARROW.endClearance;
  const [start, end] = [route.points[0], route.points[route.points.length - 1]].map(context.chart.u);
  // A waiting message is still in flight at the present step, and must not seem to lie in the past.
  const isLive = context.isLive && !context.diagram.phases;
  const reached =
    (isLive || context.isManual) && !context.diagram.phases && end > start ? (present - start) / (end - start) : 0;
  // Next to their sender, the copies of a broadcast would hide each other.
  const wanted = mix(isLive ? ARROW.liveStart : ARROW.endClearance, 1 - ARROW.endClearance, progress);
  const fraction = route.destination ? 1 : clamp(wanted, Math.min(reached, stop - ARROW.endClearance), stop);
  const positions = (/** @type {Size} */ size) =>
    positionsOnRoute(route, fraction, size, [
      ARROW.endClearance,
      isOfStep(context, route.message) ? Math.min(stop, 1 - 2 * ARROW.endClearance) : stop,
    ]);
  return { fraction, point: pointAlong(route.points, fraction), positions };
}

/** Adds a message's label. While the run is paused, the label hides another label only as a last resort. @type {(context: Context, scene: SceneBuilder, traveller: Traveller, paths: Point[][]) => ReturnType<typeof addPill>} */
function placePill(context, scene, { flight, route, look, point, positions }, paths) {
  const avoid = paths.filter((path) => path !== route.points);
  const sparing = (/** @type {Size} */ size) => {
    // A label on the route would hide the short arrow that ends at a partition.
    if (route.isBlocked && context.isNarrow && isOfStep(context, route.message))
      return context.chart.beside(rectAround(pointAlong(route.points, 1), context.small), size);
    const free = scene.placer.first(size, positions(size), { avoid, gap: MESSAGE_SIZE.gap });
    return free ? [centreOf(free)] : positions(size);
  };
  return addPill(context, scene, flight, look, { point, avoid, positions: context.isPlaying ? positions : sparing });
}

/** @param {Context} context @param {SceneBuilder} scene @param {Traveller} traveller */
function placeDot({ diagram, isNarrow, isPlaying }, scene, { flight, route, look, point, positions }) {
  const dot = rectAround(
    point,
    look.isFaint || (diagram.phases && isNarrow) ? MESSAGE_SIZE.faintDot : MESSAGE_SIZE.dot,
  );
  if (route.destination && !look.isWanted) return dot;
  // A moving dot passes over minor labels and other dots, which is calmer than stepping aside.
  const free = scene.placer.first(dot, positions(dot), { gap: 0, displaces: isPlaying });
  if (free && !isPlaying) scene.placer.reserve(free);
  addDot(scene, flight, look, free || dot);
  return free || dot;
}

/**
 * Draws the route of a message in flight, solid behind the message and dotted ahead. The solid part has the same key as
 * the arrow that replaces it on arrival, so the arrow grows from it.
 * @type {(context: Context, scene: SceneBuilder, traveller: Traveller, fraction: number) => void}
 */
function addTrail(context, scene, { flight: { id }, route: { points, message }, look }, fraction) {
  const { stroke, isInFocus } = look;
  const isNamed = isOfStep(context, message);
  const isQuiet = !isInFocus && !isNamed && (look.isFaint || ROLES[message.role].opacity);
  const isPale = recedes(context, message) || (context.isLive && message.role === "background");
  const quiet = isPale ? recededLine(context, message, stroke) : { stroke, opacity: FAINT_OPACITY, lineWidth: 1.3 };
  const style = isQuiet ? quiet : { stroke, lineWidth: arrowWidth(context) + Number(isInFocus || isNamed) };
  const group = /** @type {const} */ ({ role: "route", layer: isNamed ? LAYER.marks : LAYER.paths, motion: "fade" });
  if (isNamed) {
    const halo = { stroke: HIGHLIGHT.halo, lineWidth: HIGHLIGHT.haloWidth };
    scene.group({ ...group, key: `arrow ${id} halo`, role: "halo", layer: LAYER.background }, () =>
      scene.path(points, halo),
    );
  }
  scene.group({ ...group, key: `arrow ${id}` }, () => scene.path(slicePath(points, 0, fraction), style));
  // In a diagram of phases, many paths end at one point, where only arrived messages have an arrowhead.
  const ahead = { ...style, ...aheadStyle(context), arrow: isInFocus || !context.diagram.phases };
  scene.group({ ...group, key: `arrow ${id} ahead` }, () => scene.path(slicePath(points, fraction, 1), ahead));
}

/**
 * Draws a waiting message as a short stub, which is its click target. The whole path is shown while the message is in
 * focus.
 * @param {SceneBuilder} scene @param {Traveller} traveller
 */
function addStub(scene, { flight: { id }, route: { points, destination, message }, look }) {
  scene.group({ key: `stub ${id}`, role: "stub", layer: LAYER.paths, target: { type: "message", id } }, () => {
    scene.path(points, { stroke: "soft", dash: ARROW.stubDash, arrow: message.role !== "late" });
  });
  if (!look.isWanted || !destination) return;
  scene.group({ key: `arrow ${id} ahead`, role: "route", layer: LAYER.paths }, () =>
    scene.path([points[1], destination], { stroke: "ink", lineWidth: 2, dash: DASH.ahead, arrow: true }),
  );
}
