// The gallery, the way into everything: all subjects by family, each with its picture; a subject's runs and lessons; a
// search over all of them; and the user's saved runs.

import { isCoreError, withRetry } from "../../core/errors.js";
import { keptJson, scenarioList, thumbnailTable } from "../../core/json-files.js";
import { termTable } from "../../core/search-terms.js";
import { pick } from "../../i18n/i18n.js";
import { pageSettings } from "../../lib/query.js";
import { SITE } from "../../lib/root.js";
import { isPlayScenario, subjectIn, subjectOf } from "../../run/subjects.js";
import { button, details, icon, withValue } from "../../ui/components.js";
import { createDialog } from "../../ui/dialog.js";
import { html, keyed, render } from "../../ui/html.js";
import { closePopover, moveFocus } from "../../ui/popover.js";
import { GALLERY, viewHistory, viewsOfEntry } from "../../ui/view-history.js";
import { catalogueOf } from "./catalogue.js";
import { finder } from "./finder.js";
import { showThumbnails } from "./thumbnails.js";

/** @typedef {import("./catalogue.js").Entry} Entry */
/** @typedef {import("../../core/search-terms.js").Subject} Subject */
/** @typedef {import("../../ui/html.js").Content} Content */

/** Saved runs beyond this number are folded away. */
const SAVED_SHOWN = 3;

const lessonList = keptJson("pkg/lessons.json");

/** Closes the open gallery. @type {(() => void) | null} */
let closeOpen = null;

/**
 * @param {import("../../run/app.js").App} app
 * @param {(error: import("../../core/types.js").CoreError) => void} onError
 * @param {object} options
 * @param {() => unknown} options.course opens the list of lessons
 * @param {(id: string) => unknown} options.lesson
 * @param {(subject?: string) => unknown} options.newRun
 * @param {boolean} [options.atSubject] whether to begin with the runs of the open run's subject
 * @param {Promise<unknown>} [options.booted] resolves once the page can open a run
 */
