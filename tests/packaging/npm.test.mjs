// The npm package as a user gets it, from git and packed, each in a copy of examples/vite outside the checkout.
// `cargo xtask test --packaging` runs this (xtask/src/install.rs).
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { after, before, test } from "node:test";
import { ELEMENT, opened } from "../browser/host.mjs";
import { STILL, launch, open } from "../browser/lib.mjs";
import { fileServer, startServer } from "../browser/servers.mjs";
import { assertGolden, exportsOf } from "../interfaces/golden.mjs";
import { blockWith, firstLogOf } from "../manual/code-blocks.mjs";

const { PLAYGROUND_REPOSITORY, PLAYGROUND_PACKAGE } = process.env;
const home = mkdtempSync(join(tmpdir(), "playground-npm-"));
const VITE = join(home, "node_modules/vite/bin/vite.js");
const INSTALLED = "node_modules/consensus-playground";
const CORE = blockWith("npm/README.md", "js", "transcriptOf").code;
const example = (words) => blockWith("docs/npm-api.md", "js", words);
const run = (cwd, program, ...values) => execFileSync(program, values, { cwd, encoding: "utf8" });

let browser;
before(async () => {
  for (const name of ["package.json", "package-lock.json"]) cpSync(join("examples", name), join(home, name));
  run(home, "npm", "ci", "--no-audit", "--no-fund");
  const packed = join(home, run(home, "npm", "pack", "--silent", PLAYGROUND_PACKAGE).trim());
  const [, fromGit] = /^npm install (.*git\+URL)/m.exec(blockWith("docs/npm-api.md", "sh", "git+URL").code);
  const git = fromGit.split(" ").map((word) => word.replace("URL", PLAYGROUND_REPOSITORY));
  for (const [kind, source] of Object.entries({ git, packed: [packed] })) {
    const folder = join(home, kind);
    cpSync("examples/vite", folder, { recursive: true });
    writeFileSync(join(folder, "package.json"), '{"type": "module"}');
    // With the default of npm 12, the manual's command must allow git itself.
    writeFileSync(join(folder, ".npmrc"), "allow-git=none\n");
    run(folder, "npm", "install", "--no-audit", "--no-fund", ...source);
  }
  browser = await launch();
});
after(async () => {
  await browser?.close();
  rmSync(home, { recursive: true, force: true });
});

/** Opens a page whose elements must all show their runs, the first one also in Chinese. */
async function assertRuns(address, count) {
  const page = await browser.newPage({ viewport: { width: 1000, height: 1000 } });
  const complaints = [];
  page.on("pageerror", (error) => complaints.push(String(error)));
  page.on("response", (response) => response.status() >= 400 && complaints.push(response.url()));
  await page.goto(address);
  await opened(page, count);
  const first = page.locator(ELEMENT).first();
  await first.evaluate((element) => element.setAttribute("lang", "zh"));
  await first.locator("[aria-label^='节点 n1，跟随者']").waitFor();
  assert.deepEqual(complaints, []);
  await page.close();
}

test("both packages export the same, documented names", async () => {
  const fromGit = await exportsOf(join(home, "git", INSTALLED));
  assert.deepEqual(fromGit, await exportsOf(join(home, "packed", INSTALLED)));
  assertGolden("npm-exports", fromGit);
});

for (const [kind, loaders] of Object.entries({ git: ["pkg/npm", "pkg/embed"], packed: ["pkg/npm", "embed"] })) {
  const folder = join(home, kind);

  test(`${kind}: the core runs in Node, and the types fit an application`, () => {
    assert.match(run(folder, process.execPath, "--input-type=module", "--eval", CORE), /fingerprint/);
    writeFileSync(join(folder, "core.ts"), CORE);
    run(folder, process.execPath, resolve("node_modules/typescript/bin/tsc"));
  });

  test(`${kind}: Vite builds an application, and serves it for development`, async (context) => {
    run(folder, process.execPath, VITE, "build");
    for (const name of readdirSync(join(folder, "dist/assets"))) {
      assert.doesNotMatch(name, /\.node$|part_render/);
      assert.ok(!readFileSync(join(folder, "dist/assets", name)).includes("napi-rs"), name);
    }
    for (const command of ["preview", "dev"]) {
      const { address, stop } = await startServer(process.execPath, [VITE, command, "--host", "127.0.0.1"], folder);
      context.after(stop);
      await assertRuns(address, 2);
      await assertRuns(`${address}inline.html`, 1);
    }
  });

  test(`${kind}: the manual's element and core work with Vite, as the manual configures it`, async (context) => {
    const application = join(folder, "manual");
    const { code, printed } = example("await load(");
    mkdirSync(application);
    for (const [name, text] of Object.entries({
      "vite.config.js": example("optimizeDeps").code,
      "element.js": example("define()").code,
      "core.js": code,
      "index.html": `<!doctype html><link rel="icon" href="data:,"><script type="module" src="element.js"></script>
        <script type="module" src="core.js"></script><${ELEMENT} scenario="raft/leader-election"></${ELEMENT}>`,
    }))
      writeFileSync(join(application, name), text);
    run(application, process.execPath, VITE, "build");
    for (const command of ["preview", "dev"]) {
      const { address, stop } = await startServer(
        process.execPath,
        [VITE, command, "--host", "127.0.0.1"],
        application,
      );
      context.after(stop);
      assert.equal(await firstLogOf(browser, address), printed.trim());
      await assertRuns(address, 1);
    }
  });

  test(`${kind}: a page without a bundler loads the element, also by the path in embed/`, async (context) => {
    const { address, stop } = await fileServer(folder);
    context.after(stop);
    for (const path of loaders) {
      writeFileSync(
        join(folder, "plain.html"),
        `<!doctype html><link rel="icon" href="data:,"><script src="${INSTALLED}/${path}/loader.js"></script>
        <${ELEMENT} scenario="raft/leader-election"></${ELEMENT}>`,
      );
      await assertRuns(`${address}plain.html`, 1);
    }
  });

  test(`${kind}: npx draws a run in each format, and a document`, () => {
    writeFileSync(join(folder, "notes.md"), `<${ELEMENT} compare="quorums" lang="zh"></${ELEMENT}>`);
    for (const [input, output, content] of [
      ["raft/figure-8", "run.svg", /^<svg/],
      ["raft", "run.png", /^.PNG/],
      ["?lesson=copies", "run.pdf", /^%PDF/],
      ["notes.md", "copy.md", /\]\(copy-1\.svg\)/],
    ]) {
      run(folder, "npx", "--offline", "consensus-playground", "render", input, "-o", output);
      assert.match(readFileSync(join(folder, output), "latin1"), content);
    }
  });

  test(`${kind}: npx serves the pages and the manual`, async (context) => {
    const { address, stop } = await startServer("npx", ["--offline", "consensus-playground", "--port", "0"], folder);
    context.after(stop);
    for (const path of ["?lesson=copies&lang=zh", "compare.html", "consistency.html"]) {
      const { page, calm } = await open(browser, address, path, STILL);
      assert.equal(await page.locator("#error").isVisible(), false, path);
      calm();
      await page.close();
    }
    await assertRuns(`${address}embed/?scenario=raft/leader-election`, 1);
    for (const path of ["programs.html", "pkg/manual/"]) assert.equal((await fetch(address + path)).status, 200, path);
  });
}
