// Checks answers without building the pages: `node xtask/answers/check.mjs NAME…`.

import { drawFigure } from "./figures.mjs";
import { reportingErrors } from "./parse.mjs";
import { readAnswer } from "./read.mjs";

for (const id of process.argv.slice(2))
  await reportingErrors(async () => {
    const { en } = readAnswer(id);
    for (const figure of en.figures) await drawFigure(figure, en, new Map());
    console.log(`${id}: ok`);
  });
