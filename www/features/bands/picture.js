// The bands figure as a picture, a slide and an animation, with the words that the page shows as HTML.

import { animatedDocument } from "../../drawing/backends/animated-svg.js";
import {
  CAPTION_SIZE,
  MARGIN,
  languageTag,
  linesOf,
  slideFrame,
  smallPrint,
  stack,
  textBlock,
  titleBlock,
  translateGroup,
} from "../../drawing/framing.js";
import { bandsScene } from "../../drawing/layouts/bands/bands.js";
import { bandsGrid, minHeightOf } from "../../drawing/layouts/bands/grid.js";
import { LAYER, SceneBuilder } from "../../drawing/scene.js";
import { STAGE } from "../../drawing/sizes.js";
import { valueNamesOf } from "./words.js";

/**
 * @import { Column, Drawing, SlideDrawing } from "../../drawing/framing.js"
 * @import { Grid } from "../../drawing/layouts/bands/grid.js"
 * @import { Group } from "../../drawing/scene.js"
 * @import { BandsPage } from "./page.js"
 * @typedef {Column & {height?: number}} Style
 */

const HEADING = { padding: 12, nameEm: 1.3, narrowSize: 15, detailEm: 0.92 };
/**
 * The factor on the minimum height of the lanes in a saved picture. At the minimum itself, neighbouring lanes' labels
 * touch.
 */
const ROOMY = 1.12;
/** The widths to try for a slide's layout. The smallest at which the lanes have room is used. */
const SLIDE_WIDTH = { min: 1120, step: 80, max: 4000 };
const ANIMATION_MS = { sweep: 8000, rest: 6000 };

/** @param {BandsPage} page */
const describe = (page) => ({
  title: page.texts.name,
  description: page
    .headline()
    .map(({ text }) => text)
    .join(""),
  language: languageTag(page.language),
});

/** @param {number} width of the picture */
const figureWidth = (width) => width - (width < STAGE.narrowBelow ? MARGIN / 2 : 2 * MARGIN);

/** @param {BandsPage} page @param {Required<Style>} style @param {number} nowMs */
function layOut(page, { width, height, measurer }, nowMs) {
  const { figure } = page;
  const grid = bandsGrid(figure, { width: figureWidth(width), height });
  const scene = bandsScene({ figure, grid, nowMs, t: page.t.bind(page), valueNames: valueNamesOf(page) }, measurer);
  const headings = new SceneBuilder(grid, measurer);
  grid.panels.forEach((rows, run) =>
    headings.group({ key: `heading ${run}` }, () => addHeading(headings, grid, rows, page.headingTexts(run))),
  );
  return { grid, scene: { ...scene, groups: [...scene.groups, ...headings.finish().groups] } };
}

/** @type {(scene: SceneBuilder, grid: Grid, rows: Grid["panels"][number], texts: string[]) => void} */
function addHeading(scene, { isWide, nameWidth, fontSize }, { frame, bounds }, [name, ...details]) {
  const { padding, nameEm, narrowSize, detailEm } = HEADING;
  const [size, detailSize] = [nameEm * fontSize, detailEm * fontSize];
  const x = frame.x + padding;
  if (!isWide) {
    const [y, maxWidth] = [(frame.y + bounds.y) / 2 + 2, frame.w - 2 * padding];
    const used = scene.text(name, { x, y }, { size: narrowSize, weight: 700, maxWidth }) + padding;
    const present = details.filter(Boolean).map((text) => text.replaceAll("\n", " "));
    const texts = [...present.map((_, dropped) => present.slice(0, present.length - dropped).join(" · ")), ""];
    scene.text(texts, { x: x + used, y }, { size: detailSize, colour: "soft", maxWidth: maxWidth - used });
    return;
  }
  const column = { width: bounds.x - nameWidth - 2 * padding, measurer: scene.measurer };
  const paragraphs = details.flatMap((text) => text.split("\n")).map((text) => smallPrint(text, detailSize));
  let top = frame.y + padding;
  for (const line of [{ text: name, size, weight: 700 }, ...paragraphs].flatMap((it) => linesOf(it, column))) {
    if (top + line.height < frame.y + frame.h) scene.text(line.text, { x, y: top + line.height / 2 }, line);
    top += line.height;
  }
}

