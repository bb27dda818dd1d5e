// Errors that the user can mend, as opposed to internal ones.

import { isCoreError } from "../../www/core/errors.js";

export class InputError extends Error {}

/** The input is well formed, but says something false about a run. */
export class FailedCheck extends InputError {}

/** @type {Record<string, string>} */
const SYSTEM_ERRORS = {
  ENOENT: "there is no such file or folder",
  EISDIR: "expected a file, found a folder",
  EACCES: "permission denied",
};

/**
 * Runs `work`, and prefixes the message of any input error with its location.
 * @template T
 * @param {string | ((line?: number | null) => string)} place a name, or the place of a line of the scenario
 * @param {() => T | Promise<T>} work
 * @returns {Promise<T>}
 */
export async function located(place, work) {
  try {
    return await work();
  } catch (error) {
    if (!isCoreError(error) && !(error instanceof InputError) && !Object(error).errno) throw error;
    const { kind, code, message, line, column } = Object(error);
    const where = typeof place === "string" ? [place, line, column].filter(Boolean).join(":") : place(line);
    const hint = kind === "module" ? "; give it with `--module FILE`" : "";
    throw new InputError(`${where}: ${SYSTEM_ERRORS[code] ?? message}${hint}`);
  }
}

/** Escapes control characters, which a terminal would obey. @param {string} text */
export const printable = (text) =>
  text.replaceAll(/[^\P{Cc}\n]/gu, (control) => `\\u{${control.codePointAt(0)?.toString(16)}}`);

/** @param {string} message */
export const warn = (message) => console.error(`warning: ${printable(message)}`);
