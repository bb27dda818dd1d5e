// Reads the palette of one theme from the style sheet, so that saved files have the same colours whatever theme or
// custom colours the user has.

/**
 * @param {string} sheet the rule of the style sheet with the palette, in which each colour is written for both themes
 * @param {"light"|"dark"} theme
 * @returns {import("../../lib/theme.js").Colours}
 */
export function coloursIn(sheet, theme) {
  const found = sheet.matchAll(/--(\w+): ?(?:var\(--cp-\w+, ?)+light-dark\((#\w+), ?(#\w+)\)\)/g);
  return /** @type {any} */ (
    Object.fromEntries([...found].map(([, name, light, dark]) => [name, theme === "dark" ? dark : light]))
  );
}

/**
 * The colours of the page's own style sheets.
 * @param {"light"|"dark"} theme
 */
export function coloursOfPage(theme) {
  // When the unbundled sources are served, the palette is in a style sheet that another one imports.
  const rules = [...document.styleSheets]
    .flatMap((sheet) => [...sheet.cssRules])
    .flatMap((rule) => (rule instanceof CSSImportRule ? [...(rule.styleSheet?.cssRules ?? [])] : rule));
  return coloursIn(
    rules
      .map((rule) => (rule instanceof CSSStyleRule ? rule.cssText : ""))
      .filter((text) => text.includes("--bg"))
      .join("\n"),
    theme,
  );
}
