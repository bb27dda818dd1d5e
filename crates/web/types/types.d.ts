// Written from the Rust types by their tests; do not edit.

/**
 * A scenario as the page shows it.
 */
export type About = {
/**
 * The protocol's id.
 */
protocol: string,
/**
 * The title.
 */
title: LanguageWords,
/**
 * Its subject.
 */
about: LanguageWords,
/**
 * The number of nodes.
 */
nodes: number,
/**
 * The number of clients.
 */
clients: number,
/**
 * The seed; text, because it may not fit a JavaScript number.
 */
seed: string,
/**
 * The pace after its steps.
 */
pace: Pace,
/**
 * After how many actions it opens.
 */
openAt: number,
/**
 * The conditions of the network, as the scenario writes them.
 */
network: string,
/**
 * The same in words.
 */
networkText: string,
/**
 * The workload of clients that ask by themselves, as the scenario writes it.
 */
workload: string | null,
/**
 * The workloads that they could have.
 */
workloads: Array<WorkloadView>,
/**
 * The protocol's settings.
 */
settings: Array<SettingValue>,
/**
 * The rules that are off from the start.
 */
rulesOff: Array<string>,
};

/**
 * The state that an action leads to.
 */
export type After = {
/**
 * The action, as a line of a scenario.
 */
text: string,
/**
 * The state, as 16 hexadecimal digits: the cluster's fingerprint, without clocks.
 */
state: string,
/**
 * True if that is the state in which it happens.
 */
same: boolean,
/**
 * The number of messages sent.
 */
sent: number,
/**
 * The invariants that it breaks.
 */
violated: Array<string>,
};

/**
 * A message.
 */
export type Arrow = {
/**
 * Its id.
 */
id: number,
/**
 * The sender.
 */
from: number,
/**
 * The receiver.
 */
to: number,
/**
 * Its label.
 */
text: string,
/**
 * The period whose colour it has.
 */
period: number,
/**
 * True if a Byzantine node sent it.
 */
isForged: boolean,
/**
 * True if it carries the figure's idea, false if others do; `None` where all messages count alike.
 */
isMain: boolean | null,
/**
 * Its phase: a name, a remark, and at `at` the number that sorts the phases.
 */
phase: Cell | null,
};

/**
 * A task, with the teacher's solution or a student's answer in its gaps.
 */
export type Assignment = {
/**
 * Its name in the course, if it is part of one.
 */
id: string | null,
/**
 * The instruction; English stands in for missing Chinese.
 */
about: Words,
/**
 * A checksum of everything outside the gaps: the same for a task and all answers to it.
 */
checksum: string,
/**
 * The scenario from which the searches begin.
 */
scenario: string,
/**
 * The number of its nodes.
 */
nodes: number,
/**
 * True if the text makes random choices. The report of a search says if it tried all outcomes.
 */
isRandomised: boolean,
/**
 * The budget of each search, by kind of event.
 */
budget: Array<[string, number]>,
/**
 * The requirements, all of which must be met.
 */
requirements: Array<Requirement>,
/**
 * The protocol's text for students; `None` where this is a student's text.
 */
handout: string | null,
};

/**
 * The whole figure.
 */
export type Bands = {
/**
 * The script as an address has it.
 */
script: string,
/**
 * True for the script that the figure opens with.
 */
isFirst: boolean, endMs: number, callMsMax: number, partitionMsMin: number, replicas: Array<string>,
/**
 * Each client's name, and its replica.
 */
clients: Array<[string, number]>,
/**
 * The names of the values; the first is the one from before the figure.
 */
values: Array<string>, partition: BandsPartition | null, calls: Array<BandsCall>, panels: [BandsPanel, BandsPanel, BandsPanel], headline: Array<BandsClaim>,
};

/**
 * An operation that a client is to send.
 */
export type BandsCall = { client: number, isWrite: boolean, atMs: number,
};

/**
 * A sentence of the headline.
 */
export type BandsClaim = { "claim": "noOperations" } | { "claim": "noWrites" } | { "claim": "strongWaits", client: number,
} | { "claim": "strongTakes", ms: number,
} | { "claim": "strongUnanswered", ms: number,
} | { "claim": "weakStale" } | { "claim": "weakDiverges" } | { "claim": "weakFresh" } | { "claim": "othersFresh", ms: number,
} | { "claim": "othersUnread", ms: number,
} | { "claim": "eventualStale", too: boolean, until: boolean,
} | { "claim": "eventualConverges", ms: number,
} | { "claim": "eventualNotYet", ms: number,
};

/**
 * How the replicas stand at the end of the figure.
 */
export type BandsEnding = "unchanged" | "converged" | "never" | "masked" | "notYet";

/**
 * A replica holds a value for a while.
 */
export type BandsHeld = { value: number, fromMs: number, toMs: number,
};

/**
 * What became of a call.
 */
export type BandsOperation = {
/**
 * Later than the script says if its client was still waiting; null if it waited to the end.
 */
sentMs: number | null, answeredMs: number | null,
/**
 * The value that it writes, or that it has read.
 */
value: number | null,
/**
 * True if it takes longer than any operation of the same script does without the partition.
 */
waits: boolean,
/**
 * For a read that missed a write which was acknowledged before it was sent: when its replica answered.
 */
staleAtMs: number | null,
/**
 * True for a stale read after the partition has healed, by a client that had one before.
 */
isStillStale: boolean,
/**
 * The node that answered. Only a comparison fills this field and the following ones.
 */
replica: number | null,
/**
 * True for a refusal or an abort.
 */
isRefusal: boolean, gaveUpMs: number | null,
/**
 * True if it waits for the end of the faults.
 */
awaitsEnd: boolean,
};

/**
 * One run in the figure. Times are milliseconds of the figure; what happens after its end is left out.
 */
