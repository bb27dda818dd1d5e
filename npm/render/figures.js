// Opens a run or a comparison with the element's code, and gives both the same interface.

import { assignmentOf, shortenLink } from "../../pkg/consensus_playground.js";
import { callCoreAsync } from "../../www/core/engine.js";
import { Embedded } from "../../www/embed/embedded.js";
import { ComparisonPage } from "../../www/features/bands/compare/comparison.js";
import { GuaranteesPage } from "../../www/features/bands/guarantees.js";
import { addressOf } from "../../www/features/bands/page.js";
import { bandsAnimation, bandsPicture, bandsSlides } from "../../www/features/bands/picture.js";
import { chapters } from "../../www/features/course/chapters.js";
import { animatedSvg } from "../../www/features/share/animation.js";
import { goToTitleStep, preparePictures, stillPicture } from "../../www/features/share/picture.js";
import { slideScenes } from "../../www/features/share/slides.js";
import { fetchWords } from "../../www/i18n/i18n.js";
import { InputError, warn } from "./errors.js";
import { unmetExpectations } from "./expectations.js";
import { figureFailures } from "./failures.js";
import { openTable } from "./table.js";

/**
 * @import { Subject } from "../../crates/web/types/render.js"
 * @import { Drawing } from "../../www/drawing/framing.js"
 * @typedef {import("./options.js").Look & {width: number, measurer: import("../../www/drawing/text.js").TextMeasurer,
 *   isOpening?: boolean, isBare?: boolean, hidesIdleNodes?: boolean}} Style without `at`, `isOpening` selects the step at which an element opens
 *
 * @typedef {object} Figure
 * @property {() => Promise<string>} address of the live figure, relative to the site; ask before drawing moves the run
 * @property {number} [step] of a run, which `still` shows
 * @property {() => Drawing} still
 * @property {() => Iterable<Drawing>} slides
 * @property {(colours: import("../../www/lib/theme.js").Colours) => Promise<Pick<Drawing, "title" | "description"> & {svg: string}>} animation
 * @property {() => Promise<import("./expectations.js").Unmet[]>} unmet ask after drawing, since it moves the run
 * @property {() => Promise<string>} [linkSoFar] to a run that ends at the present step; ask before `unmet`
 * @property {() => void} [close]
 */

/** @param {Subject} subject @param {Style} style @returns {Promise<Figure>} */
export async function openFigure(subject, style) {
  await fetchWords(style.language);
  if (subject.kind !== "lesson") return isBands(subject) ? openBands(subject, style) : openRun(subject, style);
  const { at = null, ...run } = await runOfLesson(subject);
  return openRun(run, { ...style, at: style.at ?? at });
}

/** The unmet expectations of a run that is not drawn. @param {Subject} subject */
export async function checkFigure(subject) {
  const figure = await openFigure(subject, { language: "en", view: "figure", isOpening: true });
  return figure.unmet().finally(() => figure.close?.());
}

/** @param {Subject} subject */
export const isBands = ({ kind }) => kind === "compare" || kind === "consistency";

/** @param {Subject} lesson @returns {Promise<Omit<Subject, "options"> & {at?: {index: number}}>} */
async function runOfLesson({ value, options }) {
  const item = (await chapters()).flatMap(({ items }) => items).find(({ id }) => id === value);
  if (!item) throw new InputError(`there is no lesson “${value}”`);
  const { lesson, challenge, exercise } = item.task;
  if (challenge) return { kind: "text", value: challenge.start };
  if (exercise) return { kind: "text", value: (await callCoreAsync(() => assignmentOf(exercise.program))).scenario };
  const { step } = Object.fromEntries(options);
  const chosen = lesson.steps[Number(step) - 1];
  if (step && !chosen) throw new InputError(`step: expected 1 to ${lesson.steps.length}, found “${step}”`);
  return { kind: "built-in", value: lesson.scenario, at: chosen && { index: chosen.at } };
}

