/* tslint:disable */
/* eslint-disable */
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


// Written from the Rust types by their tests; do not edit.

/**
 * A transaction anomaly, prepared for display.
 */
export type AnomalyView = {
    /**
     * The anomaly's name, such as `G-single`.
     */
    name: Phrase,
    /**
     * A more specific name for the anomaly, such as `write skew`, if it has one.
     */
    also: string | null,
    /**
     * The names of the isolation levels that the anomaly violates.
     */
    excludes: Array<string>,
    /**
     * The dependency cycle: each transaction must precede the next, and the last the first. Empty if
     * the anomaly is not a cycle.
     */
    circle: Array<DependencyView>,
    /**
     * The number of dependencies omitted from a long cycle, just before its last entry.
     */
    more: number,
};

/**
 * A dependency cycle, rendered as HTML.
 */
export type CycleView = {
    /**
     * The HTML; empty if the anomaly has no cycle.
     */
    markup: string,
    /**
     * The translatable strings in the markup. Each is the content of an element with the attribute
     * `data-say`.
     */
    texts: Array<Phrase>,
};

/**
 * A transaction on a dependency cycle, and the reason why it must precede the next one.
 */
export type DependencyView = {
    /**
     * The transaction's index in the history.
     */
    place: number,
    /**
     * The client's name.
     */
    client: string,
    /**
     * A description of the transaction's steps and results.
     */
    text: string,
    /**
     * The line of the file on which the transaction is called.
     */
    line: number,
    /**
     * The reason why this transaction must precede the next one in the cycle.
     */
    why: Phrase,
    /**
     * The kind of the dependency that leads to the next transaction, such as `anti-dependency`.
     */
    kind: string,
};

/**
 * The labelled bar that represents one operation on the timeline.
 */
export type DrawnBar = {
    /**
     * The operation's index in the history.
     */
    place: number,
    /**
     * The row of the operation's client, counted from the top.
     */
    lane: number,
    /**
     * The x coordinate of the bar's left end, in pixels.
     */
    from: number,
    /**
     * The x coordinate of the bar's right end, in pixels.
     */
    to: number,
    /**
     * The x coordinate of the operation's linearization point, if it has one, in tenths of a pixel.
     */
    point: number | null,
    /**
     * The operation's position in the order that the checker found, starting at 1.
     */
    number: number | null,
    /**
     * The operation's description, shortened to fit on the bar.
     */
    label: string,
    /**
     * A longer description of the operation and its result.
     */
    text: string,
    /**
     * The line of the file on which the operation is called.
     */
    line: number,
    /**
     * True if the operation never returned.
     */
    open: boolean,
    /**
     * True if the operation is among those that prove the violation.
     */
    culprit: boolean,
};

/**
 * The format, type and size of a history.
 */
export type Facts = {
    /**
     * The identifier of the file's format, such as `edn`.
     */
    format: string,
    /**
     * The name of the object type or workload, such as `register`.
     */
    object: string,
    /**
     * The number of operations.
     */
    operations: number,
    /**
     * The number of clients.
     */
    clients: number,
    /**
     * The ids of the models to be checked, in order.
     */
    models: Array<string>,
};

/**
 * A summary of a history file and of the verdict on one model.
 */
export type JudgedFile = {
    /**
     * The identifier of the file's format, such as `edn`.
     */
    format: string,
    /**
     * The name of the object type or workload, such as `register`.
     */
    object: string,
    /**
     * The number of operations.
     */
    operations: number,
    /**
     * The number of clients.
     */
    clients: number,
    /**
     * Whether the model holds; `None` if the check was inconclusive.
     */
    holds: boolean | null,
    /**
     * The explanation of a violation or of an inconclusive check; empty if the model holds.
     */
    why: string,
    /**
     * The line numbers of the operations that together prove a violation.
     */
    culprits: Array<number>,
};

/**
 * The operations that a picture leaves out.
 */
export type Left = { "kind": "nothing" } | { "kind": "other-keys" } & { key: string } | { "kind": "far",
/**
 * The position of the first operation of the drawn stretch, starting at 1.
 */
from: number,
/**
 * The total number of operations, drawn or not.
 */
of: number,
};

/**
 * A level of isolation with the verdict on it.
 */
export type LevelView = {
    /**
     * The isolation level's name, such as `read-committed`.
     */
    id: string,
    /**
     * The names of the weaker levels that this level implies.
     */
    implies: Array<string>,
    /**
     * The verdict on this level, with its list of orders left empty.
     */
    verdict: VerdictView,
};

/**
 * A consistency model, prepared for display.
 */
export type ModelView = {
    /**
     * The model's identifier, such as `read-your-writes`.
     */
    id: string,
    /**
     * The model's display name.
     */
    title: string,
    /**
     * The model's definition, in one sentence.
     */
    definition: string,
    /**
     * The publication that defines the model.
     */
    source: string,
    /**
     * The availability that the model permits during a network partition: `none`, `sticky` or `total`.
     */
    availability: string,
};

/**
 * All consistency models, and the implications between them.
 */
export type Models = {
    /**
     * The description of each consistency model.
     */
    models: Array<ModelView>,
    /**
     * The direct implications, as pairs of model ids: the first implies the second.
     */
    implications: Array<[string, string]>,
};

/**
 * A sequence of operations that explains their results, prepared for display.
 */
export type OrderView = {
    /**
     * The client that sees this order; `None` if the order is common to all.
     */
    client: string | null,
    /**
     * The number of the client's session that sees this order; 0 if the order is common to all.
     */
    session: number,
    /**
     * The operations in order, as indices into the history.
     */
    places: Array<number>,
};

/**
 * The counts of a history's outcomes, and a miniature timeline of all its operations.
 */
export type Overview = {
    /**
     * The number of operations that returned with a result.
     */
    succeeded: number,
    /**
     * The number of operations that failed.
     */
    failed: number,
    /**
     * The number of operations whose outcome is unknown.
     */
    unknown: number,
    /**
     * An SVG with a row for each client and a stroke for each operation, with classes and without styles.
     */
    strip: string,
    /**
     * The markup of a timeline of only the operations that prove the violation. Empty if there are
     * none or too many, or if they are the whole history.
     */
    culprits: string,
};

