// The ruler of the diagram: the playhead, notes, violations and times.

import { formatMs } from "../../../lib/duration.js";
import { centreOf, range, rectAround } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { DIAGRAM, RULER } from "../../sizes/diagram.js";
import { roundInterval } from "../lanes/plot.js";

/** @import { DiagramLayout } from "./layout.js" */

/** @param {DiagramLayout} layout */
export function addRuler(layout) {
  const { scene, chart, content, viewport, playheadX } = layout;
  chart.lane({ key: "ruler", v: DIAGRAM.ruler + 0.5 });
  chart.group({ key: "playhead" }, "playhead", LAYER.marks, () => {
    scene.path([chart.point(playheadX, 0), chart.point(playheadX, scene.height)], { stroke: "accent", lineWidth: 2 });
    scene.group({ key: "handle", layer: LAYER.overlay }, () =>
      addPin(layout, { x: playheadX, y: 0 }, RULER.handle, "accent"),
    );
  });
  content.notes.forEach(({ step, text }, index) => {
    const offset = content.violations.some((other) => other.step === step) ? RULER.diamond + RULER.note.w : 0;
    chart.group({ key: `note ${index}`, target: { type: "step", step, text } }, "note", LAYER.marks, () =>
      addPin(layout, { x: viewport.xOf(step) - offset, y: RULER.noteY }, RULER.note, "client"),
    );
  });
  for (const { step, texts, reason } of content.violations) {
    const [key, u] = [`violation ${step}`, viewport.xOf(step)];
    chart.rule({ key: `${key} halo`, u, style: { stroke: "bad", lineWidth: 6, opacity: 0.14 } });
    chart.rule({ key: `${key} line`, u, style: { stroke: "bad", lineWidth: 1.5 } });
    const v = DIAGRAM.ruler - RULER.diamond - 1;
    const rect = chart.event({
      key,
      role: "violation",
      target: { type: "step", step, text: reason },
      u,
      v,
      shape: "diamond",
      radius: RULER.diamond,
      style: { fill: "bad" },
      label: {
        texts: u < 0 || u > scene.width ? [] : texts,
        style: { colour: "bad" },
        positions: ({ w, h }) =>
          [v, DIAGRAM.ruler + 1 + h / 2].flatMap((y) =>
            RULER.violationOffsets.map((dx) => ({ x: u + dx + (Math.sign(dx) * w) / 2, y })),
          ),
      },
    });
    scene.placer.reserve(rect);
  }
  chart.placeLabels();
  addTicks(layout);
}

/**
 * Draws a pin on the ruler: a box with a tip that points down.
 * @param {DiagramLayout} layout @param {{x: number, y: number}} top @param {typeof RULER.note} size
 * @param {import("../../scene.js").Colour} fill
 */
function addPin({ scene, chart }, { x, y }, { w, h, tip, radius }, fill) {
  const box = { x: x - w / 2, y, w, h };
  scene.rect(box, { fill, radius });
  scene.path([chart.point(x - tip, y + h), chart.point(x, y + h + tip + 1), chart.point(x + tip, y + h)], { fill });
  scene.placer.reserve(box);
}

/**
 * Labels the ruler with round times or, where no simulated time passes, with round step numbers.
 * @param {DiagramLayout} layout
 */
function addTicks({ scene, chart, viewport, t }) {
  const { first, last, times, xs } = viewport;
  /** @type {(x: number, text: string) => unknown} */
  const add = (x, text) =>
    chart.label(
      {
        key: `tick ${x}`,
        role: "tick",
        texts: [text],
        gap: RULER.labelGap,
        style: { colour: "soft" },
        positions: [{ x, y: RULER.labelY }],
      },
      (rect) =>
        scene.rect(
          { x: Math.round(centreOf(rect).x), y: DIAGRAM.ruler - RULER.tick, w: 1, h: RULER.tick },
          { fill: "soft" },
        ),
    );
  const isTimed = times[0] < times[last - first];
  const [from, to] = isTimed ? [times[0], times[last - first]] : [first, last];
  const interval = roundInterval(to - from, Math.max(1, (xs[last - first] - xs[0]) / RULER.tickGap));
  const multiples = range(Math.floor(to / interval) - Math.ceil(from / interval) + 1).map(
    (it) => it + Math.ceil(from / interval),
  );
  // The roundest values are placed first, so that the labels hardly change during scrolling.
  const roundness = (/** @type {number} */ multiple) => Number(multiple % 10 === 0) + Number(multiple % 5 === 0);
  for (const multiple of multiples.sort((a, b) => roundness(b) - roundness(a))) {
    const value = multiple * interval;
    if (isTimed) add(viewport.xOfTime(value), formatMs(value));
    else add(viewport.xOf(value), t("timeline.action", { index: value }));
  }
  // Many steps in a short time may fill a long stretch without reaching a round time, so such stretches get extra
  // labels.
  for (const [index, x] of isTimed ? xs.entries() : []) {
    if (scene.placer.isFree(rectAround({ x, y: RULER.labelY }, RULER.maxGap, 1))) add(x, formatMs(times[index]));
  }
}
