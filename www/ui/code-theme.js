// The editor's styles, in the page's light, dark and forced colours.

import { EditorView } from "../vendor/codemirror.js";

const MONO = "ui-monospace, SFMono-Regular, Menlo, Consolas, monospace";
const WASH = "color-mix(in srgb, var(--line) 32%, transparent)";

/** The deepest indentation that a wrapped line keeps. */
export const INDENT_MAX = 20;
const hanging = Object.fromEntries(
  Array.from({ length: INDENT_MAX + 1 }, (_, blanks) => [
    `.cm-line.indent-${blanks}`,
    { paddingLeft: `calc(6px + ${blanks + 2}ch)`, textIndent: `-${blanks + 2}ch` },
  ]),
);

export const THEME = EditorView.theme({
  ...hanging,
  "&": { height: "100%", color: "var(--ink)", backgroundColor: "var(--panel)", fontSize: "12.5px" },
  // The host element draws the focus ring, because here the line numbers would cover it.
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: MONO, lineHeight: "18px", overscrollBehavior: "contain" },
  ".cm-content": { caretColor: "var(--ink)", padding: "8px 0" },
  ".cm-line": { padding: "0 12px 0 6px" },
  ".cm-gutters": { border: "0", color: "var(--soft)", backgroundColor: "var(--panel)" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "38px", padding: "0 8px 0 4px" },
  ".cm-activeLine, .cm-activeLineGutter": { backgroundColor: WASH },
  "&.cm-focused .cm-matchingBracket": { backgroundColor: "transparent", outline: "1px solid var(--soft)" },
  "&.cm-focused .cm-nonmatchingBracket": { backgroundColor: "transparent", outline: "1px solid var(--bad)" },
  ".cm-line.cm-task-gap": { backgroundColor: "var(--mark)", boxShadow: "inset 3px 0 var(--client)" },
  ".cm-line.cm-reached": { boxShadow: "inset 3px 0 var(--append)" },
  ".cm-line.cm-unreached": {
    backgroundColor: "var(--t5)",
    boxShadow: "inset 3px 0 var(--client)",
    "--soft": "var(--ink)",
  },
  "[data-coverage]::after": {
    content: "attr(data-coverage)",
    float: "right",
    textIndent: "0",
    font: "650 12px/18px system-ui, sans-serif",
  },
  ".cm-counts :not(:empty)": { paddingRight: "5px", color: "var(--append)", fontWeight: "700", textAlign: "right" },
  ".cm-wrong": { textDecoration: "underline wavy var(--bad) 1.5px", textUnderlineOffset: "3px" },
  ".cm-figure": {
    display: "inline-block",
    minWidth: "24px",
    minHeight: "24px",
    border: "1px solid var(--line)",
    borderRadius: "5px",
    textAlign: "center",
    textIndent: "0",
    lineHeight: "22px",
  },
  ".cm-problem": {
    padding: "1px 12px 3px 6px",
    color: "var(--bad)",
    backgroundColor: WASH,
    font: "13px/18px system-ui, sans-serif",
    whiteSpace: "pre-wrap",
  },
  ".cm-tooltip": {
    border: "1px solid var(--line)",
    borderRadius: "8px",
    overflow: "hidden",
    color: "var(--ink)",
    backgroundColor: "var(--panel)",
    boxShadow: "0 6px 20px rgb(0 0 0 / 14%)",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: MONO, maxHeight: "12em" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { padding: "2px 8px", lineHeight: "18px" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]": {
    color: "var(--bg)",
    backgroundColor: "var(--accent)",
  },
  ".cm-completionMatchedText": { textDecoration: "none", fontWeight: "700" },
  ".cm-completionDetail": { marginLeft: "12px", fontStyle: "normal", opacity: "0.75" },
});
