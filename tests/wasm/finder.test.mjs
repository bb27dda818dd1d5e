// The gallery has every run under a subject with a picture, and people's own words find the runs that show them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { catalogueOf } from "../../www/features/scenarios/catalogue.js";
import { finder } from "../../www/features/scenarios/finder.js";
import { openPlayground } from "../../xtask/picture.mjs";

const read = (path) => JSON.parse(readFileSync(new URL(`../../${path}`, import.meta.url), "utf8"));
const [all, table] = [read("pkg/scenarios.json"), read("words/terms.json")];
const scenarios = all.filter(({ unlisted }) => !unlisted);
const entries = catalogueOf(all, read("pkg/lessons.json"), table.pages);
const subjects = table.families.flatMap((family) => family.subjects);
const find = finder(entries, table);
const ids = (asked) => find(asked).map(({ id }) => id);
const runsOf = (...names) => scenarios.filter(({ subject }) => names.includes(subject)).map(({ id }) => id);

test("all that the table names is there, and every run has a subject", () => {
  const known = new Set(entries.map(({ id }) => id));
  for (const { said, shown } of table.terms) assert.deepEqual([said, shown.filter((id) => !known.has(id))], [said, []]);
  const listed = subjects.map(({ protocol, id }) => `${protocol} ${id}`).sort();
  assert.deepEqual(listed, [...new Set(scenarios.map(({ protocol, subject }) => `${protocol} ${subject}`))].sort());
  for (const { name, about } of subjects) assert.ok(name.en.length <= 18 && /\p{Script=Han}/u.test(about.zh), name.en);
});

