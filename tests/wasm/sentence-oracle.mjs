// Checks a step's sentence against the views of the run before and after the step. It shares no code with the generator:
// each template is a claim, which is verified from the messages in flight, the inspector's fields and the picture.
import { readFileSync } from "node:fs";
import { inEnglish, inPhrases } from "../../www/i18n/phrase.js";
import { CLIENT_BASE } from "../../www/core/types.js";
import { flightsAt } from "../../www/drawing/flights.js";
import { clauseFaults, factsOf } from "./python-oracle.mjs";

export const english = inEnglish;

/** The phrases that source code has worded. Their templates may equal the core's, and claim something else. */
const fromSource = new WeakSet();
const withBareHoles = (template) => template.replace(/\{\w+\}/g, "{}");

/** The sentence of a step, with the parts of its phrases. */
export function sentenceAt(playground, index) {
  const sentence = inPhrases(playground.constructor, () => playground.sentence(index));
  const source = new Set(playground.sourceWords(0).map(withBareHoles));
  for (const part of partsOf(sentence.text))
    if (/^[a-z]/.test(part.template ?? "") && source.has(withBareHoles(part.template))) fromSource.add(part);
  return sentence;
}

const wordsOf = (table) => JSON.parse(readFileSync(new URL(`../../pkg/words/zh/${table}.json`, import.meta.url))).words;
const CORE_WORDS = { ...wordsOf("common"), ...wordsOf("sentence") };
const isQuoted = ({ template }, at) => template?.includes(`“{${at}}”`);

/** A phrase and all phrases within it. A quoted label makes no claim of its own. */
export const partsOf = (phrase) => [
  phrase,
  ...(phrase.values ?? []).flatMap((value, at) => (isQuoted(phrase, at) ? [english(value)] : partsOf(value))),
];

/** The views of the present step. */
export function observe(playground) {
  const [picture, nodes, clients] = [playground.picture(), playground.nodes(), playground.clients()];
  const name = (code) => (nodes[code] ?? clients[code - CLIENT_BASE]).name;
  const messages = flightsAt(playground.messages(), null).map(({ id, from, to }) => {
    const { short, fields, period } = playground.label(id);
    return { id, from: name(from), to: name(to), label: `“${short}”`, fields, period };
  });
  const [last, cuts, { nowMs }] = [playground.last(), playground.cuts(), playground.cursor()];
  return { picture, nodes, clients, messages, last, cuts, nowMs, rules: playground.rules() };
}

/** The facts of a step. `old` and `now` are the acting node's views. */
function stepOf(before, after) {
  const missingIn = (state) => (message) => !state.messages.some(({ id }) => id === message.id);
  const [was, is] = [before, after].map(({ nodes }) => nodes[after.last.touched]);
  const sent = after.messages.filter(missingIn(before));
  const taken = before.messages.find(missingIn(after));
  return { before, after, sent, taken, line: after.last.text, actor: is?.name, old: was?.view, now: is?.view };
}

const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);
const valueIn = (fields, name) => fields.find((it) => it.name === name)?.value;
const field = (view, name) => valueIn([...view.durable, ...view.volatile, ...view.data], name);
const cell = (view, index) => view.logs[0].cells.find((it) => it.index === Number(index));
const lastCell = (view) => view.logs[0].cells.at(-1) ?? { index: 0, period: 0 };
const numbersIn = (text) => text.match(/\d+/g).map(Number);
const nodeIn = (state, name) => state.nodes.find((node) => node.name === name);
const isTaken = ({ taken }, to, label, from) => same([taken.to, taken.label, taken.from], [to, label, from]);
const isDelivered = (step, ...message) => step.line.startsWith("deliver") && isTaken(step, ...message);
const isDropped = (step, from, label, to) => step.line.startsWith("drop") && isTaken(step, to, label, from);
const isPeriod = ({ now }, period) => now.period === Number(period);
const becomes = (role) => (step, period) => step.old.role !== role && step.now.role === role && isPeriod(step, period);
const isNot = (role) => (step) => step.old.role !== role;
const mentions = (view, text) => JSON.stringify(view).includes(text.replace(/[“”]/g, ""));
const isAlreadyIn = ({ old, taken }, period) => old.period === Number(period) && taken.period <= old.period;
const isOpen = ({ before, taken }, request) =>
  before.clients.some(
    ({ name, open }, client) =>
      name === taken.to && [open.text, before.picture.clients[client]?.request[0]].includes(request.slice(1, -1)),
  );

