// A seeded property of all subjects, over random moves and faults: each mark, role and value in the scene is that of the
// node's own state, as the inspector lists it. SCENE_SEED tries another seed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { frameOf } from "../../www/core/frame.js";
import { openPlayground } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, draw, textsOf, withRole } from "./drawn.mjs";
import { playOf, randomBelow, randomFault, subjects } from "./subjects.mjs";
import { IS_ALL } from "./tier.mjs";

const SEED = Number(process.env.SCENE_SEED ?? 1);
const ROUNDS = IS_ALL ? 30 : 6;
/** Raft is the first thing that most readers see, so it gets more runs than the other subjects. */
const RUNS = [
  ...subjects.flatMap((subject) => playOf(subject) ?? []),
  ...Array.from({ length: 6 }, () => ["raft/who-leads", "raft/play"]).flat(),
];
/** The fields that the subjects draw as a line between the entries of a log. */
const INDEXES = ["commit index", "executed up to", "stable up to", "commit_number", "committed", "high_watermark"];
/** In these subjects the crown is for the coordinator, which has other roles too, or for no node. */
const OTHER_CROWNS = ["three_phase_commit", "paxos_commit", "shared_memory"];

const fieldOf = ({ view }, names) =>
  [...view.durable, ...view.volatile, ...view.data].find(({ name }) => names.includes(name))?.value;
const leads = ({ status, view }) => status !== "down" && view.shape === "double";
const numbersIn = (text) => text.replace(/\bn\d+/g, "").match(/\d+/g) ?? [];

/** The groups of a role on a node's cards. */
function onCards({ scene }, node, role) {
  const keys = withRole(scene, "card").flatMap(({ key, target }) => (target.node === node ? `${key}/` : []));
  return withRole(scene, role).filter(({ key }) => keys.some((start) => key.startsWith(start)));
}

// Each of these lists the claims that a scene makes about a node, as [what, drawn, true].

function lineClaims({ scene, context: { columns, tiles, marks } }, state, node) {
  const own = fieldOf(state, INDEXES);
  if (!columns || !marks.some((mark) => mark.state !== "open") || (own === undefined && state.status !== "down"))
    return [];
  const middle = tiles[node].y + tiles[node].h / 2;
  const crossing = [...withRole(scene, "mark"), ...withRole(scene, "own-mark")]
    .flatMap(({ shapes }) => shapes)
    .filter(({ points: [top, bottom], dash }) => !dash && top.y < middle && middle < bottom.y);
  const indexAt = (x) => columns.findLast((column) => column.x + column.w / 2 < x)?.last ?? columns[0].first - 1;
  const isRow = tiles[node].x < columns[0].x && columns[0].x < tiles[node].x + tiles[node].w;
  return crossing.flatMap(({ points: [{ x }] }) =>
    isRow ? [["line", indexAt(x), state.status === "down" ? "none" : Number(own)]] : [],
  );
}

function roleClaims(drawn, state, node) {
  const { descriptor, figure } = drawn.context;
  const statuses = textsOf(onCards(drawn, node, "status"));
  const periods = textsOf(onCards(drawn, node, "chip")).filter(() => figure.tiles[node].chip.kind === "period");
  const crowns = OTHER_CROWNS.includes(descriptor.id) ? [] : onCards(drawn, node, "crown");
  return [
    ...crowns.map(() => ["crown", true, leads(state)]),
    ...statuses.filter((text) => /^(leader|leads)$/.test(text)).map(() => ["leader", true, leads(state)]),
    ...statuses.map((text) => ["crash", text === "crashed", state.status === "down"]),
    ...periods.map((text) => ["period", Number(numbersIn(text).at(-1)), state.view.period]),
  ];
}

/** A timer's bar may show the start of the present election, which must not misstate who leads or is down. */
function timerClaims({ scene, texts }, state, node) {
  const [, text] = textsOf(withRole(scene, "race-bar").filter(({ key }) => key === `race ${node}`));
  if (text === undefined) return [];
  const hasWon = texts.some((heading) => heading.startsWith(`Why ${state.name}?`)) && leads(state);
  return [
    ["timer of a crashed node", text === "crashed", state.status === "down"],
    ["timer of a leader", text === "leader" || hasWon, leads(state)],
  ];
}

