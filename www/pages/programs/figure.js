// The figure of a recording. This page has no core to describe one, so each node is a plain card in the circle.

import { CLIENT_BASE } from "../../core/types.js";

/**
 * @import { Picture, Tile, Trace } from "../../../crates/web/types/picture.js"
 * @import { Frame as CoreFrame, NodeState } from "../../core/types.js"
 * @typedef {Omit<CoreFrame, "nodes"> & {nodes: (NodeState & {activity: string})[]}} Frame
 */

/** A larger cluster has no tiles, and is drawn as dots. */
const CARDS_MAX = 24;

/** @param {Frame} frame @returns {Picture} */
export const figureOf = ({ nodes, clients }) => ({
  arrangement: "circle",
  tiles: nodes.length > CARDS_MAX ? [] : nodes.map(tileOf),
  traces: clients.flatMap(({ open, contact }, client) => (open ? waitingTrace(CLIENT_BASE + client, contact) : [])),
  tiers: [],
  names: [],
  parts: [],
  kinds: [],
  messages: [],
  clients: [],
  callouts: [],
  blamed: [],
  changed: [],
  commands: [],
  summary: "",
  clientCuts: [],
  hasSites: false,
  hasTable: false,
  isTable: false,
  isCell: false,
  hasSessions: false,
  hasSource: false,
  hasGroups: false,
  isDesign: false,
  isDeclared: false,
});

/** @type {(from: number, to: number) => Trace} */
const waitingTrace = (from, to) => ({
  from,
  to,
  kind: "waiting",
  label: { texts: [], priority: "optional" },
  messageKind: null,
  step: null,
  entry: null,
});

/** @type {(state: Frame["nodes"][number], node: number) => Tile} */
const tileOf = ({ status, activity, view: { role, shape, period } }, node) => ({
  id: String(node),
  node,
  status: [activity, role].filter(Boolean),
  chip: period > 0 ? { kind: "period", period } : { kind: "none" },
  isLeader: shape === "double" && status !== "down",
  isCandidate: shape === "dashed" && status !== "down",
  tier: 0,
  colour: 0,
  isHub: false,
  isUnused: false,
  isAside: false,
  isByzantine: false,
  editor: null,
  parts: [],
});
