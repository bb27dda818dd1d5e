// The released declarations of pkg/consensus_playground.d.ts. Written by xtask/freeze/npm.mjs; do not edit.

import type * as present from "../../../pkg/consensus_playground.js";

declare namespace released {
  export type About = { protocol: string, title: LanguageWords, about: LanguageWords, nodes: number, clients: number, seed: string, pace: Pace, openAt: number, network: string, workload: string | null, workloads: Array<WorkloadView>, settings: Array<SettingValue>, rulesOff: Array<string>, };
  export type After = { text: string, state: string, same: boolean, sent: number, violated: Array<string>, };
  export type Assignment = { id: string | null, about: Words, checksum: string, scenario: string, nodes: number, isRandomised: boolean, budget: Array<[string, number]>, requirements: Array<Requirement>, handout: string | null, };
  export type BranchView = { id: number, parent: number | null, at: number, length: number, endMs: number, };
  export type Card = { activity: string, tally: Tally | null, cells: Array<LogCell>, skipped: number, };
  export type Challenge = { start: string, goal: string, hint: Words, solution: string, };
  export type Chapter = { id: string, title: Words, items: Array<Item>, };
  export type CheckState = { id: string, violated: ViolationView | null, };
  export type Choice = { say: Words, when: string, };
  export type ClientFrame = { name: string, contact: number, open: OpenFrame | null, last: LastFrame | null, };
  export type CommandKind = { name: string, text: string, };
  export type CursorView = { branch: number, index: number, length: number, nowMs: number, branches: number, };
  export type Exercise = { program: string, };
  export type ExpectationView = { index: number, text: string, ok: boolean | null, why: string | null, };
  export type ExplorationView = { progress: string, distinct: number, generated: number, depth: number, frontier: number, tableBytes: number, pruned: Array<number>, collisionsMillionths: number, budget: string, search: string, judged: [number, number], property: string | null, why: string | null, };
  export type Field = { name: string, value: string, };
  export type Formula = { text: string, filled: string, holds: boolean, meaning: string, quorums: Array<Quorum>, };
  export type Hunt = { protocol: string, rule: string, isLarger: boolean, text: string, request: Array<string>, property: string | null, length: number, };
  export type Inspection = { now: NodeView, before: NodeView | null, };
  export type Invariant = { id: string, source: string, text: string, };
  export type Item = { id: string, title: Words, about: Words, task: Task, };
  export type LabelView = { short: string, fields: Array<Field>, kind: string, period: number, };
  export type LanguageWords = { en: string | null, zh: string | null, };
  export type LastFrame = { text: string, brief: string, outcome: string | null, };
  export type LastView = { text: string, touched: number | null, applied: Array<string>, missed: Array<string>, refused: string | null, said: Phrase | null, sent: Array<number>, violated: Array<string>, };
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
  export type OpenFrame = { id: number, text: string, brief: string, };
  export type OperationKind = { name: string, parts: Array<string>, };
  export type OperationView = { client: number, text: string, callIndex: number, callMs: number, returnIndex: number | null, returnMs: number | null, outcome: string | null, gaveUpIndex: number | null, };
  export type Pace = "by-time" | "by-hand" | "at-random";
  export type Phrase = string | { template: string, values: Array<Phrase>, };
  export type PreventionView = { rule: string, from: number, at: number | null, };
  export type ProtocolText = { problem: TextProblem | null, names: Array<Name>, };
  export type Question = { ask: Words, choices: Array<Choice>, };
  export type Quiz = { kind: QuizKind, read: [string, string] | null, from: number, at: number, choices: Array<string>, right: number, };
  export type QuizKind = "leader" | "read" | "change";
  export type Quorum = { name: string, size: number, };
  export type ReadsAfter = { waitMs: number, reads: number, stale: number, };
  export type Requirement = { line: number, isGoal: boolean, subject: string, request: Array<string>, };
  export type Rule = { id: string, source: string, text: string, without: string, protects: Array<string>, };
  export type RuleState = { id: string, on: boolean, offAt: Array<number>, };
  export type SearchOptions = { budget: Array<[string, number]>, offers: Array<string>, timers: Array<string>, waitMs: number, seed: number, states: number, searches: [string, string, string, string, string, string], properties: Array<string>, reductions: Array<string>, unusual: Array<string>, };
  export type SessionError = { kind: string, code: string, message: string, line: number | null, column: number | null, };
  export type Setting = { id: string, text: string, default: number, range: SettingRange, };
  export type SettingRange = { "number": [number, number] } | { "choice": Array<string> };
  export type SettingValue = { id: string, value: string, };
  export type Shape = "plain" | "double" | "dashed" | "dotted";
  export type Sheet = { id: string, title: string, source: string, guarantee: string, period: string, nodes_default: number, nodes_range: [number, number], messages: Array<MessageKind>, timers: Array<TimerKind>, commands: Array<CommandKind>, rules: Array<Rule>, invariants: Array<Invariant>, settings: Array<Setting>, operations: Array<OperationKind>, };
  export type Status = "up" | "paused" | "down";
  export type Step = { at: number, say: Words, question: Question | null, };
  export type StepReason = { at: number, node: string | null, changes: Array<Field>, sent: Array<string>, missed: Array<string>, neededBy: number | null, enables: boolean, };
  export type Story = { text: string, link: string, lines: Array<string>, };
  export type Survey = { writesMs: Array<number>, readsMs: Array<number>, staleness: Array<ReadsAfter>, };
  export type Tally = { count: number, needed: number, };
  export type Task = { "lesson": Lesson } | { "challenge": Challenge } | { "exercise": Exercise };
  export type TextProblem = { line: number, column: number, message: string, };
  export type TimerFrame = { timer: number, name: string, spanMs: number, dueMs: number | null, };
  export type TimerKind = { name: string, text: string, };
  export type Tone = "append" | "vote" | "client" | "control";
  export type TradeoffView = { asked: number, answered: number, reads: number, fresh: number, };
  export type ViolationView = { index: number, atMs: number, why: string, said: Phrase, };
  export type Words = { en: string, zh: string, };
  export type WorkloadView = { id: string, text: string, };
  export type AnomalyView = { name: string, also: string | null, excludes: Array<string>, circle: Array<DependencyView>, more: number, };
  export type DependencyView = { place: number, client: string, text: string, line: number, why: string, kind: string, };
  export type DrawnBar = { place: number, lane: number, from: number, to: number, point: number | null, number: number | null, label: string, text: string, line: number, open: boolean, culprit: boolean, };
  export type Facts = { format: string, object: string, operations: number, clients: number, models: Array<string>, };
  export type JudgedFile = { format: string, object: string, operations: number, clients: number, holds: boolean | null, why: string, culprits: Array<number>, };
  export type Left = { "kind": "nothing" } | { "kind": "other-keys" } & { key: string } | { "kind": "far", from: number, of: number, };
  export type ModelView = { id: string, title: string, definition: string, source: string, availability: string, };
  export type Models = { models: Array<ModelView>, implications: Array<[string, string]>, };
  export type OrderView = { client: string | null, session: number, places: Array<number>, };
  export type PictureView = { lanes: Array<string>, width: number, bars: Array<DrawnBar>, left: Left, };
  export type Standing = { judged: number, of: number, model: string | null, done: number, parts: number, tried: number, verdict: VerdictView | null, };
  export type Told = { place: number, client: string, text: string, line: number, };
  export type VerdictView = { state: string, why: string, culprits: Array<Told>, more: number, at: number | null, orders: Array<OrderView>, more_orders: number, tried: number, anomaly: AnomalyView | null, };
  export class Explorer { free(): void; [Symbol.dispose](): void; advance(states: number): string; static fromText(text: string, request: string): Explorer; isRandomised(): boolean; story(language?: string | null, title?: string | null, note?: string | null): Story | null; view(): ExplorationView; }
  export class Judging { free(): void; [Symbol.dispose](): void; advance(steps: number): Standing; facts(): Facts; static fromText(text: string, format: string | null | undefined, object: string | null | undefined, models: string, steps: number, memory_bytes: number): Judging; picture(model: string): PictureView; }
  export class Playground { free(): void; [Symbol.dispose](): void; about(): About; act(action: {type: string, [name: string]: unknown}): void; after(word: string, about: number, timer: number, operation?: string | null): After; atEnd(): boolean; bounds(): string[]; branches(): BranchView[]; can(action: {type: string, [name: string]: unknown}): SessionError | null; changed(line: string): string; checks(): CheckState[]; clients(): ClientFrame[]; cursor(): CursorView; cuts(): number[][]; describe(branch: number, index: number): string; diagram(branch: number, from: number, to: number): Int32Array; divergence(): string | undefined; expectations(): ExpectationView[]; fingerprint(): string; forProtocol(id: string): string; formulas(): Formula[]; forward(): boolean; static fromLink(link: string): Playground; static fromQuery(query: string): Playground | undefined; static fromText(text: string): Playground; history(): string; hunts(): Hunt[]; inspect(node: number): Inspection | null; label(id: number): LabelView | null; last(): LastView; lies(node: number): string | undefined; link(whole: boolean): string; messages(): Int32Array; meters(): Meter[]; metrics(): MetricsView; missed(): MissedView[]; nextMs(): number | undefined; next(): NextView | null; nodes(): NodeFrame[]; note(): NoteView | null; notes(): NoteView[]; operations(branch: number): OperationView[]; preventions(invariant: string): PreventionView[]; program(): string | undefined; static qrModules(text: string): Uint8Array | undefined; query(): string | undefined; quiz(): Quiz | null; reached(goals: string, from: number): number | null; replayWith(rule: string, from: number): void; rewritten(source: string): Playground; rules(): RuleState[]; runUntil(ms: number): number; searchOptions(): SearchOptions; searchText(): string; seek(branch: number, index: number): void; setNow(ms: number): void; setPace(word: string): void; sheet(): Sheet; snapshotCut(): Uint32Array; statuses(branch: number, index: number): Uint8Array; text(): string; tradeoff(cut: number): TradeoffView; transcript(from: number, to: number): string[]; }
  export function assignmentOf(source: string): Assignment;
  export function benchmarkActions(text: string, count: number): string;
  export function benchmarkHistory(text: string, rounds: number): boolean | undefined;
  export function consistencyModels(): Models;
  export function coreExports(): WebAssembly.ModuleImports;
  export function courseChapter(text: string): Chapter;
  export function hintRequest(start: string, solution: string, goals: string): string;
  export function judgeHistory(text: string, format?: string | null, object?: string | null, guarantee?: string | null): JudgedFile;
  export function judgeLoaded(): void;
  export function lastPanic(): string | undefined;
  export function panicOnPurpose(): void;
  export function partMissing(part: number): void;
  export function protocolLoaded(id: string): void;
  export function protocolText(source: string): ProtocolText;
  export function reasonsOf(start: string, found: string, count: number): StepReason[];
  export function shippedText(name: string): string;
  export function start(): void;
  export function surveyOf(scenario: string, seeds: number): Survey;
  export function transcriptOf(text: string): string;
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
  Keeps<released.Assignment, present.Assignment>,
  Keeps<released.BranchView, present.BranchView>,
  Keeps<released.Card, present.Card>,
  Keeps<released.Challenge, present.Challenge>,
  Keeps<released.Chapter, present.Chapter>,
  Keeps<released.CheckState, present.CheckState>,
  Keeps<released.Choice, present.Choice>,
  Keeps<released.ClientFrame, present.ClientFrame>,
  Keeps<released.CommandKind, present.CommandKind>,
  Keeps<released.CursorView, present.CursorView>,
  Keeps<released.Exercise, present.Exercise>,
  Keeps<released.ExpectationView, present.ExpectationView>,
  Keeps<released.ExplorationView, present.ExplorationView>,
  Keeps<released.Field, present.Field>,
  Keeps<released.Formula, present.Formula>,
  Keeps<released.Hunt, present.Hunt>,
  Keeps<released.Inspection, present.Inspection>,
  Keeps<released.Invariant, present.Invariant>,
  Keeps<released.Item, present.Item>,
  Keeps<released.LabelView, present.LabelView>,
  Keeps<released.LanguageWords, present.LanguageWords>,
  Keeps<released.LastFrame, present.LastFrame>,
  Keeps<released.LastView, present.LastView>,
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
  Keeps<released.OpenFrame, present.OpenFrame>,
  Keeps<released.OperationKind, present.OperationKind>,
  Keeps<released.OperationView, present.OperationView>,
  Keeps<released.Pace, present.Pace>,
  Keeps<released.Phrase, present.Phrase>,
  Keeps<released.PreventionView, present.PreventionView>,
  Keeps<released.ProtocolText, present.ProtocolText>,
  Keeps<released.Question, present.Question>,
  Keeps<released.Quiz, present.Quiz>,
  Keeps<released.QuizKind, present.QuizKind>,
  Keeps<released.Quorum, present.Quorum>,
  Keeps<released.ReadsAfter, present.ReadsAfter>,
  Keeps<released.Requirement, present.Requirement>,
  Keeps<released.Rule, present.Rule>,
  Keeps<released.RuleState, present.RuleState>,
  Keeps<released.SearchOptions, present.SearchOptions>,
  Keeps<released.SessionError, present.SessionError>,
  Keeps<released.Setting, present.Setting>,
  Keeps<released.SettingRange, present.SettingRange>,
  Keeps<released.SettingValue, present.SettingValue>,
  Keeps<released.Shape, present.Shape>,
  Keeps<released.Sheet, present.Sheet>,
  Keeps<released.Status, present.Status>,
  Keeps<released.Step, present.Step>,
  Keeps<released.StepReason, present.StepReason>,
  Keeps<released.Story, present.Story>,
  Keeps<released.Survey, present.Survey>,
  Keeps<released.Tally, present.Tally>,
  Keeps<released.Task, present.Task>,
  Keeps<released.TextProblem, present.TextProblem>,
  Keeps<released.TimerFrame, present.TimerFrame>,
  Keeps<released.TimerKind, present.TimerKind>,
  Keeps<released.Tone, present.Tone>,
  Keeps<released.TradeoffView, present.TradeoffView>,
  Keeps<released.ViolationView, present.ViolationView>,
  Keeps<released.Words, present.Words>,
  Keeps<released.WorkloadView, present.WorkloadView>,
  Keeps<released.AnomalyView, present.AnomalyView>,
  Keeps<released.DependencyView, present.DependencyView>,
  Keeps<released.DrawnBar, present.DrawnBar>,
  Keeps<released.Facts, present.Facts>,
  Keeps<released.JudgedFile, present.JudgedFile>,
  Keeps<released.Left, present.Left>,
  Keeps<released.ModelView, present.ModelView>,
  Keeps<released.Models, present.Models>,
  Keeps<released.OrderView, present.OrderView>,
  Keeps<released.PictureView, present.PictureView>,
  Keeps<released.Standing, present.Standing>,
  Keeps<released.Told, present.Told>,
  Keeps<released.VerdictView, present.VerdictView>,
  Keeps<released.Explorer, present.Explorer>,
  Keeps<Statics<typeof released.Explorer>, typeof present.Explorer>,
  Keeps<released.Judging, present.Judging>,
  Keeps<Statics<typeof released.Judging>, typeof present.Judging>,
  Keeps<released.Playground, present.Playground>,
  Keeps<Statics<typeof released.Playground>, typeof present.Playground>,
  Keeps<typeof released.assignmentOf, typeof present.assignmentOf>,
  Keeps<typeof released.benchmarkActions, typeof present.benchmarkActions>,
  Keeps<typeof released.benchmarkHistory, typeof present.benchmarkHistory>,
  Keeps<typeof released.consistencyModels, typeof present.consistencyModels>,
  Keeps<typeof released.coreExports, typeof present.coreExports>,
  Keeps<typeof released.courseChapter, typeof present.courseChapter>,
  Keeps<typeof released.hintRequest, typeof present.hintRequest>,
  Keeps<typeof released.judgeHistory, typeof present.judgeHistory>,
  Keeps<typeof released.judgeLoaded, typeof present.judgeLoaded>,
  Keeps<typeof released.lastPanic, typeof present.lastPanic>,
  Keeps<typeof released.panicOnPurpose, typeof present.panicOnPurpose>,
  Keeps<typeof released.partMissing, typeof present.partMissing>,
  Keeps<typeof released.protocolLoaded, typeof present.protocolLoaded>,
  Keeps<typeof released.protocolText, typeof present.protocolText>,
  Keeps<typeof released.reasonsOf, typeof present.reasonsOf>,
  Keeps<typeof released.shippedText, typeof present.shippedText>,
  Keeps<typeof released.start, typeof present.start>,
  Keeps<typeof released.surveyOf, typeof present.surveyOf>,
  Keeps<typeof released.transcriptOf, typeof present.transcriptOf>,
  Keeps<typeof released.wordingOf, typeof present.wordingOf>,
  Keeps<released.InitInput, present.InitInput>,
  Keeps<released.SyncInitInput, present.SyncInitInput>,
  Keeps<typeof released.initSync, typeof present.initSync>,
  Keeps<typeof released.init, typeof present.default>,
];
