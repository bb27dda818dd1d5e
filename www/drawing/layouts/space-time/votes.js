// Determines the values of votes. The coloured stamps (value labels) on the lanes serve as the legend for the colours
// of messages and vote counts.

/**
 * @import { Column, Tally } from "../../../../crates/web/types/space-time.js"
 * @import { Context } from "./space-time.js"
 * @typedef {{sender: number, colour: number, text: string}} Vote
 */

/** True if senders show the values that they send, in the colours of their messages. @param {Context} context */
export const hasValues = ({ diagram: { stamps, messages } }) =>
  stamps.some(
    ({ name, node, colour }) => !name && colour && messages.some((it) => it.from === node && it.colour === colour),
  );

/**
 * The votes in a tally, and the other votes that its node has received.
 * @param {Context} context
 * @param {Column & {index: number}} column
 * @param {Tally} tally
 * @returns {{counted: Vote[], others: Vote[]}} both empty unless all counted values are known
 */
export function votesOf(context, column, { node, voters }) {
  const { stamps, messages, now } = context.diagram;
  if (!hasValues(context)) return { counted: [], others: [] };
  const sent = messages.filter((it) => it.column === column.index && it.sent <= now);
  const received = sent
    .filter((it) => it.to === node && it.ended <= now && !it.isLost)
    .sort((a, b) => a.ended - b.ended);
  const own = column.stamps.map((index) => stamps[index]);
  const voteOf = (/** @type {number} */ sender) => {
    // A node's own vote has no message, and a missing vote may be implied by a later message.
    const isImplied = sender === node || voters.includes(sender);
    const implied = own.find((it) => it.node === sender) ?? sent.find((it) => it.from === sender);
    const colour = (received.find((it) => it.from === sender) ?? (isImplied ? implied : undefined))?.colour;
    const text = [...own, ...stamps].find((it) => it.colour === colour)?.text ?? "";
    return colour === undefined ? [] : [{ sender, colour, text }];
  };
  const counted = voters.flatMap(voteOf);
  if (counted.length < voters.length) return { counted: [], others: [] };
  const others = [...context.nodes.keys()].flatMap(voteOf);
  return { counted, others: others.filter((it) => counted.every(({ colour }) => colour !== it.colour)) };
}
