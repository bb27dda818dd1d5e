// Traces: arrows for messages that have just arrived or were lost, and from clients to their nodes. A trace is left
// out if it would clutter the messages in flight, except for the message of the present step.

import { CLIENT_BASE } from "../../core/types.js";
import { flightsAt } from "../flights.js";
import {
  angleOf,
  crossesRect,
  inflate,
  lengthOf,
  pointAlong,
  polar,
  rectAround,
  segmentsCross,
  slicePath,
} from "../geometry.js";
import { LAYER } from "../scene.js";
import { DASH } from "../sizes.js";
import { isAboutStep, isOfPresentStep } from "./focus.js";
import { pillStyle, sideMargin } from "./message.js";
import { barrierStop } from "./messages.js";
import { positionsOnRoute } from "./route-labels.js";

/**
 * @import { Trace, TraceKind } from "../../../crates/web/types/picture.js"
 * @import { Point } from "../geometry.js"
 * @import { Context } from "../layouts/context.js"
 * @import { Route } from "../layouts/routes.js"
 *
 * @typedef {{ports: number[], route: Route, isNews: boolean}} Line news is a message in flight, a loss, or the
 *   present step's delivery on a shared segment
 * @typedef {Trace & Line & {points: Point[]}} RoutedTrace
 */

/** The maximum number of messages in flight plus arrows of past messages in one picture. */
const LINES_MAX = { wide: 6, narrow: 4 };
const CARD_GAP = 5;
/** A lost or blocked trace ends at this fraction of its route. */
const SHORT_END = 0.85;
/**
 * The maximum distance in pixels between a lost message's cross and the end of its route. On a long route, a greater
 * distance would put the cross beside another node.
 */
const SHORTFALL_MAX = 40;
const CROSS_SIZE = 26;
const BARRIER_LENGTH = 28;

/** @type {Record<TraceKind, {stroke: import("../scene.js").Colour, lineWidth: number, opacity?: number}>} */
const STYLES = {
  delivered: { stroke: "soft", lineWidth: 1.3 },
  waiting: { stroke: "soft", lineWidth: 1.3 },
  current: { stroke: "append", lineWidth: 2 },
  counted: { stroke: "ok", lineWidth: 2 },
  blocked: { stroke: "bad", lineWidth: 2 },
  lost: { stroke: "bad", lineWidth: 1.3, opacity: 0.6 },
};

/** @param {Trace} trace @returns {typeof STYLES.lost} */
function styleOf(trace) {
  const style = STYLES[trace.kind];
  return isOfPresentStep(trace) ? { stroke: style.stroke === "soft" ? "ink" : style.stroke, lineWidth: 2.6 } : style;
}

/**
 * Moves the arrow of the current step's message to the front of the list. During playback it is left out, because it
 * would flicker.
 * @type {(context: Context, traces: Trace[]) => Trace[]}
 */
function presentFirst({ isPlaying }, traces) {
  const [present, others] = [traces.find(isOfPresentStep), traces.filter((trace) => !isOfPresentStep(trace))];
  if (!present || isPlaying) return others;
  // The figure's own arrow on that link may say more, such as that a vote counts or a client is blocked.
  const own = present.kind !== "lost" && others.find(({ from, to }) => from === present.from && to === present.to);
  const isSame = own && (own.from >= CLIENT_BASE || own.label.texts[0] === present.label.texts[0]);
  const meaning = isSame && own.kind !== "lost" && { kind: own.kind, step: present.step ?? own.step };
  return [{ ...present, ...meaning }, ...others];
}

/** @param {Trace} trace */
const isPast = ({ kind }) => kind === "delivered" || kind === "counted" || kind === "lost";

/** @param {Trace} trace */
const endsShort = ({ kind, from }) => kind === "lost" || (kind === "blocked" && from < CLIENT_BASE);

/** True for a trace that only connects a client to its node. @type {(trace: Trace, isNarrow: boolean) => boolean} */
const isMereLink = ({ label, kind, to }, isNarrow) =>
  (label.texts.length === 0 || kind === "blocked") && (isNarrow || to >= CLIENT_BASE);

