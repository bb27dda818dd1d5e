// A seeded property of all runs with moves: a control has the same effect whether the run was played on, reloaded,
// opened from its link or embedded.
import assert from "node:assert/strict";
import { test } from "node:test";
import { newApp } from "./app.mjs";
import { playOf, randomBelow, randomFault, subjects } from "./subjects.mjs";
import { IS_ALL } from "./tier.mjs";

globalThis.window ??= globalThis;
const { callCoreAsync } = await import("../../www/core/engine.js");
const { Embedded } = await import("../../www/embed/embedded.js");
const { changeSetup } = await import("../../www/run/change-setup.js");
const { SavedTimelines } = await import("../../www/run/saved-timeline.js");
const { startAgain } = await import("../../www/stage/play/again.js");

const SEED = Number(process.env.SCENE_SEED ?? 1);
const PLAYS = subjects.flatMap((subject) => playOf(subject) ?? []);
const RUNS = ["raft/who-leads", "raft/play", ...PLAYS.filter((_, index) => IS_ALL || index % 11 === 5)];

function newTab() {
  const { app } = newApp();
  app.savedRuns.useTimelines(SavedTimelines);
  return app;
}

const movesOf = async ({ run }) => (await callCoreAsync(() => run.playground.play())).moves;

/** Makes the possible move that a number selects. */
async function move(page, number) {
  const moves = (await movesOf(page)).filter(({ isPossible }) => isPossible);
  const id = moves[number % moves.length]?.id;
  return id && page.run.act({ type: "move", move: id, outcomes: [] }, () => page.run.playground.makeMove(id));
}

/** A tab in which a reader has played, and perhaps changed the setup or gone back in time. */
async function played(id, seed) {
  const [page, below] = [newTab(), randomBelow(seed)];
  await page.run.openScenario(id);
  if (below(3) === 0) assert.equal(await changeSetup(page, "seed", "5"), null);
  page.playback.seek(0, below(4) > 0 ? page.run.frame.cursor.length : below(3));
  for (let round = 0; round < 3 || !page.undo.last; round++) {
    const fault = randomFault(page.run.playground, page.run.about.nodes, below);
    if (below(3) > 0) await move(page, below(6));
    else if (page.run.playground.can(fault) === null) page.run.act(fault);
    await page.playback.goTo({ index: page.run.frame.cursor.index + below(8) });
  }
  page.savedRuns.save();
  return page;
}

const ROUTES = {
  async reload(original) {
    const page = newTab();
    await page.savedRuns.restore(page.savedRuns.list().find(({ name }) => name === original.savedRuns.name));
    return page;
  },
  async link(original) {
    const page = newTab();
    await page.run.openLink(original.run.playground.link(true));
    return page;
  },
  async embed(original) {
    const page = new Embedded(assert.fail);
    await page.openSource({ source: { kind: "link", link: original.run.playground.link(true) }, at: null });
    return page;
  },
};

const CONTROLS = {
  "a move": (page) => move(page, 1),
  "a move and Undo": async (page) => (await move(page, 2)) && page.undo.pop(),
  "Start again": startAgain,
  "another seed": (page) => changeSetup(page, "seed", "9"),
  "one more node": (page) => changeSetup(page, "nodes", String(page.run.about.nodes + 1)),
  "another seed and Undo": async (page) => (await changeSetup(page, "seed", "9"), page.undo.pop()),
  "another seed and Start again": async (page) => (await changeSetup(page, "seed", "9"), startAgain(page)),
};

async function outcomeOf(page, control) {
  const result = await control(page);
  page.playback.pause();
  const { playground, about } = page.run;
  const { index, length } = playground.cursor();
  const moves = (await movesOf(page)).map(({ title, isPossible }) => [title.en, isPossible]);
  return { result, index, length, title: about.title, world: playground.fingerprint(), moves };
}

test("each control has the same effect however the run was reached", async () => {
  const below = randomBelow(SEED);
  for (const id of RUNS) {
    const seed = 1 + below(1e6);
    for (const [name, control] of Object.entries(CONTROLS)) {
      const original = await played(id, seed);
      const others = [];
      for (const [route, reach] of Object.entries(ROUTES)) others.push([route, await reach(original)]);
      const expected = await outcomeOf(original, control);
      for (const [route, page] of others)
        assert.deepEqual(await outcomeOf(page, control), expected, `${id}, seed ${seed}: ${name} after a ${route}`);
      for (const page of [original, ...others.map(([, other]) => other)]) page.run.adopt(null);
    }
  }
});

test("Start again and another setup leave no node of a link crashed", async () => {
  const original = newTab();
  await original.run.openScenario("raft/play");
  assert.ok(await move(original, 1));
  const statuses = ({ run }) => run.frame.nodes.map(({ status }) => status).join();
  assert.equal(statuses(original), "down,up,up,up,up");
  const [again, smaller] = [await ROUTES.link(original), await ROUTES.link(original)];
  await startAgain(again);
  assert.deepEqual([statuses(again), again.run.frame.cursor.branches], ["up,up,up,up,up", 1]);
  await changeSetup(smaller, "nodes", "3");
  assert.equal(statuses(smaller), "up,up,up");
});
