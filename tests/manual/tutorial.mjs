// Follows a tutorial as a reader does, by its Markdown alone. What a block of code means is said by its language and by
// the paragraph before it:
//
//   "Download [NAME](PATH)"        copies the linked file into the reader's folder
//   "… as `NAME`:" and a block     writes that file
//   "… `NAME` …" and a diff block  changes that file
//   an sh block                    runs each line; all must exit with 0, unless …
//   "exits with status N"          … this follows, which speaks of the last line
//   a text block                   is all that the last line prints; "…" is any text, or alone any lines;
//                                  from "values will differ" on, a number or a key (x, y) is any word
//
// Any other block is refused, so that nothing is shown untested. Live figures are left to `check`.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { BINARY } from "../browser/files.mjs";

/**
 * @typedef {{ kind: "run", command: string, status: number, shown?: string, valuesDiffer?: boolean }} Command
 * @typedef {Command | { kind: "download" | "write" | "change", name: string, text: string }} Step
 */

const TUTORIALS = resolve(import.meta.dirname, "../../docs/tutorials");
/** Only ends a command that hangs. */
const COMMAND_TIMEOUT_MS = 300_000;
/** The interpreter itself: a version manager's script in front of it costs more than a node's whole run. */
const PYTHON = execFileSync("python3", ["-c", "import sys; print(sys.executable)"], { encoding: "utf8" }).trim();

/** @param {string} name */
export const tutorial = (name) => readFileSync(join(TUTORIALS, `${name}.md`), "utf8");

/** @param {string} markdown @returns {Step[]} */
function stepsOf(markdown) {
  /** @type {Step[]} */
  const steps = [];
  const lastCommand = () => {
    const last = steps.at(-1);
    assert.ok(last?.kind === "run", "an output or an exit status follows no command");
    return last;
  };
  let paragraph = "";
  let valuesDiffer = false;
  for (const [whole, , language, text] of markdown.matchAll(/^(`{3,})(\w*)\n([^]*?)^\1$|(?:^(?!```).+\n?)+/gm)) {
    if (text === undefined) {
      assert.doesNotMatch(whole, /```/, "an indented block would not be tested");
      paragraph = whole.replace(/\s+/g, " ").trim();
      for (const [, name, path] of paragraph.matchAll(/[Dd]ownload \[(\S+)\]\((\S+?)\)/g))
        steps.push({ kind: "download", name, text: path });
      valuesDiffer ||= paragraph.includes("values will differ");
      const status = paragraph.match(/exits with status (\d+)/)?.[1];
      if (status) lastCommand().status = Number(status);
      continue;
    }
    const saved = paragraph.match(/ as `(\S+)`:$/)?.[1];
    const changed = paragraph.match(/`([\w/-]+\.(?:py|html))`/)?.[1];
    if (saved) steps.push({ kind: "write", name: saved, text });
    else if (language === "diff" && changed) steps.push({ kind: "change", name: changed, text });
    else if (language === "sh")
      for (const command of text.trim().split(/(?<!\\)\n/)) steps.push({ kind: "run", command, status: 0 });
    else if (language === "text") {
      assert.equal(lastCommand().shown, undefined, "a command has two outputs");
      Object.assign(lastCommand(), { shown: text, valuesDiffer });
    } else assert.equal(language, "consensus", `this block would not be tested:\n${whole}`);
    paragraph = "";
  }
  return steps;
}

/** @param {Command} command */
function outputPattern({ shown = "…", valuesDiffer }) {
  const linePattern = (line) => {
    if (line.trim() === "…") return "(?:.*\n)*";
    const pattern = line.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&").replaceAll("…", ".*");
    return `${valuesDiffer ? pattern.replace(/\b(\d+|x|y)\b/g, "\\w+") : pattern}\n`;
  };
  return new RegExp(`^${shown.trimEnd().split("\n").map(linePattern).join("")}$`);
}

/** @param {string} source @param {string} diff */
function patched(source, diff) {
  const without = (sign) => diff.replace(new RegExp(`^[${sign}].*\n`, "gm"), "").replace(/^./gm, "");
  const parts = source.split(without("+"));
  assert.equal(parts.length, 2, `this change must fit exactly once:\n${diff}`);
  return parts.join(without("-"));
}

/** A reader whose folder is removed after the test. @param {import("node:test").TestContext} context */
export function readerFor(context) {
  const reader = new Reader();
  context.after(() => reader.close());
  return reader;
}

/** Someone with an empty folder and the installed command. */
export class Reader {
  folder = mkdtempSync(join(tmpdir(), "playground-tutorial-"));
  /** The first folder of the reader's PATH. */
  bin = join(this.folder, ".bin");
  /** Each command has a shell of its own, so what was exported is repeated. */
  #exports = "";

  constructor() {
    mkdirSync(this.bin);
    symlinkSync(resolve(BINARY), join(this.bin, "consensus-playground"));
  }

  /** @param {string} name */
  read(name) {
    return readFileSync(join(this.folder, name), "utf8");
  }

  /** Runs a command; `output` has both streams, as a terminal does. @param {string} command */
  run(command) {
    const { status, stdout, error } = spawnSync("sh", ["-c", `exec 2>&1\n${this.#exports}${command}`], {
      cwd: this.folder,
      env: {
        ...process.env,
        PATH: [this.bin, dirname(PYTHON), process.env.PATH].join(delimiter),
        PYTHONDONTWRITEBYTECODE: "",
        PYTHONPYCACHEPREFIX: join(this.folder, ".pycache"),
      },
      encoding: "utf8",
      timeout: COMMAND_TIMEOUT_MS,
    });
    assert.ifError(error);
    if (command.startsWith("export ")) this.#exports += `${command}\n`;
    return { status, output: stdout };
  }

  /** Does all that the text says, and fails where something else happens than it shows. @param {string} markdown */
  follow(markdown) {
    const steps = stepsOf(markdown);
    assert.ok(
      steps.some((step) => step.kind === "run" && step.shown),
      "the tutorial has no command with an output",
    );
    for (const step of steps) {
      if (step.kind === "run") {
        const { status, output } = this.run(step.command);
        const happened = `$ ${step.command}\n${output}`;
        assert.equal(status, step.status, `exit status ${status}, and not ${step.status}:\n${happened}`);
        assert.ok(outputPattern(step).test(output), `${happened}\nbut the tutorial shows:\n${step.shown}`);
        continue;
      }
      const file = join(this.folder, step.name);
      if (step.kind === "download") copyFileSync(join(TUTORIALS, step.text), file);
      else writeFileSync(file, step.kind === "write" ? step.text : patched(this.read(step.name), step.text));
    }
  }

  close() {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
