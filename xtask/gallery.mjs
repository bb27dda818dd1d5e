// Writes what the gallery needs beside the list of scenarios: `node xtask/gallery.mjs FOLDER`. `lessons.json` lists the
// course's lessons. `thumbnails.json` has for each subject of words/terms.json the picture of its chosen step, as
// picture.mjs draws it, without text and in the colours of either theme.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { coloursOf, goToMoment, openPlayground, picture, readChapter } from "./picture.mjs";

/** Of the drawing, which a tile shows at about a fifth of this size. */
const SIZE = { width: 800, height: 500 };
/** A thinner line would vanish in a tile. */
const LINE_MIN = 5;
/** A box no higher than this holds one line of text. */
const LABEL_HEIGHT = 26;
/** What most shapes have. They inherit it, which keeps the file small. */
const USUAL = [' fill="none"', ` stroke-width="${LINE_MIN}"`, ' stroke-linejoin="round"'];
const COLOUR = /(?<= (?:fill|stroke)=")(?!none")[^"]+/g;
const GEOMETRY = /(?<= (?:d|[cr]?[xy][12]?|r|width|height)=")[^"]+/g;

const read = (path) => readFileSync(new URL(`../${path}`, import.meta.url), "utf8");
const palettes = { light: coloursOf("light"), dark: coloursOf("dark") };

/** The shapes of a picture: without its text, its paper and the element around it. @param {string} svg */
function shapesOf(svg) {
  return svg
    .replace(/<(title|desc|text)\b.*?<\/\1>|<\/?svg\b[^>]*>/gs, "")
    .replace(/<rect\b[^>]*>/, "")
    .replaceAll("\n", "");
}

/** A colour that follows the page's theme. @param {string} light @param {string} dark */
function themed(light, dark) {
  const name = Object.keys(palettes.light).find((one) => palettes.light[one] === light && palettes.dark[one] === dark);
  return name ? `var(--${name})` : `light-dark(${light},${dark})`;
}

/** True for what says nothing without its text: the box of a label or a badge. @param {string} element */
function isLabel(element) {
  const [width, height, radius] = ["width", "height", "rx"].map((name) =>
    Number(new RegExp(` ${name}="([^"]+)`).exec(element)?.[1]),
  );
  if (!element.startsWith("<rect") || height > LABEL_HEIGHT || !(radius > 0)) return false;
  return 2 * radius >= height - 2 || / fill="(none|var\(--(panel|bg)\))"/.test(element);
}

/** An element as a tile needs it. One with a transform has small units of its own, and stays. @param {string} element */
function coarse(element) {
  if (element.includes(" transform=")) return element;
  if (isLabel(element)) return "";
  return element
    .replace(' stroke-linecap="round"', "")
    .replace(GEOMETRY, (numbers) => numbers.replace(/\d+\.\d+/g, (number) => String(Math.round(Number(number)))))
    .replace(/(?<= stroke-width=")[^"]+/, (width) => String(Math.max(LINE_MIN, Math.round(Number(width)))));
}

/** @param {{scenario: string, at?: number}} chosen without a step, picture.mjs chooses one */
async function thumbnail({ scenario, at }) {
  const playground = openPlayground(scenario);
  const nowMs = goToMoment(playground, at);
  const light = shapesOf(await picture(playground, { ...SIZE, nowMs, theme: "light" }));
  const darkColours = shapesOf(await picture(playground, { ...SIZE, nowMs, theme: "dark" })).match(COLOUR);
  const shapes = light.replace(COLOUR, (colour) => themed(colour, darkColours.shift())).replace(/<[^>]*>/g, coarse);
  return `<g${USUAL.join("")}>${USUAL.reduce((rest, usual) => rest.replaceAll(usual, ""), shapes)}</g>`;
}

const thumbnails = {};
for (const { subjects } of JSON.parse(read("words/terms.json")).families)
  for (const subject of subjects) thumbnails[subject.id] = await thumbnail(subject.picture);

const lessons = read("course/ORDER")
  .trim()
  .split("\n")
  .flatMap((name) => readChapter(read(`course/${name}.txt`)).items)
  .filter(({ task }) => task.lesson)
  .map(({ id, title, about, task }) => JSON.stringify({ id, title, about, scenario: task.lesson.scenario }));

const [folder] = process.argv.slice(2);
writeFileSync(join(folder, "thumbnails.json"), `${JSON.stringify(thumbnails, null, 1)}\n`);
writeFileSync(join(folder, "lessons.json"), `[\n${lessons.join(",\n")}\n]\n`);
