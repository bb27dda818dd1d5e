//! Tests of the conversion between the search form and search options.

use super::*;
use consensus_playground::design_table::{Table, TableSearch};
use consensus_playground::explore::Request;
use consensus_playground::timeline::BranchId;

fn raft() -> SearchOptions {
    explore::options(&text::parse("protocol raft\nnodes 3\nclients 1\n").unwrap())
}

fn form(lines: &[&str]) -> SearchForm {
    SearchForm::from_request(lines, &raft()).unwrap()
}

/// The options of a form's single search, without its `allow` and `budget` lines.
fn lines(form: &SearchForm) -> Vec<String> {
    let request = &form.plan(&raft(), true, 1).levels[0].request;
    let is_kept = |line: &&str| !line.starts_with("allow ") && !line.starts_with("budget ");
    request.lines().filter(is_kept).map(str::to_owned).collect()
}

fn budgets(plan: &SearchPlan) -> Vec<&str> {
    let lines = plan.levels.iter().flat_map(|level| level.request.lines());
    lines.filter_map(|line| line.strip_prefix("budget ")).collect()
}

#[test]
fn every_known_counterexample_is_the_same_request_after_the_form() {
    let table = explore::all_known().unwrap();
    assert!(table.len() > 120);
    for entry in table {
        let scenario = text::parse(&entry.text).unwrap();
        let options = explore::options(&scenario);
        let form = SearchForm::from_request(&entry.request, &options).unwrap();
        let request = form.plan(&options, true, 4).levels.remove(0).request;
        let again = SearchForm::from_request(&request.lines().collect::<Vec<_>>(), &options);
        assert_eq!(again.as_ref(), Ok(&form));
        let parsed = |lines: &str| {
            let Request { plan, way, limits, .. } = Request::parse(&scenario, lines).unwrap();
            format!("{plan:?} {way:?} {limits:?}")
        };
        assert_eq!(parsed(&request), parsed(&entry.request()), "{} {}", entry.protocol, entry.rule);
    }
}

#[test]
fn a_request_without_a_field_is_refused() {
    let error = SearchForm::from_request(&["speed 9"], &raft()).unwrap_err();
    assert_eq!(error, "the form has no field for “speed 9”");
}

#[test]
fn a_form_prints_what_differs_from_the_defaults() {
    let filled = form(&[
        "goal leaders 2",
        "seed 7",
        "search swarm",
        "wait 250",
        "no equal",
        "depth 9",
        "states 77",
    ]);
    let expected = [
        "goal leaders 2",
        "search swarm",
        "seed 7",
        "no equal",
        "wait 250",
        "states 77",
        "depth 9",
    ];
    assert_eq!(lines(&filled), expected);
    assert_eq!(form(&["goal n1 committed 1"]).goal_text, "n1 committed 1");
    let goals = ["goal leaders 2", "goal n1 committed 1"];
    assert_eq!(lines(&form(&goals))[..2], goals);
    let usual = SearchForm::new(&raft());
    assert_eq!(lines(&SearchForm { goal: EXPECT.to_owned(), ..usual.clone() })[0], "goal ");
    assert_eq!(form(&["property invariants", "states 1000000"]), usual);
    let plan = filled.plan(&raft(), false, 1);
    assert_eq!((plan.off, plan.is_seeded, plan.has_details), (vec!["equal"], true, true));
    assert!(
        !form(&["goal leaders 2", "budget cuts=1", "states 1000000"])
            .plan(&raft(), false, 1)
            .has_details
    );
}

#[test]
fn the_fields_of_the_page_are_read() {
    let fields = "goal=expect\0goalText=leader n1\n\n leaders 2 \0budget=timers,2\0budget=operations,1\0\
                  offers=get x\0silent=heartbeat\0off=obsolete\0asksLeaders=true\0isTimely=false\0\
                  waitMs=5\0search=depth\0seed=3\0states=9\0depth=";
    let plan = SearchForm::from_fields(Fields(fields)).plan(&raft(), false, 2);
    let request: Vec<&str> = plan.levels[0].request.lines().collect();
    let expected = "goal leader n1; goal leaders 2; search depth; allow get x; silent heartbeat; \
                    no obsolete; ask-leaders; wait 5; states 9; budget operations=1,timers=2; widen";
    assert_eq!((plan.levels.len(), request.join("; ")), (1, expected.to_owned()));
}

#[test]
fn budgets_rise_by_their_total_and_cover_the_smaller_ones() {
    let plan = form(&["budget timers=2,crashes=1"]).plan(&raft(), false, 4);
    let expected =
        ["", "crashes=1", "timers=1", "timers=1,crashes=1", "timers=2", "timers=2,crashes=1"];
    assert_eq!(budgets(&plan), expected);
    let widens: Vec<bool> =
        plan.levels.iter().map(|level| level.request.ends_with("\nwiden")).collect();
    assert_eq!(widens, [false, false, false, false, false, true]);
    assert_eq!(plan.levels[4].covers, [0, 2, 4]);
    let many = form(&["budget operations=3,timers=2,crashes=2"]).plan(&raft(), false, 4);
    let together = ["operations=1,timers=1,crashes=1", "operations=2,timers=2,crashes=2"];
    assert_eq!((&budgets(&many)[..2], many.levels.len()), (&together[..], 3));
}

