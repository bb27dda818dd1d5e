// A short text can ask for a very long replay. The page answers meanwhile, shows progress, and stops when asked.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ELEMENT, opened, stateOf, useHost, visit } from "./host.mjs";
import { state } from "./internals.mjs";
import { STILL, browser, server } from "./lib.mjs";
import { holdReplays } from "./time.mjs";

useHost();

/** Five nodes add up 12,000 numbers every millisecond, for ten seconds. */
const SLOW =
  "v1.2gEADAGjAW1lbW9yeShuID0gMCkKZGVmIG9uX3N0YXJ0KCk6CiAgICBzZXRfdGltZXIoInQiLCAxLCAxKQpkZWYgdGltZW91dF90KCk6CiAgICBzID0gMAogICAgZm9yIGkgaW4gcmFuZ2UoMTIwMDApOgogICAgICAgIHMgKz0gaQogICAgbXkubiArPSAxCiAgICBzZXRfdGltZXIoInQiLCAxLCAxKQpiBQFQkE4vCGopfJQDiNCGAz9r2IybIKaLnx1L73zamfjdtnWoG1d58iyVWHCOaxj0BA4ZfttY";
/** The actions that it takes to reach the bound on work. */
const SLOW_ACTIONS = 1300;

async function stop(page) {
  const bar = page.getByRole("progressbar", { name: "Replaying…" });
  await bar.waitFor();
  assert.ok(Number(await bar.getAttribute("value")) < 1000);
  await page.getByRole("button", { name: "Stop" }).click();
}

test("a costly link is stopped, and the run so far opens", async () => {
  const page = await browser.newPage(STILL);
  await page.addInitScript(holdReplays);
  await page.goto(`${server.address}#${SLOW}`);
  await stop(page);
  await page.getByText("The replay was stopped.").waitFor();
  const { length } = await state(page);
  assert.ok(length > 0 && length < SLOW_ACTIONS, `${length} actions`);
  assert.equal(await page.getByRole("progressbar").count(), 0);

  // A step far beyond the recorded ones is reached in slices, too.
  await page.goto(`${server.address}?scenario=raft/leader-election&at=999999`);
  await stop(page);
  await page.getByRole("progressbar").waitFor({ state: "detached" });
  const { index } = await state(page);
  assert.ok(index > 0 && index < 999_999, `step ${index}`);
  await page.close();
});

test("the page around a costly embedded run answers, and the reader stops it", async () => {
  const head = `<script>(${holdReplays})()</script>`;
  const { page, calm } = await visit("costly", `<${ELEMENT} scenario="${SLOW}"></${ELEMENT}>`, { ...STILL, head });
  await stop(page);
  await opened(page);
  const { length, words } = await stateOf(page);
  assert.ok(length > 0 && length < SLOW_ACTIONS, `${length} actions`);
  assert.match(words, /^The replay was stopped/);
  calm();
  await page.close();
});

test("a run that reaches a bound says so in the page's language", async () => {
  const page = await browser.newPage(STILL);
  await page.goto(`${server.address}?lang=zh#${SLOW}`);
  const toast = page.getByText("运行提前结束");
  await toast.waitFor({ timeout: 120_000 });
  assert.match(await toast.innerText(), /至多 \d+ 个单位的计算量/);
  await page.close();
});
