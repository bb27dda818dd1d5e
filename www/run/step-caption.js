// The caption of one step, as a paused page and an exported picture show it.

import { withNames } from "../core/node-names.js";
import { addWords } from "../i18n/i18n.js";
import english from "../locale/en.caption.js";
import { authorText } from "./notes.js";
import { headlineOf } from "./reason.js";
import { withRuleNames } from "./rule-names.js";

/**
 * @import { Note, Playground } from "../core/types.js"
 * @import { CaptionContent } from "./caption.js"
 * @typedef {Pick<import("./run.js").Run, "playground" | "frame" | "about" | "descriptor" | "note">} Source
 * @typedef {Pick<import("./page.js").Page, "words" | "t">} Texts
 */

addWords(english, () => import("../locale/zh.caption.js"));

/** Chinese punctuation includes its own space. @param {(string | undefined)[]} sentences */
export const joinSentences = (sentences) => sentences.filter(Boolean).join(" ").replaceAll("。 ", "。");

/**
 * A sentence's pattern: its text without numbers, nodes and clients. Sentences that differ only in those share a
 * pattern.
 * @param {string} text
 */
const patternOf = (text) => text.replace(/n\d+( ?(,|and|[–，、和]) ?n\d+)*|\d+|\b[A-Z]\b/g, "#");

/**
 * The core's sentence about a step. Null at step 0, and if the core's module `sentence` could not be fetched.
 * @param {Playground} playground @param {number} index
 */
function sentenceAt(playground, index) {
  try {
    return playground.sentence(index);
  } catch (error) {
    if (Object(error).kind === "part") return null;
    throw error;
  }
}

/**
 * The core's sentence for the step that led to `index`. After a violation, the headline says what went wrong, and the
 * step's sentence becomes the aside.
 * @type {(source: Source, texts: Texts, index: number) => CaptionContent}
 */
export function sentenceCaption({ playground, descriptor, frame }, texts, index) {
  const sentence = sentenceAt(playground, index);
  if (!sentence) return { text: frame.last.text };
  const named = (/** @type {string | null} */ text) => withRuleNames(withNames(playground, text ?? ""), descriptor);
  // There is room for one rule. The Rules panel marks all rules of a step.
  const rule = sentence.rules.find(({ isMissed }) => isMissed) ?? sentence.rules.at(0);
  const step = {
    text: named(sentence.text),
    marked: named(sentence.marked),
    pattern: sentence.isSignificant ? patternOf(sentence.text) : undefined,
    isWait: sentence.isWait,
    changes: sentence.changes.map((change) => ({ id: change.id, old: named(change.old), new: named(change.new) })),
  };
  if (!sentence.violation) return { ...step, rule: rule && citation(rule, descriptor, texts) };
  const violated = frame.checks.find((check) => check.violated?.index === index)?.violated;
  /** @type {Parameters<typeof headlineOf>[0]} */
  const page = { t: (key, values) => texts.t(key, values), withNames: (view) => withNames(playground, view) };
  const text = headlineOf(page, violated) || named(sentence.violation);
  return { ...step, text, marked: "", aside: step.text, mood: "bad" };
}

/** @param {{id: string, isMissed: boolean}} rule @param {Source["descriptor"]} descriptor @param {Texts} texts */
function citation({ id, isMissed }, descriptor, texts) {
  const text = descriptor.rules.find((rule) => rule.id === id)?.text;
  return text ? { id, isMissed, text: texts.t(isMissed ? "caption.missedRule" : "caption.rule", { text }) } : undefined;
}

/** A note may be false after its own step, so its heading names that step. @param {Note | null} note @param {Texts} texts */
export function noteHeading(note, texts) {
  const text = texts.words(note);
  return note && text ? texts.t("caption.note", { index: note.index, text }) : "";
}

/** @type {(source: Source, texts: Texts) => CaptionContent} */
export function stepCaption(source, texts) {
  const text = authorText(source, texts);
  if (text) return { text };
  const step = sentenceCaption(source, texts, source.frame.cursor.index);
  // A picture has no line below its caption.
  return { ...step, text: joinSentences([step.aside, step.text]), heading: noteHeading(source.note, texts) };
}
