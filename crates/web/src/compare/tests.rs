//! Tests that each built-in comparison shows its intended result, that released URLs keep their meaning, and
//! that a figure agrees with the runs behind it.

use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;

use super::measures::{Location, Measure};
use super::*;
use consensus_playground::model::ids::Endpoint;
use consensus_playground::scenario::text;
use consensus_playground::world::{Status, World};

pub fn after(start: &str, edits: &[&str]) -> Compared {
    let first = compared(start, "", Some("")).unwrap();
    edits.iter().fold(first, |figure, edit| compared(&figure.script, edit, Some("")).unwrap())
}

pub fn imported(query: &str, source: &str) -> Compared {
    let link = link::encode(&Link { scenario: text::parse(source).unwrap(), recorded: None });
    after(&format!("compare.html{query}#{link}"), &[])
}

fn lead(figure: &Compared) -> usize {
    figure.headline.as_ref().unwrap().findings[0].group
}

/// Both sides' measurements for the group of clients in the headline's first finding.
fn headline(figure: &Compared) -> [&Measure; 2] {
    [0, 1].map(|side| &figure.panels[side].measures[lead(figure)])
}

pub fn faults(figure: &Compared) -> Vec<String> {
    let text = |it: &FaultView| {
        format!("{} {} {}..{}", it.kind, it.subjects.join(" "), it.from_ms, it.to_ms)
    };
    figure.faults.iter().map(text).collect()
}

fn setup(side: &Side) -> String {
    let changed = side.settings.iter().filter(|it| !it.is_default).map(|it| &*it.value);
    let off = side.rules.iter().filter(|it| !it.is_on).map(|it| it.id);
    [side.protocol].into_iter().chain(changed).chain(off).collect::<Vec<_>>().join(" ")
}

fn value_at(figure: &Compared, side: usize, node: usize, ms: u64) -> &Value {
    &figure.values
        [figure.panels[side].bands[node].iter().rfind(|held| held.from_ms <= ms).unwrap().value]
}

/// The simulation state that the page's link "Open this side" shows at the figure's time `ms`.
pub fn opened(figure: &Compared, side: usize, ms: u64) -> World {
    let scenario = link::decode(&link_of_side(&figure.script, side, ms).unwrap()).unwrap().scenario;
    let step = scenario.open_at;
    Timeline::open(scenario).unwrap().world_at(BranchId(0), step)
}

#[test]
fn a_name_in_a_stored_link_opens_its_protocols_and_its_kinds_of_fault() {
    let found = QUESTIONS.map(|(id, _)| {
        let figure = after(&format!("compare.html?lang=zh&ready={id}"), &[]);
        let kinds: Vec<&str> = figure.faults.iter().map(|fault| &*fault.kind).collect();
        let [first, second] = [0, 1].map(|side| setup(&figure.panels[side]));
        format!("{}: {first}, {second}, {}", figure.script, kinds.join(" "))
    });
    assert_eq!(
        found,
        [
            "quorums: raft, quorum 1 1 strict-with-hints, partition",
            "consensus: raft, abd, partition",
            "gossip: abd, gossip, partition",
            "commit: two_phase_commit, paxos_commit, crash",
            "leaders: raft, multi_paxos, crash",
            "views: raft, written, crash",
            "reads: raft, raft lease, partition",
            "loss: multi_paxos, abd, loss crash",
            "library: raft read-index, wasm, partition",
        ]
    );
}

#[test]
fn cut_off_a_majority_protocol_waits_and_the_other_answers_with_stale_data() {
    for id in ["quorums", "gossip"] {
        let figure = after(id, &[]);
        assert_eq!(figure.groups[lead(&figure)].location, Location::CutOff);
        let found = headline(&figure).map(|it| (it.due, it.answered, it.stale, it.waits));
        assert_eq!(found, [(3, 0, 0, true), (3, 3, 3, false)], "{id}");
        assert!(figure.panels.iter().all(|side| side.measures[0].answered == 3));
        assert_eq!([0, 1].map(|side| figure.panels[side].is_never_stale), [true, false]);
    }
    let strict = after("quorums", &["side 1 set read-quorum 2", "side 1 set write-quorum 2"]);
    assert!(
        strict.panels.iter().all(|it| (it.measures[1].answered, it.measures[1].stale) == (0, 0))
    );
}

#[test]
fn only_two_phase_commit_is_in_doubt_until_its_coordinator_restarts() {
    let figure = after("commit", &[]);
    assert_eq!(
        headline(&figure).map(|it| (it.due, it.answered, it.refused)),
        [(3, 0, 1), (3, 3, 0)]
    );
    let roles = |ms| [0, 1].map(|side| opened(&figure, side, ms).node_view(NodeId(1)).role);
    assert_eq!(roles(figure.faults[0].from_ms), ["prepared"; 2]);
    assert_eq!(roles(figure.faults[0].to_ms - 1), ["in-doubt", "ready"]);
}

#[test]
fn a_leader_and_a_lease_each_save_one_round_trip() {
    assert_eq!(headline(&after("consensus", &[])).map(|it| it.longest_ms), [80, 120]);
    assert_eq!(
        headline(&after("reads", &[])).map(|it| (it.longest_ms, it.stale)),
        [(80, 0), (40, 0)]
    );
}

