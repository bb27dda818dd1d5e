// A seeded property of all scenes: for any subject, node count, step, fault, language and width, nothing overlaps and
// nothing important disappears. SCENE_SEED tries another seed.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { flightsAt } from "../../www/drawing/flights.js";
import { openPlayground } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, at, draw, faults, folder, ids, inChinese, withRole } from "./drawn.mjs";
import { keepPrevious } from "./keep-previous.mjs";
import { begun, randomBelow, subjects } from "./subjects.mjs";
import { IS_ALL, sample } from "./tier.mjs";

const SEED = Number(process.env.SCENE_SEED ?? 1);
const ROUNDS = 6;

/** Half of the stages are narrow, because most faults show there. */
function randomSize(below) {
  const width = below(2) ? 320 + below(400) : 720 + below(1201);
  return [width, (width < 640 ? 420 : 330) + below(400)];
}

function randomFault(playground, nodes, below) {
  const flights = flightsAt(playground.messages(), null);
  const [message, node, other] = [flights[below(flights.length || 1)]?.id ?? 0, below(nodes), below(nodes)];
  const actions = [
    ...["drop", "duplicate", "deliver"].map((type) => ({ type, message })),
    ...["crash", "restart", "pause"].map((type) => ({ type, node })),
    { type: "partition", side: [...new Set([node, other])] },
    { type: "cut", from: [node], to: [other] },
  ];
  return actions[below(actions.length)];
}

/** Keeps one example of each kind of fault for each scenario. */
class Findings extends Map {
  add(id, where, found) {
    for (const fault of found) this.set(`${id} ${fault.replace(/\d+/g, "")}`, `${id}, ${where}: ${fault}`);
  }
}

test("every subject stays legible on any stage while the user interferes", async (context) => {
  const [below, findings] = [randomBelow(SEED), new Findings()];
  let injected = 0;
  for (const { picture } of subjects) {
    for (const nodes of IS_ALL ? [1, 2, 3, 4, 5, 6, 7, 8, 9, 12] : [2 + below(8)]) {
      const playground = begun(picture.scenario, nodes);
      if (!playground) continue;
      const languages = [playground, await inChinese(playground)];
      for (let round = 0; round < ROUNDS; round++) {
        for (let step = below(3 * nodes); step >= 0; step--) playground.forward();
        keepPrevious(playground);
        const action = randomFault(playground, nodes, below);
        if (playground.can(action) === null) {
          playground.act(action);
          injected++;
        }
        const [usual, size, run] = [round % 2 ? LAPTOP : PHONE, randomSize(below), languages[below(2)]];
        const view = ["circle", "lanes"][below(8)];
        const where = `${nodes} nodes, round ${round}`;
        findings.add(
          picture.scenario,
          `${where}, ${usual}`,
          faults(draw(playground, usual), { mayTruncate: nodes > 9 }),
        );
        const found = faults(draw(run, size, { view }), { mayTruncate: true });
        findings.add(picture.scenario, `${where}, ${size}, ${run.language ?? "en"}, ${view ?? "figure"}`, found);
      }
      playground.free();
    }
  }
  context.diagnostic(`${injected} faults injected`);
  assert.deepEqual([...findings.values()], []);
  assert.ok(injected > 2 * subjects.length, `${injected} faults injected`);
});

test("every callout and violation of the scenarios is placed on any stage, or moves into the caption", async (context) => {
  const [below, findings] = [randomBelow(SEED), new Findings()];
  const counts = { callout: 0, violation: 0, omitted: 0 };
  const hasOne = (id) => / @n\d|^expect violat/m.test(readFileSync(new URL(`${id}.txt`, folder), "utf8"));
  for (const id of sample(ids.filter(hasOne))) {
    const playground = openPlayground(id);
    const languages = [playground, await inChinese(playground)];
    for (let index = 0; index <= playground.cursor().length; index++) {
      playground.seek(0, index);
      const hasCallout = playground.note()?.index === index && playground.picture().callouts.length > 0;
      if (!hasCallout && playground.last().violated.length === 0) continue;
      for (const run of languages) {
        const size = randomSize(below);
        const drawn = draw(run, size);
        findings.add(id, `step ${index}, ${size}, ${run.language ?? "en"}`, faults(drawn, { mayTruncate: true }));
        for (const role of ["callout", "violation"]) counts[role] += withRole(drawn.scene, role).length;
        counts.omitted += drawn.scene.omitted.length;
      }
    }
    playground.free();
  }
  context.diagnostic(JSON.stringify(counts));
  assert.deepEqual([...findings.values()], []);
  assert.ok(counts.callout > 2 * counts.omitted && counts.violation > 0, JSON.stringify(counts));
});

test("a scene is plain data, and does not depend on the scenes before it", () => {
  for (const { picture } of subjects) {
    const playground = openPlayground(picture.scenario);
    const [first, , again] = [picture.at, 1, picture.at].map((index) => {
      playground.seek(0, index);
      return draw(playground, LAPTOP).scene;
    });
    assert.deepEqual(structuredClone(first), again, picture.scenario);
    playground.free();
  }
});

test("the checker reports a scene that has lost or covered something", () => {
  const drawn = at("raft/who-leads", 7);
  const { groups } = drawn.scene;
  const faultsWith = (changed, original = drawn) =>
    faults({ ...original, scene: { ...original.scene, groups: changed } }).join("\n");
  const without = (role, from = groups) => from.filter((group) => group.role !== role);
  const [[callout], dot] = [withRole(drawn.scene, "callout"), withRole(drawn.scene, "message").at(-1)];
  assert.equal(faultsWith(groups), "");
  assert.match(faultsWith([]), /n1 has no card/);
  assert.match(faultsWith(without("callout")), /callout .* is missing/);
  assert.match(faultsWith(without("message")), /message \d+ is missing/);
  assert.match(faultsWith([...groups, callout]), /overlaps[^]*used twice/);
  assert.match(faultsWith([...without("callout"), { ...callout, label: dot.shapes[0] }]), /covers message/);
  assert.match(
    faultsWith([...without("callout"), { ...callout, label: { ...callout.label, x: -5 } }]),
    /leaves the scene/,
  );
  const playground = openPlayground("raft/two-votes-in-a-term");
  playground.seek(0, 0);
  while (playground.last().violated.length === 0) playground.forward();
  const broken = draw(playground, LAPTOP);
  assert.match(faultsWith(without("violation", broken.scene.groups), broken), /violation is missing/);
});
