//! The figures of the built-in protocols at every step of every built-in scenario.

use self::listing::lines;
use crate::session::Session;
use consensus_playground::model::picture::{Arrangement, Part, Picture, StepState};
use consensus_playground::scenario::presets;
use consensus_playground::timeline::BranchId;

/// At this interval of steps, the figure is rebuilt without the cache of recent worlds and must be the same.
const SEEK_STEPS: u64 = 37;

fn figure_at(session: &mut Session, step: u64) -> Picture {
    session.timeline.seek(BranchId(0), step);
    session.described_picture()
}

fn check_part(part: &Part, nodes: u16, place: &str) {
    let is_set = |members: &[u16]| {
        members.is_sorted_by(|one, next| one < next) && members.iter().all(|node| *node < nodes)
    };
    let is_well_formed = match part {
        Part::Tally(tally) => is_set(&tally.voters),
        Part::Group(group) => is_set(&group.nodes),
        Part::Track(track) => {
            track.steps.iter().filter(|step| step.state == StepState::Current).count() <= 1
        }
        Part::Log(log) => log.entries.iter().all(|entry| (1..=entry.last).contains(&entry.first)),
        _ => true,
    };
    assert!(is_well_formed, "{place}: {part:?}");
}

fn check(figure: &Picture, nodes: u16, kinds: usize, place: &str) {
    let firsts = figure.tiles.iter().take(nodes.into()).map(|tile| tile.node);
    assert!(firsts.eq(0..nodes), "{place}: the tiles are not in the order of the nodes");
    assert!(!figure.summary.is_empty(), "{place}: no summary");
    assert_eq!(figure.arrangement == Arrangement::Tiers, !figure.tiers.is_empty(), "{place}");
    let is_sorted = matches!(figure.arrangement, Arrangement::Rows | Arrangement::Lanes);
    let tiers = if is_sorted { 2 } else { figure.tiers.len().max(1) };
    let is_tier = |tier: &u16| usize::from(*tier) < tiers;
    let routes =
        Vec::from_iter(figure.kinds.iter().filter_map(|it| it.sender_tier.zip(it.receiver_tier)));
    assert!(routes.iter().all(|(from, to)| is_tier(from) && is_tier(to)), "{place}");
    assert_eq!(routes.len(), if figure.tiles.len() > nodes.into() { kinds } else { 0 }, "{place}");
    let is_drawn = |part: &&Part| matches!(part, Part::Group(group) if !group.name.is_empty());
    assert!(figure.parts.iter().filter(is_drawn).count() <= 2, "{place}");
    for (before, tile) in figure.tiles.iter().enumerate() {
        assert!(is_tier(&tile.tier) && tile.node < nodes, "{place}: {tile:?}");
        let mut others = figure.tiles[..before].iter();
        assert!(others.all(|it| (it.node, it.tier) != (tile.node, tile.tier)), "{place}: {tile:?}");
        // The total-order protocol has logs in the space-time layout too, since the user can switch to the
        // circle.
        let has_log = figure.arrangement == Arrangement::Rows || place.starts_with("total_order/");
        let logs = tile.parts.iter().filter(|part| matches!(part, Part::Log(_))).count();
        assert_eq!(logs, usize::from(has_log), "{place}");
    }
    for part in figure.tiles.iter().flat_map(|tile| &tile.parts).chain(&figure.parts) {
        check_part(part, nodes, place);
    }
}

#[test]
#[ignore = "large"]
fn every_figure_is_well_formed_and_does_not_depend_on_the_way() {
    let mut checked = 0;
    for preset in presets::all().into_iter().filter(|preset| !preset.id.starts_with("written/")) {
        let mut session = Session::from_text(preset.text).unwrap();
        let (nodes, kinds) =
            (session.world().config().nodes, session.world().descriptor().messages.len());
        if nodes > super::TILED_NODES_MAX {
            assert_eq!(lines(session.described_picture()).len(), 1, "{}", preset.id);
            continue;
        }
        let length = session.timeline.own_length();
        for step in 0..=length {
            let (figure, place) =
                (figure_at(&mut session, step), format!("{} at {step}", preset.id));
            check(&figure, nodes, kinds, &place);
            if step % SEEK_STEPS == 0 || step == length {
                session.recent = None;
                assert_eq!(session.described_picture(), figure, "{place}");
            }
            checked += 1;
        }
    }
    assert!(checked > 5000, "{checked} figures");
}

/// Asserts that a scenario's figure at a step has these lines.
#[track_caller]
fn shows(scenario: &str, step: u64, expected: &[&str]) {
    let preset = presets::all().into_iter().find(|preset| preset.id == scenario).unwrap();
    let lines = lines(figure_at(&mut Session::from_text(preset.text).unwrap(), step));
    for line in expected {
        assert!(
            lines.iter().any(|it| it == line),
            "{scenario} at {step} lacks {line:?}: {lines:#?}"
        );
    }
}

