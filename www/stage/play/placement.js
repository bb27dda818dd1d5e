// Chooses the place of the goals' card, so that the card neither covers the figure nor makes its layout poorer.
// Within one run and one size of the stage, the card only moves down its list of places, so it cannot oscillate.
// The run's first picture decides the figure's room: a later change of it would move the nodes.

import { contains, crossesRect, inflate, overlaps, sum } from "../../drawing/geometry.js";
import { STAGE } from "../../drawing/sizes.js";

/**
 * @import { Rect } from "../../drawing/geometry.js"
 * @import { Scene } from "../../drawing/scene.js"
 * @import { Stage } from "../stage.js"
 * @typedef {NonNullable<Stage["layout"]>} Layout
 */

/**
 * The possible positions of the goals' card for each kind of stage, in order of preference; play.css has a rule for
 * each. In the "corner", the card lies over an empty part of the canvas.
 */
const PLACES = {
  wide: ["corner", "beside", "folded"],
  narrow: ["below", "folded"],
  // An embedded run would grow to make up for any room that the card takes.
  embedded: ["corner", "folded"],
  // The first screen has reserved the room of one row.
  landing: ["folded"],
};
/** From this width of the stage, the moves and the folded card share one row. */
const SINGLE_ROW_WIDTH = 820;
const FIGURE_HEIGHT_MIN = 340;
/** Many nodes need this width for their messages, even if a narrower figure would keep all its texts. */
const CROWDED = { nodes: 7, width: 1200 };
const CLEARANCE = 4;
/** A comparison takes a second layout, so a playing run compares at most this often. */
const COMPARE_EVERY_MS = 500;

/** True if a rectangle hides anything but the plain band of a tier. @param {Rect} rect @param {Scene} scene */
const covers = (rect, { groups, controls }) =>
  controls.some(({ bounds }) => overlaps(rect, bounds)) ||
  groups.some(({ key, role, shapes }) =>
    shapes.some((shape) => {
      if (key === "drag" || (role === "tier" && shape.type === "rect")) return false;
      if (shape.type !== "path") return overlaps(rect, shape);
      return contains(rect, shape.points[0]) || crossesRect(shape.points, rect);
    }),
  );

/** Measures of a layout's quality; more is better in each. @param {Layout} layout */
function qualityOf({ context, isComplete, isFallback }) {
  const { groups, omitted } = context.scene.finish();
  const letters = groups.flatMap(({ shapes }) =>
    shapes.map((shape) => (shape.type === "text" ? shape.text.length : 0)),
  );
  return [isComplete, !isFallback, !context.isNarrow, context.em, context.small, -omitted.length, sum(letters)].map(
    Number,
  );
}

export class CardPlacement {
  /** The present place, followed by the remaining ones. Empty while the card is hidden. @type {string[]} */
  #places = [];
  /** The height that the folded card would give back to the figure. */
  #extraHeight = 0;
  /** @type {unknown} */
  #comparedFrame = null;
  #comparedMs = -Infinity;
  #isStale = true;
  /** The picture for which the place was chosen. @type {Layout["context"] | undefined} */
  #first;

  /** @param {Stage} stage @param {HTMLElement} card */
  constructor(stage, card) {
    this.stage = stage;
    this.card = card;
    const { page, host } = stage;
    this.isEmbedded = host.getRootNode() !== document;
    let width = host.clientWidth;
    const observer = new ResizeObserver(() => {
      // An embedded run grows with its figure, so a new height must not unfold the card again.
      this.#isStale ||= width !== host.clientWidth || !this.isEmbedded;
      [width, this.#comparedFrame] = [host.clientWidth, null];
      page.changed();
    });
    observer.observe(host);
    page.on("open", ({ isSame }) => (this.#isStale ||= !isSame));
    page.on("language", () => (this.#isStale = true));
    page.on("draw", () => this.#settle());
  }

  /** Runs after the stage has drawn and before the browser paints, so a rejected place is never seen. */
  #settle() {
    const { stage, card } = this;
    if (stage.surface.isPrinting) return;
    if (this.#isStale || card.hidden !== (this.#places.length === 0)) this.#restart();
    const context = stage.layout?.context;
    if (this.#first?.figure.arrangement !== context?.figure.arrangement) this.#first = context;
    const keepsRoom = this.#first?.frame !== context?.frame;
    while (this.#places.length > 1 && !this.#fits(keepsRoom)) this.#moveTo(this.#places.slice(keepsRoom ? -1 : 1));
  }

  #restart() {
    const { host, area } = this.stage;
    const kind = host.clientWidth < STAGE.narrowBelow ? "narrow" : "wide";
    this.#isStale = false;
    this.#first = undefined;
    host.classList.toggle("is-narrow", host.clientWidth < SINGLE_ROW_WIDTH);
    host.dataset.goals = "folded";
    const height = area.clientHeight;
    const places = host.matches(".is-landing") ? PLACES.landing : PLACES[this.isEmbedded ? "embedded" : kind];
    this.#moveTo(this.card.hidden ? [] : places);
    this.#extraHeight = Math.max(0, height - area.clientHeight);
  }

  /** @param {string[]} places */
  #moveTo(places) {
    const { host, area, layout } = this.stage;
    [this.#places, this.#comparedFrame, this.#comparedMs] = [places, null, -Infinity];
    host.dataset.goals = places[0] ?? "";
    if (layout?.context.width !== area.clientWidth || layout.context.height !== area.clientHeight) this.stage.render();
  }

  /** @param {boolean} keepsRoom the figure gets the card's room only if it would otherwise lose parts */
  #fits(keepsRoom) {
    const { layout, host, area, surface, source, page } = this.stage;
    const { offsetLeft: x, offsetTop: y, offsetWidth: w, offsetHeight: h } = this.card;
    const [place] = this.#places;
    if ((place === "below" ? FIGURE_HEIGHT_MIN : y + h) > area.clientHeight) return false;
    if (!layout) return true;
    // On a phone, time runs downwards, and lanes with less height are more crowded even if they keep all labels.
    if (place === "below" && layout.context.figure.arrangement === "lanes") return false;
    if (place === "corner") return !surface.scene || !covers(inflate({ x, y, w, h }, CLEARANCE), surface.scene);
    if (layout.context.count >= CROWDED.nodes && area.clientWidth < CROWDED.width) return false;
    if (keepsRoom && layout.isComplete) return true;
    const isRecent = page.playback.playing && performance.now() - this.#comparedMs < COMPARE_EVERY_MS;
    if (isRecent || source.frame === this.#comparedFrame) return true;
    [this.#comparedFrame, this.#comparedMs] = [source.frame, performance.now()];
    const full = this.stage.layOut({ width: host.clientWidth, height: area.clientHeight + this.#extraHeight });
    if (keepsRoom) return !full?.isComplete;
    const quality = qualityOf(layout);
    return !full || qualityOf(full).every((measure, index) => quality[index] >= measure);
  }
}
