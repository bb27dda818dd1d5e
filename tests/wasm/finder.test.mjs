// People's own words find the runs that show them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { finder } from "../../www/features/scenarios/finder.js";

const read = (path) => JSON.parse(readFileSync(new URL(`../../${path}`, import.meta.url), "utf8"));
const entries = read("pkg/scenarios.json");
const { protocols, subjects, terms } = read("words/terms.json");
const find = finder(entries, terms);
const ids = (asked) => find(asked).map(({ id }) => id);

test("every run that the table names is there, and every protocol has a few words", () => {
  const known = new Set(entries.map(({ id }) => id));
  for (const { said, shown } of terms) assert.deepEqual([said, shown.filter((id) => !known.has(id))], [said, []]);
  const all = new Set(entries.map(({ protocol }) => protocol));
  assert.deepEqual(Object.keys(protocols).sort(), [...all].sort());
  for (const { en, zh } of Object.values(protocols)) assert.ok(en.length <= 30 && /\p{Script=Han}/u.test(zh), en);
});

test("every subject has three runs or more, and a lesson about one of them", () => {
  const text = (name) => readFileSync(new URL(`../../course/${name}`, import.meta.url), "utf8");
  const course = text("ORDER")
    .trim()
    .split("\n")
    .map((name) => text(`${name}.txt`))
    .join("");
  assert.ok(subjects.length >= 13);
  for (const { title, runs } of subjects) {
    assert.ok(runs.length >= 3 && runs.every((run) => entries.some(({ id }) => id === run)), title.en);
    assert.ok(
      runs.some((run) => course.includes(`\nscenario ${run}\n`)),
      title.en,
    );
  }
});

test("what people say finds a run that shows it first", () => {
  for (const [asked, expected] of [
    ["data loss", /^raft\/log-lost-in-a-restart$/],
    ["lost write", /^raft\/log-lost-in-a-restart$/],
    ["lost wrte", /^raft\/log-lost-in-a-restart$/],
    ["split brain", /split-brain$/],
    ["Split-Brain", /split-brain$/],
    ["etcd", /^raft\/leader-election$/],
    ["kafka", /^primary_backup\/isr-of-one$/],
    ["kafak", /^primary_backup\/isr-of-one$/],
    ["mongodb", /^primary_backup\/lost-when-asynchronous$/],
    ["mongo", /^primary_backup\/lost-when-asynchronous$/],
    ["elction", /^raft\/leader-election$/],
    ["election", /^raft\/leader-election$/],
    ["stale read", /stale-read$/],
    ["cassandra", /^quorum\//],
    ["2pc", /^two_phase_commit\/commit$/],
    ["deadlock", /^two_phase_commit\//],
    ["figure 8", /^raft\/figure-8/],
    ["figure 7", /^raft\/figure-7$/],
    ["joint-consensus", /^raft\/joint-consensus$/],
    ["merkle", /^gossip\/merkle-/],
    ["abd", /^abd\//],
    ["paxos", /^paxos\//],
    ["脑裂", /split-brain$/],
    ["丢数据", /^raft\/log-lost-in-a-restart$/],
    ["数据丢失", /^raft\/log-lost-in-a-restart$/],
    ["选举", /^raft\/leader-election$/],
    ["两阶段提交", /^two_phase_commit\/commit$/],
  ]) {
    const [first] = ids(asked);
    assert.match(first ?? "nothing", expected, asked);
  }
});

test("what nobody could mean finds nothing, and nothing asked is everything", () => {
  assert.deepEqual(ids("zzzz qqqq"), []);
  assert.equal(ids(" ").length, entries.length);
});
