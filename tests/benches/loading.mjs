// First visits to the built site on a slow network: `node tests/benches/loading.mjs [SITE…]`. Each SITE is a folder that
// `cargo xtask dist --out` has written; the default is dist/. It needs `openssl`.
//   --route TEXT   only the routes whose name contains it
//   --files        lists the requests on standard error
// Prints a line of JSON for each figure. CHROMIUM_PATH names the browser.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { chromium } from "playwright-core";
import { ROUTES, watchForPicture } from "../browser/first-picture.mjs";
import { print } from "./figures.mjs";
import { LINE, TRUST, slowHost } from "./slow-host.mjs";

/** @import { Request } from "./slow-host.mjs" */

/** The routes that only a site has, or that differ only in their poster. */
const SITE_ROUTES = {
  "chain replication, its own page": "s/written/chain-head-to-tail/",
  "chain replication, a step without a poster": "?scenario=written/chain-head-to-tail&at=3",
};
/** A visitor watches this long after the run is live, and touches nothing. */
const WATCHED_MS = 30_000;
const UNASKED = "landing page";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { route: { type: "string", default: "" }, files: { type: "boolean" } },
});
const sites = positionals.length > 0 ? positionals : [fileURLToPath(new URL("../dist/", import.meta.url))];
for (const site of sites)
  if (!existsSync(join(site, "sw.js"))) throw new Error(`${site} holds no site; write one with \`cargo xtask dist\``);

const browser = await chromium.launch({ executablePath: process.env.CHROMIUM_PATH, args: [TRUST] });
try {
  for (const [route, address] of Object.entries({ ...ROUTES, ...SITE_ROUTES })) {
    if (!route.includes(values.route)) continue;
    for (const site of sites)
      await visit(sites.length > 1 ? `${route} (${site})` : route, site, address, route === UNASKED);
  }
} finally {
  await browser.close();
}

/** Visits an address with an empty cache. @type {(name: string, site: string, address: string, stays: boolean) => Promise<void>} */
async function visit(name, site, address, stays) {
  const host = await slowHost(site);
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  await page.addInitScript(watchForPicture);
  await page.goto(host.address + address, { waitUntil: "commit" });
  await page.waitForFunction(() => globalThis.firstPictureMs, null, { timeout: 300_000, polling: 200 });
  const [pictureMs, liveMs] = await page.evaluate(() =>
    [globalThis.posterMs ?? globalThis.firstPictureMs, globalThis.firstPictureMs].map(
      (ms) => performance.timeOrigin + ms,
    ),
  );
  const [{ startMs }] = host.requests;
  const seconds = (/** @type {number} */ ms) => Math.round((ms - startMs) / 100) / 10;
  const arrived = host.requests.filter(({ endMs }) => endMs <= liveMs);
  print(`first picture: ${name}`, seconds(pictureMs), "s", LINE);
  print(`live: ${name}`, seconds(liveMs), "s", `${arrived.length} requests, ${kilobytes(arrived)} KB`);
  if (stays) {
    host.isSlow = false;
    await sleep(WATCHED_MS);
    print(`fetched unasked: ${name}`, kilobytes(host.requests), "KB", `${host.requests.length} requests`);
  }
  for (const { path, startMs: fromMs, endMs, bytes } of values.files ? host.requests : [])
    console.error(`${fromMs - startMs}\t${endMs - startMs} ms\t${bytes} B\t${path}`);
  await page.close();
  host.close();
}

/** @param {Request[]} requests */
function kilobytes(requests) {
  return Math.round(requests.reduce((sum, { bytes }) => sum + bytes, 0) / 1000);
}
