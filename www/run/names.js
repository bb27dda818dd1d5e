// Names and descriptions of nodes and clients, as text for the user.

import { CLIENT_BASE } from "../core/types.js";

/** @typedef {{frame: import("../core/types.js").Frame, descriptor: {period: string}}} Source */

/**
 * @param {Pick<Source, "frame">} source
 * @param {number} endpoint
 */
export function endpointName({ frame: { nodes, clients } }, endpoint) {
  return (endpoint >= CLIENT_BASE ? clients[endpoint - CLIENT_BASE]?.name : nodes[endpoint]?.name) ?? "?";
}

/** A node or client as scenario text writes it, whatever its name. @type {typeof endpointName} */
export const endpointId = (source, endpoint) =>
  endpoint >= CLIENT_BASE ? endpointName(source, endpoint) : `n${endpoint + 1}`;

/**
 * A one-line description of a node, such as "Node n3, candidate, term 4, log 2, commit 1".
 * @param {import("./page.js").Page} page
 * @param {Source} source
 * @param {number} node
 */
export function nodeName(page, { frame, descriptor }, node) {
  const { name, status, view, diskHeld, clockRate } = frame.nodes[node];
  const parts = [page.t("a11y.node", { name })];
  parts.push(
    status === "down"
      ? page.t("node.down")
      : (frame.figure?.isDeclared && frame.figure.tiles[node]?.status[0]) || view.role,
  );
  if (status === "paused") parts.push(page.t("node.paused"));
  if (descriptor.period) parts.push(`${descriptor.period} ${view.period}`);
  parts.push(...view.badges);
  if (diskHeld) parts.push(page.t("node.diskHeld"));
  if (clockRate !== 1000) parts.push(page.t("node.clock", { rate: clockRate / 1000 }));
  return parts.join(page.language === "zh" ? "，" : ", ");
}

/**
 * A client's open operation, or the outcome of its last one.
 * @param {import("./run-page.js").RunPage} page
 * @param {number} client
 */
export function clientSentence(page, client) {
  const { open, last } = page.run.frame.clients[client];
  if (open) return page.t("client.waits", { what: open.text });
  if (!last) return page.t("client.idleSentence");
  return last.outcome === null
    ? page.t("client.gaveUp", { what: last.text })
    : page.t("client.last", { what: last.text, outcome: last.outcome });
}