/**
 * A phrase with its parts, which the page translates where it shows it.
 */
export type Phrase = string | { english: string };

/**
 * A history's timeline as serialisable data. Lengths are in pixels.
 */
export type PictureView = {
    /**
     * The client name of each row, from the top.
     */
    lanes: Array<string>,
    /**
     * The timeline's total width, in pixels.
     */
    width: number,
    /**
     * One bar for each operation drawn.
     */
    bars: Array<DrawnBar>,
    /**
     * The operations that are not drawn.
     */
    left: Left,
};

/**
 * The verdicts on several consistency models or isolation levels, taken together. Each is named by its id.
 */
export type Ranking = {
    /**
     * The models that were ranked, each before those that it implies.
     */
    ids: Array<string>,
    /**
     * The models that hold, without those that another of them implies.
     */
    strongest: Array<string>,
    /**
     * The violated models, without those that imply another of them.
     */
    weakest: Array<string>,
    /**
     * The models that no verdict settles. Of those that do not apply, only the first of `ids` is listed.
     */
    undecided: Array<string>,
    /**
     * The violated model that a summary should name, if any is violated.
     */
    broken: string | null,
};

/**
 * The progress of checking a history against a list of models.
 */
export type Standing = {
    /**
     * The number of models that have a verdict.
     */
    judged: number,
    /**
     * The total number of models to check.
     */
    of: number,
    /**
     * The id of the model that is being checked, or that has just got its verdict.
     */
    model: string | null,
    /**
     * The number of the current model's subproblems (keys or sessions) checked so far.
     */
    done: number,
    /**
     * The total number of the current model's subproblems (keys or sessions).
     */
    parts: number,
    /**
     * The number of partial orders that the search has tried in the current subproblem.
     */
    tried: number,
    /**
     * The current model's verdict, if its check has just finished.
     */
    verdict: VerdictView | null,
};

/**
 * An operation, prepared for display.
 */
export type Told = {
    /**
     * The operation's index in the history.
     */
    place: number,
    /**
     * The client's name.
     */
    client: string,
    /**
     * A description of the operation and its result.
     */
    text: string,
    /**
     * The line of the file on which the operation is called.
     */
    line: number,
};

/**
 * A verdict, prepared for display.
 */
export type VerdictView = {
    /**
     * The outcome: `holds`, `violated`, `gave-up` or `not-applicable`.
     */
    state: string,
    /**
     * The explanation of a violation or an inconclusive check. For a pass, remarks on input that was
     * not checked.
     */
    why: Phrase,
    /**
     * The operations that together prove the violation, in call order.
     */
    culprits: Array<Told>,
    /**
     * The number of operations omitted from `culprits` because the list was too long.
     */
    more: number,
    /**
     * The index of the operation at whose return the violation shows.
     */
    at: number | null,
    /**
     * For a pass, the order that explains all results, or one order per session. For a violation, the
     * longest legal prefix.
     */
    orders: Array<OrderView>,
    /**
     * The number of orders omitted from `orders` to limit its size.
     */
    more_orders: number,
    /**
     * The number of partial orders that the search tried.
     */
    tried: number,
    /**
     * The transaction anomaly behind the violation, if the dependency graph showed one.
     */
    anomaly: AnomalyView | null,
};


export type Conclusion = {
    verdict: "holds" | "violated" | "inconclusive";
    summary: Phrase;
    checked: number;
    reasons: { kind: string; text: Phrase }[];
    omitted?: { kind: string; text: Phrase }[];
};


/**
 * A state-space search for a run that violates a property or reaches a goal. See [`Exploration`].
 */
export class Explorer {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Expands about `states` more states, and returns a keyword that says whether and how the search ended.
     */
    advance(states: number): string;
    /**
     * The assumptions of the run that was found or, if none was found, what the search did not check.
     */
    caveats(): Caveat[];
    /**
     * The verdict with its reasons, as the field `conclusion` of the command line's JSON. With `is_goal`,
     * the verdict on a task's requirement, as for `grade`.
     */
    conclusion(is_goal?: boolean | null): Conclusion;
    /**
     * The run that the search found; null if it found nothing. If both `title` and `note` are given, the run
     * gets that title and that closing note. They count as Chinese if `language` is `zh`, else as English.
     */
    counterexample(language?: string | null, title?: string | null, note?: string | null): Counterexample | null;
    /**
     * A share link to a run that ends in a dead-end state, if the search has found one.
     */
    deadEndLink(): string | undefined;
    /**
     * Why `grade` is undecided although the search is complete.
     */
    doubt(is_goal: boolean): string | undefined;
    /**
     * Starts a search from the state after a scenario's last step. `request` has one option per line.
     */
    static fromText(text: string, request: string): Explorer;
    /**
     * Grades a task's requirement by this finished search. `is_goal` is true for a state that must be
     * reachable, and false for a property that must always hold.
     */
    grade(is_goal: boolean): "met" | "failed" | "undecided";
    /**
     * True if the protocol makes random choices. The report says whether all outcomes were tried.
     */
    isRandomised(): boolean;
    /**
     * The verdict on each property, the search's assumptions, and its coverage of the source code.
     */
    report(): SearchReport | null;
    /**
     * The progress so far.
     */
    view(): ExplorationView;
}

/**
 * An incremental check of a history, which keeps the page responsive. See [`report::Judging`].
 */
