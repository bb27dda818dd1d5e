/* tslint:disable */
/* eslint-disable */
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
     * The names of the timers that may be silent, in the order of the protocol's sheet.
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
export type Sheet = {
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
export type Story = {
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
 * A search for the shortest run to something. See [`Exploration`].
 */
export class Explorer {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Expands up to so many states; how far it is then, in a word.
     */
    advance(states: number): string;
    /**
     * What the found run assumes; without one, what was not checked.
     */
    caveats(): Caveat[];
    /**
     * The verdict with its reasons, as the field `conclusion` of the command line's JSON. With `is_goal`,
     * the verdict on a task's requirement, as for `grade`.
     */
    conclusion(is_goal?: boolean | null): Conclusion;
    /**
     * The link of a run to a dead end, if the search has met one.
     */
    deadEndLink(): string | undefined;
    /**
     * Why `grade` is undecided although the search is complete.
     */
    doubt(is_goal: boolean): string | undefined;
    /**
     * A search from where the steps of a scenario end, for what the request's lines say.
     */
    static fromText(text: string, request: string): Explorer;
    /**
     * What the finished search means for a task's goal, or for a property that must always hold.
     */
    grade(is_goal: boolean): "met" | "failed" | "undecided";
    /**
     * True if the protocol makes random choices. The report says whether all outcomes were tried.
     */
    isRandomised(): boolean;
    /**
     * Each property with its verdict, the assumptions, and how much of the source ran.
     */
    report(): SearchReport | null;
    /**
     * The run to what was found, under a title and with a note at its end if both are given, in English or
     * in the language of these letters; null where nothing was found.
     */
    story(language?: string | null, title?: string | null, note?: string | null): Story | null;
    /**
     * The progress so far.
     */
    view(): ExplorationView;
}

/**
 * A history that is judged in slices. See [`report::Judging`].
 */
export class Judging {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Goes on for about so many steps, or to the next verdict.
     */
    advance(steps: number): Standing;
    /**
     * The conclusion so far, as the field `conclusion` of the command line's JSON.
     */
    conclusion(): Conclusion;
    /**
     * The dependency cycle that violates that model or level, as HTML.
     */
    cycle(model: string): CycleView;
    /**
     * The facts of the history.
     */
    facts(): Facts;
    /**
     * Reads a history. Format and object are guessed where they are absent; `models` names models with
     * blanks between them, and empty all. The limits are those of each model.
     */
    static fromText(text: string, format: string | null | undefined, object: string | null | undefined, models: string, steps: number, memory_bytes: number): Judging;
    /**
     * Judges transactions by all levels of isolation at once; empty for other histories.
     */
    levels(): LevelView[];
    /**
     * The whole history at a glance, with the operations that violate that model or level.
     */
    overview(model: string): Overview;
    /**
     * The same picture as HTML: the clients' names and an SVG, with classes and without styles.
     */
    pictureMarkup(model: string): string;
    /**
     * The history drawn, with the verdict of that model.
     */
    picture(model: string): PictureView;
}

/**
 * A session with a scenario. See [`Session`]; moments are numbers of actions.
 */
export class Playground {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * The scenario as the page shows it.
     */
    about(): About;
    /**
     * Applies an action now.
     */
    act(action: {type: string, [name: string]: unknown}): void;
    /**
     * The result of an action that would happen now; nothing changes. Takes its word as in
     * [`Playground::act`], the message, node or client that it is about, its timer or command, its
     * operation. What belongs to a part takes no JavaScript object.
     */
    after(word: string, about: number, timer: number, operation?: string | null): After;
    /**
     * Chooses between phrases and English strings for the texts in all later answers. Returns the
     * former choice.
     */
    static answerInPhrases(as_phrases: boolean): boolean;
    /**
     * True if nothing is recorded ahead.
     */
    atEnd(): boolean;
    /**
     * As `beginText`, for a link.
     */
    static beginLink(link: string): Playground;
    /**
     * As `rewritten`, without the replay: call `rewrite` on the result until it is over.
     */
    beginRewriting(source: string): Playground;
    /**
     * As `fromText`, without the replay: call `replay` until it is over, or `stop`.
     */
    static beginText(text: string): Playground;
    /**
     * The bounds that were reached, in words.
     */
    bounds(): string[];
    /**
     * Adds a run that shares `from` steps with the present branch as a new branch, and goes to the fork.
     */
    branchLike(text: string, from: number): void;
    /**
     * All branches.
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
     * The scenario's text with one line of its header changed.
     */
    changed(line: string): string;
    /**
     * The search of that check; `cell` is as for `searchForm`.
     */
    checkPlan(cell?: string | null): SearchPlan;
    /**
     * The text for the editor's check, without the rules in `off`, between which are spaces.
     */
    checkStart(off: string): string;
    /**
     * The invariants and whether they hold.
     */
    checks(): CheckState[];
    /**
     * Sets the outcome of a node's next choice that has none yet; if `is_initial`, in its first `on_start`.
     */
    choose(node: number, outcome: number, is_initial: boolean): void;
    /**
     * The clients.
     */
    clients(): ClientFrame[];
    /**
     * The code that the present step ran, opened `at` its `handler` or its `invariant`. Before that, the
     * field `line` goes to where that line next runs after `trace` and `position`, at most `until` a
     * step, and `field` to where that field of `node` last changed: with `earlier`, before the present
     * step. With `playing`, liveness is not checked.
     */
    code(fields: string): CodeView;
    /**
     * The present moment.
     */
    cursor(): CursorView;
    /**
     * For each node the nodes that it cannot reach.
     */
    cuts(): number[][];
    /**
     * The action that leads from a moment to the next, in one line.
     */
    describe(branch: number, index: number): string;
    /**
     * A scenario's text with the fields `title`, `title.zh`, `about` and `about.zh` in its header.
     */
    static described(text: string, fields: string): string;
    /**
     * The possible actions, and what handlers have chosen, printed and recorded.
     */
    design(): DesignView;
    /**
     * The diagram's records of the actions `from..to`, nine numbers each.
     */
    diagram(branch: number, from: number, to: number): Int32Array;
    /**
     * The place where the replay of a link differed from the recorded run.
     */
    divergence(): string | undefined;
    /**
     * Why it would be wrong to say of this run without a violation that its invariants hold, if it would.
     */
    doubt(): string | undefined;
    /**
     * Changes the text that a node shows as its `editor`. The caret counts characters, not UTF-16 units.
     */
    edit(node: number, text: string, caret?: number | null): void;
    /**
     * The scenario's expectations. With a bound on `work`, some may stay open until a later call.
     */
    expectations(work?: number | null): ExpectationView[];
    /**
     * The first function of the source's figure that fails at the steps `from..to`.
     */
    figureFailure(from: number, to: number): TextProblem | null;
    /**
     * All of them, one for each line.
     */
    figureFailures(from: number, to: number): TextProblem[];
    /**
     * The run as 16 hexadecimal digits.
     */
    fingerprint(): string;
    /**
     * The arithmetic that safety rests on.
     */
    formulas(): Formula[];
    /**
     * One action forward; false where nothing is left.
     */
    forward(): boolean;
    /**
     * Opens a link.
     */
    static fromLink(link: string): Playground;
    /**
     * Opens the readable form; undefined where no protocol is named.
     */
    static fromQuery(query: string): Playground | undefined;
    /**
     * Opens a scenario's text.
     */
    static fromText(text: string): Playground;
    /**
     * The history up to the present moment, as lines of JSON.
     */
    history(): string;
    /**
     * A node now and before the last action; with `in_words`, a source's values are worded for a reader.
     */
    inspect(node: number, in_words?: boolean | null): Inspection | null;
    /**
     * The verdict on the invariants, up to the present step.
     */
    invariantsConclusion(): Conclusion;
    /**
     * One slice of the actions of `json`, after the first `from`.
     */
    jsonActions(from: number): object[];
    /**
     * The present branch in the format `consensus-playground/run`, with its link if it has one. Its
     * `actions` are empty: they come from `jsonActions`.
     */
    json(link?: string | null): object;
    /**
     * The known counterexamples of the protocol, each with its filled form.
     */
    knownCounterexamples(): KnownCounterexample[];
    /**
     * A message in flight; with `in_words`, a source's values are worded for a reader.
     */
    label(id: number, in_words?: boolean | null): LabelView | null;
    /**
     * At most `most` steps around the present one, without the `known` ones from `first` on.
     */
    lanes(most: number, first: number, known: number): Lanes;
    /**
     * The loop of a liveness counterexample.
     */
    lasso(): Lasso | null;
    /**
     * The last action and its effects.
     */
    last(): LastView;
    /**
     * The messages that a liar can make now, one a line; undefined for an honest node.
     */
    lies(node: number): string | undefined;
    /**
     * The bound on work or memory at which the run cannot go on from the present moment, in words.
     */
    limit(): string | undefined;
    /**
     * A link to the present branch, or only up to this moment.
     */
    link(whole: boolean): string;
    /**
     * The notes of the Mermaid diagram, for a caller that translates them.
     */
    mermaidNotes(): string[];
    /**
     * The present branch as a Mermaid sequence diagram. `notes` replaces those of `mermaidNotes`, with NUL
     * between them.
     */
    mermaid(notes?: string | null): string;
    /**
     * The messages in flight, nine numbers each.
     */
    messages(): Int32Array;
    /**
     * Measurements over the whole cluster now.
     */
    meters(): Meter[];
    /**
     * The costs and results of the run so far.
     */
    metrics(): MetricsView;
    /**
     * The rules that would have applied so far, had they been on.
     */
    missed(): MissedView[];
    /**
     * The scenario that the page's form for a new run describes.
     */
    newRun(fields: string): string;
    /**
     * When the next action would happen, in milliseconds.
     */
    nextMs(): number | undefined;
    /**
     * The next action; null where nothing happens by itself.
     */
    next(): NextView | null;
    /**
     * The nodes.
     */
    nodes(): NodeFrame[];
    /**
     * How many rules are off that an invariant needs, or that were switched off during the run.
     */
    notableRulesOff(): number;
    /**
     * The narration at this moment, or null.
     */
    note(): NoteView | null;
    /**
     * All narration of the present branch.
     */
    notes(): NoteView[];
    /**
     * The next choice that an action would meet. Takes the action's fields, with the `outcomes` that
     * have been picked and their `chooser`. Nothing changes.
     */
    openChoice(fields: string): OpenChoice | null;
    /**
     * The client operations along a branch.
     */
    operations(branch: number): OperationView[];
    /**
     * As `runUntil`, but it stops early when it has done the work of a frame.
     */
    playUntil(ms: number): number;
    /**
     * The rules with which the same run keeps an invariant that it has broken.
     */
    preventions(invariant: string): PreventionView[];
    /**
     * The text that defines the protocol; undefined where the protocol is built in.
     */
    program(): string | undefined;
    /**
     * The modules of a text's QR code, a square row by row; undefined where it is too long for one.
     */
    static qrModules(text: string): Uint8Array | undefined;
    /**
     * The readable form, where it loses nothing.
     */
    query(): string | undefined;
    /**
     * The next question about the future of this run; null if nothing notable happens soon.
     */
    quiz(): Quiz | null;
    /**
     * The first moment from `from` to the present one at which all goals hold, each on a line; null where
     * there is none.
     */
    reached(goals: string, from: number): number | null;
    /**
     * Plays the run again with a rule on from a moment on, as a branch, and goes to its beginning.
     */
    replayWith(rule: string, from: number): void;
    /**
     * Replays for a few milliseconds. Returns the progress per mille: 1000 when it is over.
     */
    replay(): number;
    /**
     * As `replay`, for the result of `before.beginRewriting`.
     */
    rewrite(before: Playground): number;
    /**
     * This run with another text for its protocol; `divergence` of what is returned says where it goes
     * another way.
     */
    rewritten(source: string): Playground;
    /**
     * The rules that hold now.
     */
    rules(): RuleState[];
    /**
     * Plays on until a time in milliseconds; returns how many actions were applied.
     */
    runUntil(ms: number): number;
    /**
     * The defaults of the page's search form. `cell` has the request of the open cell of a table.
     */
    searchForm(cell?: string | null): SearchForm;
    /**
     * The options of a search: budgets by kind of event, operations on offer, reductions.
     */
    searchOptions(): SearchOptions;
    /**
     * The searches that the fields of a `SearchForm` ask for, on so many workers.
     */
    searchPlan(fields: string, is_known: boolean, workers: number): SearchPlan;
    /**
     * The text for a search from the start of the run, with the rules off that are off now, and `rule` too.
     */
    searchStart(rule?: string | null): string;
    /**
     * The text from which a search begins: the run up to this moment.
     */
    searchText(): string;
    /**
     * Goes to a moment.
     */
    seek(branch: number, index: number): void;
    /**
     * Names the actions by which a person changed the run: branch and index of the moment after each, oldest
     * first. Texts and links then say where the run leaves its notes.
     */
    setInterventions(moments: Uint32Array | number[]): void;
    /**
     * Tells where the page's clock stands between two actions.
     */
    setNow(ms: number): void;
    /**
     * Lets things happen by themselves from now on (`by-time`), or not (`by-hand`).
     */
    setPace(word: string): void;
    /**
     * Replaces the title, in English and in Chinese; either may be empty. Texts and links contain it.
     */
    setTitle(en: string, zh: string): void;
    /**
     * The network and the workload, as the fields of a form.
     */
    setup(): Setup;
    /**
     * The protocol's description.
     */
    sheet(): Sheet;
    /**
     * For each node the moment at which it records its part of a snapshot, or 0; empty without snapshots.
     */
    snapshotCut(): Uint32Array;
    /**
     * The status of each node at a moment: 0 up, 1 paused, 2 crashed.
     */
    statuses(branch: number, index: number): Uint8Array;
    /**
     * Ends a replay that is not over, or has thrown the code `bound`. The run keeps its actions so far.
     */
    stop(): void;
    /**
     * The present branch as text.
     */
    text(): string;
    /**
     * Actions of the present branch, a line each.
     */
    transcript(from: number, to: number): string[];
    /**
     * The schedule of transactions that the source shows, with the history checker's verdict at each level.
     */
    versions(): VersionsView | null;
    /**
     * The scenario's text with one field changed: one of `Setup`, `nodes`, `clients`, `seed`, `network`,
     * `rest`, `busyWorkload`, or `setting.` and the id of a protocol's setting.
     */
    withSetup(field: string, value: string): string;
}

declare function __wbg_reset_state(): void;

/**
 * Adds the parsed file `scenarios/frozen/NAME.json`. An error of the kind `frozen` has the names that a call
 * lacks in its `code`, separated by spaces.
 */
export function addFrozen(name: string, content: string[]): void;

/**
 * Lets scenarios and links name the module in this file. Returns the text of an empty scenario of it, whose
 * last word is the module's name with its hash.
 *
 * # Errors
 * Why the file is no such module.
 */
export function addModule(file: Uint8Array | number[]): string;

/**
 * Reads a teacher's task, or a student's answer to it, from a protocol's text.
 *
 * # Errors
 * The mistake in the text, with its line.
 */
export function assignmentOf(source: string): Assignment;

/**
 * Three runs under one script, after an edit of it. An empty script is the one that the figure opens with.
 *
 * # Errors
 * What is wrong with the script or the edit.
 */
export function bandsOf(script: string, edit: string): Bands;

/**
 * Applies `count` actions of a scenario's run by time, for measuring; returns the fingerprint.
 *
 * # Errors
 * The fault in the text.
 */
export function benchmarkActions(text: string, count: number): string;

/**
 * Reads a history and judges it so many times, for measuring; returns whether it is linearizable.
 *
 * # Errors
 * The fault in the text.
 */
export function benchmarkHistory(text: string, rounds: number): boolean | undefined;

/**
 * The consistency models and which implies which.
 */
export function consistencyModels(): Models;

/**
 * The exports of this instance for other modules: a protocol's own module is instantiated
 * with it. After a panic it is another.
 */
export function coreExports(): WebAssembly.ModuleImports;

/**
 * Reads a chapter of the course.
 *
 * # Errors
 * The fault in the text, with its place.
 */
export function courseChapter(text: string): Chapter;

/**
 * The kind of a file, from its name and its first 256 KiB.
 */
export function fileKind(name: string, head: Uint8Array | number[]): string;

/**
 * The request of the search behind a challenge's hint.
 *
 * # Errors
 * A start or a solution that cannot be carried out.
 */
export function hintRequest(start: string, solution: string, goals: string): string;

/**
 * The files that make the history of a folder, among paths with NUL between them; null if there is none.
 */
export function historyIn(paths: string): HistoryFiles | null;

/**
 * Judges a history that others recorded, as `consensus-playground history` does. The words are those
 * of its options; format and object are guessed where they are absent.
 *
 * # Errors
 * The fault in the text, with its line.
 */
export function judgeHistory(text: string, format?: string | null, object?: string | null, guarantee?: string | null): JudgedFile;

/**
 * Tells that the code that judges histories is there from now on.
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
 * Called in place of what belongs to a part that is not there: throws which one, before anything
 * else has happened.
 */
export function partMissing(part: number): void;

/**
 * Tells that the code of a protocol is there from now on.
 */
export function protocolLoaded(id: string): void;

/**
 * All that is wrong with a protocol's text, by line.
 *
 * # Errors
 * The code for it has to be fetched first.
 */
export function protocolProblems(source: string): TextProblem[];

/**
 * Reads a protocol's text while it is typed: its problem, and the names for completion. See
 * [`crate::page::session::protocol_text`].
 *
 * # Errors
 * The code for it has to be fetched first.
 */
export function protocolText(source: string): ProtocolText;

/**
 * The reasons for the `count` steps that the scenario `found` adds to the scenario `start`.
 *
 * # Errors
 * The mistake in a text.
 */
export function reasonsOf(start: string, found: string, count: number): StepReason[];

/**
 * The query and the fragment of an address, without the additions of chat and mail programs.
 */
export function repairedAddress(address: string): string;

/**
 * The request of the search that decides the requirement at `index` of a task.
 *
 * # Errors
 * The mistake in the text, with its line; or there is no such requirement.
 */
export function requirementRequest(source: string, index: number): string;

/**
 * The notes on the round trips of a scenario's text that are rounded.
 */
export function roundingNotes(text: string): string[];

/**
 * The way to open a link, export, replay or document with one link: `link`, `text`, `query` or `page`,
 * followed by the value to open. Empty for any other document.
 *
 * # Errors
 * The file is damaged, or holds no run.
 */
export function routeOf(name: string, text: string): string[];

/**
 * A shipped protocol's text by its name.
 *
 * # Errors
 * There is none of that name, or the code with them has to be fetched first.
 */
export function shippedText(name: string): string;

/**
 * The shortest link to the same run.
 *
 * # Errors
 * A damaged link, or the files to give to `addFrozen`.
 */
export function shortenLink(link: string): string;

/**
 * Tells that the code that reads `site` and `rtt` lines is there from now on.
 */
export function sitesLoaded(): void;

/**
 * Runs once when the module is loaded.
 */
export function start(): void;

/**
 * Latency and staleness of a scenario's cluster over so many seeds.
 *
 * # Errors
 * The mistake in the text, or a protocol without a register.
 */
export function surveyOf(scenario: string, seeds: number): Survey;

/**
 * The verdict on a task, from the conclusion on each requirement. A missing one is inconclusive.
 *
 * # Errors
 * A part is no conclusion.
 */
export function taskConclusion(parts: (Conclusion | undefined)[]): Conclusion;

/**
 * Runs a scenario's text and prints its transcript, as `consensus-playground run` does.
 *
 * # Errors
 * The fault in the text.
 */
export function transcriptOf(text: string): string;

/**
 * Answers the field `request`. `violated`, `failure` and `start` take a scenario's text; `advance`,
 * `scenario`, `escape` and `picture` are about the analysis that was started last.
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
    readonly explorer_deadEndLink: (a: number) => [number, number];
    readonly explorer_doubt: (a: number, b: number) => [number, number, number];
    readonly explorer_fromText: (a: number, b: number, c: number, d: number) => [number, number, number];
    readonly explorer_grade: (a: number, b: number) => [number, number, number];
    readonly explorer_isRandomised: (a: number) => number;
    readonly explorer_report: (a: number) => [number, number, number];
    readonly explorer_story: (a: number, b: number, c: number, d: number, e: number, f: number, g: number) => [number, number, number];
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
    readonly playground_label: (a: number, b: number, c: number) => [number, number, number];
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
    readonly playground_sheet: (a: number) => [number, number, number];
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
