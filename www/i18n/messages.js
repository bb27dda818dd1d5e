// Translates the core's English into Chinese, in the manner of gettext. The core gives the template and the values of
// each text, "{0} voted for {1}"; the template is looked up, and each value is translated in turn. Tables are files
// below words/, one for each protocol and one for all, fetched only for those who read Chinese.
//
// Words that are read again as notation (ids, kinds of message, operations, values of settings, what is
// expected) are left as they are; which of a playground's answers are for people is listed here, once.

/** @typedef {import("../../src/page/types.js").Phrase} Phrase */

/**
 * @typedef {{names: Record<string, string>, words: Record<string, string>, includes?: string}} Table what the ids of an
 *   invariant, a setting, a command or a rule are called, and what sentences and words are; `includes` names a table to
 *   fall back on
 * @typedef {(english: string) => string[]} WordingOf the template of a text, followed by its values; or nothing
 */

const VIEW = [
  "role",
  "badges",
  "durable.name",
  "durable.value",
  "volatile.name",
  "volatile.value",
  "logs.title",
  "logs.cells.text",
];
const CELL = ["text", "note"];
const within = (/** @type {string} */ name, /** @type {string[]} */ paths) => paths.map((path) => `${name}.${path}`);
const MATRIX_ROW = ["heading.texts", "heading.notes", "cells.texts", "cells.notes"];
const PART = [
  "name",
  "note",
  "title",
  "summary",
  "legendBefore",
  "legendAfter",
  "rootLabel",
  "levels",
  "overlap.title",
  "columns.texts",
  "ticks.former.text",
  ...["rows", "entries", "steps", "timers", "marks", "members", "journeys"].flatMap((name) => within(name, CELL)),
  ...["rows", "truth"].flatMap((name) => within(name, MATRIX_ROW)),
];

/**
 * The parts of a playground's answers that are for people: by method, the ways to the words. What clients wrote and
 * were told stands beside them; `dub` tells it apart.
 * @type {Record<string, string[]>}
 */
export const FOR_PEOPLE = {
  sheet: [
    "title",
    "source",
    "guarantee",
    "period",
    "timers.name",
    "timers.text",
    "commands.text",
    "rules.source",
    "rules.text",
    "rules.without",
    "invariants.source",
    "invariants.text",
    "settings.text",
  ],
  about: ["workloads.text"],
  formulas: ["text", "filled", "meaning", "quorums.name"],
  meters: ["name"],
  sites: ["quorum.sizes.name"],
  nodes: ["timers.name", ...within("view", VIEW), "card.activity", "card.cells.text"],
  picture: [
    "tiers",
    "summary",
    "tiles.status",
    "tiles.chip.texts",
    "traces.label.texts",
    "messages.label.texts",
    "clients.warning",
    ...within("tiles.parts", PART),
    ...within("parts", PART),
  ],
  lanes: ["opening", "events"].flatMap((name) =>
    within(name, ["cause", "sent.text", ...within("sent.phase", CELL), "marks.name", ...within("marks.cell", CELL)]),
  ),
  spaceTime: within("diagram", [
    "steps.cause",
    "messages.texts",
    ...within("bars", ["text", "note", "alarm"]),
    ...within("stamps", ["name", "text", "note"]),
    ...within("sum", ["name", "verdict", "heaps.name"]),
    "phases.outcome",
    ...within("phases.columns", ["name", "remarks", "tallies.outcome", "tallies.value"]),
  ]),
  versions: [
    "titles",
    "keys",
    "families",
    "statements.result",
    "steps.text",
    "versions.text",
    "verdict.name",
    "verdict.class",
    "verdict.why",
    ...["gauge", "levels", "verdict.edges"].flatMap((name) => within(name, CELL)),
  ],
  levelRow: ["level.family", "level.name", "verdict.name", "cells.title", "cells.outcome"],
  inspect: [...within("now", VIEW), ...within("before", VIEW)],
  label: ["short", "fields.name", "fields.value"],
  last: ["text"],
  after: ["text"],
  next: ["text"],
  describe: [""],
  nextClause: [""],
  invariantsConclusion: ["summary"],
  figureFailure: ["message"],
  transcript: [""],
  divergence: [""],
  expectations: ["why"],
  bounds: [""],
  caveats: ["text"],
  can: ["message"],
  leaderSpans: ["spans.role"],
  mermaidNotes: [""],
  json: ["violated.why", "actions.timer", "actions.text"],
  jsonActions: ["timer", "text"],
};

