// Written from the Rust types by their tests; do not edit.

export type AnomalyCell = { anomaly: string, title: string, sign: string,
/**
 * The meaning of the sign.
 */
outcome: string, state: CellState,
/**
 * Opens the cell's run: a value for [`Session::at_level`], or for SQL the text of a scenario.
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
 * One level in the table of anomalies.
 */
export type LevelRow = { level: LevelName, isChosen: boolean,
/**
 * The verdict on the user's interleaving at this level.
 */
verdict: ScheduleVerdict, cells: Array<AnomalyCell>,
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
