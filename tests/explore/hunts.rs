//! Without each rule of each protocol a run that breaks is found unaided, from an empty scenario; with
//! the rule on the same search finds nothing, and sees everything where goals stand for what breaks. The
//! table says which; `cargo xtask explore-all` does the larger ones too.

use std::collections::BTreeSet;

use consensus_playground::explore::{
    Finding, Progress, Properties, Request, begin, counterexample_of, hunts, minimise, run_of,
    search_caveats, searchable, with_cycles, worlds_after,
};
use consensus_playground::model::action::{Action, ActionKind};
use consensus_playground::protocols::REGISTRY;
use consensus_playground::scenario::{link, presets, text, transcript};
use consensus_playground::timeline::{BranchId, Timeline};

use crate::common::tier::sample;

/// States looked at with the rule on.
const CONTROL_STATES: u64 = 2_000;

/// The finding, and its number of actions; its run replays as text and as a link. Else how far the search
/// came.
pub fn find(
    header: &str,
    request: &str,
    states: Option<u64>,
) -> Result<(Option<String>, usize), Progress> {
    let scenario =
        searchable(&text::parse(header).unwrap_or_else(|error| panic!("{error} in\n{header}")));
    let request = Request::parse(&scenario, request).unwrap_or_else(|error| panic!("{error}"));
    let mut limits = request.limits;
    limits.states = states.unwrap_or(limits.states);
    let worlds = worlds_after(&scenario, request.plan).unwrap();
    let mut search = with_cycles(begin(worlds, request.way, limits), limits);
    while search.advance(777) == Progress::Running {}
    let Some(found) = run_of(&*search).unwrap() else { return Err(search.progress()) };
    let told = counterexample_of(&scenario, &found).unwrap();
    // The run needs the last rule that is off, so no result may call that unused.
    let caveats = search_caveats(search.space(), &search.space().evidence());
    let last_off = header.lines().filter_map(|line| line.strip_prefix("without ")).next_back();
    if let Some(unused) = caveats.iter().find(|caveat| caveat.kind == "rules") {
        let is_it = |word: &str| Some(word) == last_off;
        // The invariants of these rules read the rule before any handler does.
        let of_checkers = ["tie-broken-by-", "step-aside-when-empty", "recover-before-counting"];
        let is_of_checker = of_checkers.iter().any(|rule| last_off.unwrap().starts_with(rule));
        assert!(
            is_of_checker || !unused.text.as_str().split([' ', ',', '.']).any(is_it),
            "{header}"
        );
    }
    let read = text::parse(&told.text).unwrap();
    let report = transcript::report(&read);
    assert_eq!(report.failures, Vec::<String>::new(), "{}", told.text);
    let opened = link::decode(&told.link).unwrap();
    let timeline = Timeline::open(opened.scenario).unwrap();
    assert_eq!(timeline.divergence(&opened.recorded.unwrap()), None);
    assert!(timeline.length(BranchId(0)) >= found.actions.len() as u64);
    let actions = &found.actions;
    assert_eq!(
        free_steps(&minimise(search.space(), actions)),
        free_steps(actions),
        "nothing can be left out: {header}"
    );
    let property = match found.finding {
        Finding::Violation { property, .. } => Some(property),
        Finding::Goal => {
            let expected = told.text.lines().filter(|line| line.starts_with("expect ")).count();
            assert_eq!((expected, expected > 0), (found.goal.len(), true), "{}", told.text);
            None
        }
    };
    Ok((property, found.actions.len()))
}

/// The number of actions that a search could have left out. An outcome stays written down even where the seed
/// would have drawn it too, and a design may demand that a crash loses messages.
fn free_steps(actions: &[Action]) -> usize {
    let mut follows_crash = false;
    let is_free = |action: &&Action| {
        let is_lost_in_crash = follows_crash && matches!(action.kind, ActionKind::Drop(_));
        follows_crash = is_lost_in_crash || matches!(action.kind, ActionKind::Crash(_));
        !is_lost_in_crash && !matches!(action.kind, ActionKind::Choose { .. })
    };
    actions.iter().filter(is_free).count()
}

