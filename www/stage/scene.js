// One picture of a run, in the order in which things lie on each other. The stage draws it on its canvas, and
// what is saved is drawn by the same calls: a pen is anything that has a canvas context's methods.

import { drawAnnotations } from "./annotations.js";
import { drawCard } from "./draw-card.js";
import { drawGhosts, drawMessages, drawWays, pillFont } from "./draw-messages.js";
import { drawRace } from "./draw-race.js";
import { drawingCode, loadedCode } from "./drawing-code.js";
import { partOfKind } from "./figure.js";
import { textWidth } from "./pen.js";
import { isRemark } from "./place.js";

/**
 * The marks, and the words on nodes and clients.
 * @typedef {{selectedNode: number, selectedClient: number, hoveredNode: number, touchedNode: number, badNodes: number[],
 *   nextNode: number, isManual: boolean, words: ReturnType<typeof stageWords>}} Look
 *
 * @typedef {object} Scene
 * @property {import("../core/types.js").Frame} frame
 * @property {import("./figure.js").Figure} figure
 * @property {number} nowMs
 * @property {import("./layout.js").Layout} layout
 * @property {Pick<import("./layout.js").Layout, "nodes" | "clients">} [moving] the places of cards and clients that are on
 *   their way to the layout's
 * @property {import("../lib/theme.js").Colours} colours
 * @property {import("./cuts.js").CutShape[]} cuts
 * @property {import("./cuts.js").CutShape | null} hoveredCut
 * @property {import("./annotations.js").Annotation[]} annotations
 * @property {import("./place.js").Placed[]} placed
 * @property {{hovered: number, selected: number, node: number}} focus
 * @property {ReturnType<import("./motion.js").Motion["liveGhosts"]>} ghosts
 * @property {Look} look
 * @property {import("./stage.js").Stage} [stage] for an arrangement with controls of its own; a saved picture has none
 * @property {import("../core/quorums.js").QuorumSets | null} quorums
 */

export const partsCode = () => drawingCode("parts");

/** @type {import("./layout.js").Draw} */
export function drawScene(pen, scene) {
  const { figure, layout, colours, cuts, placed, focus, quorums, moving = layout } = scene;
  const track = partOfKind(figure, "track");
  layout.drawBehind?.(pen, scene);
  drawRace(pen, scene);
  if (track && layout.banner) partsCode()?.drawTrack(pen, track, layout.banner, scene);
  if (!layout.drawNodes && partOfKind(figure, "group")) partsCode()?.drawGroups(pen, scene);
  // The first picture has no clients, and plays: it fetches no code until it is stopped for a closer look.
  const isWanted =
    layout.clients.length ||
    !figure.arrows.every(isRemark) ||
    (scene.look.touchedNode >= 0 && scene.frame.cursor.index > 1);
  const code = isWanted ? partsCode() : loadedCode.parts;
  // An arrangement that places the messages draws their ways, too.
  const drawAbove = layout.place ? undefined : drawLines(pen, scene, code);
  if (layout.drawNodes) layout.drawNodes(pen, scene);
  else moving.nodes.forEach((place, tile) => drawCard(pen, figure.tiles[tile], place, scene, partsCode));
  if (cuts.length > 0) partsCode()?.drawCuts(pen, scene);
  code?.drawClients(pen, scene);
  drawAbove?.();
  if (quorums) partsCode()?.drawQuorums(pen, quorums, layout, colours);
  drawMessages(pen, placed, layout, colours, focus, partsCode);
  drawAnnotations(pen, scene);
}

/**
 * Draws the arrows and the ways of messages, which lie under the cards.
 * @param {import("./pen.js").Context} pen
 * @param {Scene} scene
 * @param {ReturnType<typeof partsCode>} code
 * @returns {() => void} draws what lies above the cards: the arrows' labels, and the messages that have just gone
 */
function drawLines(pen, scene, code) {
  const { layout, colours, placed, focus, ghosts } = scene;
  const labelArrows = code?.drawArrows(pen, scene);
  drawWays(pen, placed, layout, colours, focus);
  return () => {
    labelArrows?.();
    drawGhosts(pen, ghosts, layout, colours, labelWidth(pen, layout), placed);
  };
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
    t,
    period: sheet.period,
    periodLetter: (sheet.letter ?? sheet.period.slice(0, 1)).toUpperCase(),
    down: t("node.down"),
    paused: t("node.paused"),
    noAnswer: t("client.noAnswer"),
    /** The second is for a client without room. */
    ask: isOpen && sheet.operations.length > 0 ? [t("stage.ask"), ""] : [""],
    client: t("stage.client"),
    waits: t("client.open"),
    nothing: t("stage.nothing"),
    of: (/** @type {number} */ count, /** @type {number} */ of) => t("stage.of", { count, of }),
    has: (/** @type {string} */ what, /** @type {number} */ count, /** @type {number} */ of) =>
      t("stage.has", { what, count, of }),
  };
}
