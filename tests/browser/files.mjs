// The files under test. `cargo xtask test` checks what ships: the binary with pkg/ built in, and the site made of
// it. A test file that runs alone gets www/ as it is on disk, bundled into a temporary folder, so it needs no build.
import { execFile, execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";

const ROOT = resolve(import.meta.dirname, "../..");
const IS_SHIPPED = process.env.PLAYGROUND_SHIPPED === "1";

export const BINARY = process.env.PLAYGROUND_BINARY ?? join(ROOT, "target/debug/consensus-playground");

/** @type {Promise<string> | undefined} */
let bundling;

/** The checkout whose pkg/ is under test. */
export const checkout = async () => (IS_SHIPPED ? ROOT : (bundling ??= bundledCheckout()));

/** The environment in which the binary serves the files under test. */
export const binaryEnvironment = async () =>
  IS_SHIPPED ? process.env : { ...process.env, CONSENSUS_PLAYGROUND_CHECKOUT: await checkout() };

/** Fails if a server has its built-in page although the one on disk is under test. @param {string} address */
export async function checkServer(address) {
  if (IS_SHIPPED || (await fetch(`${address}pkg/from-disk.js`)).ok) return;
  throw new Error(`${BINARY} does not read the page from disk; build it again with \`cargo build\``);
}

/** The folder of the site, as `cargo xtask dist` writes it. */
export function siteFolder() {
  if (process.env.PLAYGROUND_DIST) return process.env.PLAYGROUND_DIST;
  const output = execFileSync("cargo", ["xtask", "test-site"], { cwd: ROOT, encoding: "utf8" });
  return output.trim().split("\n").at(-1);
}

/** Mirrors the checkout in a temporary folder, with fresh bundles in its pkg/. */
async function bundledCheckout() {
  const mirror = mkdtempSync(join(tmpdir(), "playground-checkout-"));
  process.once("exit", () => rmSync(mirror, { recursive: true, force: true }));
  for (const folder of ["www", "embed", "scenarios", "q"])
    symlinkSync(join(ROOT, folder), join(mirror, folder), "junction");
  for (const page of ["index.html", "compare.html", "consistency.html", "programs.html"])
    cpSync(join(ROOT, page), join(mirror, page));
  cpSync(join(ROOT, "pkg"), join(mirror, "pkg"), { recursive: true });
  writeFileSync(join(mirror, "pkg/from-disk.js"), "");
  const bundle = async (name) => {
    const out = join(mirror, "bundles", name);
    const glue = join(ROOT, "pkg/consensus_playground.js");
    await promisify(execFile)(process.execPath, [join(ROOT, "xtask/bundle.mjs"), glue, out, name]);
    cpSync(out, join(mirror, "pkg", name), { recursive: true });
  };
  await Promise.all(["page", "embed", "programs", "consistency"].map(bundle));
  return mirror;
}
