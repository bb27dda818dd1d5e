// The Chinese terms of the gallery's index, by which the manual's search finds the English pages of the subjects.
import { chapters, placeOf, subjectPage } from "./links.mjs";
import { gallery, readJson } from "./subjects.mjs";

/** For each subject's built page, the subject's Chinese name and then its terms. @returns {Record<string, string[]>} */
export function chineseTerms() {
  const { families, terms } = gallery;
  /** @type {{id: string, subject: string}[]} */
  const scenarios = readJson("pkg/scenarios.json");
  const subjectOf = new Map(scenarios.map(({ id, subject }) => [id, subject]));
  const pages = chapters();
  const entries = families.flatMap((family) =>
    family.subjects
      .filter(({ id }) => pages.includes(subjectPage(id)))
      .map(({ id, name, about, said }) => {
        const ofRuns = terms.filter(({ shown }) => shown.some((run) => subjectOf.get(run) === id));
        const all = [...said, about.zh, family.name.zh, ...family.said, ...ofRuns.flatMap((term) => term.said)];
        const chinese = all.filter((term) => /\p{Script=Han}/u.test(term));
        return [placeOf(subjectPage(id)).replace(/md$/, "html"), [...new Set([name.zh, ...chinese])]];
      }),
  );
  return Object.fromEntries(entries);
}
