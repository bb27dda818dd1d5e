// The core of the playground. "The npm package" in the manual has examples.

/** What a call throws for bad input. It is a plain object, and no `Error`. */
export interface SessionError {
  /** Such as `text`, `link`, `refused` or `bound`. In a browser, `load` means that `load` must be called first. */
  kind: string;
  /** A word for the reason. */
  code: string;
  message: string;
  /** The position in a text, counted from 1. */
  line: number | null;
  column: number | null;
}

/**
 * In a browser, fetches the core and what is named. In Node everything is loaded on import.
 * @param needs each a protocol, such as `raft` or `written`; `search`; `history`; or a link to open or to shorten
 */
export declare function load(...needs: string[]): Promise<void>;

/** What the command `run` prints for a scenario. */
export declare function transcriptOf(text: string): string;

/** The shortest link to the same run. */
export declare function shortenLink(link: string): string;

/** Lets scenarios and links name a node module. Returns the text of an empty scenario of it. */
export declare function addModule(bytes: Uint8Array): string;

/** A run, with a position in it. */
export declare class Playground {
  private constructor();
  static fromText(text: string): Playground;
  static fromLink(link: string): Playground;
  cursor(): CursorView;
  /** Goes to where `index` actions of a branch have happened. The first branch is 0. */
  seek(branch: number, index: number): void;
  /** Advances by one action; false if none is left. */
  forward(): boolean;
  /** Advances to a simulated time. Returns the number of actions that happened. */
  runUntil(ms: number): number;
  /** Applies an action. Before the end of a branch, that starts another branch. */
  act(action: Action): void;
  /** Why an action is impossible, or null. */
  can(action: Action): SessionError | null;
  nodes(): NodeFrame[];
  clients(): ClientFrame[];
  /** The protocol's invariants. */
  checks(): CheckState[];
  /** The scenario's `expect` lines. */
  expectations(): ExpectationView[];
  /** The present branch as a scenario. */
  text(): string;
  /** A share link's fragment: of the whole branch, or of the actions up to the position. */
  link(whole: boolean): string;
  /** The client history up to the position, as lines of JSON. */
  history(): string;
  free(): void;
}

/** Such as `{ type: "crash", node: 0 }`. Nodes and clients count from 0. */
export interface Action {
  type: string;
  [name: string]: unknown;
}

export interface CursorView {
  branch: number;
  /** How many actions have happened. */
  index: number;
  /** How many actions the branch has. */
  length: number;
  /** The simulated time. */
  nowMs: number;
  /** How many branches there are. */
  branches: number;
}

export interface NodeFrame {
  name: string;
  status: "up" | "paused" | "down";
  /** Whether its writes are held back. */
  diskHeld: boolean;
  clockMs: number;
  /** In thousandths; a correct clock has 1000. */
  clockRate: number;
  /** The running timers. `dueMs` is null while the clock stands still. */
  timers: { timer: number; name: string; spanMs: number; dueMs: number | null }[];
  view: NodeView;
}

export interface NodeView {
  role: string;
  /** The term, ballot or view. */
  period: number;
  /** The state that survives a crash. */
  durable: Field[];
  /** The state that a crash loses. */
  volatile: Field[];
  /** The node's copy of the data, by key. */
  data: Field[];
  logs: LogView[];
}

export interface Field {
  name: string;
  value: string;
}

export interface LogView {
  title: string;
  durable: boolean;
  /** How many entries precede `cells`, which has only the end of a long log. */
  skipped: number;
  cells: { index: number; period: number; text: string; committed: boolean }[];
}

export interface ClientFrame {
  name: string;
  /** The node that it asks next. */
  contact: number;
  /** The operation that it waits for. */
  open: { id: number; text: string } | null;
  /** Its last operation that ended. `outcome` is null if it gave up. */
  last: { text: string; outcome: string | null } | null;
}

export interface CheckState {
  id: string;
  /** After how many actions, when and why the invariant became false. */
  violated: { index: number; atMs: number; why: string } | null;
}

export interface ExpectationView {
  /** After how many actions it is checked. */
  index: number;
  text: string;
  /** Null until the position has reached it. */
  ok: boolean | null;
  /** What was found instead. */
  why: string | null;
}

