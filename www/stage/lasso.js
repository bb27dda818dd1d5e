// A partition that the user draws: a line across the stage, or a loop around some nodes.

import { isInside } from "./place.js";

/** Makes the next drag over the stage a cut. @param {import("./controls.js").StageControls} controls */
export function startLasso({ app, stage, gestures }) {
  app.toast(app.t("partition.drawNow"));
  gestures.setCutting((points) => {
    gestures.setCutting(null);
    cutAlong(app, stage.layout, points);
  });
}

/**
 * A closed stroke takes the nodes inside it; an open one parts the nodes left and right of it.
 * @param {import("../run/run-page.js").RunPage} app
 * @param {import("./layout.js").Layout} layout
 * @param {import("./gestures.js").Point[]} points
 */
function cutAlong(app, layout, points) {
  const first = points[0];
  const last = points[points.length - 1];
  let length = 0;
  for (let at = 1; at < points.length; at++)
    length += Math.hypot(points[at].x - points[at - 1].x, points[at].y - points[at - 1].y);
  const closed = Math.hypot(last.x - first.x, last.y - first.y) < length * 0.35;
  const side = layout.nodes.slice(0, layout.count).flatMap((place, node) => {
    const taken = closed
      ? isInside(place, points)
      : (last.x - first.x) * (place.y - first.y) - (last.y - first.y) * (place.x - first.x) > 0;
    return taken ? [node] : [];
  });
  if (side.length === 0 || side.length === layout.count) {
    app.toast(app.t("partition.missed"), "bad");
    return;
  }
  // The caption names the side that is cut off.
  const others = [...Array(layout.count).keys()].filter((node) => !side.includes(node));
  app.run.act({ type: "partition", side: closed || side.length <= others.length ? side : others });
}
