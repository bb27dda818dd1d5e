// One picture of a run, in the order in which things lie on each other. The stage draws it on its canvas, and
// what is saved is drawn by the same calls: a pen is anything that has a canvas context's methods.

import { drawCuts } from "./cuts.js";
import { drawClients, toldWidths } from "./draw-clients.js";
import { drawGhosts, drawMessages, drawWays, pillFont } from "./draw-messages.js";
import { drawNodes } from "./draw-nodes.js";
import { drawQuorums } from "./draw-quorums.js";
import { computeLayout } from "./layout.js";
import { textWidth } from "./pen.js";

/**
 * The marks, and the words on nodes and clients.
 * @typedef {{selectedNode: number, selectedClient: number, hoveredNode: number, touchedNode: number, badNode: number,
 *   nextNode: number, words: ReturnType<typeof stageWords>}} Look
 *
 * @typedef {object} Scene
 * @property {import("../core/types.js").Frame} frame
 * @property {number} nowMs
 * @property {import("./layout.js").Layout} layout
 * @property {import("../lib/theme.js").Colours} colours
 * @property {import("./cuts.js").CutShape[]} cuts
 * @property {string} cutWords
 * @property {import("./cuts.js").CutShape | null} hoveredCut
 * @property {import("./place.js").Placed[]} placed
 * @property {{hovered: number, selected: number, node: number}} focus
 * @property {ReturnType<import("./motion.js").Motion["liveGhosts"]>} ghosts
 * @property {Look} look
 * @property {import("../core/quorums.js").QuorumSets | null} quorums
 */

/**
 * @param {import("./pen.js").Context} pen
 * @param {Scene} scene
 */
export function drawScene(pen, scene) {
  const { frame, nowMs, layout, colours, cuts, cutWords, hoveredCut, placed, focus, ghosts, look, quorums } = scene;
  drawCuts(pen, cuts, layout, colours, cutWords, hoveredCut);
  drawWays(pen, placed, layout, colours, focus);
  drawNodes(pen, frame.nodes, layout, nowMs, colours, look);
  drawClients(pen, frame.clients, layout, colours, look);
  drawQuorums(pen, quorums, layout, colours);
  drawGhosts(pen, ghosts, layout, colours, labelWidth(pen, layout), placed);
  drawMessages(pen, placed, layout, colours, focus);
}

/**
 * The layout of a picture of that size.
 * @param {import("./pen.js").Context} pen
 * @param {import("../core/types.js").Frame} frame
 * @param {Look["words"]} words
 * @param {number} width
 * @param {number} height
 */
export function layoutOf(pen, { nodes, clients }, words, width, height) {
  const filled = nodes.map(({ card }) => card.cells.length > 0);
  return computeLayout({ filled, told: toldWidths(pen, clients, words), width, height });
}

/**
 * The width of a label's text.
 * @param {import("./pen.js").Context} pen
 * @param {import("./layout.js").Layout} layout
 */
export function labelWidth(pen, layout) {
  const style = pillFont(layout);
  return (/** @type {string} */ text) => textWidth(pen, text, style);
}

/**
 * The words that stand on nodes and clients.
 * @param {import("../locale/keys.js").Translate} t
 * @param {import("./stage.js").StageSource["sheet"]} sheet
 * @param {boolean} [isOpen] whether clients can be asked for something
 */
export function stageWords(t, sheet, isOpen = false) {
  return {
    period: sheet.period,
    periodLetter: (sheet.letter ?? sheet.period.slice(0, 1)).toUpperCase(),
    down: t("node.down"),
    paused: t("node.paused"),
    noAnswer: t("client.noAnswer"),
    ask: isOpen && sheet.operations.length > 0 ? t("client.ask") : "",
    askShort: t("bar.ask"),
    waits: (/** @type {string} */ what) => t("client.waiting", { what }),
    told: (/** @type {string} */ what, /** @type {string} */ outcome) => `${what} → ${outcome}`,
    nothing: t("stage.nothing"),
    has: (/** @type {string} */ what, /** @type {number} */ count, /** @type {number} */ of) =>
      t("stage.has", { what, count, of }),
  };
}
