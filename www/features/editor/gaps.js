// The gaps of a task in the editor: they are marked, and a student can type only there. This is a convenience; the
// core checks the rest of the text by its checksum.

import { taskMarks } from "../../../pkg/consensus_playground.js";
import { callCore } from "../../core/engine.js";
import { Decoration, EditorState, EditorView, indentService } from "../../vendor/codemirror.js";

const MARK = Decoration.line({ class: "cm-task-gap" });
/** @type {ReturnType<typeof taskMarks>} */
const NO_MARKS = { isTask: false, checksum: null, gaps: [] };

/** The editor is empty until its part of the core has arrived. @param {string} text */
const marksOf = (text) => (text ? callCore(() => taskMarks(text)) : NO_MARKS);

/** @param {string} text */
export const isTask = (text) => marksOf(text).isTask;
/**
 * Returns the checksum that identifies which task a students' version belongs to.
 * @param {string} text
 */
export const checksumOf = (text) => marksOf(text).checksum ?? undefined;
/** True for the students' version of a task. @param {string} text */
export const isHandout = (text) => checksumOf(text) !== undefined;

/** The ranges between the lines that mark gaps. @param {string} text */
export const gapsIn = (text) => marksOf(text).gaps.map(([from, to]) => ({ from, to }));

export const markedGaps = EditorView.decorations.compute(["doc"], ({ doc }) => {
  const marks = [];
  for (const { from, to } of gapsIn(doc.toString()))
    for (let at = from; at <= to; at = doc.lineAt(at).to + 1) marks.push(MARK.range(at));
  return Decoration.set(marks);
});

/** A line after `pass` keeps its indentation. Python's mode would end the block, and with it leave the gap. */
export const indentAfterPass = indentService.of(({ state, simulatedBreak }, at) =>
  simulatedBreak === at ? /^( *)pass$/.exec(state.doc.lineAt(at).text)?.[1].length : undefined,
);

/** Refuses changes outside the gaps. @param {() => void} onRefusal */
export function onlyInGaps(onRefusal) {
  return EditorState.transactionFilter.of((transaction) => {
    const gaps = gapsIn(transaction.startState.doc.toString());
    let isInside = true;
    transaction.changes.iterChangedRanges((start, end) => {
      isInside &&= gaps.some(({ from, to }) => from <= start && end <= to);
    });
    if (!isInside) onRefusal();
    return isInside ? transaction : [];
  });
}

/**
 * Returns the editor changes that mark the selected lines as a task's solution.
 * @param {EditorState} state
 */
export function hiding({ doc, selection: { main } }) {
  const [first, last] = [doc.lineAt(main.from), doc.lineAt(main.to - 1)];
  const indent = /^ *(?=\S)/m.exec(doc.sliceString(first.from, last.to))?.[0] ?? "";
  return [
    { from: first.from, insert: `${indent}#: solution\n` },
    { from: last.to, insert: `\n${indent}#: end` },
  ];
}
