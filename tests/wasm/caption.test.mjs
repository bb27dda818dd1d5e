// The caption of a run, the pace at which a reader gets its sentences, and playback beyond a recording.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { animate, files, newApp } from "./app.mjs";

const { fetchPart } = await import("../../www/core/engine.js");
const { fetchWords } = await import("../../www/i18n/i18n.js");
const { withNames } = await import("../../www/core/node-names.js");
const { sentenceCaption } = await import("../../www/run/step-caption.js");

const LANDING = "raft/who-leads";
const MANUAL = "protocol raft\nnodes 3\npace manual\nwithout pre-vote\n\ntimeout n1 election\n";
const crash = (node) => ({ type: "crash", node });
const sentenceAt = ({ playground }, index) => withNames(playground, playground.sentence(index).text);

async function opened(source, at) {
  const parts = newApp();
  await (source.includes("\n") ? parts.run.openText(source) : parts.run.openScenario(source, at));
  await parts.caption.load();
  return parts;
}

/** Plays, and returns each caption with the time at which it appeared and its duration. */
function watch({ caption }, ms) {
  const shown = [];
  for (let atMs = 0; atMs < ms; atMs += 20) {
    const { text } = caption.read();
    if (text !== shown.at(-1)?.text) shown.push({ text, atMs, ms: 0 });
    shown.at(-1).ms += 20;
    animate(20);
  }
  return shown;
}

// This test comes first, because a fetched part stays.
test("sentences are fetched after the first note, and again after a silent failure", async () => {
  const { run, playback, caption, toasts } = newApp();
  await run.openScenario(LANDING);
  assert.equal(watch({ caption }, 2000).length, 1);
  assert.equal(caption.loading, undefined);
  files.isOffline = true;
  animate(1000);
  await caption.loading;
  playback.seek(0, 3);
  assert.deepEqual([caption.read().text, toasts], [run.frame.last.text, []]);
  await caption.loading;
  files.isOffline = false;
  run.act(crash(0));
  await caption.load();
  assert.match(caption.read().text, /^n1 .*crashes/);
});

test("a note is the headline at its step, then numbered in the line below, until the user acts", async () => {
  const { run, playback, caption } = await opened("raft/leader-election", 10);
  const note =
    "Five computers must agree on one leader. n4 asks for votes: it has its own, and with two more it leads.";
  assert.equal(caption.read().text, note);
  playback.step(1);
  const { text, heading, marked, aside } = caption.read();
  assert.deepEqual([text, heading, aside], [sentenceAt(run, 11), `Note at step 10: ${note}`, ""]);
  assert.ok(marked && text.includes(marked));
  run.act(crash(4));
  assert.match(caption.read().text, /^n5 crashes/);
  assert.equal(caption.read().heading, "");
});

test("playing skips heartbeats and numbers the held sentence; pausing describes the present step", async () => {
  const { run, playback, caption } = await opened(LANDING);
  animate(40_000);
  const { index } = run.frame.cursor;
  let held = index;
  while (!run.playground.sentence(held).isSignificant) held--;
  const { text, aside, changes } = caption.read();
  assert.deepEqual([text, aside, changes], [sentenceAt(run, held), `at step ${held}`, []]);
  playback.pause();
  assert.deepEqual([caption.read().text, caption.read().aside], [sentenceAt(run, index), ""]);
});

test("a crash is described first, the election within ten seconds, and no sentence flashes by", async () => {
  const parts = await opened(LANDING, 40);
  parts.playback.play();
  parts.run.act(crash(0));
  const shown = watch(parts, 25_000).slice(0, -1);
  assert.match(shown[0].text, /^n1 .*crashes/);
  assert.ok(shown.find(({ text }) => /becomes the leader/.test(text))?.atMs < 10_000, JSON.stringify(shown));
  assert.ok(shown.some(({ text }) => text.includes("starts an election")));
  assert.ok(
    shown.every(({ ms }) => ms >= 1000),
    JSON.stringify(shown),
  );
});

for (const { id } of JSON.parse(readFileSync("pkg/scenarios.json", "utf8")).filter((it) => /[/-]play$/.test(it.id))) {
  test(`${id}: the outcome of each move is told within ten seconds`, async () => {
    await Promise.all(["play", "judge"].map(fetchPart));
    for (const position of [0, 1, 2]) {
      const parts = await opened(id);
      const { run, playback } = parts;
      const [move, from] = [run.playground.play().moves[position], run.frame.cursor.index];
      if (move?.isPossible && !run.byHand) {
        run.act({ type: "move", outcomes: [] }, () => run.playground.makeMove(move.id));
        const [outcome] = run.playground.outlook(from, 1).flat();
        const shown = watch(parts, 10_000);
        const report = `${move.id}: ${JSON.stringify(shown)}`;
        if (move.title.en.startsWith("Write x") && shown[0].text.startsWith("Client")) assert.ok(outcome, report);
        if (outcome) assert.ok(run.frame.cursor.index >= outcome, report);
        if (outcome)
          assert.ok(
            shown.some(({ text }) => text.startsWith(sentenceAt(run, outcome))),
            report,
          );
      }
      playback.pause();
    }
  });
}

