// The layouts that are loaded on demand, by arrangement. The circle is always loaded.

import { loadParts } from "../parts/index.js";

// Each layout is a default export, because a namespace import would add the bundler's helpers to the first load.
/** @type {Partial<Record<string, () => Promise<{default: import("./context.js").Layout}>>>} */
export const LAZY_LAYOUTS = {
  dots: () => import("./dots.js"),
  tiers: () => import("./tiers.js"),
  rows: () => import("./rows/rows.js"),
  line: () => import("./line/line.js"),
  panel: () => import("./panel/panel.js"),
  lanes: () => import("./space-time/space-time.js"),
  sites: () => import("./sites/sites.js"),
  sessions: () => import("./sessions/sessions.js"),
  versions: () => import("./schedule/schedule.js"),
};

/**
 * The layouts that have finished loading, by arrangement.
 * @type {Partial<Record<string, import("./context.js").Layout>>}
 */
export const loadedLayouts = {};

/** @param {string} arrangement */
export async function loadLayout(arrangement) {
  loadedLayouts[arrangement] ??= (await LAZY_LAYOUTS[arrangement]?.())?.default;
}

/** Loads all layouts and parts, for callers that must then draw any step synchronously. */
export const loadAllLayouts = () => Promise.all([loadParts(), ...Object.keys(LAZY_LAYOUTS).map(loadLayout)]);
