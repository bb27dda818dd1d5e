//! Tests that the figure agrees with the runs behind it, for hand-picked and for seeded random scripts.

use std::collections::BTreeSet;

use consistency::Model;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;

use super::panel::{Ending, Held};
use super::script::{CALL_MS_MAX, CALLS_MAX, CLIENTS, END_MS, ORIGIN_MS, WRITES_MAX};
use super::*;
use consensus_playground::history::{judge_run, staleness};
use consensus_playground::model::ids::NodeId;
use consensus_playground::scenario::link;
use consensus_playground::timeline::Timeline;

fn of(parts: &str) -> Bands {
    bands(&format!("s1.{parts}.end"), "").unwrap()
}

fn endings(figure: &Bands) -> [Ending; 3] {
    figure.panels.each_ref().map(|panel| panel.ending)
}

/// The figures of `count` random scripts. The generator is seeded, so every test run gets the same scripts.
fn figures(count: usize) -> Vec<Bands> {
    let call = (0..2_usize, any::<bool>(), 0..=CALL_MS_MAX / 10)
        .prop_map(|(client, is_write, at)| Call { client, is_write, at_ms: at * 10 });
    let partition = (0..3_usize, 0..END_MS - 20, 20..END_MS).prop_map(|(replica, from_ms, ms)| {
        Partition { replica, from_ms, to_ms: END_MS.min(from_ms + ms) }
    });
    let scripts =
        (prop::option::weighted(0.85, partition), prop::collection::vec(call, 0..=CALLS_MAX))
            .prop_map(|(partition, calls)| Script { partition, calls })
            .prop_filter("too many writes", |script| script.writes() <= WRITES_MAX);
    let mut runner = TestRunner::deterministic();
    let mut figure = || {
        let script = scripts.new_tree(&mut runner).unwrap().current();
        assert_eq!(Script::parse(&script.to_string()).unwrap(), script);
        bands(&script.to_string(), "").unwrap()
    };
    (0..count).map(|_| figure()).collect()
}

fn value_at(band: &[Held], ms: u64) -> usize {
    band.iter().rfind(|held| held.from_ms <= ms).unwrap().value
}

#[test]
fn the_first_link_of_version_1_shows_what_it_always_did() {
    let figure = bands("#s1.cut-n3-100-500.A-write-140.B-read-300.B-read-800.end", "").unwrap();
    assert_eq!(figure, bands("", "").unwrap());
    let [strong, weak, eventual] = &figure.panels;
    let waiting = strong.operations[1];
    assert_eq!((waiting.sent_ms, waiting.answered_ms), (Some(300), Some(620)));
    assert_eq!((waiting.waits, waiting.value), (true, Some(1)));
    let stale =
        |panel: &Panel| panel.operations.iter().map(|it| it.stale_at_ms).collect::<Vec<_>>();
    assert_eq!(stale(weak), [None, Some(320), Some(820)]);
    assert_eq!(stale(eventual), [None, Some(320), None]);
    assert!(weak.operations[2].is_still_stale && !weak.operations[1].is_still_stale);
    assert_eq!(figure.panels.each_ref().map(Panel::converged_ms), [Some(560), None, Some(599)]);
    assert_eq!((weak.ending, weak.odd_replica), (Ending::Never, Some(2)));
    let last = Claim::EventualStale { too: true, until: true };
    assert_eq!(figure.headline, [Claim::StrongWaits { client: 1 }, Claim::WeakStale, last]);
}

#[test]
fn scripts_in_which_little_happens_claim_little() {
    let empty = bands("s1.end", "").unwrap();
    assert_eq!(endings(&empty), [Ending::Unchanged; 3]);
    assert_eq!(empty.headline, [Claim::NoOperations]);
    let reads = of("cut-n3-100-500.B-read-200");
    assert_eq!(reads.headline, [Claim::StrongWaits { client: 1 }, Claim::NoWrites]);
    let whole = of("A-write-140.B-read-600");
    assert_eq!(endings(&whole), [Ending::Converged; 3]);
    assert_eq!(whole.headline, [Claim::StrongTakes { ms: 120 }, Claim::OthersFresh { ms: 40 }]);
    let late = of("A-write-950").headline;
    assert_eq!(late, [Claim::StrongUnanswered { ms: END_MS }, Claim::OthersUnread { ms: 40 }]);
}