export type BandsPanel = {
/**
 * `strong`, `weak` or `eventual`.
 */
id: string,
/**
 * The same run as a link of the playground.
 */
link: string,
/**
 * For each replica, its values one after the other.
 */
bands: Array<Array<BandsHeld>>,
/**
 * One for each call of the script, in its order.
 */
operations: Array<BandsOperation>,
/**
 * The times at which replicas that differed came to hold the same value.
 */
agreements: Array<number>, ending: BandsEnding,
/**
 * Where replicas differ at the end: the one that differs from both others.
 */
oddReplica: number | null,
};

/**
 * One replica is cut off from the other two for a while. Its client still reaches it.
 */
export type BandsPartition = { replica: number, fromMs: number, toMs: number,
};

/**
 * A branch.
 */
export type BranchView = {
/**
 * Its number.
 */
id: number,
/**
 * The branch it leaves.
 */
parent: number | null,
/**
 * After how many actions it leaves.
 */
at: number,
/**
 * The number of actions along it, those before the fork included.
 */
length: number,
/**
 * The clock at its end.
 */
endMs: number,
};

/**
 * One search, for one worker.
 */
export type BudgetLevel = {
/**
 * The number of events of each kind.
 */
budget: Array<[string, number]>,
/**
 * Its seed, if workers run the same random search with a seed each.
 */
seed: number | null,
/**
 * The request's lines.
 */
request: string,
/**
 * The indices of the levels whose runs are all runs of this one, itself included.
 */
covers: Array<number>,
};

/**
 * One limit of a verdict.
 */
export type Caveat = {
/**
 * A stable word for programs; `docs/search-reference.md` lists them.
 */
kind: string,
/**
 * A sentence.
 */
text: Phrase,
/**
 * True if something declared was not checked, so that finding nothing is no pass.
 */
inconclusive: boolean,
};

/**
 * An entry, row, step or member.
 */
export type Cell = {
/**
 * Its first index, or the node that it is.
 */
at: number,
/**
 * Its last index.
 */
to: number,
/**
 * Its text.
 */
text: string,
/**
 * A remark beside or below the text. An entry without one shows its period.
 */
note: string,
/**
 * The period whose colour it has; zero for none.
 */
colour: number,
/**
 * Its state.
 */
state: CellState,
};

/**
 * States look alike in all parts.
 */
export type CellState = "settled" | "open" | "missing" | "gone" | "bad" | "conflict" | "now" | "locked";

/**
 * Something that a learner is to bring about.
 */
export type Challenge = {
/**
 * The scenario from whose end it begins.
 */
start: string,
/**
 * The goals to reach, one a line, all at once.
 */
goal: string,
/**
 * A hint.
 */
hint: Words,
/**
 * Steps that reach it from there.
 */
solution: string,
};

/**
 * Lessons and challenges about one thing.
 */
export type Chapter = {
/**
 * Its name in addresses and in what a page remembers.
 */
id: string,
/**
 * Its title.
 */
title: Words,
/**
 * Its lessons and challenges, in order.
 */
items: Array<Item>,
};

/**
 * An invariant's state.
 */
export type CheckState = {
/**
 * The invariant's id.
 */
id: string,
/**
 * When and why it became false.
 */
violated: ViolationView | null,
};

/**
 * A prediction.
 */
export type Choice = {
/**
 * Its text.
 */
say: Words,
/**
 * When it is right: goals, one a line, all of which hold at the moment that answers the question.
 */
when: string,
};

/**
 * A client.
 */
export type ClientFrame = {
/**
 * Its letter.
 */
name: string,
/**
 * The node it asks next.
 */
contact: number,
/**
 * The operation that it waits for.
 */
open: OpenFrame | null,
/**
 * Its last operation that ended.
 */
last: LastFrame | null,
};

/**
 * A field with another value, which is empty where the field does not exist.
 */
export type CodeChange = {
/**
 * As the page asks for the step that changed it.
 */
name: string,
/**
 * The name as it is shown.
 */
label: string, old: string, new: string,
};

/**
 * A condition. Columns count code points from one, and the end is exclusive.
 */
export type CodeCondition = { line: number, column: number, endLine: number, endColumn: number, holds: boolean, detail: string | null, rule: CodeRule | null,
};

/**
 * An effect, a choice or a printed text.
 */
export type CodeEffect = { kind: "send" | "broadcast" | "reply" | "redirect"
            | "set-timer" | "stop-timer" | "choice" | "print", text: string,
/**
 * The receiver, the timer's duration, or the options.
 */
detail: string | null,
};

/**
 * A field of the node after the step.
 */
export type CodeField = {
/**
 * As the page asks for the step that changed it.
 */
name: string,
/**
 * The name as it is shown.
 */
label: string, value: string,
};

/**
 * The index of a trace, and that of a line in it.
 */
export type CodeFocus = { trace: number, position: number,
};

/**
 * A function of the source code.
 */
export type CodeFunction = { name: string, line: number, endLine: number,
};

/**
 * One execution of a line.
 */
export type CodeLine = { line: number, endLine: number, depth: number, skipped: number, kind: "def" | "branch" | "loop" | "assert" | "return" | "statement", taken: boolean | null, value: string | null, variables: Array<Field>, witnesses: Array<Field>, conditions: Array<CodeCondition>, calls: Array<number>, rules: Array<CodeRule>, changes: Array<CodeChange>, effects: Array<CodeEffect>, error: string | null,
};

/**
 * A rule that was asked for.
 */
export type CodeRule = { id: string, on: boolean,
};

/**
 * The result of a search for a line or a change.
 */
export type CodeSearch = "found" | "not-found" | "limit" | "no-code";

/**
 * A part of a line that is highlighted. Columns are as in [`CodeCondition`].
 */
export type CodeToken = { kind: "keyword" | "string" | "comment", line: number, column: number, endColumn: number,
};

/**
 * One call of a handler, or of an invariant or liveness property.
 */
export type CodeTrace = { kind: "handler" | "invariant", node: number | null, name: string, lines: Array<CodeLine>, isAbridged: boolean,
};

/**
 * What a step ran, and what it did.
 */
