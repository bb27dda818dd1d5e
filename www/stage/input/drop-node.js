// Dropping a node on another cuts their link in one direction; dropping it outside the cluster isolates it.
// Among the boxes of sites, a dropped node or client moves to that site instead.

import { hitTest } from "../../drawing/backends/hit-test.js";
import { boundsOf, centreOf, contains, distance, inflate } from "../../drawing/geometry.js";
import { homeBox } from "../../drawing/layouts/context.js";
import { moveMember } from "./site-menus.js";

/** Dragging a node this many pixels away from the cluster cuts its links. */
const ISOLATION_DISTANCE = 24;
const TOLERANCE = 6;

/**
 * @param {import("./controls.js").StageControls} controls
 * @param {number} node
 * @param {import("../../drawing/geometry.js").Point} point
 */
export function dropNode({ app, stage }, node, point) {
  const { run } = app;
  const { surface, layout } = stage;
  const site = layout?.context.dragging?.siteAt(node, point);
  if (site !== undefined) return site < 0 ? undefined : moveMember(app, node, site);
  const other = hitTest(surface.scene, point, TOLERANCE, ({ type }) => type === "node")?.target.node;
  if (other === node || !layout) return;
  if (other !== undefined) return void run.act({ type: "cut", from: [node], to: [other] });
  const [centres, middle] = [layout.context.tiles.map(centreOf), centreOf(layout.context.bounds)];
  const isOutside =
    !contains(inflate(boundsOf(centres), ISOLATION_DISTANCE), point) ||
    distance(point, middle) > distance(centreOf(homeBox(layout.context, node)), middle) + ISOLATION_DISTANCE;
  if (isOutside) run.act({ type: "partition", side: [node] });
}
