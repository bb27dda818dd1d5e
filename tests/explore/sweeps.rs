//! Sweeps of designs: swarm walks, the declared budget and fairness.

use consensus_playground::experiments::sweep::{self, Sweep, SweepRun, sweep_seed_of};
use consensus_playground::scenario::link::{self, Link};
use consensus_playground::timeline::Timeline;
use consensus_playground::why::violated_property;

use crate::common::analyses::python;

fn failures(header: &str, source: &str, seeds: u64) -> Vec<SweepRun> {
    let scenario = python(header, source);
    let off = sweep::rules_off(&scenario);
    let mut sweep = Sweep::new(&scenario, &off);
    (1..=seeds).map(|seed| sweep.run(seed).unwrap()).filter(|run| run.failure.is_some()).collect()
}

/// The bug needs a message that takes a minute.
const LATE_BOOKING: &str =
    "cluster(nodes=2)\nbudget(timers=1)\nmemory(booked=False, cancelled=False)
def on_start():
    if me == 0:
        send(1, Book())
        set_timer('cancel', 60_000)
def timeout_cancel(): send(1, Cancel())
def on_Cancel(sender): my.booked, my.cancelled = False, True
def on_Book(sender): my.booked = not my.cancelled or not rule('remember')
";

#[test]
fn walks_find_a_very_late_message_and_judge_dead_ends() {
    for (function, property) in [("always_free", "free"), ("eventually_always_free", "liveness")] {
        let source = format!(
            "{LATE_BOOKING}def {function}(nodes): return not (nodes[1].booked and nodes[1].cancelled)"
        );
        assert!(failures("", &source, 3).is_empty());
        let run = failures("without remember", &source, 3).pop().expect(function);
        let design = python("without remember", &source);
        let alone = sweep_seed_of(&design, run.seed, &sweep::rules_off(&design)).unwrap();
        assert_eq!(alone.scenario, run.scenario);
        let link = link::encode(&Link { scenario: run.scenario.unwrap(), recorded: None });
        let replay = Timeline::open(link::decode(&link).unwrap().scenario).unwrap();
        assert_eq!(violated_property(&replay).as_deref(), Some(property));
    }
}

#[test]
fn only_failures_that_need_more_than_the_budget_are_marked() {
    for (copies, is_beyond) in [(2, true), (1, false)] {
        let source = format!(
            "cluster(nodes=2)\nbudget(drops=1)\nmemory(sent=False, got=False)
def action_tell():
    if me == 0 and not my.sent:
        my.sent = True
        for _ in range({copies}): send(1, News())
def on_News(sender): my.got = True
def eventually_told(everyone): return everyone[1].got"
        );
        let runs = failures("", &source, 4);
        assert!(!runs.is_empty() && runs.iter().all(|run| run.is_beyond_budget == is_beyond));
        let why = runs[0].failure.as_ref().map(stdx::Phrase::as_str).unwrap();
        assert_eq!(
            why.ends_with("has drops=2, but the design declares drops=1."),
            is_beyond,
            "{why}"
        );
        assert_eq!(
            sweep::conclusion([(1, why, runs[0].is_beyond_budget)], 1, &[])
                .summary()
                .as_str()
                .contains("only beyond"),
            is_beyond
        );
    }
}

#[test]
fn progress_must_not_depend_on_an_action_that_need_not_happen() {
    // The heartbeat leaves no dead end to the walks.
    let source = "cluster(nodes=1)\nbudget(timers=1)\nmemory(batch=0, beat=False)
def on_start(): timeout_beat()
def timeout_beat():
    my.beat = not my.beat
    set_timer('beat', 900)
def action_submit(): my.batch = (my.batch + 1) % 9
def eventually_flushed(nodes): return nodes[0].batch == 0\n";
    assert!(failures("", source, 3).is_empty());
    let run = failures("", &format!("{source}fairness(submit='none')"), 3).remove(0);
    let replay = Timeline::open(run.scenario.unwrap()).unwrap();
    assert_eq!(violated_property(&replay).as_deref(), Some("liveness"));
}
