// The picture of a recorded history. The core has drawn it; this adds descriptions in the page's language, and the
// keyboard.

import { h } from "../../lib/dom.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./checker.js").Bar} Bar */
/** @typedef {import("./checker.js").Picture} Picture */

/** The number of operations added per animation frame. Laying out thousands at once would block the page. */
const PORTION = 300;

/**
 * @param {App} app @param {Picture} picture
 * @returns {{root: HTMLElement, begin(): void}} `begin` brings what is wrong into sight
 */
export function drawPicture(app, picture) {
  const said = h("p", { class: "quiet said", "aria-live": "polite" }, app.t("consistency.pointAt"));
  const label = app.t("consistency.picture");
  const frame = h("div", { class: "history-picture", tabindex: "0", role: "group", "aria-label": label });
  // The core escapes all text of the history.
  frame.innerHTML = picture.markup;
  frame.querySelector("svg")?.setAttribute("aria-label", label);
  const groups = /** @type {NodeListOf<SVGGElement>} */ (frame.querySelectorAll(".operation"));
  groups.forEach((group, index) => {
    group.dataset.said = describe(app, picture, picture.bars[index]);
    group.setAttribute("aria-label", group.dataset.said);
    // Hiding would not do: Chromium lays out the content of a hidden group.
    if (index >= PORTION) group.remove();
  });
  let attached = PORTION;
  /** @param {number} count of the first operations */
  function attach(count) {
    for (; attached < Math.min(count, groups.length); attached++) groups[attached - 1].after(groups[attached]);
  }
  function attachSoon() {
    if (attached >= groups.length) return;
    requestAnimationFrame(() => {
      attach(attached + PORTION);
      attachSoon();
    });
  }
  attachSoon();
  let pointed = picture.bars.findIndex(({ culprit }) => culprit) - 1;

  /** @param {Event} event */
  const say = (event) => {
    const group = /** @type {Element} */ (event.target).closest?.(".operation");
    if (group instanceof SVGElement) said.textContent = group.dataset.said ?? "";
  };
  for (const type of ["pointerover", "click", "focusin"]) frame.addEventListener(type, say);
  frame.addEventListener("keydown", (event) => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    pointed = Math.max(0, Math.min(picture.bars.length - 1, pointed + step));
    jump(picture.bars[pointed].place);
  });

  /** @param {number} place */
  function jump(place) {
    const index = picture.bars.findIndex((bar) => bar.place === place);
    show(index);
    attach(index + 1);
    groups[index]?.focus({ preventScroll: true });
  }

  /** @param {number} index of a bar */
  function show(index) {
    const { x, y } = groups[index]?.querySelector("rect") ?? {};
    // The style sheet enlarges the picture.
    const zoom = (frame.querySelector("svg")?.getBoundingClientRect().width ?? 0) / picture.width;
    if (!x || !y) return;
    frame.scrollTo({
      left: x.baseVal.value * zoom - frame.clientWidth / 3,
      top: y.baseVal.value * zoom - frame.clientHeight / 2,
    });
  }

  return {
    root: h("div", { class: "history" }, leftOut(app, picture), frame, said),
    begin: () => show(picture.bars.map(({ culprit }) => culprit).lastIndexOf(true)),
  };
}

/** @param {App} app @param {Picture} picture */
function leftOut(app, { left, bars }) {
  if (left.kind === "nothing") return null;
  const words =
    left.kind === "far"
      ? app.t("consistency.far", { count: bars.length, of: left.of, from: left.from })
      : app.t("consistency.otherKeys", { count: bars.length, key: left.key });
  return h("p", { class: "quiet" }, words);
}

/** @param {App} app @param {Picture} picture @param {Bar} bar */
function describe(app, { lanes }, bar) {
  const parts = [`${lanes[bar.lane]}: ${bar.text}`, app.t("consistency.line", { line: bar.line })];
  if (bar.open) parts.push(app.t("consistency.neverReturned"));
  if (bar.number !== null) parts.push(app.t("consistency.number", { number: bar.number }));
  if (bar.culprit) parts.push(app.t("consistency.culprit"));
  return parts.join(" · ");
}
