// The command's arguments.

import { extname } from "node:path";
import { readAttributes } from "../../www/embed/attributes.js";
import { encodingOf } from "../../www/lib/file-text.js";
import expectations from "../../www/locale/en.embed.js";
import { readArguments } from "../command.js";
import { InputError } from "./errors.js";

/**
 * @typedef {ReturnType<typeof readOptions>} Options
 * @typedef {Record<string, string | undefined>} Attributes
 * @typedef {ReturnType<typeof readLook>} Look
 */

const USAGE = `Draws a run as SVG, PNG or PDF, or the runs of a Markdown file.

Usage: npx consensus-playground render INPUT -o FILE [OPTIONS]

  INPUT                A built-in name, a link, a file, or - for standard input
  -o, --output FILE    .svg, .png or .pdf, or .md for a Markdown file
      --at STEP        A step, or a time such as 300ms [default: the title's]
      --view VIEW      figure, circle, lanes or table [default: the input's own]
      --lang LANG      en or zh [default: en]
      --theme THEME    light, dark, or auto for an SVG [default: light]
      --width PIXELS   From 320 to 4000 [default: 800; slides: 1280]
      --height PIXELS  From 200 to 2000 [default: what the figure needs]
      --animate        Writes an SVG that plays without scripts
      --slides         Writes a PDF page, or a numbered picture, for each note
      --module FILE    A WebAssembly module that the run names
      --encoding NAME  Of a file that is not UTF-8, such as gbk or windows-1252
      --font FILE      A font for PNG and PDF, used before the installed ones
      --format FORMAT  Of a Markdown file's pictures: svg, png or pdf
      --site URL       The playground that a Markdown file's pictures link to
  -h, --help           Prints this help

Examples:
  npx consensus-playground render raft/figure-8 -o figure.svg
  npx consensus-playground render raft/figure-8 --slides -o talk.pdf`;

const FORMATS = ["svg", "png", "pdf"];
const MARKDOWN = ["md", "markdown", "mdx", "qmd"];
export const WIDTH = { least: 320, most: 4000, picture: 800, slide: 1280 };
/** The options that are attributes of the element. */
const LOOK = ["at", "view", "lang", "theme", "height"];
const TEXT = /** @type {const} */ ({ type: "string" });
const OPTIONS = /** @type {const} */ ({
  output: { ...TEXT, short: "o" },
  at: TEXT,
  view: TEXT,
  lang: TEXT,
  theme: TEXT,
  height: TEXT,
  width: TEXT,
  format: TEXT,
  site: TEXT,
  encoding: TEXT,
  module: { ...TEXT, multiple: true },
  font: { ...TEXT, multiple: true },
  animate: { type: "boolean" },
  slides: { type: "boolean" },
});

/** @type {(name: string, expected: string, found: string) => InputError} */
const unexpected = (name, expected, found) => new InputError(`${name}: expected ${expected}, found “${found}”`);

/** @param {string[]} words */
export function readOptions(words) {
  const { values, positionals } = readArguments(words, OPTIONS, USAGE);
  const { output, animate, slides, module: modules = [], font: fonts = [] } = values;
  if (positionals.length !== 1) throw new InputError(`expected one INPUT, found ${positionals.length} (try --help)`);
  if (!output) throw new InputError("expected -o FILE, such as -o figure.svg (try --help)");
  for (const [name, value] of Object.entries(values))
    if (String(value).trim() === "") throw unexpected(`--${name}`, "a value", "");
  const extension = extname(output).slice(1).toLowerCase();
  const isDocument = MARKDOWN.includes(extension);
  if (!isDocument && !FORMATS.includes(extension)) throw unexpected("-o", "a .svg, .png, .pdf or .md file", output);
  const format = isDocument ? (values.format ?? "svg") : extension;
  if (!FORMATS.includes(format)) throw unexpected("--format", "svg, png or pdf", format);
  refuseInapplicable(values, format, isDocument);
  /** @type {Attributes} */
  const attributes = Object.fromEntries(Object.entries(values).filter(([name]) => LOOK.includes(name)));
  if (readLook(attributes, "--").theme === "auto" && format !== "svg")
    throw unexpected("--theme", `light or dark for a ${format.toUpperCase()}, whose colours are fixed`, "auto");
  const width = readWidth(values.width ?? String(slides ? WIDTH.slide : WIDTH.picture));
  const site = values.site === undefined ? null : readSite(values.site);
  return {
    input: positionals[0],
    output,
    isDocument,
    format,
    attributes,
    width,
    site,
    encoding: readEncoding(values.encoding),
    animate,
    slides,
    modules,
    fonts,
  };
}

/** @param {Record<string, unknown>} values @param {string} format @param {boolean} isDocument */
function refuseInapplicable(values, format, isDocument) {
  /** @type {[unknown, string[], string][]} */
  const rules = [
    [isDocument, ["at", "slides"], "applies to one run, not to a Markdown file"],
    [!isDocument, ["format", "site"], "applies only to a Markdown file"],
    [values.slides, ["at", "animate", "height"], "cannot be used with --slides"],
    [format !== "svg", ["animate"], "applies only to SVG"],
    [format === "svg", ["font"], "applies only to PNG and PDF; an SVG uses its reader's fonts"],
  ];
  for (const [applies, names, why] of rules) {
    const name = applies && names.find((one) => one in values);
    if (name) throw new InputError(`--${name} ${why}`);
  }
}

/** Reads attributes as the element does, but refuses a wrong one. @param {Attributes} attributes */
export function readLook(attributes, prefix = "") {
  const { at, view, table, language, theme, height, diagnostics } = readAttributes(
    (name) => attributes[name] ?? null,
    "en",
  );
  const wrong = diagnostics.find(({ name }) => LOOK.includes(name));
  if (wrong) throw unexpected(prefix + wrong.name, Object(expectations)[wrong.expected], wrong.found);
  // An element follows the reader's light or dark theme by default, but a picture is light unless a theme is given.
  return { at, view, table, language, theme: attributes.theme?.trim() ? theme : "light", height: height ?? undefined };
}

/** @param {string} text */
function readWidth(text) {
  const width = Number(/^(\d+)(px)?$/.exec(text)?.[1]);
  if (width >= WIDTH.least && width <= WIDTH.most) return width;
  throw unexpected("--width", `${WIDTH.least} to ${WIDTH.most} pixels`, text);
}

/** @param {string} [label] */
function readEncoding(label) {
  try {
    return label && encodingOf(label);
  } catch {
    const expected = "an encoding such as gbk, big5, shift_jis, euc-kr, windows-1251, windows-1252 or utf-16le";
    throw unexpected("--encoding", expected, String(label));
  }
}

/** @param {string} text */
function readSite(text) {
  if (/^https?:\/\/[^?#]+$/.test(text) && URL.canParse(text)) return new URL(text.replace(/(\/|\/index\.html)?$/, "/"));
  throw unexpected("--site", "an address such as https://example.org/playground/", text);
}
