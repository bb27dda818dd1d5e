//! Tests of the events and marks of the space-time diagram.

use super::*;
use LaneMarkKind as Kind;
use consensus_playground::model::picture::Arrangement;
use consensus_playground::timeline::BranchId;

fn session(id: &str) -> Session {
    let path = format!("{}/../../scenarios/{id}.txt", env!("CARGO_MANIFEST_DIR"));
    Session::from_text(&std::fs::read_to_string(path).unwrap()).unwrap()
}

fn events(id: &str) -> Vec<LaneEvent> {
    session(id).lanes(512, 0, 0).events
}

/// The marks of a kind at a node, in their order.
fn marks(events: &[LaneEvent], kind: Kind, node: u16) -> Vec<&LaneMark> {
    let all = events.iter().flat_map(|event| &event.marks);
    all.filter(|mark| mark.kind == kind && mark.node == node).collect()
}

fn texts(events: &[LaneEvent], kind: Kind, node: u16) -> Vec<&str> {
    marks(events, kind, node).iter().map(|mark| mark.cell.text.as_str()).collect()
}

#[test]
fn a_line_that_comes_early_is_held_back_and_moves_no_clock() {
    let events = events("written/question-and-answer");
    let clocks: Vec<_> =
        marks(&events, Kind::Vector, 2).iter().map(|it| it.numbers.clone()).collect();
    assert_eq!(clocks, [[0, 0, 0], [1, 1, 0]]);
    assert_eq!(texts(&events, Kind::Span, 2), ["b1 held back", ""]);
    assert_eq!(marks(&events, Kind::Span, 2)[0].cell.note, "needs a1");
    assert!(marks(&events, Kind::Span, 0).is_empty());
}

#[test]
fn replicas_deliver_in_one_order_what_they_receive_in_two() {
    let events = events("total_order/messages-overtake");
    assert_eq!(texts(&events, Kind::Stamp, 0), ["x=a", "x=b"]);
    assert_eq!(texts(&events, Kind::Stamp, 1), ["holds 2", "1", "x=a", "x=b"]);
    assert_eq!(texts(&events, Kind::Stamp, 2), ["1", "2", "x=a", "x=b"]);
    let notes: Vec<_> =
        marks(&events, Kind::Stamp, 1).into_iter().map(|it| it.cell.note.clone()).collect();
    assert_eq!(notes[..2], ["waits for 1", "receives"]);
    let main = events.iter().flat_map(|it| &it.sent).filter(|it| it.is_main == Some(true));
    assert_eq!(main.map(|it| it.period).collect::<Vec<_>>(), [1, 1, 2, 2]);
    assert_eq!(session("total_order/messages-overtake").picture().arrangement, Arrangement::Lanes);
    let mut timed = Session::from_text("protocol total_order").unwrap();
    assert_eq!(timed.picture().arrangement, Arrangement::Rows);
}

#[test]
fn a_snapshot_is_compared_with_the_expected_sum_only_when_it_is_complete() {
    let events = events("written/money-counted");
    let cut: Vec<_> = (0..3).flat_map(|node| texts(&events, Kind::Cut, node)).collect();
    assert_eq!(cut, ["9", "10", "10"]);
    let sums = marks(&events, Kind::Sum, 0);
    let (last, earlier) = sums.split_last().unwrap();
    assert_eq!((last.numbers[0], last.cell.state), (30, CellState::Settled));
    assert!(earlier.iter().all(|sum| sum.cell.state == CellState::Open));
}

#[test]
fn a_snapshot_that_misses_a_coin_is_marked() {
    let text = "protocol written snapshot\npace by-hand\nwithout count-the-way\n\
                command n1 pay n2\ncommand n2 count n2\nsettle";
    let events = Session::from_text(text).unwrap().lanes(64, 0, 0).events;
    let sum = marks(&events, Kind::Sum, 0).pop().unwrap();
    assert_eq!(
        (sum.numbers[0], sum.cell.state, sum.cell.text.as_str()),
        (29, CellState::Bad, "expected 30")
    );
}

#[test]
fn a_complete_quorum_names_enough_voters_in_any_order_of_messages() {
    for (source, start) in [
        ("pbft", "command n1 propose n1\ncrash n1"),
        ("pbft", "command n1 propose n1"),
        ("hotstuff", "command n1 propose n1"),
        ("reliable-broadcast", "command n1 say n1"),
    ] {
        let mut complete = 0;
        for seed in 0..8 {
            let text = format!(
                "protocol written {source}\nnodes 4\nseed {seed}\nnetwork delay 1..60\n{start}\nrun 700"
            );
            let events = Session::from_text(&text).unwrap().lanes(512, 0, 0).events;
            let tallies = (0..4).flat_map(|node| marks(&events, Kind::Tally, node));
            for tally in tallies.filter(|it| !it.cell.text.is_empty()) {
                assert!(tally.numbers.len() as u64 >= tally.cell.to, "{text}: {tally:?}");
                complete += 1;
            }
        }
        assert!(complete >= 8, "{source}: {complete}");
    }
}

