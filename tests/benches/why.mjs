// The time from a press on "Why did it break?" to the headline, with the fetching of its code, and then from a press on
// "Odds at each step" to the final curves.
// Prints a line of JSON for each figure. PLAYGROUND_BINARY names the server, CHROMIUM_PATH the browser.
import { spawnSync } from "node:child_process";
import { chromium } from "playwright-core";
import { print } from "./figures.mjs";
import { serve } from "./server.mjs";

/** Scenarios with the step of their violation, and sweeps as protocol, rule and seed. */
const RUNS = [
  "paxos/late-accept-without-the-rule 16",
  "raft/figure-8-without-the-rule 79",
  "written/two-masters 130",
  "zab initial-history 4",
  "abd keep-the-higher-tag 8",
  "gossip every-node-is-chosen 7",
  "multi_paxos back-off 6",
];

/** @param {string[]} words */
function queryOf([name, second, seed]) {
  if (!seed) return `&scenario=${name}&at=${second}`;
  const sweep = ["sweep", name, "--without", second, "--seeds", seed, "--json"];
  const { stdout } = spawnSync(String(process.env.PLAYGROUND_BINARY), sweep, { encoding: "utf8" });
  return `#${JSON.parse(stdout).failures[0].link}`;
}

const { server, address } = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM_PATH });
try {
  for (const run of RUNS) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });
    page.setDefaultTimeout(180_000);
    await page.goto(`${address}?lang=en${queryOf(run.split(" "))}`);
    await page.locator("#bar .position").waitFor();
    await page.mouse.move(300, 300);
    await page
      .locator(page.url().includes("#") ? "#name" : "#card")
      .getByRole("button", { name: "Why did it break?" })
      .click();
    const began = performance.now();
    await page.locator("#why h2 b").first().or(page.locator("#why[data-state=done]")).first().waitFor();
    const headlineMs = performance.now() - began;
    await page.locator("#why[data-state=done]").waitFor();
    const asked = performance.now();
    await page.getByRole("button", { name: "Odds at each step" }).click();
    await page.locator(".why-drawing").getByText("a sample, not a proof").waitFor();
    await page.locator("#why[data-state=done]").waitFor();
    const lengths = (await page.locator(".why-runs button").allInnerTexts()).join(", ");
    const [name, rule, seed] = run.split(" ");
    const title = seed ? `sweep of ${name} without ${rule}` : name;
    print(`${title}: headline`, headlineMs, "ms", lengths);
    print(`${title}: final curves`, performance.now() - asked, "ms", "");
    await page.close();
  }
} finally {
  await browser.close();
  server.kill();
}