/** A search from where a scenario ends. */
export declare class Explorer {
  private constructor();
  /** @param request options of the command `explore` without their dashes, one on each line */
  static fromText(text: string, request: string): Explorer;
  /** Expands that many states. Returns `running` until the search ends. */
  advance(states: number): string;
  view(): ExplorationView;
  /** The verdicts so far, and what they rest on. */
  report(): SearchReport | null;
  /** The run to what was found, or null. */
  story(): Story | null;
  free(): void;
}

export interface ExplorationView {
  /** The last result of `advance`. */
  progress: string;
  /** Counts of states: different ones, all that were generated, and those still to be expanded. */
  distinct: number;
  generated: number;
  frontier: number;
  /** The states on the longest of the shortest runs. */
  depth: number;
  budget: string;
  /** The order of the search, such as `breadth`. */
  search: string;
  /** The violated property. */
  property: string | null;
  /** Why it is violated, or which goal was reached. */
  why: string | null;
}

export interface SearchReport {
  properties: PropertyReport[];
  /** The model that was searched, in sentences. */
  assumptions: string[];
  /** What lay outside it. */
  notTried: string[];
  /** How often each handler of source code ran. */
  handlers: { name: string; line: number; count: number }[];
  /** The lines of handlers that never ran. */
  unreachedLines: number[];
  /** Whether a choice had too many outcomes to try them all. */
  isSampled: boolean;
}

export interface PropertyReport {
  name: string;
  kind: "invariant" | "reachability" | "liveness" | "consistency";
  text: string;
  /** The line of its function in source code, or 0. */
  line: number;
  verdict: "holds" | "violated" | "reached" | "unreached" | "undecided";
}

export interface Story {
  /** The run as a scenario. */
  text: string;
  link: string;
  /** Its actions, as lines of that scenario. */
  lines: string[];
}

/**
 * Checks a history, as the command `history` does. The format and the object type are guessed unless they are given.
 * @param guarantee a consistency model or an isolation level; the default is `linearizable`
 */
export declare function judgeHistory(
  text: string,
  format?: string | null,
  object?: string | null,
  guarantee?: string | null,
): JudgedFile;

export interface JudgedFile {
  format: string;
  object: string;
  operations: number;
  clients: number;
  /** Null if the check was inconclusive. */
  holds: boolean | null;
  /** Empty if the guarantee holds. */
  why: string;
  /** The lines of the operations that prove a violation. */
  culprits: number[];
}

/** A check of a history in slices, against several consistency models in turn. */
export declare class Judging {
  private constructor();
  /**
   * @param models their names, separated by spaces; empty for all
   * @param steps the most search steps for each model
   * @param memoryBytes the most memory for each model's search
   */
  static fromText(
    text: string,
    format: string | null | undefined,
    object: string | null | undefined,
    models: string,
    steps: number,
    memoryBytes: number,
  ): Judging;
  facts(): Facts;
  /** Goes on for about so many steps, or to the next verdict. */
  advance(steps: number): Standing;
  /** Checks a history of transactions against all isolation levels at once. Empty for other histories. */
  levels(): LevelView[];
  /** The verdict on all models so far. */
  conclusion(): Conclusion;
  free(): void;
}

export interface Facts {
  format: string;
  object: string;
  operations: number;
  clients: number;
  /** The models to check, in order. */
  models: string[];
}

export interface Standing {
  /** How many models have a verdict, of how many. */
  judged: number;
  of: number;
  /** The model that is being checked, or that has just got its verdict. */
  model: string | null;
  /** That verdict. */
  verdict: VerdictView | null;
}

export interface VerdictView {
  state: "holds" | "violated" | "gave-up" | "not-applicable";
  why: string;
  /** The operations that prove a violation. */
  culprits: { client: string; text: string; line: number }[];
  /** How many of them a long list leaves out. */
  more: number;
  /** An anomaly of transactions, such as `G2-item`, also called `write skew`. */
  anomaly: { name: string; also: string | null } | null;
}

export interface LevelView {
  id: string;
  /** The weaker levels. */
  implies: string[];
  verdict: VerdictView;
}

/** As the field `conclusion` of the command line's JSON. */
export interface Conclusion {
  verdict: "holds" | "violated" | "inconclusive";
  summary: string;
  checked: number;
  reasons: { kind: string; text: string }[];
  omitted?: { kind: string; text: string }[];
}
