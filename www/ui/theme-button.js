// The button that cycles through the themes, on the pages that have no menu.

import { button, icon } from "./components.js";

const THEMES = /** @type {const} */ (["auto", "light", "dark"]);
const ICONS = { auto: "auto", light: "sun", dark: "moon" };

/** @param {import("../run/page.js").Page} page @param {string} label */
export function themeButton(page, label) {
  const next = THEMES[(THEMES.indexOf(page.theme) + 1) % THEMES.length];
  return button(icon(ICONS[page.theme]), () => page.setTheme(next), { look: "plain square", label, title: label });
}
