// Prints the course's lessons, challenges and tasks as JSON, for their pages in the site: `node xtask/lessons.mjs`.

import { readFileSync } from "node:fs";
import { readChapter } from "./picture.mjs";

/** @param {string} name */
const read = (name) => readFileSync(new URL(`../content/course/${name}`, import.meta.url), "utf8");

const chapters = read("ORDER")
  .trim()
  .split("\n")
  .map((name) => readChapter(read(`${name}.txt`)));
const entries = chapters.flatMap((chapter) =>
  chapter.items.map(({ id, title, about }) => ({ id, group: chapter.title.en, title, about })),
);
console.log(JSON.stringify(entries));
