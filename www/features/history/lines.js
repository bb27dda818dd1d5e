// Lines of a history's file, around those that matter.

import { html } from "../../ui/html.js";

/** A file of at most this many lines is shown whole. Of a longer file, at most twice this many lines are shown. */
const WHOLE_MAX = 400;
/** The number of lines shown before a marked line, and after it, where the operation's result is. */
const [BEFORE, AFTER] = [2, 20];
const LINE_MAX = 600;

/** @param {string} text @param {number[]} marked numbers of lines, from 1 */
export function linesOf(text, marked) {
  const all = text.replace(/\s+$/, "").split(/\r\n|\r|\n/);
  const isWhole = all.length <= WHOLE_MAX || marked.length === 0;
  const ranges = isWhole ? [[1, WHOLE_MAX]] : marked.map((line) => [line - BEFORE, line + AFTER]);
  const numbers = [
    ...new Set(ranges.flatMap(([from, to]) => Array.from({ length: to - from + 1 }, (_, at) => from + at))),
  ]
    .filter((number) => number >= 1 && number <= all.length)
    .sort((one, other) => one - other)
    .slice(0, 2 * WHOLE_MAX);
  const gap = html`<p><span></span>…</p>`;
  const rows = numbers.map((number, at) => {
    const line = all[number - 1];
    const code = line.length > LINE_MAX ? `${line.slice(0, LINE_MAX)}…` : line;
    return [
      number > (numbers[at - 1] ?? 0) + 1 && gap,
      html`<p><span>${number}</span>${marked.includes(number) ? html`<mark>${code}</mark>` : html`<code>${code}</code>`}</p>`,
    ];
  });
  return html`<div class="file-lines">${rows}${numbers.at(-1) !== all.length && gap}</div>`;
}
