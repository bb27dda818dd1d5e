// Written from the Rust types by their tests; do not edit.

/**
 * One cell of the table of failures.
 */
export type Cell = {
/**
 * The cell's main text, such as "Yes" or "1 lost".
 */
text: Phrase,
/**
 * The conditions and reasons shown with the text, such as "if east leads".
 */
details: Array<Phrase>,
/**
 * How good the result is, which determines the cell's colour.
 */
mood: Mood,
};

/**
 * The latency of a write from each site.
 */
export type Latencies = {
/**
 * Says whether the latencies were measured with or without the fault, and which site had the leader.
 */
heading: Phrase,
/**
 * The latency from each site, in the order of [`Table::sites`].
 */
sites: Array<Latency>,
};

/**
 * The latency of a write from one site.
 */
export type Latency = {
/**
 * The latency as text, or "failed" or "cannot write" if there is none.
 */
text: Phrase,
/**
 * The milliseconds from the request to its acknowledgement; `None` if the site cannot write.
 */
totalMs: number | null,
/**
 * The part of `total_ms` that is the round trip between the client and the node that it contacts.
 */
accessMs: number | null,
};

/**
 * The statistics of a row's runs. The losses, the recovery times and the violation also cover the extra runs
 * that look for the worst case.
 */
export type Measures = {
/**
 * For each site, the number of runs in which its client can write during the fault.
 */
writingRuns: Array<number>,
/**
 * The number of runs in which no client can write during the fault.
 */
stalledRuns: number,
/**
 * The number of runs in which writes resume after a pause.
 */
pausedRuns: number,
/**
 * The number of runs in which reads could not establish whether every acknowledged write survived.
 */
uncheckedRuns: number,
/**
 * The largest number of acknowledged writes that one run lost.
 */
lost: number,
/**
 * The largest number of acknowledged writes that, in one run, were stored on no running node.
 */
atRisk: number,
/**
 * The time from the fault until writes resume, in milliseconds; `None` if no run had a pause.
 */
recoveryMs: Spread | null,
/**
 * The id of an invariant that some run violated, if any.
 */
violated: string | null,
/**
 * The total number of runs, including the extra ones that look for the worst case.
 */
triedRuns: number,
/**
 * True if there is a run, including the extra ones, in which no client can write.
 */
canStall: boolean,
/**
 * True if there is a run, including the extra ones, in which two leaders acknowledge writes.
 */
twoPrimaries: boolean,
};

/**
 * How good the result in a cell is.
 */
export type Mood = "plain" | "good" | "mixed" | "bad";

/**
 * A phrase with its parts, which the page translates where it shows it.
 */
export type Phrase = string | { english: string };

/**
 * The row of the table for one fault.
 */
export type Row = {
/**
 * The kind of fault: `fail` if a site fails, `cut` if the network is partitioned, or `link` if one of
 * several links between sites is cut.
 */
fault: string,
/**
 * The index of the site that fails or is cut off; `None` if a link is cut.
 */
site: number | null,
/**
 * The indexes of the two sites whose link is cut; `None` for other faults.
 */
between: [number, number] | null,
/**
 * The description of the fault in the first column, such as "east fails".
 */
name: Phrase,
/**
 * The cells of the other three columns: availability, lost writes and recovery time.
 */
cells: Array<Cell>,
/**
 * The numbers behind the cells.
 */
measures: Measures,
/**
 * The seed of the row's example run, which is a typical run among those with the worst outcome.
 */
seed: number,
/**
 * The title of the example run, followed by its notes.
 */
narration: Array<Phrase>,
/**
 * The write latencies in the example run before the fault.
 */
healthy: Latencies,
/**
 * The write latencies in the example run at the end of the fault.
 */
latencies: Latencies,
};

/**
 * The minimum, median and maximum of a duration over several runs.
 */
export type Spread = {
/**
 * The shortest duration, in milliseconds.
 */
min: number,
/**
 * The median duration, in milliseconds. For an even number of runs, the longer of the middle two.
 */
median: number,
/**
 * The longest duration, in milliseconds.
 */
max: number,
};

/**
 * The table of failures: for each fault of a site or link, whether writes continue, whether acknowledged
 * writes are lost, and how long recovery takes.
 */
export type Table = {
/**
 * The headings of the four columns.
 */
headings: Array<Phrase>,
/**
 * One row for each fault.
 */
rows: Array<Row>,
/**
 * The names of the sites.
 */
sites: Array<string>,
/**
 * The write latency from each site without a fault: the median over the seeds whose leader is in the
 * same site as the scenario's own.
 */
latencies: Latencies,
/**
 * Sentences below the table on how the runs were made and on the limits of the model.
 */
remarks: Array<Phrase>,
/**
 * The number of runs of each row, without those that look for the worst case.
 */
runs: number,
};
