// The copy of a Markdown file in which each run is a picture.

import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { escapeText } from "../../www/drawing/backends/svg.js";
import { decodeAs } from "../../www/lib/file-text.js";
import { SITE } from "../../www/lib/root.js";
import { InputError, located, warn } from "./errors.js";
import { draw } from "./formats.js";
import { readModule } from "./input.js";
import { numbered } from "./output.js";
import { documentSignature } from "./signature.js";

/**
 * @import { DocumentRun } from "../../src/page/render.js"
 * @import { Markdown } from "./input.js"
 * @typedef {{start: number, end: number, text: string}} Edit offsets count UTF-16 units
 */

const LOCAL_SITE = "http://127.0.0.1:8080/";
const CHARACTER_BYTES_MAX = 4;

/**
 * @param {Markdown} markdown
 * @param {import("./options.js").Options} options
 * @param {import("./formats.js").Format} format
 * @returns {Promise<import("./output.js").OutputFile[]>}
 */
export async function copyWithPictures(markdown, options, format) {
  const { input, output } = options;
  const site = options.site ?? SITE ?? LOCAL_SITE;
  // PDF is for LaTeX, whose converters drop HTML.
  const keepsHtml = options.format !== "pdf";
  const isMdx = [input, output].some((path) => /\.mdx$/i.test(path));
  const original = markdown.text;
  const runs = markdown.document.filter((run) => !(keepsHtml && run.isElement && run.posterAt === null));
  const [files, edits, errors] = [[], [], []];
  for (const [index, run] of runs.entries()) {
    const place = (/** @type {number | null | undefined} */ line) =>
      `${input}:${run.line + ((run.isBlock && line) || 0)}`;
    try {
      await located(place, () => addOwnModule(run, input));
      const { contents, alt, address } = await located(place, () => draw(run.subject, options, format));
      const path = numbered(output, index + 1, options.format);
      files.push({ path, content: contents[0] });
      edits.push(
        editOf(run, { alt, file: basename(path), link: new URL(address, site).href }, { original, keepsHtml, isMdx }),
      );
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      errors.push(error.message);
    }
  }
  if (errors.length > 0) throw new InputError(errors.join("\nerror: "));
  if (runs.length === 0) warn(`${input} has no \`consensus\` block, element or frame that needs a picture`);
  else if (site === LOCAL_SITE) warn(`the pictures link to ${site}; name a public playground with \`--site URL\``);
  const copy = edited(markdown, edits);
  const signature = encoded(documentSignature(decodeAs(copy, markdown.encoding)), markdown.encoding);
  return [...files, { path: output, content: Buffer.concat([copy, signature]), isDocument: true }];
}

/** Reads the file that an element's `module` names, if it lies beside the document. @param {DocumentRun} run @param {string} input */
async function addOwnModule({ subject }, input) {
  const { module } = Object.fromEntries(subject.options);
  const path = module && join(dirname(input), module);
  if (path && existsSync(path)) await readModule(path);
}

const entity = (/** @type {string} */ character) => `&#${character.codePointAt(0)};`;

/**
 * @param {DocumentRun} run
 * @param {Record<"alt" | "file" | "link", string>} image
 * @param {{original: string, keepsHtml: boolean, isMdx: boolean}} document
 * @returns {Edit}
 */
function editOf({ start, end, posterAt, isHtml, padding }, { alt, file, link }, { original, keepsHtml, isMdx }) {
  const line = alt.replaceAll(/[\s\p{Cc}]+/gu, " ");
  const [source, target] = [encodeURIComponent(file), link].map((url) =>
    url.replaceAll("(", "%28").replaceAll(")", "%29"),
  );
  if (!isHtml || !keepsHtml) {
    // Unlike backslashes, entities mean the same in every dialect, and in templates and formulas.
    const text = line.replaceAll(/[\\`*_[\]<>&|~${}"]/g, entity);
    return { start, end, text: padding.join(`[![${text}](${source})](${target})`) };
  }
  const text = escapeText(line).replaceAll(/[`|{}]/g, entity);
  // MDX takes no text as a style.
  const fit = isMdx ? "" : ' style="max-width: 100%"';
  const html = `<a href="${escapeText(target)}"><img src="${source}" alt="${text}"${fit} /></a>`;
  if (posterAt === end && original.endsWith("/>", end))
    return { start: end - "/>".length, end, text: `>${html}</consensus-playground>` };
  return { start: posterAt ?? start, end: posterAt ?? end, text: html };
}

/** Applies edits to the file's own bytes, so that its encoding and any damaged bytes stay. @param {Markdown} markdown @param {Edit[]} edits */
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
    // Markup starts with ASCII. Counting back from there keeps a byte-order mark or a damaged byte before it.
    const from = start === end ? offsetOf(start) : offsetOf(start + 1) - asciiBytes;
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