export type CodeView = { step: number, search: CodeSearch | null,
/**
 * The number of steps that were searched.
 */
searched: number,
/**
 * A built-in protocol has none, and no traces.
 */
source: string | null, functions: Array<CodeFunction>,
/**
 * Empty unless the query asks for `tokens`.
 */
tokens: Array<CodeToken>,
/**
 * The handlers, then the properties that are violated at this step.
 */
traces: Array<CodeTrace>, focus: CodeFocus | null,
/**
 * The node that acted.
 */
node: number | null, rules: Array<CodeRule>, changes: Array<CodeChange>, fields: Array<CodeField>, effects: Array<CodeEffect>,
};

/**
 * Something an operator can tell one node to do about another.
 */
export type CommandKind = {
/**
 * The word in scenarios.
 */
name: string,
/**
 * Its effect.
 */
text: string,
};

/**
 * The present moment.
 */
export type CursorView = {
/**
 * The branch.
 */
branch: number,
/**
 * The number of actions applied.
 */
index: number,
/**
 * The number of actions along the branch.
 */
length: number,
/**
 * The page's clock.
 */
nowMs: number,
/**
 * The number of branches.
 */
branches: number,
};

/**
 * The present step of a design.
 */
export type DesignView = {
/**
 * Each node's declared role, or an empty text.
 */
roles: Array<string>,
/**
 * The node and the command of each action that would have an effect.
 */
actions: Array<[number, number]>,
/**
 * The outcomes of the last step's calls of `choose`.
 */
chosen: Array<string>,
/**
 * The lines that recent steps have printed, each with its step, the oldest first.
 */
printed: Array<[number, string]>,
/**
 * The ghost variables.
 */
ghost: Array<Field>,
/**
 * The nodes to blame for what the last step has violated.
 */
blamed: Array<number>,
/**
 * Each node's next choice in its first `on_start`, while nothing else has happened.
 */
initial: Array<OpenChoice>,
};

export type DrawnStep = { transaction: number, kind: StepKind, key: number | null, text: string,
/**
 * The transaction whose version it reads or writes.
 */
writer: number,
/**
 * True for a read of another version than the newest.
 */
old: boolean,
};

/**
 * A task of the course: see [`assignment`].
 */
export type Exercise = {
/**
 * The teacher's text, followed by the item's name, title and instruction as directives.
 */
program: string,
};

/**
 * An expectation of the scenario.
 */
export type ExpectationView = {
/**
 * After how many actions it is checked.
 */
index: number,
/**
 * As it is written.
 */
text: string,
/**
 * True if it is met; `None` where the present moment has not reached it.
 */
ok: boolean | null,
/**
 * The fact in its place.
 */
why: string | null,
};

/**
 * The progress of an exploration, as plain data.
 */
export type ExplorationView = {
/**
 * [`Progress::word`].
 */
progress: string,
/**
 * States that differ.
 */
distinct: number,
/**
 * States generated.
 */
generated: number,
/**
 * The states on the longest of the shortest runs.
 */
depth: number,
/**
 * States that wait to be expanded.
 */
frontier: number,
/**
 * Bytes of the table of visited states.
 */
tableBytes: number,
/**
 * The transitions that were left out, in the order of the fields of [`Pruned`](crate::explore::Pruned).
 */
pruned: Array<number>,
/**
 * The expected number of states missed because two share a fingerprint, times a million.
 */
collisionsMillionths: number,
/**
 * The budget within which this is so.
 */
budget: string,
/**
 * In which order states are looked at, in a word.
 */
search: string,
/**
 * The number of different histories that were judged, and of those that stayed undecided as to
 * what was looked for.
 */
judged: [number, number],
/**
 * The stable name of the property that is false, where one is.
 */
property: string | null,
/**
 * Why it is false, or what goal was reached; nothing where nothing was found.
 */
why: Phrase | null,
};

/**
 * A named value.
 */
export type Field = {
/**
 * The name, in the paper's words.
 */
name: string,
/**
 * The value in words.
 */
value: string,
};

/**
 * The arithmetic that a protocol's safety rests on, with the numbers of a cluster.
 */
export type Formula = {
/**
 * As the paper writes it: `R + W > N`.
 */
text: string,
/**
 * With the numbers: `2 + 2 > 3`.
 */
filled: string,
/**
 * True if it holds.
 */
holds: boolean,
/**
 * The consequence of its holding, or of its not holding.
 */
meaning: string,
/**
 * The quorums it speaks of, by name and size. Drawn as sets of nodes that are as far apart as
 * they can be: those that still meet are the nodes that carry the knowledge over.
 */
quorums: Array<Quorum>,
/**
 * The number of nodes from which those quorums are taken; zero without quorums.
 */
voters: number,
};

/**
 * A handler and its use.
 */
export type HandlerReport = {
/**
 * The name of its function.
 */
name: string,
/**
 * The line on which that begins.
 */
line: number,
/**
 * The number of transitions in which it ran. An action counts where it had an effect.
 */
count: number,
};

/**
 * The files of a folder that make its history.
 */
export type HistoryFiles = {
/**
 * The name to show.
 */
name: string,
/**
 * The indices of the files, in the order in which they are read.
 */
indices: Array<number>,
/**
 * The text that follows each file.
 */
separator: string,
/**
 * Sentences on the runs and files that are left out.
 */
omitted: Array<Phrase>,
};

/**
 * A rule, and how a run that breaks without it is found.
 */
export type Hunt = {
/**
 * The protocol's stable name.
 */
protocol: string,
/**
 * The rule's; or the counterexample's own, if it is found with all rules on.
 */
rule: string,
/**
 * True if looking for it takes long enough to be left out of the ordinary tests.
 */
isLarger: boolean,
/**
 * The empty scenario from which a run is searched for, with the rule off.
 */
text: string,
/**
 * The lines of the request.
 */
request: Array<string>,
/**
 * The property that breaks; `None` where the request's goals are reached instead.
 */
property: string | null,
/**
 * The number of actions of the run; where the search is a walk, the most of them.
 */
length: number,
};

/**
 * A node now and before the last action.
 */
