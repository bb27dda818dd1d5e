// The editor of a protocol's text: CodeMirror in the page's own colours, in a shadow root, where its styles need no
// permission of a policy. Tab indents; Escape and then Tab leaves, as the editor's name says.

import {
  Compartment,
  Decoration,
  EditorState,
  EditorView,
  HighlightStyle,
  StateEffect,
  StateField,
  StreamLanguage,
  Transaction,
  ViewPlugin,
  WidgetType,
  autocompletion,
  bracketMatching,
  defaultKeymap,
  highlightActiveLine,
  highlightActiveLineGutter,
  history,
  historyKeymap,
  indentOnInput,
  indentUnit,
  indentWithTab,
  keymap,
  lineNumbers,
  python,
  syntaxHighlighting,
  tags,
} from "../../vendor/codemirror.js";
import { offered } from "./completion.js";
import { gapsIn, hiding, indentAfterPass, isHandout, markedGaps, onlyInGaps } from "./gaps.js";
import { INDENT_MAX, THEME } from "./look.js";
import { isForReading, readOnly } from "./numbers.js";

/** @typedef {import("../../../src/page/types.js").Name} Name */
/** @typedef {{line: number, column: number, message: string}} Problem line and column from one */

/** Colour means a term on this page: the text is told apart by weight and shade. */
const SHADES = HighlightStyle.define([
  { tag: [tags.keyword, tags.operatorKeyword, tags.controlKeyword], fontWeight: "700" },
  { tag: tags.comment, color: "var(--soft)", fontStyle: "italic" },
  { tag: [tags.string, tags.special(tags.string)], color: "var(--soft)" },
]);

/** @type {ReturnType<typeof StateEffect.define<Problem | null>>} */
const setProblem = StateEffect.define();

/** The problem of a line, said below it. */
class ProblemLine extends WidgetType {
  /** @param {string} message */
  constructor(message) {
    super();
    this.message = message;
  }

  /** @param {ProblemLine} other */
  eq(other) {
    return other.message === this.message;
  }

  toDOM() {
    const element = document.createElement("div");
    element.className = "cm-problem";
    element.textContent = this.message;
    return element;
  }
}

