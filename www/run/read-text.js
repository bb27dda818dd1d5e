// The text of a file that the user opens, on any page.

import { addWords, fetchWords } from "../i18n/i18n.js";
import { decode } from "../lib/file-text.js";
import english from "../locale/en.files.js";

addWords(english, () => import("../locale/zh.files.js"));

/**
 * A guessed encoding is named in a toast.
 * @param {Pick<import("./page.js").Page, "language" | "t" | "toast">} page
 * @param {File} file
 * @param {{mayBeCut?: boolean}} [options] `mayBeCut` accepts half a character at the end
 * @throws {Error} in the page's language, for damaged text and binary data
 */
export async function readText(page, file, options) {
  const { text, guess, damage } = decode(new Uint8Array(await file.arrayBuffer()), options);
  if (damage || guess) await fetchWords(page.language).catch(() => {});
  if (damage) {
    const { line, column, isBinary } = damage;
    throw new Error(page.t(isBinary ? "file.binary" : "file.damaged", { line, column }));
  }
  // Opening a run clears the toasts that only inform.
  if (guess) page.toast(page.t("file.guessed", { name: file.name, encoding: guess }), "bad");
  return text;
}
