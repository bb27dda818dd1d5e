#!/usr/bin/env node
// `npx consensus-playground`. Each command is a module with `run(words)`, imported only when it is called. None needs a
// library to start, so that they run in a clone where nothing is installed.

import { readFileSync } from "node:fs";
import { fail } from "./command.js";

/** @type {Record<string, {summary: string, load: () => Promise<{run: (words: string[]) => unknown}>}>} */
const COMMANDS = {
  serve: { summary: "Serves the page and the manual on this machine (the default)", load: () => import("./server.js") },
  export: { summary: "Writes the files that a site must host", load: () => import("./export.js") },
  render: { summary: "Draws a run as SVG, PNG or PDF", load: () => import("../pkg/render/render.js") },
};
const summaries = Object.entries(COMMANDS).map(([name, { summary }]) => `  ${name.padEnd(8)}${summary}`);
const USAGE = `Usage: npx consensus-playground [--port PORT]
       npx consensus-playground COMMAND [OPTIONS]

${summaries.join("\n")}

  -h, --help     Prints this help, or a command's
  -V, --version  Prints the version

Commands such as run, explore and check need the native program: see "Installing" in the manual.`;

const words = process.argv.slice(2);
const [first = "serve", ...rest] = words;
if (first === "-h" || first === "--help") console.log(USAGE);
else if (words.includes("-V") || words.includes("--version")) {
  const { name, version } = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));
  console.log(name, version);
} else if (Object.hasOwn(COMMANDS, first)) await (await COMMANDS[first].load()).run(rest);
else if (first.startsWith("-")) await (await COMMANDS.serve.load()).run(words.filter((word) => word !== "serve"));
else fail(`\`${words.join(" ")}\` is not a command of the npm package\n\n${USAGE}`);
