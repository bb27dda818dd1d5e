// Clients: a disc with the name, the latest request, and its answer.

import { CLIENT_BASE } from "../../core/types.js";
import { flightsAt } from "../flights.js";
import { discOf, isStacked } from "../layouts/clients.js";
import { CARD, CLIENT } from "../sizes.js";

/**
 * @import { Context } from "../layouts/context.js"
 * @typedef {{request: string[], answer: string[], outcomes?: string[], colour: import("../scene.js").Colour}} Texts with
 *   alternatives; `outcomes` are the answers without an arrow
 */

const FONT_SIZE = { usual: 14, seated: 16 };

/**
 * Draws the clients. Once any client has sent a request, the uninvolved clients are hidden until the pointer is over
 * the stage.
 * @param {Context} context
 * @param {{showsAll?: boolean}} [options]
 */
export function addClients(
  context,
  { showsAll = context.isNarrow || context.showsIdleClients || context.figure.clientCuts.length > 0 } = {},
) {
  const { scene, frame, figure, selection } = context;
  const hasBegun = frame.clients.some(({ open, last }) => open || last);
  const hasMessage = (/** @type {number} */ client) =>
    flightsAt(frame.messages, null).some(({ from, to }) => Math.max(from, to) === CLIENT_BASE + client);
  frame.clients.forEach(({ open, last }, client) => {
    const isIdle = !open && !last;
    const isSelected = selection?.type === "client" && selection.client === client;
    // In a timed run, a waiting client retries by itself and so stays involved.
    const isUninvolved =
      isIdle || ((!open || context.isManual) && figure.clients[client]?.isBystander && !hasMessage(client));
    if (!context.clients[client] || (isUninvolved && hasBegun && !showsAll && !isSelected)) return;
    scene.group({ key: `client ${client}`, role: "client", target: { type: "client", client } }, () => {
      addDisc(context, client, isIdle, isSelected);
      if (!isIdle || !hasBegun) addTexts(context, client, isIdle);
    });
  });
}

/** @type {(context: Context, client: number, isIdle: boolean, isSelected: boolean) => void} */
export function addDisc({ scene, frame, figure, clients, small }, client, isIdle, isSelected) {
  const [{ name, open }, box, warning] = [frame.clients[client], clients[client], figure.clients[client]?.warning];
  const stroke = warning ? "bad" : isIdle ? "line" : "ink";
  const size = Math.min(small, box.isSeated ? FONT_SIZE.seated : FONT_SIZE.usual);
  scene.circle(discOf(box), box.radius, { fill: "panel", stroke, lineWidth: open || warning ? 2.4 : 1.5 });
  scene.text(name, discOf(box), { size, weight: 700, colour: isIdle ? "soft" : "ink", align: "center" });
  if (isSelected) scene.circle(discOf(box), box.radius + CARD.focusGap, { stroke: "ink", lineWidth: 3 });
}

/** @param {Context} context @param {number} client @returns {Texts} */
export function textsOf({ frame, figure, descriptor, isInteractive, t }, client) {
  const { open, last } = frame.clients[client];
  const operation = open ?? last;
  if (!operation) {
    const invites = isInteractive && descriptor.operations.length > 0;
    return { request: [t("stage.client"), ""], answer: invites ? [t("stage.ask"), ""] : [], colour: "soft" };
  }
  const { request: own = [], warning = "" } = figure.clients[client] ?? {};
  const request = [...(own.length > 0 ? own : [operation.text]), operation.brief];
  if (open) return { request, answer: [warning || t("client.open")], colour: warning ? "bad" : "soft" };
  const outcome = last?.outcome ?? t("client.noAnswer");
  const outcomes = warning ? [`${outcome}, ${warning}`, outcome] : [outcome];
  return {
    request,
    outcomes,
    answer: outcomes.flatMap((text) => [`→ ${text}`, text]),
    colour: warning || last?.outcome === null ? "bad" : "ink",
  };
}

/** @type {(context: Context, client: number, isIdle: boolean) => void} */
function addTexts(context, client, isIdle) {
  const { scene, measurer, small } = context;
  const box = context.clients[client];
  const disc = discOf(box);
  const left = disc.x + box.radius + CLIENT.margin - 1;
  const maxWidth = isStacked(box) ? box.w : box.x + box.w - left;
  if (maxWidth < CLIENT.minTextWidth) return;
  let { request, answer, colour } = textsOf(context, client);
  const fitsLarge = [request, answer].every((texts) =>
    measurer.fits(texts.at(-1) ?? "", { size: FONT_SIZE.seated, weight: 700 }, maxWidth),
  );
  const size = Math.min(small, box.isSeated && fitsLarge ? FONT_SIZE.seated : FONT_SIZE.usual);
  const [firstHalf, secondHalf] = context.figure.clients[client]?.answerLines ?? [];
  if (secondHalf && !measurer.firstFitting(answer, { size }, maxWidth))
    [request, answer] = [[`→ ${firstHalf}`], [secondHalf]];
  const hasTwoLines = box.h >= 2 * size;
  const { x, y } = isStacked(box)
    ? { x: disc.x, y: disc.y + box.radius + 12 }
    : { x: left, y: disc.y - (hasTwoLines ? size / 2 + 1 : 0) };
  /** @type {import("../scene.js").TextStyle} */
  const style = { size, maxWidth, colour, align: isStacked(box) ? "center" : "left" };
  scene.text(request, { x, y }, isIdle ? style : { ...style, weight: 700, colour: "ink" });
  if (hasTwoLines) scene.text(answer, { x, y: y + size + 3 }, style);
}
