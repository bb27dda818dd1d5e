// The gallery thumbnail for a space-time figure that shows stored values as bands: those values, and the message that
// caused the last wrong one.

import { bandStyle } from "../../www/drawing/layouts/space-time/value-bands.js";
import { LAYER } from "../../www/drawing/scene.js";
import { addMessage, axisOf, chartOf } from "./lanes.mjs";
import { BOUNDS } from "./symbols.mjs";

const THICKNESS = 13;

/** @type {import("../emblem.mjs").Variant} */
export function bands(emblem) {
  const { bars, messages, now } = emblem.past;
  const all = bars.filter(({ kind }) => kind === "band");
  if (all.length === 0) return false;
  const wrong = all.findLast(({ tone }) => tone === "failure");
  const cause = messages.find(({ to, ended }) => to === wrong?.node && ended === wrong.step);
  // Lanes whose value never changes are left out, because they add nothing to a thumbnail.
  const shown = all.filter((bar) => all.some((other) => other !== bar && other.node === bar.node) || bar === wrong);
  const chart = chartOf(emblem, [...shown.map(({ node }) => node), ...(cause ? [cause.from] : [])]);
  const endOf = (/** @type {{until: number}} */ { until }) => Math.min(until, now + 1);
  const steps = [...shown.flatMap((bar) => [bar.step, endOf(bar)]), ...(cause ? [cause.sent] : [])];
  const axis = axisOf(steps, BOUNDS.x + 2, BOUNDS.x + BOUNDS.w);
  for (const bar of shown) {
    const extent = { from: axis(bar.step), to: axis(endOf(bar)) - 1.5 };
    chart.span({
      ...extent,
      v: chart.lanes[bar.node],
      thickness: THICKNESS,
      layer: LAYER.paths,
      style: bandStyle(bar),
    });
  }
  if (!cause) return true;
  const [from, to] = [chart.lanes[cause.from], chart.lanes[cause.to]];
  const edge = (Math.sign(to - from) * THICKNESS) / 2;
  addMessage(chart, chart.point(axis(cause.sent), from), chart.point(axis(cause.ended), to - edge), 0, "bad");
  return true;
}
