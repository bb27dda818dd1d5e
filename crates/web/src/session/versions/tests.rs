//! Tests the Python model `isolation`, a transactional store, against the history checker.

use std::collections::{BTreeMap, BTreeSet};

use consensus_playground::model::action::ActionKind;
use stdx::stable_hash::hash_of;

use super::*;
use consensus_playground::model::ids::NodeId;
use consensus_playground::scenario::{presets, text};
use consensus_playground::world::World;

pub(super) fn start(header: &str) -> World {
    let scenario = text::parse(&format!("protocol written isolation\n{header}\n")).unwrap();
    scenario.entry().world(scenario.config.clone()).unwrap()
}

pub(super) fn after(
    world: &World,
    action: &consensus_playground::model::action::ActionKind,
) -> World {
    let mut next = world.clone();
    next.apply(&action.clone().at(0)).unwrap();
    next
}

/// True if running the committed transactions serially in `order` gives the same reads and final rows.
fn explains(order: [u8; 3], steps: &[ScheduleStep]) -> bool {
    let own = |t| steps.iter().filter(move |it| it.transaction == t);
    let is_committed = |t: &u8| *t == 0 || own(*t).any(|it| it.kind == StepKind::Commit);
    let writes =
        steps.iter().filter(|it| it.kind == StepKind::Write && is_committed(&it.transaction));
    let mut rows = BTreeMap::new();
    order.into_iter().filter(is_committed).flat_map(own).all(|step| {
        if step.kind == StepKind::Write {
            rows.insert(&step.key, &step.value);
        }
        step.kind != StepKind::Read || rows[&step.key] == &step.value
    }) && rows == writes.map(|it| (&it.key, &it.value)).collect()
}

/// The checker's name for a finished run's anomaly, or `None`. Asserts that trying both serial orders agrees.
fn anomaly(world: &World) -> Option<String> {
    let steps = world.schedule().unwrap().unwrap().steps;
    let verdict = ScheduleVerdict::of(&steps);
    assert!(world.violations().is_empty(), "{steps:?}");
    let is_serial = explains([0, 1, 2], &steps) || explains([0, 2, 1], &steps);
    assert_eq!(verdict.state != CellState::Bad, is_serial, "{steps:?}");
    (verdict.state == CellState::Bad).then_some(verdict.name.to_string())
}

fn anomalies(world: &World) -> BTreeSet<String> {
    match &world.possible_actions()[..] {
        [] => anomaly(world).into_iter().collect(),
        actions => actions.iter().flat_map(|action| anomalies(&after(world, action))).collect(),
    }
}

/// The expected anomalies are those that Kleppmann's Hermitage finds in real databases at these levels.
#[test]
#[ignore = "large"]
fn over_all_interleavings_each_level_allows_the_anomalies_of_the_literature() {
    let first_safe = [("dirty read", 1), ("lost update", 2), ("read skew", 2), ("write skew", 3)];
    for (example, (name, first_safe)) in first_safe.into_iter().enumerate() {
        for level in 0..5 {
            let found = anomalies(&start(&format!("set example {example}\nset level {level}")));
            let expected = (level < first_safe).then(|| name.to_owned()).into_iter().collect();
            assert_eq!(found, expected, "{name} at level {level}");
        }
    }
}

#[test]
#[ignore = "large"]
fn random_transactions_satisfy_the_model_of_their_level_and_not_the_next() {
    use consistency::Model::{ReadCommitted, Serializable, SnapshotIsolation};
    for (level, strength) in [0, 1, 2, 3, 3].into_iter().enumerate() {
        let first = start(&format!("set example 4\nset statements 3\nset level {level}"));
        let mut weakest = 3;
        for seed in 0..300_u32 {
            let (mut world, mut sent) = (first.clone(), [0_u64; 2]);
            while sent != [5, 5] {
                let draw = hash_of(&(seed, sent));
                let session =
                    sent.iter().position(|it| *it == 5).map_or(draw as usize % 2, |it| 1 - it);
                if sent[session] > 0 {
                    let outcome = (draw >> 8) % 4 / if sent[session] == 4 { 3 } else { 1 };
                    world = after(
                        &world,
                        &ActionKind::Choose { node: NodeId(0), outcome: outcome as u16 },
                    );
                }
                world = after(
                    &world,
                    &ActionKind::NodeAction { node: NodeId(0), action: session as u8 },
                );
                sent[session] += 1;
            }
            anomaly(&world);
            let fails = |model| {
                consensus_playground::history::judge_run(&world, model).unwrap().holds()
                    == Some(false)
            };
            let failed =
                [ReadCommitted, SnapshotIsolation, Serializable].into_iter().position(fails);
            weakest = weakest.min(failed.unwrap_or(3));
        }
        assert_eq!(weakest, strength, "level {level}");
    }
}

