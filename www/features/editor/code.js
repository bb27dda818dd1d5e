// The editor of a protocol's source: Python's syntax, completion, and the gaps of a task. Tab indents; Escape and then
// Tab leaves, as its label says.

import { CodeEditor } from "../../ui/code-editor.js";
import {
  Compartment,
  EditorView,
  HighlightStyle,
  StreamLanguage,
  autocompletion,
  bracketMatching,
  indentOnInput,
  indentUnit,
  indentWithTab,
  keymap,
  python,
  syntaxHighlighting,
  tags,
} from "../../vendor/codemirror.js";
import { offered } from "./completion.js";
import { coverage, setCoverage } from "./coverage.js";
import { gapsIn, hiding, indentAfterPass, isHandout, markedGaps, onlyInGaps } from "./gaps.js";
import { isForReading, readOnly } from "./numbers.js";

/** On this page a colour means an epoch, so syntax is shown by weight and shade. */
const SHADES = HighlightStyle.define([
  { tag: [tags.keyword, tags.operatorKeyword, tags.controlKeyword, tags.meta], fontWeight: "700" },
  { tag: tags.comment, color: "var(--soft)", fontStyle: "italic" },
  { tag: [tags.string, tags.special(tags.string)], color: "var(--soft)" },
]);

export class SourceEditor extends CodeEditor {
  /** Names for completion, from the last source that could be read. @type {import("../../../crates/web/types/types.js").Name[]} */
  names = [];
  #access;
  /** The editor extensions that restrict typing, for an ordinary source and for a task. */
  #limits;

  /**
   * @param {HTMLElement} host
   * @param {{onInput: () => void, onNumber: (number: import("./numbers.js").Literal) => void,
   *   onLocked: () => void}} listeners
   */
  constructor(host, { onInput, onNumber, onLocked }) {
    const access = new Compartment();
    super(host, onInput, [
      StreamLanguage.define(python),
      indentUnit.of("    "),
      indentOnInput(),
      bracketMatching(),
      syntaxHighlighting(SHADES),
      autocompletion({ override: [(context) => offered(context, this.names)], icons: false }),
      keymap.of([indentWithTab]),
      markedGaps,
      coverage,
      access.of([]),
    ]);
    this.#access = access;
    this.#limits = { usual: isForReading() ? readOnly(onNumber) : [], task: [onlyInGaps(onLocked), indentAfterPass] };
    // The editor has its height only after its style sheet has loaded, so scroll to the gap on resize.
    new ResizeObserver(() => this.#showGap()).observe(host);
  }

  /** @param {string} text */
  setText(text) {
    if (text === this.text) return;
    super.setText(text);
    this.view.dispatch({ effects: this.#access.reconfigure(this.#limits[isHandout(text) ? "task" : "usual"]) });
    const [gap] = isHandout(text) ? gapsIn(text) : [];
    if (gap) {
      // Typing replaces the `pass` of an empty gap.
      const isEmpty = text.slice(gap.from, gap.to).trim() === "pass";
      this.view.dispatch({ selection: { anchor: isEmpty ? gap.to - "pass".length : gap.to, head: gap.to } });
    }
    this.#showGap();
  }

  /** @param {import("./coverage.js").LineMark[]} marks */
  setCoverage(marks) {
    // Skip the dispatch if there is nothing to change: an edit has already removed the marks, and nothing may be
    // dispatched during an edit.
    if (marks.length + this.view.state.field(coverage).size > 0) this.view.dispatch({ effects: setCoverage.of(marks) });
  }

  focus() {
    this.view.focus();
  }

  /** Scrolls to a task's first gap, unless the user is typing. */
  #showGap() {
    const [gap] = this.view.hasFocus ? [] : gapsIn(this.text);
    if (gap) this.view.dispatch({ effects: EditorView.scrollIntoView(gap.from, { y: "center" }) });
  }

  /**
   * Marks the selected lines as the solution of a task, which students will have to write.
   * @param {string} header put before the source
   * @returns {boolean} false if nothing is selected
   */
  hideSelection(header) {
    const { view } = this;
    if (view.state.selection.main.empty) return false;
    view.dispatch({
      changes: [{ from: 0, insert: header }, ...hiding(view.state)],
      selection: header ? { anchor: header.indexOf("\n") } : undefined,
      scrollIntoView: true,
    });
    view.focus();
    return true;
  }

  /** @param {import("./numbers.js").Literal} number @param {number} value */
  setNumber({ from, value: old }, value) {
    this.view.dispatch({ changes: { from, to: from + String(old).length, insert: String(value) } });
  }
}
