// `npx consensus-playground serve`: serves the page and the manual on this machine.

import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname } from "node:path";
import { fail, readArguments } from "./command.js";
import { isCrateFile } from "./crate-files.js";

const ROOT = new URL("../", import.meta.url);
const USAGE = `Serves Consensus Playground and its manual on this machine.

Usage: npx consensus-playground [serve] [--port PORT]

  -p, --port PORT  The port on 127.0.0.1; 0 picks a free one [default: 8080]
  -h, --help       Prints this help`;
/** The site's files. No name begins with a dot, so that nothing else of a clone can be read. */
const SERVED = /^\/(\w+\.html|(embed|pkg|scenarios|q)(\/[\w-][\w.-]*)+)$/;
const TEXT = "text/plain; charset=utf-8";
/** @type {Record<string, string>} */
const TYPES = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": TEXT,
  ".wasm": "application/wasm",
  ".woff2": "font/woff2",
};
const HEADERS = {
  // A sandboxed frame has no origin of its own, and modules are fetched with CORS.
  "access-control-allow-origin": "*",
  "cache-control": "no-cache",
  "content-type": TEXT,
  "x-content-type-options": "nosniff",
};

/** @param {string[]} words */
export function run(words) {
  const { values, positionals } = readArguments(
    words,
    { port: { type: "string", short: "p", default: "8080" } },
    USAGE,
  );
  if (positionals.length > 0) fail(`unexpected argument \`${positionals[0]}\`\n\n${USAGE}`);
  listen(values.port);
}

/** @param {string} port */
function listen(port) {
  if (!/^\d+$/.test(port) || Number(port) > 65535) fail(`--port is \`${port}\`; expected a number from 0 to 65535`);
  const server = createServer(answer);
  server.on("error", (/** @type {NodeJS.ErrnoException} */ { code, message }) => {
    const why = code === "EADDRINUSE" ? "is in use, perhaps by another playground" : `cannot be used (${message})`;
    fail(`port ${port} ${why}; choose another with \`--port\`, or let \`--port 0\` pick one`);
  });
  server.listen(Number(port), "127.0.0.1", () => {
    const address = `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}/`;
    console.log(`Consensus Playground is at ${address} (Ctrl-C stops it)\nIts manual is at ${address}pkg/manual/`);
  });
}

/**
 * Reads a file of the site. Returns null if there is no such file.
 * @param {string} path
 */
async function read(path) {
  const isServed = SERVED.test(path) && !isCrateFile(path.slice(1));
  return isServed ? readFile(new URL(`.${path}`, ROOT)).catch(() => null) : null;
}

/** @type {import("node:http").RequestListener} */
async function answer({ method, url = "/", headers }, response) {
  if (method !== "GET" && method !== "HEAD")
    return response.writeHead(405, { ...HEADERS, allow: "GET, HEAD" }).end("Only GET and HEAD are answered.\n");
  const [requested] = url.split("?");
  const path = requested.replace(/\/$/, "/index.html");
  const content = await read(path);
  // A folder's address is redirected to end in a slash, because the relative links in its page need that.
  if (!content && (await read(`${path}/index.html`)))
    return response.writeHead(302, { ...HEADERS, location: `${path}/${url.slice(path.length)}` }).end();
  if (!content) return response.writeHead(404, HEADERS).end("There is no such file.\n");
  const etag = `"${createHash("sha256").update(content).digest("base64url")}"`;
  const fields = { ...HEADERS, etag, "content-type": TYPES[extname(path)] ?? "application/octet-stream" };
  const known = headers["if-none-match"] ?? "";
  if (known === "*" || known.includes(etag)) return response.writeHead(304, fields).end();
  response.writeHead(200, fields).end(content);
}
