// Installs mdBook, which builds the manual and examples/mdbook.
import { execFileSync, spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { root } from "../replace.mjs";

const VERSION = "0.5.2";

/** The path of mdBook, which is installed below the target folder on first use. */
export function mdbook() {
  const folder = resolve(root, process.env.CARGO_TARGET_DIR ?? "target", `xtask/mdbook-${VERSION}`);
  const program = join(folder, "bin/mdbook");
  const runs = () => spawnSync(program, ["--version"]).status === 0;
  if (runs()) return program;
  rmSync(folder, { recursive: true, force: true });
  // conda-forge's build is tried first, because it saves minutes of compiling. It is optional, since micromamba may not
  // be installed.
  const channel = ["--override-channels", "--channel", "conda-forge"];
  const create = ["create", "--yes", "--prefix", folder, ...channel, `mdbook=${VERSION}`];
  const { error, stderr } = spawnSync("micromamba", create, { encoding: "utf8" });
  if (runs()) return program;
  console.log(`mdBook is compiled, since micromamba ${error ? "is not installed" : `failed:\n${stderr}`}`);
  const options = ["--locked", "--debug", "--no-default-features", "--features", "search", "--root", folder];
  execFileSync("cargo", ["install", "mdbook", "--version", VERSION, ...options], {
    stdio: "inherit",
    // Without debug information, which nobody needs here, mdBook builds in half the time.
    env: { ...process.env, CARGO_PROFILE_DEV_DEBUG: "0" },
  });
  return program;
}
