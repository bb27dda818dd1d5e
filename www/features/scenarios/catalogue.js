// Everything that the gallery can open: answers, subjects, runs, lessons, designs, comparisons and other pages.

/** @import { Words } from "../../core/types.js" @import { Terms } from "../../core/search-terms.js" */
/**
 * @typedef {object} Entry
 * @property {"answer" | "subject" | "run" | "lesson" | "design" | "comparison" | "page" | "manual"} kind
 * @property {string} id a run's own; `KIND/NAME` for the others
 * @property {string} [subject]
 * @property {string} [part] the model of a run, if that is not its subject's first
 * @property {string} [scenario] the run that a lesson plays
 * @property {Words} title
 * @property {Words} [about]
 * @property {string[]} [said] other ways to ask for it
 * @property {string} [text] further words that only the search reads
 * @property {string[]} [runs] that an answer shows
 *
 * @typedef {{id: string, title: Words, about: Words, scenario: string}} LessonEntry
 * @typedef {{name: Words, count: number, questions: {id: string, title: Words}[]}} Topic with its first questions
 */

/** An entry's id without its kind. @param {Entry} entry */
export const nameOf = ({ id }) => id.slice(id.indexOf("/") + 1);

/** @param {Terms} table @returns {Entry[]} */
export const pageEntries = ({ pages }) => pages.map((page) => ({ ...page, kind: "page", id: `page/${page.id}` }));

/**
 * Returns all entries that the gallery's search can find.
 * @param {Terms} table
 * @param {Entry[]} runs
 * @param {Entry[] | null} pages of pkg/search.json; null where links to other pages lead nowhere
 * @returns {Entry[]}
 */
export function searchedEntries(table, runs, pages) {
  const subjects = table.families.flatMap((family) => family.subjects);
  /** @type {(kind: Entry["kind"]) => (one: Terms["designs"][number]) => Entry} */
  const entryOf =
    (kind) =>
    ({ id, name, about }) => ({ kind, id: `${kind}/${id}`, subject: id, title: name, about });
  return [
    ...(pages ? [...pages, ...pageEntries(table)] : []),
    ...subjects.map(entryOf("subject")),
    ...runs,
    ...table.designs.map(entryOf("design")),
  ];
}

/**
 * Returns the entries for runs and lessons. The runs keep their order, and a subject's lessons follow its first run.
 * @param {import("../../core/types.js").ScenarioEntry[]} scenarios
 * @param {LessonEntry[]} lessons
 * @returns {Entry[]}
 */
export function runEntries(scenarios, lessons) {
  const subjectOf = new Map(scenarios.map(({ id, subject }) => [id, subject]));
  /** @type {(subject: string) => Entry[]} */
  const lessonsOf = (subject) =>
    lessons
      .filter(({ scenario }) => subjectOf.get(scenario) === subject)
      .map(({ id, ...lesson }) =>
        Object.assign(lesson, { kind: /** @type {const} */ ("lesson"), id: `lesson/${id}`, subject }),
      );
  const met = new Set();
  return scenarios.flatMap(({ id, subject, part, title, about, unlisted }) => {
    if (unlisted) return [];
    const isFirst = !met.has(subject);
    met.add(subject);
    return [
      /** @type {Entry} */ ({ kind: "run", id, subject, part, title, about }),
      ...(isFirst ? lessonsOf(subject) : []),
    ];
  });
}
