// A user's names and values are never translated, even if a table knows the same words.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { Judging, Playground, addModule } from "../../pkg/node.js";
import { inPhrases } from "../../www/i18n/phrase.js";
import { Translator, tableOf } from "../../www/i18n/messages.js";
import { LARGE, sample } from "./tier.mjs";

const root = new URL("../../", import.meta.url);
const read = (path) => readFileSync(new URL(path, root), "utf8");
const STEPS = 60;
const MESSAGE_STRIDE = 9;
/** Only users write these words, so their translation must appear nowhere. */
const WRONG = "误译";
const TRAP = { names: {}, words: { kiwi: WRONG, plum: WRONG } };

async function translatorFor(protocol) {
  const tables = [protocol, "common", "sentence"].map((name) => tableOf(name, async (path) => read(path)));
  return new Translator(TRAP, ...(await Promise.all(tables)));
}

/** Plays on, and returns all that a Chinese page shows. */
async function shown(playground) {
  const translator = (await translatorFor(playground.descriptor().id)).forRun(playground);
  const all = [];
  const ask = (method, ...values) => all.push(`${method}: ${JSON.stringify(translator.call(method, values))}`);
  ask("descriptor");
  for (let step = 0; step < STEPS && playground.forward(); step++) {
    for (const method of ["picture", "nodes", "clients", "last", "checks", "nextClause"]) ask(method);
    ask("label", playground.messages().at(-MESSAGE_STRIDE) ?? 0, true);
    all.push(translator.call("sentence", [playground.cursor().index]).text);
  }
  ask("inspect", 0, true);
  ask("spaceTime", STEPS, -1, 0);
  ask("operations", 0);
  playground.free();
  const text = all.join("\n");
  assert.equal(text.match(new RegExp(`${WRONG}.{0,80}`))?.[0], undefined);
  assert.match(text, /kiwi|plum/);
  return text;
}

const ids = readdirSync(new URL("scenarios/", root), { recursive: true })
  .filter((name) => name.endsWith(".txt"))
  .map((name) => name.replaceAll("\\", "/").slice(0, -".txt".length));
const subjects = new Set(sample(ids).flatMap((id) => read(`scenarios/${id}.txt`).match(/^protocol .*/m) ?? []));

test("no subject translates a client's key or value", async () => {
  let tried = 0;
  for (const subject of subjects) {
    const empty = Playground.fromText(`${subject}\n`);
    const { operations } = empty.descriptor();
    empty.free();
    if (operations.length === 0) continue;
    const { name, parts } = operations.find((it) => it.parts.length > 1) ?? operations[0];
    const words = parts.map((part, index) => (part === "amount" ? "1" : ["kiwi", "plum"][index % 2]));
    const playground = Playground.fromText(`${subject}\nclients 2\nrun 400\n`);
    playground.seek(0, 1e9);
    playground.act({ type: "invoke", client: 0, operation: [name, ...words].join(" ") });
    await shown(playground).catch((error) => assert.fail(`${subject}: ${error.message}`));
    tried++;
  }
  assert.ok(tried >= 20, `${tried} subjects`);
});

test("the names of sites and the values on initial disks stay", async () => {
  for (const text of [
    "protocol raft\nsite kiwi n1 A\nsite plum n2 n3\nrtt kiwi plum 70\nfail kiwi\nrecover kiwi\npartition kiwi\n",
    "protocol paxos\ndisk n1 promised 11 accepted 11:plum\ninvoke A propose tea\n",
  ]) {
    const playground = Playground.fromText(text);
    playground.seek(0, 0);
    await shown(playground);
  }
});

test("the names and strings of a user's source stay", async () => {
  const source = `"""A greeting."""
memory(role = "plum", leader = "yes", term = 1, kiwi = ("plum", 1))
def command_tell(node):
    send(1, Hello("plum"))
def on_Hello(sender, kiwi):
    my.kiwi = kiwi
`;
  const playground = Playground.fromText(`protocol written\ncommand n1 tell n1\nsettle\nprogram\n${source}`);
  playground.seek(0, 0);
  const text = await shown(playground);
  assert.match(text, /"name":"leader","value":"yes"/);
  assert.match(text, /"name":"term"/);
});

test("a name that an edit adds to an example stays, and the example's own names are translated", async () => {
  const added = 'kiwi = "plum", leader = "yes", heard_from = "no leader", ';
  const source = read("content/subjects/lease/model.py").replace("memory(", `memory(${added}`);
  const translator = await translatorFor("written");
  for (const term of ["heard from", "no leader"]) assert.notEqual(translator.translated(term), term);
  const text = await shown(Playground.fromText(`protocol written\nprogram\n${source}`));
  assert.match(text, /"name":"leader","value":"yes"/);
  assert.match(text, /"name":"heard_from","value":"no leader"/);
  assert.doesNotMatch(text, /"name":"holder"/);
});

test("a sentence that an edit adds to an example stays, although another example has it", async () => {
  const sentence = "each node counts only once";
  assert.notEqual((await translatorFor("written")).translated(sentence), sentence);
  const source = read("content/subjects/lease/model.py").replace("memory(", `memory(kiwi = "${sentence}", `);
  const text = await shown(Playground.fromText(`protocol written\nprogram\n${source}`));
  assert.match(text, new RegExp(`"name":"kiwi","value":"${sentence}"`));
});

