// Builds examples/ with the documentation generators that they demonstrate: `node xtask/examples.mjs HOME PACKAGE`. The
// tools that examples/ pins are first installed into HOME with pip and npm; an existing installation is reused. PACKAGE
// is the folder of the npm package, which is checked by package linters, packed, and installed into an application.
// HOME/examples/ holds the result.

import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { mdbook } from "./manual/mdbook.mjs";
import { root } from "./replace.mjs";

/** Neither npm nor pip repeats a download whose connection breaks in the middle. */
const DOWNLOAD = { tries: 3 };
const isWindows = process.platform === "win32";
const [home, packed] = process.argv.slice(2).map((path) => resolve(path));
const sources = join(root, "examples"),
  copies = join(home, "examples");
mkdirSync(home, { recursive: true });

/** Runs a program, and shows its output only if it fails. */
function run(what, program, values, { folder = home, env = {}, tries = 1 } = {}) {
  const began = performance.now();
  try {
    execFileSync(program, values, {
      cwd: folder,
      env: { ...process.env, ...env },
      stdio: ["ignore", "pipe", "pipe"],
      shell: isWindows && program === "npm",
    });
  } catch (error) {
    console.error(`${error.stdout ?? ""}${error.stderr ?? ""}\n${what} failed: ${error.message}`);
    if (tries === 1) process.exit(1);
    return run(what, program, values, { folder, env, tries: tries - 1 });
  }
  console.log(`${what}: ${((performance.now() - began) / 1000).toFixed(1)} s`);
}

/**
 * Calls `make` to install a tool, unless `names`, the text that pins its versions, is unchanged since the last
 * installation.
 */
function install(what, names, make) {
  const stamp = join(home, `${what}.stamp`);
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === names) return;
  make();
  writeFileSync(stamp, names);
}

const python = join(home, "python", isWindows ? "Scripts/python.exe" : "bin/python");
const requirements = join(sources, "requirements.txt");
install("python", readFileSync(requirements, "utf8"), () => {
  rmSync(join(home, "python"), { recursive: true, force: true });
  run("A Python environment (needs Python 3 with venv)", isWindows ? "python" : "python3", [
    "-m",
    "venv",
    join(home, "python"),
  ]);
  run(
    "MkDocs, Sphinx and Jupyter by pip",
    python,
    ["-m", "pip", "install", "--quiet", "--no-compile", "--disable-pip-version-check", "--requirement", requirements],
    DOWNLOAD,
  );
});
install("npm", readFileSync(join(sources, "package-lock.json"), "utf8"), () => {
  for (const name of ["package.json", "package-lock.json"]) cpSync(join(sources, name), join(home, name));
  run("VitePress, Vite and reveal.js by npm", "npm", ["ci", "--no-audit", "--no-fund"], DOWNLOAD);
});
// Docusaurus needs about a thousand packages. It has its own lock file, so that other users of examples/package.json
// need not install them.
const docusaurus = join(home, "docusaurus");
install("docusaurus", readFileSync(join(sources, "docusaurus/package-lock.json"), "utf8"), () => {
  for (const name of ["package.json", "package-lock.json"])
    cpSync(join(sources, "docusaurus", name), join(docusaurus, name));
  run("Docusaurus by npm", "npm", ["ci", "--no-audit", "--no-fund"], { folder: docusaurus, ...DOWNLOAD });
});

rmSync(copies, { recursive: true, force: true });
cpSync(sources, copies, { recursive: true });
const modules = join(home, "node_modules");
const node = (what, script, values, folder) =>
  run(what, process.execPath, [join(modules, script), ...values], { folder });

run("MkDocs", python, ["-m", "mkdocs", "--quiet", "build", "--strict"], { folder: join(copies, "mkdocs") });
run("Sphinx", python, ["-m", "sphinx", "-q", "-W", ".", "site"], { folder: join(copies, "sphinx") });
run("mdBook", mdbook(), ["build", "--dest-dir", "site"], { folder: join(copies, "mdbook") });
node("VitePress", "vitepress/bin/vitepress.js", ["build", "--outDir", "site"], join(copies, "vitepress"));

node("publint", "publint/src/cli.js", ["run", packed, "--strict"], home);
run("The package by npm", "npm", ["pack", packed, "--pack-destination", home]);
const tarball = join(home, "consensus-playground.tgz");
const { bin, version } = JSON.parse(readFileSync(join(packed, "package.json"), "utf8"));
renameSync(join(home, `consensus-playground-${version}.tgz`), tarball);
node("attw", "@arethetypeswrong/cli/dist/index.js", [tarball, "--profile", "esm-only"], home);
cpSync(tarball, join(copies, "consensus-playground.tgz"));
const application = join(copies, "vite");
run("The package installed", "npm", ["install", "--no-audit", "--no-fund", "--prefer-offline"], {
  folder: application,
  ...DOWNLOAD,
});
const compiler = join(root, "node_modules/typescript/bin/tsc");
run("The package's types in an application", process.execPath, [compiler, "--project", application]);
run("The package's types are the element's", process.execPath, [compiler, "--project", join(root, "tests/docs")]);
node("Vite", "vite/bin/vite.js", ["build", "--outDir", "site"], application);

const notes = join(copies, "docusaurus");
symlinkSync(join(docusaurus, "node_modules"), join(notes, "node_modules"), "junction");
for (const page of ["index.md", "second.mdx"]) {
  const command = ["render", `source/${page}`, "-o", `docs/${page}`, "--site", "https://playground.example/"];
  run(`The posters of ${page}`, process.execPath, [join(packed, bin["consensus-playground"]), ...command], {
    folder: notes,
  });
}
run(
  "Docusaurus",
  process.execPath,
  ["node_modules/@docusaurus/core/bin/docusaurus.mjs", "build", "--out-dir", "site"],
  {
    folder: notes,
    env: { NO_UPDATE_NOTIFIER: "1" },
  },
);
