// The text of a file that the user opens, on any page.

import { addWords, fetchWords } from "../i18n/i18n.js";
import { decode } from "../lib/file-text.js";
import english from "../locale/en.files.js";
import { askForEncoding } from "./encoding-dialog.js";

addWords(english, () => import("../locale/zh.files.js"));

/**
 * Asks for the encoding of a file that is not UTF-8.
 * @param {Pick<import("./page.js").Page, "language" | "t">} page
 * @param {File} file
 * @param {{mayBeCut?: boolean}} [options] `mayBeCut` accepts half a character at the end
 * @returns {Promise<string | null>} null if the user chose no encoding
 * @throws {Error} in the page's language, for damaged Unicode and binary data
 */
export async function readText(page, file, options) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const { text, damage } = decode(bytes, options);
  if (!damage) return text;
  await fetchWords(page.language).catch(() => {});
  if (damage.cause !== "unknown")
    throw new Error(page.t(damage.cause === "binary" ? "file.binary" : "file.damaged", damage));
  return askForEncoding(page, file.name, damage, (chosen) => decode(bytes, { ...options, chosen }));
}
