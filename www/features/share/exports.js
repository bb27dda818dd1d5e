// Makes of the page's present run what can be saved: pictures of its moment, a film, JSON.

import { DONE, inSlices, replayed } from "../../run/slices.js";
import { Playground } from "../../core/playground.js";
import { coloursOfPage } from "./colours.js";
import { captionOf, momentWords, pictureScene, titleOf } from "./picture.js";
import { recordReplay, stretch } from "./replay.js";
import { replayPage } from "./replay-page.js";
import { fileName, makePng } from "../../lib/save.js";
import { svgDocument } from "../../drawing/backends/svg.js";
import { canvasText, paintScene } from "../../drawing/backends/canvas.js";

/**
 * @typedef {import("../../run/app.js").App} App
 * @typedef {"light"|"dark"} Theme
 */

const SIZE = Object.freeze({ width: 800, height: 450 });

/** @param {App} app */
export function makers(app) {
  const t = app.t.bind(app);
  const words = (/** @type {import("../../core/types.js").Words | null | undefined} */ said) => app.words(said);
  const style = () => ({ ...SIZE, measurer: canvasText(app.language), t, words, language: app.language });
  const moment = () => {
    const { playground, frame, note, view, about, sheet, selection } = app.run;
    return { playground, frame: { ...frame, note }, view, about, sheet, selection, nowMs: app.playback.viewMs };
  };
  const title = () => titleOf(app.run, words);
  const description = () => {
    const present = moment();
    return `${captionOf(present, { words, t }).text} (${momentWords(present, t, app.language)})`;
  };
  const language = () => (app.language === "zh" ? "zh-Hans" : "en");

  return {
    title,
    description,
    stretch,
    /** The name of the files, without an ending. */
    name: () => fileName(app.run.about.title.en ?? "", app.run.sheet.id.replaceAll("_", "-")),
    /** @returns {Theme} that of the page */
    theme: () =>
      getComputedStyle(document.documentElement).colorScheme === "dark" ||
      (app.theme === "auto" && matchMedia("(prefers-color-scheme: dark)").matches)
        ? "dark"
        : "light",

    /** @param {Theme} theme */
    svg(theme) {
      const about = { title: title(), description: description(), language: language() };
      return svgDocument(pictureScene(moment(), style()), coloursOfPage(theme), about);
    },

    /** @param {Theme} theme */
    png: (theme) =>
      makePng(SIZE.width, SIZE.height, (canvas) =>
        paintScene(canvas, pictureScene(moment(), style()), coloursOfPage(theme)),
      ),

    /** @param {string | null} link */
    async json(link) {
      const { playground } = app.run;
      const run = playground.json(link);
      const { branch, length } = playground.cursor();
      /** The text of each slice: writing all at the end would hold up the page. @type {string[]} */
      const texts = [];
      let count = 0;
      const piece = () => {
        // The run may have played on meanwhile.
        const slice = playground.jsonActions(count).slice(0, length - count);
        if (slice.length === 0) return DONE;
        // Indented for the second level, and without the lines of the two pairs of brackets.
        texts.push(JSON.stringify([slice], null, 1).slice("[\n [\n".length, -"\n ]\n]".length));
        count += slice.length;
        return (DONE * count) / length;
      };
      const isLeft = () => app.run.playground !== playground || app.run.frame.cursor.branch !== branch;
      if (!(await inSlices(app, piece, isLeft))) throw new Error(app.t("share.stopped"));
      const rest = `${JSON.stringify({ ...run, actions: [] }, null, 1)}\n`;
      return count === 0 ? rest : rest.replace(/^ "actions": \[/m, (head) => `${head}\n${texts.join(",\n")}\n `);
    },

    mermaid: () => app.run.playground.mermaid(app.run.playground.mermaidNotes().join("\0")),

    /**
     * Films the run from a copy of it, so that the page may go on.
     * @param {{link: string | null, onProgress: (part: number) => void}} options
     */
    async film({ link, onProgress }) {
      const { sheet } = app.run;
      await app.caption.load();
      const copy = await copyOf(app);
      try {
        const made = await recordReplay(copy, {
          measurer: canvasText(app.language),
          t,
          words,
          language: app.language,
          view: app.run.view,
          onProgress,
        });
        const html = replayPage(made, {
          title: title(),
          protocol: sheet.title,
          language: app.language,
          link: link?.startsWith("http") ? link : null,
          colours: { light: coloursOfPage("light"), dark: coloursOfPage("dark") },
          t,
        });
        const number = (/** @type {number} */ count) => count.toLocaleString(app.language);
        const isCut = made.from > 0 || made.to < made.length;
        return {
          html,
          cut: isCut ? { from: number(made.from), to: number(made.to), length: number(made.length) } : null,
        };
      } finally {
        copy.free();
      }
    },
  };
}

/**
 * A copy of the run, at the same moment.
 * @param {App} app
 */
async function copyOf(app) {
  const { playground } = app.run;
  const { index } = app.run.frame.cursor;
  let make;
  try {
    const link = playground.link(true);
    make = () => Playground.beginLink(link);
  } catch {
    // Longer than a link may be.
    const text = playground.text();
    make = () => Playground.beginText(text);
  }
  const { playground: copy, cut } = await replayed(app, make);
  if (cut !== null) {
    copy.free();
    throw new Error(cut || app.t("share.stopped"));
  }
  copy.seek(0, index);
  return copy;
}
