//! The rules of three-phase commit, each with its source and what goes wrong without it, and its settings.

use crate::protocol::SettingRange;
use crate::protocol::descriptor_macros::{rules, settings};

rules! {
    0 COMMIT_NEEDS_EVERY_YES "commit-needs-every-yes" "BHG §7.3, AC3"
        "The coordinator goes on to pre-commit only when every participant has voted yes."
        without "The coordinator pre-commits on the first yes, although another participant votes no."
        protects ["commit-needs-every-yes", "atomic-commitment", "money-conserved"];
    1 DURABLE_VOTE "durable-vote" "BHG §7.4"
        "A participant's yes vote, with all it needs to commit, is on its disk before it is sent."
        without "A participant forgets its vote in a crash, and aborts what the others commit."
        protects ["decisions-stable", "atomic-commitment", "commit-needs-every-yes"];
    2 PRE_COMMIT_FIRST "pre-commit-first" "Skeen 1981"
        "No site commits until so many have pre-committed that the rest cannot abort."
        without "The coordinator commits and crashes; the others, all uncertain, abort."
        protects ["atomic-commitment", "money-conserved"];
    3 QUORUM_TERMINATION "quorum-termination" "Skeen 1982, A quorum-based commit protocol"
        "Terminating a transaction without its coordinator takes a quorum of sites, whether to \
         commit or to abort."
        without "A site that is cut off or just restarted decides alone: one site commits, another \
                 aborts."
        protects ["atomic-commitment", "money-conserved"];
    4 NEVER_BOTH_SIDES "never-both-sides" "Skeen 1982"
        "A site that has pre-committed never pre-aborts, nor the other way round."
        without "A site counts in both the commit quorum and the abort quorum, and both form."
        protects ["atomic-commitment", "money-conserved"];
    5 DURABLE_PRE_COMMIT "durable-pre-commit" "Skeen 1982"
        "A site writes its pre-commit or pre-abort to its disk before it reports it."
        without "A site forgets in a crash which quorum it joined, and joins the other one."
        protects ["atomic-commitment", "money-conserved"];
    6 TERMINATION_WITHOUT_COORDINATOR "termination-without-coordinator" "Skeen 1981"
        "A site that times out runs the termination protocol: it asks the others for their states, \
         and decides if it can."
        without "All sites wait for the coordinator, and block as in two-phase commit."
        protects [];
    7 PRE_COMMIT_PROVES_THE_VOTES "pre-commit-proves-the-votes" "Skeen 1982"
        "The termination protocol commits only if some site has pre-committed, which proves that \
         all voted yes."
        without "Sites that voted yes commit, although another has not voted, or votes no."
        protects ["commit-needs-every-yes", "atomic-commitment", "money-conserved"];
}

settings! {
    0 PARTICIPANTS "participants" 0 SettingRange::Choice(&["involved", "all"]),
        "Who votes on a transaction: the shards of its accounts, or every shard.";
    1 VOTES_MS "votes" 150 SettingRange::Number(1, 100_000),
        "Time after which the coordinator no longer waits for votes and aborts, in milliseconds.";
    2 IN_DOUBT_MS "in-doubt" 200 SettingRange::Number(1, 100_000),
        "Time without news of a transaction after which a site starts the termination protocol, in \
         milliseconds.";
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_places() {
        let last = usize::from(PRE_COMMIT_PROVES_THE_VOTES.0);
        assert_eq!(RULES[last].id, "pre-commit-proves-the-votes");
        assert_eq!(RULES.len(), last + 1);
        assert_eq!(SETTINGS[usize::from(IN_DOUBT_MS)].id, "in-doubt");
    }
}
