// The words of rows and lines, which come with their drawing code.

import { addWords, fetchWords } from "../i18n/i18n.js";
import words from "../locale/en.rows.js";

addWords(words, () => import("../locale/zh.rows.js"));

/** The stages that have asked for them. @type {WeakSet<object>} */
const served = new WeakSet();

/**
 * The words in a scene's language. A stage is drawn again when they have arrived.
 * @param {import("./scene.js").Scene} scene
 */
export function wordsOf({ stage, look }) {
  if (stage && !served.has(stage)) {
    served.add(stage);
    const redraw = () => stage.page.invalidate();
    fetchWords(stage.page.language).then(redraw, redraw);
  }
  return look.words.t;
}
