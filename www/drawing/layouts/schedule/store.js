// The store of a schedule: the versions and locks of each row.

import { LAYER } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { SCHEDULE } from "../../sizes/bands.js";
import { focusOf } from "../context.js";
import { addLines, colourOf, fillOf, sideOf } from "./grid.js";

/**
 * @import { Stretch } from "../../../../src/page/types.js"
 * @import { Grid, Line, Lock } from "./grid.js"
 */

/** @param {Grid} grid @param {import("../../geometry.js").Rect} store */
export function addStore(grid, store) {
  const { scene, chart, view, rows, sizes, em, t } = grid;
  const { name, status } = grid.frame.nodes[0];
  const { radius } = SCHEDULE;
  chart.group({ key: "store" }, "store", LAYER.background, () => {
    scene.rect(store, { fill: "line", opacity: 0.35, radius });
    if (status === "down") scene.rect(store, { stroke: "line", lineWidth: 2, hatched: true });
    const box = (/** @type {number} */ v) =>
      chart.band(chart.start, chart.start + 2 * sizes.rowNameEm * em, v, grid.bar);
    rows.forEach((v, row) => addLines(grid, box(v), [{ texts: [view.keys[row]], size: em, weight: 700 }]));
  });
  const title = `${name} · ${t(status === "up" ? "versions.store" : `node.${status}`)}`;
  scene.group({ key: "node 0", role: "card", target: { type: "node", node: 0 } }, () =>
    addLines(grid, grid.tiles[0], [{ texts: [title, name], colour: "soft" }]),
  );
  if (focusOf(grid, 0).isBlamed)
    chart.group({ key: "violation" }, "violation", LAYER.background, () =>
      scene.rect(store, { stroke: "bad", lineWidth: 2, radius }),
    );
  const isShown = (/** @type {Stretch} */ { key, to }) => key < rows.length && (to ?? Infinity) > grid.hidden;
  view.versions.forEach((version, index) => isShown(version) && addVersion(grid, version, `version ${index}`));
  view.locks.forEach((lock, index) => isShown(lock) && addLock(grid, lock, `lock ${index}`));
}

/** @param {Grid} grid @param {Stretch} version @param {string} key */
function addVersion(grid, { transaction, key: row, text, from, to, state }, key) {
  const { chart, uOf, em, small, isNarrow, t } = grid;
  const span = {
    from: uOf(from) + 1,
    to: (to === null ? grid.end : uOf(to)) - 1,
    v: grid.rows[row],
    thickness: grid.bar,
  };
  const [fill, isCommitted] = [fillOf(transaction), state === "settled"];
  const colour = state === "gone" ? "bad" : "ink";
  if (!isCommitted) chart.span({ key: `${key} backing`, ...span, style: { fill: "panel" } });
  chart.span({
    key,
    role: "version",
    ...span,
    style: isCommitted
      ? { fill, stroke: "soft" }
      : { fill, fillOpacity: 0.55, stroke: colour, lineWidth: 1.5, dash: DASH.dashed },
  });

  // The text ends before the next column, where a line may cross the row.
  const box = chart.band(span.from, Math.min(span.to, uOf(Math.max(from, grid.hidden) + 1)), span.v, grid.bar);
  const maxWidth = box.w - (isNarrow ? SCHEDULE.margin : SCHEDULE.gap);
  const size = !isNarrow && grid.measurer.fits(text, { size: em, weight: 700 }, maxWidth) ? em : small;
  const align = isNarrow ? "center" : "left";
  const note = t(state === "gone" ? "versions.rolledBack" : "versions.uncommitted");
  const fitsNote = box.h > size + small + SCHEDULE.padding && grid.measurer.fits(note, { size: small }, maxWidth);
  /** @type {Line[]} */
  const lines = [{ texts: [text], size, weight: 700, align }];
  if (!isCommitted && fitsNote) lines.push({ texts: [note], colour, align });
  chart.group({ key: `${key} text` }, "text", LAYER.labels, () => addLines(grid, box, lines));
}

/** A bar along the row, on the side of its holder. @param {Grid} grid @param {Lock} lock @param {string} key */
function addLock(grid, { transaction, key: row, text, from, to, exclusive }, key) {
  const { chart, uOf, small } = grid;
  const style = { fill: colourOf(transaction) };
  const v = grid.rows[row] + sideOf(transaction) * (grid.bar / 2 + (grid.isNarrow ? 1 : small / 2));
  const end = uOf(to ?? grid.view.steps.length + 0.5);
  chart.span({ key, role: "lock", from: uOf(from), to: end, v, thickness: exclusive ? 6 : 3, style });
  if (from <= grid.hidden) return;
  const disc = chart.event({ key: `${key} start`, layer: LAYER.labels, u: uOf(from), v, radius: 0.65 * small, style });
  chart.group({ key: `${key} text` }, "text", LAYER.labels, () =>
    addLines(grid, disc, [{ texts: [text], colour: "bg", weight: 700 }]),
  );
}
