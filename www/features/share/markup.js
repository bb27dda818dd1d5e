// Snippets to paste into documents: links, pictures and embedded runs, with everything that came
// from a scenario escaped for the language it is pasted into.

import { SITE } from "../../lib/root.js";
import { escapeText } from "../../drawing/backends/svg.js";

/** The default height of an embedded run. */
const HEIGHT = 440;
/** At this height the figure "Strong, weak, eventual" needs no scrolling. */
const BANDS_HEIGHT = 740;

/**
 * What an embed shows: a built-in scenario at a step, or a link that contains the whole run. It may instead be a script
 * of the figure "Strong, weak, eventual", or a comparison.
 * @typedef {{scenario?: string, at?: number | null, view?: string, consistency?: string, compare?: string, module?: string}} Source
 */

const SANDBOX = "allow-scripts allow-popups allow-popups-to-escape-sandbox";

/** False if the server is known to send no CORS header, without which no other origin can load its scripts. */
let sendsCors = true;
/** @type {Promise<void> | undefined} */
let learning;

/** Asks this page's server for its headers, on which `embedCodes` depends. */
export async function learnServer() {
  if (SITE?.origin !== globalThis.origin) return;
  await (learning ??= fetch(`${SITE}embed/`).then(
    ({ ok, headers }) => {
      if (ok) sendsCors = headers.get("access-control-allow-origin") === "*";
    },
    () => (learning = undefined),
  ));
}

/**
 * The two ways to embed a run. The first works on a page of any origin; one that `isLocal` works only on pages of the
 * playground's own server.
 * @param {Source} source
 * @param {string} title
 * @returns {{kind: "element" | "frame", markup: string, isLocal: boolean}[]}
 */
export function embedCodes(source, title) {
  const element = { kind: /** @type {const} */ ("element"), markup: elementMarkup(source), isLocal: !sendsCors };
  const frame = { kind: /** @type {const} */ ("frame"), markup: frameMarkup(source, title), isLocal: false };
  return sendsCors ? [element, frame] : [frame, element];
}

/**
 * Returns the base URL of the playground's site, or an empty string if this build knows no site that others can open.
 */
function site() {
  return SITE?.href ?? "";
}

/**
 * Escapes a text for every dialect of Markdown, including inline HTML. Each character that some dialect treats as
 * markup becomes a numeric character reference. Bidirectional control characters are removed, because they would also
 * reverse the surrounding document.
 * @param {string} text
 */
function inMarkdown(text) {
  const numbered = (/** @type {string} */ character) => `&#${character.codePointAt(0)};`;
  return text
    .replace(/[&<>"'`*_~^=|$@\\[\]{}]|:(?=\/\/)|(?<=www)\./gi, numbered)
    .replace(/[\u202a-\u202e\u2066-\u2069]/g, "");
}

/**
 * Escapes the parentheses in a URL, for use as the target of a Markdown link.
 * @param {string} url
 */
const inBrackets = (url) => url.replace(/[()]/g, (bracket) => (bracket === "(" ? "%28" : "%29"));

/** @param {string} title @param {string} url */
export function markdownLink(title, url) {
  return `[${inMarkdown(title)}](${inBrackets(url)})`;
}

/** @param {string} title @param {string} file the picture's, beside the document @param {string} url */
export function markdownPicture(title, file, url) {
  return `[![${inMarkdown(title)}](${file})](${inBrackets(url)})`;
}

/**
 * Returns the markup of the custom element, with the script that defines it. It uses a `<div>`, which documentation
 * generators leave unchanged.
 * @param {Source} source
 */
function elementMarkup({ scenario = "", at = null, view, consistency, compare, module }) {
  const [name, value] = subjectOf({ scenario, consistency, compare });
  const shown = `${name}="${escapeText(value)}"`;
  const moment = (at === null ? "" : ` at="${at}"`) + (isChosen(view) ? ` view="${view}"` : "");
  const file = module ? ` module="${escapeText(module)}"` : "";
  return (
    `<script type="module" src="${escapeText(site())}pkg/embed/auto.js"></script>\n` +
    `<div><consensus-playground ${shown}${file}${moment}></consensus-playground></div>`
  );
}

/**
 * @param {Source} source
 * @param {string} title
 */
function frameMarkup({ scenario = "", at = null, view, consistency, compare, module }, title) {
  const [name, value] = subjectOf({ scenario, consistency, compare });
  const isLink = /^[vc]\d+\./.test(value);
  const query = [
    !isLink && `${name}=${value}`,
    !isLink && at !== null && `at=${at}`,
    isChosen(view) && `view=${view}`,
    module && `module=${module}`,
  ]
    .filter(Boolean)
    .join("&");
  const place = (query && `?${query}`) + (isLink ? `#${value}` : "");
  // A sandboxed frame has no origin, so without CORS it must keep its own to get its scripts.
  const sandbox = sendsCors ? SANDBOX : `${SANDBOX} allow-same-origin`;
  return (
    `<iframe src="${escapeText(`${site()}embed/${place}`)}" title="${escapeText(title)}" width="100%" height="${name === "scenario" ? HEIGHT : BANDS_HEIGHT}"` +
    ` sandbox="${sandbox}"></iframe>`
  );
}

/** The attribute that names what is shown, and its value. @param {Source} source */
function subjectOf({ scenario = "", consistency, compare }) {
  if (compare) return ["compare", compare];
  return consistency ? ["consistency", consistency] : ["scenario", scenario];
}

/**
 * Returns true if the view is one that the user chose instead of the protocol's own figure.
 * @param {string | undefined} view
 */
function isChosen(view) {
  return view === "circle" || view === "lanes";
}