export class Judging {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Continues the check for about `steps` steps, or until the next verdict.
     */
    advance(steps: number): Standing;
    /**
     * The conclusion so far, as the field `conclusion` of the command line's JSON.
     */
    conclusion(): Conclusion;
    /**
     * The dependency cycle that violates the consistency model or isolation level `model`, as HTML.
     */
    cycle(model: string): CycleView;
    /**
     * Summary information about the parsed history.
     */
    facts(): Facts;
    /**
     * Parses a history. `format` and `object` are detected if absent. `models` lists the consistency models
     * to check, separated by spaces; empty means all. `steps` and `memory_bytes` limit each model's check.
     */
    static fromText(text: string, format: string | null | undefined, object: string | null | undefined, models: string, steps: number, memory_bytes: number): Judging;
    /**
     * Checks a transactional history against all isolation levels at once; empty for other histories.
     */
    levels(): LevelView[];
    /**
     * An overview of the whole history, which marks the operations that violate the model or level `model`.
     */
    overview(model: string): Overview;
    /**
     * The diagram of `picture` as HTML: the clients' names and an SVG, with CSS classes but no styles.
     */
    pictureMarkup(model: string): string;
    /**
     * The data for a diagram of the history, with the verdict for the consistency model `model`.
     */
    picture(model: string): PictureView;
    /**
     * The strongest models or isolation levels that hold so far, and the weakest that are violated.
     */
    ranking(): Ranking;
}

/**
 * An open scenario and its run; see [`Session`]. A step's `index` is the number of actions applied so far.
 */
