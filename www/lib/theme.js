// Light, dark or as the system has it; and the resolved colours for the canvases, which cannot read
// custom properties by themselves.

import { recall, remember } from "./storage.js";

/** @typedef {"auto"|"light"|"dark"} Theme */

export const COLOUR_NAMES = /** @type {const} */ ([
  "bg",
  "panel",
  "line",
  "ink",
  "soft",
  "accent",
  "ok",
  "bad",
  "vote",
  "append",
  "client",
  "control",
  "mark",
  "t1",
  "t2",
  "t3",
  "t4",
  "t5",
  "t6",
  "t7",
]);

/** @typedef {Record<typeof COLOUR_NAMES[number], string>} Colours */

/** @returns {Theme} */
export function startTheme() {
  const asked = new URLSearchParams(location.search).get("theme") ?? recall("theme");
  return asked === "light" || asked === "dark" ? asked : "auto";
}

/** @param {Theme} theme */
export function applyTheme(theme) {
  document.documentElement.style.colorScheme = theme === "auto" ? "light dark" : theme;
  document.documentElement.dataset.theme = theme;
}

/** @param {Theme} theme */
export function keepTheme(theme) {
  remember("theme", theme === "auto" ? null : theme);
  applyTheme(theme);
}

/**
 * Every colour of the style sheet as the browser resolves it now. A custom property itself comes
 * back as it was written (`light-dark(…)`), so a probe element resolves it through `color`.
 * @param {HTMLElement} host where they are to be used
 * @param {string} [scheme] replaces the colour scheme of `host`
 * @returns {Colours}
 */
export function readColours(host = document.body, scheme = "") {
  const probe = document.createElement("span");
  probe.hidden = true;
  probe.style.colorScheme = scheme;
  // Forced-colours mode would give all text one colour, and the probe must report the palette's own colours.
  probe.style.forcedColorAdjust = "none";
  host.append(probe);
  const resolved = /** @type {Colours} */ ({});
  for (const name of COLOUR_NAMES) {
    probe.style.color = `var(--${name})`;
    resolved[name] = getComputedStyle(probe).color;
  }
  probe.remove();
  return resolved;
}

/**
 * Calls back when the system's own theme or colours change.
 * @param {() => void} callback
 */
export function watchSystemTheme(callback) {
  for (const what of ["(prefers-color-scheme: dark)", "(forced-colors: active)"])
    matchMedia(what).addEventListener("change", callback);
}

/** True if the person asked for less movement. */
export function prefersReducedMotion() {
  return matchMedia("(prefers-reduced-motion: reduce)").matches;
}
