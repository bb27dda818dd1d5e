// Marks our PNG, PDF and Markdown files, so that the command can tell them from the user's other files.

import { createHash } from "node:crypto";

export const CREATOR = "Consensus Playground";
/** A PNG chunk: length, type and content, and their CRC-32. */
const SOFTWARE = Buffer.concat([
  Buffer.from("0000001d", "hex"),
  Buffer.from("tEXtSoftware\0Consensus Playground"),
  Buffer.from("91f621d5", "hex"),
]);
const PNG_HEADER_BYTES = 33;

/** @param {Buffer} png */
export const signedPng = (png) =>
  Buffer.concat([png.subarray(0, PNG_HEADER_BYTES), SOFTWARE, png.subarray(PNG_HEADER_BYTES)]);

/** @param {Buffer} file */
export function isSigned(file) {
  if (file.indexOf(SOFTWARE) === PNG_HEADER_BYTES) return true;
  // Only the first object counts, because a paper that includes our figure repeats the mark further on.
  return file.subarray(0, file.indexOf("\nendobj") + 1).includes(`/Creator (${CREATOR})`);
}

const HASH_DIGITS = 12;

/**
 * The signature line for a Markdown text. It is an unused link definition, which, unlike an HTML comment, is valid in
 * MDX too.
 * @param {string} text
 */
function markOf(text) {
  // Carriage returns are left out of the hash, because git and editors change line ends.
  const hash = createHash("sha256").update(text.replaceAll("\r", "").trim()).digest("hex");
  return `[render-${hash.slice(0, HASH_DIGITS)}]: # "Written by consensus-playground render. Edit the source file."`;
}

/** The lines to append to the copy of a Markdown file. @param {string} text */
export function documentSignature(text) {
  const lines = `${text.endsWith("\n") ? "" : "\n"}\n${markOf(text)}\n`;
  return text.includes("\r\n") ? lines.replaceAll("\n", "\r\n") : lines;
}

/** @param {string} copy the text of a Markdown file */
export function isUneditedCopy(copy) {
  const text = copy.trimEnd();
  const lastLine = text.lastIndexOf("\n") + 1;
  return text.slice(lastLine) === markOf(text.slice(0, lastLine));
}
