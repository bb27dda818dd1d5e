// Reloads a page that began with an outdated or missing file. A page, its entry scripts and its first style sheet keep
// their addresses, so a cache can combine those of different builds. This script is bundled on its own and fits every
// build, because it must run when the page's own script cannot. For that reason it also reports an unsupported browser.

import { startLanguage } from "./i18n/start-language.js";
import { isSupported } from "./lib/browser.js";
import { showUnsupported } from "./lib/unsupported.js";

const WORDS = {
  en: ["A download failed. The playground opens as soon as its files arrive. ", "Try again"],
  zh: ["下载失败。文件到达后，演练场会自动打开。", "重试"],
};
const RELOADS_KEY = "consensus-playground.reloads";
/** A server whose answers differ every time must not cause an endless loop. */
const RELOADS_MAX = 3;
const WAIT_MS = { least: 1000, most: 60_000 };

const scripts = [...document.scripts].filter(({ src }) => src.includes("/pkg/") && src !== import.meta.url);
/**
 * The page's style sheets, except those with a hash in their name. Those may still be loading, and the script that
 * added them reports a failure.
 */
const sheets = [...document.querySelectorAll("link")].filter(({ href }) => /\/pkg\/[^.]*\.css$/.test(href));
const timings = () => /** @type {PerformanceResourceTiming[]} */ (performance.getEntries());

/** @param {string[]} addresses @param {RequestCache} cache */
async function contentOf(addresses, cache) {
  const texts = addresses.map(async (address) => {
    const answer = await fetch(address, { cache });
    return answer.ok ? answer.text() : null;
  });
  return Promise.all(texts.map((text) => text.catch(() => null)));
}

/**
 * True if the server has all these files, and the content of at least one differs from `before`.
 * @param {string[]} addresses @param {unknown[]} before
 */
async function differ(addresses, before) {
  const now = await contentOf(addresses, "no-cache");
  return !now.includes(null) && now.some((text, index) => text !== before[index]);
}

/** Stores the number of reloads in a row, and returns the former number. @param {number} count */
function exchangeReloads(count) {
  try {
    const former = Number(sessionStorage.getItem(RELOADS_KEY));
    if (count) sessionStorage.setItem(RELOADS_KEY, String(count));
    else sessionStorage.removeItem(RELOADS_KEY);
    return former;
  } catch {
    // Without storage only the first reload can be counted.
    return timings().some((timing) => "type" in timing && timing.type === "reload") ? RELOADS_MAX : 0;
  }
}

function reportFailure() {
  const [text, again] = WORDS[startLanguage()];
  const notice = document.createElement("p");
  notice.setAttribute("role", "alert");
  const button = Object.assign(document.createElement("button"), { className: "edge", textContent: again });
  button.addEventListener("click", () => location.reload());
  notice.style.cssText = "position:fixed;inset:0 0 auto;z-index:99;margin:0;padding:16px;background:Canvas";
  notice.append(text, button);
  document.body.append(notice);
}

async function refresh() {
  const reloads = exchangeReloads(0);
  const isWhole = await Promise.all(scripts.map(({ type, src }) => type === "module" && import(src))).then(
    () => sheets.every(({ sheet }) => sheet),
    () => false,
  );
  const page = performance.getEntriesByType("navigation")[0]?.name ?? location.href;
  const own = [page, ...scripts.map(({ src }) => src), ...sheets.map(({ href }) => href)];
  if (isWhole) {
    // Only what came from the cache unchecked can be outdated, so a first visit costs no request.
    const cached = own.filter((address) =>
      timings().some(({ name, transferSize, decodedBodySize }) => name === address && !transferSize && decodedBodySize),
    );
    if (!(await differ(cached, await contentOf(cached, "force-cache")))) return;
  } else await awaitFiles(page, own);
  if (reloads >= RELOADS_MAX) return;
  exchangeReloads(reloads + 1);
  location.reload();
}

/**
 * Polls the server, with growing delays, until it has changed files: that is, until a deployment or an outage has
 * ended.
 * @param {string} page @param {string[]} own
 */
async function awaitFiles(page, own) {
  const chunks = timings().flatMap(({ name }) => (/\/pkg\/.*\.js$/.test(name) ? name : []));
  // A new page no longer needs the old scripts, nor a new script the old chunks.
  const groups = [[page], own, [...new Set(chunks)]];
  const before = await Promise.all(groups.map((group) => contentOf(group, "force-cache")));
  for (let waitMs = WAIT_MS.least; ; waitMs = Math.min(WAIT_MS.most, waitMs * 1.5)) {
    if ((await Promise.all(groups.map((group, index) => differ(group, before[index])))).includes(true)) return;
    if (waitMs === WAIT_MS.least) reportFailure();
    await new Promise((resolve) => setTimeout(resolve, waitMs));
  }
}

if (isSupported()) void refresh();
// In a frame, the element reports it.
else if (!document.querySelector("consensus-playground")) showUnsupported(startLanguage());
