// Written from the Rust types by their tests; do not edit.

/**
 * A state of a node that lasts for several steps, drawn as a bar along the node's lane.
 */
export type Bar = { node: number, slot: number, step: number,
/**
 * The step at which the state ends; beyond the last step if its end is not shown.
 */
until: number, kind: BarKind, tone: Tone, text: string, note: string, colour: number,
/**
 * If a timer or command at another node made this state wrong, the title of a warning line drawn
 * across all lanes; otherwise empty.
 */
alarm: string,
};

export type BarKind = "state" | "band" | "round" | "fault";

export type Column = { name: string,
/**
 * Columns with equal names share this number, which counts from 0.
 */
group: number,
/**
 * The candidates for the remark below the column's name, longest first.
 */
remarks: Array<string>,
/**
 * The largest number of votes that a node needs in this phase; 0 if no node counts votes.
 */
need: number, tallies: Array<Tally>,
/**
 * The indices in `SpaceTime::stamps` of each sender's latest stamp in this column.
 */
stamps: Array<number>,
/**
 * The nodes that send in this phase because of messages of the same phase.
 */
followers: Array<number>,
/**
 * If one summary replaces the stamps' notes, the number of nodes with each value; otherwise empty.
 */
split: Array<number>,
};

/**
 * The causal past and future of one chosen event, which happens at `node` in `step`.
 */
export type Cone = { node: number, step: number,
/**
 * For each node, its last step in the causal past.
 */
past: Array<number | null>,
/**
 * For each node, its first step in the causal future.
 */
future: Array<number | null>,
};

export type Content = { "kind": "value" } | { "kind": "token" } | { "kind": "remark" } | { "kind": "refusal" } | { "kind": "reading", ms: number,
} | { "kind": "interval", from: number, to: number,
} | { "kind": "vector", entries: Array<number>, signs: Array<number>, relation: Relation,
} | { "kind": "recorded", initiates: boolean,
};

export type Heap = { name: string, amount: number | null, isHighlighted: boolean,
};

export type Message = { id: number, from: number, to: number, sent: number,
/**
 * The step at which the message is delivered or lost; beyond the last step if neither is shown.
 */
ended: number,
/**
 * The candidates for the message's label, longest first, for the layout to choose from.
 */
texts: Array<string>,
/**
 * Messages with equal labels share this number.
 */
wording: number, colour: number, role: Role,
/**
 * True if the message needs no label, because a bar or column names it or other messages matter
 * more.
 */
isImplied: boolean, isLost: boolean, isForged: boolean,
/**
 * True for a duplicate and for its original.
 */
isDuplicated: boolean,
/**
 * True if the receiver is crashed, paused or Byzantine when the message is delivered or lost. For a
 * message still in flight, this refers to the current step.
 */
meetsFault: boolean,
/**
 * The index in `bars` of the quorum round that the message belongs to, if any.
 */
round: number | null,
/**
 * The index in `Phases::columns` of the message's protocol phase; 0 in a diagram without phases.
 */
column: number,
};

export type Phases = {
/**
 * One column for each protocol phase, in causal order. A phase that recurs has several columns.
 */
columns: Array<Column>,
/**
 * The title of an extra last column that shows the nodes' outcomes; empty if there is no such
 * column.
 */
outcome: string,
/**
 * The indices in `SpaceTime::stamps` of the stamps in the column of outcomes.
 */
outcomes: Array<number>,
/**
 * True if there are so many messages that each column shows a summary instead of its stamps' notes.
 */
isMesh: boolean,
};

/**
 * An event's causal relation to the chosen event, which is the one that the `Cone` is drawn for.
 */
export type Relation = "chosen" | "past" | "concurrent" | "future";

/**
 * The part that a message plays in the diagram.
 */
export type Role = "usual" | "main" | "minor" | "background" | "futile" | "late" | "refused" | "harmful" | "delayed" | "marker" | "inChannel" | "orphan" | "reordered" | "enabling" | "uncounted";

/**
 * A space-time diagram. It includes recorded steps after the current one, so that the layout can leave
 * space for them.
 */
export type SpaceTime = {
/**
 * The index in the run of the first step shown.
 */
first: number,
/**
 * The index of the current step in `steps`.
 */
now: number, steps: Array<Step>, messages: Array<Message>, bars: Array<Bar>, stamps: Array<Stamp>, cone: Cone | null, sum: Sum | null, phases: Phases | null,
/**
 * The indices in the run at which the loop of a liveness counterexample begins and ends.
 */
cycle: [number, number] | null,
/**
 * The nodes that take no part in the run.
 */
idle: Array<number>,
};

/**
 * A label on a node's lane that shows state at a single event, such as a clock value.
 */
export type Stamp = { node: number, slot: number, step: number, content: Content, tone: Tone, name: string, text: string, note: string,
/**
 * True if an earlier stamp has the same note. In a diagram with phases, only the same column counts.
 */
repeatsNote: boolean, colour: number,
};

export type Step = { ms: number,
/**
 * The node or client that acts.
 */
lane: number | null,
/**
 * The name of the timer or command that caused the step; empty if there is none, or if a message
 * sent in this step has the same label.
 */
cause: string, isCommand: boolean, isViolation: boolean,
/**
 * True if any network link is cut after the step.
 */
isPartitioned: boolean,
};

/**
 * The amounts, such as money, that a distributed snapshot has counted, and their total.
 */
export type Sum = { name: string, heaps: Array<Heap>, total: number, verdict: string, tone: Tone,
};

export type Tally = { node: number, voters: Array<number>, need: number,
/**
 * The text for the result of the vote; empty until the quorum is complete.
 */
outcome: string,
/**
 * The value voted for, if nodes count votes for different values.
 */
value: string,
};

export type Tone = "plain" | "tentative" | "success" | "failure" | "highlighted";

/**
 * A delta: the diagram without its first `kept_steps` steps and `kept_messages` messages, which the
 * caller keeps from its previous revision.
 */
export type Update = { revision: number, keptSteps: number, keptMessages: number, diagram: SpaceTime,
};
