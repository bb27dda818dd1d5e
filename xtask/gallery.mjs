// Writes what the gallery needs beside the list of scenarios: `node xtask/gallery.mjs FOLDER`. `lessons.json` lists the
// course's lessons. `thumbnails.json` has for each subject of pkg/words/terms.json the emblem of its chosen step.
// xtask/answers/lists.mjs makes the lists that derive from the answers.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { answerLists } from "./answers/lists.mjs";
import { reportingErrors } from "./answers/parse.mjs";
import { emblem } from "./emblem.mjs";
import { problemsOf, readChapter } from "./picture.mjs";

const [folder] = process.argv.slice(2);
const read = (path) => readFileSync(new URL(`../${path}`, import.meta.url), "utf8");

/** Ends the build with the position of a mistake in the model or its run. @param {import("../www/core/search-terms.js").Subject} subject */
function thumbnailOf({ id, protocol, picture }) {
  try {
    return emblem(picture);
  } catch (error) {
    if (error instanceof Error) throw error;
    const model = `content/subjects/${id}/model.py`;
    const [problem] = protocol === "written" ? problemsOf(read(model)) : [];
    const { line, column, message } = problem ?? error;
    const file = problem ? model : `scenarios/${picture.scenario}.txt`;
    console.error(`${[file, line, column].filter(Boolean).join(":")}: ${message}`);
    process.exit(1);
  }
}

const thumbnails = {};
for (const { subjects } of JSON.parse(readFileSync(join(folder, "words/terms.json"), "utf8")).families)
  for (const subject of subjects) thumbnails[subject.id] = thumbnailOf(subject);

const lessons = read("content/course/ORDER")
  .trim()
  .split("\n")
  .flatMap((name) => readChapter(read(`content/course/${name}.txt`)).items)
  .filter(({ task }) => task.lesson)
  .map(({ id, title, about, task }) => JSON.stringify({ id, title, about, scenario: task.lesson.scenario }));

writeFileSync(join(folder, "thumbnails.json"), `${JSON.stringify(thumbnails, null, 1)}\n`);
await reportingErrors(() => answerLists().forEach(([name, text]) => writeFileSync(join(folder, name), text)));
writeFileSync(join(folder, "lessons.json"), `[\n${lessons.join(",\n")}\n]\n`);
