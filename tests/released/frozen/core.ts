// The released declarations of pkg/consensus_playground.d.ts. Written by xtask/freeze/npm.mjs; do not edit.

import type * as present from "../../../pkg/consensus_playground.js";

declare namespace released {
  export type About = { protocol: string, title: LanguageWords, about: LanguageWords, nodes: number, clients: number, seed: string, pace: Pace, openAt: number, network: string, workload: string | null, workloads: Array<WorkloadView>, settings: Array<SettingValue>, rulesOff: Array<string>, };
  export type After = { text: string, state: string, same: boolean, sent: number, violated: Array<string>, };
  export type Arrangement = "circle" | "rows" | "tiers" | "line" | "panel" | "lanes" | "versions";
  export type Arrow = { id: number, from: number, to: number, text: string, period: number, isForged: boolean, isMain: boolean | null, phase: Cell | null, };
  export type Assignment = { id: string | null, about: Words, checksum: string, scenario: string, nodes: number, isRandomised: boolean, budget: Array<[string, number]>, requirements: Array<Requirement>, handout: string | null, };
  export type Bands = { script: string, isFirst: boolean, endMs: number, callMsMax: number, partitionMsMin: number, replicas: Array<string>, clients: Array<[string, number]>, values: Array<string>, partition: BandsPartition | null, calls: Array<BandsCall>, panels: [BandsPanel, BandsPanel, BandsPanel], headline: Array<BandsClaim>, };
  export type BandsCall = { client: number, isWrite: boolean, atMs: number, };
  export type BandsClaim = { "claim": "noOperations" } | { "claim": "noWrites" } | { "claim": "strongWaits", client: number, } | { "claim": "strongTakes", ms: number, } | { "claim": "strongUnanswered", ms: number, } | { "claim": "weakStale" } | { "claim": "weakDiverges" } | { "claim": "weakFresh" } | { "claim": "othersFresh", ms: number, } | { "claim": "othersUnread", ms: number, } | { "claim": "eventualStale", too: boolean, until: boolean, } | { "claim": "eventualConverges", ms: number, } | { "claim": "eventualNotYet", ms: number, };
  export type BandsEnding = "unchanged" | "converged" | "never" | "masked" | "notYet";
  export type BandsHeld = { value: number, fromMs: number, toMs: number, };
  export type BandsOperation = { sentMs: number | null, answeredMs: number | null, value: number | null, waits: boolean, staleAtMs: number | null, isStillStale: boolean, };
  export type BandsPanel = { id: string, link: string, bands: Array<Array<BandsHeld>>, operations: Array<BandsOperation>, agreements: Array<number>, ending: BandsEnding, oddReplica: number | null, };
  export type BandsPartition = { replica: number, fromMs: number, toMs: number, };
  export type BranchView = { id: number, parent: number | null, at: number, length: number, endMs: number, };
  export type BudgetLevel = { budget: Array<[string, number]>, seed: number | null, request: string, covers: Array<number>, };
  export type Card = { activity: string, tally: Tally | null, cells: Array<LogCell>, skipped: number, };
  export type Caveat = { kind: string, text: string, inconclusive: boolean, };
  export type Cell = { at: number, to: number, text: string, note: string, colour: number, state: CellState, };
  export type CellState = "settled" | "open" | "missing" | "gone" | "bad" | "conflict" | "now" | "locked";
  export type Challenge = { start: string, goal: string, hint: Words, solution: string, };
  export type Chapter = { id: string, title: Words, items: Array<Item>, };
  export type CheckState = { id: string, violated: ViolationView | null, };
  export type Choice = { say: Words, when: string, };
  export type ClientFrame = { name: string, contact: number, open: OpenFrame | null, last: LastFrame | null, };
  export type CodeChange = { name: string, old: string, new: string, };
  export type CodeCondition = { line: number, column: number, endLine: number, endColumn: number, holds: boolean, detail: string | null, rule: CodeRule | null, };
  export type CodeEffect = { kind: "send" | "broadcast" | "reply" | "redirect" | "set-timer" | "stop-timer" | "choice" | "print", text: string, detail: string | null, };
  export type CodeFocus = { trace: number, position: number, };
  export type CodeFunction = { name: string, line: number, endLine: number, };
  export type CodeLine = { line: number, endLine: number, depth: number, skipped: number, kind: "def" | "branch" | "loop" | "assert" | "return" | "statement", taken: boolean | null, value: string | null, variables: Array<Field>, witnesses: Array<Field>, conditions: Array<CodeCondition>, calls: Array<number>, rules: Array<CodeRule>, changes: Array<CodeChange>, effects: Array<CodeEffect>, error: string | null, };
  export type CodeRule = { id: string, on: boolean, };
  export type CodeSearch = "found" | "not-found" | "limit" | "no-code";
  export type CodeToken = { kind: "keyword" | "string" | "comment", line: number, column: number, endColumn: number, };
  export type CodeTrace = { kind: "handler" | "invariant", node: number | null, name: string, lines: Array<CodeLine>, isAbridged: boolean, };
  export type CodeView = { step: number, search: CodeSearch | null, searched: number, source: string | null, functions: Array<CodeFunction>, tokens: Array<CodeToken>, traces: Array<CodeTrace>, focus: CodeFocus | null, node: number | null, rules: Array<CodeRule>, changes: Array<CodeChange>, fields: Array<Field>, effects: Array<CodeEffect>, };
  export type CommandKind = { name: string, text: string, };
  export type CursorView = { branch: number, index: number, length: number, nowMs: number, branches: number, };
  export type DesignView = { roles: Array<string>, actions: Array<[number, number]>, chosen: Array<string>, printed: Array<[number, string]>, ghost: Array<Field>, blamed: Array<number>, initial: Array<OpenChoice>, };
  export type DrawnStep = { transaction: number, kind: StepKind, key: number | null, text: string, writer: number, old: boolean, };
  export type Exercise = { program: string, };
  export type ExpectationView = { index: number, text: string, ok: boolean | null, why: string | null, };
  export type ExplorationView = { progress: string, distinct: number, generated: number, depth: number, frontier: number, tableBytes: number, pruned: Array<number>, collisionsMillionths: number, budget: string, search: string, judged: [number, number], property: string | null, why: string | null, };
  export type Field = { name: string, value: string, };
  export type Figure = { arrangement: Arrangement, tiers: Array<string>, tiles: Array<Tile>, parts: Array<Part>, routes: Array<Array<number>>, arrows: Array<Cell>, requests: Array<string>, background: Array<number>, bystanders: Array<number>, byzantine: Array<number>, summary: string, isDesign: boolean, isDeclared: boolean, commands: Array<string>, };
  export type Formula = { text: string, filled: string, holds: boolean, meaning: string, quorums: Array<Quorum>, };
  export type HandlerReport = { name: string, line: number, count: number, };
  export type HistoryFiles = { name: string, indices: Array<number>, separator: string, };
  export type Hunt = { protocol: string, rule: string, isLarger: boolean, text: string, request: Array<string>, property: string | null, length: number, };
  export type Inspection = { now: NodeView, before: NodeView | null, };
  export type Invariant = { id: string, source: string, text: string, };
  export type Item = { id: string, title: Words, about: Words, task: Task, };
  export type KnownCounterexample = { entry: Hunt, form: SearchForm, header: Array<string>, goals: Array<string>, offers: Array<string>, };
  export type LabelView = { short: string, fields: Array<Field>, kind: string, period: number, };
  export type LaneEvent = { ms: number, at: number | null, cause: string, taken: number | null, isLost: boolean, copied: number | null, isViolation: boolean, isCut: boolean, startsAnew: boolean, sent: Array<Arrow>, marks: Array<LaneMark>, };
  export type LaneMark = { kind: LaneMarkKind, node: number, slot: number, name: string, cell: Cell, numbers: Array<number>, };
  export type LaneMarkKind = "stamp" | "vector" | "span" | "fault" | "cut" | "tally" | "heap" | "sum";
  export type Lanes = { first: number, known: number, opening: LaneEvent | null, events: Array<LaneEvent>, cycle: [number, number] | null, };
  export type LanguageWords = { en: string | null, zh: string | null, };
  export type Lasso = { start: number, end: number, property: string, text: string, blamed: Array<number>, };
  export type LastFrame = { text: string, brief: string, outcome: string | null, };
  export type LastView = { text: string, touched: number | null, applied: Array<string>, missed: Array<string>, refused: string | null, said: Phrase | null, sent: Array<number>, violated: Array<string>, };
  export type LeaderSpan = { node: string, role: string, period: number, from: number, to: number, };
  export type LeaderSpans = { spans: Array<LeaderSpan>, isComplete: boolean, };
  export type Lesson = { scenario: string, steps: Array<Step>, };
  export type LogCell = { index: number, period: number, text: string, committed: boolean, };
  export type LogView = { title: string, durable: boolean, cells: Array<LogCell>, skipped: number, };
  export type MessageKind = { name: string, tone: Tone, reply: boolean, };
  export type Meter = { name: string, value: number, of: number, };
  export type MetricsView = { messages: number, called: number, answered: number, hops: number, latencyMs: number, reads: number, stale: number, behindMost: number, };
  export type MissedView = { rule: string, count: number, at: Array<number>, };
  export type Name = { text: string, kind: string, form: string, };
  export type NextView = { atMs: number, text: string, message: number | null, node: number | null, };
  export type NodeFrame = { name: string, status: Status, diskHeld: boolean, clockMs: number, clockRate: number, timers: Array<TimerFrame>, view: NodeView, card: Card, };
  export type NodeView = { role: string, shape: Shape, period: number, badges: Array<string>, durable: Array<Field>, volatile: Array<Field>, logs: Array<LogView>, data: Array<Field>, };
  export type NoteView = { index: number, en: string | null, zh: string | null, };
  export type OpenChoice = { node: number, code: string, earlier: Array<number>, options: Array<string>, count: number, };
  export type OpenFrame = { id: number, text: string, brief: string, };
  export type OperationKind = { name: string, parts: Array<string>, };
  export type OperationView = { client: number, text: string, callIndex: number, callMs: number, returnIndex: number | null, returnMs: number | null, outcome: string | null, gaveUpIndex: number | null, };
  export type Pace = "by-time" | "by-hand" | "at-random";
  export type Part = { kind: PartKind, name: string, note: string, size: number, state: CellState, cells: Array<Cell>, };
  export type PartKind = "log" | "arcs" | "table" | "tally" | "track" | "group" | "mark" | "race" | "order" | "ring" | "keys" | "matrix";
  export type Phrase = string | { template: string, values: Array<Phrase>, };
  export type PreventionView = { rule: string, from: number, at: number | null, };
  export type PropertyReport = { name: string, kind: string, text: string, line: number, verdict: string, };
  export type ProtocolText = { problem: TextProblem | null, names: Array<Name>, };
  export type Question = { ask: Words, choices: Array<Choice>, };
  export type Quiz = { kind: QuizKind, read: [string, string] | null, from: number, at: number, choices: Array<string>, right: number, };
  export type QuizKind = "leader" | "read" | "change";
  export type Quorum = { name: string, size: number, };
  export type ReadsAfter = { waitMs: number, reads: number, stale: number, };
  export type Requirement = { line: number, isGoal: boolean, subject: string, request: Array<string>, };
  export type Rule = { id: string, source: string, text: string, without: string, protects: Array<string>, };
  export type RuleState = { id: string, on: boolean, offAt: Array<number>, };
  export type ScheduleVerdict = { name: string, class: string, why: string, state: CellState, edges: Array<Cell>, };
  export type SearchForm = { goal: string, goalText: string, budget: Array<[string, number]>, offers: string, silent: Array<string>, off: Array<string>, asksLeaders: boolean, isTimely: boolean, isOnly: boolean, waitMs: string, search: string, seed: string, states: string, depth: string, };
  export type SearchOptions = { budget: Array<[string, number]>, offers: Array<string>, timers: Array<string>, waitMs: number, seed: number, states: number, searches: [string, string, string, string, string, string], properties: Array<string>, reductions: Array<string>, unusual: Array<string>, };
  export type SearchPlan = { levels: Array<BudgetLevel>, off: Array<string>, isSeeded: boolean, hasDetails: boolean, };
  export type SearchReport = { properties: Array<PropertyReport>, assumptions: Array<string>, notTried: Array<string>, budget: Array<[string, number]>, absentKinds: Array<string>, budgetSentences: Array<string>, handlers: Array<HandlerReport>, unreachedLines: Array<number>, isSampled: boolean, };
  export type SessionError = { kind: string, code: string, message: string, line: number | null, column: number | null, };
  export type Setting = { id: string, text: string, default: number, range: SettingRange, };
  export type SettingRange = { "number": [number, number] } | { "choice": Array<string> };
  export type SettingValue = { id: string, value: string, };
  export type Setup = { delayLow: string, delayHigh: string, loss: string, duplicate: string, ordered: boolean, workload: string, restLow: string, restHigh: string, };
  export type Shape = "plain" | "double" | "dashed" | "dotted";
  export type Sheet = { id: string, title: string, source: string, guarantee: string, period: string, nodes_default: number, nodes_range: [number, number], messages: Array<MessageKind>, timers: Array<TimerKind>, commands: Array<CommandKind>, rules: Array<Rule>, invariants: Array<Invariant>, settings: Array<Setting>, operations: Array<OperationKind>, };
  export type Status = "up" | "paused" | "down";
  export type Step = { at: number, say: Words, question: Question | null, };
  export type StepKind = "begin" | "snapshot" | "read" | "write" | "lock" | "wait" | "commit" | "abort" | "skip";
  export type StepReason = { at: number, node: string | null, changes: Array<Field>, sent: Array<string>, missed: Array<string>, neededBy: number | null, enables: boolean, };
  export type Story = { text: string, link: string, lines: Array<string>, };
  export type Stretch = { transaction: number, key: number, text: string, from: number, to: number | null, state: CellState, };
  export type Survey = { writesMs: Array<number>, readsMs: Array<number>, staleness: Array<ReadsAfter>, };
  export type Tally = { count: number, needed: number, };
  export type Task = { "lesson": Lesson } | { "challenge": Challenge } | { "exercise": Exercise };
  export type TextProblem = { line: number, column: number, message: string, };
  export type Tile = { node: number, tier: number, status: string | null, chip: string | null, longChip: string, colour: number, leads: boolean | null, editor: string | null, parts: Array<Part>, };
  export type TimerFrame = { timer: number, name: string, spanMs: number, dueMs: number | null, };
  export type TimerKind = { name: string, text: string, };
  export type Tone = "append" | "vote" | "client" | "control";
  export type TradeoffView = { asked: number, answered: number, reads: number, fresh: number, };
  export type VersionsView = { titles: Array<string>, keys: Array<string>, steps: Array<DrawnStep>, columns: number, versions: Array<Stretch>, locks: Array<Stretch>, gauge: Array<Cell>, verdict: ScheduleVerdict, levels: Array<Cell>, level: number, };
  export type ViolationView = { index: number, atMs: number, why: string, said: Phrase, };
  export type WhyColumn = { step: number, x: number, text: string, };
  export type WhyDistance = { step: number, steps: number, isExact: boolean, };
  export type WhyEscape = { from: number, summary: string, text: string, };
  export type WhyJump = { step: number, before: number, after: number, text: string, };
  export type WhyMissingRule = { step: number, rule: string, text: string, };
  export type WhyPicture = { markup: string, top: number, bottom: number, columns: Array<WhyColumn>, };
  export type WhyReport = { property: string, seed: number, phase: string, shortest: number, runs: Array<WhyRun>, };
  export type WhyRun = { isReduced: boolean, length: number, reason: string, summary: string, sample: string, faultModel: string, curve: Array<WhyShare>, jumps: Array<WhyJump>, suspect: number, noEscapeFrom: number | null, isRare: boolean, distances: Array<WhyDistance>, searchModel: string, missingRules: Array<WhyMissingRule>, };
  export type WhyShare = { step: number, futures: number, failed: number, };
  export type Words = { en: string, zh: string, };
  export type WorkloadView = { id: string, text: string, };
  export type AnomalyView = { name: string, also: string | null, excludes: Array<string>, circle: Array<DependencyView>, more: number, };
  export type CycleView = { markup: string, texts: Array<string>, };
  export type DependencyView = { place: number, client: string, text: string, line: number, why: string, kind: string, };
  export type DrawnBar = { place: number, lane: number, from: number, to: number, point: number | null, number: number | null, label: string, text: string, line: number, open: boolean, culprit: boolean, };
  export type Facts = { format: string, object: string, operations: number, clients: number, models: Array<string>, };
  export type JudgedFile = { format: string, object: string, operations: number, clients: number, holds: boolean | null, why: string, culprits: Array<number>, };
  export type Left = { "kind": "nothing" } | { "kind": "other-keys" } & { key: string } | { "kind": "far", from: number, of: number, };
  export type LevelView = { id: string, implies: Array<string>, verdict: VerdictView, };
  export type ModelView = { id: string, title: string, definition: string, source: string, availability: string, };
  export type Models = { models: Array<ModelView>, implications: Array<[string, string]>, };
  export type OrderView = { client: string | null, session: number, places: Array<number>, };
  export type Overview = { succeeded: number, failed: number, unknown: number, strip: string, culprits: string, };
  export type PictureView = { lanes: Array<string>, width: number, bars: Array<DrawnBar>, left: Left, };
  export type Standing = { judged: number, of: number, model: string | null, done: number, parts: number, tried: number, verdict: VerdictView | null, };
  export type Told = { place: number, client: string, text: string, line: number, };
  export type VerdictView = { state: string, why: string, culprits: Array<Told>, more: number, at: number | null, orders: Array<OrderView>, more_orders: number, tried: number, anomaly: AnomalyView | null, };
  export type Conclusion = { verdict: "holds" | "violated" | "inconclusive"; summary: string; checked: number; reasons: { kind: string; text: string }[]; };
  export class Explorer { free(): void; [Symbol.dispose](): void; advance(states: number): string; caveats(): Caveat[]; conclusion(is_goal?: boolean | null): Conclusion; doubt(is_goal: boolean): string | undefined; static fromText(text: string, request: string): Explorer; grade(is_goal: boolean): "met" | "failed" | "undecided"; isRandomised(): boolean; report(): SearchReport | null; story(language?: string | null, title?: string | null, note?: string | null): Story | null; view(): ExplorationView; }
  export class Judging { free(): void; [Symbol.dispose](): void; advance(steps: number): Standing; conclusion(): Conclusion; cycle(model: string): CycleView; facts(): Facts; static fromText(text: string, format: string | null | undefined, object: string | null | undefined, models: string, steps: number, memory_bytes: number): Judging; levels(): LevelView[]; overview(model: string): Overview; pictureMarkup(model: string): string; picture(model: string): PictureView; }
  export class Playground { free(): void; [Symbol.dispose](): void; about(): About; act(action: {type: string, [name: string]: unknown}): void; after(word: string, about: number, timer: number, operation?: string | null): After; atEnd(): boolean; static beginLink(link: string): Playground; beginRewriting(source: string): Playground; static beginText(text: string): Playground; bounds(): string[]; branchLike(text: string, from: number): void; branches(): BranchView[]; can(action: {type: string, [name: string]: unknown}): SessionError | null; caveats(): Caveat[]; changed(line: string): string; checkPlan(): SearchPlan; checkStart(off: string): string; checks(): CheckState[]; choose(node: number, outcome: number, is_initial: boolean): void; clients(): ClientFrame[]; code(fields: string): CodeView; cursor(): CursorView; cuts(): number[][]; describe(branch: number, index: number): string; static described(text: string, fields: string): string; design(): DesignView; diagram(branch: number, from: number, to: number): Int32Array; divergence(): string | undefined; doubt(): string | undefined; edit(node: number, text: string, caret?: number | null): void; expectations(work?: number | null): ExpectationView[]; figureFailure(from: number, to: number): TextProblem | null; figure(): Figure; fingerprint(): string; forComparison(id: string): string; forProtocol(id: string): string; formulas(): Formula[]; forward(): boolean; static fromLink(link: string): Playground; static fromQuery(query: string): Playground | undefined; static fromText(text: string): Playground; history(): string; hunts(): Hunt[]; inspect(node: number, in_words?: boolean | null): Inspection | null; invariantsConclusion(): Conclusion; jsonActions(from: number): object[]; json(link?: string | null): object; knownCounterexamples(): KnownCounterexample[]; label(id: number, in_words?: boolean | null): LabelView | null; lanes(most: number, first: number, known: number): Lanes; lasso(): Lasso | null; last(): LastView; leaderSpans(until: number): LeaderSpans; lies(node: number): string | undefined; limit(): string | undefined; link(whole: boolean): string; mermaidNotes(): string[]; mermaid(notes?: string | null): string; messages(): Int32Array; meters(): Meter[]; metrics(): MetricsView; missed(): MissedView[]; newRun(fields: string): string; nextMs(): number | undefined; next(): NextView | null; nodes(): NodeFrame[]; notableRulesOff(): number; note(): NoteView | null; notes(): NoteView[]; openChoice(fields: string): OpenChoice | null; operations(branch: number): OperationView[]; playUntil(ms: number): number; preventions(invariant: string): PreventionView[]; program(): string | undefined; static qrModules(text: string): Uint8Array | undefined; query(): string | undefined; quiz(): Quiz | null; reached(goals: string, from: number): number | null; replayWith(rule: string, from: number): void; replay(): number; rewrite(before: Playground): number; rewritten(source: string): Playground; rules(): RuleState[]; runUntil(ms: number): number; searchForm(from_start: boolean): SearchForm; searchOptions(): SearchOptions; searchPlan(fields: string, is_known: boolean, workers: number): SearchPlan; searchStart(rule?: string | null): string; searchText(): string; seek(branch: number, index: number): void; setInterventions(moments: Uint32Array | number[]): void; setNote(branch: number, index: number, en: string, zh: string): void; setNow(ms: number): void; setPace(word: string): void; setTitle(en: string, zh: string): void; setup(): Setup; sheet(): Sheet; snapshotCut(): Uint32Array; statuses(branch: number, index: number): Uint8Array; stop(): void; text(): string; tradeoff(cut: number): TradeoffView; transcript(from: number, to: number): string[]; upcoming(): string; versions(): VersionsView | null; withSetup(field: string, value: string): string; }
  export function addFrozen(name: string, content: string[]): void;
  export function addModule(file: Uint8Array | number[]): string;
  export function assignmentOf(source: string): Assignment;
  export function bandsOf(script: string, edit: string): Bands;
  export function benchmarkActions(text: string, count: number): string;
  export function benchmarkHistory(text: string, rounds: number): boolean | undefined;
  export function consistencyModels(): Models;
  export function coreExports(): WebAssembly.ModuleImports;
  export function courseChapter(text: string): Chapter;
  export function fileKind(name: string, head: Uint8Array | number[]): string;
  export function hintRequest(start: string, solution: string, goals: string): string;
  export function historyIn(paths: string): HistoryFiles | null;
  export function judgeHistory(text: string, format?: string | null, object?: string | null, guarantee?: string | null): JudgedFile;
  export function judgeLoaded(): void;
  export function lastPanic(): string | undefined;
  export function panicOnPurpose(): void;
  export function partMissing(part: number): void;
  export function protocolLoaded(id: string): void;
  export function protocolProblems(source: string): TextProblem[];
  export function protocolText(source: string): ProtocolText;
  export function reasonsOf(start: string, found: string, count: number): StepReason[];
  export function repairedAddress(address: string): string;
  export function requirementRequest(source: string, index: number): string;
  export function routeOf(name: string, text: string): string[];
  export function shippedText(name: string): string;
  export function shortenLink(link: string): string;
  export function sitesLoaded(): void;
  export function start(): void;
  export function surveyOf(scenario: string, seeds: number): Survey;
  export function taskConclusion(parts: (Conclusion | undefined)[]): Conclusion;
  export function transcriptOf(text: string): string;
  export function whyAnswer(fields: string, text: string): any;
  export function wordingOf(english: string): string[];
  export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;
  export type SyncInitInput = BufferSource | WebAssembly.Module;
  export function initSync(module: { module: SyncInitInput } | SyncInitInput): { readonly memory: WebAssembly.Memory };
  export function init (module_or_path?: { module_or_path: InitInput | Promise<InitInput> } | InitInput | Promise<InitInput>): Promise<{ readonly memory: WebAssembly.Memory }>;
}

