// The gallery, from which all runs, lessons and pages can be opened. This file has its dialog, its state and its
// keyboard handling; each view has its own file.

import { isCoreError, withRetry } from "../../core/errors.js";
import { keptJson, scenarioList, thumbnailTable, topicList } from "../../core/json-files.js";
import { termTable } from "../../core/search-terms.js";
import { SITE } from "../../lib/root.js";
import { editBuiltInSource } from "../../run/built-in-source.js";
import { subjectOf } from "../../run/subjects.js";
import { button, icon, withValue } from "../../ui/components.js";
import { createDialog } from "../../ui/dialog.js";
import { html, render } from "../../ui/html.js";
import "../../ui/more-icons.js";
import { closePopover, moveFocus } from "../../ui/popover.js";
import { GALLERY, viewHistory, viewsOfEntry } from "../../ui/view-history.js";
import { runEntries, searchedEntries } from "./catalogue.js";
import { overview } from "./gallery-overview.js";
import { resultsView } from "./gallery-results.js";
import { subjectView } from "./gallery-subject.js";
import { keepQuery, lastQuery } from "./last-query.js";
import { showThumbnails } from "./thumbnails.js";

/**
 * @import { Subject, Terms } from "../../core/search-terms.js"
 * @import { App } from "../../run/app.js"
 * @import { Entry, Topic } from "./catalogue.js"
 * @import { Results } from "./finder.js"
 *
 * @typedef {object} Options
 * @property {() => unknown} course opens the list of lessons
 * @property {(id: string) => unknown} lesson
 * @property {(subject?: string) => unknown} newRun
 * @property {boolean} [atSubject] whether to begin with the runs of the open run's subject
 * @property {Promise<unknown>} [booted] resolves once the page can open a run
 * @typedef {(error: import("../../core/types.js").CoreError) => void} OnError
 */

const FOCUSABLE = "input, summary, .scenario-entry, .tile, .hit, .run-hit, .question";

const lessonList = keptJson("pkg/lessons.json");
const searchList = keptJson("pkg/search.json");

/** @type {Gallery | null} */
let openOne = null;
/** The index is built once, at the first search. @type {((query: string) => Results) | undefined} */
let find;

/** @param {App} app @param {OnError} onError @param {Options} options */
export async function openGallery(app, onError, options) {
  closePopover();
  const fail = (/** @type {unknown} */ error) => app.fail(withRetry(error, () => openGallery(app, onError, options)));
  const runs = Promise.all([scenarioList(), lessonList()]).then((lists) => runEntries(...lists));
  // The tiles are shown without waiting for these long lists. A failure to load them is reported below.
  runs.catch(() => {});
  thumbnailTable().catch(() => {});
  const fetched = await Promise.all([termTable(), topicList(), options.atSubject && runs]).catch(fail);
  if (!fetched) return;
  const isReturn = viewsOfEntry()[0] === GALLERY;
  const subjectOfEntry = isReturn ? viewsOfEntry()[1] : null;
  // Hold playback first, or the run would play for a moment between closing one gallery and opening the next.
  const resume = app.playback.hold();
  openOne?.close();
  const gallery = (openOne = new Gallery(app, onError, options, { table: fetched[0], topics: fetched[1], runs }));
  resume();
  const returnedTo = gallery.subjectNamed(subjectOfEntry);
  const query = isReturn ? lastQuery() : "";
  if (returnedTo) gallery.choose(returnedTo);
  gallery.ask(query);
  gallery.addRuns().catch((error) => {
    if (!gallery.dialog.open) return;
    gallery.dialog.close();
    fail(error);
  });
}

export class Gallery {
  dialog = createDialog({ class: "gallery", "aria-labelledby": "gallery-title" });
  query = "";
  /** The runs and lessons, once they have come. @type {Entry[] | null} */
  runs = null;
  /** The subject whose runs are listed. @type {Subject | null} */
  #chosen = null;
  /** @type {Promise<void> | undefined} */
  #finderLoading;
  #comingRuns;
  #onError;
  #resume;
  #views;
  #leaveGallery;
  #leaveSubject = () => {};

