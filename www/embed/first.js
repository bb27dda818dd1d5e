// The first thing that a frame does, before anything is painted: its language and colours are as they will
// be, and everything that it will need is on its way at once, where one thing would else ask for the next.

/** A bundle names beside these what they are made of (xtask/bundle.mjs). */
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
// Something else is offered there first.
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
  // The player would delay the poster, and still comes before the core if the element asks for it.
  for (const name of new Set(hasPoster ? FRAME : [...FRAME, ...PLAYER])) ahead("modulepreload", new URL(name, beside));
  ahead("preload", new URL("pkg/consensus_playground_bg.wasm", root));
  if (/^#?v\d+\./.test(location.hash || scenario)) ahead("preload", new URL("pkg/part_link.wasm", root));
  else if (folder) {
    // With a hyphen it is named after a node module, not after a protocol.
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