/** True if a list such as "n2 and itself" names exactly the receivers of these messages. */
function areReceivers({ after, actor }, list, messages) {
  const receivers = new Set(messages.map(({ to }) => to));
  const all = after.nodes.map(({ name }) => name);
  const whole = { "all nodes": all, "all others": all.filter((name) => name !== actor) };
  const named = whole[list] ?? list.replace("itself", actor).split(/, | and /);
  const unnamed = named.at(-1).endsWith(" others") ? parseInt(named.pop()) : 0;
  return named.length + unnamed === receivers.size && named.every((name) => receivers.has(name));
}

function sends(step, labels, list) {
  const isToClient = /^[A-Z]/.test(list);
  const messages = step.sent.filter(({ label, to }) => labels.includes(label) && isToClient !== to.startsWith("n"));
  return areReceivers(step, list, messages);
}

const sentLabels = ({ sent }) => [...new Set(sent.filter(({ to }) => to.startsWith("n")).map(({ label }) => label))];

/** The list is too short, and names only reachable nodes, among them every reachable receiver of this step. */
function reachesOnly({ after: { nodes, cuts }, actor, sent }, needed, list) {
  const [named, own] = [list.replace("itself", actor).split(/, | and /), actor.slice(1) - 1];
  const reachable = nodes
    .filter(({ status }, node) => status === "up" && !cuts[own].includes(node) && !cuts[node].includes(own))
    .map(({ name }) => name);
  const isOmitted = ({ to }) => reachable.includes(to) && !named.includes(to);
  return named.length < needed && named.every((name) => reachable.includes(name)) && !sent.some(isOmitted);
}

function commits({ old, now }, entries) {
  const [from, to] = [old, now].map((view) => Number(field(view, "commit index")));
  return numbersIn(entries)[0] === from + 1 && numbersIn(entries).at(-1) === to;
}

function hasNewerLog({ old, taken }, candidate) {
  const given =
    valueIn(taken.fields, "last log") ?? ["index", "log_term"].map((it) => valueIn(taken.fields, it)).join();
  const [[index, term], own] = [numbersIn(given), lastCell(old)];
  return candidate === taken.from && (own.period > term || (own.period === term && own.index > index));
}

function hasVotes({ now }, count, needed) {
  const voters = field(now, "configuration").split(",")[0].split(" ");
  const votes = voters.filter((name) => field(now, "votes").split(" ").includes(name));
  return votes.length === Number(count) && Math.floor(voters.length / 2) + 1 === Number(needed);
}

function hasPromised({ old, taken }, ballot) {
  const transaction = valueIn(taken.fields, "transaction");
  // Paxos Commit's view omits the promises of a decided transaction.
  const promised = transaction ? (field(old, `${transaction} promised`) ?? ballot) : field(old, "promised");
  return promised === ballot && ballot.localeCompare(valueIn(taken.fields, "ballot"), "en", { numeric: true }) > 0;
}

const hasVoted = (step, other, term) =>
  field(step.old, "voted for") === other && other !== step.taken.from && isPeriod(step, term);

