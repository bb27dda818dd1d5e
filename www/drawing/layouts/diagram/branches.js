// Draws an overview of the whole run, scaled to the available width, with a lane for each branch.

import { boundsOf, inflate } from "../../geometry.js";
import { roundCorners } from "../orthogonal-route.js";
import { LAYER } from "../../scene.js";
import { TEXT } from "../../sizes.js";
import { BRANCHES } from "../../sizes/diagram.js";
import { LaneChart } from "../lanes/chart.js";

/**
 * @typedef {{id: number, parent: number | null, at: number, length: number}} Branch leaves its parent at the step `at`
 * @typedef {Record<"faults" | "notes" | "violations", number[]>} Marks steps of the current branch
 */

/** @type {Record<keyof Marks | "cursor", Omit<Parameters<LaneChart["event"]>[0], "key" | "u">>} `v` is relative to the lane. */
const MARKS = {
  faults: { v: -4, radius: 1.5, shape: "tick" },
  notes: { v: -5, radius: 2, style: { fill: "mark", stroke: "ink", lineWidth: 0.8 } },
  violations: { v: 0, radius: 6, shape: "diamond", style: { fill: "bad" } },
  cursor: { v: 0, radius: 5, style: { fill: "accent", stroke: "panel", lineWidth: 2 } },
};

/**
 * Sorts the branches so that each follows its parent. Later forks come first, so that no lines cross.
 * @param {Branch[]} branches @param {number | null} parent @returns {Branch[]}
 */
export function inTreeOrder(branches, parent = null) {
  const children = branches.filter((branch) => branch.parent === parent).sort((a, b) => b.at - a.at || a.id - b.id);
  return children.flatMap((child) => [child, ...inTreeOrder(branches, child.id)]);
}

/**
 * Returns a branch and its ancestors, root first. Each ancestor is cut off at the step where its child forks.
 * @param {Branch[]} branches @param {number | null} id @returns {Branch[]}
 */
function ancestry(branches, id, end = Infinity) {
  const branch = branches.find((other) => other.id === id);
  if (!branch) return [];
  return [...ancestry(branches, branch.parent, branch.at), { ...branch, length: Math.min(end, branch.length) }];
}

/**
 * @param {import("../../scene.js").SceneBuilder} scene
 * @param {{branches: Branch[], cursor: {branch: number, index: number, length: number}, marks: Marks,
 *   visible: {from: number, to: number}}} run `branches` are in tree order
 * @returns {(x: number) => number} the step at a position
 */
export function layoutBranches(scene, { branches, cursor, marks, visible }) {
  const bounds = inflate({ x: 0, y: 0, w: scene.width, h: scene.height }, -BRANCHES.padding, 0);
  const pitch = bounds.h / branches.length;
  const scale = bounds.w / Math.max(1, ...branches.map(({ length }) => length));
  const chart = new LaneChart(scene, {
    bounds,
    lanes: branches.map((_, row) => (row + 0.5) * pitch),
    fontSize: TEXT.minSize,
  });
  const current = ancestry(branches, cursor.branch);
  const pointOf = (
    /** @type {number} */ step,
    id = current.find(({ length }) => step <= length)?.id ?? cursor.branch,
  ) => chart.point(bounds.x + step * scale, chart.lanes[branches.findIndex((branch) => branch.id === id)]);
  const pathOf = (/** @type {Branch} */ { id, parent, at, length }) =>
    roundCorners([pointOf(at, parent ?? id), pointOf(at, id), pointOf(length, id)], BRANCHES.cornerRadius);

  if (visible.from > 0 || visible.to < cursor.length) {
    const rect = inflate(boundsOf([pointOf(visible.from), pointOf(visible.to)]), BRANCHES.windowX, BRANCHES.windowY);
    chart.group({ key: "window" }, "window", LAYER.background, () =>
      scene.rect(rect, { fill: "accent", stroke: "accent", opacity: 0.6, fillOpacity: 0.2 }),
    );
  }
  for (const branch of branches) {
    const { x, y } = pointOf(branch.at, branch.id);
    chart.group(
      { key: `branch ${branch.id}`, target: { type: "branch", id: branch.id } },
      "branch",
      LAYER.paths,
      () => {
        scene.path(pathOf(branch), { stroke: "soft", lineWidth: 1.5 });
        // An invisible rectangle extends the click target over the lane.
        scene.rect(chart.band(x, scene.width, y, pitch), {});
      },
    );
  }
  for (const branch of current)
    scene.path(pathOf(branch), { stroke: "accent", lineWidth: branch.id === cursor.branch ? 3 : 2 });
  for (const [role, steps] of Object.entries({ ...marks, cursor: [cursor.index] })) {
    const mark = MARKS[/** @type {keyof typeof MARKS} */ (role)];
    for (const step of new Map(steps.map((it) => [Math.round((it * scale) / BRANCHES.markGap), it])).values()) {
      const { x, y } = pointOf(step);
      chart.event({ ...mark, key: `${role} ${step}`, role, u: x, v: y + mark.v });
    }
  }
  return (x) => Math.round((x - bounds.x) / scale);
}
