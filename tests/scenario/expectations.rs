//! Expectations are read from the node itself, not from its picture.

use consensus_playground::model::ids::NodeId;
use consensus_playground::model::view::{LOG_CELLS_MAX, LogView};
use consensus_playground::protocols::REGISTRY;
use consensus_playground::scenario::expect::check;
use consensus_playground::scenario::{Expectation, Scenario, Step, text};
use consensus_playground::timeline::{BranchId, Timeline};
use consensus_playground::world::{Status, WorkloadConditions, World, workload};

fn after(source: &str) -> World {
    let timeline = Timeline::open(text::parse(source).unwrap()).unwrap();
    timeline.world_at(BranchId(0), timeline.length(BranchId(0)))
}

/// True if `expect LINE` holds.
fn holds(world: &World, line: &str) -> Result<(), String> {
    let source = format!("protocol {}\nnodes 3\nclients 3\nexpect {line}\n", world.descriptor().id);
    match &text::parse(&source).unwrap().steps[..] {
        [Step::Expect(expectation)] => check(world, expectation).map_err(|why| why.to_string()),
        other => panic!("{line}: {other:?}"),
    }
}

/// A leader that is cut off takes more requests than a view has room for, and commits none of them.
#[test]
fn the_commit_index_and_the_log_are_known_however_long_the_log_is() {
    let world = after(
        "protocol raft\nnodes 3\nclients 26\nseed 4\nwithout check-quorum\nwaiting retry 1000 give-up 20\n\
         workload register every 1..5\nrun 2000\ncut n1 <-> n2 n3\ncut n2 <-> n1 n3\n\
         cut n3 <-> n1 n2\nrun 1500\n",
    );
    let long = (0..3).map(NodeId).find(|node| {
        let committed = committed_field(&world, *node);
        last_place(&world, *node) > committed + LOG_CELLS_MAX as u64 && committed > 0
    });
    let node = long.expect("a log that goes on for long behind its commit index");
    let (committed, last) = (committed_field(&world, node), last_place(&world, node));
    assert_eq!(holds(&world, &format!("{node} committed {committed}")), Ok(()));
    // All terms, and not those alone that are drawn.
    let term = world.node_view(node).period;
    let log = |entries: u64| vec![term.to_string(); entries as usize].join(" ");
    assert!(holds(&world, &format!("{node} log {}", log(LOG_CELLS_MAX as u64))).is_err());
    assert_eq!(holds(&world, &format!("{node} log {}", log(last))), Ok(()));
}

fn committed_field(world: &World, node: NodeId) -> u64 {
    let view = world.node_view(node);
    let field = view.volatile.iter().find(|field| field.name == "commit index");
    field.unwrap().value.as_str().parse().unwrap()
}

fn last_place(world: &World, node: NodeId) -> u64 {
    world.node_view(node).logs[0].cells.last().map_or(0, |cell| cell.index)
}

/// A short log is drawn whole, so both must tell the same, in each protocol.
#[test]
fn what_is_drawn_of_a_short_log_is_what_is_expected_of_it() {
    let mut compared = 0;
    for place in 0..REGISTRY.len() as u8 {
        for seed in 1..6 {
            let mut scenario = Scenario::new(place);
            let descriptor = scenario.descriptor();
            // A protocol may have clients that none of the usual workloads suits.
            let Some(carried) = workload::carried(descriptor).next() else { continue };
            let workload = workload::find(carried.id).unwrap().0;
            let often = WorkloadConditions { workload, rest_min_ms: 50, rest_max_ms: 200 };
            scenario.config.workload = Some(often);
            scenario.config.seed = seed;
            scenario.steps = vec![Step::Run(1500)];
            let mut timeline = Timeline::open(scenario).unwrap();
            for moment in (0..timeline.length(BranchId(0))).step_by(29) {
                timeline.seek(BranchId(0), moment);
                let world = timeline.world();
                for node in (0..world.config().nodes).map(NodeId) {
                    assert_eq!(world.status(node), Status::Up);
                    let view = world.node_view(node);
                    let Some(log) = view.logs.first().filter(|log| !log.cells.is_empty()) else {
                        continue;
                    };
                    assert!(log.cells.len() < LOG_CELLS_MAX);
                    for (fact, value) in drawn(log) {
                        let expectation = Expectation::Fact { node, fact: fact.to_owned(), value };
                        let found = check(world, &expectation);
                        assert_eq!(found, Ok(()), "{} seed {seed}: {expectation:?}", descriptor.id);
                        compared += 1;
                    }
                }
            }
        }
    }
    assert!(compared > 1000, "{compared}");
}

fn drawn(log: &LogView) -> [(&'static str, String); 2] {
    let periods: Vec<String> = log.cells.iter().map(|cell| cell.period.to_string()).collect();
    let committed = log.cells.iter().rev().find(|cell| cell.committed);
    [("log", periods.join(" ")), ("committed", committed.map_or(0, |cell| cell.index).to_string())]
}

/// A shard tells of its last transactions, and is asked about the first.
#[test]
fn the_first_of_very_many_transactions_is_still_known() {
    for protocol in ["two_phase_commit", "three_phase_commit", "paxos_commit"] {
        let often = "clients 6\nworkload bank every 1..2\nnetwork delay 1..2";
        let world = after(&format!("protocol {protocol}\nnodes 3\n{often}\nrun 1200\n"));
        let longest = (0..3).map(NodeId).max_by_key(|node| last_place(&world, *node)).unwrap();
        let view = world.node_view(longest);
        assert!(
            view.logs[0].skipped > 0,
            "{protocol}: {} transactions",
            last_place(&world, longest)
        );
        let first = (1..99).find(|tx| holds(&world, &format!("{longest} T{tx} committed")).is_ok());
        let first = format!("T{}", first.expect("an early one is committed"));
        assert!(
            view.durable.iter().all(|field| field.name != first),
            "{protocol}: {first} is drawn"
        );
    }
}

#[test]
fn a_message_by_number_is_expected_by_number() {
    let world = after("protocol raft\nnodes 3\npace by-hand\ntimeout n1 election\n");
    assert_eq!(holds(&world, "message n1->n2 PreVote"), Ok(()));
    assert_eq!(holds(&world, "message n1->n2 PreVote #2"), Err("1 in flight".to_owned()));
    assert_eq!(holds(&world, "no message n1->n2 PreVote #2"), Ok(()));
    assert_eq!(holds(&world, "no message n1->n2 PreVote"), Err("1 in flight".to_owned()));
}
