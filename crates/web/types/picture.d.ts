// Written from the Rust types by their tests; do not edit.

/**
 * Arrows between the indexes of one node's log.
 */
export type Arcs = { id: string, name: string, node: number, links: Array<Link>,
};

/**
 * The placement of a figure's tiles.
 */
export type Arrangement = "circle" | "rows" | "tiers" | "line" | "panel" | "lanes" | "versions";

/**
 * A part of a note that points at a node.
 */
export type Callout = { id: string, language: "en" | "zh", node: number,
/**
 * The index of a tile that is drawn; the node itself in a picture without tiles.
 */
tile: number,
/**
 * The index of a log entry, counted from 1.
 */
index: number | null,
/**
 * The first of several sentences, or else empty.
 */
title: string, text: string,
};

/**
 * The state of an element, which is drawn the same way in all parts of a picture.
 */
export type CellState = "settled" | "open" | "missing" | "gone" | "bad" | "conflict" | "now" | "locked";

/**
 * The label in the corner of a tile.
 */
export type Chip = { "kind": "none" } | { "kind": "period", period: number,
} | { "kind": "text", texts: Array<string>, colour: number,
};

/**
 * What a figure adds to a client.
 */
export type Client = {
/**
 * Alternatives for the latest operation; empty for the default text.
 */
request: Array<string>,
/**
 * A warning that the client is blocked, or about what was wrong with its last reply.
 */
warning: string,
/**
 * True if the client is of no interest at this step.
 */
isBystander: boolean,
/**
 * An answer of several values in two lines; empty for other answers.
 */
answerLines: Array<string>,
};

/**
 * The node `from` has informed the node `to`. A root has informed itself.
 */
export type Edge = { from: number, to: number,
/**
 * The edge's level in the tree, counted from 1. It also determines the colour.
 */
level: number,
};

/**
 * The log entry at one index, or a collapsed range of entries from `first` to `last`.
 */
export type Entry = { id: string, first: number, last: number, text: string,
/**
 * Shorter texts, which keep the entry's value.
 */
shorter: Array<string>,
/**
 * The value of an entry that a source gives as a plain number, such as a count.
 */
number: number | null, note: string,
/**
 * The parts of the note.
 */
noteLines: Array<string>,
/**
 * True for a collapsed range that cannot be expanded, such as a snapshot.
 */
isSealed: boolean,
/**
 * True for an entry without a value, of which only the period matters.
 */
isNoOp: boolean, colour: number, state: CellState,
};

export type FormerOwner = { text: string, colour: number,
};

/**
 * A set of nodes, such as a quorum.
 */
export type Group = { id: string,
/**
 * The group's label. In the `Rows` arrangement it may be empty, which draws an unlabelled band.
 */
name: string, note: string,
/**
 * The indexes of the tiles of `nodes`.
 */
members: Array<number>, nodes: Array<number>,
/**
 * In the `Rows` arrangement, the log index that the group encloses; `None` to enclose whole rows.
 */
index: number | null, colour: number, isBad: boolean,
/**
 * True if the group has settled nothing yet.
 */
isOpen: boolean,
/**
 * The reason why this group must share a node with the first group.
 */
overlap: Overlap | null,
};

/**
 * The column headings of a log in which each index is decided independently, starting at index 1.
 */
export type Headings = { id: string, name: string, columns: Array<Label>,
/**
 * For each column, true if a value is chosen, even if no node knows that yet.
 */
chosen: Array<boolean>,
};

/**
 * The path of a node's token, `hops` nodes clockwise.
 */
export type Journey = { from: number, hops: number,
/**
 * The hops between which the token has skipped nodes.
 */
gaps: Array<Link>, isStopped: boolean, text: string, note: string, colour: number,
};

/**
 * A key on the hash ring. It lies just before the position `tick`.
 */
export type Key = { text: string, tick: number, colour: number, isMoved: boolean,
};

/**
 * How the messages of one kind are drawn.
 */
export type KindStyle = {
/**
 * Chooses the tile of a sender that stands in several tiers.
 */
senderTier: number | null, receiverTier: number | null,
/**
 * The number of the protocol step, in the picture's `Track`, that messages of this kind belong to.
 */
step: number | null,
/**
 * True if messages of this kind are of no interest at this step.
 */
isBackground: boolean,
};

/**
 * A text with its shorter alternatives.
 */
export type Label = {
/**
 * The longest text comes first. Empty for no label.
 */
texts: Array<string>, priority: Priority,
};

export type Link = { from: number, to: number,
};

/**
 * Entries by index, counted from 1.
 */
export type Log = { id: string,
/**
 * The protocol's word for an index; empty for no headings.
 */
name: string, summary: string,
/**
 * A heading shows the index minus this offset.
 */
offset: number,
/**
 * True if the entries' colours stand for epochs (terms, ballots or views). An entry without a note
 * then shows its epoch.
 */
showsPeriods: boolean,
/**
 * The entries. An overwritten entry (state `Gone`) may share its index with the entry that replaced
 * it.
 */
entries: Array<Entry>,
};

