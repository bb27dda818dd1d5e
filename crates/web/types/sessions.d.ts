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
 * One level in the table of anomalies.
 */
export type AnomalyRow = {
/**
 * The result of the open run's SQL at this level.
 */
level: LevelChip, cells: Array<AnomalyCell>,
};

/**
 * States look alike in all parts.
 */
export type CellState = "settled" | "open" | "missing" | "gone" | "bad" | "conflict" | "now" | "locked";

/**
 * The result of the whole order at one level.
 */
export type LevelChip = {
/**
 * The database.
 */
family: string, name: string, label: string, details: string, mood: Mood, isChosen: boolean,
/**
 * A value for the setup field `steps`; absent if the level cannot run the script.
 */
run: string | null,
};

/**
 * The keys of an index, or the rows of a table, with their locks.
 */
export type LockLine = { table: string, index: string | null,
/**
 * A null stands for keys that are left out.
 */
keys: Array<string | null>, spans: Array<LockSpan>,
};

/**
 * The keys have the positions from 1. The ends of the index lie before and after them.
 */
export type LockSpan = { connection: number, from: number, to: number,
/**
 * True if the lock covers the record at `to`.
 */
hasRecord: boolean,
/**
 * True if an insert waits to add the key at `to`.
 */
isInsert: boolean, isExclusive: boolean,
/**
 * True for a predicate lock, which blocks nobody.
 */
isPredicate: boolean, isWaiting: boolean, description: string,
};

export type Mood = "neutral" | "good" | "warning" | "bad";

/**
 * A fact, with a button that opens another run.
 */
export type Offer = { text: string, mood: Mood, button: string,
/**
 * A value for the setup field `steps`; absent if there is no run to offer.
 */
run: string | null,
};

/**
 * One step of a run of SQL.
 */
export type SessionsView = { connections: Array<string>,
/**
 * The modelled server, and the number of statements that each connection got.
 */
reading: string, levels: Array<LevelChip>,
/**
 * The steps so far, and then those still to come.
 */
rows: Array<StatementRow>,
/**
 * The most important line comes first.
 */
lines: Array<LockLine>, waits: Array<Wait>,
/**
 * True if `lines` and `waits` show the moment before this step's rollback of a victim.
 */
isDeadlock: boolean, tables: Array<TableRows>,
/**
 * After the last step, the comparison with the serial orders.
 */
verdict: string | null,
/**
 * False if `verdict` says that no serial order gives the result.
 */
isSerial: boolean,
/**
 * Present if the server has a choice.
 */
outcomes: Offer | null,
/**
 * The number of actions up to the first deadlock, or else to the end.
 */
decisiveStep: number,
};

export type StatementRow = { connection: number, text: string,
/**
 * In the SQL text, from 1.
 */
line: number,
/**
 * The index or scan that the model assumes; empty for a statement that searches no rows.
 */
scan: string,
/**
 * Absent until the statement is sent.
 */
result: string | null, mood: Mood,
/**
 * True for a connection's first statement that is not sent yet.
 */
isNext: boolean,
};

/**
 * The first committed rows of a table.
 */
export type TableRows = {
/**
 * With the names of the columns.
 */
name: string, rows: Array<string>, count: number,
};

/**
 * An edge of the waits-for graph.
 */
export type Wait = { from: number, to: number, label: string,
};
