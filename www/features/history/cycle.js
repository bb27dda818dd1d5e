// A dependency cycle. The core has drawn it; this translates its texts, and bends it into a ring where there is space.

import { reasonWords } from "../../i18n/reasons.js";
import { arrowhead } from "../../drawing/backends/decorations.js";
import { distance } from "../../drawing/geometry.js";
import { ringOf } from "../../drawing/layouts/cycle.js";
import { CYCLE } from "../../drawing/sizes/diagram.js";
import { h } from "../../lib/dom.js";
import { isNarrow } from "../../lib/narrow.js";
import { guard } from "../../ui/html.js";

/** @import { Point, Size } from "../../drawing/geometry.js" */

const SVG = "http://www.w3.org/2000/svg";
/** In px. A narrower cycle keeps the columns that its style sheet gives it. */
const RING_FROM = 700;
/** The height of a ring in pixels: the base height, the increment per card, and the maximum. */
const HEIGHT = { least: 200, card: 70, most: 620 };

/** @param {import("../../run/app.js").App} app @param {import("./checker.js").Cycle} cycle */
export const drawCycle = (app, cycle) =>
  guard([cycle, app.language, app.translator], () => {
    const root = h("div");
    // The core escapes all text of the history.
    root.innerHTML = cycle.markup;
    root.querySelectorAll("[data-say]").forEach((it, index) => (it.textContent = reasonWords(app, cycle.texts[index])));
    const drawn = root.firstElementChild;
    if (drawn instanceof HTMLElement) keepBent(drawn);
    return drawn;
  });

/**
 * Lays a cycle out again, as a ring if it fits, whenever the space available to it changes.
 * @param {HTMLElement} cycle
 */
function keepBent(cycle) {
  let former = "";
  const update = () => {
    if (!cycle.isConnected) return observer.disconnect();
    // A narrow page scrolls as a whole and its middle pane grows with its content, so that pane sets no height limit.
    const middle = isNarrow() ? null : cycle.closest(".history-middle");
    if (middle) observer.observe(middle);
    const space = { w: cycle.clientWidth, h: Math.min(HEIGHT.most, middle ? middle.clientHeight - 16 : Infinity) };
    if (former !== (former = `${space.w} ${space.h}`)) bend(cycle, space);
    cycle.classList.remove("unmeasured");
  };
  // Changing a size inside a `ResizeObserver` callback is an error, so the update waits for the next frame.
  const observer = new ResizeObserver(() => requestAnimationFrame(update));
  observer.observe(cycle);
  cycle.classList.add("unmeasured");
}

/** @param {HTMLElement} cycle @param {Size} space */
function bend(cycle, space) {
  const all = (/** @type {string} */ selector) => /** @type {HTMLElement[]} */ ([...cycle.querySelectorAll(selector)]);
  const sizeOf = (/** @type {HTMLElement | undefined} */ part) => ({
    w: part?.offsetWidth ?? 0,
    h: part?.offsetHeight ?? 0,
  });
  const [cards, arrows, [name]] = [all(".card"), all(".arrow"), all(".name")];
  // An arrow that leaves a collapsed part of the cycle may have no sign and no label.
  const [signs, labels] = [".sign", "p"].map((selector) =>
    arrows.map((arrow) => /** @type {HTMLElement | null} */ (arrow.querySelector(selector)) ?? undefined),
  );
  for (const line of all("svg")) line.remove();
  const height = Math.min(space.h, HEIGHT.least + HEIGHT.card * cards.length);
  for (const look of space.w < RING_FROM ? [] : ["largest", "large", "small", "terse"]) {
    cycle.dataset.ring = look;
    const sizes = {
      cards: cards.map(sizeOf),
      signs: signs.map(sizeOf),
      labels: labels.map(sizeOf),
      name: sizeOf(name),
    };
    const ring = ringOf(sizes, { w: space.w, h: height });
    if (!ring) continue;
    const boxes = [ring.name, ...ring.cards, ...ring.signs, ...ring.labels];
    [name, ...cards, ...signs, ...labels].forEach((part, index) => {
      const { x, y } = boxes[index];
      part?.style.setProperty("--at", `${Math.round(x)}px ${Math.round(y)}px`);
    });
    cycle.style.setProperty("--height", `${height}px`);
    arrows.forEach((arrow, index) => arrow.prepend(lineOf(ring.arrows[index])));
    return;
  }
  delete cycle.dataset.ring;
}

/** An arrow's line and its tip. @param {Point[]} points */
function lineOf(points) {
  const head = arrowhead({ type: "path", points, lineWidth: CYCLE.lineWidth });
  const shaft = points.filter((point) => distance(point, head[0]) > distance(head[0], head[1]) / 2);
  const svg = document.createElementNS(SVG, "svg");
  svg.setAttribute("aria-hidden", "true");
  for (const [tag, some] of Object.entries({ polyline: shaft, polygon: head }))
    svg
      .appendChild(document.createElementNS(SVG, tag))
      .setAttribute("points", some.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(" "));
  return svg;
}
