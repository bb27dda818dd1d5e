// Sends the templates of a worker's sentences along with its message, so that the page can translate them.

import { wordingOf } from "../../pkg/consensus_playground.js";

/**
 * A message with the template and values of every sentence in it, by the English text.
 * @template {object} T
 * @param {T} message
 */
export function withWordings(message) {
  /** @type {Map<string, string[]>} */
  const wordings = new Map();
  /** @param {unknown} value */
  const gather = (value) => {
    if (typeof value === "object" && value !== null) Object.values(value).forEach(gather);
    if (typeof value !== "string" || wordings.has(value)) return;
    const wording = wordingOf(value);
    if (wording.length > 0) {
      wordings.set(value, wording);
      gather(wording.slice(1));
    } else if (value.includes(", ")) gather(value.split(", "));
  };
  gather(message);
  return { ...message, wordings };
}
