// The time from opening the panel of designs to its last cell, with the fetching of its code. Prints a line of JSON for
// each figure. PLAYGROUND_BINARY names the server and makes the links, CHROMIUM_PATH names the browser.
import { execFileSync } from "node:child_process";
import { chromium } from "playwright-core";
import { print } from "./figures.mjs";
import { serve } from "./server.mjs";

const INPUTS = [
  "examples/cache.py",
  "written/lease-designs",
  "raft/which-reads",
  "two_phase_commit/which-commit-protocol",
  "quorum/which-quorums",
  "primary_backup/which-replication",
];

/** Runs in the page. @returns {Promise<number>} milliseconds */
function timeTable() {
  return new Promise((resolve) => {
    const began = performance.now();
    new MutationObserver(() => {
      if (document.querySelector("#panel-designs[data-state=done]")) resolve(performance.now() - began);
    }).observe(document, { subtree: true, attributes: true });
    document.querySelector("#designs[aria-expanded=false]")?.click();
  });
}

const { server, address } = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM_PATH });
try {
  for (const input of INPUTS) {
    const link = execFileSync(process.env.PLAYGROUND_BINARY, ["link", input], { encoding: "utf8" }).trim();
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    await page.goto(`${address}?lang=en${link}`);
    // Checked at every frame, since a panel that opens by itself is already searching.
    await page.waitForFunction(() => document.querySelector("#designs")?.checkVisibility());
    print(`${input}: table of designs`, await page.evaluate(timeTable), "ms", "");
    await page.close();
  }
} finally {
  await browser.close();
  server.kill();
}
