// Stamps show a node's state at an event: a value or a vector clock in a box, and a note next to the box.

import { centreOf, clamp, inflate } from "../../geometry.js";
import { LAYER, periodColour } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { LANES, STAMP } from "../../sizes/lanes.js";
import { addCoin } from "./sum.js";
import { hasBands } from "./value-bands.js";

/**
 * @import { Content, Relation, Stamp, Tone } from "../../../../crates/web/types/space-time.js"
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

/**
 * Returns the font of a stamp, which grows with the distance between lanes. A long text with the tone `success` or
 * `tentative` keeps the small font.
 * @param {Context} context @param {Stamp} stamp
 */
function fontOf({ chart, scene, spacing, em, small, diagram }, { tone, text }) {
  const font = { size: small, weight: 700 };
  const isLong = ["success", "tentative"].includes(tone) && scene.measurer.width(text, font) > STAMP.longEm * em;
  if (chart.isVertical || isLong || hasManyStamps(diagram) || spacing < STAMP.mediumFromEm * em) return font;
  return { ...font, size: spacing < STAMP.largeFromEm * em ? em : STAMP.largeEm * em };
}

/** The size of a stamp's box; zero for a remark, and for a text that is too long for a box. @param {Context} context @param {Stamp} stamp @returns {Size} */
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
  // In a vertical diagram of phases, the boxes of all lanes stand side by side.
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
  const hasSides =
    spacing >
    ((context.isLive || context.isStill) && !chart.isVertical ? STAMP.liveSideRoom : 2) * chart.across(size) +
      barThickness;
  const sides = hasSides ? chart.beside(chart.band(u, u, v, barThickness || chart.across(size)), size, 0, [0]) : [];
  // A box on a vertical lane is wide enough to be shifted aside for a clock reading and still cover its event.
  const hasRuler = chart.isVertical && context.diagram.stamps.some(({ content }) => content.kind === "reading");
  const vs = hasRuler ? STAMP.rulerShifts.map((shift) => v + shift * size.w) : [v];
  const onLane = scene.placer.first(
    size,
    STAMP.laneShifts.flatMap((shift) => vs.map((at) => chart.inside(u + shift * chart.along(size), at, size))),
  );
  // A value on a bar would take the space of the bar's label.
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
 * Draws the entries of a vector clock, each above the sign that compares it with the selected event's vector.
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
 * Candidate centres for a note, best first.
 * @param {Context} context
 * @param {Stamp} stamp
 * @param {Rect} rect the stamp's box or event
 * @param {Size} size of the note
 */
function notePositions({ chart, diagram, nodes, spacing }, { node, content: { kind } }, rect, size) {
  // Messages run between the lanes, so the outer side of the last lane has more space.
  const side = chart.v(centreOf(rect)) >= Math.max(...chart.lanes) - 1 ? 1 : 0;
  const beside = [[0], STAMP.noteShifts].flatMap((shifts) => chart.beside(rect, size, side, shifts));
  if (!chart.isVertical) return beside;
  const inLine = chart.inLine(rect, size);
  // A remark that overlaps a neighbour's band would be read as the neighbour's, so it stays on its own lane.
  const coversOtherLane = (/** @type {Point} */ point) =>
    nodes.some((v, other) => other !== node && Math.abs(chart.v(point) - v) < size.w / 2);
  if (kind === "remark" && hasBands(diagram) && beside.some(coversOtherLane)) return inLine;
  // Between vertical lanes, a note fits beside a small mark. Beside a box, the note may seem to belong to the next lane.
  const isSmallMark = kind === "remark" || kind === "refusal";
  const isClearOfOtherLanes = (/** @type {Point} */ point) =>
    nodes.every((v, other) => other === node || Math.abs(chart.v(point) - v) > spacing / 3);
  return isSmallMark ? [...beside, ...inLine] : [...inLine, ...beside.filter(isClearOfOtherLanes)];
}

/**
 * Returns when a stamp's note is shown. Where space is short, a note that repeats an earlier one is shown only if it
 * covers no arrow, or never.
 * @param {Context} context
 * @param {Stamp} stamp
 * @returns {"always" | "ifClear" | "never"}
 */
function noteVisibility({ chart, diagram }, { repeatsNote, name, content }) {
  if (!repeatsNote || name || !["value", "token"].includes(content.kind)) return "always";
  const isCrowded = diagram.stamps.length > STAMP.maxRepeatedNotes;
  if (chart.isVertical) return isCrowded || diagram.phases ? "never" : "ifClear";
  return isCrowded ? "ifClear" : "always";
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
  const visibility = noteVisibility(context, stamp);
  if (text === "" || visibility === "never") return;
  // Over a tinted region, such as the causal past, a note has no background. On vertical lanes the background stays,
  // because the lane's line would otherwise run through the text.
  const isOnRegion =
    !chart.isVertical && (diagram.cone || (diagram.sum && !(context.isLive && stamp.colour)) || diagram.cycle);
  // A refusal is the outcome of its diagram and gets a large note, except in a loop, where refusals recur.
  const sizes = kind === "refusal" && !diagram.cycle ? [fontOf(context, stamp).size, small] : [small];
  sizes.some((size) =>
    chart.label({
      key: `${stampKey(context, stamp)} note`,
      texts: [text],
      priority: kind === "refusal" ? "normal" : "optional",
      motion: "fade",
      style: { size, colour, weight: 600, paddingX: 2, fill: isOnRegion ? undefined : "bg" },
      positions: (box) => notePositions(context, stamp, rect, box),
      avoid,
      isStrict: visibility === "ifClear",
    }),
  );
}
