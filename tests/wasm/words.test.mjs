// Everything that the core says to people is said in Chinese: the descriptors of all protocols, word by word, and
// every sentence of every shipped scenario, by the same code as in the page.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { inEnglish, inPhrases } from "../../www/i18n/phrase.js";
import { Translator, filled, tableOf } from "../../www/i18n/messages.js";
import zh from "../../www/locale/zh.history.js";
import { Judging, Playground } from "../../pkg/node.js";
import { keepPrevious } from "./keep-previous.mjs";
import { IS_ALL, sample, scaled } from "./tier.mjs";

const root = new URL("../../", import.meta.url);
const read = (path) => readFileSync(new URL(path, root));
const protocols = readdirSync(new URL("pkg/", root)).flatMap((name) => /^protocol_(\w+)\.wasm$/.exec(name)?.[1] ?? []);

const COMMON = "common";
const HOLE = /\{(\d+)\}/g;
/** A run goes on by itself for so many actions. */
const ACTIONS = 250;
const MESSAGES = 20;
const NUMBERS_OF_A_MESSAGE = 9;

const table = (name) => JSON.parse(read(`pkg/words/zh/${name}.json`));
/** Each with the entries of the table that it includes. */
const tables = new Map();
for (const name of [...protocols, COMMON, "failures", "table", "why", "sentence", "readers"])
  tables.set(name, await tableOf(name, async (path) => String(read(path))));
const translatorOf = (protocol) => new Translator(tables.get(protocol), tables.get(COMMON));
/** The sentences of the scenarios. @type {Set<string>} */
const heard = new Set();
const none = (wrong) => assert.ok(wrong.size === 0, `\n${[...wrong].sort().join("\n")}`);

