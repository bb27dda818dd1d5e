// The gallery has every run under a subject with a picture, and people's own words find the answers and runs for them.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { runEntries, searchedEntries } from "../../www/features/scenarios/catalogue.js";
import { finder, inOrder } from "../../www/features/scenarios/finder.js";
import { UNCOVERED } from "../../www/features/scenarios/vocabulary.js";
import { openPlayground } from "../../xtask/picture.mjs";

const read = (path) => JSON.parse(readFileSync(new URL(`../../${path}`, import.meta.url), "utf8"));
const [all, table] = [read("pkg/scenarios.json"), read("pkg/words/terms.json")];
const scenarios = all.filter(({ unlisted }) => !unlisted);
const entries = searchedEntries(table, runEntries(all, read("pkg/lessons.json")), read("pkg/search.json"));
const subjects = table.families.flatMap((family) => family.subjects);
const find = finder(entries, table);
const ids = (asked) => find(asked).runs.map(({ id }) => id);
const firstThree = (asked) =>
  inOrder(find(asked))
    .slice(0, 3)
    .map(({ id }) => id);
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
    protocol !== "written" || /^show\(/m.test(readFileSync(`content/subjects/${id}/model.py`, "utf8"));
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

test("a name or a whole question finds its page first", () => {
  for (const [asked, first] of [
    ["Why can a distributed system not be both consistent and available?", "answer/cap"],
    ["主从切换 数据丢失", "answer/lost-write-on-failover"],
    ["replication lag", "answer/read-your-writes"],
    ["乐观锁", "answer/optimistic-or-pessimistic-locking"],
    ["Why does 2PC block?", "answer/coordinator-crash"],
    ["两阶段提交为什么会阻塞", "answer/coordinator-crash"],
    ["kafka 为什么会丢数据", "answer/kafka-lost-messages"],
    ["redis failover loses data", "answer/lost-write-on-failover"],
    ["两地三中心", "answer/two-data-centres"],
    ["什么是拜占庭将军问题", "answer/byzantine-nodes"],
    ["should I use saga or 2pc", "answer/saga-or-two-phase-commit"],
    ["Cassandra的HintedHandoff和ReadRepair有什么区别？", "answer/hints-and-read-repair"],
    ["Can I restart an etcd member with a corrupted WAL by deleting its data directory?", "answer/lost-disk"],
    ["延迟双删", "answer/delayed-double-delete"],
    [
      "Is my data still consistent if the machine crashes in the middle of a batch write?",
      "answer/crash-during-a-batch",
    ],
    ["Does WAIT after every command make Redis strongly consistent?", "answer/redis-wait"],
    ["How do I keep Elasticsearch in sync with the database when indexing fails?", "answer/search-index-sync"],
    ["先删缓存再更新数据库，为什么并发时还会不一致？", "answer/update-or-delete-cache"],
    ["多个服务实例各有本地缓存，数据会不一致吗？", "answer/local-caches"],
    ["Seata AT 模式高并发下为什么回滚失败、数据不一致？", "answer/seata-at-rollback"],
    ["写完主库马上读从库，读到旧数据怎么办？", "answer/read-your-writes"],
    ["TCC 遇到网络不通或超时怎么办？", "answer/tcc-timeout"],
    ["Redis 和 MySQL 怎么保持一致，该更新缓存还是删除缓存？", "answer/update-or-delete-cache"],
    ["Redis 主从切换时分布式锁会失效吗，RedLock 能解决吗？", "answer/redis-lock-failover"],
    ["fenc", "answer/fencing-tokens"],
    ["elction", "answer/leader-election"],
    ["What does a leader buy?", "comparison/consensus"],
    ["how do I embed a run in my docs", "manual/embedding"],
    ["Raft", "subject/raft"],
    ["Ricart", "subject/ricart-agrawala"],
    ["raft/figure-7", "raft/figure-7"],
    ["Cache leases", "design/cache-lease"],
  ]) {
    const { best } = find(asked);
    assert.equal(best?.id, first, asked);
    assert.ok(firstThree(asked).includes(first), asked);
  }
  assert.equal(ids("乐观锁")[0], "sql/optimistic");
  assert.ok(ids("Chandy-Lamport").includes("lesson/consistent-cut"));
});

test("of the public questions that have an answer, 85 % find it among the first three results", () => {
  const rows = readdirSync("tests/benches/questions")
    .flatMap((name) => readFileSync(`tests/benches/questions/${name}`, "utf8").trim().split("\n").slice(1))
    .map((line) => line.split("\t"));
  for (const language of ["en", "zh"]) {
    const covered = rows.filter((row) => row[0] === language && row[4] !== "-");
    const found = covered.filter((row) =>
      row[4].split(" ").some((name) => firstThree(row[1]).includes(`answer/${name}`)),
    );
    assert.ok(covered.length > 50 && found.length >= 0.85 * covered.length, `${found.length} of ${covered.length}`);
  }
});

test("a name finds all runs of its subjects, before any other run", () => {
  for (const [asked, ...names] of [
    ["PBFT", "pbft-log"],
    ["HotStuff", "chained-hotstuff"],
    ["Chandy-Lamport", "snapshot"],
  ]) {
    const own = runsOf(...names);
    const runs = find(asked).runs.filter(({ kind }) => kind === "run");
    assert.deepEqual(new Set(runs.slice(0, own.length).map(({ id }) => id)), new Set(own), asked);
  }
  assert.deepEqual(new Set(find("CRDT").subjects.map(({ subject }) => subject)), new Set(["counter", "or-set", "rga"]));
  for (const { id, name, said } of subjects)
    for (const asked of [name.en, name.zh, ...said])
      assert.ok(
        find(asked).subjects.some(({ subject }) => subject === id),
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
    ["write skew", /^sql\/write-skew$/],
    ["phantom", /^sql\/phantom$/],
    ["幻读", /^sql\/phantom$/],
    ["repeatable read", /^sql\/repeatable-read$/],
    ["脏读", /^sql\/dirty-read$/],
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
    const runs = find(asked).runs.flatMap(({ kind, id }) => (kind === "run" ? [id] : []));
    assert.deepEqual(runs.slice(0, expected.length).sort(), expected, asked);
  }
});

test("a topic that is not covered finds nothing, and its words are named", () => {
  for (const [asked, ...unknown] of [
    ["how do I rate limit with a token bucket", "rate limit"],
    ["lsm", "lsm"],
    ["Kafka 消息积压怎么处理", "积压"],
    ["How do I enable TLS between Cassandra nodes?", "TLS"],
    ["java hashmap", "hashmap"],
    ["weather in paris", "weather", "paris"],
    ["zzzz qqqq", "zzzz", "qqqq"],
    ["the"],
    ["?!"],
    ["__proto__ constructor", "proto", "constructor"],
  ])
    assert.deepEqual([firstThree(asked), find(asked).unknown], [[], unknown], asked);
});

test("ordinary words, slips and client libraries neither change the answer nor raise a warning", () => {
  for (const [asked, plain] of [
    ["What typically occurs with multiple concurrent writes?", "concurrent writes"],
    ['Why isn"t my cache fresh, and why doesnt it expire?', "cache fresh expire"],
    ["failover dataloss", "failover data loss"],
    ["causal consistency gurantees", "causal consistency guarantee"],
    ["sarama lost messages", "kafka lost messages"],
    ["请教大家，对于这种脑裂，有其他办法吗？", "脑裂"],
  ]) {
    const { answers, isLoose, unknown } = find(asked);
    assert.deepEqual([answers[0].id, isLoose, unknown], [find(plain).answers[0].id, false, []], asked);
  }
});

test("an answer that is merely the nearest brings no runs", () => {
  const { answers, runs, isLoose } = find("How do I shard a MySQL table by user id?");
  assert.deepEqual([answers.length > 0, runs, isLoose], [true, [], true]);
});

test("no phrasing of an answer is refused as an uncovered topic", () => {
  const phrasings = entries.flatMap(({ kind, said }) => (kind === "answer" ? said : []));
  assert.deepEqual(
    phrasings.filter((text) => text.match(UNCOVERED) && !find(text).best),
    [],
  );
});
