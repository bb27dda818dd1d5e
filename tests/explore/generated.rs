//! On generated protocols: reductions change no verdict, a printed run is possible and fails, and a search
//! finds what a sweep finds.

use std::collections::BTreeMap;

use consensus_playground::experiments::sweep::sweep_seed_of;
use consensus_playground::explore::{
    self, Budget, BudgetedEvent, Exploration, Finding, Progress, Reductions, counterexample_of,
};
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::MessageId;
use consensus_playground::scenario::{Scenario, text, transcript};
use consensus_playground::timeline::{BranchId, Timeline};
use consensus_playground::world::{Status, World};

use crate::common::tier::sample;
use crate::explore::generator::Dice;

const FIRST: BranchId = BranchId(0);

/// The number of protocols; `GENERATED=20` tries twenty times as many.
fn seeds(count: u64) -> Vec<u64> {
    let factor = std::env::var("GENERATED").map_or(1, |factor| factor.parse().unwrap());
    sample(0..count * factor).collect()
}

fn search(scenario: &Scenario, request: &str) -> (Progress, Box<dyn Exploration>) {
    let mut search = explore::open(scenario, request).unwrap_or_else(|error| panic!("{error}"));
    (search.advance(u64::MAX), search)
}

/// Calls `look` with each action of a scenario and the world before it; returns the last world.
fn replay(scenario: &Scenario, mut look: impl FnMut(&World, &ActionKind)) -> World {
    let timeline = Timeline::open(scenario.clone()).unwrap();
    let mut world = timeline.world_at(FIRST, 0);
    for index in 0..timeline.length(FIRST) {
        let action = timeline.action(FIRST, index).unwrap();
        look(&world, &action.kind);
        world.apply(action).unwrap();
    }
    world
}

/// True if a crash or a cut loses a message.
fn is_undeliverable(world: &World, message: MessageId) -> bool {
    let to = world.message(message).unwrap().to.node();
    world.check(&ActionKind::Deliver(message)).is_err()
        && to.is_none_or(|node| world.status(node) != Status::Paused)
}

/// The printed text keeps the order of ordered links and the budget of losses, and shows the violation.
fn check_run(search: &dyn Exploration, case: &str) {
    let run = search.run().unwrap().unwrap();
    let told = counterexample_of(search.scenario(), &run).unwrap();
    let case = format!("{case}\n{}", told.text);
    let scenario = text::parse(&told.text).unwrap();
    assert_eq!(transcript::report(&scenario).failures, Vec::<String>::new(), "{case}");
    // A copy has the place of its original.
    let (mut places, mut copied, mut losses) = (BTreeMap::new(), None, 0);
    let end = replay(&scenario, |world, kind| {
        if let Some(original) = copied.take() {
            places.insert(world.last().sent[0], original);
        }
        let place = |id: MessageId| places.get(&id).copied().unwrap_or(id);
        match kind {
            ActionKind::Duplicate(message) => copied = Some(place(*message)),
            ActionKind::Drop(message) => losses += u8::from(!is_undeliverable(world, *message)),
            ActionKind::Deliver(message) if scenario.config.network.ordered => {
                let own = world.message(*message).unwrap();
                world.for_each_message(&mut |other| {
                    let shares_link = (other.from, other.to) == (own.from, own.to);
                    assert!(!shares_link || place(other.id) >= place(own.id), "overtaken: {case}");
                });
            }
            _ => {}
        }
    });
    assert!(
        losses <= scenario.budget.unwrap_or_default().of(BudgetedEvent::Drop),
        "a loss too many: {case}"
    );
    let Finding::Violation { property, why, .. } = run.finding else { panic!("{case}") };
    match property.as_str() {
        "liveness" | "converged" => assert!(end.awaited().is_some(), "{case}"),
        "answered" => {
            assert!(end.history().records().iter().any(|it| it.completion.is_none()), "{case}")
        }
        "linearizable" => {
            assert!(told.text.contains("\nexpect history not linearizable\n"), "{case}")
        }
        _ => assert_eq!(end.violations()[0].why, why, "{case}"),
    }
}

/// Searches each property with no reduction, with one, and with all. Returns the verdicts.
fn compare(dice: &mut Dice, source: &str, request: &str, properties: &[&str]) -> Vec<Progress> {
    let scenario = text::parse(source).unwrap_or_else(|error| panic!("{error} in\n{source}"));
    let none = Reductions::NAMES.map(|name| format!("no {name}\n")).concat();
    let one = none.replace(&format!("no {}\n", dice.pick(&Reductions::NAMES[..5])), "");
    let verdict = |property: &&str| {
        let verdicts = [&none, &one, ""].map(|reductions| {
            let request =
                format!("{request}\nproperty {property}\nonly\nstates 200000\n{reductions}");
            let (progress, search) = search(&scenario, &request);
            if progress == Progress::Found {
                check_run(&*search, &request);
            }
            progress
        });
        assert_eq!(verdicts, [verdicts[0]; 3], "{source}\n{request}\n{property}\n{one}");
        assert!(
            [Progress::Found, Progress::Exhausted].contains(&verdicts[0]),
            "{source}\n{request}"
        );
        verdicts[0]
    };
    properties.iter().map(verdict).collect()
}