/**
 * Returns the arrows that keep a client, when it is placed beside the nodes, connected to the node that answered it.
 * @param {Context} context @returns {Trace[]}
 */
function answerTraces({ frame, figure, clients }) {
  return frame.clients.flatMap(({ open, last, contact }, client) => {
    if (open || !last?.outcome || !clients[client]?.isSeated || figure.clients[client]?.isBystander) return [];
    const label = { texts: [], priority: /** @type {const} */ ("optional") };
    return {
      from: contact,
      to: CLIENT_BASE + client,
      kind: "waiting",
      messageKind: null,
      label,
      step: null,
      entry: null,
    };
  });
}

/** @type {(context: Context, network: import("./network.js").Network, traces?: Trace[]) => RoutedTrace[]} */
export function visibleTraces(context, network, traces = context.figure.traces) {
  const { tiles, figure, isNarrow } = context;
  /** @type {Line[]} */
  const lines = network.active.map(({ ports, route }) => ({ ports, route, isNews: true }));
  // An arrow along the route of a message that is held up would make that message look delivered.
  const lostRoutes =
    traces.length > 0
      ? flightsAt(context.frame.messages, Infinity)
          .filter(({ lost }) => lost)
          .map(network.routeOf)
      : [];
  let budget = LINES_MAX[isNarrow ? "narrow" : "wide"] - lines.length;
  /** @param {RoutedTrace} trace */
  const clutters = (trace) => {
    const { from, to, kind, route, ports } = trace;
    if (from === to || (budget <= 0 && isPast(trace))) return true;
    // An earlier message counts as clutter, because it would be mistaken for the one that the caption names. An arrow
    // with a step number is exempt, since the number shows its order.
    if (isAboutStep(context) && (kind === "lost" || (kind === "delivered" && !trace.step))) return true;
    // On a permanent arrow, such as a chain's link, a past message shows only as a label and would look like a message
    // in flight.
    if (route.isDrawn && kind === "delivered" && network.active.length > 0) return true;
    if (lostRoutes.includes(route) || (route.isDetour && isMereLink(trace, isNarrow))) return true;
    const others = tiles.filter((_, tile) => !ports.includes(tile) && !figure.tiles[tile]?.isUnused);
    if (!route.labelRange && others.some((box) => crossesRect(route.points, inflate(box, CARD_GAP)))) return true;
    return lines.some((line) => clashes(trace, line));
  };
  return [...presentFirst(context, traces), ...answerTraces(context)].flatMap((trace) => {
    const link = { ...trace, kind: trace.messageKind };
    const route = network.routeOf(link);
    if (!route) return [];
    const points = endsShort(trace)
      ? slicePath(route.points, 0, Math.max(SHORT_END, 1 - SHORTFALL_MAX / lengthOf(route.points)))
      : route.points;
    const isNews =
      trace.kind === "lost" || (trace.kind === "delivered" && isOfPresentStep(trace) && Boolean(route.labelRange));
    const routed = { ...trace, ports: network.portsOf(link), route, points, isNews };
    if (!isOfPresentStep(trace) && clutters(routed)) return [];
    lines.push(routed);
    budget -= Number(isPast(trace));
    return routed;
  });
}

/** @param {RoutedTrace} trace @param {Line} line */
function clashes(trace, line) {
  const [from, to] = trace.ports;
  if (line.route === trace.route) return true;
  // On a segment that two routes share, the arrow of a past message would be mistaken for the message in flight.
  if (trace.route.labelRange && line.route.labelRange && line.isNews) return isPast(trace) || trace.kind === "waiting";
  if (from >= CLIENT_BASE || trace.kind === "waiting") return line.ports.includes(Math.max(from, to));
  // A request is no longer of interest once its reply is in flight.
  if (line.ports[0] === to && line.ports[1] === from) return isPast(trace) && !trace.isNews && line.isNews;
  // A lost message may cross a reply to a client, because the loss often explains that reply.
  if (trace.kind === "lost" && line.ports[1] >= CLIENT_BASE) return false;
  const ends = (/** @type {Point[]} */ points) => /** @type {const} */ ([points[0], points[points.length - 1]]);
  return (
    isPast(trace) && line.ports[0] < CLIENT_BASE && segmentsCross(...ends(trace.points), ...ends(line.route.points))
  );
}

