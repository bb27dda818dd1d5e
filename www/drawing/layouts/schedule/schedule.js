// The arrangement "versions": the rows of a store over time, with the isolation levels and the verdict. The store
// stands between the lanes of two transactions, or beside a list of statements. Time runs downwards in such a list, and
// on a phone.

import { fetchPart } from "../../../core/engine.js";
import { addWords, fetchWords } from "../../../i18n/i18n.js";
import english from "../../../locale/en.versions.js";
import { inflate } from "../../geometry.js";
import { addClients } from "../../parts/clients.js";
import { addMessages } from "../../parts/messages.js";
import { createNetwork } from "../../parts/network.js";
import { SCHEDULE } from "../../sizes/bands.js";
import { createContext } from "../context.js";
import { curvedRouter } from "../routes.js";
import { gridOf, statementSizes } from "./grid.js";
import { addStatements } from "./statements.js";
import { addStore } from "./store.js";
import { addTransactions } from "./transactions.js";
import { addLevels, addTableButton, addVerdict } from "./verdict.js";

/**
 * @import { Rect } from "../../geometry.js"
 * @import { View } from "./grid.js"
 */

addWords(english, () => import("../../../locale/zh.versions.js"));

/**
 * Caches the core's view of the schedule for each frame.
 * @type {WeakMap<object, unknown>}
 */
const views = new WeakMap();

/**
 * Reads the schedule's row versions from the core. Returns undefined while the history checker loads, and null if the
 * run has no schedule.
 * @param {import("../context.js").Query} query
 */
function query({ playground, frame, language, fetchCode }) {
  fetchCode?.("checker", () =>
    Promise.all([fetchPart("judge"), fetchWords(/** @type {"en"} */ (language)).catch(() => {})]),
  );
  try {
    if (!views.has(frame)) views.set(frame, playground.versions());
  } catch (error) {
    if (/** @type {{kind?: string}} */ (error)?.kind !== "part") throw error;
  }
  return views.get(frame);
}

/** @param {Rect} plot @param {View | undefined} view @param {number} em @param {boolean} isNarrow */
function storeIn(plot, view, em, isNarrow) {
  const { laneShare, maxLaneEm } = SCHEDULE;
  if (view?.statements) {
    const { rowEm, minStoreEm } = statementSizes(isNarrow);
    const w = Math.min(
      em * Math.max(minStoreEm, rowEm * Math.min(view.keys.length, SCHEDULE.statements.maxRows)),
      plot.w / 2,
    );
    return { ...plot, x: plot.x + plot.w - w, w };
  }
  return isNarrow
    ? inflate(plot, -laneShare * plot.w, 0)
    : inflate(plot, 0, -Math.min(maxLaneEm * em, laneShare * plot.h));
}

/**
 * Lays out the schedule. The chart leaves no space for callouts, so they go to the caption.
 * @param {import("../context.js").Space} space
 */
function layout(space) {
  const { gap, margin } = SCHEDULE;
  const bounds = inflate(space.bounds, 0, space.banner ? 0 : space.bounds.y - margin);
  const variant = SCHEDULE.variants.find(({ minWidth, minHeight }) => space.width >= minWidth && bounds.h >= minHeight);
  if (!variant || space.count !== 1 || space.data === null) return null;
  const em = Math.min(variant.em, Math.max(SCHEDULE.variants[2].em, space.fontSizes[0]));
  const view = /** @type {View | undefined} */ (space.data);
  const familyHeight = view?.families.some(Boolean) ? SCHEDULE.familyHeight : 0;
  const levels = { ...bounds, h: variant.levelsHeight + variant.levelRows * familyHeight };
  const body = { ...bounds, y: bounds.y + levels.h + gap, h: bounds.h - levels.h - gap };
  const [side, foot] = [variant.sideEm * em, variant.footShare * bounds.h];
  const verdict = side
    ? { ...body, x: body.x + body.w - side, w: side }
    : { ...body, y: body.y + body.h - foot, h: foot };
  const plot = side ? { ...body, w: body.w - side - gap } : { ...body, h: body.h - foot - gap };
  const store = storeIn(plot, view, em, space.isNarrow);
  const title = { ...store, w: store.w < plot.w ? store.w : SCHEDULE.horizontal.startEm * em, h: SCHEDULE.titleHeight };
  const context = createContext(space, { em, tiles: [title] });
  if (view) {
    const grid = gridOf(context, plot, store);
    // An embedded run grows to show its statements. A very long run scrolls instead.
    context.isAbridged =
      view.statements !== null && grid.hidden > 0 && grid.used <= SCHEDULE.statements.maxGrownColumns;
    const isBesideLevels = variant.levelRows === 1;
    addLevels(
      grid,
      isBesideLevels ? addTableButton(grid, levels, familyHeight) : levels,
      variant.levelRows,
      familyHeight,
    );
    addStore(grid, store);
    if (view.statements) addStatements(grid, view.statements, { ...plot, w: plot.w - store.w - grid.sizes.gutter });
    else addTransactions(grid);
    addVerdict(grid, isBesideLevels ? verdict : addTableButton(grid, verdict, 0), side > 0);
  }
  for (const area of [levels, body]) context.scene.placer.reserve(area);
  addClients(context);
  addMessages(context, createNetwork(context, curvedRouter(context)));
  return context;
}

export default { layout, query };
