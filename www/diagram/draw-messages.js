// Messages as the stage has them: the way that one has come is a line, what is left of it is dotted, and its label has
// the colour of its term. Timers are ticks.

import { colourOfPeriod } from "../lib/theme.js";
import { drawCross } from "./glyphs.js";
import { widthOf } from "./labels.js";
import { lengthOf, strokesOf } from "./sight.js";

/**
 * @typedef {import("./draw.js").Look} Look
 * @typedef {import("./scene.js").Scene} Scene
 * @typedef {import("./scene.js").Line} Line
 * @typedef {import("./sight.js").Stroke} Stroke
 * @typedef {import("./layout.js").Layout} Layout
 * @typedef {import("./labels.js").Places} Places
 * @typedef {CanvasRenderingContext2D} Context
 */

/** From so many pixels for an action on there is room for words. */
const WORDS_FROM = 6;
const PILL = { height: 15, padding: 6 };
/** The share of a label's width that its line must have: where lines stand close, more, or labels would hide them. */
const SPAN = { wide: 0.5, close: 0.7, closeBelow: 12 };
/** A message without room for its words is a point, as on the stage. */
const DOT = 3.2;
/** The places of a label on its line, the best first. */
const PARTS = [0.5, 0.36, 0.64, 0.24, 0.76];
/** The total length of dotted lines, in pixels. Each dot is a shape to fill, and more of them merge into lines anyway. */
const DOTTED_MAX = 10_000;

/**
 * @param {Context} context @param {Stroke[]} strokes @param {Look} look
 * @param {boolean} isAhead whether what is drawn is still to come
 */
export function drawLines(context, strokes, look, isAhead) {
  const { colours, spacing } = look;
  const thin = spacing < 2.5;
  const strength = context.globalAlpha;
  context.strokeStyle = isAhead ? colours.soft : colours.ink;
  if (spacing < 1.2) {
    drawCrowd(context, strokes, colours);
    return;
  }
  const hasLeft = (/** @type {Stroke} */ { line }) => isAhead && line.x1 < look.playheadX;
  const hasDots = lengthOf(strokes.filter(hasLeft)) <= DOTTED_MAX;
  for (const stroke of strokes) {
    const { line } = stroke;
    const isUnderWay = hasDots && hasLeft(stroke);
    context.strokeStyle = context.fillStyle = isAhead ? colours.soft : colours.ink;
    context.lineWidth = thin ? 0.8 : isUnderWay ? 1.5 : 1.1;
    context.globalAlpha = thin ? strength * 0.6 : isUnderWay ? 1 : strength;
    if (isUnderWay && !thin) {
      context.lineCap = "round";
      context.setLineDash([0.5, 4.5]);
      context.lineDashOffset = stroke.before;
    }
    context.beginPath();
    // A message to its own sender first rises from the lane.
    if (line.rise && stroke.before === 0) context.moveTo(stroke.x1, stroke.y1 + line.rise);
    context.lineTo(stroke.x1, stroke.y1);
    context.lineTo(stroke.x2, stroke.y2);
    context.stroke();
    context.setLineDash([]);
    context.lineDashOffset = 0;
    context.lineCap = "butt";
    if (line.state === "lost") drawCross(context, line.x2, line.y2, thin ? 2 : 3.5, colours.bad);
    else if (line.state === "arrived" && !thin) drawTip(context, line);
  }
  context.globalAlpha = strength;
}

/**
 * Thousands of lines in two strokes: from so far away only their density tells, and what was lost.
 * @param {Context} context @param {Stroke[]} strokes @param {import("../lib/theme.js").Colours} colours
 */
function drawCrowd(context, strokes, colours) {
  context.globalAlpha *= 0.6;
  context.lineWidth = 0.8;
  for (const isLost of [false, true]) {
    if (isLost) context.strokeStyle = colours.bad;
    context.beginPath();
    for (const { line, x1, y1, x2, y2 } of strokes) {
      if ((line.state === "lost") !== isLost) continue;
      context.moveTo(x1, y1);
      context.lineTo(x2, y2);
    }
    context.stroke();
  }
}

/** @param {Context} context @param {Line} line */
function drawTip(context, line) {
  const angle = Math.atan2(line.y2 - line.y1, line.x2 - line.x1);
  const [cosine, sine] = [Math.cos(angle), Math.sin(angle)];
  const at = (/** @type {number} */ along, /** @type {number} */ across) =>
    /** @type {[number, number]} */ ([
      line.x2 + along * cosine - across * sine,
      line.y2 + along * sine + across * cosine,
    ]);
  context.beginPath();
  context.moveTo(...at(0, 0));
  context.lineTo(...at(-7, 3));
  context.lineTo(...at(-7, -3));
  context.closePath();
  context.fill();
}

/** @param {Context} context @param {Scene} scene @param {Layout} layout @param {Look} look */
export function drawTicks(context, scene, layout, look) {
  if (look.spacing < 1.2) return;
  const half = Math.min(5, layout.laneStep * 0.28);
  context.strokeStyle = look.colours.ink;
  context.lineWidth = 1.8;
  context.lineCap = "round";
  context.beginPath();
  for (const tick of scene.ticks) {
    context.moveTo(tick.x, tick.y - half);
    context.lineTo(tick.x, tick.y + half);
  }
  context.stroke();
  context.lineCap = "butt";
}

