//! Tests that a table's cells agree with standalone searches, and that errors in a declaration are located.

use std::collections::BTreeSet;

use stdx::conclusion::Outcome::{self, Holds, Inconclusive, Violated};
use web::session::Session;

use super::cell::Cell;
use super::{Table, TableError, TableSearch};
use crate::explore::{self, SearchFacts};
use crate::scenario::{link, presets, text, transcript};
use crate::timeline::{BranchId, Timeline};

const PAXOS: &str = "protocol paxos\nnodes 3\nbudget operations 1\n\
    design Promises on disk:\n\
    design Promises in memory: without durable-promise\n\
    circumstance No faults:\n\
    circumstance A crash and a lost message: budget crashes 1; budget drops 1\n";
const CACHE: &str = include_str!("../../examples/cache.py");

fn try_open(source: &str) -> Result<TableSearch, TableError> {
    let table = Table::read(&text::parse(source).unwrap())?;
    TableSearch::new(table.expect("a table"), 1_000_000)
}

fn searched(source: &str) -> TableSearch {
    let mut search = try_open(source).unwrap();
    while search.present().is_some() {
        search.advance(1000);
    }
    search
}

fn outcomes(search: &TableSearch) -> Vec<Option<Outcome>> {
    (0..search.cells.len()).map(|index| Some(search.verdict(index)?.conclusion.outcome())).collect()
}

fn budgets(source: &str) -> Vec<String> {
    try_open(source).unwrap().cells.iter().map(|(cell, _)| cell.budget.to_string()).collect()
}

fn of_source(source: &str) -> String {
    format!("protocol written\nprogram\n{source}")
}

#[test]
fn a_cell_is_the_search_of_its_lines() {
    let search = searched(PAXOS);
    assert_eq!(outcomes(&search), [Holds, Holds, Holds, Violated].map(Some));
    let alone =
        text::parse("protocol paxos\nnodes 3\nbudget operations 1 crashes 1 drops 1").unwrap();
    let mut alone = explore::open(&alone, "").unwrap();
    alone.advance(u64::MAX);
    assert_eq!(search.verdict(1).unwrap().conclusion, SearchFacts::of(&*alone).conclusion());
    assert_eq!(
        search.view().cells[1].details[..3],
        ["≤ 1 request", "≤ 1 crash", "≤ 1 lost message"]
    );
    assert!(search.conclusion().holds());
}

#[test]
fn budgets_add_and_a_default_crash_gives_way_to_named_faults() {
    let columns = "circumstance A:\ncircumstance B: budget timers 1; budget timers 1 crashes 1\n";
    assert_eq!(
        budgets(&format!("protocol raft\nbudget timers 1 crashes 1\n{columns}")),
        ["timers=1,crashes=1", "timers=3,crashes=2"]
    );
    assert_eq!(
        budgets(&format!("protocol raft\n{columns}")),
        ["operations=2,timers=2", "operations=2,timers=4,crashes=1"]
    );
    assert_eq!(budgets("protocol raft\ndesign A:"), ["operations=2,timers=2,crashes=1"]);
}

#[test]
fn the_budget_of_source_code_follows_a_cells_settings() {
    let source = "settings(rough=0)\nbudget(timers=1, crashes=rough)\n\
                  designs(\"\"\"design A:\ndesign B: set rough 2; budget crashes 1\"\"\")\n";
    assert_eq!(budgets(&of_source(source)), ["timers=1", "timers=1,crashes=3"]);
}

#[test]
fn a_limit_an_absent_fault_and_an_unreached_state_are_undecided() {
    let limited = searched(&format!("{PAXOS}table\n  states 5\n"));
    assert_eq!(outcomes(&limited)[..2], [Some(Inconclusive); 2]);
    assert!(limited.view().cells[0].details[0].as_str().contains("its limit of states"));
    let absent = searched("protocol paxos\nnodes 3\nbudget operations 1\ndesign A: budget disks 1");
    let unreached = searched(&of_source(&CACHE.replace("cached == 2", "cached == 7")));
    assert_eq!(outcomes(&absent), [Some(Inconclusive)]);
    assert_eq!(outcomes(&unreached)[5..7], [Some(Violated), Some(Inconclusive)]);
    for search in [limited, absent, unreached] {
        assert_eq!(search.conclusion().outcome(), Inconclusive);
    }
}

#[test]
fn a_wrong_expectation_is_a_violation_in_either_direction() {
    let with = |verdicts| {
        searched(
            &PAXOS.replace("circumstance No", &format!("  expect {verdicts}\ncircumstance No")),
        )
    };
    assert!(with("holds violated").conclusion().holds());
    assert!(with("any any").conclusion().holds());
    for (verdicts, cell) in [("holds holds", 3), ("violated any", 2)] {
        let search = with(verdicts);
        assert!(search.conclusion().is_violated(), "{verdicts}");
        assert!(search.view().cells[cell].surprise.is_some(), "{verdicts}");
    }
}

