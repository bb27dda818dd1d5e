// Connects the messages of a step to the routes of a layout.

import { flightsAt } from "../flights.js";
import { centreOf } from "../geometry.js";
import { boxOf } from "../layouts/context.js";
import { cachedRouter } from "../layouts/routes.js";
import { isBackground } from "./focus.js";

/**
 * @typedef {{from: number, to: number, kind?: number | null}} Link endpoints, and the kind of message
 * @typedef {ReturnType<typeof createNetwork>} Network
 */

/** With more messages or tiles than this, labels cannot keep off the routes anyway. */
const AVOIDED_MAX = { messages: 24, tiles: 6 };

/**
 * @param {import("../layouts/context.js").Context} context
 * @param {import("../layouts/routes.js").Router} router
 */
export function createNetwork(context, router) {
  const { frame, figure, tiles } = context;
  const route = cachedRouter(router);
  /** The kind of message selects among the tiles of a node that has several roles. @param {Link} link */
  const portsOf = ({ from, to, kind }) => {
    const style = figure.kinds[kind ?? -1];
    if (!style || tiles.length <= context.count) return [from, to];
    /** @type {(endpoint: number, tier: number | null) => number} */
    const port = (endpoint, tier) =>
      Math.max(
        endpoint,
        figure.tiles.findIndex((tile) => tile.node === endpoint && tile.tier === tier),
      );
    return [port(from, style.senderTier), port(to, style.receiverTier)];
  };
  /** Null if an endpoint is not on the stage. @param {Link} link */
  const routeOf = (link) => {
    const [from, to] = portsOf(link);
    return boxOf(context, from) && boxOf(context, to) ? route(from, to) : null;
  };
  const active = flightsAt(frame.messages, Infinity)
    .filter((flight) => !isBackground(context, flight))
    .slice(0, AVOIDED_MAX.messages)
    .flatMap((flight) => {
      const found = routeOf(flight);
      return found ? { ...flight, ports: portsOf(flight), route: found } : [];
    });
  const centres =
    tiles.length > AVOIDED_MAX.tiles || context.isStill
      ? []
      : tiles.filter((_, tile) => !figure.tiles[tile]?.isUnused).map(centreOf);
  const chords = centres.flatMap((a, index) => centres.slice(0, index).map((b) => [a, b]));
  return {
    portsOf,
    routeOf,
    /** The messages in flight that matter at this step. */
    active,
    /** Paths that free-standing labels should avoid. During playback these are constant, so that labels stay in place. */
    busyPaths: context.isPlaying ? chords : [...chords, ...new Set(active.map(({ route }) => route.points))],
  };
}
