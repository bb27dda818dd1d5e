// While a run plays, the stage repaints only the areas that change. No trace of an earlier frame may remain.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { browser, open, pressPlay, server, useBrowser } from "./lib.mjs";

useBrowser();

/** Counts the pixels that change clearly during some frames, and then those that a complete repaint changes. */
async function changedPixels(frames) {
  const canvas = document.querySelector(".stage-canvas");
  const read = () => canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data;
  const count = (a, b) => {
    let changed = 0;
    const darkness = (data, at) => (255 - data[at + 1]) * (data[at + 3] / 255);
    for (let at = 0; at < a.length; at += 4) changed += Math.abs(darkness(a, at) - darkness(b, at)) > 128;
    return changed;
  };
  const start = read();
  for (let frame = 0; frame < frames; frame++) await new Promise(requestAnimationFrame);
  const played = read();
  canvas.getContext("2d").reset();
  canvas.dispatchEvent(new Event("contextrestored"));
  return { byPlaying: count(start, played), byRepainting: count(played, read()) };
}

for (const query of ["?protocol=raft", "?protocol=multi_paxos&lang=zh", "?protocol=raft&view=lanes"]) {
  test(`a playing stage looks like a complete repaint, ${query}`, async () => {
    const { page, calm } = await open(browser, server.address, query, { deviceScaleFactor: 1.25 });
    await idle(page);
    if (await page.getByRole("button", { name: /^(Play|播放)$/ }).count()) await pressPlay(page);
    const { byPlaying, byRepainting } = await page.evaluate(changedPixels, 120);
    assert.ok(byPlaying > 100, `${byPlaying} pixels have moved`);
    assert.ok(byRepainting <= 5, `${byRepainting} pixels were stale`);
    calm();
    await page.close();
  });
}
