// The situation after seeded random moves and faults in every subject: a stuck run stays stuck, and the repairs that
// the sentence names work. Claims about writes and reads are checked by requests of the test's own.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { openText } from "../../xtask/picture.mjs";
import { folder } from "./drawn.mjs";
import { situationOf } from "./situation.mjs";
import { playOf, randomBelow, subjects } from "./subjects.mjs";
import { IS_ALL } from "./tier.mjs";

const SEEDS = Number(process.env.PLAYGROUND_SEEDS ?? (IS_ALL ? 6 : 1));
/** Longer than the ten seconds that the core looks ahead. */
const LATER_MS = 15_000;
const counts = { runs: 0, stuck: 0, repairs: 0, requests: 0 };

const sourceOf = (id) => readFileSync(new URL(`${id}.txt`, folder), "utf8");

/** The run of this text, continued by more lines. */
function continued(text, ...lines) {
  const playground = openText(text.replace(/^(?=program\b)|$(?![^])/m, `\n${lines.join("\n")}\n`));
  playground.seek(0, playground.cursor().length);
  return playground;
}

function disturbed(id, seed) {
  const below = randomBelow(seed);
  const playground = continued(sourceOf(id));
  const { nodes } = playground.about();
  const wait = () => Array.from({ length: below(20) }, () => playground.forward());
  for (let count = 0; count < 2; count++) {
    const moves = playground.play().moves.filter(({ isPossible }) => isPossible);
    if (moves.length > 0) playground.makeMove(moves[below(moves.length)].id);
    wait();
  }
  for (let count = 1 + below(3); count > 0; count--) {
    const node = below(nodes);
    const faults = [
      { type: "crash", node },
      { type: "crash", node },
      { type: "pause", node },
      { type: "partition", side: [node] },
    ];
    const fault = faults[below(faults.length)];
    if (!playground.can(fault)) playground.act(fault);
    wait();
  }
  return playground;
}

const nodesThatAre = (playground, wanted) =>
  playground.nodes().flatMap(({ name, status }) => (status === wanted ? [name] : []));

/** Each way out that a sentence names, as scenario lines. */
function waysOut(playground, text) {
  const [, clause = ""] = text.match(/(?: until |One way out: )([^.]*)/) ?? [];
  if (clause === "one returns") return nodesThatAre(playground, "down").map((node) => [`restart ${node}`]);
  const lines = [...clause.matchAll(/the network heals|((?:n\d(?:, | and | or )?)+) (restart|resume)/g)].flatMap(
    ([, nodes, verb]) => nodes?.match(/n\d/g).map((node) => `${verb} ${node}`) ?? ["heal"],
  );
  assert.equal(lines.length > 0, clause !== "", clause);
  return clause.includes(" or ") ? lines.map((line) => [line]) : lines.length > 0 ? [lines] : [];
}

/** True if client A's request succeeds at one of the running nodes, twice each. */
function succeeds(playground, operation) {
  counts.requests++;
  const running = nodesThatAre(playground, "up");
  return [...running, ...running].some((node) => {
    playground = continued(playground.text(), `invoke A ${operation} to ${node}`);
    while (playground.clients()[0].open) playground.forward();
    return ![null, "refused", "aborted"].includes(playground.clients()[0].last.outcome);
  });
}

/** The requests that a clause is about, if it is one of the core's own. */
function requestsIn(clause, { operations }) {
  const [, kinds = "", key] =
    clause.match(/(?:^|\. |No )(writes and reads|write or read|writes?|reads?) of (\w+) succeed/i) ?? [];
  const write = key === "log" && operations.some(({ name }) => name === "append") ? "append" : "put";
  return [/write/i.test(kinds) && `${write} ${key} 9`, /read/i.test(kinds) && `get ${key}`].filter(Boolean);
}

