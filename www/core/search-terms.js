// The site's search table: the subjects (protocols and built-in sources), grouped by family in the recommended order
// for a learner, and the search terms with the runs that each one finds.

import { keptJson } from "./json-files.js";

/**
 * @typedef {{en: string, zh: string}} Few
 * @typedef {{said: string[], shown: string[]}} Term people's words, and the ids of what shows them, the best first
 * @typedef {object} Subject a protocol, or a built-in source of the protocol that runs source code
 * @property {string} id the protocol's, or the source's name
 * @property {string} protocol
 * @property {Few} name
 * @property {Few} about
 * @property {string[]} said its other names
 * @property {number} [nodes] of a new run, for a source: it does not say itself how many it needs
 * @property {{scenario: string, at?: number}} picture the step that its thumbnail shows
 * @property {{id: string, name: Few}[]} [parts] its further models
 * @typedef {{name: Few, said: string[], subjects: Subject[]}} Family
 * @typedef {{id: string, title: Few, about: Few}} Page one of the site, named without `.html`
 * @typedef {Pick<Subject, "id" | "protocol" | "name" | "about">} Example a source to start from
 * @typedef {{after: string, scenario: string, label: Few}} Sequel a run offered below the table of failures of `after`
 * @typedef {{families: Family[], designs: Example[], pages: Page[], own: {protocol: string, subject: string},
 *   modules: {protocol: string}, sequels: Sequel[], terms: Term[]}} Terms `own` is the source that a user's protocol
 *   starts from; `modules` names the protocol that runs node modules
 */

/** @type {() => Promise<Terms>} */
export const termTable = keptJson("pkg/words/terms.json");

/** The name of a subject's source; empty for a built-in protocol. @param {Example} subject */
export const sourceOf = ({ id, protocol }) => (id === protocol ? "" : id);
