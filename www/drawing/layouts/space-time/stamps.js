// The state at events: values and vector clocks in boxes, and their notes.

import { centreOf, clamp, inflate } from "../../geometry.js";
import { LAYER, periodColour } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { LANES, STAMP } from "../../sizes/lanes.js";
import { addCoin } from "./sum.js";

/**
 * @import { Content, Relation, Stamp, Tone } from "../../../../src/page/space-time.js"
 * @import { Point, Rect, Size } from "../../geometry.js"
 * @import { Colour, Style } from "../../scene.js"
 * @import { Context } from "./space-time.js"
 */

/** @type {Record<Tone, Style & {colour: Colour}>} */
export const TONES = {
  plain: { stroke: "ink", lineWidth: 1.2, colour: "ink" },
  highlighted: { stroke: "ink", lineWidth: 1.2, colour: "ink" },
  tentative: { stroke: "ink", lineWidth: 1.2, dash: DASH.dashed, colour: "ink" },
  success: { fill: "panel", stroke: "ok", lineWidth: 2.4, colour: "ok" },
  failure: { fill: "bad", stroke: "bad", colour: "bg" },
};
/** @type {Record<Relation, Colour>} */
export const RELATION_FILLS = { chosen: "ink", past: "t2", concurrent: "t1", future: "t3" };
/** @type {Partial<Record<Content["kind"], Style>>} */
const OUTLINES = {
  token: { radius: Infinity, stroke: "client", lineWidth: 2.6 },
  recorded: { radius: Infinity, lineWidth: 2.2 },
  refusal: { radius: Infinity },
};
const SIGNS = ["<", "=", ">"];

/** @param {Context} context @param {Stamp} stamp */
export const stampKey = ({ diagram }, { content, step, node, slot }) =>
  `${content.kind} ${diagram.first + step} ${node} ${slot}`;

/** @param {Context["diagram"]} diagram */
export const hasManyStamps = ({ phases, stamps }) => !phases && stamps.length > STAMP.many;

/** Values grow with the distance between lanes, but a long verdict stays small. @param {Context} context @param {Stamp} stamp */
function fontOf({ chart, scene, spacing, em, small, diagram }, { tone, text }) {
  const font = { size: small, weight: 700 };
  const isLong = tone === "success" && scene.measurer.width(text, font) > STAMP.longEm * em;
  if (chart.isVertical || isLong || hasManyStamps(diagram) || spacing < STAMP.mediumFromEm * em) return font;
  return { ...font, size: spacing < STAMP.largeFromEm * em ? em : STAMP.largeEm * em };
}

/** The size of a stamp's box; zero if the stamp has none. @param {Context} context @param {Stamp} stamp @returns {Size} */
export function stampSize(context, stamp) {
  const { content, text } = stamp;
  const font = fontOf(context, stamp);
  const width = (/** @type {string | number} */ value) => context.scene.measurer.width(String(value), font);
  const square = (/** @type {number} */ ems) => ({ w: ems * font.size, h: ems * font.size });
  if (content.kind === "remark") return square(0);
  if (content.kind === "refusal") return square(STAMP.refusalEm);
  if (content.kind === "token") return square(font.size > context.small ? STAMP.tokenEm : STAMP.smallTokenEm);
  if (content.kind === "vector") {
    const entry = Math.max(...content.entries.map(width)) + STAMP.entryPaddingEm * font.size;
    return { w: content.entries.length * entry, h: STAMP.vectorHeightEm * font.size };
  }
  const w = width(text) + font.size * (1 + coinWidthEm(context, stamp));
  const h = STAMP.heightEm * font.size;
  // Along vertical phases, the boxes of all lanes stand side by side.
  const maxWidth = context.diagram.phases && context.isNarrow ? context.spacing - STAMP.gap : Infinity;
  return w > STAMP.maxWidthEm * context.em ? square(0) : { w: clamp(w, h, maxWidth), h };
}

/** @param {Context} context @param {Stamp} stamp */
const coinWidthEm = ({ hasCoins }, { content }) => (hasCoins && content.kind === "recorded" ? STAMP.coinEm : 0);

/**
 * Adds a stamp's box on its lane, or beside the lane if that is occupied.
 * @param {Context} context
 * @param {Stamp} stamp
 * @param {number} u
 * @param {{barThickness?: number, avoid?: Point[][]}} [surroundings] the bar at the event, and the arrows
 * @returns {{rect: Rect, isOnLane: boolean} | undefined}
 */
export function addStamp(context, stamp, u, { barThickness = 0, avoid } = {}) {
  const { chart, scene, spacing } = context;
  const [size, v] = [stampSize(context, stamp), context.lane(stamp.node)];
  if (size.w === 0) return undefined;
  const isMinor = stamp.repeatsNote && barThickness === 0 && hasManyStamps(context.diagram);
  const hasSides = !isMinor && spacing > 2 * chart.across(size) + barThickness;
  const sides = hasSides ? chart.beside(chart.band(u, u, v, barThickness || chart.across(size)), size, 0, [0]) : [];
  const onLane = scene.placer.first(
    size,
    STAMP.laneShifts.map((shift) => chart.inside(u + shift * chart.along(size), v, size)),
  );
  const prefersSide = barThickness > 0 && stamp.content.kind === "value";
  const rect = (prefersSide || !onLane ? scene.placer.first(size, sides, { avoid }) : undefined) ?? onLane;
  if (!rect) return undefined;
  scene.placer.reserve(rect);
  scene.group({ key: stampKey(context, stamp), role: "stamp", layer: LAYER.labels, motion: "fade" }, () => {
    if (stamp.content.kind === "vector") addVector(context, stamp.content, rect, fontOf(context, stamp).size);
    else addValue(context, stamp, rect);
    if (rect === onLane) return;
    const leader = [chart.point(u, v), centreOf(rect)];
    scene.group({ key: "leader", layer: LAYER.paths }, () => scene.path(leader, { stroke: "soft" }));
  });
  return { rect, isOnLane: rect === onLane };
}

