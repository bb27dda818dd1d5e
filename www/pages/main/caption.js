// The sentence above the stage: the narration of the moment, or what to watch. Its letters get smaller where it is
// long; its place stays as high as it is.

import { noteWords } from "../../core/frame.js";
import { fill, h, icon } from "../../lib/dom.js";

/** The number of font sizes in the sheet. */
const SIZES = 3;

/**
 * @param {HTMLElement} host
 * @param {import("../../run/app.js").App} app
 * @param {import("./overlays.js").Overlays} overlays
 */
export function createCaption(host, app, overlays) {
  const said = h("span");
  const pen = h("button", { type: "button", class: "plain square pen" }, icon("pen", 15));
  pen.addEventListener("click", () => overlays.open(({ openNotesForm }) => openNotesForm(app)));
  const words = h("p", { class: "sentence-words" }, said, " ", pen);
  fill(host, words);
  const fit = () => {
    for (let size = 0; size < SIZES; size++) {
      words.dataset.fit = String(size);
      if (words.offsetHeight <= host.clientHeight) return;
    }
  };
  /** True for a run that was opened at a later step, as from a link. */
  let isResumed = false;
  app.on("open", ({ isSame }) => (isResumed = isSame ? isResumed : app.run.frame.cursor.index > 0));
  const withSummary = (/** @type {string} */ text) => `${text} ${app.run.frame.figure?.summary ?? ""}`.trim();
  /** For a run without narration: what it is, and its faults at this moment. */
  const untold = () => {
    if (!isResumed) return withSummary(app.t("sentence.nothing"));
    const { nodes, cuts } = app.run.frame;
    const down = nodes.filter(({ status }) => status === "down").map(({ name }) => name);
    return app.t("sentence.resumed", {
      title: app.run.sheet.title,
      nodes: nodes.length,
      down: down.length ? app.t("sentence.down", { names: down.join(app.t("page.and")) }) : "",
      cut: cuts.flat().length ? app.t("sentence.cut") : "",
    });
  };
  /** @type {Promise<void> | undefined} */
  let wanted;
  let omitted = "";
  const update = () => {
    const { note, frame, failure } = app.run;
    const stepsLeft = failure && failure.branch === frame.cursor.branch ? failure.index - frame.cursor.index : -1;
    const ending = stepsLeft >= 0 && (!note || note.isPast) && failure?.words(stepsLeft === 0);
    const headline = app.run.headline ?? (ending && stepsLeft === 0 ? { words: ending, mood: "bad" } : null);
    const { last } = app.undo;
    // A saved run brings its last action before any sign of the user.
    if (last && !overlays.module) wanted ??= overlays.load().then(update, () => {});
    const told =
      last && !note
        ? withSummary(overlays.module?.actionWords(app, last.action) ?? "")
        : noteWords(note, app) || app.words(app.run.about.about) || ending || untold();
    const text = (headline?.words ?? told) + omitted;
    const className = `sentence-words ${headline?.mood ?? ""}`;
    if (words.className !== className) words.className = className;
    if (said.textContent === text) return;
    said.textContent = text;
    fit();
  };
  const relabel = () => {
    pen.setAttribute("aria-label", app.t("sentence.write"));
    pen.title = app.t("sentence.write");
  };
  app.on(["open", "language"], relabel);
  app.on("change", update);
  app.on("headline", update);
  app.on("omitted", (text) => {
    omitted = text;
    update();
  });
  new ResizeObserver(fit).observe(host);
  // A style sheet that comes later may make the letters bold, and so wider.
  document.addEventListener("load", fit, true);
}
