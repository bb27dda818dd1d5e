// The command line leads to the manual.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { BINARY } from "../browser/files.mjs";

function errorOf(command) {
  const { status, stderr } = spawnSync(BINARY, command.split(" "), { input: "nonsense\n", encoding: "utf8" });
  assert.equal(status, 2, stderr);
  return stderr;
}

test("an error names the page about the input", () => {
  for (const [command, page] of [
    ["run -", "scenarios"],
    ["explore raft --budget nonsense=1", "exploring"],
    ["explore examples/nodes/python/echo.py", "writing-protocols"],
    ["run pkg/part_qr.wasm", "modules"],
    ["history examples/requirements.txt", "histories"],
  ])
    assert.equal(errorOf(command).match(/\nhelp: see `consensus-playground manual (.+)`\n$/)?.[1], page, command);
});

test("`manual PAGE` serves that page, and suggests one for a wrong name", async (t) => {
  const server = spawn(BINARY, ["manual", "protocols/raft", "--no-open"]);
  t.after(() => server.kill());
  const [line] = await once(createInterface({ input: server.stdout }), "line");
  assert.match(await (await fetch(line.match(/http:\S+/)[0])).text(), /<h1 id="raft">/);
  assert.match(errorOf("manual raft"), /no page “raft”; did you mean protocols\/raft\?/);
});