/** @param {Context} context @param {Stamp} stamp @param {Rect} rect */
function addValue(context, stamp, rect) {
  const { scene } = context;
  const { kind } = stamp.content;
  const [font, tone, { x, y }] = [fontOf(context, stamp), TONES[stamp.tone], centreOf(rect)];
  scene.rect(rect, { radius: LANES.radius, fill: periodColour(stamp.colour), ...tone, ...OUTLINES[kind] });
  if (kind === "refusal") return scene.icon("cross", { x, y }, rect.w, { stroke: "bg", lineWidth: 2.4 });
  if (kind === "token") scene.rect(inflate(rect, -STAMP.inset), { ...OUTLINES.token, lineWidth: 1 });
  const indent = coinWidthEm(context, stamp) * font.size;
  if (indent > 0) addCoin(scene, { x: rect.x + font.size, y }, font.size);
  scene.text(
    stamp.text,
    { x: x + indent / 2, y },
    { ...font, colour: tone.colour, align: "center", maxWidth: rect.w - 2 },
  );
}

/**
 * A vector's entries, each above its comparison with the chosen vector.
 * @param {Context} context
 * @param {Extract<Content, {kind: "vector"}>} vector
 * @param {Rect} rect
 * @param {number} size
 */
function addVector({ scene, small }, { entries, signs, relation }, rect, size) {
  const isChosen = relation === "chosen";
  const [width, inner] = [rect.w / entries.length, inflate(rect, -STAMP.inset)];
  const style = /** @type {const} */ ({ size, weight: 700, align: "center", colour: isChosen ? "bg" : "ink" });
  scene.rect(rect, { ...TONES.plain, radius: LANES.radius, fill: RELATION_FILLS[relation] });
  if (isChosen) scene.rect(inflate(rect, -2), { radius: LANES.radius, stroke: "bg", lineWidth: 2 });
  entries.forEach((entry, index) => {
    const at = (/** @type {number} */ row) => ({ x: rect.x + (index + 0.5) * width, y: rect.y + row * rect.h });
    scene.text(String(entry), at(isChosen ? 0.5 : STAMP.entryRow), style);
    if (!isChosen) scene.text(SIGNS[signs[index] + 1], at(STAMP.signRow), { ...style, size: small });
    if (index > 0) scene.rect({ ...inner, x: rect.x + index * width, w: 1 }, { fill: "soft", opacity: 0.7 });
  });
}

/** @param {Context} context @param {Stamp} stamp @returns {{text: string, colour: Colour}} */
function noteOf({ t }, { content, tone, text, note, colour }) {
  if (content.kind === "recorded")
    return { text: t(content.initiates ? "lanes.starts" : "lanes.records"), colour: "ink" };
  if (content.kind === "remark") return { text: note, colour: colour ? "client" : "ink" };
  return { text: content.kind === "refusal" ? text : note, colour: TONES[tone].stroke ?? "ink" };
}

/**
 * Adds a stamp's note next to its box or event, clear of arrows if possible.
 * @param {Context} context
 * @param {Stamp} stamp
 * @param {Rect} rect
 * @param {Point[][]} avoid
 */
export function addNote(context, stamp, rect, avoid) {
  const { chart, diagram, small } = context;
  const { kind } = stamp.content;
  const { text, colour } = noteOf(context, stamp);
  // Where space is short, a repeated note must not hide an arrow.
  const isCrowded = diagram.stamps.length > STAMP.maxRepeatedNotes;
  const isRepeat = stamp.repeatsNote && !stamp.name && ["value", "token"].includes(kind);
  if (text === "" || (isRepeat && chart.isVertical && (diagram.phases || isCrowded))) return;
  // Messages run between the lanes, so the outer side has more space.
  const side = chart.v(centreOf(rect)) >= Math.max(...chart.lanes) - 1 ? 1 : 0;
  const isNearOwnLane = (/** @type {Point} */ point) =>
    context.nodes.every((v, node) => node === stamp.node || Math.abs(chart.v(point) - v) > context.spacing / 3);
  const positions = (/** @type {Size} */ size) => {
    const beside = chart.beside(rect, size, side, STAMP.noteShifts);
    const candidates = [...chart.beside(rect, size, side, [0]), ...beside];
    if (!chart.isVertical) return candidates;
    const inLine = chart.inLine(rect, size);
    return ["remark", "refusal"].includes(kind)
      ? [...candidates, ...inLine]
      : [...inLine, ...candidates.filter(isNearOwnLane)];
  };
  const isOnRegion = !chart.isVertical && (diagram.cone || diagram.sum || diagram.cycle);
  const sizes = kind === "refusal" && !diagram.cycle ? [fontOf(context, stamp).size, small] : [small];
  sizes.some((size) =>
    chart.label({
      key: `${stampKey(context, stamp)} note`,
      texts: [text],
      priority: kind === "refusal" ? "normal" : "optional",
      motion: "fade",
      style: { size, colour, weight: 600, paddingX: 2, fill: isOnRegion ? undefined : "bg" },
      positions,
      avoid,
      isStrict: isRepeat && (chart.isVertical || isCrowded),
    }),
  );
}
