// Draws the pictures of link previews: `node xtask/social.mjs OUT CHROMIUM [ID…]` writes 1200 × 630 pixels below OUT for
// these scenarios, lessons and answers (`q/NAME`), or for all, as s/raft/figure-8.png, zh/l/election.png or q/cap.png. The
// page's code draws them, and Chromium, which runs no script for it, turns them into PNG.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { chromium } from "playwright-core";
import { previewOf } from "./answers/preview.mjs";
import { fileName, readAnswers } from "./answers/read.mjs";
import { goToMoment, inLanguage, openPlayground, openText, picture, readChapter, readTask } from "./picture.mjs";
import { root } from "./replace.mjs";

const [out, executablePath, ...ids] = process.argv.slice(2);
const SIZE = { width: 1200, height: 630 };
/**
 * The size at which the scene is laid out, and its zoom, which keeps the text readable when the preview is shown small.
 */
const DRAWN = { width: 800, height: 420, zoom: 1.5 };

const read = (path) => readFileSync(join(root, path), "utf8");
const browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });
const context = await browser.newContext({ viewport: SIZE, javaScriptEnabled: false });
const languages = [
  { lang: "en", folder: "", page: await context.newPage() },
  { lang: "zh", folder: "zh", page: await context.newPage() },
];

/** @param {import("playwright-core").Page} page @param {string} svg @param {string} path */
async function savePng(page, svg, path) {
  await page.setContent(`<style>body { margin: 0 } svg { display: block }</style>${svg}`);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, await page.screenshot());
}

/**
 * The pages that get a preview picture, by id. Each entry has the page's path in the site, a function that opens its
 * run, and one that moves to the step to draw and returns the drawing options.
 */
const pictured = new Map();
for (const { id } of JSON.parse(read("pkg/scenarios.json"))) {
  pictured.set(id, {
    file: `s/${id}`,
    open: () => openPlayground(id),
    go: (playground) => ({ nowMs: goToMoment(playground) }),
  });
}
for (const name of read("content/course/ORDER").split("\n").filter(Boolean)) {
  for (const {
    id,
    title,
    about,
    task: { lesson, challenge, exercise },
  } of readChapter(read(`content/course/${name}.txt`)).items) {
    pictured.set(id, {
      file: `l/${id}`,
      open: () =>
        lesson ? openPlayground(lesson.scenario) : openText(challenge?.start ?? readTask(exercise.program).scenario),
      go(playground) {
        // A lesson is shown at its first caption from the title's step on, and a challenge where it begins.
        const titleStep = playground.titleStep();
        const step = lesson && (lesson.steps.find(({ at }) => at >= titleStep) ?? lesson.steps.at(-1));
        const nowMs = goToMoment(playground, step?.at ?? playground.cursor().length);
        return { nowMs, told: { title, say: step ? step.say : about } };
      },
    });
  }
}
/** An answer's picture is its question above the first figure of its page. */
for (const answer of readAnswers().filter(({ id }) => ids.length === 0 || ids.includes(`q/${id}`)))
  for (const { lang, page } of languages)
    await savePng(page, previewOf(answer, lang), join(out, "q", fileName(answer.id, lang, "png")));
for (const id of ids.length > 0 ? ids.filter((one) => !one.startsWith("q/")) : pictured.keys()) {
  const { file, open, go } = pictured.get(id) ?? {};
  if (!file) throw new Error(`there is no scenario and no lesson “${id}”`);
  const playground = open();
  const moment = go(playground);
  const saved = [];
  for (const { lang, folder, page } of languages) {
    const svg = await picture(await inLanguage(lang, playground), { ...DRAWN, ...moment, lang });
    saved.push(savePng(page, svg, join(out, folder, `${file}.png`)));
  }
  playground.free();
  await Promise.all(saved);
}
await browser.close();
