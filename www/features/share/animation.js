// A run as SVG that plays without scripts. It waits at each slide's step until the caption has been read.

import { animatedDocument } from "../../drawing/backends/animated-svg.js";
import { CAPTION_SIZE, smallPrint, stack, textBlock, titleBlock, translateGroup } from "../../drawing/framing.js";
import { clamp, sum } from "../../drawing/geometry.js";
import { atNeededHeight } from "./fit.js";
import { sampleStep, stretch, visitSteps } from "./motion.js";
import {
  FIGURE_HEIGHT_MIN,
  captionOf,
  describe,
  exportedFigure,
  momentOf,
  momentWords,
  omittedText,
  spreadOver,
} from "./picture.js";

/**
 * @import { Playground } from "../../core/types.js"
 * @import { Keyframe } from "../../drawing/backends/animated-svg.js"
 * @import { Group, Scene } from "../../drawing/scene.js"
 * @import { Style } from "./picture.js"
 *
 * @typedef {object} Step
 * @property {number} index
 * @property {string} position
 * @property {{text: string, isBad: boolean}} caption
 * @property {number} readingMs of the caption and the callouts
 * @property {boolean} isHeld the animation waits here, and shows the caption
 * @property {Scene} scene at rest
 * @property {Keyframe[]} before the messages on their way to the rest
 * @property {Keyframe[]} after
 */

/** A longer or larger run is cut to the steps around the present one. */
export const ANIMATION_LIMITS = Object.freeze({ steps: 200, bytes: 500_000 });
/**
 * The time allowed for reading a caption. It is longer than on the page, because an animated image cannot be paused.
 */
const READING_MS = { start: 1200, perLetter: 50, perChineseCharacter: 160, max: 20_000 };
const UNREAD_STEP_MS = 60;
/**
 * A long run is sped up, by at most `speedMax`, to bring its duration without the pauses for captions closer to
 * `totalMs`.
 */
const MOTION = { totalMs: 30_000, speedMax: 2 };
const CAPTION_LINES = { max: 8, atGivenHeight: 3 };
const POSITION_HEIGHT = 16;

/**
 * Returns the run as an animated SVG, moving the playground's cursor in the process. Viewers that do not animate show
 * the current step.
 * @param {Playground} playground after `preparePictures`
 * @param {Style & {onProgress?: (fraction: number) => void}} style
 * @param {import("../../lib/theme.js").Colours} colours
 */
export async function animatedSvg(playground, style, colours) {
  const { index: present, length } = playground.cursor();
  const moment = momentOf(playground, style);
  const about = describe(moment, style);
  const head = titleBlock(about.title, moment.descriptor.title, style);
  const recorded = await recordSteps(playground, style, head);
  for (let count = recorded.length - 1; ;) {
    const { from, to } = stretch(length, present, count);
    const steps = recorded.filter(({ index }) => from <= index && index <= to);
    const { scene, keyframes } = compose(steps, steps[present - from], head, style);
    const svg = animatedDocument({ ...about, scene }, keyframes, colours, "message");
    const excess = new TextEncoder().encode(svg).length / ANIMATION_LIMITS.bytes;
    if (excess <= 1 || count <= 1) return { svg, ...about, from, to, length };
    count = Math.max(1, Math.floor((0.9 * count) / excess));
  }
}

/** @param {Playground} playground @param {Parameters<typeof animatedSvg>[1]} style @param {Scene} head */
async function recordSteps(playground, style, head) {
  const { index: present, length } = playground.cursor();
  const { from, to } = stretch(length, present, ANIMATION_LIMITS.steps);
  const slides = playground.slides().flatMap(({ step }) => (from <= step && step <= to ? step : []));
  const height = figureHeight(playground, style, [present, ...spreadOver(slides)], head);
  /** @type {Step[]} */
  const steps = [];
  /** @type {import("../../drawing/flights.js").Flight[]} */
  let flights = [];
  for await (const index of visitSteps(playground, { from, to }, style.onProgress)) {
    const moment = momentOf(playground, style);
    const isBad = moment.frame.last.violated.length > 0;
    const isHeld = isBad || index === present || slides.includes(index);
    const { text, changes } = captionOf(moment, style);
    const isPlaying = !isHeld && moment.about.pace === "by-time";
    const figure = exportedFigure({ ...moment, changes: isHeld ? changes : [] }, { ...style, height }, { isPlaying });
    const samples = sampleStep(moment, index === to, flights);
    flights = samples.rest.flights;
    const [before, after] = [samples.before, samples.after].map((list) =>
      list.map((sample) => ({
        groups: figure.sceneAt(sample).groups.filter(isMessage),
        durationMs: sample.durationMs,
      })),
    );
    const caption = { text: `${text} ${omittedText(figure.scene)}`.trim(), isBad };
    const position = momentWords(moment, style.t, style.language);
    const readingMs = timeToRead(text + figure.context.callouts.map((it) => it.title + it.text).join(""));
    steps.push({ index, position, caption, readingMs, isHeld, scene: figure.scene, before, after });
  }
  return steps;
}