/// The protocol and id of each rule that the header of a built-in scenario switches off.
fn rules_off_in_scenarios() -> BTreeSet<(&'static str, &'static str)> {
    let mut rules = BTreeSet::new();
    for preset in presets::all() {
        let protocol = text::parse(preset.text).unwrap().descriptor().id;
        let lines = preset.text.lines().filter_map(|line| line.strip_prefix("without "));
        rules.extend(lines.flat_map(str::split_whitespace).map(|rule| (protocol, rule)));
    }
    rules
}

#[test]
fn without_each_rule_its_known_counterexample_is_found() {
    let mut wrong = Vec::new();
    let mut hunts = hunts().unwrap();
    hunts.retain(|hunt| !hunt.is_larger);
    // The short tier has a failing run for every rule: its golden transcript, or else this search.
    let shown = rules_off_in_scenarios();
    let (with_scenario, without): (Vec<_>, Vec<_>) =
        hunts.iter().partition(|hunt| shown.contains(&(hunt.protocol, hunt.rule)));
    for hunt in sample(with_scenario).chain(without) {
        let (protocol, rule, request) = (hunt.protocol, hunt.rule, hunt.request());
        let found = find(&hunt.text, &request, None);
        // A walk's run is as short as leaving out single actions makes it.
        let is_walk = request.contains("search ");
        let length = hunt.length as usize;
        if !found.as_ref().is_ok_and(|(found, steps)| {
            found.as_deref() == hunt.property && (*steps == length || (is_walk && *steps < length))
        }) {
            let expected = hunt.found();
            wrong.push(format!(
                "{protocol} without {rule}: {found:?}, expected {expected} after {length}"
            ));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn with_the_rule_the_same_search_finds_nothing() {
    let mut wrong = Vec::new();
    for hunt in sample(hunts().unwrap().iter().filter(|hunt| !hunt.is_larger)) {
        let (protocol, rule, request) = (hunt.protocol, hunt.rule, hunt.request());
        // A goal is written for this one rule, so it has to be shown that nothing leads there.
        let states = hunt.property.is_some().then_some(CONTROL_STATES);
        match find(&hunt.control(), &request, states) {
            Err(Progress::Exhausted) => {}
            Err(_) if states.is_some() => {}
            control => wrong.push(format!("{protocol} with {rule}: {control:?}, expected nothing")),
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_table_has_every_rule_once() {
    let hunts = hunts().unwrap();
    let distinct: BTreeSet<_> = hunts.iter().map(|hunt| (hunt.protocol, hunt.rule)).collect();
    // The first line of a scenario also names its example.
    let by_source: BTreeSet<_> = hunts.iter().map(|it| (it.text.lines().next(), it.rule)).collect();
    assert_eq!(by_source.len(), hunts.len(), "no rule twice");
    // Each shipped text has a descriptor of its own, and a scenario.
    let shipped =
        presets::all().into_iter().map(|preset| text::parse(preset.text).unwrap().descriptor());
    let rules: BTreeSet<_> = (REGISTRY.iter().map(|entry| entry.descriptor()).chain(shipped))
        .flat_map(|descriptor| descriptor.rules.iter().map(|rule| (descriptor.id, rule.id)))
        .collect();
    let unmatched = Vec::from_iter(distinct.symmetric_difference(&rules));
    assert!(
        unmatched.is_empty(),
        "expected a line of counterexamples.txt for each rule: {unmatched:?}"
    );
}

#[test]
fn every_line_can_be_asked_for() {
    for hunt in hunts().unwrap() {
        let scenario = searchable(&text::parse(&hunt.text).unwrap());
        let descriptor = scenario.descriptor();
        let request = Request::parse(&scenario, &hunt.request())
            .unwrap_or_else(|error| panic!("{} {}: {error}", hunt.protocol, hunt.rule));
        let Some(property) = hunt.property else {
            assert!(!request.plan.goal.is_empty(), "{} without {}", hunt.protocol, hunt.rule);
            continue;
        };
        let is_invariant = descriptor.invariants.iter().any(|invariant| invariant.id == property);
        assert!(is_invariant || Properties::words().any(|word| word == property), "{property}");
    }
}
