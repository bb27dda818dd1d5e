// The parts of the page that own its state, without a browser: run, playback, undo stack, saved runs, lesson, panels.
import assert from "node:assert/strict";
import { test } from "node:test";
import { animate, files, frames, newApp } from "./app.mjs";

const { retry } = await import("../../www/core/errors.js");
const { writeNote, writeTitle } = await import("../../www/features/steps/edits.js");
const { changeSetup, takeBack } = await import("../../www/run/change-setup.js");
const { RATE } = await import("../../www/run/playback.js");

const TIMED = "protocol raft\nnodes 3\n";
const VIOLATING = "paxos/late-accept-without-the-rule";
const CRASH = { type: "crash", node: 0 };

test("of two runs that are opened at once, the later one stays", async () => {
  const { app, run } = newApp();
  const events = [];
  app.on("open", () => events.push(run.about.nodes));
  const opened = await Promise.all([run.openScenario("raft/leader-election"), run.openText("protocol raft\nnodes 7")]);
  assert.deepEqual(opened, [false, true]);
  assert.deepEqual([events, run.scenarioId, run.isModified], [[7], null, true]);
});

test("a text that cannot be opened leaves the run as it is", async () => {
  const { run } = newApp();
  await run.openText(TIMED);
  const { playground } = run;
  await assert.rejects(run.openText("protocol raft\nnodes many"), { line: 2 });
  await assert.rejects(run.openScenario("raft/none"), { code: "no-such-scenario" });
  assert.equal(run.playground, playground);
});

test("an error of the network knows how to try again", async () => {
  const { run } = newApp();
  files.isOffline = true;
  const error = await run.openScenario("abd/write-then-read").catch((error) => error);
  files.isOffline = false;
  assert.equal(run.playground, null);
  await retry(error);
  assert.equal(run.scenarioId, "abd/write-then-read");
});

test("an action makes a built-in run the user's own, and undo gives it back", async () => {
  const { run, undo, toasts } = newApp();
  await run.openScenario("raft/leader-election", 0);
  assert.equal(run.act(CRASH), true);
  assert.deepEqual([run.isModified, run.frame.nodes[0].status, undo.last.action], [true, "down", CRASH]);
  assert.equal(run.act(CRASH), false);
  assert.deepEqual([toasts.length, undo.count], [1, 1]);
  assert.equal(await undo.pop(), true);
  assert.deepEqual([run.isModified, run.frame.nodes[0].status, undo.last], [false, "up", null]);
  assert.equal(await undo.pop(), false);
});

test("a run is rebuilt up to the step that was shown", async () => {
  const { run, playback } = newApp();
  await run.openText(TIMED);
  run.act(CRASH);
  run.saveRecoveryPoint();
  await playback.goTo({ index: 30 });
  const rebuilt = await run.recover();
  assert.equal(rebuilt.cursor().index, 30);
  assert.equal(rebuilt.fingerprint(), run.playground.fingerprint());
});

test("a changed setup line replaces the run, and can be taken back", async () => {
  const { app, run } = newApp();
  await run.openScenario("raft/leader-election", 3);
  const { nodes } = run.about;
  const details = [];
  app.on("open", ({ replaces }) => details.push(replaces));
  assert.match(await changeSetup(app, "nodes", "many"), /many/);
  assert.equal(await changeSetup(app, "nodes", "7"), null);
  assert.deepEqual([run.about.nodes, run.scenarioId, run.isModified], [7, null, false]);
  await takeBack(app);
  assert.deepEqual([run.about.nodes, run.scenarioId, run.frame.cursor.index], [nodes, "raft/leader-election", 3]);
  assert.deepEqual(details, [true, true]);
});

test("the clock runs at its speed while messages fly, and not at all while paused", async () => {
  const { run, playback } = newApp();
  await run.openText(`${TIMED}network delay 100..100\n`);
  while (run.frame.messages.length === 0) animate(20);
  for (const speed of [0.25, 1]) {
    playback.setSpeed(speed);
    const before = playback.simMs;
    animate(200);
    assert.ok(Math.abs(playback.simMs - before - 0.2 * RATE * speed) < 1e-6, `${playback.simMs - before} at ${speed}`);
  }
  playback.pause();
  const paused = playback.simMs;
  animate(1000);
  assert.deepEqual([playback.simMs, frames.length], [paused, 0]);
});

test("playback continues after the last hold, unless it was paused meanwhile", async () => {
  const { run, playback, toasts } = newApp();
  await run.openText(TIMED);
  const [first, second] = [playback.hold(), playback.hold("a form is open")];
  playback.play();
  first();
  first();
  assert.deepEqual([playback.playing, playback.isUnderWay, toasts], [false, true, ["a form is open"]]);
  second();
  assert.equal(playback.playing, true);
  const third = playback.hold();
  playback.pause();
  third();
  assert.equal(playback.playing, false);
});

test("playback pauses at a violation", async () => {
  const { run, playback } = newApp();
  await run.openScenario(VIOLATING);
  playback.setSpeed(8);
  animate(600_000);
  assert.equal(playback.playing, false);
  assert.notDeepEqual(run.frame.last.violated, []);
});

test("a lesson hides the run's notes and its next action, and ends with the run", async () => {
  const { run, playback, lesson } = newApp();
  await run.openScenario(VIOLATING, 10);
  assert.ok(run.frame.note && run.next);
  lesson.enter({ id: "a-lesson", title: { en: "A lesson" } }, 2);
  lesson.reveal(10);
  playback.jump();
  assert.deepEqual([run.frame.note, run.next, lesson.step], [null, null, 2]);
  playback.step(-1);
  assert.ok(run.next);
  await run.openText(TIMED);
  assert.deepEqual([lesson.id, lesson.title], [null, null]);
});

