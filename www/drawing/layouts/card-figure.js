// Adds everything that a figure of cards has, once a layout has chosen the boxes.

import { flightsAt } from "../flights.js";
import { addCallouts } from "../parts/callouts.js";
import { addCard } from "../parts/card.js";
import { addClients } from "../parts/clients.js";
import { addCuts } from "../parts/cuts.js";
import { lazyParts } from "../parts/index.js";
import { addMessages } from "../parts/messages.js";
import { createNetwork } from "../parts/network.js";
import { addTraces, visibleTraces } from "../parts/traces.js";
import { homePort } from "./context.js";
import { curvedRouter } from "./routes.js";

/**
 * @param {import("./context.js").Context} context
 * @param {object} [options]
 * @param {import("./routes.js").Router} [options.router]
 * @param {import("../parts/groups.js").GroupStyle} [options.groups]
 * @param {boolean} [options.hasColourKey] a colour stands for a node, on its name and on the messages to the node
 */
export function addCardFigure(context, { router = curvedRouter(context), groups, hasColourKey } = {}) {
  const network = createNetwork(context, router);
  const traces = visibleTraces(context, network);
  const usedPorts = [
    ...flightsAt(context.frame.messages, Infinity).map(network.portsOf),
    ...traces.map(({ ports }) => ports),
  ].flat();
  context.tiles.forEach((box, index) => {
    const tile = context.figure.tiles[index];
    const isNeeded = usedPorts.includes(index) || homePort(context, tile.node) === index;
    if (!tile.isUnused || isNeeded) addCard(context, tile, box, { hasColourKey });
  });
  addClients(context);
  const avoid = [...network.busyPaths, ...(context.isPlaying ? [] : traces.map(({ points }) => points))];
  const outlines = lazyParts?.addGroups(context, { ...groups, avoid }) ?? [];
  addCallouts(context, { avoid: [...avoid, ...outlines] });
  const barriers = addCuts(context, network, { usedPorts });
  addMessages(context, network, { barriers, hasColourKey });
  addTraces(context, traces, barriers);
  return context;
}
