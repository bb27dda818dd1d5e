// The headline and the scene of a comparison. crates/web/src/compare/tests.rs checks its runs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Playground, comparisonOf, linkOfSide } from "../../pkg/node.js";
import { estimatedText } from "../../www/drawing/font-metrics.js";
import { bandsScene } from "../../www/drawing/layouts/bands/bands.js";
import { bandsGrid, minHeightOf } from "../../www/drawing/layouts/bands/grid.js";
import { headlineOf } from "../../www/features/bands/compare/headline.js";
import { notesOf, setupOf } from "../../www/features/bands/compare/words.js";
import { figureOfComparison } from "../../www/features/bands/figures.js";
import { valueNamesOf } from "../../www/features/bands/words.js";
import { addWords, fetchWords, translate } from "../../www/i18n/i18n.js";
import compare from "../../www/locale/en.compare.js";
import consistency from "../../www/locale/en.consistency.js";
import { sceneFaults, textsOf } from "./drawn.mjs";

addWords(compare, () => import("../../www/locale/zh.compare.js"));
addWords(consistency, () => import("../../www/locale/zh.consistency.js"));
await fetchWords("zh");

function pageOf(start, edits = [], language = "en") {
  const { script } = edits.reduce((before, edit) => comparisonOf(before.script, edit, ""), comparisonOf(start, "", ""));
  const compared = comparisonOf(script, "");
  const t = (key, values) => translate(language, key, values);
  return { figure: figureOfComparison(compared), language, t, translators: {} };
}

const headline = (page) =>
  headlineOf(page)
    .map(({ text }) => text)
    .join("");

test("each question has its words, and its headline answers it", () => {
  const answers = {
    quorums:
      /^Cut off, Raft’s clients wait until the partition heals. Dynamo answers reads within 40 ms, but 3 of 3 reads are stale.$/,
    consensus: /Raft answers within 80 ms. ABD answers within 120 ms. Raft is faster with all 10 seeds.$/,
    gossip: /ABD’s clients wait until .* Gossip answers reads within 40 ms, but 3 of 3 reads are stale.$/,
    commit: /Two-phase commit’s clients wait until the node restarts.* Paxos Commit’s clients wait up to 380–570 ms.$/,
    leaders: /Raft’s clients wait up to 270–950 ms. Multi-Paxos’s clients wait up to 270–500 ms. Neither is/,
    views: /Raft’s clients wait up to 270–950 ms. Viewstamped’s clients wait up to 250–530 ms. Neither is/,
    reads:
      /Raft answers reads within 80 ms. Raft \(reads = lease\) answers reads within 40 ms. Raft \(reads = lease\) is faster/,
    loss: /Multi-Paxos’s clients wait up to 120–557 ms. ABD’s clients wait up to 120–270 ms. Neither is/,
    library: /^Cut off, each side’s clients wait until the partition heals.$/,
  };
  for (const id of comparisonOf("", "").questions) {
    assert.ok(compare[`compare.question.${id}`] && compare[`compare.pair.${id}`], id);
    assert.match(headline(pageOf(id)), answers[id]);
  }
});

test("the headline follows an edit", () => {
  for (const [edit, expected] of [
    [
      "remove 0 fault",
      /^Raft answers within 120 ms. Dynamo answers within 40 ms. Only Raft guarantees linearizability.$/,
    ],
    ["replace 0 fault 100 1200 partition n3", /^Cut off, Raft’s clients wait until the partition heals/],
    ["side 1 protocol written kafka", /^With the majority, Raft answers within 80 ms. Kafka’s clients wait/],
    [
      "side 1 protocol two_phase_commit",
      /With the majority, .* commit holds 2 of 3 requests until the partition heals/,
    ],
    ["side 1 same", /^Cut off, each side’s clients wait until the partition heals.$/],
    ["side 1 set read-quorum 3", /^With the majority, .* Dynamo’s clients wait until the partition heals/],
    ["side 1 protocol paxos", /^Raft and Paxos have no request in common/],
    ["shared clients 0", /^There is no client/],
  ])
    assert.match(headline(pageOf("", [edit])), expected);
});

test("a sentence about a fault's end names the fault", () => {
  const kafka = "side 1 protocol written kafka";
  const lasting = headline(pageOf("", [kafka, "replace 0 fault 150 600 partition n3"]));
  assert.match(lasting, /Kafka’s clients wait up to [\d–]+ ms if the partition lasts/);
  const two = headline(pageOf("", [kafka, "fault 400 800 crash leader"]));
  assert.match(two, /Cut off, each side’s clients wait until the partition heals/);
  assert.doesNotMatch(two, /lasts|a fault ends/);
});

