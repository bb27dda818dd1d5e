// Writes q/, the pages of answers: `node xtask/answers/build.mjs`. With `--check` it only names the outdated files.

import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { build } from "esbuild";
import { root, shared } from "../replace.mjs";
import { drawFigure } from "./figures.mjs";
import { answerPage, indexPage } from "./page.mjs";
import { reportingErrors } from "./parse.mjs";
import { fileName, readAnswers } from "./read.mjs";
import { LANGUAGES } from "./words.mjs";

const OUT = join(root, "q");

/** @returns {Promise<import("./figures.mjs").Files>} */
async function make() {
  const answers = readAnswers();
  const entryPoints = ["www/pages/answer/page.js", "www/pages/answer/page.css"];
  const { outputFiles } = await build({ ...shared, entryPoints, format: "esm" });
  const files = new Map(outputFiles.map(({ path, text }) => [basename(path), text]));
  const [, icon] = /rel="icon" href="[^,]*,([^"]*)"/.exec(readFileSync(join(root, "index.html"), "utf8"));
  files.set("icon.svg", `${decodeURIComponent(icon)}\n`);
  for (const answer of answers) {
    const drawn = [];
    for (const figure of answer.en.figures) drawn.push(await drawFigure(figure, answer.en, files));
    for (const language of LANGUAGES) {
      const own = drawn.map((figure) => figure[language]);
      files.set(fileName(answer.id, language, "html"), answerPage(answer, language, own, answers));
    }
  }
  for (const language of LANGUAGES) files.set(fileName("index", language, "html"), indexPage(answers, language));
  return files;
}

await reportingErrors(async () => {
  const files = await make();
  const present = (existsSync(OUT) ? readdirSync(OUT, { recursive: true }) : [])
    .map((name) => name.replaceAll("\\", "/"))
    .filter((name) => statSync(join(OUT, name)).isFile());
  const obsolete = present.filter((name) => !files.has(name));
  const changed = [...files].filter(
    ([name, text]) => !present.includes(name) || readFileSync(join(OUT, name), "utf8") !== text,
  );
  if (process.argv.includes("--check")) {
    const outdated = [...obsolete, ...changed.map(([name]) => name)];
    if (outdated.length > 0) console.error(`outdated in q/: ${outdated.join(", ")}; run \`cargo xtask update\``);
    process.exitCode = Math.sign(outdated.length);
    return;
  }
  for (const name of obsolete) rmSync(join(OUT, name));
  for (const [name, text] of changed) {
    mkdirSync(dirname(join(OUT, name)), { recursive: true });
    writeFileSync(join(OUT, name), text);
  }
});