#[test]
fn the_crash_takes_both_leaders_and_both_are_replaced_before_the_restart() {
    for id in ["leaders", "views"] {
        let figure = after(id, &[]);
        for (side, measure) in figure.panels.iter().zip(headline(&figure)) {
            assert_eq!(side.elections[0], (0, figure.faults[0].nodes[0]), "{id}");
            assert_eq!(side.elections.len(), 2, "{id}");
            assert!(side.elections[1].0 < figure.faults[0].to_ms, "{id}");
            assert!(measure.waits && measure.answered == measure.due, "{id}");
        }
    }
    assert_eq!(after("views", &[]).panels[1].elections[1].1, 1, "n2 is next in turn");
}

#[test]
fn lost_messages_cost_time_and_no_answer() {
    let (lossy, lossless) = (after("loss", &[]), after("loss", &["remove 0 fault"]));
    for (with, without) in headline(&lossy).into_iter().zip(headline(&lossless)) {
        assert!(with.longest_ms > without.longest_ms && with.answered == with.due);
    }
    let total = after("loss", &["replace 0 fault 100 1800 loss 100"]);
    assert_eq!(headline(&total).map(|it| it.answered), [0, 0]);
}

#[test]
fn the_library_serves_the_same_clients_but_elects_again_without_pre_vote() {
    let figure = after("library", &[]);
    assert_eq!(figure.panels[0].measures[0], figure.panels[1].measures[0]);
    assert_eq!(headline(&figure).map(|it| (it.answered, it.unanswered)), [(0, 0); 2]);
    assert_eq!([0, 1].map(|side| figure.panels[side].elections.len()), [1, 2]);
    assert_eq!(after("library", &["side 1 set pre-vote on"]).panels[1].elections.len(), 1);
}

#[test]
fn the_requests_of_a_blocked_client_count_although_they_are_never_sent() {
    let figure = after("", &["replace 0 fault 100 1200 partition n3", "request 300 B write"]);
    assert_eq!(figure.panels[0].operations[7].sent_ms, None);
    let found = headline(&figure).map(|it| (it.due, it.answered, it.unanswered, it.longest_ms));
    assert_eq!(found, [(5, 0, 5, 940), (5, 5, 0, 40)]);
}

#[test]
fn stored_addresses_keep_their_protocols_settings_and_faults() {
    for line in std::fs::read_to_string("../../tests/stored/links/compare.txt").unwrap().lines() {
        let (address, expected) = line.split_once('\t').unwrap();
        let figure = after(address, &[]);
        let [first, second] = [0, 1].map(|side| setup(&figure.panels[side]));
        let (nodes, faults) = (figure.replicas.len(), faults(&figure).join(", "));
        assert_eq!(
            format!("{first}; {second}; {nodes} nodes; {faults}; at {}", figure.at_ms),
            expected
        );
        assert!(headline(&figure).iter().all(|it| it.due > 0));
        assert!(figure.origin_ms == 0 || address.contains("#c1."));
    }
}

#[test]
fn every_step_of_a_run_is_dragged_applied_or_named() {
    let source = "protocol raft\nnodes 3\n\ntimeout n1 election\nat 300\ninvoke A append x 1\ncrash n2\n\
                  lose-disk n2\nrestart n2\nat 400\npartition n1 n2\ncut n1 -> n2\nat 600\nheal\npause n3\n\
                  wait 70000\ncrash n1\n";
    let figure = imported("?with=abd&set.rules.off=read-write-back", source);
    assert_eq!(setup(&figure.panels[1]), "abd read-write-back");
    assert_eq!(faults(&figure), ["crash n2 300..301", "partition n3 400..600"]);
    assert_eq!((figure.steps.len(), &figure.omitted[..]), (6, &["crash n1".to_owned()][..]));
    assert_eq!(figure.panels[1].skipped, ["timeout n1 election", "invoke A append x 1"]);
    let world = opened(&figure, 1, 700);
    assert!(world.status(NodeId(2)) == Status::Paused && !world.has_cuts());
}

#[test]
fn a_run_that_starts_before_a_leader_exists_gets_a_warm_up_and_keeps_its_times() {
    let source = "protocol quorum\nsite east n1 A\nsite west n2 n3\nrtt east west 72\n\n\
                  invoke A put k 1\nat 400\ncrash n2\nat 600\nrestart n2\n";
    let figure = imported("", source);
    assert_eq!((figure.panels[1].elections[0].0, figure.calls[0].at_ms), (0, 0));
    assert_eq!(faults(&figure), ["crash n2 400..600"]);
    assert_eq!(opened(&figure, 0, 700).history().records().len(), 1);
    assert_eq!(imported("?with=abd", source).origin_ms, 0);
    let staged = "protocol raft\n\ntimeout n1 election\nat 140\ninvoke A put x 1\n";
    assert_eq!(imported("", staged).origin_ms, 0);
}