test("without an answer or a new leader, the outcome is the state in which the nodes settle", async () => {
  const parts = await opened("paxos_commit/play");
  parts.run.act(crash(0));
  const shown = watch(parts, 10_000);
  assert.ok(
    shown.some(({ text }) => text.includes("commits T1")),
    JSON.stringify(shown),
  );
});

test("a move of several steps describes each of them", async () => {
  const { run, caption } = await opened(LANDING, 40);
  run.act({ type: "move" }, () => [1, 2].forEach((node) => run.playground.act(crash(node))));
  assert.match(caption.read().text, /^n2 crashes.* n3 crashes/);
});

test("a fast run does not wait for sentences, and changes them slowly", async () => {
  const parts = await opened("protocol raft\nnodes 7\n");
  parts.playback.setSpeed(8);
  const shown = watch(parts, 5000);
  assert.ok(parts.playback.simMs > 1200, String(parts.playback.simMs));
  assert.ok([2, 3].includes(shown.length), JSON.stringify(shown));
});

test("a missed rule is cited, and the marked clause survives translation", async () => {
  const { app, run, playback, caption } = await opened("paxos/late-accept-without-the-rule", 0);
  await fetchWords("zh");
  await app.useLanguage("zh");
  let missed = 0;
  while (!run.isAtManualEnd) {
    playback.step(1);
    const { text, marked, rule, mood } = sentenceCaption(run, app, run.frame.cursor.index);
    assert.ok(text.includes(marked), `${marked} in ${text}`);
    assert.match(caption.read().text, /\p{Script=Han}/u);
    assert.equal(rule?.isMissed ?? false, !mood && run.frame.last.missed.length > 0);
    missed += run.frame.last.missed.length;
  }
  assert.ok(missed > 0);
});

test("a recording stops at its end; the forward key and Play continue it as the user's own run", async () => {
  const { app, run, playback, undo, savedRuns } = await opened(MANUAL);
  run.setOrigin({ isModified: false });
  animate(20_000);
  assert.deepEqual([playback.playing, run.frame.cursor.index, run.isModified], [false, 1, false]);
  await playback.goTo({ index: 9 });
  assert.equal(run.frame.cursor.length, 1);
  playback.step(1);
  assert.deepEqual([run.frame.cursor.index, run.frame.last.touched, run.isModified], [2, 1, true]);
  playback.toggle();
  animate(20_000);
  assert.deepEqual([playback.playing, run.frame.nodes[0].view.role], [true, "leader"]);
  savedRuns.save();
  const other = newApp();
  await other.run.openLink(app.savedRuns.list()[0].link);
  assert.equal(other.run.playground.fingerprint(), run.playground.fingerprint());
  await undo.pop();
  assert.equal(run.frame.cursor.length, 2);
});

test("a quiet run says so without a toast, and the next action resumes it", async () => {
  const { run, playback, caption, toasts } = await opened("protocol raft\nnodes 1\nclients 0\n");
  run.act(crash(0));
  animate(5000);
  assert.deepEqual([playback.playing, toasts], [false, []]);
  assert.equal(caption.read().aside, "Nothing more happens by itself. Click a node to act on it.");
  run.act({ type: "restart", node: 0 });
  assert.deepEqual([playback.playing, caption.read().aside], [true, ""]);
});

test("a free play that never has a situation stops hurrying towards one", async () => {
  const { run, playback, caption } = await opened(
    "protocol raft\npace at-random\nmove stop\n  title Stop\n  crash n1\n",
  );
  run.act(crash(0));
  playback.play();
  animate(15_000);
  const { hurry } = caption.narrator;
  animate(30_000);
  assert.ok(playback.playing && caption.narrator.hurry < hurry);
});

test("in free play, the opening's note is gone after its step", async () => {
  const { playback, caption } = await opened("paxos/play", 2);
  assert.match(caption.read().text, /wants “tea” to be chosen/);
  playback.step(1);
  assert.equal(caption.read().heading, "");
});

test("a violation's headline says what went wrong, and the step stands below it", async () => {
  const { run, caption } = await opened("written/two-leaders", 0);
  while (run.frame.last.violated.length === 0) run.page.playback.step(1);
  const { text, aside, mood } = sentenceCaption(run, run.page, run.frame.cursor.index);
  assert.deepEqual([text, mood], ["n1 and n2 have both won term 1.", "bad"]);
  assert.equal(aside, sentenceAt(run, run.frame.cursor.index));
  assert.doesNotMatch(caption.read().text, /Invariant|This fails/);
});