function checkRun(id, seed) {
  const playground = disturbed(id, seed);
  const before = playground.fingerprint();
  situationOf(playground);
  assert.equal(playground.fingerprint(), before, "the experiments have changed the run");
  const { text, failure } = situationOf(playground, true);
  const [name, source, descriptor] = [`seed ${seed}: ${text}`, playground.text(), playground.descriptor()];
  assert.ok(text, `${name} says nothing`);
  counts.runs++;
  const later = continued(source, `run ${LATER_MS}`);
  assert.equal(Boolean(situationOf(later).failure), Boolean(failure), `${name} Later: ${situationOf(later).text}`);
  for (const request of requestsIn(text.replace(failure ?? "", ""), descriptor))
    assert.ok(succeeds(later, request), `${name} (${request})`);
  if (!failure) return;
  for (const request of requestsIn(failure, descriptor)) assert.ok(!succeeds(later, request), `${name} (${request})`);
  counts.stuck++;
  for (const lines of waysOut(playground, text)) {
    counts.repairs++;
    const repaired = continued(source, ...lines, `run ${LATER_MS}`);
    assert.notEqual(situationOf(repaired).failure, failure, `${name} (${lines})`);
    for (const request of requestsIn(failure, descriptor))
      assert.ok(succeeds(repaired, request), `${name} (${lines}, ${request})`);
  }
}

for (const [number, id] of subjects.map(playOf).filter(Boolean).entries()) {
  test(`the situations of ${id} come true`, () => {
    for (let seed = 1; seed <= SEEDS; seed++) checkRun(id, 7919 * seed + 101 * number);
  });
}

/** The headline after these moves or lines, at once and when the run has settled. */
function headlines(subject, ...steps) {
  let playground = continued(sourceOf(`written/${subject}-play`));
  for (const step of steps) {
    if (step.startsWith("move ")) playground.makeMove(step.slice(5));
    else playground = continued(playground.text(), step);
  }
  return [situationOf(playground).text, situationOf(playground, true).text];
}

test("reads do not count as served on a lease that is about to run out", () => {
  const [first, last] = headlines("craq-chain", "partition n3", "crash n1");
  assert.doesNotMatch(first, /Reads of x succeed/);
  assert.match(last, /No write or read of x succeeds/);
});

test("a job that has steps still waits for the conditions of its other blocks", () => {
  const [first, last] = headlines("counter", "command n1 add n1", "crash n2");
  assert.doesNotMatch(first, /agree/);
  assert.match(last, /agree on the total/);
  assert.match(headlines("ricart-agrawala", "command n3 enter n3", "crash n1 n2")[1], /Deadlock: n3 waits/);
});

test("a remedy says if it needs its repairs at once, and is not the only one beside a Byzantine node", () => {
  // n1 and n2 greet each other only at their start.
  const source = `memory(heard=False)
def on_start():
    if me < 2:
        send(1 - me, Hello())
def on_Hello(sender):
    my.heard = True
def eventually_greeted(everyone):
    return everyone[0].heard and everyone[1].heard
`;
  const greeting = continued(`protocol written\nnodes 3\ncrash n1 n2\nrun 100\nprogram\n${source}`);
  assert.match(situationOf(greeting, true).text, /One way out: n1 and n2 restart, all while the run is paused\.$/);
  const [, text] = headlines("reliable-broadcast", "move confirm", "move attack", "crash n4");
  assert.match(text, /n3 still waits\. One way out: n4 restarts\.$/);
});

test("a headline says that a primary's view has not started, and that a new member of the ring is down", () => {
  const [, pbft] = headlines("pbft-log", "crash n1 n3");
  assert.match(pbft, /n2 is the primary\. Its view has not started/);
  const [, ring] = headlines("hash-ring", "crash n5", "command n1 join n5");
  assert.match(ring, /n5 is on the ring, but its keys are unavailable until n5 restarts/);
});

test("a clock that a command has corrected is not called wrong", () => {
  assert.doesNotMatch(headlines("hlc", "move ahead", "move back", "move back")[1], /clock/);
});

test("no subject is called stuck before the user has done anything", () => {
  const ids = ["raft/who-leads", ...subjects.map(playOf).filter(Boolean)];
  const stuck = ids.filter((id) => situationOf(continued(sourceOf(id)), true).failure);
  // Its lieutenants wait for the user's commands.
  assert.deepEqual(stuck, ["written/generals-play"]);
});

test("the random runs include stuck ones, repairs and requests", (context) => {
  context.diagnostic(JSON.stringify(counts));
  for (const count of Object.values(counts)) assert.ok(count >= counts.runs / 5, JSON.stringify(counts));
});