export async function openGallery(app, onError, options) {
  closePopover();
  const fail = (/** @type {unknown} */ error) => app.fail(withRetry(error, () => openGallery(app, onError, options)));
  const listing = Promise.all([scenarioList(), lessonList()]);
  // The tiles are shown without these long lists. Their failure is reported by `addRuns`.
  listing.catch(() => {});
  thumbnailTable().catch(() => {});
  const fetched = await Promise.all([termTable(), options.atSubject && listing]).catch(fail);
  if (!fetched) return;
  const [table] = fetched;
  // The single HTML file has other pages only if it knows a site.
  const sitePages = SITE ? table.pages : [];
  let entries = catalogueOf([], [], sitePages);
  let hasRuns = false;
  const subjects = table.families.flatMap((family) => family.subjects);
  /** The open run or lesson. @type {Entry | undefined} */
  let present;
  /** Made at the first letter. @type {((query: string) => Entry[]) | null} */
  let find = null;
  let query = "";
  /** The subject whose runs are listed. @type {Subject | null} */
  let chosen = null;

  const [firstView, subjectOfEntry] = viewsOfEntry();
  const resume = app.playback.hold();
  closeOpen?.();
  const dialog = createDialog({ class: "gallery", "aria-labelledby": "gallery-title" });
  const views = viewHistory(app);
  const leaveGallery = views.enter(GALLERY, close);
  let leaveSubject = () => {};
  closeOpen = close;
  dialog.addEventListener("close", close);

  /** Does not wait for the event `close`, which comes later, when another run may be open. */
  function close() {
    resume();
    leaveSubject();
    leaveGallery();
    dialog.close();
  }

  const focus = (/** @type {string} */ selector) =>
    /** @type {HTMLElement | null} */ (dialog.querySelector(selector))?.focus();

  /** A listener that closes the gallery and opens something. @param {() => unknown} open */
  const leaving = (open) => async () => {
    close();
    try {
      if (options.booted) await options.booted;
      await open();
    } catch (error) {
      if (isCoreError(error)) onError(error);
      else app.fail(error);
    }
  };

  const nameOf = (/** @type {Entry} */ { id }) => id.split("/")[1];
  const addressOf = (/** @type {Entry} */ page) => `${SITE}${nameOf(page)}.html${pageSettings()}`;
  const thumbnail = (/** @type {string} */ id) =>
    keyed(id, html`<svg class="thumbnail" data-picture=${id} aria-hidden="true"></svg>`);

  /** @param {Content} title @param {string} about @param {() => unknown} open @param {boolean} isCurrent @param {string} [look] */
  const row = (title, about, open, isCurrent, look = "") => html`
    <button type="button" class="scenario-entry ${look}" aria-current=${isCurrent} @click=${leaving(open)}>
      <b>${title}</b><span>${about}</span>
    </button>`;

  /** A search result names its subject. @param {Entry} entry */
  function entryRow(entry) {
    const [title, about] = [pick(app.language, entry.title), pick(app.language, entry.about)];
    if (entry.kind === "page")
      return html`<a class="scenario-entry" href=${addressOf(entry)}><b>${title}</b><span>${about}</span></a>`;
    const subject = query && subjects.find(({ id }) => id === entry.subject);
    const words = subject ? `${pick(app.language, subject.name)} · ${about}` : about;
    if (entry.kind === "run") return row(title, words, () => app.run.openScenario(entry.id), entry === present);
    const marked = [title, query && html`<i class="gallery-kind">${app.t("gallery.lesson")}</i>`];
    return row(marked, words, () => options.lesson(nameOf(entry)), entry === present);
  }

  function savedRuns() {
    const all = app.savedRuns.list().map((run) => {
      const title = [icon("history", 14), pick(app.language, run.title) || app.t("header.untitled")];
      const date = new Date(run.savedAt).toLocaleString(app.language, { dateStyle: "medium", timeStyle: "short" });
      const subject = subjects.find(({ id }) => id === subjectIn(run.text));
      const about = subject ? `${pick(app.language, subject.name)} · ${date}` : date;
      return row(title, about, () => app.savedRuns.restore(run), app.savedRuns.name === run.name, "own-run");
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

  /** @param {string} id @param {string} name @param {string} about @param {() => unknown} onclick */
  const tile = (id, name, about, onclick) => html`
    <button type="button" class="tile" data-tile=${id} title=${about} aria-current=${id === present?.subject}
      @click=${onclick}>${thumbnail(id)}<span>${name}</span></button>`;

  /** @param {string} name @param {Content[]} tiles */
  const family = (name, tiles) =>
    html`<section class="family" .style=${`--tiles: ${tiles.length}`}><h3>${name}</h3>${tiles}</section>`;

  async function writeOwn() {
    const { protocol, subject } = table.own;
    if (await app.run.openText(`protocol ${protocol} ${subject}\n`)) app.panels.show("protocol");
  }

  function overview() {
    const pages = entries
      .filter(({ kind }) => kind === "page")
      .map(
        (page) => html`
          <a class="tile" href=${addressOf(page)} title=${pick(app.language, page.about)}>
            ${thumbnail(nameOf(page))}<span>${pick(app.language, page.title)}</span>
          </a>`,
      );
    const first = [
      ...pages,
      tile("course", app.t("gallery.course"), app.t("header.courseHint"), leaving(options.course)),
      tile("own", app.t("gallery.own"), app.t("gallery.ownHint"), leaving(writeOwn)),
    ];
    const subjectTile = (/** @type {Subject} */ subject) =>
      tile(subject.id, pick(app.language, subject.name), pick(app.language, subject.about), () => choose(subject));
    return html`
      ${savedRuns()}
      <div class="families">
        ${family(app.t("gallery.first"), first)}
        ${table.families.map(({ name, subjects }) => family(pick(app.language, name), subjects.map(subjectTile)))}
      </div>`;
  }

  /** @param {Subject} subject */
  function subjectView({ id, name, about }) {
    const own = entries.filter(({ subject }) => subject === id);
    const play = own.find((entry) => entry.kind === "run" && isPlayScenario(entry.id));
    const playTitle = [icon("play"), app.t("gallery.play")];
    const newTitle = [icon("plus"), app.t("gallery.new")];
    /** @type {(kind: Entry["kind"], heading: string) => Content} */
    const list = (kind, heading) => {
      const rows = own.filter((entry) => entry.kind === kind && entry !== play).map(entryRow);
      return rows.length > 0 && html`<h3>${heading}</h3><div class="gallery-list" data-kind=${kind}>${rows}</div>`;
    };
    return html`
      ${button([icon("chevron", 12), app.t("gallery.back")], () => choose(null), { look: "plain with-icon gallery-back" })}
      <div class="gallery-subject">
        ${thumbnail(id)}
        <div><h3>${pick(app.language, name)}</h3><p>${pick(app.language, about)}</p></div>
      </div>
      <div class="gallery-list gallery-start">
        ${play && row(playTitle, pick(app.language, play.about), () => app.run.openScenario(play.id), play === present, "gallery-play")}
        ${app.run.playground && row(newTitle, app.t("gallery.newHint"), () => options.newRun(id), false, "gallery-new")}
      </div>
      ${list("run", app.t("gallery.runs"))}${list("lesson", app.t("gallery.lessons"))}`;
  }

  const matches = () => (hasRuns ? (find ??= finder(entries, table))(query) : []);

  /** @param {Entry[] | null} found */
  function statusOf(found) {
    if (!hasRuns) return (found || chosen) && app.t("page.loading");
    return found && (found.length > 0 ? app.t("header.found", { count: found.length }) : app.t("header.noneFound"));
  }

  async function addRuns() {
    entries = catalogueOf(...(await listing), sitePages);
    hasRuns = true;
    show();
    const wanted = options.atSubject && (present?.subject ?? subjectOf(app.run, subjects));
    const subject = chosen ?? subjects.find(({ id }) => id === wanted);
    if (subject && !query) choose(subject);
  }

  function show() {
    present = entries.find(({ id }) => id === (app.lesson.id ? `lesson/${app.lesson.id}` : app.run.scenarioId));
    const found = query ? matches() : null;
    const status = statusOf(found);
    const body = found
      ? html`<div class="gallery-list found">${found.map(entryRow)}</div>`
      : chosen
        ? subjectView(chosen)
        : overview();
    const view = html`
      <header>
        <h2 id="gallery-title">${app.t("gallery.title")}</h2>
        <input type="text" class="gallery-search" enterkeyhint="go" autocomplete="off" spellcheck="false"
          placeholder=${app.t("gallery.searchHint")} aria-label=${app.t("header.search")} @input=${withValue(search)}>
        <button type="button" id="new-run" class="edge with-icon"
          ?hidden=${!app.run.playground || (chosen && !query)} @click=${leaving(() => options.newRun())}>
          ${icon("plus", 15)}${app.t("gallery.new")}
        </button>
        ${button(icon("cross"), close, { look: "plain square", label: app.t("toast.close") })}
      </header>
      <div class="gallery-body"><p class="gallery-status" role="status">${status}</p>${body}</div>`;
    render(view, dialog);
    void showThumbnails(dialog);
  }

  /** @param {string} text */
  function search(text) {
    query = text.trim();
    show();
    dialog.scrollTop = 0;
  }

  /** Lists a subject's runs, or returns to the tile of the one that was listed. @param {Subject | null} subject */
  function choose(subject) {
    const former = chosen;
    chosen = subject;
    leaveSubject();
    if (subject && dialog.open) leaveSubject = views.enter(subject.id, showAll);
    show();
    dialog.scrollTop = 0;
    if (!subject) focus(`[data-tile="${former?.id}"]`);
    else if (!hasRuns) focus(".gallery-back");
    else focus(subject.id === present?.subject ? "[aria-current]" : ".scenario-entry");
  }

  function showAll() {
    query = /** @type {HTMLInputElement} */ (dialog.querySelector("input")).value = "";
    choose(null);
  }

  const listed = addRuns().catch((error) => {
    if (!dialog.open) return;
    dialog.close();
    fail(error);
  });
  void options.booted?.then(show);
  dialog.addEventListener("keydown", (event) => {
    if (event.isComposing) return;
    if (event.key === "Escape" && chosen && !query) {
      event.preventDefault();
      choose(null);
    } else if (event.key === "Enter" && query && event.target instanceof HTMLInputElement) {
      event.preventDefault();
      void listed.then(
        () =>
          dialog.open && /** @type {HTMLElement | null} */ (dialog.querySelector(".found .scenario-entry"))?.click(),
      );
    } else moveFocus(event, dialog, "input, summary, .scenario-entry, .tile");
  });
  // Android sends its Back button to an open dialog, not to the history.
  dialog.addEventListener("cancel", (event) => {
    if (!chosen || query || !event.cancelable) return;
    event.preventDefault();
    choose(null);
  });
  show();
  dialog.showModal();
  // On a touch screen the keyboard would cover half of the gallery.
  if (matchMedia("(pointer: coarse)").matches) focus("header .square");
  const returnedTo = firstView === GALLERY && subjects.find(({ id }) => id === subjectOfEntry);
  if (returnedTo) choose(returnedTo);
}
