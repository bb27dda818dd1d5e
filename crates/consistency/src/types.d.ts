// Written from the Rust types by their tests; do not edit.

/**
 * An anomaly of transactions.
 */
export type AnomalyView = {
/**
 * Its name, such as `G-single`.
 */
name: string,
/**
 * The narrower name that it has, too.
 */
also: string | null,
/**
 * The levels of isolation that it excludes.
 */
excludes: Array<string>,
/**
 * The circle: each transaction depends on the one before, and the first on the last. Empty where it
 * takes none.
 */
circle: Array<DependencyView>,
/**
 * The number of further dependencies before the last.
 */
more: number,
};

/**
 * A drawn cycle.
 */
export type CycleView = {
/**
 * The markup; empty if the anomaly has no cycle.
 */
markup: string,
/**
 * Its texts that can be translated. Each fills an element with the attribute `data-say`.
 */
texts: Array<string>,
};

/**
 * A transaction of a circle, and why the next one comes after it.
 */
export type DependencyView = {
/**
 * Its place in the history.
 */
place: number,
/**
 * The client's name.
 */
client: string,
/**
 * The transaction and its answer.
 */
text: string,
/**
 * The line on which it is called.
 */
line: number,
/**
 * Why the next one comes after it, and the first after the last.
 */
why: string,
/**
 * The kind of that dependency.
 */
kind: string,
};

/**
 * One operation in a picture.
 */
export type DrawnBar = {
/**
 * Its place in the history.
 */
place: number,
/**
 * The lane of its client, from the top.
 */
lane: number,
/**
 * The left end.
 */
from: number,
/**
 * The right end.
 */
to: number,
/**
 * The moment at which it takes effect, if it does and real time allows it, in tenths of pixels.
 */
point: number | null,
/**
 * Its number in the order, from 1.
 */
number: number | null,
/**
 * The text that fits on it.
 */
label: string,
/**
 * The operation and its answer.
 */
text: string,
/**
 * The line on which it is called.
 */
line: number,
/**
 * True if it never returned.
 */
open: boolean,
/**
 * True if it is one of those that cannot be ordered.
 */
culprit: boolean,
};

/**
 * The facts of a history.
 */
export type Facts = {
/**
 * The word of the format it was read in.
 */
format: string,
/**
 * The word of the object it is about.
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
 * The models it is judged by, in this order.
 */
models: Array<string>,
};

/**
 * A file and the verdict on it.
 */
export type JudgedFile = {
/**
 * The word of the format it was read in.
 */
format: string,
/**
 * The word of the object it was taken to be about.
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
 * True if the guarantee holds; `None` where that could not be said.
 */
holds: boolean | null,
/**
 * Why not, or why that could not be said.
 */
why: string,
/**
 * The lines on which the operations are called that cannot be ordered.
 */
culprits: Array<number>,
};

/**
 * The operations that a picture leaves out.
 */
export type Left = { "kind": "nothing" } | { "kind": "other-keys" } & { key: string } | { "kind": "far",
/**
 * The number of the first that is drawn.
 */
from: number,
/**
 * The number of all operations.
 */
of: number,
};

/**
 * A level of isolation with the verdict on it.
 */
export type LevelView = {
/**
 * Its name.
 */
id: string,
/**
 * The names of the other levels that it implies.
 */
implies: Array<string>,
/**
 * The verdict, without its orders.
 */
verdict: VerdictView,
};

/**
 * A model in words.
 */
export type ModelView = {
/**
 * Its word.
 */
id: string,
/**
 * Its name.
 */
title: string,
/**
 * The definition.
 */
definition: string,
/**
 * The source of the definition.
 */
source: string,
/**
 * The answers that it allows while the network is cut: `none`, `sticky` or `total`.
 */
availability: string,
};

/**
 * All models and how they hang together.
 */
export type Models = {
/**
 * The models.
 */
models: Array<ModelView>,
/**
 * Direct implications between models, by their ids.
 */
implications: Array<[string, string]>,
};

/**
 * An order of operations.
 */
export type OrderView = {
/**
 * The client whose view it is, where it is not everybody's.
 */
client: string | null,
/**
 * The session of that client.
 */
session: number,
/**
 * The operations by their places.
 */
places: Array<number>,
};

/**
 * A history at a glance.
 */
export type Overview = {
/**
 * The number of operations that returned with a result.
 */
succeeded: number,
/**
 * The number of those that failed.
 */
failed: number,
/**
 * The number of those whose outcome nobody knows.
 */
unknown: number,
/**
 * An SVG with a row for each client and a stroke for each operation, with classes and without styles.
 */
strip: string,
/**
 * The markup of a picture of the culprits alone; empty if they are none, many, or all operations.
 */
culprits: string,
};

/**
 * A picture as plain data; lengths are in pixels.
 */
export type PictureView = {
/**
 * The clients, from the top.
 */
lanes: Array<string>,
/**
 * The width.
 */
width: number,
/**
 * The operations.
 */
bars: Array<DrawnBar>,
/**
 * The operations that are not drawn.
 */
left: Left,
};

/**
 * The progress of judging.
 */
export type Standing = {
/**
 * The number of models that have a verdict.
 */
judged: number,
/**
 * Of how many.
 */
of: number,
/**
 * The model of the verdict, or that is being judged.
 */
model: string | null,
/**
 * Its parts that are done.
 */
done: number,
/**
 * Its parts in all.
 */
parts: number,
/**
 * Orders tried in the present part.
 */
tried: number,
/**
 * The verdict, where this call came to one.
 */
verdict: VerdictView | null,
};

/**
 * An operation in words.
 */
export type Told = {
/**
 * Its place in the history.
 */
place: number,
/**
 * The client's name.
 */
client: string,
/**
 * The operation and its answer.
 */
text: string,
/**
 * The line on which it is called.
 */
line: number,
};

/**
 * A verdict as plain data.
 */
export type VerdictView = {
/**
 * `holds`, `violated`, `gave-up` or `not-applicable`.
 */
state: string,
/**
 * Why it does not hold, or why that is not known; where it holds, what was not checked.
 */
why: string,
/**
 * The operations that cannot be ordered, by their calls.
 */
culprits: Array<Told>,
/**
 * The number of further culprits.
 */
more: number,
/**
 * The operation whose return shows it first, by its place.
 */
at: number | null,
/**
 * The orders that explain the answers: one for all, or one for each session. Of what is
 * violated the longest that could be made.
 */
orders: Array<OrderView>,
/**
 * The number of further orders.
 */
more_orders: number,
/**
 * The number of partial orders tried.
 */
tried: number,
/**
 * The anomaly of transactions that it is, where their dependencies show one.
 */
anomaly: AnomalyView | null,
};
