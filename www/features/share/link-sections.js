// The parts of the share panel that show a link, or warn of what it holds and lacks.

import { pageAddress } from "../../lib/root.js";
import { heading, link } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { field, stepEnding } from "./controls.js";
import { baseName } from "./exports.js";
import { embedCodes, markdownLink, markdownPicture } from "./markup.js";

/** @import { App } from "../../run/app.js" */
/** @import { Addresses } from "./addresses.js" */

/** Some chats and mail programs cut off links beyond the first length; nearly all do beyond the second. */
const LONG = 2000;
const TOO_LONG = 4000;
/** Up to this many characters make a QR code that a phone reads with ease. */
const FITS_QR = 300;
/** Matches a gap of a task that contains the teacher's solution. `ANSWER` matches one that a student has filled in. */
const SOLUTION = /^\s*#:\s*solution\b/m;
const ANSWER = /^ *#: *answer *\n(?!\s*(pass\s*)?#: *end)/m;

/** @param {App} app @param {Addresses} addresses */
export function mainLink(app, { url, problem, moduleName }) {
  return html`
    ${app.savedRuns.hasDraft && html`<p class="warn">${app.t("share.draft")}</p>`}
    ${taskNote(app)}
    ${moduleName && html`<p class="warn">${app.t("share.module", { name: moduleName })}</p>`}
    ${url ? [field(app, "link", app.t("share.link"), url), lengthNote(app, url.length)] : html`<p class="warn">${problem}</p>`}`;
}

/** Says so if links and files give away the lines that students are to write. @param {App} app */
function taskNote(app) {
  const source = app.run.playground.program() ?? "";
  if (SOLUTION.test(source))
    return html`<p class="warn">${app.t("share.solution")} ${link(app.t("share.toStudents"), () => app.panels.show("protocol"))}</p>`;
  return ANSWER.test(source) && html`<p class="warn">${app.t("share.answer")}</p>`;
}

/** @param {App} app @param {number} length of the link */
function lengthNote(app, length) {
  const number = (/** @type {number} */ count) => count.toLocaleString(app.language);
  const grade = length <= FITS_QR ? "short" : length <= LONG ? "middling" : length <= TOO_LONG ? "long" : "tooLong";
  const words = app.t(`share.${grade}`, { limit: number(grade === "long" ? LONG : TOO_LONG) });
  return html`
    <p class=${length > LONG ? "warn" : "quiet verdict"}>${app.t("share.length", { count: number(length) })} · ${words}</p>`;
}

/** The longer addresses of the run. @param {App} app @param {Addresses} addresses */
export function otherLinks(app, { url, encoded, isNamed, isPublic }) {
  /** @param {"encoded" | "query"} name @param {string} address */
  const titled = (name, address) => [
    heading(app.t(`share.${name}`), app.t(`share.${name}Hint`)),
    field(app, name, app.t(`share.${name}`), address),
  ];
  const query = !isNamed && isPublic && app.run.playground.query();
  return [
    url !== encoded && encoded && titled("encoded", encoded),
    query && titled("query", `${pageAddress()}?${query.replace(/^\?/, "")}`),
  ];
}

/** The embed code that works on any page. @param {App} app @param {Addresses} addresses @param {string} title */
export function firstEmbed(app, { source }, title) {
  const [{ kind, markup }] = embedCodes(source, title);
  return [heading(app.t("share.embed"), app.t("share.embedHint")), field(app, kind, app.t(`share.${kind}`), markup)];
}

/** The markup for documents. @param {App} app @param {Addresses} addresses @param {string} title */
export function documentLinks(app, { source, url }, title) {
  const file = baseName(app) + stepEnding(app, "svg");
  /** @param {"markdown" | "markdownPicture" | "element" | "frame"} name @param {string} value @param {string} [hint] */
  const row = (name, value, hint) => html`
    <p class="what">${app.t(`share.${name}`)}${hint && html`<small class="quiet"> ${hint}</small>`}</p>
    ${field(app, name, app.t(`share.${name}`), value)}`;
  const [, { kind, markup, isLocal }] = embedCodes(source, title);
  return [
    row("markdown", markdownLink(title, url)),
    row("markdownPicture", markdownPicture(title, file, url), app.t("share.markdownPictureHint", { file })),
    row(kind, markup, isLocal ? app.t("share.localHint") : undefined),
  ];
}