#[test]
fn a_quorum_keeps_the_voters_that_its_node_forgets_and_never_counts_a_lie() {
    let events = events("written/pbft-three-phases");
    for node in 0..3 {
        for (phase, outcome) in [(3, "prepared"), (4, "decided")] {
            let last =
                *marks(&events, Kind::Tally, node).iter().rfind(|it| it.slot == phase).unwrap();
            let mut voters = last.numbers.clone();
            voters.sort_unstable();
            assert_eq!(
                (last.cell.text.as_str(), voters, last.cell.to),
                (outcome, vec![0, 1, 2], 3)
            );
        }
    }
    assert!(marks(&events, Kind::Tally, 3).is_empty());
    let forged: Vec<_> = events.iter().flat_map(|it| &it.sent).filter(|it| it.is_forged).collect();
    assert_eq!(forged.len(), 1);
    assert_eq!(forged[0].phase.as_ref().unwrap().text, "prepare");
}

/// Runs `steps` on four nodes, of which n4 is Byzantine. Returns the label and the voters of n2's last vote
/// count in `phase`.
fn last_tally(source: &str, steps: &[&str], phase: u64) -> (String, Vec<u64>) {
    let head = format!("protocol written {source}\nnodes 4\npace by-hand\ncorrupt n4\n");
    let events = Session::from_text(&(head + &steps.join("\n"))).unwrap().lanes(512, 0, 0).events;
    let last = *marks(&events, Kind::Tally, 1).iter().rfind(|it| it.slot == phase).unwrap();
    let mut voters = last.numbers.clone();
    voters.sort_unstable();
    (last.cell.text.to_string(), voters)
}

#[test]
fn early_votes_count_only_for_their_own_value() {
    let steps = [
        "command n1 propose n1\ndeliver n1->n3 PrePrepare\ndeliver n3->n2 Prepare",
        "lie n4 n2 Prepare(0, 'milk')\ndeliver n4->n2 Prepare",
        "deliver n1->n2 PrePrepare",
    ];
    assert_eq!(last_tally("pbft", &steps, 3), ("prepared".to_owned(), vec![0, 1, 2]));
    let steps = [
        "command n1 propose n1\nlie n4 n2 Commit(0, 'milk')\ndeliver n4->n2 Commit",
        "deliver n1->n2 PrePrepare",
    ];
    assert_eq!(last_tally("pbft", &steps[..1], 4).1, [3]);
    assert_eq!(last_tally("pbft", &steps, 4), (String::new(), vec![]));
}

#[test]
fn an_echo_of_another_value_is_not_in_the_quorum() {
    let steps = [
        "command n1 say n1\nlie n4 n2 Echo('retreat')\ndeliver n4->n2 Echo",
        "deliver n1->n3 Say\ndeliver n3->n2 Echo\nsettle",
    ];
    assert_eq!(last_tally("reliable-broadcast", &steps, 1), ("ready".to_owned(), vec![0, 1, 2]));
}

#[test]
fn a_paused_holder_believes_in_its_lease_after_it_has_expired() {
    let events = events("written/late-holder");
    assert_eq!(texts(&events, Kind::Span, 1), ["token 1", "lease 1 expires", ""]);
    assert_eq!(texts(&events, Kind::Fault, 1), ["paused", ""]);
    assert_eq!(texts(&events, Kind::Span, 0), ["lease 1 for n2", "lease 2 for n3", ""]);
    assert_eq!(texts(&events, Kind::Stamp, 0), ["✓ written with token 2", "refused: 1 < 2"]);
}

#[test]
fn a_protocol_without_marks_of_its_own_shows_roles_and_entries() {
    let events = events("raft/log-replication");
    let all = |kind| (0..5).flat_map(|node| texts(&events, kind, node)).collect::<Vec<_>>();
    assert!(all(Kind::Span).contains(&"leader") && all(Kind::Span).contains(&"follower"));
    assert!(all(Kind::Stamp).iter().any(|text| text.contains('=')), "{:?}", all(Kind::Stamp));
}

#[test]
fn every_page_holds_the_present_step_and_the_sending_of_every_message_that_ends_in_it() {
    let mut session = session("raft/figure-8");
    for index in 0..=session.cursor().length {
        session.timeline_mut().seek(BranchId(0), index);
        let Lanes { first, events, .. } = session.lanes(16, 0, 0);
        assert!((first..first + events.len() as u64).contains(&index), "step {index}");
        for (place, event) in events.iter().enumerate() {
            let mut sent = events[..place].iter().flat_map(|it| &it.sent);
            assert!(event.taken.is_none_or(|id| sent.any(|it| it.id == id)), "step {index}");
        }
        let half = events.len() / 2 + 1;
        let rest = session.lanes(16, first, half as u64);
        assert_eq!((rest.known, &rest.events[..]), (half as u64, &events[half..]));
        if first > 0 {
            let turned = session.lanes(16, first - 8, 10);
            assert_eq!((turned.known, &turned.events[..]), (2, &events[2..]));
            assert_eq!(turned.opening.as_ref(), events.first());
        }
    }
}