#[test]
fn never_is_said_only_of_a_run_that_is_at_rest() {
    let figure = of("cut-n3-100-1000.A-write-140");
    assert_eq!(endings(&figure), [Ending::Masked, Ending::Never, Ending::NotYet]);
    assert_eq!(figure.headline[1..], [Claim::WeakDiverges, Claim::EventualNotYet { ms: END_MS }]);
    // The second write is sent at 990 ms and reaches every replica, after the end of the figure.
    let overwritten = of("cut-n3-100-500.A-write-140.A-read-950.A-write-950");
    assert_eq!(overwritten.panels[1].ending, Ending::NotYet);
}

#[test]
fn a_client_that_waits_sends_its_next_operation_after_the_answer() {
    let sent = |parts| of(parts).panels.map(|panel| panel.operations[1].sent_ms);
    assert_eq!(sent("cut-n3-100-500.B-read-300.B-read-400"), [Some(620), Some(400), Some(400)]);
    assert_eq!(sent("cut-n3-100-1000.B-read-300.B-read-400"), [None, Some(400), Some(400)]);
}

#[test]
fn edits_change_one_thing() {
    let after = |edit| bands("s1.cut-n3-100-500.A-write-140.B-read-300.end", edit).unwrap().script;
    assert_eq!(after("set no-cut"), "s1.A-write-140.B-read-300.end");
    assert_eq!(after("set cut-n1-0-20"), "s1.cut-n1-0-20.A-write-140.B-read-300.end");
    assert_eq!(after("set 0 B-read-950"), "s1.cut-n3-100-500.B-read-950.B-read-300.end");
    assert_eq!(after("remove 0"), "s1.cut-n3-100-500.B-read-300.end");
    assert!(after("add A-read-7").ends_with(".B-read-300.A-read-7.end"));
    assert!(after("add B-read").ends_with(".B-read-300.B-read-630.end"));
}

#[test]
fn what_is_no_script_is_refused_with_its_reason() {
    let code = |text: &str, edit| bands(text, edit).unwrap_err().code;
    for part in ["C-read-1", "A-read-951", "A-read--1", "cut-n4-0-50", "cut-n1-50-60", "", "读"] {
        assert_eq!(code(&format!("s1.{part}.end"), ""), "script-part", "{part}");
    }
    assert_eq!(code("s1.cut-n1-0-50.cut-n2-0-50.end", ""), "script-part");
    assert_eq!(code("s2.end", ""), "script-newer");
    assert_eq!(code("v1.abc", ""), "script-other");
    assert_eq!(code(&format!("s1{}.end", ".A-read-1".repeat(9)), ""), "script-full");
    assert_eq!(code(&format!("s1{}.end", ".A-write-1".repeat(4)), "add B-write"), "script-full");
    assert_eq!(code("s1.end", "remove 0"), "script-part");
    for length in 2..script::FIRST.len() {
        assert_eq!(code(&script::FIRST[..length], ""), "script-cut-off", "{length}");
    }
    assert!(bands(&format!("#{}).", script::FIRST), "").unwrap().is_first);
}

#[test]
#[ignore = "large"]
fn strong_is_never_stale_and_only_a_client_that_is_cut_off_waits() {
    let mut waited = 0;
    for figure in figures(300) {
        let [strong, others @ ..] = &figure.panels;
        assert_eq!(strong.last_stale_ms(), None, "{}", figure.script);
        assert_ne!(strong.ending, Ending::Never, "{}", figure.script);
        assert!(others.iter().flat_map(|panel| &panel.operations).all(|sent| !sent.waits));
        assert!(!matches!(others[1].ending, Ending::Never | Ending::Masked), "{}", figure.script);
        for (call, sent) in figure.calls.iter().zip(&strong.operations).filter(|it| it.1.waits) {
            let partition = figure.partition.unwrap();
            assert_eq!(CLIENTS[call.client].1, partition.replica, "{}", figure.script);
            assert!(sent.sent_ms.unwrap() < partition.to_ms, "{}", figure.script);
            waited += 1;
        }
    }
    assert!(waited > 50, "{waited}");
}

