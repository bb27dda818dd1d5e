// Written from the Rust types by their tests; do not edit.

/**
 * A replica holds a value for a while.
 */
export type BandsHeld = { value: number, fromMs: number, toMs: number,
};

/**
 * What became of a call.
 */
export type BandsOperation = {
/**
 * Later than the script says if its client was still waiting; null if it waited to the end.
 */
sentMs: number | null, answeredMs: number | null,
/**
 * The value that it writes, or that it has read.
 */
value: number | null,
/**
 * True if it takes longer than any operation of the same script does without the partition.
 */
waits: boolean,
/**
 * For a read that missed a write which was acknowledged before it was sent: when its replica answered.
 */
staleAtMs: number | null,
/**
 * True for a stale read after the partition has healed, by a client that had one before.
 */
isStillStale: boolean,
/**
 * The node that answered. Only a comparison fills this field and the following ones.
 */
replica: number | null,
/**
 * True for a refusal or an abort.
 */
isRefusal: boolean, gaveUpMs: number | null,
/**
 * True if it waits for the end of the faults.
 */
awaitsEnd: boolean,
};

export type CallView = { client: number, isWrite: boolean, atMs: number,
/**
 * Its words in an edit.
 */
text: string,
/**
 * The operation, unless it is a plain read or write of the figure's key.
 */
label: string | null,
/**
 * The value that the operation itself carries.
 */
argument: string | null,
};

export type Claim = { service: Service, flaw: Flaw | null,
};

/**
 * The whole figure. Its times count from the end of the warm-up.
 */
export type Compared = {
/**
 * The name of a question, or else a link from `c1.` on.
 */
script: string, questions: Array<string>, originMs: number, endMs: number,
/**
 * The time that the address asks for.
 */
atMs: number,
/**
 * The header lines of both sides.
 */
cluster: string, replicas: Array<string>,
/**
 * Each client's name, and its home.
 */
clients: Array<[string, number]>, sites: Array<SiteView>,
/**
 * The key whose values the bands show.
 */
key: string | null, values: Array<Value>, faults: Array<FaultView>, calls: Array<CallView>,
/**
 * False if the protocols have no request in common.
 */
takesRequests: boolean,
/**
 * Steps that cannot be dragged, with their times.
 */
steps: Array<[number, string]>, omitted: Array<string>, period: Period, groups: Array<Group>,
/**
 * The seed of the runs that are drawn.
 */
seed: string,
/**
 * `None` without requests.
 */
headline: Headline | null,
/**
 * How many calls of `trialsOf` the headline needs.
 */
otherSeeds: number,
/**
 * Each switch that is on in only one side, and whether that is the first.
 */
differingSwitches: Array<[string, boolean]>, panels: Array<Side>,
};

export type FaultView = { kind: "partition" | "crash" | "fail" | "loss",
/**
 * The words after the kind: nodes, sites or a percentage.
 */
subjects: Array<string>, role: Role | null,
/**
 * For a role, those of the first side.
 */
nodes: Array<number>,
/**
 * True if it cuts off clients that `subjects` does not name.
 */
takesClients: boolean, fromMs: number, toMs: number,
};

export type Finding = { group: number,
/**
 * One for each side, or one that is true of both.
 */
claims: Array<Claim>,
};

/**
 * The worst that a side does beyond being slow.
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
 * First the clients for whom the sides differ most, and then others whom a side fails.
 */
findings: Array<Finding>, verdict: Verdict | null,
};

/**
 * A node that holds no replica.
 */
export type Helper = {
/**
 * `None` if the protocol's view gives it the role of the replicas.
 */
role: string | null,
/**
 * False if it is the comparison's n1.
 */
isExtra: boolean, site: string | null,
};

/**
 * Where a client is when its request meets a fault.
 */
export type Location = "anywhere" | "majority" | "elsewhere" | "cutOff" | "failedSite";