  /** @param {App} app @param {OnError} onError @param {Options} options @param {{table: Terms, topics: Topic[], runs: Promise<Entry[]>}} lists */
  constructor(app, onError, options, { table, topics, runs }) {
    this.app = app;
    this.options = options;
    this.table = table;
    this.topics = topics;
    this.subjects = table.families.flatMap((family) => family.subjects);
    this.#comingRuns = runs;
    this.#onError = onError;
    this.#resume = app.playback.hold();
    this.#views = viewHistory(app);
    this.#leaveGallery = this.#views.enter(GALLERY, this.close);
    this.dialog.addEventListener("close", this.close);
    this.dialog.addEventListener("keydown", (event) => event.isComposing || this.#onKey(event));
    // Android sends its Back button to an open dialog, not to the history.
    this.dialog.addEventListener("cancel", (event) => event.cancelable && this.#leaveSubjectBy(event));
    void options.booted?.then(() => this.#show());
    this.#show();
    this.dialog.showModal();
    // On a touch screen the keyboard would cover half of the gallery.
    this.#focus(matchMedia("(pointer: coarse)").matches ? "header .square" : "input");
  }

  /**
   * Closes the gallery and cleans up at once. The dialog's `close` event comes later, when another run may already be
   * open.
   */
  close = () => {
    this.#resume();
    this.#leaveSubject();
    this.#leaveGallery();
    this.dialog.close();
  };

  /** A listener that closes the gallery and opens something. @param {() => unknown} open */
  leaving = (open) => async () => {
    this.close();
    try {
      if (this.options.booted) await this.options.booted;
      await open();
    } catch (error) {
      if (isCoreError(error)) this.#onError(error);
      else this.app.fail(error);
    }
  };

  writeOwn = this.leaving(() => editBuiltInSource(this.app));

  /** The open run or lesson. */
  get present() {
    const { lesson, run } = this.app;
    return this.runs?.find(({ id }) => id === (lesson.id ? `lesson/${lesson.id}` : run.scenarioId));
  }

  /** @param {string | null | undefined} name */
  subjectNamed(name) {
    return this.subjects.find(({ id }) => id === name);
  }

  async addRuns() {
    this.runs = await this.#comingRuns;
    this.#show();
    const wanted = this.options.atSubject ? (this.present?.subject ?? subjectOf(this.app.run, this.subjects)) : null;
    const subject = this.#chosen ?? this.subjectNamed(wanted);
    if (subject && !this.query) this.choose(subject);
  }

  /** Lists a subject's runs, or returns to the tile of the one that was listed. @param {Subject | null} subject */
  choose(subject) {
    const former = this.#chosen;
    this.#chosen = subject;
    this.ask("");
    this.#leaveSubject();
    if (subject && this.dialog.open) this.#leaveSubject = this.#views.enter(subject.id, () => this.choose(null));
    this.#show();
    this.dialog.scrollTop = 0;
    if (!subject) this.#focus(`[data-tile="${former?.id}"]`);
    else if (!this.runs) this.#focus(".gallery-back");
    else this.#focus(subject.id === this.present?.subject ? '[aria-current="true"]' : ".scenario-entry");
  }

  /** @param {string} selector */
  #focus(selector) {
    /** @type {HTMLElement | null} */ (this.dialog.querySelector(selector))?.focus();
  }

  /** Loads the search code and builds its index. After a failure, the next keystroke tries again. */
  #loadFinder() {
    return (this.#finderLoading ??= Promise.all([import("./finder.js"), searchList(), this.#comingRuns]).then(
      ([{ finder }, pages, runs]) => {
        find ??= finder(searchedEntries(this.table, runs, SITE && pages), this.table);
        this.#show();
      },
      (error) => {
        this.#finderLoading = undefined;
        this.dialog.close();
        this.app.reportNotFetched(error);
      },
    ));
  }

  /** Types a query. @param {string} text */
  ask(text) {
    /** @type {HTMLInputElement} */ (this.dialog.querySelector("input")).value = text;
    this.#search(text);
  }

  /** @param {string} text */
  #search(text) {
    this.query = text.trim();
    keepQuery(this.query);
    if (!find && this.query) void this.#loadFinder();
    this.#show();
    this.dialog.scrollTop = 0;
  }

  /** @param {Event} event */
  #leaveSubjectBy(event) {
    if (!this.#chosen || this.query) return;
    event.preventDefault();
    this.choose(null);
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (event.key === "Escape") this.#leaveSubjectBy(event);
    else if (event.key === "Enter" && this.query && event.target instanceof HTMLInputElement) {
      event.preventDefault();
      void this.#loadFinder().then(
        () => this.dialog.open && /** @type {HTMLElement | null} */ (this.dialog.querySelector(".best"))?.click(),
      );
    } else moveFocus(event, this.dialog, FOCUSABLE);
  }

  /** @param {Results | undefined} results */
  #statusOf(results) {
    const { app } = this;
    if (!results) return (this.query || (this.#chosen && !this.runs)) && app.t("page.loading");
    const count = results.answers.length + results.subjects.length + results.runs.length;
    return html`<span class="unseen">${count > 0 ? app.t("header.found", { count }) : app.t("gallery.notCovered")}</span>`;
  }

  #show() {
    const { app, query, options } = this;
    const results = query ? find?.(query) : undefined;
    const chosen = query ? null : this.#chosen;
    const view = html`
      <header>
        <h2 id="gallery-title">${app.t("gallery.title")}</h2>
        <label class="gallery-box">
          ${icon("search", 18)}
          <input type="text" class="gallery-search" enterkeyhint="go" autocomplete="off" spellcheck="false"
            placeholder=${app.t("gallery.searchHint")} aria-labelledby="gallery-title"
            @input=${withValue((text) => this.#search(text))}>
        </label>
        <button type="button" id="new-run" class="edge with-icon" ?hidden=${!app.run.playground || chosen}
          @click=${this.leaving(() => options.newRun())}>
          ${icon("plus", 15)}${app.t("gallery.new")}
        </button>
        ${button(icon("cross"), this.close, { look: "plain square", label: app.t("toast.close") })}
      </header>
      <div class="gallery-body">
        <p class="gallery-status" role="status">${this.#statusOf(results)}</p>
        ${results && resultsView(this, results)}${chosen ? subjectView(this, chosen) : overview(this)}
      </div>`;
    render(view, this.dialog);
    void showThumbnails(this.dialog);
  }
}
