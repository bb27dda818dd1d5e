// A step of a run as a picture to save: title, figure, caption and step. Runs in a browser and in Node.

import { frameOf } from "../../core/frame.js";
import { withNames } from "../../core/node-names.js";
import { markChanges } from "../../drawing/changes.js";
import { figureInView, layoutFigure } from "../../drawing/figure.js";
import { flightsAt } from "../../drawing/flights.js";
import { CAPTION_SIZE, languageTag, smallPrint, stack, textBlock, titleBlock, trimmed } from "../../drawing/framing.js";
import { range } from "../../drawing/geometry.js";
import dots from "../../drawing/layouts/dots.js";
import { loadAllLayouts, loadedLayouts } from "../../drawing/layouts/index.js";
import { calloutCaption } from "../../drawing/parts/callouts.js";
import { STAGE } from "../../drawing/sizes.js";
import { withoutTrack } from "../../drawing/without-track.js";
import { addWords } from "../../i18n/i18n.js";
import english from "../../locale/en.share.js";
import { joinSentences, stepCaption } from "../../run/step-caption.js";
import { forStill, withoutInvitations } from "./still-content.js";
import { stillFigure } from "./still-figure.js";

/**
 * @import { About, Frame, Note, Playground, Selection, Descriptor, Words } from "../../core/types.js"
 * @import { Drawing, Paragraph } from "../../drawing/framing.js"
 * @import { Scene } from "../../drawing/scene.js"
 *
 * @typedef {object} Moment
 * @property {Frame} frame
 * @property {Playground} playground at that frame
 * @property {Descriptor} descriptor
 * @property {About} about
 * @property {import("../../drawing/changes.js").Change[]} [changes] the cells to highlight
 * @property {number} [nowMs] the frame's time by default
 * @property {Selection} [selection]
 * @property {import("../../drawing/figure.js").View} [view]
 *
 * @typedef {object} Style
 * @property {number} width
 * @property {number} [height] by default, the height that the figure needs
 * @property {import("../../drawing/figure.js").View} [view]
 * @property {import("../../drawing/text.js").TextMeasurer} measurer
 * @property {import("../../locale/keys.js").Translate} t
 * @property {(words: Words | null | undefined) => string} words
 * @property {import("../../i18n/i18n.js").Language} language
 * @property {boolean} [isBuiltIn] a still leaves requests for a click out of built-in notes, and a user's notes whole
 * @property {boolean} [hidesIdleNodes] in a still, a node that takes no part in the run gets no lane
 * @property {boolean} [isBare] a still has no title, caption or strip of phases, because its page has the words
 *
 * @typedef {{nowMs?: number, note?: Note | null, title?: About["title"]}} Replacements in place of those of the run
 */

addWords(english, () => import("../../locale/zh.share.js"));

export const FIGURE_HEIGHT_MIN = 120;
/**
 * The maximum number of lines of a picture's heading and caption. The caption's `text` is limited only in a picture of
 * a given height.
 */
const LINES_MAX = { heading: 2, text: 4 };
/** The usual height of an answer's figure, so that question, answer and figure fit a window of 720 pixels. */
const BARE_HEIGHT = 390;
/** The number of steps that are played first if a timed run has none yet. */
const LIVE_STEPS = 60;
/** The fraction of the time until the next step that has passed in a picture of the title's step. */
const ON_THE_WAY = 0.6;
/** The number of steps that decide the size of all slides, or of an animation. */
const SIZING_STEPS = 5;

/** Fetches the code and words that pictures of this run need. @param {Playground} playground @param {Pick<Style, "view" | "language">} style */
export async function preparePictures(playground, { view, language }) {
  const frame = frameOf(playground);
  const { arrangement } = figureInView(frame.figure, view);
  // The build draws too, and cannot fetch the Chinese that this module asks for.
  const [{ loadSentences }] = await Promise.all([import("../../run/sentences.js"), loadAllLayouts()]);
  await Promise.all([loadedLayouts[arrangement]?.prepare?.(), loadSentences({ language })]);
  /** @type {Promise<unknown>[]} */
  const loading = [];
  /** @type {import("../../drawing/layouts/context.js").Query["fetchCode"]} */
  const fetchCode = (_name, load) => loading.push(load());
  loadedLayouts[arrangement]?.query?.({ playground, frame, view, language, isNarrow: false, fetchCode });
  await Promise.all(loading);
}

