// The arrangement "versions": the rows of a store over time, between the lanes of two transactions, with the isolation
// levels and the verdict. On a phone, time runs downwards.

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
import { gridOf } from "./grid.js";
import { addStore } from "./store.js";
import { addTransactions } from "./transactions.js";
import { addLevels, addVerdict } from "./verdict.js";

addWords(english, () => import("../../../locale/zh.versions.js"));

/** By frame. @type {WeakMap<object, unknown>} */
const views = new WeakMap();

/** Undefined while the history checker loads, and null without a schedule. @param {import("../context.js").Query} query */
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

/** The chart leaves no space for callouts, so they go to the caption. @param {import("../context.js").Space} space */
function layout(space) {
  const { gap, margin, laneShare, maxLaneEm } = SCHEDULE;
  const bounds = inflate(space.bounds, 0, space.banner ? 0 : space.bounds.y - margin);
  const variant = SCHEDULE.variants.find(({ minWidth, minHeight }) => space.width >= minWidth && bounds.h >= minHeight);
  if (!variant || space.count !== 1 || space.data === null) return null;
  const em = Math.min(variant.em, Math.max(SCHEDULE.variants[2].em, space.fontSizes[0]));
  const levels = { ...bounds, h: variant.levelsHeight };
  const body = { ...bounds, y: bounds.y + levels.h + gap, h: bounds.h - levels.h - gap };
  const [side, foot] = [variant.sideEm * em, variant.footShare * bounds.h];
  const verdict = side
    ? { ...body, x: body.x + body.w - side, w: side }
    : { ...body, y: body.y + body.h - foot, h: foot };
  const plot = side ? { ...body, w: body.w - side - gap } : { ...body, h: body.h - foot - gap };
  const store = space.isNarrow
    ? inflate(plot, -laneShare * plot.w, 0)
    : inflate(plot, 0, -Math.min(maxLaneEm * em, laneShare * plot.h));
  const title = { ...store, w: space.isNarrow ? store.w : SCHEDULE.horizontal.startEm * em, h: SCHEDULE.titleHeight };
  const context = createContext(space, { em, tiles: [title] });
  if (space.data) {
    const grid = gridOf(context, plot, store);
    addLevels(grid, levels, variant.levelRows);
    addStore(grid, store);
    addTransactions(grid);
    addVerdict(grid, verdict, side > 0);
  }
  for (const area of [levels, body]) context.scene.placer.reserve(area);
  addClients(context);
  addMessages(context, createNetwork(context, curvedRouter(context)));
  return context;
}

export default { layout, query };
