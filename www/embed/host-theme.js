// The theme of the page around an embedded run, light or dark. Colours follow the color-scheme that the page
// declares, by `light-dark()`; only canvases, older browsers and pages that are dark without declaring it need more.

/** From this brightness on a background counts as light; 0 is black, 1 white. */
const LIGHT = 0.4;

/** @type {Set<() => void>} */
const callbacks = new Set();
let asked = false;

/**
 * Calls back whenever the page around may have changed its colours.
 * @param {() => void} callback
 * @returns {() => void} stops it
 */
export function watchHostTheme(callback) {
  callbacks.add(callback);
  watch();
  return () => {
    callbacks.delete(callback);
  };
}

let watched = false;

/** One set of watchers for all elements of a page. */
function watch() {
  if (watched) return;
  watched = true;
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", tell);
  const observer = new MutationObserver(tell);
  for (const element of [document.documentElement, document.body]) observer.observe(element, { attributes: true });
}

function tell() {
  if (asked) return;
  asked = true;
  // After the styles have been worked out, and once for all changes of a frame.
  requestAnimationFrame(() => {
    asked = false;
    for (const callback of callbacks) callback();
  });
}

export const hasLightDark = () => CSS.supports("color", "light-dark(red, red)");

/**
 * The colour scheme to set inside an element, or an empty string if its colours follow the host page by themselves.
 * @param {HTMLElement} element
 * @param {import("../lib/theme.js").Theme} theme
 */
export function schemeOf(element, theme) {
  if (theme !== "auto") return theme;
  return isUndeclaredDark(element) || (!hasLightDark() && usesDarkScheme(element)) ? "dark" : "";
}

/** True on a dark background of a host page that declares no colour scheme. @param {HTMLElement} element */
function isUndeclaredDark(element) {
  if (getComputedStyle(element).colorScheme !== "normal") return false;
  for (let at = element.parentElement; at; at = at.parentElement) {
    const brightness = brightnessOf(getComputedStyle(at).backgroundColor);
    if (brightness !== null) return brightness < LIGHT;
  }
  return false;
}

/** The colour `Canvas` reflects the host's styles, its `meta` element and the system. @param {HTMLElement} element */
function usesDarkScheme(element) {
  const probe = document.createElement("span");
  probe.style.color = "Canvas";
  element.shadowRoot?.append(probe);
  const brightness = brightnessOf(getComputedStyle(probe).color);
  probe.remove();
  return brightness !== null && brightness < LIGHT;
}

/** @param {string} colour as it is computed @returns {number | null} null if it is mostly transparent */
function brightnessOf(colour) {
  const parts = colour.match(/[\d.]+/g)?.map(Number) ?? [];
  const [red, green, blue, alpha = 1] = parts;
  return parts.length < 3 || alpha < 0.5 ? null : (0.3 * red + 0.59 * green + 0.11 * blue) / 255;
}
