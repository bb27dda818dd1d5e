// Reduces the figure of a step to an emblem for the gallery. It is laid out and drawn by the page's code; what a tile is
// too small for is left out, lines are thick, and a card is one patch of the colour that it mostly has.

import { frameOf } from "../www/core/frame.js";
import { CLIENT_BASE } from "../www/core/types.js";
import { momentOf, sceneOf } from "../www/features/share/picture.js";
import { SvgPen } from "../www/features/share/svg-pen.js";
import { translate } from "../www/i18n/i18n.js";
import { colourOfPeriod } from "../www/lib/theme.js";
import { arrowsOf } from "../www/stage/draw-arrows.js";
import { RADIUS } from "../www/stage/draw-card.js";
import { drawGroups } from "../www/stage/draw-groups.js";
import { drawTrack } from "../www/stage/draw-parts.js";
import { drawRing } from "../www/stage/draw-ring.js";
import { drawTip } from "../www/stage/draw-tip.js";
import { isLeader, isPlaceholder, partOfKind } from "../www/stage/figure.js";
import { drawIcon, paint, roundRect } from "../www/stage/pen.js";
import { coloursOf, goToMoment, measure, openPlayground } from "./picture.mjs";

/** Of the drawing, which a tile shows at about a sixth of this size. */
const SIZE = { width: 900, height: 460 };
/** The widths of outlines, and of lines that mean something. */
const [THIN, THICK] = [5, 9];
/** So many lines on lanes are a crowd, and have this width. */
const [CROWD, FINE] = [20, 6];
/** A node's patch, and the tip of an arrow. */
const [PATCH, TIP] = [{ w: 132, h: 92 }, 36];
/** The least height of a bar or a box on a lane. */
const BAR = 42;
/** A box no higher than this holds one line of text. */
const LABEL_HEIGHT = 27;
/** What most shapes have. They inherit it, which keeps the file small. */
const USUAL = { fill: "none", "stroke-width": THICK, "stroke-linejoin": "round" };

/** Each colour by its name, so that an emblem follows the page's theme. */
const colours = Object.fromEntries(Object.keys(coloursOf("light")).map((name) => [name, `var(--${name})`]));
const isPaper = (fill) => ["none", colours.bg, colours.panel].includes(fill);
const isBetweenNodes = ({ from, to }) => from < CLIENT_BASE && to < CLIENT_BASE && from !== to;

/** The elements that a function draws, without text. */
function shapes(draw) {
  const pen = new SvgPen(measure, 1);
  draw(pen);
  return pen.drawn.filter(({ tag }) => tag !== "text");
}

/** The same, with lines that a tile can show. An icon has small units of its own. */
function bold(drawn, thick = THICK) {
  return drawn.map(({ tag, attributes: { "stroke-dasharray": dashes, ...attributes } }) => {
    if (attributes.stroke && !attributes.transform) {
      const isLine = attributes.fill === "none" && tag !== "rect" && attributes["stroke-width"] > 1.2;
      attributes["stroke-width"] = Math.max(attributes["stroke-width"], isLine ? thick : Math.min(thick, THIN));
      if (dashes && tag === "rect") attributes["stroke-dasharray"] = 12;
    }
    if (attributes["fill-opacity"] < 0.2) attributes["fill-opacity"] *= 2;
    if (tag === "circle") attributes.r = Math.max(attributes.r, THICK);
    return { tag, attributes };
  });
}

/** The ways between nodes that carry the idea. Traces count only where little else is to be seen. */
function waysOf(scene) {
  const arrows = arrowsOf(scene).filter(isBetweenNodes);
  const flying = scene.placed.filter((message) => isBetweenNodes(message) && !message.isFaint);
  const news = [...flying, ...arrows.filter(({ state }) => state !== "settled")];
  return news.length > 2 ? news : [...flying, ...arrows];
}