#[test]
fn a_large_cluster_has_a_summary_and_nothing_else() {
    let elected = "raft\nnodes 11\npace by-hand\ntimeout n11 election\nsettle";
    let write = "clients 1\npace by-hand\ninvoke A put x 1 to n1\ndeliver A->n1 Request";
    for (text, summary) in [
        (elected, "n11 leads term 1."),
        (&format!("{elected}\ncrash n11"), "No node leads."),
        (&format!("gossip\nnodes 1000\n{write}"), "Up to date: 1 of 1000 nodes."),
        (
            &format!("{elected}\npartition n2\nrule pre-vote off\ntimeout n2 election"),
            "n2 timed out and asks for votes in term 2. n11 still leads term 1.",
        ),
        ("quorum\nnodes 100", "No operation is under way."),
        ("primary_backup\nnodes 10", "No server is the primary."),
        ("written election\nnodes 100\ncrash n1", "State of 99 nodes: follower."),
    ] {
        let mut session = Session::from_text(&format!("protocol {text}")).unwrap();
        let end = session.timeline.own_length();
        assert_eq!(lines(figure_at(&mut session, end)), [summary], "{text}");
    }
}

#[test]
fn the_race_shows_the_present_timers_once_there_is_a_second_candidate() {
    let text = "protocol raft\nnodes 9\nclients 0\nwithout pre-vote\nnetwork delay 60..60\nrun 230";
    let mut session = Session::from_text(text).unwrap();
    let race = |figure: Picture| {
        let race = |part| if let Part::Race(race) = part { Some(race) } else { None };
        figure.parts.into_iter().find_map(race).unwrap()
    };
    let first = race(figure_at(&mut session, 1));
    assert!(first.name.as_str().starts_with("Why"), "{first:?}");
    let later = race(figure_at(&mut session, 8));
    let candidates = session.nodes().iter().filter(|it| it.view.role == "candidate").count();
    assert!(candidates > 1, "{candidates} candidates");
    assert_eq!((later.name.as_str(), later.frozen_ms), ("Election timers", None));
}

#[test]
fn raft_shows_conflicts_and_a_majority_that_does_not_commit() {
    shows(
        "raft/figure-8",
        7,
        &["on 5 of 5 logs a majority, but of an earlier term[n1, n2, n3, n4, n5]"],
    );
    shows(
        "raft/figure-8",
        32,
        &[
            "n1 | index[x=1 (Open), x=2 (Conflict)]",
            "n3 | follower | index[x=1 (Open)]",
            "n5 | leader | index 2 entries, commit index 0[x=1 (Open), x=3 (Open)]",
        ],
    );
}

#[test]
fn paxos_shows_two_quorums_that_share_an_acceptor() {
    shows(
        "paxos/chosen-but-nobody-knows",
        11,
        &[
            "n1 | ballot 11 | crashed | [stopped in phase 2 (Pending)]",
            "n2 | Values[promised 13, accepted 11: tea (Open)]",
            "ballot 11 chose “tea” quorum of phase 2[n1, n2]",
            "promised ballot 13 quorum of phase 1[n2, n3]",
        ],
    );
    shows(
        "paxos/chosen-but-nobody-knows",
        14,
        &["n3 | ballot 13 | learned “tea” | promises[n2, n3] of 2 | accepted[n2, n3] of 2"],
    );
    shows("paxos/late-accept-without-the-rule", 16, &["More than one value is chosen."]);
}

#[test]
fn a_crashed_coordinator_shows_its_logged_decision() {
    shows(
        "two_phase_commit/coordinator-crash-blocks",
        18,
        &[
            "n1 | T1 | transfer 30 from a to b | yes votes[n2, n3] of 2 | [prepare, commit logged (Current), \
             acks (Pending)]",
            "n2 | T1 | a read is blocked | [prepared, voted yes, in doubt (Stuck)] | [a = \
             100 locked by T1 (Locked)]",
        ],
    );
    shows(
        "two_phase_commit/one-no-aborts",
        6,
        &[
            "n1 | T1 | transfer 300 from a to b | yes votes[n3] of 2 | [prepare, abort (Failed), \
             acks (Pending)]",
            "n2 | T1 | participant | [voted no (Failed), aborted (Failed)] | [a = 100 free]",
        ],
    );
}

