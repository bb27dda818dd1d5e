// Lays out one step of a run. This is the entry point for the stage and for saved pictures.

import circle from "./layouts/circle.js";
import { spaceOf } from "./layouts/context.js";
import { lazyParts } from "./parts/index.js";
import { calloutCaption } from "./parts/callouts.js";
import { addButtons } from "./parts/endpoint-buttons.js";

/**
 * @import { Picture } from "../../crates/web/types/picture.js"
 * @import { Context, Input, Layout, Moment } from "./layouts/context.js"
 * @typedef {"figure" | "circle" | "lanes" | "protocol"} View with sites, "figure" shows their boxes, and "protocol"
 *   the figure that the run would have without them
 */

/** A protocol's figure, rearranged if the reader chose another view. @param {Picture} figure @param {View} [view] @returns {Picture} */
export function figureInView(figure, view = "figure") {
  if (figure.hasSessions) return rearranged(figure, "sessions");
  if (view === "figure") return figure.hasSites ? rearranged(figure, "sites") : figure;
  return view === "protocol" || view === figure.arrangement || figure.tiles.length === 0
    ? figure
    : rearranged(figure, view);
}

/**
 * Returns the figure in another arrangement, with one tile for each node and without the parts that belong to the
 * figure as a whole.
 * @param {Picture} figure @param {Picture["arrangement"]} arrangement @returns {Picture}
 */
function rearranged(figure, arrangement) {
  const tiles = figure.tiles
    .filter(({ node }, index) => node === index)
    .map((tile) => {
      const roles = figure.tiles.filter(({ node }) => node === tile.node);
      return { ...tile, tier: 0, isUnused: false, parts: roles.flatMap(({ parts }) => parts) };
    });
  const kinds = figure.kinds.map((kind) => ({ ...kind, senderTier: null, receiverTier: null, step: null }));
  const callouts = figure.callouts.map((callout) => ({ ...callout, tile: callout.node }));
  return { ...figure, arrangement, tiles, kinds, callouts, tiers: [], parts: [], hasGroups: false };
}

/**
 * @param {Input} input
 * @param {{width: number, height: number}} size
 * @param {import("./text.js").TextMeasurer} measurer
 * @param {Layout | null} [preferred] the layout of the figure's arrangement; the circle is its fallback
 * @param {Layout} [dots] the last fallback, which always fits. Without it, the result may be null
 */
export function layoutFigure(input, size, measurer, preferred, dots) {
  const space = spaceOf(input, size, measurer);
  const arranged = (preferred ?? circle).layout(space);
  const isFallback = !arranged && input.figure.tiles.length > 0;
  const context = arranged ?? (preferred && circle.layout(space)) ?? dots?.layout(space);
  if (!context) return null;
  lazyParts?.addBanner(context);
  lazyParts?.addCutBadges(context, context.figure.clientCuts);
  input.overlay?.(context);
  addButtons(context);
  omitUnplacedCallouts(context);
  return {
    context,
    /** True if the figure's own arrangement does not fit. */
    isFallback,
    /** False if the figure fell back to another arrangement, or its cards lost parts. */
    isComplete: !isFallback && !context.isAbridged,
    /** @param {Moment} moment */
    sceneAt(moment) {
      const scene = context.scene.fork();
      for (const add of context.moving) add(scene, moment);
      return scene.finish();
    },
  };
}

/**
 * Records as omitted each callout that the layout did not add to the scene, so that the caption shows it instead.
 * @param {Context} context
 */
function omitUnplacedCallouts(context) {
  const { scene, callouts } = context;
  for (const callout of callouts) {
    const key = `callout ${callout.id}`;
    const isHandled = [...scene.finish().groups, ...scene.omitted].some((item) => item.key === key);
    if (!isHandled) scene.omitted.push({ key, text: calloutCaption(context, callout) });
  }
}

/** The number of heights that `heightNeeded` tries, and the distance between them in pixels. */
const GROWTH = { steps: 12, pitch: 40 };

/**
 * Returns the smallest height tried, starting at `min`, that satisfies `isEnough`, or `min` if none does.
 * @type {(min: number, isEnough: (height: number) => boolean) => number}
 */
export const heightNeeded = (min, isEnough) =>
  Array.from({ length: GROWTH.steps }, (_, step) => min + step * GROWTH.pitch).find(isEnough) ?? min;