export type Measure = { due: number,
/**
 * Answered before the faults ended or at the usual speed, and not by a refusal.
 */
answered: number,
/**
 * Still without an answer at the end of the figure.
 */
unanswered: number,
/**
 * Answered by a refusal or an abort.
 */
refused: number,
/**
 * The answered reads whose staleness can be judged.
 */
reads: number, stale: number,
/**
 * A lower bound, if any request is unanswered.
 */
longestMs: number,
/**
 * True if the faults delayed a request.
 */
waits: boolean,
/**
 * True if a request waits for the end of the faults, so that `longest_ms` only tells when they end.
 */
awaitsEnd: boolean,
};

/**
 * The requests that are measured: those that meet a fault, or all if none does.
 */
export type Period = "whole" | "partition" | "crash" | "fail" | "loss" | "faults";

export type Role = "leader" | "follower";

export type RuleView = { id: string, text: string, isOn: boolean,
};

/**
 * Times are the longest wait of each seed.
 */
export type Service = { "kind": "answers", ms: [number, number],
} | { "kind": "waits", ms: [number, number],
} | { "kind": "waitsIfLasting", ms: [number, number],
} | { "kind": "answersAtFirst", ms: [number, number],
} | { "kind": "blocked", share: Share,
} | { "kind": "unanswered", share: Share,
};

/**
 * The values a setting may take.
 */
export type SettingRange = { "number": [number, number] } | { "choice": Array<string> };

export type SettingView = { id: string, text: string, range: SettingRange, value: string, isDefault: boolean,
};

/**
 * How many requests something happens to, over the seeds in which it happens.
 */
export type Share = { count: [number, number], of: number, seeds: number,
};

export type Side = { protocol: string,
/**
 * The words after `protocol`.
 */
subject: string, title: string,
/**
 * The words after `protocol` of those that can take this side's place.
 */
choices: Array<string>,
/**
 * The number of nodes that hold a copy of the key; `None` if the data is not replicated.
 */
replicas: number | null, helper: Helper | null,
/**
 * The product with this protocol, if that product answers reads locally and the model does not.
 */
readsUnlike: string | null,
/**
 * Longest first.
 */
timeouts: Array<Timeout>,
/**
 * For each fault, the nodes that it hits on this side.
 */
targets: Array<Array<number>>, settings: Array<SettingView>, rules: Array<RuleView>,
/**
 * True if these settings and rules guarantee linearizability, and the run has no sign of the contrary.
 */
isNeverStale: boolean, bands: Array<Array<BandsHeld>>,
/**
 * When a node began to lead, and the node.
 */
elections: Array<[number, number]>,
/**
 * One for each call.
 */
operations: Array<BandsOperation>,
/**
 * One for each group; the groups depend on both sides.
 */
measures: Array<Measure>,
/**
 * The first invariant that the run violates, and when.
 */
violation: [string, number] | null,
/**
 * The steps that were impossible on this side.
 */
skipped: Array<string>,
};

export type SiteView = { name: string, nodes: Array<number>,
/**
 * To each earlier site.
 */
roundTrips: Array<number>,
};

export type Timeout = {
/**
 * Of a timer or a setting.
 */
name: string,
/**
 * The least and the most.
 */
ms: [number, number],
};

/**
 * The content of a band, or of an operation.
 */
export type Value = { "kind": "data", text: string,
} | { "kind": "state", role: string, fields: { name: string | { english: string }, value: string }[],
} | { "kind": "down" };

/**
 * What may be concluded from the first finding.
 */
export type Verdict = { "kind": "tooFewSeeds" } | { "kind": "unequalReplicas", replicas: [number, number],
} | { "kind": "unreplicated", side: number,
} | { "kind": "unequalTimeouts", ms: [number, number],
} | { "kind": "faster", side: number,
} | { "kind": "readsBeforeWriting", side: number,
} | { "kind": "onlyLinearizable", side: number,
} | { "kind": "neitherFaster" };
