// Frames as people have pasted them, in a sandbox that lets scripts run and pages open, and no more: what is in them
// is alive, and so is the playground that their link opens, which stays in the sandbox.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ask, ELEMENT, framed, frameOpened, opened, SCENARIO, stateOf, useHost, visit } from "./host.mjs";
import { openText, pause, ready } from "./internals.mjs";
import { server, showPanel, unfold } from "./lib.mjs";

useHost();

const ASKED = "protocol raft\nnodes 3\nclients 1\nrun 400\n";

/** As docs/embedding.md and the Share panel had it in version 0.1.0. */
const PASTED = 'height="480" sandbox="allow-scripts allow-popups"';

test("a client is asked in a pasted frame, by the button and by Enter", async () => {
  const { page, calm } = await visit("asked", framed(`?scenario=${encodeURIComponent(ASKED)}&at=300ms`, PASTED));
  await frameOpened(page);
  const frame = page.frameLocator("#frame");
  const client = frame.getByRole("button", { name: /^Client A/ });
  for (const [value, send] of [
    ["tea", (form) => form.getByRole("button", { name: "Send", exact: true }).click()],
    ["milk", (form) => form.locator("#client-value").press("Enter")],
  ]) {
    const { index } = (await ask(page, { command: "state" })).state;
    await client.click();
    const form = frame.locator(".pop-form");
    await form.locator("#client-operation").selectOption("put");
    await form.locator("#client-value").fill(value);
    await send(form);
    await form.waitFor({ state: "detached" });
    const { state } = await ask(page, { command: "state" });
    assert.ok(state.index > index);
    assert.match(state.action, new RegExp(`put .* ${value}`));
    await client.click();
    await frame.getByRole("button", { name: "Give up" }).click();
  }
  calm();
  await page.close();
});

test("the playground that a pasted frame opens works: clients, lessons, verdicts and searches; it says that nothing is kept", async () => {
  const { page } = await visit("opening", framed(`?scenario=${SCENARIO}&at=30`, PASTED));
  await frameOpened(page);
  const [popup] = await Promise.all([page.waitForEvent("popup"), page.frameLocator("#frame").locator(".open").click()]);
  const complaints = [];
  popup.on("pageerror", (error) => complaints.push(String(error)));
  popup.on("console", (message) => message.type() === "error" && complaints.push(message.text()));
  await ready(popup);
  assert.equal(await popup.evaluate(() => globalThis.origin), "null", "it is in the sandbox");
  await openText(popup, "protocol raft\nnodes 3\nclients 1\n");
  await pause(popup);

  await popup.getByRole("button", { name: /^Client A/ }).click();
  await popup.keyboard.press("Escape");
  const client = (await showPanel(popup, "inspector")).locator("form");
  await client.getByRole("button").click();
  await popup.waitForFunction(() => probe.frame.clients[0].open);
  await popup
    .locator("#toasts")
    .getByText(/does not keep your work/)
    .waitFor();

  await showPanel(popup, "consistency");
  await popup.locator('#panel-consistency [aria-label*="does not apply"]').first().waitFor();
  assert.ok(popup.workers().length > 0, "beside the page");

  await showPanel(popup, "rules");
  const rule = popup.locator('#panel-rules [data-key="rule-vote-once-per-term"]');
  await rule.getByRole("switch").click();
  await rule.getByRole("button", { name: "Find a counterexample without it" }).click();
  await popup.locator("#panel-explore").getByRole("button", { name: "Find this run and play it" }).click();
  await popup
    .locator("#panel-explore")
    .getByRole("heading", { name: /^Found/ })
    .waitFor();

  // Only text that a person copies can leave the page.
  await showPanel(popup, "share");
  const link = await popup.locator('#panel-share [data-key="link"] input').inputValue();
  assert.ok(link.startsWith(`${server.address}#v1.`), link);
  await unfold(popup.locator("#panel-share"));
  await popup.locator("#panel-share").getByRole("button", { name: "Save .txt" }).click();
  await popup
    .locator("#toasts")
    .getByText(/lets it save no files/)
    .waitFor();
  assert.deepEqual(complaints, []);
  await page.context().close();
});

test("what the Share panel gives opens a playground of its own", async () => {
  const { page } = await visit(
    "escaping",
    framed(`?scenario=${SCENARIO}`, 'height="480" sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox"'),
  );
  await frameOpened(page);
  const [popup] = await Promise.all([page.waitForEvent("popup"), page.frameLocator("#frame").locator(".open").click()]);
  await ready(popup);
  assert.equal(await popup.evaluate(() => globalThis.origin), new URL(server.address).origin);
  await page.context().close();
});

test("an element obeys what is called before and while it says that it is ready", async () => {
  const { page, calm } = await visit(
    "ready",
    `<script>
    addEventListener("consensus-ready", ({ target }) => {
      if (target.id === "play") target.play();
      if (target.id === "seek") target.seek(9);
      target.dataset.seen = target.state.index;
    });
  </script><${ELEMENT} id="play" scenario="${SCENARIO}" height="240"></${ELEMENT}><${ELEMENT} id="seek" scenario="${SCENARIO}" height="240"></${ELEMENT}>
  <${ELEMENT} id="early" scenario="${SCENARIO}" height="240" loading="click"></${ELEMENT}>`,
  );
  await page.evaluate(() =>
    customElements.whenDefined("consensus-playground").then(() => document.querySelector("#early").play()),
  );
  await opened(page, 3);
  assert.deepEqual(
    await page.evaluate(() => [...document.querySelectorAll("[data-seen]")].map(({ dataset }) => dataset.seen)),
    ["10", "9", "10"],
  );
  for (const [at, playing] of [
    [0, true],
    [1, false],
    [2, true],
  ])
    assert.equal((await stateOf(page, at)).playing, playing, `element ${at}`);
  calm();
  await page.close();
});
