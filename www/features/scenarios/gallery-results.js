// The results of the gallery's search, or the notice that a topic is not covered.

import { pick } from "../../i18n/i18n.js";
import { details, icon, link } from "../../ui/components.js";
import { html, keyed } from "../../ui/html.js";
import { nameOf } from "./catalogue.js";
import { addressOf, opener, subjectTile } from "./gallery-rows.js";

/** @import { Entry } from "./catalogue.js" @import { Results } from "./finder.js" @import { Gallery } from "./gallery.js" */

/** The number of runs that are shown at first. Further runs are collapsed. */
const RUNS_SHOWN = 4;
const UNKNOWN_SHOWN = 4;

/** @param {Gallery} gallery @param {Results} results */
export function resultsView(gallery, { answers, subjects, runs, best, isLoose, unknown }) {
  const { app } = gallery;
  if (!best) return notCovered(gallery, unknown);
  const lookOf = (/** @type {Entry} */ entry) => (entry === best ? "best" : "");
  const kindOf = (/** @type {Entry} */ { kind }) =>
    (kind === "lesson" || kind === "design" || kind === "comparison" || kind === "manual") &&
    html`<i class="gallery-kind">${app.t(`gallery.${kind}`)}</i>`;
  const answerRows = answers.map(
    (entry) => html`
      <a class="hit ${lookOf(entry)}" data-result=${entry.id} href=${addressOf(entry, app.language)}>
        <b>${pick(app.language, entry.title)} ${kindOf(entry)}</b><span>${pick(app.language, entry.about)}</span>
      </a>`,
  );
  const tiles = subjects.map((entry) => {
    const subject = gallery.subjectNamed(entry.subject);
    return subject && subjectTile(gallery, subject, lookOf(entry));
  });
  const open = (/** @type {Entry} */ entry) => {
    const asked = answers.find((answer) => answer.runs?.includes(entry.id));
    if (asked) app.setAskedAnswer(nameOf(asked));
    return opener(gallery, entry)();
  };
  const runRows = runs.map(
    (entry) => html`
      <button type="button" class="run-hit ${lookOf(entry)}" data-result=${entry.id} title=${pick(app.language, entry.about)}
        @click=${gallery.leaving(() => open(entry))}>
        ${icon("play", 12)}<span>${pick(app.language, entry.title)} ${kindOf(entry)}
        <small>${pick(app.language, gallery.subjectNamed(entry.subject)?.name)}</small></span>
      </button>`,
  );
  const more = [icon("chevron", 12), app.t("gallery.moreRuns", { count: runs.length - RUNS_SHOWN })];
  const folded =
    runs.length > RUNS_SHOWN && keyed(gallery.query, details(more, runRows.slice(RUNS_SHOWN), { look: "fold" }));
  const columns = [
    answers.length > 0 &&
      html`<section class="found-answers"><h3>${app.t(isLoose ? "gallery.nearest" : "gallery.answers")}</h3>${answerRows}</section>`,
    subjects.length + runs.length > 0 &&
      html`
        <section class="found-runs">
          ${tiles.length > 0 && html`<h3>${app.t("gallery.subjects")}</h3><div class="found-tiles">${tiles}</div>`}
          ${runs.length > 0 && html`<h3>${app.t("gallery.foundRuns")}</h3>`}${runRows.slice(0, RUNS_SHOWN)}${folded}
        </section>`,
  ];
  const missing =
    isLoose && html`<p class="found-unknown"><b>${app.t("gallery.mayNotCover")}</b> ${reasonOf(app, unknown)}</p>`;
  return html`${missing}<div class="found">${answers.includes(best) ? columns : columns.toReversed()}</div>`;
}

/** @param {Gallery["app"]} app @param {string[]} words */
const listOf = ({ language }, words) =>
  new Intl.ListFormat(language, { type: "disjunction" }).format(
    words.slice(0, UNKNOWN_SHOWN).map((word) => `“${word}”`),
  );

/** @param {Gallery["app"]} app @param {string[]} unknown */
const reasonOf = (app, unknown) =>
  unknown.length > 0 ? app.t("gallery.unknown", { words: listOf(app, unknown) }) : app.t("gallery.noMatch");

/** @param {Gallery} gallery @param {string[]} unknown */
function notCovered({ app, writeOwn }, unknown) {
  return html`
    <div class="not-covered">
      <b>${app.t("gallery.notCovered")}</b>
      <p>${reasonOf(app, unknown)} ${app.t("gallery.otherWords")} ${link(app.t("gallery.writeIt"), writeOwn)}</p>
    </div>`;
}
