// Helpers for every browser walk: the page as the real binary serves it, in Chromium, with
// everything noted that should not happen.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { after, before } from "node:test";
import { BINARY, binaryEnvironment, checkServer } from "./files.mjs";
import { idle, trackWork, until } from "./idle.mjs";
import { holdPlayback, installProbe, linkCodeReady } from "./internals.mjs";
import { DRIVER_LAG_MS, addLag, laggingServer } from "./lag.mjs";
import { HANG_MS, stretchDeadlines } from "./time.mjs";

// An `import` would first scan megabytes of Playwright for the names of its exports, in every test file.
/** @type {typeof import("playwright-core")} */
const { chromium } = createRequire(import.meta.url)("playwright-core");

/** Where Debian has it; the headless shell is the faster one. */
const CHROMIUM = ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium"];

/** Options of a page whose run does not play by itself. A playing run takes half a core, also in a hidden tab. */
export const STILL = { reducedMotion: "reduce" };

/** Starts the binary on a free port. */
async function serve() {
  const env = await binaryEnvironment();
  const server = spawn(BINARY, ["--port", "0"], { env, stdio: ["ignore", "pipe", "inherit"] });
  for await (const line of createInterface({ input: server.stdout })) {
    const [address] = line.match(/http:\S+/);
    await checkServer(address).catch((error) => (server.kill(), Promise.reject(error)));
    return laggingServer({ address, stop: () => server.kill() });
  }
  throw new Error("the server printed no address");
}

export async function launch() {
  const chromiumBrowser = await chromium.launch({
    executablePath: process.env.CHROMIUM_PATH ?? CHROMIUM.find(existsSync),
    slowMo: DRIVER_LAG_MS,
    // The headless shell dies of a panic in the module while traps are caught by signals.
    args: [
      "--no-sandbox",
      "--disable-gpu",
      "--disable-software-rasterizer",
      "--disable-background-networking",
      "--disable-features=WebAssemblyTrapHandler",
      // Fewer processes cost less. A list of features replaces Playwright's, so its one is named again.
      "--in-process-gpu",
      "--enable-features=NetworkServiceInProcess2,CDPScreenshotNewSurface",
      // Most pages are closed before optimising the core pays off. Code that runs for long is still optimised.
      "--js-flags=--wasm-tiering-budget=200000000",
    ],
  });
  const newContext = chromiumBrowser.newContext.bind(chromiumBrowser);
  // `newPage` makes its context by this method too.
  chromiumBrowser.newContext = async (options) => {
    const context = await newContext(options);
    context.setDefaultTimeout(HANG_MS);
    await context.addInitScript(installProbe);
    await context.addInitScript(stretchDeadlines);
    await addLag(context);
    await trackWork(context);
    return context;
  };
  return chromiumBrowser;
}

/** The server and browser of a file's tests, from `useBrowser` on. */
export let server, browser;

/** Starts the server and a browser before the tests of a file, and stops both after them. */
export function useBrowser() {
  before(async () => {
    server = await serve();
    browser = await launch();
  });
  after(async () => {
    await browser?.close();
    server?.stop();
  });
}

/**
 * Slows an animation to about 16 frames a second: nobody looks, and drawing is most of the work. The page's clock
 * keeps its pace up to 64 ms a frame. A frame that answers an event comes at once.
 */
function skipFrames() {
  const { requestAnimationFrame, cancelAnimationFrame, setTimeout } = globalThis;
  const cancelled = new Set();
  let isDrawing = false;
  globalThis.cancelAnimationFrame = (id) => (cancelled.add(id), cancelAnimationFrame(id));
  globalThis.requestAnimationFrame = (draw) => {
    const drawNow = (ms) => {
      if (cancelled.delete(id)) return;
      isDrawing = true;
      try {
        draw(ms);
      } finally {
        isDrawing = false;
      }
    };
    const id = requestAnimationFrame(isDrawing ? () => setTimeout(() => requestAnimationFrame(drawNow), 25) : drawNow);
    return id;
  };
}

/** Most tests need clients and a log, which the landing run lacks: a query that names no run gets one with both. */
function withRun(query) {
  if (!/^(\?((lang|theme)=\w+&?)*)?$/.test(query)) return query;
  return `${query ? `${query}&` : "?"}scenario=raft/leader-election`;
}

/**
 * Opens a page and keeps a list of complaints: console errors, uncaught errors, failed requests
 * and requests that leave the origin. With `clock` a test can let the page's time pass at once: `page.clock.runFor`.
 * With `landing` an address without a run stays so. With `held` a playing run advances only in `playUntil`.
 */
