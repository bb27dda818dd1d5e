// Makes a light SVG follow its reader's theme.

import { COLOUR_NAMES } from "../../www/lib/theme.js";

/** @import { Colours } from "../../www/lib/theme.js" */

/** A name that scopes the CSS rules, so that they affect neither other pictures nor a page that inlines the SVG. */
const SCOPE = "cp-auto-theme";

/**
 * The light colours stay in the attributes, for viewers without CSS, and the rules select shapes by them.
 * @param {string} svg a document in the light colours
 * @param {Colours} light
 * @param {Colours} dark
 */
export function withAutoTheme(svg, light, dark) {
  const rules = ["fill", "stroke"].flatMap((paint) =>
    COLOUR_NAMES.filter((name) => svg.includes(` ${paint}="${light[name]}"`)).map(
      (name) => `.${SCOPE} [${paint}="${light[name]}"]{${paint}:${dark[name]}}`,
    ),
  );
  const style = `<style>@media (prefers-color-scheme:dark){${[...new Set(rules)].join("")}}</style>`;
  return svg.replace("</desc>\n", `$&${style}\n<g class="${SCOPE}">\n`).replace(/<\/svg>\n$/, "</g>\n$&");
}