#[test]
fn lease_reads_are_compared_under_the_same_leader() {
    for side in after("reads", &[]).panels {
        assert_eq!(side.elections, [(0, 0)]);
    }
}

#[test]
fn sites_bring_their_round_trips_and_their_failures() {
    let source = "protocol abd\nsite 北京 n1 n2 A\nsite west n3 B\nrtt 北京 west 70\n\nat 500\n\
                  invoke B put x 1\nat 900\nfail west\nat 1500\nrecover west\n";
    let figure =
        after(&imported("", source).script, &["request 1000 A read", "request 1000 B read"]);
    assert_eq!(faults(&figure), ["fail west 900..1500"]);
    assert_eq!(figure.panels[0].operations[0].answered_ms, Some(642));
    assert_eq!(figure.groups[1].location, Location::FailedSite);
    assert_eq!(figure.panels[0].measures.iter().map(|it| it.answered).collect::<Vec<_>>(), [1, 0]);
    let cut = after(&figure.script, &["replace 0 fault 900 1500 partition 北京"]);
    assert_eq!(faults(&cut), ["partition west 900..1500"]);
}

#[test]
fn requests_survive_a_protocol_that_does_not_take_them() {
    let apart = after("", &["side 0 protocol paxos"]);
    assert!(!apart.takes_requests && apart.calls.is_empty() && apart.headline.is_none());
    assert_eq!(after(&apart.script, &["side 0 protocol raft"]).script, "quorums");
    assert!(headline(&after(&apart.script, &["side 1 same"]))[0].due > 0);
}

#[test]
fn only_the_reads_of_a_register_are_called_stale() {
    for (source, judged) in [("or-set", 0), ("hlc", 3)] {
        let figure = after("", &[&format!("side 1 protocol written {source}")]);
        let [_, measure] = headline(&figure);
        assert_eq!((measure.reads, measure.stale), (judged, judged), "{source}");
    }
}

#[test]
fn a_refusal_names_its_reason() {
    let own = after("", &["request 5 A read"]).script;
    for (address, edit, reason) in [
        ("?ready=none", "", "there is no comparison “none”"),
        ("?with=abd", "", "needs the link of a run"),
        ("?at=soon", "", "“soon”: expected a number"),
        (&own[..own.len() - 9], "", "cut off"),
        ("", "side 0 set reads fast", "set reads fast"),
        ("", "side 0 file def (", "line 1 of the file"),
        ("", "cluster workload queue", "expected a line that begins with nodes"),
        ("", "shared nodes 1", "“nodes 1”: N = 3"),
        ("consensus", "shared nodes 2", "partition n3"),
        ("", "fault 0 50 partition n1 n2 n3", "no node on the other side"),
        ("", "window 0 500", "from 1061 to 60000"),
        ("", "remove 1 fault", "no part of a comparison"),
    ] {
        let message = compared(address, edit, Some("")).unwrap_err().message;
        assert!(message.as_str().contains(reason), "{address} {edit}: {message}");
    }
}

#[test]
fn under_overlapping_faults_the_figure_agrees_with_the_run_that_it_opens() {
    let kinds = ["partition n1", "partition n2", "partition n3", "crash n1", "crash n3", "loss 30"];
    let fault = (0..900_u64, 1..300_u64, 0..kinds.len())
        .prop_map(|(from, ms, kind)| format!("fault {from} {} {}", from + ms, kinds[kind]));
    let (cases, mut runner) =
        ((prop::array::uniform4(fault), 0..1200_u64), TestRunner::deterministic());
    for side in [0, 1].repeat(12) {
        let (edits, ms) = cases.new_tree(&mut runner).unwrap().current();
        let figure = after("", &edits.each_ref().map(String::as_str));
        let (world, about) = (opened(&figure, side, ms), format!("{edits:?} at {ms}"));
        let active = |kind| {
            figure
                .faults
                .iter()
                .filter(move |it| it.kind == kind && (it.from_ms..it.to_ms).contains(&ms))
        };
        for node in (0..3).map(NodeId) {
            let has_node = |fault: &FaultView| fault.nodes.contains(&node.index());
            let is_down = active("crash").any(has_node);
            assert_eq!(world.status(node) == Status::Down, is_down, "{about}");
            assert_eq!(
                *value_at(&figure, side, node.index(), ms) == Value::Down,
                is_down,
                "{about}"
            );
            for (client, (_, home)) in (0..).map(ClientId).zip(&figure.clients) {
                let is_cut = active("partition").any(|it| has_node(it) != it.nodes.contains(home));
                assert_eq!(
                    world.is_cut(Endpoint::Client(client), Endpoint::Node(node)),
                    is_cut,
                    "{about}"
                );
            }
        }
        let shown = figure.panels[side]
            .operations
            .iter()
            .filter(|it| it.answered_ms.is_some_and(|at| at <= ms));
        let records = world.history().records();
        assert_eq!(
            shown.clone().count(),
            records[1..].iter().filter(|it| it.completion.is_some()).count()
        );
        let stale = shown.filter(|it| it.stale_at_ms.is_some()).count();
        assert_eq!(
            stale,
            consensus_playground::history::staleness(records).stale as usize,
            "{about}"
        );
    }
}
