// The ways to name the open run to others: as a link, and as the source of an embed.

import { whyOf } from "../../core/errors.js";
import { shortLink } from "../../core/short-link.js";
import { nameOf, referenceIn } from "../../core/user-modules.js";
import { siteVersion } from "../../lib/build.js";
import { SITE, pageAddress } from "../../lib/root.js";

/**
 * @typedef {import("../../run/app.js").App} App
 * @typedef {object} Addresses
 * @property {string} link the fragment that holds the run; empty if the run has none
 * @property {string} problem why it has none
 * @property {string} url the shortest address
 * @property {string} encoded the address that needs none of the built-in scenarios
 * @property {boolean} isNamed true if `url` names a built-in scenario
 * @property {boolean} isPublic false for a page that was read from a disk, which others cannot open
 * @property {string} moduleName of the user's module, which no address holds; empty without one
 * @property {import("./markup.js").Source} source
 */

/**
 * @param {App} app
 * @param {boolean} isWhole false to end the run at the present step
 * @param {() => void} onShorter called if a shorter link can be made later
 * @returns {Addresses}
 */
export function addressesOf(app, isWhole, onShorter) {
  const { run } = app;
  const { link, problem } = linkOf(app, isWhole);
  const shown = shownParameters(app, isWhole);
  const addressOf = (/** @type {string} */ fragment) =>
    fragment && `${pageAddress()}${shown && `?${shown}`}#${fragment}`;
  // An unchanged built-in scenario has a short name, which stands for the whole run.
  const id = run.isModified || !isWhole ? null : run.scenarioId;
  // Use the short name only on the site itself: a copy of the page may have other scenarios than the site that its
  // links lead to.
  const isNamed = id !== null && SITE?.origin === location.origin;
  const short = isNamed ? link : shortLink(link, onShorter);
  const { index } = run.frame.cursor;
  const step = index > 0 || run.about.openAt > 0 ? `at=${index}` : "";
  const url = isNamed ? namedAddress(id, app.language, [step, shown]) : addressOf(short);
  const moduleName = nameOf(referenceIn(run.recoveryText));
  const source = {
    scenario: id ?? short,
    at: id === null ? null : index,
    view: run.view === "protocol" ? "figure" : run.view,
    module: moduleName && `${moduleName}.wasm`,
  };
  return { link, problem, url, encoded: addressOf(link), isNamed, isPublic: pageAddress() !== "", moduleName, source };
}

/** @param {App} app @param {boolean} isWhole */
function linkOf(app, isWhole) {
  try {
    return { link: app.run.playground.link(isWhole).replace(/^#/, ""), problem: "" };
  } catch (error) {
    return { link: "", problem: whyOf(app, error) };
  }
}

/** The query that says how the run is shown. @param {App} app @param {boolean} isWhole */
function shownParameters({ run, panels }, isWhole) {
  return new URLSearchParams({
    ...(["circle", "lanes"].includes(run.view) && { view: run.view }),
    // A part of the run may end before its violation.
    ...(panels.why && isWhole && { why: panels.why.property }),
  }).toString();
}

/**
 * The address of a built-in run. On the site that is the run's own page, whose title and picture a chat shows.
 * @param {string} id @param {string} language @param {string[]} parameters
 */
function namedAddress(id, language, parameters) {
  const [site] = siteVersion() ?? [];
  const query = [site ? "" : `scenario=${id}`, ...parameters].filter(Boolean).join("&");
  const page = site ? `${site}${language === "zh" ? "zh/" : ""}s/${id}/` : pageAddress();
  return query ? `${page}?${query}` : page;
}
