// The sentence of every step is true, for every subject, on seeded random runs with faults. SENTENCE_SEED tries others.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { flightsAt } from "../../www/drawing/flights.js";
import { Translator, tableOf } from "../../www/i18n/messages.js";
import { openText } from "../../xtask/picture.mjs";
import {
  CLAIMS,
  english,
  faultsOf,
  holds,
  observe,
  ownClauses,
  ownFaults,
  partsOf,
  sentenceAt,
} from "./sentence-oracle.mjs";
import { playOf, randomBelow, subjects } from "./subjects.mjs";
import { IS_ALL } from "./tier.mjs";
import { claimOf } from "./python-oracle.mjs";

const SEED = Number(process.env.SENTENCE_SEED ?? 1);
const [RUNS, STEPS] = IS_ALL ? [4, 200] : [1, 30];
const CHARS_MAX = 170;

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const playScenario = (subject) => read(`scenarios/${playOf(subject) ?? subject.picture.scenario}.txt`);
/** The further models of subjects. Each begins with its first run. */
const parts = JSON.parse(read("pkg/scenarios.json"))
  .filter(({ part }, index, all) => part && part !== all[index - 1].part)
  .map(({ id, protocol, part }) => ({ id: part, protocol, picture: { scenario: id } }));

function randomAction(playground, below) {
  const [{ nodes, clients }, { operations, commands, rules, timers }] = [playground.about(), playground.descriptor()];
  const index = (count) => below(count || 1);
  const pick = (list) => list[index(list.length)];
  const [node, message] = [below(nodes), pick(flightsAt(playground.messages(), null))?.id];
  const { name, parts: inputs = [] } = pick(operations) ?? {};
  const words = inputs.map((part) => pick(["value", "amount", "expected"].includes(part) ? ["7", "80"] : ["a", "b"]));
  const usual = [
    { type: "invoke", client: index(clients), node, operation: [name, ...words].join(" ") },
    { type: "command", node, command: index(commands.length), argument: below(nodes) },
    { type: "fire", node, timer: index(timers.length) },
    { type: "deliver", message },
    ...["restart", "resume", "sync-disk", "heal-all"].map((type) => ({ type, node })),
  ];
  const faults = [
    ...["drop", "duplicate", "delay"].map((type) => ({ type, message, byMs: 200 })),
    ...["crash", "crash", "pause", "hold-disk", "lose-disk"].map((type) => ({ type, node })),
    { type: "partition", side: [node] },
    { type: "rule", rule: pick(rules)?.id, on: false },
  ];
  return pick(below(4) ? usual : faults);
}

/** Plays a scenario and goes on at random. Yields each step's sentence with the views before and after it. */
function* randomSteps(playground, below) {
  playground.seek(0, Math.max(0, playground.cursor().length - STEPS / 5));
  const end = playground.cursor().index + STEPS;
  let before = observe(playground);
  for (let tries = 0; tries < 10 * STEPS && playground.cursor().index < end; tries++) {
    if ((playground.atEnd() && below(3) === 0) || !playground.forward()) {
      const action = randomAction(playground, below);
      if (playground.can(action) !== null) continue;
      playground.act(action);
    }
    const after = observe(playground);
    yield { sentence: sentenceAt(playground, playground.cursor().index), before, after };
    before = after;
  }
}

/** The templates and clauses of a phrase that have no translation. Single words may be a client's. */
function untranslated(phrase, translator, whole = translator.translated(phrase, () => false)) {
  if (!phrase.template && english(phrase).startsWith("“")) return [];
  const { template = english(phrase), values = [] } = phrase;
  const words = template.match(/[a-z]{2,}(?: [a-z]{2,})+|(?<=\} )[a-z]{3,}|[a-z]{3,}(?= \{)/g) ?? [];
  const own = translator.translated(phrase, () => false);
  // A table may translate a list as a whole, without entries for its members.
  if (words.some((word) => own.includes(word) && whole.includes(word))) return [template];
  // Quoted labels and cells belong to the figure, whose translation words.test.mjs checks.
  return values.flatMap((value, at) => (template.includes(`“{${at}}”`) ? [] : untranslated(value, translator, whole)));
}

/** True if the oracle rejects a claim once one of its values is wrong. */
function isRefutable({ template, values = [] }, before, after) {
  const wrong = (text) => text.replace(/\d+|(?<=“)|^(?=[a-z]+$)/, (number) => `${Number(number) + 91}`);
  return values.some(
    (value, at) => !holds({ template, values: values.with(at, wrong(english(value))) }, before, after),
  );
}

const refuted = new Set();
/** The written subjects of which the oracle has rejected a clause with a changed number or node. */
const refutedSubjects = new Set();