export type Inspection = {
/**
 * Now.
 */
now: NodeView,
/**
 * Before; `None` at the beginning.
 */
before: NodeView | null,
};

/**
 * A safety property over the whole cluster.
 */
export type Invariant = {
/**
 * Stable name in scenarios.
 */
id: string,
/**
 * Its source.
 */
source: string,
/**
 * Its text.
 */
text: string,
};

/**
 * A lesson or a challenge.
 */
export type Item = {
/**
 * Its name in addresses and in what a page remembers.
 */
id: string,
/**
 * Its title.
 */
title: Words,
/**
 * Its subject, or the task.
 */
about: Words,
/**
 * Its content.
 */
task: Task,
};

/**
 * A search that is known to find what a rule prevents.
 */
export type KnownCounterexample = {
/**
 * The entry of the table.
 */
entry: Hunt,
/**
 * Its request as a filled form.
 */
form: SearchForm,
/**
 * Its scenario's lines without the protocol; the rules that are off share one.
 */
header: Array<string>,
/**
 * The goals of its request.
 */
goals: Array<string>,
/**
 * The operations and actions that its request allows; empty for the defaults.
 */
offers: Array<string>,
};

/**
 * A message in words.
 */
export type LabelView = {
/**
 * A few characters.
 */
short: string,
/**
 * Everything in it.
 */
fields: Array<Field>,
/**
 * The name of its kind.
 */
kind: string,
/**
 * The term, ballot, view or version that it is about; zero where it is about none.
 */
period: number,
};

/**
 * One step.
 */
export type LaneEvent = {
/**
 * Its time, in milliseconds.
 */
ms: number,
/**
 * The node or client at which it happens.
 */
at: number | null,
/**
 * The name of its timer or command.
 */
cause: string,
/**
 * The message that ends here.
 */
taken: number | null,
/**
 * True if that message is lost.
 */
isLost: boolean,
/**
 * The message of which this step makes a copy.
 */
copied: number | null,
/**
 * True if an invariant became false.
 */
isViolation: boolean,
/**
 * True if a link is cut afterwards.
 */
isCut: boolean,
/**
 * True if the cluster starts anew, so that the earlier messages were never sent.
 */
startsAnew: boolean,
/**
 * The messages that are sent.
 */
sent: Array<Arrow>,
/**
 * The changes on the lanes.
 */
marks: Array<LaneMark>,
};

/**
 * A change on one lane.
 */
export type LaneMark = {
/**
 * How it is drawn.
 */
kind: LaneMarkKind,
/**
 * The node.
 */
node: number,
/**
 * Tells the marks of one kind at a node apart: a mark replaces the one before it in its slot.
 */
slot: number,
/**
 * The name of the slot.
 */
name: string,
/**
 * Its words. A span that is `Missing` has ended.
 */
cell: Cell,
/**
 * The numbers that its kind needs.
 */
numbers: Array<number>,
};

/**
 * The kinds of mark.
 */
export type LaneMarkKind = "stamp" | "vector" | "span" | "band" | "fault" | "cut" | "tally" | "heap" | "sum";

/**
 * The steps of a run that a diagram shows together.
 */
export type Lanes = {
/**
 * The first of the steps.
 */
first: number,
/**
 * The number of steps from there on that the caller has already.
 */
known: number,
/**
 * The first step, where the caller has it only as a later step of the page before.
 */
opening: LaneEvent | null,
/**
 * The steps after those. The first step of all holds the messages in flight and the state at that step.
 */
events: Array<LaneEvent>,
/**
 * The steps at which the loop of a liveness counterexample begins and ends.
 */
cycle: [number, number] | null,
};

/**
 * A text in several languages.
 */
export type LanguageWords = {
/**
 * English.
 */
en: string | null,
/**
 * Simplified Chinese.
 */
zh: string | null,
};

/**
 * The loop of the present branch.
 */
export type Lasso = {
/**
 * The step at which the loop begins.
 */
start: number,
/**
 * The step whose state is that of `start` again. It is `start` at a dead end.
 */
end: number,
/**
 * The liveness property that fails; empty if none does.
 */
property: string,
/**
 * Its docstring.
 */
text: string,
/**
 * The nodes at which it fails.
 */
blamed: Array<number>,
};

/**
 * An operation that ended.
 */
export type LastFrame = {
/**
 * The operation.
 */
text: string,
/**
 * The action in a few characters.
 */
brief: string,
/**
 * The result; `None` where the client gave up.
 */
outcome: string | null,
};

/**
 * The last action and its effects.
 */
export type LastView = {
/**
 * The action in one line; empty at the beginning.
 */
text: string,
/**
 * The node that acted.
 */
touched: number | null,
/**
 * The rules that decided something.
 */
applied: Array<string>,
/**
 * The rules that would have, had they not been switched off.
 */
missed: Array<string>,
/**
 * Why an operator's command was refused.
 */
refused: string | null,
/**
 * The messages sent.
 */
sent: Array<number>,
/**
 * The invariants that became false.
 */
violated: Array<string>,
};

/**
 * A run that is told sentence by sentence.
 */
export type Lesson = {
/**
 * The shipped scenario that is played.
 */
scenario: string,
/**
 * The sentences, by moment.
 */
steps: Array<Step>,
};

/**
 * One entry of a log.
 */
export type LogCell = {
/**
 * Its place.
 */
index: number,
/**
 * The term, ballot or view it was made in.
 */
period: number,
/**
 * Its text.
 */
text: string,
/**
 * True if it is agreed for ever, as far as this node knows.
 */
committed: boolean,
};

/**
 * A log as a table.
 */
export type LogView = {
/**
 * Its title.
 */
title: string,
/**
 * True if it survives a crash.
 */
durable: boolean,
/**
 * The entries in order; where there are very many, the last [`LOG_CELLS_MAX`].
 */
cells: Array<LogCell>,
/**
 * The number of entries before the first cell.
 */
skipped: number,
};

/**
 * A kind of message.
 */
