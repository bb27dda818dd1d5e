// Remakes the README's screenshot from the built page: `node xtask/screenshot.mjs ADDRESS CHROMIUM`.

import { join } from "node:path";
import { chromium } from "playwright-core";
import { root } from "./replace.mjs";

const [address, executablePath] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });
const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });
await page.goto(`${address}?lang=en&scenario=raft/nine-nodes&at=21`, { waitUntil: "networkidle" });
await page.locator(".now b").waitFor();
await page.screenshot({ path: join(root, "docs/page.png") });
await browser.close();
