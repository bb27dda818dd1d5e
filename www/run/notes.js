// The author's text of a step, and the time that a caption takes to read.

/** @param {string} text @param {string} language Chinese says more per character */
export const readingMs = (text, language) => Math.min(4500, 700 + text.length * (language === "zh" ? 68 : 26));

/**
 * The author's text for exactly one step: its note, or the summary of a run that has not begun.
 * @param {Pick<import("./run.js").Run, "frame" | "about" | "note">} run
 * @param {Pick<import("./page.js").Page, "words">} page
 */
export function authorText({ frame, about, note }, page, index = frame.cursor.index) {
  return page.words(note?.index === index ? note : index ? null : about.about);
}
