// In a user's own run, a paused picture shows the messages that its caption names.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fieldsOf } from "../../www/core/fields.js";
import { flightsAt } from "../../www/drawing/flights.js";
import { hitTest } from "../../www/drawing/backends/hit-test.js";
import { centreOf, crossesRect, inflate } from "../../www/drawing/geometry.js";
import { MESSAGE_SIZE } from "../../www/drawing/sizes.js";
import { withoutTrack } from "../../www/drawing/without-track.js";
import { openPlayground, openText } from "../../xtask/picture.mjs";
import { draw, faults, folder, textsOf, withRole } from "./drawn.mjs";
import { playOf, randomBelow, subjects } from "./subjects.mjs";
import { IS_ALL } from "./tier.mjs";

/** The stage above the moves. */
const [LAPTOP, PHONE] = [1280, 390].map((width) => [width, 490]);
const FIXED_SIZE = "exactly-once cache saga queue replica-reads wal redis-lock".split(" ");
const STEPS = IS_ALL ? 36 : 12;

function atEnd(text) {
  const playground = openText(text);
  playground.seek(0, playground.cursor().length);
  return playground;
}

const drawPaused = (playground, size, input) => draw(playground, size, { nowMs: playground.cursor().nowMs, input });

/** The ways in which a picture of cards or rows fails to show its step. */
function unshown({ scene, context: { frame, figure, tiles, count } }) {
  const groupOf = (key) => scene.groups.find((group) => group.key === key);
  const sent = flightsAt(frame.messages, Infinity).filter(({ sentIndex }) => sentIndex === frame.cursor.index);
  const present = figure.traces.find(({ label }) => label.priority === "required");
  const [trace] = present ? withRole(scene, "trace") : [];
  const crosses = withRole(scene, "trace").filter(({ shapes }) => shapes.some(({ type }) => type === "icon"));
  const paths = [trace, ...sent.map(({ id }) => groupOf(`route ${id}`))].flatMap((group) => group?.shapes ?? []);
  const isHidden = ({ points }) =>
    points && tiles.slice(0, count).some((box) => crossesRect(points, inflate(box, -12)));
  return [
    sent.length > 0 && !sent.some(({ id }) => groupOf(`message ${id}`)?.label) && "no sent message has a label",
    present && withRole(scene, "trace-label").length === 0 && "the step's message has no label",
    crosses.length !== Number(present?.kind === "lost") && `${crosses.length} losses are drawn`,
    paths.some(isHidden) && "a route of the step passes behind a card",
  ].filter(Boolean);
}

for (const [index, subject] of subjects.filter(playOf).entries()) {
  const id = playOf(subject);
  test(`${id} shows each step after random moves and a crash`, () => {
    const template = readFileSync(new URL(`${id}.txt`, folder), "utf8");
    const modes = [{ size: LAPTOP }, { size: PHONE }, { size: LAPTOP, nodes: 7 }];
    const found = [];
    for (const [mode, { size, nodes }] of modes.entries()) {
      if ((!IS_ALL && mode !== index % 3) || (nodes && FIXED_SIZE.includes(subject.id))) continue;
      const playground = atEnd(
        nodes ? openText("protocol raft").newRun(fieldsOf({ template, nodes, seed: 5 })) : template,
      );
      const random = randomBelow(7919 * (3 * index + mode + 1));
      for (let step = 0; step < STEPS; step++) {
        const moves = step % (STEPS / 3) === 0 ? playground.play().moves.filter((move) => move.isPossible) : [];
        if (moves.length > 0) playground.makeMove(moves[random(moves.length)].id);
        const node = random(playground.nodes().length);
        if (step === STEPS / 2 && playground.nodes()[node].status === "up") playground.act({ type: "crash", node });
        if (!playground.forward()) continue;
        const drawn = drawPaused(playground, size);
        const hasTimeAxis = ["lanes", "schedule"].includes(drawn.context.figure.arrangement);
        const all = [...faults(drawn), ...(hasTimeAxis ? [] : unshown(drawn))];
        found.push(
          ...all.map(
            (fault) => `${size[0]} px, ${nodes ?? "usual"} nodes, step ${playground.cursor().index}: ${fault}`,
          ),
        );
      }
    }
    assert.deepEqual(found, []);
  });
}

test("in a crowd, only the step's messages and a few examples keep their labels", () => {
  const playground = atEnd(
    "protocol paxos\nnodes 7\nclients 2\ninvoke A propose tea to n1\ninvoke B propose milk to n2\nstep 4",
  );
  const labels = (input) => textsOf(withRole(drawPaused(playground, LAPTOP, input).scene, "message")).length;
  assert.ok(labels() <= 3 && labels() > 0);
  for (const input of [{ isManual: true }, { isPlaying: true }]) assert.ok(labels(input) > 6);
});

test("on a phone, a client's route to the top card passes between the lower cards", () => {
  const playground = atEnd("protocol quorum\nnodes 3\nclients 2\ninvoke A get x to n1\nstep 1");
  for (const size of [PHONE, [390, 430]]) assert.deepEqual(unshown(drawPaused(playground, size)), []);
});

test("a lost message is drawn although it crosses a reply to a client", () => {
  const playground = openPlayground("primary_backup/lost-when-asynchronous");
  playground.seek(0, 25);
  const { frame } = draw(playground, LAPTOP).context;
  frame.figure = withoutTrack(frame.figure);
  const keys = withRole(draw(playground, [880, 540], { frame }).scene, "trace").map(({ key }) => key);
  for (const key of ["trace 1,2", "trace 1,3", "trace 2,1001"]) assert.ok(keys.includes(key), key);
});

test("after one message is dropped, the others of its broadcast stay apart and keep their size", () => {
  const playground = openPlayground("raft/play");
  for (let step = 0; step < 8; step++) playground.forward();
  playground.makeMove("write");
  while (playground.nodes()[0].view.logs[0].cells.length < 4) playground.forward();
  const broadcast = flightsAt(playground.messages(), null).slice(-4);
  playground.act({ type: "drop", message: broadcast.pop().id });
  const { scene } = draw(playground, LAPTOP);
  for (const { id } of broadcast) {
    const [body] = scene.groups.find(({ key }) => key === `message ${id}`).shapes;
    assert.ok(body.h >= MESSAGE_SIZE.dot, `message ${id} is ${body.h} px high`);
    assert.deepEqual(hitTest(scene, centreOf(body), 0).target, { type: "message", id });
  }
});
