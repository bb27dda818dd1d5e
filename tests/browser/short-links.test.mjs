// Short links on the page: making them, opening them, and doing without their files.
import assert from "node:assert/strict";
import { test } from "node:test";
import { act, state } from "./internals.mjs";
import { STILL, browser, open, server, showPanel, unfold, useBrowser } from "./lib.mjs";

useBrowser();

const FROZEN = /scenarios\/frozen\//;
const field = (page, name) => page.getByRole("textbox", { name, exact: true }).inputValue();

async function sharedCrash(context) {
  const { page, calm } = await open(context, server.address, "?scenario=written/pbft-normal-case&at=3");
  await act(page, { type: "crash", node: 1 });
  await showPanel(page, "share");
  return { page, calm };
}

test("one click in PBFT gives a short link, which opens without the example's present text", async () => {
  const { page, calm } = await sharedCrash(await browser.newContext(STILL));
  await page.getByText("short enough for a QR code").waitFor();
  const { hash } = new URL(await field(page, "Link to this run"));
  await page.waitForFunction((short) => location.hash === short, hash);
  await unfold(page.locator(".panel.share"));
  assert.ok((await field(page, "Self-contained link")).length > 4000);
  calm();

  const reader = await browser.newContext(STILL);
  await reader.route(/scenarios\/written\//, (route) => route.abort());
  const opened = await open(reader, server.address, hash);
  assert.equal((await state(opened.page)).fingerprint, (await state(page)).fingerprint);
  await opened.page.goto(`${server.address}embed/${hash}`);
  await opened.page.getByText("n2 crashes").first().waitFor();

  await reader.route(FROZEN, (route) => route.fulfill({ status: 404 }));
  await opened.page.goto(server.address + hash);
  await opened.page.getByText(/scenarios\/frozen\/written-\w+\.json is missing/).waitFor();
});

test("without the frozen runs, Share gives the self-contained link", async () => {
  const context = await browser.newContext(STILL);
  await context.route(FROZEN, (route) => route.abort());
  const { page } = await sharedCrash(context);
  await page.getByText(/over 4,000/).waitFor();
  const opened = await open(context, server.address, new URL(await field(page, "Link to this run")).hash);
  assert.equal((await state(opened.page)).fingerprint, (await state(page)).fingerprint);
});
