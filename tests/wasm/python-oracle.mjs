// Checks the clauses that a protocol's source code words itself against the variables of the nodes and the messages.
// General checks apply to every clause. python-claims.mjs has the exact meaning of each subject's main clauses.
import { CLAIMS_BY_SUBJECT, same } from "./python-claims.mjs";

const TOKEN = /'(?:[^'\\]|\\.)*'|set\(\)|-?\w+|\S/g;
const ATOMS = { None: null, True: true, False: false, "set()": [] };

/** Parses a printed value. A dictionary becomes an object, and any other collection an array. */
function parsed(text) {
  const tokens = text.match(TOKEN) ?? [];
  if (tokens.length !== 1 && !/^[([{]/.test(text)) return text;
  const next = () => {
    const token = tokens.shift() ?? "None";
    if (Object.hasOwn(ATOMS, token)) return ATOMS[token];
    if (/^n\d+$/.test(token)) return token.slice(1) - 1;
    if (!"([{".includes(token)) return /^-?\d+$/.test(token) ? Number(token) : token.replace(/^'|'$/g, "");
    const [items, pairs] = [[], []];
    while (tokens.length > 0 && !")]}".includes(tokens[0])) {
      const item = next();
      if (tokens[0] === ":" && tokens.shift()) pairs.push([item, next()]);
      else items.push(item);
      if (tokens[0] === ",") tokens.shift();
    }
    tokens.shift();
    return pairs.length > 0 ? Object.fromEntries(pairs) : items;
  };
  return next();
}

const variablesOf = (fields) => Object.fromEntries(fields.map(({ name, value }) => [name, parsed(value)]));
const stateOf = (view) => variablesOf([...view.durable, ...view.volatile]);
const indexOf = (name) => (/^n\d/.test(name) ? name.slice(1) - 1 : null);
const messageOf = ({ from, to, fields }) => ({ ...variablesOf(fields), from: indexOf(from), to: indexOf(to) });

/** A step in the terms of the source code, in which nodes count from 0. */
export function factsOf({ after, old, now, taken, sent }) {
  const count = after.nodes.length;
  const { clockMs, timers, diskHeld } = after.nodes[after.last.touched];
  return {
    me: after.last.touched,
    count,
    majority: Math.floor(count / 2) + 1,
    old: stateOf(old),
    my: stateOf(now),
    nodes: after.nodes.map(({ view }) => stateOf(view)),
    event: taken ? messageOf(taken) : {},
    sent: sent.map(messageOf),
    labels: [taken, ...sent].map((message) => message?.label ?? ""),
    times: [clockMs, ...timers.map(({ spanMs }) => spanMs)],
    // A view abridges long values, and omits the messages that wait for a disk.
    isIncomplete: diskHeld || JSON.stringify([old, now, taken]).includes("…"),
  };
}

/** The numbers and words within a value, and the size of each collection. */
function atomsOf(value) {
  if (typeof value === "string") return value.match(/\d+|\p{L}+/gu) ?? [];
  if (typeof value !== "object" || value === null) return [String(Math.abs(value))];
  return [String(Object.keys(value).length), ...Object.entries(value).flat().flatMap(atomsOf)];
}

const ownValues = ({ old, my, event, sent, labels }) => [old, my, event, ...sent, labels].flatMap(Object.values);

/** A number counts nodes, or occurs in the step, or is next to such a number. A duration may be a difference. */
function hasKnownNumbers(facts, text) {
  // The total of a snapshot is spread over all nodes.
  if (text.includes("snapshot")) return true;
  const known = [...new Set([...facts.times, ...ownValues(facts).flatMap(atomsOf).map(Number)])];
  return [...text.matchAll(/(?<![n\d])(\d+)( ms)?/g)].every(
    ([, number, unit]) =>
      number <= facts.count ||
      known.some((it) => Math.abs(number - it) <= 1 || (unit && known.includes(it + Number(number)))),
  );
}

/** In "view 3", the number is a value of a variable or message field whose name ends in "view". */
function hasNamedNumbers({ old, my, event, sent }, text) {
  const variables = [old, my, event, ...sent].flatMap(Object.entries);
  return [...text.matchAll(/(?<!left )\b(term|view|epoch) (\d+)/g)].every(([, word, number]) => {
    const values = variables.filter(([name]) => new RegExp(`${word}s?$`).test(name)).map(([, value]) => value);
    return values.length === 0 || values.flatMap(atomsOf).includes(number) || event.b?.length === Number(number);
  });
}

/** A named node takes part in the step, or its number occurs in a variable or a message. */
function hasKnownNodes(facts, text) {
  const known = new Set([facts.me, ...ownValues(facts)].flatMap(atomsOf));
  // A node that is awaited or next in turn is found by its absence, or by a formula.
  const isDerived = /\b(wait|await|need|lack|silent|no|not|lead|primary|collect|next|only)/.test(text);
  return (text.match(/\bn\d+\b/g) ?? [])
    .map(indexOf)
    .every((it) => it < facts.count && (isDerived || known.has(`${it}`)));
}

/** The words of a quotation occur in the step or at another node. */
function hasKnownQuotations(facts, text) {
  const known = JSON.stringify([ownValues(facts), facts.nodes, "get"]).toLowerCase();
  const words = (text.match(/“.*?”/g) ?? []).flatMap((quotation) => quotation.match(/\p{L}{2,}/gu) ?? []);
  return words.every((word) => known.includes(word.toLowerCase()));
}

const CHANGE = /^(commits|delivers|decides|stores|logs|appends|adopts|locks|queues|raises|adds|removes|enters|grants) /;

/** Wording that means the same in every subject. */
const COMMON_CLAIMS = [
  [CHANGE, ({ old, my, sent }) => !same(old, my) || sent.length > 0],
  [/^becomes (?:the|a) (leader|candidate|follower)/, ({ my }, role) => my.role === role],
  ["steps down", ({ old, my }) => old.role === "leader" && my.role !== "leader"],
  ["it is not the leader", ({ my }) => my.role !== "leader"],
  [/(?:is already in|is still in|enters) (term|view|epoch) (\d+)/, ({ my }, name, number) => my[name] === number],
  [/^(?:follows|accepts|keeps following) (n\d+)(?: as| in|$)/, ({ my }, [node]) => (my.leader ?? node) === node],
  [/(\d+) of the (\d+) /, ({ count }, part, whole) => part <= whole && whole <= count],
];

const HOLES = { "#": String.raw`(\d+)`, "@": String.raw`(n\d+(?:(?:, | and )n\d+)*)`, "*": "(.+?)" };
const patternOf = (claim) =>
  typeof claim === "string" ? new RegExp(`^${claim.replace(/[#@*]/g, (hole) => HOLES[hole])}$`) : claim;
const valueOf = (text) =>
  /^\d+$/.test(text) ? Number(text) : /^n\d/.test(text) ? text.match(/n\d+/g).map(indexOf) : text;

/** The claims that a clause matches, each with its verdict. */
function verdictsOf(claims, facts, text) {
  return claims.flatMap(([claim, test]) => {
    const values = patternOf(claim).exec(text)?.slice(1).map(valueOf);
    try {
      return values ? { claim, holds: test(facts, ...values) } : [];
    } catch (error) {
      // The claim is about a message or an entry that the step does not have.
      if (error instanceof TypeError) return { claim, holds: false };
      throw error;
    }
  });
}

/** The subject's own claim that a clause makes, if any. */
export const claimOf = (subject, text) =>
  Object.keys(CLAIMS_BY_SUBJECT[subject] ?? {}).find((claim) => patternOf(claim).test(text));

/** The checks that a clause fails. */
export function clauseFaults(subject, facts, text) {
  if (facts.isIncomplete) return [];
  const claims = [...COMMON_CLAIMS, ...Object.entries(CLAIMS_BY_SUBJECT[subject] ?? {})];
  const general = [hasKnownNumbers, hasNamedNumbers, hasKnownNodes, hasKnownQuotations];
  return [
    ...general.filter((check) => !check(facts, text)).map(({ name }) => name),
    ...verdictsOf(claims, facts, text).flatMap(({ claim, holds }) => (holds ? [] : String(claim))),
  ];
}
