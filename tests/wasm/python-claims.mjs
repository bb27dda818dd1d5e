// The meaning of the main clauses of subjects that are written as source code. In a clause, # stands for a number,
// @ for a list of nodes, and * for any text. A test gets the facts of the step, and then these values.

export const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);
const size = (collection) => Object.keys(collection).length;
/** Removes one occurrence for each item of `some`, since a log may hold the same record twice. */
const without = (all, some) =>
  some.reduce((rest, item) => {
    const at = rest.findIndex((other) => same(item, other));
    return rest.filter((_, index) => index !== at);
  }, all);
const isSet = (one, other) => without(one, other).length + without(other, one).length === 0;
const gained = ({ old, my }, name) => without(my[name], old[name]);
const lost = ({ old, my }, name) => without(old[name], my[name]);
const receivers = ({ sent }) => sent.map(({ to }) => to);

const is = (name) => (step, value) => step.my[name] === value;
const changesTo = (name) => (step, value) => step.my[name] === value && step.old[name] !== value;
const grows =
  (name) =>
  (step, first, last = first) =>
    step.old[name] === first - 1 && step.my[name] === last;
const gains = (name) => (step, nodes) => isSet(gained(step, name), nodes);
const loses = (name) => (step, nodes) => isSet(lost(step, name), nodes);
const hasQuorumPart = (countOf) => (step, count, needed) => count === countOf(step) && needed === step.majority;
const becomes = (role, period) => (step, number) => changesTo("role")(step, role) && step.my[period] === number;

const byzantineQuorum = ({ count }) => count - Math.floor((count - 1) / 3);
const hasNewBlock = (name) => (step, height) => step.my[name].length === height && step.old[name].length < height;
const votesFor = ({ ballots }, block) => ballots.filter(([voted]) => same(voted, block)).length;
const callsForView = ({ old, my, count }, _, former, view, [primary]) =>
  former === old.view && view === my.view && primary === view % count;
const transaction = ([, , key, value]) => (value === null ? `get ${key}` : `${key} = ${value}`);
const passesRecord = ({ old, my }, value) =>
  my.high_watermark === old.high_watermark + 1 && my.log[old.high_watermark][2] === String(value);
const versionsOf = ({ my, event }) => my.objects[event.key ?? event.operation.split(" ")[1]] ?? [[0]];
const isNewest = (isClean) => (step, version) =>
  versionsOf(step).at(-1)[0] === version && (versionsOf(step).length === 1) === isClean;
/** True if a text such as "milk (n1, 2)" or "eggs, milk" names only items of these pairs. */
const namesPairs = (pairs, text) =>
  pairs.some(([item, [node, count]]) => text === `${item} (n${node + 1}, ${count})`) ||
  text.split(", ").every((name) => pairs.some(([item]) => item === name));

