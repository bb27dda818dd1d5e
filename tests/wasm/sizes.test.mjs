// The size of the package's types. What a page fetches has a budget for each route (tests/browser/budget.test.mjs).
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const PKG = new URL("../../pkg/", import.meta.url);

test("the declarations have at most 150 KB", () => {
  const bytes = readFileSync(new URL("consensus_playground.d.ts", PKG)).length;
  assert.ok(bytes <= 150_000, `pkg/consensus_playground.d.ts has ${bytes} bytes; is it indented ever deeper?`);
});
