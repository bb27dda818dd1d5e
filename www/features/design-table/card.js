// The table of designs with its title and notes, in the page's panel and below an embedded run.

import { whyOf } from "../../core/errors.js";
import { fill, h } from "../../lib/dom.js";
import { throttle } from "../../lib/throttle.js";
import { manualLink } from "../../ui/manual.js";
import { VerdictTable } from "../../ui/verdict-table.js";
import { contentOf } from "./content.js";
import { TableSource } from "./source.js";

const UPDATE_EVERY_MS = 80;

export class DesignCard {
  #table = new VerdictTable("designs");
  #title = h("h2");
  #about = h("p", { class: "designs-about" });
  #status = h("p", { role: "status" });
  #notes = h("p");
  #summary = h("summary");
  #lines = h("dl");
  #details = h("details", null, this.#summary, this.#lines);
  #results = h(
    "div",
    { class: "designs-results" },
    h("div", { class: "designs-scroll" }, this.#table.element),
    h("div", { class: "designs-notes" }, this.#notes, this.#details),
  );
  /** The texts around the table, as they are shown. */
  #shown = "";

  /**
   * @param {HTMLElement} host
   * @param {import("../../run/run-page.js").RunPage} page
   * @param {{newSearcher: () => import("./source.js").Searcher, sliceMs: number, open: (text: string) => unknown,
   *   isChanged: () => boolean}} options a changed run is no longer that of its cell
   */
  constructor(host, page, { newSearcher, sliceMs, open, isChanged }) {
    this.host = host;
    this.page = page;
    this.open = open;
    this.isChanged = isChanged;
    const update = throttle(
      () => this.update(),
      () => (this.source.view?.isDone ? 0 : UPDATE_EVERY_MS),
    );
    /** @type {TableSource} */
    this.source = new TableSource(newSearcher, sliceMs, update);
    fill(host, this.#title, this.#about, this.#status, this.#results);
  }

  /**
   * Starts computing and showing the table of designs that a scenario declares.
   * @param {string} text
   */
  start(text) {
    void this.source.start(text);
    this.update();
  }

  update() {
    const { page, host } = this;
    const { view, error, isStarting } = this.source;
    if (!page.run.playground) return;
    const run = this.isChanged() ? "" : (page.run.about.title.en ?? "");
    const content = view && contentOf(page, view, { open: (cell) => this.#openCell(cell), shown: run });
    host.dataset.state = error ? "failed" : isStarting || !view ? "starting" : view.isDone ? "done" : "running";
    this.#results.hidden = !content;
    if (content) this.#table.update(content);
    this.#showTexts(content);
  }

  /** @param {ReturnType<typeof contentOf> | null} content */
  #showTexts(content) {
    const { page } = this;
    const { view, error } = this.source;
    const { label = page.t("designs.title"), about = "", notes = "", lines = [] } = content ?? {};
    const status = error
      ? page.t("designs.failed", { why: whyOf(page, error) })
      : view
        ? ""
        : page.t("designs.searching");
    const hint = view?.cells.some(({ state }) => state === "violated") ? page.t("designs.hint") : "";
    const shown = JSON.stringify([label, about, status, notes, hint, lines]);
    if (shown === this.#shown) return;
    this.#shown = shown;
    fill(this.#title, label);
    fill(this.#about, about);
    fill(this.#status, status, Boolean(error) && [" ", manualLink(page, "designs")]);
    fill(this.#notes, hint, page.language === "en" && " ", notes);
    fill(this.#summary, page.t("designs.lines"));
    fill(
      this.#lines,
      lines.flatMap(([name, own]) => [h("dt", null, name), h("dd", null, own)]),
    );
  }

  /** @param {number} cell */
  async #openCell(cell) {
    const { page } = this;
    const { ticket } = page.run;
    try {
      const text = await this.source.runOf(cell);
      // The user may have asked for another run meanwhile.
      if (text && ticket === page.run.ticket) await this.open(text);
    } catch (error) {
      page.toast(whyOf(page, error), "bad");
    }
  }
}
