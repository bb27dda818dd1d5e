// Prints index.html with the landing run's poster as pkg/ draws it today: `node xtask/landing.mjs`.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { escapeText } from "../www/drawing/backends/svg.js";
import { root } from "./replace.mjs";

/** The size of the stage without the row of buttons for moves, on a laptop and on a phone. */
const SIZES = { wide: { width: 1280, height: 505 }, narrow: { width: 390, height: 496 } };
const GENERATED = /(<div id="poster">\n)[^]*?(?= *<div class="poster-bar">)/;
const TITLE = /(<p class="poster-title">).*(?=<\/p>)/;

/** @param {string} path */
const read = (path) => readFileSync(join(root, path), "utf8");

const { drawPosters } = await import(new URL("../pkg/render/render.js", import.meta.url).href);
const [, id] = /DEFAULT_SCENARIO = "(.+)"/.exec(read("www/pages/main/url.js")) ?? [];
/** @type {import("../npm/render/posters.js").Poster[]} */
const all = await drawPosters(id, SIZES);
const posters = all.filter(({ step }) => step === all[0].step);

/** @param {"title" | "caption"} name */
const inBothLanguages = (name) =>
  posters
    .filter(({ size }) => size === "wide")
    .map((poster) => `<span lang="${poster.language}">${escapeText(poster[name])}</span>`)
    .join("");

// The two languages of a size have nearly the same shapes, and compress well next to each other.
const pictures = posters
  .toSorted((one, other) => one.size.localeCompare(other.size))
  .map(({ size, svg }) => `        ${svg({ class: size, preserveAspectRatio: "xMidYMin" }).replaceAll("\n", "")}`);
const markup = `      <div class="poster-words">
        <div class="poster-caption"><p class="sentence-words">${inBothLanguages("caption")}</p></div>
      </div>
      <div class="poster-picture">
${pictures.join("\n")}
      </div>
`;
const page = read("index.html").replace(GENERATED, (_, opening) => opening + markup);
process.stdout.write(page.replace(TITLE, (_, opening) => opening + inBothLanguages("title")));
