// Runs of every subject that no scenario has.
import { existsSync, readFileSync } from "node:fs";
import { flightsAt } from "../../www/drawing/flights.js";
import { openText } from "../../xtask/picture.mjs";
import { folder } from "./drawn.mjs";

const { families } = JSON.parse(readFileSync(new URL("../../pkg/words/terms.json", import.meta.url), "utf8"));

const ARCHIVED = readFileSync(new URL("../stored/links/frozen.txt", import.meta.url), "utf8");
const isNew = ({ picture }) => !ARCHIVED.includes(`${picture.scenario} `);

/** New subjects come last, so that they do not change the random cases of the others. */
export const subjects = families.flatMap((family) => family.subjects).sort((one, other) => isNew(one) - isNew(other));

/** The id of a subject's scenario for free play, if it has one yet. */
export function playOf({ id, protocol }) {
  const play = protocol === "written" ? `written/${id}-play` : `${id}/play`;
  return existsSync(new URL(`${play}.txt`, folder)) ? play : undefined;
}

/** A seeded generator of integers below a bound. */
export const randomBelow = (seed) => (bound) => (seed = (seed * 48271) % 2147483647) % bound;

/** A subject on so many nodes, after the first request of each client and the commands of its pictured scenario. */
export function begun(id, nodes, clientCount, more = []) {
  const lines = readFileSync(new URL(`${id}.txt`, folder), "utf8").split("\n");
  const given = (word) => lines.find((line) => line.startsWith(word)) ?? "";
  const head = [given("protocol "), clientCount ? `clients ${clientCount}` : given("clients "), `nodes ${nodes}`];
  const clients = new Set();
  const requests = lines
    .filter(
      (line) => line.startsWith("command ") || (line.startsWith("invoke ") && clients.size < clients.add(line[7]).size),
    )
    .map((line) => line.replace(/\bn(\d)\b/g, (_, number) => `n${((number - 1) % nodes) + 1}`));
  for (let count = Math.min(4, requests.length); count >= 0; count--) {
    try {
      return openText([...head, ...more, ...requests.slice(0, count)].join("\n"));
    } catch (error) {
      // The protocol refuses this request, or this number of nodes.
      if (error instanceof WebAssembly.RuntimeError) throw error;
    }
  }
  return null;
}

export function randomFault(playground, nodes, below) {
  const flights = flightsAt(playground.messages(), null);
  const [message, node, other] = [flights[below(flights.length || 1)]?.id ?? 0, below(nodes), below(nodes)];
  const actions = [
    ...["drop", "duplicate", "deliver"].map((type) => ({ type, message })),
    ...["crash", "restart", "pause"].map((type) => ({ type, node })),
    { type: "partition", side: [...new Set([node, other])] },
    { type: "cut", from: [node], to: [other] },
  ];
  return actions[below(actions.length)];
}
