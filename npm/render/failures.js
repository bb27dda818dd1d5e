// Reports the functions named in `show(…)` that fail. Without this, a picture would silently lack what they compute.

import { callCoreAsync } from "../../www/core/engine.js";

/** The maximum number of steps that the core examines in one call, which is also how far back a figure looks. */
const WINDOW = 96;
/**
 * The number of steps examined from the start of a run. Beyond it, only the last `WINDOW` steps up to the drawn one are
 * examined.
 */
const STEPS_MAX = 20 * WINDOW;

/**
 * A sentence for each line of the source code at which the figure fails.
 * @param {import("../../www/core/types.js").Playground} playground at the step that is drawn
 * @returns {Promise<string[]>}
 */
export async function figureFailures(playground) {
  const lines = (await callCoreAsync(() => playground.program()))?.split("\n");
  if (!lines) return [];
  const { index, length } = playground.cursor();
  const starts = Array.from({ length: Math.ceil(Math.min(length + 1, STEPS_MAX) / WINDOW) }, (_, it) => it * WINDOW);
  if (index >= STEPS_MAX) starts.push(index + 1 - WINDOW);
  /** @type {Map<number, string>} */
  const sentences = new Map();
  for (const from of starts)
    for (const { line, message } of await callCoreAsync(() => playground.figureFailures(from, from + WINDOW))) {
      const name = lines
        .slice(0, line)
        .flatMap((text) => /^def\s+(\w+)/.exec(text)?.[1] ?? [])
        .at(-1);
      const place = `${name ? `“${name}”` : "it"} fails in line ${line} of the source code`;
      if (!sentences.has(line)) sentences.set(line, `the figure shows less, since ${place}: ${message}`);
    }
  return [...sentences.values()];
}