type Keeps<Released, Present extends Released> = Present;

type Statics<Class> = Omit<Class, "prototype">;

export type Checks = [
  Keeps<released.About, present.About>,
  Keeps<released.After, present.After>,
  Keeps<released.Arrangement, present.Arrangement>,
  Keeps<released.Arrow, present.Arrow>,
  Keeps<released.Assignment, present.Assignment>,
  Keeps<released.Bands, present.Bands>,
  Keeps<released.BandsCall, present.BandsCall>,
  Keeps<released.BandsClaim, present.BandsClaim>,
  Keeps<released.BandsEnding, present.BandsEnding>,
  Keeps<released.BandsHeld, present.BandsHeld>,
  Keeps<released.BandsOperation, present.BandsOperation>,
  Keeps<released.BandsPanel, present.BandsPanel>,
  Keeps<released.BandsPartition, present.BandsPartition>,
  Keeps<released.BranchView, present.BranchView>,
  Keeps<released.BudgetLevel, present.BudgetLevel>,
  Keeps<released.Card, present.Card>,
  Keeps<released.Caveat, present.Caveat>,
  Keeps<released.Cell, present.Cell>,
  Keeps<released.CellState, present.CellState>,
  Keeps<released.Challenge, present.Challenge>,
  Keeps<released.Chapter, present.Chapter>,
  Keeps<released.CheckState, present.CheckState>,
  Keeps<released.Choice, present.Choice>,
  Keeps<released.ClientFrame, present.ClientFrame>,
  Keeps<released.CodeChange, present.CodeChange>,
  Keeps<released.CodeCondition, present.CodeCondition>,
  Keeps<released.CodeEffect, present.CodeEffect>,
  Keeps<released.CodeFocus, present.CodeFocus>,
  Keeps<released.CodeFunction, present.CodeFunction>,
  Keeps<released.CodeLine, present.CodeLine>,
  Keeps<released.CodeRule, present.CodeRule>,
  Keeps<released.CodeSearch, present.CodeSearch>,
  Keeps<released.CodeToken, present.CodeToken>,
  Keeps<released.CodeTrace, present.CodeTrace>,
  Keeps<released.CodeView, present.CodeView>,
  Keeps<released.CommandKind, present.CommandKind>,
  Keeps<released.CursorView, present.CursorView>,
  Keeps<released.DesignView, present.DesignView>,
  Keeps<released.DrawnStep, present.DrawnStep>,
  Keeps<released.Exercise, present.Exercise>,
  Keeps<released.ExpectationView, present.ExpectationView>,
  Keeps<released.ExplorationView, present.ExplorationView>,
  Keeps<released.Field, present.Field>,
  Keeps<released.Figure, present.Figure>,
  Keeps<released.Formula, present.Formula>,
  Keeps<released.HandlerReport, present.HandlerReport>,
  Keeps<released.HistoryFiles, present.HistoryFiles>,
  Keeps<released.Hunt, present.Hunt>,
  Keeps<released.Inspection, present.Inspection>,
  Keeps<released.Invariant, present.Invariant>,
  Keeps<released.Item, present.Item>,
  Keeps<released.KnownCounterexample, present.KnownCounterexample>,
  Keeps<released.LabelView, present.LabelView>,
  Keeps<released.LaneEvent, present.LaneEvent>,
  Keeps<released.LaneMark, present.LaneMark>,
  Keeps<released.LaneMarkKind, present.LaneMarkKind>,
  Keeps<released.Lanes, present.Lanes>,
  Keeps<released.LanguageWords, present.LanguageWords>,
  Keeps<released.Lasso, present.Lasso>,
  Keeps<released.LastFrame, present.LastFrame>,
  Keeps<released.LastView, present.LastView>,
  Keeps<released.LeaderSpan, present.LeaderSpan>,
  Keeps<released.LeaderSpans, present.LeaderSpans>,
  Keeps<released.Lesson, present.Lesson>,
  Keeps<released.LogCell, present.LogCell>,
  Keeps<released.LogView, present.LogView>,
  Keeps<released.MessageKind, present.MessageKind>,
  Keeps<released.Meter, present.Meter>,
  Keeps<released.MetricsView, present.MetricsView>,
  Keeps<released.MissedView, present.MissedView>,
  Keeps<released.Name, present.Name>,
  Keeps<released.NextView, present.NextView>,
  Keeps<released.NodeFrame, present.NodeFrame>,
  Keeps<released.NodeView, present.NodeView>,
  Keeps<released.NoteView, present.NoteView>,
  Keeps<released.OpenChoice, present.OpenChoice>,
  Keeps<released.OpenFrame, present.OpenFrame>,
  Keeps<released.OperationKind, present.OperationKind>,
  Keeps<released.OperationView, present.OperationView>,
  Keeps<released.Pace, present.Pace>,
  Keeps<released.Part, present.Part>,
  Keeps<released.PartKind, present.PartKind>,
  Keeps<released.Phrase, present.Phrase>,
  Keeps<released.PreventionView, present.PreventionView>,
  Keeps<released.PropertyReport, present.PropertyReport>,
  Keeps<released.ProtocolText, present.ProtocolText>,
  Keeps<released.Question, present.Question>,
  Keeps<released.Quiz, present.Quiz>,
  Keeps<released.QuizKind, present.QuizKind>,
  Keeps<released.Quorum, present.Quorum>,
  Keeps<released.ReadsAfter, present.ReadsAfter>,
  Keeps<released.Requirement, present.Requirement>,
  Keeps<released.Rule, present.Rule>,
  Keeps<released.RuleState, present.RuleState>,
  Keeps<released.ScheduleVerdict, present.ScheduleVerdict>,
  Keeps<released.SearchForm, present.SearchForm>,
  Keeps<released.SearchOptions, present.SearchOptions>,
  Keeps<released.SearchPlan, present.SearchPlan>,
  Keeps<released.SearchReport, present.SearchReport>,
  Keeps<released.SessionError, present.SessionError>,
  Keeps<released.Setting, present.Setting>,
  Keeps<released.SettingRange, present.SettingRange>,
  Keeps<released.SettingValue, present.SettingValue>,
  Keeps<released.Setup, present.Setup>,
  Keeps<released.Shape, present.Shape>,
  Keeps<released.Sheet, present.Sheet>,
  Keeps<released.Status, present.Status>,
  Keeps<released.Step, present.Step>,
  Keeps<released.StepKind, present.StepKind>,
  Keeps<released.StepReason, present.StepReason>,
  Keeps<released.Story, present.Story>,
  Keeps<released.Stretch, present.Stretch>,
  Keeps<released.Survey, present.Survey>,
  Keeps<released.Tally, present.Tally>,
  Keeps<released.Task, present.Task>,
  Keeps<released.TextProblem, present.TextProblem>,
  Keeps<released.Tile, present.Tile>,
  Keeps<released.TimerFrame, present.TimerFrame>,
  Keeps<released.TimerKind, present.TimerKind>,
  Keeps<released.Tone, present.Tone>,
  Keeps<released.TradeoffView, present.TradeoffView>,
  Keeps<released.VersionsView, present.VersionsView>,
  Keeps<released.ViolationView, present.ViolationView>,
  Keeps<released.WhyColumn, present.WhyColumn>,
  Keeps<released.WhyDistance, present.WhyDistance>,
  Keeps<released.WhyEscape, present.WhyEscape>,
  Keeps<released.WhyJump, present.WhyJump>,
  Keeps<released.WhyMissingRule, present.WhyMissingRule>,
  Keeps<released.WhyPicture, present.WhyPicture>,
  Keeps<released.WhyReport, present.WhyReport>,
  Keeps<released.WhyRun, present.WhyRun>,
  Keeps<released.WhyShare, present.WhyShare>,
  Keeps<released.Words, present.Words>,
  Keeps<released.WorkloadView, present.WorkloadView>,
  Keeps<released.AnomalyView, present.AnomalyView>,
  Keeps<released.CycleView, present.CycleView>,
  Keeps<released.DependencyView, present.DependencyView>,
  Keeps<released.DrawnBar, present.DrawnBar>,
  Keeps<released.Facts, present.Facts>,
  Keeps<released.JudgedFile, present.JudgedFile>,
  Keeps<released.Left, present.Left>,
  Keeps<released.LevelView, present.LevelView>,
  Keeps<released.ModelView, present.ModelView>,
  Keeps<released.Models, present.Models>,
  Keeps<released.OrderView, present.OrderView>,
  Keeps<released.Overview, present.Overview>,
  Keeps<released.PictureView, present.PictureView>,
  Keeps<released.Standing, present.Standing>,
  Keeps<released.Told, present.Told>,
  Keeps<released.VerdictView, present.VerdictView>,
  Keeps<released.Conclusion, present.Conclusion>,
  Keeps<released.Explorer, present.Explorer>,
  Keeps<Statics<typeof released.Explorer>, typeof present.Explorer>,
  Keeps<released.Judging, present.Judging>,
  Keeps<Statics<typeof released.Judging>, typeof present.Judging>,
  Keeps<released.Playground, present.Playground>,
  Keeps<Statics<typeof released.Playground>, typeof present.Playground>,
  Keeps<typeof released.addFrozen, typeof present.addFrozen>,
  Keeps<typeof released.addModule, typeof present.addModule>,
  Keeps<typeof released.assignmentOf, typeof present.assignmentOf>,
  Keeps<typeof released.bandsOf, typeof present.bandsOf>,
  Keeps<typeof released.benchmarkActions, typeof present.benchmarkActions>,
  Keeps<typeof released.benchmarkHistory, typeof present.benchmarkHistory>,
  Keeps<typeof released.consistencyModels, typeof present.consistencyModels>,
  Keeps<typeof released.coreExports, typeof present.coreExports>,
  Keeps<typeof released.courseChapter, typeof present.courseChapter>,
  Keeps<typeof released.fileKind, typeof present.fileKind>,
  Keeps<typeof released.hintRequest, typeof present.hintRequest>,
  Keeps<typeof released.historyIn, typeof present.historyIn>,
  Keeps<typeof released.judgeHistory, typeof present.judgeHistory>,
  Keeps<typeof released.judgeLoaded, typeof present.judgeLoaded>,
  Keeps<typeof released.lastPanic, typeof present.lastPanic>,
  Keeps<typeof released.panicOnPurpose, typeof present.panicOnPurpose>,
  Keeps<typeof released.partMissing, typeof present.partMissing>,
  Keeps<typeof released.protocolLoaded, typeof present.protocolLoaded>,
  Keeps<typeof released.protocolProblems, typeof present.protocolProblems>,
  Keeps<typeof released.protocolText, typeof present.protocolText>,
  Keeps<typeof released.reasonsOf, typeof present.reasonsOf>,
  Keeps<typeof released.repairedAddress, typeof present.repairedAddress>,
  Keeps<typeof released.requirementRequest, typeof present.requirementRequest>,
  Keeps<typeof released.routeOf, typeof present.routeOf>,
  Keeps<typeof released.shippedText, typeof present.shippedText>,
  Keeps<typeof released.shortenLink, typeof present.shortenLink>,
  Keeps<typeof released.sitesLoaded, typeof present.sitesLoaded>,
  Keeps<typeof released.start, typeof present.start>,
  Keeps<typeof released.surveyOf, typeof present.surveyOf>,
  Keeps<typeof released.taskConclusion, typeof present.taskConclusion>,
  Keeps<typeof released.transcriptOf, typeof present.transcriptOf>,
  Keeps<typeof released.whyAnswer, typeof present.whyAnswer>,
  Keeps<typeof released.wordingOf, typeof present.wordingOf>,
  Keeps<released.InitInput, present.InitInput>,
  Keeps<released.SyncInitInput, present.SyncInitInput>,
  Keeps<typeof released.initSync, typeof present.initSync>,
  Keeps<typeof released.init, typeof present.default>,
];
