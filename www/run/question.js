// The question in a note, as in `note n1 crashes. @ask: Who leads next? @answer: n3.`

import { pick } from "../i18n/i18n.js";

/**
 * @param {import("../core/types.js").Words | null | undefined} note
 * @param {"en" | "zh"} language
 * @returns {{question: string, answer: string} | null}
 */
export function questionOf(note, language) {
  const whole = ` ${note?.[language] ?? note?.en ?? note?.zh}`;
  const [question, answer] = [" @ask: ", " @answer: "].map((label) => pick("en", { en: whole.split(label)[1] }));
  return question ? { question, answer } : null;
}
