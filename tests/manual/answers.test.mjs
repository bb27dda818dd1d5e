// The answers: their pages are fresh, small and linked, and a mistake in a file or a false claim fails the build.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { gzipSync } from "node:zlib";
import { drawFigure } from "../../xtask/answers/figures.mjs";
import { readAnswer } from "../../xtask/answers/read.mjs";
import { isSameRun } from "../../xtask/answers/same-run.mjs";
import { openPlayground } from "../../xtask/picture.mjs";

const NAME = "lost-write-on-failover";
const read = (path) => readFileSync(path, "utf8");
const pages = readdirSync("q").filter((name) => name.endsWith(".html"));
const folder = mkdtempSync(join(tmpdir(), "answers-"));
after(() => rmSync(folder, { recursive: true }));

/** Checks an answer after one edit of one of its files. */
async function checkEdited(file, from, to) {
  cpSync("content/answers", folder, { recursive: true });
  const text = read(join(folder, file));
  assert.notEqual(text.replace(from, to), text, `${from} is not in ${file}`);
  writeFileSync(join(folder, file), text.replace(from, to));
  const { en } = readAnswer(file.split(".")[0], folder);
  for (const figure of en.figures) await drawFigure(figure, en, new Map());
}

test("q/ is what the answers and their runs give @short", () => {
  const { status, stderr } = spawnSync(process.execPath, ["xtask/answers/build.mjs", "--check"], { encoding: "utf8" });
  assert.deepEqual([status, stderr], [0, ""]);
});

test("a page names no build, its links exist, and it has at most 40 KB with its pictures @short", () => {
  assert.ok(pages.length > 100);
  for (const name of pages) {
    const html = read(`q/${name}`);
    assert.doesNotMatch(html, /\?v=|\/[\da-f]{8}\.|\.wasm|undefined|\*\*/, name);
    const links = [...html.matchAll(/(?:href|src|srcset|data-run)="(?!https?:)([^"?#]+)/g)].map(([, link]) => link);
    for (const link of links) assert.ok(existsSync(join("q", link)), `${name}: ${link}`);
    const fetched = [name, "page.css", "page.js", ...[...html.matchAll(/<img src="([^"]+)/g)].map(([, link]) => link)];
    const bytes = fetched.reduce((all, file) => all + gzipSync(read(`q/${file}`)).length, 0);
    assert.ok(bytes <= 40_000, `${name}: ${bytes} bytes`);
  }
});

test("a claim that the run does not bear out fails, with its position @short", async () => {
  for (const [file, from, to, message] of [
    [`${NAME}.md`, "expect reply B old", "expect reply B new", /failover\.md:\d+: expect reply B new/],
    [`${NAME}.md`, "expect leader n3", "shows x=newest", /shows x=newest: the figure has only/],
    [`${NAME}.md`, "expect leader n3", "expect nonsense", /failover\.md:\d+: /],
    [`${NAME}.md`, /<!--[^]*?-->/, "", /expected a comment after the link/],
    ["kafka-lost-messages.md", "<!--", "<!--\nexpect leader n1\nexpect leader n2", /expect leader n[12]: /],
    ["two-or-three-phases.md", /(?<=^shows .* \/ .*: )holds/m, "blocks", /the figure has only/],
  ])
    await assert.rejects(checkEdited(file, from, to), message);
});

test("a claim is checked at the figure's step, not at the end of the run", async () => {
  const { en } = readAnswer(NAME);
  const draw = (at) => drawFigure({ ...en.figures[0], at }, en, new Map());
  await assert.rejects(draw(12), /expect n2 crashed/);
  await assert.rejects(draw(40), /expect n2 crashed/);
  await assert.rejects(draw(999), /there is no step 999/);
});

test("two runs are the same if they differ only in narration", () => {
  const text = openPlayground("written/cache-slow-reader").text();
  assert.ok(isSameRun(text, read("q/figures/written-cache-designs-3-2.txt")));
  for (const [from, to] of [
    [/^(without \S+) \S+$/m, "$1"],
    [/^nodes 4$/m, "$&\nset reads 1"],
    [/^(deliver n3->n2 Fill)\n(.*)$/m, "$2\n$1"],
    ["disk(row=1)", "disk(row=0)"],
  ])
    assert.ok(!isSameRun(text, text.replace(from, to)), String(from));
});

test("a mistake in the format says where it is and what was expected", async () => {
  for (const [suffix, from, to, message] of [
    ["", /\*\*(Yes.*?)\*\*/, "$1", /\.md:3: expected the answer to begin with its point in bold/],
    ["", "Asynchronous replication does", "One. Two. It does", /:3: the answer has 5 sentences/],
    ["", "## Sources", "## Literature", /expected `## Sources`/],
    ["", "&at=25", "", /expected a paragraph with one link/],
    ["", "(split-brain.md)", "(split-brian.md)", /expected one link to another answer/],
    ["", /\[(`WAIT`)]\(.*?\)/, "$1", /a link to the statement's source/],
    ["", "The failover tool.", "<b>Tool</b>", /found HTML/],
    [".zh", "&at=25", "&at=24", /expected the same figures/],
    [".zh", "**。", "。**", /`\*\*` does not end the bold text/],
  ])
    await assert.rejects(checkEdited(`${NAME}${suffix}.md`, from, to), message);
});

test("every declared decisive step has a note, and no answer declares another @short", () => {
  const endings = JSON.parse(read("pkg/endings.json"));
  for (const { run, at } of endings.filter(({ card }) => !card)) {
    assert.equal(endings.filter((ending) => ending.run === run).length, 1, run);
    const playground = openPlayground(run);
    playground.seek(0, at);
    assert.equal(playground.note()?.index, at, run);
    playground.free();
  }
});

test("advice against a loss names the clients and settings that it depends on, in both languages @short", () => {
  const order = ["enable.idempotence=true", "librdkafka", "Producer.Idempotent", "Balancer", "MessageListenerOrderly"];
  for (const [id, words] of Object.entries({
    "acknowledge-before-or-after": ["acks=all", "enable.auto.offset.store=false", "FetchMessage", "FLUSH_DISK_TIMEOUT"],
    "cache-delete-fails": ["immediateWrites()"],
    "commit-and-power-failure": ["innodb_flush_log_at_trx_commit", "sync_binlog"],
    "kafka-lost-messages": ["RequiredAcks", "librdkafka", "3.7"],
    "message-order": order,
    "order-by-key": order,
    "poison-messages": ["DefaultMQPushConsumer", "maxReconsumeTimes"],
    "redis-wait": ["pipeline(transaction=False)"],
  })) {
    const { en, zh } = readAnswer(id);
    for (const { path, systems } of [en, zh]) {
      const missing = words.filter((word) => !systems.some(({ text }) => text.includes(word)));
      assert.deepEqual(missing, [], path);
    }
  }
});

test("an answer keeps its address @short", () => {
  const names = pages.filter((name) => !name.includes(".zh.")).map((name) => name.replace(".html", ""));
  assert.deepEqual(
    names.sort(),
    read("tests/stored/links/answers.txt").trim().split("\n").sort(),
    "append a new answer to this list",
  );
});
