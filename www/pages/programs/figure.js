// The figure of a recording. This page has no core to describe one, so each node is a plain card in the circle.

/**
 * @import { Picture, Tile } from "../../../src/page/picture.js"
 * @typedef {{status: string, activity: string, view: {role: string, period: number}}} ProgramNode
 */

/** @param {ProgramNode[]} nodes @returns {Picture} */
export const figureOf = (nodes) => ({
  arrangement: "circle",
  tiles: nodes.map(tileOf),
  tiers: [],
  parts: [],
  kinds: [],
  traces: [],
  messages: [],
  clients: [],
  callouts: [],
  commands: [],
  summary: "",
  hasGroups: false,
  isDesign: false,
  isDeclared: false,
});

/** @type {(state: ProgramNode, node: number) => Tile} */
const tileOf = ({ status, activity, view: { role, period } }, node) => ({
  id: String(node),
  node,
  status: [activity],
  chip: period > 0 ? { kind: "period", period } : { kind: "none" },
  isLeader: role === "leader" && status !== "down",
  isCandidate: role === "candidate" && status !== "down",
  tier: 0,
  colour: 0,
  isHub: false,
  isUnused: false,
  isAside: false,
  isByzantine: false,
  editor: null,
  parts: [],
});