/**
 * A line after an index, such as the commit index.
 */
export type Mark = { id: string, name: string, index: number,
/**
 * By node, its own value of the index, where the line crosses its row; `None` for a crashed node.
 */
own: Array<number | null>, state: MarkState,
/**
 * Explains the entries before the line.
 */
legendBefore: string,
/**
 * Alternatives that explain the dashed entries, the longest first.
 */
legendAfter: Array<string>,
};

export type MarkState = "settled" | "open" | "bad";

/**
 * A table with a row for each node's beliefs about all nodes, and a final row with the actual state.
 */
export type Matrix = { id: string, columns: Array<MatrixCell>, rows: Array<MatrixRow>, truth: MatrixRow,
};

/**
 * Both `texts` and `notes` are alternatives, the longest first.
 */
export type MatrixCell = { texts: Array<string>, notes: Array<string>, colour: number, state: CellState,
};

export type MatrixRow = { heading: MatrixCell, cells: Array<MatrixCell>,
};

/**
 * A node in the `Line` arrangement. The nodes at both ends have a label in `text`.
 */
export type Member = { node: number, text: string, note: string,
};

/**
 * How one message in flight is drawn.
 */
export type MessageStyle = { id: number,
/**
 * Replaces the default label.
 */
label: Label | null,
/**
 * The default label, if it has shorter forms.
 */
text: string, shorter: Array<string>, isMuted: boolean,
/**
 * In the `Rows` arrangement, the index of the single log entry that the message refers to, which
 * both logs have.
 */
entry: number | null,
};

/**
 * The ring that the nodes themselves form.
 */
export type NodeRing = { id: string, journeys: Array<Journey>,
};

/**
 * The nodes of a line, in order.
 */
export type Order = { id: string, members: Array<Member>,
};

export type Outcome = "success" | "failure";

export type Overlap = { title: string, text: string,
};

/**
 * A part of a tile or of a picture. Its `id` is unique in the picture, and stable from step to step.
 */
export type Part = { "kind": "table" } & Table | { "kind": "log" } & Log | { "kind": "tally" } & Tally | { "kind": "track" } & Track | { "kind": "group" } & Group | { "kind": "race" } & Race | { "kind": "headings" } & Headings | { "kind": "arcs" } & Arcs | { "kind": "mark" } & Mark | { "kind": "order" } & Order | { "kind": "tree" } & Tree | { "kind": "ring" } & Ring | { "kind": "nodeRing" } & NodeRing | { "kind": "matrix" } & Matrix;

/**
 * The figure of a cluster at one step.
 */
export type Picture = {
/**
 * How the tiles are placed. The page overrides this with `sites` or `sessions` once it has loaded
 * the code for those figures.
 */
arrangement: Arrangement | "sites" | "sessions",
/**
 * The names of the tiers, from the top; a name may be empty.
 */
tiers: Array<string>,
/**
 * By node, the name of its fixed role, which the page shows in place of the id. A node without
 * an entry, or with an empty one, keeps its id.
 */
names: Array<string>,
/**
 * One tile for each node in order, then the tiles of nodes that stand in a second tier.
 */
tiles: Array<Tile>,
/**
 * The parts that belong to no single tile.
 */
parts: Array<Part>,
/**
 * The style of each kind of message, indexed by kind. Kinds beyond the end have the default style.
 */
kinds: Array<KindStyle>,
/**
 * Arrows other than messages in flight, the most important first.
 */
traces: Array<Trace>,
/**
 * The messages in flight that differ from the default style.
 */
messages: Array<MessageStyle>,
/**
 * What the figure adds to each client, indexed by client. Clients beyond the end have the defaults.
 */
clients: Array<Client>,
/**
 * The callouts of the present note that still hold, in both languages.
 */
callouts: Array<Callout>,
/**
 * The nodes at which this step has violated a property; by default the node that acted.
 */
blamed: Array<number>,
/**
 * The nodes that this step has changed, if it is an action on `everyone`.
 */
changed: Array<number>,
/**
 * True if space is kept for groups, also while there are none.
 */
hasGroups: boolean,
/**
 * True if the run has sites, whose boxes replace the arrangement.
 */
hasSites: boolean,
/**
 * True for a run of SQL, whose figure of sessions replaces the arrangement.
 */
hasSessions: boolean,
/**
 * True if the protocol is defined by source code.
 */
hasSource: boolean,
/**
 * True if the scenario or its source code declares a table of designs.
 */
hasTable: boolean,
/**
 * True if the scenario itself declares that table.
 */
isTable: boolean,
/**
 * True if the run was derived from the scenario that declares a table of designs, such as the run
 * behind one cell of that table.
 */
isCell: boolean,
/**
 * The cut links from and to clients.
 */
clientCuts: Array<Link>,
/**
 * The present state in a sentence.
 */
summary: string,
/**
 * True if the run has actions, choices, output or a loop, whose controls need a row below the stage.
 */
isDesign: boolean,
/**
 * True if the source has declarations, by which it can be checked without options.
 */
isDeclared: boolean,
/**
 * The kind of each command that the protocol's source code defines: `action` for a node's own
 * action, `plain` for a command without an argument, or else `about`.
 */
commands: Array<string>,
};