#[test]
fn a_cells_run_fails_and_has_the_same_table() {
    let others = "protocol written lease\nnodes 3\nclients 1\nbudget timers 3 commands 2\n\
        design Lease: without newest-number\ndesign Raft: protocol raft; states 1\n\
        design Paxos: protocol paxos; without durable-promise; budget operations 1 crashes 1\n";
    for source in [PAXOS, others, &of_source(CACHE)] {
        let search = searched(source);
        let runs: Vec<_> = (0..search.cells.len())
            .filter_map(|it| search.run(it).unwrap().zip(search.link(it).unwrap()))
            .collect();
        assert!(!runs.is_empty());
        for (run, packed) in runs {
            let opened = link::decode(&packed).unwrap();
            let report = transcript::report(&opened.scenario);
            assert!(
                report.failures.is_empty() && report.lines.iter().any(|it| it.contains("VIOLATED"))
            );
            let session = Session::from_text(&text::print(&run)).unwrap();
            assert!(!session.has_play());
            for text in [text::print(&opened.scenario), session.text()] {
                let (mut again, mut former) = (try_open(&text).unwrap(), try_open(source).unwrap());
                former
                    .cells
                    .iter_mut()
                    .zip(&search.cells)
                    .for_each(|(it, done)| it.1.clone_from(&done.1));
                again.take_over(former);
                assert_eq!(outcomes(&again), outcomes(&search), "{text}");
            }
        }
    }
}

/// A counter that may not pass `most`. A restart counts, and so does a message that the scenario has sent.
const COUNTER: &str = "protocol written\npace by-hand\naction n1 send
design Never: set most 0\ndesign Once: set most 1
circumstance Calm:\ncircumstance A crash: budget crashes 1\ncircumstance A loss: budget drops 1
circumstance A crash of n2: allow crash n2\ncircumstance Both: budget crashes 1 drops 1
program\ncluster(nodes=2)\nbudget()\nsettings(most=0)\ndisk(count=0, sent=False)
def on_start():\n  if is_restart(): my.count += 1
def action_send():\n  if me == 0 and not my.sent:\n    my.sent = True\n    send(1, Add())
def on_Add(sender): my.count += 1
def always_low(everyone): return everyone[1].count <= most\n";

fn details(search: &TableSearch, cell: usize) -> String {
    stdx::Phrase::join(search.view().cells.swap_remove(cell).details, "; ").to_string()
}

#[test]
fn a_failing_cell_says_if_its_run_lacks_the_fault_of_its_column() {
    let search = searched(COUNTER);
    assert_eq!(
        [0, 1, 2, 3, 4, 6, 8, 9].map(|cell| details(&search, cell)),
        [
            "2 steps",
            "fails even without the crash; 2 steps",
            "fails even without the loss; 2 steps",
            "fails even without the crash; 2 steps",
            "fails even without this column’s fault; 2 steps",
            "4 steps",
            "4 steps",
            "4 steps",
        ]
    );
}

#[test]
fn a_failing_cell_counts_the_steps_of_the_run_that_it_opens() {
    let search = searched(COUNTER);
    for cell in [0, 6] {
        let run = Timeline::open(search.run(cell).unwrap().unwrap()).unwrap();
        assert_eq!(details(&search, cell), format!("{} steps", run.length(BranchId(0))));
    }
}

/// A ✓ with a fault after a ✗ without one reads as if the fault helped. It is true only if the column
/// checks something else, and then its title must say what.
#[test]
fn no_built_in_design_is_cured_by_a_fault() {
    let mut curing = BTreeSet::new();
    for preset in presets::all().into_iter().filter(|it| it.text.contains("\ndesign ")) {
        let TableSearch { table, cells, .. } = try_open(preset.text).unwrap();
        for row in cells.chunks(table.circumstances.len()) {
            let is_calm =
                |it: &Cell| it.own_faults.is_empty() && !it.request.contains("allow timeout");
            let cells = row.iter().map(|(cell, _)| cell);
            let later = cells.skip_while(|it| !is_calm(it) || it.expected != Some(Violated));
            let cured = later.filter(|it| !it.own_faults.is_empty() && it.expected == Some(Holds));
            curing.extend(cured.map(|it| table.circumstances[it.circumstance].title.en.clone()));
        }
    }
    assert_eq!(
        Vec::from_iter(curing),
        ["One read, and a replica crashes", "Read at the primary, with a replica down"]
    );
}

#[test]
fn an_edit_keeps_only_the_unchanged_cells() {
    let mut edited = try_open(&PAXOS.replace("budget drops 1", "budget drops 2")).unwrap();
    edited.take_over(searched(PAXOS));
    // The third cell is undecided until the fourth shows that the switched-off rule makes a difference.
    assert_eq!(outcomes(&edited), [Some(Holds), None, Some(Inconclusive), None]);
    while edited.present().is_some() {
        edited.advance(1000);
    }
    assert_eq!(outcomes(&edited), [Holds, Holds, Holds, Violated].map(Some));
}

#[test]
fn the_table_follows_a_change_of_the_setup() {
    let changed = Session::from_text(PAXOS).unwrap().changed("nodes 4").unwrap();
    assert!(
        try_open(&changed).unwrap().cells.iter().all(|(cell, _)| cell.scenario.config.nodes == 4)
    );
}

