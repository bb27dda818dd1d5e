// The typed figure that `playground.picture()` answers. A `colour` is the number of a period; zero for none.

export type Arrangement = "circle" | "rows" | "tiers" | "line" | "panel" | "lanes" | "versions";
export type CellState = "settled" | "open" | "missing" | "gone" | "bad" | "conflict" | "now" | "locked";
export type Priority = "required" | "normal" | "optional";
/** Alternatives, the longest first; none for no label. */
export type Label = { texts: string[]; priority: Priority };

export type Picture = {
  arrangement: Arrangement;
  tiers: string[];
  /** One for each node in order, then the tiles of nodes that stand in a second tier. */
  tiles: Tile[];
  parts: Part[];
  /** By kind of message; may be short. */
  kinds: KindStyle[];
  /** The most important first. */
  traces: Trace[];
  messages: MessageStyle[];
  /** By client; may be short. */
  clients: Client[];
  callouts: Callout[];
  hasGroups: boolean;
  summary: string;
  isDesign: boolean;
  isDeclared: boolean;
  commands: string[];
};
export type KindStyle = { senderTier: number | null; receiverTier: number | null; step: number | null; isBackground: boolean };
export type MessageStyle = {
  id: number;
  /** Replaces the default label. */
  label: Label | null;
  /** Shorter forms of the default label, the longest first. */
  shorter: string[];
  text: string;
  isMuted: boolean;
  /** Between two rows: the index of the one entry that the message is about, which both logs have. */
  entry: number | null;
};
export type TraceKind = "delivered" | "current" | "lost" | "blocked" | "counted" | "waiting";
/** `step` is the number before the label; `entry` is as in a message. */
export type Trace = { from: number; to: number; kind: TraceKind; messageKind: number | null; label: Label; step: number | null; entry: number | null };
export type Client = { request: string[]; warning: string; isBystander: boolean; answerLines: string[] };
/** `index` is as written in the note, which is as the headings count. */
export type Callout = { id: string; language: "en" | "zh"; node: number; tile: number; index: number | null; title: string; text: string };

export type Chip = { kind: "none" } | { kind: "period"; period: number } | { kind: "text"; texts: string[]; colour: number };
export type Tile = {
  id: string;
  node: number;
  /** In a line, tier 0 stands apart. Lanes are ordered by tier. */
  tier: number;
  status: string[];
  chip: Chip;
  colour: number;
  isLeader: boolean;
  isCandidate: boolean;
  isHub: boolean;
  isUnused: boolean;
  isAside: boolean;
  isByzantine: boolean;
  editor: string | null;
  parts: Part[];
};

export type Part = { id: string } & (
  | ({ kind: "table" } & Table)
  | ({ kind: "log" } & Log)
  | ({ kind: "tally" } & Tally)
  | ({ kind: "track" } & Track)
  | ({ kind: "group" } & Group)
  | ({ kind: "race" } & Race)
  | ({ kind: "headings" } & Headings)
  | ({ kind: "arcs" } & Arcs)
  | ({ kind: "mark" } & Mark)
  | ({ kind: "order" } & Order)
  | ({ kind: "tree" } & Tree)
  | ({ kind: "ring" } & Ring)
  | ({ kind: "nodeRing" } & NodeRing)
  | ({ kind: "matrix" } & Matrix)
);

export type TableStyle = "remarks" | "values" | "columns";
export type Table = { capacity: number; style: TableStyle; rows: Row[] };
export type ShortRow = { text: string; note: string };
export type Outcome = "success" | "failure";
export type Row = {
  id: string;
  version: string;
  text: string;
  note: string;
  step: number | null;
  shorter: ShortRow[];
  colour: number;
  state: CellState;
  /** Set if the row tells how a transaction ended. */
  outcome: Outcome | null;
};

/** Indexes count from 1; a heading is the index minus `offset`. `showsPeriods`: an entry without a note names its colour as a period. */
export type Log = { name: string; summary: string; offset: number; showsPeriods: boolean; entries: Entry[] };
/** `noteLines` are the parts of the note. `isSealed`: several indexes that cannot be unfolded, such as a snapshot. */
export type Entry = { id: string; first: number; last: number; text: string; shorter: string[]; note: string; noteLines: string[]; isSealed: boolean; colour: number; state: CellState };

/** `voters` is empty if only their count is known. */
export type Tally = { name: string; slots: number; count: number; voters: number[]; isReached: boolean; colour: number };

export type StepState = "done" | "failed" | "current" | "stuck" | "pending" | "lost";
export type Step = { number: number | null; text: string; note: string; state: StepState };
export type Track = { steps: Step[] };

export type Overlap = { title: string; text: string };
export type Group = {
  /** Between rows it may be empty: a band without a label. */
  name: string;
  note: string;
  /** Tiles. */
  members: number[];
  nodes: number[];
  /** Between rows, the index that the group encloses; null for whole rows. */
  index: number | null;
  colour: number;
  isBad: boolean;
  /** Not a quorum yet. */
  isOpen: boolean;
  /** The reason why a node is shared with the first group; null for the usual "in both". */
  overlap: Overlap | null;
};

/** A timer that does not run has both times at zero. */
export type Timer = { armedMs: number; dueMs: number; text: string; note: string; isWinner: boolean };
export type TimerMark = { node: number; ms: number; text: string };
export type Race = { name: string; note: string; frozenMs: number | null; timers: Timer[]; marks: TimerMark[] };

/** The headings of columns that are each decided by themselves, from index 1. */
export type Headings = { name: string; columns: Label[] };
export type Link = { from: number; to: number };
/** Arrows between indexes of one node's log. A part of the picture, not of the tile. */
export type Arcs = { name: string; node: number; links: Link[] };
export type MarkState = "settled" | "open" | "bad";
/** A line across all rows after `index`. The legends explain the entries on each side. */
export type Mark = { name: string; index: number; state: MarkState; legendBefore: string; legendAfter: string[] };

export type Member = { node: number; text: string; note: string };
/** The nodes of a line, in order. */
export type Order = { members: Member[] };

/** `from` has informed `to` on `level`, counted from 1, which is also the colour. A root has `from === to`. */
export type Edge = { from: number; to: number; level: number };
export type Tree = { rootLabel: string; levels: string[]; edges: Edge[] };

export type FormerOwner = { text: string; colour: number };
export type Tick = { text: string; colour: number; former: FormerOwner | null };
export type RingMember = { node: number; tick: number; colour: number };
/** A key lies just before its tick. */
export type Key = { text: string; tick: number; colour: number; isMoved: boolean };
/** A hash ring. `title` counts the keys that move. */
export type Ring = { title: string; note: string; ticks: Tick[]; members: RingMember[]; keys: Key[] };

/** The path of a node's token, `hops` nodes clockwise. `gaps` are the hops between which it skipped nodes. */
export type Journey = { from: number; hops: number; gaps: Link[]; isStopped: boolean; text: string; note: string; colour: number };
export type NodeRing = { journeys: Journey[] };

/** `texts` and `notes` are alternatives, the longest first. */
export type MatrixCell = { texts: string[]; notes: string[]; colour: number; state: CellState };
export type MatrixRow = { heading: MatrixCell; cells: MatrixCell[] };
/** What each node believes of each other one, above the truth. */
export type Matrix = { columns: MatrixCell[]; rows: MatrixRow[]; truth: MatrixRow };
