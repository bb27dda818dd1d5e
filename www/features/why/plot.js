// The scene of an analysis with a cursor on its step axis, moved by pointer or keys.

import { SvgView } from "../../drawing/backends/svg-view.js";
import { h } from "../../lib/dom.js";

/** @import { WhyColumn, WhyLayout } from "../../drawing/layouts/why/why.js" */

/** @type {Record<string, number | undefined>} */
const MOVES = { ArrowLeft: -1, ArrowRight: 1, PageUp: 10, PageDown: -10, Home: -Infinity, End: Infinity };

/**
 * @param {(column: WhyColumn) => string} describe
 * @param {(step: number) => void} onPick
 */
export function createPlot(describe, onPick) {
  /** @type {WhyLayout | null} */
  let picture = null;
  /** The step under the cursor, and that of the run, to which the cursor returns. */
  let [step, present] = [0, 0];
  const view = new SvgView();
  const [drawing, cursor, tip] = ["drawing", "cursor", "tip"].map((name) => h("div", { class: `why-${name}` }));
  const element = h("div", { class: "why-plot", role: "slider", tabindex: 0, hidden: true }, drawing, cursor, tip);

  /** @param {"x" | "step"} key @param {number} value */
  const nearest = (key, value) =>
    picture?.columns.reduce(
      (best, next) => (Math.abs(next[key] - value) < Math.abs(best[key] - value) ? next : best),
      picture.columns[0],
    );

  /** @param {WhyColumn | undefined} column */
  function mark(column) {
    if (!picture || !column) return;
    const { top, bottom, columns } = picture;
    tip.textContent = describe(column);
    const values = { min: columns[0].step, max: columns.at(-1)?.step, now: column.step, text: tip.textContent };
    for (const [name, value] of Object.entries(values)) element.setAttribute(`aria-value${name}`, String(value));
    cursor.style.cssText = `left: ${column.x}px; top: ${top}px; height: ${bottom - top}px`;
    cursor.classList.toggle("earlier", column !== columns.at(-1));
    const maxLeft = element.clientWidth - tip.offsetWidth - 4;
    tip.style.left = `${Math.max(4, Math.min(maxLeft, column.x - tip.offsetWidth / 2))}px`;
  }

  /** @param {number} wanted */
  const select = (wanted) => mark(nearest("step", (step = wanted)));

  /** @param {MouseEvent} event */
  function point(event) {
    const { x, y } = view.pointOf(event);
    const column = picture && y <= picture.bottom ? nearest("x", x) : undefined;
    element.classList.toggle("pointed", Boolean(column));
    if (column) select(column.step);
    return column;
  }

  element.addEventListener("pointermove", point);
  element.addEventListener("pointerleave", () => select(present));
  element.addEventListener("click", (event) => point(event) && onPick(step));
  element.addEventListener("keydown", (event) => {
    const [column, move, columns] = [nearest("step", step), MOVES[event.key], picture?.columns ?? []];
    if (!column || event.altKey || event.metaKey) return;
    if (move) select(columns[Math.max(0, Math.min(columns.length - 1, columns.indexOf(column) + move))].step);
    else if (event.key === "Enter") onPick(column.step);
    else return;
    event.preventDefault();
  });

  /** @param {WhyLayout} next */
  function show(next) {
    view.show(next.scene);
    if (!picture) drawing.append(view.element);
    picture = next;
    element.hidden = false;
    select(step);
  }

  return { element, show, follow: (/** @type {number} */ index) => select((present = index)) };
}
