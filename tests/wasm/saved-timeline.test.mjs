// Saved runs keep their branches and Undo, or say that they do not.
import assert from "node:assert/strict";
import { test } from "node:test";
import { newApp, stored } from "./app.mjs";

const { callCoreAsync, fetchPart } = await import("../../www/core/engine.js");
const { editSteps, writeNote, writeTitle } = await import("../../www/features/steps/edits.js");
const { changeSetup } = await import("../../www/run/change-setup.js");
const { SavedTimelines } = await import("../../www/run/saved-timeline.js");
await fetchPart("steps");

const RUN = "protocol raft\nnodes 3\n\nnote First\nrun 400\nnote Second\nrun 100\n";
const crash = (node) => ({ type: "crash", node });

function newTab() {
  const tab = newApp();
  tab.savedRuns.useTimelines(SavedTimelines);
  tab.app.on("undo", () => tab.run.playground.setInterventions(tab.undo.steps));
  return tab;
}

/** A tab in which each node has crashed at one of these steps of the first branch. */
async function branched(...steps) {
  const tab = newTab();
  await tab.run.openText(RUN, { isModified: false, plays: false });
  for (const [node, step] of steps.entries()) {
    tab.playback.seek(0, step);
    assert.ok(tab.run.act(crash(node)));
  }
  return tab;
}

async function reloaded(tab) {
  tab.savedRuns.save();
  const other = newTab();
  await other.savedRuns.restore(other.savedRuns.list().find(({ name }) => name === tab.savedRuns.name));
  return other;
}

/** The present step, and the end and the notes of each branch. */
function everything({ run: { playground, about } }) {
  const { branch, index } = playground.cursor();
  const ends = playground.branches().map(({ id, length }) => {
    playground.seek(id, length);
    return [length, playground.fingerprint(), playground.notes()];
  });
  playground.seek(branch, index);
  return { branch, index, ends, title: about.title };
}

test("branches of branches come back, and Undo leads through the same steps", async () => {
  const tab = await branched(9, 4);
  await tab.playback.goTo({ index: 12 });
  tab.playback.seek(2, 8);
  tab.run.act(crash(2));
  const other = await reloaded(await reloaded(tab));
  assert.equal(everything(other).ends.length, 4);
  for (let left = 3; left >= 0; left--) {
    assert.deepEqual(everything(other), everything(tab));
    assert.deepEqual([other.undo.count, other.run.isModified], [left, left > 0]);
    assert.deepEqual(other.undo.last, tab.undo.last);
    await Promise.all([tab.undo.pop(), other.undo.pop()]);
  }
  assert.deepEqual(other.toasts, []);
});

test("an undone action leaves no note that the run has left its story", async () => {
  const other = await reloaded(await branched(10_000));
  await other.undo.pop();
  assert.deepEqual(other.run.playground.notes(), (await branched()).run.playground.notes());
});

test("free play comes back with its moves, also for a Python model and a manual run", async () => {
  for (const id of ["raft/play", "paxos/play", "written/generals-play", "written/sql-isolation-play"]) {
    const tab = newTab();
    await tab.run.openScenario(id, 2);
    tab.run.act(crash(0));
    tab.playback.seek(0, 1);
    tab.run.act({ type: "pause", node: 0 });
    const other = await reloaded(tab);
    assert.deepEqual([everything(other), other.toasts], [everything(tab), []], id);
    assert.deepEqual([other.undo.count, other.run.playground.hasPlay()], [2, true], id);
  }
});

test("each branch keeps its own notes, and Undo takes back edits of notes and of the title", async () => {
  const tab = await branched(3);
  tab.savedRuns.save();
  writeTitle(tab.app, ["Mine", ""]);
  writeNote(tab.app, { branch: 1, index: 4, position: 0 }, [{ label: "", texts: ["Only here", "这里"] }]);
  tab.run.act(crash(1));
  const other = await reloaded(await reloaded(tab));
  assert.equal(other.run.playground.notes().at(-1).zh, "这里");
  for (let left = 4; left >= 0; left--) {
    assert.deepEqual([everything(other), other.undo.count], [everything(tab), left]);
    await Promise.all([tab.undo.pop(), other.undo.pop()]);
  }
  assert.deepEqual([other.run.about.title, other.toasts], [(await branched()).run.about.title, []]);
});

test("Undo says that it ends at a change of the setup", async () => {
  const tab = await branched();
  assert.equal(await changeSetup(tab.app, "nodes", "5"), null);
  tab.run.act(crash(1));
  const other = await reloaded(await reloaded(tab));
  await other.undo.pop();
  assert.deepEqual(other.toasts, []);
  await other.undo.pop();
  assert.match(other.toasts.join(), /^Undo ends here/);
  assert.deepEqual([other.undo.count, other.run.about.nodes], [0, 5]);
});

test("what cannot be rebuilt exactly opens as its last branch, with a warning", async () => {
  const edited = newTab();
  await edited.run.openText("protocol raft\nnodes 3\npace manual\ncrash n1\ncrash n2\nexpect n2 crashed\n");
  await callCoreAsync(() => edited.run.playground.stepRows(0, 2));
  editSteps(edited.app, () => edited.run.playground.deleteStep(1));
  const other = await reloaded(edited);
  assert.equal(other.run.playground.text(), edited.run.playground.text());
  assert.match(other.toasts.join(), /^Only the last branch/);

  const tab = await branched(4);
  tab.savedRuns.save();
  const [saved] = tab.savedRuns.list().filter(({ name }) => name === tab.savedRuns.name);
  for (const timeline of [{}, { ...saved.timeline, fingerprint: "0" }]) {
    const damaged = newTab();
    await damaged.savedRuns.restore({ ...saved, timeline });
    assert.equal(damaged.run.playground.fingerprint(), tab.run.playground.fingerprint());
    assert.match(damaged.toasts.join(), /^Only the last branch/);
  }
});

test("storage that is almost full keeps the run without its branches, and says so once", async (context) => {
  const tab = await branched(4);
  const { mock } = context.mock.method(Object.getPrototypeOf(stored), "setItem", (key, value) => {
    if (value.includes('"timeline"')) throw new Error("full");
    stored[key] = value;
  });
  tab.savedRuns.save();
  tab.run.act(crash(1));
  const other = await reloaded(tab);
  assert.equal(other.run.playground.fingerprint(), tab.run.playground.fingerprint());
  assert.deepEqual(
    tab.toasts.map((text) => /almost full/.test(text)),
    [true],
  );
  mock.restore();
  tab.run.act(crash(2));
  assert.deepEqual(everything(await reloaded(tab)), everything(tab));
});

test("two tabs at the same step of the same branch keep their other branches", async () => {
  const tabs = [await branched(4), await branched(7)];
  for (const { playback, savedRuns } of tabs) {
    playback.seek(0, 2);
    savedRuns.save();
  }
  for (const tab of tabs) assert.deepEqual(everything(await reloaded(tab)), everything(tab));
});