/** By template, a test of the step and the template's values. */
export const CLAIMS = {
  "{0} receives {1} from {2}": isDelivered,
  "{0} refuses {1} from {2}: {3}": isDelivered,
  "{0} ignores {1} from {2}: {3}": isDelivered,
  "Client {0} receives {1} from {2}": isDelivered,
  "{0}’s {1} to {2} is lost": isDropped,
  "{0}’s {1} to {2} is dropped": isDropped,
  "{0}’s {1} to {2} is duplicated": (step, from, label, to) => step.sent[0].from === from && sends(step, label, to),
  "{0}’s {1} timer fires": ({ line }, node, timer) => line.replaceAll("_", " ") === `timeout ${node} ${timer}`,
  "{0} crashes": ({ line }, node) => line === `crash ${node}`,
  "{0} ({1}) crashes": ({ line, old }, node, role) => line === `crash ${node}` && old.role === role,
  "{0} restarts": ({ line }, node) => line === `restart ${node}`,
  "{0} gets the command {1}": ({ line }, node, name) => line.startsWith(`command ${node} ${name.split(/[“”]/)[1]}`),
  "{0} is down": ({ before }, node) => nodeIn(before, node).status === "down",
  "the link is cut": ({ before, taken }) => before.cuts[taken.from.slice(1) - 1].includes(taken.to.slice(1) - 1),
  "{0}, which changes nothing": ({ old, now, sent }) => same(old, now) && sent.length === 0,

  "replies {0}": (step, label) => sends(step, label, step.taken.from),
  "sends {0} to {1}": sends,
  "sends {0} to {1}, {2} to {3}": (step, one, to, ...other) => sends(step, one, to) && sends(step, ...other),
  "sends {0} and {1}": (step, ...labels) => same(sentLabels(step), labels),
  "sends {0}, {1} and {2}": (step, ...labels) => same(sentLabels(step), labels),
  "sends {0}, {1} and more": (step, ...labels) =>
    sentLabels(step).length > 2 && labels.every((it) => sentLabels(step).includes(it)),
  "it needs {0} nodes but reaches only {1}": reachesOnly,
  "answers {0} with {1}": (step, list, label) => sends(step, label, list),
  "{0}, so it redirects the client to {1}": ({ sent }, _, node) => sent.every(({ label }) => label === `“ask ${node}”`),
  "Client {0} sends {1} to {2}": (step, client, label, to) => step.sent[0].from === client && sends(step, label, to),
  "its {0} is acknowledged": (step, request) => isOpen(step, request) && /^“(ok|swapped)/.test(step.taken.label),
  "its {0} returns {1}": (step, request, value) => isOpen(step, request) && step.taken.label === value,

  "is now “{0}”": ({ old, now }, role) => now.role === role && old.role !== role,
  "moves to {0} {1}": (step, _, period) => isPeriod(step, period) && step.old.period !== step.now.period,
  "sets “{0}” to {1}": ({ old, now }, name) => field(old, name) !== field(now, name),

  "becomes the leader of term {0}": becomes("leader"),
  "starts an election for term {0}": (step, term) => step.now.role === "candidate" && isPeriod(step, term),
  "votes for {0} in term {1}": (step, node, term) => field(step.now, "voted for") === node && isPeriod(step, term),
  "follows {0} in term {1}": (step, node, term) => field(step.now, "leader") === node && isPeriod(step, term),
  "steps down": ({ old, now }) => old.role === "leader" && now.role !== "leader",
  "has {0} of the {1} votes that it needs": hasVotes,
  "appends {0}": ({ old, now }, entries) =>
    lastCell(now).index === numbersIn(entries).at(-1) &&
    numbersIn(entries).every((at) => !same(cell(old, at), cell(now, at))),
  "commits {0}": (step, subject) => (subject.startsWith("entr") ? commits(step, subject) : mentions(step.now, subject)),
  "marks {0} as committed": commits,
  "it is not the leader": isNot("leader"),
  "it is already in term {0}": isAlreadyIn,
  "it has already voted for {0} in term {1}": hasVoted,
  "it has already voted for itself in term {0}": (step, term) => hasVoted(step, step.actor, term),
  "its own log is more up to date than {0}’s": hasNewerLog,
  "its log lacks entry {0}": ({ old, taken }, index) =>
    lastCell(old).index < index &&
    parseInt(valueIn(taken.fields, "after") ?? valueIn(taken.fields, "index")) === Number(index),
  "it still follows the leader {0}": ({ old }, node) => field(old, "leader") === node,

  "it has promised the higher ballot {0}": hasPromised,
  "promises to accept no ballot below {0}": ({ taken, now }, ballot) =>
    valueIn(taken.fields, "ballot") === ballot && Number(field(now, "promised")) >= ballot,
  "accepts {0} in ballot {1}": ({ now }, value, ballot) => field(now, "accepted") === `${ballot}:${value.slice(1, -1)}`,
  "learns that {0} is chosen": ({ old, now }, value) => !field(old, "chosen") && `“${field(now, "chosen")}”` === value,
  "becomes the leader with ballot {0}": becomes("leader"),
  "account {0} holds only {1}, so it votes no": ({ old }, account, amount) => (field(old, account) ?? "0") === amount,
  "commits {0} with {1}": ({ now }, _, balances) =>
    [...balances.matchAll(/(\S+) = (\S+)/g)].every(([, account, amount]) => field(now, account) === amount),
  "decides to commit {0}": ({ sent }, tx) =>
    sent.every(({ to, label }) => !to.startsWith("n") || label === `“${tx} commit”`),
  "stores {0} with tag {1}": ({ now }, value, tag) => mentions(now.data, value) && mentions(now, tag),
  "replaces {0} with {1}": ({ old, now }, ...lists) =>
    [old, now].every((view, at) => (lists[at].match(/“.*?”/g) ?? []).every((value) => mentions(view.data, value))),
  "adopts {0}": ({ now }, item) =>
    !item.startsWith("“") || now.data.some(({ name, value }) => item === `“${name} = ${value}”`),
  "becomes the primary of view {0}": becomes("primary"),
  "makes {0} the primary of view {1}": (step, node, view) =>
    field(step.now, "primary") === node && isPeriod(step, view),
  "it is not the primary": isNot("primary"),
  "it is already in view {0}": isAlreadyIn,
  "executes it as update {0}": ({ now }, index) => field(now, "updates") === index,
  "becomes the sequencer of epoch {0}": becomes("sequencer"),
  "it is already in epoch {0}": isAlreadyIn,
  "gives the lock to {0}": ({ now }, thread) => field(now, "lock") === thread,
  "{0} holds the lock": ({ old }, thread) => field(old, "lock") === thread,
};