export class Playground {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * The scenario's title, description and configuration, for display.
     */
    about(): About;
    /**
     * Applies an action now.
     */
    act(action: {type: string, [name: string]: unknown}): void;
    /**
     * Previews the result of an action without applying it. `word` is the action's `type`, as in
     * [`Playground::act`]; `about` is its message, node or client; `timer` is its timer or command. These
     * are separate parameters because a lazily loaded function cannot take a JavaScript object.
     */
    after(word: string, about: number, timer: number, operation?: string | null): After;
    /**
     * Sets whether later calls return messages as translatable phrases (a template with arguments) or as
     * plain English strings. Returns the previous setting.
     */
    static answerInPhrases(as_phrases: boolean): boolean;
    /**
     * True if the current branch has no recorded action after the current step.
     */
    atEnd(): boolean;
    /**
     * As `beginText`, for a link.
     */
    static beginLink(link: string): Playground;
    /**
     * Like `rewritten`, but does not replay the run yet. Call `rewrite` on the result until it returns 1000.
     */
    beginRewriting(source: string): Playground;
    /**
     * Like `fromText`, but does not replay the run yet. Call `replay` until it returns 1000, or call `stop`.
     */
    static beginText(text: string): Playground;
    /**
     * A description of each limit that the run has reached, such as the maximum number of actions.
     */
    bounds(): string[];
    /**
     * Adds the scenario `text`, whose first `from` steps equal those of the current branch, as a new branch,
     * and moves to the step where the two fork.
     */
    branchLike(text: string, from: number): void;
    /**
     * All branches of the run. A branch starts when the user rewinds and takes a different action.
     */
    branches(): BranchView[];
    /**
     * Why an action is impossible now; null where it is possible.
     */
    can(action: {type: string, [name: string]: unknown}): SessionError | null;
    /**
     * What the invariants of this run leave unchecked.
     */
    caveats(): Caveat[];
    /**
     * The scenario's text with one header line, such as `nodes 5`, added or replaced.
     */
    changed(line: string): string;
    /**
     * The search that the code editor's check runs. `cell` is as for `searchForm`.
     */
    checkPlan(cell?: string | null): SearchPlan;
    /**
     * The scenario text from which the code editor's check searches. `off` lists the rules to disable,
     * separated by spaces.
     */
    checkStart(off: string): string;
    /**
     * The invariants and whether they hold.
     */
    checks(): CheckState[];
    /**
     * Fixes the outcome of a node's next undecided nondeterministic choice. With `is_initial`, the choice is
     * one in the node's first `on_start` handler, which runs again.
     */
    choose(node: number, outcome: number, is_initial: boolean): void;
    /**
     * The state of each client at the current step, for display.
     */
    clients(): ClientFrame[];
    /**
     * The source code that the current step executed. `fields` holds `name=value` options, separated by NUL:
     *
     * - `at` opens the view at the step's `handler` or at its `invariant`.
     * - `line` first moves to the next execution of that line after `trace` and `position`, looking no
     *   further than the step `until`.
     * - `field` first moves to the last change of that field of `node`; with `earlier`, to the last change
     *   before the current step.
     * - `playing` skips the liveness check.
     */
    code(fields: string): CodeView;
    /**
     * The current position in the run: its branch and step.
     */
    cursor(): CursorView;
    /**
     * For each node the nodes that it cannot reach.
     */
    cuts(): number[][];
    /**
     * A one-line description of the action that leads from step `index` of a branch to the next step.
     */
    describe(branch: number, index: number): string;
    /**
     * A scenario's text with its title and description set from the form fields `title`, `title.zh`, `about`
     * and `about.zh`.
     */
    static described(text: string, fields: string): string;
    /**
     * The protocol's descriptor, which lists its rules, invariants and settings.
     */
    descriptor(): Descriptor;
    /**
     * The model's enabled actions, and what its handlers have chosen, printed and recorded.
     */
    design(): DesignView;
    /**
     * The actions `from..to` of a branch, as a flat array with nine numbers each; see [`Session::diagram`].
     */
    diagram(branch: number, from: number, to: number): Int32Array;
    /**
     * Describes where the replay differed from the recorded run; undefined if it did not.
     */
    divergence(): string | undefined;
    /**
     * Why the absence of a violation does not show that the invariants hold; undefined if it does.
     */
    doubt(): string | undefined;
    /**
     * Changes the text that a node shows as its `editor`. The caret counts characters, not UTF-16 units.
     */
    edit(node: number, text: string, caret?: number | null): void;
    /**
     * The results of the scenario's `expect` lines. `work` limits the effort; a later call checks the rest.
     */
    expectations(work?: number | null): ExpectationView[];
    /**
     * The first error that the Python model's drawing functions raise at the steps `from..to`, or null.
     */
    figureFailure(from: number, to: number): TextProblem | null;
    /**
     * Like `figureFailure`, but returns the first error on each line of the source code.
     */
    figureFailures(from: number, to: number): TextProblem[];
    /**
     * The hash of the current simulation state, as 16 hexadecimal digits.
     */
    fingerprint(): string;
    /**
     * The formulas on which the protocol's safety rests, with this cluster's numbers filled in.
     */
    formulas(): Formula[];
    /**
     * Applies the next action. Returns false if there is none, or if it cannot be applied.
     */
    forward(): boolean;
    /**
     * Opens the run that a share link encodes.
     */
    static fromLink(link: string): Playground;
    /**
     * Opens a URL query such as `?protocol=raft&nodes=5`; undefined if the query names no protocol.
     */
    static fromQuery(query: string): Playground | undefined;
    /**
     * Opens a scenario's text.
     */
    static fromText(text: string): Playground;
    /**
     * The history of client operations up to the current step, with one JSON value per line.
     */
    history(): string;
    /**
     * A node's state now and before the last action. With `in_words`, Python values are formatted as prose.
     */
    inspect(node: number, in_words?: boolean | null): Inspection | null;
    /**
     * The verdict on the invariants, up to the present step.
     */
    invariantsConclusion(): Conclusion;
    /**
     * The next chunk of actions for the export that `json` returns, skipping the first `from` actions.
     */
    jsonActions(from: number): object[];
    /**
     * Exports the current branch in the JSON format `consensus-playground/run`, including `link` if given.
     * The `actions` array is left empty: fetch it in chunks with `jsonActions`.
     */
    json(link?: string | null): object;
    /**
     * The protocol's known counterexamples, each with the values of the search form that find it.
     */
    knownCounterexamples(): KnownCounterexample[];
    /**
     * The label of the message `id`, which is in flight now or, if `at` is given, at that step of this
     * branch. With `in_words`, Python values are formatted for readers.
     */
    label(id: number, in_words?: boolean | null, at?: number | null): LabelView | null;
    /**
     * The diagram's events for at most `most` steps around the current one. The caller already has `known`
     * steps starting at step `first`, so these are left out.
     */
    lanes(most: number, first: number, known: number): Lanes;
    /**
     * The repeating cycle of a liveness counterexample; null if the run has none.
     */
    lasso(): Lasso | null;
    /**
     * The last action and its effects.
     */
    last(): LastView;
    /**
     * The messages that a Byzantine node can forge now, one per line; undefined for an honest node.
     */
    lies(node: number): string | undefined;
    /**
     * Describes the work or memory limit that keeps the run from continuing; undefined if none does.
     */
    limit(): string | undefined;
    /**
     * A share link to the current branch: all of it if `whole`, otherwise up to the current step.
     */
    link(whole: boolean): string;
    /**
     * The notes of the Mermaid diagram, for a caller that translates them.
     */
    mermaidNotes(): string[];
    /**
     * The current branch as a Mermaid sequence diagram. `notes` has a translation of each result of
     * `mermaidNotes`, separated by NUL.
     */
    mermaid(notes?: string | null): string;
    /**
     * The messages in flight, as a flat array with nine numbers each; see [`Session::messages`].
     */
    messages(): Int32Array;
    /**
     * Measurements of the whole cluster at the current step.
     */
    meters(): Meter[];
    /**
     * The costs and results of the run so far.
     */
    metrics(): MetricsView;
    /**
     * The disabled protocol rules that would have taken effect so far, had they been enabled.
     */
    missed(): MissedView[];
    /**
     * The text of the scenario that the fields of the page's form for a new run describe.
     */
    newRun(fields: string): string;
    /**
     * When the next action would happen, in milliseconds.
     */
    nextMs(): number | undefined;
    /**
     * The next action that is recorded or due; null if there is none.
     */
    next(): NextView | null;
    /**
     * The state of each node at the current step, for display.
     */
    nodes(): NodeFrame[];
    /**
     * The number of disabled rules that an invariant needs, or that were disabled during the run.
     */
    notableRulesOff(): number;
    /**
     * The scenario's explanatory note for the current step, or null.
     */
    note(): NoteView | null;
    /**
     * All explanatory notes of the current branch.
     */
    notes(): NoteView[];
    /**
     * The next nondeterministic choice that an action would have to make; null if there is none, or if the
     * action is impossible. `fields` describes the action, the `outcomes` picked so far, and the node that
     * picks them (`chooser`). The run does not change.
     */
    openChoice(fields: string): OpenChoice | null;
    /**
     * The client operations along a branch.
     */
    operations(branch: number): OperationView[];
    /**
     * The scenario's text without the user's actions.
     */
    originText(): string;
    /**
     * Like `runUntil`, but stops early once it has used the work budget of one animation frame.
     */
    playUntil(ms: number): number;
    /**
     * The disabled rules that, if enabled, would have kept this run from violating `invariant`.
     */
    preventions(invariant: string): PreventionView[];
    /**
     * The protocol's source code; undefined if the protocol is compiled into the simulator.
     */
    program(): string | undefined;
    /**
     * A text's QR code, row by row, with 1 for each dark square; undefined if the text is too long.
     */
    static qrModules(text: string): Uint8Array | undefined;
    /**
     * The run as a URL query such as `?protocol=raft&nodes=5`; undefined if a query cannot express it.
     */
    query(): string | undefined;
    /**
     * A quiz question about what happens next in this run; null if nothing notable happens soon.
     */
    quiz(): Quiz | null;
    /**
     * The first step, from `from` to the current one, at which all `goals` (one per line) hold; null if
     * there is none.
     */
    reached(goals: string, from: number): number | null;
    /**
     * Replays the run as a new branch with `rule` enabled from step `from`, and moves to the branch's start.
     */
    replayWith(rule: string, from: number): void;
    /**
     * Continues the replay for a few milliseconds. Returns the progress in thousandths: 1000 means finished.
     */
    replay(): number;
    /**
     * Like `replay`, for a `Playground` that `before.beginRewriting` returned.
     */
    rewrite(before: Playground): number;
    /**
     * Replays this run with other source code for its protocol. Call `divergence` on the result to learn
     * where the new run differs.
     */
    rewritten(source: string): Playground;
    /**
     * The protocol's rules, and whether each is enabled at the current step.
     */
    rules(): RuleState[];
    /**
     * Plays on until a time in milliseconds; returns how many actions were applied.
     */
    runUntil(ms: number): number;
    /**
     * The default values of the page's search form. If the run comes from a cell of a table of designs,
     * `cell` has that cell's search options.
     */
    searchForm(cell?: string | null): SearchForm;
    /**
     * The search options for this scenario: budgets per kind of event, client operations, and reductions.
     */
    searchOptions(): SearchOptions;
    /**
     * Turns the fields of a `SearchForm` into the searches to run on `workers` web workers. `is_known` is
     * true if the form is that of a known counterexample, which needs only one search.
     */
    searchPlan(fields: string, is_known: boolean, workers: number): SearchPlan;
    /**
     * The scenario text for a search from the run's initial state. The rules that are disabled at the
     * current step stay disabled, and `rule` is disabled too.
     */
    searchStart(rule?: string | null): string;
    /**
     * The scenario text of the run up to the current step, for a search that continues from there.
     */
    searchText(): string;
    /**
     * Moves to the state after the first `index` actions of `branch`.
     */
    seek(branch: number, index: number): void;
    /**
     * Records the actions by which the user changed the run, oldest first. `moments` has two numbers for
     * each: the branch and the step index after the action. Exported text and links then mark where the run
     * departs from the one that its notes describe.
     */
    setInterventions(moments: Uint32Array | number[]): void;
    /**
     * Sets the time, in milliseconds, that playback has reached between the last action and the next.
     */
    setNow(ms: number): void;
    /**
     * Sets the scheduling mode: messages and timers are automatic (`by-time`) or manual (`by-hand`).
     */
    setPace(word: string): void;
    /**
     * Sets the run's English and Chinese titles; either may be empty. Exported text and links include them.
     */
    setTitle(en: string, zh: string): void;
    /**
     * The network and the workload, as the fields of a form.
     */
    setup(): Setup;
    /**
     * For each node, the step at which it records its state for a distributed snapshot, or 0 if it does not.
     * Empty unless the model declares `show(cut = …)`.
     */
    snapshotCut(): Uint32Array;
    /**
     * The status of each node after `index` actions of a branch: 0 up, 1 paused, 2 crashed.
     */
    statuses(branch: number, index: number): Uint8Array;
    /**
     * Abandons a replay that is unfinished, or that threw an error with the code `bound`. The run keeps the
     * actions replayed so far.
     */
    stop(): void;
    /**
     * The current branch of the run, as scenario text.
     */
    text(): string;
    /**
     * The time and a one-line description of each of the actions `from..to` of the current branch.
     */
    transcript(from: number, to: number): string[];
    /**
     * The schedule of transactions that the Python model displays, with the history checker's verdict at
     * each isolation level; null if the model displays no schedule.
     */
    versions(): VersionsView | null;
    /**
     * The scenario's text with one configuration field set to `value`. `field` is a field of `Setup`, or
     * `nodes`, `clients`, `seed`, `network`, `rest`, `busyWorkload`, or `setting.ID` for a protocol setting.
     */
    withSetup(field: string, value: string): string;
}

