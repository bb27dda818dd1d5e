// Draws a moment of a run as SVG, with the code that draws the page: `node xtask/picture.mjs SCENARIO OUT.svg`.
//
// SCENARIO is a shipped scenario's id (raft/figure-8), a scenario's file, or a share link. Options:
//   --at N            the moment after so many actions; else where the scenario opens, else its busiest moment
//   --theme light|dark
//   --lang en|zh
//   --size 800x450    of the drawing; --zoom 1.5 shows it larger (an image of 1200 × 630: --size 800x420 --zoom 1.5)
//
// It needs pkg/ as `cargo xtask build` writes it, and nothing else. Widths of text are those of common sans serif
// fonts: every text is set to its width, so that labels fit whichever font a reader has.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { fetchWords, pick, translate } from "../www/i18n/i18n.js";
import { coloursIn } from "../www/features/share/colours.js";
import { goToTitleStep, stillPicture } from "../www/features/share/picture.js";
import { svgDocument } from "../www/drawing/backends/svg.js";
import { estimatedText } from "../www/drawing/font-metrics.js";
import { loadAllLayouts } from "../www/drawing/layouts/index.js";

const ROOT = new URL("../", import.meta.url);
/** A build draws with the core that it has just made, before that is in pkg/. */
const PKG = process.env.PLAYGROUND_PKG ? pathToFileURL(`${process.env.PLAYGROUND_PKG}/`) : new URL("pkg/", ROOT);
const core = await import(new URL("consensus_playground.js", PKG));

await loadAllLayouts();

// ---- the core

/** The code that has been read, the core's first. @type {Set<string>} */
const there = new Set();

/** Does something with the core, and puts the code into it that it asks for. */
function withCore(make) {
  if (there.size === 0) core.initSync({ module: readFileSync(new URL("consensus_playground_bg.wasm", PKG)) });
  there.add("core");
  for (;;) {
    try {
      return make();
    } catch (error) {
      if ((error.kind !== "protocol" && error.kind !== "part") || there.has(error.code)) throw error;
      there.add(error.code);
      const code = readFileSync(new URL(`${error.kind}_${error.code}.wasm`, PKG));
      new WebAssembly.Instance(new WebAssembly.Module(code), { core: core.coreExports() });
      if (error.kind === "protocol") core.protocolLoaded(error.code);
      if (error.code === "judge") core.judgeLoaded();
      if (error.code === "sites") core.sitesLoaded();
    }
  }
}

/**
 * A playground in Node. Every call may ask for code that is read then.
 * @param {string} source a scenario's id, file or link
 */
export function openPlayground(source) {
  const file = [new URL(`scenarios/${source}.txt`, ROOT), source].find((path) => existsSync(path));
  if (file !== undefined) return openText(readFileSync(file, "utf8"));
  if (!/(^|#)v\d+\./.test(source)) throw new Error(`${source} is no scenario, no file and no link`);
  return asking(() => core.Playground.fromLink(source));
}

/** The same, from a scenario's text. @param {string} text */
export function openText(text) {
  return asking(() => core.Playground.fromText(text));
}

/** A chapter of the course, read. @param {string} text */
export function readChapter(text) {
  return withCore(() => core.courseChapter(text));
}

/** A task, read from a protocol's text. @param {string} text */
export function readTask(text) {
  return withCore(() => core.assignmentOf(text));
}

/** A playground whose every call may ask for code. @param {() => any} make */
function asking(make) {
  return new Proxy(withCore(make), {
    get: (target, name) =>
      typeof target[name] === "function" ? (...values) => withCore(() => target[name](...values)) : target[name],
  });
}

/**
 * Goes to the moment that is asked for, or to the title's step.
 * @returns {number} the time to draw: in a moment of our choice messages have come part of their way
 */
export function goToMoment(playground, at) {
  if (at === undefined) return goToTitleStep(playground);
  playground.seek(0, at);
  while (playground.cursor().index < at && playground.forward());
  return playground.cursor().nowMs;
}

// ---- looks

/** The colours of the style sheet in a theme. @param {"light"|"dark"} theme */
export function coloursOf(theme) {
  return coloursIn(readFileSync(new URL("www/ui/palette.css", ROOT), "utf8"), theme);
}

/**
 * The present moment of a playground as SVG.
 * @param {any} playground from openPlayground
 * @param {{told?: {title: object, say: object}}} [how] `told` is what a lesson calls it and says of the moment
 */
export async function picture(
  playground,
  {
    nowMs = playground.cursor().nowMs,
    theme = "light",
    lang = "en",
    width = 800,
    height = 450,
    zoom = 1,
    told,
    view,
  } = {},
) {
  await fetchWords(lang);
  const words = (/** @type {any} */ said) => pick(lang, said);
  const t = (/** @type {string} */ key, /** @type {any} */ values) => translate(lang, key, values);
  const style = { width, height, view, measurer: estimatedText, t, words, language: lang };
  const note = told && { ...told.say, index: playground.cursor().index };
  const drawing = stillPicture(playground, style, { nowMs, note, title: told?.title });
  return svgDocument(drawing.scene, coloursOf(theme), { ...drawing, zoom });
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href) {
  const {
    values,
    positionals: [source, out],
  } = parseArgs({
    allowPositionals: true,
    options: {
      at: { type: "string" },
      theme: { type: "string" },
      lang: { type: "string" },
      size: { type: "string" },
      zoom: { type: "string" },
    },
  });
  const [width, height] = (values.size ?? "800x450").split("x").map(Number);
  if (!out || !(width > 0 && height > 0)) {
    console.error(
      "node xtask/picture.mjs SCENARIO OUT.svg [--at N] [--theme light|dark] [--lang en|zh] [--size 800x450] [--zoom 1]",
    );
    process.exit(2);
  }
  try {
    const playground = openPlayground(source);
    const nowMs = goToMoment(playground, values.at === undefined ? undefined : Number(values.at));
    const theme = values.theme === "dark" ? "dark" : "light";
    writeFileSync(
      out,
      await picture(playground, {
        nowMs,
        theme,
        lang: values.lang === "zh" ? "zh" : "en",
        width,
        height,
        zoom: Number(values.zoom ?? 1),
      }),
    );
  } catch (error) {
    // The core's own refusals are plain objects that say in words what is wrong.
    console.error(error instanceof Error ? error.message : `${source}: ${error.message}`);
    process.exit(1);
  }
}
