// Nodes with fixed roles have names in everything that a reader sees, and ids in everything that a program reads.
import assert from "node:assert/strict";
import { test } from "node:test";
import { frameOf } from "../../www/core/frame.js";
import { withNames } from "../../www/core/node-names.js";
import { nameForms } from "../../www/drawing/node-name.js";
import { openPlayground, openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, draw, faults, inChinese, textsOf, withRole } from "./drawn.mjs";
import { playOf, subjects } from "./subjects.mjs";

const design = (roles, source = "", header = "") =>
  openText(`protocol written\n${header}\nprogram\ncluster(nodes=${JSON.stringify(roles)})\n${source}`);
const namesOf = (playground) =>
  frameOf(playground)
    .nodes.map(({ name }) => name)
    .join();

test("roles become distinct names, unless a name would mislead", () => {
  for (const [roles, source, expected] of [
    [["orders", "MySQL", "db", "iPhone", "库存"], "", "Orders,MySQL,DB,iPhone,库存"],
    [["app", "App", "app 2"], "", "App 1,App 3,App 2"],
    [["n2", "copy of n1", "A", " "], "", "n1,n2,n3,n4"],
    [["primary", "backup", "monitor"], "", "Primary,Backup,Monitor"],
    [["primary", "backup", "monitor"], "memory(role='backup')", "n1,n2,Monitor"],
    [["left", "right"], "memory(n1=0)", "n1,Right"],
    [["left", "right", "last"], "N = [None, 'Redis']\nshow(names='N')", "n1,Redis,n3"],
    [["left", "right"], "N = 7\nshow(names='N')", "n1,n2"],
    [3, "", "n1,n2,n3"],
  ])
    assert.equal(namesOf(design(roles, source)), expected);
  assert.equal(
    namesOf(design(["store", "app"], "", "nodes 12"))
      .split(",")
      .at(-1),
    "App 11",
  );
});

test("a text says each name once, and other words stay", () => {
  const playground = design(["C++ (old)", "shop", "$&<b>", "库存"]);
  frameOf(playground);
  for (const [text, expected] of [
    ["The shop n2 asks n1, and n3’s disk waits", "Shop asks C++ (old), and $&<b>’s disk waits"],
    ["n2 (shop) crashes, and n4（库存）崩溃", "Shop crashes, and 库存崩溃"],
    ["the workshop n2", "the workshop Shop"],
    ["n12, n5, in2, n2x and n2_count", "n12, n5, in2, n2x and n2_count"],
    ["请求 n2 转给库存 n4 处理", "请求 Shop 转给库存处理"],
  ])
    assert.equal(withNames(playground, text), expected);
});

test("a client's key is never taken for a node", () => {
  const playground = openText("protocol two_phase_commit\ninvoke A put n1 5\nrun 200");
  playground.seek(0, 0);
  assert.match(namesOf(playground), /^Coordinator,n2/);
  playground.forward();
  assert.match(namesOf(playground), /^n1,n2/);
  assert.match(withNames(playground, playground.sentence(1).text), /put n1 5/);
});

test("a subject's names are translated, and a user's are not", async () => {
  assert.equal(namesOf(await inChinese(openPlayground("written/exactly-once-play"))), "应用,商店,计费,缓存");
  assert.equal(namesOf(await inChinese(openPlayground("shared_memory/play"))), "内存,写者,读者 1,读者 2");
  assert.equal(namesOf(await inChinese(design(["shop", "app", "app"]))), "Shop,App 1,App 2");
});

test("no abbreviation fits two nodes", () => {
  const frame = frameOf(design(["stock", "store", "proposer", "proposer"]));
  const forms = frame.nodes.flatMap((_, node) => [...new Set(nameForms(frame, node))]);
  assert.equal(new Set(forms).size, forms.length);
  assert.ok(forms.includes("P2"));
});

test("no figure or sentence of a free play has the id of a named node, but its answers do", () => {
  const named = subjects.map(playOf).filter((id) => id && openPlayground(id).picture().names.length > 0);
  assert.ok(named.length >= 13, `${named}`);
  for (const id of named) {
    const playground = openPlayground(id);
    const ids = playground.picture().names.flatMap((name, node) => (name ? `n${node + 1}` : []));
    playground.seek(0, 0);
    for (let step = 1; step < 25 && playground.forward(); step++) {
      const texts = [
        ...draw(playground, step % 2 ? LAPTOP : PHONE).texts,
        withNames(playground, playground.sentence(step).text),
      ];
      assert.doesNotMatch(texts.join("\n"), new RegExp(`\\b(${ids.join("|")})\\b`), id);
    }
    assert.equal(playground.nodes()[0].name, "n1");
  }
});

test("long names fit every arrangement", () => {
  const roles = ["payment gateway", "库存服务", "PostgreSQL", "worker"];
  const source = `memory(votes=set(), log=[], seen={})
def on_start():
    broadcast(Hello())
def on_Hello(sender):
    my.votes.add(sender)
    my.seen[sender] = "alive"
show(tally="votes", log="log", table=["log"])
`;
  const figures = ["circle", "rows", "tiers", "line", "ring", "lanes"].map((word) => `arrange="${word}"`);
  const found = [];
  for (const figure of [...figures, 'matrix="seen"']) {
    for (const nodes of [4, 7, 12]) {
      const playground = design(roles, `${source}show(${figure})`, `nodes ${nodes}`);
      for (let step = 0; step < 9; step++) playground.forward();
      playground.act({ type: "cut", from: [0], to: [2] });
      for (const size of [LAPTOP, PHONE])
        found.push(
          ...faults(draw(playground, size), { mayTruncate: nodes > 9 }).map(
            (fault) => `${figure}, ${nodes}, ${size}: ${fault}`,
          ),
        );
    }
  }
  assert.deepEqual(found, []);
});

test("on a phone, the head of each lane has its node's whole name", async () => {
  const playground = openPlayground("written/redlock-clock-jump");
  playground.seek(0, playground.cursor().length);
  for (const run of [playground, await inChinese(playground)])
    for (const size of [PHONE, [356, 480]]) {
      const drawn = draw(run, size);
      const names = drawn.context.frame.nodes.map(({ name }) => name);
      assert.deepEqual([textsOf(withRole(drawn.scene, "card")), faults(drawn)], [names, []]);
      assert.equal(names.length, 8);
    }
});
