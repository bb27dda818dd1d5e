// The editor's mode for phones, which have no room for typing: the source is read-only, and its numbers are buttons
// that change them.

import { Decoration, EditorState, EditorView, ViewPlugin, syntaxTree } from "../../vendor/codemirror.js";

/** @typedef {{from: number, value: number, line: number}} Literal a number in the source */

/** Returns true if the page is too narrow for typing and is used by touch. */
export const isForReading = () => matchMedia("(max-width: 860px) and (pointer: coarse)").matches;

/**
 * Returns the editor extensions that make the source read-only and turn its numbers into buttons.
 * @param {(number: Literal) => void} choose
 */
export function readOnly(choose) {
  const button = Decoration.mark({ class: "cm-figure", attributes: { role: "button", tabindex: "0" } });
  const numbersIn = (/** @type {EditorView} */ { state, visibleRanges }) => {
    /** @type {import("@codemirror/state").Range<Decoration>[]} */
    const marks = [];
    for (const { from, to } of visibleRanges)
      syntaxTree(state).iterate({
        from,
        to,
        enter: ({ name, from: start, to: end }) => {
          if (name === "number") marks.push(button.range(start, end));
        },
      });
    return Decoration.set(marks);
  };
  const numbers = ViewPlugin.fromClass(
    class {
      /** @param {EditorView} view */
      constructor(view) {
        this.decorations = numbersIn(view);
      }

      /** @param {import("@codemirror/view").ViewUpdate} update */
      update({ docChanged, viewportChanged, startState, state, view }) {
        if (docChanged || viewportChanged || syntaxTree(startState) !== syntaxTree(state))
          this.decorations = numbersIn(view);
      }
    },
    { decorations: ({ decorations }) => decorations },
  );
  const press = (/** @type {Event} */ event, /** @type {EditorView} */ view) => {
    const figure = event.target instanceof Element ? event.target.closest(".cm-figure") : null;
    if (!figure) return false;
    const from = view.posAtDOM(figure);
    choose({ from, value: Number(figure.textContent), line: view.state.doc.lineAt(from).number });
    return true;
  };
  return [
    EditorState.readOnly.of(true),
    EditorView.editable.of(false),
    numbers,
    EditorView.domEventHandlers({
      click: press,
      keydown: (event, view) => (event.key === "Enter" || event.key === " ") && press(event, view),
    }),
  ];
}