#[test]
fn a_record_is_said_to_be_erased_after_all_acks_only_if_it_was() {
    let run = "pace by-hand\ndisk n2 a=100\ndisk n3 b=50\ninvoke A transfer a b 30 to n1\nsettle\n";
    for (rules, is_erased) in [("", true), ("without repeat-until-acknowledged\n", false)] {
        let mut session =
            Session::from_text(&format!("protocol two_phase_commit\n{rules}{run}")).unwrap();
        let end = session.branch_end().index;
        let coordinator = lines(figure_at(&mut session, end)).swap_remove(0);
        assert_eq!(coordinator.contains("erased after all acks"), is_erased, "{coordinator}");
    }
}

#[test]
fn a_site_that_takes_over_goes_through_the_pre_commit() {
    shows(
        "three_phase_commit/crash-after-pre-commit",
        7,
        &["n2 | T1 | participant | Values[state pre-committed (Open)] | [a = 100 \
             locked by T1 (Locked)]"],
    );
    shows(
        "three_phase_commit/crash-after-pre-commit",
        13,
        &[
            "n3 | T1 | took over | Values[state committed] | [b = 80 free] | heard from[n2, n3] of 2",
            "[vote as in 2PC, pre-commit spreads that all voted yes, \
             commit a decision is final (Current)]",
        ],
    );
}

#[test]
fn a_chosen_vote_stays_chosen_in_a_later_ballot() {
    shows(
        "paxos_commit/leader-crash",
        5,
        &[
            "n3 | participant | vote[yes ballot 0 (Open), yes ballot 0 (Open)] | \
             [prepared T1 · b = 50, locked]",
            "each vote needs a majority (Open)[dashed: not known to be chosen]",
        ],
    );
    shows(
        "paxos_commit/leader-crash",
        10,
        &["n2 | leads ballot 1.n2 | vote[yes ballot 1.n2 (Open), yes ballot 1.n2 (Open)] | \
           [prepared T1 · a = 100, locked]"],
    );
    shows(
        "paxos_commit/leader-crash",
        14,
        &["n2 | new leader | vote[yes ballot 1.n2, yes ballot 1.n2] | [committed T1 · a = 70]"],
    );
}

#[test]
fn a_vote_that_acceptors_have_lost_is_not_said_to_be_chosen() {
    let id = "paxos_commit/forgetful-acceptor";
    shows(id, 19, &["a chosen vote is forgotten (Bad)[dashed: not known to be chosen]"]);
    shows(id, 27, &["both yes and no were chosen (Bad)[dashed: not known to be chosen]"]);
}

#[test]
fn a_leader_that_commits_too_early_has_no_chosen_vote() {
    shows(
        "paxos_commit/one-acceptor-is-enough",
        6,
        &[
            "n1 | leader | vote[yes ballot 0 (Open), yes ballot 0 (Open)] | [committed T1]",
            "n2 | acceptor | vote[nothing (Missing), nothing (Missing)] | [– T1]",
            "n4 | participant | vote[] | [prepared T1 · c = 100, locked]",
            "Paxos instance:[n4’s vote, n5’s vote]",
        ],
    );
}

#[test]
fn the_primary_waits_for_a_backup_that_lacks_the_update() {
    shows(
        "primary_backup/five-steps",
        32,
        &[
            "n1 | view 2 | view service",
            "n2 | view 2 | primary | [v1: x=1, v2: x=5 ❸ executed (Open)] | acks[n3] of 2",
            "n4 | view 2 | backup | [v1: x=1 ❶ copied, v2 not here yet (Missing)]",
            "[❶ initialise backups get the state, ❷ detect is it a change?, ❸ update the primary \
             executes, ❹ notify it sends the update, ❺ acknowledge all confirm, then it replies (Current)]",
        ],
    );
    shows(
        "primary_backup/old-primary-returns",
        16,
        &["n2 | view 1 | thinks it is primary | [v1: x=old (Open), v2: y=lost diverged (Bad)]"],
    );
}

#[test]
fn the_last_step_of_primary_backup_follows_the_synchrony() {
    for (settings, note) in [
        ("synchrony synchronous", "all confirm, then it replies"),
        ("synchrony semi-synchronous", "one confirms, then it replies"),
        ("synchrony asynchronous", "it replies without waiting"),
        ("synchrony asynchronous\nset least-backups 2", "2 confirm, then it replies"),
    ] {
        let disks = (1..=5).map(|node| format!("disk n{node} view 1 n2 n3 n4 n5\n"));
        let disks = String::from_iter(disks);
        let text = format!("protocol primary_backup\nnodes 5\nset {settings}\n{disks}");
        let lines = lines(figure_at(&mut Session::from_text(&text).unwrap(), 0));
        assert!(lines.iter().any(|it| it.contains(note)), "{settings}: {lines:#?}");
    }
}

