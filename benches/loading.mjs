// The time until the first picture on a slow network, for seven routes: `node benches/loading.mjs [CHECKOUT…]`.
// Each checkout (by default this one) is served as a static host would: gzip, HTTP/2. It needs `openssl`.
//   --route TEXT   only the routes whose name contains it
//   --files        lists the requests on standard error
// Prints a line of JSON for each figure. CHROMIUM_PATH names the browser.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createSecureServer } from "node:http2";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";
import { chromium } from "playwright-core";
import { ROUTES, watchForPicture } from "../tests/browser/first-picture.mjs";
import { print } from "./figures.mjs";

/** @typedef {{path: string, startMs: number, endMs: number, bytes: number}} Request */

const NETWORK = { offline: false, latency: 400, downloadThroughput: 400_000 / 8, uploadThroughput: 400_000 / 8 };
/** @type {Record<string, string>} */
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".wasm": "application/wasm" };

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { route: { type: "string", default: "" }, files: { type: "boolean" } },
});
const checkouts = positionals.length > 0 ? positionals : [fileURLToPath(new URL("../", import.meta.url))];
// Browsers speak HTTP/2 only over TLS.
const pem = execFileSync("openssl", "req -x509 -newkey rsa:2048 -nodes -keyout - -subj /CN=localhost".split(" "), {
  stdio: "pipe",
});

const browser = await chromium.launch({ executablePath: process.env.CHROMIUM_PATH });
try {
  for (const [name, address] of Object.entries(ROUTES).filter(([route]) => route.includes(values.route))) {
    for (const checkout of checkouts) {
      const server = await serve(checkout);
      const visit = await measure(`https://127.0.0.1:${server.address().port}/${address}`).finally(() =>
        server.close(),
      );
      report(checkouts.length > 1 ? `${name} (${checkout})` : name, visit);
    }
  }
} finally {
  await browser.close();
}

/** @param {string} folder */
async function serve(folder) {
  const server = createSecureServer({ key: pem, cert: pem }, ({ url }, response) => {
    const path = join(folder, new URL(url, "https://localhost").pathname.replace(/\/$/, "/index.html"));
    if (!existsSync(path)) return void response.writeHead(404).end();
    response.writeHead(200, { "content-type": TYPES[extname(path)] ?? "text/plain", "content-encoding": "gzip" });
    response.end(gzipSync(readFileSync(path)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return server;
}

/** Visits an address with an empty cache. @param {string} address */
async function measure(address) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, ignoreHTTPSErrors: true });
  const session = await page.context().newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", NETWORK);
  await page.addInitScript(watchForPicture);
  await page.goto(address, { waitUntil: "commit" });
  await page.waitForFunction(() => globalThis.firstPictureMs, null, { timeout: 120_000, polling: 200 });
  const visit = await page.evaluate(() => ({
    pictureMs: globalThis.firstPictureMs,
    requests: ["navigation", "resource"]
      .flatMap((type) => performance.getEntriesByType(type))
      .filter(({ responseEnd }) => responseEnd <= globalThis.firstPictureMs)
      .map((entry) => ({
        path: new URL(entry.name).pathname,
        startMs: entry.startTime,
        endMs: entry.responseEnd,
        bytes: entry.encodedBodySize,
      })),
  }));
  await page.close();
  return visit;
}

/** The length of the longest chain of requests that do not overlap. @param {Request[]} requests */
function depthOf(requests) {
  let [depth, lastEndMs] = [0, 0];
  for (const { startMs, endMs } of requests.toSorted((one, other) => one.endMs - other.endMs))
    if (startMs >= lastEndMs) [depth, lastEndMs] = [depth + 1, endMs];
  return depth;
}

/** @param {string} name @param {{pictureMs: number, requests: Request[]}} visit */
function report(name, { pictureMs, requests }) {
  const kilobytes = Math.round(requests.reduce((sum, { bytes }) => sum + bytes, 0) / 1000);
  const note = `400 kbit/s, 400 ms; ${requests.length} requests, depth ${depthOf(requests)}, ${kilobytes} KB`;
  print(`slow network: ${name}`, Math.round(pictureMs / 100) / 10, "s", note);
  for (const { path, startMs, endMs, bytes } of values.files ? requests : [])
    console.error(`${Math.round(startMs)}\t${Math.round(endMs)} ms\t${bytes} B\t${path}`);
}
