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

export type LevelName = {
/**
 * The family that the isolation level belongs to, such as a database's name; may be empty.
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
