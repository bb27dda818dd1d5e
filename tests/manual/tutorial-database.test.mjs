// The database tutorial against a real PostgreSQL, which its own commands start in the reader's folder.
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { providePostgres, skip } from "./servers/postgres.mjs";
import { freePort } from "./servers/process.mjs";
import { Reader, tutorial } from "./tutorial.mjs";

/**
 * Runs the commands that install the driver in a folder that is kept, so that only a change of them needs the network.
 * @param {Reader} reader @param {string} commands
 */
function installDriver(reader, commands) {
  const home = resolve(import.meta.dirname, "../..", process.env.CARGO_TARGET_DIR ?? "target", "tutorial-driver");
  const stamp = join(home, "stamp");
  const wanted = commands + reader.run("command -v python3; python3 --version").output;
  if (!existsSync(stamp) || readFileSync(stamp, "utf8") !== wanted) {
    rmSync(home, { recursive: true, force: true });
    mkdirSync(home, { recursive: true });
    const { status, output } = reader.run(`set -e; cd '${home}'\n${commands}`);
    assert.equal(status, 0, output);
    writeFileSync(stamp, wanted);
  }
  symlinkSync(join(home, "venv"), join(reader.folder, "venv"));
}

test("check your own database", { skip }, async (context) => {
  const reader = new Reader();
  context.after(() => {
    reader.run("pg_ctl stop --pgdata data --mode immediate");
    reader.close();
  });
  providePostgres(reader);
  const port = await freePort();
  const [, writtenPort] = tutorial("database").match(/ -p (\d+)/);
  const markdown = tutorial("database").replaceAll(writtenPort, port);
  const [installation, commands] = markdown.match(/```sh\n(python3 -m venv[^`]*)```/);
  installDriver(reader, commands);
  reader.follow(markdown.replace(installation, ""));

  await context.test("each verdict is about 200 commits, and the stronger levels had conflicts to abort", () => {
    for (const name of ["committed", "repeatable", "serializable"]) {
      const lines = reader.read(`${name}.jsonl`).trim().split("\n");
      const count = (result) => lines.filter((line) => JSON.parse(line).result === result).length;
      assert.equal(count("ok"), 200, name);
      assert.equal(count("aborted") > 0, name !== "committed", name);
    }
  });

  await context.test("the recorder names the driver that was tested", () => {
    assert.ok(reader.read("record.py").includes(markdown.match(/pip install .*/)[0]));
  });

  assert.equal(reader.run(markdown.match(/^pg_ctl start.*/m)[0]).status, 0);

  await context.test("a recording that loses its connections can still be checked", () => {
    const impatient = "PGOPTIONS='-c idle_in_transaction_session_timeout=2'";
    assert.equal(reader.run(`${impatient} venv/bin/python record.py "$DB" serializable > lost.jsonl`).status, 1);
    assert.match(reader.read("lost.jsonl"), /"call": \d+}/);
    const { status, output } = reader.run("consensus-playground history lost.jsonl --consistency-model serializable");
    // The first failure may cancel a client that has not started yet.
    const recorded = reader.read("lost.jsonl").trim().split("\n").length;
    assert.match(output, new RegExp(` ${recorded} operations? by `));
    assert.notEqual(status, 1, output);
  });

  await context.test("the recorder leaves no table behind", () => {
    const { output } = reader.run(`psql "$DB" -XAtc "SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"`);
    assert.equal(output, "0\n");
  });

  await context.test("the recorder refuses an empty URL, although the driver has a default", () => {
    const defaults = `PGHOST=127.0.0.1 PGPORT=${port} PGUSER=tutorial PGDATABASE=postgres`;
    const { status, output } = reader.run(`${defaults} venv/bin/python record.py "" serializable`);
    assert.match(output, /the URL names no host/);
    assert.equal(status, 2);
  });
});
