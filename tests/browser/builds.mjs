// Builds as files in memory, and a server that switches between them. The browser's own cache is under test, so no
// test that uses these may intercept requests: that turns the cache off.
import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";

/** @typedef {Map<string, Buffer>} Build files by their paths */

const HOSTED = "index.html compare.html consistency.html programs.html embed pkg scenarios".split(" ");
/** The releases served these folders from the top, too. */
const FORMERLY_HOSTED = ["course", "words"];
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".wasm": "application/wasm" };

/** @param {string} folder @param {string[]} [entries] the files and folders to read @returns {Build} */
export function readBuild(folder, entries = HOSTED) {
  const below = (path) =>
    statSync(join(folder, path)).isFile()
      ? [path]
      : readdirSync(join(folder, path)).flatMap((name) => below(`${path}/${name}`));
  const paths = entries.flatMap(below).filter((path) => !path.startsWith("pkg/manual/"));
  return new Map(paths.map((path) => [path, readFileSync(join(folder, path))]));
}

/** The build that a function writes into a folder. @param {(folder: string) => void} write */
export function writtenBuild(write) {
  const folder = mkdtempSync(join(tmpdir(), "playground-build-"));
  try {
    write(folder);
    return readBuild(folder, readdirSync(folder));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export const hasCommit = (commit) => spawnSync("git", ["cat-file", "-e", `${commit}^{tree}`]).status === 0;

export const buildOfCommit = (commit) =>
  writtenBuild((folder) => {
    execFileSync("git", ["archive", "--output", join(folder, "build.tar"), commit, ...HOSTED, ...FORMERLY_HOSTED]);
    execFileSync("tar", ["-xf", "build.tar"], { cwd: folder });
    rmSync(join(folder, "build.tar"));
  });

/**
 * A build in which every hash differs, without minutes of compiling. Its pages, scripts, styles and scenarios carry a
 * mark that tests can see.
 * @param {Build} build
 * @returns {Build}
 */
export function successor(build) {
  const hashes = [...build].flatMap(([path, content]) =>
    path.endsWith("/build.txt") ? String(content).trim() : (/\/([\da-f]{8})\./.exec(path)?.[1] ?? []),
  );
  const pattern = new RegExp(`${hashes.join("|")}|(?<=build_)[\\da-f]{25}`, "g");
  const renamed = (text) => text.replace(pattern, (hash) => [...hash].toReversed().join(""));
  const marks = {
    ".html": (text) => text.replace("<html", "<html data-next"),
    ".css": (text) => `${text}:root{--next:1}`,
    ".js": (text) => `globalThis.isNext=true;${text}`,
    ".txt": (text) => text.replace(/^title /m, "title Next: "),
  };
  return new Map(
    [...build].map(([path, content]) => {
      const mark = (!path.endsWith("refresh.js") && marks[extname(path)]) || String;
      return [renamed(path), Buffer.from(mark(renamed(content.toString("latin1"))), "latin1")];
    }),
  );
}

/**
 * A static host that ignores queries. Tests assign `build`; `cacheControl` and `statusOf` are functions of a path.
 * `/host.html?SCRIPT&SCENARIO` is somebody's page with an element.
 * @param {Build} build
 */
export async function staticHost(build) {
  const host = { build, cacheControl: () => "max-age=600", statusOf: () => 200, requests: [] };
  const server = createServer((request, response) => {
    const { pathname, search } = new URL(request.url, "http://127.0.0.1");
    const path = pathname.replace(/\/$/, "/index.html").slice(1);
    host.requests.push(path);
    const content = path === "host.html" ? hostPage(...search.slice(1).split("&")) : host.build.get(path);
    const status = content ? host.statusOf(path) : 404;
    if (status !== 200) return response.writeHead(status).end();
    const etag = `"${createHash("sha1").update(content).digest("hex")}"`;
    const type = TYPES[extname(path)] ?? "text/plain";
    const headers = { etag, "content-type": type, "cache-control": host.cacheControl(path) };
    return response.writeHead(request.headers["if-none-match"] === etag ? 304 : 200, headers).end(content);
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  const stop = () => server.close().closeAllConnections();
  return Object.assign(host, { address: `http://127.0.0.1:${server.address().port}/`, stop });
}

const hostPage = (script, scenario) => `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">
<consensus-playground scenario="${scenario}"></consensus-playground><script type="module" src="${script}"></script>`;
