// The reference of the command line, from the help of the binary in PLAYGROUND_BINARY.
import { execFileSync } from "node:child_process";
import { withGenerated } from "./generated.mjs";

const PAGE = "docs/command-line.md";
/** The characters of code that fit into the manual's column. */
const WIDTH = 84;
const DESCRIPTION_INDENT = " ".repeat(10);

/** @param {string[]} command */
function help(...command) {
  const binary = process.env.PLAYGROUND_BINARY;
  if (!binary) throw new Error("PLAYGROUND_BINARY is not set; expected the path of consensus-playground");
  // Neither the file's name nor the terminal's settings may show in the text.
  return execFileSync(binary, [...command, "--help"], { argv0: "consensus-playground", env: {}, encoding: "utf8" });
}

/** The binary leaves wrapping to the terminal, but a block of code would scroll. @param {string} line */
function wrap(line) {
  const indent = " ".repeat(Math.max(0, line.search(/\S/)));
  const parts = line.match(new RegExp(`\\S.{0,${WIDTH - indent.length - 1}}(?= |$)|\\S+`, "g")) ?? [];
  return parts.map((part) => indent + part.trimEnd()).join("\n");
}

/** A help text as a block of code, with each description below its option. @param {string} text */
function block(text) {
  const stacked = text.trimEnd().replace(/^( {2,6}\S.*?) {2,}(?=\S)/gm, `$1\n${DESCRIPTION_INDENT}`);
  return ["```text", ...stacked.split("\n").map(wrap), "```"].join("\n");
}

/** @returns {Promise<Map<string, string>>} */
export async function pages() {
  const overview = help();
  const [list] = overview.split("Commands:\n")[1].split("\n\n");
  const commands = [...list.matchAll(/^ {2}(\S+)/gm)].map(([, name]) => name).filter((name) => name !== "help");
  // Most commands repeat the last paragraph, on exit statuses.
  const statuses = overview.slice(overview.trimEnd().lastIndexOf("\n\n"));
  const sections = commands.map((name) => `### ${name}\n\n${block(help(name).replace(statuses, ""))}`);
  return new Map([[PAGE, withGenerated(PAGE, "command-line", [block(overview), ...sections].join("\n\n"))]]);
}