#[test]
fn each_worker_of_a_random_search_has_its_own_seed() {
    let plan = form(&["search random", "seed 4294967295"]).plan(&raft(), false, 2);
    assert_eq!(
        plan.levels.iter().map(|level| level.seed).collect::<Vec<_>>(),
        [Some(u32::MAX), Some(0)]
    );
    assert!(plan.levels[1].request.contains("\nseed 0\nbudget "));
}

#[test]
fn a_search_from_the_start_keeps_the_rules_that_are_off_now() {
    let source = "protocol raft\nnodes 3\nrun 100\nrule vote-once-per-term off\n";
    let mut timeline = Timeline::open(text::parse(source).unwrap()).unwrap();
    timeline.seek(BranchId(0), u64::MAX);
    let start = start_of(&timeline, Some("commit-only-own-term"));
    let expected =
        "protocol raft\nnodes 3\npace by-hand\nwithout vote-once-per-term commit-only-own-term\n";
    assert_eq!(start, text::parse(expected).unwrap());
    let known = known_counterexamples(&start).unwrap();
    let figure_8 = known.iter().find(|known| known.entry.rule == "commit-only-own-term").unwrap();
    assert_eq!(figure_8.header.iter().filter(|line| line.starts_with("without ")).count(), 1);
    assert!(figure_8.header.last().unwrap().ends_with(" commit-only-own-term"));
    assert_eq!(SearchForm::from_start(&start, ""), Ok(SearchForm::new(&explore::options(&start))));
}

/// Returns the event budget of the code editor's check, and asserts that the search form has the same.
fn checked_budget(run: &Scenario, cell: &str) -> Budget {
    let start = check_start(&Timeline::open(run.clone()).unwrap(), "");
    let request = Request::parse(&start, &SearchPlan::of_check(run, cell).levels[0].request);
    let budget = request.unwrap().plan.budget;
    assert_eq!(SearchForm::from_start(run, cell).unwrap().budget(), budget);
    budget
}

#[test]
fn a_check_has_the_rules_asked_for_and_the_declared_budget_raised_to_that_of_the_run() {
    let found = text::parse("protocol written outbox\nwithout outbox\nbudget cuts 1\n").unwrap();
    let start = check_start(&Timeline::open(found.clone()).unwrap(), "idempotency-key");
    let fresh = text::parse("protocol written outbox\nwithout idempotency-key\n").unwrap();
    assert_eq!(start.config.rules, fresh.config.rules);
    let declared = Request::usual(&fresh).plan.budget;
    assert_eq!(checked_budget(&fresh, ""), declared);
    assert_eq!(checked_budget(&found, ""), declared.with(BudgetedEvent::Cut, 1));
}

#[test]
fn a_search_from_the_start_keeps_a_rule_that_is_off_at_one_node() {
    let source = "protocol raft\nrule vote-once-per-term off for n2\n";
    let mut timeline = Timeline::open(text::parse(source).unwrap()).unwrap();
    timeline.seek(BranchId(0), u64::MAX);
    let start = Timeline::open(check_start(&timeline, "")).unwrap();
    for node in [NodeId(0), NodeId(1)] {
        assert_eq!(start.world().rules_of(node), timeline.world().rules_of(node));
    }
}

#[test]
fn a_search_in_a_cell_has_its_steps_and_options_and_finds_a_run_of_that_cell() {
    let source = "protocol paxos\nnodes 3\nbudget operations 1\npace by-hand\n\
                  rule durable-promise off\ntable\n  depth 30\n\
                  circumstance crash:\ncircumstance A crash: budget crashes 1\n";
    let table = |scenario: &Scenario| Table::read(scenario).unwrap().unwrap();
    let mut cells = TableSearch::new(table(&text::parse(source).unwrap()), 100_000).unwrap();
    while cells.present().is_some() {
        cells.advance(10_000);
    }
    let run = cells.run(1).unwrap().unwrap();
    let cell = table(&run).request_of(&format!("Changed: {}", run.name()), 9999).unwrap();
    assert_eq!(cell, "depth 30\nstates 9999\nbudget operations=1,crashes=1\n");
    assert_eq!(SearchForm::from_start(&run, &cell).unwrap().depth, "30");

    let mut timeline = Timeline::open(run.clone()).unwrap();
    timeline.seek(BranchId(0), u64::MAX);
    let start = text::parse(&text::print(&start_of(&timeline, None))).unwrap();
    assert_eq!(start.steps, run.steps[..1]);
    let request = &SearchPlan::of_check(&run, &cell).levels[0].request;
    let mut search = explore::open(&start, request).unwrap();
    search.advance(100_000);
    let found = explore::counterexample_of(search.scenario(), &search.run().unwrap().unwrap())
        .unwrap()
        .scenario;
    assert_eq!((found.name(), &found.blocks), (run.name(), &run.blocks));
}

#[test]
fn a_search_drops_the_words_that_foretell_the_original_run() {
    use consensus_playground::scenario::text;
    let source =
        "protocol raft\nabout n2 wins.\nnote Watch n2.\ncrash n1\nnote n1 is down.\ncrash n3";
    let timeline = Timeline::open(text::parse(source).unwrap()).unwrap();
    assert_eq!(
        text::print(&prefix_of(&timeline, 1)),
        "protocol raft\n\ncrash n1\nnote n1 is down.\n"
    );
}
