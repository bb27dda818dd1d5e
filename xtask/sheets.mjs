// Contact sheets of all subjects: `node xtask/sheets.mjs OUT CHROMIUM [SCENARIO[@STEP[@VIEW]]…]` writes PNG files into OUT,
// at the size of a laptop and of a phone. Without scenarios, each subject is shown at the step of its thumbnail.

import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "playwright-core";
import { goToMoment, openPlayground, picture } from "./picture.mjs";
import { root } from "./replace.mjs";

/** The sizes give the figure the room that it has on the page. */
const SHEETS = [
  { name: "laptop", width: 1280, height: 585, across: 2, down: 3 },
  { name: "phone", width: 390, height: 690, across: 6, down: 2 },
];
const GAP = 8;

const [out, executablePath, ...named] = process.argv.slice(2);
const subjects = JSON.parse(readFileSync(join(root, "pkg/words/terms.json"), "utf8")).families.flatMap(
  (family) => family.subjects,
);
const asked = named
  .map((word) => word.split("@"))
  .map(([scenario, at, view]) => ({ scenario, at: at && Number(at), view }));
const moments = (asked.length > 0 ? asked : subjects.map((subject) => subject.picture)).map(
  ({ scenario, at, view }) => {
    const playground = openPlayground(scenario);
    return { playground, view, nowMs: goToMoment(playground, at) };
  },
);

mkdirSync(out, { recursive: true });
const browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });
const page = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
for (const { name, width, height, across, down } of SHEETS) {
  for (let first = 0, number = 1; first < moments.length; first += across * down, number++) {
    const some = moments.slice(first, first + across * down);
    const pictures = await Promise.all(
      some.map(({ playground, view, nowMs }) => picture(playground, { nowMs, view, width, height })),
    );
    const rows = Math.ceil(some.length / across);
    await page.setViewportSize({ width: across * (width + GAP), height: rows * (height + GAP) });
    const grid = `display:grid;grid-template-columns:repeat(${across},${width}px);gap:${GAP}px;margin:${GAP / 2}px`;
    await page.setContent(`<body style="${grid};background:gray">${pictures.join("")}</body>`);
    const path = join(out, `${name}-${number}.png`);
    await page.screenshot({ path });
    console.log(path);
  }
}
await browser.close();