declare function __wbg_reset_state(): void;

/**
 * Adds the parsed content of the archive file `scenarios/frozen/NAME.json`. A call that lacks such files
 * throws an error of the kind `frozen`, whose `code` has their names, separated by spaces.
 */
export function addFrozen(name: string, content: string[]): void;

/**
 * Registers the WebAssembly module in `file`, so that scenarios and links can name it as their protocol.
 * Returns the text of an empty scenario for it, whose last word is the module's name with its hash.
 *
 * # Errors
 * The file is not a valid protocol module.
 */
export function addModule(file: Uint8Array | number[]): string;

/**
 * Parses a teacher's task, or a student's answer to it, from a protocol's source code.
 *
 * # Errors
 * The source code is invalid; the error has the line and column.
 */
export function assignmentOf(source: string): Assignment;

/**
 * Applies `edit` to a script of client requests and a partition, and runs the result under strong, weak and
 * eventual consistency. An empty `script` stands for the default script.
 *
 * # Errors
 * The script or the edit is invalid.
 */
export function bandsOf(script: string, edit: string): Bands;

/**
 * For benchmarks: applies `count` actions of a scenario in time order, and returns the final state's hash.
 *
 * # Errors
 * The scenario's text is invalid, or cannot be run.
 */
export function benchmarkActions(text: string, count: number): string;

/**
 * For benchmarks: parses a history and checks it `rounds` times. Returns whether it is linearizable, or
 * undefined if that was not decided.
 *
 * # Errors
 * The history cannot be parsed.
 */
export function benchmarkHistory(text: string, rounds: number): boolean | undefined;

/**
 * The consistency models and which implies which.
 */
export function consistencyModels(): Models;

/**
 * The exports of this WebAssembly instance, which each lazily loaded protocol module imports. A panic
 * replaces the instance, and with it these exports.
 */
export function coreExports(): WebAssembly.ModuleImports;

/**
 * Parses the text of a course chapter.
 *
 * # Errors
 * The text is invalid; the message says where.
 */
export function courseChapter(text: string): Chapter;

/**
 * The kind of a file, from its name and its first 256 KiB.
 */
export function fileKind(name: string, head: Uint8Array | number[]): string;

/**
 * The options, one per line, of the state-space search that computes a hint for a challenge. `start` is the
 * challenge's scenario, and `solution` has the steps that solve it.
 *
 * # Errors
 * The scenario or the solution cannot be parsed or run.
 */
export function hintRequest(start: string, solution: string, goals: string): string;

/**
 * Picks the files that hold the history among a folder's NUL-separated `paths`; null if there are none.
 */
export function historyIn(paths: string): HistoryFiles | null;

/**
 * Checks a recorded history, as `consensus-playground history` does. The parameters take the values of that
 * command's options. `format` and `object` are detected if absent; `guarantee` defaults to `linearizable`.
 *
 * # Errors
 * The history cannot be parsed, or an option is invalid.
 */
export function judgeHistory(text: string, format?: string | null, object?: string | null, guarantee?: string | null): JudgedFile;

/**
 * Records that the page has loaded the WebAssembly code of the history checker.
 */
export function judgeLoaded(): void;

/**
 * The message of the last panic, if there was one.
 */
