// The manual's JavaScript, as far as it runs without a browser.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { blocksOf } from "../manual/code-blocks.mjs";

const JAVASCRIPT = "js|mjs|javascript|ts|typescript";
const SCRIPTS = ["docs/npm-api.md", "npm/README.md"];
/** Pages with lines for a site's configuration, and the example that tests/docs/ builds with them. */
const CONFIGURATIONS = {
  "docs/embedding.md": "examples/vitepress/.vitepress/config.mjs",
  "docs/hosts.md": "examples/docusaurus/docusaurus.config.js",
};
/** tests/manual/examples.test.mjs runs it. */
const IN_BROWSER = "docs/embed-reference.md";

test("the scripts of the npm package run in Node, and print what their page says", () => {
  const examples = SCRIPTS.flatMap((path) => blocksOf(path, JAVASCRIPT));
  assert.ok(examples.filter(({ printed }) => printed).length >= 4);
  for (const { code, printed } of examples) {
    const result = spawnSync(process.execPath, ["--input-type=module", "--eval", code], { encoding: "utf8" });
    assert.deepEqual([result.status, result.stderr], [0, ""], code);
    if (printed) assert.equal(result.stdout, printed);
  }
});

test("the lines for a site's configuration are those of its example", () => {
  for (const [page, example] of Object.entries(CONFIGURATIONS)) {
    const lines = blocksOf(page, JAVASCRIPT).flatMap(({ code }) => code.trim().split("\n"));
    assert.ok(lines.length > 0, page);
    const configuration = readFileSync(example, "utf8").replaceAll("https://playground.example/", "HOST/");
    for (const line of lines) assert.ok(configuration.includes(line), `${example} lacks: ${line}`);
  }
});

test("no other page has JavaScript, which would be untested", () => {
  const pages = readdirSync("docs", { recursive: true }).map((name) => `docs/${name.replaceAll("\\", "/")}`);
  const withScripts = [...pages, "README.md", "npm/README.md"].filter(
    (path) => path.endsWith(".md") && blocksOf(path, JAVASCRIPT).length > 0,
  );
  assert.deepEqual(withScripts.toSorted(), [...SCRIPTS, ...Object.keys(CONFIGURATIONS), IN_BROWSER].toSorted());
});
