// A plain checkout without the binary: below a path of Python's file server, from the wrong folder, and from disk.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { checkout } from "./files.mjs";
import { opened } from "./host.mjs";
import { idle } from "./idle.mjs";
import { STILL, launch, open, showPanel, unfold } from "./lib.mjs";
import { fileServer } from "./servers.mjs";

const parent = mkdtempSync(join(tmpdir(), "playground-parent-"));
const clone = join(parent, "my clone");
let browser, server, site;
before(async () => {
  symlinkSync(await checkout(), clone, "junction");
  server = await fileServer(parent);
  site = `${server.address}my%20clone/`;
  browser = await launch();
});
after(async () => {
  await browser?.close();
  server?.stop();
  rmSync(parent, { recursive: true });
});

test("every page opens, and so does a lesson in Chinese", async () => {
  const { page, calm } = await open(browser, site, "?lesson=copies&lang=zh", STILL);
  for (const path of ["", "compare.html", "consistency.html", "programs.html"]) {
    if (path) await page.goto(site + path);
    await page.locator("body.ready, #welcome button").first().waitFor();
    assert.equal(await page.locator("#error:visible, #unserved:visible").count(), 0, path);
  }
  calm();
  await page.close();
});

test("a worker checks the history, and all that Share offers works on that server", async () => {
  const { page, calm } = await open(browser, site, "?scenario=abd/write-then-read&at=5", STILL);
  await showPanel(page, "consistency");
  await page.locator('#panel-consistency [aria-label*="does not apply"]').first().waitFor();
  assert.ok(page.workers()[0].url().startsWith(site));

  const panel = await showPanel(page, "share");
  await unfold(panel);
  await idle(page);
  const [link, element, frame] = await Promise.all(
    ["encoded", "element", "frame"].map((key) =>
      panel.locator(`[data-key="${key}"] :is(input, textarea)`).inputValue(),
    ),
  );
  assert.ok(link.startsWith(`${site}#v1.`), link);
  await page.goto(link);
  await page.locator("body.ready").waitFor();

  const paste = (name, body) => {
    writeFileSync(join(parent, name), `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">${body}`);
    return page.goto(server.address + name);
  };
  await paste("notes.html", element + frame);
  await opened(page);
  await page.frameLocator("iframe").getByRole("button", { name: "Play" }).waitFor();
  calm();

  await paste("strict.html", frame.replace(" allow-same-origin", ""));
  await page.frameLocator("iframe").getByText("add allow-same-origin").waitFor();
  await page.close();
});

test("from disk and from the wrong folder, the page says what to do", async (context) => {
  const pages = ["index", "compare", "consistency", "programs", "embed/index"];
  const addresses = pages.map((name) => pathToFileURL(join(clone, `${name}.html`)).href);
  for (const folder of ["www", "pkg", "embed"]) {
    const { address, stop } = await fileServer(join(clone, folder));
    context.after(stop);
    addresses.push(address);
  }
  const page = await browser.newPage();
  for (const address of addresses) {
    await page.goto(address);
    assert.match(await page.locator("body").innerText(), /python3 -m http\.server[^]*所在的文件夹/, address);
  }
  await page.close();
});
