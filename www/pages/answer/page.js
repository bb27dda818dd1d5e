// The script of an answer's page. It applies the reader's theme, and reacts to clicks on figures and on the ✗ of a
// table. The page is complete without it.

import { isSupported, supplyMissing } from "../../lib/browser.js";
import { h } from "../../lib/dom.js";
import { applyTheme, startTheme } from "../../lib/theme.js";
import { whyUnsupported } from "../../lib/unsupported.js";
import { play, prepare, showStill } from "./live-figure.js";

applyTheme(startTheme());
if (isSupported()) supplyMissing(document);

/** Only the latest click on a ✗ counts, whichever run arrives first. @type {HTMLElement | null} */
let wantedCell = null;

document.addEventListener("click", (event) => {
  const target = /** @type {Element} */ (event.target).closest(".play, picture, [data-run]");
  if (!(target instanceof HTMLElement) || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  const card = /** @type {HTMLElement} */ (target.closest("figure, .table"));
  card.querySelector(".failed")?.remove();
  const fail = (/** @type {string=} */ why) => card.prepend(h("p", { class: "failed", role: "alert" }, why));
  if (!isSupported()) return fail(whyUnsupported(document.documentElement.lang));
  (target.dataset.run ? playCell(target) : play(card, card.dataset)).catch(() => fail(wordsOfPage().failed));
});

// A finger that scrolls over a figure counts too.
for (const sign of ["pointerover", "focusin"])
  document.addEventListener(sign, ({ target }) => {
    const place = /** @type {Element} */ (target).closest("figure, [data-run]");
    const savesData = /** @type {{connection?: {saveData: boolean}}} */ (navigator).connection?.saveData;
    if (!(place instanceof HTMLElement) || savesData || !isSupported()) return;
    // Play reports a failure.
    prepare(place.dataset.run ? firstRun() : place).catch(() => {});
  });

/** The figure in which the runs of a table's cells play. */
const firstRun = () => /** @type {HTMLElement} */ (document.querySelector("figure[data-scenario]"));

const wordsOfPage = () => /** @type {HTMLElement} */ (document.querySelector("main")).dataset;

/** Plays the shortest failing run of a cell in the first figure, which shows the problem. @param {HTMLElement} link */
async function playCell(link) {
  wantedCell = link;
  const figure = firstRun();
  // The example cell plays the figure's own run, which has the same steps and also narration.
  const attributes = link === exampleCell() ? figure.dataset : await fetchRun(link);
  if (link !== wantedCell) return;
  await play(figure, attributes);
  markCell(figure, link);
  figure.scrollIntoView({ block: "nearest" });
}

/** The cell whose run the first figure shows by default. @returns {HTMLElement | null} */
const exampleCell = () => document.querySelector("[data-example]");

/** @param {HTMLElement} link */
async function fetchRun(link) {
  const response = await fetch(link.dataset.run ?? "");
  if (!response.ok) throw new Error(response.statusText);
  return { scenario: await response.text(), view: "figure" };
}

/** Says in the figure and in the table which cell is shown. @param {HTMLElement} figure @param {HTMLElement | null} link */
function markCell(figure, link) {
  for (const other of document.querySelectorAll("[data-run]")) other.ariaCurrent = other === link ? "true" : null;
  figure.querySelector(".cell")?.remove();
  figure.ariaLabel = null;
  if (!link || link === exampleCell()) return;
  figure.ariaLabel = link.dataset.name ?? null;
  const back = () => {
    markCell(figure, exampleCell());
    showStill(figure);
    /** @type {HTMLElement} */ (figure.querySelector(".play")).focus();
  };
  const button = h("button", { type: "button", onclick: back }, wordsOfPage().back);
  figure.prepend(h("p", { class: "cell" }, h("b", null, link.dataset.name), button));
}