/** @param {Omit<Subject, "options">} subject @param {Style} look @returns {Promise<Figure>} */
async function openRun({ kind, value }, { at, isOpening, table, ...look }) {
  const page = new Embedded(console.error);
  page.requestModule = undefined;
  page.on("toast", (toast) => toast.kind === "bad" && warn(toast.text));
  if (kind === "query") await page.run.openQuery(value);
  else
    await page.openSource({ source: { kind, id: value, text: value, link: value.replace(/^[^#]*#/, "") }, at: null });
  const recorded = page.run.playground.cursor().length;
  if (at) await page.playback.goTo(at, true);
  // The figure's language is set only now, so that errors from the calls above are in the command's language.
  await page.useLanguage(look.language);
  const { playground, isBuiltIn } = page.run;
  const { isTable, isCell } = page.run.frame.figure;
  const address = async () => {
    const view = look.view === "figure" ? "" : `&view=${look.view}`;
    const query = `?lang=${look.language}${view}`;
    if (kind === "built-in") return `${query}&scenario=${value}&at=${playground.cursor().index}`;
    return `${query}#${await callCoreAsync(() => shortenLink(playground.link(true)))}`;
  };
  const unmet = () => unmetExpectations(playground, kind === "text" ? value : "");
  if (table ?? (isTable && !isCell)) return openTable(page, look, { address, unmet });
  const style = { ...look, isBuiltIn, t: page.t.bind(page), words: page.words.bind(page) };
  await preparePictures(playground, style);
  if (at) checkReached(at, page.run, recorded);
  const isChosen = at || isOpening || (kind === "link" && playground.cursor().index > 0);
  const nowMs = isChosen ? undefined : goToTitleStep(playground);
  if (!isBuiltIn) (await figureFailures(playground)).forEach(warn);
  return {
    step: playground.cursor().index,
    address,
    still: () => stillPicture(playground, style, { nowMs }),
    slides: () => slideScenes(playground, style),
    async animation(colours) {
      const made = await animatedSvg(playground, style, colours);
      const { title, from, to, length } = made;
      if (from > 0 || to < length) warn(`the animation of “${title}” shows steps ${from} to ${to} of ${length}`);
      return made;
    },
    unmet,
    linkSoFar: () => callCoreAsync(() => playground.link(false)),
    close: () => page.close(),
  };
}

/** @param {NonNullable<Style["at"]>} at @param {Embedded["run"]} run @param {number} recorded steps */
function checkReached(at, { frame: { cursor }, byHand }, recorded) {
  if ("index" in at && cursor.index < at.index)
    throw new InputError(`there is no step ${at.index}; the run ends at step ${cursor.index}`);
  if (recorded > 0 && cursor.index > recorded)
    warn(`the run ends at step ${recorded}; it was continued to step ${cursor.index}`);
  if ("ms" in at && byHand) warn(`this run is not paced by time; ${at.ms} ms selects step ${cursor.index}`);
}

/** @param {Subject} subject @param {Style} style @returns {Promise<Figure>} */
async function openBands({ kind, value }, { at, language, width, height, measurer }) {
  const page = kind === "compare" ? new ComparisonPage() : new GuaranteesPage();
  await page.useLanguage(language);
  await page.open(value);
  const { endMs, script } = page.figure;
  if (at) page.playback.seek("ms" in at ? at.ms : at.index);
  const { simMs } = page.playback;
  if (simMs > endMs) throw new InputError(`the figure does not reach ${simMs} ms; it ends at ${endMs} ms`);
  return {
    address: async () => `${kind}.html${addressOf(script, `?lang=${language}`)}`,
    still: () => bandsPicture(page, { width, height, measurer }, simMs),
    slides: () => bandsSlides(page, { measurer }),
    animation: async (colours) => bandsAnimation(page, { width, height, measurer }, colours),
    unmet: async () => [],
  };
}
