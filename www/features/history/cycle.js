// A dependency cycle. The core has drawn it; this translates its texts, and bends it into a ring where there is room.

import { h } from "../../lib/dom.js";
import { guard } from "../../ui/html.js";
import { ringOf } from "./cycle-ring.js";

/** @typedef {import("./cycle-ring.js").Point} Point */

const SVG = "http://www.w3.org/2000/svg";
/** In px. A narrower cycle keeps the columns that its style sheet gives it. */
const RING_FROM = 700;
/** The height of a ring in px: what any has, what each card adds, and the most. */
const HEIGHT = { least: 200, card: 70, most: 620 };
/** The length of an arrow's tip in px. */
const TIP = 14;

/** @param {import("../../run/app.js").App} app @param {import("./checker.js").Cycle} cycle */
export const drawCycle = (app, cycle) =>
  guard([cycle, app.language, app.translator], () => {
    const root = h("div");
    // The core escapes all text of the history.
    root.innerHTML = cycle.markup;
    for (const text of root.querySelectorAll("[data-say]")) text.textContent = app.say(text.textContent ?? "");
    const drawn = root.firstElementChild;
    if (drawn instanceof HTMLElement) keepBent(drawn);
    return drawn;
  });

/** Bends a cycle anew whenever its room changes. @param {HTMLElement} cycle */
function keepBent(cycle) {
  let former = "";
  const update = () => {
    if (!cycle.isConnected) return observer.disconnect();
    // Below 861 px the page scrolls as a whole, and the middle is as high as what it holds.
    const middle = matchMedia("(min-width: 861px)").matches ? cycle.closest(".history-middle") : null;
    if (middle) observer.observe(middle);
    const room = { w: cycle.clientWidth, h: Math.min(HEIGHT.most, middle ? middle.clientHeight - 16 : Infinity) };
    if (former !== (former = `${room.w} ${room.h}`)) bend(cycle, room);
    cycle.classList.remove("unmeasured");
  };
  // To change a size while sizes are reported is an error, so it waits for the next frame.
  const observer = new ResizeObserver(() => requestAnimationFrame(update));
  observer.observe(cycle);
  cycle.classList.add("unmeasured");
}

/** @param {HTMLElement} cycle @param {import("./cycle-ring.js").Size} room */
function bend(cycle, room) {
  const all = (/** @type {string} */ selector) => /** @type {HTMLElement[]} */ ([...cycle.querySelectorAll(selector)]);
  const sizeOf = (/** @type {HTMLElement | undefined} */ part) => ({
    w: part?.offsetWidth ?? 0,
    h: part?.offsetHeight ?? 0,
  });
  const [cards, arrows, [name]] = [all(".card"), all(".arrow"), all(".name")];
  // The arrow that leaves a fold may have no words.
  const [signs, labels] = [".sign", "p"].map((selector) =>
    arrows.map((arrow) => /** @type {HTMLElement | null} */ (arrow.querySelector(selector)) ?? undefined),
  );
  for (const line of all("svg")) line.remove();
  const height = Math.min(room.h, HEIGHT.least + HEIGHT.card * cards.length);
  for (const look of room.w < RING_FROM ? [] : ["largest", "large", "small", "terse"]) {
    cycle.dataset.ring = look;
    const sizes = {
      cards: cards.map(sizeOf),
      signs: signs.map(sizeOf),
      labels: labels.map(sizeOf),
      name: sizeOf(name),
    };
    const ring = ringOf(sizes, { w: room.w, h: height });
    if (!ring) continue;
    const boxes = [ring.name, ...ring.cards, ...ring.signs, ...ring.labels];
    [name, ...cards, ...signs, ...labels].forEach((part, index) => {
      const { x, y, w, h: high } = boxes[index];
      part?.style.setProperty("--at", `${Math.round(x - w / 2)}px ${Math.round(y - high / 2)}px`);
    });
    cycle.style.setProperty("--height", `${height}px`);
    arrows.forEach((arrow, index) => arrow.prepend(lineOf(ring.arrows[index])));
    return;
  }
  delete cycle.dataset.ring;
}

/** An arrow's line and its tip. @param {Point[]} points */
function lineOf(points) {
  const end = points[points.length - 1];
  const shaft = points.filter(({ x, y }) => Math.hypot(end.x - x, end.y - y) > TIP / 2);
  const base = shaft.at(-1) ?? points[0];
  const angle = Math.atan2(end.y - base.y, end.x - base.x);
  const corners = [-0.45, 0.45].map((turn) => ({
    x: end.x - TIP * Math.cos(angle + turn),
    y: end.y - TIP * Math.sin(angle + turn),
  }));
  const svg = document.createElementNS(SVG, "svg");
  svg.setAttribute("aria-hidden", "true");
  for (const [tag, some] of Object.entries({ polyline: shaft, polygon: [end, ...corners] }))
    svg
      .appendChild(document.createElementNS(SVG, tag))
      .setAttribute("points", some.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(" "));
  return svg;
}
