// Still pictures, slides and animations of built-in and random runs. SCENE_SEED tries another seed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { animatedDocument } from "../../www/drawing/backends/animated-svg.js";
import { altText } from "../../www/drawing/framing.js";
import { range } from "../../www/drawing/geometry.js";
import { ANIMATION_LIMITS, animatedSvg } from "../../www/features/share/animation.js";
import { collidingMessages } from "../../www/features/share/fit.js";
import { goToTitleStep, stillPicture } from "../../www/features/share/picture.js";
import { slideScenes } from "../../www/features/share/slides.js";
import { coloursOf, openPlayground, openText } from "../../xtask/picture.mjs";
import { ids, inChinese, sceneFaults, styleOf, textShapes, textsOf, withRole } from "./drawn.mjs";
import { begun, randomBelow, randomFault, subjects } from "./subjects.mjs";
import { IS_ALL, sample } from "./tier.mjs";

const SEED = Number(process.env.SCENE_SEED ?? 1);
const COLOURS = coloursOf("light");

/** Line breaks remove spaces. */
const letters = (texts) => [texts].flat().join("").replace(/\s/g, "");
const lettersOf = (scene, role) => letters(textsOf(withRole(scene, role)));

test("a picture shows what its title names, and says so in its alternative text", () => {
  for (const [id, expected] of [
    ["written/hotstuff-three-chain", /completes a three-chain.*Three QCs in a row/],
    ["written/isolation-write-skew", /Nobody is on call/],
    ["raft/figure-8", /n5 (overwrites|has erased)/],
    ["raft/vote-lost-in-a-restart", /two leaders/],
    ["two_phase_commit/coordinator-crash-blocks", /waits for the crashed coordinator/],
  ]) {
    const playground = openPlayground(id);
    goToTitleStep(playground);
    assert.match(altText(stillPicture(playground, styleOf(playground))), expected);
  }
});

test("a counterexample without notes is shown at its violation", () => {
  const text = openPlayground("raft/vote-lost-in-a-restart").text();
  const playground = openText(`${text.replace(/^note.*\n/gm, "")}crash n3\n`);
  goToTitleStep(playground);
  assert.notDeepEqual(playground.last().violated, []);
});

test("in a picture of any step, width and view, no label touches a message and nothing has a ring", async () => {
  const [below, found] = [randomBelow(SEED), []];
  let messages = 0;
  for (const { picture } of subjects) {
    const nodes = 2 + below(6);
    const playground = begun(picture.scenario, nodes);
    if (!playground) continue;
    const languages = [playground, await inChinese(playground)];
    for (const round of range(IS_ALL ? 8 : 2)) {
      for (let step = below(3 * nodes); step >= 0; step--) playground.forward();
      const action = randomFault(playground, nodes, below);
      if (playground.can(action) === null) playground.act(action);
      const [run, width, view] = [languages[below(2)], 320 + below(1000), ["circle", "lanes"][below(5)]];
      const { scene } = stillPicture(run, styleOf(run, { width, view }));
      const wrong = [...collidingMessages(scene), ...withRole(scene, "message-ring")].map(({ key }) => key);
      for (const fault of [...wrong, ...sceneFaults(scene)])
        found.push(`${picture.scenario}, ${nodes} nodes, round ${round}, ${width}, ${view}: ${fault}`);
      messages += withRole(scene, "message").length;
    }
    playground.free();
  }
  assert.deepEqual(found, []);
  assert.ok(messages > subjects.length, `${messages} messages`);
});

test("a label on a message counts as a collision", () => {
  const message = { role: "message", shapes: [{ type: "rect", x: 0, y: 0, w: 9, h: 9 }] };
  const collisionsAt = (x) => collidingMessages({ groups: [message, { label: { x, y: 0, w: 9, h: 9 } }] });
  assert.deepEqual([collisionsAt(5), collisionsAt(9)], [[message], []]);
});

test("a narrow picture grows until the acceptors show their state", () => {
  const playground = openPlayground("paxos/accepted-without-a-promise");
  playground.seek(0, 12);
  const promises = (height) =>
    textsOf(stillPicture(playground, styleOf(playground, { width: 320, height })).scene).filter(
      (text) => text === "promised",
    );
  assert.ok(promises().length >= 3 && promises(450).length < 3);
});

test("each of several notes at one step has its own callouts on its slide", () => {
  const playground = openText("protocol paxos\nnodes 3\n\ncrash n3\nnote One @n1: Apple\nnote Two @n2: Pear\n");
  const slides = [...slideScenes(playground, styleOf(playground))];
  const callouts = slides.map(({ scene }) => letters(textsOf(scene)).match(/Apple|Pear/g));
  assert.deepEqual(callouts, [["Apple"], ["Pear"]]);
});

