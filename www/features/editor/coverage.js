// What a search has reached, in the source: how often each handler ran, and the lines that never did. The marks go at
// the first change, since they are about the text as it was.

import { Decoration, EditorView, StateEffect, StateField } from "../../vendor/codemirror.js";

/** @typedef {{line: number, words: string, isReached: boolean}} LineMark */

/** @type {ReturnType<typeof StateEffect.define<LineMark[]>>} */
export const setCoverage = StateEffect.define();

export const coverage = StateField.define({
  create: () => Decoration.none,
  update(marks, { docChanged, effects, state: { doc } }) {
    /** @type {LineMark[] | undefined} */
    const lines = effects.find((effect) => effect.is(setCoverage))?.value;
    if (!lines) return docChanged ? Decoration.none : marks;
    const decorate = (/** @type {LineMark} */ { line, words, isReached }) => {
      const attributes = { class: isReached ? "cm-reached" : "cm-unreached", "data-coverage": words };
      return Decoration.line({ attributes }).range(doc.line(line).from);
    };
    return Decoration.set(lines.filter(({ line }) => line >= 1 && line <= doc.lines).map(decorate), true);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/**
 * @param {import("../../run/app.js").App} app
 * @param {import("../../../src/page/types.js").SearchReport} report
 * @returns {LineMark[]}
 */
export function marksOf(app, { handlers, unreachedLines }) {
  const counted = handlers.map(({ line, count }) => ({
    line,
    words: count > 0 ? `${count.toLocaleString(app.language)}×` : app.t("report.never"),
    isReached: count > 0,
  }));
  return [...counted, ...unreachedLines.map((line) => ({ line, words: app.t("check.unreached"), isReached: false }))];
}
