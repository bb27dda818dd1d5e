// What docs/npm-api.md says of the package, tried in the checkout. tests/packaging/ tries the installed package.
import assert from "node:assert/strict";
import { execSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { get } from "node:http";
import { test } from "node:test";
import { isCrateFile } from "../../npm/crate-files.js";
import { startServer } from "../browser/servers.mjs";

const { bin, exports, name, version } = JSON.parse(readFileSync("package.json", "utf8"));
const PAGE = readFileSync("docs/npm-api.md", "utf8");
const node = (...values) => spawnSync(process.execPath, values, { encoding: "utf8" });

test("the page lists every entry point", () => {
  for (const entry of Object.keys(exports)) assert.ok(PAGE.includes(`\`${name}${entry.slice(1)}\``), entry);
});

test("the package has the build and the manual, without the files of their crates", () => {
  const [{ files }] = Object.values(JSON.parse(execSync("npm pack --dry-run --json", { encoding: "utf8" })));
  const paths = files.map(({ path }) => path);
  assert.ok(paths.includes("pkg/node.js") && paths.includes("pkg/manual/index.html"));
  assert.deepEqual(paths.filter(isCrateFile), []);
});

test("npx in a clone serves the site and nothing else, and names a busy port", async (context) => {
  const { address, stop } = await startServer("npx", ["--offline", name, "--port", "0"]);
  context.after(stop);
  for (const [path, type] of [
    ["?scenario=raft/figure-8", "text/html"],
    ["embed/", "text/html"],
    ["pkg/manual/", "text/html"],
    ["pkg/page/main.js", "text/javascript"],
    ["pkg/protocol_raft.wasm", "application/wasm"],
  ]) {
    const { status, headers } = await fetch(address + path, { method: "HEAD" });
    assert.deepEqual([status, headers.get("content-type").split(";")[0]], [200, type], path);
    assert.equal(headers.get("access-control-allow-origin"), "*");
  }
  for (const path of [
    "/Cargo.toml",
    "/.gitignore",
    "/pkg/../Cargo.toml",
    "/pkg/%2e%2e/Cargo.toml",
    "/pkg/Cargo.toml",
    "/pkg/page",
    "/%",
  ]) {
    // `fetch` would tidy the path.
    const response = await new Promise((resolve) => get(address, { path }, resolve));
    assert.equal(response.resume().statusCode, 404, path);
  }
  const moved = await fetch(`${address}pkg/manual?search=a`, { redirect: "manual" });
  assert.deepEqual([moved.status, moved.headers.get("location")], [302, "/pkg/manual/?search=a"]);
  const known = { "if-none-match": (await fetch(`${address}pkg/part_qr.wasm`)).headers.get("etag") };
  assert.equal((await fetch(`${address}pkg/part_qr.wasm`, { headers: known })).status, 304);
  assert.equal((await fetch(`${address}pkg/part_play.wasm`, { headers: known })).status, 200);
  assert.equal((await fetch(address, { method: "POST" })).status, 405);
  const second = node(bin[name], "--port", new URL(address).port);
  assert.equal(second.status, 2);
  assert.match(second.stderr, /port \d+ is in use.*--port 0/);
});

test("the command explains itself, and refuses what it cannot do", () => {
  assert.match(node(bin[name], "--help").stdout, /--port PORT/);
  assert.equal(node(bin[name], "--version").stdout, `${name} ${version}\n`);
  for (const [values, message] of [
    [["--port", "70000"], /expected a number from 0 to 65535/],
    [["--prot"], /--prot[^]*Usage/],
    [["explore", "raft"], /`explore raft` is not a command[^]*native program/],
  ]) {
    const { status, stderr } = node(bin[name], ...values);
    assert.equal(status, 2);
    assert.match(stderr, message);
  }
});
