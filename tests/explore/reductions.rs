//! Symmetry of values leaves nothing out that matters: states that are taken for one have one
//! future, and with it switched on and off the same is found after as many actions.

use std::collections::{BTreeMap, BTreeSet};

use consensus_playground::explore::{
    Breadth, Counts, Finding, Limits, Move, Plan, Progress, Request, Search, SearchState, Space,
    Worlds, searchable, worlds_after,
};
use consensus_playground::scenario::{Scenario, text};
use stdx::stable_hash::scramble;

fn scenario(header: &str) -> Scenario {
    searchable(&text::parse(header).unwrap_or_else(|error| panic!("{error} in\n{header}")))
}

fn plan(scenario: &Scenario, request: &str) -> Plan {
    Request::parse(scenario, request).unwrap_or_else(|error| panic!("{error}")).plan
}

fn worlds(header: &str, request: &str) -> Worlds {
    let scenario = scenario(header);
    worlds_after(&scenario, plan(&scenario, request)).unwrap()
}

fn finished(mut search: impl Search<Worlds>) -> (Counts, Option<(String, usize)>) {
    while search.advance(1000) == Progress::Running {}
    let name = |finding: &Finding| match finding {
        Finding::Violation { property, .. } => property.clone(),
        Finding::Goal => "goal".to_owned(),
    };
    let found = search.finding().map(|finding| (name(finding), search.run().unwrap().1.len()));
    assert!(found.is_some() || search.progress() == Progress::Exhausted, "within its bounds");
    (search.counts(), found)
}

fn search(header: &str, request: &str) -> (Counts, Option<(String, usize)>) {
    finished(Breadth::new(worlds(header, request), Limits { states: 400_000, ..Limits::default() }))
}

type Successor = (Move, u64, SearchState);

fn successors(space: &Worlds, state: &SearchState) -> Vec<Successor> {
    let mut all = Vec::new();
    space.successors(state, &mut |step, fingerprint, make| {
        all.push((step.clone(), fingerprint, make()));
        true
    });
    all
}

/// The step of a state that is another one's with other values: messages by their places, calls by what is
/// called, all else as it is.
fn twin<'a>(place: usize, step: &Move, offers: &[u8], others: &'a [Successor]) -> &'a Successor {
    let twin = match step {
        Move::Deliver(_) | Move::Drop(_) | Move::Duplicate(_) => others.get(place),
        Move::Call { client, node, offer } => {
            let offer = offers[usize::from(*offer)];
            let step = Move::Call { client: *client, node: *node, offer };
            others.iter().find(|(other, ..)| *other == step)
        }
        step => others.iter().find(|(other, ..)| other == step),
    };
    twin.unwrap_or_else(|| panic!("{step:?} can be done with some values, and not with others"))
}

const SWAPPED_PUTS: &[&[u8]] = &[&[1, 0, 2, 3]];
const SWAPPED_PROPOSALS: &[&[u8]] = &[&[1, 0, 2], &[0, 2, 1]];

/// Protocols that treat values alike, with what their operations on offer become.
const ALIKE: &[(&str, &[&[u8]])] = &[
    ("protocol paxos\nnodes 3\nclients 2\n", SWAPPED_PROPOSALS),
    ("protocol abd\nnodes 3\nclients 2\n", SWAPPED_PUTS),
    ("protocol raft\nnodes 3\nclients 2\nwithout pre-vote leader-stickiness\n", SWAPPED_PUTS),
    ("protocol gossip\nnodes 3\nclients 2\n", SWAPPED_PUTS),
    ("protocol quorum\nnodes 3\nclients 2\nset versions last-writer-wins\n", SWAPPED_PUTS),
];

/// A run, and the same run with other values, step by step: what can be done stays the same, so does what is
/// false, and both states are one.
#[test]
#[ignore = "large"]
fn a_run_with_other_values_is_the_same_run() {
    let request = "budget operations=3,timers=3,crashes=1,retries=1,duplicates=1,holds=1,drops=1\n";
    for (header, swaps) in ALIKE {
        let rules = (worlds(header, "").origin().descriptor().rules.iter())
            .filter(|rule| !header.contains(rule.id))
            .map(|rule| format!("without {}\n", rule.id));
        for without in [String::new()].into_iter().chain(rules) {
            for property in ["", "property invariants\nproperty linearizable\n"] {
                let space = worlds(&format!("{header}{without}"), &format!("{request}{property}"));
                for (seed, offers) in (0..4).flat_map(|seed| swaps.iter().map(move |it| (seed, it)))
                {
                    walk_twins(&space, seed, offers, &format!("{header}{without}{property}"));
                }
            }
        }
    }
}

fn walk_twins(space: &Worlds, seed: u64, offers: &[u8], case: &str) {
    let mut one = space.initial().remove(0);
    let (mut other, mut drawn) = (one.clone(), seed);
    for _ in 0..60 {
        let (steps, twins) = (successors(space, &one), successors(space, &other));
        assert_eq!(steps.len(), twins.len());
        if steps.is_empty() {
            return;
        }
        drawn = scramble(drawn + 1);
        let place = (drawn % steps.len() as u64) as usize;
        let (step, fingerprint, next) = &steps[place];
        let (_, twin_fingerprint, twin_next) = twin(place, step, offers, &twins);
        assert_eq!(fingerprint, twin_fingerprint, "{case}{step:?}");
        assert_eq!(name(space, next), name(space, twin_next), "{step:?}");
        // A search ends here. Later, Raft's history variables mix entries of different logs.
        if name(space, next).is_some() {
            return;
        }
        (one, other) = (next.clone(), twin_next.clone());
    }
}