/** @param {Playground} playground @returns {number} the time to draw, by which messages have left their senders */
export function goToTitleStep(playground) {
  const { branch, length } = playground.cursor();
  if (length === 0 && playground.about().pace !== "by-hand")
    while (playground.cursor().length < LIVE_STEPS && playground.forward());
  playground.seek(branch, playground.titleStep());
  const { nowMs } = playground.cursor();
  return nowMs + ((playground.nextMs() ?? nowMs) - nowMs) * ON_THE_WAY;
}

/** A few evenly spaced steps, including the last. @param {number[]} steps */
export function spreadOver(steps) {
  const count = Math.min(steps.length, SIZING_STEPS);
  return range(count).map((index) => steps[Math.floor(((index + 1) * steps.length) / count) - 1]);
}

/**
 * Collects what is needed to draw the current step.
 * @type {(playground: Playground, style: Pick<Style, "view">, replacements?: Replacements) => Moment}
 */
export function momentOf(playground, { view }, { nowMs, note, title } = {}) {
  const [frame, about] = [frameOf(playground), playground.about()];
  // Callouts belong to the step's own note.
  if (note !== undefined && (note?.en !== frame.note?.en || note?.zh !== frame.note?.zh))
    [frame.note, frame.figure.callouts] = [note, []];
  return {
    playground,
    frame,
    about: { ...about, title: title ?? about.title },
    descriptor: playground.descriptor(),
    view,
    nowMs,
  };
}

/**
 * Lays out the figure as the stage would.
 * @param {Moment} moment
 * @param {Omit<Style, "words"> & {height: number}} style
 * @param {Partial<import("../../drawing/layouts/context.js").Input>} [overrides]
 */
export function layoutMoment(moment, { width, height, measurer, t, language }, overrides) {
  const { frame, playground, descriptor, about, selection, view, nowMs = frame.cursor.nowMs } = moment;
  const figure = figureInView(frame.note ? frame.figure : { ...frame.figure, callouts: [] }, view);
  const preferred = loadedLayouts[figure.arrangement];
  const data = preferred?.query?.({ playground, frame, view, language, isNarrow: width < STAGE.narrowBelow });
  const isManual = about.pace !== "by-time";
  const labelOf = (/** @type {number} */ id) => withNames(playground, playground.label(id));
  const input = {
    frame,
    figure,
    descriptor,
    selection,
    next: frame.next,
    data,
    isManual,
    labelOf,
    language,
    t,
    ...overrides,
  };
  const layout = /** @type {NonNullable<ReturnType<typeof layoutFigure>>} */ (
    layoutFigure(input, { width, height }, measurer, preferred, dots)
  );
  markChanges(layout.context, moment.changes ?? []);
  return { ...layout, scene: layout.sceneAt({ nowMs, flights: flightsAt(frame.messages, isManual ? null : nowMs) }) };
}

/** @param {Moment} moment @param {Pick<Style, "words" | "t">} style */
export const captionOf = (moment, style) => stepCaption({ ...moment, note: moment.frame.note }, style);

/** The figure without the ring around the next message, which only invites a click. @type {typeof layoutMoment} */
export function exportedFigure(moment, style, overrides) {
  const layout = layoutMoment(moment, style, overrides);
  const groups = layout.scene.groups.filter(({ role }) => role !== "message-ring");
  return { ...layout, scene: { ...layout.scene, groups } };
}

/** @param {Scene} scene */
export const omittedText = ({ omitted }) => omitted.map(({ text }) => text).join(" ");

/**
 * Lays out the figure in the height that its frame leaves. Labels that move into the frame take height from the figure,
 * which may then omit further labels.
 * @template {{figureHeight: number}} Surround
 * @template {import("./fit.js").LaidOut} Figure
 * @param {(height: number) => Figure} layOut
 * @param {(omitted: string) => Surround} frameWith
 */
