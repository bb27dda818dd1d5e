// Written from the Rust types by their tests; do not edit.

/**
 * A transaction anomaly, prepared for display.
 */
export type AnomalyView = {
/**
 * The anomaly's name, such as `G-single`.
 */
name: Phrase,
/**
 * A more specific name for the anomaly, such as `write skew`, if it has one.
 */
also: string | null,
/**
 * The names of the isolation levels that the anomaly violates.
 */
excludes: Array<string>,
/**
 * The dependency cycle: each transaction must precede the next, and the last the first. Empty if
 * the anomaly is not a cycle.
 */
circle: Array<DependencyView>,
/**
 * The number of dependencies omitted from a long cycle, just before its last entry.
 */
more: number,
};

/**
 * A dependency cycle, rendered as HTML.
 */
export type CycleView = {
/**
 * The HTML; empty if the anomaly has no cycle.
 */
markup: string,
/**
 * The translatable strings in the markup. Each is the content of an element with the attribute
 * `data-say`.
 */
texts: Array<Phrase>,
};

/**
 * A transaction on a dependency cycle, and the reason why it must precede the next one.
 */
export type DependencyView = {
/**
 * The transaction's index in the history.
 */
place: number,
/**
 * The client's name.
 */
client: string,
/**
 * A description of the transaction's steps and results.
 */
text: string,
/**
 * The line of the file on which the transaction is called.
 */
line: number,
/**
 * The reason why this transaction must precede the next one in the cycle.
 */
why: Phrase,
/**
 * The kind of the dependency that leads to the next transaction, such as `anti-dependency`.
 */
kind: string,
};

/**
 * The labelled bar that represents one operation on the timeline.
 */
export type DrawnBar = {
/**
 * The operation's index in the history.
 */
place: number,
/**
 * The row of the operation's client, counted from the top.
 */
lane: number,
/**
 * The x coordinate of the bar's left end, in pixels.
 */
from: number,
/**
 * The x coordinate of the bar's right end, in pixels.
 */
to: number,
/**
 * The x coordinate of the operation's linearization point, if it has one, in tenths of a pixel.
 */
point: number | null,
/**
 * The operation's position in the order that the checker found, starting at 1.
 */
number: number | null,
/**
 * The operation's description, shortened to fit on the bar.
 */
label: string,
/**
 * A longer description of the operation and its result.
 */
text: string,
/**
 * The line of the file on which the operation is called.
 */
line: number,
/**
 * True if the operation never returned.
 */
open: boolean,
/**
 * True if the operation is among those that prove the violation.
 */
culprit: boolean,
};

/**
 * The format, type and size of a history.
 */
export type Facts = {
/**
 * The identifier of the file's format, such as `edn`.
 */
format: string,
/**
 * The name of the object type or workload, such as `register`.
 */
object: string,
/**
 * The number of operations.
 */
operations: number,
/**
 * The number of clients.
 */
clients: number,
/**
 * The ids of the models to be checked, in order.
 */
models: Array<string>,
};

/**
 * A summary of a history file and of the verdict on one model.
 */
export type JudgedFile = {
/**
 * The identifier of the file's format, such as `edn`.
 */
format: string,
/**
 * The name of the object type or workload, such as `register`.
 */
object: string,
/**
 * The number of operations.
 */
operations: number,
/**
 * The number of clients.
 */
clients: number,
/**
 * Whether the model holds; `None` if the check was inconclusive.
 */
holds: boolean | null,
/**
 * The explanation of a violation or of an inconclusive check; empty if the model holds.
 */
why: string,
/**
 * The line numbers of the operations that together prove a violation.
 */
culprits: Array<number>,
};

/**
 * The operations that a picture leaves out.
 */
export type Left = { "kind": "nothing" } | { "kind": "other-keys" } & { key: string } | { "kind": "far",
/**
 * The position of the first operation of the drawn stretch, starting at 1.
 */
from: number,
/**
 * The total number of operations, drawn or not.
 */
of: number,
};

/**
 * A level of isolation with the verdict on it.
 */
export type LevelView = {
/**
 * The isolation level's name, such as `read-committed`.
 */
id: string,
/**
 * The names of the weaker levels that this level implies.
 */
implies: Array<string>,
/**
 * The verdict on this level, with its list of orders left empty.
 */
verdict: VerdictView,
};

/**
 * A consistency model, prepared for display.
 */