#[test]
fn one_interleaving_is_judged_at_every_level_and_opens_at_each() {
    let text = presets::find("written/isolation-write-skew").unwrap().text;
    let mut session = Session::from_text(text).unwrap();
    assert!(session.versions().unwrap().levels.iter().all(|it| it.note.is_empty()));
    session.timeline.seek(consensus_playground::timeline::BranchId(0), 8);
    let view = session.versions().unwrap();
    let notes: Vec<&str> = view.levels.iter().map(|it| it.note.as_str()).collect();
    assert_eq!(notes, ["write skew", "write skew", "write skew", "T2 aborts", "T2 aborts"]);
    let edges: BTreeSet<_> =
        view.verdict.edges.iter().map(|it| (it.at, it.text.as_str())).collect();
    assert_eq!(edges, [(1, "rw: Bob"), (2, "rw: Alice")].into());
    let other = Session::from_text(&session.at_level("4").unwrap()).unwrap().versions().unwrap();
    let bob: Vec<_> = other
        .versions
        .iter()
        .filter(|it| it.key == 1)
        .map(|it| (it.text.as_str(), it.state))
        .collect();
    assert_eq!(
        bob,
        [
            ("on call", CellState::Settled),
            ("on leave", CellState::Gone),
            ("on call", CellState::Settled)
        ]
    );
}

#[test]
fn a_malformed_or_empty_schedule_gets_no_verdict() {
    for steps in
        ["[]", "None", "[(1, 'reed', 'x', 1)]", "[(1, 'read', 'x', [])]", "[(1, 'commit')]"]
    {
        let source = format!("disk(s = {steps})\nshow(schedule = 's')");
        let session =
            Session::from_text(&format!("protocol written\nprogram\n{source}\n")).unwrap();
        assert!(session.history().is_err(), "{steps}");
    }
}

/// Parses steps such as `w1 x 5`, `r2 x 5`, `c1` and `a2`. A read may add its writer, and then a value that
/// would have matched.
pub(super) fn steps_of(text: &str) -> Vec<ScheduleStep> {
    use StepKind::{Abort, Commit, Read, Write};
    let step = |text: &str| {
        let word = |index| text.split(' ').nth(index).unwrap_or_default().to_owned();
        let kind = [Read, Write, Commit, Abort]["rwca".find(&text[..1]).unwrap()];
        ScheduleStep {
            transaction: text[1..2].parse().unwrap(),
            kind,
            key: word(1),
            value: word(2),
            writer: word(3).parse().ok(),
            matching: (!word(4).is_empty()).then(|| vec![word(4)]),
        }
    };
    text.split(", ").map(step).collect()
}

#[test]
fn schedules_of_other_stores_are_checked_by_their_order_of_versions() {
    for (steps, name) in [
        ("w1 x 1, w2 x 2, w2 y 2, w1 y 1, c1, c2", "dirty write"),
        ("r1 x, w2 x 2, c2, w1 x 1, c1", "lost update"),
        ("r1 x, w2 x 2, c2, a1, r1 x 2, w1 x 1, c1", "no anomaly"),
        ("r1 x, w2 x 2, w2 y 2, c2, w3 y 3, w3 z 3, c3, w1 z 1, c1", "not serializable"),
        ("w0 x 0, w2 x 0, c2, r1 x 0, w1 x 1, c1", ""),
    ] {
        assert_eq!(ScheduleVerdict::of(&steps_of(steps)).name, name, "{steps}");
    }
}