export function fillFrame(layOut, frameWith) {
  /** @type {Map<string, Scene["omitted"][number]>} */
  const omitted = new Map();
  for (;;) {
    const frame = frameWith([...omitted.keys()].join(" "));
    const figure = layOut(Math.max(FIGURE_HEIGHT_MIN, frame.figureHeight));
    if (figure.scene.omitted.every(({ text }) => omitted.has(text)))
      return { ...frame, figure: { ...figure, scene: { ...figure.scene, omitted: [...omitted.values()] } } };
    for (const label of figure.scene.omitted) omitted.set(label.text, label);
  }
}

/**
 * Draws the current step as a still picture. `preparePictures` must have been called.
 * @type {(playground: Playground, style: Style, replacements?: Replacements) => Drawing}
 */
export function stillPicture(playground, style, replacements) {
  const shorten = (/** @type {string} */ text) => (style.isBuiltIn ? withoutInvitations(text) : text);
  const moment = forStill(momentOf(playground, style, replacements), shorten);
  const { heading = "", text: whole, changes } = captionOf(moment, style);
  const text = shorten(whole) || style.words(moment.about.about);
  const [about, { width, height }] = [describe(moment, style, text), style];
  const usualMax = style.isBare ? BARE_HEIGHT : undefined;
  const figureAt = (/** @type {number | undefined} */ given) =>
    stillFigure({ ...moment, changes }, { width, height: given, usualMax }, (shown, size) =>
      exportedFigure(shown, { ...style, ...size }, { isStill: true, hidesIdleNodes: style.hidesIdleNodes }),
    );
  if (style.isBare) {
    moment.frame.figure = withoutTrack(moment.frame.figure);
    const { scene } = figureAt(undefined);
    return { ...about, scene: stack([trimmed(scene), textBlock("caption", [smallPrint(omittedText(scene))], style)]) };
  }
  const head = titleBlock(about.title, moment.descriptor.title, style);
  /** @type {Omit<Paragraph, "text">} */
  const font = {
    size: CAPTION_SIZE,
    colour: moment.frame.last.violated.length > 0 ? "bad" : "ink",
    linesMax: height && LINES_MAX.text,
  };
  const context = { ...smallPrint(shorten(heading)), linesMax: LINES_MAX.heading };
  const aside = smallPrint(momentWords(moment, style.t, style.language));
  const footWith = (/** @type {string} */ omitted) =>
    textBlock("caption", [context, { ...font, text }, { ...font, text: omitted }], style, { aside });
  const { scene } =
    height === undefined
      ? figureAt(undefined)
      : fillFrame(figureAt, (omitted) => ({ figureHeight: height - head.height - footWith(omitted).height })).figure;
  return {
    ...about,
    scene: stack([head, height === undefined ? trimmed(scene) : scene, footWith(omittedText(scene))]),
  };
}

/** A step in words, for readers who cannot see its picture. @type {(moment: Moment, style: Omit<Style, "width">, caption?: string) => Omit<Drawing, "scene">} */
export function describe(moment, style, caption = captionOf(moment, style).text) {
  const { t, words, language } = style;
  const callouts = moment.frame.figure.callouts.filter((callout) => callout.language === language);
  const description = joinSentences([
    caption,
    ...callouts.map((callout) => calloutCaption(moment, callout)),
    `(${momentWords(moment, t, language)})`,
  ]);
  return { title: titleOf(moment, words), description, language: languageTag(language) };
}

/**
 * @param {Pick<Moment, "about"|"descriptor">} moment
 * @param {Style["words"]} words
 */
export function titleOf({ about, descriptor }, words) {
  return words(about.title) || descriptor.title;
}

/**
 * Describes the position in the run, such as `action 12 of 40 · 340 ms`. The time is left out if no simulated time
 * passes.
 * @param {Moment} moment
 * @param {Style["t"]} t
 * @param {string} language
 */
export function momentWords({ frame: { cursor }, about }, t, language) {
  const number = (/** @type {number} */ count) => Math.floor(count).toLocaleString(language);
  return t(about.pace === "by-time" ? "picture.moment" : "picture.action", {
    index: number(cursor.index),
    length: number(cursor.length),
    ms: number(cursor.nowMs),
  });
}
