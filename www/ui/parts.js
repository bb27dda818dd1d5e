// Names and addresses that several panels show.

import { pageSettings } from "../lib/query.js";

/** @typedef {import("../run/run-page.js").RunPage} RunPage */

/**
 * An id of the core, for people: what it is called in the page's language. In English ids are words with
 * hyphens; in another language one without a name stays as it is written.
 * @param {string} id
 * @param {import("../core/types.js").Sheet} sheet
 */
export function plain(id, { names }) {
  return names ? (names[id] ?? id) : id.replaceAll("-", " ");
}

/** The address of a comparison that starts from the open run. @param {RunPage} app */
export function comparisonAddress(app) {
  try {
    return `compare.html${pageSettings()}#${app.run.playground.link(true).replace(/^#/, "")}`;
  } catch {
    // The run is longer than a link holds: the comparison opens with its default.
    return `compare.html${pageSettings()}`;
  }
}
