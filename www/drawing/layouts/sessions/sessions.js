// The arrangement "sessions": the isolation levels, the statements of several connections, and their locks.

import { fetchPart } from "../../../core/engine.js";
import { addWords } from "../../../i18n/i18n.js";
import english from "../../../locale/en.sessions.js";
import { clamp } from "../../geometry.js";
import { createContext } from "../context.js";
import { addTables, addWaits } from "./aside.js";
import { addFooter, everyOrder, measureFooter } from "./footer.js";
import { addLevels, levelsHeight } from "./levels.js";
import { addLocks, locksHeight } from "./locks.js";
import { addStatements, measureList } from "./statements.js";
import { SIZES } from "./style.js";

/** @import { Data, Sheet } from "./style.js" */

addWords(english, () => import("../../../locale/zh.sessions.js"));

/** The number of lines of the lock diagram that get space before further statements do. */
const LOCK_LINES = { wide: 2, narrow: 1 };
/**
 * The minimum height of the box below the statements on a wide and on a narrow stage, and its maximum height, in em.
 */
const LOWER_EM = { wide: 10, narrow: 6, max: 19 };
/** The minimum height of the list of statements when not all of them fit, in em. */
const LIST_MIN_EM = 8;
/** The maximum number of statements for which an embedded figure grows in height. */
const GROWN_ROWS_MAX = 14;
/** @type {Partial<Record<Data["view"]["levels"][number]["mood"], "bad" | "ok">>} */
const CAPTION_MOODS = { bad: "bad", good: "ok" };

/**
 * Caches the data read from the core for each frame.
 * @type {WeakMap<object, Data>}
 */
const cache = new WeakMap();

/** @param {import("../context.js").Query} query @returns {Data | null} */
function query({ playground, frame, mustYield }) {
  const view = cache.get(frame)?.view ?? playground.sessions();
  if (!view) return null;
  const data = cache.get(frame) ?? { view, orders: null };
  cache.set(frame, data);
  // Without `mustYield` the picture is drawn only once, so it waits until all orders have been searched.
  do data.orders ??= playground.orders();
  while (!data.orders && !mustYield?.());
  return data;
}

/** @param {Sheet} sheet @param {import("../../geometry.js").Rect} box @param {boolean} isWide */
function addLower(sheet, box, isWide) {
  const { view, small } = sheet;
  if (view.lines.length === 0) return addTables(sheet, box);
  if (!isWide) return addLocks(sheet, box);
  const w = clamp(box.w * 0.28, 15 * small, 22 * small);
  addLocks(sheet, { ...box, w: box.w - w - SIZES.gap });
  (view.waits.length > 0 ? addWaits : addTables)(sheet, { ...box, x: box.x + box.w - w, w });
}

/**
 * Returns the result of trying every order of the statements, for the caption. It takes precedence once the order shown
 * has ended without an anomaly or deadlock, since one correct order says nothing about the others.
 * @param {Sheet} sheet
 */
function verdictOf(sheet) {
  const { text, mood } = everyOrder(sheet);
  const { verdict, isSerial, isDeadlock } = sheet.view;
  return { text, mood: CAPTION_MOODS[mood], leads: verdict !== null && isSerial && !isDeadlock };
}

/**
 * Lays out the figure. It has no space for callouts, so they go to the caption.
 * @param {import("../context.js").Space} space
 */
function layout(space) {
  if (!space.data) return null;
  const { gap, margin } = SIZES;
  const isWide = space.width >= SIZES.wideFrom;
  const w = Math.min(space.width - 2 * margin, Math.max(SIZES.maxWidth, 0.8 * space.width));
  const bounds = { x: (space.width - w) / 2, y: 2, w, h: space.height - 4 };
  const small = Math.max(space.minFontSize, clamp(Math.round(Math.min(w / 68, bounds.h / 38)), 12, SIZES.maxFontSize));
  // The server is not drawn and no faults can be injected into it, so the context has no nodes.
  const context = createContext({ ...space, count: 0 }, { em: small, tiles: [bounds], clients: [] });
  /** @type {Sheet} */
  const sheet = { ...context, ...space.data, small };
  const [list, footer] = [measureList(sheet, w, isWide), measureFooter(sheet, w)];
  const top = levelsHeight(sheet, isWide) + gap;
  const room = bounds.h - top - footer.height - 2 * gap;
  const kind = isWide ? "wide" : "narrow";
  const wanted = Math.max(LOWER_EM[kind] * small, locksHeight(sheet, sheet.view.lines.slice(0, LOCK_LINES[kind])));
  const least = Math.min(list.height, LIST_MIN_EM * small);
  const hasLower = room - wanted >= least;
  const listHeight = Math.max(least, Math.min(list.height, hasLower ? room - wanted : room + gap));
  const lower = hasLower
    ? Math.min(room - listHeight, Math.max(LOWER_EM.max * small, locksHeight(sheet, sheet.view.lines)))
    : 0;
  const lowerY = bounds.y + top + listHeight + gap;
  addLevels(sheet, bounds, isWide);
  addStatements(sheet, list, { ...bounds, y: bounds.y + top, h: listHeight });
  if (hasLower) addLower(sheet, { ...bounds, y: lowerY, h: lower }, isWide);
  addFooter(sheet, footer, { ...bounds, y: lowerY + (hasLower ? lower + gap / 2 : 0) });
  context.isAbridged = !hasLower || (listHeight < list.height && list.rows.length <= GROWN_ROWS_MAX);
  context.verdict = verdictOf(sheet);
  context.scene.placer.reserve(bounds);
  return context;
}

export default { layout, query, prepare: () => fetchPart("sessions") };
