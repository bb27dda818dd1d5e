// The time from opening a run with sites to its first table of failures, with the fetching of the table's code, and to
// the final table. Prints a line of JSON for each figure. PLAYGROUND_BINARY names the server, CHROMIUM_PATH the browser.
import { chromium } from "playwright-core";
import { print } from "./figures.mjs";
import { serve } from "./server.mjs";

const SCENARIOS = ["raft/two-data-centres", "raft/three-data-centres", "primary_backup/async-standby"];

/** Runs in the page: notes when each stage is first reached. */
function watch() {
  const stages = { opened: "body.ready", first: ".failure-rows", final: "#failures[data-state=done]" };
  new MutationObserver(() => {
    for (const [name, selector] of Object.entries(stages))
      if (performance.getEntriesByName(name).length === 0 && document.querySelector(selector)) performance.mark(name);
  }).observe(document, { subtree: true, childList: true, attributes: true });
}

const { server, address } = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM_PATH });
try {
  for (const scenario of SCENARIOS) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    await page.addInitScript(watch);
    await page.goto(`${address}?lang=en&scenario=${scenario}`);
    await page.locator("#failures[data-state=done]").waitFor({ timeout: 180_000 });
    for (const stage of ["first", "final"]) {
      const ms = await page.evaluate((end) => performance.measure("table", "opened", end).duration, stage);
      print(`${scenario}: ${stage} table of failures`, ms, "ms", "");
    }
    await page.close();
  }
} finally {
  await browser.close();
  server.kill();
}
