// The files that the page makes of its run: pictures of the present step, an animation, a replay and JSON.

import { DONE, inSlices, replayed } from "../../run/slices.js";
import { Playground } from "../../core/playground.js";
import { coloursOfPage } from "./colours.js";
import { whyOf } from "../../core/errors.js";
import { ANIMATION_LIMITS, animatedSvg } from "./animation.js";
import { goToTitleStep, preparePictures, stillPicture, titleOf } from "./picture.js";
import { recordReplay } from "./replay.js";
import { replayPage } from "./replay-page.js";
import { fileName, makePng, saveFile } from "../../lib/save.js";
import { svgDocument } from "../../drawing/backends/svg.js";
import { canvasText, paintScene } from "../../drawing/backends/canvas.js";

/**
 * @typedef {import("../../run/app.js").App} App
 * @typedef {"light"|"dark"} Theme
 */

const WIDTH = 800;

/** @param {import("../../drawing/framing.js").Drawing} drawing @param {Theme} theme */
export const svgOf = (drawing, theme) => svgDocument(drawing.scene, coloursOfPage(theme), drawing);

/** @param {import("../../drawing/scene.js").Scene} scene @param {Theme} theme */
export const pngOf = (scene, theme, pixelsWide = 2 * scene.width) =>
  makePng(
    scene.width,
    scene.height,
    (canvas) => paintScene(canvas, scene, coloursOfPage(theme)),
    pixelsWide / scene.width,
  );

/** @param {App} app @param {unknown} error */
export const reportNotMade = (app, error) => app.toast(app.t("share.notMade", { why: whyOf(app, error) }), "bad");

/** The name of the run's files, without an ending. @param {App} app */
export const baseName = ({ run }) => fileName(run.about.title.en ?? "", run.descriptor.id.replaceAll("_", "-"));

/** @param {App} app @param {string} file @param {Blob} content */
export function saveExport(app, file, content, remark = "") {
  // In a sandbox the browser would drop the download silently.
  if (globalThis.origin === "null" && location.protocol !== "file:") return app.toast(app.t("share.sandboxed"), "bad");
  saveFile(file, content);
  const size = Math.max(1, Math.round(content.size / 1000)).toLocaleString(app.language);
  app.toast(app.t("share.saved", { file, size }) + remark);
}

/** @param {App} app */
export function makers(app) {
  const t = app.t.bind(app);
  const words = (/** @type {import("../../core/types.js").Words | null | undefined} */ said) => app.words(said);
  const style = () => {
    const { language, run } = app;
    const { view, isBuiltIn } = run;
    return { width: WIDTH, view, isBuiltIn, measurer: canvasText(language), t, words, language };
  };
  const title = () => titleOf(app.run, words);
  const prepare = () => preparePictures(app.run.playground, style());
  const picture = () => stillPicture(app.run.playground, style(), { note: app.run.note, nowMs: app.playback.viewMs });

  /** Records a copy of the run, so that the page can go on. @template T @param {(copy: Playground) => Promise<T>} record */
  async function fromCopy(record) {
    await prepare();
    const copy = await copyOf(app);
    return record(copy).finally(() => copy.free());
  }

  return {
    title,
    style,
    picture,
    prepare,
    /** @returns {Theme} that of the page */
    theme: () =>
      getComputedStyle(document.documentElement).colorScheme === "dark" ||
      (app.theme === "auto" && matchMedia("(prefers-color-scheme: dark)").matches)
        ? "dark"
        : "light",

    /** @param {string | null} link */
    async json(link) {
      const { playground } = app.run;
      const run = playground.json(link);
      const { branch, length } = playground.cursor();
      /**
       * The JSON of each slice of actions. Serialising all actions at the end would block the page.
       * @type {string[]}
       */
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

    /** @param {string | null} link @param {(fraction: number) => void} onProgress */
    async replay(link, onProgress) {
      const options = {
        title: title(),
        protocol: app.run.descriptor.title,
        language: app.language,
        link: link?.startsWith("http") ? link : null,
        colours: { light: coloursOfPage("light"), dark: coloursOfPage("dark") },
        t,
      };
      const made = await fromCopy((copy) => recordReplay(copy, { ...style(), onProgress }));
      return { ...made, text: replayPage(made, options) };
    },

    /** @param {Theme} theme @param {(fraction: number) => void} onProgress */
    async animation(theme, onProgress) {
      const made = await fromCopy((copy) => {
        // If a run is too long and must be cut, the part around the current step is kept, so the user chooses the part
        // by going there.
        const { index, length } = copy.cursor();
        if (index === 0 || length <= ANIMATION_LIMITS.steps) goToTitleStep(copy);
        return animatedSvg(copy, { ...style(), onProgress }, coloursOfPage(theme));
      });
      return { ...made, text: made.svg };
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
    // The run is too long for a link, so copy it as scenario text.
    const text = playground.text();
    make = () => Playground.beginText(text);
  }
  const { playground: copy, cut } = await replayed(app, make);
  if (cut !== null) {
    copy.free();
    throw new Error(cut ? app.translated(cut) : app.t("share.stopped"));
  }
  copy.translator = playground.translator;
  copy.seek(0, index);
  return copy;
}
