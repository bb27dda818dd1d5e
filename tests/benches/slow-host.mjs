// A static host behind a slow line: HTTP/2, gzip and caching as on GitHub Pages. The server throttles, because the
// browser's own throttling of a page does not reach its service worker.
import { execFileSync } from "node:child_process";
import { X509Certificate, createHash } from "node:crypto";
import { once } from "node:events";
import { readFileSync, statSync } from "node:fs";
import { createSecureServer } from "node:http2";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";

/** @typedef {{path: string, startMs: number, endMs: number, bytes: number}} Request times are `Date.now()` */

export const LINE = "400 kbit/s, 400 ms";
const [BYTES_PER_MS, LATENCY_MS, PACKET_BYTES, TICK_MS] = [50, 400, 500, 10];
/** @type {Record<string, string>} */
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".wasm": "application/wasm" };

// Browsers speak HTTP/2 only over TLS.
const pem = execFileSync("openssl", "req -x509 -newkey rsa:2048 -nodes -keyout - -subj /CN=localhost".split(" "), {
  stdio: "pipe",
});
const publicKey = new X509Certificate(pem).publicKey.export({ type: "spki", format: "der" });
/** Chromium caches nothing, and starts no service worker, where it only ignores a certificate's error. */
export const TRUST = `--ignore-certificate-errors-spki-list=${createHash("sha256").update(publicKey).digest("base64")}`;

/** @param {string} folder */
export async function slowHost(folder) {
  /** The responses take turns, a packet each. @type {{rest: Buffer, response: import("node:http2").Http2ServerResponse, request: Request}[]} */
  const sending = [];
  const host = { requests: /** @type {Request[]} */ ([]), isSlow: true, address: "", close() {} };
  let sentUntilMs = 0;
  const timer = setInterval(() => {
    if (sending.length === 0 || !host.isSlow) sentUntilMs = Date.now();
    for (let next; (!host.isSlow || sentUntilMs < Date.now()) && (next = sending.shift());) {
      const packet = next.rest.subarray(0, host.isSlow ? PACKET_BYTES : undefined);
      next.rest = next.rest.subarray(packet.length);
      sentUntilMs += packet.length / BYTES_PER_MS;
      next.response.write(packet);
      if (next.rest.length > 0) sending.push(next);
      else next.response.end(() => (next.request.endMs = Date.now()));
    }
  }, TICK_MS);
  const server = createSecureServer({ key: pem, cert: pem }, ({ url, headers }, response) => {
    const { pathname } = new URL(url, "https://localhost");
    const path = join(folder, pathname.replace(/\/$/, "/index.html"));
    const status = !statSync(path, { throwIfNoEntry: false })?.isFile() ? 404 : headers["if-none-match"] ? 304 : 200;
    const rest = status === 200 ? gzipSync(readFileSync(path)) : Buffer.alloc(0);
    const request = { path: pathname, startMs: Date.now(), endMs: Infinity, bytes: rest.length };
    host.requests.push(request);
    const answer = () => {
      const fields = { "content-type": TYPES[extname(path)] ?? "text/plain", "content-encoding": "gzip" };
      response.writeHead(status, { ...(status === 200 && fields), "cache-control": "max-age=600", etag: '"1"' });
      if (rest.length > 0) sending.push({ rest, response, request });
      else response.end(() => (request.endMs = Date.now()));
    };
    response.on("error", () => {});
    setTimeout(answer, host.isSlow ? LATENCY_MS : 0);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  host.address = `https://127.0.0.1:${Object(server.address()).port}/`;
  host.close = () => {
    clearInterval(timer);
    server.close();
  };
  return host;
}