/**
 * Draws the arrows of past messages. Call this after `addMessages`, so that messages in flight get their labels first.
 * @type {(context: Context, traces: RoutedTrace[], barriers: Point[][]) => void}
 */
export function addTraces(context, traces, barriers) {
  const { scene } = context;
  for (const trace of traces) {
    const { kind, route } = trace;
    const stop = kind === "lost" ? barrierStop(context, trace, route.points, barriers) : undefined;
    const points = stop ? slicePath(route.points, 0, stop) : trace.points;
    const [key, style, end] = [`trace ${trace.ports}`, styleOf(trace), points[points.length - 1]];
    scene.group({ key, role: "trace", layer: LAYER.paths }, () => {
      if (!route.isDrawn) scene.path(points, { ...style, arrow: !endsShort(trace) });
      if (kind === "lost") {
        if (stop)
          scene.path(slicePath(route.points, stop, 1), {
            ...style,
            lineWidth: 1.3,
            dash: DASH.ahead,
            arrow: stop < SHORT_END,
          });
        scene.icon("cross", end, CROSS_SIZE, { ...style, lineWidth: 3 });
        scene.placer.reserve(rectAround(end, CROSS_SIZE / 2));
      } else if (endsShort(trace)) {
        const normal = angleOf(points[points.length - 2], end) + Math.PI / 2;
        scene.path(
          [-0.5, 0.5].map((side) => polar(end, normal, side * BARRIER_LENGTH)),
          { ...style, lineWidth: 5 },
        );
      }
    });
    // A blocked client's own text already gives the reason.
    if (kind === "blocked" && !endsShort(trace)) continue;
    // A label on two arrows could belong to either.
    const avoid = traces.filter((other) => other !== trace && !route.labelRange).map((other) => other.points);
    const request = { ...labelOf(context, trace, stop), key: `${key} label`, avoid };
    const isFirst = isOfPresentStep(trace) && (context.isStill || isAboutStep(context));
    context.moving[isFirst ? "unshift" : "push"]((frame) => frame.label(request));
  }
}

/** @type {(context: Context, trace: RoutedTrace, stop?: number) => Omit<import("../label-box.js").LabelRequest, "key">} */
function labelOf(context, trace, stop) {
  const { route, label } = trace;
  const { stroke } = styleOf(trace);
  const step = trace.step ?? context.figure.kinds[trace.messageKind ?? -1]?.step;
  // An arrow with a step number is the subject of its figure, so its text is not greyed.
  const colour = step && stroke === "soft" ? "ink" : stroke;
  const [min, max] = route.labelRange ?? [0, 1];
  const middle = stop ?? (min + max) / 2;
  const pill = pillStyle(context);
  const emphasis = isOfPresentStep(trace) && { weight: 600, radius: CARD_GAP, wrap: [Infinity, 6 * context.small] };
  const spills = emphasis || (route.maySpill && endsShort(trace));
  return {
    ...label,
    // The current step's label may be placed off a crowded route, but never moves into the caption, which already has
    // its text.
    ...(emphasis && {
      priority: "normal",
      displaces: true,
      anchor: rectAround(pointAlong(route.points, middle)),
      leader: { stroke },
    }),
    role: "trace-label",
    gap: CARD_GAP,
    sideMargin: sideMargin(context),
    style: { ...pill, paddingY: (pill.paddingY ?? 1) - 1, fill: "bg", stroke, colour, step, ...emphasis },
    positions: (size) => positionsOnRoute(route, middle, size, [spills ? 0 : min, spills ? 1 : max]),
  };
}