export function lastPanic(): string | undefined;

/**
 * Panics, so that what the page does then can be seen and tested.
 */
export function panicOnPurpose(): void;

/**
 * The stub behind each export of a lazily loaded part that has not been fetched yet. It throws an error
 * whose `code` names the part, before any state has changed.
 */
export function partMissing(part: number): void;

/**
 * Records that the page has loaded the WebAssembly code of the protocol `id`.
 */
export function protocolLoaded(id: string): void;

/**
 * All diagnostics for a protocol's source code, each with its line.
 *
 * # Errors
 * Lazily loaded code that the parser needs has not been fetched yet.
 */
export function protocolProblems(source: string): TextProblem[];

/**
 * Parses a protocol's source code for the editor, and returns its error, if any, and the names for
 * autocompletion. See [`crate::session::protocol_text`].
 *
 * # Errors
 * Lazily loaded code that the parser needs has not been fetched yet.
 */
export function protocolText(source: string): ProtocolText;

/**
 * Explains each of the `count` steps that the scenario `found` adds to the scenario `start`.
 *
 * # Errors
 * The text of either scenario is invalid.
 */
export function reasonsOf(start: string, found: string, count: number): StepReason[];

/**
 * The query and fragment of a URL, without what chat and mail programs add, such as tracking parameters.
 */
export function repairedAddress(address: string): string;

/**
 * The options, one per line, of the state-space search that checks a task's requirement at `index`.
 *
 * # Errors
 * The source code is invalid, or the task has no such requirement.
 */
export function requirementRequest(source: string, index: number): string;

/**
 * A notice for each round-trip time in a scenario's text that the simulator has to round.
 */
export function roundingNotes(text: string): string[];

/**
 * How to open the run in a file, as `[method, value]`. The method is `link`, `text`, `query`, `page` or, for
 * SQL, `draft`. The result is empty for a document that does not contain exactly one link.
 *
 * # Errors
 * The file is damaged, or holds no run.
 */
export function routeOf(name: string, text: string): string[];

/**
 * The source code of the built-in Python model called `name`.
 *
 * # Errors
 * There is no model of that name, or it has not been fetched yet.
 */
export function shippedText(name: string): string;

/**
 * The shortest link to the same run.
 *
 * # Errors
 * The link is damaged, or archive files are missing and must first be passed to `addFrozen`.
 */
export function shortenLink(link: string): string;

/**
 * Records that the page has loaded the code that parses a scenario's `site` and `rtt` lines.
 */
export function sitesLoaded(): void;

/**
 * Runs once when the module is loaded.
 */
export function start(): void;

/**
 * Measures the latency and the stale reads of a scenario's cluster with each seed from 1 to `seeds`.
 *
 * # Errors
 * The scenario is invalid, its cluster cannot start, or its protocol has no read/write register.
 */
export function surveyOf(scenario: string, seeds: number): Survey;

/**
 * Combines the conclusions on a task's requirements into one verdict. An undefined conclusion counts as
 * inconclusive.
 *
 * # Errors
 * `parts` is not an array of conclusions.
 */
export function taskConclusion(parts: (Conclusion | undefined)[]): Conclusion;

/**
 * Tells whether source code is a task, and where its gaps are.
 */
export function taskMarks(source: string): TaskMarks;

/**
 * Runs a scenario's text and returns its transcript, as `consensus-playground run` prints it.
 *
 * # Errors
 * The scenario's text is invalid, or code that it needs has not been fetched yet.
 */
export function transcriptOf(text: string): string;

/**
 * Handles the request that the field `request` names. `violated`, `failure` and `start` take a scenario's
 * `text`. `advance`, `explain`, `scenario`, `escape`, `picture` and `diagram` refer to the analysis that was
 * started last.
 *
 * # Errors
 * The text is invalid or shows no violation, or there is no such request or run.
 */
export function whyAnswer(fields: string, text: string): any;

export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;

