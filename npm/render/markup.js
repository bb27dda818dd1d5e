// Writes elements and pictures into Markdown, in a form that is valid both as CommonMark with HTML and as MDX.

import { blockAttributes } from "../../www/embed/block.js";

/**
 * @import { DocumentRun } from "../../crates/web/types/render.js"
 * @typedef {{start: number, end: number, text: string}} Edit offsets count UTF-16 units
 *
 * @typedef {object} Poster
 * @property {string} alt
 * @property {string} source a URL without spaces or quotation marks
 * @property {string} [narrow] the same for the drawing for phones
 * @property {string} [link]
 *
 * @typedef {object} Context
 * @property {string} original the document
 * @property {string} before the converted document up to the run
 * @property {boolean} isMdx
 */

const ELEMENT = "consensus-playground";
const PHONE = "(max-width: 620px)";

/** The start of a line inside quotations and list items. */
const MARGIN = /^(?:[\s>]|(?:[-+*]|\d+[.)])(?=\s))*/;
/** The two starts of an HTML block that lasts until an empty line (CommonMark 0.31, section 4.6, kinds 6 and 7). */
const BLOCK_NAMES = `address article aside base basefont blockquote body caption center col colgroup dd details dialog
  dir div dl dt fieldset figcaption figure footer form frame frameset h[1-6] head header hr html iframe legend li link
  main menu menuitem nav noframes ol optgroup option p param search section summary table tbody td tfoot th thead title
  tr track ul`;
const BLOCK_TAG = new RegExp(`^</?(${BLOCK_NAMES.replaceAll(/\s+/g, "|")})([\\s>/]|$)`, "i");
const LONE_TAG = /^<\/?[a-z](?:"[^"]*"|'[^']*'|[^>"'])*>\s*$/i;

/**
 * Escapes a character as an HTML entity. Unlike backslash escapes, entities mean the same in every Markdown dialect,
 * and in templates and formulas.
 */
export const entity = (/** @type {string} */ character) => `&#${character.codePointAt(0)};`;