/** @param {BandsPage} page @param {Style} style @param {number} nowMs */
function framed(page, style, nowMs) {
  const about = describe(page);
  const head = titleBlock(about.title, "", style);
  const notes = page.footnotes().map((text) => ({ ...smallPrint(text), linesMax: 3 }));
  const foot = textBlock("caption", [{ text: about.description, size: CAPTION_SIZE }, ...notes], style);
  const least = minHeightOf(page.figure, figureWidth(style.width));
  const height = style.height ? Math.max(least, style.height - head.height - foot.height) : Math.round(ROOMY * least);
  const { grid, scene } = layOut(page, { ...style, height }, nowMs);
  const offset = { x: (style.width - grid.width) / 2, y: head.height };
  return { grid, offset, drawing: { ...about, scene: stack([head, scene, foot]) } };
}

/** The picture is higher than `style.height` if the lanes need that. @param {BandsPage} page @param {Style} style @returns {Drawing} */
export const bandsPicture = (page, style, nowMs = page.playback.simMs) => framed(page, style, nowMs).drawing;

/**
 * Returns the slides for the figure. There is only one, because the figure has one headline.
 * @type {(page: BandsPage, style: Pick<Style, "measurer">) => SlideDrawing[]}
 */
export function bandsSlides(page, { measurer }) {
  const about = describe(page);
  const source = [about.title, ...page.footnotes()].join(" · ");
  const texts = { headline: about.description, source, number: "1 / 1" };
  for (let width = SLIDE_WIDTH.min; ; width += SLIDE_WIDTH.step) {
    const { head, foot, figureHeight: height } = slideFrame(texts, { width, measurer });
    if (height < minHeightOf(page.figure, figureWidth(width)) && width < SLIDE_WIDTH.max) continue;
    const step = page.figure.endMs;
    const { scene } = layOut(page, { width, height, measurer }, step);
    return [{ ...about, scene: stack([head, scene, foot]), number: 1, count: 1, step }];
  }
}

/**
 * Returns the figure as an animated SVG, in which a moving playhead uncovers the lanes.
 * @param {BandsPage} page @param {Style} style @param {import("../../lib/theme.js").Colours} colours
 */
export function bandsAnimation(page, style, colours) {
  const { endMs } = page.figure;
  const { grid, offset, drawing } = framed(page, style, endMs);
  const { groups } = drawing.scene;
  const at = (/** @type {number} */ ms) => [
    ...groups,
    ...grid.panels.map(({ bounds }, run) => translateGroup(curtain(run, bounds, grid.x(ms)), offset)),
  ];
  const keyframes = [
    { groups: at(0), durationMs: ANIMATION_MS.sweep },
    { groups: at(endMs), durationMs: 0 },
    { groups, durationMs: ANIMATION_MS.rest },
  ];
  const still = bandsPicture(page, style);
  return { svg: animatedDocument(still, keyframes, colours, "curtain"), ...describe(page) };
}

/** @type {(run: number, bounds: import("../../drawing/geometry.js").Rect, x: number) => Group} */
const curtain = (run, bounds, x) => ({
  key: `curtain ${run}`,
  role: "curtain",
  layer: LAYER.overlay,
  clip: { ...bounds, y: bounds.y + 1, w: bounds.w + 1, h: bounds.h - 2 },
  shapes: [
    { type: "rect", ...bounds, x, fill: "panel", opacity: 0.9 },
    { type: "rect", ...bounds, x, w: 1.5, fill: "ink" },
  ],
});
