// Written from the Rust types by their tests; do not edit.

/**
 * An answer in words.
 */
export type Cell = {
/**
 * The answer.
 */
text: Phrase,
/**
 * Its qualifications.
 */
details: Array<Phrase>,
/**
 * Its colour.
 */
mood: Mood,
};

/**
 * The latency of a write from each site.
 */
export type Latencies = {
/**
 * When it was measured, and who led.
 */
heading: Phrase,
/**
 * In the order of the sites.
 */
sites: Array<Latency>,
};

/**
 * The latency of a write from one site.
 */
export type Latency = {
/**
 * The time, or why there is none.
 */
text: Phrase,
/**
 * From the request to its acknowledgement.
 */
totalMs: number | null,
/**
 * The part between the client and the node that it asks.
 */
accessMs: number | null,
};

/**
 * The counts of a row's runs. The losses, the times and the violation include the search for the worst case.
 */
export type Measures = {
/**
 * For each site, the runs in which its client still writes.
 */
writingRuns: Array<number>,
/**
 * The runs in which no client writes.
 */
stalledRuns: number,
/**
 * The runs in which writes resume after a pause.
 */
pausedRuns: number,
/**
 * The runs in which reads did not decide about every write.
 */
uncheckedRuns: number,
/**
 * The most acknowledged writes that a run lost.
 */
lost: number,
/**
 * The most acknowledged writes that were on no running node.
 */
atRisk: number,
/**
 * Over the runs with a pause.
 */
recoveryMs: Spread | null,
/**
 * An invariant that became false in some run.
 */
violated: string | null,
/**
 * All runs, with those that look for the worst case.
 */
triedRuns: number,
/**
 * True if no client writes in any one of those runs.
 */
canStall: boolean,
/**
 * True if two leaders acknowledge writes in any one of those runs.
 */
twoPrimaries: boolean,
};

/**
 * How good an answer is.
 */
export type Mood = "plain" | "good" | "mixed" | "bad";

/**
 * A phrase with its parts, which the page translates where it shows it.
 */
export type Phrase = string | { english: string };

/**
 * One fault.
 */
export type Row = {
/**
 * `fail`, `cut`, or `link` for one of several links.
 */
fault: string,
/**
 * The index of the site; `None` for a link.
 */
site: number | null,
/**
 * The indices of a link's sites.
 */
between: [number, number] | null,
/**
 * The first column.
 */
name: Phrase,
/**
 * The other columns.
 */
cells: Array<Cell>,
/**
 * The numbers behind the cells.
 */
measures: Measures,
/**
 * The seed of the example, a typical run among those with the worst outcome.
 */
seed: number,
/**
 * The example's title, and then its notes.
 */
narration: Array<Phrase>,
/**
 * In the example, before the fault.
 */
healthy: Latencies,
/**
 * In the example, at the end of the fault.
 */
latencies: Latencies,
};

/**
 * A time over several runs.
 */
export type Spread = {
/**
 * The shortest.
 */
min: number,
/**
 * The middle one; of two, the longer.
 */
median: number,
/**
 * The longest.
 */
max: number,
};

/**
 * The table of failures.
 */
export type Table = {
/**
 * Of the four columns.
 */
headings: Array<Phrase>,
/**
 * One for each fault.
 */
rows: Array<Row>,
/**
 * The names of the sites.
 */
sites: Array<string>,
/**
 * Without a fault; the median over the seeds with the scenario's own leader.
 */
latencies: Latencies,
/**
 * How the runs were made.
 */
remarks: Array<Phrase>,
/**
 * The number of runs of each row, without those that look for the worst case.
 */
runs: number,
};