const problems = StateField.define({
  create: () => Decoration.none,
  update(marks, { changes, effects, state }) {
    const effect = effects.find((one) => one.is(setProblem));
    if (!effect) return marks.map(changes);
    if (!effect.value) return Decoration.none;
    const { from, to, end } = placeOf(state, effect.value);
    const line = Decoration.widget({ widget: new ProblemLine(effect.value.message), side: 1, block: true });
    return Decoration.set([
      ...(to > from ? [Decoration.mark({ class: "cm-wrong" }).range(from, to)] : []),
      line.range(end),
    ]);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** A line that is too long goes on below where it begins. */
const hangingLines = ViewPlugin.fromClass(
  class {
    /** @param {EditorView} view */
    constructor(view) {
      this.decorations = indentsIn(view);
    }

    /** @param {import("@codemirror/view").ViewUpdate} update */
    update({ docChanged, viewportChanged, view }) {
      if (docChanged || viewportChanged) this.decorations = indentsIn(view);
    }
  },
  { decorations: ({ decorations }) => decorations },
);

const INDENTS = Array.from({ length: INDENT_MAX + 1 }, (_, blanks) => Decoration.line({ class: `indent-${blanks}` }));

/** @param {EditorView} view */
function indentsIn({ state: { doc }, visibleRanges }) {
  const marks = [];
  for (const { from, to } of visibleRanges) {
    for (let line = doc.lineAt(from); ; line = doc.line(line.number + 1)) {
      const blanks = /^ */.exec(line.text)?.[0].length ?? 0;
      marks.push(INDENTS[Math.min(blanks, INDENT_MAX)].range(line.from));
      if (line.to >= to) break;
    }
  }
  return Decoration.set(marks);
}

/**
 * The word that a problem is about, or the sign, and the end of its line.
 * @param {EditorState} state
 * @param {Problem} problem
 */
function placeOf({ doc }, { line, column }) {
  const { text, from, to } = doc.line(Math.max(1, Math.min(line, doc.lines)));
  // Columns count characters; an editor counts UTF-16 units.
  const before = [...text].slice(0, Math.max(0, column - 1)).join("").length;
  const [word] = /^(?:[\p{L}\p{N}_]+|\S|)/u.exec(text.slice(before)) ?? [""];
  // A line that ends too early is wrong at its last sign.
  const start = from + (word ? before : Math.max(0, text.trimEnd().length - 1));
  return { from: start, to: Math.min(to, start + Math.max(1, word.length)), end: to };
}

export class Code {
  /** Names for completion; those of the last text that could be read. @type {Name[]} */
  names = [];
  #view;
  #name = new Compartment();
  #access = new Compartment();
  /** The limits on typing in a usual text, and in a task. */
  #limits;
  /** The editor gets its height only when its styles have come. */
  #resizes = new ResizeObserver(() => this.#showGap());
  /** True while the page puts in a text that nobody has typed. */
  #isPutIn = false;

  /**
   * @param {HTMLElement} host
   * @param {{onInput: () => void, onNumber: (place: import("./numbers.js").Place) => void,
   *   onLocked: () => void}} given
   */
  constructor(host, { onInput, onNumber, onLocked }) {
    this.#limits = { usual: isForReading() ? readOnly(onNumber) : [], task: [onlyInGaps(onLocked), indentAfterPass] };
    this.#resizes.observe(host);
    const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
    this.#view = new EditorView({
      root,
      parent: root,
      extensions: [
        lineNumbers(),
        EditorView.lineWrapping,
        hangingLines,
        highlightActiveLine(),
        highlightActiveLineGutter(),
        history(),
        StreamLanguage.define(python),
        indentUnit.of("    "),
        indentOnInput(),
        bracketMatching(),
        syntaxHighlighting(SHADES),
        autocompletion({ override: [(context) => offered(context, this.names)], icons: false }),
        keymap.of([indentWithTab, ...defaultKeymap, ...historyKeymap]),
        this.#name.of([]),
        THEME,
        problems,
        markedGaps,
        this.#access.of([]),
        EditorView.updateListener.of(({ docChanged }) => {
          if (docChanged && !this.#isPutIn) onInput();
        }),
      ],
    });
  }

  /** Its name for those who do not see it. @param {string} label */
  set label(label) {
    const attributes = EditorView.contentAttributes.of({ "aria-label": label, autocapitalize: "off", tabindex: "0" });
    this.#view.dispatch({ effects: this.#name.reconfigure(attributes) });
  }

  get text() {
    return this.#view.state.doc.toString();
  }

  /** Puts another text in the place of the present one. @param {string} text */
  set text(text) {
    if (text === this.text) return;
    this.#isPutIn = true;
    this.#view.dispatch({
      changes: { from: 0, to: this.#view.state.doc.length, insert: text },
      effects: [setProblem.of(null), this.#access.reconfigure(this.#limits[isHandout(text) ? "task" : "usual"])],
      // Undo must not bring back the empty editor, or the text of another run.
      annotations: Transaction.addToHistory.of(false),
      filter: false,
    });
    this.#isPutIn = false;
    this.#showGap();
  }

  /** Scrolls to a task's first gap, unless somebody is writing. */
  #showGap() {
    const [gap] = this.#view.hasFocus ? [] : gapsIn(this.text);
    if (gap)
      this.#view.dispatch({
        effects: EditorView.scrollIntoView(gap.from, { y: "center" }),
      });
  }

  /**
   * Makes the selected lines the solution of a task.
   * @param {string} header put before the text
   * @returns {boolean} false if nothing is selected
   */
  hideSelection(header) {
    const { state } = this.#view;
    if (state.selection.main.empty) return false;
    const changes = [{ from: 0, insert: header }, ...hiding(state)];
    this.#view.dispatch({
      changes,
      selection: header ? { anchor: header.indexOf("\n") } : undefined,
      scrollIntoView: true,
    });
    this.focus();
    return true;
  }

  /**
   * Puts another number in the place of one.
   * @param {import("./numbers.js").Place} place
   * @param {number} value
   */
  setNumber({ from, value: old }, value) {
    this.#view.dispatch({ changes: { from, to: from + String(old).length, insert: String(value) } });
  }

  /** Marks a word as wrong, or none. @param {Problem | null} problem */
  mark(problem) {
    this.#view.dispatch({ effects: setProblem.of(problem) });
  }

  /** Puts the cursor where something is wrong. @param {Problem} problem */
  goTo(problem) {
    const { from } = placeOf(this.#view.state, problem);
    this.#view.dispatch({ selection: { anchor: from }, scrollIntoView: true });
    this.#view.focus();
  }

  focus() {
    this.#view.focus();
  }

  destroy() {
    this.#resizes.disconnect();
    this.#view.destroy();
  }
}
