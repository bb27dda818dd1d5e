/**
 * Tells every node every message, also after a partition:
 *
 * consensus-playground nodes -w broadcast --nemesis partition -- node broadcast.mjs
 */

import { Node } from "./node.mjs";

const AGAIN_MS = 200;

const node = new Node();
const messages = new Set();
/** @type {Map<string, Set<unknown>>} By neighbour, the messages that it has not yet acknowledged. */
const unheard = new Map();

node.on("topology", (request) => {
  for (const neighbour of request.body.topology[node.id]) unheard.set(neighbour, new Set());
  node.reply(request);
  node.show({ messages: messages.size });
  node.after(AGAIN_MS, tellAgain);
});

node.on("broadcast", (request) => {
  learn([request.body.message], null);
  node.reply(request);
});

node.on("gossip", (request) => {
  learn(request.body.messages, request.src);
  node.reply(request);
});

node.on("read", (request) => node.reply(request, { messages: [...messages] }));

/**
 * @param {unknown[]} heard
 * @param {string | null} teller
 */
function learn(heard, teller) {
  const fresh = heard.filter((message) => !messages.has(message));
  if (fresh.length === 0) return;
  for (const message of fresh) messages.add(message);
  node.show({ messages: messages.size });
  for (const [neighbour, waiting] of unheard) {
    if (neighbour === teller) continue;
    for (const message of fresh) waiting.add(message);
    tell(neighbour, fresh);
  }
}

/**
 * @param {string} neighbour
 * @param {unknown[]} some
 */
async function tell(neighbour, some) {
  await node.call(neighbour, { type: "gossip", messages: some });
  for (const message of some) unheard.get(neighbour)?.delete(message);
}

function tellAgain() {
  for (const [neighbour, waiting] of unheard) {
    if (waiting.size > 0) tell(neighbour, [...waiting]);
  }
  node.after(AGAIN_MS, tellAgain);
}

node.run();
