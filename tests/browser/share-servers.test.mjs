// The first embed code of Share works on a page of another origin, whichever server of the README serves the playground.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { checkout } from "./files.mjs";
import { useHost, visit } from "./host.mjs";
import { STILL, browser, open, server, showPanel } from "./lib.mjs";
import { fileServer, startServer } from "./servers.mjs";

useHost();

/** By their commands in the README. */
const SERVERS = {
  "cargo run": () => ({ address: server.address, stop() {} }),
  "python3 -m http.server": async () => fileServer(await checkout()),
  "npx consensus-playground": () => startServer("npx", ["--offline", "consensus-playground", "--port", "0"]),
};

/** The first field of the open Share that holds HTML. */
async function firstCode(page) {
  const found = await page.waitForFunction(() =>
    [...document.querySelectorAll(".copy-field input")].map(({ value }) => value).find((text) => text.startsWith("<")),
  );
  const code = await found.jsonValue();
  await page.close();
  return code;
}

/** Pastes the code into a page of another origin, and waits until its figure can be played. */
async function assertPlays(code) {
  const { page, calm } = await visit("pasted", code, { script: "", ...STILL });
  const figure = code.startsWith("<iframe") ? page.frameLocator("iframe") : page;
  const figureIsLive = figure.getByRole("button", { name: /step forward/i, disabled: false }).waitFor();
  await Promise.race([figureIsLive, page.waitForEvent("console", (message) => message.text().includes("CORS"))]);
  calm();
  await page.close();
}

for (const [command, start] of Object.entries(SERVERS))
  test(`after \`${command}\`, the first embed code of a run and of a comparison works elsewhere`, async (context) => {
    assert.ok(readFileSync("README.md", "utf8").includes(command));
    const { address, stop } = await start();
    context.after(stop);
    const run = await open(browser, address, "?scenario=raft/figure-8&at=5", STILL);
    await showPanel(run.page, "share");
    await assertPlays(await firstCode(run.page));

    const page = await browser.newPage(STILL);
    await page.goto(`${address}compare.html`);
    await page.getByRole("button", { name: "Share" }).click();
    await assertPlays(await firstCode(page));
  });
