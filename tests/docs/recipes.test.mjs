// The recipes of docs/hosts.md, taken from that page and followed with the real tools.
import assert from "node:assert/strict";
import { execSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { test } from "node:test";
import { opened, stateOf } from "../browser/host.mjs";
import { idle } from "../browser/idle.mjs";
import { STILL } from "../browser/lib.mjs";
import { startServer } from "../browser/servers.mjs";
import { BUILT, DOCS, ELEMENT, HOST, SITE, browser, openAll, serve, visit } from "./sites.mjs";

const MANUAL = readFileSync("docs/hosts.md", "utf8").replaceAll("HOST/", HOST);
const TOOLS = resolve(BUILT, "..");
/** Projects below the Vite example find the npm package that is installed there. */
const PROJECTS = "vite/recipes";
const HAS_LATEX = ["latexmk", "pdftotext"].every((program) => !spawnSync(program, ["-v"]).error);

process.env.PATH =
  join(TOOLS, "python", process.platform === "win32" ? "Scripts" : "bin") + delimiter + process.env.PATH;
process.env.npm_config_offline = "true";

/** The code blocks of a section of the manual. */
function recipe(heading) {
  const section = MANUAL.split(/^## /m).find((text) => text.startsWith(`${heading}\n`));
  return [...section.matchAll(/^(`{3,})\w+\n([^]*?)^\1$/gm)].map((match) => match[2]);
}

function project(name, files) {
  const folder = resolve(BUILT, PROJECTS, name);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  return { folder, run: (command) => execSync(command, { cwd: folder, encoding: "utf8", stdio: "pipe" }) };
}

test("reveal.js: clicks on a scaled slide, keys, a remote, and a block in Markdown", async () => {
  const [html, markdown] = recipe("reveal.js");
  const { folder } = project("reveal", { "index.html": html, "talk.md": markdown });
  symlinkSync(join(TOOLS, "node_modules"), join(folder, "node_modules"), "junction");
  const { page, calm } = await visit(`${PROJECTS}/reveal`, { viewport: { width: 1920, height: 1080 }, ...STILL });
  // The arrow that invites to the next slide would bounce for longer than `idle` waits.
  await page.addStyleTag({ content: ".controls * { animation: none !important; }" });
  const slide = () => page.evaluate(() => globalThis.Reveal.getIndices().h);
  const [first, second] = [0, 1].map((at) => page.locator(ELEMENT).nth(at));
  await first.locator('[data-endpoint="3"]').click();
  await first.getByRole("dialog", { name: /n4/ }).waitFor();
  await page.keyboard.press("Escape");
  assert.equal(await page.evaluate(() => globalThis.Reveal.isOverview()), false);
  await first.getByRole("slider").press("ArrowRight");
  await first.getByRole("button", { name: "One step forward" }).press("Space");
  assert.deepEqual([(await stateOf(page)).index, await slide()], [37, 0]);

  await first.locator(".sentence").click();
  for (let presses = 0; presses < 20 && (await slide()) === 0; presses++) {
    await page.keyboard.press("PageDown");
    await idle(page);
  }
  const { index } = await stateOf(page);
  assert.deepEqual([index > 37, await slide()], [true, 1]);
  await page.keyboard.press("PageUp");
  assert.deepEqual([(await stateOf(page)).index, await slide()], [index, 0], "a hidden run takes no keys");

  await page.keyboard.press("ArrowRight");
  await opened(page, 2);
  await second.locator(".sentence").click();
  await page.keyboard.press("PageDown");
  await second.getByText("One node has won the election.").waitFor();
  const { y, height } = await second.boundingBox();
  assert.ok(y >= 0 && y + height <= 1080, "the whole run is on the screen");
  assert.equal(await page.locator("code.consensus").isVisible(), false);
  calm();
  await page.close();
});

test("Jupyter Notebook: typing in a run leaves the cells alone, and other shortcuts still work", async (t) => {
  const [source] = recipe("Jupyter");
  const cells = [{ id: "run", cell_type: "code", source, metadata: {}, outputs: [], execution_count: null }];
  const metadata = { kernelspec: { name: "python3", display_name: "Python 3" } };
  const { folder } = project("jupyter", {
    "run.ipynb": JSON.stringify({ cells, metadata, nbformat: 4, nbformat_minor: 5 }),
  });
  for (const name of ["JUPYTER_CONFIG_DIR", "JUPYTER_DATA_DIR", "IPYTHONDIR"]) process.env[name] = join(folder, name);
  const token = (process.env.JUPYTER_TOKEN = crypto.randomUUID());
  const options = ["--no-browser", "--allow-root", "--ip=127.0.0.1", "--LabApp.extension_manager=readonly"];
  const { address, stop } = await startServer("jupyter-notebook", options, folder, "stderr");
  t.after(stop);
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, ...STILL });
  await serve(page, HOST, SITE);
  await page.goto(`${address}notebooks/run.ipynb?token=${token}`);
  await page.locator(".jp-Toolbar-kernelName", { hasText: "ipykernel" }).waitFor();
  await page.locator(".jp-Notebook-ExecutionIndicator[data-status=idle]").waitFor({ state: "attached" });
  await page.locator(".jp-Cell .cm-content").press("Control+Enter");
  const run = page.locator(ELEMENT);
  await run.getByRole("button", { name: /^Client A/ }).click();
  const field = run.getByRole("dialog").getByLabel("key");
  await field.click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type("xddab");
  assert.equal(await field.inputValue(), "xddab");
  await page.keyboard.press("Escape");
  await run.getByRole("slider").press("ArrowUp");
  await run.getByRole("button", { name: "One step forward" }).press("Enter");
  assert.deepEqual([(await stateOf(page)).index, await page.locator(".jp-Cell").count()], [37, 1]);
  await page.keyboard.press("b");
  await page.locator(".jp-Cell").nth(1).waitFor();
  await page.close();
});

test("Sphinx", async (t) => {
  const [settings, figures, commands] = recipe("Sphinx");
  const [html, latex] = commands.split("\n");
  assert.ok(readFileSync("examples/sphinx/conf.py", "utf8").includes(settings));
  const second = `Second
======

.. raw:: html

   <!-- <${ELEMENT} scenario="raft/commented-out"></${ELEMENT}> -->
   <${ELEMENT} title="a > b" scenario="two_phase_commit/commit" at="3"></${ELEMENT}>

.. code-block:: consensus

   protocol raft
   nodes 7
   run 400
`;
  const { folder, run } = project("sphinx", {
    "conf.py": `project = "paper"\nextensions = ["myst_parser"]\nexclude_patterns = ["_build"]\n${settings}\n${figures}`,
    "second.rst": second,
  });
  cpSync("examples/sphinx/index.md", join(folder, "index.md"));

  await t.test("HTML builds without warnings, and has live runs", async () => {
    run(html);
    const { page, calm } = await visit(`${PROJECTS}/sphinx/_build/html`, STILL);
    await page.goto(`${DOCS}second.html`);
    assert.deepEqual(await openAll(page, 2), ["two_phase_commit true", "raft true"]);
    calm();
    await page.close();
  });
  await t.test("LaTeX has a figure for each run", () => {
    run(HAS_LATEX ? latex : latex.replace("latexpdf", "latex"));
    const tex = readFileSync(join(folder, "_build/latex/paper.tex"), "utf8");
    assert.equal(new Set(tex.match(/sphinxincludegraphics.*run-\w+/g)).size, 5);
    assert.doesNotMatch(tex, /sphinxVerbatim/);
  });
  await t.test("the typeset paper shows the figures", { skip: !HAS_LATEX && "needs latexmk and pdftotext" }, () => {
    assert.match(run("pdftotext _build/latex/paper.pdf -"), /coordinator[^]*n7/i);
  });
  await t.test("a run that cannot be drawn stops the build", () => {
    writeFileSync(join(folder, "index.md"), "# Title\n\n```consensus\nprotocol rafft\n```\n");
    rmSync(join(folder, "second.rst"));
    assert.throws(() => run(latex), /rafft/);
  });
});

test("a README: its pictures show, and lead to the live runs", async () => {
  const [draw, image, convert] = recipe("A README");
  const { folder, run } = project("readme", { "README.in.md": `${image}\n${recipe("reveal.js")[1]}` });
  run(draw);
  run(convert);
  assert.match(readFileSync(join(folder, "election.svg"), "utf8"), /@keyframes|<animate/);
  writeFileSync(join(folder, "index.html"), run("markdown-it README.md"));
  const { page, calm } = await visit(`${PROJECTS}/readme`, { ...STILL, serviceWorkers: "block" });
  const pictures = await page
    .locator("a > img")
    .evaluateAll((all) => all.filter((one) => one.naturalWidth > 0 && one.alt).map((one) => one.parentElement.href));
  assert.equal(pictures.length, 2);
  for (const [at, nodes] of [5, 3].entries()) {
    await page.goto(pictures[at]);
    await page.getByRole("button", { name: /^Node n1/ }).waitFor();
    await idle(page);
    assert.equal(await page.getByRole("button", { name: /^Node n\d/ }).count(), nodes);
  }
  calm();
  await page.close();
});