export const CLAIMS_BY_SUBJECT = {
  vr: {
    "logs op #": grows("op_number"),
    "logs ops #–#": grows("op_number"),
    "commits op #": grows("commit_number"),
    "commits ops #–#": grows("commit_number"),
    "starts view # as its primary": becomes("primary", "view"),
    "calls for view #": (step, view) => changesTo("view")(step, view) && step.my.status === "view-change",
    "@ hears nothing from the primary of view #, and calls for view #, with @ to lead": callsForView,
    "@ has waited in vain for view #, and calls for view #, with @ to lead": callsForView,
    "the primary of view # is @": ({ my, count }, view, [node]) => view === my.view && node === view % count,
    "has # of the # logs that it needs": hasQuorumPart(({ my }) => size(my.do_view_changes)),
    "has # of the # answers that it needs": hasQuorumPart(({ my }) => size(my.quorum)),
    "it is still recovering": ({ my }) => my.status === "recovering",
  },
  zab: {
    "logs “*” as #:#": (step, ...entry) =>
      gained(step, "history").some((it) => same([transaction(it), it[0], it[1]], entry)),
    "delivers “*”": ({ old, my }, text) =>
      my.committed === old.committed + 1 && transaction(my.history[old.committed]) === text,
    "delivers # transactions": ({ old, my }, count) => my.committed === old.committed + count,
    "opens epoch #": changesTo("accepted_epoch"),
    "@ promises @ to join epoch #, and reports its history, which is still of epoch #": (step, ...values) =>
      changesTo("accepted_epoch")(step, values[2]) && step.my.epoch === values[3],
    "it has already accepted epoch #": is("accepted_epoch"),
    "establishes epoch #": (step, epoch) =>
      changesTo("phase")(step, "broadcast") && step.my.role === "leader" && step.my.epoch === epoch,
    "keeps its own history": ({ old, my }) => same(old.history, my.history),
  },
  kafka: {
    "commits “*”": (step, value) => step.my.role === "leader" && passesRecord(step, value),
    "appends “*”": (step, value) => gained(step, "log")[0][2] === String(value),
    "removes (?:the silent )?@ from the ISR": loses("isr"),
    "adds @ to the ISR": gains("isr"),
    "learns that the ISR has lost @": loses("isr"),
    "learns that the ISR has gained @": gains("isr"),
    "becomes the leader of epoch #": is("epoch"),
    "makes @ the leader": ({ old, my }, [node]) => my.leader === node && my.epoch > old.epoch,
    "still needs @ to confirm “*”": ({ my, me }, nodes, value) =>
      nodes.every(
        (node) =>
          node !== me &&
          my.isr.includes(node) &&
          my.log.slice(my.fetch_offsets[node] ?? 0).some((record) => record[2] === String(value)),
      ),
    "stays in the ISR until its silence is noticed": ({ nodes, me }) => nodes[0].isr?.includes(me) ?? true,
    "@ keeps the ISR: *": ({ old, my }) => same(old.isr, my.isr) && without(my.isr, old.heard).length === 0,
  },
  "chained-hotstuff": {
    "commits “*”": (step, commands) => gained(step, "executed").join(", ") === commands,
    "commits block #": hasNewBlock("b_exec"),
    "locks block #": hasNewBlock("lockedQC"),
    "has a QC for block #": hasNewBlock("genericQC"),
    "forms a QC for block # from # votes": (step, height, count) =>
      hasNewBlock("genericQC")(step, height) && count === votesFor(step.old, step.event.b) + 1,
    "has # of the # votes that a QC needs": (step, count, needed) =>
      count === votesFor(step.my, step.event.b) && needed === byzantineQuorum(step),
    "votes for block #": (step, height) => gained(step, "voted")[0].length === height,
    "queues “*” for a later block": (step, command) => same(gained(step, "pending"), [command]),
  },
  "craq-chain": {
    "commits v#": (step, version) => step.my.chain.at(-1) === step.me && isNewest(true)(step, version),
    "(?:stores|finds) v# (?:as )?dirty": isNewest(false),
    "finds v# clean": isNewest(true),
    "marks v# as clean": (step, version) => versionsOf(step)[0][0] === version,
    "removes @ from the chain for lack of heartbeats": loses("chain"),
    "becomes the (head|tail)": ({ my, me }, end) => my.chain.at(end === "head" ? 0 : -1) === me,
  },
  election: {
    "wins term # with # of # votes": (step, term, votes, count) =>
      becomes("leader", "term")(step, term) && votes === step.my.votes.length && count === step.count,
    "becomes a candidate in term #": changesTo("term"),
    "gives @ its vote for term #": ({ my }, [node], term) => my.voted_for === node && my.term === term,
    "it has already voted for @ in term #": ({ old }, [node], term) => old.voted_for === node && old.term === term,
    "has # of the # votes that it needs": hasQuorumPart(({ my }) => my.votes.length),
  },
  "ring-election": {
    "wins with its own id back": ({ event, me, my }) => event.number === me && my.role === "leader",
    "lets the greater id pass": ({ event, me, sent }) => event.number > me && sent.at(-1).number === event.number,
    "replaces the smaller id by its own": ({ event, me, sent }) => event.number < me && sent.at(-1).number === me,
    "stops the smaller id": ({ event, me, sent }) => event.number < me && sent.every((it) => !("number" in it)),
    "skips the silent @": gains("skipped"),
  },
  "failure-detector": {
    "(?:n\\d )?now suspects @(?:, which .+)?": gains("suspected"),
    "(?:n\\d )?declares @ dead(?:: .+)?": gains("dead"),
    "refutes with incarnation #": changesTo("incarnation"),
    "@ pings @, the next member in its turn": (step, _, nodes) => same(receivers(step), nodes),
    "@ has no ack from @, and asks @ to try": (step, _, [target], helpers) =>
      step.my.awaits_ack && step.sent[0].target === target && isSet(receivers(step), helpers),
    "changes no opinion": ({ old, my }) => same(old.members, my.members),
  },
  "hash-ring": {
    "puts @ on the ring at “*”": gains("members"),
    "adds @ to its ring": gains("members"),
    "stores * = *": (step, ...entry) => same(gained(step, "log")[0].slice(0, 2), entry.map(String)),
    "finds @ next on the ring after “*”": ({ sent }, [node], letter) =>
      sent[0].to === node && sent[0].key[0] === letter,
    "takes over its arc": (step) => changesTo("ready")(step, true),
  },
  counter: {
    "raises its own count to #": grows("own"),
    "raises its total from # to #": ({ old, my }, from, to) => old.total === from && my.total === to,
    "keeps its total of #": ({ old, my }, total) => old.total === total && my.total === total,
  },
  "or-set": {
    "adds * with the tag *": (step, item, tag) => namesPairs(gained(step, "elements"), `${item} ${tag}`),
    "puts * in its cart": (step, items) => namesPairs(gained(step, "elements"), items),
    "takes * out of its cart": (step, items) => namesPairs(lost(step, "elements"), items),
    "(?:leaves|stores) a tombstone for *": (step, items) => namesPairs(gained(step, "tombstones"), items),
    "finds no new tag or tombstone": (step) => size([...gained(step, "elements"), ...gained(step, "tombstones")]) === 0,
  },
  rga: {
    "now reads “([^…]+)”": ({ old, my }, text) => my.text === text && !same(old.visible, my.visible),
    "gives it the id \\(#, @\\)": (step, time, [site]) => same(gained(step, "ids"), [[time, site]]),
    "leaves a tombstone": ({ old, my }) => my.ids.length - size(my.visible) > old.ids.length - size(old.visible),
    "holds it back, since an earlier edit is missing": ({ old, my }) => my.queue.length > old.queue.length,
  },
};
