// Written from the Rust types by their tests; do not edit.

/**
 * A scenario's title, description and configuration.
 */
export type About = {
/**
 * The protocol's id.
 */
protocol: string,
/**
 * The title of the run.
 */
title: LanguageWords,
/**
 * The description of what the scenario shows.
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
 * The random seed, as a string because it may not fit a JavaScript number.
 */
seed: string,
/**
 * How actions are scheduled after the scenario's own steps: by time, manually or at random.
 */
pace: Pace,
/**
 * The step at which the cursor stands when the scenario is opened.
 */
openAt: number,
/**
 * The network conditions in scenario syntax, such as `delay 10..30 loss 5%`.
 */
network: string,
/**
 * The network conditions as a phrase for display.
 */
networkText: string,
/**
 * The workload that makes clients send requests automatically, in scenario syntax; `None` if there
 * is none.
 */
workload: string | null,
/**
 * All workloads that the protocol supports.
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
 * True if the action leaves the cluster's fingerprint unchanged.
 */
same: boolean,
/**
 * The number of messages sent.
 */
sent: number,
/**
 * The invariants that the action violates.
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
 * The epoch (term, ballot or view) that determines the arrow's colour.
 */
period: number,
/**
 * True if a Byzantine node sent it.
 */
isForged: boolean,
/**
 * True if the message is one that the figure emphasises, false if it is secondary; `None` if the figure
 * treats all messages alike.
 */
isMain: boolean | null,
/**
 * The protocol phase of the message: the cell holds its name, a remark, and in `at` the sort key of the
 * phase.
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
 * The task's instructions. The English text is used if there is no Chinese one.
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
 * All data for drawing the figure "Strong, weak, eventual".
 */
export type Bands = {
/**
 * The script of requests and the partition, encoded as in the page's URL.
 */
script: string,
/**
 * True if the script is the default one, which the figure opens with.
 */
isFirst: boolean, endMs: number, callMsMax: number, partitionMsMin: number, replicas: Array<string>,
/**
 * Each client's name, and the index of the replica that it sends its requests to.
 */
clients: Array<[string, number]>,
/**
 * The names of the register's values. The first is the initial value, written before the figure begins.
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
 * Whether the replicas hold the same value at the end of the figure.
 */
export type BandsEnding = "unchanged" | "converged" | "never" | "masked" | "notYet";

/**
 * An interval in which a replica holds one value. `value` is an index into the figure's list of values.
 */
export type BandsHeld = { value: number, fromMs: number, toMs: number,
};

/**
 * The outcome of one client request. Times are milliseconds since the start of the figure.
 */
export type BandsOperation = {
/**
 * When the client sent the request. This is later than planned if the client was still waiting for an
 * earlier answer, and null if it was still waiting at the end of the figure.
 */
sentMs: number | null, answeredMs: number | null,
/**
 * The value that the request writes or has read, as an index into the figure's list of values.
 */
value: number | null,
/**
 * True if a fault delayed the request. In "Strong, weak, eventual", this means that it took longer than
 * any request of the same script takes without the partition.
 */
waits: boolean,
/**
 * If this is a stale read, the time at which the replica answered. A read is stale if it misses a write
 * that was acknowledged before the read was sent.
 */
staleAtMs: number | null,
/**
 * True for a stale read sent after the partition has healed, by a client that already had a stale read.
 */
isStillStale: boolean,
/**
 * The index of the replica that answered. Only a comparison fills this field and the following ones.
 */
replica: number | null,
/**
 * True if the request was refused or aborted.
 */
isRefusal: boolean, gaveUpMs: number | null,
/**
 * True if the request could not be answered, or not as soon, had the faults not ended.
 */
awaitsEnd: boolean,
};

/**
 * One of the figure's three runs. Times are milliseconds since the start of the figure, and events after its
 * end are left out.
 */
export type BandsPanel = {
/**
 * `strong`, `weak` or `eventual`.
 */
id: string,
/**
 * A share link that opens this run in the playground.
 */
link: string,
/**
 * For each replica, the values that it holds, in time order.
 */
bands: Array<Array<BandsHeld>>,
/**
 * The outcome of each request, in the order of the script.
 */
operations: Array<BandsOperation>,
/**
 * The times at which replicas that differed came to hold the same value.
 */
agreements: Array<number>, ending: BandsEnding,
/**
 * If the replicas differ at the end, the index of one whose value differs from both others.
 */
oddReplica: number | null,
};

/**
 * One replica is cut off from the other two for a while. Its client still reaches it.
 */
export type BandsPartition = { replica: number, fromMs: number, toMs: number,
};

/**
 * A branch of the timeline. A new branch starts when the user rewinds and takes a different action.
 */
export type BranchView = {
/**
 * The id of the branch; the original run is branch 0.
 */
id: number,
/**
 * The id of the branch from which this one forks; `None` for the original run.
 */
parent: number | null,
/**
 * The number of actions that the branch shares with its parent.
 */
at: number,
/**
 * The number of actions on the branch, including those before the fork.
 */
length: number,
/**
 * The simulated time at the end of the branch, in milliseconds.
 */
endMs: number,
};

/**
 * One search with one event budget, which one web worker runs.
 */
export type BudgetLevel = {
/**
 * For each kind of event, the most that a run of this search may contain.
 */
budget: Array<[string, number]>,
/**
 * The search's own seed, if several workers run the same randomised search with different seeds.
 */
seed: number | null,
/**
 * The options of the search, one per line.
 */
request: string,
/**
 * The indices in `SearchPlan::levels` of the searches whose runs this search includes, itself among
 * them.
 */
covers: Array<number>,
};

/**
 * A limitation of a verdict: something that was not checked, or an assumption.
 */
export type Caveat = {
/**
 * A stable, machine-readable identifier; `docs/search-reference.md` lists them.
 */
kind: string,
/**
 * The explanation for the user.
 */
text: Phrase,
/**
 * True if something declared was not checked, so that finding no violation does not count as a pass.
 */
inconclusive: boolean,
};

/**
 * A piece of text with a colour and a state, which shows a log entry, a table row, a step or a member.
 */
export type Cell = {
/**
 * The first index that the cell covers, or the node that it represents.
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
 * The epoch (term, ballot or view) that determines the colour; zero for none.
 */
colour: number,
/**
 * Its state.
 */
state: CellState,
};

/**
 * The state of an element, which is drawn the same way in all parts of a picture.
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
 * Scenario steps that reach the goal from the end of `start`.
 */
solution: string,
};

/**
 * Lessons and challenges about one thing.
 */
export type Chapter = {
/**
 * The chapter's identifier in URLs and in the progress that the page stores.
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
 * Whether an invariant has been violated up to the current step.
 */
export type CheckState = {
/**
 * The invariant's id.
 */
id: string,
/**
 * When and why the invariant was violated; `None` if it has held so far.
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
 * The conditions under which this choice is correct: goals, one per line, that must all hold at the step
 * that answers the question.
 */
when: string,
};

/**
 * A client at the current step.
 */
export type ClientFrame = {
/**
 * The client's name, a letter such as `A`.
 */
name: string,
/**
 * The node to which the client will send its next request.
 */
contact: number,
/**
 * The client's pending operation; `None` if the client is idle.
 */
open: OpenFrame | null,
/**
 * The client's latest operation that was answered or abandoned.
 */
last: LastFrame | null,
};

/**
 * A field whose value changed. `old` is empty if the field was added, and `new` is empty if it was removed.
 */
export type CodeChange = {
/**
 * The field's identifier, which the page passes as `field` to search for the step that changed it.
 */
name: string,
/**
 * The field's name for display.
 */
label: string, old: string, new: string,
};

/**
 * An evaluated condition and its source range. Columns count code points from 1, and the end is exclusive.
 */
export type CodeCondition = { line: number, column: number, endLine: number, endColumn: number, holds: boolean, detail: string | null, rule: CodeRule | null,
};

/**
 * A side effect of a handler: a message, a timer change, a nondeterministic choice or printed text.
 */
export type CodeEffect = { kind: "send" | "broadcast" | "reply" | "redirect"
            | "set-timer" | "stop-timer" | "choice" | "print", text: string,
/**
 * The receiver of a message, the duration of a timer, or the options of a choice.
 */
detail: string | null,
};

/**
 * A field of the acting node, with its value after the step.
 */
export type CodeField = {
/**
 * The field's identifier, which the page passes as `field` to search for the step that changed it.
 */
name: string,
/**
 * The field's name for display.
 */
label: string, value: string,
};

/**
 * The executed line to highlight: an index into `traces`, and an index into that trace's `lines`.
 */
export type CodeFocus = { trace: number, position: number,
};

/**
 * A function of the source code.
 */
export type CodeFunction = { name: string, line: number, endLine: number,
};

/**
 * One execution of a source line, with its variables, conditions and effects.
 */
export type CodeLine = { line: number, endLine: number, depth: number, skipped: number, kind: "def" | "branch" | "loop" | "assert" | "return" | "statement", taken: boolean | null, value: string | null, variables: Array<Field>, witnesses: Array<Field>, conditions: Array<CodeCondition>, calls: Array<number>, rules: Array<CodeRule>, changes: Array<CodeChange>, effects: Array<CodeEffect>, error: string | null,
};

/**
 * A protocol rule that the code consulted, and whether the rule was switched on.
 */
export type CodeRule = { id: string, on: boolean,
};

/**
 * The result of searching the run for a step that executes a given line or changes a given field.
 */
export type CodeSearch = "found" | "not-found" | "limit" | "no-code";

/**
 * A token for syntax highlighting. Columns count code points from 1, and the end is exclusive.
 */
export type CodeToken = { kind: "keyword" | "string" | "comment", line: number, column: number, endColumn: number,
};

/**
 * The execution trace of one call of a handler, an invariant or a liveness property.
 */
export type CodeTrace = { kind: "handler" | "invariant", node: number | null, name: string, lines: Array<CodeLine>, isAbridged: boolean,
};

/**
 * The debugger's view of one step: the code that ran, and its effects.
 */
export type CodeView = { step: number, search: CodeSearch | null,
/**
 * The number of steps that were searched.
 */
searched: number,
/**
 * The model's source code; `None` for a protocol implemented in Rust, which has no traces either.
 */
source: string | null, functions: Array<CodeFunction>,
/**
 * The tokens for syntax highlighting; empty unless the query sets `tokens`.
 */
tokens: Array<CodeToken>,
/**
 * The traces of the handlers that ran, followed by those of the properties violated at this step.
 */
traces: Array<CodeTrace>, focus: CodeFocus | null,
/**
 * The node that acted.
 */
node: number | null, rules: Array<CodeRule>, changes: Array<CodeChange>, fields: Array<CodeField>, effects: Array<CodeEffect>,
};

/**
 * A command that an operator can give to one node, with another node as its argument.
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
 * A found run in all its output formats: as a scenario, as text, as a link and as a list of actions.
 */
export type Counterexample = {
/**
 * The text of the scenario.
 */
text: string,
/**
 * The scenario, encoded as a shareable link.
 */
link: string,
/**
 * The actions of the run, each as a line of the scenario.
 */
lines: Array<Phrase>,
};

/**
 * The current position in the timeline.
 */
export type CursorView = {
/**
 * The id of the current branch.
 */
branch: number,
/**
 * The number of actions applied.
 */
index: number,
/**
 * The total number of actions on the current branch.
 */
length: number,
/**
 * The playback time in simulated milliseconds, which may lie between two actions.
 */
nowMs: number,
/**
 * The number of branches.
 */
branches: number,
};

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
 * The actions, choices, printed output and ghost variables of a Python model at the current step.
 */
export type DesignView = {
/**
 * The declared role of each node; an empty string for a node without one.
 */
roles: Array<string>,
/**
 * The enabled actions, each as a node and the index of a command.
 */
actions: Array<[number, number]>,
/**
 * The values that `choose` returned during the last step.
 */
chosen: Array<string>,
/**
 * The lines printed by recent steps as pairs of step and text, oldest first.
 */
printed: Array<[number, string]>,
/**
 * The ghost variables, which record history for the checker and belong to no node.
 */
ghost: Array<Field>,
/**
 * The nodes responsible for the violation in the last step; empty if that step violated nothing.
 */
blamed: Array<number>,
/**
 * For each node, the next undecided `choose` in its first `on_start`. Empty once the run has started.
 */
initial: Array<OpenChoice>,
};

export type DrawnStep = { transaction: number, kind: StepKind, key: number | null, text: string,
/**
 * The transaction that wrote the version which this step reads or writes.
 */
writer: number,
/**
 * True if this step reads a version that is older than the row's newest.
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
 * An `expect` line of the scenario, with its result.
 */
export type ExpectationView = {
/**
 * The step at which the expectation is checked.
 */
index: number,
/**
 * The expectation in scenario syntax.
 */
text: string,
/**
 * True if the expectation is met; `None` if the cursor has not reached it or it is not checked yet.
 */
ok: boolean | null,
/**
 * If the expectation is not met, a description of the actual state.
 */
why: string | null,
};

/**
 * The progress of an exploration, as plain data.
 */
export type ExplorationView = {
/**
 * The status of the search, as [`Progress::word`] names it.
 */
progress: string,
/**
 * The number of distinct states.
 */
distinct: number,
/**
 * The number of generated states, counting repeated ones.
 */
generated: number,
/**
 * The depth of the search: the number of states on the longest of the shortest runs to each state.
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
 * The numbers of pruned transitions for each reason, in the order of the fields of
 * [`Pruned`](crate::explore::Pruned).
 */
pruned: Array<number>,
/**
 * The expected number of states missed because two share a fingerprint, times a million.
 */
collisionsMillionths: number,
/**
 * The budget of the search, as text.
 */
budget: string,
/**
 * The name of the search strategy.
 */
search: string,
/**
 * The number of distinct client histories that were checked for consistency, and the number of those
 * that stayed undecided.
 */
judged: [number, number],
/**
 * The stable name of the violated property, if any.
 */
property: string | null,
/**
 * The explanation of the violation, or a statement that the goal was reached. Absent if nothing was
 * found.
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
 * The inequality that a protocol's safety depends on, evaluated for a cluster.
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
 * What follows from the formula being true, or from it being false.
 */
meaning: string,
/**
 * The quorums in the formula, by name and size. They are drawn with the smallest possible overlap, which
 * shows the nodes that carry information from one quorum to the other.
 */
quorums: Array<Quorum>,
/**
 * The number of nodes from which those quorums are taken; zero without quorums.
 */
voters: number,
};

/**
 * A handler of a user-defined protocol, and how often it ran.
 */
export type HandlerReport = {
/**
 * The name of its function.
 */
name: string,
/**
 * The source line on which the handler's function begins.
 */
line: number,
/**
 * The number of transitions in which it ran. An action counts where it had an effect.
 */
count: number,
};

/**
 * The files of a folder that together hold one recorded history.
 */
export type HistoryFiles = {
/**
 * The name under which the page shows the history: a path, or a pattern for several files.
 */
name: string,
/**
 * The indices of the files in the given list of paths, in the order in which to read them.
 */
indices: Array<number>,
/**
 * The text to append to each file when the files are concatenated.
 */
separator: string,
/**
 * Messages that tell the user which test runs and files of the folder are not checked.
 */
omitted: Array<Phrase>,
};

/**
 * A known counterexample: a protocol rule, and the search that finds a violation when the rule is off.
 */
export type Hunt = {
/**
 * The protocol's stable name.
 */
protocol: string,
/**
 * The name of the rule that is switched off, or the counterexample's own name if it is found with all
 * rules on.
 */
rule: string,
/**
 * True if the search takes so long that the ordinary tests skip it.
 */
isLarger: boolean,
/**
 * The text of the scenario from which the search starts. It disables the rule under test, if any.
 */
text: string,
/**
 * The search options, one for each element.
 */
request: Array<string>,
/**
 * The violated property; `None` if the search reaches its goals instead.
 */
property: string | null,
/**
 * The number of actions in the counterexample. If the search is a random walk, this is an upper bound.
 */
length: number,
};

/**
 * A node's state before and after the last action, for the inspector.
 */
export type Inspection = {
/**
 * The node's state at the current step.
 */
now: NodeView,
/**
 * The node's state at the previous step; `None` at step 0.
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
 * Where the invariant is stated in the literature.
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
 * The item's identifier in URLs and in the progress that the page stores.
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
 * A search that is known to find a counterexample when a certain protocol rule is disabled.
 */
export type KnownCounterexample = {
/**
 * The entry in the built-in table of known counterexamples.
 */
entry: Hunt,
/**
 * The values of the search form that reproduce this search.
 */
form: SearchForm,
/**
 * The scenario's lines after the `protocol` line, with all `without` lines merged into one.
 */
header: Array<string>,
/**
 * The values of the search's `goal` options.
 */
goals: Array<string>,
/**
 * The client operations and other actions that the search may try; empty for the defaults.
 */
offers: Array<string>,
};

/**
 * The description of a message in flight.
 */
export type LabelView = {
/**
 * A label of a few characters, to draw beside the message.
 */
short: string,
/**
 * All fields of the message, with their values.
 */
fields: Array<Field>,
/**
 * The name of the message's type, such as `RequestVote`.
 */
kind: string,
/**
 * The term, ballot, view or version that the message refers to; zero if it refers to none.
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
 * The id of the message whose arrow ends at this step.
 */
taken: number | null,
/**
 * True if the message `taken` is lost rather than delivered.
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
 * The mark's text and state. The state `Missing` ends a span.
 */
cell: Cell,
/**
 * Numeric data whose meaning depends on `kind`.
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
 * The number of steps, starting at `first`, that the caller already has.
 */
known: number,
/**
 * The event for step `first`, if the caller has that step only as a later step of the diagram's previous
 * page.
 */
opening: LaneEvent | null,
/**
 * The steps after the `known` ones. The diagram's first step holds the messages in flight and the state
 * at that step.
 */
events: Array<LaneEvent>,
/**
 * The steps at which the loop of a liveness counterexample begins and ends.
 */
cycle: [number, number] | null,
};

/**
 * A text in English and Chinese. Either version may be missing.
 */
export type LanguageWords = {
/**
 * The English text.
 */
en: string | null,
/**
 * The text in Simplified Chinese.
 */
zh: string | null,
};

/**
 * The loop of a liveness counterexample on the current branch.
 */
export type Lasso = {
/**
 * The step at which the loop begins.
 */
start: number,
/**
 * The step at which the state is the same as at `start` again. Equal to `start` if the run ends in a
 * state with no possible action.
 */
end: number,
/**
 * The function name of the violated liveness property; empty if none is violated.
 */
property: string,
/**
 * The docstring of the violated property, on one line.
 */
text: string,
/**
 * The nodes at which the property does not hold.
 */
blamed: Array<number>,
};

/**
 * A client operation that was answered or abandoned.
 */
export type LastFrame = {
/**
 * The operation in scenario syntax, such as `put x 1`.
 */
text: string,
/**
 * The operation abbreviated to a few characters.
 */
brief: string,
/**
 * The operation's result; `None` if the client gave up.
 */
outcome: string | null,
};

/**
 * The last action and its effects.
 */
export type LastView = {
/**
 * A one-line description of the action; empty at step 0.
 */
text: string,
/**
 * The node that acted.
 */
touched: number | null,
/**
 * The ids of the protocol rules that affected the action.
 */
applied: Array<string>,
/**
 * The ids of the switched-off rules that would otherwise have affected the action.
 */
missed: Array<string>,
/**
 * Why an operator's command was refused.
 */
refused: string | null,
/**
 * The ids of the messages that the action sent.
 */
sent: Array<number>,
/**
 * The ids of the invariants that the action violated.
 */
violated: Array<string>,
};

/**
 * A lesson: a run with captions that explain it step by step.
 */
export type Lesson = {
/**
 * The shipped scenario that is played.
 */
scenario: string,
/**
 * The lesson's captions, in the order of the run.
 */
steps: Array<Step>,
};

/**
 * One entry of a log.
 */
export type LogCell = {
/**
 * The entry's index in the log.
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
 * True if this node knows that the entry is committed.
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
 * Message, operation, latency and staleness totals of a run up to the current step.
 */
export type MetricsView = {
/**
 * Messages sent, those of clients included.
 */
messages: number,
/**
 * The number of operations that clients have invoked.
 */
called: number,
/**
 * The number of operations that have received a response.
 */
answered: number,
/**
 * The number of message hops from invocation to response, summed over the answered operations.
 */
hops: number,
/**
 * The time from invocation to response in milliseconds, summed over the answered operations.
 */
latencyMs: number,
/**
 * The number of answered reads that could be checked for staleness.
 */
reads: number,
/**
 * The number of reads that missed a write which was acknowledged before the read was invoked.
 */
stale: number,
/**
 * The largest number of writes by which a single read was out of date.
 */
behindMost: number,
};

/**
 * A rule that was switched off during actions that it would otherwise have affected.
 */
export type MissedView = {
/**
 * The id of the rule.
 */
rule: string,
/**
 * The number of actions that the rule would have affected.
 */
count: number,
/**
 * The 1-based numbers of the last few actions that the rule would have affected, in ascending order.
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
 * A node's log entry or value with the highest term, ballot or view.
 */
export type Newest = {
/**
 * The text of the entry or value; empty if the value is missing.
 */
text: string,
/**
 * The term, ballot or view in which the entry or value was created.
 */
period: number,
};

/**
 * The action that playback will apply next.
 */
export type NextView = {
/**
 * The simulated time of the action, in milliseconds.
 */
atMs: number,
/**
 * A one-line description of the action, the same as [`LastView::text`] after it is applied.
 */
text: string,
/**
 * The id of the delivered message; `None` unless the action is a delivery.
 */
message: number | null,
/**
 * The node whose timer fires; `None` unless the action is a timeout.
 */
node: number | null,
};

/**
 * A node at the current step.
 */
export type NodeFrame = {
/**
 * The node's name, such as `n1`.
 */
name: string,
/**
 * Whether the node is up, paused or crashed.
 */
status: Status,
/**
 * True if the node's disk writes are held back, so that they are not durable yet.
 */
diskHeld: boolean,
/**
 * The time on the node's local clock, in milliseconds.
 */
clockMs: number,
/**
 * The rate of the node's clock in thousandths; 1000 is the normal rate.
 */
clockRate: number,
/**
 * The node's running timers.
 */
timers: Array<TimerFrame>,
/**
 * The node's protocol state, such as its role, fields and logs.
 */
view: NodeView,
/**
 * The node's newest value, which is shown when the cluster is so large that nodes are drawn as dots.
 */
newest: Newest | null,
};

/**
 * A node's state, formatted for display.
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
 * The two or three most important facts about the node, short enough to be shown inside it.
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
 * A note: a piece of narration that is attached to a step of the run.
 */
export type NoteView = {
/**
 * The step from which the note is shown.
 */
index: number,
/**
 * The note's English text.
 */
en: string | null,
/**
 * The note's Chinese text.
 */
zh: string | null,
};

/**
 * A call of `choose` whose outcome the user may pick.
 */
export type OpenChoice = {
/**
 * The node that calls `choose`.
 */
node: number,
/**
 * The text of the source line that contains the call.
 */
code: string,
/**
 * The outcomes that must be fixed before this choice: the user's earlier picks, and the results of any
 * `random` calls between them.
 */
earlier: Array<number>,
/**
 * The options as text. If there are many, only the first ones are listed.
 */
options: Array<string>,
/**
 * The total number of options, including those not listed in `options`.
 */
count: number,
};

/**
 * A client operation that has no response yet.
 */
export type OpenFrame = {
/**
 * The operation's id in the run's history.
 */
id: number,
/**
 * The operation in scenario syntax, such as `put x 1`.
 */
text: string,
/**
 * The operation abbreviated to a few characters.
 */
brief: string,
};

/**
 * A kind of operation: its keyword and the names of its arguments, in order. Usage texts such as `put KEY
 * VALUE` are generated from it.
 */
export type OperationKind = {
/**
 * The word in scenarios.
 */
name: string,
/**
 * The names of the arguments after the keyword: `key`, `value`, `amount` and so on.
 */
parts: Array<string>,
};

/**
 * A client operation, with the steps and times of its invocation and response.
 */
export type OperationView = {
/**
 * The client that invoked the operation.
 */
client: number,
/**
 * The operation in scenario syntax, such as `put x 1`.
 */
text: string,
/**
 * The step at which the operation was invoked.
 */
callIndex: number,
/**
 * The simulated time of the invocation, in milliseconds.
 */
callMs: number,
/**
 * The step at which the response arrived; `None` if there is no response.
 */
returnIndex: number | null,
/**
 * The simulated time of the response, in milliseconds; `None` if there is no response.
 */
returnMs: number | null,
/**
 * The operation's result; `None` if there is no response.
 */
outcome: string | null,
/**
 * The step at which the client gave up waiting; `None` if it did not.
 */
gaveUpIndex: number | null,
};

/**
 * The scheduling mode in which a run continues after the scenario's steps.
 */
export type Pace = "by-time" | "by-hand" | "at-random";

/**
 * A phrase with its parts, which the page translates where it shows it.
 */
export type Phrase = string | { english: string };

/**
 * A switched-off rule that would have prevented the violation of an invariant.
 */
export type PreventionView = {
/**
 * The id of the rule.
 */
rule: string,
/**
 * The step at which the rule must be switched on to prevent the violation.
 */
from: number,
/**
 * The 1-based number of the action that the rule would have affected; `None` for a rule that determines
 * which state survives a crash.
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
 * The result of parsing a Python model's source code, for the editor.
 */
export type ProtocolText = {
/**
 * The first error in the source code; `None` if the code can run.
 */
problem: TextProblem | null,
/**
 * The names defined by the source code and by the language, for completion. Empty if there is an error,
 * in which case the editor keeps the names that it had.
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
 * The step at which to ask the question: after any faults and client requests that the user could not
 * foresee.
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
 * The index of the correct answer in `choices`.
 */
right: number,
};

/**
 * The subject of a question.
 */
export type QuizKind = "leader" | "read" | "change";

/**
 * The name and size of a quorum.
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
 * The time from the write's acknowledgement to the start of the read, in milliseconds.
 */
waitMs: number,
/**
 * The number of answered reads.
 */
reads: number,
/**
 * The number of answered reads that missed the write.
 */
stale: number,
};

/**
 * A requirement of a task: one search, and the result that the search must have.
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
 * A rule from the protocol's paper that its correctness proof needs, and that the user can switch off.
 */
export type Rule = {
/**
 * Stable name in scenarios.
 */
id: string,
/**
 * Where the rule is stated in the literature.
 */
source: string,
/**
 * Its text.
 */
text: string,
/**
 * A description of what goes wrong when the rule is switched off.
 */
without: string,
/**
 * The ids of the invariants it protects.
 */
protects: Array<string>,
};

/**
 * Whether a protocol rule is switched on at the current step.
 */
export type RuleState = {
/**
 * The rule's id.
 */
id: string,
/**
 * True if the rule is switched on for the cluster, apart from the nodes in `off_at`.
 */
on: boolean,
/**
 * The individual nodes at which the rule is switched off; empty if `on` is false.
 */
offAt: Array<number>,
};

export type ScheduleVerdict = {
/**
 * The verdict in a word or two, such as "lost update"; empty while there is no verdict.
 */
name: string,
/**
 * The anomaly's class in Adya's terminology, such as G1c; empty without a named anomaly.
 */
class: string,
/**
 * The explanation of the verdict, or the caption for `edges`.
 */
why: string,
/**
 * `bad` for an anomaly or an unresolved deadlock, `settled` if the schedule is serializable, and else
 * `open`.
 */
state: CellState,
/**
 * The edges of a dependency cycle or a deadlock. Each cell's `at` is the transaction that the edge
 * leaves.
 */
edges: Array<Cell>,
};

/**
 * The values of the search form. Numbers typed by the user stay strings until the request is parsed.
 */
export type SearchForm = {
/**
 * What to search for: `violation`, `leaders`, `candidates`, `expect`, or `property NAME`.
 */
goal: string,
/**
 * The goals to search for if `goal` is `expect`, one per line.
 */
goalText: string,
/**
 * For each kind of event, such as crashes or timeouts, the most that a run may contain.
 */
budget: Array<[string, number]>,
/**
 * The client operations and other actions that the search may try, one per line.
 */
offers: string,
/**
 * The timers that never fire.
 */
silent: Array<string>,
/**
 * The names of the state-space reductions that are disabled.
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
 * How much time a wait action lets pass, in milliseconds.
 */
waitMs: string,
/**
 * The name of the search strategy, such as `depth`, `random` or `swarm`.
 */
search: string,
/**
 * The seed of a randomised strategy.
 */
seed: string,
/**
 * The maximum number of states that each search visits.
 */
states: string,
/**
 * The maximum number of actions in a run; empty for no limit.
 */
depth: string,
};

/**
 * The available options of a search, and their defaults.
 */
export type SearchOptions = {
/**
 * Each kind of event, with its count in the default budget.
 */
budget: Array<[string, number]>,
/**
 * The operations that clients may call by default.
 */
offers: Array<string>,
/**
 * The names of the timers that can be kept from firing, in the order of the protocol's descriptor.
 */
timers: Array<string>,
/**
 * The default length of a wait, in milliseconds.
 */
waitMs: number,
/**
 * The default seed of random walks.
 */
seed: number,
/**
 * The default limit on distinct states.
 */
states: number,
/**
 * The names of the search strategies; the first is the default.
 */
searches: [string, string, string, string, string, string],
/**
 * The names of the properties that can be checked in every state; the first is the default.
 */
properties: Array<string>,
/**
 * The names of the state-space reductions that can be switched off.
 */
reductions: Array<string>,
};

/**
 * The searches to run for a filled search form.
 */
export type SearchPlan = {
/**
 * The searches, smallest budget first.
 */
levels: Array<BudgetLevel>,
/**
 * The names of the state-space reductions that the form disables.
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
 * The assumptions of the search, as sentences for the user.
 */
assumptions: Array<Phrase>,
/**
 * What the search did not try, as sentences for the user.
 */
notTried: Array<Phrase>,
/**
 * The kinds of event in the budget, each with its number.
 */
budget: Array<[string, number]>,
/**
 * The kinds of event that apply to the protocol but have a budget of zero.
 */
absentKinds: Array<string>,
/**
 * The sentences of `assumptions` and `not_tried` that restate `budget` and `absent_kinds`, so that a
 * caller that displays the budget in another way can omit them.
 */
budgetSentences: Array<Phrase>,
/**
 * The handlers of a user-defined protocol, sorted by source line.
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
 * An error that a session returns to the page.
 */
export type SessionError = {
/**
 * The category: `text`, `link`, `refused`, `bound` or `edit`; `protocol` or `part` if code must be
 * fetched first; `module` if a file must first be passed to `addModule`.
 */
kind: string,
/**
 * A stable identifier of the cause, by which the page can look up a translation.
 */
code: string,
/**
 * One sentence that says what is wrong, where, and what was expected.
 */
message: string,
/**
 * The 1-based line of the error in the scenario or source code; `None` if the error has no location.
 */
line: number | null,
/**
 * The 1-based column of the error; `None` if the error has no location.
 */
column: number | null,
/**
 * If a link fails to open and contains an SQL script, that script, so that the editor can still show it.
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
 * The value of one protocol setting.
 */
export type SettingValue = {
/**
 * The id of the setting.
 */
id: string,
/**
 * The setting's value in scenario syntax.
 */
value: string,
};

/**
 * The network and workload settings of a run, formatted for the fields of the settings panel.
 */
export type Setup = {
/**
 * The shortest delay of a message, in milliseconds.
 */
delayLow: string,
/**
 * The longest delay of a message, in milliseconds.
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
 * The shortest pause of a client between two operations, in milliseconds.
 */
restLow: string,
/**
 * The longest pause of a client between two operations, in milliseconds.
 */
restHigh: string,
};

/**
 * The outline with which a node's role is drawn. Append only.
 */
export type Shape = "plain" | "double" | "dashed" | "dotted";

/**
 * The status of a node.
 */
export type Status = "up" | "paused" | "down";

/**
 * One caption of a lesson, and the point in the run that it describes.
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
 * The question that is asked at the lesson's previous step and answered at this one.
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
 * The number, counted from one, of the first later step that depends on this step; `None` if only the
 * final state does.
 */
neededBy: number | null,
/**
 * True if the step `needed_by` is impossible without this step, false if it only has a different effect.
 */
enables: boolean,
};

/**
 * The lifetime of one version of a row, or of one lock, as a range of columns. `to` is `None` while it
 * lasts.
 */
export type Stretch = { transaction: number, key: number, text: string, from: number, to: number | null, state: CellState,
};

/**
 * The latency and staleness measurements, collected over all seeds.
 */
export type Survey = {
/**
 * The latencies of the acknowledged writes in milliseconds, sorted.
 */
writesMs: Array<number>,
/**
 * The latencies in milliseconds of the answered reads that began right after the write, sorted.
 */
readsMs: Array<number>,
/**
 * The counts of reads and stale reads, for each delay after the write's acknowledgement.
 */
staleness: Array<ReadsAfter>,
};

/**
 * The content of an item.
 */
export type Task = { "lesson": Lesson } | { "challenge": Challenge } | { "exercise": Exercise };

/**
 * The information that an editor takes from the `#:` lines of a task's source code.
 */
export type TaskMarks = {
/**
 * True if the source code is a task, or what is left of one.
 */
isTask: boolean,
/**
 * The checksum, which only the students' version has. It identifies the task.
 */
checksum: string | null,
/**
 * The start and the end of the text between each `#: solution` or `#: answer` and its `#: end`, without
 * the last line break. They count UTF-16 units, as JavaScript's strings do.
 */
gaps: Array<[number, number]>,
};

/**
 * An error at a position in source code.
 */
export type TextProblem = {
/**
 * The 1-based line of the error.
 */
line: number,
/**
 * The 1-based column of the error.
 */
column: number,
/**
 * A description of the error and how to fix it.
 */
message: Phrase,
};

/**
 * A running timer.
 */
export type TimerFrame = {
/**
 * The timer's index in the protocol's list of timers.
 */
timer: number,
/**
 * The timer's name, such as `election`.
 */
name: string,
/**
 * The timer's full duration, in milliseconds of the node's local clock.
 */
spanMs: number,
/**
 * The simulated time at which the timer fires, in milliseconds; `None` if the node's clock is
 * stopped.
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
 * A schedule of transactions, ready to be drawn. Each column is one step, or one whole SQL statement.
 * Columns are numbered from 1.
 */
export type VersionsView = { titles: Array<string>, keys: Array<string>, steps: Array<DrawnStep>,
/**
 * The number of columns at the end of the branch, so that the layout stays fixed during playback.
 */
columns: number,
/**
 * The newest version of each row over time. A version in the state `open` or `gone` is uncommitted.
 */
versions: Array<Stretch>, locks: Array<Stretch>, gauge: Array<Cell>, verdict: ScheduleVerdict,
/**
 * One cell per isolation level shown: its name, and as the note the verdict on this interleaving there.
 */
levels: Array<Cell>, level: number,
};

/**
 * When and why an invariant became false.
 */
export type ViolationView = {
/**
 * The step at which the invariant became false.
 */
index: number,
/**
 * The simulated time of the violation, in milliseconds.
 */
atMs: number,
/**
 * The explanation of the violation.
 */
why: string,
/**
 * If `why` ends with a list of variable values: the text before that list, and the list as a string.
 */
state: [string, string] | null,
/**
 * If `why` ends with the model's own explanation of the failure: that explanation, preceded by the
 * responsible nodes if `why` names them separately. Otherwise empty.
 */
account: Array<string>,
};

/**
 * The smallest number of further steps that lead from one step of the run to the violation.
 */
export type WhyDistance = {
/**
 * The step from which the distance is measured.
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
 * The number of initial steps that this run shares with the failing run.
 */
from: number,
/**
 * How this run differs from the failing run, in a sentence or two.
 */
summary: Phrase,
/**
 * The whole run as the text of a scenario.
 */
text: string,
};

/**
 * A step at which the chance of failure rises significantly.
 */
export type WhyJump = {
/**
 * The step that raises the chance of failure.
 */
step: number,
/**
 * The percentage of random continuations that fail from just before the step.
 */
before: number,
/**
 * The percentage of random continuations that fail from just after the step.
 */
after: number,
/**
 * A description of what happens in the step.
 */
text: Phrase,
};

/**
 * A protocol rule that was switched off in the failing run.
 */
export type WhyMissingRule = {
/**
 * The step at which the rule would have applied. For a liveness violation, that may be after
 * [`RunReport::length`].
 */
step: number,
/**
 * The rule's id.
 */
rule: string,
/**
 * The sentence that states the rule.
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
 * The seed from which the random continuations are derived.
 */
seed: number,
/**
 * The current phase of the analysis: `reducing`, `sampling`, `searching` or `done`.
 */
phase: string,
/**
 * The number of steps of the shortest failing run found so far.
 */
shortest: number,
/**
 * The original run and, if that is long, its reduced version, in the order in which to show them. Empty
 * during the reduction.
 */
runs: Array<WhyRun>,
};

/**
 * The analysis of one run.
 */
export type WhyRun = {
/**
 * True for the reduced run, and false for the original.
 */
isReduced: boolean,
/**
 * The step at which the property is violated, which is the length of the analysed run.
 */
length: number,
/**
 * Why the property is false at the step of the violation.
 */
reason: Phrase,
/**
 * The headline of the explanation, in a sentence or two.
 */
summary: Phrase,
/**
 * The sample size in words, such as "400 random futures a step".
 */
sample: Phrase,
/**
 * A description of what may happen in a random continuation, and of how long one is.
 */
faultModel: Phrase,
/**
 * How many random continuations fail from each sampled step, in step order. All steps of a short run are
 * sampled, and some of a long one.
 */
curve: Array<WhyShare>,
/**
 * The steps at which the chance of failure rises most, in step order.
 */
jumps: Array<WhyJump>,
/**
 * The step whose code the user should read first. It is the step in the headline, if that names one.
 */
suspect: number,
/**
 * The step from which all sampled continuations fail; `None` unless that is before the violation.
 */
noEscapeFrom: number | null,
/**
 * True if random continuations almost never fail from most steps of the run.
 */
isRare: boolean,
/**
 * The smallest number of further steps to the violation, for each step measured so far, in step order.
 * Empty unless the run is short and `is_rare` is true.
 */
distances: Array<WhyDistance>,
/**
 * A description of the events that the search for `distances` may take.
 */
searchModel: Phrase,
/**
 * The protocol rules that were switched off, each with the step at which it would have applied.
 */
missingRules: Array<WhyMissingRule>,
/**
 * The step at which the chance of failure rises by the largest factor; `None` without a significant
 * rise.
 */
turningStep: number | null,
};

/**
 * How many random continuations from one step end in the violation.
 */
export type WhyShare = {
/**
 * The step after which the continuations start.
 */
step: number,
/**
 * The number of random continuations that were run.
 */
futures: number,
/**
 * The number of continuations that ended in the violation.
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
 * A client workload that the protocol supports.
 */
export type WorkloadView = {
/**
 * The workload's name in scenario syntax.
 */
id: string,
/**
 * A description of the workload for the user.
 */
text: string,
};
