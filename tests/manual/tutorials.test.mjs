// The tutorials that need only a terminal, and the proof that a wrong tutorial fails.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readerFor, tutorial } from "./tutorial.mjs";

test("write a design, find its bug and ask why", (context) => {
  readerFor(context).follow(tutorial("design"));
});

test("the design's figure is the counterexample that the reader gets", (context) => {
  const [beforeRepair] = tutorial("design").split("## Ask why");
  const reader = readerFor(context);
  reader.follow(beforeRepair);
  const scenarioIn = (text) => reader.run(`consensus-playground show ${text.match(/v1\.[\w-]+/)[0]}`);
  const { output } = scenarioIn(reader.run("consensus-playground explore cache.py").output);
  assert.deepEqual(scenarioIn(beforeRepair), { status: 0, output });
});

test("test your Maelstrom node", (context) => {
  readerFor(context).follow(tutorial("maelstrom"));
});

const block = (language, text) => `\`\`\`${language}\n${text}\n\`\`\``;
const SAMPLE = [
  "Save this as `a.py`:",
  block("python", "one 1\ntwo\nthree"),
  "Change `a.py`:",
  block("diff", " two\n-three\n+four"),
  block("sh", "true\ncat a.py; exit 3"),
  "It exits with status 3:",
  block("text", "one 1\n…\nfo…"),
].join("\n\n");

test("a right tutorial passes", (context) => readerFor(context).follow(SAMPLE));

for (const [mistake, markdown, message] of [
  ["a wrong output", SAMPLE.replace("fo…", "five"), /but the tutorial shows/],
  ["a wrong number", SAMPLE.replace("one 1", "one 2"), /but the tutorial shows/],
  ["an unmarked omission", SAMPLE.replace("\n…\n", "\n"), /but the tutorial shows/],
  ["a wrong exit status", SAMPLE.replace("status 3", "status 1"), /exit status 3, and not 1/],
  ["an unmentioned failure", SAMPLE.replace("true", "false"), /exit status 1, and not 0/],
  ["a change that does not fit", SAMPLE.replace("-three", "-six"), /must fit exactly once/],
  ["a block of unknown purpose", SAMPLE.replace("```sh", "```bash"), /would not be tested/],
  ["a missing download", `Download [b.py](b.py).\n\n${SAMPLE}`, /ENOENT/],
  ["no commands", "# A title\n\nOnly words.\n", /has no command/],
]) {
  test(`a tutorial with ${mistake} fails`, (context) => {
    assert.throws(() => readerFor(context).follow(markdown), message);
  });
}
