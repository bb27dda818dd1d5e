// The nodes and clients inside the boxes of sites.

import { centreOf, inflate, range } from "../../geometry.js";
import { allotLines } from "../../parts/card-size.js";
import { addCard, addOutline, addPart, groupTile } from "../../parts/card.js";
import { addDisc, textsOf } from "../../parts/clients.js";
import { addHeader } from "../../parts/header.js";
import { addLog } from "../../parts/log.js";
import { nameForms } from "../../node-name.js";
import { CARD, CELL, CLIENT } from "../../sizes.js";
import { SITE } from "../../sizes/sites.js";
import { partOf } from "../context.js";
import { withoutTally } from "./grid.js";

/**
 * @import { Log, Tile } from "../../../../crates/web/types/picture.js"
 * @import { Rect } from "../../geometry.js"
 * @import { SitesContext } from "./sites.js"
 */

/** @type {(context: SitesContext, node: number) => void} */
export function addNode(context, node) {
  const [tile, box] = [context.figure.tiles[node], context.tiles[node]];
  if (context.form === "chip") addChip(context, node, box);
  else if (context.form === "stacked") addCard(context, withoutTally(tile), box, { tally: partOf(tile, "tally") });
  else groupTile(context, tile, () => addRow(context, tile, box));
}

/** @type {(context: SitesContext, node: number, box: Rect) => void} */
function addChip(context, node, box) {
  const { scene, frame, small: size } = context;
  const { status, view } = frame.nodes[node];
  const leads = status !== "down" && view.shape === "double";
  scene.group({ key: `chip ${node}`, role: "card", target: { type: "node", node } }, () => {
    addOutline(context, node, box, { fill: leads ? "ink" : "panel" });
    scene.text(nameForms(frame, node), centreOf(box), {
      size,
      weight: 700,
      colour: leads ? "bg" : "ink",
      align: "center",
      maxWidth: box.w,
    });
  });
}

/** A card with its header on the left and its parts on the right. @type {(context: SitesContext, tile: Tile, box: Rect) => void} */
function addRow(context, tile, box) {
  const { scene, em, lines, form } = context;
  const shown = allotLines(withoutTally(tile), lines);
  const isFlat = form === "thin" && box.w > 21 * em;
  const wanted = isFlat
    ? box.w / 2
    : form === "thin"
      ? SITE.headerWidthEm.thin * em
      : Math.max(SITE.headerWidthEm.row * em, 0.44 * box.w);
  const header = { ...box, w: shown.length > 0 ? wanted : box.w };
  const grip = context.isInteractive && form === "row" ? SITE.gripWidthEm * em : 0;
  addOutline(context, tile.node, box);
  if (grip) addGrip(context, tile, header);
  // A count that would truncate the status is left out.
  const room = header.w - grip - SITE.countWidthEm * em;
  const hasRoom = tile.status.length === 0 || context.measurer.firstFitting(tile.status, { size: context.small }, room);
  const options = { tally: hasRoom ? partOf(tile, "tally") : undefined, isFlat, hidesTimer: header.w < 11 * em };
  addHeader(context, tile, { ...header, x: box.x + grip, w: header.w - grip }, options);
  const pitch = Math.min(2.3 * em, (box.h - CELL.gap) / lines);
  const inner = inflate({ ...box, x: box.x + header.w, w: box.w - header.w }, -CELL.radius, 0);
  let y = centreOf(box).y - (lines * pitch - CELL.gap) / 2;
  shown.forEach(({ part, lines: count }, index) => {
    const area = { ...inner, y, h: count * pitch - CELL.gap };
    scene.group({ key: `${part.id} ${index}`, role: part.kind }, () => {
      // Cells keep their own width, so that the same entry has the same place on all cards.
      if (part.kind === "log") addLog(context, withoutNoOps(part), area, 0);
      else if (area.w >= 8 * em) addPart(context, part, area, count);
    });
    y += count * pitch;
  });
}

/**
 * Returns the log without its no-ops, except a no-op at its end, to save space in a short row.
 * @param {Log} log @returns {Log}
 */
function withoutNoOps(log) {
  if (log.entries.some(({ first, last }, index) => first !== index + 1 || last !== first)) return log;
  const kept = log.entries.filter((entry) => !entry.isNoOp || entry === log.entries.at(-1));
  return { ...log, entries: kept.map((entry, index) => ({ ...entry, first: index + 1, last: index + 1 })) };
}

/** Six dots, which show that a card can be dragged. @type {(context: SitesContext, tile: Tile, header: Rect) => void} */
function addGrip({ scene, frame, em }, { node, isLeader, isByzantine }, header) {
  const isInverted = frame.nodes[node].status !== "down" && (isLeader || isByzantine);
  if (isInverted) scene.rect(header, { radius: CARD.radius, fill: isByzantine ? "bad" : "ink" });
  scene.group({ key: "grip" }, () => {
    for (const dot of range(6)) {
      const centre = {
        x: header.x + (0.55 + 0.35 * (dot % 2)) * em,
        y: centreOf(header).y + ((dot % 3) - 1) * 0.4 * em,
      };
      scene.circle(centre, 1.2, { fill: isInverted ? "bg" : "soft" });
    }
  });
}

/**
 * Returns the candidate texts for the line that shows a client's request and response.
 * @type {(context: SitesContext, client: number, isStopped: boolean) => string[]}
 */
function clientLine(context, client, isStopped) {
  const { frame, view, t } = context;
  const { open, last } = frame.clients[client];
  const { request, answer, outcomes = answer } = textsOf(context, client);
  if (!open && !last) return [isStopped ? t("site.stopped") : (answer[0] ?? request[0])];
  const ms = view.latenciesMs[client];
  const key = context.figure.clients[client]?.warning ? "site.answeredBadly" : "site.answered";
  const results = ms === null ? outcomes : outcomes.flatMap((outcome) => [t(key, { outcome, ms }), outcome]);
  return [...results.flatMap((result) => request.map((text) => text + t("page.colon") + result)), ...results];
}

/** @type {(context: SitesContext, client: number, isStopped: boolean) => void} */
export function addClient(context, client, isStopped) {
  const { scene, frame, selection, small: size } = context;
  const [{ open, last }, box] = [frame.clients[client], context.clients[client]];
  const indent = 2 * box.radius + CLIENT.margin;
  const strip = inflate({ ...box, x: box.x + indent, w: box.w - indent }, 0, box.radius - box.h / 2);
  scene.group({ key: `client ${client}`, role: "client", target: { type: "client", client } }, () => {
    addDisc(context, client, isStopped, selection?.type === "client" && selection.client === client);
    if (strip.w < CLIENT.minTextWidth) return;
    const [texts, { colour }] = [clientLine(context, client, isStopped), textsOf(context, client)];
    const style = { size, weight: open || last ? 700 : 400, maxWidth: strip.w - 2 * CLIENT.margin };
    if (open) {
      scene.rect(strip, { radius: CELL.radius, fill: colour === "bad" ? "bad" : "ink" });
      scene.text(texts, centreOf(strip), { ...style, colour: "bg", align: "center" });
    } else {
      scene.rect(strip, { radius: CELL.radius, fill: "panel", fillOpacity: 0.6 });
      scene.text(texts, { x: strip.x + CLIENT.margin, y: centreOf(strip).y }, { ...style, colour });
    }
  });
}