/**
 * The order in which labels get space. A required label without space moves into the caption.
 */
export type Priority = "required" | "normal" | "optional";

/**
 * A panel that compares one timer of each node, side by side.
 */
export type Race = { id: string, name: string, note: string,
/**
 * The time at which the timers are shown; none for the present.
 */
frozenMs: number | null, timers: Array<Timer>, marks: Array<TimerMark>,
};

/**
 * A hash ring. Its positions (`ticks`) and keys have the colour of the node that owns them.
 */
export type Ring = { id: string,
/**
 * A title that states how many keys move; empty if no position on the ring has changed its owner.
 */
title: string, note: string, ticks: Array<Tick>, members: Array<RingMember>, keys: Array<Key>,
};

export type RingMember = { node: number, tick: number, colour: number,
};

export type Row = { id: string,
/**
 * Such as `v1`, or empty. The version stands before the text.
 */
version: string, text: string, note: string,
/**
 * The number of a protocol step in the picture's `Track`, shown before the note.
 */
step: number | null,
/**
 * The longest alternative comes first.
 */
shorter: Array<ShortRow>, colour: number, state: CellState,
/**
 * Set if the row tells how a transaction ended.
 */
outcome: Outcome | null,
};

export type ShortRow = { text: string, note: string,
};

export type Step = { number: number | null, text: string, note: string, state: StepState,
};

/**
 * A `failed` step has ended in an abort or a no. A `lost` one was forgotten in a crash.
 */
export type StepState = "done" | "failed" | "current" | "stuck" | "pending" | "lost";

export type Table = { id: string,
/**
 * The number of rows for which space is kept.
 */
capacity: number, style: TableStyle, rows: Array<Row>,
};

/**
 * The notes of a table are `remarks` on its texts, or the `values` of the names in its texts. With
 * `columns` the rows stand side by side, each text above its note.
 */
export type TableStyle = "remarks" | "values" | "columns";

/**
 * The votes or acknowledgements that a node has collected.
 */
export type Tally = { id: string,
/**
 * The tally's label. Empty if only its count is shown, in the header of the node's tile.
 */
name: string,
/**
 * The number of slots drawn for answers; zero while the node collects none.
 */
slots: number, count: number,
/**
 * The nodes that have answered; empty if only their number is known.
 */
voters: Array<number>, isReached: boolean, colour: number,
};

export type Tick = { text: string, colour: number,
/**
 * The previous owner of this ring position, if the last membership change reassigned it.
 */
former: FormerOwner | null,
};

/**
 * The card of a node in one of its roles.
 */
export type Tile = { id: string, node: number,
/**
 * The tier that the tile belongs to. The `Line` arrangement draws tier 0 apart from the line, and
 * `Lanes` sorts the lanes by tier.
 */
tier: number,
/**
 * The alternatives for the text below the name, the preferred one first. A protocol gives only
 * shorter forms of its activity.
 */
status: Array<string>, chip: Chip,
/**
 * The colour of the node's lane, and the key to the colours of its entries or arcs.
 */
colour: number,
/**
 * True if the node is drawn as a leader. Always false for a crashed node.
 */
isLeader: boolean, isCandidate: boolean,
/**
 * True for a row whose node talks to all others.
 */
isHub: boolean,
/**
 * True for a role that the node does not play. The node has another tile.
 */
isUnused: boolean,
/**
 * True for a role that never leads, such as a view service beside a primary.
 */
isAside: boolean, isByzantine: boolean,
/**
 * The text in which the user can type now.
 */
editor: string | null,
/**
 * The contents of the tile, from top to bottom. Their kinds and capacities stay the same through a
 * run, so that nodes do not move.
 */
parts: Array<Part>,
};

/**
 * One node's timer in a `Race`. Both times are zero if the timer is not running.
 */
export type Timer = { armedMs: number, dueMs: number, text: string, note: string, isWinner: boolean,
};

/**
 * An event on the timer of a node.
 */
export type TimerMark = { node: number, ms: number, text: string,
};

/**
 * An arrow between two endpoints that shows something other than a message in flight, such as a
 * delivered or lost message.
 */
export type Trace = { from: number, to: number, kind: TraceKind, messageKind: number | null, label: Label,
/**
 * The number of a protocol step in the picture's `Track`, shown before the label.
 */
step: number | null,
/**
 * In the `Rows` arrangement, the index of the single log entry that the message referred to.
 */
entry: number | null,
};

/**
 * A `current` trace is the subject of the figure, a `counted` one is an answer in a tally, and a
 * `waiting` one leads from a client to the node that holds its request.
 */
export type TraceKind = "delivered" | "current" | "lost" | "blocked" | "counted" | "waiting";

export type Track = { id: string, steps: Array<Step>,
};

/**
 * The spread of a value from node to node.
 */
export type Tree = { id: string, rootLabel: string,
/**
 * The heading of each level.
 */
levels: Array<string>, edges: Array<Edge>,
};