fn name(space: &Worlds, state: &SearchState) -> Option<String> {
    space.finding(state).map(|finding| match finding {
        Finding::Violation { property, .. } => property,
        Finding::Goal => "goal".to_owned(),
    })
}

/// All states, searched as if every value mattered and each beside the one that it is with two values
/// exchanged, fall into as many classes as a search with symmetry finds.
#[test]
fn one_state_of_each_class_of_values_is_looked_at() {
    let deletes = "offer put x 1\noffer put x 2\noffer delete x\n";
    let swapped: &[&[u8]] = &[&[1, 0, 2]];
    for (of, nodes, swaps, request, least_saved) in [
        (0, 2, ALIKE[0].1, "budget operations=2\n", 5),
        (0, 3, ALIKE[0].1, "budget operations=1,timers=1\n", 2),
        (0, 2, ALIKE[0].1, "budget operations=1,timers=1,crashes=1\n", 2),
        (1, 2, ALIKE[1].1, "budget operations=2\n", 1),
        (1, 2, ALIKE[1].1, "budget operations=2\nproperty linearizable\n", 1),
        (2, 2, ALIKE[2].1, "budget timers=1,operations=2\nask-leaders\nsilent heartbeat\n", 1),
        (3, 3, ALIKE[3].1, "budget operations=2,timers=1\n", 1),
        (3, 2, swapped, &format!("budget operations=3\n{deletes}"), 1),
        (4, 3, ALIKE[4].1, "budget operations=1,crashes=1\n", 1),
    ] {
        let header = &ALIKE[of].0.replace("nodes 3", &format!("nodes {nodes}"));
        let (with, _) = search(header, &format!("{request}no symmetry\n"));
        let each = worlds(header, &format!("{request}no symmetry\nno values\n"));
        let initial = each.initial().remove(0);
        let first = each.fingerprint(&initial);
        // Each state with other values, and the states beside their classes.
        let mut class: BTreeMap<u64, u64> = BTreeMap::new();
        let mut twins: BTreeSet<(u64, u64)> = BTreeSet::new();
        for offers in swaps {
            let mut is_now: BTreeMap<u64, u64> = [(first, first)].into();
            let mut waiting = vec![(initial.clone(), initial.clone())];
            while let Some((state, other)) = waiting.pop() {
                let others = successors(&each, &other);
                for (place, (step, fingerprint, next)) in
                    successors(&each, &state).into_iter().enumerate()
                {
                    let (_, twin, twin_next) = twin(place, &step, offers, &others);
                    let known = is_now.insert(fingerprint, *twin);
                    assert!(known.is_none_or(|known| known == *twin), "{header}{request}");
                    if known.is_none() {
                        waiting.push((next, twin_next.clone()));
                    }
                }
            }
            twins.extend(is_now);
        }
        for (one, other) in &twins {
            class.entry(*one).or_insert(*one);
            class.entry(*other).or_insert(*other);
        }
        fn root(class: &BTreeMap<u64, u64>, mut state: u64) -> u64 {
            while class[&state] != state {
                state = class[&state];
            }
            state
        }
        for (one, other) in &twins {
            let (one, other) = (root(&class, *one), root(&class, *other));
            class.insert(one, other);
        }
        let classes = class.iter().filter(|(state, of)| state == of).count() as u64;
        assert_eq!(with.distinct, classes, "{header}{request} of {}", class.len());
        assert!(classes * least_saved < class.len() as u64, "{classes} of {}", class.len());
        println!("{classes} of {} {}", class.len(), header.lines().next().unwrap());
    }
}

/// Each hunt that is small finds the same, after as many steps, with and without it.
#[test]
fn the_same_is_found_with_it_on_and_off() {
    let tables = [
        include_str!("../../src/generated/counterexamples.txt"),
        include_str!("../../src/generated/python_counterexamples.txt"),
    ];
    let table = tables.map(|table| table.split("== larger").next().unwrap()).concat();
    let mut hunts = 0;
    for row in table.lines().filter(|line| !line.starts_with(['#', '='])) {
        let row: Vec<&str> = row.split(" | ").map(str::trim).collect();
        let [protocol, rule, header, request, _, length] = row[..] else { continue };
        let length: usize = length.parse().unwrap();
        if request.contains("search ") || header.contains("; then") || length > 9 {
            continue;
        }
        let header =
            format!("protocol {protocol}\n{}\nwithout {rule}\n", header.replace("; ", "\n"));
        let request = format!("{}\n", request.replace("; ", "\n"));
        let (_, found) = search(&header, &request);
        let (_, other) = search(&header, &format!("{request}no values\n"));
        let lengths = [&found, &other].map(|found| found.as_ref().map(|(_, length)| *length));
        assert_eq!(lengths[0], lengths[1], "{header}{request}");
        let names = [&found, &other].map(|found| found.as_ref().map(|(name, _)| name.clone()));
        assert_eq!(names[0], names[1], "{header}{request}");
        hunts += 1;
    }
    assert!(hunts > 60, "{hunts}");
}
