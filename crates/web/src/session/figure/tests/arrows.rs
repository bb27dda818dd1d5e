//! Tests of the figure's arrows for earlier messages, and of the arrows and warnings of clients.

use super::{figure_at, lines, shows};
use crate::session::Session;

/// The figure's arrows, and client B's warnings, at the end of a scenario, as lines of text.
fn arrows_after(text: &str) -> Vec<String> {
    let mut session = Session::from_text(text).unwrap();
    let length = session.timeline.own_length();
    lines(figure_at(&mut session, length))
        .into_iter()
        .filter(|line| line.contains(" → ") || line.starts_with("B: "))
        .collect()
}

#[test]
fn lost_commits_and_the_blocked_read_are_seen_after_the_crash() {
    let expected = [
        "n1 → n2 commit (Lost)",
        "n1 → n3 commit (Lost)",
        "n3 → n2 in doubt (Delivered)",
        "B → n2 blocked (Blocked)",
    ];
    shows("two_phase_commit/coordinator-crash-blocks", 18, &expected);
}

#[test]
fn a_client_that_gave_up_is_not_blocked() {
    let text = "protocol two_phase_commit\nclients 2\npace by-hand\ndisk n2 a=100\ndisk n3 b=50\n\
                invoke A transfer a b 30 to n1\ndeliver A->n1 Request\ndeliver n1->n2 Prepare\n\
                invoke B get a to n2\ndeliver B->n2 Request\n";
    assert_eq!(arrows_after(text), ["B → n2 blocked (Blocked)", "n1 → n2 T1 prepare (Delivered)"]);
    assert_eq!(arrows_after(&format!("{text}give-up B\n")), ["n1 → n2 T1 prepare (Delivered)"]);
}

#[test]
fn pings_and_heartbeats_leave_no_trace() {
    for protocol in ["primary_backup", "multi_paxos", "total_order"] {
        assert_eq!(
            arrows_after(&format!("protocol {protocol}\nrun 5000\n")),
            [""; 0],
            "{protocol}"
        );
    }
}

#[test]
fn the_five_steps_show_the_request_that_the_primary_holds() {
    shows(
        "primary_backup/five-steps",
        32,
        &["A → n2 ❷ put x 5 (Waiting)", "n2 → n3 x=5 (Delivered)", "n3 → n2 has 2 (Delivered)"],
    );
}

#[test]
fn gossip_shows_who_told_whom() {
    let tree =
        ["n1 → n5 round 1 (Current)", "n5 → n7 round 2 (Current)", "n3 → n2 round 3 (Current)"];
    shows("gossip/epidemic", 36, &tree);
    let text = consensus_playground::scenario::presets::find("gossip/doubling").unwrap().text;
    let figure = figure_at(&mut Session::from_text(text).unwrap(), 44);
    let super::Part::Tree(tree) = &figure.parts[0] else { panic!("{figure:?}") };
    let levels: Vec<u64> = tree.edges.iter().map(|edge| edge.level).collect();
    assert_eq!(levels, [1, 2, 3, 3, 4, 4, 4, 4]);
}

#[test]
fn a_read_quorum_takes_in_the_replica_whose_reply_is_on_its_way() {
    shows("quorum/quorums-overlap", 3, &["read quorum R = 2, one reply due (Open)[n1, n3]"]);
    shows("quorum/read-after-write", 10, &["read quorum R = 2, one reply due (Open)[n2, n3]"]);
    let text = "protocol quorum\npace by-hand\ninvoke A get x to n3\ndeliver A->n3 Request\n\
                deliver n3->n2 Read\ndrop n2->n3\n";
    let lines = lines(figure_at(&mut Session::from_text(text).unwrap(), 4));
    assert!(lines.contains(&"read quorum needs 1 more (Open)[n3]".to_owned()), "{lines:#?}");
}

#[test]
fn an_answer_is_stale_only_if_it_missed_an_acknowledged_write() {
    let is_stale = |steps: &[&str]| {
        let mut text = "protocol gossip\nclients 2\npace by-hand\n".to_owned();
        for step in steps {
            text += &format!("invoke {step}\ndeliver *->* Request\ndeliver *->* Reply\n");
        }
        arrows_after(&text).contains(&"B: stale".to_owned())
    };
    assert!(is_stale(&["A put x 1 to n1", "B get x to n2"]));
    assert!(!is_stale(&["B get x to n2", "A put x 1 to n1"]));
    assert!(!is_stale(&["A put x 1 to n1", "B get x to n2", "B get x to n1"]));
    assert!(!is_stale(&["A put x 1 to n1", "A put x 2 to n1", "A put x 1 to n1", "B get x to n1"]));
}

#[test]
fn shared_memory_shows_who_is_inside_who_spins_and_a_torn_answer() {
    shows(
        "shared_memory/with-a-lock",
        10,
        &["critical section[n2]", "n3 → n1 locked out (Blocked)"],
    );
    shows("shared_memory/torn-read", 12, &["B: torn"]);
}

#[test]
fn traces_name_their_transaction_only_beside_another() {
    let text = "protocol two_phase_commit\nclients 2\npace by-hand\ndisk n2 a=100\ndisk n3 b=50\n\
                invoke A transfer a b 30 to n1\ndeliver A->n1 Request\ndeliver n1->n2 Prepare\n\
                deliver n1->n3 Prepare\n";
    assert_eq!(arrows_after(text)[0], "n1 → n3 prepare (Delivered)");
    let second =
        "settle\ninvoke B transfer a b 1 to n1\ndeliver B->n1 Request\ndeliver n1->n2 Prepare\n";
    let arrows = arrows_after(&format!("{text}{second}"));
    assert_eq!(arrows[0], "n1 → n2 T2 prepare (Delivered)", "n3 still shows T1");
}

#[test]
fn a_vote_is_late_only_once_its_receiver_leads() {
    let run = "protocol raft\nclients 0\nseed 34\nwithout pre-vote\nstep ";
    assert_eq!(arrows_after(&format!("{run}6\n")), [""; 0]);
    assert!(
        arrows_after(&format!("{run}7\n")).contains(&"n2 → n1 late vote (in flight)".to_owned())
    );
}