export type MessageKind = {
/**
 * The paper's name.
 */
name: string,
/**
 * Colour family.
 */
tone: Tone,
/**
 * True if it answers another message; drawn in outline.
 */
reply: boolean,
};

/**
 * Something measured over the whole cluster.
 */
export type Meter = {
/**
 * The quantity: `nodes that agree`.
 */
name: string,
/**
 * The present amount.
 */
value: number,
/**
 * The largest possible amount; the meter is full then.
 */
of: number,
};

/**
 * The costs and results of a run so far.
 */
export type MetricsView = {
/**
 * Messages sent, those of clients included.
 */
messages: number,
/**
 * Operations called.
 */
called: number,
/**
 * Operations answered.
 */
answered: number,
/**
 * The messages, one after the other, on the ways from calls to answers, summed.
 */
hops: number,
/**
 * The time from calls to answers, summed, in milliseconds.
 */
latencyMs: number,
/**
 * Reads that could be judged.
 */
reads: number,
/**
 * Those that missed a write acknowledged before them.
 */
stale: number,
/**
 * The most writes that one read was behind.
 */
behindMost: number,
};

/**
 * A rule that is off, or was, and what it would have decided.
 */
export type MissedView = {
/**
 * The rule.
 */
rule: string,
/**
 * The number of times it would have applied.
 */
count: number,
/**
 * The last actions at which it would have, counted from one.
 */
at: Array<number>,
};

/**
 * A name that a text may use, as an editor offers it.
 */
export type Name = {
/**
 * The name.
 */
text: string,
/**
 * `field`, `message`, `timer`, `rule`, `number`, `function`, or `member` for a field of a dataclass; of
 * the language `builtin`, `method`, `module` or `word`; in SQL, `connection`.
 */
kind: string,
/**
 * Its usage: `Vote(term, granted)`.
 */
form: string,
};

/**
 * The entry or value of a node's latest period.
 */
export type Newest = {
/**
 * Its text.
 */
text: string,
/**
 * The term, ballot or view in which it was made.
 */
period: number,
};

/**
 * The next action.
 */
export type NextView = {
/**
 * When.
 */
atMs: number,
/**
 * In one line, as [`LastView::text`] will say it.
 */
text: string,
/**
 * The message that arrives.
 */
message: number | null,
/**
 * The node whose timer runs out.
 */
node: number | null,
};

/**
 * A node.
 */
export type NodeFrame = {
/**
 * Its name.
 */
name: string,
/**
 * Its status.
 */
status: Status,
/**
 * True if its writes are held back.
 */
diskHeld: boolean,
/**
 * The time on its clock.
 */
clockMs: number,
/**
 * Its clock's rate per mille.
 */
clockRate: number,
/**
 * Its running timers.
 */
timers: Array<TimerFrame>,
/**
 * Its state.
 */
view: NodeView,
/**
 * What it shows as a dot, in a cluster that is too large for tiles.
 */
newest: Newest | null,
};

/**
 * A node in words and tables.
 */
export type NodeView = {
/**
 * The role in one word.
 */
role: string,
/**
 * The role's shape on the stage.
 */
shape: Shape,
/**
 * The term, ballot or view it is in.
 */
period: number,
/**
 * The two or three facts that matter, short enough to stand in the node.
 */
badges: Array<string>,
/**
 * The state that survives a crash.
 */
durable: Array<Field>,
/**
 * The state that a crash forgets.
 */
volatile: Array<Field>,
/**
 * Its logs.
 */
logs: Array<LogView>,
/**
 * Its copy of the data, as key and value.
 */
data: Array<Field>,
};

/**
 * Narration.
 */
export type NoteView = {
/**
 * After how many actions it begins.
 */
index: number,
/**
 * In English.
 */
en: string | null,
/**
 * In Chinese.
 */
zh: string | null,
};

/**
 * A call of `choose` whose outcome the user may pick.
 */
export type OpenChoice = {
/**
 * The node that chooses.
 */
node: number,
/**
 * The line of the source that has the call.
 */
code: string,
/**
 * The outcomes to set before this one: those that were picked, and those of `random` between them.
 */
earlier: Array<number>,
/**
 * The first of its outcomes, in words.
 */
options: Array<string>,
/**
 * The number of all its outcomes.
 */
count: number,
};

/**
 * An operation that a client waits for.
 */
export type OpenFrame = {
/**
 * Its id in the history.
 */
id: number,
/**
 * The operation.
 */
text: string,
/**
 * The action in a few characters.
 */
brief: string,
};

/**
 * A kind of operation: its word, and what belongs to it, in order. Forms are made from it.
 */
export type OperationKind = {
/**
 * The word in scenarios.
 */
name: string,
/**
 * The parts after the word: `key`, `value`, `amount` and so on.
 */
parts: Array<string>,
};

/**
 * A client operation along a branch.
 */
export type OperationView = {
/**
 * The client.
 */
client: number,
/**
 * The operation.
 */
text: string,
/**
 * After how many actions it was called.
 */
callIndex: number,
/**
 * When it was called.
 */
callMs: number,
/**
 * After how many actions it returned.
 */
returnIndex: number | null,
/**
 * When it returned.
 */
returnMs: number | null,
/**
 * The result.
 */
outcome: string | null,
/**
 * After how many actions the client gave up.
 */
gaveUpIndex: number | null,
};

/**
 * The pace of a scenario after its steps.
 */
export type Pace = "by-time" | "by-hand" | "at-random";

/**
 * A phrase with its parts, which the page translates where it shows it.
 */
export type Phrase = string | { english: string };

/**
 * A rule that would have kept a promise.
 */
export type PreventionView = {
/**
 * The rule.
 */
rule: string,
/**
 * After how many actions it must be on.
 */
from: number,
/**
 * The action at which it would have applied; `None` where it decides what a crash leaves.
 */
at: number | null,
};

/**
 * A property and its verdict.
 */
