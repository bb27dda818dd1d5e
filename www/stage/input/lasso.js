// A partition that the user draws: a line across the stage, or a loop around some nodes.

import { centreOf, distance, isInPolygon, lengthOf, range, sideOf } from "../../drawing/geometry.js";
import { homeBox } from "../../drawing/layouts/context.js";

/** Makes the next drag over the stage a cut. @param {import("./controls.js").StageControls} controls */
export function startLasso({ app, stage, gestures }) {
  app.toast(app.t("partition.drawNow"));
  gestures.setCutting((points) => {
    gestures.setCutting(null);
    if (stage.layout) cutAlong(app, stage.layout.context, points);
  });
}

/**
 * A closed stroke cuts off the enclosed nodes; an open stroke separates the nodes on its two sides.
 * @param {import("../../run/run-page.js").RunPage} app
 * @param {import("../../drawing/layouts/context.js").Context} layout
 * @param {import("../../drawing/geometry.js").Point[]} points
 */
function cutAlong(app, layout, points) {
  const first = points[0];
  const last = points[points.length - 1];
  const closed = distance(first, last) < lengthOf(points) * 0.35;
  const side = range(layout.count)
    .map((node) => centreOf(homeBox(layout, node)))
    .flatMap((centre, node) => ((closed ? isInPolygon(centre, points) : sideOf(first, last, centre) > 0) ? node : []));
  if (side.length === 0 || side.length === layout.count) {
    app.toast(app.t("partition.missed"), "bad");
    return;
  }
  // The caption names the side that is cut off.
  const others = [...Array(layout.count).keys()].filter((node) => !side.includes(node));
  app.run.act({ type: "partition", side: closed || side.length <= others.length ? side : others });
}
