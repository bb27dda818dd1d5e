// A node's card: an outline, a header, and the tile's parts.

import { centreOf, inflate } from "../geometry.js";
import { focusOf, partOf } from "../layouts/context.js";
import { lazyParts } from "./index.js";
import { CARD, CELL, DASH } from "../sizes.js";
import { allotLines, headerHeight } from "./card-size.js";
import { addHeader } from "./header.js";
import { addLog } from "./log.js";
import { addTally } from "./tally.js";

/**
 * @import { Part, Tile } from "../../../crates/web/types/picture.js"
 * @import { Rect } from "../geometry.js"
 * @import { Context, TileBox } from "../layouts/context.js"
 */

/** Groups the shapes of a tile, and makes them the click target of its node. @type {(context: Context, tile: Tile, add: () => void) => void} */
export const groupTile = ({ scene }, { id, node, isUnused }, add) =>
  scene.group({ key: `tile ${id}`, role: isUnused ? "placeholder" : "card", target: { type: "node", node } }, add);

/**
 * @param {Context} context
 * @param {Tile} tile
 * @param {TileBox} box
 * @param {import("./header.js").HeaderOptions} [options]
 */
export function addCard(context, tile, box, options) {
  const { scene, em } = context;
  const { lines = 0, isFlat } = box;
  if (tile.isUnused && box.lines === undefined)
    return groupTile(context, tile, () => addPlaceholder(context, tile, box));
  const shown = allotLines(tile, lines);
  const header = { ...box, h: Math.min(box.h, headerHeight({ em, lines, isFlat })) };
  const tally = shown.some(({ part }) => part.kind === "tally") ? undefined : partOf(tile, "tally");
  const inner = inflate(box, box.w < CARD.compactBelowEm * em ? -CELL.compactPadding : -CARD.paddingEm * em);
  groupTile(context, { ...tile, isUnused: false }, () => {
    addOutline(context, tile.node, box);
    addHeader(context, tile, header, { isFlat, tally, ...options });
    let y = box.y + header.h + (isFlat ? 1 : 0.5) * CARD.lineGapEm * em;
    shown.forEach(({ part, lines: count }, index) => {
      const area = { ...inner, y, h: (count * CARD.lineHeightEm - CARD.lineGapEm) * em };
      scene.group({ key: `${part.id} ${index}`, role: part.kind }, () => addPart(context, part, area, count));
      y += count * CARD.lineHeightEm * em;
    });
  });
}

/** @type {(context: Context, part: Part, box: Rect, lines: number) => void} */
export function addPart(context, part, box, lines) {
  if (part.kind === "table") lazyParts?.addTable(context, part, box, lines);
  else if (part.kind === "tally") addTally(context, part, box);
  else if (part.kind === "track") lazyParts?.addTrack(context, part, box);
  else if (part.kind === "log") addLog(context, part, box);
}

/**
 * The fill and border of a node, which show a crash, a violation and the reader's focus.
 * @param {Context} context
 * @param {number} node
 * @param {Rect} box
 * @param {{radius?: number, fill?: import("../scene.js").Colour, dash?: number[]}} [style]
 */
export function addOutline(context, node, box, { radius = CARD.radius, fill = "panel", dash } = {}) {
  const { scene, frame } = context;
  const { isSelected, isHovered, isTouched, isChanged, isBlamed } = focusOf(context, node);
  const isDown = frame.nodes[node].status === "down";
  /** @type {import("../scene.js").Style} */
  const style = isDown ? { fill: "bg", stroke: "soft", dash: DASH.dashed } : { fill, stroke: "ink", dash };
  scene.rect(box, { ...style, radius, lineWidth: isTouched || (dash && !isDown) ? 2.1 : 1.4 });
  if (isDown && radius <= CARD.radius) scene.rect(box, { hatched: true, stroke: "line", lineWidth: 2, opacity: 0.6 });
  if (isChanged) scene.group({ key: "changed" }, () => scene.rect(box, { radius, stroke: "client", lineWidth: 3.5 }));
  if (isBlamed) {
    scene.group({ key: "violation", role: "violation" }, () =>
      scene.rect(box, { radius, stroke: "bad", lineWidth: 3.5, dash: style.dash }),
    );
  }
  if (isSelected || isHovered) {
    const ring = { radius: radius + CARD.focusGap, lineWidth: isSelected ? 3 : 1.2 };
    scene.group({ key: "focus", role: "focus" }, () =>
      scene.rect(inflate(box, CARD.focusGap), { ...ring, stroke: "ink" }),
    );
  }
}

/**
 * Draws a placeholder instead of a card, for a role that a node does not play.
 * @type {(context: Context, tile: Tile, box: Rect) => void}
 */
function addPlaceholder({ scene, frame, small }, { node }, box) {
  scene.rect(box, { radius: CARD.radius, stroke: "line", lineWidth: 1.4, dash: DASH.dotted });
  scene.text(frame.nodes[node].name, centreOf(box), { size: small, colour: "soft", align: "center" });
}
