// Written from the Rust types by their tests; do not edit.

/**
 * An interval in which a replica holds one value. `value` is an index into the figure's list of values.
 */
export type BandsHeld = { value: number, fromMs: number, toMs: number,
};

/**
 * The outcome of one client request. Times are milliseconds since the start of the figure.
 */
export type BandsOperation = {
/**
 * When the client sent the request. This is later than planned if the client was still waiting for an
 * earlier answer, and null if it was still waiting at the end of the figure.
 */
sentMs: number | null, answeredMs: number | null,
/**
 * The value that the request writes or has read, as an index into the figure's list of values.
 */
value: number | null,
/**
 * True if a fault delayed the request. In "Strong, weak, eventual", this means that it took longer than
 * any request of the same script takes without the partition.
 */
waits: boolean,
/**
 * If this is a stale read, the time at which the replica answered. A read is stale if it misses a write
 * that was acknowledged before the read was sent.
 */
staleAtMs: number | null,
/**
 * True for a stale read sent after the partition has healed, by a client that already had a stale read.
 */
isStillStale: boolean,
/**
 * The index of the replica that answered. Only a comparison fills this field and the following ones.
 */
replica: number | null,
/**
 * True if the request was refused or aborted.
 */
isRefusal: boolean, gaveUpMs: number | null,
/**
 * True if the request could not be answered, or not as soon, had the faults not ended.
 */
awaitsEnd: boolean,
};

export type CallView = { client: number, isWrite: boolean, atMs: number,
/**
 * The request as the page must write it in an edit command.
 */
text: string,
/**
 * The operation as text; `None` for a plain read or write of the figure's key.
 */
label: string | null,
/**
 * The value in the request, such as the value that a put writes.
 */
argument: string | null,
};

export type Claim = { service: Service, flaw: Flaw | null,
};

/**
 * All data for drawing a comparison. Times count from the end of the warm-up, in which the clusters start.
 */
export type Compared = {
/**
 * Identifies the comparison in a URL: the name of a built-in one, or else an encoding that starts `c1.`.
 */
script: string, questions: Array<string>, originMs: number, endMs: number,
/**
 * The time at which the figure opens: the URL's parameter `at`, or else the end.
 */
atMs: number,
/**
 * The scenario header lines that both sides share, such as the number of nodes.
 */
cluster: string, replicas: Array<string>,
/**
 * Each client's name, and the index of the replica that it contacts first.
 */
clients: Array<[string, number]>, sites: Array<SiteView>,
/**
 * The key whose value is drawn for each replica over time; `None` unless all requests use the same key.
 */
key: string | null, values: Array<Value>, faults: Array<FaultView>, calls: Array<CallView>,
/**
 * False if the protocols have no request in common.
 */
takesRequests: boolean,
/**
 * Imported scenario steps that are neither requests nor faults, with their times in milliseconds.
 */
steps: Array<[number, string]>, omitted: Array<string>, period: Period, groups: Array<Group>,
/**
 * The seed of the runs that are drawn.
 */
seed: string,
/**
 * The summary of the results; `None` if there are no requests.
 */
headline: Headline | null,
/**
 * The number of additional seeds that the headline needs. The page calls `trialsOf` once for each.
 */
otherSeeds: number,
/**
 * The name of each option that is enabled on only one side, and true if that is the first side.
 */
differingSwitches: Array<[string, boolean]>, panels: Array<Side>,
};

export type FaultView = { kind: "partition" | "crash" | "fail" | "loss",
/**
 * The fault's arguments: the names of nodes or sites, a role, or a percentage of lost messages.
 */
subjects: Array<string>, role: Role | null,
/**
 * The indices of the nodes that the fault hits. If it names a role, such as the leader, these are the
 * nodes on the first side.
 */
nodes: Array<number>,
/**
 * True if the partition also cuts off clients that `subjects` does not name.
 */
takesClients: boolean, fromMs: number, toMs: number,
};

export type Finding = { group: number,
/**
 * One claim for each side, or a single claim if both are equal.
 */
claims: Array<Claim>,
};

/**
 * The worst problem of a side other than slowness: stale reads, a violated invariant or refused requests.
 */
export type Flaw = { "kind": "stale", share: Share,
} | { "kind": "violated", invariant: string, seeds: number,
} | { "kind": "refused", share: Share,
};

export type Group = { location: Location, clients: Array<number>,
/**
 * True if all measured requests are reads, which say nothing about writes.
 */
onlyReads: boolean,
};

export type Headline = {
/**
 * The number of seeds that have been tried.
 */
seeds: number,
/**
 * The first finding is about the group of clients for which the two sides differ most. The others are
 * about groups that a side fails to serve correctly, or that the only fault delays.
 */
findings: Array<Finding>, verdict: Verdict | null,
};

/**
 * A node that the protocol needs but that holds no replica, such as a configuration service.
 */
export type Helper = {
/**
 * The helper's role, for display; `None` if it equals the role of the first replica.
 */
role: string | null,
/**
 * True if the helper was added to the comparison's nodes; false if it is the comparison's node n1.
 */
isExtra: boolean, site: string | null,
};

/**
 * Where a client is when its request meets a fault.
 */