test("each side has the times and the names of the run that it opens", () => {
  const page = pageOf("leaders", ["side 1 protocol written kafka", "fault 100 300 partition n3"]);
  const { script, panels, endMs } = page.figure;
  const grid = bandsGrid(page.figure, { width: 1244, height: 520 });
  const texts = textsOf(bandsScene({ ...page, grid, nowMs: endMs, valueNames: valueNamesOf(page) }, estimatedText));
  const opened = Playground.fromLink(linkOfSide(script, 1, 0));
  assert.ok(texts.includes(`${opened.cursor().nowMs} ms`) && !texts.includes("0 ms"), texts.join());
  assert.match(setupOf(page, panels[1]), /^n2 leads/);
  assert.ok(texts.includes("n4") && texts.some((text) => text.includes("n3 (n4 below)")), texts.join());
});

test("the notes name the timeouts, a helper and a default that differs", () => {
  const notes = (...given) =>
    notesOf(pageOf(...given))
      .map(({ title, text }) => `${title}: ${text}`)
      .join("\n");
  assert.match(notes("views"), /^Timeouts: Raft \(election 150–300 ms.*Viewstamped \(silence 200–300 ms/m);
  assert.match(notes("leaders", ["side 1 protocol primary_backup"]), /its view service is an extra node/);
  assert.match(notes("library"), /pre vote is on only in Raft/);
  assert.doesNotMatch(notes("reads"), /Timeouts/);
});

test("a wait for the end of a partition has no number in the figure", () => {
  const page = pageOf("quorums");
  const grid = bandsGrid(page.figure, { width: 1244, height: 520 });
  const texts = textsOf(bandsScene({ ...page, grid, nowMs: 1200, valueNames: valueNamesOf(page) }, estimatedText));
  assert.equal(texts.filter((text) => /until the partition heals|till healed/.test(text)).length, 4);
  assert.doesNotMatch(texts.join(), /waits \d/);
});

test("a request at its usual speed counts as answered, although the fault ends first", () => {
  const { panels } = comparisonOf("", "replace 0 fault 100 340 partition n3");
  const counts = panels.map(({ measures }) => measures.map(({ answered, due }) => `${answered}/${due}`).join(" "));
  assert.deepEqual(counts, ["2/2 0/1", "2/2 1/1"]);
});

test("a run without clients gets requests to measure", () => {
  const link = Playground.fromText("protocol raft\nclients 0\n").link(true);
  assert.match(headline(pageOf(link)), /^Raft answers within [\d–]+ ms. ABD answers within [\d–]+ ms./);
});

test("commit protocols start with the same balances", () => {
  const source = "protocol two_phase_commit\ndisk n2 a=100\ndisk n3 b=50\n\ninvoke A transfer a b 30\n";
  const link = Playground.fromText(source).link(true);
  for (const [query, edit] of [
    ["", ""],
    ["?with=three_phase_commit", ""],
    ["", "side 1 protocol three_phase_commit"],
  ])
    assert.equal(comparisonOf(`compare.html${query}#${link}`, edit).panels[1].measures[0].answered, 1, query + edit);
});

test("a source without requests is compared with itself, and the headline names the side that fails", () => {
  const source = `cluster(nodes=2)
disk(n=0)

def on_start():
    # The count stays small.
    my.n = 1 if rule("small") else 2

def always_bounded(nodes):
    return all(node.n < 2 for node in nodes)
`;
  const link = Playground.fromText(`protocol written\n\nprogram\n${source}`).link(true);
  assert.match(headline(pageOf(link)), /^[^.]*\(without small\) violates “bounded” by \d+ ms. $/);
});

test("any comparison is legible at any width and time, in both languages", () => {
  let state = 64;
  const below = (bound) => (state = (state * 48271) % 2147483647) % bound;
  const protocols = ["abd", "gossip", "multi_paxos", "total_order"];
  for (let round = 0; round < 27; round++) {
    const nodes = 1 + (round % 9);
    const faults = Array.from({ length: below(7) }, () => {
      const [from, node] = [below(900), `n${1 + below(nodes)}`];
      const kind = ["loss 20", `crash ${node}`, `partition ${node}`][below(Math.min(3, nodes + 1))];
      return `fault ${from} ${from + 1 + below(300)} ${kind}`;
    });
    const protocol = nodes < 3 ? "raft" : protocols[below(protocols.length)];
    const edits = ["remove 0 fault", `side 1 protocol ${protocol}`, `shared nodes ${nodes}`, ...faults];
    const page = pageOf("", edits, ["en", "zh"][below(2)]);
    for (const width of [312, 382, 560 + below(440), 1000 + below(900)]) {
      const grid = bandsGrid(page.figure, { width, height: minHeightOf(page.figure, width) + below(2) * below(200) });
      const nowMs = Math.min(page.figure.endMs, below(3000));
      const scene = bandsScene({ ...page, grid, nowMs, valueNames: valueNamesOf(page) }, estimatedText);
      const name = JSON.stringify([edits, width, page.language, nowMs]);
      assert.deepEqual(sceneFaults(scene), [], name);
      assert.equal(scene.groups.filter(({ key }) => /lane \d+ label$/.test(key)).length, 2 * (nodes + 4), name);
      assert.doesNotMatch([headline(page), ...textsOf(scene)].join(), /compare\.|undefined|NaN|[{}]/, name);
    }
  }
});
