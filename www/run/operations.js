// The operations that a client's form offers: those in the protocol's descriptor, their arguments (“parts”), and the
// last value of each argument, which becomes its next default.

import { lookUp } from "../i18n/i18n.js";

/** @typedef {import("./run-page.js").RunPage} RunPage */

/**
 * The default values of an operation's arguments. Any other argument defaults to a word, as a key does.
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

/**
 * The request that the form offers next, by protocol, because a value that suits one protocol may be refused by
 * another.
 * @type {Map<string, {operation: string, values: Record<string, string>}>}
 */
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

/**
 * The name of the operation that the form offers next; empty if the protocol has no operations.
 * @param {RunPage} app
 */
export const offeredOperation = (app) => nextRequest(app).operation;

/** @param {RunPage} app @param {string} part */
export const offeredValue = (app, part) => nextRequest(app).values[part] ?? "x";

/**
 * The name of an operation's argument in the page's language, or its id with spaces if there is no translation.
 * @param {RunPage} app
 * @param {string} part
 */
export function partWords(app, part) {
  return lookUp(app.language, `client.${part}`) ?? part.replaceAll("-", " ");
}

/**
 * An operation in scenario notation: its name, followed by the values of its arguments.
 * @param {RunPage} app
 * @param {string} name
 * @param {(part: string) => string} valueOf
 */
export function phrase(app, name, valueOf) {
  return [name, ...partsOf(app, name).map((part) => valueOf(part).trim())].join(" ");
}

/**
 * Stores a request as the form's next default. So that repeating it writes something new, a numeric value is
 * incremented; the value just written becomes the next expected value.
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
