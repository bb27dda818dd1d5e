// A paused page uses no processor time: it has no animation, frame request, timer or interval.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { browser, server, toggleDiagram, useBrowser } from "./lib.mjs";

useBrowser();

/** `idle` tracks frame requests and timeouts, but not intervals. */
function trackIntervals() {
  const { setInterval, clearInterval } = globalThis;
  const intervals = (globalThis.intervals = new Set());
  globalThis.setInterval = (...values) => {
    const id = setInterval(...values);
    intervals.add(id);
    return id;
  };
  globalThis.clearInterval = (id) => {
    intervals.delete(id);
    clearInterval(id);
  };
}

function remainingWork() {
  const roots = [document, ...[...document.querySelectorAll("consensus-playground")].map((run) => run.shadowRoot)];
  const animations = roots.flatMap((root) => root.getAnimations()).filter(({ playState }) => playState === "running");
  return [
    ...animations.map(({ animationName }) => animationName),
    ...globalThis.intervals,
    ...globalThis.pendingWork.names(),
  ];
}

for (const path of [
  "",
  "?scenario=raft/figure-8&at=20",
  "?scenario=raft/leader-election&view=lanes",
  "?lesson=copies",
  "compare.html",
  "consistency.html",
  "programs.html",
  "embed/?scenario=raft/leader-election&autoplay",
  "embed/?consistency&autoplay",
]) {
  test(`/${path} does nothing while it is paused`, async () => {
    const page = await browser.newPage();
    await page.addInitScript(trackIntervals);
    await page.goto(server.address + path);
    await page.locator("[role=toolbar] button:enabled:visible, #welcome:visible").first().waitFor();
    await idle(page);
    await page.getByRole("button", { name: "Pause", exact: true }).evaluateAll(([button]) => button?.click());
    if (path.includes("view=")) await toggleDiagram(page);
    await idle(page, { timersUpToMs: 5000 });
    assert.deepEqual(await page.evaluate(remainingWork), []);
    await page.close();
  });
}