/// Each property must both hold and fail in a good part of the cases, or the comparison shows nothing.
fn assert_mixed(verdicts: &[Vec<Progress>]) {
    for property in (0..verdicts[0].len()).filter(|_| verdicts.len() > 50) {
        let found = verdicts.iter().filter(|it| it[property] == Progress::Found).count();
        let least = verdicts.len() / 20;
        assert!((least..verdicts.len() - least).contains(&found), "{found} of {}", verdicts.len());
    }
}

#[test]
fn reductions_keep_the_verdict_on_messages_and_timers() {
    let case = |seed| {
        let mut dice = Dice(seed);
        let program = dice.protocol();
        let network = dice.pick(&["", "network ordered\n"]);
        let faults =
            ["", "crashes=1", "drops=1", "duplicates=1", "cuts=1", "waits=1", "holds=1", "jumps=1"];
        let (fault, other) = (dice.pick(&faults), dice.pick(&["", "", "crashes=1", "drops=2"]));
        let source = format!("protocol written\nnodes 2\n{network}program\n{program}");
        let request = format!("budget timers=1,commands=1,{fault},{other}\nwait 20");
        compare(&mut dice, &source, &request, &["invariants", "liveness"])
    };
    assert_mixed(&seeds(300).into_iter().map(case).collect::<Vec<_>>());
}

#[test]
fn reductions_keep_the_verdict_on_clients() {
    let case = |seed| {
        let mut dice = Dice(seed);
        let (program, network) = (dice.register(), dice.pick(&["", "network ordered\n"]));
        let fault =
            dice.pick(&["", "crashes=1", "drops=1", "duplicates=1", "retries=1", "give-ups=1"]);
        let source = format!("protocol written\nnodes 1\nclients 2\n{network}program\n{program}");
        let operations = 1 + dice.below(2);
        let request =
            format!("budget operations={operations},{fault}\nallow append x a\nallow get x");
        compare(&mut dice, &source, &request, &["invariants", "linearizable", "answered"])
    };
    assert_mixed(&seeds(120).into_iter().map(case).collect::<Vec<_>>());
}

/// The events of a run by time, as a budget.
fn budget_of(scenario: &Scenario) -> Budget {
    let mut budget = Budget::default();
    let mut count = |kind| budget = budget.with(kind, (budget.of(kind) + 1).min(99));
    let mut seen: Vec<MessageId> = Vec::new();
    replay(scenario, |world, kind| {
        // A message beside an equal one may be the network's copy of it.
        let mut last = None;
        world.for_each_message(&mut |message| {
            let link = Some((message.from, message.to, message.kind));
            if !seen.contains(&message.id) && std::mem::replace(&mut last, link) == link {
                count(BudgetedEvent::Duplicate);
            }
            seen.push(message.id);
        });
        match kind {
            ActionKind::Fire { .. } => count(BudgetedEvent::Timer),
            ActionKind::Crash(_) => count(BudgetedEvent::Crash),
            ActionKind::Command { .. } => count(BudgetedEvent::Command),
            ActionKind::HoldDisk(_) => count(BudgetedEvent::Hold),
            ActionKind::Drop(_) => count(BudgetedEvent::Drop),
            _ => {}
        }
    });
    budget
}

#[test]
fn a_search_finds_what_a_sweep_finds_within_its_budget() {
    let (mut failures, mut found) = (0, 0);
    for seed in seeds(100) {
        let source = format!("protocol written\nprogram\n{}", Dice(seed).protocol());
        let swept = sweep_seed_of(&text::parse(&source).unwrap(), seed, &[]).unwrap();
        let (Some(why), Some(run)) = (swept.failure, swept.scenario) else { continue };
        let property = if why.as_str().starts_with("violated") { "invariants" } else { "liveness" };
        let request = format!("budget {}\nproperty {property}\nonly\nstates 3000", budget_of(&run));
        let (progress, search) = search(&Scenario { steps: Vec::new(), ..run }, &request);
        // At its limit a search says that it has no verdict.
        assert_ne!(progress, Progress::Exhausted, "{why}\n{source}\n{request}");
        failures += 1;
        if progress == Progress::Found {
            check_run(&*search, &request);
            found += 1;
        }
    }
    assert!(failures > 0 && 10 * found >= 8 * failures, "{found} of {failures}");
}
