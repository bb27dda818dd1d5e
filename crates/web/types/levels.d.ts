// Written from the Rust types by their tests; do not edit.

export type AnomalyCell = { anomaly: string, title: string, sign: string,
/**
 * The meaning of `sign` in words, such as "does not occur".
 */
outcome: string, state: CellState,
/**
 * Identifies the run that a click on the cell opens: a value for [`Session::at_level`], or for SQL the
 * text of a scenario.
 */
run: string,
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

export type LevelName = {
/**
 * Such as a database; may be empty.
 */
family: string, name: string,
};

/**
 * The row of one isolation level in the table of anomalies.
 */
export type LevelRow = { level: LevelName, isChosen: boolean,
/**
 * The verdict on the user's interleaving at this level.
 */
verdict: ScheduleVerdict, cells: Array<AnomalyCell>,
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
