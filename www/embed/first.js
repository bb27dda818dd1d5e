// The first script of the iframe page, run before the first paint. It sets the language and colour scheme, and preloads
// the files that the page will need, which would otherwise be requested one after another.

/** The scripts to preload. The bundler adds the chunks that they import to these lists (xtask/bundle.mjs). */
const FRAME = ["frame.js"];
const PLAYER = ["player.js"];

const { documentElement: html, head } = document;
const query = new URLSearchParams(location.search);
const beside = /** @type {HTMLScriptElement} */ (document.currentScript).src;
const theme = query.get("theme") ?? "";
if (theme === "light" || theme === "dark") html.style.colorScheme = theme;
const language = [query.get("lang") ?? "", ...navigator.languages]
  .map((tag) => tag.slice(0, 2).toLowerCase())
  .find((short) => short === "en" || short === "zh");
html.lang = language === "zh" ? "zh-Hans" : "en";
// These options show a poster or a button first, so nothing is preloaded.
if (query.has("poster") || query.get("loading") === "click") html.dataset.offers = "";
else {
  // The root is above this file's folder; a bundle has it one higher.
  const root = new URL("../", beside);
  const scenario = query.get("scenario") ?? "";
  const [, folder] = /^([\w-]+)\/[\w-]+$/.exec(scenario) ?? [];
  const { posters, query: version = "" } = Reflect.get(globalThis, "$build") ?? {};
  // The same address as in lib/poster-file.js.
  const poster = `${posters}${scenario}.${language ?? "en"}.embed-${innerWidth < 640 ? "narrow" : "wide"}.svg${version}`;
  const hasPoster = posters && folder && !query.has("view");
  if (hasPoster) ahead("preload", new URL(poster, beside));
  // Preloading the player would delay the poster. It still arrives before the core when the element requests it.
  for (const name of new Set(hasPoster ? FRAME : [...FRAME, ...PLAYER])) ahead("modulepreload", new URL(name, beside));
  ahead("preload", new URL("pkg/consensus_playground_bg.wasm", root));
  if (/^#?v\d+\./.test(location.hash || scenario)) ahead("preload", new URL("pkg/part_link.wasm", root));
  else if (folder) {
    // A folder with a hyphen is named after a node module, not a protocol, so it has no protocol file to preload.
    if (!folder.includes("-")) ahead("preload", new URL(`pkg/protocol_${folder}.wasm`, root));
    ahead("preload", new URL(`scenarios/${scenario}.txt${version}`, root));
  }
}

/**
 * @param {string} how
 * @param {URL} what
 */
function ahead(how, { href }) {
  const link = document.createElement("link");
  link.rel = how;
  link.href = href;
  link.crossOrigin = "";
  if (how === "preload") link.as = "fetch";
  head.append(link);
}