/** The faults of a written subject's own clauses. A clause with an exact claim must be false with its last number raised. */
function* faultsOfSource({ id }, sentence, before, after) {
  for (const clause of ownClauses(sentence.text)) {
    yield* ownFaults(id, clause, before, after).map((check) => `false by ${check}: ${clause.replace(/\d+/g, "#")}`);
    const raised = (by) => clause.replace(/\d+(?=\D*$)/, (number) => Number(number) + by);
    if (ownFaults(id, raised(91), before, after).length > 0) refutedSubjects.add(id);
    else continue;
    if (claimOf(id, clause)?.includes("#") && ownFaults(id, raised(1), before, after).length === 0)
      yield `the oracle accepts “${raised(1)}” too`;
  }
}

/** The faults of a random run's sentences, each with an example. */
function faultsOfRun(subject, seed, translator) {
  const [playground, below, faults] = [openText(playScenario(subject)), randomBelow(seed), new Map()];
  const sentences = [];
  for (const { sentence, before, after } of randomSteps(playground, below)) {
    const found = [...faultsOf(sentence, before, after)];
    if (subject.protocol === "written") found.push(...faultsOfSource(subject, sentence, before, after));
    found.push(...untranslated(sentence.text, translator).map((template) => `no Chinese for “${template}”`));
    if (english(sentence.text).length > CHARS_MAX) found.push("too long");
    for (const fault of found) faults.set(fault, `seed ${seed}, step ${sentence.index}: ${english(sentence.text)}`);
    for (const part of partsOf(sentence.text))
      if (part.template in CLAIMS && !refuted.has(part.template) && isRefutable(part, before, after))
        refuted.add(part.template);
    sentences.push(sentence);
  }
  assert.ok(sentences.length > STEPS / 2, `only ${sentences.length} steps`);
  const sought = sentences[below(sentences.length)];
  assert.deepEqual(sentenceAt(playground, sought.index).text, sought.text);
  playground.seek(0, sought.index);
  assert.deepEqual(sentenceAt(playground, sought.index), sought);
  const significant = sentences.findLast(({ index, isSignificant }) => isSignificant && index <= sought.index);
  if (significant?.index > sought.index - 5)
    assert.equal(playground.lastSignificant(0, sought.index), significant.index);
  for (let index = sentences[0].index; index <= sentences.at(-1).index; index += 50) {
    const failure = playground.figureFailure(index, index + 50);
    if (failure) faults.set(`line ${failure.line} fails`, failure.message);
  }
  playground.free();
  return [...faults];
}

for (const [index, subject] of [...subjects, ...parts].entries()) {
  test(`the sentences of ${subject.id} are true`, async () => {
    const tables = [subject.protocol, "common", "sentence"].map((name) => tableOf(name, async (path) => read(path)));
    const translator = new Translator(...(await Promise.all(tables)));
    const run = (_, at) => faultsOfRun(subject, 1000 * SEED + 10 * index + at, translator);
    const faults = [...new Map(Array.from({ length: RUNS }, run).flat())].map((fault) => fault.join(" · "));
    assert.ok(faults.length === 0, `\n${faults.join("\n")}`);
  });
}

test("the oracle rejects the claims of those runs when a value is changed", () => {
  assert.ok(refuted.size >= (IS_ALL ? 48 : 25), `only ${refuted.size} kinds of claim`);
  assert.ok(refutedSubjects.size >= (IS_ALL ? 26 : 20), `only ${[...refutedSubjects]}`);
});

/** The sentence of a scenario's last step, and the views around it. */
function lastStep(text) {
  const playground = openText(text);
  const { length } = playground.cursor();
  const [before, after] = [length - 1, length].map((index) => (playground.seek(0, index), observe(playground)));
  return { playground, sentence: sentenceAt(playground, length), before, after };
}

test("a refused vote gives its reason, and the oracle rejects any other", () => {
  const { sentence, before, after } = lastStep(`protocol raft\nnodes 3\npace manual\nwithout pre-vote
    timeout n1 election\ntimeout n2 election\ndeliver n1->n3 RequestVote\ndeliver n2->n3 RequestVote`);
  assert.equal(english(sentence.text), "n3 refuses “vote T1?” from n2: it has already voted for n1 in term 1.");
  assert.deepEqual([...faultsOf(sentence, before, after)], []);
  for (const [right, wrong] of [
    ["n3", "n1"],
    ["T1", "T2"],
    ['"1"', '"2"'],
    ["it has already voted for {0} in term {1}", "its own log is more up to date than {0}’s"],
    ["it has already voted for {0} in term {1}", "{0}, which changes nothing"],
    ["vote-once-per-term", "pre-vote"],
    ['"changes":[]', '"changes":[{"id":"tile2","old":"follower","new":"leader"}]'],
  ]) {
    const changed = JSON.parse(JSON.stringify(sentence).replaceAll(right, wrong));
    assert.notDeepEqual([...faultsOf(changed, before, after)], [], wrong);
  }
});