/** Papers are cited as they are called: names, and the words of titles. */
const CITED = ["et", "al", "van", "and", "on", "seqlock", "raft-dev", "quorum-based", "commit", "protocol"];
const isCitation = (words) =>
  (words.match(/\p{L}[\p{L}\d'-]*/gu) ?? []).every((word) => /^\p{Lu}|\d/u.test(word) || CITED.includes(word));

/** The calls whose answers have texts for people, at one moment. */
function calls(playground) {
  const { nodes } = playground.about();
  const messages = playground.messages();
  const ids = [];
  for (let at = 0; at < Math.min(messages.length, MESSAGES * NUMBERS_OF_A_MESSAGE); at += NUMBERS_OF_A_MESSAGE)
    ids.push(messages[at]);
  keepPrevious(playground);
  const last = playground.last();
  return [
    ...["last", "next", "nodes", "clients", "checks", "meters", "picture"].map((method) => [method]),
    ["inspect", last.touched ?? nodes - 1],
    ...ids.map((id) => ["label", id]),
  ];
}

/** The texts that an answer marks as for people. Each other string goes to `unmarked`, with its field's name. */
function textsIn(playground, [method, ...values], unmarked = () => {}) {
  const found = [];
  const walk = (value, field) => {
    if (typeof value === "string") unmarked(value, field);
    else if (Array.isArray(value)) for (const item of value) walk(item, field);
    else if (value?.english !== undefined) found.push(value);
    else for (const name in value) walk(value[name], `${field.slice(field.indexOf(".") + 1)}.${name}`);
  };
  walk(
    inPhrases(Playground, () => playground[method](...values)),
    method,
  );
  return found;
}

/** The fields that hold ids, variants, notation or users' data, although a table may know the same words. */
const NOT_FOR_PEOPLE = new RegExp(
  [
    /\.(id|kind|state|tone|ending|choice|brief)$/,
    /^(commands|messages|operations)\.name$/,
    /^(callouts|last|messages|open|operations)\.text$/,
    /^(clients\.(request|answerLines)|data\.value|messages\.role|nodes\.status|operations\.parts|picture\.commands)$/,
  ]
    .map(({ source }) => source)
    .join("|"),
);

/** The reasons that the page has words for itself. */
const PAGE_REASONS = new Set(
  Object.keys(zh)
    .filter((key) => key.startsWith("reason."))
    .map((key) => key.slice("reason.".length)),
);

/** Each consistency model's verdict on a run's history, within a limit of steps. */
function* verdicts(playground) {
  let judging;
  try {
    judging = Judging.fromText(playground.history(), undefined, undefined, "", 2e5, 16 * 2 ** 20);
  } catch ({ phrase }) {
    yield { verdict: { why: phrase } };
    return;
  }
  for (;;) {
    const standing = inPhrases(Playground, () => judging.advance(1e5));
    yield standing;
    if (standing.judged === standing.of) return judging.free();
  }
}

const scenarios = readdirSync(new URL("scenarios/", root)).flatMap((folder) =>
  readdirSync(new URL(`scenarios/${folder}/`, root))
    .filter((name) => name.endsWith(".txt"))
    .map((name) => {
      const text = String(read(`scenarios/${folder}/${name}`));
      return {
        id: `${folder}/${name.slice(0, -".txt".length)}`,
        protocol: /^protocol (\w+)/m.exec(text)[1],
        name,
        text,
      };
    }),
);
assert.ok(scenarios.length > 0, "there are scenarios, and modules to run them");

/** A protocol's text without what is written in it for people. */
const codeOf = (program = "") => program.replace(/"""[^]*?"""|#.*/g, "");

/**
 * The words of notation, which stay as they are: a scenario's own lines, and names that are written in them or in its
 * protocol's text.
 */
function notation(playground, text) {
  const descriptor = playground.descriptor();
  const lines = text.split("\n").filter((line) => !/^(title|about|note|#)/.test(line));
  // A Chinese note quotes the values of clients as they are.
  lines.push(...(text.match(/(?<=^note\.zh .*“)\w+(?=”)/gm) ?? []));
  lines.push(...codeOf(playground.program()).split("\n"));
  const names = [
    ...descriptor.messages.map(({ name }) => name),
    ...descriptor.operations.flatMap(({ name, parts }) => [name, ...parts]),
    ...[descriptor.rules, descriptor.settings].flatMap((list) => list.map(({ id }) => id)),
    ...descriptor.commands.map(({ name }) => name),
  ];
  const allowed = new Set([
    "Request",
    "Reply",
    "CAS",
    "uniform",
    "log",
    "ln",
    "Vc",
    "Va",
    "nil",
    "G-single",
    "rw",
    "wr",
    "ww",
    "True",
    "False",
    "None",
  ]);
  for (const word of [...lines, ...names].flatMap((line) => line.match(/[A-Za-z][\w-]*(?:'\w+)?/g) ?? []))
    allowed.add(word);
  return allowed;
}

/** The English words that are left in what was said. */
function left(said, allowed) {
  const words = said.match(/[A-Za-z][\w-]*(?:'\w+)?/g) ?? [];
  // Names, numbers of terms and places, and hashes are no words.
  return words.filter((word) => !allowed.has(word) && !/^.$|\d|^[0-9a-f]{4}$/.test(word));
}

test("every protocol has its table, and no other table is there", () => {
  assert.ok(protocols.length >= 12);
  assert.deepEqual(
    readdirSync(new URL("pkg/words/zh/", root)).sort(),
    [...tables.keys()].map((name) => `${name}.json`).sort(),
  );
});

test("every sentence of every descriptor stands in a table as a whole, and every id has a name", () => {
  const missing = new Set();
  const named = new Set();
  for (const protocol of protocols) {
    const [own, common] = [tables.get(protocol), tables.get(COMMON)];
    const known = new Set();
    // Each text that ships for a protocol has a descriptor of its own.
    const texts = scenarios.filter((one) => one.protocol === protocol).map(({ text }) => /^protocol .*/m.exec(text)[0]);
    const { designs } = JSON.parse(read("pkg/words/terms.json"));
    texts.push(...designs.filter((one) => one.protocol === protocol).map(({ id }) => `protocol ${protocol} ${id}`));
    for (const text of new Set([`protocol ${protocol}`, ...texts])) {
      const playground = Playground.fromText(`${text}\n`);
      const descriptor = playground.descriptor();
      for (const method of ["descriptor", "about"]) {
        for (const { english: words } of textsIn(playground, [method])) {
          // The network's conditions are put together from parts, and are no sentence.
          if (words === playground.about().network) continue;
          if (words) heard.add(words);
          if (words && !(words in own.words) && !(words in common.words) && !isCitation(words))
            missing.add(`${protocol}: ${words}`);
        }
      }
      for (const { id } of [
        ...descriptor.invariants,
        ...descriptor.rules,
        ...descriptor.settings,
        ...descriptor.commands.map(({ name }) => ({ id: name })),
      ]) {
        known.add(id);
        if (!(id in own.names) && !(id in common.names)) missing.add(`${protocol}: the name of ${id}`);
      }
      playground.free();
    }
    for (const id of Object.keys(table(protocol).names))
      if (!known.has(id)) missing.add(`${protocol}: nothing is called ${id}`);
    for (const id of known) named.add(id);
  }
  for (const id of Object.keys(tables.get(COMMON).names)) if (!named.has(id)) missing.add(`nothing is called ${id}`);
  none(missing);
});

test("every sentence of every scenario is said in Chinese, with nothing left of the English one", () => {
  /** @type {Map<string, string>} each wrong sentence with the first scenario that has it */
  const wrong = new Map();
  for (const { protocol, name, text } of sample(scenarios)) {
    const playground = Playground.fromText(text);
    const translator = translatorOf(protocol);
    const allowed = notation(playground, text);
    const seen = new Set();
    const unmarked = (words, field) => {
      if (!NOT_FOR_PEOPLE.test(field) && !wrong.has(field) && translator.translated(words) !== words)
        wrong.set(field, `${field} holds “${words}”: make the field a Phrase`);
    };
    const hear = (...call) => {
      for (const phrase of textsIn(playground, call, unmarked)) {
        const words = phrase.english;
        if (seen.has(words)) continue;
        seen.add(words);
        if (words in tables.get(protocol).words || words in tables.get(COMMON).words) continue;
        const rest = isCitation(words) ? [] : left(translator.view(phrase), allowed);
        const isTyped = (word) => playground.picture().tiles.some(({ editor }) => editor === word);
        if (rest.every(isTyped) || wrong.has(`${protocol} ${words}`)) continue;
        wrong.set(
          `${protocol} ${words}`,
          `${protocol}/${name}: “${words}” leaves ${rest.join(" ")}: ${translator.view(phrase)}`,
        );
      }
    };
    hear("descriptor");
    hear("formulas");
    for (let action = 0; ; action++) {
      for (const call of calls(playground)) hear(...call);
      if (action === ACTIONS || !playground.forward()) break;
    }
    for (const method of ["bounds", "expectations"]) hear(method);
    const { length } = playground.cursor();
    hear("lanes", 64, 0, 0);
    hear("spaceTime", 64, -1, 0);
    hear("versions");
    if (playground.atEnd()) hear("levelRow", 4);
    for (const call of [["sites"], ["operations", 0]]) hear(...call);
    hear("transcript", 0, length);
    for (const words of seen) heard.add(words);
    playground.free();
  }
  assert.ok(heard.size > scaled(5_000), `${heard.size} sentences`);
  none(new Set(wrong.values()));
});

test("every verdict on every scenario's history is said in Chinese", () => {
  const wrong = new Set();
  let judged = 0;
  for (const { protocol, name, text } of sample(scenarios)) {
    const playground = Playground.fromText(text);
    playground.seek(0, 1e9);
    const translator = translatorOf(protocol);
    const allowed = new Set([...notation(playground, text), ...PAGE_REASONS]);
    for (const { verdict } of verdicts(playground)) {
      if (!verdict?.why || PAGE_REASONS.has(inEnglish(verdict.why))) continue;
      judged++;
      heard.add(inEnglish(verdict.why));
      const rest = left(
        translator.translated(verdict.why, () => true),
        allowed,
      );
      if (rest.length > 0)
        wrong.add(
          `${protocol}/${name}: “${inEnglish(verdict.why)}” leaves ${rest.join(" ")}: ${translator.translated(verdict.why, () => true)}`,
        );
    }
    playground.free();
  }
  assert.ok(judged > scaled(100), `${judged} sentences`);
  none(wrong);
});

test("templates have the same holes on both sides, and nothing stands in a table in vain", () => {
  const sources = ["src/", "crates/", "www/", "content/course/", "content/subjects/"]
    .flatMap((folder) =>
      readdirSync(new URL(folder, root), { recursive: true })
        .filter((name) => folder === "content/course/" || /\.(rs|js|py)$/.test(name))
        .map((name) => String(read(`${folder}${name}`))),
    )
    .map((source) => source.replace(/\\\n\s*/g, "").replaceAll("\\u{b7}", "·"));
  // Stored links carry their own source code, which still has these sentences.
  sources.push(
    "No serial order of the committed transactions gives the values that they read.",
    "Whoever asked later waits.",
  );
  const isHeard = (english) => {
    const pattern = english
      .split(/\{\d+\}/)
      .map((piece) => piece.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"))
      .join(".+");
    const expression = new RegExp(pattern);
    return [...heard].some((words) => expression.test(words));
  };
  // Each word of a source once: far less to search.
  const vocabularies = sources.map((source) => [...new Set(source.match(/[A-Za-z]+/g))].join(" "));
  const isWritten = (piece) => {
    const longestFirst = piece.match(/[A-Za-z]+/g).sort((one, other) => other.length - one.length);
    return vocabularies.some((vocabulary) => longestFirst.every((word) => vocabulary.includes(word)));
  };
  const wrong = new Set();
  for (const name of tables.keys()) {
    for (const [english, chinese] of Object.entries(table(name).words)) {
      const [one, other] = [english, chinese]
        .map((text) => [...text.matchAll(HOLE)].map(([, hole]) => hole))
        .map((holes) => [...new Set(holes)].sort().join());
      if (one !== other) wrong.add(`${name}: “${english}” has the holes ${one}, “${chinese}” ${other}`);
      if (/\{\D\d\}/.test(english + chinese)) wrong.add(`${name}: “${english}” has a hole that is not a plain number`);
      // Each piece between holes is written in some source, word by word at least, or came up in a scenario.
      const pieces = english
        .split(/\{\d+\}/)
        .map((piece) => piece.trim())
        .filter((piece) => /[A-Za-z]{2}/.test(piece));
      const unwritten = pieces.filter((piece) => !isWritten(piece));
      // The short tier has heard only some scenarios.
      if (IS_ALL && unwritten.length > 0 && !isHeard(english))
        wrong.add(`${name}: nothing says “${unwritten.join("”, “")}”`);
      if (name !== COMMON && tables.get(COMMON).words[english] === chinese)
        wrong.add(`${name}: “${english}” is said so for all`);
    }
  }
  none(wrong);
});

const asPhrase = (value) => (typeof value === "string" ? { english: value } : value);
/** A phrase as the core gives it. */
const made = (template, ...values) => ({
  english: template.replace(/\{(\d)\}/g, (_, hole) => inEnglish(values[hole])),
  template,
  values: values.map(asPhrase),
});
const listed = (separator, ...values) => ({
  english: values.map(inEnglish).join(separator),
  separator,
  values: values.map(asPhrase),
});

test("what stands in a hole is said in turn, and what nobody knows stays as it is", () => {
  const translator = new Translator({
    names: {},
    words: {
      term: "任期",
      blank: "空",
      "“{0}” at {1}": "{1} 处“{0}”",
      "{0} blank": "{0} 空",
      granted: "同意",
      yes: "是",
      "deliver {0} ({1})": "送达 {0}（{1}）",
    },
  });
  const [blank, field] = [made("{0} {1}", "T1", "blank"), (name, value) => made("{0} {1}", name, value)];
  const fields = listed(" · ", field("term", "2"), field("granted", "yes"));
  for (const [phrase, chinese] of [
    [made("“{0}” at {1}", blank, "7"), "7 处“T1 空”"],
    [made("“{0}” before {1}", blank, "noon"), "“T1 blank” before noon"],
    [made("deliver {0} ({1})", "Vote", fields), "送达 Vote（任期 2 · 同意：是）"],
    [made("“{0}” at {1}", "blank", "7"), "7 处“blank”"],
    [made("{0} blank", "term"), "任期空"],
    [listed(", ", blank, "put x blank"), "T1 空，put x blank"],
    [listed(", ", "Gray", "Lamport & Reuter", "1993"), "Gray, Lamport & Reuter, 1993"],
  ])
    assert.equal(translator.translated(phrase), chinese);
  assert.equal(translator.view(made("“{0}” at {1}", "blank", "7")), "7 处“空”");
  assert.deepEqual(translator.view({ text: { english: "term" }, applied: ["term"] }), {
    text: "任期",
    applied: ["term"],
  });
});

test("a sentence with its template is said by it, and what stands in its holes in turn", () => {
  const words = { "{0} holds {1}, not {2}.": "{0} 持有{1}，而不是 {2}。", "tag {0}": "标签 {0}", nobody: "无" };
  const translator = new Translator({ names: {}, words });
  const holds = (...values) => made("{0} holds {1}, not {2}.", ...values);
  const said = holds(holds("n1", "x", "3"), made("tag {0}", "2.n1"), "7");
  assert.equal(translator.translated(said), "n1 持有 x，而不是 3。持有标签 2.n1，而不是 7。");
  assert.equal(translator.translated("nobody"), "无");
  assert.equal(translator.translated({ ...made("tag {0}", "1"), english: "a tag 1" }), "标签 1");
  // A bare string among the values is a user's data.
  assert.equal(translator.translated({ ...made("tag {0}", "nobody"), values: ["nobody"] }), "标签 nobody");
});

test("a blank stands where Chinese meets letters, whatever is in a hole, and none within Chinese", () => {
  const settings = (name) => filled("{name} 的设置", () => name);
  assert.deepEqual([settings("Raft"), settings("主从复制")], ["Raft 的设置", "主从复制的设置"]);
  assert.equal(
    filled("应为{0}，却是“{1}”", (hole) => ["n1 或 n2", "n 3"][Number(hole)]),
    "应为 n1 或 n2，却是“n 3”",
  );
  assert.equal(
    filled("{0} {1}{2} ms", (hole) => ["n1", "n2", ""][Number(hole)]),
    "n1 n2 ms",
  );
});

test("what clients wrote is left as it is, whatever word it is; what they were told is said", () => {
  const playground = Playground.fromText(
    "protocol raft\nnodes 3\nclients 2\nrun 400\ninvoke A put x leader\nrun 200\ninvoke B get x\nrun 200\n",
  );
  playground.seek(0, 1e9);
  const translator = translatorOf("raft").forRun(playground);
  const clients = translator.call("clients", []);
  assert.deepEqual(
    clients.map(({ last }) => [last.text, last.outcome]),
    [
      ["put x leader", "成功"],
      ["get x", "leader"],
    ],
  );
  assert.deepEqual(
    translator.call("operations", [0]).map(({ outcome }) => outcome),
    ["成功", "leader"],
  );
  const views = translator.call("nodes", []).map(({ view }) => view);
  assert.deepEqual(views.find(({ role }) => role === "领导者").data, [{ name: "x", value: "leader" }]);
  playground.free();

  // A key may be a known word; the protocol's addition to a key is translated.
  const locking = Playground.fromText(
    "protocol raft\nrun 400\ninvoke A put vote no\nrun 200\ninvoke A lock term\nrun 200\n",
  );
  locking.seek(0, 1e9);
  assert.deepEqual(translator.forRun(locking).call("nodes", [])[0].view.data, [
    { name: "vote", value: "no" },
    { name: "锁 term", value: "A" },
  ]);
  locking.free();
});

test("a shorter form is a piece of the translation, and never an English abbreviation", () => {
  const translator = new Translator({
    names: {},
    words: { promised: "已承诺", "entry 2: x=1": "条目 2：x=1", "x = 1 of 2": "x = 2 之 1" },
  });
  const shorter = [
    { english: "prom.", full: { english: "promised" } },
    { english: "entry 2", full: { english: "entry 2: x=1" } },
    { english: "1 of 2", full: { english: "x = 1 of 2" } },
  ];
  assert.deepEqual(translator.view(shorter), ["已承诺", "条目 2", "2 之 1"]);
});
