// Written from the Rust types by their tests; do not edit.

/**
 * The name and size of a quorum.
 */
export type Quorum = {
/**
 * Its purpose: `read`, `write`.
 */
name: string,
/**
 * The number of its nodes.
 */
size: number,
};

/**
 * The largest group of connected nodes, and the quorum sizes to compare it with.
 */
export type QuorumLine = {
/**
 * The largest set of running nodes that a single node can exchange messages with, including that node.
 */
nodes: Array<number>,
/**
 * True if cut links keep some running node out of `nodes`.
 */
isSplit: boolean,
/**
 * The size of the largest quorum.
 */
needed: number,
/**
 * The protocol's quorums with their sizes; empty if every quorum is a simple majority.
 */
sizes: Array<Quorum>,
};

export type SiteLink = { sites: [number, number], roundTripMs: number,
/**
 * True if no message passes in either direction.
 */
isCut: boolean,
};

/**
 * The condition of a site. `down` means that all its nodes have crashed individually, whereas `failed` means
 * that the site has failed as a whole.
 */
export type SiteState = "up" | "noLeader" | "down" | "cutOff" | "failed";

export type SiteView = { name: string, members: Array<number>, state: SiteState,
/**
 * The nodes and clients whose links to this site are healed when the user reconnects the site; empty if
 * none of those links is cut.
 */
reconnectsTo: Array<number>,
};

/**
 * The sites and the links between them at the current step. Nodes are numbered from 0, clients from 1000.
 */
export type SitesView = { sites: Array<SiteView>,
/**
 * One link for each pair of sites.
 */
links: Array<SiteLink>,
/**
 * The clients that are in no site.
 */
outside: Array<number>,
/**
 * For each client, the latency of its latest operation; `None` if there is none or it has no response.
 */
latenciesMs: Array<number | null>,
/**
 * The sender and receiver of each cut link that is not already shown as part of a cut between sites.
 */
otherCuts: Array<[number, number]>, quorum: QuorumLine | null,
/**
 * The index of the site for which the page offers a button to fail or repair it; `None` if the scenario
 * declares its own moves.
 */
featured: number | null,
};