export type PropertyReport = {
/**
 * The name of its function, or its id.
 */
name: string,
/**
 * `invariant`, `reachability`, `liveness` or `consistency`.
 */
kind: string,
/**
 * Its description; it may be empty.
 */
text: string,
/**
 * The line of its function, or zero.
 */
line: number,
/**
 * `holds`, `violated`, `reached`, `unreached` or `undecided`.
 */
verdict: string,
};

/**
 * A protocol's text as it was read.
 */
export type ProtocolText = {
/**
 * The first thing that is wrong with it; `None` where it can run.
 */
problem: TextProblem | null,
/**
 * The names in the text and in the language, for completion; empty while there is a problem, so that an
 * editor goes on with those of before.
 */
names: Array<Name>,
};

/**
 * A prediction that is asked for.
 */
export type Question = {
/**
 * The question.
 */
ask: Words,
/**
 * The predictions to choose from.
 */
choices: Array<Choice>,
};

/**
 * A question about the future of a run, valid while nobody interferes.
 */
export type Quiz = {
/**
 * Its subject.
 */
kind: QuizKind,
/**
 * The client and the key of a read.
 */
read: [string, string] | null,
/**
 * The moment to ask at: after the faults and calls that nobody could foresee.
 */
from: number,
/**
 * The moment that answers it.
 */
at: number,
/**
 * Names of nodes, or results of the read.
 */
choices: Array<string>,
/**
 * The place of the choice that comes true.
 */
right: number,
};

/**
 * The subject of a question.
 */
export type QuizKind = "leader" | "read" | "change";

/**
 * A quorum by size.
 */
export type Quorum = {
/**
 * Its purpose: `read`, `write`.
 */
name: string,
/**
 * The number of its nodes.
 */
size: number,
};

/**
 * The reads that began a certain time after the write was acknowledged.
 */
export type ReadsAfter = {
/**
 * That time in milliseconds.
 */
waitMs: number,
/**
 * The number of answered reads.
 */
reads: number,
/**
 * The number of stale ones among them.
 */
stale: number,
};

/**
 * One search, and the end that it must come to.
 */
export type Requirement = {
/**
 * The line that asks for it.
 */
line: number,
/**
 * True if some run must reach a goal, false if no run may break a property.
 */
isGoal: boolean,
/**
 * The goal or the property, as the task writes it.
 */
subject: string,
/**
 * The lines of the search's request, without the budget.
 */
request: Array<string>,
};

/**
 * A sentence of the paper that its proof needs, with a switch.
 */
export type Rule = {
/**
 * Stable name in scenarios.
 */
id: string,
/**
 * Its source.
 */
source: string,
/**
 * Its text.
 */
text: string,
/**
 * The harm without it.
 */
without: string,
/**
 * The ids of the invariants it protects.
 */
protects: Array<string>,
};

/**
 * The state of a rule.
 */
export type RuleState = {
/**
 * The rule's id.
 */
id: string,
/**
 * True if it holds, at some node at least.
 */
on: boolean,
/**
 * The nodes that do not keep it although it holds elsewhere.
 */
offAt: Array<number>,
};

export type ScheduleVerdict = {
/**
 * In a word or two; empty while there is nothing to say.
 */
name: string,
/**
 * An anomaly's name in Adya's terms.
 */
class: string,
/**
 * The reason, or the caption of the edges.
 */
why: string,
/**
 * `bad` for an anomaly or a deadlock that lasts, `settled` only if serializability holds.
 */
state: CellState,
/**
 * The edges of a dependency cycle or a deadlock, each from the transaction `at`.
 */
edges: Array<Cell>,
};

/**
 * The fields of the form.
 */
export type SearchForm = {
/**
 * `violation`, `leaders`, `candidates`, `expect`, or `property` and a property's word.
 */
goal: string,
/**
 * The goals of `expect`, one a line.
 */
goalText: string,
/**
 * The number of events of each kind.
 */
budget: Array<[string, number]>,
/**
 * The allowed operations and actions, one a line.
 */
offers: string,
/**
 * The timers that never fire.
 */
silent: Array<string>,
/**
 * The reductions that are off.
 */
off: Array<string>,
/**
 * True if clients send requests to leaders only.
 */
asksLeaders: boolean,
/**
 * True if stale messages are dropped.
 */
isTimely: boolean,
/**
 * True if the protocol's other declared properties are not checked.
 */
isOnly: boolean,
/**
 * The length of a wait, in milliseconds.
 */
waitMs: string,
/**
 * The strategy's word.
 */
search: string,
/**
 * The seed of a randomised strategy.
 */
seed: string,
/**
 * The most states of each search.
 */
states: string,
/**
 * The most actions of a run; empty for no limit.
 */
depth: string,
};

/**
 * The options of a search.
 */
export type SearchOptions = {
/**
 * The kinds of event, and how many of each there are when nothing is said.
 */
budget: Array<[string, number]>,
/**
 * The operations on offer when nothing is said.
 */
offers: Array<string>,
/**
 * The names of the timers that may be silent, in the order of the protocol's descriptor.
 */
timers: Array<string>,
/**
 * The usual length of a wait, in milliseconds.
 */
waitMs: number,
/**
 * The usual seed of random walks.
 */
seed: number,
/**
 * The most distinct states when nothing is said.
 */
states: number,
/**
 * In which order states can be looked at; the first one is usual.
 */
searches: [string, string, string, string, string, string],
/**
 * The properties that can be demanded of every state; the first one is usual.
 */
properties: Array<string>,
/**
 * The reductions.
 */
reductions: Array<string>,
};

/**
 * The searches that a form asks for.
 */
export type SearchPlan = {
/**
 * The searches, smallest budget first.
 */
levels: Array<BudgetLevel>,
/**
 * The reductions that were switched off.
 */
off: Array<string>,
/**
 * True if the strategy takes a seed.
 */
isSeeded: boolean,
/**
 * True if more than the goal and the budget differs from the defaults.
 */
hasDetails: boolean,
};

/**
 * What a search has checked.
 */