/** Fails if a name or string of an example's source loses its translation. */
function assertTranslated(translator, playground, name) {
  const own = translator.forRun(playground);
  const kept = playground.sourceWords(0).filter((word) => own.translated(word) !== translator.translated(word));
  assert.deepEqual(kept, [], `${name}: ${kept}`);
  assert.deepEqual(own.call("descriptor", []).names, translator.names, name);
}

test("no text of an unedited example is taken for a user's", async () => {
  const translator = await translatorFor("written");
  for (const subject of [...subjects].filter((line) => line.startsWith("protocol written "))) {
    const playground = Playground.fromText(`${subject}\n`);
    assertTranslated(translator, playground, subject);
    playground.free();
  }
});

test("no text of an example in a released link is taken for a user's", LARGE, async () => {
  const translator = await translatorFor("written");
  const files = readdirSync(new URL("tests/stored/links/runs/", root)).filter((name) => name.endsWith(".txt"));
  const sources = new Set();
  for (const line of files.flatMap((file) => read(`tests/stored/links/runs/${file}`).match(/^written.*/gm) ?? [])) {
    const [name, link] = line.split("\t");
    const playground = Playground.fromLink(link);
    const [source, docstring] = [playground.program(), playground.descriptor().source];
    if (!sources.has(source) && translator.translated(docstring) !== docstring) {
      assertTranslated(translator, playground, name);
      sources.add(source);
    }
    playground.free();
  }
  assert.ok(sources.size >= 60, `${sources.size} sources`);
});

test("the words of a user's module stay, and those of the shipped modules are translated", async () => {
  const file = readFileSync(new URL("pkg/modules/election.wasm", root));
  // With a custom section added, the example is a user's module.
  addModule(Buffer.concat([file, Buffer.from([0, 2, 1, 97])]));
  const translator = await translatorFor("wasm");
  const inspect = (module) => {
    const playground = Playground.fromText(`protocol wasm ${module}\n`);
    const { now } = translator.forRun(playground).call("inspect", [0, true]);
    playground.free();
    return now;
  };
  for (const word of ["voter", "votes"]) assert.notEqual(translator.translated(word), word);
  const { role, volatile, durable } = inspect("election");
  assert.deepEqual([role, volatile[0].name, durable[0].name], ["voter", "votes", "记录数"]);
  assert.equal(inspect("raft-rs").role, "跟随者");
  for (const name of ["election", "omnipaxos"]) {
    addModule(readFileSync(new URL(`pkg/modules/${name}.wasm`, root)));
    assert.match(inspect(name).role, /\p{Script=Han}/u);
  }
});

test("a request stays although a phrase is spelled alike", async () => {
  const playground = Playground.fromText("protocol raft\nclients 2\nrun 600\ninvoke A lock file\nrun 600\n");
  playground.seek(0, 1e9);
  const translator = (await translatorFor("raft")).forRun(playground);
  assert.match(JSON.stringify(translator.call("inspect", [0, true])), /锁 file/);
  playground.act({ type: "invoke", client: 1, operation: "lock file" });
  const ids = playground.messages().filter((_, index) => index % MESSAGE_STRIDE === 0);
  assert.equal(translator.call("label", [Math.max(...ids), true]).short, "lock file");
  playground.free();
});

test("an error quotes its input, and a verdict its history", async () => {
  const translator = await translatorFor("raft");
  assert.throws(
    () => Playground.fromText("protocol raft\nwithout leader\n"),
    ({ phrase }) => /没有.*“leader”/.test(translator.translated(phrase)),
  );
  const history = `{:process 0 :type :invoke :f :enqueue :value "leader"}
    {:process 0 :type :ok :f :enqueue :value "leader"}
    {:process 1 :type :invoke :f :dequeue :value nil}
    {:process 1 :type :ok :f :dequeue :value "term"}`;
  const judging = Judging.fromText(history, undefined, undefined, "", 2e5, 2 ** 24);
  const why = translator.translated(inPhrases(Playground, () => judging.advance(1e5)).verdict.why, () => true);
  judging.free();
  assert.match(why, /\p{Script=Han} term/u);
});

test("the words that an error offers to type are not translated", async () => {
  const translator = await translatorFor("raft");
  for (const [line, ...choices] of [
    ["crsh n1", "site", "heal", "rule"],
    ["set foo 1", "heartbeat"],
    ["workload foo", "log"],
    ["expect foo", "refused"],
    ["without foo", "pre-vote"],
    ["expect history foo holds", "causal"],
    ["network foo", "loss"],
    ["set reads foo", "log"],
  ]) {
    const offersThem = ({ phrase }) => {
      const said = translator.translated(phrase);
      assert.match(said, /应为/);
      for (const choice of choices) assert.ok(said.split(/[^a-z-]+/).includes(choice), `${choice}: ${said}`);
      return true;
    };
    assert.throws(() => Playground.fromText(`protocol raft\n${line}\n`), offersThem);
  }
});

test("an error leaves the names in a call as the source code has them", async () => {
  const translator = await translatorFor("written");
  for (const [call, form] of [
    ["f(1)", "f(key, value, term)"],
    ["send(1)", "send(node, message)"],
    ["len()", "len(value)"],
  ]) {
    const source = `def f(key, value, term): pass\ndef on_start(): ${call}\n`;
    const keepsThem = ({ phrase }) => {
      const said = translator.translated(phrase);
      assert.ok(said.includes(`应是“${form}”`), said);
      return true;
    };
    assert.throws(() => Playground.fromText(`protocol written\nprogram\n${source}`), keepsThem);
  }
});