/** Outcomes of operations that are words of the core, not values of clients. */
const OUTCOMES = ["ok", "absent", "swapped", "not-swapped", "refused", "aborted", "not now", "nobody takes it now"];
const REDIRECTION = "ask {0}";
/** The template of a name with its value. */
const FIELD = "{0} {1}";
/** Between the fields of a message, and the parts of a value. */
const FIELDS = " · ";
/** Between the members of a list. */
const LIST = ", ";

/** Between the pieces of a text, in both languages. A shorter form of the text may be one piece. */
const PIECES = / · |: |：/;

const CHINESE_FIRST = /^\p{Script=Han}/u;
const CHINESE_LAST = /\p{Script=Han}$/u;
/** Punctuation with its own white space. */
const FULL_FIRST = /^[，。；：？！、（）“”]/;
const FULL_LAST = /[，。；：？！、（）“”]$/;

/** The entries of lazily fetched tables, on which every translator falls back. @type {Map<string, string>} */
const fallback = new Map();

/** @param {Table} table */
export function addFallback({ words }) {
  for (const [english, chinese] of Object.entries(words)) fallback.set(english, chinese);
}

export class Translator {
  /** @type {Map<string, string>} */
  #words = new Map();
  #wordingOf;
  /** The names of ids. @type {Record<string, string>} */
  names = {};

  /**
   * @param {WordingOf} wordingOf
   * @param {Table[]} tables the first one that knows a word says it
   */
  constructor(wordingOf, ...tables) {
    this.#wordingOf = wordingOf;
    for (const { names, words } of tables.reverse()) {
      Object.assign(this.names, names);
      for (const [english, chinese] of Object.entries(words)) this.#words.set(english, chinese);
    }
  }

  /** A translator that falls back on a feature's table, and that says ids by their names. @param {Table} table */
  with(table) {
    const own = { names: this.names, words: Object.fromEntries(this.#words) };
    return new Translator(this.#wordingOf, own, table, { names: {}, words: this.names });
  }

  /**
   * Translates a sentence, a word or a list of the core. Text that no table knows stays as it is.
   * @param {string} text
   * @returns {string}
   */
  say(text) {
    const known = this.#words.get(text) ?? fallback.get(text);
    if (known !== undefined) return known;
    const [template, ...values] = this.#wordingOf(text);
    if (template === undefined) return this.#list(text);
    // "granted yes" is a field, not a case of "{0} yes".
    const isNamed = template === FIELD && this.#words.has(values[0]);
    const chinese = this.#entry(template, isNamed ? [values[0]] : values);
    if (chinese !== undefined) return this.#filled(chinese, values);
    return template === FIELD ? this.#field(values[0], values[1]) : text;
  }

  /**
   * Translates a reason that comes with its template. A template that no table knows stays English.
   * @param {Phrase} phrase
   * @returns {string}
   */
  phrase(phrase) {
    if (typeof phrase === "string") return this.say(phrase);
    const { template, values } = phrase;
    return this.#filled(this.#entry(template, values) ?? template, values);
  }

  /**
   * The entry for a template. One that spells out a value comes first: "rule {0} off" before "rule {0} {1}".
   * @param {string} template
   * @param {Phrase[]} values
   */
  #entry(template, values) {
    const special = values.flatMap((value, hole) =>
      typeof value === "string" ? [template.split(`{${hole}}`).join(value)] : [],
    );
    return [...special, template]
      .map((key) => this.#words.get(key) ?? fallback.get(key))
      .find((entry) => entry !== undefined);
  }

  /**
   * @param {string} chinese
   * @param {Phrase[]} values
   */
  #filled(chinese, values) {
    return filled(chinese, (hole) => this.phrase(values[Number(hole)] ?? ""));
  }

  /**
   * Translates the members of a list. One without a known member keeps its commas, too.
   * @param {string} text
   */
  #list(text) {
    const [english, chinese] = text.includes(FIELDS) ? [FIELDS, FIELDS] : [LIST, "，"];
    if (!text.includes(english)) return text;
    const said = text.split(english).map((member) => this.say(member));
    return said.join(english) === text ? text : said.join(chinese);
  }

  /**
   * Translates a name with its value. An unknown name is a client's key, and a single word behind it a client's value.
   * @param {string} name
   * @param {string} value
   */
  #field(name, value) {
    const [saidName, saidValue] = [this.say(name), this.say(value)];
    if (saidName === name) return `${name} ${value.includes(" ") ? saidValue : value}`;
    return saidName + (CHINESE_FIRST.test(saidValue) ? "：" : " ") + saidValue;
  }