export type Location = "anywhere" | "majority" | "elsewhere" | "cutOff" | "failedSite";

export type Measure = { due: number,
/**
 * The number of requests answered without a refusal, before the faults ended or at the usual speed.
 */
answered: number,
/**
 * The number of requests that are still unanswered at the end of the figure.
 */
unanswered: number,
/**
 * The number of requests that were refused or aborted.
 */
refused: number,
/**
 * The number of answered reads for which it can be decided whether they are stale.
 */
reads: number, stale: number,
/**
 * The longest wait for an answer. It is only a lower bound if a request is unanswered.
 */
longestMs: number,
/**
 * True if the faults delayed a request.
 */
waits: boolean,
/**
 * True if a request waits until the faults end. `longest_ms` then reflects the length of the faults, not
 * the speed of the protocol.
 */
awaitsEnd: boolean,
};

/**
 * Which requests are measured: all (`Whole`) if none overlaps a fault, otherwise those that overlap one. The
 * other variants name the kind of that fault, or `Faults` if the plan has several.
 */
export type Period = "whole" | "partition" | "crash" | "fail" | "loss" | "faults";

export type Role = "leader" | "follower";

export type RuleView = { id: string, text: string, isOn: boolean,
};

/**
 * How well one side serves a group of clients. Each `ms` is the range, across the seeds, of the longest time
 * that a request waited for its answer.
 */
export type Service = { "kind": "answers", ms: [number, number],
} | { "kind": "waits", ms: [number, number],
} | { "kind": "waitsIfLasting", ms: [number, number],
} | { "kind": "answersAtFirst", ms: [number, number],
} | { "kind": "blocked", share: Share,
/**
 * The index of the fault whose end all these requests wait for; `None` if there is no single one.
 */
fault: number | null,
} | { "kind": "unanswered", share: Share,
};

/**
 * The values a setting may take.
 */
export type SettingRange = { "number": [number, number] } | { "choice": Array<string> };

export type SettingView = { id: string, text: string, range: SettingRange, value: string, isDefault: boolean,
};

/**
 * How often an outcome, such as a stale read, occurs: for `count` out of `of` requests, with `seeds` of the
 * seeds. Seeds with which it never occurs do not enter `count`.
 */
export type Share = { count: [number, number], of: number, seeds: number,
};

export type Side = { protocol: string,
/**
 * The protocol as written after `protocol` in a scenario, such as `raft` or `written zab`.
 */
subject: string, title: string,
/**
 * The protocols that the user can choose for this side, written as in `subject`.
 */
choices: Array<string>,
/**
 * The number of nodes that hold a copy of the key; `None` if the data is not replicated.
 */
replicas: number | null,
/**
 * The replicas' names in this side's run. They begin at n2 if an extra helper is n1.
 */
replicaNames: Array<string>, helper: Helper | null,
/**
 * The name of the real product, such as ZooKeeper, if it serves reads locally while this model does not.
 */
readsUnlike: string | null,
/**
 * The protocol's longest timeouts, in descending order.
 */
timeouts: Array<Timeout>,
/**
 * For each fault, the nodes that it hits on this side.
 */
targets: Array<Array<number>>, settings: Array<SettingView>, rules: Array<RuleView>,
/**
 * True if these settings and rules guarantee linearizability, and the run confirms it: it has checkable
 * reads, none of them stale, and violates no invariant.
 */
isNeverStale: boolean, bands: Array<Array<BandsHeld>>,
/**
 * For each change of leader, its time in milliseconds and the index of the new leader.
 */
elections: Array<[number, number]>,
/**
 * The outcome of each request, in the order of the plan.
 */
operations: Array<BandsOperation>,
/**
 * The measurements for each group of clients. They are filled in last, as the groups depend on both
 * runs.
 */
measures: Array<Measure>,
/**
 * The id of the first invariant that the run violates, and the time in milliseconds.
 */
violation: [string, number] | null,
/**
 * The imported scenario steps that could not be applied to this side's protocol.
 */
skipped: Array<string>,
};

export type SiteView = { name: string, nodes: Array<number>,
/**
 * The round-trip time to each site that precedes this one in the list, in milliseconds.
 */
roundTrips: Array<number>,
};

export type Timeout = {
/**
 * The name of the timer, or the id of the setting, that defines the timeout.
 */
name: string,
/**
 * The minimum and maximum duration, in milliseconds.
 */
ms: [number, number],
};

/**
 * What the figure shows for a node during an interval, or for the result of an operation.
 */
export type Value = { "kind": "data", text: string,
} | { "kind": "state", role: string, fields: { name: string | { english: string }, value: string }[],
} | { "kind": "down" };

/**
 * The overall conclusion from the headline's first finding, or the reason why no winner can be named.
 */
export type Verdict = { "kind": "tooFewSeeds" } | { "kind": "unequalReplicas", replicas: [number, number],
} | { "kind": "unreplicated", side: number,
} | { "kind": "unequalTimeouts", ms: [number, number],
} | { "kind": "faster", side: number,
} | { "kind": "readsBeforeWriting", side: number,
} | { "kind": "onlyLinearizable", side: number,
} | { "kind": "neitherFaster" };