/** The cells of a picture by the ids that changes use. */
function cellsOf({ tiles, parts }) {
  const cells = new Map();
  for (const tile of tiles) {
    cells.set(tile.id, tile.status).set(`${tile.id}.chip`, tile.chip);
    for (const part of tile.parts) for (const item of part.rows ?? part.entries ?? [part]) cells.set(item.id, item);
  }
  for (const { id, rows } of parts.filter(({ kind }) => kind === "matrix"))
    rows.forEach((row, at) => row.cells.forEach((item, column) => cells.set(`${id}.${at}.${column}`, item)));
  return cells;
}

function* changeFaults({ changes }, before, after) {
  const shows = (item, text) => JSON.stringify(item ?? null).includes(JSON.stringify(english(text)).slice(1, -1));
  for (const change of changes) {
    const [was, is] = [before, after].map(({ picture }) => cellsOf(picture).get(change.id));
    // A row may have moved, so its old value is sought in the whole picture.
    if (same(was, is) || !is || !shows(is, change.new) || !shows(before.picture, change.old))
      yield `no such change: ${JSON.stringify(change)}`;
  }
}

/** True unless the phrase makes a claim that the step refutes. */
export function holds(phrase, before, after) {
  const { template, values = [] } = phrase;
  if (fromSource.has(phrase)) return true;
  try {
    return CLAIMS[template]?.(stepOf(before, after), ...values.map(english)) ?? true;
  } catch (error) {
    // The claim is about a message, a node or a field that the step does not have.
    if (error instanceof TypeError) return false;
    throw error;
  }
}

/** The clauses of a phrase that come from source code. They have several words, and stand outside quotation marks. */
export function ownClauses(phrase) {
  const { template, values = [] } = phrase;
  if (template && !fromSource.has(phrase) && (template in CORE_WORDS || !/[a-z]/.test(template)))
    return values.flatMap((value, at) => (isQuoted(phrase, at) ? [] : ownClauses(value)));
  return /^(n\d+ )?[a-z]+ [^ ]/.test(english(phrase)) ? [english(phrase)] : [];
}

/** The checks that such a clause of a subject fails. */
export function ownFaults(subject, clause, before, after) {
  const step = stepOf(before, after);
  return step.actor ? clauseFaults(subject, factsOf(step), clause) : [];
}

/** Everything that is wrong with a sentence. */
export function* faultsOf(sentence, before, after) {
  const [parts, text, { actor, sent }] = [partsOf(sentence.text), english(sentence.text), stepOf(before, after)];
  for (const part of parts) if (!holds(part, before, after)) yield `false: ${part.template}`;
  const names = text.match(/\bn\d+\b/g) ?? [];
  if (actor && !names.includes(actor) && !/\bT\d/.test(text)) yield "names neither the node nor a transaction";
  if (!names.every((name) => nodeIn(after, name))) yield "names a node that does not exist";
  if (/\{(\d|node)?\}|\bNone\b|“”|\.\.$| {2}/.test(text)) yield "has a gap";
  if (sent.length > 0 && / receives /.test(text) && !/ (sends|replies|answers) /.test(text)) yield "omits the messages";
  if (sentence.marked && !parts.some((part) => same(part, sentence.marked))) yield "marks no part of its text";
  const cited = (isMissed) => sentence.rules.filter((rule) => rule.isMissed === isMissed).map(({ id }) => id);
  if (
    !cited(false).every((id) => after.rules.some((rule) => rule.id === id && rule.on)) ||
    !cited(true).every((id) => after.last.missed.includes(id))
  )
    yield "cites other rules";
  if (after.last.violated.length > 0 !== Boolean(sentence.violation && sentence.isSignificant))
    yield "misreports a violation";
  yield* changeFaults(sentence, before, after);
}