export interface InitOutput {
    readonly memory: WebAssembly.Memory;
    readonly __wbg_explorer_free: (a: number, b: number) => void;
    readonly __wbg_judging_free: (a: number, b: number) => void;
    readonly __wbg_playground_free: (a: number, b: number) => void;
    readonly addFrozen: (a: number, b: number, c: number, d: number) => void;
    readonly addModule: (a: number, b: number) => [number, number, number, number];
    readonly addSubjectFile: (a: number, b: number, c: number, d: number) => void;
    readonly assignmentOf: (a: number, b: number) => [number, number, number];
    readonly bandsOf: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly benchmarkActions: (a: number, b: number, c: number) => [number, number, number, number];
    readonly benchmarkHistory: (a: number, b: number, c: number) => [number, number, number];
    readonly comparisonOf: (a: number, b: number, c: number, d: number, e: number, f: number) => [number, number, number];
    readonly consistencyModels: () => [number, number, number];
    readonly coreExports: () => any;
    readonly courseChapter: (a: number, b: number) => [number, number, number];
    readonly exampleOf: (a: number, b: number) => [number, number];
    readonly explorer_advance: (a: number, b: number) => [number, number];
    readonly explorer_caveats: (a: number) => [number, number, number];
    readonly explorer_conclusion: (a: number, b: number) => [number, number, number];
    readonly explorer_counterexample: (a: number, b: number, c: number, d: number, e: number, f: number, g: number) => [number, number, number];
    readonly explorer_deadEndLink: (a: number) => [number, number];
    readonly explorer_doubt: (a: number, b: number) => [number, number, number];
    readonly explorer_fromText: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly explorer_grade: (a: number, b: number) => [number, number, number];
    readonly explorer_isRandomised: (a: number) => number;
    readonly explorer_report: (a: number) => [number, number, number];
    readonly explorer_view: (a: number) => [number, number, number];
    readonly failuresAnswer: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly fileKind: (a: number, b: number, c: number, d: number) => [number, number];
    readonly hintRequest: (a: number, b: number, c: number, d: number, e: number, f: number) => [number, number, number, number];
    readonly historyIn: (a: number, b: number) => [number, number, number];
    readonly judgeHistory: (a: number, b: number, c: number, d: number, e: number, f: number, g: number, h: number) => [number, number, number];
    readonly judgeLoaded: () => void;
    readonly judging_advance: (a: number, b: number) => [number, number, number];
    readonly judging_conclusion: (a: number) => [number, number, number];
    readonly judging_cycle: (a: number, b: number, c: number) => [number, number, number];
    readonly judging_facts: (a: number) => [number, number, number];
    readonly judging_fromText: (a: number, b: number, c: number, d: number, e: number, f: number, g: number, h: number, i: number, j: number) => [number, number, number];
    readonly judging_levels: (a: number) => [number, number, number];
    readonly judging_overview: (a: number, b: number, c: number) => [number, number, number];
    readonly judging_picture: (a: number, b: number, c: number) => [number, number, number];
    readonly judging_pictureMarkup: (a: number, b: number, c: number) => [number, number];
    readonly judging_preview: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly judging_ranking: (a: number) => [number, number, number];
    readonly lastPanic: () => [number, number];
    readonly linkOfSide: (a: number, b: number, c: number, d: number) => [number, number, number, number];
    readonly panicOnPurpose: () => void;
    readonly partMissing: (a: number) => void;
    readonly playground_about: (a: number) => [number, number, number];
    readonly playground_act: (a: number, b: any) => [number, number];
    readonly playground_after: (a: number, b: number, c: number, d: number, e: number, f: number, g: number) => [number, number, number];
    readonly playground_anomalyRow: (a: number, b: number) => [number, number, number];
    readonly playground_answerInPhrases: (a: number) => number;
    readonly playground_atEnd: (a: number) => number;
    readonly playground_beginLink: (a: number, b: number) => [number, number, number];
    readonly playground_beginRewriting: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_beginText: (a: number, b: number) => [number, number, number];
    readonly playground_bounds: (a: number) => [number, number, number];
    readonly playground_branchLike: (a: number, b: number, c: number, d: number) => [number, number];
    readonly playground_branches: (a: number) => [number, number, number];
    readonly playground_can: (a: number, b: any) => [number, number, number];
    readonly playground_caveats: (a: number) => [number, number, number];
    readonly playground_changed: (a: number, b: number, c: number) => [number, number, number, number];
    readonly playground_checkPlan: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_checkStart: (a: number, b: number, c: number) => [number, number];
    readonly playground_checks: (a: number) => [number, number, number];
    readonly playground_choose: (a: number, b: number, c: number, d: number) => [number, number];
    readonly playground_clients: (a: number) => [number, number, number];
    readonly playground_code: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_cursor: (a: number) => [number, number, number];
    readonly playground_cuts: (a: number) => [number, number, number];
    readonly playground_deleteStep: (a: number, b: number) => [number, number];
    readonly playground_describe: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_described: (a: number, b: number, c: number, d: number) => [number, number, number, number];
    readonly playground_descriptor: (a: number) => [number, number, number];
    readonly playground_design: (a: number) => [number, number, number];
    readonly playground_diagram: (a: number, b: number, c: number, d: number) => any;
    readonly playground_divergence: (a: number) => [number, number, number];
    readonly playground_doubt: (a: number) => [number, number, number];
    readonly playground_edit: (a: number, b: number, c: number, d: number, e: number) => [number, number];
    readonly playground_endHere: (a: number) => [number, number];
    readonly playground_expectations: (a: number, b: number) => [number, number, number];
    readonly playground_figureFailure: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_figureFailures: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_fingerprint: (a: number) => [number, number];
    readonly playground_formulas: (a: number) => [number, number, number];
    readonly playground_forward: (a: number) => number;
    readonly playground_fromLink: (a: number, b: number) => [number, number, number];
    readonly playground_fromQuery: (a: number, b: number) => [number, number, number];
    readonly playground_fromText: (a: number, b: number) => [number, number, number];
    readonly playground_hasPlay: (a: number) => number;
    readonly playground_history: (a: number) => [number, number, number, number];
    readonly playground_inspect: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_invariantsConclusion: (a: number) => [number, number, number];
    readonly playground_isLate: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly playground_json: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_jsonActions: (a: number, b: number) => [number, number, number];
    readonly playground_keepLaterSteps: (a: number, b: number, c: number) => [number, number];
    readonly playground_knownCounterexamples: (a: number) => [number, number, number];
    readonly playground_label: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly playground_lanes: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly playground_lasso: (a: number) => [number, number, number];
    readonly playground_last: (a: number) => [number, number, number];
    readonly playground_lastSignificant: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_levelRow: (a: number, b: number) => [number, number, number];
    readonly playground_lies: (a: number, b: number) => [number, number, number, number];
    readonly playground_limit: (a: number) => [number, number, number];
    readonly playground_link: (a: number, b: number) => [number, number, number, number];
    readonly playground_listedNotes: (a: number) => [number, number, number];
    readonly playground_makeMove: (a: number, b: number, c: number) => [number, number];
    readonly playground_mermaid: (a: number, b: number, c: number) => [number, number];
    readonly playground_mermaidNotes: (a: number) => [number, number, number];
    readonly playground_messages: (a: number) => any;
    readonly playground_meters: (a: number) => [number, number, number];
    readonly playground_metrics: (a: number) => [number, number, number];
    readonly playground_missed: (a: number) => [number, number, number];
    readonly playground_moveStep: (a: number, b: number, c: number) => [number, number];
    readonly playground_newRun: (a: number, b: number, c: number) => [number, number, number, number];
    readonly playground_newUserWords: (a: number) => [number, number, number];
    readonly playground_next: (a: number) => [number, number, number];
    readonly playground_nextClause: (a: number) => [number, number, number];
    readonly playground_nextEvent: (a: number) => [number, number, number];
    readonly playground_nextMs: (a: number) => [number, number];
    readonly playground_nodes: (a: number) => [number, number, number];
    readonly playground_notableRulesOff: (a: number) => number;
    readonly playground_note: (a: number) => [number, number, number];
    readonly playground_noteCallouts: (a: number, b: number) => [number, number, number];
    readonly playground_notes: (a: number) => [number, number, number];
    readonly playground_openChoice: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_operations: (a: number, b: number) => [number, number, number];
    readonly playground_orders: (a: number) => [number, number, number];
    readonly playground_originText: (a: number) => [number, number, number, number];
    readonly playground_outlook: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_picture: (a: number) => [number, number, number];
    readonly playground_play: (a: number) => [number, number, number];
    readonly playground_playUntil: (a: number, b: number) => number;
    readonly playground_preventions: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_program: (a: number) => [number, number];
    readonly playground_qrModules: (a: number, b: number) => [number, number];
    readonly playground_query: (a: number) => [number, number];
    readonly playground_quiz: (a: number) => [number, number, number];
    readonly playground_reached: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly playground_replay: (a: number) => [number, number, number];
    readonly playground_replayWith: (a: number, b: number, c: number, d: number) => [number, number];
    readonly playground_restoreNotes: (a: number, b: number, c: number, d: number, e: number) => [number, number];
    readonly playground_rewrite: (a: number, b: number) => [number, number, number];
    readonly playground_rewritten: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_rules: (a: number) => [number, number, number];
    readonly playground_runUntil: (a: number, b: number) => number;
    readonly playground_searchForm: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_searchOptions: (a: number) => [number, number, number];
    readonly playground_searchPlan: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly playground_searchStart: (a: number, b: number, c: number) => [number, number];
    readonly playground_searchText: (a: number) => [number, number];
    readonly playground_seek: (a: number, b: number, c: number) => void;
    readonly playground_sentence: (a: number, b: number) => [number, number, number];
    readonly playground_sessions: (a: number) => [number, number, number];
    readonly playground_setContinuing: (a: number, b: number) => void;
    readonly playground_setInterventions: (a: number, b: number, c: number) => void;
    readonly playground_setNow: (a: number, b: number) => void;
    readonly playground_setPace: (a: number, b: number, c: number) => void;
    readonly playground_setTitle: (a: number, b: number, c: number, d: number, e: number) => [number, number];
    readonly playground_setup: (a: number) => [number, number, number];
    readonly playground_sites: (a: number) => [number, number, number];
    readonly playground_situation: (a: number, b: number) => [number, number, number];
    readonly playground_slides: (a: number) => [number, number, number];
    readonly playground_snapshotCut: (a: number) => [number, number];
    readonly playground_solution: (a: number, b: number, c: number) => [number, number, number, number];
    readonly playground_sourceWords: (a: number, b: number) => [number, number, number];
    readonly playground_spaceTime: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly playground_statuses: (a: number, b: number, c: number) => [number, number];
    readonly playground_stepRows: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_stop: (a: number) => void;
    readonly playground_text: (a: number) => [number, number];
    readonly playground_titleStep: (a: number) => number;
    readonly playground_transcript: (a: number, b: number, c: number) => [number, number, number];
    readonly playground_versions: (a: number) => [number, number, number];
    readonly playground_withSetup: (a: number, b: number, c: number, d: number, e: number) => [number, number, number, number];
    readonly playground_writeNote: (a: number, b: number, c: number, d: number, e: number, f: number, g: number) => [number, number];
    readonly protocolLoaded: (a: number, b: number) => void;
    readonly protocolProblems: (a: number, b: number) => [number, number, number];
    readonly protocolText: (a: number, b: number) => [number, number, number];
    readonly reasonsOf: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly renderFile: (a: number, b: number, c: number, d: number, e: number) => [number, number, number];
    readonly renderName: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly repairedAddress: (a: number, b: number) => [number, number];
    readonly requirementRequest: (a: number, b: number, c: number) => [number, number, number, number];
    readonly roundingNotes: (a: number, b: number) => [number, number, number];
    readonly routeOf: (a: number, b: number, c: number, d: number) => [number, number, number, number];
    readonly shippedText: (a: number, b: number) => [number, number, number, number];
    readonly shortenLink: (a: number, b: number) => [number, number, number, number];
    readonly sitesLoaded: () => void;
    readonly start: () => void;
    readonly surveyOf: (a: number, b: number, c: number) => [number, number, number];
    readonly symmetryLoaded: () => void;
    readonly tableAnswer: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly taskConclusion: (a: any) => [number, number, number];
    readonly taskMarks: (a: number, b: number) => [number, number, number];
    readonly tracerLoaded: () => void;
    readonly transcriptOf: (a: number, b: number) => [number, number, number, number];
    readonly trialsOf: (a: number, b: number, c: number) => [number, number, number, number];
    readonly whyAnswer: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly __wbindgen_malloc: (a: number, b: number) => number;
    readonly __wbindgen_realloc: (a: number, b: number, c: number, d: number) => number;
    readonly __wbindgen_free: (a: number, b: number, c: number) => void;
    readonly __wbindgen_exn_store: (a: number) => void;
    readonly __externref_table_alloc: () => number;
    readonly __wbindgen_externrefs: WebAssembly.Table;
    readonly __externref_drop_slice: (a: number, b: number) => void;
    readonly __externref_table_dealloc: (a: number) => void;
    readonly __wbindgen_start: () => void;
}

export type SyncInitInput = BufferSource | WebAssembly.Module;

/**
 * Instantiates the given `module`, which can either be bytes or
 * a precompiled `WebAssembly.Module`.
 *
 * @param {{ module: SyncInitInput }} module - Passing `SyncInitInput` directly is deprecated.
 *
 * @returns {InitOutput}
 */
export function initSync(module: { module: SyncInitInput } | SyncInitInput): InitOutput;

/**
 * If `module_or_path` is {RequestInfo} or {URL}, makes a request and
 * for everything else, calls `WebAssembly.instantiate` directly.
 *
 * @param {{ module_or_path: InitInput | Promise<InitInput> }} module_or_path - Passing `InitInput` directly is deprecated.
 *
 * @returns {Promise<InitOutput>}
 */
export default function __wbg_init (module_or_path?: { module_or_path: InitInput | Promise<InitInput> } | InitInput | Promise<InitInput>): Promise<InitOutput>;
