// The reference of the command line, from the help of the binary in PLAYGROUND_BINARY.
import { execFileSync } from "node:child_process";
import { withGenerated } from "./generated.mjs";

const PAGE = "docs/command-line.md";

/** @param {string[]} command */
function help(...command) {
  const binary = process.env.PLAYGROUND_BINARY;
  if (!binary) throw new Error("PLAYGROUND_BINARY is not set; expected the path of consensus-playground");
  // The program's name and environment are fixed, so that the help text depends on neither the binary's file name nor
  // the terminal's settings.
  return execFileSync(binary, [...command, "--help"], { argv0: "consensus-playground", env: {}, encoding: "utf8" });
}

/** @param {string} text */
const block = (text) => ["```text", text.trimEnd().replace(/ +$/gm, ""), "```"].join("\n");

/** @returns {Promise<Map<string, string>>} */
export async function pages() {
  const overview = help();
  const [list] = overview.split("Commands:\n")[1].split("\n\n");
  const commands = [...list.matchAll(/^ {2}(\S+)/gm)].map(([, name]) => name).filter((name) => name !== "help");
  const sections = commands.map((name) => `### ${name}\n\n${block(help(name))}`);
  return new Map([[PAGE, withGenerated(PAGE, "command-line", [block(overview), ...sections].join("\n\n"))]]);
}