/** The greatest height that one of these steps needs. @type {(playground: Playground, style: Style, steps: number[], head: Scene) => number} */
function figureHeight(playground, style, steps, head) {
  if (style.height !== undefined) {
    const longest = captionBlock({ text: "m ".repeat(style.width), isBad: false }, style);
    return Math.max(FIGURE_HEIGHT_MIN, style.height - head.height - longest.height - POSITION_HEIGHT);
  }
  const heights = steps.map((step) => {
    playground.seek(playground.cursor().branch, step);
    const moment = momentOf(playground, style);
    return atNeededHeight(style.width, (height) => exportedFigure(moment, { ...style, height })).scene.height;
  });
  return Math.max(...heights);
}

/** @param {Group} group */
const isMessage = ({ role }) => role === "message";

/**
 * Lays out a caption. It may no longer be true after its own step, so it then turns grey.
 * @param {Step["caption"]} caption @param {Style} style
 */
function captionBlock({ text, isBad }, style, isPast = false) {
  const linesMax = style.height === undefined ? CAPTION_LINES.max : CAPTION_LINES.atGivenHeight;
  const colour = isBad ? "bad" : "ink";
  return textBlock("caption", [{ text, size: CAPTION_SIZE, colour: isPast ? "soft" : colour, linesMax }], style);
}

/** @param {string} text */
function timeToRead(text) {
  const { start, perLetter, perChineseCharacter, max } = READING_MS;
  const chinese = text.match(/\p{Script=Han}/gu)?.length ?? 0;
  return Math.min(max, start + perLetter * (text.length - chinese) + perChineseCharacter * chinese);
}

/**
 * Makes a message's route dotted along its whole length. On the page it is solid up to the message, but this way it
 * need not change as the message moves.
 * @param {Group} group @returns {Group}
 */
function withWholeRoute(group) {
  const [behind, ahead] = group.shapes;
  if (group.role !== "route" || behind.type !== "path" || ahead?.type !== "path") return group;
  return { ...group, shapes: [{ ...ahead, points: [...behind.points.slice(0, -1), ...ahead.points.slice(1)] }] };
}

/** @param {Step[]} steps */
const motionMs = (steps) => sum(steps.flatMap(({ before, after }) => [...before, ...after].map((it) => it.durationMs)));

/** @param {Step[]} steps @param {Step} still @param {Scene} head @param {Style} style */
function compose(steps, still, head, style) {
  const held = steps.filter((step, index) => step.isHeld || index === 0 || index === steps.length - 1);
  const captionHeight = Math.max(...held.map(({ caption }) => captionBlock(caption, style).height));
  const height = style.height ?? head.height + still.scene.height + captionHeight + POSITION_HEIGHT;
  /** @type {(step: Step, caption: Scene) => Scene} */
  const sceneOf = (step, caption) => {
    const scene = stack([head, step.scene, caption], height);
    const position = textBlock("position", [], style, { aside: smallPrint(step.position) });
    scene.groups.push(...position.groups.map((group) => translateGroup(group, { x: 0, y: height - position.height })));
    return scene;
  };
  const speed = clamp(motionMs(steps) / MOTION.totalMs, 1, MOTION.speedMax);
  // The caption of step 0 introduces the run, so it is read while the run begins.
  const opening = steps[0].index === 0 ? steps.slice(0, held[1]?.index) : [];
  const holdMs = (/** @type {Step} */ step) =>
    Math.max(READING_MS.start, step.readingMs - (step === opening[0] ? motionMs(opening) / speed : 0));
  let { caption } = steps[0];
  const keyframes = steps.flatMap((step) => {
    const isHeld = held.includes(step);
    if (isHeld) caption = step.caption;
    const groups = sceneOf(step, captionBlock(caption, style, !isHeld && !opening.includes(step))).groups.map(
      withWholeRoute,
    );
    const fixed = groups.filter((group) => !isMessage(group) && group.role !== "leader");
    const inMotion = (/** @type {Keyframe} */ sample) => ({
      groups: [...fixed, ...sample.groups.map((group) => translateGroup(group, { x: 0, y: head.height }))],
      durationMs: sample.durationMs / speed,
    });
    const passingMs = step.after.length > 0 ? 0 : UNREAD_STEP_MS;
    // The second keyframe, of zero length, keeps the messages from moving on during the first.
    const rest = [isHeld ? holdMs(step) : passingMs, 0].map((durationMs) => ({ groups, durationMs }));
    return [...step.before.map(inMotion), ...rest, ...(step === steps.at(-1) ? [] : step.after.map(inMotion))];
  });
  return { scene: sceneOf(still, captionBlock(still.caption, style)), keyframes };
}
