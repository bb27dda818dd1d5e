// A run as 16:9 slides: one for each note, with the note as its headline.

import { withNames } from "../../core/node-names.js";
import { slideFrame, stack } from "../../drawing/framing.js";
import { sum } from "../../drawing/geometry.js";
import { questionOf } from "../../run/question.js";
import { cheapest, defectsOf, lossOf } from "./fit.js";
import {
  captionOf,
  describe,
  exportedFigure,
  fillFrame,
  momentOf,
  momentWords,
  spreadOver,
  titleOf,
} from "./picture.js";

/**
 * @import { Playground } from "../../core/types.js"
 * @typedef {Omit<import("./picture.js").Style, "width" | "height">} Style
 */

/** A slide is laid out at one of these widths and scaled to the screen, so a greater width makes the letters smaller. */
const WIDTHS = [960, 1120, 1280, 1600];
/** The cost of each pixel of layout width, in the unit of `lossOf`. */
const COST_PER_PIXEL = 0.04;

/**
 * Yields the scene of each slide, moving the playground's cursor in the process. All slides have the same layout width,
 * so that the figure does not move, unless a slide needs a greater one.
 * @param {Playground} playground after `preparePictures`
 * @param {Style} style
 * @returns {Generator<import("../../drawing/framing.js").SlideDrawing>}
 */
export function* slideScenes(playground, style) {
  const [slides, notes, { branch }] = [playground.slides(), playground.notes(), playground.cursor()];
  const count = slides.length;
  const open = (/** @type {number} */ index) => {
    const { step, noteIndex } = slides[index];
    playground.seek(branch, step);
    const moment = momentOf(playground, style, { note: noteIndex === null ? null : notes[noteIndex] });
    // A step's figure has the callouts of its last note only.
    if (noteIndex !== null && slides[index + 1]?.step === step)
      moment.frame.figure.callouts = withNames(playground, playground.noteCallouts(noteIndex));
    return { moment, layOut: slideLayout(moment, style, `${index + 1} / ${count}`) };
  };
  const costs = spreadOver([...slides.keys()]).map((index) => WIDTHS.map(open(index).layOut).map(costOf));
  const usual = cheapest([...WIDTHS.keys()], (choice) => sum(costs.map((row) => row[choice])));
  for (const [index, { step }] of slides.entries()) {
    const { moment, layOut } = open(index);
    const first = layOut(WIDTHS[usual]);
    const wider = defectsOf(first.figure) > 0 ? WIDTHS.slice(usual + 1).map(layOut) : [];
    const { head, figure, foot, height } = cheapest([first, ...wider], costOf);
    const scene = stack([head, figure.scene, foot], height);
    yield { scene, ...describe(moment, style), number: index + 1, count, step };
  }
}

/** @param {{figure: import("./fit.js").LaidOut}} slide */
const costOf = ({ figure }) => lossOf(figure) + COST_PER_PIXEL * figure.scene.width;

/** @param {import("./picture.js").Moment} moment @param {Style} style @param {string} number */
function slideLayout(moment, style, number) {
  const { text, changes } = captionOf(moment, style);
  const title = titleOf(moment, style.words);
  // A caption ends with its question. The question moves below the figure, unless it is the whole caption.
  const question = withNames(moment.playground, questionOf(moment.frame.note, style.language)?.question ?? "");
  const statement = text.slice(0, text.length - question.length).trim();
  const texts = {
    headline: statement || question || title,
    question: statement && question,
    isBad: moment.frame.last.violated.length > 0,
    source: `${title} · ${momentWords(moment, style.t, style.language)}`,
    number,
  };
  return (/** @type {number} */ width) =>
    fillFrame(
      (height) => exportedFigure({ ...moment, changes }, { ...style, width, height }),
      (omitted) => slideFrame({ ...texts, remark: omitted }, { ...style, width }),
    );
}