export async function open(browser, address, query = "", settings = {}) {
  const { clock = false, landing = false, held = false, ...options } = settings;
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 }, ...options });
  if (clock) await page.clock.install();
  if (held) await page.addInitScript(holdPlayback);
  const complaints = [];
  page.on("console", (message) => message.type() === "error" && complaints.push(message.text()));
  page.on("pageerror", (error) => complaints.push(String(error)));
  page.on("requestfailed", (request) => {
    // A page that is left drops what it was still fetching ahead.
    if (request.failure()?.errorText !== "net::ERR_ABORTED") complaints.push(`failed: ${request.url()}`);
  });
  page.on("request", (request) => {
    const { origin, protocol } = new URL(request.url());
    if (protocol.startsWith("http") && origin !== new URL(address).origin) complaints.push(`left: ${request.url()}`);
  });
  await page.addInitScript(skipFrames);
  await page.goto(address + (landing || /[?#]/.test(address) ? query : withRun(query)));
  await page.waitForSelector("body.ready, #error:not([hidden])", { state: "attached" });
  await linkCodeReady(page);
  return { page, complaints, calm: () => assert.deepEqual(complaints, []) };
}

/** The path of an address, without the hash in the name of a chunk. */
export const plainPath = (address) => new URL(address).pathname.replace(/\/[\da-f]{8}\./, "/");

/**
 * Holds back the requests for a file until `release` is called; `requested` resolves at the first of them.
 * @param {import("playwright-core").Page | import("playwright-core").BrowserContext} where
 */
export async function hold(where, name) {
  let release, notice;
  const released = new Promise((resolve) => (release = resolve));
  const requested = new Promise((resolve) => (notice = resolve));
  await where.route(`**/${name}`, (route) => (notice(), released.then(() => route.continue())));
  return { requested, release };
}

/** Holds back the module that makes links, until the returned function is called. */
export const holdLinkCode = async (page) => (await hold(page, "part_more.wasm")).release;

/**
 * Asserts that a worker does the work whose progress `read` gives: while the workers are blocked the page becomes
 * idle and the progress stands still, and afterwards it moves on.
 */
export async function assertWorkersDoIt(page, read) {
  assert.ok(page.workers().length > 0, "there is a worker");
  const blocks = [];
  for (const [place, worker] of page.workers().entries()) {
    const block = await hold(page, `?block-${place}`);
    const blocked = worker.evaluate((address) => {
      const request = new XMLHttpRequest();
      request.open("GET", address, false);
      request.send();
    }, `${server.address}?block-${place}`);
    // A worker may end before it is blocked, and when it is released.
    await Promise.race([block.requested, blocked.catch(() => {})]);
    blocks.push(block);
  }
  await idle(page, { exceptWorkers: true });
  const before = await read();
  await idle(page, { exceptWorkers: true });
  assert.equal(await read(), before, "the page itself does none of the work");
  for (const { release } of blocks) release();
  await until(page, async () => (await read()) !== before, { exceptWorkers: true });
}

const transport = (page, name) => page.getByRole("toolbar").getByRole("button", { name });
export const stepForward = (page) => transport(page, /^(One step forward|前进一步)/).click();
export const stepBack = (page) => transport(page, /^(One step back|后退一步)/).click();
export const pressPlay = (page) => transport(page, /^(Play|播放)$/).click();
/** Waits until the run plays: its button offers to pause it. */
export const plays = (page) => transport(page, /^(Pause|暂停)$/).waitFor();
/** The title of the open run. */
export const runTitle = (page) => page.locator(".crumb-title");
/** Waits until the run with this title is open. */
export const titled = (page, title) => runTitle(page).getByText(title, { exact: true }).waitFor();

export const openGallery = (page) => page.locator("#gallery").click();

export async function openNewRun(page) {
  await openGallery(page);
  await page.locator("#new-run").click();
}

/** Chooses a row of the menu under the run's name. */
export async function fromRunMenu(page, name) {
  await page.locator(".chooser").click();
  await page.getByRole("menuitem", { name }).click();
}

/** Clicks a node, and chooses a row of its menu. */
export async function fromNodeMenu(where, node, name) {
  await where.locator(`[data-endpoint="${node}"]`).click();
  await where.getByRole("menuitem", { name, exact: true }).click();
}

/** Opens the diagram from the header's menu, or closes it. */
export async function toggleDiagram(page) {
  if (await page.locator("#diagram-toggle").isVisible()) return page.locator("#diagram-toggle").click();
  await page.locator("#header [aria-haspopup=dialog]").last().click();
  await page.getByRole("menuitem", { name: /^(Diagram|时空图)/ }).click();
}

/** Opens the list of what waits at a node, as one does with a mouse: the count comes up when one points at it. */
export const openInbox = async (page, node) => {
  await page.locator(`[data-endpoint="${node}"]`).hover();
  await page.locator(`.inbox-chip[data-receiver="${node}"]`).click();
  await page.locator(".pop .inbox-all").waitFor();
};

/** Scrolls the editor down to a line of code: it draws only the lines in sight. */
export async function scrollToLine(page, words) {
  const line = page.locator(".cm-line", { hasText: words }).first();
  const scroller = page.locator(".cm-scroller:visible").first();
  await scroller.waitFor();
  await page.waitForFunction(
    ([box, wanted]) => {
      if (box.textContent.includes(wanted)) return true;
      const before = box.scrollTop;
      box.scrollTop += 100;
      if (box.scrollTop === before) box.scrollTop = 0;
      return false;
    },
    [await scroller.elementHandle(), words],
  );
  return line;
}

/** Adds up from now on by how much what a page shows jumps, in `shifted`. */
export const watchShifts = (page) =>
  page.addInitScript(() => {
    globalThis.shifted = 0;
    new PerformanceObserver((list) => {
      for (const { value } of list.getEntries()) globalThis.shifted += value;
    }).observe({ type: "layout-shift", buffered: true });
  });

/** A person's works in the browser's storage, the last one first. */
export const works = (page) =>
  page.evaluate(() =>
    Object.entries(localStorage)
      .flatMap(([name, kept]) => (name.startsWith("consensus-playground.work.") ? [JSON.parse(kept)] : []))
      .sort((one, other) => other.savedAt - one.savedAt),
  );

/** Waits until so many works are kept. */
export const keptWorks = (page, count = 1) =>
  page.waitForFunction(
    (least) =>
      Object.keys(localStorage).filter((name) => name.startsWith("consensus-playground.work.")).length >= least,
    count,
  );

/** The way to each panel: by a button, or by a row of the menu for what is rare. */
const WAYS = {
  steps: ["#header [aria-haspopup=dialog] >> nth=-1", /^(Steps|步骤)/],
  inspector: ["#header [aria-haspopup=dialog] >> nth=-1", /^(Nodes, logs|节点、日志)/],
  settings: ["#header [aria-haspopup=dialog] >> nth=-1", /^(Settings|设置)/],
  scenario: ["#header [aria-haspopup=dialog] >> nth=-1", /^(This run as text|本次运行的文本)/],
  code: ["#header [aria-haspopup=dialog] >> nth=-1", /^(Step through|Rules and changes|逐行执行|这一步的规则)/],
  protocol: ["#header [aria-haspopup=dialog] >> nth=-1", /^Write a protocol/],
  rules: ["#rules"],
  checks: ["#rules"],
  consistency: ["#rules"],
  explore: ["#rules"],
  share: ["#share"],
};

/** Unfolds all that is folded in a panel, by its headings. */
export async function unfold(panel) {
  const folded = panel.locator("details:not([open]) > summary");
  await panel.locator("details").first().waitFor();
  while ((await folded.count()) > 0) await folded.first().click();
}

/** Opens a panel as a person does, unless it stands open; gives its body. */
export async function showPanel(page, id) {
  const tab = page.locator(`#tab-${id}`);
  if (!(await tab.isVisible())) {
    const [button, row] = WAYS[id];
    await page.locator(button).click();
    if (row) await page.getByRole("menuitem", { name: row }).click();
    await tab.waitFor();
  }
  if ((await tab.getAttribute("aria-selected")) !== "true") await tab.click();
  return page.locator(`#panel-${id}`);
}

/** Opens a form of the Steps panel by its button, and saves these texts. */
export async function writeInSteps(panel, name, ...texts) {
  await panel.getByRole("button", { name }).click();
  for (const [index, text] of texts.entries()) await panel.locator("textarea").nth(index).fill(text);
  await panel.page().keyboard.press("Enter");
}

/** Drops a file onto the page, as a hand does; its content is a text, or a list of bytes. */
export async function drop(page, name, text) {
  const data = await page.evaluateHandle(
    ([called, content]) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([typeof content === "string" ? content : new Uint8Array(content)], called));
      return transfer;
    },
    [name, text],
  );
  await page.dispatchEvent("#stage", "dragover", { dataTransfer: data });
  await page.dispatchEvent("#stage", "drop", { dataTransfer: data });
}

/** Drags on the stage. Playwright's `dragTo` waits with the button down, which on a busy machine is a long press. */
export async function dragOnto(source, target) {
  const { mouse } = source.page();
  await target.waitFor();
  await source.hover();
  const { x, y, width, height } = await target.boundingBox();
  await Promise.all([mouse.down(), mouse.move(x + width / 2, y + height / 2)]);
  await mouse.up();
}
