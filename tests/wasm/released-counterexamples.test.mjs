// A released link keeps its known counterexamples, even if its example's source code has changed since.
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import * as core from "../../pkg/node.js";
import { IS_FREEZING, assertKept, recorded } from "../released/facts.mjs";

const FOLDER = "tests/links/runs";
const RECORD = "known-counterexamples";

/** Every released link, by `VERSION:RUN`. @returns {[string, string][]} */
const releasedLinks = () =>
  readdirSync(FOLDER)
    .filter((file) => file.endsWith(".txt"))
    .flatMap((file) => {
      const lines = readFileSync(`${FOLDER}/${file}`, "utf8").trim().split("\n");
      return lines.map((line) => `${file.slice(0, -".txt".length)}:${line}`.split("\t"));
    });

test("knownCounterexamples() and hunts() keep their rules for released links", () => {
  const names = new Set(recorded(RECORD).map((fact) => fact.split(" ")[0]));
  const [facts, subjects] = [[], new Set()];
  for (const [name, link] of releasedLinks()) {
    if (!IS_FREEZING && !names.has(name)) continue;
    const run = core.Playground.fromLink(link);
    // A release records one link for each protocol and each version of a source.
    const subject = run.program() || run.about().protocol;
    if (names.has(name) || !subjects.has(subject))
      for (const call of ["knownCounterexamples", "hunts"])
        facts.push(...run[call]().map(({ rule }) => `${name} ${call}() has ${rule}`));
    subjects.add(subject);
    run.free();
  }
  assertKept(RECORD, facts);
});