test("each note is the headline of a numbered 16:9 slide that has its callouts", async () => {
  for (const [index, id] of ["raft/figure-8", ...sample(ids).filter((_, nth) => nth % 4 === 0)].entries()) {
    const playground = index % 2 ? await inChinese(openPlayground(id)) : openPlayground(id);
    const [style, notes] = [styleOf(playground), playground.notes()];
    const slides = [...slideScenes(playground, style)];
    for (const [nth, note] of notes.entries()) {
      const [{ scene, step }, where] = [slides[nth], `${id}, slide ${nth + 1}`];
      assert.deepEqual([step, scene.width * 9, sceneFaults(scene)], [note.index, scene.height * 16, []], where);
      assert.equal(lettersOf(scene, "headline"), letters(style.words(note)), where);
      assert.equal(textsOf(withRole(scene, "footer")).at(-1), `${nth + 1} / ${notes.length}`, where);
      for (const callout of note[style.language].split(/ @n[^:：]*[:：]/).slice(1))
        assert.ok(letters(textsOf(scene)).includes(letters(callout)), `${where}: ${callout}`);
    }
    playground.free();
  }
});

test("without notes, the sentences of the main steps are the headlines", () => {
  const playground = openText("protocol raft\nnodes 3\ntimeout n1 election\nrun 500\ncrash n1\nrun 2000\n");
  const headlines = [...slideScenes(playground, styleOf(playground))].map(({ scene }) => lettersOf(scene, "headline"));
  assert.match(headlines.join(), /crashes.*leader/);
});

test("the longest texts leave room for the figure and for the note's question", () => {
  for (const text of ["word ".repeat(350), "很长".repeat(300), "<b>&]".repeat(350)]) {
    const playground = openText(
      `protocol raft\ntitle ${text}\nnodes 3\ncrash n1\nnote ${text} @ask: Who leads? @answer: Nobody\n`,
    );
    const [{ scene, description }] = slideScenes(playground, styleOf(playground));
    assert.deepEqual([sceneFaults(scene), withRole(scene, "card").length], [[], 3]);
    assert.ok(textShapes(withRole(scene, "headline")).every(({ size }) => size > scene.width / 55));
    assert.ok(textsOf(scene).includes("Who leads?"));
    assert.doesNotMatch(textsOf(scene) + description, /Nobody/);
    assert.deepEqual(sceneFaults(stillPicture(playground, styleOf(playground, { width: 320 })).scene), []);
  }
});

const durationOf = (svg) => Number(/ dur="(\d+)ms"/.exec(svg)[1]);

/** The texts that an animation shows at a time, from back to front. */
function textsAt(svg, ms) {
  const [visible, texts, fraction] = [[true], [], ms / durationOf(svg)];
  const tokens = /<g\b|<\/g>|"discrete" values="(.*?)" keyTimes="(.*?)"|>([^<>]*)<\/text>/g;
  for (const [token, values, times, text] of svg.split('class="cp-motion"')[1].matchAll(tokens)) {
    if (token === "<g") visible.push(true);
    else if (token === "</g>") visible.pop();
    else if (values)
      visible[visible.length - 1] =
        values.split(";")[times.split(";").findLastIndex((at) => at <= fraction)] !== "none";
    else if (visible.every(Boolean)) texts.push(text);
  }
  return texts;
}

const groupOf = (key, text, x = 0, role = "label") => ({
  key,
  role,
  shapes: [{ type: "text", text, x, y: 0, w: 10, h: 10, size: 10, weight: 400, align: "left" }],
});
const BLANK = { scene: { width: 99, height: 99, groups: [] }, title: "", description: "", language: "en" };

test("an animation shows each keyframe's groups in their order", () => {
  const below = randomBelow(SEED);
  const keyframes = range(60).map(() => ({
    groups: range(below(7)).map((key) => groupOf(String(key), `text ${below(5)}`)),
    durationMs: 100,
  }));
  const svg = animatedDocument(BLANK, keyframes, COLOURS, "message");
  keyframes.forEach((keyframe, index) => assert.deepEqual(textsAt(svg, 100 * index + 50), textsOf(keyframe)));
});

test("a message is written once, with the turns of its motion", () => {
  const keyframes = [0, 10, 20, 0].map((x) => ({ groups: [groupOf("m", "vote", x, "message")], durationMs: 100 }));
  const svg = animatedDocument(BLANK, keyframes, COLOURS, "message");
  assert.equal(svg.match(/vote/g).length, 1);
  assert.match(svg, /"translate" values="5 5;25 5;5 5;5 5" keyTimes="0;0.5;0.75;1"/);
});

test("an animation passes every step, and holds each note at its step for 20 letters a second", async () => {
  const playground = openPlayground("two_phase_commit/commit");
  const { svg, length } = await animatedSvg(playground, styleOf(playground), COLOURS);
  const shown = range(durationOf(svg) / 50).map((tick) => letters(textsAt(svg, 50 * tick)));
  const atStep = (index) => shown.filter((text) => text.includes(`step${index}of`));
  for (const index of range(length + 1)) assert.ok(atStep(index).length > 0, `step ${index}`);
  for (const { index, en } of playground.notes())
    assert.ok(atStep(index).filter((text) => text.includes(letters(en))).length >= en.length, en);
});

test("a long run is cut to the limits of an animation, around the present step", async () => {
  const playground = openText("protocol raft\nnodes 5\nrun 8000\n");
  playground.seek(0, 600);
  const { svg, from, to } = await animatedSvg(
    playground,
    styleOf(playground, { view: IS_ALL ? "lanes" : "figure" }),
    COLOURS,
  );
  assert.ok(from < 600 && 600 < to && to - from <= ANIMATION_LIMITS.steps, `${from} to ${to}`);
  assert.ok(Buffer.byteLength(svg) <= ANIMATION_LIMITS.bytes);
});
