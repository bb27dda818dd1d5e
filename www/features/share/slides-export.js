// Saves the slides of the page's run as numbered pictures in one ZIP file.

import { callCoreAsync } from "../../core/engine.js";
import { DONE } from "../../run/slices.js";
import { downloadZip } from "../../vendor/client-zip.js";
import { baseName, makers, pngOf, reportNotMade, saveExport } from "./exports.js";
import { slideScenes } from "./slides.js";

/** @import { App } from "../../run/app.js" */

const PIXELS_WIDE = 1920;

/** A second click must not start a second export. */
let isExporting = false;

/**
 * Saves the run's slides as a ZIP file, showing its own progress and errors.
 * @param {App} app @param {"light" | "dark"} [theme] the page's by default
 */
export async function exportSlides(app, theme) {
  if (isExporting) return;
  isExporting = true;
  try {
    app.playback.pause();
    const make = makers(app);
    await make.prepare();
    const notes = await callCoreAsync(() => app.run.playground.listedNotes());
    const orphans = notes.flatMap((note, index) => (note.isOrphan ? [index + 1] : []));
    const files = await slideFiles(app, make, theme ?? make.theme());
    saveExport(app, `${baseName(app)}-slides.zip`, await downloadZip(files).blob());
    if (orphans.length > 0) app.toast(app.t("share.checkSlides", { numbers: orphans.join(", ") }), "bad");
  } catch (error) {
    reportNotMade(app, error);
  } finally {
    isExporting = false;
    app.emit("progress", null);
  }
}

/** @param {App} app @param {ReturnType<typeof makers>} make @param {"light" | "dark"} theme */
async function slideFiles(app, make, theme) {
  const { playground } = app.run;
  const slides = slideScenes(playground, make.style());
  const files = [];
  let isStopped = false;
  const stop = () => (isStopped = true);
  for (;;) {
    if (isStopped || app.run.playground !== playground) throw new Error(app.t("share.stopped"));
    const { done, value: slide } = keepingCursor(playground, () => slides.next());
    if (done) return files;
    app.emit("progress", { permille: (DONE * files.length) / slide.count, stop });
    const number = String(slide.number).padStart(Math.max(2, String(slide.count).length), "0");
    files.push({ name: `${baseName(app)}-${number}.png`, input: await pngOf(slide.scene, theme, PIXELS_WIDE) });
  }
}

/**
 * Calls `visit` and then restores the run's cursor, because the page keeps using the run between two slides.
 * @template T @param {App["run"]["playground"]} playground @param {() => T} visit
 */
function keepingCursor(playground, visit) {
  const { branch, index } = playground.cursor();
  try {
    return visit();
  } finally {
    playground.seek(branch, index);
  }
}