function drawWay(pen, { from, to, kind, colour, state, lost }, { layout }) {
  const [a, b] = [from, to].map((node, end) => layout.nodes[layout.ports(kind ?? colour, end, node)]);
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const edge = Math.min((PATCH.w / 2 + 12) / Math.abs(dx), (PATCH.h / 2 + 12) / Math.abs(dy));
  const at = (part) => [a.x + part * dx, a.y + part * dy];
  const ink =
    lost || state === "gone" || state === "bad" ? colours.bad : state === "now" ? colours.append : colours.ink;
  pen.beginPath();
  pen.moveTo(...at(edge));
  pen.lineTo(...at(1 - edge - TIP / 2 / Math.hypot(dx, dy)));
  paint(pen, null, ink, THICK);
  drawTip(pen, ...at(1 - edge), Math.atan2(dy, dx), ink, TIP);
}

function drawPatch(pen, tile, { x, y }, { frame, figure }) {
  const node = frame.nodes[tile.node];
  const cells = tile.parts.flatMap((part) => (part.kind === "tally" ? [] : part.cells));
  const period = cells.findLast(({ colour, state }) => colour > 0 && state !== "missing")?.colour ?? tile.colour;
  const box = [x - PATCH.w / 2, y - PATCH.h / 2, PATCH.w, PATCH.h, 20];
  const [fill, line, sign, ink] =
    node.status === "down"
      ? [colours.panel, colours.bad, "cross", colours.bad]
      : figure.byzantine.includes(tile.node)
        ? [colours.bad, colours.bad, "mask", colours.bg]
        : isLeader(tile, node)
          ? [colours.ink, colours.ink, "crown", colours.bg]
          : [colourOfPeriod(colours, period), colours.ink, cells.some(({ state }) => state === "locked") && "lock"];
  roundRect(pen, ...box);
  paint(pen, fill, line, THICK - 2);
  if (sign) drawIcon(pen, sign, x, y, sign === "mask" ? 100 : 62, ink ?? colours.ink, 8);
}

/** Cards on a circle, in tiers or in a line. */
function ofCards(scene) {
  const { figure, layout } = scene;
  const isShown = ({ w }) => !isPlaceholder(w, layout);
  const small = { ...scene, layout: { ...layout, nodes: layout.nodes.map((place) => ({ ...place, ...PATCH })) } };
  const track = layout.banner && partOfKind(figure, "track");
  const behind = shapes((pen) => {
    if (figure.arrangement !== "tiers") layout.drawBehind?.(pen, small);
    const wider = layout.nodes.map((place) => ({ ...place, w: PATCH.w + 30, h: PATCH.h + 30 }));
    drawGroups(pen, { ...scene, layout: { ...layout, nodes: wider } });
    if (track) drawTrack(pen, track, layout.banner, scene);
  });
  const above = shapes((pen) => {
    for (const way of waysOf(scene)) drawWay(pen, way, scene);
    layout.nodes.forEach((place, tile) => isShown(place) && drawPatch(pen, figure.tiles[tile], place, scene));
  });
  return [...bold(behind.filter((one) => !isRule(one) || figure.arrangement === "panel")), ...above];
}

/** Grid lines, rules, and the hatching of a crashed node. */
const isRule = ({ attributes: { stroke, fill } }) => stroke === colours.line && fill === "none";

/** The logs, with their marks and groups, and the leader's head. */
function ofRows(scene) {
  const { frame, layout } = scene;
  const nodes = frame.nodes.map((node) => ({ ...node, timers: [] }));
  const bare = { ...scene, annotations: [], placed: [], frame: { ...frame, nodes } };
  const drawn = shapes((pen) => [layout.drawBehind, layout.drawNodes].forEach((draw) => draw?.(pen, bare)));
  const isKept = ({ tag, attributes: { rx, height, fill, transform } }) =>
    tag === "rect" ? height > LABEL_HEIGHT && (!isPaper(fill) || rx < RADIUS) : !transform;
  return bold(drawn.filter((one) => !isRule(one) && isKept(one)));
}

