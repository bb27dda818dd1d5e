// The store of a schedule: the versions and locks of each row.

import { LAYER } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { SCHEDULE } from "../../sizes/bands.js";
import { focusOf } from "../context.js";
import { addLines, colourOf, fillOf, sideOf } from "./grid.js";

/**
 * @import { Stretch } from "../../../../crates/web/types/types.js"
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
      chart.band(chart.start, chart.start + 2 * sizes.rowNameEm * em, v, grid.rowPitch);
    rows.forEach((v, row) => addLines(grid, box(v), [{ texts: [view.keys[row]], size: em, weight: 700 }]));
  });
  const isSelfEvident = status === "up" && grid.frame.figure.names[0];
  const title = isSelfEvident ? name : `${name} · ${t(status === "up" ? "versions.store" : `node.${status}`)}`;
  scene.group({ key: "node 0", role: "card", target: { type: "node", node: 0 } }, () =>
    addLines(grid, grid.tiles[0], [{ texts: [title, name], colour: "soft" }]),
  );
  if (focusOf(grid, 0).isBlamed)
    chart.group({ key: "violation" }, "violation", LAYER.background, () =>
      scene.rect(store, { stroke: "bad", lineWidth: 2, radius }),
    );
  const isShown = (/** @type {Stretch} */ { key, from, to }) =>
    key < rows.length && (to ?? Infinity) > Math.max(from, grid.hidden);
  view.versions.forEach((version, index) => isShown(version) && addVersion(grid, version, `version ${index}`));
  view.locks.forEach((lock, index) => isShown(lock) && addLock(grid, lock, `lock ${index}`));
}

/** @param {Grid} grid @param {Stretch} version @param {string} key */
function addVersion(grid, { transaction, key: row, text, from, to, state }, key) {
  const { chart, uOf, em, small, t } = grid;
  const { isVertical } = chart;
  // A row that does not exist has no bar.
  if (!text && state === "settled") return;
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
  const maxWidth = box.w - (isVertical ? SCHEDULE.margin : SCHEDULE.gap);
  const size = !grid.isNarrow && grid.measurer.fits(text, { size: em, weight: 700 }, maxWidth) ? em : small;
  const align = isVertical ? "center" : "left";
  const note = t(state === "gone" ? "versions.rolledBack" : "versions.uncommitted");
  const fitsNote =
    !grid.view.statements &&
    box.h > size + small + SCHEDULE.padding &&
    grid.measurer.fits(note, { size: small }, maxWidth);
  /** @type {Line[]} */
  const lines = [{ texts: [text || "∅"], size, weight: 700, align }];
  if (!isCommitted && fitsNote) lines.push({ texts: [note], colour, align });
  chart.group({ key: `${key} text` }, "text", LAYER.labels, () => addLines(grid, box, lines));
}

/**
 * Draws a lock as a bar along the locked row, on the side of the transaction that holds it. In a list of statements all
 * transactions are on one side, so their locks share a gutter.
 * @param {Grid} grid @param {Lock} lock @param {string} key
 */
function addLock(grid, { transaction, key: row, text, from, to, exclusive }, key) {
  const { chart, uOf, small } = grid;
  const style = { fill: colourOf(transaction) };
  const track = grid.view.statements ? grid.sizes.gutter / 4 : 0;
  const v = track
    ? grid.rows[row] - grid.bar / 2 - transaction * track
    : grid.rows[row] + sideOf(transaction) * (grid.bar / 2 + (grid.isNarrow ? 1 : small / 2));
  const [end, thickness] = [uOf(to ?? grid.used + 0.5), (track || 6) * (exclusive ? 1 : 0.5)];
  chart.span({ key, role: "lock", from: uOf(from), to: end, v, thickness, style });
  const isUpgraded = grid.view.locks.some((it) => !exclusive && it.exclusive && it.key === row && it.from === from);
  if (from <= grid.hidden || isUpgraded || (track && grid.isNarrow)) return;
  const disc = chart.event({ key: `${key} start`, layer: LAYER.labels, u: uOf(from), v, radius: 0.65 * small, style });
  chart.group({ key: `${key} text` }, "text", LAYER.labels, () =>
    addLines(grid, disc, [{ texts: [text], colour: "bg", weight: 700 }]),
  );
}
