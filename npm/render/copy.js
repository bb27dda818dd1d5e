// The files that the command writes for a Markdown file: its pictures, and a signed copy in the same encoding.

import { basename } from "node:path";
import { decode } from "../../www/lib/file-text.js";
import { SITE } from "../../www/lib/root.js";
import { warn } from "./errors.js";
import { convertMarkdown } from "./markdown.js";
import { entity } from "./markup.js";
import { numbered } from "./output.js";
import { documentSignature } from "./signature.js";

/**
 * @import { Markdown } from "./input.js"
 * @import { Edit } from "./markup.js"
 */

const LOCAL_SITE = "http://127.0.0.1:8080/";
const CHARACTER_BYTES_MAX = 4;

/**
 * @param {Markdown} markdown
 * @param {import("./options.js").Options} options
 * @returns {Promise<import("./output.js").OutputFile[]>}
 */
export async function copyWithPictures(markdown, options) {
  const { input, output, format } = options;
  const site = options.site ?? SITE ?? LOCAL_SITE;
  const { edits, pictures } = await convertMarkdown(markdown.text, {
    ...options,
    path: input,
    site,
    isMdx: /\.mdx$/i.test(output),
    pictureName: (number) => basename(numbered(output, number, format)),
  });
  if (pictures.length === 0) warn(`${input} has no \`consensus\` block, element or frame that needs a picture`);
  else if (site === LOCAL_SITE) warn(`the pictures link to ${site}; name a public playground with \`--site URL\``);
  const files = pictures.map(({ content }, index) => ({ path: numbered(output, index + 1, format), content }));
  const copy = edited(markdown, edits);
  const signature = encoded(documentSignature(decode(copy, { chosen: options.encoding }).text), markdown.encoding);
  return [...files, { path: output, content: Buffer.concat([copy, signature]), isDocument: true }];
}

/** Applies edits to the file's own bytes, so that its encoding stays. @param {Markdown} markdown @param {Edit[]} edits */
function edited({ bytes, encoding }, edits) {
  const decoder = new TextDecoder(encoding);
  let [offset, units] = [0, 0];
  const offsetOf = (/** @type {number} */ wanted) => {
    while (units < wanted && offset < bytes.length) {
      const count = Math.max(1, wanted - units - CHARACTER_BYTES_MAX);
      units += decoder.decode(bytes.subarray(offset, (offset += count)), { stream: true }).length;
    }
    return offset;
  };
  const asciiBytes = encoded(" ", encoding).length;
  const parts = [];
  let kept = 0;
  for (const { start, end, text } of edits) {
    // An edit starts at an ASCII character. Counting back from that character's end keeps any byte-order mark before
    // it.
    const from = offsetOf(start + 1) - asciiBytes;
    parts.push(bytes.subarray(kept, from), encoded(text, encoding));
    kept = offsetOf(end);
  }
  return Buffer.concat([...parts, bytes.subarray(kept)]);
}

/** @param {string} text @param {string} encoding */
function encoded(text, encoding) {
  if (encoding === "utf-16le") return Buffer.from(text, "utf16le");
  if (encoding === "utf-16be") return Buffer.from(text, "utf16le").swap16();
  return Buffer.from(encoding === "utf-8" ? text : text.replaceAll(/\P{ASCII}/gu, entity));
}
