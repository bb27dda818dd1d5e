// The editor of SQL: keywords are shaded, and the line of the present step is marked.

import { CodeEditor } from "../../ui/code-editor.js";
import {
  Decoration,
  EditorView,
  HighlightStyle,
  StateEffect,
  StateField,
  StreamLanguage,
  syntaxHighlighting,
  tags,
} from "../../vendor/codemirror.js";

const KEYWORDS = new RegExp(
  `^(?:${`and begin between by commit conflict create default delete do duplicate for from if in index insert into
    key limit lock locked mode not nothing nowait null on or order primary returning rollback select set share skip
    start table then transaction unique update values where`.replace(/\s+/g, "|")})$`,
  "i",
);

/** Only shades the text. The core decides what the text means. */
const SQL = StreamLanguage.define({
  token(stream) {
    if (stream.sol() && stream.match(/^\s*\w+:(?![:=])/)) return "labelName";
    if (stream.match(/^--.*/)) return "comment";
    if (stream.match(/^\w+/)) return KEYWORDS.test(stream.current()) ? "keyword" : null;
    if (!stream.match(/^'[^']*'?/)) stream.next();
    return null;
  },
});

const SHADES = HighlightStyle.define([
  { tag: tags.labelName, fontWeight: "700" },
  { tag: tags.keyword, color: "var(--soft)" },
  { tag: tags.comment, color: "var(--soft)", fontStyle: "italic" },
]);

/**
 * The editor effect that sets the line of the current step: a line number, or zero for none.
 * @type {ReturnType<typeof StateEffect.define<number>>}
 */
const setPresentLine = StateEffect.define();

const presentLine = StateField.define({
  create: () => Decoration.none,
  update(marks, { changes, effects, state: { doc } }) {
    const line = effects.find((effect) => effect.is(setPresentLine))?.value;
    if (line === undefined) return marks.map(changes);
    if (line < 1 || line > doc.lines) return Decoration.none;
    return Decoration.set(Decoration.line({ class: "cm-present" }).range(doc.line(line).from));
  },
  provide: (field) => EditorView.decorations.from(field),
});

const THEME = EditorView.theme({
  ".cm-line.cm-present": { background: "var(--mark)", boxShadow: "inset 3px 0 var(--client)" },
});

export class SqlEditor extends CodeEditor {
  /** @param {HTMLElement} host @param {() => void} onInput */
  constructor(host, onInput) {
    super(host, onInput, [SQL, syntaxHighlighting(SHADES), presentLine, THEME]);
  }

  /** @param {number} line from 1; 0 for none */
  markPresent(line) {
    this.view.dispatch({ effects: setPresentLine.of(line) });
  }
}