  /**
   * Translates the words for people in a playground's answer.
   * @param {string} method
   * @param {any} answer which is changed
   */
  translateResult(method, answer) {
    if (method === "sheet") {
      // Numbers of periods are written behind a letter, here as in the core's own words.
      answer.letter = answer.period.slice(0, 1);
      answer.names = this.names;
    }
    for (const view of method === "nodes"
      ? answer.map((/** @type {any} */ node) => node.view)
      : method === "inspect"
        ? [answer.now, answer.before]
        : []) {
      // The keys are the clients' own; what has a blank in it is none.
      for (const field of view?.data ?? []) if (field.name.includes(" ")) field.name = this.say(field.name);
    }
    if (method === "clients") for (const { last } of answer) if (last) last.outcome = this.#outcome(last.outcome);
    for (const operation of method === "operations" ? answer : method === "json" ? answer.operations : [])
      operation.outcome = this.#outcome(operation.outcome);
    if (method === "label" && ["Request", "Reply"].includes(answer.kind)) {
      const { short, fields, ...rest } = answer;
      return {
        ...rest,
        short: this.#outcome(short),
        fields: fields.map((/** @type {import("../../src/page/types.js").Field} */ { name, value }) => ({
          name: this.say(name),
          value: this.#outcome(value),
        })),
      };
    }
    if (method === "picture") this.#shortenings(answer);
    if (method === "last" && answer.refused) answer.refused = this.phrase(answer.said ?? answer.refused);
    if (method === "checks") {
      for (const { violated } of answer) if (violated) violated.why = this.phrase(violated.said);
    }
    for (const path of FOR_PEOPLE[method] ?? []) answer = this.#along(answer, path === "" ? [] : path.split("."));
    return answer;
  }