#[test]
fn a_cells_run_passes_settings_and_switched_rules_on_to_its_table() {
    let run = text::print(&searched(PAXOS).run(3).unwrap().unwrap());
    let changed = Session::from_text(&run).unwrap().changed("seed 7").unwrap();
    assert!(
        try_open(&changed).unwrap().cells.iter().all(|(cell, _)| cell.scenario.config.seed == 7)
    );
    let with = |step: &str| {
        outcomes(&searched(
            &run.replace("\ncircumstance No", &format!("\n{step}\ncircumstance No")),
        ))
    };
    assert_eq!(with("rule durable-promise off"), [Holds, Violated, Holds, Violated].map(Some));
    assert_eq!(with("rule durable-promise on"), [Holds, Holds, Holds, Violated].map(Some));
}

#[test]
fn steps_that_a_design_makes_impossible_leave_its_cells_undecided() {
    let source = "protocol raft\nnodes 3\npace by-hand\nbudget timers 1\ntimeout n1 election\n\
                  deliver n1->n2 PreVote\ndesign A: without pre-vote\n";
    assert!(searched(source).view().cells[0].details[0].as_str().contains("steps are impossible"));
}

#[test]
fn a_mistake_has_its_line_and_column() {
    for (lines, line, column, words) in [
        ("design A: nodes 3; without nothing", 3, 28, "there is no rule “nothing”"),
        ("design 设计： set speed 1", 3, 16, "there is no setting “speed”"),
        ("design A:\ncircumstance B:\n  budget wonders 1", 5, 10, "a kind of event"),
        ("design A: crash n1", 3, 11, "expected a header line"),
        ("design A: silent alarm # why", 3, 11, "expected a timer"),
        ("design A: ask-leaders no", 3, 11, "expected nothing"),
        ("design A: protocol nothing", 3, 20, "there is no protocol"),
        ("design A: budget timers 60; budget timers 60", 3, 29, "a sum of at most 99"),
        ("design A: protocol paxos", 3, 1, "in the cell “A”, “As written”: “set reads lease”"),
        ("design A: nodes 3； network loss 5%", 3, 20, "by its budget"),
        ("rule pre-vote on\ndesign A: without pre-vote", 4, 1, "would undo its `without`"),
        ("design A", 3, 8, "a name and a colon"),
        ("design :", 3, 8, "a name and a colon"),
        ("design A:\ndesign A:", 4, 8, "line 3 has the same name"),
        ("design A: expect holds holds", 3, 1, "expected 1 verdict"),
        ("design A: expect maybe", 3, 18, "holds, violated, any"),
        ("circumstance A: expect holds", 3, 17, "only a design"),
        ("table\n  about Nothing", 3, 1, "expected a line `design"),
        ("table\n  fails luck bad\ndesign A:", 4, 9, "there is no property “luck”"),
    ] {
        let source = format!("protocol raft\nset reads lease\n{lines}\n");
        let TableError { error, is_in_source } = try_open(&source).err().expect(lines);
        assert_eq!(
            (error.line, error.column, is_in_source),
            (line, column, false),
            "{lines}: {error}"
        );
        assert!(error.message.as_str().contains(words), "{lines}: {error}");
    }
    let many: String = (0..25).map(|number| format!("design D{number}:\n")).collect();
    assert_eq!(try_open(&format!("protocol raft\n{many}")).err().unwrap().error.line, 26);
}

#[test]
fn a_mistake_in_source_code_has_the_line_of_that_code() {
    for wrong in ["design B: without nothing", "desing B:", "move b", "design B: protocol raft"] {
        let source = format!("memory(x=0)\ndesigns(\"\"\"\n    design A:\n    {wrong}\n\"\"\")\n");
        let TableError { error, is_in_source } = try_open(&of_source(&source)).err().expect(wrong);
        assert_eq!((error.line, is_in_source), (4, true), "{wrong}: {error}");
    }
}

#[test]
fn the_example_has_its_expected_verdicts() {
    let search = searched(&of_source(CACHE));
    assert!(search.conclusion().holds(), "{}", search.conclusion());
    let failure = search.view().cells.swap_remove(0).failure.unwrap();
    assert_eq!(
        (search.cells.len(), &*failure.en, &*failure.zh),
        (18, "stale for ever", "永久陈旧")
    );
}

#[test]
#[ignore = "large"]
fn the_built_in_tables_expect_every_verdict_and_word_every_failure() {
    let presets = presets::all().into_iter().filter(|preset| preset.text.contains("\ndesign "));
    let tables: Vec<_> = presets.map(|preset| (preset.id, searched(preset.text))).collect();
    assert!(tables.len() >= 5);
    for (id, search) in tables {
        assert!(search.conclusion().holds(), "{id}: {}", search.conclusion());
        assert!(search.cells.iter().all(|(cell, _)| cell.expected.is_some()), "{id}");
        let view = search.view();
        assert!(view.cells.iter().all(|it| it.state == "holds" || it.failure.is_some()), "{id}");
        assert!(
            view.designs.iter().chain(&view.circumstances).all(|it| it.title.en != it.title.zh),
            "{id}"
        );
    }
}