test("the oracle rejects a wrong clause of source code", () => {
  for (const [id, steps, right, ...wrong] of [
    [
      "election",
      "timeout n1 election; deliver n1->n2 RequestVote",
      "gives n1 its vote for term 1",
      "gives n3 its vote for term 1",
      "becomes the leader",
      "steps down",
      "has 1 of the 2 votes that it needs",
      "remembers term 2",
      "thanks n3",
      "counts 40 votes",
      "notes “tea”",
    ],
    [
      "vr",
      "invoke A put x 1 to n1; deliver A->n1 Request",
      "logs op 1",
      "commits op 1",
      "logs op 2",
      "starts view 0 as its primary",
      "it is already in view 1",
    ],
    [
      "kafka",
      "invoke A append log tea to n2; deliver A->n2 Request",
      "appends “tea”",
      "commits “tea”",
      "appends “milk”",
      "removes n3 from the ISR",
      "it is not the leader",
    ],
  ]) {
    const { sentence, before, after } = lastStep(
      `protocol written ${id}; nodes 3; pace manual; ${steps}`.replaceAll("; ", "\n"),
    );
    assert.ok(ownClauses(sentence.text).includes(right), english(sentence.text));
    assert.deepEqual(ownFaults(id, right, before, after), []);
    for (const clause of wrong) assert.notDeepEqual(ownFaults(id, clause, before, after), [], clause);
  }
});

test("a quiet cluster has no significant step", () => {
  for (const protocol of ["raft", "multi_paxos", "primary_backup", "total_order", "gossip"]) {
    const { playground, sentence } = lastStep(`protocol ${protocol}\nrun 4000`);
    assert.equal(playground.lastSignificant(sentence.index - 50, sentence.index), null, protocol);
    assert.equal(playground.sentence(0), null);
    assert.equal(playground.sentence(sentence.index + 1), null);
  }
});

test("a rule is cited only if it decided what the sentence reports", () => {
  const cited = (text) => lastStep(`protocol ${text}`).sentence.rules.map(({ id }) => id);
  const prepare = (amount) => `two_phase_commit\npace manual\ndisk n2 a=100
    invoke A transfer a b ${amount} to n1\ndeliver A->n1 Request\ndeliver n1->n2 Prepare`;
  assert.deepEqual(cited(prepare(30)), ["locks-until-decision"]);
  assert.deepEqual(cited(prepare(300)), []);
  const capped = (amount, header = "") => `written\npace manual\n${header}\ncommand n1 go\nprogram
memory(total = 0)
def command_go():
    my.total = min(${amount}, 5) if rule("cap") else ${amount}`;
  for (const header of ["", "rule cap off"]) {
    assert.deepEqual(cited(capped(9, header)), ["cap"]);
    assert.deepEqual(cited(capped(3, header)), []);
  }
});

const adding = (nodes, figure = "") => `protocol written\nnodes ${nodes}\npace manual\ncommand n1 go\ndeliver n1->n2 Add
program
memory(total = 0)
def command_go():
    send(1, Add(kind = 5))
def on_Add(sender, kind):
    my.total += kind
    broadcast(Add(kind = 1))
show(message = "Add", label = "+{kind}")
${figure}`;

test("source code without wording gets its change from the figure, or in a large cluster from its fields", () => {
  const { sentence } = lastStep(adding(3));
  assert.equal(english(sentence.text), "n2 receives “+5” from n1, now has total = 5 and sends “+1” to n1 and n3.");
  assert.deepEqual(sentence.changes, [{ id: "tile1.Table0.0.0", old: "0", new: "5" }]);
  const large = lastStep(adding(12)).sentence;
  assert.equal(english(large.text), "n2 receives “+5” from n1, sets “total” to 5 and sends “+1” to all others.");
});

test("source code words its steps, and a faulty function leaves the generic sentence", () => {
  const returning = (result, inputs = "sent, before, event") =>
    lastStep(adding(2, `show(sentence = "f")\ndef f(${inputs}):\n    return ${result}`));
  const doing = (clause) => `n2 receives “+5” from n1, ${clause} and replies “+1”.`;
  const generic = doing("now has total = 5");
  for (const [result, text, isSignificant = true] of [
    ['("goes from {} to {}", before.total, my.total)', doing("goes from 0 to 5")],
    ['[event["kind"], ("{}", ("adds {}", event["kind_"]))]', doing("Add, adds 5")],
    ['{"refuses": ("{node} is late", sent[0]["receiver"])}', "n2 refuses “+5” from n1: n1 is late."],
    ['{"ignores": "it is full"}', "n2 ignores “+5” from n1: it is full.", false],
    ['{"says": ("{node} agree", [event["sender"], me])}', "n1 and n2 agree."],
    ['{"routine": True}', generic, false],
    ...["None", "7", '""', "1 // 0", "send(0, Add(1))", "sum(range(10 ** 9))"].map((result) => [result, generic]),
  ]) {
    const { sentence } = returning(result);
    assert.deepEqual([english(sentence.text), sentence.isSignificant], [text, isSignificant], result);
  }
  assert.match(returning('event["sender"]').playground.figureFailure(0, 3).message, /\(at n1, step 1\)$/);
  assert.throws(() => returning("None", "message"), { message: /def f\(event, before, sent, nodes\)/ });
});