#[test]
fn a_run_that_fits_is_shown_whole_at_its_last_step_too() {
    let mut session = session("written/broadcast");
    let length = session.cursor().length;
    session.timeline_mut().seek(BranchId(0), length);
    let lanes = session.lanes(64, 0, 0);
    assert_eq!((lanes.first, lanes.events.len() as u64), (0, length + 1));
}

#[test]
fn a_read_of_abd_queries_and_then_writes_back() {
    let events = events("abd/write-then-read");
    assert_eq!(texts(&events, Kind::Span, 0), ["query", "store", ""]);
    assert_eq!(texts(&events, Kind::Span, 2), ["query", "write back", ""]);
    assert_eq!(texts(&events, Kind::Stamp, 1), ["x = 5"]);
}

#[test]
fn a_bully_is_no_longer_drawn_as_a_candidate_when_it_says_that_it_has_won() {
    let events = events("written/bully-step-by-step");
    let first =
        events.iter().position(|it| it.sent.iter().any(|it| it.text == "coordinator")).unwrap();
    assert_eq!(texts(&events[first..], Kind::Span, 2), ["claims the lead", "leader"]);
}

#[test]
fn a_coordinator_s_lane_shows_its_decision() {
    let events = events("two_phase_commit/commit");
    let said = texts(&events, Kind::Stamp, 0);
    assert!(said.contains(&"committed"), "{said:?}");
}

/// The diagram's events for a model in which n1 sends n2 one message. `figure` is appended to the source
/// code.
fn events_with(figure: &str) -> Vec<LaneEvent> {
    let text = format!(
        "protocol written\nnodes 2\npace by-hand\nsettle\n\nprogram\nmemory(count = None)\n\
         def on_start():\n    if me == 0:\n        send(1, Ping(3))\n\
         def on_Ping(sender, number):\n    my.count = number\n{figure}\n"
    );
    Session::from_text(&text).unwrap().lanes(64, 0, 0).events
}

#[test]
fn a_cut_needs_no_other_word() {
    assert_eq!(texts(&events_with("show(cut = 'count')"), Kind::Cut, 1), ["3"]);
}

#[test]
fn a_message_is_a_main_one_unless_its_function_says_false() {
    for (body, is_main) in [("message['number'] == 3", true), ("False", false), ("1 // 0", true)] {
        let events = events_with(&format!("show(main = 'f')\ndef f(message):\n    return {body}"));
        assert_eq!(events[0].sent[0].is_main, Some(is_main), "{body}");
    }
    assert_eq!(events_with("show(cut = 'count')")[0].sent[0].is_main, None);
}

#[test]
fn a_function_that_fails_or_gives_another_type_leaves_no_mark_and_no_verdict() {
    for body in ["1 // 0", "None", "[]", "send(0, Ping(0))", "[a for a in range(999999)]"] {
        let events = events_with(&format!(
            "show(stamp = 'f', span = 'f', vector = 'count', quorums = 'f', phase = 'g')\n\
             show(coins = 'f', need = 1)\ndef f():\n    return {body}\ndef g(message):\n    return {body}"
        ));
        assert_eq!(events[0].sent[0].phase, None, "{body}");
        for mark in events.iter().flat_map(|event| &event.marks) {
            assert_eq!((mark.kind, mark.cell.state), (Kind::Sum, CellState::Open), "{body}");
        }
    }
}

#[test]
fn an_abort_is_not_stamped_with_an_earlier_commit_that_lacks_its_acks() {
    let text = "protocol two_phase_commit\nclients 2\npace by-hand\ndisk n2 a=100\ndisk n3 b=50\n\
                invoke A transfer a b 30 to n1\ndeliver A->n1 Request\ndeliver n1->n2 Prepare\n\
                deliver n1->n3 Prepare\ndeliver n2->n1 Vote\ndeliver n3->n1 Vote\ndrop n1->*\n\
                invoke B transfer a b 500 to n1\nsettle\n";
    let events = Session::from_text(text).unwrap().lanes(512, 0, 0).events;
    let said = texts(&events, Kind::Stamp, 0);
    assert_eq!(said, ["asks for votes", "committed", "asks for votes", "coordinates"]);
}

#[test]
fn a_page_ends_where_all_nodes_start_over() {
    let text =
        "protocol raft\nnodes 2\nstep 4\ncrash n1 n2\nlose-disk n1 n2\nrestart n1 n2\nstep 3";
    let mut session = Session::from_text(text).unwrap();
    for (index, expected) in [(9, (0, 10)), (10, (10, 4))] {
        session.timeline.seek(consensus_playground::timeline::BranchId(0), index);
        let lanes = session.lanes(64, 0, 0);
        assert_eq!((lanes.first, lanes.events.len()), expected);
    }
}

#[test]
fn a_replica_that_delivers_out_of_order_is_not_said_to_wait() {
    let events = events("total_order/overtaken-without-the-rule");
    let notes: Vec<_> =
        marks(&events, Kind::Stamp, 2).into_iter().map(|it| it.cell.note.clone()).collect();
    assert_eq!(notes[..2], ["receives", "delivers 2"]);
}
