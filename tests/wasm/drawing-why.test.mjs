// The scene of "Why did it break?".
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { Playground, whyAnswer } from "../../pkg/node.js";
import { fieldsOf } from "../../www/core/fields.js";
import { inEnglish, inPhrases } from "../../www/i18n/phrase.js";
import { groupBounds } from "../../www/drawing/backends/hit-test.js";
import { estimatedText } from "../../www/drawing/font-metrics.js";
import { centreOf, distanceToPath } from "../../www/drawing/geometry.js";
import { axisLength, whyLayout } from "../../www/drawing/layouts/why/why.js";
import { tableOf } from "../../www/i18n/messages.js";
import { openPlayground, openText } from "../../xtask/picture.mjs";
import { inChinese, sceneFaults, textsOf, withRole } from "./drawn.mjs";

const LATE_ACCEPT = "paxos/late-accept-without-the-rule";
/** More steps than a phone has pixels, and more nodes than the figure has lanes. */
const LONG_RUN = `protocol written
nodes 20
run 5000
program
memory(count=0)
def on_start():
    set_timer("tick", 100)
def timeout_tick():
    my.count += 1
    on_start()
def always_small(everyone):
    return everyone[0].count < 20
`;
/** A duplicate frees the lock of the next holder. The server's steps are close together. */
const DUPLICATED_RELEASE = `protocol written
nodes 4
pace manual
action n2 want
deliver n2->n1 Acquire
deliver n1->n2 Grant
action n2 done
duplicate n2->n1 Release
deliver n2->n1 Release
action n3 want
deliver n3->n1 Acquire
deliver n2->n1 Release
deliver n1->n3 Grant
action n4 want
deliver n4->n1 Acquire
deliver n1->n4 Grant
program
memory(owner=None, state="idle")
def action_want():
    my.state = "waiting"
    send(0, Acquire(purpose="update"))
def on_Acquire(sender, purpose):
    if my.owner is None:
        my.owner = sender
        send(sender, Grant())
def on_Grant(sender):
    my.state = "holding"
def action_done():
    my.state = "idle"
    send(0, Release())
def on_Release(sender):
    my.owner = None
def always_mutex(everyone):
    return len([node for node in everyone if node.state == "holding"]) <= 1
`;

const ask = (fields, text = "") => inPhrases(Playground, () => whyAnswer(fieldsOf(fields), text));

/** Analyses a run far enough for a curve, and returns the reports of its runs. */
function analyse(playground, futures) {
  let report = ask({ request: "start", futures }, playground.text());
  while (["reducing", "sampling"].includes(report.phase)) report = ask({ request: "advance", work: 1e6 });
  return report.runs;
}

function layOut(run, width, translate = inEnglish, changes = {}, hasChart = true) {
  const request = { request: "diagram", run, width: axisLength(width), chart: hasChart };
  const [, phrases] = ask(request);
  const [diagram] = ask({
    ...request,
    english: phrases.map(inEnglish),
    translated: phrases.map((it) => translate(it)),
  });
  return whyLayout({ ...diagram, ...changes }, { width, height: 510, hasChart }, estimatedText);
}

const groupOf = (scene, key) => scene.groups.find((group) => group.key === key);

test("texts stay inside and apart, and the largest jump and the violation are named", async () => {
  const table = await tableOf("why", (path) => readFile(path, "utf8"));
  const samples = [LATE_ACCEPT, "quorum/stale-read", "raft/two-votes-in-a-term"].map((id) => [openPlayground(id), 60]);
  for (const [playground, futures] of [...samples, [openText(LONG_RUN), 1]]) {
    const translator = (await inChinese(playground)).translator.with(table);
    for (const [run, { jumps }] of analyse(playground, futures).entries())
      for (let width = 320; width <= 1920; width += 100)
        for (const translate of [undefined, (phrase) => translator.translated(phrase)]) {
          const { scene } = layOut(run, width, translate);
          const largest = jumps.toSorted((a, b) => a.after - a.before - (b.after - b.before)).slice(-1);
          const required = ["violation label", "grid 100 label", ...largest.map(({ step }) => `jump ${step} share`)];
          const missing = required.filter((key) => !groupOf(scene, key));
          assert.deepEqual([...sceneFaults(scene), ...missing], [], `${playground.descriptor().id}, ${width} px`);
        }
  }
});

