// A reporter for `node --test` with the format of Rust's test harness, which xtask/src/test/outcome.rs reads.

import { relative, resolve } from "node:path";
import { inspect, stripVTControlCharacters } from "node:util";

/**
 * @typedef {object} Result
 * @property {string} name
 * @property {string} [file]
 * @property {string | boolean} [skip]
 * @property {{duration_ms: number, type?: string, error?: Error & {failureType?: string}}} details
 */

/** Node 20 reports a test that a pattern leaves out; later versions do not. */
const FILTERED = "test name does not match pattern";

/** Node reports a file as a test if it has no test, or fails outside its tests. @param {Result} result */
const isFile = ({ name, file }) => resolve(name) === file;

/** @param {Result} result */
const titleOf = (result) => relative(".", result.file ?? ".") + (isFile(result) ? "" : `: ${result.name}`);

/** An error's message, and its stack without Node's own frames. @param {unknown} error */
function describe(error) {
  const { message = inspect(error), stack = "" } = Object(error);
  const text = stack.includes(message) ? stack : `${message}\n${stack}`;
  return stripVTControlCharacters(text).replaceAll(/\n +at .*\bnode:.*/g, "");
}

/** @param {AsyncIterable<{type: string, data: Result & {message: string}}>} events */
export default async function* report(events) {
  let [passed, skipped] = [0, 0];
  const failures = [];
  /** The error output of each file, and Node's remarks on errors after a test's end. */
  const errors = new Map();
  for await (const { type, data } of events) {
    if (["test:stdout", "test:stderr", "test:diagnostic"].includes(type)) {
      const line = `${data.message.trimEnd()}\n`;
      const file = resolve(data.file ?? "");
      if (type !== "test:stdout") errors.set(file, (errors.get(file) ?? "") + line);
      // Node's own counts have no file.
      if (data.file) yield `# ${line}`;
    } else if (type === "test:fail" && data.details.error.failureType !== "subtestsFailed") {
      const { error } = data.details;
      const message = (isFile(data) && errors.get(data.file)) || describe(error.cause ?? error);
      failures.push(`---- ${titleOf(data)} ----\n${message}\n\n`);
      yield `test ${titleOf(data)} ... FAILED\n`;
    } else if (type === "test:pass" && isCounted(data)) {
      if (data.skip) skipped++;
      else passed++;
      yield lineOf(data);
    }
  }
  yield `\n${failures.join("")}test result: ${passed} passed; ${failures.length} failed; ${skipped} ignored\n`;
}

/** @param {Result} result */
const isCounted = (result) => !isFile(result) && result.details.type !== "suite" && result.skip !== FILTERED;

/** @param {Result} result of a test that did not fail */
function lineOf(result) {
  const { skip, details } = result;
  if (skip && skip !== "large") return `skipped: ${titleOf(result)} (${skip})\n`;
  return `test ${titleOf(result)} ... ${skip ? "ignored, large" : `ok (${Math.round(details.duration_ms)} ms)`}\n`;
}
