// Serves the site as `cargo xtask dist` writes it, below some folder of a server that knows nothing of it.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { after, before } from "node:test";
import { siteFolder } from "./files.mjs";
import { launch } from "./lib.mjs";

export const SITE = siteFolder();
const TYPES = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".wasm": "application/wasm",
  ".json": "application/json",
  ".svg": "image/svg+xml",
  ".txt": "text/plain",
};

/** The files below a folder of the server: files by their paths. @type {Map<string, Map<string, Buffer>>} */
export const sites = new Map();
/** The paths that were asked for, and whether the server refuses all connections. */
export const line = { requests: [], isOff: false };
export let browser, origin, address, present;
let server;

before(async () => {
  assert.ok(existsSync(join(SITE, "sw.js")), `${SITE} holds no site; write it with cargo xtask dist --out ${SITE}`);
  const paths = readdirSync(SITE, { recursive: true }).filter((path) => statSync(join(SITE, path)).isFile());
  // Downloads for people are not served here.
  present = new Map(
    paths
      .filter((path) => !path.startsWith("consensus-playground"))
      .map((path) => [path.replaceAll("\\", "/"), readFileSync(join(SITE, path))]),
  );
  sites.set("/some/where/", present);
  browser = await launch();
  server = createServer((request, response) => {
    if (line.isOff) return request.socket.destroy();
    const { pathname } = new URL(request.url, "http://x");
    line.requests.push(pathname);
    const folder = [...sites.keys()].find((each) => pathname.startsWith(each)) ?? "";
    const path = pathname.slice(folder.length).replace(/(^|\/)$/, "$1index.html");
    const content = sites.get(folder)?.get(path);
    response.writeHead(content ? 200 : 404, {
      "content-type": TYPES[extname(path)] ?? "application/octet-stream",
      "cache-control": "max-age=600",
    });
    response.end(content ?? "");
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  origin = `http://127.0.0.1:${server.address().port}`;
  address = `${origin}/some/where/`;
});
after(async () => {
  await browser?.close();
  server?.closeAllConnections();
  server?.close();
});
