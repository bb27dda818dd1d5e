//! Declared fairness, and dead ends.

use super::designs::{search, verdicts};
use consensus_playground::protocols::python::faults;

const BATCHES: &str = "cluster(nodes=1)\nbudget(crashes=0)\nfairness($)\nmemory(given=0, stored=0)
def action_submit():
  if my.given < 4: my.given += 1
def action_flush():
  if my.given % 2 == 0: my.stored = my.given
def eventually_always_stored(nodes): return nodes[0].stored == nodes[0].given";

#[test]
fn an_action_without_fairness_need_not_happen() {
    verdicts(BATCHES, &[("", "holds"), ("submit='weak'", "holds"), ("submit='none'", "violated")]);
    let flushes_any = BATCHES.replace("% 2", "% 1");
    verdicts(&flushes_any, &[("submit='none'", "holds"), ("flush='none'", "violated")]);
    let report = search(&BATCHES.replace('$', "submit='none', flush='strong'"), "").report;
    let listed = stdx::Phrase::join(report.assumptions.clone(), " ").to_string();
    assert!(listed.contains("need not happen: submit.") && listed.contains("and again: flush."));
}

#[test]
fn strong_fairness_takes_an_action_that_is_possible_again_and_again() {
    let source = "cluster(nodes=1)\nbudget(crashes=0)\nfairness($)\nmemory(at=0, done=False)
def action_turn(): my.at = (my.at + 1) % 3
def action_grant():
  if my.at == 2: my.done = True
def eventually_done(nodes): return nodes[0].done";
    verdicts(
        source,
        &[
            ("", "violated"),
            ("grant='strong'", "holds"),
            ("grant='strong', turn='none'", "violated"),
        ],
    );
    let can_avoid = source.replace("(my.at + 1) % 3", "choose(range(3))");
    verdicts(&can_avoid, &[("grant='strong'", "violated")]);
}

#[test]
fn a_fair_choice_takes_each_outcome_but_not_each_sequence() {
    let source = "cluster(nodes=1)\nbudget(crashes=0)\nmemory(bit=0, row=0)
def on_start(): send(0, Try())
def on_Try(sender):
  my.bit ^= 1
  my.row = min(my.row + 1, 2) if $ else 0
  send(0, Try())
def eventually_done(nodes): return nodes[0].row >= 1";
    verdicts(
        source,
        &[
            ("choose([0, 1], fair=False)", "violated"),
            ("choose([0, 1], fair=True)", "holds"),
            ("choose([my.bit, 1 - my.bit], fair=True)", "holds"),
            ("choose([0, my.bit], fair=True)", "holds"),
            ("choose([0, 1], fair=True) == my.bit", "violated"),
            ("choose([0, 1]) and choose([0, 1], fair=True)", "violated"),
        ],
    );
    verdicts(&source.replace(">= 1", ">= 2"), &[("choose([0, 1], fair=True)", "violated")]);
}

#[test]
fn an_outcome_without_effect_counts_as_taken_unless_the_action_is_strongly_fair() {
    let source =
        "cluster(nodes=1)\nbudget(crashes=0)\nfairness($)\nmemory(locked=False, done=False)
def action_step():
  if choose([0, 1], fair=True) == 0: my.locked = not my.locked
  elif not my.locked: my.done = True
def eventually_done(nodes): return nodes[0].done";
    verdicts(source, &[("", "violated"), ("step='strong'", "holds")]);
    verdicts(&source.replace("elif not my.locked", "else"), &[("", "holds")]);
    verdicts(&source.replace("elif not my.locked", "elif False"), &[("step='strong'", "violated")]);
}

#[test]
fn every_search_judges_a_dead_end() {
    let source = "cluster(nodes=1)\nbudget(crashes=0)\nmemory(stuck=False, log=[])
def action_step():
  if not my.stuck:
    my.log.append(choose([0, 1]))
    my.stuck = len(my.log) == 4 and my.log != [1] * 4
def eventually_anything(): return True
def eventually_always_free(nodes): return not nodes[0].stuck";
    for order in ["breadth", "deepening", "random", "swarm", "guided"] {
        let searched = search(source, &format!("search {order}\nstates 2000"));
        let violated = searched.report.properties.iter().filter(|it| it.verdict == "violated");
        assert!(violated.map(|it| &it.name).eq(["eventually_always_free"]), "{order}");
        assert!(searched.states < 1000 && searched.lines.last().unwrap() == "loop", "{order}");
    }
}

#[test]
fn a_wrong_declaration_is_refused_with_its_line() {
    for declaration in ["sumbit='none'", "action_submit='none'", "submit='fair'", "submit=True"] {
        let faults = faults(&BATCHES.replace('$', declaration));
        assert!(faults.iter().map(|it| it.line).eq([3]), "{faults:?}");
    }
}
