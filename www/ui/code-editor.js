// The editor of protocols and scenarios: CodeMirror in the page's colours, in a shadow root, where its styles need no
// exception from the Content Security Policy. Only modules that show an editor may import this one, since it fetches
// CodeMirror.

import {
  Compartment,
  Decoration,
  EditorView,
  StateEffect,
  StateField,
  Transaction,
  ViewPlugin,
  WidgetType,
  defaultKeymap,
  highlightActiveLine,
  highlightActiveLineGutter,
  history,
  historyKeymap,
  keymap,
  lineNumbers,
} from "../vendor/codemirror.js";
import { INDENT_MAX, THEME } from "./code-theme.js";
import { stopShortcuts } from "./components.js";

/** @typedef {{line: number, column: number, message?: string}} Problem line and column count from one */

/** @type {ReturnType<typeof StateEffect.define<Problem[]>>} */
const setProblems = StateEffect.define();

/** A problem's message, below its line. */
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
    const effect = effects.find((one) => one.is(setProblems));
    if (!effect) return marks.map(changes);
    const marksOf = (/** @type {Problem} */ problem) => {
      const { from, to, end } = rangeOf(state, problem);
      const { message } = problem;
      return [
        ...(to > from ? [Decoration.mark({ class: "cm-wrong" }).range(from, to)] : []),
        ...(message ? [Decoration.widget({ widget: new ProblemLine(message), side: 1, block: true }).range(end)] : []),
      ];
    };
    return Decoration.set(effect.value.flatMap(marksOf), true);
  },
  provide: (field) => [
    EditorView.decorations.from(field),
    EditorView.contentAttributes.from(field, ({ size }) => ({ "aria-invalid": String(size > 0) })),
  ],
});

/** A wrapped line keeps its indentation. */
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
 * The range of the word or character that a problem is about, and the end of its line.
 * @param {import("@codemirror/state").EditorState} state
 * @param {Problem} problem
 */
function rangeOf({ doc }, { line, column }) {
  const { text, from, to } = doc.line(Math.max(1, Math.min(line, doc.lines)));
  // Columns count characters; an editor counts UTF-16 units.
  const before = [...text].slice(0, Math.max(0, column - 1)).join("").length;
  const [word] = /^(?:[\p{L}\p{N}_]+|\S|)/u.exec(text.slice(before)) ?? [""];
  // If the problem is at the end of the line, the line's last character is marked.
  const start = from + (word ? before : Math.max(0, text.trimEnd().length - 1));
  return { from: start, to: Math.min(to, start + Math.max(1, word.length)), end: to };
}

/** Typed over a selection, Chromium would keep its colours in a `style` attribute, which the page's policy forbids. */
const typingOver = EditorView.domEventHandlers({
  beforeinput({ inputType, data, isComposing }, view) {
    if (inputType !== "insertText" || isComposing || !data || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
    return true;
  },
});

/** The page opens a dropped file. CodeMirror would insert it too, with U+FFFD for all that is not UTF-8. */
const leavingFiles = EditorView.domEventHandlers({ drop: ({ dataTransfer }) => Boolean(dataTransfer?.files.length) });

export class CodeEditor {
  #label = new Compartment();
  /** True while the page sets a text that nobody has typed. */
  #isSetting = false;

  /**
   * @param {HTMLElement} host
   * @param {() => void} onInput
   * @param {import("@codemirror/state").Extension} extensions whose keys take precedence
   */
  constructor(host, onInput, extensions) {
    host.dataset.ownKeys = "";
    host.addEventListener("keydown", stopShortcuts);
    const root = host.attachShadow({ mode: "open" });
    this.view = new EditorView({
      root,
      parent: root,
      extensions: [
        lineNumbers(),
        EditorView.lineWrapping,
        hangingLines,
        highlightActiveLine(),
        highlightActiveLineGutter(),
        history(),
        problems,
        typingOver,
        leavingFiles,
        extensions,
        keymap.of([...defaultKeymap, ...historyKeymap]),
        this.#label.of([]),
        THEME,
        EditorView.updateListener.of(({ docChanged }) => {
          if (docChanged && !this.#isSetting) onInput();
        }),
      ],
    });
  }

  /** Sets its accessible name. @param {string} label */
  setLabel(label) {
    if (this.view.contentDOM.getAttribute("aria-label") === label) return;
    const attributes = EditorView.contentAttributes.of({ "aria-label": label, autocapitalize: "off", tabindex: "0" });
    this.view.dispatch({ effects: this.#label.reconfigure(attributes) });
  }

  get text() {
    return this.view.state.doc.toString();
  }

  /**
   * @param {string} text
   * @param {boolean} [canUndo] usually undo must not bring back the empty editor, or the text of another run
   */
  setText(text, canUndo = false) {
    if (text === this.text) return;
    this.#isSetting = true;
    this.view.dispatch({
      changes: { from: 0, to: this.view.state.doc.length, insert: text },
      effects: setProblems.of([]),
      annotations: [Transaction.addToHistory.of(canUndo), Transaction.userEvent.of("set")],
      filter: false,
    });
    this.#isSetting = false;
  }

  /** Marks these problems, and no others. @param {Problem[]} found */
  mark(found) {
    this.view.dispatch({ effects: setProblems.of(found) });
  }

  /** @param {Problem} problem */
  scrollTo(problem) {
    this.view.dispatch({ effects: EditorView.scrollIntoView(rangeOf(this.view.state, problem).from) });
  }

  /** Puts the cursor at a problem. @param {Problem} problem */
  goTo(problem) {
    const anchor = rangeOf(this.view.state, problem).from;
    // At the edge, the line would leave the view when a message appears below the editor.
    this.view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
    this.view.focus();
  }
}
