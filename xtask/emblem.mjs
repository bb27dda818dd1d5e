// Reduces the scene of a step to an emblem for the gallery: without texts, cropped, and with thicker lines.

import { frameOf } from "../www/core/frame.js";
import { groupBounds } from "../www/drawing/backends/hit-test.js";
import { CSS_COLOURS, svgContent } from "../www/drawing/backends/svg.js";
import { estimatedText } from "../www/drawing/font-metrics.js";
import { EMBLEM } from "../www/features/scenarios/thumbnails.js";
import { layoutMoment } from "../www/features/share/picture.js";
import { translate } from "../www/i18n/i18n.js";
import { goToMoment, openPlayground } from "./picture.mjs";

const STAGE = { width: 800, height: 380, measurer: estimatedText, language: "en" };
const MARGIN = 5;

/** The content of an SVG element. @param {{scenario: string, at?: number}} step */
export function emblem({ scenario, at }) {
  const playground = openPlayground(scenario);
  goToMoment(playground, at);
  const moment = { playground, frame: frameOf(playground), about: playground.about(), sheet: playground.sheet() };
  const { scene } = layoutMoment(moment, { ...STAGE, t: (key, values) => translate("en", key, values) });
  const kept = scene.groups
    .filter(({ role, label }) => role !== "client" && !label)
    .flatMap(({ shapes }) => shapes.filter(({ type }) => type !== "text"));
  const bounds = groupBounds({ shapes: kept });
  const scale = Math.min((EMBLEM.width - 2 * MARGIN) / bounds.w, (EMBLEM.height - 2 * MARGIN) / bounds.h);
  const move = ({ x, y }) => ({
    x: EMBLEM.width / 2 + (x - bounds.x - bounds.w / 2) * scale,
    y: EMBLEM.height / 2 + (y - bounds.y - bounds.h / 2) * scale,
  });
  const shapes = kept.map((shape) =>
    shape.type === "path"
      ? { ...shape, points: shape.points.map(move) }
      : { ...shape, ...move(shape), w: shape.w * scale, h: shape.h * scale, radius: shape.radius * scale },
  );
  return svgContent({ groups: [{ shapes }] }, CSS_COLOURS);
}