  /**
   * Translates the shorter forms in a picture, while their full texts are still in English.
   * @param {import("../../src/page/picture.js").Picture} picture which is changed
   */
  #shortenings({ tiles, parts, traces, messages }) {
    const all = [...parts, ...tiles.flatMap((tile) => tile.parts)];
    const entries = all.flatMap((part) => (part.kind === "log" ? part.entries : []));
    for (const item of [...entries, ...messages])
      item.shorter = item.shorter.map((text) => this.#shortened(item.text, text));
    for (const entry of entries) entry.noteLines = entry.noteLines.map((line) => this.#shortened(entry.note, line));
    for (const row of all.flatMap((part) => (part.kind === "table" ? part.rows : []))) {
      row.shorter = row.shorter.map(({ text, note }) => ({
        text: this.#shortened(row.text, text),
        note: this.#shortened(row.note, note),
      }));
    }
    const beliefs = all.flatMap((part) => (part.kind === "matrix" ? part.rows.flatMap((row) => row.cells) : []));
    for (const label of [...beliefs, ...traces.map((trace) => trace.label)]) {
      label.texts = label.texts.map((text, index) => (index === 0 ? text : this.#shortened(label.texts[0], text)));
    }
  }

  /**
   * Translates a shorter form, which has no template of its own. A piece of the full text becomes the same piece of
   * the translation, and an English abbreviation becomes the whole translation.
   * @param {string} full
   * @param {string} short
   */
  #shortened(full, short) {
    const translation = this.say(full);
    if (translation === full || translation.includes(short) || !/[a-z]{2}/i.test(short)) return short;
    const [english, chinese] = [full, translation].map((text) => text.split(PIECES));
    return (english.length === chinese.length && chinese[english.indexOf(short)]) || translation;
  }

  /**
   * Translates a client's outcome. It may be a value that somebody wrote, whatever word that is.
   * @param {string | null} text
   */
  #outcome(text) {
    const isWord = text !== null && (OUTCOMES.includes(text) || this.#wordingOf(text)[0] === REDIRECTION);
    return isWord ? this.say(text) : text;
  }

  /**
   * @param {any} value
   * @param {string[]} path
   * @returns {any}
   */
  #along(value, path) {
    if (Array.isArray(value)) return value.map((item) => this.#along(item, path));
    if (typeof value === "string") return this.say(value);
    if (typeof value === "object" && value !== null && path.length > 0 && path[0] in value) {
      value[path[0]] = this.#along(value[path[0]], path.slice(1));
    }
    return value;
  }
}

/**
 * A Chinese template with something in each of its holes.
 * @param {string} words
 * @param {(hole: string) => string} value
 */
export const filled = (words, value) =>
  words
    .split(/\{(\w+)\}/)
    .map((piece, at) => (at % 2 === 0 ? piece : value(piece)))
    .reduce(joined);

/**
 * A template's piece and what stands in a hole, one after the other: with a blank where Chinese meets letters or
 * digits, and without one within Chinese, whatever turned out to be in the hole.
 * @param {string} before
 * @param {string} after
 */
function joined(before, after) {
  const [left, right] = [before.trimEnd(), after.trimStart()];
  if (left === "" || right === "") return before + after;
  const [hanLeft, hanRight] = [CHINESE_LAST.test(left), CHINESE_FIRST.test(right)];
  if (FULL_LAST.test(left) || FULL_FIRST.test(right) || (hanLeft && hanRight)) return left + right;
  if (left !== before || right !== after) return `${left} ${right}`;
  return (hanLeft && /^\w/.test(right)) || (hanRight && /\w$/.test(left)) ? `${left} ${right}` : left + right;
}

/** Fetches a text by its path, as files.js does. @typedef {(path: string) => Promise<string | null>} TextOf */

/** @type {Map<string, Promise<Table>>} */
const tables = new Map();

/**
 * @param {string} name
 * @param {TextOf} textOf
 * @returns {Promise<Table>}
 */
export function tableOf(name, textOf) {
  let table = tables.get(name);
  if (!table) {
    table = textOf(`words/zh/${name}.json`).then(async (text) => {
      if (text === null) throw new Error(`there is no words/zh/${name}.json`);
      const own = JSON.parse(text);
      const base = own.includes && (await tableOf(own.includes, textOf));
      return { names: { ...base?.names, ...own.names }, words: { ...base?.words, ...own.words } };
    });
    table.catch(() => tables.delete(name));
    tables.set(name, table);
  }
  return table;
}

/** @type {Map<string, Promise<Translator>>} */
const speakers = new Map();

/**
 * The translator for a protocol's words and the common ones.
 * @param {TextOf} textOf
 * @param {WordingOf} wordingOf
 * @param {string} [protocol]
 */
export function translatorOf(textOf, wordingOf, protocol) {
  const key = protocol ?? "";
  let translator = speakers.get(key);
  if (!translator) {
    translator = Promise.all([...(protocol ? [tableOf(protocol, textOf)] : []), tableOf("common", textOf)]).then(
      (found) => new Translator(wordingOf, ...found),
    );
    translator.catch(() => speakers.delete(key));
    speakers.set(key, translator);
  }
  return translator;
}