/** @param {Record<string, string | undefined>} attributes */
const attributeList = (attributes) =>
  Object.entries(attributes)
    .filter(([, value]) => value !== undefined)
    .map(
      ([name, value]) => ` ${name}="${value.replaceAll("\r\n", "\n").replaceAll(/[\n\r\t\\`[\]<>&|${}"]/g, entity)}"`,
    )
    .join("");

/**
 * Encodes an SVG as a text data URL. Unlike base64, this compresses as well as the SVG itself.
 * @param {string} svg
 */
export const dataUrl = (svg) =>
  `data:image/svg+xml,${svg
    .trim()
    .replaceAll(">\n<", "><")
    .replaceAll(/[\s%#\\`[\]<>&|${}"]/g, encodeURIComponent)}`;

/** True if the author has given an element an image. @param {DocumentRun} run @param {string} original */
export const hasPoster = ({ isElement, posterAt, end }, original) =>
  isElement && (posterAt === null || original.slice(posterAt, end).includes("!["));

/** A Markdown image in place of a run. @param {DocumentRun} run @param {Poster} poster @returns {Edit} */
export const asImage = ({ start, end, padding }, poster) => ({ start, end, text: padding.join(markdownImage(poster)) });

/**
 * Turns a block into an element without a poster, or adds attributes to an element.
 * @param {DocumentRun} run
 * @param {Record<string, string | undefined>} attributes
 * @returns {Edit[]}
 */
export function asElement({ start, end, isElement, isBlock, padding, subject }, attributes) {
  const afterName = start + `<${ELEMENT}`.length;
  if (isElement) return [{ start: afterName, end: afterName, text: attributeList(attributes) }];
  if (!isBlock) return [];
  const list = attributeList({ ...blockAttributes(subject.value), ...attributes });
  return [{ start, end, text: padding.join(`<${ELEMENT}${list}></${ELEMENT}>`) }];
}

/**
 * Turns a block into an element with a poster, puts a poster into an element, or replaces a frame by its picture.
 * @param {DocumentRun} run
 * @param {Poster} poster
 * @param {Record<string, string | undefined>} attributes to add to the element
 * @param {Context} context
 * @returns {Edit[]}
 */
export function withPoster(run, poster, attributes, context) {
  if (run.isElement) return fillElement(run, poster, attributes, context);
  const { start, end, isBlock, isHtml, padding, subject } = run;
  // The replacement of a fenced block is padded so that it becomes a Markdown paragraph even directly below a tag. So
  // only a run written as HTML can be inside an HTML block.
  const isInHtml = isHtml && isInHtmlBlock(context);
  let text = imageOf(poster, isInHtml);
  if (isBlock) {
    const list = attributeList({ ...blockAttributes(subject.value), ...attributes });
    text = wrapperOf(text, context).join(`<${ELEMENT}${list}>${text}</${ELEMENT}>`);
  }
  return [{ start, end, text: isInHtml ? text : padding.join(text) }];
}

/**
 * Inserts a poster and further attributes into an existing element, keeping the author's attributes and content.
 * @type {typeof withPoster}
 */
function fillElement({ start, posterAt, end }, poster, attributes, context) {
  const { original, before } = context;
  const [tag, rest] = [original.slice(start, posterAt), original.slice(posterAt, end)];
  const content = rest.slice(0, Math.max(0, rest.lastIndexOf("</")));
  const tagEnd = { start: posterAt - (!rest && tag.endsWith("/>") ? 2 : 1), end: posterAt };
  const added = `${attributeList(attributes)}>`;
  // A tag alone on its line opens an HTML block, so an empty element is joined into one line.
  const isEmpty = isBlank(content);
  if (isEmpty || !content.includes("\n")) {
    const image = imageOf(poster, isInHtmlBlock(context));
    const [opening, closing] = wrapperOf(image, context);
    const first = { start, end: start + 1, text: `${opening}<` };
    if (isEmpty) return [first, { ...tagEnd, end, text: `${added}${image}</${ELEMENT}>${closing}` }];
    return [first, { ...tagEnd, text: added + image }, { start: end - 1, end, text: `>${closing}` }];
  }
  // MDX refuses text after a start tag if the end tag has a line of its own.
  const [lineBreak = ""] = /^[ \t]*\r?\n/.exec(content) ?? [];
  const indent = lineBreak && lineBreak + MARGIN.exec(lastLine(before))[0].replaceAll(/[^>\t]/g, " ");
  const isInHtml = isInHtmlBlock({ ...context, before: before + tag + indent });
  return [{ ...tagEnd, text: added + indent + imageOf(poster, isInHtml) }];
}

/** @param {string} text */
const isBlank = (text) => /^[\s>]*$/.test(text);

/** @param {string} text */
const lastLine = (text) => text.slice(text.lastIndexOf("\n") + 1);

/**
 * The tags around an element. VitePress parses no Markdown in a line that starts with an unknown tag.
 * @param {string} image
 * @param {Context} context
 */
const wrapperOf = (image, { before }) =>
  image.startsWith("<") || lastLine(before).replace(MARGIN, "") ? ["", ""] : ["<span>", "</span>"];

/** True if Markdown is not parsed after the text so far. @param {Context} context */
function isInHtmlBlock({ before, isMdx }) {
  if (isMdx) return false;
  const lines = before.split("\n");
  const first = lines.slice(0, -1).findLastIndex(isBlank) + 1;
  const texts = lines.slice(first).map((line) => line.replace(MARGIN, ""));
  return texts.some((text) => BLOCK_TAG.test(text)) || texts.slice(0, -1).some((text) => LONE_TAG.test(text));
}

/**
 * The markup for a poster. Markdown is preferred to HTML where possible, because a site's bundler follows only Markdown
 * images.
 * @param {Poster} poster @param {boolean} isInHtml
 */
const imageOf = (poster, isInHtml) => (isInHtml || poster.narrow ? htmlImage(poster) : markdownImage(poster));

/** @param {string} alt */
const oneLine = (alt) => alt.replaceAll(/[\s\p{Cc}]+/gu, " ");

/** @param {string} url */
const destination = (url) => `(${url.replaceAll("(", "%28").replaceAll(")", "%29")})`;

/** @param {Poster} poster */
function markdownImage({ alt, source, link }) {
  const image = `![${oneLine(alt).replaceAll(/[\\`*_[\]<>&|~${}"]/g, entity)}]${destination(source)}`;
  return link ? `[${image}]${destination(link)}` : image;
}

/** @param {Poster} poster */
function htmlImage({ alt, source, narrow, link }) {
  // MDX takes no text as a style, so the width keeps the image inside a narrow page.
  const image = `<img${attributeList({ src: source, alt: oneLine(alt), width: "100%" })} />`;
  const picture = narrow
    ? `<picture><source${attributeList({ media: PHONE, srcset: narrow })} />${image}</picture>`
    : image;
  return link ? `<a${attributeList({ href: link })}>${picture}</a>` : picture;
}
