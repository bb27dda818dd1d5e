// Reduces a step of a run to an emblem, the thumbnail on a gallery tile. An emblem is a miniature of the step's scene.
// Figures in rows or lanes are unreadable at that size, so they have their own layouts, chosen by the content of the
// figure and never by protocol.

import { frameOf } from "../www/core/frame.js";
import { CLIENT_BASE } from "../www/core/types.js";
import { CSS_COLOURS, svgContent } from "../www/drawing/backends/svg.js";
import { estimatedText } from "../www/drawing/font-metrics.js";
import { SceneBuilder } from "../www/drawing/scene.js";
import { firstFit } from "../www/drawing/variants.js";
import { EMBLEM } from "../www/features/scenarios/thumbnails.js";
import { layoutMoment } from "../www/features/share/picture.js";
import { translate } from "../www/i18n/i18n.js";
import { bands } from "./emblem/bands.mjs";
import { byzantineSender, leaderWithLogs, ranks } from "./emblem/hubs.mjs";
import { bars, cone, cut, phases, stamps } from "./emblem/lanes.mjs";
import { lockLine } from "./emblem/locks.mjs";
import { miniature } from "./emblem/miniature.mjs";
import { counters, logs, sets } from "./emblem/rows.mjs";
import { goToMoment, openPlayground } from "./picture.mjs";

/**
 * @import { SpaceTime } from "../crates/web/types/space-time.js"
 * @typedef {import("../www/drawing/layouts/context.js").Context & {stage: import("../www/drawing/scene.js").Scene,
 *   past: SpaceTime}} Emblem the stage's context with an empty `scene`; only lanes have a `past`
 * @typedef {(emblem: Emblem) => boolean} Variant adds nothing and returns false if the figure does not suit the variant
 */

const STAGE = { width: 1000, height: 480, measurer: estimatedText, language: "en" };

/** @type {Record<string, Variant[]>} */
const VARIANTS = {
  rows: [leaderWithLogs, counters, sets, logs],
  sessions: [lockLine],
  lanes: [byzantineSender, phases, cut, cone, leaderWithLogs, ranks, bands, bars, stamps],
};

/** A diagram without the future, and without the messages of clients. @param {SpaceTime} diagram @returns {SpaceTime} */
const pastOf = (diagram) => ({
  ...diagram,
  messages: diagram.messages.filter(
    ({ from, to, sent }) => sent <= diagram.now && from !== to && Math.max(from, to) < CLIENT_BASE,
  ),
  stamps: diagram.stamps.filter(({ step }) => step <= diagram.now),
  bars: diagram.bars.filter(({ step, kind }) => step <= diagram.now && kind !== "fault"),
});

/**
 * Draws the emblem of a scenario at a step, and returns the content of an SVG element.
 * @param {{scenario: string, at?: number}} step
 */
export function emblem({ scenario, at }) {
  const playground = openPlayground(scenario);
  goToMoment(playground, at);
  const moment = {
    playground,
    frame: frameOf(playground),
    about: playground.about(),
    descriptor: playground.descriptor(),
  };
  const { scene: stage, context } = layoutMoment(moment, {
    ...STAGE,
    t: (key, values) => translate("en", key, values),
  });
  const { arrangement } = context.figure;
  const scene = new SceneBuilder(EMBLEM, estimatedText);
  const past = arrangement === "lanes" && pastOf(context.data);
  firstFit([...(VARIANTS[arrangement] ?? []), miniature], (variant) => variant({ ...context, scene, stage, past }));
  return svgContent(scene.finish(), CSS_COLOURS);
}
