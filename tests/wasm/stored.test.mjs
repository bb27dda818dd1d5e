// The links and names in tests/stored/ open with the content that they had.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import * as core from "../../pkg/node.js";
import { abridged } from "../interfaces/golden.mjs";
import { IS_RECORDING, assertKept, recorded } from "../stored/facts.mjs";

const RUN_FILES = readdirSync("tests/stored/links/runs");
const linesOf = (name) => readFileSync(`tests/stored/links/${name}`, "utf8").trim().split("\n");

test("links #s1. keep their scripts, and the answers that the clients get", () => {
  const links = linesOf("s1.txt");
  const facts = links.flatMap((link) => {
    const { script, panels } = core.bandsOf(link, "");
    assert.equal(`#${script}`, link);
    return panels.map(({ id, operations, ending }) => {
      const answers = operations.map(({ value, answeredMs }) => `${value} at ${answeredMs}`);
      return `${link} ${id}: ${[...answers, ending].join(", ")}`;
    });
  });
  assertKept("s1-links", facts);
});

test("links #c1. keep their protocols and faults, and the times at which the clients get answers", () => {
  const facts = linesOf("c1.txt").flatMap((link, line) => {
    const { faults, panels } = core.comparisonOf(link, "");
    const sides = panels.map(({ subject, settings, rules, operations }) => [
      subject,
      ...settings.filter(({ isDefault }) => !isDefault).map(({ id, value }) => `${id}=${value}`),
      ...rules.filter(({ isOn }) => !isOn).map(({ id }) => `without ${id}`),
      ...operations.map(({ answeredMs }) => answeredMs ?? "never"),
    ]);
    const spans = faults.map(({ kind, subjects, fromMs, toMs }) => [kind, ...subjects, `${fromMs}..${toMs}`]);
    return [...sides, ...spans].map((words) => `line ${line + 1}: ${words.join(" ")}`);
  });
  assertKept("c1-links", facts);
});

test("links, also short ones, keep their step, notes, sites, moves, goals, tables and source code", () => {
  const samples = RUN_FILES.filter((file) => file.endsWith("-samples.txt")).flatMap((file) => linesOf(`runs/${file}`));
  const facts = samples.flatMap((line) => {
    const [name, link] = line.split("\t");
    const run = core.Playground.fromLink(link);
    const [scenario] = run.text().split(/^program$/m);
    const parts = {
      step: [run.cursor().index, run.fingerprint()],
      notes: scenario.match(/^note.*/gm),
      sites: scenario.match(/^(site|rtt) .*/gm),
      blocks: scenario.match(/^(move |challenge |setback | ).*/gm),
      tables: scenario.match(/^(design|circumstance|job) .*/gm),
      choices: scenario.match(/^(action|choose|command|fail|recover|loop)\b.*/gm),
      source: run.program()?.match(/.+/g),
    };
    run.free();
    return Object.entries(parts).flatMap(([part, lines]) =>
      lines ? `${name} ${part}: ${abridged(lines.join())}` : [],
    );
  });
  assertKept("link-contents", facts);
});

test("the course keeps the names that addresses and stored progress have", () => {
  const lessons = JSON.parse(readFileSync("pkg/lessons.json", "utf8"));
  assertKept(
    "lessons",
    lessons.map(({ id }) => id),
  );
});

test("a link keeps its known counterexamples, even if its example's source code has changed since", () => {
  const names = new Set(recorded("known-counterexamples").map((fact) => fact.split(" ")[0]));
  const links = RUN_FILES.flatMap((file) =>
    linesOf(`runs/${file}`).map((line) => `${file.replace(/\.txt$/, "")}:${line}`.split("\t")),
  );
  const [facts, subjects] = [[], new Set()];
  for (const [name, link] of links) {
    if (!IS_RECORDING && !names.has(name)) continue;
    const run = core.Playground.fromLink(link);
    // A release records one link for each protocol and each version of a source.
    const subject = run.program() || run.about().protocol;
    if (names.has(name) || !subjects.has(subject))
      facts.push(...run.knownCounterexamples().map(({ rule }) => `${name} ${rule}`));
    subjects.add(subject);
    run.free();
  }
  assertKept("known-counterexamples", facts);
});

/** Links name a module by the hash of its file, so the shipped examples must stay byte for byte. */
const HASHES = {
  election: "0f8f4b6f47e3611181717364c25a5a1ba090643fbdaa492a5850b526568233c4",
  omnipaxos: "dff4df76e90a251d7705f56ed527bb7a2897ab8d1f84977a8287918dd1c9906a",
};

for (const [name, hash] of Object.entries(HASHES)) {
  test(`pkg/modules/${name}.wasm opens the links that releases made with it`, () => {
    const file = readFileSync(`pkg/modules/${name}.wasm`);
    assert.equal(createHash("sha256").update(file).digest("hex"), hash, "see RELEASED in xtask/src/modules.rs");
  });
}