#[test]
fn strict_quorums_meet_and_sloppy_ones_need_not() {
    shows(
        "quorum/read-after-write",
        11,
        &[
            "write quorum W = 2 of N = 3[n1, n2]",
            "read quorum R = 2 of N = 3[n2, n3]",
            "The read quorum meets the write quorum in n2.",
        ],
    );
    shows("quorum/hand-off", 21, &["n4 | keeps a hint | [x = 5 hint for n2 (Open)]"]);
    shows("quorum/hand-off", 44, &["The read quorum misses the write quorum."]);
}

#[test]
fn abd_shows_its_round_and_the_stale_registers() {
    shows(
        "abd/read-write-back",
        15,
        &[
            "n1 | coordinates the write | [x = new tag 2.n1] | acks[n1] of 2",
            "n2 | replica | [x = old older (Bad)]",
        ],
    );
}

#[test]
fn gossip_shows_who_told_whom() {
    shows(
        "gossip/death-certificate",
        6,
        &["n3 | behind | [x = 1 stale: 1.n1 (Bad)]", "Up to date: 2 of 3 nodes."],
    );
    shows(
        "gossip/death-certificate",
        9,
        &[
            "n2 | got x’s deletion | [x = ∅ deleted: 2.n1]",
            "n3 | got x’s deletion | [x = ∅ deleted: 2.n1]",
        ],
    );
}

#[test]
fn a_value_that_outlives_its_delete_is_stale() {
    shows(
        "gossip/partition-outlasts-the-certificate",
        87,
        &[
            "n2 | up to date | [x: no value (Missing)]",
            "n3 | behind | [x = 1 stale: 1.n1 (Bad)]",
            "Up to date: 1 of 3 nodes.",
        ],
    );
}

#[test]
fn a_joint_configuration_counts_each_group() {
    shows(
        "raft/joint-consensus",
        33,
        &["old 3 of 3, new 0 of 3 not a majority of each yet[n1, n2, n3]"],
    );
}

#[test]
fn a_slot_is_chosen_before_its_leader_knows() {
    shows(
        "multi_paxos/catch-up",
        17,
        &[
            "n1 | leader, in phase 2 | slot[x=1, x=2 (Open)]",
            "accepted by 2 of 3 a quorum: chosen[n1, n2]",
            "executed up to slot 1[dashed: not learned by this node]",
        ],
    );
}

#[test]
fn a_message_after_a_gap_is_held_back() {
    shows(
        "total_order/messages-overtake",
        6,
        &["n2 | replica | number[gap (Missing), x=b early, held back (Open)]"],
    );
    shows(
        "total_order/messages-overtake",
        14,
        &["n2 | received 2, 1 | number[x=a delivered, x=b early, delivered]"],
    );
}

#[test]
fn memory_shows_half_a_write_and_a_torn_read() {
    shows(
        "shared_memory/no-check-after",
        13,
        &["n1 | x is half written | Columns[“new” x[0] (Open), “old” x[1] (Open)] | \
             [counter 1, odd (Locked)]"],
    );
    shows(
        "shared_memory/early-release",
        16,
        &["n3 | get x | [lock, load, unlock (Current)] | [x = new|old torn (Bad)]"],
    );
}

mod arrows;
mod labels;
mod listing;
mod picture;
mod python;

/// Runs `steps` with manual scheduling, and returns the final figure as text.
fn final_text(protocol: &str, steps: &str) -> String {
    let mut session =
        Session::from_text(&format!("protocol {protocol}\npace manual\n{steps}")).unwrap();
    let end = session.timeline.own_length();
    lines(figure_at(&mut session, end)).join("\n")
}

#[test]
fn an_earlier_outcome_leaves_the_tiles_when_the_next_transaction_begins() {
    let transfer = "invoke A transfer a b 30 to n1\ndeliver A->n1 Request";
    for protocol in ["two_phase_commit", "three_phase_commit", "paxos_commit"] {
        let text = final_text(protocol, &format!("disk n2 a=100\n{transfer}\nsettle\n{transfer}"));
        let tile = text.lines().nth(1).unwrap();
        assert!(tile.contains("a = 70") && !tile.contains("committed"), "{text}");
    }
}

#[test]
fn a_node_that_lacks_a_death_certificate_is_behind() {
    let text = final_text("gossip", "nodes 3\ninvoke A delete x to n1\ndeliver A->n1 Request");
    assert!(text.contains("Up to date: 1 of 3 nodes."), "{text}");
}

#[test]
fn a_value_is_said_to_be_stored_once_its_words_are() {
    let start = "invoke A put x 1 to n2\ndeliver A->n2 Request\n";
    for (accesses, note) in [(0, "to be stored"), (1, "being stored"), (3, "stored")] {
        let steps = start.to_owned() + &"deliver n2->n1\ndeliver n1->n2\n".repeat(accesses);
        let text = final_text("shared_memory", &steps);
        assert!(text.contains(&format!("x = 1 {note}")), "{text}");
    }
}
