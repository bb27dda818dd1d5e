// Written from the Rust types by their tests; do not edit.

/**
 * A state that lasts.
 */
export type Bar = { node: number, slot: number, step: number,
/**
 * The step that ends it; beyond the last step if that is not shown.
 */
until: number, kind: BarKind, tone: Tone, text: string, note: string, colour: number,
/**
 * The title of a line across all lanes, if a timer or command at another node made the state wrong.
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
 * The alternatives for the remark below the name, longest first.
 */
remarks: Array<string>,
/**
 * The size of the largest quorum; 0 without tallies.
 */
need: number, tallies: Array<Tally>,
/**
 * The indices of the stamps: each sender's latest.
 */
stamps: Array<number>,
/**
 * The nodes that send in this phase because of messages of the same phase.
 */
followers: Array<number>,
/**
 * If one summary replaces the stamps' notes: the number of nodes with each value.
 */
split: Array<number>,
};

/**
 * The causal past and future of the chosen event.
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
 * The step of its delivery or loss; beyond the last step if neither is shown.
 */
ended: number,
/**
 * The alternatives for its label, longest first.
 */
texts: Array<string>,
/**
 * Messages with equal labels share this number.
 */
wording: number, colour: number, role: Role,
/**
 * True if a bar, a column or more important messages make its label unnecessary.
 */
isImplied: boolean, isLost: boolean, isForged: boolean,
/**
 * True for a duplicate and for its original.
 */
isDuplicated: boolean,
/**
 * True if the receiver is crashed, paused or Byzantine when the message ends, or else now.
 */
meetsFault: boolean,
/**
 * The index of the bar of its round.
 */
round: number | null,
/**
 * The index of the column of its phase.
 */
column: number,
};

export type Phases = {
/**
 * In causal order. A phase that recurs has several columns.
 */
columns: Array<Column>,
/**
 * The title of a last column for the nodes' outcomes; empty without one.
 */
outcome: string,
/**
 * The indices of the stamps in that column.
 */
outcomes: Array<number>,
/**
 * True if there are so many messages that the columns sum up their stamps.
 */
isMesh: boolean,
};

/**
 * An event's causal relation to the chosen event.
 */
export type Relation = "chosen" | "past" | "concurrent" | "future";

/**
 * The part that a message plays in the diagram.
 */
export type Role = "usual" | "main" | "minor" | "background" | "futile" | "late" | "refused" | "harmful" | "delayed" | "marker" | "inChannel" | "orphan" | "reordered" | "enabling" | "uncounted";

/**
 * A diagram. It includes the recorded future, so that the layout can leave space for it.
 */
export type SpaceTime = {
/**
 * The index in the run of the first step shown.
 */
first: number,
/**
 * The present step.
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
 * The state at an event.
 */
export type Stamp = { node: number, slot: number, step: number, content: Content, tone: Tone, name: string, text: string, note: string,
/**
 * True if an earlier stamp has the same note; along phases, one in the same column.
 */
repeatsNote: boolean, colour: number,
};

export type Step = { ms: number,
/**
 * The node or client that acts.
 */
lane: number | null,
/**
 * The name of the timer or command, unless a message of the step has the same label.
 */
cause: string, isCommand: boolean, isViolation: boolean,
/**
 * True if a link is cut after the step.
 */
isPartitioned: boolean,
};

/**
 * The amounts that a snapshot has counted.
 */
export type Sum = { name: string, heaps: Array<Heap>, total: number, verdict: string, tone: Tone,
};

export type Tally = { node: number, voters: Array<number>, need: number,
/**
 * Empty until the quorum is complete.
 */
outcome: string,
/**
 * The value voted for, if nodes count votes for different values.
 */
value: string,
};

export type Tone = "plain" | "tentative" | "success" | "failure" | "highlighted";

/**
 * A diagram without the leading steps and messages that are as in the caller's revision.
 */
export type Update = { revision: number, keptSteps: number, keptMessages: number, diagram: SpaceTime,
};