export type SearchReport = {
/**
 * The properties that were declared or asked for.
 */
properties: Array<PropertyReport>,
/**
 * The model that was searched, in sentences.
 */
assumptions: Array<Phrase>,
/**
 * What lay outside it, in sentences.
 */
notTried: Array<Phrase>,
/**
 * The kinds of event in the budget, each with its number.
 */
budget: Array<[string, number]>,
/**
 * The kinds that it lacks, and that could have happened.
 */
absentKinds: Array<string>,
/**
 * The sentences above that restate those two, for a reader who shows them in another way.
 */
budgetSentences: Array<Phrase>,
/**
 * The handlers of source code, by line.
 */
handlers: Array<HandlerReport>,
/**
 * The lines of handlers that never ran; none if the search ended early with a finding.
 */
unreachedLines: Array<number>,
/**
 * True if a choice had too many outcomes to try them all.
 */
isSampled: boolean,
};

/**
 * An error as the page shows it.
 */
export type SessionError = {
/**
 * `text`, `link`, `refused`, `bound`; `protocol` or `part` for code to be fetched; `module` for a
 * file that `addModule` must be given.
 */
kind: string,
/**
 * A stable word for the reason, for translation.
 */
code: string,
/**
 * One sentence that says what, where and what was expected.
 */
message: string,
/**
 * The line of a text, from one.
 */
line: number | null,
/**
 * The column of a text, from one.
 */
column: number | null,
/**
 * The SQL of a link that does not open, for the editor.
 */
sql?: string,
};

/**
 * An adjustable quantity.
 */
export type Setting = {
/**
 * Stable name in scenarios.
 */
id: string,
/**
 * A description, with its unit.
 */
text: string,
/**
 * The value where the scenario says nothing.
 */
default: number,
/**
 * The values that it may take.
 */
range: SettingRange,
};

/**
 * The values a setting may take.
 */
export type SettingRange = { "number": [number, number] } | { "choice": Array<string> };

/**
 * A setting's value.
 */
export type SettingValue = {
/**
 * The setting.
 */
id: string,
/**
 * Its value as a word.
 */
value: string,
};

/**
 * The network and the workload of a run, each value as its field shows it.
 */
export type Setup = {
/**
 * The shortest delay of a message, in milliseconds.
 */
delayLow: string,
/**
 * The longest.
 */
delayHigh: string,
/**
 * The percentage of messages that are lost.
 */
loss: string,
/**
 * The percentage of messages that arrive twice.
 */
duplicate: string,
/**
 * True if no message overtakes another on its link.
 */
ordered: boolean,
/**
 * The workload's id; empty if there is none.
 */
workload: string,
/**
 * The shortest rest of a client between two operations, in milliseconds.
 */
restLow: string,
/**
 * The longest.
 */
restHigh: string,
};

/**
 * The drawing of a role. Append only.
 */
export type Shape = "plain" | "double" | "dashed" | "dotted";

/**
 * The description of a protocol: the page and the command line learn all they show from here.
 */
export type Descriptor = {
/**
 * The name in scenarios, links and on the command line.
 */
id: string,
/**
 * The name people read.
 */
title: string,
/**
 * The paper it follows.
 */
source: string,
/**
 * The strongest consistency that it promises with all rules on, and when it answers; one
 * sentence.
 */
guarantee: string,
/**
 * The word for a period of leadership: term, ballot or view.
 */
period: string,
/**
 * The number of nodes of a scenario that names none.
 */
nodes_default: number,
/**
 * The fewest and the most nodes.
 */
nodes_range: [number, number],
/**
 * The kinds of message. Append only: links hold the index.
 */
messages: Array<MessageKind>,
/**
 * The timers. Append only.
 */
timers: Array<TimerKind>,
/**
 * The commands of an operator. Append only.
 */
commands: Array<CommandKind>,
/**
 * The rules that its proof needs. Append only.
 */
rules: Array<Rule>,
/**
 * The invariants checked after every action. Append only.
 */
invariants: Array<Invariant>,
/**
 * The adjustable quantities. Append only.
 */
settings: Array<Setting>,
/**
 * The operations a client may call.
 */
operations: Array<OperationKind>,
};

/**
 * The status of a node.
 */
export type Status = "up" | "paused" | "down";

/**
 * A sentence and the moment that it is about.
 */
export type Step = {
/**
 * The moment, in actions from the beginning of the run.
 */
at: number,
/**
 * The sentence.
 */
say: Words,
/**
 * The question that is asked at the moment before, and answered by this one.
 */
question: Question | null,
};

/**
 * What a transaction does in a step.
 */
export type StepKind = "begin" | "snapshot" | "read" | "write" | "lock" | "wait" | "commit" | "abort" | "skip";

/**
 * The reason for one step.
 */
export type StepReason = {
/**
 * The number of actions up to the end of the step.
 */
at: number,
/**
 * The node that acted.
 */
node: string | null,
/**
 * The fields of that node that changed, with their new values.
 */
changes: Array<Field>,
/**
 * The kinds of the messages that were sent.
 */
sent: Array<string>,
/**
 * The rules that would have decided something, had they been on.
 */
missed: Array<string>,
/**
 * The first later step that depends on it, from one; `None` where only the last state does.
 */
neededBy: number | null,
/**
 * True if that step is impossible without it, false if it has another effect.
 */
enables: boolean,
};

/**
 * A run in every form that people and programs read.
 */
export type Counterexample = {
/**
 * Its text.
 */
text: string,
/**
 * Its link.
 */
link: string,
/**
 * Its actions, each as a line of the scenario.
 */
lines: Array<Phrase>,
};

/**
 * A version or a lock of one row, between two columns.
 */
export type Stretch = { transaction: number, key: number, text: string, from: number, to: number | null, state: CellState,
};

/**
 * The results of all runs.
 */
export type Survey = {
/**
 * The latencies of the acknowledged writes in milliseconds, sorted.
 */
writesMs: Array<number>,
/**
 * The latencies of the answered reads that followed at once, sorted.
 */
readsMs: Array<number>,
/**
 * The reads, by the time since the write was acknowledged.
 */
staleness: Array<ReadsAfter>,
};

