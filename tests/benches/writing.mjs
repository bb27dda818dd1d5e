// A protocol's text in the page: what is fetched when its editor opens, how long its link is, and how soon after a
// keystroke the replayed run is drawn. Prints a line of JSON for each figure. PLAYGROUND_BINARY names the server,
// CHROMIUM_PATH the browser.
import { chromium } from "playwright-core";
import { median, print, quantile } from "./figures.mjs";
import { serve, sizeOf } from "./server.mjs";

const ACTIONS = 500;
const KEYS = 40;
/** Longer than all that follows a keystroke, so that the next one finds the page at rest. */
const REST_MS = 900;

const { server, address } = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM_PATH });
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });
  await page.goto(`${address}?lang=en&scenario=written/election`);
  await page.waitForFunction(() => /** @type {any} */ (globalThis).consensusPlayground?.run.frame);
  // Keys that belong to the whole page are not the editor's.
  await page.mouse.move(300, 300);
  const open = page.getByRole("button", { name: "Edit protocol" });
  await open.waitFor();
  await page.waitForLoadState("networkidle");
  /** @type {Set<string>} */
  const urls = new Set();
  page.on("request", (request) => urls.add(request.url()));
  await open.click();
  const line = page.locator(".cm-line", { hasText: "set_timer" }).first();
  await line.waitFor();
  await page.waitForLoadState("networkidle");
  const sizes = await Promise.all([...urls].map((url) => sizeOf(url, "gzip")));
  print(
    "bytes when the editor opens, gzip",
    sizes.reduce((total, size) => total + size, 0),
    "B",
    `${sizes.length} files, mostly CodeMirror and a part of the core`,
  );

  const link = await page.evaluate(() => /** @type {any} */ (globalThis).consensusPlayground.run.playground.link(true));
  print("link of an election with its text", link.length, "", "characters");

  await page.evaluate((index) => /** @type {any} */ (globalThis).consensusPlayground.playback.goTo({ index }), ACTIONS);
  await line.click();
  await page.keyboard.press("End");
  await page.keyboard.press("ArrowLeft");
  await page.evaluate(() => {
    const global = /** @type {any} */ (globalThis);
    global.drawnMs = [];
    let pressedMs = 0;
    document.addEventListener("keydown", () => (pressedMs = performance.now()), { capture: true });
    // The picture is drawn in the frame after the run was opened; a task behind that frame comes after it.
    global.consensusPlayground.on("open", () =>
      requestAnimationFrame(() => setTimeout(() => global.drawnMs.push(performance.now() - pressedMs))),
    );
  });
  for (let key = 0; key < KEYS; key++) {
    await page.keyboard.press(key % 2 === 0 ? "0" : "Backspace");
    await page.waitForTimeout(REST_MS);
  }
  /** @type {number[]} */
  const drawn = await page.evaluate(() => /** @type {any} */ (globalThis).drawnMs);
  if (drawn.length !== KEYS) throw new Error(`${KEYS} keystrokes were drawn ${drawn.length} times`);
  const quick = Math.round(quantile(drawn, 0.1));
  print(
    `from a keystroke to the replayed picture, ${ACTIONS} actions`,
    median(drawn),
    "ms",
    `median of ${KEYS}, one in ten within ${quick} ms; a pause of 20 ms is part of it`,
  );
} finally {
  await browser.close();
  server.kill();
}