test("every subject's thumbnail is a step of one of its runs, without words and in the theme's colours", () => {
  const thumbnails = read("pkg/thumbnails.json");
  assert.ok(JSON.stringify(thumbnails).length < 2400 * subjects.length);
  for (const { id, picture } of subjects) {
    assert.ok(runsOf(id).includes(picture.scenario), id);
    assert.ok(picture.at <= openPlayground(picture.scenario).cursor().length, id);
    assert.match(thumbnails[id], /var\(--/, id);
    assert.doesNotMatch(thumbnails[id], />[^<]{3}|="#|undefined|NaN|Infinity/, id);
  }
  // Models without a figure of their own all get the same drawing.
  const hasFigure = ({ id, protocol }) =>
    protocol !== "written" || /^show\(/m.test(readFileSync(`subjects/${id}/model.py`, "utf8"));
  const drawn = subjects.filter(hasFigure).map(({ id }) => id);
  const alike = drawn.filter((id) => drawn.some((other) => other !== id && thumbnails[other] === thumbnails[id]));
  assert.deepEqual(alike, [], `${alike} have the same thumbnail; choose another picture in subject.json`);
});

test("a description says what happens, not only which rule is off", () => {
  assert.deepEqual(
    scenarios.filter(({ about }) => /^What the rule /.test(about.en)).map(({ id }) => id),
    [],
  );
});

test("the field's names and whole questions find the best run first", () => {
  for (const [asked, ...first] of [
    ["Chandy", "written/money-counted"],
    ["Chandy-Lamport", "written/money-counted", "lesson/consistent-cut"],
    ["bully", "written/highest-leads"],
    ["fencing", "written/late-holder", "lesson/fencing-token"],
    ["fenc", "written/late-holder"],
    ["Ricart", "written/one-inside"],
    ["OR-set", "written/or-set-add-wins"],
    ["ISR", "written/kafka-high-watermark"],
    ["SWIM", "written/slow-node-objects"],
    ["FLP", "written/always-one-more-round"],
    ["Byzantine", "written/four-generals"],
    ["vector clock", "written/question-and-answer", "lesson/vector-clocks"],
    ["weak consistency", "page/consistency", "quorum/stale-read", "lesson/copies"],
    ["弱一致性", "page/consistency", "quorum/stale-read", "lesson/copies"],
    ["强一致性", "page/consistency", "abd/write-then-read"],
    ["主从", "primary_backup/five-steps", "lesson/five-steps"],
    ["2pc blocks", "two_phase_commit/coordinator-crash-blocks", "lesson/blocked"],
    ["Why does 2PC block?", "two_phase_commit/coordinator-crash-blocks"],
    ["2pc阻塞", "two_phase_commit/coordinator-crash-blocks"],
    ["两阶段提交为什么会阻塞", "two_phase_commit/coordinator-crash-blocks"],
    ["kafka loses acknowledged write", "written/kafka-unclean-election", "lesson/unclean-election"],
    ["kafka 为什么会丢数据", "written/kafka-unclean-election"],
    ["how does raft elect a leader", "raft/who-leads"],
    ["what happens when the leader crashes in raft", "raft/leader-crash"],
    ["redis failover loses data", "primary_backup/lost-when-asynchronous"],
    ["we have two data centers: what if one fails?", "raft/two-data-centres"],
    ["what is RPO", "raft/two-data-centres", "lesson/two-data-centres"],
    ["两地三中心", "raft/three-data-centres", "lesson/three-data-centres"],
    ["什么是拜占庭将军问题", "written/four-generals"],
  ])
    assert.deepEqual(ids(asked).slice(0, first.length), first, asked);
});

test("a name finds all runs of its subjects, before any other run", () => {
  for (const [asked, ...names] of [
    ["CRDT", "counter", "or-set", "rga"],
    ["PBFT", "pbft-log"],
    ["HotStuff", "chained-hotstuff"],
    ["Chandy-Lamport", "snapshot"],
  ]) {
    const own = runsOf(...names);
    const runs = find(asked).filter(({ kind }) => kind === "run");
    assert.deepEqual(new Set(runs.slice(0, own.length).map(({ id }) => id)), new Set(own), asked);
  }
  for (const { id, name, said } of subjects)
    for (const asked of [name.en, name.zh, ...said])
      assert.ok(
        find(asked)
          .slice(0, 3)
          .some(({ subject }) => subject === id),
        asked,
      );
});

test("what people say finds a run that shows it first", () => {
  for (const [asked, expected] of [
    ["data loss", /^raft\/log-lost-in-a-restart$/],
    ["lost write", /^raft\/log-lost-in-a-restart$/],
    ["lost wrte", /^raft\/log-lost-in-a-restart$/],
    ["split brain", /split-brain$/],
    ["Split-Brain", /split-brain$/],
    ["etcd", /^raft\/leader-election$/],
    ["kafka", /^written\/kafka-high-watermark$/],
    ["kafak", /^written\/kafka-high-watermark$/],
    ["mongodb", /^primary_backup\/lost-when-asynchronous$/],
    ["mongo", /^primary_backup\/lost-when-asynchronous$/],
    ["elction", /^raft\/leader-election$/],
    ["election", /^raft\/leader-election$/],
    ["stale read", /stale-read$/],
    ["write skew", /isolation-write-skew$/],
    ["phantom", /isolation-phantom$/],
    ["幻读", /isolation-phantom$/],
    ["repeatable read", /isolation-repeatable-read$/],
    ["脏读", /isolation-dirty-read$/],
    ["zookeeper", /^written\/zab-/],
    ["outbox", /^written\/exactly-once-/],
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

test("words for sites find the five runs across data centres, before any other run", () => {
  const expected = [
    "primary_backup/async-standby",
    "primary_backup/sync-standby",
    "quorum/across-regions",
    "raft/three-data-centres",
    "raft/two-data-centres",
  ];
  const english = ["datacenter", "data centre", "Data Centers", "region", "availability zone", "latency", "RPO", "RTO"];
  for (const asked of [...english, "机房", "两地三中心", "数据中心", "可用区", "延迟", "容灾"]) {
    const runs = find(asked).flatMap(({ kind, id }) => (kind === "run" ? [id] : []));
    assert.deepEqual(runs.slice(0, expected.length).sort(), expected, asked);
  }
});

test("what nobody could mean finds nothing, and nothing asked is everything", () => {
  assert.deepEqual(ids("zzzz qqqq"), []);
  assert.equal(ids(" ").length, entries.length);
});