/**
 * The content of an item.
 */
export type Task = { "lesson": Lesson } | { "challenge": Challenge } | { "exercise": Exercise };

/**
 * Something wrong with a text.
 */
export type TextProblem = {
/**
 * The line, from one.
 */
line: number,
/**
 * The column, from one.
 */
column: number,
/**
 * The problem and its remedy.
 */
message: Phrase,
};

/**
 * A running timer.
 */
export type TimerFrame = {
/**
 * Its number.
 */
timer: number,
/**
 * Its name.
 */
name: string,
/**
 * The whole time that it runs, on the node's clock.
 */
spanMs: number,
/**
 * When it is due; `None` where the clock stands still.
 */
dueMs: number | null,
};

/**
 * A timer.
 */
export type TimerKind = {
/**
 * One word, as in `timeout n1 election`.
 */
name: string,
/**
 * Its effect when it fires.
 */
text: string,
};

/**
 * Colour families of messages; meaning is always carried by a label too. Append only.
 */
export type Tone = "append" | "vote" | "client" | "control";

/**
 * A schedule, ready to be drawn. A column is a step, or a whole statement of SQL, counted from 1.
 */
export type VersionsView = { titles: Array<string>, keys: Array<string>, steps: Array<DrawnStep>,
/**
 * The columns of the whole branch, so that nothing moves while it plays.
 */
columns: number,
/**
 * The newest version of each row over time; an `open` or `gone` one is not committed.
 */
versions: Array<Stretch>, locks: Array<Stretch>, gauge: Array<Cell>, verdict: ScheduleVerdict,
/**
 * The name of each level, with the verdict on the same interleaving as its note.
 */
levels: Array<Cell>, level: number,
};

/**
 * When and why an invariant became false.
 */
export type ViolationView = {
/**
 * After how many actions.
 */
index: number,
/**
 * When.
 */
atMs: number,
/**
 * Why.
 */
why: string,
/**
 * If `why` ends with the values of variables: its beginning, and those values as the source
 * writes them.
 */
state: [string, string] | null,
/**
 * The source code's own account of the violation, after the blamed nodes unless it begins with one.
 */
account: Array<string>,
};

/**
 * The fewest further steps from one step to the violation.
 */
export type WhyDistance = {
/**
 * The step.
 */
step: number,
/**
 * The length of the shortest failing continuation that was found.
 */
steps: number,
/**
 * True if a search has shown that none is shorter; otherwise `steps` is an upper bound.
 */
isExact: boolean,
};

/**
 * A run that is close to the failing one and avoids the violation.
 */
export type WhyEscape = {
/**
 * The number of steps that it shares with the failing run.
 */
from: number,
/**
 * What is different, in a sentence or two.
 */
summary: Phrase,
/**
 * The whole run as a scenario.
 */
text: string,
};

/**
 * A rise of the curve at one step.
 */
export type WhyJump = {
/**
 * The step.
 */
step: number,
/**
 * The share before it, in per cent.
 */
before: number,
/**
 * The share after it.
 */
after: number,
/**
 * What happens in it.
 */
text: Phrase,
};

/**
 * A rule that was off.
 */
export type WhyMissingRule = {
/**
 * The step at which it would have decided; in a stall, that may be after [`RunReport::length`].
 */
step: number,
/**
 * Its id.
 */
rule: string,
/**
 * Its statement.
 */
text: Phrase,
};

/**
 * What is known about a violation so far.
 */
export type WhyReport = {
/**
 * The id of the invariant or consistency model, or `liveness`.
 */
property: string,
/**
 * The seed of the futures.
 */
seed: number,
/**
 * The present work: `reducing`, `sampling`, `searching` or `done`.
 */
phase: string,
/**
 * The length of the shortest failing run so far.
 */
shortest: number,
/**
 * The given run and, if that is long, its reduction. The first is the one to show first. Empty during
 * the reduction.
 */
runs: Array<WhyRun>,
};

/**
 * The analysis of one run.
 */
export type WhyRun = {
/**
 * False for the run that was given.
 */
isReduced: boolean,
/**
 * The step of the violation.
 */
length: number,
/**
 * Why the property is false there.
 */
reason: Phrase,
/**
 * The result in a sentence or two.
 */
summary: Phrase,
/**
 * The size of the sample: "400 random futures a step".
 */
sample: Phrase,
/**
 * What may happen in a future, and how long it is.
 */
faultModel: Phrase,
/**
 * The steps that were sampled, in order: all of a short run, some of a long one.
 */
curve: Array<WhyShare>,
/**
 * The largest significant rises of the curve, in the order of their steps.
 */
jumps: Array<WhyJump>,
/**
 * The step whose code to read first: that of the headline, if it names one.
 */
suspect: number,
/**
 * The step from which every sampled future fails, if that is before the violation.
 */
noEscapeFrom: number | null,
/**
 * True if random futures almost never fail for most of the run.
 */
isRare: boolean,
/**
 * For such a run, if it is short, the distances that are known so far, in the order of their steps.
 */
distances: Array<WhyDistance>,
/**
 * What may happen in the search for those.
 */
searchModel: Phrase,
/**
 * The rules that were off, each at the step where it would have decided.
 */
missingRules: Array<WhyMissingRule>,
/**
 * The step of the largest jump, by the factor of its rise.
 */
turningStep: number | null,
};

/**
 * The futures of one step.
 */
export type WhyShare = {
/**
 * The step.
 */
step: number,
/**
 * The number of futures that were run.
 */
futures: number,
/**
 * The number of those that end in the violation.
 */
failed: number,
};

/**
 * A text in every language that the page speaks; the reader refuses a chapter that lacks one.
 */
export type Words = {
/**
 * English.
 */
en: string,
/**
 * Simplified Chinese.
 */
zh: string,
};

/**
 * A workload that the protocol can carry.
 */
export type WorkloadView = {
/**
 * Its name.
 */
id: string,
/**
 * A description.
 */
text: string,
};