/** The heights at which an element has points. */
function heightsOf({ d, y, y1, y2, cy, height = 0, transform }) {
  const points = (transform ?? d ?? "").matchAll(/(?:[MLQ(]|\d )-?[\d.]+ (-?[\d.]+)/g);
  return [y + height / 2, y1, y2, cy, ...Array.from(points, ([, at]) => Number(at))].filter(Number.isFinite);
}

/** The nodes' lanes, without labels and faint messages; of the heads only the Byzantine ones. */
function ofLanes(scene) {
  const { figure, layout } = scene;
  const { clients, nodes } = layout.plot;
  const isAtClient = (y) => clients.length > 0 && y < (clients.at(-1) + Math.min(...nodes)) / 2;
  const drawn = shapes((pen) => layout.drawBehind(pen, scene));
  const lanes = drawn.filter(({ attributes: { y1, y2 } }) => y1 === y2 && nodes.includes(y1));
  const lanesEnd = lanes.length > 0 ? Math.max(...lanes.map(({ attributes }) => attributes.x2)) : Infinity;
  const kept = drawn.filter((one) => {
    const { height, rx, fill, stroke, "stroke-width": width, "stroke-opacity": opacity } = one.attributes;
    if (isRule(one) || (one.tag === "line" && one.attributes.x1 > lanesEnd)) return false;
    const isGround = !stroke && one.tag !== "circle" && (height > LABEL_HEIGHT || one.attributes.d?.length > 40);
    if (!isGround && heightsOf(one.attributes).some(isAtClient)) return false;
    if (one.tag === "rect") return !isPaper(fill) && !(2 * rx >= height - 2);
    return !(fill === "none" && (width < 1 || opacity < 0.5));
  });
  for (const { tag, attributes } of kept) {
    // A lane steps back behind what happens on it.
    if (tag === "line" && attributes.y1 === attributes.y2 && attributes.stroke !== colours.bad)
      Object.assign(attributes, { stroke: colours.soft, "stroke-width": 1 });
    if (tag === "rect" && attributes.stroke && attributes.height < BAR)
      Object.assign(attributes, { y: Math.round(attributes.y + (attributes.height - BAR) / 2), height: BAR });
  }
  const masks = shapes((pen) => {
    for (const node of figure.byzantine) drawPatch(pen, figure.tiles[node], layout.nodes[node], scene);
  });
  // Thick arrows in a crowd merge into a blot.
  const isArrow = ({ tag, attributes }) => tag !== "rect" && attributes.fill === "none" && attributes.stroke;
  return [...bold(kept, kept.filter(isArrow).length > CROWD ? FINE : THICK), ...masks];
}

function drawnOf(scene) {
  const { figure, layout } = scene;
  if (partOfKind(figure, "ring")) {
    const large = { ...scene, layout: { ...layout, small: 36 } };
    return bold(shapes((pen) => drawRing(pen, { x: 0, y: 0, w: SIZE.height, h: SIZE.height }, large)));
  }
  if (partOfKind(figure, "matrix")) {
    const cells = shapes((pen) => layout.drawBehind(pen, scene)).filter(({ tag }) => tag === "rect");
    return bold(cells.map(({ tag, attributes }) => ({ tag, attributes: { ...attributes, stroke: colours.soft } })));
  }
  return layout.plot ? ofLanes(scene) : figure.arrangement === "rows" ? ofRows(scene) : ofCards(scene);
}

const written = (attributes) =>
  Object.entries(attributes)
    .map(([name, value]) => ` ${name}="${value}"`)
    .join("");

/**
 * The content of an SVG element.
 * @param {{scenario: string, at?: number}} chosen without a step, picture.mjs chooses one
 */
export function emblem({ scenario, at }) {
  const playground = openPlayground(scenario);
  const nowMs = goToMoment(playground, at);
  const moment = momentOf(playground, frameOf(playground), {
    about: playground.about(),
    sheet: playground.sheet(),
    nowMs,
  });
  const t = (key, values) => translate("en", key, values);
  const { scene } = sceneOf(new SvgPen(measure), moment, { ...SIZE, colours, t, language: "en" });
  const elements = drawnOf(scene).map(({ tag, attributes }) => {
    const own = Object.entries(attributes).filter(([name, value]) => USUAL[name] !== value);
    return `<${tag}${written(Object.fromEntries(own))}/>`;
  });
  return `<g${written(USUAL)}>${elements.join("")}</g>`;
}
