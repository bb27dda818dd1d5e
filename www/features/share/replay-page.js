// A replay as one HTML file: the pictures as data, a player of a few lines, and styles. It fetches nothing, needs no
// WebAssembly, and its own policy forbids both, so that it is safe to keep and to pass on.

import { SIZE } from "./replay.js";
import { languageTag } from "../../drawing/framing.js";
import { mix } from "../../drawing/interpolation.js";
import { markupAt, replayPlayer, replayView } from "./replay-player.js";
import { escapeText } from "../../drawing/backends/svg.js";
import { FONT_FAMILY } from "../../drawing/text.js";

/**
 * Serialises a value as JSON for an inline script, escaped so that no text of a scenario can end the script.
 * @param {unknown} value
 */
const asData = (value) =>
  JSON.stringify(value).replace(
    /[<>&\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

/** @param {import("../../lib/theme.js").Colours} colours */
const palette = (colours) =>
  Object.entries(colours)
    .map(([name, colour]) => `--${name}:${colour}`)
    .join(";");

const STYLES = `body{margin:0 auto;max-width:980px;padding:16px;background:var(--bg);color:var(--ink);font:15px/1.5 ${FONT_FAMILY}}
h1{font-size:18px;margin:0}p{margin:0}.quiet{color:var(--soft);font-size:13px;font-variant-numeric:tabular-nums}
svg{display:block;width:100%;height:auto;max-height:max(240px,100vh - 260px);margin:8px 0}#words{min-height:3em;margin:8px 0;overflow-wrap:anywhere}.bad{color:var(--bad)}
.bar{display:flex;flex-wrap:wrap;gap:8px;align-items:center}input{flex:1 1 200px;min-width:0;height:32px;margin:0;accent-color:var(--accent)}
button{font:inherit;min-width:44px;min-height:36px;padding:4px 12px;color:inherit;background:var(--panel);border:1px solid var(--soft);border-radius:6px;cursor:pointer}
@media (pointer:coarse){button,input{min-height:44px}}a{color:var(--accent)}:focus-visible{outline:2px solid var(--accent);outline-offset:2px}
@media print{:root{color-scheme:light}button,input,#words+p{display:none}}`;

/**
 * @param {import("./replay.js").Replay} replay
 * @param {object} options
 * @param {string} options.title
 * @param {string} options.protocol
 * @param {string} options.language
 * @param {string | null} options.link to the same run in the playground
 * @param {{light: import("../../lib/theme.js").Colours, dark: import("../../lib/theme.js").Colours}} options.colours
 * @param {import("./picture.js").Style["t"]} options.t
 */
export function replayPage(replay, { title, protocol, language, link, colours, t }) {
  const labels = {
    play: t("replay.play"),
    pause: t("replay.pause"),
    picture: t("replay.picture"),
  };
  const number = (/** @type {number} */ count) => count.toLocaleString(language);
  const cut =
    replay.from > 0 || replay.to < replay.length
      ? ` · ${t("replay.cut", { from: number(replay.from), to: number(replay.to), length: number(replay.length) })}`
      : "";
  const button = (/** @type {string} */ id, /** @type {string} */ text, /** @type {string} */ label) =>
    `<button type="button" id="${id}"${label ? ` aria-label="${escapeText(label)}"` : ""}>${text}</button>`;
  const open = link === null ? "" : ` · <a href="${escapeText(link)}">${escapeText(t("replay.open"))}</a>`;
  return `<!doctype html>
<html lang="${languageTag(language)}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; img-src data:">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escapeText(title)} · ${escapeText(protocol)}</title>
<link rel="icon" href="data:,">
<style>:root{color-scheme:light dark;${palette(colours.light)}}
@media screen and (prefers-color-scheme:dark){:root{${palette(colours.dark)}}}
${STYLES}</style>
</head>
<body>
<main>
<h1>${escapeText(title)}</h1>
<p class="quiet">${escapeText(protocol)}${escapeText(cut)}${open}</p>
<svg viewBox="0 0 ${SIZE.width} ${SIZE.height}" font-family="${escapeText(FONT_FAMILY)}" stroke-linecap="round" stroke-linejoin="round" role="img"></svg>
<div class="bar">
${button("back", "‹", t("replay.back"))}
${button("play", escapeText(labels.play), "")}
${button("on", "›", t("replay.on"))}
<input type="range" id="at" min="0" max="${replay.steps.length - 1}" value="0" aria-label="${escapeText(t("replay.slider"))}">
<span class="quiet" id="where"></span>
</div>
<p id="words" aria-live="polite"></p>
<p class="quiet">${escapeText(t("replay.keys"))}</p>
</main>
<script>
const { replay, labels } = ${asData({ replay, labels })};
const markupOf = (keyframe, t) => (${markupAt})(replay, keyframe, t, ${mix});
(${replayPlayer})(replay, labels, (${replayView})(replay, labels, markupOf));
</script>
</body>
</html>
`;
}