/** The labels of messages and timers, where there is room. @param {Context} context @param {Scene} scene @param {Layout} layout @param {Look} look @param {Places} places */
export function drawLabels(context, scene, layout, look, places) {
  if (look.spacing < WORDS_FROM) return;
  // Lost messages stay in sight.
  for (const { state, x2, y2 } of scene.lines) if (state === "lost") places.take(x2 - 2, y2 - 2, 4, 4);
  // The next one first: it has its words wherever there is room for any.
  const isNext = (/** @type {Line} */ { action }) => action === look.next;
  const inSight = strokesOf(scene.lines, 0, layout.plotWidth).map(({ line }) => line);
  for (const line of [...scene.lines.filter(isNext), ...inSight.filter((line) => !isNext(line))]) {
    const label = look.labelOf(line);
    if (label) drawLabel(context, line, label, isNext(line), layout, look, places);
  }
  for (const tick of scene.ticks) {
    const text = look.timerName(tick.timer);
    const width = widthOf(context, text);
    if (!places.take(tick.x + 3, tick.y - 12, width + 4, 11)) continue;
    plate(context, look, tick.x + 4, tick.y - 12, width + 2, 11);
    context.fillStyle = look.colours.soft;
    context.fillText(text, tick.x + 5, tick.y - 6.5);
  }
}

/**
 * @param {Context} context @param {Line} line @param {import("../core/types.js").MessageLabel} label
 * @param {boolean} isNext whether the next step is about it: it has a ring
 * @param {Layout} layout @param {Look} look @param {Places} places
 */
function drawLabel(context, line, { short, period }, isNext, layout, look, places) {
  const { colours } = look;
  const regular = context.font;
  context.font = `600 ${regular}`;
  const width = widthOf(context, short) + 2 * PILL.padding;
  const ring = isNext ? 3 : 0;
  const at = (/** @type {number} */ part) => ({
    x: line.x1 + (line.x2 - line.x1) * part,
    y: line.y1 + (line.y2 - line.y1) * part,
  });
  const place = (/** @type {number} */ part, /** @type {number} */ w, /** @type {number} */ high) => {
    const { x, y } = at(part);
    const isInside = x - w / 2 >= 0 && x + w / 2 <= layout.plotWidth;
    return isInside && places.take(x - w / 2 - 1, y - high / 2 - 1, w + 2, high + 2);
  };
  const least = look.spacing < SPAN.closeBelow ? SPAN.close : SPAN.wide;
  const isWide = Math.abs(line.x2 - line.x1) > width * least;
  const part = isWide || isNext ? PARTS.find((one) => place(one, width + 2 * ring, PILL.height + 2 * ring)) : undefined;
  const { x, y } = at(part ?? PARTS[0]);
  const [w, high] = part === undefined ? [2 * DOT, 2 * DOT] : [width, PILL.height];
  if (part !== undefined || place(PARTS[0], w, high)) {
    const outline = (/** @type {number} */ away) => {
      context.beginPath();
      context.roundRect(x - w / 2 - away, y - high / 2 - away, w + 2 * away, high + 2 * away, high / 2 + away);
    };
    const isAhead = line.x1 >= look.playheadX;
    context.lineWidth = 1.2;
    context.strokeStyle = isAhead ? colours.soft : colours.ink;
    context.fillStyle = colours.panel;
    outline(ring);
    context.fill();
    if (ring) context.stroke();
    outline(0);
    context.globalAlpha = isAhead ? 0.5 : 1;
    context.fillStyle = colourOfPeriod(colours, period);
    context.fill();
    context.globalAlpha = 1;
    if (line.state === "lost") context.strokeStyle = colours.bad;
    context.stroke();
    if (part !== undefined) {
      context.fillStyle = colours.ink;
      context.fillText(short, x - w / 2 + PILL.padding, y + 0.5);
    }
  }
  context.font = regular;
}

/** Ground behind a label, so that lines do not run through it. @param {Context} context @param {Look} look @param {number} x @param {number} y @param {number} width @param {number} height */
function plate(context, look, x, y, width, height) {
  context.globalAlpha = 0.85;
  context.fillStyle = x > look.playheadX ? look.colours.bg : look.colours.panel;
  context.fillRect(x, y, width, height);
  context.globalAlpha = 1;
}

/** @param {Context} context @param {Scene} scene @param {Layout} layout @param {Look} look */
export function drawHover(context, scene, layout, look) {
  const { colours, hover, hoverX } = look;
  if (look.hoverMoment >= 0) {
    context.strokeStyle = colours.soft;
    context.lineWidth = 1;
    context.setLineDash([3, 3]);
    context.beginPath();
    context.moveTo(hoverX, layout.rulerY);
    context.lineTo(hoverX, layout.height);
    context.stroke();
    context.setLineDash([]);
  }
  if (hover < 0) return;
  for (const line of scene.lines) {
    if (line.action !== hover) continue;
    context.strokeStyle = colours.ink;
    context.lineWidth = 2.4;
    context.beginPath();
    context.moveTo(line.x1, line.y1);
    context.lineTo(line.x2, line.y2);
    context.stroke();
  }
  context.strokeStyle = colours.accent;
  context.lineWidth = 1.5;
  for (const point of [...scene.ticks, ...scene.flags]) {
    if (point.action !== hover) continue;
    context.beginPath();
    context.arc(point.x, point.y, 8, 0, 2 * Math.PI);
    context.stroke();
  }
}
