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
 * The row of one isolation level in the table of anomalies.
 */
export type AnomalyRow = {
/**
 * The result of the open run's SQL at this level.
 */
level: LevelChip, cells: Array<AnomalyCell>,
};

/**
 * The state of an element, which is drawn the same way in all parts of a picture.
 */
export type CellState = "settled" | "open" | "missing" | "gone" | "bad" | "conflict" | "now" | "locked";

/**
 * The result of running all statements in the current order at one isolation level.
 */
export type LevelChip = {
/**
 * The name of the database that this isolation level belongs to.
 */
family: string, name: string, label: string, details: string, mood: Mood, isChosen: boolean,
/**
 * The value for the setup field `steps` that opens this run; `None` if the level cannot run the
 * script.
 */
run: string | null,
};

/**
 * The keys of an index, or the rows of a table, with their locks.
 */
export type LockLine = { table: string, index: string | null,
/**
 * The keys in order. `None` stands for a range of keys that is omitted for lack of space.
 */
keys: Array<string | null>, spans: Array<LockSpan>,
};

/**
 * One lock in a lock diagram. `from` and `to` are 1-based positions in the diagram's keys; 0 and the
 * position after the last key stand for the two ends of the index.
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
 * A message for the user, with a button that opens another run.
 */
export type Offer = { text: string, mood: Mood, button: string,
/**
 * The value for the setup field `steps` that opens the other run; `None` if there is no such run.
 */
run: string | null,
};

/**
 * The figure of SQL sessions at one step.
 */
export type SessionsView = { connections: Array<string>,
/**
 * A sentence that names the modelled database server and says how many statements each connection
 * has.
 */
reading: string, levels: Array<LevelChip>,
/**
 * The statements sent so far, followed by those still to be sent.
 */
rows: Array<StatementRow>,
/**
 * The lock diagrams, one per index or table, the most important first.
 */
lines: Array<LockLine>, waits: Array<Wait>,
/**
 * True if this step hit a deadlock. `lines` and `waits` then show the state before the victim's
 * rollback.
 */
isDeadlock: boolean, tables: Array<TableRows>,
/**
 * A sentence that compares the result with the serial orders; `None` before the last step.
 */
verdict: string | null,
/**
 * False if `verdict` says that no serial order gives the result.
 */
isSerial: boolean,
/**
 * A button that opens another outcome of the same statement order; `None` if there is only one
 * outcome.
 */
outcomes: Offer | null,
/**
 * The number of actions up to the first deadlock, or else to the end.
 */
decisiveStep: number,
};

export type StatementRow = { connection: number, text: string,
/**
 * The 1-based line of the statement in the SQL script.
 */
line: number,
/**
 * The index or scan that the model assumes; empty for a statement that searches no rows.
 */
scan: string,
/**
 * The statement's result; `None` until the statement is sent.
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
 * The table's name followed by its column names, as in `t (id, value)`.
 */
name: string, rows: Array<string>, count: number,
};

/**
 * An edge of the waits-for graph.
 */
export type Wait = { from: number, to: number, label: string,
};
