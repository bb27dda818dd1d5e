// Shows a search's code coverage in the editor: how often each handler ran, and the lines that never did. The marks are
// removed at the first edit, since they describe the source as it was.

import { Decoration, EditorView, GutterMarker, StateEffect, StateField, gutter } from "../../vendor/codemirror.js";

/** @typedef {{line: number, count?: string, remark?: string}} LineMark only a line that never ran has a remark */

/** @type {ReturnType<typeof StateEffect.define<LineMark[]>>} */
export const setCoverage = StateEffect.define();

class Count extends GutterMarker {
  /** @param {string} words */
  constructor(words) {
    super();
    this.words = words;
  }

  /** @override */
  toDOM = () => document.createTextNode(this.words);
}

/** @type {StateField<typeof Decoration.none>} */
export const coverage = StateField.define({
  create: () => Decoration.none,
  update(marks, { docChanged, effects, state: { doc } }) {
    /** @type {LineMark[] | undefined} */
    const lines = effects.find((effect) => effect.is(setCoverage))?.value;
    if (!lines) return docChanged ? Decoration.none : marks;
    const decorate = (/** @type {LineMark} */ { line, count, remark }) => {
      const attributes = { class: remark ? "cm-unreached" : "cm-reached", ...(remark && { "data-coverage": remark }) };
      return Decoration.line({ attributes, count: count && new Count(count) }).range(doc.line(line).from);
    };
    return Decoration.set(lines.filter(({ line }) => line >= 1 && line <= doc.lines).map(decorate), true);
  },
  provide: (field) => [EditorView.decorations.from(field), countsOf(field)],
});

/** The counts stand beside the numbers of the lines. @param {typeof coverage} marked */
function countsOf(marked) {
  return gutter({
    class: "cm-counts",
    lineMarker({ state }, line) {
      const { from, value } = state.field(marked).iter(line.from);
      return (from === line.from && value?.spec.count) || null;
    },
    lineMarkerChange: ({ state, startState }) => state.field(marked) !== startState.field(marked),
  });
}

/**
 * @param {import("../../run/app.js").App} app
 * @param {import("../../../crates/web/types/types.js").SearchReport} report
 * @returns {LineMark[]}
 */
export function marksOf(app, { handlers, unreachedLines }) {
  const counted = handlers.map(({ line, count }) => ({
    line,
    count: `${count.toLocaleString(app.language)}×`,
    remark: count > 0 ? "" : app.t("report.never"),
  }));
  return [...counted, ...unreachedLines.map((line) => ({ line, remark: app.t("check.unreached") }))];
}