#[test]
#[ignore = "large"]
fn each_link_opens_the_run_that_is_drawn_and_the_checker_agrees_with_its_marks() {
    let mut stale_runs = 0;
    for figure in figures(150) {
        for panel in &figure.panels {
            let about = format!("{} of {}", panel.id, figure.script);
            let timeline = Timeline::open(link::decode(&panel.link).unwrap().scenario).unwrap();
            let branch = timeline.cursor().branch;
            let last = timeline.world_at(branch, timeline.length(branch));
            let mut world = timeline.world_at(branch, 0);
            let opened = timeline.world_at(branch, timeline.scenario().open_at);
            assert_eq!(opened.now_ms(), ORIGIN_MS, "{about}");
            let actions = (0..).map_while(|index| timeline.action(branch, index));
            let mut actions = actions.peekable();
            for ms in (0..=END_MS).step_by(10) {
                while let Some(action) = actions.next_if(|it| it.at_ms <= ORIGIN_MS + ms) {
                    world.apply(action).unwrap();
                }
                for (node, band) in (0..).map(NodeId).zip(&panel.bands) {
                    let drawn = &figure.values[value_at(band, ms)];
                    assert_eq!(&world.node_view(node).data[0].value, drawn, "{about} at {ms}");
                }
            }
            let marked = panel.operations.iter().filter(|sent| sent.stale_at_ms.is_some()).count();
            assert_eq!(staleness(world.history().records()).stale as usize, marked, "{about}");
            let holds = judge_run(&last, Model::Linearizable).unwrap().holds();
            if marked > 0 || panel.id == "strong" {
                assert_eq!(holds, Some(marked == 0), "{about}");
            }
            stale_runs += usize::from(marked > 0);
        }
    }
    assert!(stale_runs > 20, "{stale_runs}");
}

#[test]
#[ignore = "large"]
fn every_claim_can_be_read_off_the_bands() {
    let mut seen = BTreeSet::new();
    for figure in figures(600) {
        let [strong, weak, eventual] = &figure.panels;
        let agree = |panel: &Panel, ms| {
            panel.bands.iter().all(|band| value_at(band, ms) == value_at(&panel.bands[0], ms))
        };
        let is_stale = |panel: &Panel| panel.last_stale_ms().is_some();
        for panel in &figure.panels {
            assert_eq!(panel.odd_replica.is_none(), agree(panel, END_MS), "{}", figure.script);
            if let Some(ms) = panel.converged_ms() {
                assert!(!agree(panel, ms - 1) && (ms..=END_MS).all(|ms| agree(panel, ms)));
            }
        }
        for claim in &figure.headline {
            let is_true = match *claim {
                Claim::NoOperations => figure.calls.is_empty(),
                Claim::NoWrites => figure.values.len() == 1 && !figure.panels.iter().any(is_stale),
                Claim::StrongWaits { client } => {
                    figure.partition.is_some_and(|it| it.replica == CLIENTS[client].1)
                }
                Claim::StrongTakes { ms } => ms <= 120,
                Claim::StrongUnanswered { .. } => {
                    strong.operations.iter().all(|sent| sent.answered_ms.is_none())
                }
                Claim::WeakStale => is_stale(weak),
                Claim::WeakDiverges => !agree(weak, END_MS),
                Claim::WeakFresh => !is_stale(weak),
                Claim::OthersFresh { ms } | Claim::OthersUnread { ms } => {
                    ms == 40 && !is_stale(weak) && !is_stale(eventual)
                }
                Claim::EventualStale { too, until } => {
                    let is_over = agree(eventual, END_MS)
                        && eventual.last_stale_ms() <= eventual.agreements.last().copied();
                    is_stale(eventual) && too == is_stale(weak) && until == is_over
                }
                Claim::EventualConverges { ms } => agree(eventual, ms) && !is_stale(eventual),
                Claim::EventualNotYet { ms } => !agree(eventual, ms),
            };
            assert!(is_true, "{claim:?} of {}", figure.script);
            seen.insert(serde_json::to_value(claim).unwrap()["claim"].to_string());
        }
    }
    assert!(seen.len() >= 12, "{seen:?}");
}
