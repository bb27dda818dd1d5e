// The isolation levels, each with the verdict on the same interleaving. A button on each opens the run at that level.

import { fetchMore } from "../../core/engine.js";
import { h } from "../../lib/dom.js";
import { changeSetup } from "../../run/change-setup.js";
import { paint, roundRect, write } from "../pen.js";
import { signed } from "./verdict.js";

/**
 * @import { VersionsView } from "../../../src/page/types.js"
 * @import { Rect } from "../place.js"
 * @import { Stage } from "../stage.js"
 */

const GAP = 5;

/**
 * @param {import("../pen.js").Context} pen
 * @param {Rect} room
 * @param {VersionsView} view
 * @param {import("../scene.js").Scene} scene
 */
export function drawLevels(pen, room, view, { colours, layout: { narrow, small, em }, stage }) {
  const count = view.levels.length;
  const above = narrow ? Math.ceil(count / 2) : count;
  const rects = view.levels.map(({ text, note, state }, level) => {
    const [row, place, across] = level < above ? [0, level, above] : [1, level - above, count - above];
    const [w, high] = [(room.w + GAP) / across - GAP, narrow ? (room.h - GAP) / 2 : room.h];
    const [x, y] = [room.x + place * (w + GAP), room.y + row * (high + GAP)];
    const isChosen = level === view.level;
    roundRect(pen, x, y, w, high, 8);
    paint(pen, colours.panel, isChosen ? colours.ink : colours.line, isChosen ? 2 : 1);
    roundRect(pen, x, y, w, high / 2, 8);
    paint(pen, isChosen ? colours.ink : null);
    const style = { size: w > 150 ? em : small, align: /** @type {const} */ ("center"), room: w - 4 };
    write(pen, text, x + w / 2, y + high / 4, { ...style, colour: isChosen ? colours.bg : colours.soft });
    const { words, colour } = signed(note, state, colours);
    write(pen, words || "–", x + w / 2, y + 0.74 * high, { ...style, colour, weight: isChosen ? 700 : 400 });
    return { x, y, w, h: high };
  });
  if (stage) showButtons(stage, view, rects);
}

/** @type {WeakMap<Stage, HTMLElement>} */
const hosts = new WeakMap();

/** @param {Stage} stage */
function newHost(stage) {
  const host = h("div", { role: "group" });
  hosts.set(stage, host);
  stage.page.on("layout", () => (stage.layout.place && stage.figure.arrangement === "versions") || host.remove());
  return host;
}

/** @param {Stage} stage @param {number} level */
function openAt(stage, level) {
  // The stages of other pages are only watched, and have no buttons.
  const page = /** @type {import("../../run/run-page.js").RunPage} */ (stage.page);
  fetchMore().then(
    () => changeSetup(page, "level", String(level)),
    (error) => page.reportNotFetched(error),
  );
}

/** @param {Stage} stage @param {VersionsView} view @param {Rect[]} rects */
function showButtons(stage, view, rects) {
  const host = hosts.get(stage) ?? newHost(stage);
  if (stage.watched) return host.remove();
  if (!host.isConnected) stage.overlay.append(host);
  host.ariaLabel = stage.page.t("versions.levels");
  while (host.children.length > rects.length) host.lastChild?.remove();
  rects.forEach((rect, level) => {
    const onclick = (/** @type {Event} */ event) => {
      event.stopPropagation();
      if (button.ariaPressed !== "true") openAt(stage, level);
    };
    const button = /** @type {HTMLElement} */ (
      host.children[level] ?? host.appendChild(h("button", { type: "button", onclick }))
    );
    const [left, top, width, height] = [rect.x, rect.y, rect.w, rect.h].map((px) => `${px}px`);
    const look = { position: "absolute", padding: 0, border: 0, background: "none", cursor: "pointer" };
    Object.assign(button.style, { left, top, width, height, minHeight: 0, pointerEvents: "auto" }, look);
    const { text, note } = view.levels[level];
    button.ariaLabel = note ? `${text}${stage.page.t("page.colon")}${note}` : text;
    button.ariaPressed = String(level === view.level);
  });
}
