// Draws the clients: who they are, and beside them what they asked last and were told. Pure: context, frame, layout.

import { fitText, font, textWidth } from "./pen.js";

/**
 * @typedef {import("./pen.js").Context} Context
 * @typedef {import("../core/types.js").ClientState} ClientState
 * @typedef {import("./scene.js").Look["words"]} Words
 */

const FONT = font(13);
/** The least room in which words are drawn. */
const ROOM_LEAST = 24;

/**
 * The words beside a client.
 * @param {ClientState} client
 * @param {Words} words
 */
function told({ open, last }, words) {
  if (open) return words.waits(open.brief);
  if (last) return words.told(last.brief, last.outcome ?? words.noAnswer);
  return words.ask;
}

/**
 * Their width.
 * @param {Context} context
 * @param {ClientState[]} clients
 * @param {Words} words
 */
export const toldWidths = (context, clients, words) =>
  clients.map((client) => Math.ceil(textWidth(context, told(client, words), FONT)));

/**
 * @param {Context} context
 * @param {ClientState[]} clients
 * @param {import("./layout.js").Layout} layout
 * @param {import("./pen.js").Colours} colours
 * @param {import("./scene.js").Look} look
 */
export function drawClients(context, clients, layout, colours, look) {
  clients.forEach((client, index) => {
    const place = layout.clients[index];
    if (!place) return;
    const { x, y, r } = place;
    const circle = (/** @type {number} */ radius) => {
      context.beginPath();
      context.arc(x, y, radius, 0, 2 * Math.PI);
    };
    if (look.selectedClient === index) {
      circle(r + 4);
      context.lineWidth = 2;
      context.strokeStyle = colours.accent;
      context.stroke();
    }
    circle(r);
    context.fillStyle = colours.panel;
    context.fill();
    context.lineWidth = client.open ? 2.4 : 1.5;
    context.strokeStyle = colours.ink;
    context.stroke();
    context.textAlign = "center";
    context.textBaseline = "middle";
    context.font = font(Math.min(14, r * 1.1), 700);
    context.fillStyle = colours.ink;
    context.fillText(client.name, x, y + 0.5);
    const room = place.w - 2 * r - 8;
    const words = told(client, look.words);
    if (room < ROOM_LEAST || words === "") return;
    const isInvited = !client.open && !client.last;
    const fitted = fitText(context, words, FONT, room + 1);
    const text = isInvited && fitted !== words ? fitText(context, look.words.askShort, FONT, room + 1) : fitted;
    const left = x + r + 8;
    context.textAlign = "left";
    context.font = FONT;
    context.fillStyle = client.last && !client.open && client.last.outcome === null ? colours.bad : colours.ink;
    context.fillText(text, left, y + 0.5);
    if (!isInvited) return;
    context.beginPath();
    context.moveTo(left, y + 9);
    context.lineTo(left + textWidth(context, text, FONT), y + 9);
    context.lineWidth = 1;
    context.strokeStyle = colours.soft;
    context.stroke();
  });
}
