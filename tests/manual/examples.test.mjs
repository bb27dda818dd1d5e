// The manual's JavaScript that needs a browser. tests/packaging/ runs that for bundlers.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { SCENARIO, framed, useHost, visit } from "../browser/host.mjs";
import { browser } from "../browser/lib.mjs";
import { fileServer } from "../browser/servers.mjs";
import { blockWith, firstLogOf } from "./code-blocks.mjs";

useHost();

test("a host's listener starts a frame's run when it is ready", async () => {
  const { code } = blockWith("docs/embed-reference.md", "js", "addEventListener");
  const notePlaying = "addEventListener('message', ({ data }) => (globalThis.hasPlayed ||= data.state?.playing));";
  const body = `${framed(`?scenario=${SCENARIO}`)}<script>${code}${notePlaying}</script>`;
  const { page, calm } = await visit("listener", body, { script: "" });
  await page.waitForFunction(() => globalThis.hasPlayed);
  calm();
  await page.close();
});

test("a page without a bundler loads the core", async (context) => {
  const folder = mkdtempSync(join(tmpdir(), "playground-core-"));
  context.after(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(resolve("."), join(folder, "node_modules/consensus-playground"), "junction");
  const importMap = blockWith("docs/npm-api.md", "html", "importmap").code;
  const { code, printed } = blockWith("docs/npm-api.md", "js", "await load(");
  writeFileSync(join(folder, "index.html"), `<!doctype html>${importMap}<script type="module">${code}</script>`);
  const { address, stop } = await fileServer(folder);
  context.after(stop);
  assert.equal(await firstLogOf(browser, address), printed.trim());
});