export type ModelView = {
/**
 * The model's identifier, such as `read-your-writes`.
 */
id: string,
/**
 * The model's display name.
 */
title: string,
/**
 * The model's definition, in one sentence.
 */
definition: string,
/**
 * The publication that defines the model.
 */
source: string,
/**
 * The availability that the model permits during a network partition: `none`, `sticky` or `total`.
 */
availability: string,
};

/**
 * All consistency models, and the implications between them.
 */
export type Models = {
/**
 * The description of each consistency model.
 */
models: Array<ModelView>,
/**
 * The direct implications, as pairs of model ids: the first implies the second.
 */
implications: Array<[string, string]>,
};

/**
 * A sequence of operations that explains their results, prepared for display.
 */
export type OrderView = {
/**
 * The client that sees this order; `None` if the order is common to all.
 */
client: string | null,
/**
 * The number of the client's session that sees this order; 0 if the order is common to all.
 */
session: number,
/**
 * The operations in order, as indices into the history.
 */
places: Array<number>,
};

/**
 * The counts of a history's outcomes, and a miniature timeline of all its operations.
 */
export type Overview = {
/**
 * The number of operations that returned with a result.
 */
succeeded: number,
/**
 * The number of operations that failed.
 */
failed: number,
/**
 * The number of operations whose outcome is unknown.
 */
unknown: number,
/**
 * An SVG with a row for each client and a stroke for each operation, with classes and without styles.
 */
strip: string,
/**
 * The markup of a timeline of only the operations that prove the violation. Empty if there are
 * none or too many, or if they are the whole history.
 */
culprits: string,
};

/**
 * A phrase with its parts, which the page translates where it shows it.
 */
export type Phrase = string | { english: string };

/**
 * A history's timeline as serialisable data. Lengths are in pixels.
 */
export type PictureView = {
/**
 * The client name of each row, from the top.
 */
lanes: Array<string>,
/**
 * The timeline's total width, in pixels.
 */
width: number,
/**
 * One bar for each operation drawn.
 */
bars: Array<DrawnBar>,
/**
 * The operations that are not drawn.
 */
left: Left,
};

/**
 * The verdicts on several consistency models or isolation levels, taken together. Each is named by its id.
 */
export type Ranking = {
/**
 * The models that were ranked, each before those that it implies.
 */
ids: Array<string>,
/**
 * The models that hold, without those that another of them implies.
 */
strongest: Array<string>,
/**
 * The violated models, without those that imply another of them.
 */
weakest: Array<string>,
/**
 * The models that no verdict settles. Of those that do not apply, only the first of `ids` is listed.
 */
undecided: Array<string>,
/**
 * The violated model that a summary should name, if any is violated.
 */
broken: string | null,
};

/**
 * The progress of checking a history against a list of models.
 */
export type Standing = {
/**
 * The number of models that have a verdict.
 */
judged: number,
/**
 * The total number of models to check.
 */
of: number,
/**
 * The id of the model that is being checked, or that has just got its verdict.
 */
model: string | null,
/**
 * The number of the current model's subproblems (keys or sessions) checked so far.
 */
done: number,
/**
 * The total number of the current model's subproblems (keys or sessions).
 */
parts: number,
/**
 * The number of partial orders that the search has tried in the current subproblem.
 */
tried: number,
/**
 * The current model's verdict, if its check has just finished.
 */
verdict: VerdictView | null,
};

/**
 * An operation, prepared for display.
 */
export type Told = {
/**
 * The operation's index in the history.
 */
place: number,
/**
 * The client's name.
 */
client: string,
/**
 * A description of the operation and its result.
 */
text: string,
/**
 * The line of the file on which the operation is called.
 */
line: number,
};

/**
 * A verdict, prepared for display.
 */
export type VerdictView = {
/**
 * The outcome: `holds`, `violated`, `gave-up` or `not-applicable`.
 */
state: string,
/**
 * The explanation of a violation or an inconclusive check. For a pass, remarks on input that was
 * not checked.
 */
why: Phrase,
/**
 * The operations that together prove the violation, in call order.
 */
culprits: Array<Told>,
/**
 * The number of operations omitted from `culprits` because the list was too long.
 */
more: number,
/**
 * The index of the operation at whose return the violation shows.
 */
at: number | null,
/**
 * For a pass, the order that explains all results, or one order per session. For a violation, the
 * longest legal prefix.
 */
orders: Array<OrderView>,
/**
 * The number of orders omitted from `orders` to limit its size.
 */
more_orders: number,
/**
 * The number of partial orders that the search tried.
 */
tried: number,
/**
 * The transaction anomaly behind the violation, if the dependency graph showed one.
 */
anomaly: AnomalyView | null,
};
