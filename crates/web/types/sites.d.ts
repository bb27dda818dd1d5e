// Written from the Rust types by their tests; do not edit.

/**
 * A quorum by size.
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
 * The nodes that can work together, beside the sizes of the protocol's quorums.
 */
export type QuorumLine = {
/**
 * The largest group of running nodes that one of them can exchange messages with.
 */
nodes: Array<number>,
/**
 * True if cuts keep a running node out of the group.
 */
isSplit: boolean,
/**
 * The size of the largest quorum.
 */
needed: number,
/**
 * Empty if every quorum is a majority.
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
 * In a site that is `down`, all nodes have crashed but the site itself has not failed.
 */
export type SiteState = "up" | "noLeader" | "down" | "cutOff" | "failed";

export type SiteView = { name: string, members: Array<number>, state: SiteState,
/**
 * The endpoints to which reconnecting the site heals the links; empty if no such link is cut.
 */
reconnectsTo: Array<number>,
};

/**
 * Endpoints are numbers: nodes count from 0 and clients from 1000.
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
 * By client, the latency of its latest operation; none without an answer.
 */
latenciesMs: Array<number | null>,
/**
 * Sender and receiver of each cut link that no cut between two sites accounts for.
 */
otherCuts: Array<[number, number]>, quorum: QuorumLine | null,
/**
 * The site whose failure or repair gets a button; none if the scenario has its own moves.
 */
featured: number | null,
};