/** Votes are drawn while a node collects them, and until another node follows the winner. */
function voteClaims(drawn, state, node) {
  const { frame, figure } = drawn.context;
  const tally = figure.tiles[node].parts.find(
    ({ kind, name, count }) => kind === "tally" && name === "votes" && count > 0,
  );
  if (!tally || fieldOf(state, ["commit index"]) === undefined) return [];
  if (!leads(state))
    return [["votes", tally.voters.map((voter) => `n${voter + 1}`).join(" "), fieldOf(state, ["votes"])]];
  const follows = (other) =>
    other !== state && other.view.period === state.view.period && fieldOf(other, ["leader"]) === state.name;
  return [["votes of a finished election", false, frame.nodes.some(follows)]];
}

/** Entries and stored values are worded for the figure, so their numbers are compared. */
function valueClaims(drawn, state, node) {
  const { scene, context } = drawn;
  const own = new Set(JSON.stringify(state.view).match(/\d+/g));
  const present = context.figure.tiles
    .flatMap((tile) => (tile.node === node ? tile.parts : []))
    .flatMap(({ entries = [], rows = [] }) => [...entries, ...rows.filter(({ text }) => /^\w = /.test(text))])
    .filter((cell) => !["gone", "missing"].includes(cell.state));
  const groups = scene.groups.filter(({ key }) => present.some(({ id }) => key.endsWith(`/${id}`)));
  return groups.flatMap((group) =>
    numbersIn(textsOf(group)[0] ?? "").map((number) => ["value", number, own.has(number) ? number : "none"]),
  );
}

const claimsOf = (drawn) =>
  drawn.context.frame.nodes.flatMap((state, node) =>
    [lineClaims, roleClaims, timerClaims, voteClaims, valueClaims]
      .flatMap((claims) => claims(drawn, state, node))
      .map(([what, shown, own]) => ({
        what,
        text: `${what} of ${state.name}: ${shown}, not ${own}`,
        holds: shown === own,
      })),
  );

const falseClaims = (drawn) => claimsOf(drawn).flatMap(({ text, holds }) => (holds ? [] : text));

function interfere(playground, below) {
  const moves = playground.play().moves.filter(({ isPossible }) => isPossible);
  if (moves.length > 0 && below(3) > 0) return playground.makeMove(moves[below(moves.length)].id);
  const fault = randomFault(playground, playground.about().nodes, below);
  if (playground.can(fault) === null) playground.act(fault);
}

test("each mark, role and value in a scene is the node's own", (context) => {
  const [below, findings, counts] = [randomBelow(SEED), new Map(), {}];
  for (const id of RUNS) {
    const playground = openPlayground(id);
    playground.setContinuing(true);
    for (let round = 0; round < ROUNDS; round++) {
      interfere(playground, below);
      // Some rounds are long enough for an election and a commit.
      for (let step = below(below(2) ? 12 : 150); step > 0; step--) playground.forward();
      for (const { what, text, holds } of claimsOf(draw(playground, round % 2 ? LAPTOP : PHONE))) {
        counts[what] = (counts[what] ?? 0) + 1;
        if (!holds) findings.set(`${id} ${what}`, `${id}, round ${round}: ${text}`);
      }
    }
    playground.free();
  }
  context.diagnostic(JSON.stringify(counts));
  assert.deepEqual([...findings.values()], []);
  for (const what of ["line", "crown", "leader", "crash", "period", "timer of a leader", "votes", "value"])
    assert.ok(counts[what] > 0, `no ${what} was drawn`);
});

test("the line of a leader that is cut off stays before its uncommitted entry, and any other line is reported", () => {
  const playground = openPlayground("raft/play");
  playground.makeMove("cut");
  while (playground.nodes().every((node) => Number(fieldOf(node, ["commit index"])) < 3)) playground.forward();
  const frame = frameOf(playground);
  assert.deepEqual(falseClaims(draw(playground, LAPTOP, { frame })), []);
  const { own } = frame.figure.parts.find(({ kind }) => kind === "mark");
  assert.equal(own[0], 2);
  own[0] = 3;
  assert.deepEqual(falseClaims(draw(playground, LAPTOP, { frame })), ["line of n1: 3, not 2"]);
});

test("the votes of an election are not drawn beside the first append", () => {
  const playground = openPlayground("raft/who-leads");
  const textsAt = (index) => (playground.seek(0, index), draw(playground, LAPTOP).texts);
  assert.ok(textsAt(7).includes("vote yes"));
  assert.deepEqual(
    textsAt(10).filter((text) => /vote yes|^votes|^Why/.test(text)),
    [],
  );
});