test("only the user's own runs are saved, and they come back at their step", async () => {
  const { run, playback, savedRuns } = newApp();
  await run.openScenario("raft/leader-election", 5);
  savedRuns.save();
  assert.deepEqual(savedRuns.list(), []);
  run.act(CRASH);
  await playback.goTo({ index: 12 });
  const fingerprint = run.playground.fingerprint();
  // Opening another run saves this one.
  await run.openScenario(VIOLATING, 0);
  assert.deepEqual([savedRuns.list().length, savedRuns.name], [1, ""]);

  const other = newApp();
  await other.savedRuns.restore();
  assert.equal(other.run.playground.fingerprint(), fingerprint);
  assert.deepEqual([other.run.isModified, other.undo.last.action], [true, CRASH]);
  assert.equal(other.savedRuns.name, savedRuns.list()[0].name);
});

test("the lists of version 0.1.0 become saved runs", async () => {
  const { remember } = await import("../../www/lib/storage.js");
  remember("session", JSON.stringify({ link: "", text: TIMED, savedAt: 2 }));
  remember("former-sessions", JSON.stringify([{ link: "", text: "protocol abd\n", savedAt: 1 }]));
  const { savedRuns } = newApp();
  assert.deepEqual(
    savedRuns.list().map(({ text }) => text),
    [TIMED, "protocol abd\n"],
  );
});

test("a request for a panel travels with the event, and is kept nowhere", () => {
  const { app, panels } = newApp();
  const heard = [];
  const off = app.on(["panel-request", "panel"], (detail) => heard.push(detail));
  panels.show("explore", { without: "a-rule" });
  assert.equal(panels.current, "");
  panels.markShown("explore");
  off();
  panels.markShown("");
  assert.deepEqual(heard, [{ id: "explore", request: { without: "a-rule" } }, "explore"]);
});

test("a recording plays on the same clock, and the diagram reads its messages, faults and operations", async () => {
  const { OwnRun } = await import("../../www/pages/programs/run.js");
  const { Recording } = await import("../../www/pages/programs/recording.js");
  const { diagramSource } = await import("../../www/pages/programs/diagram-source.js");
  const { A, B, CODE, Code, ROW, SENT } = await import("../../www/core/action-rows.js");
  const recording = new Recording();
  const events = [
    { trace: 1, nodes: ["n0", "n1"], clients: 1 },
    { at: 0, do: "start", node: "n0" },
    { at: 0, do: "start", node: "n1" },
    { at: 1, do: "call", node: "c1", to: "n0", of: 1, body: { type: "read", key: 7 } },
    { at: 2, do: "say", node: "n0", to: "n1", msg: 1, due: 5, body: { type: "ping", term: 3 } },
    { at: 3, do: "log", node: "n0", text: "takes no step" },
    { at: 5, do: "arrive", msg: 1 },
    { at: 9, do: "crash", node: "n1" },
    { at: 900, do: "return", node: "c1", of: 1, body: { type: "read_ok", value: 4 } },
  ];
  recording.read(events.map((event) => JSON.stringify(event)).join("\n"));
  const run = new OwnRun();
  const source = diagramSource(run);
  run.open(recording);

  const records = source.records();
  const arrival = records.diagram(0, 0, 7).subarray(4 * ROW);
  assert.deepEqual([arrival[CODE], arrival[A], arrival[B], arrival[SENT]], [Code.DELIVER, 0, 1, 4]);
  assert.deepEqual([...records.statuses(0, 5), ...records.statuses(0, 6)], [0, 0, 0, 2]);
  const [{ text, callIndex, returnIndex, outcome }] = records.operations();
  assert.deepEqual([text, callIndex, returnIndex, outcome], ["read 7", 3, 7, "4"]);
  assert.equal(source.label({ id: 1 }).period, 3);
  source.seek(0, 4);
  assert.deepEqual([run.index, source.run.frame.cursor.index, source.run.frame.messages[0]], [4, 4, 1]);
  source.step(1);
  assert.deepEqual([run.index, source.run.frame.cursor.index, source.run.frame.messages.length], [6, 5, 0]);

  run.playback.play();
  animate(600_000);
  assert.deepEqual([run.playback.playing, run.index], [false, 8]);
});

test("a written note is moved and undone, also after the run was rebuilt", async () => {
  const { app, run, playback, undo } = newApp();
  await run.openText(`${TIMED}title Old\n\nnote First\nstep 3\n`);
  const notes = () => run.playground.notes().map(({ index, en }) => `${index} ${en}`);
  playback.seek(0, 3);
  await Promise.all(["steps", "more"].map((await import("../../www/core/engine.js")).fetchPart));
  const write = (index, en) => writeNote(app, { branch: 0, index, position: 0 }, [{ label: "", texts: [en, ""] }], 3);
  writeTitle(app, ["New", ""]);
  write(0, "Moved");
  assert.deepEqual([run.about.title.en, notes()], ["New", ["3 Moved"]]);
  assert.throws(() => write(3, "a".repeat(2001)), { kind: "text" });
  const { playground } = run;
  run.act(CRASH);
  await undo.pop();
  assert.notEqual(run.playground, playground);
  assert.deepEqual([run.about.title.en, notes()], ["New", ["3 Moved"]]);
  await undo.pop();
  await undo.pop();
  assert.deepEqual([run.about.title.en, notes(), undo.count], ["Old", ["0 First"], 0]);
});

test("finishing a lesson keeps the lessons that were finished before", async () => {
  const { done, keepDone } = await import("../../www/run/course-progress.js");
  for (const id of ["copies", "election", "copies"]) assert.equal(keepDone(id), true);
  assert.deepEqual([...done()], ["copies", "election"]);
});
