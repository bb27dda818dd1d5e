// The operations that a client offers: the operations of the protocol's descriptor, their parts, and what
// was written into each part last, offered again.

import { lookUp } from "../i18n/i18n.js";

/** @typedef {import("./run-page.js").RunPage} RunPage */

/**
 * The defaults of an operation's parts; any other part is a word like a key.
 * @type {Record<string, string>}
 */
const FIRST = {
  key: "x",
  value: "1",
  expected: "1",
  queue: "jobs",
  file: "notes",
  payer: "a",
  payee: "b",
  amount: "10",
};

/** In a bank, a key is an account and a value is a balance. */
const FIRST_IN_BANK = { key: "a", value: "100", payer: "a", payee: "b", amount: "10" };

/** By protocol, because a value that suits one protocol may be refused by another. @type {Map<string, {operation: string, values: Record<string, string>}>} */
const nextRequests = new Map();

/** The request that the form offers next. The first is a transfer in a bank, and otherwise a write. @param {RunPage} app */
function nextRequest({ run: { about, descriptor } }) {
  const { operations } = descriptor;
  const withPart = (/** @type {string} */ part) => operations.find(({ parts }) => parts.includes(part));
  const isBank = withPart("payer") && operations.every(({ parts }) => parts.every((part) => part in FIRST_IN_BANK));
  const key = [about.protocol, ...operations.map(({ name }) => name)].join();
  const request = nextRequests.get(key) ?? {
    operation: (withPart(isBank ? "payer" : "value") ?? operations[0])?.name ?? "",
    values: { ...(isBank ? FIRST_IN_BANK : FIRST) },
  };
  nextRequests.set(key, request);
  return request;
}

/** @param {RunPage} app @param {string} name */
export function partsOf(app, name) {
  return app.run.descriptor.operations.find((operation) => operation.name === name)?.parts ?? [];
}

/** Empty where the protocol has no operation. @param {RunPage} app */
export const offeredOperation = (app) => nextRequest(app).operation;

/** @param {RunPage} app @param {string} part */
export const offeredValue = (app, part) => nextRequest(app).values[part] ?? "x";

/**
 * The name of a part in the page's language; a part that the page has no word for keeps its own.
 * @param {RunPage} app
 * @param {string} part
 */
export function partWords(app, part) {
  return lookUp(app.language, `client.${part}`) ?? part.replaceAll("-", " ");
}

/**
 * The operation as it is written.
 * @param {RunPage} app
 * @param {string} name
 * @param {(part: string) => string} valueOf
 */
export function phrase(app, name, valueOf) {
  return [name, ...partsOf(app, name).map((part) => valueOf(part).trim())].join(" ");
}

/**
 * Remembers what was asked. Asking twice should write something new: a value that is a number counts on,
 * and what was written is what is expected next.
 * @param {RunPage} app
 * @param {string} name
 * @param {(part: string) => string} valueOf
 */
export function rememberAsked(app, name, valueOf) {
  const request = nextRequest(app);
  const { values } = request;
  request.operation = name;
  for (const part of partsOf(app, name)) values[part] = valueOf(part).trim();
  if (!partsOf(app, name).includes("value")) return;
  values.expected = values.value;
  if (/^\d{1,9}$/.test(values.value)) values.value = String(Number(values.value) + 1);
}

/** True if a command has a node as its argument. @param {import("./run.js").Run} run @param {number} command */
export const takesNode = ({ frame }, command) => (frame.figure?.commands[command] ?? "about") === "about";
