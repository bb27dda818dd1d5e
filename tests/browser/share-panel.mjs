// Opens the Share panel and saves its files.
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before } from "node:test";
import { idle } from "./idle.mjs";
import { browser, open, server, showPanel, unfold, useBrowser } from "./lib.mjs";

export let folder;
/** Starts the browser, and makes a folder for downloads. */
export function useShare() {
  useBrowser();
  before(async () => (folder = await mkdtemp(join(tmpdir(), "share-"))));
  after(() => folder && rm(folder, { recursive: true }));
}

export const SCENARIO = "?scenario=raft/figure-8";
/** A title and a note that are an attack wherever they are taken for markup. */
export const HOSTILE =
  "](x) </script><img src=x onerror=alert(1)> \" & ' ]]>`code` *b* _i_ &amp; [x](javascript:alert(3))";
export const ATTACK = `protocol raft\nnodes 3\nclients 1\npace by-hand\ntitle ${HOSTILE}\nnote ${HOSTILE}\ncrash n2\n`;

/** A page that stands still at a moment, with the share panel open, and all that is folded in it. */
export async function share(query = SCENARIO, { at = 12, text = null, ...options } = {}) {
  const context = await browser.newContext({
    viewport: { width: 1400, height: 900 },
    acceptDownloads: true,
    ...options,
  });
  await context.grantPermissions(["clipboard-read", "clipboard-write"], { origin: new URL(server.address).origin });
  const opened = await open(context, server.address, query, {});
  const { page } = opened;
  await page.evaluate(
    async ([source, index]) => {
      probe.pause();
      if (source) await probe.openText(source);
      probe.seek(index);
    },
    [text, at],
  );
  await showPanel(page, "share");
  const panel = page.locator(".panel.share");
  await unfold(panel);
  await panel.locator(".preview").waitFor();
  await idle(page);
  return { ...opened, panel, context };
}

/** Presses a button that saves a file; its name and content. */
export async function save(page, button) {
  const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
  const path = join(folder, download.suggestedFilename());
  await download.saveAs(path);
  return { name: download.suggestedFilename(), path, content: await readFile(path) };
}

export const clipboard = (page) => page.evaluate(() => navigator.clipboard.readText());
export const toast = (page, words) => page.locator("#toasts").getByText(words).last().waitFor();
export const field = (panel, name) => panel.getByRole("textbox", { name, exact: true });