test("a label is nearer to its own event or message than to another", () => {
  for (const playground of [openText(DUPLICATED_RELEASE), openPlayground(LATE_ACCEPT)]) {
    analyse(playground, 1);
    for (let width = 320; width <= 1280; width += 35) {
      const { scene } = layOut(0, width, undefined, {}, false);
      const centre = (group) => centreOf(groupBounds(group));
      const labelled = (groups) => groups.filter(({ key }) => groupOf(scene, `${key} label`));
      const dots = scene.groups.filter(({ key }) => /^step \d+$/.test(key));
      const arrows = withRole(scene, "arrow");
      assert.ok(labelled(dots).length >= 3 && labelled(arrows).length >= 1, `${width} px`);
      const check = (own, others, gapTo) => {
        const label = centre(groupOf(scene, `${own.key} label`));
        for (const other of others)
          assert.ok(gapTo(own, label) <= gapTo(other, label) + 1, `${width} px: ${own.key} is named at ${other.key}`);
      };
      for (const dot of labelled(dots)) {
        const onLane = dots.filter((other) => Math.abs(centre(other).y - centre(dot).y) < 1);
        check(dot, onLane, (group, label) => Math.abs(centre(group).x - label.x));
      }
      for (const arrow of labelled(arrows))
        check(arrow, arrows, (group, label) => distanceToPath(label, group.shapes[0].points));
    }
  }
});

test("the curve, the lanes and the cursor share one axis, and only the causal past is drawn", () => {
  analyse(openPlayground(LATE_ACCEPT), 100);
  const { scene, columns } = layOut(0, 1280);
  for (const key of ["jump 10", "step 10", "number 10"])
    assert.ok(Math.abs(centreOf(groupBounds(groupOf(scene, key))).x - columns[9].x) < 0.01, key);
  assert.deepEqual(
    [12, 13].map((step) => groupOf(scene, `step ${step}`)?.shapes[0].fill),
    ["ink", undefined],
  );
  assert.ok(scene.height <= 510, "a short run needs no scrolling");
});

test("without the chart, the lanes get its room, and the axis does not depend on the sample", () => {
  const lanesOf = (futures) => {
    analyse(openPlayground(LATE_ACCEPT), futures);
    return layOut(0, 1280, undefined, {}, false);
  };
  const { scene, columns } = lanesOf(100);
  assert.deepEqual(
    [sceneFaults(scene), groupOf(scene, "jump 10"), groupOf(scene, "title")],
    [[], undefined, undefined],
  );
  assert.deepEqual(textsOf([groupOf(scene, "cause label")]), ["missing rule"]);
  assert.deepEqual(columns, lanesOf(1).columns);
});

test("an upper bound is not drawn as an exact distance", () => {
  analyse(openPlayground(LATE_ACCEPT), 1);
  const distances = [
    [50, { step: 1, steps: 33, isExact: false }],
    [200, { step: 3, steps: 27, isExact: true }],
  ];
  const { scene } = layOut(0, 1280, undefined, { distances });
  assert.deepEqual(
    withRole(scene, "distance").map(({ shapes }) => shapes[0].fill),
    ["bg", "append"],
  );
  assert.deepEqual(textsOf([1, 3].map((step) => groupOf(scene, `distance ${step} label`))), ["≤33", "27"]);
});

test("a replay finds the rule behind a violated consistency model, and passes over an unrelated rule", () => {
  const text = openPlayground("raft/lease-beside-an-election").text();
  assert.match(text, /^without .*pre-vote/m);
  let report = ask({ request: "start", futures: 1, property: "linearizable" }, text);
  while (report.phase === "reducing") report = ask({ request: "advance", work: 1e5 });
  assert.deepEqual(
    report.runs[0].missingRules.map(({ rule, step }) => [rule, step]),
    [["leader-stickiness", 23]],
  );
  const [{ remedy }] = ask({ request: "diagram", run: 0, width: 900 });
  assert.match(remedy.outcome, /^With the rule, n3 ignores .* “linearizable” is not violated\.$/);
});
