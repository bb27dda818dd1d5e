// The boxes of sites on the stage: faults, edits and drags, on the page and in an embedded run.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ELEMENT, opened, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { openText, seekEnd } from "./internals.mjs";
import { browser, dragOnto, fromRunMenu, open, server, STILL } from "./lib.mjs";

useHost();

const LAPTOP = { viewport: { width: 1280, height: 720 }, ...STILL };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, ...STILL };
const RUN = "protocol raft\nsite east n1 n2 n3 A\nsite west n4 n5 B\nrtt east west 72\n";

const button = (page, name) => page.getByRole("button", { name, exact: true });
const site = (page, description) => button(page, `Site ${description}`);
const choose = (page, name) => page.getByRole("menuitem", { name }).click();
const endpoint = (page, code) => page.locator(`[data-endpoint="${code}"]`);

async function start(text, options = LAPTOP) {
  const opening = await open(browser, server.address, "", options);
  await openText(opening.page, text);
  await idle(opening.page);
  return opening;
}

async function centre(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

test("a site fails, comes back, is cut off and is reconnected", async () => {
  const { page, calm } = await start(RUN);
  await button(page, "Fail east").click();
  await site(page, "east: failed. n1 n2 n3 A").waitFor();
  await button(page, "Bring east back").click();
  await site(page, "west: up. n4 n5 B").press("Enter");
  await choose(page, "Cut off west");
  await site(page, "west: cut off. n4 n5 B").waitFor();
  await button(page, "Reconnect west").click();
  await button(page, "Fail east").waitFor();
  assert.deepEqual(await page.evaluate(() => [...probe.frame.cuts.flat(), ...probe.frame.figure.clientCuts]), []);
  calm();
});

test("a dragged node or client changes its site, a failure stays with its site, and undo goes back", async () => {
  const { page, calm } = await start(`${RUN}fail west\n`);
  await dragOnto(endpoint(page, 2), site(page, "west: up. n4 n5 B"));
  await dragOnto(endpoint(page, 1000), site(page, "west: up. n3 n4 n5 B"));
  await site(page, "east: up. n1 n2").waitFor();
  await seekEnd(page);
  await site(page, "west: failed. n3 n4 n5 A B").waitFor();
  await page.keyboard.press("Control+z");
  await site(page, "east: up. n1 n2 A").waitFor();
  calm();
});

test("a finger drags a node on a phone", async () => {
  const { page } = await start(RUN, PHONE);
  const [from, to] = [await centre(endpoint(page, 0)), await centre(endpoint(page, 3))];
  const session = await page.context().newCDPSession(page);
  const touches = Object.entries({ touchStart: [from], touchMove: [to], touchEnd: [] });
  await Promise.all(
    touches.map(([type, touchPoints]) => session.send("Input.dispatchTouchEvent", { type, touchPoints })),
  );
  await site(page, "west: up. n1 n4 n5 B").waitFor();
});

test("a run is placed in sites and edited through menus, and its address opens the result", async () => {
  const { page, calm } = await start("protocol abd\nnodes 3\n");
  await fromRunMenu(page, "Place in two sites");
  await button(page, "+ Site").click();
  await site(page, "north: up.").click();
  await choose(page, "Rename…");
  const enter = async (name, value) => {
    await page.getByRole("textbox", { name }).fill(value);
    await page.keyboard.press("Enter");
  };
  await enter("name", "west");
  await page.getByRole("alert").getByText("there is already a site").waitFor();
  await enter("name", "北京");
  await button(page, "Round trip between west and 北京: 40 ms").click();
  await enter("time (ms)", "9");
  await button(page, "Round trip between west and 北京: 9 ms").waitFor();
  await endpoint(page, 0).press("Enter");
  await choose(page, "Move or remove…");
  await choose(page, "Move to 北京");
  await site(page, "北京: up. n1").click();
  await choose(page, "Remove 北京");
  await site(page, "west: up. n1 n3").waitFor();
  await idle(page);
  await page.reload();
  await site(page, "west: up. n1 n3").waitFor();
  calm();
});

test("an embedded run has the boxes, their buttons and their drags", async () => {
  const { page } = await visit("sites", `<${ELEMENT} scenario="${RUN}"></${ELEMENT}>`, LAPTOP);
  await opened(page);
  await dragOnto(endpoint(page, 3), site(page, "east: up. n1 n2 n3 A"));
  await site(page, "west: up. n5 B").waitFor();
  await page.getByRole("button", { name: /^Back to/ }).click();
  await site(page, "west: up. n4 n5 B").waitFor();
  await button(page, "Fail east").click();
  await site(page, "east: failed. n1 n2 n3 A").waitFor();
});

test("an inbox count lies below the title of its site", async () => {
  const { page } = await start(RUN);
  await endpoint(page, 0).hover();
  const title = await site(page, "east: up. n1 n2 n3 A").boundingBox();
  const count = await page.locator('.inbox-chip[data-receiver="0"]').boundingBox();
  assert.ok(count.y >= title.y + title.height);
});
