// The gallery's first view: the user's saved runs, questions by topic, and all subjects by family.

import { lookUp, pick } from "../../i18n/i18n.js";
import { SITE } from "../../lib/root.js";
import { subjectIn } from "../../run/subjects.js";
import { answerAddress } from "../../ui/answer-address.js";
import { details, icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { nameOf, pageEntries } from "./catalogue.js";
import { addressOf, row, subjectTile, thumbnail, tile } from "./gallery-rows.js";

/** @import { Content } from "../../ui/html.js" @import { Gallery } from "./gallery.js" */

/** Saved runs beyond this number are folded away. */
const SAVED_SHOWN = 3;

/**
 * Renders the gallery's first view. Questions link to other pages, so the single-file build shows them only if it knows
 * the site's address.
 * @param {Gallery} gallery
 */
export const overview = (gallery) => [savedRuns(gallery), SITE && questions(gallery), subjects(gallery)];

/** @param {Gallery} gallery */
function savedRuns(gallery) {
  const { app } = gallery;
  const runs = app.savedRuns.list();
  const abouts = runs.map((run) => aboutSaved(gallery, run, "short"));
  const all = runs.map((run, place) => {
    const isAlike = abouts.filter((about) => about === abouts[place]).length > 1;
    return row(gallery, {
      title: [icon("history", 14), pick(app.language, run.title) || app.t("header.untitled")],
      about: isAlike ? aboutSaved(gallery, run, "medium") : abouts[place],
      open: () => app.savedRuns.restore(run),
      isCurrent: app.savedRuns.name === run.name,
      look: "own-run",
    });
  });
  if (all.length === 0) return null;
  const rest = all.slice(SAVED_SHOWN);
  const more = [icon("chevron", 12), app.t("header.yoursMore", { count: rest.length })];
  return html`
    <section class="gallery-saved">
      <h3>${app.t("header.yours")}</h3>
      <div class="gallery-list">${all.slice(0, SAVED_SHOWN)}</div>
      ${rest.length > 0 && details(more, html`<div class="gallery-list">${rest}</div>`, { look: "fold" })}
    </section>`;
}

/**
 * What tells a saved run from others with its title: the user's last action, the step and the time.
 * @param {Gallery} gallery
 * @param {import("../../run/saved-runs.js").SavedRun} run
 * @param {"short" | "medium"} timeStyle without or with seconds
 */
function aboutSaved(gallery, { text, deed, who, step, savedAt }, timeStyle) {
  const { language } = gallery.app;
  const subject = gallery.subjectNamed(subjectIn(text));
  // Earlier versions saved the node's number without its name.
  const isNamed = deed?.action.node === undefined || who !== undefined;
  return [
    subject && pick(language, subject.name),
    isNamed && lookUp(language, `header.after.${deed?.action.type}`, { who: who ?? "" }),
    step && gallery.app.t("header.savedStep", { step }),
    new Date(savedAt).toLocaleString(language, { dateStyle: "medium", timeStyle }),
  ]
    .filter(Boolean)
    .join(" · ");
}

/** @param {Gallery} gallery */
function questions({ app, topics }) {
  const { language } = app;
  const count = topics.reduce((all, topic) => all + topic.count, 0);
  const columns = topics.map(
    (topic) => html`
      <section>
        <h3>${pick(language, topic.name)}</h3>
        ${topic.questions.map(
          ({ id, title }) => html`<a class="question" href=${answerAddress(id, language)}>${pick(language, title)}</a>`,
        )}
      </section>`,
  );
  return html`
    <div class="gallery-part">
      <h2>${app.t("gallery.questions")}</h2>
      <a class="question" href=${answerAddress("index", language)}>${app.t("gallery.allQuestions", { count })}</a>
    </div>
    <div class="topics">${columns}</div>`;
}

/** @param {string} name @param {Content[]} tiles */
const family = (name, tiles) =>
  html`<section class="family" .style=${`--tiles: ${tiles.length}`}><h3>${name}</h3>${tiles}</section>`;

/** @param {Gallery} gallery */
function subjects(gallery) {
  const { app, table, options } = gallery;
  const { language } = app;
  const pages = (SITE ? pageEntries(table) : []).map(
    (page) => html`
      <a class="tile" href=${addressOf(page, language)} title=${pick(language, page.about)}>
        ${thumbnail(nameOf(page))}<span>${pick(language, page.title)}</span>
      </a>`,
  );
  const course = { id: "course", name: app.t("gallery.course"), about: app.t("header.courseHint") };
  const own = { id: "own", name: app.t("gallery.own"), about: app.t("gallery.ownHint") };
  const first = [...pages, tile(course, gallery.leaving(options.course)), tile(own, gallery.writeOwn)];
  const families = table.families.map((one) =>
    family(
      pick(language, one.name),
      one.subjects.map((subject) => subjectTile(gallery, subject)),
    ),
  );
  return html`
    <div class="gallery-part"><h2>${app.t("gallery.back")}</h2></div>
    <div class="families">${family(app.t("gallery.first"), first)}${families}</div>`;
}
